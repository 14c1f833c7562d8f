#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What release 0.1.0 installed lives on: `ringlet apply` brings this release to its nodes, and `ringlet update` the packages
# and the kernel that Debian has exchanged since; or the scenarios that are named as arguments. The guests write all the time.
# The desk serves what `make iso` has downloaded as Debian's archive. The old cluster is installed once, and saved as it runs.
dir=build/released
if [ -z "${APART:-}" ]; then
	[ -e .git ] || { echo "only a clone has the old release"; exit 77; }
	old=$(tests/vm/released c84b860) || exit
	export old
fi
INSTALLED=${INSTALLED:-$dir.disks}
# shellcheck source=desk.sh
. "$(dirname "$0")/desk.sh"
archive=$dir.archive

# The old ringlet makes the media, and the old ringctl the guests. Its demo knows no slower clock, so the machines are ours.
install_old() (
	trap finish EXIT
	dir=$installed clock=$cluster_clock
	ringlet=${old:?}/ringlet prepare --base "$old/ringlet-base.iso"
	lan
	for node in $nodes; do machine "$node"; done
	for node in $nodes; do # its profile has no kernel-options, so no norandmaps
		event "$node" network 'done' 3600
		until_true 3600 "$node answers" on "$node" 'echo kernel.randomize_va_space=0 | tee /etc/sysctl.d/emulated.conf | sysctl -p -'
	done
	for node in $nodes; do event "$node" cluster 'done' 3600; done
	until_true 3600 "release 0.1.0 is healthy" all_healthy
	import_guests --emulate
	jq -n '{guests: [{address: "192.168.2.15\(1, 2, 3)"}]}' >"$dir/result.json"
	save_all
)

serve_archive() {
	mkdir -p "$archive"
	ln -sfn "${CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/ringlet}/debs-node" "$archive/debs"
	(cd "$archive" && dpkg-scanpackages -m debs >Packages 2>/dev/null)
	python3 -m http.server --bind $desk_address --directory "$archive" 8080 >"$archive/log" 2>&1 &
	pids+=($!)
}
use_archive() { all_have "echo 'deb [trusted=yes] http://$desk_address:8080 ./' >/etc/apt/sources.list"; }

is_well() {
	echo "seen: $what: it took $(elapsed) s"
	until_true 60 "all guests answer" all_answer
	slack=$switchover judge
	all_healthy >/dev/null || fail "the cluster is not healthy"
	no_split
}

# Afterwards the nodes have what a new one has: the files of the profile, those of our package, and all packages of the image.
upgraded() {
	use_archive
	sed -i '/^kernel-options/d; s/^name .*/&\nkernel-options = norandmaps no_timer_check/' "$desk/demo.conf" # as a new demo has
	mark "release 0.1.0 gets this one"
	apply
	is_well
	apply | grep 'as the profile says' || fail "there is still something to apply"
	all_have 'dpkg -s ringlet-node >/dev/null && man ringctl >/dev/null && ! dpkg --verify ringlet-node | grep .' ||
		fail "the package's files are not those of a new node"
	all_have "dpkg-query -W -f '\${db:Status-Status}\n' $(sed 's/#.*//' node/packages | xargs) | sort -u" | sort -u | xargs |
		grep -x installed || fail "a node lacks packages of a new one"
}

kernels() { all_have uname -r | sort -u | xargs; }
updated() {
	local before
	use_archive
	before=$(kernels)
	mark "Debian's updates"
	"$ringlet" update "$desk/demo.conf" || fail "ringlet update ended with $?"
	is_well
	[ "$(kernels)" = "$(ls build/root/usr/lib/modules)" ] || fail "the nodes run $(kernels), not the newest kernel"
	echo "seen: kernel $before became $(kernels)"
}

[ -e "$installed/saved.json" ] || install_old
serve_archive
[ $# -gt 0 ] || set -- upgraded updated
scenario "$@"
