#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# r1 has lost its disk on node1, where it is in use. ringctl monitor blocks moves it live, and only then attaches it.
# shellcheck disable=SC2016 # the played parts expand their own words
set -eu
tests/needs jq || exit
hasty=yes
. tests/fake/cluster.sh
fake_pacemaker
cluster ""
play drbdmeta 'echo 00000000000000A0:0000000000000000:0000000000000000:0000000000000000:1:1:1:1:0:0:0'
play drbdadm 'echo "drbdadm $* while r1 is on $(<state/on/r1)" >>log; rm state/disk/r1.node1; bin/render'
mkdir -p node1/run/ringlet/events
echo '4,9,7,-;drbd r1/0 drbd0: local READ IO error sector 8+8 on md125' | put node1/dev/kmsg
# Pacemaker leaves it there until it is sent away.
touch state/frozen log
meanwhile <<'END'
if [ -e "$state/sent/r1" ] && [ -e "$state/frozen" ]; then rm "$state/frozen" && "$FAKE/bin/render"; fi
END
line state/disk/r1.node1 Diskless
line state/attribute/node3.ringlet-drain 1
bin/render

"$ringctl" monitor blocks --root node1 >said 2>&1 &
daemon=$!
trap 'kill $daemon; until rm -rf "$tmp" 2>/dev/null; do sleep 0.1; done' EXIT # its children may still write
show_evidence() { cat log said; }
fault=node1/run/ringlet/faults/diskless-own
go='systemd-run --quiet --wait --pipe --collect /usr/lib/ringlet/visit go r1 node3 db web'

await 'the finding' grep -qs '^volume-diskless.r1.*let node1 enter and exit maintenance.*node3 is in maintenance' $fault
[ ! -s log ] || fail "something was done beside a drained node: $(<log)"

# A migration that fails moves nothing, and is tried again.
line state/refuse "$go"
rm state/attribute/node3.ringlet-drain
await 'the move fails' grep -qs 'the move has failed' $fault
! grep -E 'sent to|drbdadm' log || fail "it went on after that"

rm state/refuse
await 'r1 is attached' grep -q drbdadm log
tail -n 4 log | diff - <(printf '%s\n' "$go" 'r1 sent to node3' 'r1 sent nowhere' 'drbdadm attach r1 while r1 is on node3') || fail "$(<said)"
await 'the finding ends' test ! -e $fault
has_event() { jq -se 'any(.code == "evacuate" and (.text | contains("r1 has moved live to node3")))' node1/run/ringlet/events/* >/dev/null; }
await 'the event' has_event
