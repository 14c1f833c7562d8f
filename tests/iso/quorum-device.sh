#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Corosync and corosync-qdevice of the node image, with the files of the media, on two nodes that are name spaces, and
# this machine's corosync-qnetd beside them: the node that is left keeps quorum, and not for one moment has none, as SBD
# would reset it then. Two that lose each other: the device decides. And a device that is away harms nobody.
# All of that with TLS, by which the nodes also refuse the vote of another machine at the device's address. At the end
# they go without it, as by default.
set -eu
. tests/lib.sh
root=$PWD/build/root
tests/needs corosync-qnetd xorriso cpio ip bridge unshare nsenter || exit
[ -e "$root/ready" ] || { echo "the node image is not unpacked (make iso)"; exit 77; }
if [ "${1-}" != inside ]; then
	unshare -rmnpf --mount-proc true 2>/dev/null || { echo "no name spaces for users here"; exit 77; }
	exec unshare -rmnpf --mount-proc --kill-child "$0" inside
fi
tmp=$(mktemp -d)
trap 'cd /; rm -rf "$tmp"' EXIT # its processes and mounts end with their name spaces
show_evidence() { tail -n 20 "$tmp"/*.log && status 1 && status 2; }
say() { echo "[$SECONDS s] $*"; }

# --- two nodes and a LAN -------------------------------------------------------------------------

desk() { ends "$1" env PATH="$tmp/bin:$PATH" "$ringlet" "${@:3}" && says "$2"; } # STATUS TEXT ARGUMENT...: of ringlet
# This machine is the device, with a folder of its own, and ssh leads here. A second certificate takes the place of the first.
make_media() {
	tests/cli/mini-iso "$tmp/base.iso"
	sed -e '/^\[node node3\]/,$d' -e 's/^\[ha\].*/&\nquorum-device = 192.168.2.2/' profiles/demo.conf >"$tmp/demo.conf"
	cd "$tmp"
	mount -t tmpfs device /etc/corosync/qnetd
	mkdir bin
	cat >bin/ssh <<-'END'
		#!/bin/sh
		shift $(($# - 2))
		[ "$1" = root@192.168.2.2 ] || { echo "$1: Permission denied (publickey)." >&2; exit 255; }
		exec sh -c "$2"
	END
	chmod +x bin/ssh
	desk 1 'Run: ringlet quorum-device demo.conf' iso demo.conf -o . --base base.iso
	desk 3 'Permission denied' quorum-device demo.conf --login nobody@192.168.2.2
	cp demo.secrets first
	desk 3 'Permission denied' quorum-device demo.conf --login nobody@192.168.2.2
	cmp first demo.secrets || fail "a refused login has changed the secrets"
	for _ in 1 2; do desk 0 'has the certificate' quorum-device demo.conf; done
	cmp -n "$(wc -c <first)" first demo.secrets || fail "other secrets have changed"
	[ "$(grep -cx 'quorum-tls = on' demo.conf)" = 1 ] || fail "TLS is not switched on, once"
	desk 0 demo-node2.iso iso demo.conf -o . --base base.iso
}
make_node() { # K: its root, a tree of links to the image's
	local node=node$1
	cp -al "$root" "$node" 2>/dev/null || cp -a "$root" "$node"
	for folder in bin sbin lib lib64; do ln -sfn "usr/$folder" "$node/$folder"; done
	mkdir -p "$node"/{dev,proc,run,var/lib/corosync,etc/corosync,etc/ringlet,sleepless} "medium$1"
	ln -s /usr/bin/false "$node/sleepless/sleep"
	ln -sfn ../run "$node/var/run"
	cp "$project"/node/tree/usr/lib/ringlet/{quorum-certificate,await-join} "$node/"
	take_medium "$1"
	cp -r "medium$1/plan/root/etc/ringlet/quorum" "$node/etc/ringlet/"
}
take_medium() { # K
	local node=node$1 medium=medium$1
	xorriso -osirrox on -indev "demo-$node.iso" -extract /ringlet/plan.img plan.img >/dev/null 2>&1
	(cd "$medium" && cpio -idu --quiet <../plan.img)
	rm plan.img
	cp -f "$medium"/plan/root/etc/corosync/* "$node/etc/corosync/"
	sed -i 's/to_stderr: no/to_stderr: yes/' "$node/etc/corosync/corosync.conf"
	printf 'system {\n\tsched_rr: no\n}\n' >>"$node/etc/corosync/corosync.conf" # a right that name spaces do not give
}
plug() { # K: into the LAN; its two addresses are the node's
	unshare -nmu --propagation private sleep infinity &
	space[$1]=$!
	until [ "$(readlink "/proc/${space[$1]}/ns/net")" != "$(readlink /proc/self/ns/net)" ]; do sleep 0.1; done
	ip link add "plug$1" type veth peer name eth0 netns "${space[$1]}"
	ip link set "plug$1" master lan up
	at "$1" sh -c "hostname node$1; ip link set lo up; ip link set eth0 up; ip address add 192.168.2.14$1/24 dev eth0
		ip address add 10.254.254.$((16 + $1))/32 dev lo && ip route add 10.254.254.$((19 - $1)) via 192.168.2.14$((3 - $1))
		mount --rbind /dev $tmp/node$1/dev && mount -t tmpfs shm $tmp/node$1/dev/shm && mount -t proc proc $tmp/node$1/proc
		mount -t tmpfs run $tmp/node$1/run && mkdir -p $tmp/node$1/run/corosync-qdevice"
}
at() { nsenter --target "${space[$1]}" --net --mount --uts "${@:2}"; }          # K COMMAND...
in_node() { at "$1" chroot "$tmp/node$1" "${@:2}"; }                       # K COMMAND...: of the image
start_corosync() { # K
	in_node "$1" /usr/sbin/corosync -f >>"node$1.log" 2>&1 &
	corosync[$1]=$!
	until in_node "$1" /usr/sbin/corosync-cmapctl >/dev/null 2>&1; do
		kill -0 "${corosync[$1]}" || fail "corosync of node$1 has ended"
		sleep 0.2
	done
}
start_node() { # K
	start_corosync "$1"
	in_node "$1" /quorum-certificate || fail "node$1 cannot use its certificate"
	# It ends when it meets a forged device, and its unit starts it again.
	until in_node "$1" /await-join && in_node "$1" /usr/sbin/corosync-qdevice -f; do sleep 2; done >>"device-of-node$1.log" 2>&1 &
}
start_device() { # TLS [MORE SETTINGS]
	corosync-qnetd -4 -f -s "$1" -l 192.168.2.2 -S "lock_file=$tmp/qnetd.pid,local_socket_file=$tmp/qnetd.socket${2:+,$2}" >>qnetd.log 2>&1 &
	device=$!
}

# --- what they say -------------------------------------------------------------------------------

status() { in_node "$1" /usr/sbin/corosync-quorumtool -s 2>&1 || true; } # K
votes() { status "$1" | sed -n 's/^Total votes: *//p'; }
quorate() { status "$1" | grep -q '^Quorate: *Yes'; }
has_votes() { [ "$(votes "$1")" = "$2" ] && quorate "$1"; } # K VOTES
both_have() { has_votes 1 "$1" && has_votes 2 "$1"; }       # VOTES
not_quorate() { ! quorate "$1"; }
only_first_goes_on() { has_votes 1 2 && ! quorate 2; }
comes_about() { await "$@" && say "$1"; } # WHAT COMMAND...
# Whether await-join lets the device register without a pause: its sleep fails.
joins_at_once() { in_node "$1" /usr/bin/env PATH="/sleepless:$PATH" /await-join; } # K
declare -a space corosync
make_media
ip link set lo up
ip link add lan type bridge mcast_snooping 0 forward_delay 0
ip link set lan up
ip address add 192.168.2.2/24 dev lan
for k in 1 2; do make_node $k && plug $k; done
start_device req
for k in 1 2; do start_node $k; done
began=$SECONDS
comes_about "both nodes and the device vote" both_have 3
# As a machine that lost its power: nothing comes from it any more, no end of a connection either. Corosync says it when
# it loses quorum, be it for a moment.
before=$(wc -l <node2.log)
ip link set plug1 nomaster
comes_about "node1 is gone, node2 has its vote and the device's" has_votes 2 2
tail -n "+$((before + 1))" node2.log >since
grep -q 'A new membership' since || fail "node2 has not missed node1"
grep -q 'non-primary' since && fail "node2 had no quorum for a while"
comes_about "node1, alone, has no quorum" not_quorate 1
ip link set plug1 master lan
comes_about "node1 is back" both_have 3

# Ports of a bridge that are isolated reach the bridge, where the device is, and not each other.
for k in 1 2; do bridge link set dev plug$k isolated on; done
comes_about "they lose each other, and the device votes with node1" only_first_goes_on
until ((SECONDS - began > 14)); do sleep 1; done # a token and 10 s
joins_at_once 2 || fail "a node that has run for long is kept from the device"
for k in 1 2; do bridge link set dev plug$k isolated off; done
comes_about "they have found each other" both_have 3

kill "$device"
comes_about "without the device they have two votes" both_have 2
wait "$device" || true

forged() { # WHAT TLS WORDS: both nodes say them, and have no third vote
	start_device "$2"
	for k in 1 2; do comes_about "node$k refuses $1" grep -q "$3" "device-of-node$k.log"; done
	both_have 2 || fail "$1 votes"
	kill "$device"
	wait "$device" || true
}
mv /etc/corosync/qnetd/nssdb true.nssdb
corosync-qnetd-certutil -i >/dev/null 2>&1
forged "a machine without TLS" off 'Incompatible tls'
forged "one with another authority" on 'certificate verification failure'
start_device on nss_db_dir=true.nssdb
comes_about "the device is back" both_have 3

sed -i 's/^quorum-tls = on/quorum-tls = off/' demo.conf
desk 0 demo-node2.iso iso demo.conf -o . --base base.iso
kill "$device"
wait "$device" || true
for k in 1 2; do
	in_node $k /usr/sbin/corosync-cfgtool -H --force >/dev/null
	wait "${corosync[$k]}" || true
	take_medium $k
done
start_device off
began=$SECONDS
start_corosync 1
comes_about "node1 starts alone, and gets the device's vote" has_votes 1 2
[ $((SECONDS - began)) -ge 10 ] || fail "node1 registered the device at a time when it might have been joining node2"
start_corosync 2
comes_about "node2 has joined" quorate 2
joins_at_once 2 || fail "a node that has joined is kept from the device"
comes_about "without TLS on either side, both nodes and the device vote" both_have 3
