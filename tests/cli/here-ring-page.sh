#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Two nodes get their fencing and a third node in a browser. PICTURES: a folder that gets two of each step.
set -eu
tests/needs node chromium cibadmin crm_attribute || exit
hasty=yes path=$PATH
. tests/fake/cluster.sh
# shellcheck source=tests/fake/two-nodes.sh
. "$fake/two-nodes.sh"
two_nodes '[cables]' 'count = 1'
rm node1/var/cache/ringlet/base.iso
cat >>on-ssh <<'END'
case $line in systemd-run*'ringctl apply') while [ -e "$FAKE/state/hold" ]; do sleep 0.2; done ;; esac
END
export -f installed plan_of pretend
cd "$project"
ringlet=$ringlet PATH=$path node tests/page/here-ring.mjs chromium "${PICTURES-}"
