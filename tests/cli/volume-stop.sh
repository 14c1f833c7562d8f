#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl volumes stop takes a volume down only once it is unmounted, and never while Pacemaker runs. A tmpfs plays r1.
set -eu
. tests/fake/devices.sh

stops() { # STATUS VOLUME...: those that drbdadm takes down
	: >downed
	ends "$1" on_devices volumes stop
	equals "$(xargs <downed)" "${*:2}" down
}

play drbdadm <<'END'
[ "$1" = down ] && ! mountpoint -q "/srv/$2" && echo "$2" >>/run/downed
END
put root/proc/drbd <<END
version: 8.4.11
 0: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----
 1: cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate C r-----
END
mount -t tmpfs tmpfs /srv
mkdir /srv/r1
mount -t tmpfs /dev/drbd0 /srv/r1

line root/proc/net/unix '0: 2 0 10000 1 1 4711 @crmd'
stops 1
mountpoint -q /srv/r1 || fail "r1 was unmounted under Pacemaker"
rm root/proc/net/unix

stops 1 r2 3>/srv/r1/open-disk
says 'cannot unmount /srv/r1'

stops 0 r1 r2
