#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# ringlet rehearse on a ring of network namespaces. Cables, routes, packet filter and test guests are real, and so are both of
# Ringlet's programs. Pacemaker, DRBD, libvirt and ssh are played (tests/fake/rehearsal).
set -eu
. tests/net/lib.sh
tests/needs qemu-system-x86_64 nft jq xorriso || exit
[ -e build/guest.raw ] || skip "make guest was not run"
net_make 3 '[ha]
token = 2000
[backup]
to = /nowhere
[alarm]
mail = admin@example.com
server = 192.0.2.25'
tests/cli/mini-iso "$tmp/base.iso"
succeeds "$ringlet" iso "$tmp/c.conf" -o "$tmp/media" --base "$tmp/base.iso"
. tests/fake/cluster.sh
fake_rehearsal
play dpkg-query 'echo installed 0.6.0'
cd "$project" # ringlet looks for the test guest in build
export ENTER="ip netns exec $net-" net
for k in 1 2 3; do
	load_filter $k
	cp "$tmp/c.conf" "$RING/node$k/etc/ringlet/profile.conf"
	printf 'version: 8.4.11\n 0: %s\n 1: %s\n' 'cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----' \
		'cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate C r-----' >"$RING/node$k/proc/drbd"
done
cat >"$RING/status" <<'END'
{"healthy": true, "volumes": [{"on": "NODE"}], "guests": [{"stored": 1}], "can_lose": {"nodes": ["node1", "node2", "node3"]},
 "fencing": {"by": "watchdog", "watchdog": "played"}, "arrays": [{}, {}, {"level": "raid10"}],
 "disks": [{"number": 1, "size": 8589934592, "model": "A <b>"}, {"number": 2, "size": 8589934592, "model": "A <b>"}]}
END
# A guest's card is a tap device, which moves from one node's bridge to another's.
cat >"$RING/hooks" <<'END'
started() { # VOLUME NAME MAC
	echo "$3" >"mac.$1"
	ip netns exec "$net-wires" qemu-system-x86_64 -daemonize -pidfile "$RING/$2.pid" -nodefaults -display none -m 32 \
		-drive "file=$RING/$1/guests/$2/disk1.raw,if=virtio,format=raw" -netdev "tap,id=n,ifname=tap$1,script=no,downscript=no" \
		-device "virtio-net-pci,netdev=n,mac=$3,romfile=" >/dev/null 2>&1
	moved "${1#r}" "$(cat "at.$1")"
}
stopped() { [ ! -e "$1.pid" ] || { kill -KILL "$(cat "$1.pid")" && flock "$1.pid" tail --pid "$(cat "$1.pid")" -s 0.1 -f /dev/null; rm "$1.pid"; }; }
moved() { # VOLUME'S-NUMBER NODE'S-NUMBER
	for from in wires node1 node2 node3; do ip -n "$net-$from" link set "tapr$1" netns "$net-node$2" 2>/dev/null || :; done
	ip -n "$net-node$2" link set "tapr$1" master br0 up 2>/dev/null || :
}
crashed() { # NODE'S-NUMBER. With the file "stale", its guest comes back without its writes
	name=ringlet-rehearsal-r$1
	stopped "$name"
	[ ! -e stale ] || dd if=/dev/zero of="r$1/guests/$name/disk1.raw" bs=512 seek=256 count=1024 conv=notrunc status=none
	sleep 3
	echo "$EPOCHSECONDS" >"boot.$1"
	[ "$1" != 3 ] || echo '{"healthy": false, "findings": [{"code": "replica-syncing", "urgency": "warning", "text": "r3 is being copied"}]}' >status.3
	started "r$1" "$name" "$(cat "mac.r$1")"
}
END
await_output 0 by_lan

report=${REPORT:-$tmp/report}
rehearse() { # STATUS OPTION...
	wanted=$1 status=0
	shift
	"$ringlet" rehearse "$tmp/c.conf" --ssh-config none -o "$report" "$@" >"$tmp/out" 2>"$tmp/said" || status=$?
	[ $status = "$wanted" ] || fail "rehearse $* ended with $status: $(tail -n 20 "$tmp/said") $(cat "$report.txt" 2>&1)"
	[ "$(cd "$RING" && echo r?/guests/* && cat at.r?)" = "$(printf 'r2/guests/web\n1\n2\n3')" ] || fail "it is not undone"
}
reports() { jq -e "$1" "$report.json" >/dev/null || fail "not so: $1, in $(cat "$report.txt")"; }

rehearse 1 --crash </dev/null
grep -q 'guest web runs on node2' "$tmp/said" || fail "a crash is not refused: $(cat "$tmp/said")"
[ ! -s "$RING/log" ] || fail "a refusal has changed something: $(cat "$RING/log")"

echo node2 | rehearse 0 --migrate --crash --json
grep -qx 'waiting: node3: it is not healthy again: r3 is being copied' "$tmp/said" || fail "it waits silently: $(cat "$tmp/said")"
cmp "$tmp/out" "$report.json" || fail "standard output is not the report"
reports '.steps | length == 26 and all(.outcome == "passed")'
reports '.steps[] | select(.step == "restore") | .figures.booted == 7 and (.text | test("agent answered"))'
reports '[.steps[] | select(.step == "cut").figures.way] == ["through node3", "through node1", "through node2"]'
reports '[.steps[] | select(.step == "crash") | .figures.guests[.number - 1]] | all(.away >= 3 and .boots == 1 and .acknowledged > 0)'
reports '[.steps[] | select(.step | test("array|cable|mirror")).figures.write] | all(. > 0)'
grep -q '2 x 8.0 GiB A &#60;b&#62;' "$report.html" || fail "a disk's name is not text in the page"
grep -q ' passed 26 steps as promised$' "$RING/node3/var/lib/ringlet/rehearsal/last" || fail "node3 does not know the outcome"

report=$tmp/failed
touch "$RING/stale"
rehearse 3 --crash --only node1
reports '.outcome == "failed" and (.steps[] | select(.outcome == "failed").text | test("r1 has lost [0-9]+ acknowledged writes"))'
reports '.steps[-1].outcome == "passed"'

rm "$RING/node1/proc/sysrq-trigger"
rehearse 3 --crash --only node1
reports '.steps[] | select(.outcome == "failed").text | test("sysrq-trigger: No such file.*; node1 did not crash")'

line "$RING/node1/var/lib/ringlet/alone" 1073741824
rehearse 0
reports '.steps[0] | .outcome == "passed" and (.figures.guests | length) == 1'
rm "$RING/node1/var/lib/ringlet/alone" "$RING/stale"

# From a node, as the web interface does it.
cd "$tmp"
cp "$ringlet" "$project/build/guest.raw" media/
ringlet=$tmp/media/${ringlet##*/}
fake_here
play systemctl 'exit 3'
play systemd-run 'exec ringlet here drive'
plan_of media/*node1.iso
for k in 1 2 3; do cp -r plan/root/root "$RING/node$k/"; done
NODE=node2 ringlet here rehearse --crash --only node2 --confirm node2
NODE=node2 ringlet here job >said
jq -e '.state == "done" and (.report | test("its test guest was back"))' said >/dev/null || fail "no report: $(cat said)"
