#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Names in the page's certificate: the nodes' full ones, and a certificate of the firm's own. openssl judges what a node serves.
set -eu
tests/needs openssl || exit
. tests/fake/cluster.sh
fake_systems
cert=etc/cockpit/ws-certs.d/ringlet.cert
profile() { { sed '/^gateway/q' "$project/profiles/demo.conf"; printf '%s\n' "$@"; sed '1,/^gateway/d' "$project/profiles/demo.conf"; } >demo.conf; }
serves() { # node1 is installed, and its page starts
	succeeds "$ringlet" iso demo.conf node1 -o . --base base.iso
	rm -rf plan plan.img etc
	xorriso -osirrox on -indev demo-node1.iso -extract /ringlet/plan.img plan.img >/dev/null 2>&1
	cpio -id --quiet <plan.img
	mkdir -p etc/cockpit/ws-certs.d
	cp -r plan/root/etc/ringlet etc/
	sed "s|/etc/|$tmp/etc/|g" "$project/node/tree/usr/lib/ringlet/page-certificate" >certify
	sh certify 2>/dev/null || fail "no certificate"
	[ "$(openssl x509 -noout -pubkey -in $cert)" = "$(openssl pkey -pubout -in ${cert%cert}key)" ] || fail "the key is of another one"
}
trusted() { openssl verify -CAfile "$1" -untrusted $cert -purpose sslserver "${@:2}" $cert >/dev/null 2>&1; }
checked() { ends "$1" "$ringlet" check demo.conf && says "$2"; } # STATUS WORDS

# The cluster's authority vouches for the nodes' names, and for no other in the domain.
profile 'domain = example.com'
serves
trusted demo-ca.crt -verify_hostname node1.example.com || fail "the browser warns at the name"
cp $cert first
play date "[ \$# = 1 ] && echo 1000000000 || exec $(command -v date) \"\$@\""
sh certify 2>/dev/null
rm bin/date
if cmp -s first $cert; then fail "a certificate from the future stays"; fi
echo DNS:mail.example.com >etc/ringlet/page/names
rm $cert
sh certify 2>/dev/null
if trusted demo-ca.crt; then fail "it vouches for the firm's mail server"; fi

printf '[node node4]\naddress = 192.168.2.144\n' >>demo.conf
serves
says 'is older than this node'

# One that is older than the domain goes on with addresses.
profile 'domain = example.org'
serves
says 'is older than this domain'
trusted demo-ca.crt -verify_ip 192.168.2.141 || fail "the name has spoiled the certificate"

issue() { # NAME ISSUER OPTION...
	openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout "$1.key" -out "$1.crt" -subj "/CN=$1" \
		-days 90 ${2:+-CA "$2.crt" -CAkey "$2.key"} "${@:3}" 2>/dev/null
}
web() { issue web middle -addext basicConstraints=CA:FALSE "$@" && cat web.crt middle.crt >web.pem; }
issue root ''
issue middle root
web -addext 'subjectAltName=DNS:*.example.com'
cat web.crt middle.crt root.crt >wanted

cp root.crt demo-ca.crt
profile 'cacert = ./demo-ca.crt'
serves
cmp root.crt demo-ca.crt || fail "the firm's authority was overwritten by the cluster's"
says 'is your own file'

# One file, upside down, in UTF-16 with Windows' line ends, indented, with text between, and with the key in its old form.
{ cat root.crt; openssl ec -in web.key 2>/dev/null; echo 'Bag Attributes'; tr -d '\n' <middle.crt; sed 's/^/  /' web.crt; } |
	sed 's/$/\r/' | iconv -t UTF-16 >all.pem
profile 'domain = example.com' 'certificate = all.pem'
serves
cmp wanted $cert || fail "the chain is not in order"
trusted root.crt -verify_hostname node1.example.com || fail "the browser warns at the firm's certificate"
[ "$(stat -c %a etc/ringlet/page/own.key ${cert%cert}key | sort -u)" = 600 ] || fail "others may read the key"
[ "$(cat etc/ringlet/page/own.until)" = "$(date -d "$(openssl x509 -noout -enddate -in root.crt | cut -d = -f 2)" +%s)" ] ||
	fail "it does not end with the first of its chain"
"$ringlet" plan demo.conf node1 >said 2>&1
lacks 'PRIVATE KEY'

# The node does not put one of its own in its place when the end is near.
profile 'domain = example.com' 'certificate = web.pem' 'certificate-key = web.key'
web -addext 'subjectAltName=DNS:node1.example.com,IP:192.168.2.142' -days 10
checked 0 'web.pem expires on'
checked 0 'browsers will warn at node3.example.com'
serves
sh certify
cmp web.pem $cert || fail "the node has renewed it"

cp web.crt web.pem
checked 0 'lacks the certificate of its issuer'
cat web.crt middle.crt | head -n -2 >web.pem
checked 1 'is cut off'
openssl x509 -in web.crt -outform der -out web.pem
checked 1 'has no certificate as PEM text'
openssl req -new -key web.key -subj /CN=web -addext 'subjectAltName=DNS:*.example.com' |
	openssl x509 -req -copy_extensions copy -CA middle.crt -CAkey middle.key -days 0 -out web.pem 2>/dev/null
checked 0 'web.pem expired on'
openssl x509 -in root.crt -key root.key -days 0 2>/dev/null | cat web.crt middle.crt - >web.pem
serves
cat web.crt middle.crt | cmp - $cert || fail "an issuer that has expired is sent along"
openssl pkcs12 -export -in web.crt -inkey web.key -passout pass:secret -out web.pem
checked 1 "convert a .pfx by 'openssl pkcs12 -nodes'"
openssl req -new -key web.key -subj /CN=web -out web.pem
checked 1 'is only the request'

# What openssl takes, and browsers do not.
kind() { # WORDS KEY OPTION...
	openssl req -x509 -nodes -keyout web.key -subj /CN=web -days 90 -CA middle.crt -CAkey middle.key \
		-addext "basicConstraints=CA:${ca-FALSE}" -addext extendedKeyUsage=serverAuth \
		-addext 'subjectAltName=DNS:*.example.com' -newkey "${@:2}" 2>/dev/null | cat - middle.crt >web.pem
	checked 0 "$1"
	[ "$1" != fine ] || lacks web.pem
}
curve=(ec -pkeyopt ec_paramgen_curve:P-384)
kind fine rsa:2048
kind fine "${curve[@]}" -sha384 -addext keyUsage=digitalSignature
for key in ed25519 rsa:1024 rsa-pss; do kind 'has a key that' $key; done
kind 'has a key that' ec -pkeyopt ec_paramgen_curve:P-521
kind 'has a key that' "${curve[@]}" -pkeyopt ec_param_enc:explicit
ca=TRUE kind 'Firefox refuses' "${curve[@]}"
kind 'Safari refuses' "${curve[@]}" -days 826
kind 'lacks digitalSignature' "${curve[@]}" -addext keyUsage=keyAgreement
kind 'web.pem has a signature that' "${curve[@]}" -sha1
issue middle root -sha1
kind 'an issuer in ./web.pem has a signature' "${curve[@]}"
: >web.pem

# Updates need no certificate: they get as far as ssh.
on_ssh ": >$tmp/asked; exit 255"
"$ringlet" update demo.conf --plan >said 2>&1 || true
[ -e asked ] || fail "$(cat said)"

web -addext 'subjectAltName=DNS:*.example.org,DNS:node1.example.com.example.org'
checked 1 'browsers will warn at node1.example.com, node2'
web
checked 1 'has no subjectAltName'
web -addext 'subjectAltName=DNS:*.example.com' -addext extendedKeyUsage=clientAuth
checked 1 'lacks serverAuth'
cp root.key web.key
checked 1 'belongs to no certificate'
openssl pkey -in root.key -aes128 -passout pass:secret -out web.key
checked 1 'has a passphrase'
openssl pkey -in root.key -outform der -out web.key
checked 1 'openssl pkey -inform der'
profile 'domain = example.com' 'certificate = web.pem'
checked 1 "name its file with 'certificate-key"
