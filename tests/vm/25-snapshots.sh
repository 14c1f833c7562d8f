#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The Debian guest gets a snapshot while it commits, is broken and rolled back, and its clone runs beside it. The commands
# are given on node2, which has no replica of r1.
dir=build/snap
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=scenario.sh
. "$(dirname "$0")/scenario.sh"

clone_address=192.168.2.160
acknowledged() { sed -n 's/.* name=debian .* acknowledged=\([0-9]*\) .*/\1/p' "$dir/observed" | tail -n 1; }
is_whole() { # COMMAND THAT ASKS A GUEST: its database has each commit from before the snapshot
	[ "$("$@" "sqlite3 -cmd '.timeout 60000' /var/lib/ledger.db 'PRAGMA integrity_check;
		SELECT count(*) FROM ledger WHERE number <= $before'" | xargs)" = "ok $before" ]
}
guest() { on node2 ringctl guest "$@" || fail "ringctl guest $* ended with $?"; }

taken() {
	[ "$(on node1 findmnt -no FSTYPE /srv/r1)" = xfs ] || fail "r1 was not born with XFS; is the saved cluster older?"
	until_true 600 "debian's agent is there" on node1 virsh domtime debian
	mark "debian gets a snapshot"
	before=$(acknowledged)
	((before > 0)) || fail "debian does not commit"
	guest snapshot debian good
	guest snapshots debian --json | jq -e '.snapshots[0].state == "frozen"' || fail "it was not frozen"
	until_true 300 "all guests answer" all_answer
	judge guest1 60
}

rolled_back() {
	mark "debian is broken, and rolled back"
	in_debian 'systemctl stop ledger && rm /var/lib/ledger.db* /usr/bin/sqlite3 && sync' || fail "it could not be broken"
	guest rollback debian good --yes
	until_true 900 "debian's database is whole, with the $before commits before the snapshot" is_whole in_debian
}

# This guest has its name and address on its disk.
cloned() {
	mark "debian is cloned"
	guest clone debian twin --snapshot good
	printf 'ringlet guest\nname=twin\naddress=%s\nkey=%s\n' $clone_address "$(ssh-keygen -yf "$dir/id_ed25519")" |
		feed node1 dd of=/srv/r1/guests/twin/disk1.raw bs=512 seek=1 count=1 iflag=fullblock conv=notrunc,sync,fsync status=none
	guest start twin
	until_true 900 "the clone's database is whole" is_whole in_guest $clone_address
	[ "$(in_debian hostname) $(in_guest $clone_address hostname)" = 'debian twin' ] || fail "they do not both run"
	guest snapshot debian good --delete
	until_true 600 "all are healthy" all_healthy
}

scenario "$@"
