#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl repair, from each fault to a mirrored volume with the promised data; also if any one change fails on the way.
set -eu
PATH=$PATH:/usr/sbin:/sbin:/usr/lib/drbd
tests/needs drbdmeta jq perl || exit
DRBDMETA=$(command -v drbdmeta)
hasty=yes
. tests/fake/cluster.sh
export DRBDMETA LEADER=node2 TZ=UTC
for tool in ringctl crm_mon cibadmin crm_resource crm_attribute drbdmeta drbdadm wipefs mdadm udevadm losetup dmsetup mount umount \
	unshare xfs_repair; do ln -s "$fake/mirror" bin/$tool; done
play corosync-quorumtool 'printf "Nodes: 3\nQuorate:          Yes\n"'
mkdir -p state/constraints
line state/primary none
for k in 1 2 3; do captured_plan node$k $k $cluster_id && mkdir -p node$k/{dev/{md,mapper},proc/self,srv,files}; done

replica() { # NODE GI [TEXT-OF-WEB'S-DISK [ITS-TIME]]
	local array=own
	[ "$1" = node1 ] || array=copy
	rm -rf "$1/dev/md127" "$1/files"/*
	truncate -s 1M "$1/dev/md127"
	ln -sfn ../md127 "$1/dev/md/$array"
	ln -sfn ../files "$1/srv/r1"
	line "$1/sys/block/md127/md/level" raid10
	line "state/$1.link" apart
	"$DRBDMETA" --force - v08 "$1/dev/md127" internal create-md &>/dev/null
	printf '\7\250' | dd of="$1/dev/md127" bs=1 seek=$((1020 * 1024 + 6)) conv=notrunc status=none # it has had 1960 sectors
	"$DRBDMETA" --force - v08 "$1/dev/md127" internal set-gi "$2" &>/dev/null
	[ $# -gt 2 ] || return 0
	for file in {web,db}/{domain.xml,disk1.raw}; do line "$1/files/guests/$file" "$3" && touch -d @1700000000 "$1/files/guests/$file"; done
	touch -d "@${4-1700000000}" "$1/files/guests/web/disk1.raw"
}
claim() {
	line state/constraints/ringlet-fence-r1 "<rsc_location id=\"ringlet-fence-r1\"><rule><expression value=\"$1\"/></rule></rsc_location>"
}
connected() { line state/node1.link calling && line state/node3.link calling; }
repair() { ringctl repair r1 "$@"; }
offers() { # TROUBLE WAY...
	repair --plan --json >said || true
	json_is '[.trouble, .ways[].name] | join(" ")' "\"$*\""
}
changed_nothing() { [ ! -s log ] || fail "it has done: $(cat log)"; }
both_have() { # TEXT
	offers none
	for node in node1 node3; do equals "$(cat $node/files/guests/web/disk1.raw 2>/dev/null)" "$1" "the data of $node"; done
	equals "$(find state/constraints state/stopped -name '*-r1-*' -o -name stopped 2>/dev/null)" '' "what is left"
}

# FAULT OUTCOME WAY CONFIRMATION: each change fails once. A person then takes the same way again, or else the one that is offered.
survives() {
	local at
	mkdir before && cp -a node? state before
	for ((at = 1; ; at++)); do
		rm -rf node? state log && cp -a before/* .
		$1
		line state/fails $at
		if repair --way "$3" --confirm "$4" >said 2>&1 && [ "$(wc -l <log)" -lt $at ]; then break; fi
		rm state/fails
		repair --plan --json >said || true
		if jq -e --arg way "$3" 'any(.ways[]; .name == $way)' said >/dev/null; then
			succeeds repair --way "$3" --confirm "$4"
		elif jq -e '.trouble == "unfinished"' said >/dev/null; then
			succeeds repair </dev/null
		fi
		$2
	done
	rm state/fails
	$2
	[ $at -gt 4 ] || fail "only $at changes: $(cat log)"
}

split_brain() {
	replica node1 10:C0:::1:1 newest 1700000600
	replica node3 30:C0:::1:1 older 1700007200
	claim node3
}
has_newest() { both_have newest; }
has_older() { both_have older; }

test_sound_volume() {
	replica node1 C0:0:::1:1 data && replica node3 C0:0:::1:1 data && connected
	refused 'r1 needs no repair' repair --way keep-node1 --confirm node3
	refused 'r1 needs no repair' repair --way empty --confirm node1,node3
	refused 'which has r1 to r3' ringctl repair r7
	changed_nothing
}

test_blocked() {
	replica node1 C0:0:::1:1 data && replica node3 C0:0:::1:1 data && connected
	touch state/failed.{r1-fs,vm-web,r2-fs,vm-other}
	offers unfinished resume
	succeeds repair </dev/null
	says 'could not stop r1 on node1' 'to see what is next'
	equals "$(echo state/failed.*)" 'state/failed.r2-fs state/failed.vm-other' "the failures that are left"
	both_have data
}

test_plan() {
	split_brain
	succeeds repair --plan
	diff - <(sed 's/ UTC//g; s/  */ /g' said | head -n 16) <<-END || fail "not this plan"
		r1 has a split brain: each replica has writes that the other lacks

		REPLICA STATE LAST WRITE WRITTEN ALONE
		node1 complete 2023-11-14 22:23:20 512 KiB
		node3 in use 2023-11-15 00:13:20 512 KiB

		GUEST LAST WRITE ON node1 LAST WRITE ON node3 BACKUP
		db 2023-11-14 22:13:20 2023-11-14 22:13:20 none
		web 2023-11-14 22:23:20 2023-11-15 00:13:20 none

		they cannot be merged, so one has to be given up; first copy the guests that you need from it
		to copy one, run: ringctl repair r1 --copy GUEST --from NODE

		1. keep the replica on node3 (--way keep-node3)
		 all that only node1 has is lost; the guests keep running
		 - stop the replica, and any guests, on node1
	END
	offers split-brain keep-node3 keep-node1
	jq -c . said | diff "$project/tests/cli/repair.json" - || fail "not the plan that the page is tested with"
	changed_nothing
}

test_asks_first() {
	split_brain
	refused 'no way was chosen' repair </dev/null
	refused 'needs "node1"' repair --way keep-node3 <<<node3
	refused 'needs "node1"' repair --way keep-node3 --confirm r1
	refused 'none of the ways' repair --way empty --confirm node1,node3
	refused 'by a command on node3' flock node3/run/ringlet/repair-r1.lock ringctl repair r1 --way keep-node3 --confirm node1
	revision=$(repair --plan --json | jq -r .revision)
	replica node1 12:C0:::1:1 newer
	refused 'has changed since it was shown' repair --way keep-node3 --confirm node1 --revision "$revision"
	changed_nothing
	LEADER=node1 succeeds repair --way keep-node3 <<<node1
	has_older
	equals "$(grep -c 'create ringlet-hold' log)" 1 "the replicas that were stopped"
}

test_changes_meanwhile() {
	split_brain
	# shellcheck disable=SC2016 # ssh expands it
	on_ssh 'case $line in *"replica stop"*) "$DRBDMETA" --force - v08 "$FAKE/node3/dev/md127" internal set-gi 32 >/dev/null 2>&1 ;; esac'
	refused 'nothing was discarded' repair --way keep-node3 --confirm node1
	file_has node1/files/guests/web/disk1.raw newest
	file_lacks log drbdmeta
}

test_copy() {
	split_brain
	succeeds repair --copy web --from node1
	file_has log 'node1: ringctl guest import web-node1 --no-autostart --volume r2 node1/run/ringlet/view-r1/guests/web/disk1.raw'
	equals "$(cat imported)$(ls node1/dev/mapper)" newest "the copy, and what is left of the view"
	touch node1/files/guests/web/disk2.qcow2
	succeeds repair --copy web --from node1
	equals "$(grep -c -- '--format raw' log)" 1 "the imports that take all disks for raw"
	refused 'has no disks in this replica' repair --copy mail --from node1
	refused 'has to be node1 or node3' repair --copy web --from node2
	qemu_runs node3 web
	printf '/srv/r1/guests/web/disk1.raw\0' >>node3/proc/4194305/cmdline
	refused 'shut it down first' repair --copy web --from node3
}

test_split_brain() { survives split_brain has_newest keep-node1 node3; }

without_fencing() {
	split_brain
	rm state/constraints/*
	sed -i '/^\[node node2\]/,+1d' node?/etc/ringlet/profile.conf
	sed -i 's/^index = 3/index = 2/' node3/etc/ringlet/node.ini
	touch state/unfenced
	line state/allow.node1 0 && line state/allow.node3 1
}
test_two_nodes() {
	export LEADER=node3
	survives without_fencing has_newest keep-node1 node3
	file_has state/mounted node1
}

newest_gone() { replica node1 4 && replica node3 C0:0:::1:0 older && claim node1; }
test_newest_gone() { survives newest_gone has_older keep-node3 node1; }

test_node_is_off() {
	newest_gone
	line state/mute.node1 'No route to host'
	offers newest-gone keep-node3
	succeeds repair --way keep-node3 --confirm node1
	file_has state/mounted node3
}

incomplete() { replica node1 C0:0:::0:0 mixed && replica node3 4; }
is_empty() { both_have ''; }
test_incomplete() { survives incomplete is_empty empty node1,node3; }

# sda4 dropped out long before its mirror.
array_failed() {
	replica node1 10:C0:::1:1 newest && replica node3 C0:0:::1:0 older && claim node1
	mv node1/dev/md127 node1/array
	slot=0
	for member in sda4:40 sdb4:90 sdc4:100 sdd4:100; do
		perl -e '($id, $slot, $events) = @ARGV; print "\0" x 4096, pack "V2 x8 H32 a32 Q< V2 Q< V2 x32 Q<3 x8 V x28 x8 Q<2 x4 V x32 v4 x4096",
			0xa92b4efc, 1, $id =~ s/-//gr, "any:own", 1000, 10, 258, 4096, 1024, 4, 2048, 4096, 8, $slot, $events, 0, 4, 0 .. 3' \
			"$(captured_id "$cluster_id/node1/array/own")" $((slot++)) "${member#*:}" >"node1/dev/${member%:*}"
		line "node1/sys/class/block/${member%:*}/partition" 4
	done
}
needs_full_resync() { "$DRBDMETA" --force - v08 node1/dev/md127 internal get-gi | cut -d : -f 9; }
# The older replica is the way back if the array has garbage.
is_forced() {
	offers trial keep-node1 keep-node3
	equals "$(cat node{1,3}/files/guests/web/disk1.raw | xargs) $(needs_full_resync)" 'newest older 1' "data and flag"
}
test_array_failed() {
	survives array_failed is_forced assemble-node1 node1
	file_has log 'node1: mdadm --assemble --force --run own sdb4 sdc4 sdd4'
	cp -a node? state before
	succeeds repair --way keep-node3 --confirm node1
	has_older
	rm -rf node? state && cp -a before/* .
	succeeds repair --way keep-node1 --confirm node3
	has_newest
}

# sdb4 may lack any number of writes that DRBD takes for done.
other_is_in_use() { array_failed && replica node3 30:10:::1:1 newest && claim node3; }
test_forced_array_is_filled() {
	other_is_in_use
	succeeds repair --way assemble-node1 --confirm node1
	file_has log 'node1: drbdmeta set-gi ::::::::1'
	has_newest
}

# tests/cli/volume-refill.sh has the step itself.
refillable() { other_is_in_use && touch state/refillable; }
test_refill() { survives refillable has_newest refill-node1 node1; }

parted() { replica node1 10:C0:::1:1 newest && replica node3 C0:0:::1:0 older && claim node1; }
test_resume() { survives parted has_newest resume ''; }

damaged() {
	replica node1 C0:0:::1:1 data && replica node3 C0:0:::1:1 data && connected
	touch node{1,3}/files/damaged
}
is_on_trial() {
	offers trial keep-node1 keep-node3
	equals "$(echo node?/files/[dl]*)" 'node1/files/lost+found node3/files/damaged' "what the replicas have"
}
test_file_system() {
	survives damaged is_on_trial fsck ''
	succeeds repair --way keep-node3 --confirm node1
	says 'the repair is undone'
	offers file-system fsck empty
	succeeds repair --way fsck
	repair --plan --json >said
	succeeds repair --way "$(jq -r '.ways[0].name' said)" --confirm "$(jq -r '.ways[0].confirm' said)"
	both_have data
}

# --- By itself, nothing older goes into use.
calls_blank() { # ROLE
	printf 'version: 8.4.11\n 1: cs:WFBitMapS ro:%s/Secondary ds:UpToDate/Inconsistent C r-----\n    ns:0 lo:0 oos:980\n' "$1" >node3/proc/drbd
	line node3/sys/block/drbd1/size 1960
}
test_older_replica_waits() {
	rm bin/crm_mon
	play crm_mon "echo '<pacemaker-result><summary><current_dc present=\"true\" with_quorum=\"true\"/></summary>
		<nodes><node name=\"node3\" online=\"true\"/></nodes><status code=\"0\"/></pacemaker-result>'"
	rm bin/cibadmin
	# shellcheck disable=SC2016 # it expands that itself
	play cibadmin 'cat "$FAKE/state/constraints/ringlet-fence-r1" 2>/dev/null || exit 105'
	export LEADER=node3 DRBD_RESOURCE=r1
	replica node3 C0:0:::1:1 older && calls_blank Secondary
	succeeds ringctl volumes source
	claim node1
	ends 1 ringctl volumes source
	says 'r1 stays down'
	calls_blank Primary
	succeeds ringctl volumes source

	rm state/constraints/*
	replica node3 C0:0:::1:0 older
	put node3/proc/drbd <<<$'version: 8.4.11\n 1: cs:WFConnection ro:Secondary/Unknown ds:Outdated/DUnknown C r-----'
	succeeds ringctl care
	replica node3 C0:0:::1:1 older && calls_blank Secondary # DRBD has forgotten it
	ends 1 ringctl volumes source
	ends 1 ringctl volumes promotable r1
	replica node3 D0:0:::1:1 newer
	succeeds ringctl volumes promotable r1
}

# tests/net/73-scrub.sh has the step itself.
test_blocks() {
	replica node1 10:0:::1:1 same && replica node3 10:0:::1:1 same && connected
	line node1/var/lib/ringlet/scrub/r1.json '{"since": 1, "differences": [{"offset": 4096, "path": "/guests/web/disk1.raw"}]}'
	offers blocks blocks-node1 blocks-node3
	json_is .text '"the copies of 1 block of r1 differ, in disk1.raw of guest web"'
	# shellcheck disable=SC2016 # ssh expands them
	on_ssh 'case $line in *-blocks*) echo "$NODE: $line" >>"$FAKE/asked"; exit ;; esac'
	succeeds repair --way blocks-node1 --confirm node3
	succeeds repair --way blocks-node3 --confirm node1
	equals "$(xargs <asked)" 'node1: ringctl replica own-blocks r1 node1: ringctl replica peer-blocks r1'
}

run_cases "$@"
