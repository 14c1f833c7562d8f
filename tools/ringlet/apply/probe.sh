#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# What ringlet asks a node of any release. It decides nothing, and writes only to its cache and to apt's lists.
#   probe.sh health                    room, dpkg and apt, then `ringctl status --json`
#   probe.sh installed                 the node's package: lines of key and value
#   probe.sh release VERSION <PACKAGE  the same, and how it compares with this one, which may be empty
#   probe.sh along WORD... <APT.CONF   what `apt-get WORD...` would install
#   probe.sh updates WORD...           the same with new lists: +NAME comes, -NAME goes, =NAME is held; * if an update was cut off
set -u
cache=/var/cache/ringlet
deb=$cache/ringlet-node.deb

apt_has_failed() {
	echo "$said" | sed -n '/^E: \| Depends: /{s/^E: //;s/^ *//;p;q}' >&2
	exit 1
}

# Takes ringctl out of the package, and compares the files of which the initramfs is made.
unpack() {
	dpkg-deb -x "$work/deb" "$work/tree" && mv "$work/tree/usr/sbin/ringctl" $cache/ && mv "$work/deb" $deb || exit
	find "$work/tree" -path '*/initramfs-tools/*' -type f -printf '%P\n' | while read -r file; do
		cmp -s "$work/tree/$file" "$file" || echo "initramfs $file"
	done
	echo "carried yes"
}

installed() {
	read -r state has sum <<-END
		$(dpkg-query -W -f='${db:Status-Status} ${Version} ${Ringlet-Checksum}' ringlet-node 2>/dev/null)
	END
	printf '%s\n' "state $state" "version $has"
}

release() {
	cd / && mkdir -p $cache && work=$(mktemp -d $cache/work.XXXXXX) || exit
	trap 'rm -r "$work"' EXIT
	cat >"$work/deb" || exit
	[ ! -e /var/lib/ringlet/updating ] || echo "begun yes"
	installed
	[ -s "$work/deb" ] || return 0
	! dpkg --compare-versions "$has" gt "$1" || echo "newer yes"
	[ "$state $has $sum" = "installed $1 $(dpkg-deb -f "$work/deb" Ringlet-Checksum)" ] || unpack
}

# apt may have no list of packages yet, or an old one, whose files are gone from the archive.
along() {
	(umask 077 && cat >$cache/apt.conf) || exit
	if ! simulate "$@" || echo "$said" | grep '^Inst ' | grep -qv '^Inst ringlet-node '; then
		free_lists
		apt-get -q -c $cache/apt.conf update >/dev/null 2>&1
		simulate "$@" || apt_has_failed
	fi
	echo "also $also"
	echo "$said" | sed -n '/^Inst ringlet-node /d; s/^Inst \([^ ]*\) \[.*/with \1\nrenews yes/p; t; s/^Inst \([^ ]*\) .*/with \1/p'
}
# A node's apt ignores recommendations. It gets those that are new, so a package that was removed stays away.
extras() {
	had=$(dpkg-query -W -f='${Recommends}' ringlet-node 2>/dev/null | tr -s ', ' '\n')
	dpkg-deb -f $deb Recommends | tr -s ', ' '\n' | grep -vxF "$had"
}
simulate() {
	also=$(extras | xargs)
	# shellcheck disable=SC2086 # several packages
	said=$(apt-get -s "$@" $also 2>&1)
}

# The daily look for updates holds the lock of apt's lists, for which apt does not wait.
free_lists() { systemctl stop ringlet-updates.service 2>/dev/null; }

updates() {
	free_lists
	said=$(apt-get -q -o APT::Update::Error-Mode=any update 2>&1 && LC_ALL=C apt-get -s "$@" 2>&1) || apt_has_failed
	echo "$said" | sed -n 's/^Inst \([^ ]*\).*/+\1/p; s/^Remv \([^ ]*\).*/-\1/p'
	echo "$said" | sed -n '/have been kept back:$/,/^[^ ]/s/^ //p' | xargs -r printf '=%s\n'
	[ ! -e /var/lib/ringlet/updating ] || echo '*'
}

# ringctl ends with 1 if the node is not healthy.
health() {
	df --output=avail -m / | tail -n 1
	dpkg --audit | wc -l
	systemctl is-active ringlet-update | grep -cx active
	ringctl status --json
}

"$@"
