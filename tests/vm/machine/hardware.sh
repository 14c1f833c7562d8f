#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A server whose only watchdog is that of its management controller. A disk is replaced while it is in service. Then the kernel
# panics, and its trace is there after a start from the new disk. It finds that watchdog, and Intel's, without udev too.
dir=build/vm-hardware
# shellcheck source=../lib/lib.sh
. "$(dirname "$0")/../lib/lib.sh"
with_disks 'count = 2' 'min-size = 4G'
prepare --disk-size 4G
slow_clock 2
hardware_of[node1]='--firmware uefi --machine pc --disks scsi*3 --watchdog off'
qemu_options=(-device 'ipmi-bmc-sim,id=bmc' -device 'isa-ipmi-kcs,bmc=bmc')
read -ra options <<<"${hardware_of[node1]}"
bays() { "$ringlet" vm "$profile" node1 --dir "$dir" "${options[@]}" "$@"; }
shows() { on node1 "ringctl disk | grep -E '$1'"; }

lan
machine node1
event node1 seal "done" 900
comes_up node1
until_true 600 "the controller's watchdog runs" on node1 'ipmitool mc watchdog get | xargs | grep "Started/Running.*Hard Reset"'
is_watched_by IPMI || fail "the status does not know that"
on node1 'ringctl monitor hardware && ringctl status | grep "follows no time server"' || fail "the clock is taken for good"
on node1 '! grep -sv ^hardware-unwatched /run/ringlet/faults/hardware' || fail "good hardware is taken for bad"

until_true 900 "it knows its disks" on node1 test -s /var/lib/ringlet/disks
on node1 'ringctl monitor hardware && ringctl status | grep "disks without SMART data"' || fail "they count as watched"
truncate -s "$(stat -c %s "$dir/node1-disk1.raw")" "$dir/new.raw"
bays --insert 3 --file "$PWD/$dir/new.raw" || fail "the new disk cannot be put in"
until_true 60 "the new disk is seen" shows ' sdc .* blank$'
on node1 'ringctl disk replace sdc --number 2' || fail "it does not take the place of disk 2"
shows '^2 +sdc .* in sync$' || fail "it is not disk 2"
shows 'old disk of this node, in no array' || fail "the old disk is still in use"
on node1 'journalctl -k -o cat -g "check done|Disk failure"' | awk '/check done/ { checked++ } /raid10.*failure/ && ++left > checked { early = 1 }
	END { exit early || left != 3 }' || fail "the old disk has not left each RAID10 after its check"

# As if udev came too late for the controller, the ISA bridge and the SMBus.
feed node1 'cat >/etc/udev/rules.d/70-late.rules' <<<'ENV{MODALIAS}=="*IPI0001*|*ipmi*|pci:*bc06sc01*|pci:*bc0Csc05*", ENV{MODALIAS}=""'
bays --qmp set-action --arguments '{"reboot": "shutdown"}'
on node1 'sync; systemd-run --on-active=1 --timer-property=AccuracySec=1 sh -c "echo c >/proc/sysrq-trigger"'
until_true 300 "it has panicked" runs_not node1
switch_off
mv "$dir/new.raw" "$dir/node1-disk2.raw"
machine node1 --medium none --without 1
comes_up node1
on node1 'grep -r sysrq_handle_crash /var/lib/systemd/pstore' || fail "there is no trace"
on node1 "journalctl -b -at systemd-pstore -o cat --output-fields=FILE | grep 'Kernel panic'" || fail "an alarm could not quote it"
until_true 300 "it has found the controller's watchdog by itself" is_watched_by IPMI
switch_off
machine node1 --medium none --without 1 --machine q35
comes_up node1
until_true 300 "it has found the chipset's watchdog by itself" is_watched_by iTCO_wdt
switch_off
rm -rf "$dir" "$profile"
