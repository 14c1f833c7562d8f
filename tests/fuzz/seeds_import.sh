#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# tests/fuzz/seeds_import.sh FOLDER: the beginnings of images, and small archives, as the real tools write them.
set -eu
mkdir -p "$1"
tar --mtime=@0 --owner=0 --group=0 -b 1 -C tests/fuzz/import -cf "$1/tar" erp.mf 104.conf
tar --mtime=@0 --owner=0 --group=0 -b 1 -C tests/fuzz -cf "$1/unpacked" import/erp.vmdk
cd "$1"
for packer in gzip xz zstd bzip2; do
	! command -v $packer >/dev/null || $packer -c <tar >tar.$packer
done
touch -d 2020-01-01 tar
python3 -m zipfile -c zip tar
for format in qcow2 vmdk vdi vpc; do
	! qemu-img create -q -f $format $format 1M 2>/dev/null || truncate -s 512 $format
done
rm -f gpt
truncate -s 1M gpt
printf 'label: gpt\nlabel-id: 00000000-0000-4000-8000-000000000001\nsize=8, type=U, uuid=00000000-0000-4000-8000-000000000002\n' |
	PATH=$PATH:/usr/sbin sfdisk -q gpt
truncate -s 2048 gpt
