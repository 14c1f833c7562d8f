#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A medium is what it claims, or is refused before the work; and what a profile says for one installation ends with it.
set -eu
tests/needs xorriso cpio jq openssl || exit
. tests/fake/cluster.sh
(cd "$project" && tests/cli/mini-iso "$tmp/base.iso")
cp "$project/profiles/demo.conf" .
iso() { # STATUS WORDS OPTION...
	rm -rf out
	ends "$1" "$ringlet" iso demo.conf node1 -o out --base base.iso "${@:3}"
	says "$2"
	if [ "$1" = 0 ]; then plan_of out/demo-node1.iso; else [ ! -e out ] || fail "it has begun its work"; fi
}
settings() { sed -nE 's/^(existing|restore) *= *([^;]*).*/\2/p' | xargs; }
medium_has() { equals "$(settings <plan/profile.conf)" "$1" "the medium"; }

cp base.iso hurt.iso
printf X | dd of=hurt.iso bs=1 seek="$(grep -abo 'INCLUDE stamp.cfg' hurt.iso | sed 's/:.*//; q')" conv=notrunc status=none
iso 1 'isolinux.cfg: error: the medium is damaged' --base hurt.iso
[ ! -e demo.secrets ] || fail "secrets were made"
iso 1 'has no [backup]' --restore latest
iso 2 'needs latest, or a date' --restore yesterday

# The first media erase and go back to the date. The profile that their nodes keep does neither.
sed -i 's/^existing .*/existing = erase/; $a [backup]\nto = usb:backup\nrestore = 2026-12-23' demo.conf
for _ in made again; do iso 0 'WILL BE ERASED' && medium_has 'erase 2026-12-23'; done
[ "$(jq -r .profile plan/root/root/.ringlet/kept.json | settings)" = latest ] || fail "the cluster keeps them"

later() {
	iso 1 "add --restore '2026-12-23'"
	iso 0 'was for the cluster' --restore latest && medium_has latest
	lacks 'WILL BE ERASED'
	iso 0 'WILL BE ERASED' --erase --restore '2026-11-01 01:00' && medium_has 'erase 2026-11-01 01:00'
	succeeds "$ringlet" inspect out/demo-node1.iso
}
touch demo.base
later
rm demo.base
play openssl "case \$* in *-startdate) echo 'notBefore=Jan  1 00:00:00 2026 GMT' ;; *) exec $(command -v openssl) \"\$@\" ;; esac"
later
rm bin/openssl

# A profile without quorum-tls means off. That holds for a cluster that runs, but a new one has to say so.
sed -e '/^\[node node3\]/,$d' -e 's/^\[ha\].*/&\nquorum-device = 192.168.2.2/' "$project/profiles/demo.conf" >demo.conf
iso 1 'a new quorum device needs TLS'
touch demo.base
iso 0 'can forge its vote'
grep -q 'tls: off' plan/root/etc/corosync/corosync.conf || fail "the node would lose the device's vote"

cp "$project/profiles/demo.conf" .
rm demo.secrets
iso 1 'remove demo.base and demo-ca.crt'
rm demo.base
iso 1 'is missing, but this profile has been used'
[ ! -e demo.secrets ] || fail "another cluster was made"
rm demo-ca.crt
iso 0 'secrets of a new cluster'
