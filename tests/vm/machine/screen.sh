#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A machine with a USB keyboard and no serial port. It lacks a mirror, then needs an fsck, then stops in emergency mode: each
# time its screen says so, and takes keys. In the end it shows its status above the login, and uses IPMI's watchdog in place
# of a blacklisted one. Pictures of the screen stay beside the run folder.
dir=build/vm-screen
# shellcheck source=../lib/lib.sh
. "$(dirname "$0")/../lib/lib.sh"
needs jq
slow_clock 2
qemu_options=(-machine i8042=off -device 'qemu-xhci,id=front,addr=0x1d' -device 'ipmi-bmc-sim,id=bmc' -device 'isa-ipmi-kcs,bmc=bmc')

picture() { ask_qemu node1 screendump "{\"filename\": \"$PWD/$dir-$1.png\", \"format\": \"png\"}"; }
# In VGA's text memory, every second byte is a character.
screen() {
	ask_qemu node1 pmemsave "{\"val\": $((0xb8000)), \"size\": 32768, \"filename\": \"$PWD/$dir/vga\"}" &&
		perl -0777 -pe 's/(.)./$1/gs; tr/ -~/ /c; s/.{80}/$&\n/g; s/ +$//gm' "$dir/vga"
}
explain() { { picture failed && screen | cat -s; } || true; }
shows() { screen | grep -E -- "$1"; }
sees() { until_true 900 "the screen shows: $1" shows "$1"; }
presses() { # TEXT
	local key i
	local -A names=([' ']=spc [-]=minus [/]=slash [$'\r']=ret)
	for ((i = 0; i < ${#1}; i++)); do
		key=${1:i:1}
		ask_qemu node1 human-monitor-command "{\"command-line\": \"sendkey ${names[$key]:-$key} 10\"}"
		sleep 0.2
	done
}
types() { presses "$1"$'\r'; }
# Keys are lost until the kernel has found the keyboard.
echoes() { types 'expr 5000 - 289' && shows '^4711$'; }
plug_keyboard() {
	ask_qemu node1 device_add '{"driver": "usb-kbd", "bus": "front.0"}'
	until_true 300 "the shell takes keys" echoes
}
without_serial_port() { # OPTION...
	local argv
	command_line node1 --medium none "$@"
	(cd "$dir" && exec "${argv[@]/#chardev:serial/none}") </dev/null &
	machine=$!
	pids+=($!)
}

prepare --disk-size 4G
lan
machine node1
event node1 seal 'done' 900
comes_up node1
until_true 600 "it uses the chipset's watchdog" is_watched_by 'i6300ESB timer'
# Only a person may tell fsck what to do about a file without a name.
# shellcheck disable=SC2016 # it is the node that expands
on node1 'echo "blacklist i6300esb" >/etc/modprobe.d/watchdog.conf && echo root:opensesame | chpasswd &&
	echo "none /mnt nosuchfs defaults" >>/etc/fstab && echo text >/nameless && fsfreeze -f / &&
	printf "unlink nameless\nssv state 2\n" | debugfs -w -f - "$(findmnt -no SOURCE /)"'
switch_off

without_serial_port --snapshot --without 1 --without 2
sees 'cannot start. Its root array is missing'
plug_keyboard
picture array
switch_off

without_serial_port
sees "type 'fsck -y /dev/md[0-9]+'"
repair=$(screen | grep -oE 'fsck -y /dev/md[0-9]+' | tail -n 1)
plug_keyboard
picture fsck
types "$repair"
sees 'FILE SYSTEM WAS MODIFIED'
types exit

sees 'cannot start. systemd is in emergency mode'
sees 'Failed to mount .*/mnt'
sees 'Control-D to continue'
picture emergency
types opensesame
sees 'root@node1:'
types 'sed -i /nosuchfs/d /etc/fstab'
types reboot

sees '^node1 of Ringlet cluster demo$'
sees '^Web interface: https://[0-9.]+/'
comes_up node1
until_true 600 "it uses the controller's watchdog" is_watched_by IPMI
on node1 ringctl monitor health
sees '^Status at .*: not healthy$'
picture login
presses ro
sees 'node1 login: ro$'
on node1 'echo changed >>/etc/issue && ringctl monitor health'
presses ot
sees 'node1 login: root$'
switch_off
rm -rf "$dir"
