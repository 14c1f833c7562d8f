#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What can happen to a cluster of three while its guests write, judged from outside. Arguments: functions of failures.sh.
dir=build/fo
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=scenario.sh
. "$(dirname "$0")/scenario.sh"
# shellcheck source=failures.sh
. "$(dirname "$0")/failures.sh"

[[ $* =~ ^(killed|moved|drained|all_at_once) ]] || debian=off
scenario "$@"
