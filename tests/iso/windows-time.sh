#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Three nodes, with the image's chrony, follow a domain controller that runs on its own clock and so admits an error of 10 s.
# Or one of two. They also say so to `ringctl monitor`. All of them are on the loopback of a network of its own.
set -eu
ringlet=$(realpath "${RINGLET:-${BIN:-build/san}/ringlet}") project=$PWD
PATH=$PATH:/usr/sbin:/sbin
[ -e build/root/ready ] || { echo "the node image is not unpacked (make iso)"; exit 77; }
if [ "${1-}" != inside ]; then
	unshare -rmnpf --mount-proc true 2>/dev/null || { echo "no name spaces for users here"; exit 77; }
	for servers in 9 "8 9"; do unshare -rmnpf --mount-proc --kill-child "$0" inside "$servers"; done
	exit
fi
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
fail() { echo "FAIL: $*"; exit 1; }
of_node() { "$project/iso/foreign" "$project/build/root" "$@"; }
tests/cli/mini-iso "$tmp/base.iso"
cp profiles/demo.conf "$tmp/"
for host in $2; do sed -i "/^gateway/a ntp = 192.168.2.$host" "$tmp/demo.conf"; done
cd "$tmp"
"$ringlet" iso demo.conf -o . --base base.iso >said 2>&1 || fail "$(cat said)"
ip link set lo up
for host in $2 141 142 143; do ip address add "192.168.2.$host/32" dev lo; done

# Version 3, stratum 1, a precision of 1/64 s, 10 s of root dispersion. Its clock is a minute ahead.
for host in $2; do perl -MIO::Socket::INET -MTime::HiRes=time -e '
	$socket = IO::Socket::INET->new(LocalAddr => "192.168.2.$ARGV[0]:123", Proto => "udp") or die;
	while ($socket->recv($asked, 48)) {
		$time = time + 2208988800 + 60;
		$now = pack "NN", $time, ($time - int $time) * 2**32;
		$socket->send(pack("CCCcNNa4", 0x1c, 1, 6, -6, 0, 10 << 16, "LOCL") . $now . substr($asked, 40) . $now x 2);
	}' "$host" &
done

for n in 1 2 3; do
	xorriso -osirrox on -indev demo-node$n.iso -extract /ringlet/plan.img $n.img >/dev/null 2>&1
	cpio -i --quiet --to-stdout '*/chrony.conf' <$n.img | sed '/^driftfile/d; /^ntsdumpdir/d; /^rtcsync/d' >$n.conf
	printf '%s\n' "bindaddress 192.168.2.14$n" "bindacqaddress 192.168.2.14$n" "cmdport 32$n" 'bindcmdaddress /' "pidfile $tmp/$n.pid" >>$n.conf
	of_node usr/sbin/chronyd -4 -U -u root -x -d -f "$tmp/$n.conf" >$n.log 2>&1 &
done
for n in 1 2 3; do
	tries=90
	until of_node usr/bin/chronyc -h 127.0.0.1 -p 32$n -c tracking 2>&1 | tee said | grep -q ',192.168.2.[89],2,'; do
		[ $((tries -= 1)) -gt 0 ] || fail "node$n does not follow it: $(cat said $n.log)"
		sleep 1
	done
done
