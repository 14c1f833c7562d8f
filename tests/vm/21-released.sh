#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What release 0.1.0 installed lives on: `ringlet apply` brings this release to its nodes, and `ringlet update` the packages
# and the kernel that Debian has exchanged since. The guests write all the time. The archive is what `make iso` has
# downloaded; the nodes reach it on 127.0.0.1 by the address of their gateway.
dir=build/released
if [ -z "${APART:-}" ]; then
	[ -d .git ] || { echo "only a clone has the old release"; exit 77; }
	old=$(tests/vm/released c84b860) || exit
	export old
	unshare -rmnpf --mount-proc true 2>/dev/null || { echo "no name spaces for users here"; exit 77; }
	APART=1 exec unshare -rmnpf --mount-proc --kill-child "$0" "$@"
fi
PATH=$PATH:/usr/sbin:/sbin
ip link set lo up
INSTALLED=${INSTALLED:-$dir.disks}
# shellcheck source=lib.sh
. "$(dirname "$0")/lib.sh"
# shellcheck source=scenario.sh
. "$(dirname "$0")/scenario.sh"
# shellcheck source=failures.sh
. "$(dirname "$0")/failures.sh"
lan_options=(--open)
desk=$dir/desk archive=$dir/archive
bring() { "$ringlet" "$1" "$desk/demo.conf" --ssh-config "$dir/ssh_config"; } # apply|update
kernels() { for node in $nodes; do on "$node" uname -r; done; }

if [ ! -e "$installed/node1-disk4.raw" ]; then
	sed '/^name /a kernel-options = norandmaps no_timer_check' "$profile" >"$dir.conf"
	"${old:?}/ringlet" demo "$dir.conf" --exit --keep --timeout 1800 --dir "$installed" --base "$old/ringlet-base.iso" \
		--guest build/guest.raw >"$installed.demo" 2>&1 ||
		fail "release 0.1.0 was not installed: $(tail -n 40 "$installed.demo")"
	say "release 0.1.0 is installed"
fi
begin
mkdir "$desk" "$archive"
cp "$dir/demo.conf" "$dir/demo.secrets" "$desk/"
ln -s "${CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/ringlet}/debs-node" "$archive/debs"
(cd "$archive" && dpkg-scanpackages -m debs >Packages 2>/dev/null)
python3 -m http.server --bind 127.0.0.1 --directory "$archive" 8080 >"$dir/archive.log" 2>&1 &
pids+=($!)
for node in $nodes; do
	on "$node" "echo 'deb [trusted=yes] http://192.168.2.2:8080 ./' >/etc/apt/sources.list"
done

mark "release 0.1.0 gets this one"
bring apply || fail "ringlet apply ended with $?"
slack=$switchover judge
all_healthy || fail "the cluster is not healthy"
all_answer || fail "not every guest answers"
for node in $nodes; do
	on "$node" 'dpkg-query -W cockpit-ws && man ringctl' >/dev/null || fail "$node has no page, or no manual pages"
done
bring apply | tee "$dir/again"
grep -q 'as the profile says' "$dir/again" || fail "there is still something to apply"

mark "Debian's updates"
kernels >"$dir/before"
bring update || fail "ringlet update ended with $?"
slack=$switchover judge
all_healthy || fail "the cluster is not healthy"
kernels | sort -u | tee "$dir/after"
[ "$(wc -l <"$dir/after")" = 1 ] || fail "the nodes have several kernels"
no_split
echo "seen: kernel $(sort -u "$dir/before") became $(cat "$dir/after")"
forget_logins
rm -rf "$dir"
