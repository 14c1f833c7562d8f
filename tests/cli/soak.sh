#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The soak without machines: its plans, and its judge on records that keep or break each rule.
set -euo pipefail
. tests/lib.sh
export LC_ALL=C
tests/needs jq || exit
make_tmp
unset SEED ROUNDS ROUND PLAN NODES

# --- plans -----------------------------------------------------------------------------------

# shellcheck source=tests/vm/soak/plan.sh
. tests/vm/soak/plan.sh
plans() { env "$@" "$project/tests/vm/soak/run" --plans; }

test_plans() {
	counter=0 number=0 drawn=
	for _ in 1 2 3; do draw number 0 999 && drawn+=" $number"; done
	[ "$drawn" = ' 723 963 988' ] || fail "the generator has changed, and with it every round:$drawn"

	plans SEED=1 ROUNDS=300 >"$tmp/plans"
	[ "$(plans SEED=1 ROUND=77)" = "$(sed -n 77p "$tmp/plans")" ] || fail "a round by itself has another plan"
	[ "$(plans SEED=2 ROUNDS=20 | cut -d ' ' -f 2- | grep -cFxf <(cut -d ' ' -f 2- "$tmp/plans"))" -lt 8 ] || fail "another seed repeats them"
	for name in "${operations[@]}"; do
		grep -q " $name:[^ ]* ." "$tmp/plans" || fail "no fault ever meets $name"
		declare -F "do_${name//-/_}" >/dev/null || fail "$name has no function"
	done
	for name in "${faults[@]}"; do
		for variant in ${variants_of[$name]:-''}; do
			grep -q " $name${variant:+/$variant}:" "$tmp/plans" || fail "$name $variant is never played"
		done
		declare -F "begin_${name//-/_}" >/dev/null || fail "$name has no function"
	done
	awk '{ count[NF - 2]++ } END { exit !(count[0] > 10 && count[0] < 50 && count[0] + count[1] + count[2] == NR && count[2] > 90) }' \
		"$tmp/plans" || fail "the shares of rounds with no fault, one and two are wrong"
	if grep -E ' none$| ([a-z-]+)[^ ]*:(node.)@[^ ]* \1(/[a-z]*)?:\2' "$tmp/plans"; then fail "that is idle, or hits a node twice alike"; fi
	while read -ra words; do read_plan "${words[@]:1}"; done <"$tmp/plans"

	read_plan hot-add:node2@7 array-hangs/copy:node1@0+45 panic:node3@9+20
	[ "${planned_operation[*]}; ${planned_faults[*]}" = 'hot-add node2 7; array-hangs node1 0 45 copy panic node3 9 20 ' ] ||
		fail "it is read as: ${planned_operation[*]}; ${planned_faults[*]}"
}

test_four_nodes() {
	equals "$(plans SEED=37 ROUNDS=100 | cksum)" '807682923 5381' "the plans on three nodes, which notes may name by their seed"
	plans NODES=4 ROUNDS=100 >"$tmp/plans"
	file_matches "$tmp/plans" '^[0-9.]+ [a-z-]+:node4@' ':node4@[0-9]+\+'
	file_lacks "$tmp/plans" node5
	while read -ra words; do node_count=4 read_plan "${words[@]:1}"; done <"$tmp/plans"
}

# The tests reckon by themselves which node a volume prefers. Pacemaker's rule names the other one.
test_places() {
	local count spare
	for count in 3 4 5 6 7; do
		for spare in '' node2 "node$count"; do
			env -C "$project" tests/vm/lib/profile $count "$spare" >"$tmp/ring.conf"
			succeeds "${ringlet%/*}/cib" "$tmp/ring.conf"
			# shellcheck disable=SC2016 # that shell expands them
			equals "$(env -C "$project" dir="$tmp/run" INSTALLED="$tmp" node_count=$count spare="$spare" \
				bash -c '. tests/vm/lib/lib.sh; for k in ${nodes//node/}; do other_place_of $k; done')" \
				"$(sed -n 's/.*-prefers-home-else".* value="\(.*\)".*/\1/p' "$said")" "$count nodes, spare '$spare'"
		done
	done
}

test_bad_plans() {
	ends 2 plans NODES=5 && says 'must be 3 or 4'
	ends 2 plans SEED=x && says 'must be a number'
	ends 2 plans ROUND=0 && says 'must be a number'
	ends 2 plans PLAN=dance:node1@0 && says 'is neither none nor an operation'
	ends 2 plans 'PLAN=none panic:node4@0+20' && says 'is no fault'
	ends 2 plans 'PLAN=none array-hangs:node1@0+20' && says 'are: own copy'
	ends 2 plans 'PLAN=none panic/big:node1@0+20' && says 'are: none'
}

# --- the judge ---------------------------------------------------------------------------------

round=$tmp/round
reports() { # NODE SECONDS [FINDING [QUORATE]]
	local healthy=true
	[ -z "${3-}" ] || healthy=false
	echo "{\"node\": \"$1\", \"asked\": $2, \"answered\": $(($2 + 2)), \"status\": {\"healthy\": $healthy,
		\"quorum\": {\"quorate\": ${4:-true}}, \"findings\": [${3-}]}}" >"$round/statuses/$2-$1.json"
}
finding() { echo "{\"id\": \"$2/$3\", \"urgency\": \"$1\", \"code\": \"$2\", \"subject\": \"$3\"${4:+, \"guests\": [\"$4\"]}}"; }
# It writes five times a second. guest1 is gone from 1010 to 1300, and both are reset at 1410.
observe() { # [AWK-STATEMENT]
	awk 'BEGIN { for (t = 1000; t <= 1530; t += 2) for (k = 1; k <= 2; k++) {
		heard = k == 2 || t <= 1010 || t >= 1300; writes = heard; boot = t > 1410 ? "c" : k == 1 && t > 1010 ? "b" : "a"; missing = 0
		'"${1-}"'
		if (boot != was[k]) found[k] = count[k] + 0
		was[k] = boot; count[k] += 10 * writes
		if (heard) printf "%d.0 address name=guest%d boot=%s up=%d found=%d missing=%d acknowledged=%d waits=0.0 longest=0.1\n",
			t, k, boot, t, found[k], missing, count[k] } }' >"$round/observed"
}
# A round that passes: node1 loses its power during a drain.
good_round() {
	local node
	rm -rf "$round"
	mkdir -p "$round/statuses"
	printf '%s\n' '1000.0 nodes node1 node2 node3' '1000.0 guests guest1 guest2' '1001.0 operation-begins drain node1' \
		'1010.0 fault-begins power-cut node1' \
		'1020.0 operation-ends 255' '1100.0 fault-ends power-cut node1' '1100.5 faults-over' '1310.0 operation-settled' \
		'1400.0 recovered' '1410.0 guests-reset' '1530.0 quiet-ends' >"$round/timeline"
	observe
	for node in node1 node2 node3; do
		reports $node 1200 "$(finding critical volume-unused r1 guest1)"
		reports $node 1390
		reports $node 1525
		printf '%s\n' 'boot 1' 'kernel <4>[1.0] an old warning' 'kernel <6>[2.0] drbd r1: conn( WFReportParams -> Connected )' \
			'constraint r1-home' 'attribute ringlet-proves' 'process 5 ringlet-proof.service ringctl' 'file /srv/r3/guests/guest3' \
			complete | tee "$round/$node".{base,first} | sed '/^file/d; s/^process 5/process 900/' >"$round/$node.last"
	done
	leaves node2 'guest guest1' 'guest guest2' 'file /srv/r2/guests/guest1'
}
leaves() { printf '%s\n' "${@:2}" >>"$round/$1.last"; } # NODE LINE...
edit() { sed -i "$1" "$round/timeline"; }
verdict() { # [LINE...]: of the round as it has been changed
	local got status=0
	got=$("$project/tests/vm/soak/judge" "$round") || status=$?
	[[ $got = "$(printf '%s\n' "$@")" && $status = $(($# > 0)) ]] || fail "line ${BASH_LINENO[0]}: status $status: $got"
	good_round
}
good_round

test_rule_1() {
	verdict
	observe 'if (k == 1 && t == 1012) count[k] -= 3'
	verdict 'rule 1: guest1 lost 3 acknowledged writes'
	observe 'if (k == 2 && t == 1412) missing = 2'
	verdict 'rule 1: guest2 lost 2 acknowledged writes'
	observe 'if (k == 1 && t == 1320) boot = "a"'
	reports node2 1030 "$(finding critical volume-dual-primary r1)"
	leaves node3 'split-brain Split-Brain detected' 'guest guest2'
	verdict 'rule 1: guest1 ran twice, and both wrote' 'rule 1: r1 was in use on two nodes' 'rule 1: node3 has seen a split brain' \
		'rule 1: guest2 runs on two nodes'
	observe 'if (k == 2) boot = "a"'
	verdict 'rule 1: guest2 has not read its disk back at the end'
}

test_rule_2() {
	edit 's/^1100.5/790.0/'
	verdict 'rule 2: the recovery took 610 s'
	reports node2 1395 "$(finding warning replica-syncing r1)"
	edit 's/guests guest1/& guest4/'
	verdict 'rule 1: guest4 has not read its disk back at the end' 'rule 2: node2 is not healthy (replica-syncing/r1)' \
		'rule 2: guest4 does not write'
	edit '/operation-ends/d; /settled/,/guests-reset/d; s/quiet-ends/given-up/'
	observe 'if (k == 2 && t > 1450) writes = 0'
	echo '{"node": "node3", "asked": 1526, "answered": 1527, "status": null}' >"$round/statuses/silent.json"
	verdict 'rule 2: the operation did not end' 'rule 2: no recovery within ten minutes' 'rule 2: node3 is not healthy (no answer)' \
		'rule 2: guest2 wrote last at 450 s'
	edit 's/^1020.0 operation-ends 255/1005.0 operation-ends 1/; /settled/d'
	verdict 'rule 2: the operation failed without a fault, with status 1' 'rule 2: the operation could be neither repeated nor undone'
	edit 's/fault-ends.*/fault-missed power-cut node1\n1100.1 fault-stuck power-cut node1/'
	verdict 'rule 2: the fault power-cut node1 could not begin' 'rule 2: the fault power-cut node1 could not be ended'
	edit '/fault-begins/a 1012.0 fault-begins root-full node1\n1015.0 fault-missed root-full node1'
	verdict
}

test_fourth_node() {
	edit 's/nodes node1 node2 node3/& node4/'
	verdict 'rule 2: node4 is not healthy (no answer)' 'rule 3: these inventories are incomplete: node4.base node4.first node4.last' \
		'rule 4: node4 was not asked while guest1 did not write'
	edit '/recovered/,/guests-reset/d; s/quiet-ends/volumes-away\n1531.0 given-up/'
	verdict 'rule 2: no recovery within ten minutes' 'rule 2: not all volumes could be brought to the nodes that they prefer'
}

test_rule_3() {
	leaves node1 'kernel <6>[9.0] br0: port 2 entered forwarding state' 'kernel <4>[9.1] hrtimer: interrupt took 9 ns' \
		'process 3 ringlet-care.service ringctl' 'process 99 session-4.scope sshd-session' 'file /srv/r1/guests/guest2/disk2.raw' \
		'attribute ringlet-memory' 'attribute ringlet-needs' 'file /srv/r1/.tables/131.changes'
	verdict
	leaves node1 'attribute ringlet-lacks-guest1' 'file /run/ringlet/reserved-r1'
	verdict 'rule 3: node1 has a left-over attribute: ringlet-lacks-guest1' 'rule 3: node1 has a left-over file: /run/ringlet/reserved-r1'
	leaves node1 'kernel <6>[9.0] drbd r1: conn( Connected -> Timeout )' 'kernel <3>[9.5] Logic BUG' 'failed ringlet-care.service'
	sed -i 's/^boot 1/boot 2/' "$round/node2.last"
	reports node3 1526 "$(finding warning replica-missing r1)"
	verdict "rule 3: DRBD's connection changed on node1: <6>[9.0] drbd r1: conn( Connected -> Timeout )" \
		'rule 3: the kernel of node1 warned: <3>[9.5] Logic BUG' 'rule 3: node2 restarted' \
		'rule 3: ringlet-care.service has failed on node1' 'rule 3: node3 is not healthy (replica-missing/r1)'
	leaves node3 'constraint ringlet-home-r1' 'attribute ringlet-drain' 'export /run/libvirt/ringlet/disks' 'guest twin' \
		'file /srv/r3/guests/.guest1.new' 'file /srv/r3/guests/guest1' 'process 99 ringlet-lend@r1.service qemu-storage-da'
	verdict 'rule 3: node3 has a left-over constraint: ringlet-home-r1' 'rule 3: node3 has a left-over attribute: ringlet-drain' \
		'rule 3: node3 has a left-over export: /run/libvirt/ringlet/disks' 'rule 3: node3 has a left-over file: /srv/r3/guests/.guest1.new' \
		'rule 3: node3 has a left-over process: qemu-storage-da in ringlet-lend@r1.service' 'rule 3: a left-over guest runs: twin' \
		'rule 3: guest1 has a folder on two volumes'
	observe 'if (k == 2 && t > 1450) writes = 0'
	verdict 'rule 3: guest2 stopped writing'
	sed -i /complete/d "$round/node2.first"
	verdict 'rule 3: these inventories are incomplete: node2.first'
	edit 's/^1530/1500/'
	verdict 'rule 3: the quiet minutes were cut short'
}

test_rule_4() {
	reports node2 1200 "$(finding warning node-down node1 guest1), $(finding critical volume-unused r1 guest2)"
	verdict 'rule 4: node2 did not name guest1 as critical at 200 s (node-down/node1, volume-unused/r1)'
	reports node1 1200 "$(finding warning node-down node2)" false # without quorum
	reports node2 1200 "$(finding critical guest-stopped guest1)" # by its subject
	reports node3 1090 && reports node3 1292                      # too early, and while the guest boots
	verdict
	observe 'if (k == 1) { writes = 1; if (t <= 1410) boot = "a" }' # only its LAN was gone
	reports node2 1200 "$(finding warning lan-down '')"
	verdict
	rm "$round/statuses/1200-node3.json"
	verdict 'rule 4: node3 was not asked while guest1 did not write'
	reports node2 1004 "$(finding critical volume-unused r1)"
	verdict 'rule 4: node2 said critical without a fault at 4 s (volume-unused/r1)'
}

run_cases "$@"
