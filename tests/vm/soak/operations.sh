# shellcheck shell=bash disable=SC2154 # the files that are sourced with it set these variables
# SPDX-License-Identifier: GPL-3.0-or-later
# The operations of the soak. Each has a row for plan.sh, and functions that get the plan's node:
#   before_NAME   prepares it, before the round's time begins; optional
#   do_NAME       may fail under a fault
#   after_NAME    does what a person would do once the faults are over. It is repeated until it succeeds. Without it, an
#                 operation that has failed is repeated
# The last two run where "set -e" does not hold.

# A command outlives its ssh connection, so this waits until it has ended or the node has restarted. The status is 255 then.
carry_out() { # NODE COMMAND...
	local status=0
	# shellcheck disable=SC2016 # the node expands it
	on "$1" flock -o /run/soak.lock "${@:2}" '>/run/soak.said 2>&1; status=$?; cat /run/soak.said; exit $status' || status=$?
	[ $status != 255 ] || until on "$1" 'flock /run/soak.lock cat /run/soak.said; true'; do pause 5; done
	return $status
}

operation drain 18
do_drain() { carry_out "$1" ringctl drain; }
after_drain() { carry_out "$1" ringctl undrain; }

operation home 18
before_home() {
	away "r${1#node}" "$(place_of "${1#node}")" "$(other_place_of "${1#node}")"
	on "$(place_of "${1#node}")" ringctl undrain
}
do_home() { carry_out "$(place_of "${1#node}")" ringctl home "r${1#node}"; }

# To the next node's volume. The guest may stay on either.
operation move 30
do_move() { carry_out "$1" ringctl guest move "guest${1#node}" "r$((${1#node} % node_count + 1))"; }
after_move() { true; }

operation backup 20
do_backup() { carry_out "$1" ringctl backup now "guest${1#node}"; }

# This guest exists only as a backup (see prepare). So nothing is rolled back, and all its writes from now on count.
restored=guest$((node_count + 1))
operation restore 40
before_restore() { guests+=("$restored"); }
do_restore() { carry_out "$1" ringctl restore "$restored" --live --volume "r${1#node}"; }
after_restore() { on "$1" ringctl guest show "$restored" || do_restore "$1"; }

# The short limit brings the power button sooner.
operation boot-test 25
do_boot_test() { carry_out "$1" ringctl backup try "guest${1#node}" --limit 90; }

operation snapshot 2
do_snapshot() { carry_out "$1" ringctl guest snapshot "guest${1#node}" soak; }
after_snapshot() {
	local count
	count=$(on "$1" ringctl guest snapshots "guest${1#node}" --json | jq '.snapshots | length') &&
		{ [ "$count" = 0 ] || carry_out "$1" ringctl guest snapshot "guest${1#node}" soak --delete; }
}

operation hot-add 2
do_hot_add() { carry_out "$1" ringctl guest set "guest${1#node}" --disk 2=16M; }

# It may also fail while a spoiled block differs.
operation scrub 30
do_scrub() { carry_out "$1" ringctl scrub "r${1#node}" --compare; }

# It reaches all nodes, whichever the plan names.
operation apply 30
before_apply() { sed -i -e 's/^token .*/token = 4000/' -e '/^network/a dns = 192.168.2.77' "$desk/demo.conf"; }
do_apply() { "$ringlet" apply "$desk/demo.conf" </dev/null; }
