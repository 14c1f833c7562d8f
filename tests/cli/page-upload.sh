#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The page and ringctl agree on an upload: it resumes after a break, and never joins two files that differ in one byte.
set -eu
tests/needs node || exit
. tests/fake/cluster.sh
fake_node
cp -r "$project/node/page" page
line page/package.json '{"type": "module"}'
node "$project/tests/page/transfer.mjs" "$ringctl"
