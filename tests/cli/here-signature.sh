#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A node that knows the publisher's key runs and installs nothing of a base ISO that the publisher has not signed.
# shellcheck disable=SC2015 # whichever part is false, the test fails
set -eu
tests/needs jq ssh-keygen || exit
hasty=yes
. tests/fake/cluster.sh
fake_systems
fake_here
three_nodes admin
# shellcheck source=tests/fake/here.sh
. "$fake/here.sh"
cache=node2/var/cache/ringlet
mkdir -p $cache node2/usr/share/ringlet mk
for name in old new stranger; do ssh-keygen -q -t ed25519 -N '' -C "Jo's = key" -f $name; done
printf 'key = %s\r\n' "$(<old.pub)" "$(<new.pub)" >PUBLISHER
cp "$project/mk/publisher" mk
mk/publisher signers >node2/usr/share/ringlet/release-signers
play its-ringlet "touch $tmp/ran; exec $ringlet \"\$@\""
upload_release bin/its-ringlet
sign() { # KEY: as mk/release/build does
	(cd $cache && rm -f SHA256SUMS* && sha256sum -- "$tmp/PUBLISHER" base.iso >SHA256SUMS &&
		ssh-keygen -q -Y sign -n "${2-ringlet-release}" -f "$tmp/$1" SHA256SUMS)
}
is_not_taken() { # REASON
	here 1 apply --release --plan && says "$1" --unverified
	[ ! -e ran ] && [ ! -e node2/root/.ringlet/release.deb ] || fail "something of it was taken"
}

is_not_taken 'has no signature'
here 1 iso node3 && says 'has no signature'
sign stranger && is_not_taken 'not signed by the publisher'
sign old other-purpose && is_not_taken 'not signed by the publisher'
sign old && echo more >>$cache/base.iso && is_not_taken 'not in the signed SHA256SUMS'
(cd $cache && sha256sum base.iso >>SHA256SUMS) && is_not_taken 'not signed by the publisher'

sign new
here 0 apply --release --plan && rm ran || fail "the signed release has not run"
rm $cache/SHA256SUMS.sig
here 0 apply --release --unverified --plan && rm ran || fail "the unverified release has not run"
here 0 iso node3 --unverified
