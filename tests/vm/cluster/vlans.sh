#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Three nodes install themselves on a LAN with a tag, whose switch passes nothing of theirs without one. Two guests of node1 are
# in two VLANs. All have addresses of one network, so that only the tags keep them apart. Then node1 is killed.
# At last a firewall joins the two.
dir=build/vlans
# shellcheck source=../lib/lib.sh
. "$(dirname "$0")/../lib/lib.sh"
# shellcheck source=../lib/scenario.sh
. tests/vm/lib/scenario.sh
# shellcheck source=../lib/failures.sh
. tests/vm/lib/failures.sh
profile=$dir.conf
slow_clock

# One more card on that bridge pings nodes and guests. ANSWERS: the last numbers of the addresses that have to answer, and no others.
reaches() { # NODE BRIDGE ANSWERS
	local heard
	heard=$(
		feed "$1" sh -es "$2" <<-'END' | sort | xargs
			ip netns add card
			ip link add card type veth peer name eth0 netns card
			ip link set card master $1 up
			ip -n card address add 192.168.2.200/24 dev eth0
			ip -n card link set eth0 up
			for k in 141 142 143 151 152; do ip netns exec card ping -c 1 -W 1 192.168.2.$k >/dev/null & done
			wait
			for k in 141 142 143 151 152; do ip netns exec card ping -c 1 -w 4 192.168.2.$k >/dev/null && echo $k & done
			wait
			ip link delete card
			ip netns delete card
		END
	) || fail "$1 gets no further card on $2"
	[ "$heard" = "$3" ] || fail "a card on $2 of $1 reaches '$heard', not '$3'"
	echo "seen: a card on $2 of $1 reaches only $3"
}
# A firewall has a card in each VLAN. Behind it in VLAN 21 is a machine of another network, which pings guest1.
passes_wall() { # NODE
	feed "$1" sh -es <<-'END'
		ip netns add wall
		ip netns add inner
		ip link add wall20 type veth peer name dmz netns wall
		ip link add wall21 type veth peer name lan netns wall
		ip link add inner type veth peer name eth0 netns inner
		ip link set wall20 master br20 up
		ip link set wall21 master br21 up
		ip link set inner master br21 up
		ip netns exec wall sh -ec 'ip address add 192.168.2.201/24 dev dmz; ip address add 192.168.21.1/24 dev lan
			ip link set dmz up; ip link set lan up; echo 1 >/proc/sys/net/ipv4/ip_forward'
		ip netns exec inner sh -ec 'ip address add 192.168.21.2/24 dev eth0; ip link set eth0 up
			ip route add default via 192.168.21.1; ping -c 1 -w 20 192.168.2.151'
	END
}
status_mentions() { on "$1" "ringctl status --json | grep -F '$2'"; } # NODE TEXT

mkdir -p build
sed 's/^gateway.*/&\nvlan = 30\nguest-vlan = 20 dmz\nguest-vlan = 21/' profiles/demo.conf >"$profile"
# shellcheck disable=SC2119 # it needs no options
prepare
lan
for node in $nodes; do machine "$node"; done
for node in $nodes; do event "$node" healthy 'done' 5000; done
until_true 900 "all are healthy" all_healthy
all_home

import_guest guest1 node1 192.168.2.151 '' '--network dmz'
import_guest guest2 node1 192.168.2.152 '' '--network 21'
guest_addresses=(192.168.2.151@20 192.168.2.152@21)
watch_guests
until_true 900 "both guests answer in their VLANs" all_answer
reaches node1 br20 151
reaches node1 br0 '141 142 143'
reaches node2 br21 152

mark "the switch lacks VLAN 21 at the port of node3"
touch "$dir/lan3.lacks21"
until_true 300 "node3 says so" status_mentions node3 'VLAN 21 does not reach node3 from any other node'
until_true 300 "node1 says so" status_mentions node1 'VLAN 21 does not reach node3 from node1'
echo "seen: $what: both have said so after $(elapsed) s"
rm "$dir/lan3.lacks21"
until_true 300 "all are healthy again" all_healthy

mark "node1 is killed"
cut_power node1
for guest in guest1 guest2; do until_true 900 "$guest answers from elsewhere, in its VLAN" starts_again $guest; done
is_at r1 node3 || fail "r1 is not on node3"
pause 2
judge guest1 "$failover" guest2 "$failover"
reaches node3 br21 152
passes_wall node2 || fail "a firewall on node2 does not lead from VLAN 21 to guest1"
echo "seen: a firewall on node2 leads from VLAN 21 to guest1, in VLAN 20 on node3"
rm -f "$profile" "$dir"/*.raw "$dir"/*.iso
