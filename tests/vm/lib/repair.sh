# shellcheck shell=bash disable=SC2154 # the files that are sourced with it set these variables
# SPDX-License-Identifier: GPL-3.0-or-later
# The faults of docs/repair.md, "A volume is down", and their cure by ringctl repair alone. r1 has its home on node1, and its
# other replica on $standby. Each function begins and ends with r1 at home, and mirrored.
standby=${nodes##* }

plan_has() { # NODE FILTER
	on "$1" ringctl repair r1 --plan --json >"$dir/plan" || true
	jq -en "input | $2" "$dir/plan" >/dev/null
}
finds_trouble() { # NODE TROUBLE WAY...
	until_true 900 "the repair finds $2, with the ways ${*:3}" plan_has "$1" "[.trouble, .ways[].name] | join(\" \") == \"${*:2}\""
	on "$1" ringctl repair r1 --plan || true # for the log
}
offers_repair() { until_true 600 "the status of $1 offers the repair" status_has "$1" 'any(.findings[]; .remedy[1] == "repair")'; } # NODE
repair() { on "$1" ringctl repair r1 "${@:2}" </dev/null || fail "ringctl repair r1 ${*:2} ended with $?"; } # NODE OPTION...
repair_by_clicks() { # ADDRESS TITLE [CONFIRMATION]
	PATIENCE=${PATIENCE:-1800} SHOTS=$PWD/$dir node tests/page/snapshot.mjs chromium "$1" repair r1 "$2" "${3-}" </dev/null ||
		fail "the repair did not work on the page; see $dir/repair.png"
}
marks() { on "$1" "touch /srv/r1/$2 && sync -f /srv/r1" || fail "$1 cannot write to r1"; } # NODE FILE
is_mended() { # FILES-THAT-R1-HAS FILES-THAT-IT-LACKS
	local file
	until_true 1200 "all are healthy again" recovered
	all_home
	for file in $1; do on node1 "test -e /srv/r1/$file && rm /srv/r1/$file" || fail "r1 lacks $file"; done
	for file in $2; do on node1 "test ! -e /srv/r1/$file" || fail "r1 has $file"; done
	fails_on node1 ringctl repair r1 --way empty --confirm "node1,$standby" || fail "a sound volume is erased"
}

# node1 is the only one with the file "newest" when it goes.
newest_is_lost() {
	mark "the newest replica of r1 is lost"
	on "$standby" drbdadm disconnect r1
	marks node1 newest
	stop_watching # the older replica lacks acknowledged writes
	cut_power node1
	on "$standby" drbdadm connect r1
}
stays_down() {
	pause 30
	output_lacks "$standby" 'drbdadm role r1' Primary || fail "the older replica went into use by itself"
}
older_is_used() {
	until_true 300 "guest1 runs on $standby" on "$standby" 'virsh domstate guest1 | grep -x running'
	on "$standby" 'test ! -e /srv/r1/newest' || fail "that is not the older replica"
	marks "$standby" older
}

# The newest replica returns after all. The one in use is given up, but its guest1 is copied first.
newest_returns() {
	mark "the newest replica returns"
	start_node node1
	comes_up node1
	finds_trouble "$standby" split-brain "keep-$standby" keep-node1
	plan_has "$standby" 'all(.replicas[]; .listed) and any(.guests[]; .name == "guest1" and .differs)' ||
		fail "the plan does not name guest1: $(cat "$dir/plan")"
	offers_repair "$standby"
	repair "$standby" --copy guest1 --from node1
	on "$standby" 'ringctl guest show guest1-node1 && ringctl guest remove guest1-node1 --yes --force' || fail "there is no copy"
}

# Two members of a mirror drop out, the first one well before the second.
array_fails() {
	mark "the array own of node1 has failed"
	with_array node1 own 'echo 1 >fail_last_dev && echo faulty >rd0/state && sleep 5 && echo faulty >rd1/state' ||
		true # md says "busy" of the last one, but drops it
}
array_is_forced() { # WAY...
	finds_trouble node1 array "$@"
	repair node1 --way assemble-node1 --confirm node1
}
forced_array_is_mirrored() {
	until_true 1200 "r1 is mirrored again" is_mirrored
	on node1 "journalctl -k -g 'Assuming that all blocks are out of sync'" || fail "there was no full resync"
	on node1 'mdadm --detail /dev/md/own' | tee "$dir/own"
	if grep 'active sync.*vda4' "$dir/own"; then fail "the disk with old data is in use"; fi
}
is_mirrored() { hurry_resyncs && on node1 'drbdadm dstate r1 | grep -x UpToDate/UpToDate'; }

xfs_is_damaged() {
	mark "the file system of r1 is damaged"
	marks node1 before
	on node1 'fsfreeze -f /srv/r1 && fsfreeze -u /srv/r1' # so that file is not only in the log
	on node1 "xfs_io -x -c 'shutdown -f' /srv/r1 && dd if=/dev/urandom of=/dev/drbd/by-res/r1/0 bs=4k seek=1 count=1 oflag=direct" ||
		fail "it is not damaged"
	finds_trouble "$standby" file-system fsck empty
	offers_repair "$standby"
}
# The other replica still has the damage. accepting: the way that accepts the repair, and its confirmation.
is_on_trial() {
	until_true 300 "the repair awaits a verdict" plan_has "$standby" '.trouble == "trial" and any(.replicas[]; .text == "set aside")'
	read -ra accepting < <(jq -r '.ways[0] | "\(.name) \(.confirm)"' "$dir/plan")
	on "${accepting[1]}" ringctl replica probe r1 --deep | jq -e .damaged || fail "the other replica was no way back"
	r1_guests_restart
}

# The home was being resynced, and still begins with the old file system, which must not come back.
incomplete() {
	mark "r1 is incomplete on node1, and new on $standby"
	marks node1 before
	stop_watching
	on node1 'crm_resource -r r1-clone -m -p target-role -v Unpromoted && crm_resource --wait'
	on node1 'drbdadm disconnect r1 && drbdadm invalidate r1'
	on node1 'crm_resource -r r1-clone -m -p target-role -v Stopped && crm_resource --wait'
	on "$standby" drbdadm create-md --force r1
	on node1 crm_resource -r r1-clone -m -d target-role
	finds_trouble node1 incomplete empty
	offers_repair node1
	repair node1 --way empty --confirm "node1,$standby"
	is_mended '' 'before guests/guest1'
	import_guest guest1 node1 192.168.2.151
	until_true 300 "a guest of the old name runs" on node1 'virsh domstate guest1 | grep -x running'
}
