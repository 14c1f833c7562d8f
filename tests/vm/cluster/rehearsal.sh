#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringlet rehearse from the desk, judged a second time by the observer of the real guests. Arguments: its functions.
dir=build/rehearsal
# shellcheck source=../lib/desk.sh
. "$(dirname "$0")/../lib/desk.sh"

rehearse() { "$ringlet" rehearse "$desk/demo.conf" -o "$dir/$1" "${@:2}"; } # REPORT OPTION...
has() { jq -e "$2" "$dir/$1.json" >/dev/null || fail "in the report $1 it is not so: $2"; }
remembers() { # OUTCOME
	local node
	for node in $nodes; do
		on "$node" ringctl status --json | jq -e ".healthy and .rehearsal.outcome == \"$1\"" || return 1
	done
}

# All that a rehearsal might leave behind.
traces() {
	local node
	on node1 'cibadmin --query --xpath /cib/configuration' | grep -oE '<(primitive|rsc_[a-z]*) [^>]*|[a-z-]*rehearsal[a-z0-9-]*' | sort
	for node in $nodes; do
		on "$node" 'ls -A /srv/r?/guests; ip -br link | grep ^to- | sort; virsh list --all --name | sort; sysctl kernel.panic
			ringctl rehearsal look | grep busy'
	done
}
is_as_before() { traces >"$dir/after" && diff "$dir/before" "$dir/after"; }

# Alarms and a backup, so that every step can be played.
equipped() {
	tests/net/alarm-servers "$desk" "$desk_address" &
	pids+=($!)
	notice_clocks
	section alarm "hook = http://$desk_address:8080/"
	section backup 'to = rest:http://192.168.2.251:8000/' "$(late_night)"
	apply
	on node2 ringctl backup now guest2 || fail "guest2 is not stored"
	until_true 600 "all are healthy" all_healthy
}

# Every step is played; node2 alone is drained and crashes. The manual shows this report.
rehearsed() {
	local status=0
	traces >"$dir/before"
	rehearse plan --plan --ssh-config "$dir/ssh_config" || fail "there is no plan by the demo's ssh_config"
	rehearse whole --crash </dev/null || status=$?
	[ $status = 1 ] || fail "a crash of real guests is not refused: status $status"
	mark "a rehearsal, in which node2 crashes"
	{ until grep -aq 'Kernel panic' "$dir/node2.console"; do sleep 1; done && cp "$desk/hook.all" "$dir/before-the-crash"; } &
	pids+=($!)
	rehearse whole --migrate --crash --only node2 <<<node2 || fail "ringlet rehearse ended with $?"
	forget_logins
	all_write
	judge guest2 "$failover"
	[ "$(grep -ac 'Kernel panic.*sysrq triggered' "$dir/node2.console")" = 1 ] || fail "node2 has not crashed once"
	grep -q '^guest2 .* boots 1 ' "$dir/judged" || fail "the real guest of node2 has not started once"
	has whole '([.steps[] | select(.outcome != "passed").step] - ["migrate", "crash"]) == [] and .outcome == "passed"'
	has whole '[.steps[] | select(.number == 2 and (.step | test("migrate|crash"))).outcome] == ["passed", "passed"]'
	has whole '[.steps[] | select(.step | test("array|cable|mirror")).figures.write | select(. > 0)] | length == 9'
	has whole '[.steps[] | select(.step == "cut").figures.way] == ["through node3", "through node1", "through node2"]'
	has whole '.steps[] | select(.step == "restore") | (.title | test("guest2")) and .figures.booted > 0'
	has whole '.nodes | length == 3 and all(.memory > 0 and (.disks | length) == 4)'
	grep -q 'can reach you this way' "$dir/before-the-crash" || fail "no alarm has arrived"
	! grep '"kind": *"wrong"' "$dir/before-the-crash" || fail "there was a false alarm"
	is_as_before || fail "the cluster is not as it was"
	remembers passed || fail "the status does not say that it has passed"
	mend
}

# The desk dies while a cable is down.
abandoned() {
	local rehearsing
	traces >"$dir/before"
	mark "a rehearsal is killed"
	"$ringlet" rehearse "$desk/demo.conf" -o "$dir/abandoned" >"$dir/said" 2>&1 &
	rehearsing=$!
	pids+=($!)
	until_true 900 "the test guests run" grep -q '^speed of' "$dir/said"
	on node1 ringctl backup now --plan >"$dir/stored" || fail "there is no plan for a backup"
	[[ $(<"$dir/stored") = *guest3:* && $(<"$dir/stored") != *rehearsal* ]] || fail "a backup would store: $(cat "$dir/stored")"
	on node1 'timeout 600 sh -c "while ip link show to-node2 up | grep -q .; do sleep 1; done"' ||
		fail "no cable goes down: $(cat "$dir/said")"
	kill -KILL $rehearsing
	until_true 900 "the nodes have undone it" is_as_before
	echo "seen: $what: the cluster was as before $(elapsed) s after the rehearsal began"
	judge
	until_true 300 "the status says so" remembers interrupted
	mend
}

debian=off scenario "$@"
