#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The agent ocf:ringlet:lan: what it tells Pacemaker of the LAN's carrier, and that a plug that slips for a moment is no loss.
set -eu
. tests/lib.sh
agent=$(realpath node/tree/usr/lib/ocf/resource.d/ringlet/lan)
make_tmp
cd "$tmp"
mkdir -p bin sys/class/net/lan0
export RINGLET_SYS="$tmp/sys" RINGLET_RUN="$tmp/run" PATH="$tmp/bin:$PATH"
# shellcheck disable=SC2016 # for the players
{
	printf '#!/bin/sh\necho "$*" >"%s/told"\n' "$tmp" >bin/attrd_updater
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
does stop 0 ''
does monitor 7 ''
"$agent" meta-data | xmllint --noout - || fail "its description is no XML"
