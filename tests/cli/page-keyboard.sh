#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Text that the page types into a guest arrives as that text, in each keyboard layout.
set -eu
tests/needs node || exit
for file in /usr/bin/python3 /usr/share/X11/xkb/symbols /usr/share/X11/locale/compose.dir /usr/lib/*/libxkbcommon.so.0; do
	[ -e "$file" ] || { echo "$file is not installed"; exit 77; }
done
exec node tests/page/keyboard.mjs
