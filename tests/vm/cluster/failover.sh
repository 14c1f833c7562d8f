#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What can happen to a cluster of three while its guests write, judged from outside. Arguments: functions of failures.sh.
dir=build/fo
# shellcheck source=../lib/lib.sh
. "$(dirname "$0")/../lib/lib.sh"
# shellcheck source=../lib/scenario.sh
. "$(dirname "$0")/../lib/scenario.sh"
# shellcheck source=../lib/failures.sh
. "$(dirname "$0")/../lib/failures.sh"

[[ $* =~ ^(killed|moved|drained) ]] || debian=off
scenario "$@"
