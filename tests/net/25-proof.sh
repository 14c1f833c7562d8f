#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Three nodes exchange their proofs, with this machine's bird. A probe that hangs stops no proof. Traffic avoids a lossy
# cable, and returns to it when the detour fails. Arrays are plain files, and libvirt is tests/cli/libvirt.c.
# A lossy LAN, low memory and a mirror that keeps reconnecting reach the other nodes too.
. "$(dirname "$0")/lib.sh"
bin=$(realpath "${BIN:-build/san}")
tests/needs nft jq birdc perl || exit

start() { # NODE
	LD_LIBRARY_PATH=$bin/libvirt ip netns exec "$net-node$1" "$bin/ringctl" monitor proof --root "$tmp/node$1" >>"$tmp/proof$1.log" 2>&1 &
	echo $! >"$tmp/proof$1.pid"
}
stop() { kill "$(cat "$tmp/proof$1.pid")" && wait "$(cat "$tmp/proof$1.pid")"; } # NODE
ask() { jq -r ".proofs | $2" "$tmp/node$1/run/ringlet/proofs" 2>/dev/null; }     # NODE QUERY
good='map(select(([.probes[]] | unique) == ["passed"] and [.cables[].state] == ["good", "good"])) | length'
ids='map(.profile_id) | unique | length'

net_make 3
for k in 1 2 3; do
	root=$tmp/node$k
	mkdir -p "$root/run/ringlet" "$root/run/bird" "$root/var/lib/ringlet" "$root/dev/md"
	ln -s "$tmp/bird$k" "$root/run/bird/bird.ctl"
	touch "$root/run/libvirtd.pid"
	mkfifo "$root/dev/kmsg"
	head -c 4096 /dev/zero | tee "$root/dev/md/own" >"$root/dev/md/copy"
	cp "$tmp/c.conf" "$root/etc/ringlet/profile.conf"
	echo "# of node $k" >>"$root/etc/ringlet/profile.conf"
	printf '[node]\nindex = %s\nname = node%s\ncluster-id = 00000000-0000-4000-8000-000000000001\n' $k $k >"$root/etc/ringlet/node.ini"
done
await_output 0 by_lan
for k in 1 2 3; do start $k; done
for k in 1 2 3; do await_output 3 ask $k "$good"; done
equals "$(ask 1 "$ids")" 1 "how many profiles there are"

# News do not wait for the next round. Those are 10 s apart, so that these 16 changes would take 150 s.
at_once() { # FUNCTION: makes two changes, and awaits each
	began=$(date +%s)
	for _ in $(seq 8); do "$1"; done
	took=$(($(date +%s) - began))
	echo "seen: $1: 16 changes are known after $took s"
	[ $took -lt 100 ] || fail "$1: news wait for the next round"
}

relay() { echo "$1" >"$tmp/next" && mv "$tmp/next" "$tmp/node2/run/ringlet/relay/findings"; } # JSON
findings() {
	relay '[{"code":"disk-missing","node":"node2","subject":"3"}]'
	for k in 1 3; do await_output disk-missing ask $k '.[1].findings[0].code'; done
	relay '[]'
	await_output null ask 1 '.[1].findings'
}
at_once findings

edit() { sed "$1" "$tmp/c.conf" >"$tmp/next" && mv "$tmp/next" "$tmp/node3/etc/ringlet/profile.conf"; } # SED-SCRIPT
profiles() {
	edit ''
	await_output 1 ask 1 "$ids"
	edit 's/^name = c$/&\ndomain = example.org/'
	await_output 2 ask 1 "$ids"
}
at_once profiles

# Meanwhile node3's root hangs, for nobody reads this pipe, and its copy fails.
rm "$tmp/node3/var/lib/ringlet/probe" "$tmp/node3/dev/md/copy"
mkfifo "$tmp/node3/var/lib/ringlet/probe"
at 2 nft -f - <<END
table netdev lossy { chain in { type filter hook ingress device "to-node1" priority 0; numgen inc mod 10 0 drop; }; }
END
at 3 nft -f - <<END
table netdev lossy { chain in { type filter hook ingress device "lan0" priority 0; numgen inc mod 5 0 drop; }; }
END
mkdir -p "$tmp/node3/proc" "$tmp/node3/run/libvirt/qemu"
printf 'MemTotal: 1504256 kB\nMemAvailable: 52224 kB\n' >"$tmp/node3/proc/meminfo"
for volume in r1 r3; do # node3 is the standby of r1
	echo "<memory unit='KiB'>${volume#r}048576</memory><source file='/srv/$volume/guests/a/disk1.raw'/>" >"$tmp/node3/run/libvirt/qemu/$volume.xml"
done
# With O_DIRECT, a pipe gives one line to each read, as the kernel's log does.
perl -MFcntl -e 'fcntl STDOUT, F_SETFL, O_DIRECT; syswrite STDOUT, "6,1,2,-;drbd r1: $_\n" for (@ARGV) x 3' \
	'peer( Primary -> Unknown ) conn( Connected -> Timeout )' 'conn( WFConnection -> WFReportParams )' >"$tmp/node3/dev/kmsg"
await_output '1 3 2' way 1 2
await_output '4 4 3' ask 2 'map(.lan_lossy) | join(" ")'
await_output '51 1 2977 1024 1' ask 1 '.[2] | [.memory, .memory_low, .own, .copy, .flapping] | join(" ")'
await_output '2 3 1' way 2 1
await_output 'lossy loss true' ask 3 '.[0].cables[0] | "\(.state) \(.symptom) \(.avoided)"'
await_output 'true failed true' ask 1 '.[2] | "\(.waiting.root > 20) \(.probes.copy) \(.age < 15)"'

# A daemon that stops gives the cable back, and so does one whose detour fails.
await_output true ask 2 '.[1].cables[0].avoided'
stop 2
birdc -s "$tmp/bird2" show protocols | grep -q 'to-node1 .* start' || fail "node2 still avoids the cable"
# Only its routes tell node1 of that: node3's daemon stands still, and proofs are good for a minute.
kill -STOP "$(cat "$tmp/proof3.pid")"
pull 2 "0 1"
PATIENCE=45 await_output '1 2' way 1 2
kill -CONT "$(cat "$tmp/proof3.pid")"

# After a restart the proofs of the others still count. A new ring ends the daemon, for systemd to start it again.
start 2
await_output 3 ask 2 length
printf '[node node4]\naddress = 192.0.2.14\n' | cat "$tmp/c.conf" - >"$tmp/next"
mv "$tmp/next" "$tmp/node1/etc/ringlet/profile.conf"
await_output '' find "$tmp/node1/run/ringlet" -name proofs
echo "seen: node1 logged: $(paste -sd ';' "$tmp/proof1.log")"
