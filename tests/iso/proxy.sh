#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A node without a route reaches the world through a real proxy that wants a password: apt, a web hook, restic and an import.
# What is on its LAN, or in its domain, it reaches directly. curl and restic are the image's. All are in networks of their own.
set -eu
PATH=$PATH:/usr/sbin:/sbin
[ -e build/root/ready ] || { echo "the node image is not unpacked (make iso)"; exit 77; }
tests/needs tinyproxy rclone qemu-img ip /usr/lib/apt/apt-helper || exit
if [ "${1-}" != inside ]; then
	unshare -rmnpf --mount-proc ip link add type veth 2>/dev/null || { echo "no name spaces for users here"; exit 77; }
	exec unshare -rmnpf --mount-proc --kill-child "$0" inside
fi
. tests/fake/cluster.sh
fake_node
unset http_proxy https_proxy no_proxy HTTP_PROXY HTTPS_PROXY NO_PROXY ALL_PROXY all_proxy
(cd "$project" && tests/cli/mini-iso "$tmp/base.iso")
for tool in curl restic; do play $tool "exec $project/iso/foreign $project/build/root usr/bin/$tool \"\$@\""; done
far=198.51.100.1 near=192.168.2.9
sed "/^gateway/a domain = example.com\nproxy = http://$near:3128\nproxy-user = ringlet" "$project/profiles/demo.conf" >demo.conf
printf '[alarm]\nhook = http://%s/cgi-bin/hook\n[backup]\nto = rest:http://%s:8000/\n' $far $far >>demo.conf
stamp() { "$ringlet" iso demo.conf node1 -o . --base base.iso >said 2>&1; }
if stamp; then fail "no password is needed"; fi
grep -q "password of the proxy's user ringlet is missing" said || fail "$(cat said)"
printf '[proxy]\npassword = open-sesame\n' >>demo.secrets
stamp || fail "$(cat said)"
xorriso -osirrox on -indev demo-node1.iso -extract /ringlet/plan.img plan.img >/dev/null 2>&1
cpio -id --quiet <plan.img
etc=plan/root/etc
[ "$(grep -rl open-sesame plan | xargs stat -c %a | sort -u)" = 600 ] || fail "others may read the password"
cp /etc/passwd /etc/group $etc/
echo "$near nas.example.com" >>$etc/hosts

# The other machine is the proxy, a server on the LAN, and the world behind it.
mkdir -p www/cgi-bin repository
printf '#!/bin/sh\ncat >%s/heard\nprintf "Content-Type: text/plain\\r\\n\\r\\nok"\n' "$tmp" >www/cgi-bin/hook
chmod +x www/cgi-bin/hook
head -c 1048576 /dev/urandom >www/disk
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout key -out cert -subj /CN=far \
	-addext subjectAltName=IP:$far 2>/dev/null
printf 'Port 3128\nBasicAuth ringlet open-sesame\nLogLevel Connect\nLogFile "%s/proxy.log"\n' "$tmp" >proxy.conf
unshare -n sleep infinity &
other=$!
until [ "$(readlink /proc/$other/ns/net)" != "$(readlink /proc/self/ns/net)" ]; do sleep 0.05; done
there() { nsenter -n -t $other "$@"; }
ip link add lan type veth peer name lan netns $other
ip address add 192.168.2.141/24 dev lan
ip link set lan up
there sh -ec "ip link set lo up; ip address add $far/32 dev lo; ip address add $near/24 dev lan; ip link set lan up"
there tinyproxy -d -c proxy.conf &
there "$project/iso/foreign" "$project/build/root" usr/bin/busybox httpd -f -h www &
there rclone serve restic --config= --addr :8000 repository 2>/dev/null &
there rclone serve http --config= --addr :443 --cert cert --key key www 2>/dev/null &
listens() { (: </dev/tcp/$near/"$1") 2>/dev/null; }
for port in 3128 80 8000 443; do await "something listens at $port" listens $port; done
mount --bind $etc /etc
if curl -s http://$far/disk >/dev/null; then fail "there is a way around the proxy"; fi

requests() { grep -c ': Request (' proxy.log || true; }
by() { # proxy|itself COMMAND...
	local before way=itself
	before=$(requests)
	"${@:2}" >said 2>&1 || fail "${*:2}: $(cat said proxy.log)"
	[ "$(requests)" = "$before" ] || way=proxy
	[ $way = "$1" ] || fail "${*:2} goes by $way"
}
imports() { # URL
	rm -rf $guests/g
	CURL_CA_BUNDLE=$tmp/cert "$ringctl" guest import g "$1" --format raw --emulate --root "$tmp/root" && cmp www/disk $guests/g/disk1.raw
}
for url in http://$far/disk https://$far/disk; do
	rm -f got
	by proxy /usr/lib/apt/apt-helper -o APT::Sandbox::User=root -o Acquire::https::CaInfo="$tmp/cert" download-file "$url" got
	cmp www/disk got
	by proxy imports "$url"
done
by itself imports http://$near/disk
by itself imports http://nas.example.com/disk
by proxy "$ringctl" alarm test
grep -q 'test of alarms' heard || fail "the hook has heard: $(cat heard)"
# tinyproxy closes each connection without a word. restic repeats a request that runs into this, except that of init.
by itself "$ringctl" backup restic --no-cache --repo rest:http://$near:8000/ init
by proxy "$ringctl" backup restic --no-cache backup "$tmp/cert"
[ "$(ls repository/snapshots)" ] || fail "nothing is stored"
