#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A guest that writes migrates between two of the nodes' libvirts, under the nodes' filter for QEMU's connections.
# shellcheck disable=SC2015,SC2016,SC1091,SC2154
set -eu
bring() {
	captured_plan "$1/plan" 1 00000000-0000-4000-8000-000000000001
	"${BIN:-build/san}/ringlet" plan "$1/plan/etc/ringlet/profile.conf" node1 2>/dev/null |
		sed -n 's/^ *| \?//; /^table inet ringlet {/,/^}/p' >"$1/filter.nft"
}
. "$(dirname "$0")/libvirt-node"
grep -q skuid filter.nft || fail "the plan has no filter for QEMU"
nft -f filter.nft || skip "this kernel has no nftables"
ip link set lo up
ip address add 10.254.254.18/32 dev lo
echo '10.254.254.18 node2-ring node2' >>/etc/hosts
hostname node1
libvirtd --daemon

# node2 has folders of its own for libvirt, and sees the same volume.
unshare --mount --uts sh -ec 'hostname node2
	for folder in /run /var/lib/libvirt/qemu /var/log/libvirt; do mount -t tmpfs tmpfs $folder; done
	echo "host_uuid = \"00000000-0000-4000-8000-000000000002\"" >node2.conf
	exec libvirtd --config node2.conf' 2>node2.log &
play node2 <<<"exec nsenter --target $! --mount --uts \"\$@\""
play ssh <<<'exec node2 virt-ssh-helper qemu:///system'
writes() { "$@" virsh domblkstat web | grep -q 'wr_req [1-9]'; } # [node2]

define web disk1.raw
sed -i "s|</devices>|<controller type='scsi' model='virtio-scsi'><driver iothread='1'/></controller>&|" $guests/web/domain.xml
cp guest.raw $guests/web/disk1.raw
start web
await "it writes" writes
await "node2 answers" node2 virsh -q list
timeout 600 ringctl visit leave r1 node2 web || fail "it has not arrived: $(tail -n 5 node2.log)"
node2 virsh -q resume web
await "it writes on node2" writes node2
