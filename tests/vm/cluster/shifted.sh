#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# shifted.sh FUNCTION...: four nodes whose guests fit on three only after a live move. node1 has r1, node2 has r2, node3 has r4
# and the light r3, and node4 is the spare. r2 can go only to node1, so r1 has to make room on the way to node4.
dir=build/shifted node_count=4
# shellcheck source=../lib/desk.sh
. "$(dirname "$0")/../lib/desk.sh"
# shellcheck source=../lib/kernels.sh
. tests/vm/lib/kernels.sh
# shellcheck source=../lib/full.sh
. tests/vm/lib/full.sh

debian=off
shifted=3600 # seconds that big2 may be away: a limit that ends a hang

fifths=3 # of a node, for each large guest. So no two fit on one
[[ $* != *rehearsed* ]] || fifths=2 # its test guests need room; with their small guests, r1 and r2 still do not fit on one node

filled() {
	until_true 300 "node1 has told its memory" mib_for_guests node1
	big=$(($(mib_for_guests node1) * fifths / 5))
	import_full big1 node1 192.168.2.161 $big
	import_full big2 node2 192.168.2.162 $big
	import_full big4 node3 192.168.2.164 $big '--volume r4'
	watch_full
	is_full big1 node1 $big || fail "big1 has not filled its memory"
	until_true 300 "the cluster foresees the shift" status_has node3 '.capacity.nodes | all(.failure.verdict == "fits") and
		(.[1].failure.moves | map([.volume, .to])) == [["r1", "node4"]]'
	on node3 ringctl capacity | sed 's/^/seen: /'
}

big2_waits() { status_has node1 'any(.findings[]; .id == "guest-no-memory/big2")'; }
big1_is_leaving() { on node1 test -e /srv/r1/guests/big1/away; }
is_a_task() { jq -en 'input | any(.tasks[]; .command[1] == "shift" and .status == 0)' <<<"$(on node1 ringctl tasks --json)"; }
is_tidy() { # NODE...: no memory is reserved, and no guest is apart from its volume
	local node
	for node; do on "$node" '! ls -d /run/ringlet/reserved-* /srv/r?/guests/*/away 2>/dev/null | grep .' || return; done
}

# node2 is lost since the mark, and the cluster has to get big2 running by itself.
room_is_made() {
	until_true 3600 "r1 is on node4" is_at r1 node4
	until_true 900 "big2 answers from elsewhere" starts_again big2
	until_true 900 "guest2 answers from elsewhere" starts_again guest2
	is_at r2 node1 || fail "$what: r2 is not on node1"
	if ! is_full big2 node1 "$big" || ! is_full big1 node4 "$big"; then fail "$what: the guests have not all their memory"; fi
	until_true 300 "nothing is left of the move" is_tidy node1 node4
	for guest in big1 guest1 big4 guest3 guest4; do
		until_true 60 "$guest answers" answers $guest
		if starts_again $guest; then fail "$what: $guest was started anew"; fi
	done
	judge big2 $shifted guest2 "$failover" big1 "$switchover" guest1 "$switchover"
	none_killed node1 node3 node4
}
node2_returns() {
	start_node node2
	mend
	until_true 300 "all are healthy" all_healthy # a volume that has come home by itself is mounted before its guests are ready
	none_killed
}

# Nobody types anything, neither for the shift nor for the way back.
opposite_killed() {
	mark "node2 is killed, opposite the spare"
	cut_power node2
	until_true 900 "big2 waits for memory" big2_waits
	room_is_made
	until_true 300 "the events have the shift" has_events node3 'any(.kind == "action" and .code == "shift" and .subject == "r1")'
	until_true 300 "so have the tasks" is_a_task
	fails_on node1 ringctl home r1 || fail "r1 is let home, where big2 has its memory"
	start_node node2
	until_true 900 "all are healthy again" recovered
	mark "r2 and then r1 go home by themselves"
	until_true 3600 "all volumes are where they prefer to be" are_in_place
	ran_on big1 big2 big4
	mend
	none_killed
}

# Since the mark, r1 has made room and has come home.
is_as_before() {
	until_true 300 "the events have both moves of r1" has_events node3 \
		"map(select(.code == \"shift\" and .subject == \"r1\")) | length == $shifts + 2"
	are_in_place true || fail "$what: not all volumes are back"
	# shellcheck disable=SC2086 # a word for each node
	is_tidy $nodes || fail "$what: something is left of the moves"
	ran_on big1 big2 big4
	none_killed
}
count_shifts() { shifts=$(on node3 ringctl events --json | jq -e '.events | map(select(.code == "shift" and .subject == "r1")) | length'); }

drained_when_full() {
	count_shifts
	mark "node2 is drained"
	on node2 ringctl drain | sed 's/^/seen: /' || fail "ringctl drain has failed"
	if ! is_at r1 node4 || ! is_at r2 node1; then fail "r1 has not made room for r2"; fi
	ran_on big1 big2 big4
	mark "r2 comes home, and r1 follows"
	on node2 'ringctl undrain && ringctl home r2' | sed 's/^/seen: /' || fail "ringctl home has failed"
	is_as_before
}

# Only node2 has something to install, because only its drain needs a shift.
updated_when_full() {
	local node
	offer small-update true
	for node in node1 node3 node4; do on $node ': >/etc/apt/sources.list'; done
	count_shifts
	mark "node2 is updated"
	"$ringlet" update "$desk/demo.conf" || fail "ringlet update ended with $?"
	forget_logins node2
	on node2 dpkg -s small-update >/dev/null || fail "node2 lacks the update"
	is_as_before
}

rehearsed_when_full() {
	count_shifts
	mark "a rehearsal drains node2"
	"$ringlet" rehearse "$desk/demo.conf" -o "$dir/report" --migrate --only node2 </dev/null || fail "ringlet rehearse ended with $?"
	is_as_before
}

# The migration goes on without its leader, and the volume stays behind. The next try finishes the move.
shift_killed() {
	mark "node2 is killed, and then the shift in mid-move"
	cut_power node2
	until_true 1800 "big1 is on its way" big1_is_leaving
	on node1 systemctl kill --signal=KILL ringlet-shift || fail "no shift runs on node1"
	is_at r1 node1 || fail "that moment is over"
	until_true 60 "big2 waits, because big1 may still come back" big2_waits # the status learns that after some seconds
	room_is_made
	node2_returns
}

# node2 leads the move of r1 from node1 to node4. node1 takes the lead when r2 has come to it.
leader_killed() {
	mark "node2 is killed while it shifts r1 for its drain"
	in_a_moment node2 'ringctl drain'
	until_true 900 "big1 is on its way" big1_is_leaving
	cut_power node2
	is_at r1 node1 || fail "that moment is over"
	room_is_made
	node2_returns
}

# node1 leads, and has the volume. Without it the other two have no quorum, so all guests boot again in the end.
both_killed() {
	mark "node2 is killed, and then node1 in mid-move"
	off_at_a_reset node3
	off_at_a_reset node4
	cut_power node2
	until_true 1800 "big1 is on its way" big1_is_leaving
	cut_power node1
	for node in node3 node4; do until_true 300 "$node has reset itself" is_off $node; done
	for node in node1 node3 node4; do start_node $node; done
	until_true 3600 "all guests answer without node2" all_answer
	until_true 300 "nothing is left of the move" is_tidy node1 node3 node4
	slack=100000 blocked=140 judge # two nodes are lost one after the other
	node2_returns
}

scenario filled "$@"
