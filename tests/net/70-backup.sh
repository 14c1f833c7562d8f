#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl backup half, as node3 reads its half of r1 while node1 writes to the other: what is stored is the moment of the cut,
# writes never stop for long, and whoever is killed at any moment, the halves are connected again. File systems, loop
# devices, restic and the freezing are real; DRBD, Pacemaker and ssh are played. Everything lies in a name space of its
# own, with file systems of its own over /etc, /dev, /run and /srv: nothing of this machine is written to.
# shellcheck disable=SC2016,SC1091 # what is in quotes is for the players; the keys are written here
set -eu
[ "$(id -u)" = 0 ] || { echo "needs root"; exit 77; }
for tool in losetup cc; do
	command -v $tool >/dev/null || { echo "$tool is not installed"; exit 77; }
done
restic=$PWD/build/root/usr/bin/restic # that of the nodes, as make iso unpacks it
[ -x "$restic" ] || restic=$(command -v restic) || { echo "restic is not installed"; exit 77; }
case $("$restic" version) in 'restic 0.1'[0-7].*) echo "this restic is older than that of the nodes"; exit 77 ;; esac
if [ -z "${PLAY-}" ]; then
	PLAY=$(mktemp -d)
	export PLAY
	trap 'rm -rf "$PLAY"' EXIT # nothing is mounted below it here
	unshare --mount --propagation private "$0"
	exit
fi
ringctl=$(realpath "${RINGCTL:-build/san/ringctl}")
. "$(dirname "$(realpath "$0")")/../captured.sh"
cd "$PLAY"
mkdir bin up work
ln -s "$restic" bin/
export PATH="$PLAY/bin:$PATH" LC_ALL=C ASAN_OPTIONS=verify_asan_link_order=0
play() { { echo '#!/bin/sh'; cat; } >"bin/$1" && chmod +x "bin/$1"; }

# --- node3, and what it has of node1
for k in 1 3; do
	captured_plan tree $k 00000000-0000-4000-8000-000000000001 '[backup]
to = /srv/nas'
	cp tree/etc/ringlet/node.ini node$k.ini
done
mount -t overlay overlay -o "lowerdir=/etc,upperdir=$PLAY/up,workdir=$PLAY/work" /etc
mkdir -p /etc/ringlet
cp tree/etc/ringlet/* /etc/ringlet/
printf "RESTIC_%s='%s'\n" REPOSITORY /srv/nas PASSWORD 'pass word' CACHE_DIR /run/cache >/etc/ringlet/backup.env
truncate -s 64M disk1 disk3
mkfs.ext4 -q -F disk1
own=$(losetup --find --show disk1)
copy=$(losetup --find --show disk3)
trap 'touch enough; wait; umount /srv/r1 || :; losetup -d "$own" "$copy"' EXIT
mount -t tmpfs tmpfs /run
mkdir /run/dev
mount -t tmpfs tmpfs /run/dev
cp -a /dev/null /dev/zero /dev/urandom /dev/loop* /run/dev/
cp -a "$own" /run/dev/drbd0
mkdir /run/dev/md
ln -s "../${copy##*/}" /run/dev/md/copy
mount --move /run/dev /dev
mount -t tmpfs tmpfs /srv
mkdir /srv/r1 /srv/nas
mount -t tmpfs tmpfs /srv/nas
mount -t ext4 /dev/drbd0 /srv/r1

# --- the players. /proc/drbd of a node is the file drbdK.
cc -shared -fPIC -o played.so -x c - <<'END'
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdlib.h>
#include <string.h>
#define PLAYED(name)                                                                                                    \
	int name(const char *path, int flags, int mode)                                                                \
	{                                                                                                              \
		int (*real)(const char *, int, int) = dlsym(RTLD_NEXT, #name);                                         \
		return real(strcmp(path, "/proc/drbd") == 0 ? getenv("DRBD") : path, flags, mode);                     \
	}
PLAYED(open)
PLAYED(open64)
END
play ringctl <<<"LD_PRELOAD=$PLAY/played.so exec $ringctl \"\$@\""
play drbdadm <<'END'
state() { # NODE MINOR CONNECTION ROLES DISKS: the other volume of that node is well
	{
		echo 'version: 8.4.11 (api:1/proto:86-101)'
		for minor in 0 1; do
			[ $minor = "$2" ] && words="cs:$3 ro:$4 ds:$5" || words="cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate"
			printf ' %s: %s C r-----\n    ns:0 nr:0 dw:0 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:0\n' $minor "$words"
		done
	} >"$PLAY/new$1" && mv "$PLAY/new$1" "$PLAY/drbd$1"
}
case $1 in
disconnect)
	[ ! -e "$PLAY/hangs" ] || { sleep 8; exit 1; }
	cp --sparse=always "$PLAY/disk1" "$PLAY/cut" && dd if="$PLAY/cut" of="$PLAY/disk3" bs=1M conv=notrunc status=none
	state 3 1 StandAlone Secondary/Unknown Outdated/DUnknown
	state 1 0 WFConnection Primary/Unknown UpToDate/Outdated ;;
adjust)
	state 3 1 Connected Secondary/Primary UpToDate/UpToDate
	state 1 0 Connected Primary/Secondary UpToDate/UpToDate ;;
esac
END
play ssh <<'END'
for line; do :; done
export DRBD=$PLAY/drbd1
exec unshare --mount sh -c "mount --bind -o ro $PLAY/node1.ini /etc/ringlet/node.ini && $line"
END
play corosync-quorumtool <<<'printf "Nodes: 3\nQuorate:          Yes\n"'
play attrd_updater <<<'echo "$*" >>$PLAY/said'
play crm_attribute <<<'echo "$*" >>$PLAY/said'
play virsh <<<'exit 1'
play slow <<<"case \" \$* \" in *' backup '*) sleep 3 ;; esac; exec $restic \"\$@\""
export DRBD=$PLAY/drbd3
drbdadm adjust r1

# --- a guest that writes
mkdir -p /srv/r1/guests/web
head -c 8M /dev/urandom >/srv/r1/guests/web/disk1.raw
echo '<domain/>' >/srv/r1/guests/web/domain.xml
(while [ ! -e enough ]; do date +%s.%N >>/srv/r1/guests/web/writes; sync /srv/r1/guests/web/writes; sleep 0.05; done) &
by_hand() { (set -a && . /etc/ringlet/backup.env && "$restic" -q "$@"); }
by_hand init
count() { by_hand snapshots --json | grep -o short_id | wc -l; }
half() { # STATUS PATTERN: what it says
	status=0
	ringctl backup half r1 >out 2>&1 || status=$?
	[ "$status" = "$1" ] || fail "exit status $status, not $1: $(cat out)"
	grep -q "$2" out || fail "did not say '$2' but: $(cat out)"
}
connected() { grep -q '1: cs:Connected' drbd3 || fail "the halves are not connected $1"; }

half 0 '^web: stored$'
connected "after a backup"
[ ! -s /run/ringlet/backup.lock ] || fail "the lock is not empty"
[ "$(tail -n 1 said)" = '--node node3 --name ringlet-backup --delete' ] || fail "Pacemaker was told: $(cat said)"
by_hand dump latest /run/ringlet/backup/guests/web/disk1.raw | cmp - /srv/r1/guests/web/disk1.raw || fail "another disk"

# What is stored is read back, and the cluster remembers how that went.
ringctl backup verify >out 2>&1 || fail "verify: $(cat out)"
grep -q '^the backups are whole; part' out || fail "verify said: $(cat out)"
tail -n 1 said | grep -q -e '--name ringlet-verified --update [0-9]' || fail "Pacemaker was told: $(tail -n 1 said)"
pack=$(find /srv/nas/data -type f -size +1M | head -n 1)
mv "$pack" lost
! ringctl backup verify >out 2>&1 || fail "verify misses a lost file: $(cat out)"
tail -n 1 said | grep -q -e '--name ringlet-verified --update -[0-9]' || fail "Pacemaker was told: $(tail -n 1 said)"
mv lost "$pack"

# A new password opens the old backups, and the old one nothing. An exchange that was cut off says it twice.
ringctl backup password </dev/null || fail "the password could not be changed"
for _ in 1 2; do printf another | ringctl backup password || fail "the password is not changed"; done
! by_hand cat config >out 2>&1 || fail "the old password opens the backups"
grep -q 'wrong password' out || fail "the old password fails for another reason: $(cat out)"
sed -i "s/'pass word'/'another'/" /etc/ringlet/backup.env
[ "$(count)" = 1 ] || fail "the new password does not open the backups"

# Killed, while restic goes on reading: nobody connects the halves under it, and then the next one does.
ln -sf slow bin/restic
ringctl backup half r1 >out 2>&1 &
killed=$!
for _ in {1..100}; do grep -q StandAlone drbd3 && break; sleep 0.1; done
sleep 1
kill -KILL $killed
half 1 'another backup is running on node3'
grep -q '1: cs:StandAlone' drbd3 || fail "the halves were connected under a reader"
for _ in {1..100}; do ringctl backup half r1 >out 2>&1 && break; sleep 0.5; done
grep -q '^web: stored$' out || fail "no backup succeeds after a killed one: $(cat out)"
connected "after a killed backup"

# The halves meet again: what was read since is no backup.
before=$(count)
(for _ in {1..100}; do grep -q StandAlone drbd3 && break; sleep 0.1; done; sleep 1; drbdadm adjust r1) &
half 1 'web: error: is not stored: the replicas of r1 have reconnected'
[ "$(count)" = "$before" ] || fail "a bad backup was kept"

# The half cannot be cut off: the guests go on all the same.
touch hangs
half 1 'r1 was not cut off while it was frozen'
touch enough
wait
awk 'p && $1 - p > m { m = $1 - p } { p = $1 } END { print "seen: writes stood still for " m " s at most"; exit m > 7 }' \
	/srv/r1/guests/web/writes || fail "writes stood still for too long"
connected "at the end"
