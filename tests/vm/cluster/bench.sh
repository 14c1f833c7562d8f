#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl bench beside guests that write: to its end, killed, and in the way of a drain. It never leaves anything behind.
dir=build/bench-cluster
# shellcheck source=../lib/lib.sh
. "$(dirname "$0")/../lib/lib.sh"
# shellcheck source=../lib/scenario.sh
. tests/vm/lib/scenario.sh
debian=off

# The folder "load" comes with the first quarter of an hour.
names() { on node1 'ls -A /srv/r1 /var/tmp' | grep -v -e '^systemd-private-' -e '^load$'; }
used() { on node1 df -m --output=used /srv/r1 | tail -n 1; } # MiB
# Guests' thin disks grow a little meanwhile. A file of the benchmark has at least 6 MiB.
has_its_room() { (($(used) < used_before + 6)); }
is_running() { on node1 '! flock -n /run/ringlet/bench.pid true'; }
has_ended() { on node1 'flock -n /run/ringlet/bench.pid true && ! pgrep -x qemu-img'; }
start_bench() {
	on node1 'rm -f /run/bench.said; nohup setsid ringctl bench --seconds 60 >/run/bench.said 2>&1 </dev/null &'
	until_true 600 "it has its files" on node1 'grep -q "^write 1 MiB" /run/bench.said'
}
nothing_is_left() {
	local node
	until_true 300 "its processes have ended" has_ended
	for node in $nodes; do fails_on "$node" pgrep -x dd || fail "$node still sends"; done
	[ "$(names)" = "$names_before" ] || fail "files are left: $(names)"
	until_true 300 "r1 has its room back" has_its_room
}

measured() {
	names_before=$(names) used_before=$(used)
	mark "node1 is measured"
	on node1 ringctl bench --seconds 15 --json 2>&1 >"$dir/bench.json" | sed 's/^/seen: /' || fail "ringctl bench has failed"
	jq -en 'input | .volume == "r1" and [.cables[] | select(.mb_per_second > 0).number] == [1, 3] and
		([.loads[] | .array, .mirror, .guest | select(.per_second > 0)] | length == 22)' "$dir/bench.json" ||
		fail "figures are missing: $(cat "$dir/bench.json")"
	on node1 cat /var/lib/ringlet/bench.json | cmp - "$dir/bench.json" || fail "the node has not kept the result"
	nothing_is_left
	until_true 300 "all are healthy" all_healthy
	slack=30 judge
}

killed() {
	names_before=$(names) used_before=$(used)
	start_bench
	until_true 600 "QEMU has its turn" on node1 pgrep -x qemu-img
	# shellcheck disable=SC2016 # the node expands it
	on node1 'kill -KILL "$(cat /run/ringlet/bench.pid)"' || fail "it had ended: $(on node1 cat /run/bench.said)"
	nothing_is_left
}

drained() {
	names_before=$(names) used_before=$(used)
	start_bench
	mark "node1 is drained during a benchmark"
	is_running || fail "it has ended too soon: $(on node1 cat /run/bench.said)"
	away r1 node1 node3
	on node1 'grep "error: interrupted" /run/bench.said' || fail "it has not made way: $(on node1 cat /run/bench.said)"
	fails_on node1 ringctl bench || fail "it does not refuse a node without a volume"
	home r1 node1
	nothing_is_left
	until_true 600 "all are healthy" all_healthy
	slack=90 judge
}

needs jq
scenario "$@"
