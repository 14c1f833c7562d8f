#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# What a guest on a node's bridge can reach, and what it cannot (ringlet-filter.service): it poses as a node,
# reaches for the ring and for another VLAN. Without the filter it gets there, so that the test would notice.
set -eu
. tests/net/lib.sh
tests/needs nft socat arping tcpdump || exit
cluster_line='address = 192.0.2.10' net_make 3 '[ha]
token = 10000
watchdog = 20' # a busy machine must not cost a cable
await_output 0 by_lan

station() { # NAME ADDRESS NAMESPACE BRIDGE: a machine in that bridge
	nodes="$nodes $1"
	ip netns add "$net-$1"
	ip -n "$net-$1" link add eth0 type veth peer name "$1" netns "$3"
	ip -n "$3" link set "$1" master "$4" up
	ip -n "$net-$1" link set eth0 up
	ip -n "$net-$1" address add "192.0.2.$2/24" dev eth0
}
station guest 99 "$net-node1" br0
station desk 98 "$net-wires" lan
on() { where=$1 && shift && ip netns exec "$net-$where" "$@"; }
reaches() { on "$1" ping -qc 1 -W 1 "$2" >/dev/null 2>&1; } # FROM ADDRESS
may() { reaches "$1" "$2" || fail "$3"; }
may_not() { ! reaches "$1" "$2" || fail "$3"; }
for who in guest desk; do on "$who" ip route add "$(ring 2)" via 192.0.2.12; done

ip netns exec "$net-desk" socat -u INTERFACE:eth0 "OPEN:$tmp/heard,creat,append" &
vlan='\0201\0000\0000\0005\0210\0266' hello='\0210\0265' other='\0210\0266' # VLAN 5
sends() { # HEADER TEXT WHO: a frame with this after its address
	printf '\377\377\377\377\377\377\122\124\000\000\000\001%b%s%060d' "$1" "$2" 0 | on "$3" socat -u - INTERFACE:eth0
}
plain_frame() { sends "$other" "$1" "$2" && grep -qsa "$1" "$tmp/heard" && echo heard; } # TEXT WHO
# is_heard HEADER TEXT [WHO]: whether the guest's frame is heard. A plain one before and after it shows that somebody listens.
is_heard() {
	await_output heard plain_frame "ahead-$(echo "$2" | cksum)" "${3-guest}"
	sends "$1" "$2" "${3-guest}"
	await_output heard plain_frame "behind-$(echo "$2" | cksum)" "${3-guest}"
	grep -qa "$2" "$tmp/heard"
}

filter() { for k in 1 2 3; do load_filter "$k" || fail "node$k: nft refuses it"; done; }
speed() { # from the guest to the LAN, MB/s
	begin=$(date +%s%N)
	on guest sh -c 'head -c 300000000 /dev/zero | socat -u -b 65536 - TCP:192.0.2.98:5001'
	echo $((300000000000 / ($(date +%s%N) - begin)))
}
compare() { # the best of five each, in turns, for the machine has other work
	on desk socat -u TCP-LISTEN:5001,fork,reuseaddr /dev/null &
	await_port desk 5001
	for _ in 1 2 3 4 5; do
		at 1 nft flush ruleset
		echo "without $(speed)"
		filter
		echo "with $(speed)"
	done | awk '$2 > best[$1] { best[$1] = $2 } END { printf "seen: from a guest to the LAN: %d MB/s without the filter, %d MB/s " \
		"with it: %d %%\n", best["without"], best["with"], 100 * best["with"] / best["without"] }'
}

may guest 192.0.2.98 "the guest does not reach the LAN"
is_heard "$vlan" tagged-before || fail "there is no VLAN to reach"
is_heard "$hello" hello-before || fail "nobody hears hellos"
may guest "$(ring 2)" "there is no ring to reach"
may desk "$(ring 2)" "there is no ring to reach from the LAN"
filter
at 1 nft add table ip ringlet # as release 0.6.0 has left it
filter # again, as after a change
! at 1 nft list tables | grep -x 'table ip ringlet' || fail "the old table stays"
compare

may guest 192.0.2.98 "the guest does not reach the LAN any more"
may guest 192.0.2.11 "the guest does not reach its own node"
may guest 192.0.2.12 "the guest does not reach another node"
may desk 192.0.2.99 "the LAN does not reach the guest"
! is_heard "$vlan" tagged-after || fail "the guest reaches another VLAN"
! is_heard "$hello" hello-after || fail "the guest says hello like a node"
may_not guest "$(ring 2)" "the guest reaches the ring"
may_not desk "$(ring 2)" "the LAN reaches the ring"

# A router guest has a second card on a bridge of its own. There it forwards the nodes' packets, and has VLANs.
ip -n "$net-node1" link add br1 up type bridge
station router 97 "$net-node1" br1
station provider 96 "$net-node1" br1
on router ip address add 192.0.2.12/32 dev eth0
on router ping -qc 1 -W 1 -I 192.0.2.12 192.0.2.96 >/dev/null || fail "the router cannot forward a node's packet"
ip netns exec "$net-router" socat -u INTERFACE:eth0 "OPEN:$tmp/heard,append" &
is_heard "$vlan" tagged-provider provider || fail "the provider's VLAN does not reach the router"
mac=$(ip -n "$net-node1" -o link show br1 | sed 's/.*ether \([^ ]*\).*/\1/')
on router ip route add "$(ring 1)" dev eth0
on router ip neigh add "$(ring 1)" lladdr "$mac" dev eth0
at 1 ip route add 192.0.2.97 dev br1
may_not router "$(ring 1)" "the ring is reached by the other bridge"

# The guest says that it is node2: it has that address, then also that MAC.
mac=$(ip -n "$net-node2" -o link show br0 | sed 's/.*ether \([^ ]*\).*/\1/')
on guest ip address add 192.0.2.12/32 dev eth0
for _ in 1 2 3; do
	on guest arping -c 1 -U -I eth0 192.0.2.12 >/dev/null 2>&1 || :
	at 1 ip neigh flush dev br0
	may node1 192.0.2.12 "node1 does not reach node2"
	at 1 ip neigh show 192.0.2.12 | grep -q "$mac" || fail "node1 takes the guest for node2"
done
on guest ip link set eth0 address "$mac"
may_not guest 192.0.2.98 "the guest speaks with the MAC of node2"
may node1 192.0.2.12 "node1 does not reach node2 any more"

# Nothing of the ring answers on the LAN: not at the cluster's address, not at a further port, and not to a node's MAC.
at 1 ip address add 192.0.2.10/24 dev br0
for port in 443 7789 10801 49152; do
	at 1 socat -u TCP-LISTEN:$port,fork /dev/null &
	await_port node1 $port
done
finds() { on desk socat -u /dev/null "TCP:$1,connect-timeout=${2-1}" 2>/dev/null; } # ADDRESS:PORT [SECONDS]
finds_only_page() { # HOW
	for to in 192.0.2.11 192.0.2.10; do finds $to:443 30 || fail "$1: the web interface is closed at $to"; done
	for to in 192.0.2.11:179 192.0.2.10:179 192.0.2.11:49152 192.0.2.10:49152 "$(ring 1):7789" "$(ring 1):10801"; do
		! finds "$to" || fail "$1: $to is open"
	done
}
on desk ip route add "$(ring 1)" via 192.0.2.11
finds_only_page 'from the LAN'
plug lan spare-1 1 spare0
at 1 ip link set spare0 address 52:54:00:00:01:09 up
at 1 ip address add 198.51.100.1/24 dev spare0
on desk ip neigh replace 192.0.2.11 lladdr 52:54:00:00:01:09 dev eth0
finds_only_page 'by a further port'
wires link delete spare-1
on desk ip neigh del 192.0.2.11 dev eth0
wires link set lan-3 down
on desk ip link set eth0 address "$(at 3 cat /sys/class/net/br0/address)"
at 1 ip neigh flush dev br0
finds_only_page "with node3's MAC"
on desk ip link set eth0 address 52:54:00:00:00:98
at 1 ip neigh flush dev br0
wires link set lan-3 up
on guest ip link set eth0 address 52:54:00:00:00:99
may guest 192.0.2.98 "the guest does not reach the LAN with its own MAC"
on guest ip address add 192.0.2.10/32 dev eth0
! on guest ping -qc 1 -W 1 -I 192.0.2.10 192.0.2.98 >/dev/null || fail "the guest takes the cluster's address"

# When no cable is left, nodes reach each other's ring addresses through the tunnel. Without it, they send nothing.
for c in 1 2 3; do pull $c "0 1"; done
await_output 6 by_lan
ip netns exec "$net-wires" tcpdump -U --immediate-mode -Z root -ni lan-1 -w "$tmp/capture" 2>"$tmp/tcpdump" &
await_output 1 grep -c listening "$tmp/tcpdump"
secret() { at 1 ping -qc 1 -w "$1" -p "$(printf 'a guest wrote it' | od -An -tx1 | tr -d ' ')" "$(ring 2)" >/dev/null 2>&1; } # SECONDS
secret 30 || fail "node1 does not reach the ring address of node2 over the LAN"
at 1 ip route add "$(ring 2)" via 192.0.2.12 src "$(ring 1)"
! secret 1 || fail "the ring passes beside the tunnel"
at 1 ip route del "$(ring 2)" via 192.0.2.12
echo 'the end' | at 1 socat -u - UDP:192.0.2.12:9
await_output 1 grep -acm 1 'the end' "$tmp/capture"
! grep -a 'a guest wrote it' "$tmp/capture" || fail "the ring's packets cross the LAN in clear"

# Somebody has broken out of a guest: as the user of QEMU he reaches no other guest's screen, no ssh and no ring address.
at 1 socat -u TCP-LISTEN:5900,bind=127.0.0.1,fork /dev/null &
at 1 socat -u TCP6-LISTEN:22,fork /dev/null &
at 2 socat -u TCP-LISTEN:22,fork /dev/null &
await_port node1 5900
for k in 1 2; do await_port node$k 22; done
connects() { at 1 setpriv --reuid "$1" --clear-groups socat -u /dev/null "TCP:$2,connect-timeout=${3-1}" 2>/dev/null; } # USER TO [SECONDS]
for to in 127.0.0.1:5900 '[::1]:22' 192.0.2.10:22 192.0.2.11:22 192.0.2.12:22 "$(ring 2):22"; do
	connects 0 "$to" 60 || fail "root does not reach $to"
	! connects 64055 "$to" || fail "QEMU's user reaches $to"
done
on desk socat -u TCP-LISTEN:5002,fork /dev/null &
await_port desk 5002
connects 64055 192.0.2.98:5002 60 || fail "QEMU does not reach the LAN, where a guest's disk may be"
