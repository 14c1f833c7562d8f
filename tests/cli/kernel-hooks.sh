#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# A kernel's hooks on a node: as long as its initramfs is not there, /boot/vmlinuz leads to the kernel before. The hooks run
# in a folder, with depmod and linux-update-symlinks that only say that they were called.
set -eu
. tests/lib.sh
hooks=$(realpath "$(dirname "$0")/../../node/before/etc/kernel/postinst.d")
make_tmp
cd "$tmp"
mkdir -p bin boot var/lib usr/share/ringlet lib/modules/2
: >usr/share/ringlet/modules
echo "echo \"\$*\" >>$tmp/indexed" >bin/depmod
echo "echo \"\$*\" >>$tmp/said" >bin/linux-update-symlinks
chmod +x bin/*
PATH=$tmp/bin:$PATH
hook() { sed "s#\([ \"=>]\)/\(boot\|var\|lib\|usr/share\)#\1$tmp/\2#g" "$hooks/$1" >hook && sh hook "$2" "/boot/vmlinuz-$2"; }
leads() { [ "$(readlink boot/vmlinuz) $(readlink boot/initrd.img)" = "vmlinuz-$1 initrd.img-$1" ] || fail "$(ls -l boot)"; }

# As linux-update-symlinks leaves it when kernel 2 comes to kernel 1.
touch boot/vmlinuz-1 boot/initrd.img-1 boot/vmlinuz-2
for name in vmlinuz initrd.img; do
	ln -s $name-1 boot/$name.old
	ln -s $name-2 boot/$name
done
hook 00ringlet 2
leads 1
touch boot/initrd.img-2
: >said
hook zz-ringlet 1
[ ! -s said ] || fail "another kernel's hook changed the links: $(cat said)"
hook zz-ringlet 2
[ "$(cat said)" = "install 2 /boot/vmlinuz-2" ] || fail "said: $(cat said)"
hook zz-ringlet 2
[ "$(wc -l <said)" = 1 ] || fail "the links are changed each time"

# A kernel that is renewed has its initramfs: nothing changes. So has the first one of all no other to lead to.
for name in vmlinuz initrd.img; do ln -sfn $name-2 boot/$name; done
hook 00ringlet 2
leads 2
rm boot/*.old boot/initrd.img-2
hook 00ringlet 2
leads 2

# depmod unpacks all modules. It runs twice only where it has to forget the copies of an earlier time.
: >indexed
hook 00ringlet 2
[ "$(xargs <indexed)" = 2 ] || fail "a new kernel's modules were indexed: $(xargs <indexed)"
mkdir lib/modules/2/updates
touch lib/modules/2/updates/old.ko
hook 00ringlet 2
[ ! -e lib/modules/2/updates/old.ko ] || fail "an old copy of a module stays"
[ "$(xargs <indexed)" = '2 2 2' ] || fail "a renewed kernel's modules were not indexed before and after"
