#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl repair on two nodes without fencing, and with encrypted disks.
dir=build/two-repairs
# shellcheck source=../lib/two.sh
. "$(dirname "$0")/../lib/two.sh"
# shellcheck source=../lib/repair.sh
. tests/vm/lib/repair.sh
needs swtpm jq
move_option=--shut-down

xfs_damaged() {
	xfs_is_damaged
	repair node2 --way fsck
	is_on_trial
	repair node2 --way "${accepting[0]}" --confirm "${accepting[1]}"
	is_mended before ''
	judge_all_time
}

# Without fencing, a person has to say that node1 is off, and that puts the older replica into use.
split_brain() {
	newest_is_lost
	stays_down
	fails_on node2 ringctl repair r1 --way keep-node2 --confirm node1 || fail "node1 may still be using r1"
	on node2 'ringctl drain node1 --force "it burnt"' || fail "ringctl drain ended with $?"
	older_is_used
	newest_returns
	on node2 ringctl undrain node1 || fail "ringctl undrain ended with $?"
	repair node2 --way keep-node1 --confirm node2
	is_mended newest older
}

# node1 is the only one that may use r1, and has the newest data. Its frozen volume would hold up a reboot.
array_failed() {
	on node2 drbdadm disconnect r1
	marks node1 newest
	array_fails
	cut_power node1
	start_node node1
	comes_up node1
	array_is_forced assemble-node1 keep-node2
	on node1 'test -e /srv/r1/newest' || fail "r1 lacks its newest data"
	finds_trouble node2 trial keep-node1 keep-node2
	repair node2 --way keep-node1 --confirm node2
	forced_array_is_mirrored
}

tpm_of=([node1]=1 [node2]=2)
install_two 's/^\[disks\]/&\nencrypt = tpm/'
play xfs_damaged split_brain incomplete array_failed
clean_up
