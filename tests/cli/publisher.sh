#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The addresses in PUBLISHER reach a package and the compiler. Unset ones are not invented, and odd ones stop the build.
set -eu
. tests/lib.sh
tests/needs dpkg-deb ssh-keygen || exit
make_tmp
unset MAKEFLAGS MFLAGS
cp -r Makefile VERSION mk deb "$tmp"
cd "$tmp"
for part in mk/*.mk; do : >"$part"; done
printf '#!/bin/sh\n' >deb/ringlet-media/lay
echo 'const char contact[] = "<" RINGLET_CONTACT ">";' >contact.c

gives() { # MAIL HOMEPAGE CONTACT
	SOURCE_DATE_EPOCH=1 deb/build none ringlet-media_1_all.deb
	# shellcheck disable=SC2016 # dpkg's fields
	equals "$(dpkg-deb -W --showformat '${Maintainer}|${Homepage}' ringlet-media_1_all.deb)" "Ringlet maintainers <$1>|$2"
	rm -rf build && make build/contact.o
	grep -qF "<$3>" build/contact.o || fail "the compiler did not get '$3'"
}
printf '# none\ndownloads =\ncontact =\n' >PUBLISHER
gives nobody@ringlet.invalid '' ''
printf 'downloads = https://example.org/~a/b \r\ncontact=a+b@example.org' >PUBLISHER
gives a+b@example.org https://example.org/~a/b a+b@example.org
echo 'contact = https://example.org/reports' >PUBLISHER
gives nobody@ringlet.invalid '' https://example.org/reports

while IFS= read -r line; do
	printf 'contact = a@example.org\n%s\n' "$line" >PUBLISHER
	refused 'PUBLISHER:2: ' make build/contact.o
	matches '^PUBLISHER:2: '
done <<'END'
downloads = example.org
downloads = https://example.org/a b
downloads = https://example.org/"a'
downloads = https://example.org/$(a)&%s\n
downloads = https://exämple.org
contact = b@example.org
key = ~/.ssh/id_ed25519.pub
homepage = https://example.org
END
echo 'key = ssh-ed25519 AAAAC3NzaC1lZDI1NTE5' >PUBLISHER
! mk/publisher signers 2>said || fail "half a key would lock out every release"
