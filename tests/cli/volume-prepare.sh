#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl volumes prepare makes a file system once, and never over anything else. The volume is a file.
# shellcheck disable=SC2015 # whichever part is false, the test fails
set -eu
tests/needs blkid mkfs.ext4 debugfs mkfs.xfs xfs_db jq || exit
profile=$'[backup]\nto = /run/nas\nrestore = latest'
. tests/fake/devices.sh

mark=/var/lib/ringlet/births/r1
role() { printf '%s\n' 'version: 8.4.11' " 0: cs:Connected ro:$1/Secondary ds:UpToDate/UpToDate C r-----" | put root/proc/drbd; }
blank() { rm -f /dev/drbd0 && truncate -s "$1" /dev/drbd0 && line $mark ''; } # SIZE
mounts() { jq .uses /var/lib/ringlet/scrub/r1.history 2>/dev/null || echo 0; }
gets() { # TYPE: a power cut may leave the mark
	local before
	before=$(mounts)
	answers 0 "$1" volumes prepare r1
	[ "$(blkid -p -o value -s LABEL -s TYPE /dev/drbd0 | xargs)" = "r1 $1" ] && [ ! -e $mark ] || fail "$(blkid -p /dev/drbd0)"
	touch $mark
	keeps 0 "$1" volumes prepare r1
	equals "$(mounts)" $((before + 2)) "the mounts that the scrub knows of"
}

blank 8M
role Secondary
keeps 3 'is not primary' volumes prepare r1
role Primary
rm $mark
keeps 3 'is not marked as uninitialised' volumes prepare r1
touch $mark
mkfs.ext4 -q -L r1 /dev/drbd0
keeps 1 'holds something other than its own file system' volumes prepare r1
equals "$(mounts)" 0 "the mounts after three refusals"

blank 8M
gets ext4
debugfs -R ls /dev/drbd0 2>&1 | grep -qF .restore || fail "its guests would not be restored"

# The first try is cut off behind mkfs.
blank 400M
play xfs_db 'exit 1'
answers 3 xfs_db volumes prepare r1
rm bin/xfs_db
gets xfs
xfs_db -r -c 'ls /' /dev/drbd0 | grep -qF .restore || fail "its guests would not be restored"
