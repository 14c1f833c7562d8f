#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The nodes' mount.nfs begins with version 4.1. It only pretends to mount, in a network of its own.
set -eu
. tests/lib.sh
[ "$(id -u)" = 0 ] || skip "needs root"
for need in build/root/ready build/node-base.tar; do [ -e $need ] || skip "needs $need"; done
tmp=$(mktemp -d)
said=$tmp/said
trap 'rm -r "$tmp"' EXIT # nothing is mounted below it here
mkdir -p "$tmp"/{root,more}
tar -C "$tmp/more" --occurrence -xf build/node-base.tar ./etc/{protocols,netconfig}
# shellcheck disable=SC2016 # the inner shell expands it
unshare --mount --net --propagation private sh -ec '
	ip link set lo up
	mount -t overlay overlay -o "lowerdir=node/tree:build/root:$0/more" "$0/root"
	chroot "$0/root" /usr/sbin/mount.nfs 127.0.0.1:/backup /usr -fnv -o nolock,retry=0,proto=tcp' "$tmp" >"$said" 2>&1 || :
matches "trying text-based options '.*vers=4(\.|,minorversion=)1"
lacks vers=4.2
