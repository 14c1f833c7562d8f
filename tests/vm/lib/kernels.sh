# shellcheck shell=bash disable=SC2154,SC2016 # the variables are those of desk.sh, or the nodes' own
# SPDX-License-Identifier: GPL-3.0-or-later
# Scenarios with new kernels, for tests that have read desk.sh.

# The nodes' only archive has one package, which apt installs unasked because it is essential.
offer() { # NAME LINE-OF-ITS-POSTINST...
	local folder=$dir/$1
	mkdir -p "$folder/tree/DEBIAN"
	printf '%s\n' "Package: $1" 'Version: 1' 'Architecture: all' 'Essential: yes' 'Maintainer: nobody <root@localhost>' \
		'Description: an update' >"$folder/tree/DEBIAN/control"
	printf '%s\n' '#!/bin/sh -e' "${@:2}" >"$folder/tree/DEBIAN/postinst"
	chmod 755 "$folder/tree/DEBIAN" "$folder/tree/DEBIAN/postinst"
	dpkg-deb --root-owner-group -b "$folder/tree" "$folder/$1.deb" >/dev/null
	(cd "$folder" && dpkg-scanpackages . >Packages 2>/dev/null)
	python3 -m http.server --bind "$desk_address" --directory "$folder" 8081 >"$folder/log" 2>&1 &
	pids+=($!)
	all_have "rm -f /etc/apt/sources.list.d/*; echo 'deb [trusted=yes] http://$desk_address:8081 ./' >/etc/apt/sources.list"
}

# node1 comes back by itself, the update goes no further, and no guest notices.
bad_kernel() {
	local before status=0 node
	# With an initramfs of zeros, this copy of the running kernel finds no root and panics.
	offer bad-kernel 'cp /boot/vmlinuz /boot/vmlinuz-99-amd64' 'head -c 4096 /dev/zero >/boot/initrd.img-99-amd64'
	before=$(on node1 uname -r)
	mark "an update brings a kernel that cannot boot"
	"$ringlet" update "$desk/demo.conf" 2>&1 | tee "$dir/update" || status=$?
	echo "seen: the update stopped after $(elapsed) s"
	[ $status = 3 ] || fail "ringlet update ended with $status"
	grep -q '^node1: error: the kernel 99-amd64 did not come up' "$dir/update" || fail "it does not say what has happened"
	grep -aq 'Kernel panic - not syncing: VFS' "$dir/node1.console" || fail "the new kernel never ran"
	forget_logins node1
	[ "$(on node1 uname -r)" = "$before" ] || fail "node1 does not run $before"
	status_matches node1 'the kernel 99-amd64 did not come up' || fail "the status does not say it"
	fails_on node1 ringctl status >/dev/null || fail "node1 calls itself healthy"
	for node in node2 node3; do on $node test ! -e /boot/vmlinuz-99-amd64 || fail "$node got the kernel, too"; done
	on node1 ringctl kernel skip || fail "ringctl kernel skip ended with $?"
	until_true 300 "all are healthy" all_healthy
	ran_on guest1 guest2 guest3
	if has_debian && starts_again debian; then fail "debian was started anew"; fi
}

# After that, a new initramfs that works passes its trial.
good_initramfs() {
	mark "node1 restarts with a new initramfs"
	on node1 'cd /boot && rm ./*-99-amd64 && cp initrd.img new && mv new "initrd.img-$(uname -r)" && ringctl drain --reboot' ||
		fail "ringctl drain --reboot ended with $?"
	until_true 900 "the new initramfs is the default" on node1 \
		'grep -q ringlet.trial /proc/cmdline && [ /boot/initrd.img -ef "/boot/initrd.img-$(uname -r)" ]'
	until_true 60 "a slow task is no panic any more" on node1 grep -qx 0 /proc/sys/kernel/hung_task_panic
	until_true 300 "all are healthy" all_healthy
}
