# shellcheck shell=bash disable=SC2154 # lib.sh sets these variables
# SPDX-License-Identifier: GPL-3.0-or-later
# An emulated PC that has KVM, behind lib.sh. Its Debian 13 is that of the nodes, before Ringlet is installed in it, and none
# of their services start. A test fills $home, which becomes its /home, and switches it on.
home=$dir/home
rm -rf "$dir"
mkdir -p "$home"

# Its only service runs each line that comes from the host, and answers with its output and status.
cat >"$home/shell" <<'END'
#!/bin/sh
udevadm settle
exec 0<>/dev/virtio-ports/shell >&0 2>&0
while read -r line; do
	sh -c "$line" </dev/null
	echo "ended with $?"
done
END
chmod +x "$home/shell"

# The memory and the free disk are those that the README asks for. KVM must not poll, for a slow clock makes that long.
switch_pc_on() {
	local options=(root=/dev/vda rw quiet console=ttyS0 norandmaps no_timer_check mitigations=off init_on_alloc=0 nowatchdog
		tsc=reliable kvm.halt_poll_ns=0 systemd.condition_first_boot=no systemd.mask=apparmor.service
		systemd.mount-extra=/dev/vdb:/home:ext4 systemd.run=/home/shell)
	iso/foreign build/root usr/sbin/mke2fs -q -t ext4 -d build/node-base.tar "$dir/root.raw" 2G >/dev/null
	iso/foreign build/root usr/sbin/mke2fs -q -t ext4 -O ^has_journal -m 0 -d "$home" "$dir/home.raw" 15G >/dev/null
	rm -r "$home"
	mkfifo "$dir"/shell.{in,out}
	exec {to_pc}<>"$dir/shell.in" {from_pc}<>"$dir/shell.out"
	slow_clock nested
	"${with_clock[@]}" "$emulator" -nodefaults -display none -accel tcg,thread=multi -smp 1,maxcpus=2 -m 8G \
		-cpu 'max,-erms,-fsrm,-la57,model-id=Emulated processor with AMD-V' -no-reboot \
		-kernel build/root/boot/vmlinuz -initrd build/root/boot/initrd.img -append "${options[*]}" \
		-drive "if=virtio,format=raw,cache=unsafe,file=$dir/root.raw" \
		-drive "if=virtio,format=raw,cache=unsafe,file=$dir/home.raw" -serial "file:$dir/pc.console" \
		-chardev "pipe,id=shell,path=$dir/shell" -device virtio-serial -device virtserialport,chardev=shell,name=shell &
	machine=$!
	pids+=($!)
	until_true 300 "the PC has KVM" in_pc 'test -c /dev/kvm'
}

in_pc() { # COMMAND [SECONDS by its clock]: one line, for root
	local line end
	end=$(deadline $((2 * ${2:-0} + 300)))
	echo "$1" >&"$to_pc"
	while kill -0 "$machine" && in_time "$end"; do
		IFS= read -r -t 5 -u "$from_pc" line || continue
		[[ $line != *'ended with '[0-9]* ]] || return "${line##* }"
		echo "$line"
	done
	fail "the PC does not answer"
}
