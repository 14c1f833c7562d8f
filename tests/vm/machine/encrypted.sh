#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# One machine with encrypted disks. After its installation, the arguments name what happens to it.
# shellcheck disable=SC2016 # it is the node that expands
dir=build/vm-encrypted${1:+-$1}
# shellcheck source=../lib/lib.sh
. "$(dirname "$0")/../lib/lib.sh"
needs swtpm socat
with_disks 'count = 2' 'min-size = 4G' 'existing = own' 'encrypt = tpm'
hardware_of=([node1]='--disks virtio*2:512e')
middle='bs=1M count=1 status=none' own=/dev/mapper/ringlet-own

shows() { grep -aqs -- "$1" "$dir/node1.console"; }
presses() { for name; do ask_qemu node1 send-key "{\"keys\": [{\"type\": \"qcode\", \"data\": \"$name\"}]}" && sleep 0.15; done; }
power_cut() {
	kill -KILL "$machine"
	switch_off
}
has_its_data() {
	comes_up node1
	until_true 300 "its data are there" on node1 "dd if=$own skip=100 iflag=direct $middle | grep -c 'salaries of may'"
}
# All but the write-intent bitmaps of own and copy: md tidies those after a power cut, even in a read-only array.
contents() {
	local disk start
	for disk in "$dir"/node1-disk?.raw; do
		cp --sparse=always "$disk" "$dir/contents"
		for start in $(/sbin/sfdisk -d "$disk" 2>/dev/null | sed -n 's/.*raw[45] : start= *\([0-9]*\),.*/\1/p'); do
			dd if=/dev/zero of="$dir/contents" seek=$((start + 16)) count=8 conv=notrunc status=none
		done
		cksum <"$dir/contents"
		rm "$dir/contents"
	done
}
is_refused() { # STAGE WORDS OPTION...
	contents >"$dir/before"
	machine node1 "${@:3}"
	event node1 "$1" refused 900
	until_true 30 "it says: $2" shows "$2"
	switch_off
	contents | cmp - "$dir/before" || fail "the disks were written"
}

# Four, because three would lock an index away that is protected against guessing.
power_cuts() {
	for _ in 1 2 3 4; do
		power_cut
		machine node1 --medium none
		event node1 system 'done' 900
	done
	has_its_data
}

trial() {
	on node1 'cd /boot && cp initrd.img new && mv new "initrd.img-$(uname -r)" && systemd-run --on-active=1 systemctl reboot'
	forget_logins
	until_true 900 "the trial runs" on node1 grep -q ringlet.trial /proc/cmdline
	on node1 ringctl kernel accept # alone, it would never pass
	has_its_data
}

moved() {
	local key
	key=$(sed -n 's/^disk-key = //p' "$dir"/*.secrets)
	power_cut
	tpm_of[node1]=second
	qemu_options=(-machine i8042=off -device 'qemu-xhci,id=front,addr=0x1d')
	machine node1 --medium none --mac-seed 2
	qemu_options=()
	until_true 900 "it asks for the recovery key" shows 'Recovery key'
	ask_qemu node1 device_add '{"driver": "usb-kbd", "bus": "front.0"}'
	types "${key%?}"
	until_true 30 "it misses a digit" shows 'That was 47 digits'
	types "$(tr 0-9 1-90 <<<"$key")"
	until_true 30 "it refuses another key" shows 'does not unlock'
	if shows "${key%?}"; then fail "the serial line shows the key"; fi
	ask_qemu node1 screendump "{\"filename\": \"$PWD/$dir.png\", \"format\": \"png\"}"
	# shellcheck disable=SC2046 # a word for each key
	presses $(grep -o '[0-9]' <<<"$key") ret
	has_its_data
	until_true 300 "the new TPM has the key" on node1 'journalctl -b -u ringlet-tpm | grep "has the disk key now"'
	power_cut
	machine node1 --medium none --mac-seed 2
	has_its_data

	say "a machine without a TPM starts by the medium"
	power_cut
	tpm_of[node1]=
	machine node1 --boot medium --mac-seed 3
	has_its_data
	until_true 300 "the status warns" on node1 'ringctl status | grep "cannot restart unattended: this machine has no TPM"'
}

reinstalled() {
	power_cut
	tpm_of[node1]=third
	stamp_again 's/^encrypt.*/encrypt = no/'
	is_refused arrays 'is encrypted, and a reinstallation' --boot medium --iso "$iso"
	sed -i '/^disk-key/y/0123456789/1234567890/' "$dir"/*.secrets
	stamp_again 's/^encrypt.*/encrypt = tpm/'
	is_refused arrays "does not open with this medium's key" --boot medium --iso "$iso"
	sed -i '/^disk-key/y/1234567890/0123456789/' "$dir"/*.secrets
	stamp_again ''
	machine node1 --boot medium --iso "$iso"
	event node1 reboot 'done' 900
	has_event node1 restore 'done' || fail "the system was not installed afresh"
}

# In the end the new disk is the only one.
disk_replaced() {
	power_cut
	truncate -s 0 "$dir/node1-disk2.raw"
	truncate -s 4G "$dir/node1-disk2.raw"
	machine node1 --medium none
	has_its_data
	on node1 'echo 200000 >/proc/sys/dev/raid/speed_limit_min && ringctl disk replace vdb' || fail "the disk is not replaced"
	until_true 900 "redundancy is back" on node1 '[ "$(grep -c "\[UU\]" /proc/mdstat)" -eq 4 ] && sync'
	power_cut
	machine node1 --medium none --without 1
	has_its_data
}

prepare --disk-size 4G
lan
is_refused plan 'this machine has no TPM 2.0'
tpm_of[node1]=first
machine node1
event node1 seal 'done' 900
comes_up node1
until_true 300 "DRBD has had both replicas" on node1 '[ "$(dmesg | grep -c "disk( Attaching -> Inconsistent")" -ge 2 ]'
[ "$(on node1 'lsblk -rno NAME,LOG-SEC | sort -u | grep -c "^ringlet-.* 512$"')" = 3 ] || fail "$(on node1 lsblk -t)"
output_lacks node1 'systemctl --failed --plain --no-legend; systemctl list-jobs' 'failed|\.device' || fail "systemd misses something"
on node1 "yes 'salaries of may' | dd of=$own seek=100 iflag=fullblock oflag=direct $middle && sync"
for part; do "$part"; done
switch_off
rm -rf "$dir" "$profile"
