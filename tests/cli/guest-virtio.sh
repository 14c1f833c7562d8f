#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# `ringctl guest virtio`: what it waits for, refuses and deletes. tests/net/76-hotplug.sh has it with the real libvirt.
# shellcheck disable=SC2016
set -eu
tests/needs jq qemu-img virt-xml-validate || exit
hasty=yes
. tests/fake/cluster.sh
export LD_LIBRARY_PATH=${ringctl%/*}/libvirt
fake_node
guest() { # STATUS TEXT WORD...
	: >asked
	ends "$1" "$ringctl" guest "${@:3}" --root root
	says "$2"
}
devices_are() { # SLOW-DEVICES OLD-DEVICES BUSES
	guest 0 '' show dc --json
	[ "$(jq -c '.slow_devices, .old_devices, [.disks[].bus]' said)" = "$(printf '%s\n' "$@")" ] || fail "not $*: $(cat said)"
	virt-xml-validate $guests/dc/domain.xml domain 2>said || fail "$(cat said)"
}
slow='{"disk1":"sata","card1":"e1000e"}'
{ yes system | head -c 510; printf '\125\252'; } >disk.raw && truncate -s 1M disk.raw
guest 0 'ringctl guest virtio dc' import dc disk.raw --memory 64M --windows --bus sata --nic e1000e --no-wait
guest 0 'ringctl guest virtio dc' show dc
guest 1 'does not run' virtio dc --yes
guest 0 'has no old devices' virtio dc --undo
devices_are "$slow" '{}' '["sata"]'

qemu_runs root dc
sed "s|<devices>|&<controller type='pci' index='1' model='pcie-root-port'/>|" $guests/dc/domain.xml >running
play virsh 'case $* in *dumpxml*) cat running ;; *guest-get-disks*) cat disks ;; *) echo "$*" >>asked ;; esac'
play crm_resource 'pid=root/run/libvirt/qemu/dc.pid
case $* in *Stopped*) echo stop && mv $pid off ;; *target-role*) echo start && mv off $pid ;; esac >>asked'
sed -i "s|</disk>|&<disk type='file' device='disk'><source file='/srv/r1/guests/dc/disk2.raw'/></disk>|;T;:a;n;ba" running
guest 1 'only for --undo' virtio dc --force
guest 1 'agent does not list its disks' virtio dc --yes
echo '{"return": [{"name": "PhysicalDrive0", "address": {"serial": "QM00001"}}]}' >disks
guest 1 'agent does not see the temporary disk' virtio dc --yes
sed -i s/QM00001/ringlet-probe/ disks
guest 1 'not confirmed' virtio dc <<<no
devices_are "$slow" '{}' '["sata","scsi"]'
[ "$(grep -o '<serial>[^<]*' $guests/dc/domain.xml)" = '<serial>ringlet-probe' ] || fail "$(cat $guests/dc/domain.xml)"

guest 0 'ringctl guest virtio dc --undo' virtio dc <<<dc
[ "$(xargs <asked)" = 'stop start' ] || fail "$(cat asked)"
[ ! -e $guests/dc/disk2.raw ] || fail "the temporary disk is left over"
devices_are '{}' "$slow" '["scsi"]'
guest 0 'has no slow devices' virtio dc
guest 0 'dc runs on node1' virtio dc --undo --force
devices_are "$slow" '{}' '["sata"]'

# A temporary disk that was enlarged may hold data.
guest 1 'not confirmed' virtio dc <<<no
truncate -s 2M $guests/dc/disk2.raw
guest 0 '' virtio dc --yes --no-check
devices_are '{}' "$slow" '["scsi","scsi"]'
