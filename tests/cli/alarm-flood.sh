#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A flood of one-time alarms pushes out only the oldest, also from a file that an earlier release has let grow.
set -eu
. tests/fake/cluster.sh
captured_plan root 1 $cluster_id "$(printf '[alarm]\nhook = https://192.0.2.99/')"
events=root/var/lib/ringlet/alarm-events now=$(date +%s)
for k in $(seq 129); do printf '%s %-500s\n' "$now" "$k"; done | put $events
for k in 130 131; do "$ringctl" alarm note "$(printf %-600s $k)" --root root; done
[ "$(cut -d ' ' -f 2 $events)" = "$(seq 32 131)" ] || fail "it keeps: $(cut -d ' ' -f 2 $events | xargs)"

# Alarms of the same moment do not overwrite each other.
rm $events
for k in $(seq 12); do "$ringctl" alarm note "$k" --root root & done
wait
[ "$(cut -d ' ' -f 2 $events | sort -n)" = "$(seq 12)" ] || fail "it keeps: $(cut -d ' ' -f 2 $events | xargs)"
