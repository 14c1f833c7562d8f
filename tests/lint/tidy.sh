#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# clang-tidy finds nothing in the programs that .clang-tidy has it look for. `tests/lint/tidy.sh FILE...` judges some files only.
# Its analyzer takes seconds for each file. So it skips those that, with their headers, are as in the commit $passed.
# shellcheck disable=SC2046,SC2086,SC2089,SC2090 # no path or flag has a space, and the quotes are for C
set -eu
passed=62e33893
command -v clang-tidy >/dev/null || { echo "clang-tidy is not installed"; exit 77; }
export flags='-std=gnu11 -D_GNU_SOURCE -D_FILE_OFFSET_BITS=64 -DRINGLET_VERSION="0" -DRINGLET_BUILD="0" -DRINGLET_CONTACT="" -I. -Ilib -Itools -isystem /usr/include/libxml2'

if [ $# = 0 ]; then
	set -- $(git ls-files 'lib/*.c' 'tools/ring*.c' 'installer/*.c' 'tools/lab/debian/*.c' '*slow_clock.c' '*fill-model.c')
	all=$#
	[ $all -gt 0 ] || { echo "no source file found"; exit 1; }
	if git diff --quiet $passed -- .clang-tidy 2>/dev/null; then
		set -- $(for file; do
			inputs=$(cc $flags -MM -MT "$file" "$file") && git diff --quiet $passed -- $(echo "$inputs" | tr -d '\\:') || echo "$file"
		done)
	fi
	echo "seen: $# of $all files differ from $passed"
fi
# It tells what it counts and leaves out on standard error.
# shellcheck disable=SC2016 # the inner shell expands them
echo "$@" | xargs -r -P "$(nproc)" -n 8 sh -c 'clang-tidy --quiet "$@" -- $flags 2>/dev/null' sh
