#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringlet watch on 127.0.0.1: events of nodes, of strangers, twice, late, and what is none; plain, as JSON, by
# profile, and how it ends.
set -eu
. tests/lib.sh
tests/needs script || exit
make_tmp
cp profiles/demo.conf "$tmp/t.conf"
cd "$tmp"
show_evidence() { head -n 50 out err 2>/dev/null; }
in_use() { grep -q ":$(printf %04X "$port") " /proc/net/udp; }

# A port that nobody has: tests may run at the same time.
port=$((20000 + $$ % 20000))
while in_use; do port=$((port + 1)); done
sed -i "/^gateway/a report-to = 192.168.2.10:$port" t.conf

datagram() { printf '%s' "$1" >"/dev/udp/127.0.0.1/$port"; }
event() { # CLUSTER NODE RUN N STAGE STATE [MORE]
	datagram "{\"t\":1.500,\"cluster\":\"$1\",\"node\":\"$2\",\"run\":\"$3\",\"n\":$4,\"stage\":\"$5\",\"state\":\"$6\"${7-}}"
}
watch() { # OPTION...: begins; the events follow
	NO_COLOR=1 "$ringlet" watch --seconds 600 "$@" >out 2>err </dev/null &
	watcher=$!
	await "it listens on port $port" in_use
}

# Everything: each event once, in the words in which it came; strange things are counted and harm nothing.
watch --port "$port" --json
event office node1 0000aaaa 1 start start
event office node1 0000aaaa 2 start 'done' ',"text":"30 drivers"'
event office node1 0000aaaa 2 start 'done' ',"text":"30 drivers"'
event other node1 0000bbbb 1 start start
datagram 'hello'
datagram '{"t":1,"stage":"start","state":"done"}'
datagram "$(printf %02000d 0)"
datagram '{"t":1,"cluster":"office","node":"node1","run":"0000aaaa","n":3,"stage":"plan","state":"done","text":"'$'\033''[2J"}'
event office node1 0000aaaa 7 restore progress ',"percent":10'
event office node1 0000aaaa 5 plan 'done'
await 'the last event' grep -q '"n":5' out
kill -INT $watcher
ends 0 wait $watcher
cat >wanted <<'WANTED'
{"t":1.500,"cluster":"office","node":"node1","run":"0000aaaa","n":1,"stage":"start","state":"start"}
{"t":1.500,"cluster":"office","node":"node1","run":"0000aaaa","n":2,"stage":"start","state":"done","text":"30 drivers"}
{"t":1.500,"cluster":"other","node":"node1","run":"0000bbbb","n":1,"stage":"start","state":"start"}
{"t":1.500,"cluster":"office","node":"node1","run":"0000aaaa","n":7,"stage":"restore","state":"progress","percent":10}
{"t":1.500,"cluster":"office","node":"node1","run":"0000aaaa","n":5,"stage":"plan","state":"done"}
WANTED
cmp -s out wanted || fail "$(diff wanted out)"
file_matches err 'lost events: 3$'
file_matches err 'ignored datagrams that are not events: 4$'

# Lines for people, of the profile's nodes alone; a refusal in full ends it, a little later.
watch t.conf --once
kill -STOP $watcher # so that the last event is in time
event demo node1 0000aaaa 1 start start
event office node1 0000aaaa 1 start failed
event demo stranger 0000aaaa 1 start failed
event demo node1 0000aaaa 2 plan refused ',"text":"vda holds ext4","report":"vda: holds ext4\nvdb: holds \u001bntfs"'
event demo node2 0000cccc 1 restore progress ',"percent":40,"text":"writing"'
kill -CONT $watcher
ends 1 wait $watcher
file_matches out '^ *[0-9.]* s  node1       start      start$'
file_matches out '^ *[0-9.]* s  node1       plan       refused   vda holds ext4$'
file_matches out '^           vdb: holds  ntfs$'
file_matches out '^ *[0-9.]* s  node2       restore     40 % *writing$'
! grep -q 'office\|stranger' out || fail "it shows who is not watched"
file_matches err 'ignored events of nodes that are not watched: 2$'

# Without --once a refusal ends nothing; with it, all three healthy do.
watch t.conf
event demo node1 0000aaaa 1 plan refused
kill -TERM $watcher
ends 0 wait $watcher
watch t.conf --once
for node in node1 node2 node3; do event demo $node 0000dddd 9 healthy 'done'; done
ends 0 wait $watcher

# It ends when its time is over, and says whether that was all.
ends 0 "$ringlet" watch t.conf --seconds 1 </dev/null
ends 3 "$ringlet" watch t.conf --seconds 1 --once </dev/null

# What it cannot do it says.
watch --port "$port"
ends 3 "$ringlet" watch --port "$port" --seconds 1
says "cannot listen on UDP port $port: Address already in use"
kill $watcher
wait $watcher || true
ends 2 "$ringlet" watch --once
sed -i /^report-to/d t.conf
"$ringlet" watch t.conf --port "$port" --seconds 1 2>err || fail "a profile without report-to"
file_has err "[cluster] has no 'report-to = ...', so its nodes send no events"

# A drawing where there is a terminal; the refusal below it, with all it says.
sed -i "/^gateway/a report-to = 192.168.2.10:$port" t.conf
TERM=xterm timeout 600 script -qec "stty cols 80 rows 24; $ringlet watch t.conf --once" out >/dev/null 2>err </dev/null &
watcher=$!
await "it listens on port $port" in_use
event demo node2 0000aaaa 1 plan refused ',"text":"vda holds ext4","report":"vda: holds ext4\nvdb: holds ntfs"'
ends 1 wait $watcher
file_matches out 'cluster demo, UDP port'
file_matches out 'no events yet'
file_matches out 'plan refused'
file_matches out '^           vdb: holds ntfs'
