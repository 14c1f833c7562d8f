#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Checks which way packets take between any two nodes of clusters with 2 to 7 nodes: over the cable, else the other way
# round the ring, else over the LAN. It uses network namespaces, the files of ringlet plan, and this machine's bird.
. "$(dirname "$0")/lib.sh"

all_answer() {
	for a in $(seq "$n"); do
		for b in $(seq "$n"); do
			[ "$a" = "$b" ] || at "$a" ping -q -c 1 -w 60 "$(ring "$b")" >"$tmp/said" ||
				fail "$n nodes, $1: node$b does not answer node$a: $(cat "$tmp/said")"
		done
	done
}

# A packet to a ring address also comes from a ring address, whichever way it takes.
own_source() {
	for a in $(seq "$n"); do
		at "$a" ip route show type unicast | grep -E '^10\.254\.254\.(16/28|1[7-9]|2[0-9]) ' >"$tmp/routes" ||
			fail "node$a has no route to a ring address"
		! grep -v "src $(ring "$a")" "$tmp/routes" || fail "node$a would speak from another address"
	done
}

# The nodes on the long way from 1 to 2: "1 3 2" if there are three, "1 4 3 2" if there are four.
long_way() { echo 1 $(seq "$n" -1 2); }

ring_of() {
	net_make "$1"
	await_output 0 by_lan
	own_source
	all_answer "all cables"
	for k in $(seq "$n"); do
		next=$((k % n + 1))
		await_output "$k $next" way "$k" $next # another way round may be known first
		await_output "$next $k" way $next "$k"
	done
	pull 1 "0 1"
	await_output "$(long_way)" way 1 2
	await_output "$(long_way | rev)" way 2 1
	all_answer "cable 1 pulled"
	pull "$n" "0 1"
	await_output LAN way 1 2
	await_output $((2 * (n - 1))) by_lan
	all_answer "node1 without a cable"
	push_in 1 "0 1"
	push_in "$n" "0 1"
	await_output "1 2" way 1 2
	await_output 0 by_lan
	echo "seen: $n nodes: direct, round the ring by $(long_way), over the LAN, and back"
}

# No node passes on packets from a stranger on the LAN to the ring.
no_way_in() {
	ip netns exec "$net-wires" ip address add 192.0.2.99/24 dev lan
	wires route add "$(ring 3)" via 192.0.2.11
	ip netns exec "$net-wires" ping -q -c 1 -W 1 192.0.2.11 >/dev/null || fail "the stranger is not on the LAN"
	if ip netns exec "$net-wires" ping -q -c 1 -W 1 "$(ring 3)" >/dev/null; then fail "node1 lets the LAN into the ring"; fi
}

# Without its routing daemon a node is reached over the LAN, and by the ring again when it is back.
daemon_gone() {
	bird_stop 1
	await_output LAN way 1 2
	await_output LAN way 2 1
	all_answer "node1 without its routing daemon"
	bird_start 1
	await_output 0 by_lan
}

# Before the node has its own address, the kernel refuses the routes.
address_late() {
	bird_stop 1
	at 1 ip address del "$(ring 1)/32" dev lo
	at 1 ip address del "$(ring 1)/28" dev wg-ring
	bird_start 1
	await "its neighbour has told its route" knows_route
	file_has "$tmp/node1/etc/bird/bird.conf" 'scan time 5;' # after which they are tried again
	at 1 ip address add "$(ring 1)/32" dev lo
	at 1 ip address add "$(ring 1)/28" dev wg-ring
	await_output "1 2" way 1 2
	await_output 0 by_lan
}
knows_route() { at 1 birdc -s "$tmp/bird1" show route "$(ring 2)/32" | grep -q 'on to-node2'; }

# A node that has guessed its ports swaps their names, and the addresses follow a moment later. BFD has to work afterwards.
names_swapped() {
	for port in to-node2 to-node3; do at 1 ip -4 -br address show $port; done | awk '{ print $3 }' | xargs >"$tmp/addresses"
	read -r to_2 to_3 <"$tmp/addresses"
	rename to-node2 spare
	rename to-node3 to-node2
	rename spare to-node3
	wires link set c1-0 master cable3
	wires link set c3-1 master cable1
	at 1 birdc -s "$tmp/bird1" show status >/dev/null # it has heard of the names by then
	at 1 ip address add "$to_2" dev to-node2
	at 1 ip address add "$to_3" dev to-node3
	await_output 2 watched_cables
}
rename() { at 1 ip link set "$1" name "$2" && at 1 ip -4 address flush "$2"; }
watched_cables() { at 1 birdc -s "$tmp/bird1" show bfd sessions | grep -c ' Up '; }

two_cables() {
	net_make 2
	await_output 0 by_lan
	await_output 2 nexthops
	all_answer "two cables"
	pull 1 "0 1"
	await_output "to2-node2" port_to_2
	all_answer "one of two cables pulled"
	pull 2 "0 1"
	await_output LAN way 1 2
	all_answer "both pulled"
	net_end
	net_make 2 'count = 1'
	await_output 0 by_lan
	pull 1 "0 1"
	await_output LAN way 1 2
	all_answer "the only cable pulled"
	net_end
	echo "seen: 2 nodes: both cables, one of them, over the LAN"
}
nexthops() { at 1 ip route show "$(ring 2)" proto bird | grep -c -e 'to-node2' -e 'to2-node2'; }
port_to_2() { at 1 ip route get "$(ring 2)" from "$(ring 1)" | sed -n 's/.* dev \([^ ]*\).*/\1/p'; }

echo "seen: $(bird --version 2>&1)"
two_cables
for size in 3 4 5 6 7; do
	ring_of "$size"
	[ "$size" != 3 ] || no_way_in
	[ "$size" != 3 ] || daemon_gone
	[ "$size" != 3 ] || address_late
	[ "$size" != 3 ] || names_swapped
	net_end
done
