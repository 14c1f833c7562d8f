#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl backup repair, with restic itself, on repositories that are damaged as disks, power cuts and people do it.
# shellcheck disable=SC2154,SC2016 # tests/fake/backups.sh sets variables; played programs expand their own words
set -eu
tests/needs jq || exit
. tests/fake/backups.sh
anew
rm root/srv/r1/.restore
pacemaker_runs ''
cibadmin --create --scope resources --xml-text "<primitive id='vm-web' class='ocf' provider='ringlet' type='guest'>
	<instance_attributes id='web'><nvpair id='web-1' name='name' value='web'/><nvpair id='web-2' name='volume' value='r1'/>
	</instance_attributes></primitive>"
cibadmin --create --scope constraints --xml-text "<rsc_colocation id='with-web' rsc='vm-web' with-rsc='r1-fs' score='INFINITY'/>"
play ringctl 'exec restic backup --host demo --tag r1 "/run/ringlet/backup/guests/$3"' # a guest's new backup

# web has two backups that share "kept"; only the older one has "gone". Each of these files fills a pack.
large_packs() { find "${1-nas}/data" -type f -size +100k | sort; }
add_file() { # NAME: prints its pack
	large_packs >known
	head -c 300k /dev/urandom | put "$view/web/$1"
	by_hand backup --host scratch "$view/web/$1"
	by_hand forget latest --host scratch
	large_packs | comm -13 known -
}
kept=$(add_file kept) gone=$(add_file gone)
store r1/web -2
older=$(echo nas/snapshots/*)
mv "$view/web/gone" .
store r1/web -1
store r1/db -1
take_over
chmod -R u+w nas

flip() { printf XXXX | dd of="$1" bs=1 seek="$2" conv=notrunc status=none; } # FILE OFFSET
met() { crm_attribute --lifetime forever --node node1 --name "ringlet-verified${1-}" --update "-$(date +%s)"; }
backups_are() { # COUNT [OPTION]: of web
	answers 0 '' backup list web --json "${@:2}"
	json_is '.backups | length' "$1"
}
# By restic alone.
is_sound() {
	by_hand check --read-data || fail "restic still finds errors"
	[[ $(noted "verified${1-}") = [1-9]* ]] || fail "the damage is still noted"
}
older_is_whole() { by_hand dump "$(by_hand snapshots --json --path $view/web | jq -r '.[0].id')" $view/web/gone | cmp - gone; }
second_destination() {
	key 'copy-to = /run/far'
	RESTIC_FROM_PASSWORD='pass word;#' at=/run/far by_hand copy --from-repo /run/nas
	chmod -R u+w far
}
files() { find nas -type f ! -path '*/locks/*' -exec sha256sum {} + | sort; }

test_sound() {
	files >before
	answers 0 'no damage is known' backup repair --delete
	files | cmp - before
}

test_the_guest_still_has_the_block() {
	flip "$kept" 1000
	met
	files >before
	answers 0 'read the data.*13 of 13 parts' backup repair --plan --delete
	"$ringctl" backup repair --plan --json >said 2>/dev/null
	json_is '[.steps, .repaired]' '[["read","store","verify"],false]'
	files | cmp - before
	answers 0 'is repaired; backups deleted: 0' backup repair
	is_sound
	older_is_whole
	backups_are 3
}

test_a_block_is_lost_for_good() {
	flip "$gone" 1000
	met
	answers 1 '1 backup cannot be mended' backup repair
	says "web: its backup of $(day -2) 01:00"
	[[ $(noted verified) = -* ]] || fail "the damage is forgotten"
	restores 1 'rest is only partly back' web --at "$(day -2)" --as rest --partial
	cmp "$guests/rest/kept" $view/web/kept
	"$ringctl" backup repair --delete --json >said 2>progress
	json_is '[.deleted[].guest, .damaged, .repaired]' '["web",[],true]'
	equals "$(grep -c 'reading part' progress)" 1 'parts that are read again'
	is_sound
}

test_words_delete_nothing() {
	flip "$kept" 1000
	met
	rm bin/restic
	play restic "$restic \"\$@\" || exit; case \"\$*\" in *'repair snapshots'*)
		printf 'snapshot %.8s of []\nwould save new snapshot\n' ${older##*/} ;; esac"
	answers 1 'cannot be mended' backup repair --delete
	older_is_whole
}

test_packs_are_missing_cut_off_or_empty() {
	local harm
	cp -a nas sound
	for harm in rm 'truncate -s 100k' 'truncate -s 0'; do
		rm -r nas && cp -a sound nas
		$harm "$kept"
		answers 0 'is repaired' backup repair
		is_sound
		older_is_whole
	done
}

test_the_index() {
	local index=(nas/index/*)
	flip "${index[0]}" 50
	rm "${index[1]}"
	answers 0 'is repaired; backups deleted: 0' backup repair
	is_sound
	backups_are 2
}

test_all_folder_listings() {
	local pack
	find nas/data -type f -size -100k | while read -r pack; do flip "$pack" 20; done
	rm -rf cache
	answers 0 'is repaired' backup repair --delete
	is_sound
	by_hand dump latest --path $view/web $view/web/kept | cmp - $view/web/kept
}

test_an_entry_of_the_list() {
	flip "$older" 50
	answers 0 'unreadable entries set aside: 1' backup repair
	is_sound
	backups_are 1
	test -s "nas/damaged-${older##*/}"
}

test_an_entry_on_an_ssh_server() {
	sftp_server=/usr/lib/openssh/sftp-server
	[ -x $sftp_server ] || skip "there is no sftp server"
	play ssh "exec $sftp_server -d /run"
	local place
	cp -a nas sound
	for place in sftp:me@nas:/run/nas sftp:nas:nas sftp://me@nas:2222//run/nas sftp://nas/nas; do
		rm -rf nas cache && cp -a sound nas
		to $place
		flip "$older" 50
		answers 0 'unreadable entries set aside: 1' backup repair
	done
}

test_the_other_destination_has_the_block() {
	second_destination
	rm "$gone"
	mv far away
	answers 1 'other destination' backup repair --delete
	mv away far
	answers 0 'is repaired; backups deleted: 0' backup repair --delete
	is_sound
	older_is_whole
	equals "$(by_hand snapshots --json --path $view/web | jq -c "map(select(.time < \"$today\") | .tags)")" '[["r1"],["r1"]]'
}

test_the_second_destination() {
	local pack
	second_destination
	for pack in $(large_packs far); do flip "$pack" 1000; done
	met -copy
	files >before
	answers 0 'is repaired; backups deleted: 0' backup repair --copy
	files | cmp - before
	at=/run/far is_sound -copy
	at=/run/far older_is_whole
}

test_each_step_fails_once() {
	local step
	second_destination
	rm "$kept"
	flip "$gone" 1000
	rm bin/restic
	play restic "case \" \$* \" in *\" \$(cat /run/fails) \"*) echo 'connection refused' >&2; exit 1 ;; esac; exec $restic \"\$@\""
	for step in 'repair index' --read-data-subset=7/13 'repair snapshots' tag forget; do
		echo "$step" >fails
		answers 1 'its repair has stopped' backup repair --delete
		[[ $(noted verified) = -* ]] || fail "after a failed '$step', the damage is forgotten"
	done
	echo nothing >fails
	answers 0 'is repaired; backups deleted: 0' backup repair --delete
	is_sound
	older_is_whole
}

test_refusals() {
	rm "$gone"
	files >before
	key 'append-only = on'
	answers 1 'is append-only' backup repair
	cp blank.xml cib.xml
	answers 1 'take-over' backup repair --force
	files | cmp - before
	rm nas/config
	answers 1 "'config' is gone" backup repair --force
}

test_forget() {
	store r1/web 400
	local id
	id=$(by_hand snapshots --json latest --path $view/web | jq -r '.[0].short_id')
	take_over
	note_matches misdated .
	answers 1 'names no single backup' backup forget 0000000000 --yes
	ends 1 "$ringctl" backup forget "$id" <<<db
	ls nas/snapshots/"$id"*
	succeeds "$ringctl" backup forget "$id" <<<web
	backups_are 2
	equals "$(noted misdated)" ''
}
run_cases "$@"
