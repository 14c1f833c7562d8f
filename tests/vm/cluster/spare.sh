#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The saved cluster of three adopts a spare. Arguments: functions of lib/spare.sh, first "adopted". cluster/released.sh plays
# them on a cluster of the last release.
dir=build/spare
# shellcheck source=../lib/desk.sh
. "$(dirname "$0")/../lib/desk.sh"
# shellcheck source=../lib/spare.sh
. tests/vm/lib/spare.sh
debian=off

scenario "$@"
