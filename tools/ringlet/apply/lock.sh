#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# lock.sh look|take|renew|end: a node's side of run_lock.c. Standard input has the asker's line, and that of a holder who is dead.
# A lease that has ended keeps its line, so that an earlier holder who wakes up does not go on.
lock=/run/ringlet/run.lock
read -r own && read -r dead && mkdir -p "${lock%/*}" && exec 9>>$lock && flock 9 || exit
holder=$(cat $lock)
if [ "$1" = end ]; then
	[ "$holder" != "$own" ] || touch -d @0 $lock
elif [ "${holder:-$own}" = "$own" ] || [ "$holder" = "$dead" ] || { [ "$1" != renew ] && [ -z "$(find $lock -mmin -3)" ]; }; then
	[ "$1" = look ] || printf '%s\n' "$own" >$lock
else
	printf 'holder=%s\n' "$holder"
fi
