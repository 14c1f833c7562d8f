#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The agent ocf:ringlet:lan: what it tells Pacemaker of the LAN's carrier, and that a plug that slips for a moment is no loss.
set -eu
. tests/lib.sh
agent=$(realpath node/tree/usr/lib/ocf/resource.d/ringlet/lan)
export RINGLET_LIB="$PWD/node/tree/usr/lib/ringlet"
make_tmp
cd "$tmp"
mkdir -p bin sys/class/net/lan0
export RINGLET_SYS="$tmp/sys" RINGLET_RUN="$tmp/run" RINGLET_PROC="$tmp/proc" RINGLET_VAR="$tmp/var" PATH="$tmp/bin:$PATH"
# shellcheck disable=SC2016 # for the players
{
	printf '#!/bin/sh\necho "$*" >"%s/told"\nexit ${BUSY-0}\n' "$tmp" >bin/attrd_updater
	printf '#!/bin/sh\n[ ! -e "%s/slips" ] || echo 1 >"%s/sys/class/net/lan0/carrier"\n' "$tmp" "$tmp" >bin/sleep
	printf '#!/bin/sh\nexit ${DEAF-0}\n' >bin/ringctl
}
chmod +x bin/*
does() { # ACTION STATUS TOLD
	: >told
	ends "$2" "$agent" "$1"
	equals "$(cat told)" "$3" "what $1 tells"
}
up='--name ethmonitor-lan0 --update 1' down='--name ethmonitor-lan0 --update 0'

echo 1 >sys/class/net/lan0/carrier
does monitor 7 ''
does start 0 "$up"
does monitor 0 "$up"
export DEAF=1
does monitor 0 "$down"
DEAF=3
does monitor 0 "$up" # ringctl could not look
echo 0 >sys/class/net/lan0/carrier
does monitor 0 "$down"
: >slips
does monitor 0 "$up"
rm slips sys/class/net/lan0/carrier # the card is gone
does monitor 0 "$down"

# A value is sent again only if Pacemaker may have lost it.
procs=sys/fs/cgroup/system.slice/pacemaker.service/cgroup.procs ring=var/lib/corosync/ringid_1
mkdir -p "${procs%/*}" "${ring%/*}" proc/7 proc/8 proc/9
printf '%s\n' 6 7 8 >$procs # the first has just ended
echo pacemakerd >proc/7/comm
echo pacemaker-attrd | tee proc/8/comm >proc/9/comm
echo '100.25 7.00' >proc/uptime
does monitor 0 "$down"
does monitor 0 "$down" # nothing tells of Corosync's members
once() { # TOLD
	does monitor 0 "$1"
	touch -d '1 minute ago' $ring
	does monitor 0 ''
}
touch $ring
once "$down"
echo 1 >sys/class/net/lan0/carrier
once "$up"
echo '210.00 7.00' >proc/uptime
does monitor 0 ''
echo '220.00 7.00' >proc/uptime
once "$up"
printf '%s\n' 7 9 >$procs # a new attribute manager
once "$up"
touch $ring # a node has left or joined
once "$up"
DEAF=1 BUSY=1 does monitor 1 "$down" # which may have arrived
export DEAF=0 BUSY=0
once "$up"
does stop 0 ''
does start 0 "$up"
RINGLET_LIB=$tmp does monitor 0 "$up" # in the middle of an upgrade

does stop 0 ''
does monitor 7 ''
"$agent" meta-data | xmllint --noout - || fail "its description is no XML"
