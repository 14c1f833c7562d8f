#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl storage: a file is whole or has no name, is never made of two, and stays while it is used.
set -eu
tests/needs jq qemu-img flock || exit
. tests/fake/cluster.sh
fake_node
iso=root/srv/r1/iso
storage() { "$ringctl" storage "$1" --root "$PWD/root" "${@:2}"; }
answers() { ends "$1" storage "${@:3}"; says "$2"; } # STATUS TEXT WORD...
lists() { equals "$(storage list r1 --json | jq -c "[.volumes[0].files[] | $1]")" "$2"; } # FILTER JSON

# An upload breaks off, and goes on. Nothing is lost by a refusal, or by another break while the two ends compare.
printf abc | answers 3 interrupted upload r1 a.iso --size 6
lists '.name, .state, .size' '["a.iso","interrupted",3]'
[ ! -e $iso/a.iso ] || fail "a part has the name of the whole"
answers 1 'can spare only' upload r1 a.iso --size $((1 << 60)) </dev/null
endless_restore $guests/back/.filling/1.map
answers 1 'can spare only 0' upload r1 b.iso --size 6 </dev/null
"$ringctl" drain --look --root root | grep -qx 'mounted 0 free=0' || fail "other nodes are offered the room of a live restore"
rm -r $guests/back
answers 3 interrupted upload r1 a.iso --size 6 --resume </dev/null
play curl 'exit 7'
answers 1 'an interrupted upload has this name' download r1 https://example.org/a.iso
exec 8<$iso/.a.iso.part && flock 8
answers 3 'arriving already' upload r1 a.iso --size 6 </dev/null
answers 1 'still arriving' delete r1 a.iso
exec 8<&-
printf ydef | answers 0 "has 3 $(printf abc | sha256sum | cut -c-64)" upload r1 a.iso --size 6 --resume

# The same file again is fine; another one replaces nothing.
printf y | answers 0 'from 6' upload r1 a.iso --size 6 --resume
printf nuvwxyz | answers 1 'another file has this name' upload r1 a.iso --size 6 --resume
storage delete r1 a.iso --partial
printf 1234 | answers 1 'longer than' upload r1 --size 3 -- '-b & ü.iso'
printf nxy | answers 0 'from 0' upload r1 --size 2 --resume -- '-b & ü.iso'
equals "$(cat $iso/a.iso $iso/-b*)" abcdefxy
for name in '' ../x .x $'a\nb' $'\xfc'; do answers 2 "a file's name" upload r1 "$name" --size 0 </dev/null; done

# If one file is in use, all stay.
uses="<domain><devices><disk><source file='/srv/r1/iso//-b &amp; ü.iso'/></disk></devices></domain>"
line $guests/web/domain.xml "$uses"
line root/srv/r1/snapshots/web/old/domain.xml "$uses"
lists .used_by '[["web","web/old"],[]]'
answers 1 'used by the guest web' delete r1 -- a.iso '-b & ü.iso'
says 'used by the snapshot web/old'
line $guests/web/domain.xml '<domain'
answers 1 'used by the snapshot web/old' delete r1 -- '-b & ü.iso'
answers 1 'may be in use' delete r1 a.iso
rm -r $guests/web root/srv/r1/snapshots
answers 1 'is not on r1' delete r1 a.iso ../guests
answers 0 'a.iso is deleted' delete r1 -- a.iso '-b & ü.iso'
answers 1 'r2: error: is not in use' list

# What fills the volume, with a snapshot that has no description, and one that has lost its facts.
for file in guests/web/disk1.raw:6 guests/.web.fetched/1:5 snapshots/web/old/disk1.raw:4 snapshots/web/bare/disk1.raw:3 $'iso/\xfc.iso:2' load/web.1:0; do
	head -c "${file#*:}M" /dev/zero | put "root/srv/r1/${file%:*}"
done
line root/srv/r1/snapshots/web/old/snapshot.json '{"time": 7, "state": "stopped"}'
storage usage r1 --json >said
jq -e '([.items[].size] | add) + .rest + .free == .size and [.items[] | [.kind, .name, .time, .description]] == [
	["guest", "web", null, null], ["other", "guests/.web.fetched", null, null], ["snapshot", "web/old", 7, null],
	["snapshot", "web/bare", null, null], ["file", "?.iso", null, null]]' said >/dev/null || fail "$(cat said)"
answers 2 'no volume' usage r9
rm -r $guests/{web,.web.fetched} root/srv/r1/snapshots $iso/*.iso

# A snapshot's description.
snapshot() { "$ringctl" guest snapshot db "$@" --root "$PWD/root"; }
line $guests/db/domain.xml '<domain><name>db</name><devices/></domain>'
for wrong in $'a\nb' $'\e[2J' $'\xfc'; do refused 'the description' snapshot one --description "$wrong"; done
succeeds snapshot one --description 'für "Anna"'
answers 0 'für "Anna"' usage r1
"$ringctl" guest snapshots db --root root | grep -q 'für "Anna"$' || fail "the list lacks the description"
refused --description snapshot one --delete --description x
succeeds snapshot one --delete
rm -r $guests/db

# A download that fails leaves nothing.
# shellcheck disable=SC2016 # the played program expands them
play curl 'while [ "$1" != --output ]; do shift; done; printf abc >"$2"; case $(cat) in *cut.iso*) exit 18 ;; esac'
answers 1 'cannot be downloaded' download r1 https://example.org/cut.iso
answers 1 'another SHA-256' download r1 https://example.org/c.iso --sha256 "$(printf %064d 0)"
answers 2 "a file's name" download r1 https://example.org/a%2Fb
answers 2 'must begin with' download r1 c.iso
answers 0 'c d.iso is stored' download r1 'https://example.org/c%20d.iso?t=1/2' --sha256 "$(printf abc | sha256sum | cut -c-64)"
lists '.name, .size' '["c d.iso",3]'

# Only curl gets a URL's login: no file's name, no message, and not the command line that the journal keeps.
# shellcheck disable=SC2016 # the played program expands them
play curl 'echo "$*" >"$FAKE/curl.words"; cat >"$FAKE/curl.input"; cat /proc/$PPID/cmdline >"$FAKE/ringctl.words"; exit 22'
answers 2 'add --name' download r1 https://anna:secret@example.org
answers 2 "word 'https://example.org/e.iso'" download r1 e.iso https://anna:secret@example.org/e.iso
answers 2 "subcommand 'https://example.org'" https://anna:secret@example.org
"$ringctl" https://anna:secret@example.org 2>&1 | grep -qF "command 'https://example.org'" || fail "an unknown command shows its login"
answers 1 'cannot be downloaded' download r1 https://anna:secret@example.org/e.iso
grep -q anna:secret@ "$FAKE/curl.input" || fail "curl got no login"
! grep secret "$FAKE/curl.words" || fail "the process list has the login"
grep -qa https://example.org/e.iso "$FAKE/ringctl.words" || fail "the command line has the login"

# An export goes only when its guest exists.
for disk in system data; do qemu-img create -q -f vmdk -o subformat=monolithicFlat $iso/$disk.vmdk 1M; done
import() { "$ringctl" guest import erp $iso/system.vmdk $iso/data.vmdk --delete-export --emulate --root "$PWD/root" "$@"; }
succeeds import --plan
refused 'not enough room' import --disk 900T
succeeds import
[ -s $guests/erp/disk2.raw ] || fail "$(ls $guests/erp)"
lists .name '["c d.iso"]'
