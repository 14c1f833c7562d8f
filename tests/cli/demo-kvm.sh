#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The demo remembers the result of its test of KVM, but only if a kernel was started. /dev/kvm is a plain file in a /dev of
# this test, QEMU behaves as $kvm says, and each demo ends early because it asks for too much memory.
set -eu
. tests/lib.sh
if [ "${1-}" != inside ]; then
	unshare -r -m true 2>/dev/null || { echo "no name spaces here"; exit 77; }
	tests/needs xorriso || exit
	exec unshare -r -m "$0" inside
fi
tmp=$(mktemp -d)
trap 'umount -l /dev; umount -l "$tmp/dev"; rm -rf "$tmp"' EXIT
show_evidence() { cat "$tmp/said"; }
tests/cli/mini-iso "$tmp/base.iso"
cp profiles/demo.conf "$tmp"
cd "$tmp"

mkdir bin dev
mount -t tmpfs none dev
for device in null zero random urandom; do
	: >dev/$device
	mount --bind /dev/$device dev/$device
done
ln -s /proc/self/fd dev/fd
for stream in 0:stdin 1:stdout 2:stderr; do ln -s "fd/${stream%:*}" "dev/${stream#*:}"; done
: >dev/kvm
mount --rbind dev /dev
cat >bin/qemu-system-x86_64 <<'QEMU'
#!/bin/sh
case $kvm in
busy) echo "ioctl(KVM_CREATE_VM) failed: 16 Device or resource busy" >&2; exit 1 ;;
hangs) exec sleep 100 ;;
works) echo "Kernel panic - not syncing: VFS: Unable to mount root fs" ;;
esac
QEMU
chmod +x bin/qemu-system-x86_64
export PATH="$tmp/bin:$PATH"
demo() {
	local status=0
	kvm=$1 "$ringlet" demo demo.conf --base base.iso --dir run --memory 900000 "${@:2}" >said 2>&1 </dev/null || status=$?
	[ $status = 1 ] || fail "exit status $status, not 1"
	matches '^memory: error: '
}

demo busy
matches '^/dev/kvm: note: cannot be used now, .*: exit status 1: .*Device or resource busy$'
[ ! -e run/accel ] || fail "remembered without a kernel: $(cat run/accel)"
demo works
! grep -q '^/dev/kvm' said || fail "KVM works, but"
grep -q ' kvm$' run/accel || fail "not remembered"

rm run/accel
demo hangs
matches '^/dev/kvm: note: a test kernel did not start up with KVM, so the machines are emulated, which is slow: .*: no answer in 8 s$'
demo works
matches "^/dev/kvm: note: a test kernel hung with KVM since this machine was started, so the machines are emulated, which is slow; to test again, remove $tmp/run/accel$"
rm run/accel
demo works
! grep -q '^/dev/kvm' said || fail "it was not tried again"

# --clock auto slows only emulated machines down. They need no longer token then.
demo works --clock auto
! grep -q 'slower' said || fail "KVM's clocks are to be slower"
! grep -E 'norandmaps|mitigations' run/demo.conf || fail "machines with KVM get the kernel options of emulated ones"
demo works --clock auto --accel tcg
matches '^--clock: note: .* their clocks run slower than yours while they work or this PC is busy'
! grep -q 'token = 10000' said || fail "a slower clock, and a longer token, too"
demo works --accel tcg
says 'token = 10000'

# Only the run folder's copy of the profile is tuned for emulation, as far as its own options leave room.
grep -q '^kernel-options = norandmaps .*mitigations=off' run/demo.conf || fail "emulated machines are not tuned"
grep -q '^kernel-options = .* lsm=landlock,' run/demo.conf || fail "emulated nodes have no Landlock, which an import needs"
"$ringlet" iso demo.conf node1 -o real --base base.iso >said 2>&1 || fail "no medium"
grep -aq ringlet.mode=install real/demo-node1.iso || fail "the medium's kernel options cannot be read"
! grep -aqE 'norandmaps|mitigations' real/demo-node1.iso || fail "a real node is tuned for emulation"
printf '[cluster]\nkernel-options = long=%0150d\n' 0 >>demo.conf
demo works --accel tcg
grep -q '^kernel-options = norandmaps no_timer_check mitigations=off long=0' run/demo.conf || fail "the profile's own options are lost"
