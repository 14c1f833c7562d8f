#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The repairs by hand of docs/repair.md, "A volume is down", by its commands. Arguments: the functions below.
# shellcheck disable=SC2016 # it is the nodes that expand it
dir=build/repairs
# shellcheck source=../lib/lib.sh
. "$(dirname "$0")/../lib/lib.sh"
# shellcheck source=../lib/scenario.sh
. tests/vm/lib/scenario.sh
# shellcheck source=../lib/failures.sh
. tests/vm/lib/failures.sh

delete_fence="cibadmin --delete --scope constraints --xml-text '<rsc_location id=\"ringlet-fence-r1\"/>'"
conflict='any(.findings[]; .id == "replicas-conflict/r1")'
names_conflict() { status_has node1 "$conflict" || status_has node3 "$conflict"; } # DRBD may drop it on one side only

restart_node1() {
	local before
	before=$(on node1 cat /proc/sys/kernel/random/boot_id)
	in_a_moment node1 reboot
	forget_logins node1
	until_true 900 "node1 has restarted" on node1 "grep -vx $before /proc/sys/kernel/random/boot_id"
}

# node1 is the only one with the file "newest" when it goes.
newest_is_lost() {
	on node3 drbdadm disconnect r1
	on node1 'touch /srv/r1/newest && sync -f /srv/r1' || fail "node1 does not go on alone"
	stop_watching # the older replica lacks acknowledged writes
	cut_power node1
	on node3 drbdadm connect r1
	until_true 300 "node1 is fenced" on node2 'crm_mon -1 | grep "OFFLINE:.*node1"'
	pause 15
	output_lacks node3 'drbdadm role r1' ^Primary || fail "the older replica went into use by itself"
}

# "The newest replica is gone for good". It returns after all, which is a "Split brain", and the primary is given up.
split_brain() {
	mark "the newest replica of r1 is lost"
	newest_is_lost
	on node3 "$delete_fence && drbdadm primary --force r1 && drbdadm secondary r1" || fail "the older replica is not promoted"
	until_true 300 "guest1 runs on node3" on node3 'virsh domstate guest1 | grep -x running'
	on node3 'test ! -e /srv/r1/newest && touch /srv/r1/older && sync -f /srv/r1' || fail "that is not the older replica"

	mark "the newest replica returns"
	start_node node1
	until_true 900 "the status names the conflict" names_conflict
	on node1 'journalctl -k -g drbd | grep "Split-Brain detected"' || fail "the journal does not say so"
	on node3 'drbdadm role r1 | grep ^Primary' || fail "node3 does not go on"
	on node3 'crm_resource -r r1-clone -m -p target-role -v Unpromoted && crm_resource --wait' || fail "r1 stays in use"
	on node3 'drbdadm disconnect r1; drbdadm connect --discard-my-data r1' || fail "node3 does not give up its replica"
	on node1 '[ "$(drbdadm cstate r1)" != StandAlone ] || drbdadm connect r1'
	hurry_resyncs
	until_true 300 "the resync is over" on node1 'drbdadm dstate r1 | grep -x UpToDate/UpToDate'
	on node3 crm_resource -r r1-clone -m -d target-role
	until_true 900 "all are healthy again" recovered
	all_home
	on node1 'test -e /srv/r1/newest && test ! -e /srv/r1/older' || fail "the wrong replica was kept"
	watch_guests
	all_write
	judge_all_time
}

# "An array has failed". Two members of a mirror drop out, the first one well before the second.
array_failed() {
	mark "the array own of node1 has failed"
	with_array node1 own 'echo 1 >fail_last_dev && echo faulty >rd0/state && sleep 5 && echo faulty >rd1/state' ||
		true # md says "busy" of the last one, but drops it
	until_true 900 "r1 has moved by itself" has_events node1 'any(.code == "evacuate" and (.text | contains("r1 has moved")))'
	is_at r1 node3 || fail "r1 is not on node3"
	ran_on guest1
	restart_node1
	on node1 "mdadm --examine /dev/vd?4 | grep -E '^/dev|Update Time|Device Role'"
	on node1 'grep inactive /proc/mdstat' || fail "the array has started by itself"
	until_true 300 "the status names the array" on node1 'ringctl status | grep "array own"'
	stop_inactive_arrays node1
	on node1 'mdadm --assemble --force /dev/md/own /dev/vd[bcd]4' || fail "the array is not forced together"
	restart_node1
	hurry_resyncs
	until_true 300 "node1 has its replica again" on node1 'drbdadm dstate r1 | grep -x UpToDate/UpToDate'
	on node1 'mdadm --detail /dev/md/own' | tee "$dir/own"
	if grep 'active sync.*vda4' "$dir/own"; then fail "the disk with old data is in use"; fi
	all_write
	no_split
	judge_all_time
}

# "The file system is damaged".
xfs_damaged() {
	local device=/dev/drbd/by-res/r1/0 settle='crm_resource --cleanup && crm_resource --wait --timeout 60s' primary standby
	mark "the file system of r1 is damaged"
	on node1 "xfs_io -x -c 'shutdown -f' /srv/r1 && dd if=/dev/urandom of=$device bs=4k seek=1 count=1 oflag=direct" ||
		fail "it is not damaged"
	until_true 600 "Pacemaker points to the manual" on node2 'crm_mon -1 | grep "A DAMAGED FILE SYSTEM"'
	on node2 crm_resource -r r1-fs -m -p target-role -v Stopped
	on node2 "$settle" || on node2 "$settle" || fail "Pacemaker does not settle"
	if on node1 'drbdadm role r1 | grep ^Primary'; then primary=node1 standby=node3; else primary=node3 standby=node1; fi
	on $standby drbdadm disconnect r1
	on $primary "xfs_repair $device || xfs_repair -L $device" || fail "xfs_repair ended with $?"
	on $primary crm_resource -r r1-fs -m -d target-role
	r1_guests_restart
	on $standby "drbdadm cstate r1 | grep -x StandAlone && drbdadm connect r1" || fail "the other replica was no way back"
	mend
}

# "No replica is complete". The home was being resynced, and still begins with the old file system, which must not come back.
incomplete() {
	local node
	mark "r1 is incomplete on node1, and new on node3"
	stop_watching
	on node1 'crm_resource -r r1-clone -m -p target-role -v Unpromoted && crm_resource --wait'
	on node1 'drbdadm disconnect r1 && drbdadm invalidate r1'
	on node1 'crm_resource -r r1-clone -m -p target-role -v Stopped && crm_resource --wait'
	on node3 drbdadm create-md --force r1
	on node1 crm_resource -r r1-clone -m -d target-role
	until_true 300 "node1 points to the manual" on node1 'ringctl volumes status | grep "INCOMPLETE VOLUMES"'

	on node1 'crm_resource -r r1-clone -m -p target-role -v Stopped && crm_resource --wait' || fail "r1 does not stop"
	for node in node1 node3; do
		on $node 'wipefs -a "$(drbdadm sh-ll-dev r1)" && drbdadm create-md --force r1' || fail "$node does not erase its replica"
	done
	on node1 'crm_resource -r r1-clone -m -d target-role && crm_resource --wait'
	on node1 ringctl volumes start || fail "r1 is not made anew"
	until_true 300 "r1 is mounted" is_at r1 node1
	on node1 'test ! -e /srv/r1/guests/guest1' || fail "the old file system is back"
	until_true 900 "all are healthy again" recovered
	import_guest guest1 node1 192.168.2.151
	until_true 300 "a guest of the old name runs" on node1 'virsh domstate guest1 | grep -x running'
}

debian=off scenario "$@"
