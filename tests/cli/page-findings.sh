#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# What the page decides from the findings of the real ringctl, without a browser.
set -eu
RINGCTL=$(realpath "${RINGCTL:-${BIN:-build/san}/ringctl}")
export RINGCTL
tests/needs node || exit
node tests/page/cures.mjs
exec node tests/page/findings.mjs
