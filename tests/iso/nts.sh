#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# With nts = on, the image's chrony takes the time from a server that proves who it is, and neither from one that does not
# nor from a machine at another node's address. All of them are on the loopback of a network of its own.
set -eu
. tests/lib.sh
[ -e build/root/ready ] || { echo "the node image is not unpacked (make iso)"; exit 77; }
if [ "${1-}" != inside ]; then
	unshare -rmnpf --mount-proc true 2>/dev/null || { echo "no name spaces for users here"; exit 77; }
	exec unshare -rmnpf --mount-proc --kill-child "$0" inside
fi
make_tmp
chronyd() { "$project/iso/foreign" "$project/build/root" usr/sbin/chronyd -4 -U -u root "$@"; }
tests/cli/mini-iso "$tmp/base.iso"
sed '/^gateway/a ntp = 192.168.2.9\nnts = on' profiles/demo.conf >"$tmp/demo.conf"
cd "$tmp"
succeeds "$ringlet" iso demo.conf node2 -o . --base base.iso
xorriso -osirrox on -indev demo-node2.iso -extract /ringlet/plan.img plan.img >/dev/null 2>&1
cpio -id --quiet <plan.img

ip link set lo up
for host in 192.168.2.9 10.254.254.17 10.254.254.19; do ip address add $host/32 dev lo; done
openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out cert -subj /CN=time -addext subjectAltName=IP:192.168.2.9 2>/dev/null
chronyd -x -d 'local stratum 1' allow 'cmdport 0' 'bindcmdaddress /' "pidfile $tmp/pid" "ntsserverkey $tmp/key" \
	"ntsservercert $tmp/cert" 'ntsprocesses 0' >server.log 2>&1 &

asks() { # SECONDS SED-SCRIPT: a node, with that change to its settings
	sed -e '/^driftfile/d; /^ntsdumpdir/d' -e "$2" plan/root/etc/chrony/chrony.conf >node.conf
	chronyd -Q -t "$1" -f "$tmp/node.conf" >said 2>&1 && grep -q 'System clock wrong by' said
}
asks 300 "\$a ntstrustedcerts $tmp/cert" || fail "no time from the true server: $(cat said server.log)"
asks 300 's/ nts$//' || fail "no time without NTS: $(cat said)"
if asks 10 ''; then fail "a server with an unknown certificate is believed, or the other nodes are: $(cat said)"; fi
