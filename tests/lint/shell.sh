#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Every shell script of the project passes shellcheck. A file that is only sourced has to name its shell by a directive.
command -v shellcheck >/dev/null || { echo "shellcheck is not installed"; exit 77; }
scripts=$({
	git grep -InE '^#!.*/(env )?(ba|da)?sh' | sed -n 's/:1:#!.*//p'
	git grep -Il '^# shellcheck .*shell='
	git grep -l '' -- '*.sh'
} | sort -u)
[ -n "$scripts" ] || { echo "no script found: the search itself is broken"; exit 1; }
# shellcheck disable=SC2086 # one word a file: no file name of the project holds a blank
exec shellcheck -x $scripts
