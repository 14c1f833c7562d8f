#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Two working copies that build at once share the build root: one makes it, the other waits and takes it.
set -eu
. tests/lib.sh
make_tmp
tests/needs flock || exit

root=$tmp/cache/sdk-$(sha256sum iso/packages | cut -c 1-12)
# The build root is not ready before both have asked for its lock.
mkdir "$tmp/bin"
printf '#!/bin/sh\n: >asks\nexec %s "$@"\n' "$(command -v flock)" >"$tmp/bin/flock"
chmod +x "$tmp/bin/flock"
PATH=$tmp/bin:$PATH
for copy in one two; do
	mkdir "$tmp/$copy"
	tar -c --exclude=iso/out Makefile VERSION PUBLISHER mk iso node | tar -x -C "$tmp/$copy"
	: >"$tmp/$copy/iso/deps"
	cat >"$tmp/$copy/iso/build-root" <<-END
		#!/bin/sh
		echo $copy >>$tmp/made
		ls /proc/self/fd >$tmp/descriptors
		flock -n $root.lock touch $tmp/unlocked
		timeout 300 sh -c 'until [ -e $tmp/one/asks ] && [ -e $tmp/two/asks ]; do sleep 0.1; done'
		install -D -t "\$2" $tmp/made
	END
done
# The root is the user's own here, not root's.
# The makes are nested as in "make -j2 machines".
# shellcheck disable=SC2016 # for make
printf 'all:\n\t$(MAKE) -j2 -f Makefile %s\n' "$root/ready" >"$tmp/outer.mk"
build() { env -u MAKEFLAGS -u MFLAGS make -s -j2 -C "$tmp/$1" -f ../outer.mk SUDO= CACHE="$tmp/cache" >"$tmp/$1.said" 2>&1; }
build one &
build two || fail "the second copy: $(cat "$tmp/two.said")"
wait $! || fail "the first copy: $(cat "$tmp/one.said")"
[ "$(wc -l <"$tmp/made")" -eq 1 ] || fail "made more than once: by $(tr '\n' ' ' <"$tmp/made")"
[ ! -e "$tmp/unlocked" ] || fail "made without the lock"
# ls itself has number 3.
[ "$(grep -x '[3-9]' "$tmp/descriptors")" = 3 ] || fail "mmdebstrap would inherit descriptors: $(xargs <"$tmp/descriptors")"
for file in made ready; do
	[ -e "$root/$file" ] || fail "it lacks $file: $(ls "$root")"
done

# Newer files of a working copy do not take it away from the others: the list is the same.
touch "$tmp/one/iso/packages"
build one || fail "once more: $(cat "$tmp/one.said")"
[ "$(wc -l <"$tmp/made")" -eq 1 ] || fail "made anew for the same list"
