#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A node comes back from a kernel that cannot boot. The arguments name scenarios of kernels.sh.
dir=build/kernels
# shellcheck source=desk.sh
. "$(dirname "$0")/desk.sh"
# shellcheck source=kernels.sh
. tests/vm/kernels.sh
debian=off scenario "$@"
