#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What must not fail a night: other backups that are under way, a guest that moves, and a second destination with a
# login of its own.
# shellcheck disable=SC2154
set -eu
tests/needs perl python3 || exit
. tests/fake/backups.sh
anew
ip link set lo up
echo '127.0.0.1 localhost' >/etc/hosts
pacemaker_runs '<resource id="vm-web" role="Stopped"/><resource id="vm-db" role="Stopped"/>'
before_restic() { rm bin/restic && play restic "$1; exec $restic \"\$@\""; } # SCRIPT

# db is being stored by day, and that backup has a lock, and a snapshot that it has yet to confirm.
test_meets_another() {
	take_over
	store r1/db -3 --host demo.unconfirmed
	by_hand backup --host demo.unconfirmed --tag r1 "$view/db"
	play ringctl '[ "$*" != "backup store r1" ] || exit 75'
	before_restic '[[ $* != *" check "* ]] || exit 11'
	answers 0 'left to its backup or restore that is under way' backup nightly
	grep -q 'checked on another night' said || fail "the check is not put off: $(cat said)"
	! grep 'is complete' said || fail "that is not known"
	[ "$(by_hand snapshots --json --host demo.unconfirmed | grep -o short_id)" = short_id ] || fail "not just the old one is forgotten"
	answers 1 'not everything was stored' backup now
}

# web is being moved when its turn comes.
test_tries_again() {
	key 'boot-test = off'
	for guest in web db; do
		cibadmin --create --scope resources --xml-text "<primitive id='vm-$guest' class='ocf' provider='ringlet' type='guest'>
			<instance_attributes id='$guest'><nvpair id='$guest-1' name='name' value='$guest'/>
			<nvpair id='$guest-2' name='volume' value='r1'/></instance_attributes></primitive>"
		cibadmin --create --scope constraints --xml-text "<rsc_colocation id='with-$guest' rsc='vm-$guest' with-rsc='r1-fs' score='INFINITY'/>"
	done
	mount -t tmpfs tmpfs /var/lib
	trap 'umount /var/lib' EXIT
	put /var/lib/pacemaker/cib/cib.xml <cib.xml
	take_over
	play ringctl <<'END'
stored() { crm_attribute --lifetime forever --node node1 --name "ringlet-stored-$1" --update "$2"; }
[ "$2 $3" = 'store r1' ] || exit 0
echo "${4-all}" >>/run/stores
[ $# = 4 ] || { stored db "$(date +%s)"; stored web 1; exit 1; }
[ ! -e /run/still ]
END
	answers 0 'web: trying again' backup nightly
	[ "$(xargs </run/stores)" = 'all web' ] || fail "it has stored: $(cat /run/stores)"
	touch /run/still && : >/run/stores
	crm_attribute --lifetime forever --node node1 --name ringlet-stored-web --delete
	crm_attribute --lifetime forever --node node1 --name ringlet-stored-db --delete
	answers 1 'error: not everything was stored' backup nightly
	[ "$(xargs </run/stores)" = 'all web' ] || fail "it has stored: $(cat /run/stores)"
}

test_long_copy() {
	key 'copy-to = /run/far'
	store r1/db -2
	take_over
	play ringctl 'echo "$*" >>/run/asked'
	mkfifo /run/gate
	before_restic '[[ $* != *" copy "* || ! -p /run/gate ]] || cat /run/gate'
	"$ringctl" backup copy >copying 2>&1 &
	exec 7>/run/gate
	rm /run/gate
	store r1/db -1
	answers 0 'an earlier copy is still under way' backup nightly
	! grep alarm /run/asked || fail "an alarm for nothing"
	exec 7>&-
	wait $! || fail "the copy fails: $(cat copying)"
	answers 0 "^db *$(day -1)" backup list --copy
}

copies_with() { # FIRST SECOND NAME-VARIABLE KEY-VARIABLE
	key "to = $1" && key "copy-to = $2" && to "$1"
	printf "%s='%s'\n" "$3" near "$4" 'a@b/c' "COPY_$3" far "COPY_$4" 'd:"e' >>/etc/ringlet/backup.env
	store r1/db -1
	take_over
	answers 0 'has the last backup of each guest' backup copy
	find /run/nas/data -type f -delete
	burn
	restores 0 'from the second destination' --newborn
	r1_has db:-1
}

test_two_rest_servers() {
	local rest=(rclone -q serve restic --config /dev/null --cache-objects=false)
	serve "${rest[@]}" --addr 127.0.0.1:8001 --user near --pass 'a@b/c' /run/nas
	await 'the server listens' listens 8001
	serve "${rest[@]}" --addr 127.0.0.1:8002 --user far --pass 'd:"e' /run/far
	await 'the server listens' listens 8002
	copies_with rest:http://localhost:800{1,2}/ RESTIC_REST_{USERNAME,PASSWORD}
}

test_two_s3_servers() {
	export AWS_CONTAINER_CREDENTIALS_FULL_URI=http://127.0.0.1:9001/ # where a restic without a login would ask for one
	serve "$fake/s3" 9001 /run/nas near
	await 'the server listens' listens 9001
	serve "$fake/s3" 9002 /run/far far
	await 'the server listens' listens 9002
	rm -r /run/far/*
	copies_with s3:http://localhost:900{1,2}/bucket AWS_{ACCESS_KEY_ID,SECRET_ACCESS_KEY}
	[ "$(by_hand cat config | grep chunker)" = "$(at=/run/far by_hand cat config | grep chunker)" ] || fail "they cut files differently"
}

run_cases "$@"
