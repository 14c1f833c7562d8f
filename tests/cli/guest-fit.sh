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
lacks 'too little memory'
create web9
says 'too little memory if node1 fails: r1 starts on node3; web9 stays off, for lack of 214 MiB'
