#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The firm's authority comes to three pretended nodes, and goes. Debian's update-ca-certificates makes their bundles.
set -eu
tests/needs openssl jq /usr/sbin/update-ca-certificates || exit
hasty=yes
. tests/fake/cluster.sh
fake_systems
play update-ca-certificates <<'END'
mkdir -p "$FAKE/certs.$NODE"
exec /usr/sbin/update-ca-certificates --certsconf "$FAKE/public.list" --certsdir "$FAKE" --hooksdir "$FAKE/none" \
	--localcertsdir "$FAKE/$NODE/usr/local/share/ca-certificates" --etccertsdir "$FAKE/certs.$NODE"
END
issue() { # NAME [ISSUER]
	openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout "$1.key" -out "$1.crt" -subj "/CN=$1" \
		${2:+-CA "$2.crt" -CAkey "$2.key"} 2>/dev/null
}
for name in public firm proxy; do issue $name && issue by-$name $name; done
echo public.crt >public.list
three_nodes old
trusts() { # AUTHORITY...: after an apply
	succeeds "$ringlet" apply c.conf --ssh-config none
	is=$(openssl verify -no-CAstore -CApath certs.node2 -CAfile certs.node2/ca-certificates.crt by-*.crt 2>&1 |
		sed -n 's/^by-\(.*\).crt: OK/\1/p' | xargs)
	equals "$is" "$*" "whom it trusts"
}

# Two in a file as PowerShell writes it, with a key that no node may get.
cat firm.crt firm.key proxy.crt | sed 's/$/\r/' | iconv -t UTF-16 >ca.pem
sed -i '/^gateway/a cacert = ca.pem' c.conf
trusts firm proxy public
cat firm.crt proxy.crt >both
cmp both node2/usr/local/share/ca-certificates/ringlet.crt
jq -j '.files["ca.pem"]' "$(find node2 -name kept.json)" | cmp - both
unit=$(readlink node2/etc/systemd/system/multi-user.target.wants/ringlet-cacert.service)
[ -f "$project/node/units/${unit##*/}" ] || fail "a new node would not make its bundle"
cp proxy.crt ca.pem
trusts proxy public

cp by-firm.crt ca.pem
"$ringlet" check c.conf | grep -q 'warning: .*has no root certificate' || fail "a server's certificate passes"
openssl x509 -in firm.crt -outform der -out ca.pem
"$ringlet" check c.conf | grep -q 'error: .*openssl x509 -inform der' || fail "no advice for a binary one"

sed -i /^cacert/d c.conf
trusts public
! grep reboot log || fail "a node has restarted"
