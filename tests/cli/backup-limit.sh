#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# `limit` and `copy-limit` with the real restic. A limit is only ever checked from one side: a busy host may be slower.
# shellcheck disable=SC2154
set -eu
. tests/fake/backups.sh
anew
take_over
cibadmin --create --scope resources --xml-text '<primitive id="vm-db" class="ocf" provider="heartbeat" type="Dummy"/>'
key 'copy-to = /run/far'
export RESTIC_PACK_SIZE=4
rm bin/restic
play restic "echo \"\$\$ \$*\" >>/run/calls; exec $restic \"\$@\""
play attrd_updater <<'END'
[[ $* = *--query* ]] || { echo "$*" >>/run/told; exit; }
echo "<pacemaker-result><attribute name='$2' host='node2' value='$(cat /run/others 2>/dev/null) $(date +%s)'/></pacemaker-result>"
END

has_data() { head -c "$1" /dev/urandom | put $view/db/data && store r1/db -1; } # SIZE
on_the_line() { awk '$1 == "lo:" { print $2 }' /proc/net/dev; } # bytes
has_sent() { kill -0 "$copy" || fail "the copy has ended: $(cat said)"; [ "$(on_the_line)" -gt "$1" ]; } # BYTES
is_writing() { [ -n "$(find /run/far/data -type f)" ]; }
limits() { grep ' copy ' /run/calls | sed 's/.*--limit-upload=//; s/.* .*/none/' | xargs; } # KiB/s of each run
copies() {
	"$ringctl" backup copy >said 2>&1 </dev/null &
	copy=$!
	trap 'kill $copy ${server-} 2>/dev/null || :' EXIT
}
is_complete() {
	wait "$copy" || fail "the copy has failed: $(cat said)"
	at=/run/far by_hand dump latest --path $view/db $view/db/data | cmp - $view/db/data || fail "the copy has other data"
	[ -z "$(find /run/far/locks -type f)" ] || fail "restic has left a lock"
}

# At the first rate, the copy would take 100 s.
test_a_new_profile_counts_at_once() {
	ip link set lo up
	echo '127.0.0.1 localhost' >/etc/hosts
	serve rclone serve restic --config /dev/null --addr 127.0.0.1:8000 /run/far
	await 'the server listens' listens 8000
	key 'copy-to = rest:http://localhost:8000/'
	has_data 48M
	key 'limit = 1 Mbit/s'
	key 'copy-limit = 4 Mbit/s'
	local began=$SECONDS
	copies
	await 'data is sent' has_sent 2000000
	local bytes
	bytes=$(on_the_line)
	[ "$bytes" -le $((550000 * (SECONDS - began + 2))) ] || fail "$bytes bytes in $((SECONDS - began)) s"
	key 'copy-limit = unlimited'
	is_complete
	[ "$(limits)" = '488 none' ] || fail "restic ran with: $(limits)"
	matches '^db: sending, limited to 4 Mbit/s$'
	matches '^db: sending, no longer limited$'
}

# The hours are those of the node's time zone. Here the night ends because the zone changes.
test_by_the_local_clock() {
	unset TZ
	local morning night
	morning=$(date -u -d '+6 hours' +%H) night=$(date -u -d '+9 hours' +%H)
	cp /usr/share/zoneinfo/UTC /etc/localtime
	has_data 24M
	key 'copy-limit = 8 Mbit/s'
	sed -i "/^copy-limit/a copy-limit = 800 Mbit/s $morning:00-$night:00" /etc/ringlet/profile.conf
	answers 0 "^rate to /run/far: 8 Mbit/s until ... $morning:00$" backup status
	copies
	await 'data is written' is_writing
	ln -sf /usr/share/zoneinfo/Etc/GMT-7 /etc/localtime
	is_complete
	[ -z "$(find /run/far/data -name '*tmp*')" ] || fail "restic has left half a file"
	[ "$(limits)" = '976 97656' ] || fail "restic ran with: $(limits)"
	matches "^db: sending, limited to 800 Mbit/s until ... $night:00$"
}

test_turns_with_another_node() {
	has_data 24M
	key 'copy-limit = 8 Mbit/s'
	echo 1 >/run/others
	copies
	await 'restic runs' grep -qs ' copy ' /run/calls
	local pid
	pid=$(awk '/ copy / { print $1 }' /run/calls)
	# shellcheck disable=SC2317 # await calls it
	state_is() { grep -q "^State:.[$1]" "/proc/$pid/status"; }
	await 'it waits for its turn' state_is T
	await 'its turn comes' state_is RSD
	await 'it waits again' state_is T
	matches '^db: sending, limited to 8 Mbit/s, shared with 1 other upload$'
	kill $copy
	! wait "$copy" || fail "the copy is complete"
	[ "$(limits)" = 976 ] || fail "restic ran with: $(limits)"
	[ -z "$(find /run/far/locks -type f)" ] || fail "the paused restic could not remove its lock"
	[ "$(grep -o 'ringlet-sending-copy --update [0-9]* ' /run/told | cut -d ' ' -f 3 | uniq | xargs)" = '1 0' ] ||
		fail "the others were told: $(cat /run/told)"
}

test_a_prune_ends_before_the_next_night() {
	has_data 1M
	key 'limit = 8 Mbit/s'
	crm_attribute --lifetime forever --node node1 --name ringlet-full --update "$(date +%s)"
	succeeds "$ringctl" backup tend
	file_matches /run/calls " prune .*--max-repack-size=$((976 * 6 * 3600))K --limit-upload=976$"
}

room() { df -k --output=avail /run/nas | sed 1d; } # KiB

# There is no room to rewrite the packs that two backups share. Those of a third are of no use at all.
is_full() { # SIZE of the third
	cp -a /run/nas /run/was
	mount -t tmpfs -o size=24M tmpfs /run/nas
	trap 'umount /run/nas' EXIT
	cp -a /run/was/. /run/nas
	mkdir -p $view/db
	for file in {1..12}; do
		head -c 400K /dev/urandom >"$view/db/$file-kept"
		head -c 400K /dev/urandom >"$view/db/$file-gone"
	done
	store r1/db -3 --tag gone
	rm $view/db/*-gone
	head -c "$1" /dev/urandom >$view/db/data
	store r1/db -2 --tag gone
	has_data 1K
	by_hand forget --tag gone --unsafe-allow-remove-all
	head -c $(($(room) - 512))K /dev/zero >/run/nas/other
	key 'limit = 800 Mbit/s'
	crm_attribute --lifetime forever --node node1 --name ringlet-full --update "$(date +%s)"
}

test_a_full_repository_is_pruned() {
	is_full 8M
	succeeds "$ringctl" backup tend
	[ "$(room)" -gt 12000 ] || fail "only $(room) KiB are free: $(cat said)"
}

test_a_prune_without_room_frees_what_it_can() {
	is_full 3M
	ends 1 "$ringctl" backup tend
	says 'no space left'
	[ "$(room)" -gt 3000 ] || fail "only $(room) KiB are free: $(cat said)"
	by_hand check
}

test_a_restore_is_not_limited() {
	has_data 1M
	key 'limit = 256 kbit/s'
	restores 0 '' db
	cmp {$view,"$guests"}/db/data || fail "db has other data"
	! grep -e --limit /run/calls || fail "the restore is limited"
}

run_cases "$@"
