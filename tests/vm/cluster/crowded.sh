#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# node1 dies, and its guests do not fit beside those of node3: together they fill more memory than that node has. The high guest
# boots, the low one gives way, a normal one waits, and nobody else notices. When node1 is back, all run again.
dir=build/crowded
# shellcheck source=../lib/lib.sh
. "$(dirname "$0")/../lib/lib.sh"
# shellcheck source=../lib/scenario.sh
. tests/vm/lib/scenario.sh
# shellcheck source=../lib/failures.sh
. tests/vm/lib/failures.sh
# shellcheck source=../lib/full.sh
. tests/vm/lib/full.sh
debian=off
long=100000 # seconds: a guest is off on purpose

share() { echo $((room * $1 / 100)); } # PERCENT of a node's memory for guests, in MiB
waits() { status_has node2 ".guests[] | select(.name == \"$1\").lacks_memory > 0"; } # GUEST

# With the 64 MiB that each guest takes besides, either volume has four fifths of a node. The ballast leaves its memory
# untouched, and keeps r3 from being shifted to node2.
filled() {
	room=$(mib_for_guests node3) || fail "node3 does not say how much memory it has"
	import_full erp node1 192.168.2.161 "$(share 25)" '--priority high'
	import_full wiki node1 192.168.2.162 "$(share 35)"
	import_full db node3 192.168.2.163 "$(share 18)"
	import_full test node3 192.168.2.164 "$(share 38)" '--priority low'
	import_guest ballast node2 192.168.2.165 '' "--memory $(share 70)M"
	watch_full
	is_full test node3 "$(share 38)" || fail "test has not filled its memory"
	on node3 "grep -x 500 /proc/\$(cat /run/libvirt/qemu/test.pid)/oom_score_adj" || fail "the kernel would not kill test first"
}

crowded() {
	mark "node1 is killed"
	cut_power node1
	until_true 900 "erp has filled its memory on node3, and answers" starts_again erp
	until_true 300 "guest1 answers" starts_again guest1
	until_true 300 "wiki waits for memory" waits wiki
	until_true 300 "test waits for memory" waits test
	status_has node2 '[.findings[] | select(.code == "guest-no-memory") | [.id, .urgency]] | sort ==
		[["guest-no-memory/test", "warning"], ["guest-no-memory/wiki", "critical"]]' || fail "the findings do not name both"
	{ on node2 ringctl status || true; } | sed -n 's/.*waits for.*/seen: &/p'
	fails_on node2 ringctl guest start wiki || fail "a start of wiki does not end with 1"
	pause 35 # Pacemaker looks at each guest
	output_lacks node3 'crm_mon -1 -f' 'vm-[a-z0-9]*(_|: migration-threshold)' || fail "Pacemaker counts a failure"
	output_lacks node3 'virsh list --name' '^(wiki|test)$' || fail "a guest that waits has a process"
	is_full erp node3 "$(share 25)" || fail "erp has not filled its memory"
	none_killed node2 node3
	! starts_again db || fail "db was started anew"
	slack=30 judge guest1 "$failover" erp "$failover" wiki $long test $long
}

# The shift may be quicker than the person, or at work just then.
r1_goes_home() { is_at r1 node1 || { hurry_resyncs && on node1 ringctl home r1 >>"$dir/home" 2>&1; }; }
relieved() {
	mark "node1 returns, and r1 goes home with its guest that waits"
	start_node node1
	until_true 1800 "r1 is at home" r1_goes_home
	until_true 600 "wiki answers from node1" answers wiki
	until_true 600 "test is back" answers test
	! starts_again erp || fail "erp was started anew"
	! starts_again db || fail "db was started anew"
	slack=$switchover judge wiki $long test $long
	until_true 300 "no guest waits" status_has node2 '[.guests[].lacks_memory | values] == []'
	none_killed
	no_split
	judge_all_time # not mend: a cluster whose failovers do not fit is not healthy
}

scenario filled crowded relieved
