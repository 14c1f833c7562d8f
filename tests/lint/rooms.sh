#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Each folder includes only what rooms.table allows it.
git ls-files --error-unmatch Makefile >/dev/null 2>&1 || { echo "only a clone has the list of files"; exit 77; }
table=tests/lint/rooms.table
# shellcheck disable=SC2016 # a program of awk's
git ls-files 'lib/*.[ch]' 'tools/*.[ch]' 'installer/*.[ch]' | while read -r f; do [ -f "$f" ] && echo "$f"; done |
	xargs awk -v table="$table" '
	BEGIN {
		FS = "|"
		while ((getline <table) > 0)
			if ($2 ~ /^ `[a-z\/]+` $/) {
				gsub(/[ `]/, "", $2)
				gsub(/`/, "", $4)
				may[$2] = " " $2 " lib/base " $4 " "
				rooms++
			}
		if (!rooms) {
			print table ": no table of folders"
			exit bad = 1
		}
		FS = "\""
	}
	FNR == 1 {
		room = FILENAME
		sub(/\/[^\/]*$/, "", room)
		if (!(room in may)) {
			print FILENAME ": " table " has no row for this folder"
			may[room] = " " room " "
			bad = 1
		}
	}
	/^#include "/ && $2 ~ /\// {
		used = ($2 ~ /^(ringctl|ringlet|lab)\// ? "tools/" : "lib/") $2
		sub(/\/[^\/]*$/, "", used)
		if (!index(may[room], " " used " ") && !(used ~ /^lib\/plan\// && index(may[room], " lib/plan "))) {
			print FILENAME ":" FNR ": " room " may not include " used " (" table ")"
			bad = 1
		}
	}
	END { exit bad }'
