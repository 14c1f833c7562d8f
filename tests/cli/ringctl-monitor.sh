#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl monitor and scrub on a captured tree: what is said of the hardware, a node that keeps resetting, and when a read is due.
# shellcheck disable=SC2016 # the played parts expand their own words
set -eu
tests/needs jq systemd-tmpfiles || exit
added=$PWD/node/tree/usr/lib/ringlet/disk-added tmpfiles=$PWD/node/tree/usr/lib/tmpfiles.d/ringlet.conf hasty=yes
. tests/fake/cluster.sh
captured_plan root 1 00000000-0000-4000-8000-000000000001
mkdir -p root/{run/ringlet,var/lib/ringlet,dev/md}
ctl() { "$ringctl" "$@" --root "$tmp/root"; }
hardware='^(disk-(errors|old-errors|worn)|smart-|memory-errors|sensor|hardware-)' # the codes of its findings
reports() { # PATTERN LINE...: all that the status has with such a code, up to its advice
	equals "$(ctl status --json | jq -r --arg code "$1" '.findings[] | select(.code | test($code)).text' | sed 's/;.*//')" "$(printf '%s\n' "${@:2}")"
}

# smartctl answers for a device, or for a disk behind a controller, with the file of that name in smart/.
play smartctl 'for last; do type=${path-} path=$last; done
case $* in
*scan*) cat smart/scan ;;
*) [[ $type = *,* ]] || type=${path##*/}; cat "smart/$type" 2>/dev/null || echo "{}"; exit 4 ;;
esac'
smart() { line "smart/$1" "{\"serial_number\": \"$2\", $3}"; } # FILE SERIAL MEMBERS
lists() { printf '%s\n' "$@" | jq -Rn '{devices: [inputs / " " | {name: "/dev/\(.[0])", type: .[1]}]}' | put smart/scan; }
lists 'nvme0 nvme' 'bus/0 megaraid,3'
smart nvme0 N '"nvme_smart_health_information_log": {"percentage_used": 89, "media_errors": 0}, "power_on_time": {"hours": 9000}'
smart megaraid,3 M '"smart_status": {"passed": true}, "scsi_grown_defect_list": 0'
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
STRATUM=3 ctl monitor hardware
reports "$hardware|clock"
line root/sys/class/dmi/id/product_name 'PowerEdge R640  '
{ ctl status --json || :; } >said
jq -e '.machine | .model == "PowerEdge R640" and .vendor == null and .smart == [
	{serial: "N", ssd: true, wear: 89, hours: 9000, errors: null},
	{serial: "M", ssd: false, wear: null, hours: null, errors: null}]' said >/dev/null || fail "$(jq .machine said)"
cat >>sensors <<'END'
FAN2             | 42h | lcr | 29.2 | 300 RPM
PS2 Status       | C9h | ok  | 10.2 | Presence detected, Power Supply AC lost
PS3 Status       | CAh | ok  | 10.3 | Presence detected, Power Supply AC lost
END
line root/etc/ringlet/ignored-sensors CAh
line root/sys/devices/system/edac/mc/mc0/ce_count 90000
line root/sys/devices/system/edac/mc/mc1/ue_count 2
sed -i 's/89/93/; s/true/false/' smart/nvme0 smart/megaraid,3
STRATUM=10 ctl monitor hardware
reports "$hardware|clock" \
	'the SSD with serial N is nearly worn out (/dev/nvme0, 93 % used)' \
	'the disk with serial M expects to fail soon (SMART, megaraid,3)' \
	'the memory at mc0 has many corrected errors (90000 since the boot)' \
	'the memory at mc1 has uncorrectable errors (2 since the boot)' \
	'sensor 42h, FAN2, reports a fault (300 RPM)' \
	'sensor C9h, PS2 Status, reports a fault (Presence detected, Power Supply AC lost)' \
	'the clock follows no time server, so it drifts'

probe() { STRATUM=3 ctl monitor hardware; }
finds() { # ID...: the hardware's findings after another probe
	probe
	equals "$(ctl status --json | jq -r --arg code "$hardware" '.findings[] | select(.code | test($code)) | .id[6:]' | sort | xargs)" "$*"
}
rm -r root/sys/devices/system/edac root/var/lib/ringlet/hardware
lists

# States that mean a fault, and others.
for state in 'Redundancy Degraded' 'Transition to Non-critical from OK' Failed Low 'Thermal Trip' 'Config Error' \
	'Memory Device Disabled, Presence Detected' 'Configuration Error' 'Predictive Failure Asserted' \
	'Correctable memory error logging disabled'; do
	line sensors "Some | 11h | ok  |  7.1 | $state"
	finds sensor-fault/11h
done
printf 'Some | 11h | ok  |  7.1 | %s\n' 'Fully Redundant' 'Transition to OK' 'Limit Not Exceeded' 'Device Absent' Disabled \
	'Parity Check In Progress' 'Correctable ECC' 'State Deasserted' >sensors
finds

# Parts vanish in three ways. One miss is no news, and a list that breaks off proves nothing.
put all <<'END'
Fan1             | 30h | ok  |  7.1 | 3100 RPM
Fan 2            | 31h | ok  | 29.2 | 19.60 percent, Transition to Running
PS2 Status       | C9h | ok  | 10.2 | Presence detected
END
cp all sensors && finds
play ipmitool 'head -n 1 sensors; kill $$'
finds
for _ in 1 2; do finds sensors-unreadable; done
play ipmitool 'cat sensors'
printf '%s\n' 'Fan1             | 30h | ns  |  7.1 | No Reading' 'PS2 Status       | C9h | ok  | 10.2 | ' >sensors
finds
finds sensor-missing/30h sensor-missing/31h sensor-missing/C9h
line root/etc/ringlet/ignored-sensors '30h, X31H5'
finds sensor-missing/31h sensor-missing/C9h
cp all sensors && finds
rm root/etc/ringlet/ignored-sensors

# New firmware renames one fan, and numbers the other anew. A person forgets a part, which is watched again when it is back.
sed -i 's/^Fan1    /Fan1 RPM/; s/31h/35h/' sensors
for _ in 1 2 3; do finds; done
sed -i /Fan1/d sensors
finds; finds sensor-missing/30h
for wrong in 35h 99h ''; do ! ctl sensor forget "$wrong" 2>/dev/null || fail "forgot '$wrong'"; done
ctl sensor forget 30H >/dev/null
reports "$hardware"
finds
echo 'Fan1 | 30h | cr | 7.1 | 0 RPM' >>sensors
finds sensor-fault/30h

# One failed run neither raises a finding nor ends one.
mv sensors all && finds sensor-fault/30h
mv all sensors && finds sensor-fault/30h
rm root/dev/ipmi0 && finds sensor-fault/30h
finds sensors-unreadable
line root/var/lib/ringlet/hardware '{"disks": 3, "sensors": [' && finds
STRATUM=0 ctl monitor hardware; reports clock
STRATUM=0 ctl monitor hardware; reports clock 'the clock follows no time server, so it drifts'

# A disk of the node has old errors, then new ones, and then no answer.
member() { # NAME NUMBER DRIVER
	folder=root/sys/devices/host$2/target/disk
	line "$folder/serial" "S-$2"
	line "root/sys/devices/host$2/scsi_host/host$2/proc_name" "$3"
	line "root/sys/class/block/$1/size" 2048
	ln -s "$tmp/$folder" "root/sys/class/block/$1/device"
	echo "disk $2 size=1048576 serial=S-$2 mark=sealed" >>root/var/lib/ringlet/disks
}
member sda 1 mpt3sas
mkdir 'root/sys/class/block/sda/device/enclosure_device:Slot 03'
lists 'sda scsi'
smart sda S-1 '"scsi_grown_defect_list": 7'
finds disk-old-errors/S-1
smart sda S-1 '"scsi_grown_defect_list": 9'
finds disk-errors/S-1
{ ctl status --json || :; } | grep -qF 'the disk with serial S-1 shows signs of failure (disk 1, sda, bay Slot 03: 9 grown defects, 2 of them new); put a new disk in, then run: ringctl disk replace sdX --number 1' ||
	fail "the disk is not named"
: >smart/sda && finds disk-errors/S-1
finds smart-unreadable/sda
rm smart/sda && finds smart-unreadable/sda
line root/etc/ringlet/ignored-sensors S-1
smart sda S-1 '"scsi_grown_defect_list": 900' && finds

# RAID volumes pass whatever their disks do. They get one note, unless the disks behind them answer.
member sdb 2 ahci
member sdc 3 hpsa
member sdd 4 megaraid_sas
lists 'sdb sat' 'sdd scsi'
smart sdb S-2 '"smart_status": {"passed": true}'
probe; reports "$hardware" 'disks without SMART data can fail without warning (sdb, sdc, sdd)'
lists 'bus/0 megaraid,3'
smart megaraid,3 M '"scsi_grown_defect_list": 0'
smart cciss,2 C '"scsi_grown_defect_list": 100'
probe; reports "$hardware" 'the disk with serial C shows signs of failure (cciss,2: 100 grown defects)' \
	'disks without SMART data can fail without warning (sdb)'
: >smart/scan && probe; finds smart-unreadable/disks
rm -r root/sys/class/block root/var/lib/ringlet/disks
lists

# A restart neither ends a finding nor brings one back.
restart() {
	rm -r root/run/ringlet/faults
	grep /faults/ "$tmpfiles" | systemd-tmpfiles --root "$tmp/root" --create --boot -
}
lists 'nvme0 nvme'
probe; restart
reports "$hardware" 'the SSD with serial N is nearly worn out (/dev/nvme0, 93 % used)'
lists
probe; restart
reports "$hardware"

# Memory of 64 bits, of QEMU's unknown width, and of 72 bits without a driver and with one.
module() { printf '\21\50\0\0\0\0\0\0%b\0\100' "$1" | put root/sys/firmware/dmi/entries/17-0/raw; }
module '\0100\0\0100\0' && finds
module '\0377\0377\0377\0377' && finds
module '\0110\0\0100\0' && finds hardware-unwatched/memory
line root/sys/devices/system/edac/mc/mc0/ce_count 0 && finds

# A probe that has hung, or was not started, for an hour.
line root/proc/uptime 3601.5
reports "$hardware" 'disks, memory and sensors have not been checked for over an hour'
finds
rm root/proc/uptime

line sys/block/sda/device/vendor 'ATA     '
line sys/block/sda/queue/rotational 1
play smartctl 'echo "           Read:     70 (7.0 seconds)"'
RINGLET_SYS=sys "$added" sda
[ ! -e sys/block/sda/device/timeout ] || fail "Linux waits long for a disk that gives up in time"
play smartctl 'echo SCT Error Recovery Control command not supported'
RINGLET_SYS=sys "$added" sda
grep -qx 180 sys/block/sda/device/timeout || fail "Linux does not wait for a desktop's disk"

# Resets count only after short runs, and a long run ends the finding.
play systemctl ''
for _ in 1 2 3; do ctl monitor boot; done
line root/proc/uptime 2000
ctl care
for _ in 1 2 3; do ctl monitor boot; done
reports node-resets
ctl monitor boot
line root/proc/uptime 1700
ctl care
reports node-resets 'this node was reset three times in a row, each time within half an hour'
ctl status | grep -qF 'unless the power failed' || fail "flickering mains would blame every node"
line root/proc/uptime 2000
ctl care
reports node-resets

# The first monthly read comes after a month, and one that was cut off goes on.
drbd() { { echo 'version: 8.4.11' && printf " %s: cs:$1 ro:Primary/Secondary ds:UpToDate/UpToDate C r-----\n" 0 1; } >root/proc/drbd; }
truncate -s 100M root/dev/md/{own,copy}
drbd Connected
for _ in 1 2; do ctl scrub --due; done >said
[ ! -s said ] || fail "it is not due: $(<said)"
echo "$(date -d '31 days ago' +%s) 0" >root/var/lib/ringlet/scrub-own
drbd WFConnection
if ctl scrub --due >said; then fail "that counts as done"; fi
matches '^r1 was not read to its end'
drbd Connected
ctl scrub --due >said
says 'r1: all 99 MiB were read'
lacks r2
