#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Downloads by the real curl: they resume, never join two versions, keep their name, and are judged by their content.
set -eu
tests/needs python3 curl xorriso jq qemu-img bzip2 xz zstd openssl || exit
hasty=yes
. tests/fake/cluster.sh
fake_node
export no_proxy=127.0.0.1
iso=root/srv/r1/iso
cd_image www/a.iso
cd_image www/b.iso
python3 "$fake/web.py" >port 2>/dev/null &
server=$!
until [ -s port ]; do kill -0 $server && sleep 0.05; done
url=http://127.0.0.1:$(cat port)
download() { "$ringctl" storage download r1 "$url/$1" "${@:2}" --root root; }
stores() { # NAME CONTENT PATH [OPTION...]: on an empty volume
	rm -rf $iso asked
	succeeds download "${@:3}"
	[ "$(ls -A $iso)" = "$1" ] || fail "$3: $(ls -A $iso)"
	cmp "$iso/$1" "www/$2" || fail "$3: it is another file"
	grep -qxF "$1 is stored on r1" said || fail "$3: $(cat said)"
}
stores_nothing() { # TEXT PATH [OPTION...]
	rm -rf "${iso:?}"/*
	refused "$1" download "${@:2}"
	[ -z "$(ls -A $iso)" ] || fail "$2 leaves $(ls -A $iso)"
}
asked() { equals "$(xargs <asked)" "$1" 'the offsets that the server was asked for'; }

# A drop. The rest is taken only if it is known to be of the same version.
stores a.iso a.iso 'a.iso?drop&tag' && asked '0 100000'
stores a.iso a.iso 'a.iso?drop&date' && asked '0 100000'
stores a.iso b.iso 'a.iso?drop&then=b.iso' && asked '0 0'
stores a.iso b.iso 'a.iso?drop&tag&then=b.iso' && asked '0 100000 0'
stores a.iso b.iso 'a.iso?drop&tag&deaf&then=b.iso' && asked '0 100000 0'
stores a.iso a.iso 'a.iso?drop&tag&whole' && asked '0 100000 0'
head -c 100000 /dev/zero >www/short # curl takes this for the whole of what it has
stores a.iso short 'a.iso?drop&tag&then=short'
stores_nothing 'cannot be downloaded' 'a.iso?drop&tag&then=gone'

# Both digests, in each form, also for a cloud image.
qemu-img create -q -f qcow2 www/d.qcow2 1M
long=$(sha512sum <www/d.qcow2 | cut -c -128) short=$(sha256sum <www/d.qcow2 | cut -c -64)
for given in "--sha512=$long" "--sha256=SHA512:${long^^}" "--sha256=sha256:$short"; do stores d.qcow2 d.qcow2 d.qcow2 "$given"; done
stores_nothing 'another SHA-512' a.iso --sha512 "$long"
stores_nothing 'give one digest' d.qcow2 --sha512 "sha512:$short"
cloud() { "$ringctl" guest create db --memory 64M --emulate --cloud "$url/d.qcow2" --sha512 "$1" --root root; }
refused 'does not have the digest' cloud "$short$short"
succeeds cloud "$long"

# Scripts rely on the name and the bytes. An ISO is known by its content, and is unpacked for a drive.
is_listed() { # CONTENT
	[ "$("$ringctl" storage list r1 --json --root root | jq -r '.volumes[0].files[].content')" = "$1" ] || fail "$(ls $iso) is not $1"
}
insert() { "$ringctl" guest set db --iso "/srv/r1/iso/$1" --root root; }
gives_cd() { # FILE ISO
	is_listed iso
	succeeds insert "$1"
	grep -qF "/srv/r1/iso/$2\"" $guests/db/domain.xml || fail "$1 does not give $2: $(ls $iso)"
	cmp "$iso/$2" www/a.iso
}
stores short a.iso 'short?to=/a.iso'
gives_cd short short
for packer in gzip:gz bzip2:bz2 xz:xz zstd:zst; do
	packed=a.iso.${packer#*:}
	${packer%:*} -1 <www/a.iso >"www/$packed"
	stores "$packed" "$packed" "$packed"
	gives_cd "$packed" a.iso
done
stores wall-24.04 a.iso.xz a.iso.xz --name wall-24.04
gives_cd wall-24.04 wall-24.04.iso
line www/README 'Read me'
(cd www && python3 -m zipfile -c setup.zip README a.iso && python3 -m zipfile -c machine.zip a.iso d.qcow2 && xz -k d.qcow2)
stores setup.zip setup.zip setup.zip
gives_cd setup.zip setup.iso
for file in machine.zip d.qcow2.xz; do
	stores $file $file $file
	is_listed null
done

line www/page.iso '<!DOCTYPE html><html><body>Please sign in</body></html>'
head -c 200K www/a.iso | tee www/part.iso | gzip >www/part.iso.gz
head -c 200K www/a.iso.gz >www/torn.iso.gz
stores_nothing 'is a web page' page.iso
stores_nothing 'is cut off' part.iso
for case in 'part.iso.gz:is cut off' 'torn.iso.gz:cannot be unpacked'; do
	file=${case%:*}
	stores "$file" "$file" "$file"
	refused "${case#*:}" insert "$file"
	[ "$(ls -A $iso)" = "$file" ] || fail "$file leaves $(ls -A $iso)"
done

# A download by https never goes on by http. On the same host, it asks for that address by https.
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=web -addext subjectAltName=IP:127.0.0.1 \
	-keyout key -out cert 2>/dev/null
cat key cert >both
plain=$url
python3 "$fake/web.py" both >tls-port 2>/dev/null &
server+=" $!"
until [ -s tls-port ]; do kill -0 $! && sleep 0.05; done
url=https://127.0.0.1:$(cat tls-port)
export CURL_CA_BUNDLE=$tmp/cert
mv www/a.iso www/archived.iso
kill "${server% *}" && server=${server#* }
stores stable.iso archived.iso "stable.iso?to=$plain/archived.iso%3Fdrop%26tag" && asked '0 100000'
stores_nothing 'redirects to http' "stable.iso?to=${plain/127.0.0.1/localhost}/archived.iso"
succeeds "$ringctl" guest import moved "$url/d.qcow2?to=$plain/d.qcow2" --memory 64M --emulate --root root
