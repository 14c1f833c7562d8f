#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl repair on three nodes, typed or by clicks. Arguments: the functions below, or incomplete.
dir=build/repairs
# shellcheck source=../lib/desk.sh
. "$(dirname "$0")/../lib/desk.sh"
# shellcheck source=../lib/repair.sh
. tests/vm/lib/repair.sh

split_brain() {
	newest_is_lost
	finds_trouble node2 newest-gone keep-node3
	stays_down
	repair node2 --way keep-node3 --confirm node1
	older_is_used
	newest_returns
	repair_by_clicks 192.168.2.142 'Keep the replica on node1' node3
	is_mended newest older
	watch_guests
	all_write
	judge_all_time
}

# The repair is killed once it has stopped the older replica.
replaced_too_early() {
	newest_is_lost
	mark "node1 comes back with blank disks"
	rebuild node1 9
	until_true 1800 "node1 is in Pacemaker" joined node2 node1
	finds_trouble node2 newest-gone keep-node3
	stays_down
	plan_has node2 '.replicas[0].state == "blank"' || fail "node1 was filled from the older replica"
	offers_repair node3
	# shellcheck disable=SC2016 # it is the node that expands it
	on node2 'ringctl repair r1 --way keep-node3 --confirm node1 >/var/tmp/repair 2>&1 &
		until grep -q "^2/" /var/tmp/repair; do kill -0 $! || exit; sleep 0.2; done; kill -KILL $!' || fail "that moment did not come"
	until_true 120 "the status says so" status_has node2 'any(.findings[]; .id == "volume-repair/r1")'
	if plan_has node2 '.trouble == "unfinished"'; then repair node2; else repair node2 --way keep-node3 --confirm node1; fi
	older_is_used
	is_mended older newest
}

array_failed() {
	local before
	array_fails
	until_true 900 "r1 has moved by itself" has_events node1 'any(.code == "evacuate" and (.text | contains("r1 has moved")))'
	ran_on guest1
	before=$(on node1 cat /proc/sys/kernel/random/boot_id)
	in_a_moment node1 reboot
	forget_logins node1
	until_true 900 "node1 has restarted" on node1 "grep -vx $before /proc/sys/kernel/random/boot_id"
	array_is_forced assemble-node1
	forced_array_is_mirrored
	all_write
	no_split
	judge_all_time
}

xfs_damaged() {
	xfs_is_damaged
	repair_by_clicks 192.168.2.142 'Repair the file system'
	is_on_trial
	repair_by_clicks 192.168.2.142 'Accept the repair' "${accepting[1]}"
	is_mended before ''
	mend
}

debian=off scenario "$@"
