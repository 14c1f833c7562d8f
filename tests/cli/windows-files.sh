#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Files as Notepad and PowerShell save them give the same media and guests as plain ones. Other encodings are refused.
set -eu
tests/needs openssl ssh-keygen qemu-img xorriso cpio node || exit
. tests/fake/cluster.sh
fake_node
(cd "$project" && tests/cli/mini-iso "$tmp/base.iso") >/dev/null 2>&1
ssh-keygen -q -t ed25519 -N '' -C 'jürgen@pc' -f key
openssl req -x509 -newkey ed25519 -nodes -subj /CN=firm -keyout firm.key -out firm.crt 2>/dev/null
sed 's/^gateway.*/&\ncacert = firm.crt ; Büro/' "$project/profiles/demo.conf" >demo.conf
qemu-img create -q -f qcow2 cloud.qcow2 1M

resave() { # ENCODING FILE...: with a byte order mark and CRLF, and without the last line end
	for file in "${@:2}"; do
		{ printf '\357\273\277' && sed 's/$/\r/' "$file" | head -c -2; } | iconv -f UTF-8 -t "$1" >resaved
		cat resaved >"$file"
	done
}
medium() { "$ringlet" iso demo.conf node1 -o . --base base.iso --add-ssh-key key.pub; }
unpack() { # FOLDER
	succeeds medium
	succeeds xorriso -osirrox on -indev demo-node1.iso -extract /ringlet/plan.img "$1.img"
	mkdir "$1" && cpio -id --quiet -D "$1" <"$1.img"
}
create() { "$ringctl" guest create web --memory 64M --cloud cloud.qcow2 --root "$PWD/root" "$@"; }
plan_import() { "$ringctl" guest import web "$1" --plan --root "$PWD/root"; }

test_medium() {
	unpack plain
	for encoding in UTF-8 UTF-16LE; do
		cp -p .start/{demo.conf,key.pub,firm.crt} .
		[ -e secrets.plain ] || cp demo.secrets secrets.plain
		cat secrets.plain >demo.secrets
		resave $encoding demo.conf demo.secrets key.pub firm.crt
		unpack $encoding
		equals "$(tr -d '\r' <$encoding/plan/profile.conf)" "$(cat plain/plan/profile.conf)" "the profile from $encoding"
		for file in root/.ssh/authorized_keys etc/corosync/authkey etc/ssh/ssh_host_ed25519_key; do
			succeeds cmp {plain,$encoding}/plan/root/$file
		done
	done
}

test_secrets_get_a_new_node() {
	succeeds medium
	cp demo.secrets before
	resave UTF-16LE demo.secrets
	printf '[node node4]\naddress = %s\n' "$(sed -n 's/^address *= *\([0-9.]*\.\).*/\1199/p' demo.conf | tail -n 1)" >>demo.conf
	succeeds medium
	file_has demo.secrets '[node node4]'
	equals "$(tr -d '\r' <demo.secrets | head -n "$(wc -l <before)")" "$(cat before)" 'the earlier secrets'
}

test_stored_secrets_keep_their_bytes() {
	succeeds medium
	printf '; B\374ro\n' >>demo.secrets
	succeeds medium
}

test_guest() {
	printf '#cloud-config\nhostname: büro\n' >data
	resave UTF-16LE key.pub data
	succeeds create --ssh-key key.pub --user-data data
	file_has "$guests/web/seed.iso" 'jürgen@pc' 'hostname: büro'
}

test_other_encodings_are_named() {
	{ echo '# mine' && iconv -f UTF-8 -t CP1252 key.pub; } >ansi.pub
	cause='line 2: byte 0xfc is not text in UTF-8; save the file in UTF-8'
	refused "$cause" "$ringlet" init new.conf --yes --name new --address 192.0.2.11/24 --gateway 192.0.2.1 --ssh-key ansi.pub
	refused "$cause" "$ringlet" iso demo.conf node1 -o . --base base.iso --add-ssh-key ansi.pub
	refused "$cause" create --ssh-key ansi.pub
	refused "$cause" create --user-data ansi.pub
	iconv -t UTF-16LE .start/firm.crt >firm.crt
	refused 'firm.crt, line 1: byte 0x00 is not text in UTF-8' medium
}

# openssl writes the name in ISO 8859-1.
test_certificate_from_a_pfx() {
	openssl pkcs12 -export -in firm.crt -inkey firm.key -name Büro -passout pass: -out firm.pfx
	openssl pkcs12 -in firm.pfx -nokeys -passin pass: -out firm.crt
	succeeds medium
}

# VMware Workstation writes the names in a VMDK in the code page of its Windows.
test_vmdk_in_a_code_page() {
	qemu-img create -q -f vmdk -o subformat=twoGbMaxExtentSparse Büro.vmdk 1M
	qemu-img create -q -f vmdk -o subformat=twoGbMaxExtentSparse -b Büro.vmdk -F vmdk Büro-000001.vmdk
	sed -i '1a encoding="windows-1252"' Büro.vmdk Büro-000001.vmdk
	cp Büro.vmdk utf8
	for file in Büro.vmdk Büro-000001.vmdk; do iconv -f UTF-8 -t CP1252 $file >ansi && mv ansi $file; done
	refused 'needs B?ro-000001-s001.vmdk, which it does not name in UTF-8' plan_import Büro-000001.vmdk
	mv utf8 Büro.vmdk
	refused 'is outdated: the snapshot Büro-000001.vmdk has newer data' plan_import Büro.vmdk
	iconv -f CP1252 -t UTF-8 Büro-000001.vmdk >utf8 && mv utf8 Büro-000001.vmdk
	succeeds plan_import Büro-000001.vmdk
}

test_page() { succeeds node "$project/tests/page/decode.mjs"; }

run_cases "$@"
