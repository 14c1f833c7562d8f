#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl tasks on three trees: what a record has, how it ends, and how a cancel reaches the node that does the work.
# shellcheck disable=SC2016 # played programs and jq expand their own words
set -eu
tests/needs jq qemu-img || exit
. tests/fake/cluster.sh
export RINGLET_USER=anna NODE=node1
unset SSH_CONNECTION RINGLET_COMMAND RINGLET_TASK
for k in 1 2 3; do captured_plan node$k $k $cluster_id && mkdir -p node$k/run/ringlet/tasks; done
mkdir -p state node3/srv/r1
line node3/proc/self/mounts '/dev/drbd1 /srv/r1 ext4 rw 0 0'
printf 'version: 8.4.11\n 0: cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate C r-----\n' | put node1/proc/drbd
play ringctl '[ ! -e "$FAKE/state/broken.$NODE" ] || exit 2; exec "$RINGCTL" "$@" --root "$FAKE/$NODE"'
trap 'touch go; wait; rm -rf "$tmp"' EXIT
task() { "$ringctl" tasks run --root node1 "$@" >>journal; }
newest() { { NODE=node2 ringctl tasks --json 2>/dev/null || :; } | jq -cr ".tasks | map(select(.command | join(\" \") | contains(\"$name\")))[-1] | $1"; }
show_evidence() { newest .; }
task_is() { equals "$(newest "$1")" "$2" "$1"; } # QUERY EXPECTED
has_become() { [ "$(newest "$1")" = "$2" ]; }
becomes() { await "$1 is $2" has_become "$@"; } # QUERY EXPECTED
cancel() { NODE=node2 RINGLET_USER=ben ringctl tasks cancel "$(newest .id)"; }

# Progress replaces progress, events become steps, and no secret is kept.
name=speak
play speak <<'END'
echo "a: 1 %"; echo "a: 2 %, 5 s left"; echo "see $1" >&2
echo '{"event":"step","text":"one","state":"begun"}'; echo '{"event":"step","text":"one","state":"done"}'
echo '{"event":"note","text":"noted"}'; printf 'no \033[2J\377end'; exit 3
END
task --what 'Say it' -- speak 'https://u:secret@example.org/a?secret' --password-hash secret 'two words'
task_is '[.what, .person, .node, .from, .state, .status, .percent, .cancellable]' '["Say it","anna","node1","web","failed",3,null,false]'
task_is .command '["speak","https://example.org/a","--password-hash","...","two words"]'
task_is '[.lines, (.steps | map(.state))]' '[["a: 2 %, 5 s left","see https://example.org/a","noted","no  [2J?end"],["done"]]'
! grep -r secret node1/run/ringlet/tasks || fail "a secret is recorded"
! grep '^begin.*secret' journal || fail "a secret is logged"
ringctl tasks | grep -q ' anna on node1  failed  Say it: no ' || fail "$(ringctl tasks)"
name=missing && task -- missing 'two words'
ringctl tasks | grep -q "  missing 'two words': " || fail "the quotes are lost: $(ringctl tasks)"
task_is '[.state, .status]' '["failed",127]'
name=seq && task -- seq 100
task_is '[.state, .omitted, .lines[0], .lines[-1]]' '["done",60,"61","100"]'

# A record that finds no room for its outcome does not pass for cut off.
name=%0500g && (trap '' XFSZ && ulimit -f 1 && "$ringctl" tasks run --root node1 -- seq -f %0500g 9 >/dev/null)
task_is .state null

# What is not safe goes on. A task without its process is cut off, whatever it has left behind.
name=hold
play hold 'echo $PPID >keeper; (until [ -e go ]; do sleep 0.1; done) & echo "b: 42 %"; wait'
task -- hold 2>/dev/null &
becomes '[.state, .percent, .ended]' '["running",42,null]'
refused 'not safe to interrupt' cancel
kill -KILL "$(<keeper)"
becomes '[.state, .status]' '["cut-off",null]'
refused 'has already ended' cancel
refused 'no such task' ringctl tasks cancel ../x
name=daemon && play daemon '(until [ -e go ]; do sleep 0.1; done) &' && task -- daemon
task_is .state 'done'

# node1 has the record, node3 downloads, and node2 is asked to cancel.
play curl <<'END'
while [ "$1" != --output ]; do shift; done
printf 'HTTP/1.1 200 OK\nContent-Length: 100\n' && printf %27s a >"$2"
until [ -e "$FAKE/go" ]; do sleep 0.1; done
printf %73s b >>"$2"
END
name=a.iso
task -- ringctl storage download r1 https://example.org/a.iso &
becomes '[.percent, .cancellable]' '[27,true]'
succeeds cancel
becomes '[.state, .status, .cancelled_by]' '["cancelled",1,"ben"]'
[ -z "$(ls -A node3/srv/r1/iso)" ] || fail "left: $(ls -A node3/srv/r1/iso)"

# The cancel arrives before the work has begun on node3.
name=early.iso
cp bin/ringctl ringctl.kept
play ringctl <<END
case "\$NODE \$1 \$2" in
'node3 storage download') touch \$FAKE/sent; until [ -e \$FAKE/told ] || [ -e \$FAKE/go ]; do sleep 0.1; done ;;
'node3 tasks cancel') $PWD/ringctl.kept "\$@"; exec touch \$FAKE/told ;;
esac
$PWD/ringctl.kept "\$@" || { [ \$? != 130 ] && exit 1 || exit 255; }
END
task -- ringctl storage download r1 https://example.org/early.iso &
becomes .cancellable true
await "the download is sent to node3" test -e sent
succeeds cancel
becomes '[.state, .lines[-1]]' '["cancelled","interrupted on node3"]'
mv ringctl.kept bin/ringctl

# A typed command keeps its own record.
name=b.iso
NODE=node3 SSH_CONNECTION='192.0.2.9 1 192.0.2.3 22' ringctl storage download r1 https://example.org/b.iso >/dev/null 2>&1 &
becomes '[.node, .from, .state, .cancellable]' '["node3","192.0.2.9","running",true]'
becomes .percent 27
succeeds cancel
becomes '[.state, (.lines[-1] | contains("interrupted"))]' '["cancelled",true]'

# The running task outlasts a hundred newer ones. Its cancel does not arrive, so it finishes, and says so.
name=c.iso
task -- ringctl storage download r1 https://example.org/c.iso &
becomes .percent 27
mkdir node1/run/ringlet/tasks/f-{1..120}
task -- true
[ "$(find node1/run/ringlet/tasks -mindepth 1 -maxdepth 1 | wc -l)" -le 102 ] || fail "records pile up"
touch state/broken.node3
succeeds cancel
matches '^node3: warning: could not be told'
touch go
becomes '[.state, .cancelled_by]' '["done","ben"]'
[ -e node3/srv/r1/iso/c.iso ] || fail "it has not finished"

# No answer is no verdict.
echo 'No route to host' >state/mute.node2
! ringctl tasks --json >all 2>said || fail "the list passes for complete"
json_is '.unknown | sort' '["node2","node3"]' all
matches '^node3: .* its tasks are unknown'

# No record has any part of a login, and neither have the arguments of the ssh that leads to node3.
rm -f state/broken.* state/mute.*
mkdir -p node1/run/ringlet/events
play curl 'cat >"$FAKE/url"; echo "curl: (6) Could not resolve host: hush" >&2; exit 6'
on_ssh 'echo "$line" >>"$FAKE/lines"'
for login in 'u:hush hush' 'u:1/hush?hush' 'hush/u:hush' 'u:hush@hush/hush#hush' "u:hush' \"hush"; do
	url=https://$login@example.org/b.iso
	task -- ringctl storage download r1 "$url"
	equals "$(<url)" "url = \"${url/\"/\\\"}\"" "curl got"
	task -- ringctl storage download r1 b.iso "$url"
	ringctl storage download r1 "$url" >>journal 2>&1 || :
done
! grep -r hush journal lines node?/run || fail "a login is recorded"
grep -q 'as %2F' journal || fail "the message does not say how to write such a login"
