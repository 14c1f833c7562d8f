#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# make bench-restore: live restores of the Debian guest against plain ones, without machines. Arguments: its functions.
# MIB: data on the guest's second disk; LINE: the slow line's bytes a second. It needs twice that data in $TMPDIR.
# shellcheck disable=SC2016,SC1091,SC2034,SC2154,SC2317
set -eu
mib=${MIB-8192} line=${LINE-12M} debian=yes size=$((${MIB-8192} + 4096))M PATIENCE=3600
. "$(dirname "$0")/fill-node"
umount /srv/nas
quick_repository /srv/nas
lose web
echo RESTIC_COMPRESSION="'off'" >>/etc/ringlet/backup.env

stores() { # GUEST MIB SIZE: of its second disk
	memory=512 define "$1" disk1.raw disk2.raw
	sed -i "s/machine='pc'/machine='q35'/; s/cache='none'/& discard='unmap'/" "$guests/$1/domain.xml"
	qemu-img convert -O raw debian.qcow2 "$guests/$1/disk1.raw"
	openssl enc -aes-128-ctr -pbkdf2 -k "$1" </dev/zero 2>/dev/null | head -c "$2M" >"$guests/$1/disk2.raw"
	truncate -s "$3" "$guests/$1/disk2.raw"
	nas off
	{ ringctl backup take-over && ringctl backup store r1 "$1"; } >/dev/null || fail "$1 is not stored"
	lose "$1"
}
timed() { # COMMAND...: sets $took
	local began=$EPOCHREALTIME
	"$@" >/dev/null || fail "$*"
	took=$(awk "BEGIN { printf \"%.2f\", $EPOCHREALTIME - $began }")
}
ratio() { awk "BEGIN { printf \"%.2f\", $1 / $2 }"; }
peak() { awk '/^VmHWM/ { printf "%d MiB", $2 / 1024 }' "/proc/$1/status"; } # PID
anew() { lose "$1" && rm -rf /run/cache && nas "$2"; }                       # GUEST SPEED
answers() { virsh qemu-agent-command "$1" '{"execute": "guest-ping"}' 2>/dev/null || ! sleep 0.4; }
comes_back() { ringctl restore "$@" && boot "$1" && await "$1 answers" answers "$1"; }

first_answer() {
	local live
	stores full "$mib" "${mib}M"
	anew full "$line" && timed comes_back full --live
	live=$took
	echo "seen: while it boots, the filler has at most $(peak "$(cat fill.pid)"), and restic $(peak "$(pgrep -nx restic)")"
	anew full "$line" && timed comes_back full
	echo "seen: with $mib MiB at $line/s it answers after $live s live, and $took s plain: $(ratio "$live" "$took")"
	lose full
}

empty_terabyte() {
	local small
	stores small 16 64M
	stores huge 16 1T
	for _ in 1 2; do
		anew small "$line" && timed comes_back small --live && lose small
		small=$took
		anew huge "$line" && timed comes_back huge --live && lose huge
		echo "seen: with an empty TiB it answers after $took s, with a small disk after $small s: $(ratio "$took" "$small")"
	done
}

filling() {
	local speed own began reads=() export="nbd+unix:///$guests/db/disk2.raw?socket=/run/ringlet/disks-r1.fill"
	by_restic() { by_hand restore --host demo --path "$view/db" latest --sparse --target /srv/r1/plain && sync -f /srv/r1; }
	by_filler() { ringctl restore db --live && await "it is complete" is_complete db; }
	stores db 1024 1G
	for speed in 50M off off; do
		anew db $speed && timed by_restic && rm -r /srv/r1/plain
		own=$took
		anew db $speed && timed by_filler
		echo "seen: with the limit $speed, restic takes $own s, and filling $took s: $(ratio "$own" "$took")"
	done
	anew db "$line" && ringctl restore db --live >/dev/null && sleep 5
	timed qemu-io -f raw -c 'read 1000M 4k' "$export"
	echo "seen: beside the filling at $line/s, a guest's first read takes $took s"
	for at in {990..800..10}; do reads+=(-c "read ${at}M 4k"); done
	timed qemu-io -f raw "${reads[@]}" "$export"
	echo "seen: each of the next 20 takes $(ratio "$took" 20) s"
	lose db
}

# Tiny files give the index as many entries as a terabyte of random data has.
terabyte_index() {
	local before blobs first
	stores db 0 64M
	before=$(by_hand list blobs | wc -l)
	stores db 1024 1G
	blobs=$((($(by_hand list blobs | wc -l) - before) * 1024))
	mkdir many && mount -t tmpfs -o nr_inodes=0,size=100% tmpfs many
	for ((first = 0; first < blobs; first += 1024)); do
		mkdir many/$first && seq $first $((first + 1023)) | split -l 1 -a 3 - many/$first/
	done
	by_hand backup --host other many
	umount many
	first_piece() { ringctl restore db --live && await "a piece" qemu-io -f raw -c 'read 0 4k' "nbd+unix:///$guests/db/disk2.raw?socket=/run/ringlet/disks-r1.fill"; }
	anew db "$line" && timed first_piece && sleep 30
	echo "seen: with $blobs blobs in the index, the first piece takes $took s, and restic $(peak "$(pgrep -nx restic)")"
	lose db
}

[ $# -gt 0 ] || set -- filling empty_terabyte first_answer terabyte_index
for step; do "$step"; done
