#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Text that the page types into a guest arrives as that text, in each keyboard layout.
set -eu
command -v node >/dev/null || { echo "nodejs is not installed"; exit 77; }
[ -d /usr/share/qemu/keymaps ] || { echo "qemu-system-data is not installed"; exit 77; }
exec node tests/page/keyboard.mjs /usr/share/qemu/keymaps
