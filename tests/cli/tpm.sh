#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The disk key in a real TPM emulator: ringctl stores it, and tpm2-tools and the node's initramfs read it.
set -eu
PATH=$PATH:/usr/sbin
tests/needs swtpm tpm2_nvread socat cryptsetup || exit
unlock=$PWD/node/before/etc/initramfs-tools/ringlet-unlock
. tests/fake/cluster.sh
fake_systems
three_nodes me '[disks]' 'encrypt = tpm'
plan_of out/c-node1.iso
root=$PWD/plan/root key=$(sed -n 's/^disk-key = //p' c.secrets)

not_applied() { sed -i "$2" "$1"; refused "$3" "$ringlet" apply c.conf --ssh-config none --overwrite; } # FILE SED-SCRIPT WORDS
not_applied c.conf 's/= tpm$/= on/' 'use no or tpm'
not_applied c.conf 's/= on$/= no/' 'encrypt cannot change'
sed -i 's/= no$/= tpm/' c.conf
not_applied c.secrets /^disk-key/d "'ringlet pull' fetches the right key"
"$ringlet" pull c.conf --ssh-config none
grep -qx "disk-key = $key" c.secrets || fail "the key is not back"

"$ringlet" plan c.conf node1 >said
[ "$(grep -c 'encrypt it with LUKS2' said)" = 3 ] || fail "not three arrays are encrypted: $(cat said)"
lacks "$key"
mkdir -p tpm "$root/dev/md"
truncate -s 20M "$root/dev/md/root"
printf %s "$key" | cryptsetup luksFormat -q --pbkdf pbkdf2 --pbkdf-force-iterations 1000 --key-file - "$root/dev/md/root"
uuid=$(sed -n 's/.*ringlet.luks=\([^ ]*\).*/\1/p' "$root/etc/ringlet/grub.cfg")
export TPM2TOOLS_TCTI="device:$root/dev/tpmrm0"

monitor_says() { # WORDS
	"$ringctl" monitor tpm --root "$root" >said 2>&1 || :
	says "$1"
}
# A terminal stands for the kernel's device. The TPM ends without a shutdown, as in a power cut.
with_tpm() { # COMMAND...
	socat "PTY,link=$root/dev/tpmrm0,rawer" \
		'EXEC:swtpm chardev --tpm2 --fd 3 --tpmstate dir=tpm --pid file=tpm/pid --flags startup-clear,fdin=3,fdout=3' 2>tpm/log &
	until [ -s tpm/pid ]; do
		kill -0 $! || fail "$(cat tpm/log)"
		sleep 0.05
	done
	("$@") && status=0 || status=$?
	kill -KILL "$(cat tpm/pid)"
	wait $! || :
	rm tpm/pid
	return "$status"
}
eval "$(sed -n "/^tpm_key/,/^}/{s|/dev/tpm|$root&|; s|/unlock.request|request|; p}" "$unlock")"
has_key() {
	[ "$(tpm_key)" = "$key" ] || fail "the initramfs does not get the key"
	[ "$(tpm2_nvread -s 55 "0x181$(printf %.4s "$uuid")")" = "$key" ] || fail "tpm2_nvread does not get the key"
}

monitor_says 'has no TPM 2.0'
with_tpm tpm2_changeauth -c owner esxi
with_tpm monitor_says 'has the password of an earlier owner'
"$ringctl" status --root "$root" | grep -q 'cannot restart unattended' || fail "the status does not complain"
with_tpm tpm2_clear -c platform
with_tpm monitor_says 'has the disk key now'
if "$ringctl" status --root "$root" | grep 'cannot restart'; then fail "the status still complains"; fi
for _ in 1 2 3 4 5; do with_tpm has_key; done

printf %s "$key" | tr 0-9 1-90 >"$root/etc/ringlet/disk.key"
with_tpm monitor_says 'does not unlock the disks'
with_tpm has_key
