#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The Debian guest starts from its disk by BIOS and by UEFI with Secure Boot, takes its settings, and its agent answers. Its power is cut in
# between, and its database is whole afterwards.
dir=build/vm-debian
# shellcheck source=../lib/lib.sh
. "$(dirname "$0")/../lib/lib.sh"
needs socat
rm -rf "$dir"
mkdir -p "$dir"
qemu-img create -q -f qcow2 -F qcow2 -b "$PWD/build/debian.qcow2" "$dir/disk.qcow2"
printf 'ringlet guest\nname=web\naddress=192.168.2.60\n' | dd of="$dir/settings" conv=sync status=none
qemu-io -c "write -q -s $dir/settings 512 512" "$dir/disk.qcow2"

agent() { socat -t 2 - "UNIX-CONNECT:$dir/agent,shut-none" <<<"$1"; }
inside() { # COMMAND: prints what it prints
	local pid
	pid=$(agent "$(jq -nc --arg c "$1" '{execute: "guest-exec", arguments: {path: "/bin/sh", arg: ["-c", $c], "capture-output": true}}')" |
		jq -e .return.pid) || return
	agent "{\"execute\": \"guest-exec-status\", \"arguments\": {\"pid\": $pid}}" | jq -er '.return."out-data" | @base64d'
}
prints_inside() { grep -x "$2" <<<"$(inside "$1" | xargs)"; } # COMMAND PATTERN
starts() { # OPTION...
	rm -f "$dir/debian.console"
	"$emulator" -nodefaults -machine q35,smm=on -m 256 -display none -vga std -serial "file:$dir/debian.console" \
		-drive "if=virtio,file=$dir/disk.qcow2" -chardev "socket,id=agent,path=$dir/agent,server=on,wait=off" \
		-nic user,restrict=on,model=virtio -device virtio-serial -device virtserialport,chardev=agent,name=org.qemu.guest_agent.0 "$@" &
	machine=$!
	pids+=($!)
	until_true 300 "it offers a login" grep -aq 'web login:' "$dir/debian.console"
	until_true 300 "its database is whole, and has commits" \
		prints_inside "sqlite3 /var/lib/ledger.db 'PRAGMA integrity_check; SELECT count(*) FROM ledger'" 'ok [1-9][0-9]*'
}

starts
until_true 60 "it has its address" prints_inside 'ip -br -4 address' '.* 192.168.2.60/24'
kill -KILL "$machine"
wait "$machine" || true
cp /usr/share/OVMF/OVMF_VARS_4M.ms.fd "$dir/vars"
starts -drive if=pflash,format=raw,readonly=on,file=/usr/share/OVMF/OVMF_CODE_4M.ms.fd -drive "if=pflash,format=raw,file=$dir/vars" \
	-global driver=cfi.pflash01,property=secure,value=on
until_true 60 "its kernel is locked down" prints_inside 'cat /sys/kernel/security/lockdown' '.*\[integrity\].*'
switch_off
rm -rf "$dir"
