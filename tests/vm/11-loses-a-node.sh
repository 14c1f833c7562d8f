#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The cluster of make test, one node for each of two processors: they install themselves on empty disks, one by BIOS and one
# by UEFI with Secure Boot. Their guests write, with KVM. Then node1 is killed, and its guest finds every write on node2.
dir=build/two
# shellcheck source=two.sh
. "$(dirname "$0")/two.sh"

hardware_of[node2]='--firmware secure'
install_with_device
on node2 "grep -F '[integrity]' /sys/kernel/security/lockdown" || fail "the kernel of node2 is not locked down"
until_true 300 "guest1 has written" grep -qE ' name=guest1 .* acknowledged=[0-9]{2}' "$dir/observed"

mark "node1 is killed"
cut_power node1
node2_takes_over
on node2 "virsh dumpxml guest1 | grep \"<domain type='kvm'\"" || fail "guest1 does not run with KVM"
nodes=node2 no_split
clean_up
