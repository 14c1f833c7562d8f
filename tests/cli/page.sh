#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The page of the nodes, in a browser: pretended clusters, of which the real ringctl speaks.
set -eu
RINGCTL=$(realpath "${RINGCTL:-${BIN:-build/san}/ringctl}")
export RINGCTL
tests/needs node || exit
chromium=$(command -v chromium || command -v google-chrome) || { echo "chromium is not installed"; exit 77; }
exec node tests/page/try.mjs "$chromium" "$@"
