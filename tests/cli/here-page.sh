#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The cluster is run from a browser. PICTURES: a folder that gets one of each screen.
set -eu
tests/needs node chromium || exit
hasty=yes path=$PATH
. tests/fake/cluster.sh
fake_systems
fake_here
three_nodes admin '[Backup]' 'to = usb:old' 'except = scratch # stays'
printf '[web]\nadmin = ben\n' >>c.conf
printf '[user ben]\npassword-hash = %s\ntotp = ABCDEFGHABCDEFGHABCDEFGHABCDEFGH\n' "$(openssl passwd -6 secret)" >>c.secrets
succeeds "$ringlet" apply c.conf --ssh-config none
for k in 1 2 3; do echo 'Inst less [1] (2 Debian:13.3/stable [amd64])' >state/packages.node$k; done
play restic ''
cd "$project"
PATH=$path node tests/page/here.mjs chromium "${PICTURES-$tmp}"
