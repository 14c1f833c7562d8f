#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Who gets onto the page: root with a password, which the secrets have if the profile gives none. Browsers know the nodes by an
# authority that can vouch for nothing but their network. openssl judges both.
set -eu
. tests/lib.sh
certificate=$PWD/node/tree/usr/lib/ringlet/page-certificate
make_tmp
tests/needs openssl xorriso cpio || exit
tests/cli/mini-iso "$tmp/base.iso"
sed 's/^root-password-hash.*/ssh-key = ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIK0wmN\/Cr3JXqmLW7u+g9pTh+wyqDHpSQEIQczXkVx9q me/' profiles/demo.conf >"$tmp/demo.conf"
grep ^root-password-hash profiles/demo.conf >"$tmp/hash"
cd "$tmp"
stamp() {
	succeeds "$ringlet" iso demo.conf -o out --base base.iso
	xorriso -osirrox on -indev out/demo-node1.iso -extract /ringlet/plan.img plan.img >/dev/null 2>&1
	rm -rf plan && mkdir plan && (cd plan && cpio -id --quiet <../plan.img 2>/dev/null)
	rm plan.img
}

# The password of the secrets fits what the node gets, and is told of but not shown.
stamp
password=$(sed -n 's/^password = //p' demo.secrets)
given=$(cat plan/plan/root/etc/ringlet/root-password)
salt=${given#*6\$}
[ "$(openssl passwd -6 -salt "${salt%%\$*}" "$password")" = "$given" ] || fail "the password $password does not fit $given"
[ "$(stat -c %a plan/plan/root/etc/ringlet/root-password)" = 600 ] || fail "others may read the password's hash"
says 'with the password below [page] in demo.secrets'
"$ringlet" plan demo.conf node1 >>said
lacks "$password" "$given"

# A profile with a password needs no other one.
cp -p demo.secrets both.secrets
sed -i '/^; Root/,$d' demo.secrets
sed -i '/^gateway/r hash' demo.conf
stamp
if grep '^password' demo.secrets; then fail "a password is made that nobody needs"; fi
[ ! -e plan/plan/root/etc/ringlet/root-password ] || fail "the node gets two passwords"

# The node makes a certificate that fits its address, and keeps it.
mkdir -p etc/cockpit/ws-certs.d
cp -r plan/plan/root/etc/ringlet etc/
sed "s|/etc/|$tmp/etc/|g" "$certificate" >certify
sh ./certify 2>/dev/null || fail "no certificate"
cert=etc/cockpit/ws-certs.d/ringlet.cert
for address in 192.168.2.141 127.0.0.1; do
	openssl verify -CAfile demo-ca.crt -purpose sslserver -verify_ip "$address" $cert >/dev/null || fail "the browser warns"
done
[ "$(openssl x509 -noout -pubkey -in $cert)" = "$(openssl pkey -pubout -in ${cert%cert}key)" ] || fail "the key is of another one"
cp $cert first
sh ./certify
cmp first $cert || fail "a good certificate was replaced"

# Whoever steals a node's key cannot pretend to be somebody else.
for name in IP:203.0.113.9 DNS:bank.example; do
	echo "$name" >etc/ringlet/page/names
	rm $cert
	sh ./certify 2>/dev/null
	refused 'permitted subtree violation' openssl verify -CAfile demo-ca.crt $cert
done

# Administrators: a node has their files only if the profile names some, and none of them lacks a factor.
[ ! -e plan/plan/root/etc/ringlet/login ] || fail "the login changes without [web]"
cp demo.conf plain.conf
cp -p demo.secrets plain.secrets
given() { # LINES-OF-THE-PROFILE LINES-OF-THE-SECRETS
	printf '[web]\n%b\n' "$1" | cat plain.conf - >demo.conf
	printf '[User Anna]\r\n%b\r\n' "$2" | cat plain.secrets - >demo.secrets
}
not_stamped() { # WORDS, and the same
	given "$2" "${3-}"
	refused "$1" "$ringlet" iso demo.conf -o out --base base.iso
	lacks SECRET
}
key=SECRET234567SECRET234567SECRET23
not_stamped 'is not a user name' 'admin = Anna Berg'
not_stamped 'is an account of the system' 'admin = root'
not_stamped 'was already given' 'admin = anna\nadmin = anna'
not_stamped 'at most 32' "$(seq -f 'admin = a%g' 33)"
for no in off No false; do not_stamped 'nobody could log in to the web interface' "root-login = $no"; done
not_stamped "'n' is not valid; use off or on" 'root-login = n'
not_stamped 'anna is not enrolled' 'admin = anna' "password-hash = $given"
not_stamped '[user NAME] takes one' 'admin = anna' "password-hash = $given\ntotp = SECRET"
not_stamped '[user NAME] takes one' 'admin = anna' "password-hash = SECRET\ntotp = $key"
given 'admin = anna\nroot-login = yes' "password-hash = $given\r\nTOTP = \"$key\" ; her phone"
stamp
[ "$(cat plan/plan/root/etc/ringlet/login/admins)" = "anna:$given:$key" ] || fail "the medium lacks anna"
[ "$(stat -c %a plan/plan/root/etc/ringlet/login/admins)" = 600 ] || fail "others may read her key"
