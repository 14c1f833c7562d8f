#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The page of the nodes, in a browser: pretended clusters, of which the real ringctl speaks.
set -eu
RINGCTL=$(realpath "${RINGCTL:-${BIN:-build/san}/ringctl}")
export RINGCTL
command -v node >/dev/null || { echo "nodejs is not installed"; exit 77; }
chromium=$(command -v chromium || command -v google-chrome) || { echo "chromium is not installed"; exit 77; }
exec node tests/page/try.mjs "$chromium" "$@"
