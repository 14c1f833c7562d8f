#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl scrub compares the copies of a real file system, on members that are plain files. Damage is placed by searching them.
# shellcheck disable=SC2016 # played programs expand their own words
set -eu
hasty=yes
# shellcheck source=tests/fake/scrub-nodes
. tests/fake/scrub-nodes
disk=$r1/guests/web/disk1.raw

# A guest's disk of 6 MiB, in which block N begins with "block N;".
with_guest() { # the arguments of volume()
	trap 'umount $r1' EXIT
	volume "$@"
	perl -e 'print pack "A4096", "block $_;" for 0 .. 1535' >$disk
	take_image
}
small() { with_guest ext4 24M && array node1 near 4 && array node3 near 4 && compares 0; }
compares() { ends "$1" on node1 scrub r1 --compare; } # STATUS
places() { grep -abo "block $2;" "$1"/dev/sd?4 | cut -d : -f 1,2; } # NODE BLOCK: FILE:BYTE of each copy
overwrite() { printf %s "${2-wrong}" | dd of="${1%:*}" bs=1 seek=$((${1#*:} + 100)) conv=notrunc status=none; } # FILE:BYTE [TEXT]
spoil() { overwrite "$(places "$1" "$2" | sed -n "$3p")" "${4-wrong}"; } # NODE BLOCK 1|2 [TEXT]
lists() { # LINE...: "BLOCK DECIDED EXCUSED NODE DISK" for each difference, on both nodes
	local node
	for node in node1 node3; do
		equals "$(on $node scrub r1 --json | jq -r '.volumes[0].differences | sort_by(.in_file)[] |
			"\(.in_file / 4096) \(.decided) \(.excused) \(.node) \(.disk)"')" "$(printf '%s\n' "$@")" "on $node"
	done
}
finds() { # NODE CODE:URGENCY...
	equals "$(on "$1" status --json | jq -r '.findings[] | select(.code | test("^blocks-|wrong-data")) | "\(.code):\(.urgency)"' |
		sort | xargs)" "${*:2}"
}
resync() { drbd_is WFBitMapS "$2" && DRBD_RESOURCE=r1 on "$1" monitor rescue && drbd_is Connected; } # SOURCE KIB
members() { cat node?/dev/sd?4 | cksum; }

test_each_layout() {
	local setup node copy place number block expected
	with_guest ext4 24M
	for setup in 'near 4 far 3' 'near 3 offset 4' 'offset 3 far 4' 'raid1 2 near 2'; do
		read -ra setup <<<"$setup"
		array node1 "${setup[@]:0:2}"
		array node3 "${setup[@]:2}" image 64
		compares 0
		matches '^r1: 4 copies of .* were compared on .*, and agree$'
		block=100 expected=()
		for node in node1 node3; do
			for copy in 1 2; do
				block=$((block + 301))
				place=$(places $node $block | sed -n ${copy}p)
				overwrite "$place"
				number=$(echo "${place:12:1}" | tr a-d 1-4)
				expected+=("$block true $([ $node = node1 ] && echo true || echo false) $node $number")
			done
		done
		compares 1
		lists "${expected[@]}"
	done
}

test_names_disk_guest_and_file() {
	small
	spoil node3 700 1
	local before
	before=$(members)
	ends 1 on node3 scrub r1 --compare
	matches '^r1: the copies of a block in disk1.raw of guest web differ, at byte 2867200; disk [13] of node3 has returned wrong data$'
	says '; 1 block differs'
	equals "$(members)" "$before" "the members"
	equals "$(cat node1/run/ringlet/events/* | jq -r .code | grep -c block-outvoted)" 1
	finds node1 blocks-outvoted:warning
	succeeds on node1 scrub --status
	matches '^disk1.raw of guest web +2867200 +decided +disk [13] of node3 +hardware$' '^r2: its copies have not been compared yet$'

	# Finding it again is no second offence, but another block is.
	compares 1
	finds node3 blocks-outvoted:warning
	sleep 1 # a pass is known by its second
	spoil node3 701 1
	compares 1
	finds node3 blocks-outvoted:warning disk-wrong-data:warning
	array node3 near 4
	sed -i s/node3-/new-/ node3/sys/class/block/*/device/serial node3/var/lib/ringlet/disks
	succeeds on node3 scrub r1 --listed
	finds node3
}

test_two_against_two() {
	small
	spoil node3 9 1 && spoil node3 9 2
	compares 0
	says 'in disk1.raw of guest web differ, at byte 36864; no vote can tell which is right'
	lists '9 false true null null'
	finds node3 blocks-undecided:note
	rm $disk && sync -f $r1
	succeeds on node1 scrub r1 --due
	lists
}

# The members are no part of the mounted volume here, so the choice shows only in the files.
test_a_person_chooses() {
	local file
	with_guest xfs 320M
	mkdir -p $r1/snapshots/web/a && cp --reflink=always $disk $r1/snapshots/web/a/
	take_image && array node1 near 4 && array node3 near 4
	spoil node3 9 1 && spoil node3 9 2
	compares 0
	qemu_runs node1 web && echo "/srv/r1/guests/web/disk1.raw" >>node1/proc/4194305/cmdline
	on node1 replica probe r1 >said
	json_is '.blocks | [.undecided, .where, .running]' '[1,"disk1.raw of guest web","web"]'
	refused 'its guest runs' on node1 replica peer-blocks r1
	file_lacks $disk wrong
	rm -r node1/run/libvirt
	succeeds on node1 replica peer-blocks r1
	for file in $disk $r1/snapshots/web/a/disk1.raw; do equals "$(grep -abo wrong "$file")" $((9 * 4096 + 100)):wrong; done
	equals "$(cat node1/var/lib/ringlet/scrub/overwritten/r1-*.node1-* | xargs)" 'block 9; block 9;' "what is saved"
}

# The resync has read node1's wrong disk, so the only good copy is alone.
test_the_only_good_copy() {
	small
	spoil node1 9 1 && spoil node3 9 1 && spoil node3 9 2
	resync node1 24000
	for _ in 1 2; do
		compares 0
		equals "$(on node1 scrub r1 --json | jq -c '[.volumes[0].differences[].decided]')" '[false]'
	done
}

# DRBD has nothing to send yet when it calls its handler, and the profile has an error just then.
test_small_resync() {
	small
	cp node3/etc/ringlet/profile.conf profile && echo '[' >>node3/etc/ringlet/profile.conf
	drbd_is WFBitMapS 0 && DRBD_RESOURCE=r1 ends 3 on node3 monitor rescue && drbd_is Connected
	cp profile node3/etc/ringlet/profile.conf
	for place in $(places node3 '\(9\|[1-6][0-9]\|7[0-4]\)' | grep 'sd[ac]4'); do overwrite "$place"; done
	compares 1
	matches 'at byte 36864; the one on disk [13] of node3 is probably wrong'
	on node3 status --json >said || true
	matches 'no vote can tell which is right; the wrong data are probably on disk [13] of node3'
	finds node3 blocks-undecided:warning
	array node3 near 4
	succeeds on node1 scrub r1 --listed
	finds node3 disk-wrong-data:warning
}

test_lost_history() {
	small
	rm node1/var/lib/ringlet/scrub/*
	spoil node3 10 1
	compares 1
	says 'at byte 40960; no vote can tell'
}

# The wrong copy is outvoted. Then a resync spreads it, before the record knows.
test_repair_after_a_resync() {
	small
	spoil node1 9 1
	compares 0
	spoil node3 9 1 && spoil node3 9 2
	resync node1 4
	refused 'the vote on a block no longer holds' on node1 replica own-blocks r1
	file_lacks $disk wrong
	lists '9 false true node1 2'
}

test_any_file_may_be_a_disk() {
	with_guest ext4 24M
	mv $disk $r1/guests/web/disk1.qcow2
	take_image && array node1 near 4 && array node3 near 4 && compares 0
	spoil node1 9 1
	compares 0
	lists '9 true true node1 1'
}

test_array_hangs() {
	small
	spoil node3 9 1 && spoil node3 9 2
	line node1/sys/block/drbd0/inflight '       0        3'
	compares 1
	says 'r1 was not compared to its end: its writes hang'
	lists
}

# Two minutes' suspects fill the list. The other blocks are only counted.
test_disk_is_wrong_throughout() {
	with_guest ext4 128M
	head -c 80M /dev/zero | tr '\0' x >$r1/guests/web/disk2.raw
	take_image && array node1 raid1 2 && array node3 raid1 2
	truncate -r node3/dev/sda4 blank && mv blank node3/dev/sda4
	on_ssh 'case $line in *"copies state"*) echo >>states ;; esac'
	compares 1
	equals "$(grep -c 'the copies of a block' said) $(wc -l <states)" '1000 3' "the blocks that are named, and the rounds of votes"
	on node1 scrub r1 --json >said
	json_is '.volumes[0].differing' $((86 * 256))
}

test_write_on_its_way() {
	small
	places node3 9 >late
	spoil node1 9 1 && spoil node1 9 2
	on_ssh 'case $line in *"copies read"*) echo >>reads ;; esac
		[ "$(cat reads 2>/dev/null | wc -l)" != 3 ] || while IFS=: read -r file byte; do
			printf wrong | dd of=$file bs=1 seek=$((byte + 100)) conv=notrunc status=none
		done <late'
	compares 0
	equals "$(wc -l <reads)" 3 "the readings"
}

# Used disks: whatever nobody has written differs.
test_never_written() {
	local node
	with_guest xfs 320M
	fallocate -l 40M $r1/guests/web/disk2.raw
	mkdir -p $r1/snapshots/web/a && cp --reflink=always $disk $r1/snapshots/web/a/
	xfs_io -d -c 'pwrite -q 1m 4k' $disk
	take_image
	for node in node1 node3; do
		cp --sparse=always image $node.raw
		perl -e 'open my $f, "+<", $ARGV[0] or die;
			for (my $at = 0; $at < 100 << 20 && sysread $f, my $block, 4096; $at += 4096) {
				next if $block ne "\0" x 4096;
				sysseek $f, $at, 0;
				syswrite $f, pack "A4096", "old $ARGV[0] $at";
			}' $node.raw
		array $node near 4 $node.raw
	done
	compares 0
	on node1 scrub r1 --json >said
	json_is '.volumes[0] | [.unused > 0, .bytes < 80 * 1048576, .differing]' '[true,true,0]'

	# A shared block is known by its guest, and XFS's own by the id in it.
	spoil node3 9 1
	overwrite "$(grep -abo XFSB node3/dev/sdb4 | sed -n 's|^\([0-9]*\):.*|node3/dev/sdb4:\1|p; q')"
	compares 1
	says 'in disk1.raw of guest web differ, at byte 36864' "in the file system's own data differ, at byte 0; disk 2 of node3"
}

# cryptsetup itself encrypts the members, each node's with another key.
test_encrypted() {
	local sector node
	with_guest ext4 24M
	for sector in 512 4096; do
		for node in node1 node3; do
			captured_plan $node ${node#node} "$cluster_id" "$(printf '[disks]\nencrypt = tpm\nsector-size = %s' $sector)"
			printf sesame >$node/etc/ringlet/disk.key
			cp image data && rm -f header
			cryptsetup reencrypt --encrypt --batch-mode --header header --type luks2 --cipher aes-xts-plain64 --key-size 512 \
				--pbkdf pbkdf2 --pbkdf-force-iterations 1000 --sector-size $sector --key-file $node/etc/ringlet/disk.key data
			truncate -s 16M header && cat header data >$node.raw
			array $node raid1 2 $node.raw
		done
		compares 0
		says ', and agree'
		overwrite "node1/dev/sda4:$((17 * 1048576 + $(grep -abo 'block 9;' image | cut -d : -f 1)))"
		compares 1
		lists '9 true false node1 1'
	done
}

# The volume is mapped in parts of 64 GiB, and XFS puts the guest's folder beyond the first.
test_parity_compares_the_nodes() {
	local sector
	with_guest xfs 1T && array node1 raid5 3 && array node3 raid5 3
	compares 0
	matches 'r1: 2 copies of 7[0-9] MiB'
	sector=$(xfs_bmap $disk | sed -n '2s/.*\]: \([0-9]*\)\.\..*/\1/p')
	((sector > 1 << 27)) || fail "the file is at sector $sector"
	overwrite "node3/dev/md1:$((512 * sector + 9 * 4096))"
	compares 0
	lists '9 false true null null'
}

test_listed_as_bad() {
	small
	local place
	place=$(places node3 9 | head -n 1)
	overwrite "$place"
	line "node3/sys/block/md1/md/dev-${place:10:4}/bad_blocks" "$((${place#*:} / 512)) 8"
	compares 0
	says 'a disk could not read its copy of 4'
}

test_goes_on() {
	with_guest xfs 400M
	head -c 150M /dev/zero | tr '\0' x >$r1/guests/web/disk2.raw
	take_image && array node1 near 4 && array node3 near 4
	on_ssh 'case $line in *"copies read"*) echo >>reads; [ "$(wc -l <reads)" != 2 ] || no_route node3 ;; esac
		[ "$(cat reads 2>/dev/null | wc -l)" != 3 ] || no_route node3'
	ends 1 on node1 scrub r1 --due
	says 'r1 was not compared to its end: node3: ' 'No route to host'
	succeeds on node1 scrub r1 --status
	matches 'not been compared yet; a comparison is at [1-9][0-9] %'
	rm reads && on_ssh 'case $line in *"copies read"*) echo >>reads ;; esac'
	succeeds on node1 scrub r1 --due
	matches '4 copies of 22[0-9] MiB were compared'
	equals "$(wc -l <reads)" 1 "the steps that were left"
	succeeds on node1 scrub r1 --due
	equals "$(<said)" '' "before a month is over"
}

test_cannot_compare() {
	small
	line node3/sys/block/md1/md/sync_action recover
	compares 1
	says 'r1 was not compared to its end: array copy of node3 lacks a disk, or is being rebuilt'
	line node3/sys/block/md1/md/sync_action check
	compares 0
	drbd_is WFConnection
	compares 1
	says 'that needs both replicas up to date'
	drbd_is Connected
	on_ssh 'exit 2'
	compares 0
	says 'node3 has to be upgraded first'
	refused 'r3 has no replica on this node' on node1 scrub r3
}

run_cases "$@"
