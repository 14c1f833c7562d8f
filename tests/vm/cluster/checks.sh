#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Failures by halves are named rightly, by all nodes, within three minutes. Arguments: the functions below.
dir=build/checks
# shellcheck source=../lib/lib.sh
. "$(dirname "$0")/../lib/lib.sh"
# shellcheck source=../lib/scenario.sh
. tests/vm/lib/scenario.sh
debian=off

# As the kernel's md does it for a reshape: all writes to the array wait, and go on afterwards.
suspend_array() { on "$1" "cd /sys/block/\$(basename \$(readlink /dev/md/$2))/md && $3 >suspend_hi"; } # NODE ARRAY COMMAND
named_in_time() { # ID NODE...
	local node
	for node in "${@:2}"; do until_true 300 "$node has the headline $1" has_headline "$node" "$1"; done
	echo "seen: $what: $1 was named after $(elapsed) s"
	at_most "$(elapsed)" 180 || fail "that is more than three minutes"
	on "$2" ringctl status | sed -n '3,/^NODE/p' | sed -e '$d' -e '/^$/d' -e 's/^/seen: /' || true
}

standby_hangs() {
	mark "r1's replica on node3 hangs"
	suspend_array node3 copy 'cat ../size'
	named_in_time node3/array-hangs/copy node3 node1 node2
	status_has node3 '[.findings[] | select(.urgency != "note" and (.cause | not))] | length == 1' ||
		fail "node3 names another cause"
	output_lacks node3 'ringctl status --brief; true' 'replica on node1' || fail "node3 blames node1"
	suspend_array node3 copy 'echo 0'
	until_true 900 "all are healthy again" recovered
	blocked=$disturbed_write judge
}

throttle() { # NODE REQUESTS-A-SECOND: of its second disk; 0: no limit
	"$ringlet" vm "$profile" "$1" --dir "$dir" --qmp block_set_io_throttle --arguments "{\"device\": \"disk2\", \"bps\": 0,
		\"bps_rd\": 0, \"bps_wr\": 0, \"iops\": $2, \"iops_rd\": 0, \"iops_wr\": 0}"
}
mirrors_by() { status_has node1 ".volumes[0].way == \"$1\""; } # WAY

# Both at once, since each takes minutes to be named, and to be forgiven.
slow_and_lossy() {
	local node
	mark "a disk of node2 is slow, and r1's cable loses 5 % of its frames"
	throttle node2 3
	lose_frames node1 to-node3 5
	lose_frames node3 to-node1 5
	until_true 300 "node2 names the cable" status_has node2 'any(.findings[]; .id == "cable-lossy/3")'
	echo "seen: $what: cable-lossy/3 was named after $(elapsed) s"
	named_in_time node2/disk-slow/vdb node1 node2 node3
	throttle node2 0
	until_true 60 "r1 is mirrored round the ring" mirrors_by ring
	for node in $nodes; do
		status_has "$node" '[.findings[] | select(.urgency != "note" and (.cause | not)).code] - ["disk-slow"] == ["cable-lossy"]' ||
			fail "$node names something else"
	done
	unplug node2 to-node3
	until_true 60 "without the detour, r1 takes its lossy cable again" mirrors_by direct
	plug node2 to-node3
	pass_frames node1 to-node3
	pass_frames node3 to-node1
	for node in node1 node3; do on $node systemctl restart ringlet-proof; done
	until_true 900 "all are healthy again" recovered
	blocked=$disturbed_write judge
}

# Its remedy resets the node, which stays off. Load and resyncs have raised nothing that was not done on purpose.
# r1 may have been named: it does hang until DRBD gives its standby up, which takes a little longer than STALL_REPORT.
root_hangs() {
	off_at_a_reset node3
	mark "node3's root file system hangs"
	suspend_array node3 root 'cat ../size'
	named_in_time node3/root-hangs node1 node2
	status_has node1 '.can_lose.nodes == ["node3"]' || fail "node1 still counts on node3"
	on node1 "$(on node1 ringctl status --json | jq -r '.findings[0].remedy | @sh')" || fail "the remedy has failed"
	is_off node3 || fail "node3 counts as fenced, but still runs"
	until_true 900 "guest3 answers from elsewhere" starts_again guest3
	one_headline_and_events node3 r3 node1
	on node2 ringctl mute node-down/node3 --for 2h || fail "it cannot be muted"
	until_true 60 "node1 shows the mute" status_has node1 '.findings[0].muted_until and .can_lose.nodes == [] and (.healthy | not)'
	until_true 60 "node1 knows who did that" has_events node1 'any(.kind == "command" and .person == "root" and (.text | test("mute")))'
	on node1 ringctl events | sed 's/^/seen: /'
	has_events node1 '[.[] | select(.state == "bad" and (.code | test("hangs|slow|lossy"))).subject] -
		["node3", "node3/copy", "r1", "node2/vdb", "3"] == []' || fail "something sound was named"
	judge guest3 360
}

scenario "$@"
