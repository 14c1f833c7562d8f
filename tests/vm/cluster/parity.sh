#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Two nodes with a quorum device, on an encrypted RAID5. node1 has lost its disk 2, and is then reset. The steps build on each other.
# shellcheck disable=SC2016 # it is the nodes that expand it
dir=build/parity
# shellcheck source=../lib/two.sh
. "$(dirname "$0")/../lib/two.sh"
needs swtpm jq

# Without that delay, md never marks an array as clean.
stays_dirty() {
	on node1 'for md in /sys/block/md*/md; do echo 0 >$md/safe_mode_delay; done; sleep 1'
	all_write
}
is_mirrored() { hurry_resyncs && on node1 '[ "$(grep -c ds:UpToDate/UpToDate /proc/drbd)" = 2 ]'; }
has_refills() { has_events node1 "map(select(.code == \"refill\")) | length == $1"; } # COUNT
superblocks() { on node1 mdadm --examine '/dev/vd?[45]'; }

refilled() {
	on node1 ringctl disk fail 2 || fail "disk 2 stays in its arrays"
	stays_dirty
	mark "node1 lacks a disk, and loses its power"
	cut_power node1
	node2_takes_over
	mark "node1 boots, and gets both replicas anew"
	start_node node1 --without 2
	comes_up node1
	until_true 900 "both volumes are mirrored again" is_mirrored
	echo "seen: both volumes were mirrored $(elapsed) s after power-on"
	until_true 300 "the events have both refills" has_refills 2
	for k in 1 2; do until_true 300 "node1 may have r$k again" has_attribute node1 "master-r$k-drbd" 10000; done
	judge
}

# It has the arrays from before the refill, under the same ids.
disk_returns() {
	mark "the dead disk is back at the next boot"
	in_a_moment node1 poweroff
	until_true 900 "node1 is off" is_off node1
	start_node node1
	comes_up node1
	until_true 900 "both volumes are mirrored again" is_mirrored
	has_refills 2 || fail "an array that was stopped in order has been refilled"
	until_true 300 "no claim is left" output_lacks node1 'cibadmin --query --scope constraints' ringlet-fence
	until_true 900 "node1 is in Pacemaker" joined node2 node1
	judge
}

# By the commands of docs/repair.md. First the guests run from the refilled replicas, which must lack no write.
newest_is_kept() {
	local before
	mark "node2 is killed"
	cut_power node2
	for guest in guest1 guest2; do until_true 900 "$guest answers from node1" starts_again $guest; done
	stays_dirty
	slack=$failover judge
	mark "node1 has the only newest data, and loses its power"
	on node1 'fsfreeze -f /srv/r1 && fsfreeze -f /srv/r2' # so no stripe is half written, and forcing loses nothing
	cut_power node1
	for node in $nodes; do start_node "$node"; done
	comes_up node1
	until_true 900 "both are in Pacemaker" joined node2 node1
	until_true 300 "the status names the array" status_has node1 'any(.findings[]; .id == "node1/array-dirty/own")'
	before=$(superblocks)
	pause 75 # longer than a refill waits
	fails_on node1 ringctl replica refill r1 || fail "the newest replica is given up"
	equals "$(superblocks)" "$before" "the superblocks"
	output_lacks node2 'cat /proc/drbd' ro:Primary || fail "an older replica is in use"
	for volume in r1 r2; do
		on node1 ringctl repair $volume --way assemble-node1 --confirm node1 || fail "the array of $volume is not forced"
	done
	until_true 900 "both guests answer" all_answer
	slack=100000 judge
	for volume in r1 r2; do
		on node1 ringctl repair $volume --way keep-node1 --confirm node2 || fail "the repair of $volume is not accepted"
	done
}

disk_replaced() {
	mark "disk 2 is replaced"
	on node1 ringctl disk replace vdb --erase --yes || fail "ringctl disk replace ended with $?"
	mend
}

tpm_of=([node1]=1 [node2]=2) disk_options=(--disk-size 2500M)
install_with_device 's/^min-size.*/min-size = 2400M\nroot-size = 4608M\nencrypt = tpm/; s/^level .*/level = raid5/'
play refilled disk_returns newest_is_kept disk_replaced
clean_up
