#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# 21-released.sh RELEASE [upgraded [updated | brought_back]]: what an earlier release installed lives on. `ringlet apply`
# brings this release to its nodes, and `ringlet update` the packages and the kernel that Debian has exchanged since.
# The guests write all the time. Those of 0.3.0 have backups and a snapshot from before.
# The desk serves what `make iso` has downloaded as Debian's archive.
# The old cluster is installed once, and saved as it runs, in build/released-RELEASE.disks or in $INSTALLED. With RELEASE alone,
# as in `tests/vm/21-released.sh 0.2.0`, that is all.
release=${1-}
case $release in
0.1.0) commit=c84b860 ;;
0.2.0) commit=c62b381 ;;
0.3.0) commit=2b58269 ;;
*) echo "name a release: 0.1.0, 0.2.0 or 0.3.0" >&2; exit 2 ;;
esac
dir=build/released-$release
if [ -z "${APART:-}" ]; then
	[ -e .git ] || { echo "only a clone has the old release"; exit 77; }
	old=$(tests/vm/released $commit) || exit
	export old
fi
INSTALLED=${INSTALLED:-$dir.disks}
# shellcheck source=desk.sh
. "$(dirname "$0")/desk.sh"
# shellcheck source=kernels.sh
. tests/vm/kernels.sh
archive=$dir.archive

said() { grep "name=$1 .* longest=" "$dir/observed" | tail -n 1 | grep -o " $2=[0-9]*" | cut -d = -f 2; } # GUEST KEY

# Notes between which two of the guest's records the command has kept it.
keep() { # GUEST COMMAND...
	local before
	before=$(said "$1" acknowledged)
	on node3 ringctl "${@:2}" || fail "ringctl ${*:2} ended with $?"
	all_write
	echo "$before $(said "$1" acknowledged)" >"$dir/$1.kept"
}
guests_with_a_past() {
	import_guests ''
	all_write
	until_true 300 "all guests run" all_healthy
	keep guest1 guest snapshot guest1 old
	keep guest2 backup now
	on node3 ringctl backup list guest2 --json | jq -er '.backups[-1].at' >"$dir/guest2.at" || fail "guest2 has no backup"
}

# The old ringlet makes the media, and the old ringctl the guests. The machines are today's.
install_old() (
	trap finish EXIT
	trap 'exit 130' INT TERM HUP
	dir=$installed clock=$(cluster_clock)
	cp "$profile" "$dir.conf"
	# 'ringlet vm --lan' serves the backups. The kernel's options only save time.
	[ "$release" != 0.3.0 ] || printf '%s\n' '[backup]' 'to = rest:http://192.168.2.251:8000/' \
		'[cluster]' 'kernel-options = mitigations=off init_on_alloc=0 audit=0 psi=0 nowatchdog' >>"$dir.conf"
	profile=$dir.conf ringlet=${old:?}/ringlet prepare --base "$old/ringlet-base.iso"
	lan
	for node in $nodes; do machine "$node"; done
	for node in $nodes; do
		[ "$release" = 0.1.0 ] || break # only its profile has no kernel-options, so no norandmaps
		event "$node" network 'done' 3600
		until_true 3600 "$node answers" on "$node" 'echo kernel.randomize_va_space=0 | tee /etc/sysctl.d/emulated.conf | sysctl -p -'
	done
	for node in $nodes; do event "$node" cluster 'done' 3600; done
	until_true 3600 "release $release is healthy" all_healthy
	if [ "$release" = 0.3.0 ]; then guests_with_a_past; else import_guests --emulate; fi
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
use_archive() { # nobody needs man's index, which takes long
	all_have "rm -f /var/lib/man-db/auto-update /etc/apt/sources.list.d/*
		echo 'deb [trusted=yes] http://$desk_address:8080 ./' >/etc/apt/sources.list"
}

is_well() {
	echo "seen: $what: it took $(elapsed) s"
	until_true 60 "all guests answer" all_answer
	# The guests of 0.1.0 cannot migrate.
	if [ "$release" = 0.1.0 ]; then slack=$switchover judge; else ran_on guest1 guest2 guest3; fi
	until_true 300 "all are healthy" all_healthy
	no_split
}

# Afterwards the nodes have what a new one has: the files of the profile, those of our package, and all packages of the image.
upgraded() {
	use_archive
	[ "$release" != 0.1.0 ] || # as a new demo has
		sed -i '/^kernel-options/d; s/^name .*/&\nkernel-options = norandmaps no_timer_check/' "$desk/demo.conf"
	# To build an initramfs and try it takes long. All nodes of 0.1.0 do that, and one of 0.3.0.
	for node in $nodes; do
		case $release:$node in 0.1.0:* | 0.3.0:node1) continue ;; esac
		on "$node" 'echo update_initramfs=no >>/etc/initramfs-tools/update-initramfs.conf'
	done
	mark "release $release gets this one"
	apply
	forget_logins
	is_well
	apply | grep 'as the profile says' || fail "there is still something to apply"
	all_have 'dpkg -s ringlet-node >/dev/null && man ringctl >/dev/null && ! dpkg --verify ringlet-node | grep .' ||
		fail "the package's files are not those of a new node"
	all_have "dpkg-query -W -f '\${db:Status-Status}\n' $(sed 's/#.*//' node/packages | xargs) | sort -u" | sort -u | xargs |
		grep -x installed || fail "a node lacks packages of a new one"
	[ "$release" = 0.2.0 ] || on node1 'lsinitramfs /boot/initrd.img | grep bin/cryptsetup' ||
		fail "node1 does not start with the new initramfs"
}

is_as_kept() { # GUEST
	local before after found
	read -r before after <"$installed/$1.kept"
	until_true 900 "$1 has started again" starts_again "$1"
	all_write
	found=$(said "$1" found)
	echo "seen: $1 was kept between its records $before and $after, and found $found"
	((0 < before && before <= found && found <= after && $(said "$1" missing) == 0)) || fail "$1 is not as it was kept"
}
brought_back() {
	mark "the snapshot and a backup of $release come back"
	on node3 ringctl guest rollback guest1 old --yes || fail "the rollback ended with $?"
	is_as_kept guest1
	on node3 ringctl backup now guest2 || fail "the old repository takes no new backup"
	on node3 "ringctl restore guest2 --replace --at '$(cat "$installed/guest2.at")'" || fail "the restore ended with $?"
	is_as_kept guest2
	until_true 300 "all are healthy" all_healthy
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
[ $# -gt 1 ] || exit 0
serve_archive
scenario "${@:2}"
