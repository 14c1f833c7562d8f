#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# How ringlet rehearse leads through the steps, from a PC and as a job. The nodes' answers are played;
# tests/net/75-rehearsal.sh has real ones.
# shellcheck disable=SC2015,SC2016 # whichever part is false, the test fails; on_ssh expands its own words
set -eu
tests/needs jq || exit
hasty=yes
. tests/fake/cluster.sh
cp "$ringlet" ringlet && ringlet=$tmp/ringlet
truncate -s 1M guest.raw
fake_systems
fake_here
three_nodes admin '[alarm]' 'hook = http://192.0.2.9/' '[backup]' 'to = /nowhere'
# shellcheck source=tests/fake/here.sh
. "$fake/here.sh"

# state/at.STEP runs in place of that step's answer. "steps" gets the driver, the node and the step.
on_ssh <<'END'
case $line in
'ringctl guest list --json') exec cat "$FAKE/state/guests" ;;
'ringctl backup list --json') echo 'the NAS is off' >&2; exit 3 ;;
'ringctl rehearsal '*)
	set -- ${line#ringctl rehearsal }
	echo "${RINGLET_HERE-pc} $NODE $1 ${2-}" >>"$FAKE/steps"
	[ ! -e "$FAKE/state/at.$1" ] || . "$FAKE/state/at.$1"
	exec jq -n --arg step "$1 ${2-}" '{undone: true, said: "fine", way: "round", write: 9, reset: 9, cpus: 1,
		guests: [1, 2, 3 | {boots: (if $step == "crash \(.)" then 1 else 0 end)}]}' ;;
esac
END
stands() { # NODE CODE...
	jq -n --arg node "$1" '{healthy: ($ARGS.positional == []), volumes: [{on: $node}], fencing: {watchdog: "iTCO_wdt"},
		can_lose: {nodes: ["node1", "node2", "node3"]},
		findings: [$ARGS.positional[] | {code: ., $node, urgency: "warning", text: "<b> has \(.); mend it"}]}' \
		--args "${@:2}" >"state/status.$1"
}
for node in node{1,2,3}; do stands "$node"; done
echo '{"guests": [{"name": "web", "node": "node2", "state": "running", "autostart": true}]}' >state/guests
rehearse() { # STATUS OPTION...
	: >steps
	ends "$1" "$ringlet" rehearse c.conf --ssh-config none -o report "${@:2}" </dev/null
	rm -f state/at.*
}
reported() { jq -e "def all_of(o): [.steps[] | select(.outcome == o).step] | unique; $1" report.json >/dev/null || fail "not so: $1: $(cat said)"; }

stands node2 cable-down
rehearse 1 && says 'node2: error: is not healthy'
stands node2 disk-worn
rehearse 0 --migrate --crash --only node2 --confirm node2
says 'despite a warning: node2: <b> has disk-worn' 'crash with it: web' 'warning      node2: <b> has disk-worn'
reported '[.warnings[].id] == ["node2/disk-worn"] and (all_of("passed") | contains(["cut", "migrate", "crash", "end"]))'
grep -qF 'node2: &#60;b&#62; has disk-worn' report.html || fail "the page has no warning"
grep -qw "1 thread" report.txt || fail "one thread is not named so: $(cat report.txt)"
cmp report.txt node3/var/lib/ringlet/rehearsal.txt || fail "node3 lacks the text for its support report"
rehearse 2 --crash --only node2 --confirm node1 && says 'needs --crash --only node1'

# Harmless failures, and the warning that one of them leaves.
stands node1 alarms-fail && mv state/status.node1 alarmed && stands node1
echo 'cp "$FAKE/alarmed" "$FAKE/state/status.node1"; echo refused >&2; exit 1' >state/at.alarm
echo '[ $2 != 1 ] || { echo "lacks memory" >&2; exit 1; }' >state/at.neighbour
rehearse 3 --migrate
reported '.outcome == "failed" and all_of("failed") == ["alarm", "neighbour"] and (.warnings | length) == 2'
reported '[.steps[] | select(.step == "migrate").outcome] == ["not tested", "passed", "passed"]'
says 'failed: at "an alarm arrives"; 19 steps as promised, 2 failed, 3 not tested'

stands node1 backup-overdue && jq '.guests = [{stored: 1}]' state/status.node1 >stored && mv stored state/status.node1
rehearse 3 && says 'the NAS is off'
reported 'all_of("failed") == ["restore"] and all_of("not reached") == []'

echo 'exit 1' >state/at.cut
stands node1
rehearse 3 --migrate
reported 'all_of("failed") == ["cut"] and (all_of("not reached") | contains(["cut", "alarm", "migrate"]))'

# No cable goes down after a fault has appeared.
stands node1 memory-errors && mv state/status.node1 faulty && stands node1
echo 'cp "$FAKE/faulty" "$FAKE/state/status.node1"' >state/at.mirror
rehearse 3
reported 'all_of("failed") == ["cut", "end"]' && says 'not begun: node1 has a new fault'
! grep cut steps || fail "a cable went down"
stands node1

# The node that is asked for a crash is the one that crashes. It is away for a part of the job.
here 2 rehearse --crash && says 'needs --only'
here 1 rehearse --crash --only node9 && says "no node 'node9'"
here 0 rehearse --crash --only node2 && job_is failed 'guest web runs on node2'
here 0 rehearse --crash --only node2 --confirm node2 --plan && says 'crash with it: web'
echo 'touch "$FAKE/state/mute.node2"; until grep -q "^ *node2 crashes.* \.\.\." "$FAKE/log.node3"; do
	jq -r .log "$FAKE/node3/root/.ringlet/job.json" >"$FAKE/log.node3"; sleep 0.2; done 2>/dev/null
	cp "$FAKE/node2/root/.ringlet/job.json" "$FAKE/missed"; rm "$FAKE/state/mute.node2"' >state/at.crash
: >steps
here 0 rehearse --crash --only node2 --confirm node2 && job_is 'done' '"crashes": "node2"'
[ "$(cut -d ' ' -f 1 steps | sort -u)" = node1 ] && grep -qx 'node1 node1 crash 2' steps || fail "who drives: $(cat steps)"
for node in node{1,2,3}; do
	NODE=$node ringlet here job | jq -e '.report | test("node2 crashes, and comes back<th class=.passed")' || fail "$node has no report"
done
# Had the driver died then, nobody would have agreed to a second crash.
cp missed node2/root/.ringlet/job.json && touch -d '5 minutes ago' node2/run/ringlet/job
job_is silent && here 1 continue && says 'begin it anew'
here 0 dismiss
sed -i 's/true/false/' state/guests
here 1 rehearse --crash --only node2 --confirm node2 --plan && says 'would stay off'

# Two nodes without fencing, and then the first of them alone.
rm -r node? out c.secrets c-ca.crt state/at.*
sed -i '/node node3/,$d' c.conf
succeeds "$ringlet" iso c.conf -o out --base base.iso
for node in node1 node2; do plan_of "out/c-$node.iso" && pretend $node plan/root && stands $node; done
rehearse 3 --migrate --crash && says 'incomplete: '
reported '.outcome == "incomplete" and all_of("not tested") == ["crash", "migrate", "restore"]'
touch state/mute.node2 node1/var/lib/ringlet/alone
stands node1 not-mirrored
echo '{"guests": []}' >state/guests
rehearse 0
rehearse 3 --migrate --crash
reported '.outcome == "incomplete" and all_of("passed") == ["alarm", "array", "end", "guests"] and (.nodes | length) == 1'
says 'node1 crashes, and comes back: node2 is not installed yet'
NODE=node1 ringlet here rehearse --crash --only node1 >said && idle
NODE=node1 ringlet here job >said && says '"state": "failed"' '<html' 'incomplete: '
