#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Nodes with KVM, in an emulated PC that has AMD-V.
#   demo     a user of the group kvm runs "make demo". It chooses KVM and the Debian guest; the nodes become healthy, and make
#            their guests with KVM too. Those cannot answer: the emulator does not carry a third level, and their BIOS crashes
#   proxmox  the setup.sh of "ringlet qm" starts its machines (lib/proxmox), and their installers accept disks and cables
dir=build/vm-kvm-$1
# shellcheck source=../lib/lib.sh
. "$(dirname "$0")/../lib/lib.sh"
# shellcheck source=../lib/pc.sh
. tests/vm/lib/pc.sh

explain() { (in_pc "tail -n 30 \$(find /home -name said -o -name '*.log' -o -name '*.console')") || true; }
as_user() { in_pc "runuser -l user -c 'cd /home/ringlet; $1'"; } # COMMAND

# The PC looks for itself, by its own clock: each question from outside would cost it more.
awaits() { # SECONDS FILE PATTERN
	in_pc "timeout $1 sh -c 'until grep -asE \"$3\" /home/$2; do sleep 1; done'" "$1" || fail "$2 lacks '$3' after $1 s"
}

# Compiling would take hours, so the products are in place, and the makes that would build them only name their targets.
demo() {
	mkdir "$home/ringlet"
	cp -rL --parents Makefile VERSION PUBLISHER mk profiles deb docs iso initramfs isolinux installer lib node tools \
		build/{guest.raw,debian.qcow2,qemu/qemu-system-x86_64} "$home/ringlet"
	cp build/target/ringlet "$home/ringlet/build"
	cp "$(command -v make)" "$home/make"
	switch_pc_on
	in_pc 'useradd -m -G kvm user && chown -R user: /home/ringlet && cp /home/make /usr/bin'
	as_user '(make demo MAKE=echo; echo make ended: $?) >said 2>&1 &'
	awaits 60 ringlet/said '^ +[0-9.]+ s  node1 |^/dev/kvm|^make ended'
	in_pc 'pgrep -u user -f "qemu-system-x86_64 -name node1 .* -accel kvm"' || fail "node1 does not run with KVM"
	awaits 120 ringlet/said '^The cluster is healthy|^make ended'
	as_user 'cat said' | tee "$said"
	matches '^--no-print-directory .* debian'
	matches '^The cluster is healthy'
	awaits 60 ringlet/build/demo/node1.guest.log 'guest1 is created'
	as_user 'ssh -F build/demo/ssh_config node1 cat /srv/r1/guests/guest1/domain.xml' | grep "<domain type=.kvm" ||
		fail "the guest is not made for KVM"
	as_user 'make demo-stop'
	awaits 60 ringlet/said '^make ended'
	! in_pc 'pgrep qemu-system' || fail "a machine is left"
	awk '/healthy +done/ { last = $1 } END { print "seen: healthy after " last " s" }' "$said"
}

proxmox() {
	local id name
	profile=$dir/demo.conf
	{ cat profiles/demo.conf && printf '[cables]\ncabling = require\nmtu = 9000\n'; } >"$profile"
	"$ringlet" qm "$profile" --cores 1 -o "$home/files"
	"$ringlet" iso "$profile" -o "$home/files"
	mkdir "$home/proxmox"
	cp tests/vm/lib/proxmox "$home/played"
	switch_pc_on
	for name in ifreload pvesm qm; do in_pc "ln -s /home/played /usr/sbin/$name"; done
	in_pc 'mkdir -p /etc/pve/qemu-server /etc/network/interfaces.d && cd /home/files && ./setup.sh' || fail "setup.sh fails"
	in_pc 'ip address add 192.168.2.2/24 dev vmbr0' # the gateway
	for id in 101 102 103; do
		awaits 300 "proxmox/$id.console" 'cabled correctly|REFUSED|FAILED' | grep 'cabled correctly' | grep -v warnings ||
			fail "the installer of machine $id does not go on"
	done
}

"$1"
switch_off
rm -rf "$dir"
