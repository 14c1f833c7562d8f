#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# apt.sh WORD...: apt-get on a node, without a question; what an administrator has edited stays. apt writes to this shell: it
# would break off if its output led to a connection that is gone.
said=$(DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=600 -o Dpkg::Options::=--force-confdef \
	-o Dpkg::Options::=--force-confold -o 'Dpkg::Options::=--path-include=/usr/share/man/man*' "$@" </dev/null 2>&1) && exit
echo "$said" | tail -n 20 | sed '/^[[:space:]]*$/d; s/^/    /'
echo "$said" | sed -n '/^E: \| Depends: \|^dpkg: error/{s/^E: //;s/^ *//;p;q}' >&2
exit 1
