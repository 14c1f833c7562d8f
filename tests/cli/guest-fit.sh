#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The warning about a new guest counts QEMU's overhead for each guest of the volume: nine of 640 MiB do not fit into 6 GiB.
set -eu
tests/needs qemu-img || exit
. tests/fake/cluster.sh
fake_node
on_ssh 'case $* in *domcapabilities*) exec virsh ;; *meminfo*) exec printf "1\nMemTotal: 8388608 kB\n" ;; esac; exit 255'
create() { succeeds "$ringctl" guest create "$1" --memory 640M --disk 1M --emulate --root "$PWD/root"; }
for k in $(seq 8); do create "web$k"; done
! grep 'may not fit' said || fail "eight fit"
create web9
says 'may not fit into the memory of node3 (guests would have 6.2 GiB of 6.0 GiB)'
