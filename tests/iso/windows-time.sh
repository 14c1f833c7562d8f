#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Three nodes, with the image's chrony, follow a domain controller that runs on its own clock and so admits an error of 10 s.
# Or one of two. A node follows its only server also against two nodes that keep the old time.
# They say so in what `ringctl monitor` reads. All of them are on the loopback of a network of its own.
set -eu
. tests/lib.sh
[ -e build/root/ready ] || { echo "the node image is not unpacked (make iso)"; exit 77; }
if [ "${1-}" != inside ]; then
	unshare -rmnpf --mount-proc true 2>/dev/null || { echo "no name spaces for users here"; exit 77; }
	play() { unshare -rmnpf --mount-proc --kill-child "$0" inside "$@"; } # SERVERS, NODES that can set their time
	play 9 "1 2 3"
	play "8 9" "1 2 3"
	play 9 1
	exit
fi
make_tmp
of_node() { "$project/iso/foreign" "$project/build/root" "$@"; }
tests/cli/mini-iso "$tmp/base.iso"
cp profiles/demo.conf "$tmp/"
for host in $2; do sed -i "/^gateway/a ntp = 192.168.2.$host" "$tmp/demo.conf"; done
cd "$tmp"
succeeds "$ringlet" iso demo.conf -o . --base base.iso
ip link set lo up
for host in $2; do ip address add "192.168.2.$host/32" dev lo; done

# Version 3, stratum 1, a precision of 1/64 s, 10 s of root dispersion. Its clock is a minute ahead.
for host in $2; do perl -MIO::Socket::INET -MTime::HiRes=time -e '
	$socket = IO::Socket::INET->new(LocalAddr => "192.168.2.$ARGV[0]:123", Proto => "udp") or die;
	while ($socket->recv($asked, 48)) {
		$time = time + 2208988800 + 60;
		$now = pack "NN", $time, ($time - int $time) * 2**32;
		$socket->send(pack("CCCcNNa4", 0x1c, 1, 6, -6, 0, 10 << 16, "LOCL") . $now . substr($asked, 40) . $now x 2);
	}' "$host" &
done

# With -x, each step fails, and chronyd goes on serving the old time. Without makestep it corrects the time that it serves
# at once, as a step does on a node.
for n in 1 2 3; do
	xorriso -osirrox on -indev demo-node$n.iso -extract /ringlet/plan.img $n.img >/dev/null 2>&1
	cpio -i --quiet --to-stdout '*/chrony.conf' <$n.img | sed '/^driftfile/d; /^ntsdumpdir/d; /^rtcsync/d' >$n.conf
	case $3 in *$n*) sed -i /^makestep/d $n.conf ;; esac
	ring=10.254.254.$((16 + n))
	ip address add $ring/32 dev lo
	printf '%s\n' "bindaddress $ring" "bindacqaddress $ring" "cmdport 32$n" 'bindcmdaddress /' "pidfile $tmp/$n.pid" >>$n.conf
	of_node usr/sbin/chronyd -4 -U -u root -x -d -f "$tmp/$n.conf" >$n.log 2>&1 &
done
chronyc() { of_node usr/bin/chronyc -h 127.0.0.1 -p "32$1" -c "$2" 2>&1 | tee -a said; }
# Node $1 has four samples of each source, so its first burst is over. It follows a server, and has its time.
follows() {
	sleep 1 && : >said
	chronyc "$1" sourcestats | awk -F , '$2 < 4 { exit 1 }' &&
		chronyc "$1" tracking | awk -F , '$2 ~ /^192.168.2.[89]$/ && $3 == 2 && $5 > 59 && $5 < 61 { ok = 1 } END { exit !ok }'
}
show_evidence() { cat said "$n.log"; }
for n in $3; do await "node$n follows it" follows "$n"; done
