#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Two machines become a cluster from the base ISO, by keys typed at their consoles: node1 has a BIOS and a keyboard, node2
# UEFI and a serial line. Each has a used disk. Arguments: parts; "first off second" needs only one machine at a time.
# Pictures of the screens stay in the run folder.
dir=build/vm-setup${1:+-$1}
# shellcheck source=../lib/desk.sh
. "$(dirname "$0")/../lib/desk.sh"
# shellcheck source=../lib/console.sh
. tests/vm/lib/console.sh
needs socat jq
base=$PWD/iso/out/ringlet-base.iso stick=$PWD/$dir/stick.img
nodes="node1 node2" profile=$dir/hardware.conf
slow_clock

# The server's clock is years behind. What an emulated kernel needs is typed into the boot menu, and has to reach both nodes.
first() {
	qemu_options=(-rtc base=2015-01-01)
	switch_on node1 keyboard --medium usb-rw --iso "$stick"
	qemu_options=()
	answer 'Starting in' '\t no_timer_check norandmaps mitigations=off' 01-menu-bios
	answer 'Name of the cluster [office]' '' 02-first-question
	answer 'Number of servers' 9
	answer 'give a number from 2 to 7' 3
	answer 'as a spare' '<'
	answer 'Number of servers' 2
	answer 'Address of the first' '192.168.2.149\b1'
	answer 'Gateway, or none [192.168.2.1]' 192.168.2.2
	answer 'Time zone' berlin
	answer 'clock is wrong' "$(TZ=Europe/Berlin date '+%F %R')" 03-questions
	answer 'Disks in each server [a]' ''
	sees 'ext4 payroll'
	answer "Type 'erase'" '' 04-consent
	answer 'no default' yes
	sees "error: type 'erase'"
	unchanged
	cmp "$base" "$stick" || fail "the stick was written to before the consent"
	answer "Type 'erase'" erase
	note_password 05-first-done
	cp "$stick" "$stick.carried"
	"$ringlet" inspect "$stick.carried" | grep '^medium:' || fail "the stick is no whole medium"
}

# Somebody takes a second plain ISO for the second server.
warned() {
	switch_on node2 serial --iso "$base"
	answer 'Starting in' '\t no_timer_check'
	defaults 192.168.2.142 ''
	sees 'cluster office is on this network already'
	picture 07-warned
	off
}

# Somebody gives the second server the number of the first.
twin() {
	switch_on node2 serial --medium usb-rw --iso "$stick.carried"
	answer 'Number of this server' 1
	answer "Type 'replace'" replace
	answer "Type 'erase'" erase
	sees 'another server is node1 already'
	off
}

noted() {
	node=node1 hands=keyboard read_to=0
	answer "Type 'noted'" noted
}

second() {
	switch_on node2 serial --medium usb-rw --iso "$stick.carried" --boot disks --firmware uefi
	answer 'Number of this server' 3 08-which-server
	answer 'give a number from 1 to 2' 2
	sees 'ext4 payroll'
	answer "Type 'erase'" erase 09-erase
	sees https://192.168.2.142/
	picture 10-second-done
	answer 'It starts in' ''
}

healthy() {
	event node1 healthy 'done' 1800
	event node2 healthy 'done' 1800
	log_in node2
	holds 'grep no_timer_check /proc/cmdline'
	holds 'ringctl status'
	grep -aq 'already installed, nothing' "$dir/node1.console" || fail "node1 was not started by the stick that stayed in"
	log_in node1
	holds "[ \$(date +%Y%Z) = $(TZ=Europe/Berlin date +%Y%Z) ]"
	holds "[ \$(grep -c $ROOT_PASSWORD /var/log/ringlet/install.log) = 0 ]"
	holds 'ringctl monitor health && tail -n +3 /run/ringlet/issue | head -n 2 | cut -c 16- | tr -d "[:space:]" >/tmp/shown'
	holds 'echo | openssl s_client 127.0.0.1:443 2>&1 | openssl x509 -noout -sha256 -fingerprint | grep -Ff /tmp/shown'
	holds 'ringlet here profile >/tmp/profile && ! grep ^existing /tmp/profile'
}

from_cd() {
	needs swtpm
	tpm_of=([node1]=one [node2]=two)
	hardware_of[node1]='--firmware secure'
	switch_on node1 serial --iso "$base"
	answer 'executed automatically' '' 11-menu-uefi
	defaults 192.168.2.141 ''
	sees 'encrypted; this protects'
	answer "Type 'erase'" erase 12-consent-cd
	note_password 13-done-cd
	shows 'Media and releases' || fail "it does not say where the other media come from"
	answer "Type 'noted'" noted
	sees 'node1 login:'
}

# On the first node alone, which has no quorum. A small ISO stands in, as TLS is slow under emulation.
page() {
	needs node chromium
	tests/cli/mini-iso "$dir/base.iso"
	plug_desk
	clicks alone
	tar -C "$dir" -xf "$dir/office.tar"
	"$ringlet" check "$dir/office.conf" || fail "the profile is no ordinary one"
	grep -xF "disk-key = $(grep -aoE '([0-9]{6}-)+[0-9]{6}' "$dir/node1.console")" "$dir/office.secrets" || fail "another recovery key was shown"
}

# After "page": that medium as it comes from the real base ISO. It refuses the used disk, and then asks.
own_medium() {
	"$ringlet" iso "$dir/office.conf" node2 -o "$dir/media" >/dev/null
	digests >"$dir/before"
	switch_on node2 keyboard --iso "$PWD/$dir/media/office-node2.iso"
	event node2 plan refused 900
	sees "Type 'erase'"
	unchanged
	answer "Type 'erase'" erase 14-refused
	sees 'every disk can boot'
}

# "Look at what this machine has", and the used disk is blanked in its shell.
looked() {
	switch_on node1 serial --iso "$base"
	answer 'Starting in' 'l\t no_timer_check'
	sees label=payroll
	answer 'A shell is open' 'wipefs -a /dev/vd? && sync' 15-look
	sees 'were erased'
	off
	[ -z "$(/sbin/wipefs "$dir/node1-disk3.raw")" ] || fail "the disk is not blank"
}

# Nobody is there, and the firmware prefers the base ISO.
left_in() {
	switch_on node1 serial --iso "$base" --boot medium
	sees 'installed already'
	picture 06-left-in
	sees 'node1 login:'
}

rm -rf "$dir"
mkdir -p "$dir"
sed '/^\[node node3\]/,$d' profiles/demo.conf >"$profile" # it only describes machines and cables
cp "$base" "$stick"
truncate -s 16G "$dir"/node{1,2}-disk{1..4}.raw
for node in $nodes; do mke2fs -q -F -t ext4 -L payroll "$dir/$node-disk3.raw"; done
digests >"$dir/before"
lan
[ $# -gt 0 ] || set -- first warned twin noted second healthy
for part; do "$part"; done
rm -f "$dir"/*.raw "$stick"* "$dir"/media/*.iso
