#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The cluster's ssh key opens a node from every other node, by each name that a person would type, and from no machine on
# the LAN: whoever finds a stick has that key. A real sshd answers.
set -eu
. tests/net/lib.sh
sshd=$(command -v sshd) || skip "sshd is not installed"
net_make 3 '[ha]
token = 10000
watchdog = 20' # a busy machine must not cost a cable
await_output 0 by_lan

ssh-keygen -q -t ed25519 -N '' -C '' -f "$tmp/key"
ssh-keygen -q -t ed25519 -N '' -C '' -f "$tmp/host"
chmod 755 "$tmp"
sed "s|(secret)|$(cut -d ' ' -f 1,2 "$tmp/key.pub")|" "$tmp/node2/root/.ssh/authorized_keys" >"$tmp/authorized"
grep -q "$(cut -d ' ' -f 2 "$tmp/key.pub")" "$tmp/authorized" || fail "the cluster's key is not in authorized_keys"
mkdir -p /run/sshd
cat >"$tmp/sshd.conf" <<END
HostKey $tmp/host
AuthorizedKeysFile $tmp/authorized
StrictModes no
UsePAM no
PidFile none
Include $PWD/node/tree/etc/ssh/sshd_config.d/ringlet.conf
END
at 2 "$sshd" -t -f "$tmp/sshd.conf" || fail "sshd refuses our settings"
at 2 "$sshd" -T -f "$tmp/sshd.conf" >"$tmp/said"
for setting in 'passwordauthentication no' 'kbdinteractiveauthentication no' 'x11forwarding no'; do
	grep -qx "$setting" "$tmp/said" || fail "sshd has not: $setting"
done
ip netns exec "$net-node2" "$sshd" -D -e -f "$tmp/sshd.conf" 2>"$tmp/sshd.log" &
await_port node2 22

# from NAMESPACE FILE ADDRESS [OPTION]: "in", or the last words of ssh
from() {
	where=$1 file=$2 to=$3
	shift 3
	ip netns exec "$net-$where" ssh -F "$file" -i "$tmp/key" -o IdentitiesOnly=yes -o BatchMode=yes \
		-o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR "$@" "root@$to" echo in 2>&1 |
		tail -n 1
}
settings=$tmp/node1/etc/ssh/ssh_config.d/ringlet.conf
for address in "$(ring 2)" 192.0.2.12 10.254.254.1; do # the ring, the LAN, the cable
	[ "$(from node1 "$settings" "$address")" = in ] || fail "node1 does not get in at $address: $(cat "$tmp/sshd.log")"
done
for name in node2 node2-ring node2-c1; do
	ssh -G -F "$settings" "$name" | grep -qx "bindaddress $(ring 1)" || fail "ssh $name speaks from another address"
done
ssh -G -F "$settings" elsewhere >"$tmp/said"
! grep -q '^bindaddress' "$tmp/said" || fail "ssh to other machines speaks from the ring's address"

# A machine on the LAN with the key of a stick, which then also takes the address that node3 has on the ring.
nodes="$nodes thief"
ip netns add "$net-thief"
wires link add thief type veth peer name eth0 netns "$net-thief"
wires link set thief master lan up
ip -n "$net-thief" link set eth0 up
ip -n "$net-thief" address add 192.0.2.99/24 dev eth0
words=$(from thief /dev/null 192.0.2.12)
case $words in *"Permission denied"*) ;; *) fail "from the LAN: $words" ;; esac
ip -n "$net-thief" address add "$(ring 3)/32" dev eth0
for address in 192.0.2.12 "$(ring 2)"; do
	ip -n "$net-thief" route replace "$(ring 2)" via 192.0.2.12
	words=$(from thief /dev/null "$address" -b "$(ring 3)" -o ConnectTimeout=3)
	case $words in *"timed out"*) ;; *) fail "with node3's ring address, at $address: $words" ;; esac
done
