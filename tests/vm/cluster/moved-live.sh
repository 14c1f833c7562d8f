#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The Debian guest moves from r1 to r3 while it commits. Arguments: the functions below.
# shellcheck disable=SC2016 # it is the nodes that expand it
dir=build/move
# shellcheck source=../lib/lib.sh
. "$(dirname "$0")/../lib/lib.sh"
# shellcheck source=../lib/scenario.sh
. "$(dirname "$0")/../lib/scenario.sh"
# shellcheck source=../lib/failures.sh
. "$(dirname "$0")/../lib/failures.sh"

has_nothing() { # NODE VOLUME GUEST: no process, no folder, no mark
	output_lacks "$1" "ls -A /srv/$2/guests && test ! -e /run/libvirt/qemu/$3.pid" "\<$3\>"
}
is_left_with() { # GUEST NODE: Pacemaker has it there, and has seen no failure
	on "$2" 'crm_mon -1 -f' >"$dir/pacemaker"
	grep -q "vm-$1.*Started $2" "$dir/pacemaker" || fail "$what: $(cat "$dir/pacemaker")"
	if grep "vm-$1_\|vm-$1:.*fail" "$dir/pacemaker"; then fail "$what: that counts as a failure"; fi
}
begin_move() { # NODE GUEST VOLUME COMMAND: that follows as soon as the copy has begun
	on "$1" "ringctl guest move $2 $3 >/run/move 2>&1 &
		until grep -q ^copying /run/move; do kill -0 \$! || { cat /run/move; exit 1; }; sleep 0.2; done
		$4 && cat /run/move" || fail "$what: that moment did not come"
}

interrupted() {
	mark "the move of debian is killed during the copy"
	begin_move node1 debian r3 'kill -KILL $!'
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

# A drain has changed the guest's disks behind libvirt's back.
after_a_drain() {
	mark "node2 is drained, and guest2 moves on from there"
	away r2 node2 node1
	on node1 'virsh dumpxml guest2 | grep nbd' || fail "guest2 has not migrated"
	on node1 ringctl guest move guest2 r3 || fail "ringctl guest move ended with $?"
	is_left_with guest2 node3
	slack=60 ran_on guest2
	on node2 ringctl undrain
}

# The old volume fails over to the very node that has the copy.
old_node_dies() {
	mark "node3 is killed while debian moves from r3 to r2"
	is_at r2 node2 || home r2 node2
	begin_move node3 debian r2 true
	cut_power node3
	until_true 900 "debian answers from elsewhere" starts_again debian
	until_true 300 "the copy is gone" output_lacks node2 'ls -A /srv/r2/guests' debian
	until_true 300 "debian lets us in" in_debian true
	until_true 300 "all guests answer" all_answer
	slack=$failover judge
	check_database
}

scenario "$@"
