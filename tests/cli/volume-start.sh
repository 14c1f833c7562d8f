#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl volumes start reports a lock that fails. The volume still comes up, as that lock is only a hint for the status.
set -eu
. tests/fake/devices.sh

cc -D_GNU_SOURCE -shared -fPIC -o arrays.so -xc - <<'END'
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
int stat64(const char *path, struct stat64 *st)
{
	st->st_mode = S_IFBLK;
	return strncmp(path, "/dev/md/", 8) == 0 ? 0 : fstatat64(AT_FDCWD, path, st, 0);
}
END
play modprobe ''
play drbdadm <<'END'
[ "$*" != 'up r1' ] || echo ' 0: cs:Connected ro:Secondary/Secondary ds:UpToDate/UpToDate C r-----' >>/run/root/proc/drbd
END
put root/proc/drbd <<END
version: 8.4.11
 1: cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate C r-----
END
mount -t tmpfs tmpfs /srv
ip link set lo up
ip address add 10.254.254.17/32 dev lo # on the ring
mkdir -p /run/ringlet/starting-0

succeeds timeout 300 env LD_PRELOAD='/run/devices.so /run/arrays.so' ./ringctl volumes start
says 'r1: cannot lock /run/ringlet/starting-0'
grep -q '^ 0: cs:Connected' /run/root/proc/drbd || fail "r1 stays down while its other node does not answer"
