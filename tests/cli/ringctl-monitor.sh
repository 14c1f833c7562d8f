#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl monitor and scrub on a captured tree: what is said of the hardware, a node that keeps resetting, and when a read is due.
# shellcheck disable=SC2016 # the played parts expand their own words
set -eu
tests/needs jq || exit
added=$PWD/node/tree/usr/lib/ringlet/disk-added hasty=yes
. tests/fake/cluster.sh
captured_plan root 1 00000000-0000-4000-8000-000000000001
mkdir -p root/{run/ringlet,var/lib/ringlet,dev/md}
ctl() { "$ringctl" "$@" --root "$tmp/root"; }
says() { # PATTERN LINE...: all that the status has with that pattern, up to its advice
	ctl status --json | jq -r '.complaints[], .remarks[]' | grep -E "$1" | sed 's/;.*//' >said || :
	[ "$(<said)" = "$(printf '%s\n' "${@:2}")" ] || fail "the status says: $(<said)"
}

play smartctl 'case $* in
*scan*) echo "{\"devices\": [{\"name\": \"/dev/nvme0\", \"type\": \"nvme\"}, {\"name\": \"/dev/bus/0\", \"type\": \"megaraid,3\"}]}" ;;
*nvme*) echo "{\"serial_number\": \"N\", \"nvme_smart_health_information_log\": {\"percentage_used\": $USED}}" ;;
*) echo "{\"serial_number\": \"M\", \"smart_status\": {\"passed\": $PASSED}}"; exit 8 ;;
esac'
play ipmitool 'cat sensors'
play chronyc 'echo "7F7F0101,,$STRATUM,$(date +%s).1,0.0"'
touch root/dev/ipmi0
cat >sensors <<'END'
FAN1             | 41h | ok  | 29.1 | 3100 RPM
FAN3             | 43h | ns  | 29.3 | No Reading
PS1 Status       | C8h | ok  | 10.1 | Presence detected
Drive 0          | A0h | ok  | 26.1 | Predictive Failure Deasserted
Intrusion        | AAh | ok  | 23.1 |
END
line root/sys/devices/system/edac/mc/mc0/ce_count 3
USED=89 PASSED=true STRATUM=3 ctl monitor hardware
says '^hardware|clock'
cat >>sensors <<'END'
FAN2             | 42h | lcr | 29.2 | 300 RPM
PS2 Status       | C9h | ok  | 10.2 | Presence detected, Power Supply AC lost
PS3 Status       | CAh | ok  | 10.3 | Presence detected, Power Supply AC lost
END
line root/etc/ringlet/ignored-sensors CAh
line root/sys/devices/system/edac/mc/mc0/ce_count 90000
line root/sys/devices/system/edac/mc/mc1/ue_count 2
USED=93 PASSED=false STRATUM=10 ctl monitor hardware
says '^hardware|clock' \
	'hardware: the SSD with serial N is nearly worn out (/dev/nvme0, 93 % used)' \
	'hardware: the disk with serial M expects to fail soon (SMART, megaraid,3)' \
	'hardware: the memory at mc0 has many corrected errors (90000 since the boot)' \
	'hardware: the memory at mc1 has uncorrectable errors (2 since the boot)' \
	'hardware: sensor 42h, FAN2, reports a fault (300 RPM)' \
	'hardware: sensor C9h, PS2 Status, reports a fault (Presence detected, Power Supply AC lost)' \
	'the clock follows no time server, so it drifts'

line sys/block/sda/device/vendor 'ATA     '
line sys/block/sda/queue/rotational 1
play smartctl 'echo "           Read:     70 (7.0 seconds)"'
RINGLET_SYS=sys "$added" sda
[ ! -e sys/block/sda/device/timeout ] || fail "Linux waits long for a disk that gives up in time"
play smartctl 'echo SCT Error Recovery Control command not supported'
RINGLET_SYS=sys "$added" sda
grep -qx 180 sys/block/sda/device/timeout || fail "Linux does not wait for a desktop's disk"

# Resets count only after short runs. The node stays out only while others run that did not restart with it.
play systemctl 'echo "$*" >>called'
on_ssh 'echo "$THEIRS"; exit "$QUORUM"'
held='this node stays out of the cluster, because it was reset three times in a row, each time within half an hour'
for _ in 1 2 3; do ctl monitor boot; done
line root/proc/uptime 2000
ctl care
for _ in 1 2 3; do ctl monitor boot; done
says 'stays out'
for others in '2100 0' '90000 2'; do
	ctl monitor boot
	THEIRS=90000 QUORUM=0 ctl care
	says 'stays out' "$held"
	: >called
	THEIRS=${others% *} QUORUM=${others#* } ctl care
	says 'stays out'
	grep -q 'start.*pacemaker' called || fail "it does not join"
done

# The first monthly read comes after a month, and one that was cut off goes on.
drbd() { { echo 'version: 8.4.11' && printf " %s: cs:$1 ro:Primary/Secondary ds:UpToDate/UpToDate C r-----\n" 0 1; } >root/proc/drbd; }
truncate -s 100M root/dev/md/{own,copy}
drbd Connected
for _ in 1 2; do ctl scrub --due; done >said
[ ! -s said ] || fail "it is not due: $(<said)"
echo "$(date -d '31 days ago' +%s) 0" >root/var/lib/ringlet/scrub-own
drbd WFConnection
if ctl scrub --due >said; then fail "that counts as done"; fi
grep -q '^r1 was not read to its end' said || fail "$(<said)"
drbd Connected
ctl scrub --due >said
[[ $(<said) = *'r1: all 99 MiB were read'* && $(<said) != *r2* ]] || fail "$(<said)"
