#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Two nodes install themselves on empty disks, one by BIOS and one by UEFI with Secure Boot, and get a guest each. Then ringlet
# rehearse plays what it can, with a crash of node1. The observer of those two guests is the second opinion.
dir=build/two
# shellcheck source=two.sh
. "$(dirname "$0")/two.sh"

hardware_of[node2]='--firmware secure'
install_with_device
on node2 "grep -F '[integrity]' /sys/kernel/security/lockdown" || fail "the kernel of node2 is not locked down"
until_true 300 "both are healthy" all_healthy

mark "a rehearsal, in which node1 crashes"
"$ringlet" rehearse "$dir"/*.conf --ssh-config "$dir/ssh_config" --crash --only node1 -o "$dir/report" <<<node1 ||
	fail "ringlet rehearse ended with $?"
sed -n '$s/^/seen: /p' "$dir/report.txt"
jq -e '[.steps[] | select(.outcome != "passed").step] == ["alarm", "restore", "migrate", "crash"]' "$dir/report.json" ||
	fail "other steps were left out"
forget_logins
until_true 300 "all guests answer" all_answer
starts_again guest1 || fail "guest1 has not crashed with its node"
judge guest1 "$failover"
on node1 "virsh dumpxml guest1 | grep \"<domain type='kvm'\"" || fail "guest1 is not at home, with KVM"
no_split
clean_up
