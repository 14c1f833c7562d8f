#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# A node of two logs in to a third that has not joined, with the keys, routes and filters of their media and a real sshd.
set -eu
. tests/net/lib.sh
tests/needs nft sshd socat xorriso cpio || exit
tests/cli/mini-iso "$tmp/base.iso"
printf '%s\n' '[cluster]' 'name = c' 'network = 192.0.2.0/24' "$(grep ^root-password-hash profiles/demo.conf)" \
	'[node node1]' 'address = 192.0.2.11' >"$tmp/c.conf"
ip netns add "$net-wires"
bridge lan

install_node() { # NODE NODES: with only the LAN, from a profile that has grown to so many
	printf '[node node%s]\naddress = 192.0.2.1%s\n' "$2" "$2" >>"$tmp/c.conf"
	succeeds "$ringlet" iso "$tmp/c.conf" "node$1" -o "$tmp" --base "$tmp/base.iso"
	xorriso -osirrox on -indev "$tmp/c-node$1.iso" -extract /ringlet/plan.img "$tmp/plan$1" >/dev/null 2>&1
	cpio -idu --quiet -D "$tmp" <"$tmp/plan$1"
	mv "$tmp/plan/root" "$tmp/node$1"
	rm "$tmp/node$1"/etc/systemd/network/10-to*
	nodes="$nodes node$1"
	ip netns add "$net-node$1"
	plug lan "lan-$1" "$1" lan0
	configure "$1"
	at "$1" nft add table bridge ringlet || skip "this kernel filters no bridges"
	load_filter "$1"
}
install_node 1 2
install_node 3 3
tunnel 3 1 2
tunnel 1 3 # what ringctl tunnel adds, below

mkdir -p /run/sshd "$tmp/bin"
cat node/tree/etc/ssh/sshd_config.d/ringlet.conf - >"$tmp/sshd.conf" <<END
HostKey $tmp/node3/etc/ssh/ssh_host_ed25519_key
AuthorizedKeysFile $tmp/node3/root/.ssh/authorized_keys
StrictModes no
PidFile none
ForceCommand echo \${SSH_CLIENT%% *} >$tmp/client
END
ip netns exec "$net-node3" "$(command -v sshd)" -D -e -f "$tmp/sshd.conf" 2>"$tmp/sshd.log" &
await_port node3 22
printf 'Host node1-ring node2-ring\nProxyCommand false\n' | cat - "$tmp/node1/etc/ssh/ssh_config.d/ringlet.conf" >"$tmp/ssh.conf"
printf '#!/bin/sh\nexec %s -F %s -i %s "$@"\n' "$(command -v ssh)" "$tmp/ssh.conf" "$tmp/node1/root/.ssh/id_ed25519" >"$tmp/bin/ssh"
printf '#!/bin/sh\necho "$*" >%s\n' "$tmp/asked" >"$tmp/bin/ringctl"
chmod +x "$tmp"/bin/*
PATH=$tmp/bin:$PATH

cp "$tmp/node3/root/.ringlet/kept.json" "$tmp/node1/root/.ringlet/"
at 1 "$ringlet" here profile --root "$tmp/node1" >"$tmp/said" 2>&1 || : # this sshd hands out no profile
[ "$(cat "$tmp/asked")" = 'tunnel 192.0.2.13' ] || fail "the tunnel is not led there: $(cat "$tmp/said")"
[ "$(cat "$tmp/client")" = "$(ring 1)" ] || fail "no login: $(cat "$tmp/said" "$tmp/sshd.log")"
! at 1 ping -c 1 -W 1 "$(ring 3)" || fail "more than ssh passes"
at 1 socat -u TCP-LISTEN:7789,fork /dev/null &
await_port node1 7789
! at 3 socat -u /dev/null "TCP:$(ring 1):7789,connect-timeout=1" || fail "its DRBD reaches the cluster's"
