#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The Debian guest moves from r1 to r3 while it commits. Arguments: the functions below.
# shellcheck disable=SC2016 # it is the nodes that expand it
dir=build/move
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=scenario.sh
. "$(dirname "$0")/scenario.sh"
# shellcheck source=failures.sh
. "$(dirname "$0")/failures.sh"

has_nothing() { # NODE VOLUME GUEST: no process, no folder, no mark
	on "$1" "! ls -A /srv/$2/guests | grep -w $3 && ! test -e /run/libvirt/qemu/$3.pid"
}
is_left_with() { # GUEST NODE: Pacemaker has it there, and has seen no failure
	on "$2" 'crm_mon -1 -f' >"$dir/pacemaker"
	grep -q "vm-$1.*Started $2" "$dir/pacemaker" || fail "$what: $(cat "$dir/pacemaker")"
	if grep "vm-$1_\|vm-$1:.*fail" "$dir/pacemaker"; then fail "$what: that counts as a failure"; fi
}

interrupted() {
	mark "the move of debian is killed during the copy"
	on node1 'ringctl guest move debian r3 >/run/move 2>&1 &
		until grep -q "^copying debian" /run/move; do kill -0 $! || break; sleep 0.2; done
		kill -KILL $!; killed=$?; cat /run/move; exit $killed' || fail "that moment did not come"
	on node3 test -e /srv/r3/guests/debian/disk1.raw || fail "there is no copy"
	on node1 systemctl start ringlet-care.service
	until_true 120 "the copy is gone" has_nothing node3 r3 debian
	until_true 120 "its mark is gone" on node1 test ! -e /srv/r1/guests/.debian.leaving
	is_left_with debian node1
	slack=30 ran_on debian
}

arrives() {
	mark "debian moves to r3"
	on node1 ringctl guest move debian r3 | tee "$dir/said"
	[ "$(tail -n 2 "$dir/said")" = $'debian is now on r3\ndebian runs on node3' ] || fail "it has not moved"
	grep -q '^copying debian to r3: [0-9]* %' "$dir/said" || fail "there was no progress"
	has_nothing node1 r1 debian || fail "something is left on r1"
	is_left_with debian node3
	on node3 'ls -l "/proc/$(cat /run/libvirt/qemu/debian.pid)/fd" | grep /srv/r3/guests/debian/disk1.raw' ||
		fail "it does not use its new disk"
	slack=60 ran_on debian
	in_debian 'sync && echo 3 >/proc/sys/vm/drop_caches' || fail "it does not let us in" # so that SQLite reads the copy
	check_database
	until_true 300 "all are healthy" all_healthy
}

scenario "$@"
