#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The first of two nodes starts alone, and takes changes and updates. The second catches up.
# shellcheck disable=SC2015,SC2016 # whichever part is false, the test fails; played programs expand their own words
set -eu
tests/needs jq || exit
hasty=yes
. tests/fake/cluster.sh
fake_systems drbdsetup networkctl ip
fake_here
printf '%s\n' '[cluster]' 'name = c' 'network = 192.0.2.0/24' "ssh-key = $ssh_key admin" \
	'[node node1]' 'address = 192.0.2.11' '[node node2]' 'address = 192.0.2.12' >c.conf
succeeds "$ringlet" iso c.conf -o out --base base.iso
for node in node1 node2; do plan_of out/c-$node.iso && pretend $node plan/root; done
touch state/mute.node2
export NODE=node1
mark=node1/var/lib/ringlet/alone

answers() { # STATUS TEXT COMMAND...
	: >log
	ends "$1" "${@:3}"
	says "$2"
}
start() { answers "$1" "$2" "$ringctl" start-alone --root node1 "${@:3}"; }
apply() { answers "$1" "$2" "$ringlet" apply c.conf --ssh-config none; }
replicas() { # CONNECTION DISK-OF-R1 UUID-OF-R1 UUID-OF-R2
	printf 'version: 8.4.11 (api:1/proto:86-101)\n' >node1/proc/drbd
	printf " %s: cs:$1 ro:Secondary/Unknown ds:%s/DUnknown C r-----\n" 0 "$2" 1 Inconsistent >>node1/proc/drbd
	printf '%016d:0\n' "$3" >state/r1
	printf '%016d:0\n' "$4" >state/r2
}
play drbdadm 'if [ "$1" = get-gi ]; then cat "$FAKE/state/$2"; else echo "$NODE: drbdadm $*" >>"$FAKE/log"; fi'
line node1/sys/block/drbd0/size $((100 << 21))
line node1/proc/self/mounts '/dev/drbd0 /srv/r1 xfs rw 0 0'

replicas WFConnection Inconsistent 4 70
start 1 'node2: error: has been in this cluster' --confirm c
replicas WFConnection Inconsistent 4 4
answers 1 'only the first node' "$ringctl" start-alone --root node2 --confirm c
start 2 '512M or more' --size 500
start 1 'has room for 98.9 GiB' --size 1T --confirm c
start 1 'not confirmed' <<<yes
[ ! -s log ] && [ ! -e $mark ] || fail "a refusal has written"
start 0 'an empty volume r1 of 50.0 GiB' --size 50G <<<c
did <<-END
	node1: drbdsetup resize 0 --size=51200M
	node1: drbdsetup resize 0
	node1: drbdadm primary --force r1
	node1: drbdadm secondary r1
END

# A reinstalled system has lost its marks.
rm $mark node1/var/lib/ringlet/births/r1
replicas WFConnection UpToDate 70 4
start 1 'r1 exists already' --size 10G --confirm c
start 0 'r1 is ready' --confirm c
[ ! -s log ] && [ -s $mark ] && [ ! -e node1/var/lib/ringlet/births/r1 ] || fail "r1 was touched"

"$ringctl" status --json --root node1 | jq '.findings |= map(select(.code | test("^(not-mirrored|replica-.*|cable-down)$")))' >state/status.node1
jq -e '[.findings[].id] == ["not-mirrored/node2"]' state/status.node1 || fail "the status has other findings"
mkdir -p node1/srv/r1
answers 0 VOLUME "$ringctl" storage list --root node1

printf '%s\n' '[backup]' 'to = rest:https://192.0.2.9/' >>c.conf
apply 0 'nothing is mirrored yet'
cmp c.conf node1/etc/ringlet/profile.conf
printf '%s\n' '[ha]' 'quorum-device = 192.0.2.9' 'quorum-tls = off' >>c.conf
apply 1 'no node, ipmi or quorum-device can be added'
sed 's/192.0.2.12/192.0.2.13/' node1/etc/ringlet/profile.conf >c.conf
apply 1 'cannot change'

echo 'Inst libc6 [1] (2 Debian)' >state/packages.node1
answers 0 'its guests shut down' ringlet here update --plan
answers 0 'node1 has begun' ringlet here update
await 'the job ends' test ! -e state/job.node1
[ "$(tail -n 1 log)" = 'node1: systemctl reboot' ] && grep -q full-upgrade log && ! grep drain log || fail "the update: $(cat log journal)"
answers 0 '"state": "done"' ringlet here job
install -D base.iso node1/var/cache/ringlet/base.iso
answers 0 c-node2.iso ringlet here iso node2

# Had node1 been a replacement, DRBD would refuse the survivor's r1. Nothing may force it.
replicas StandAlone UpToDate 70 4
start 1 'not those of a new cluster' --confirm c
"$ringctl" care --root "$tmp/node1" >said 2>&1
! grep -E 'connect|invalidate|primary|uuid' log || fail "a refused replica is forced"
rm -f node1/run/ringlet/catch-up

rm state/mute.node2
replicas SyncSource UpToDate 70 4
"$ringctl" care --root "$tmp/node1" >said 2>&1
[ ! -e $mark ] || fail "node1 would still start without node2"
cmp node{1,2}/etc/ringlet/profile.conf
