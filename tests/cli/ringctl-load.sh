#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl load on a captured tree whose counters and clock move on: rates, history, addresses, and Prometheus's file.
set -eu
tests/needs jq || exit
export LD_LIBRARY_PATH=$PWD/${BIN:-build/san}/libvirt
. tests/fake/cluster.sh
fake_node
prom=root/var/lib/prometheus/node-exporter
mkdir -p $prom
load() { "$ringctl" load "$@" --root root; }

# So long after the node's start, a quarter of its two processors was busy, and web has used half of one of its two.
at() { # SECONDS [WEB'S-START]
	local ran=$(($1 - ${2:-0}))
	line root/proc/uptime "$1.00 0.00"
	printf 'cpu  %d 0 0 9 9 0 0 0 0 0\ncpu0 0\ncpu1 0\nbtime 1800000000\n' $(($1 * 50)) >root/proc/stat
	line root/proc/41/stat "41 (qemu) (x 1) S 1 40 40 0 -1 0 0 0 0 0 $((ran * 40)) $((ran * 10)) 0 0 20 0 5 0 ${2:-0}00 9 256 0"
	printf 'rchar: 1\nread_bytes: %d\nwrite_bytes: %d\ncancelled_write_bytes: 0\n' $((ran * 1024)) $((ran * 2048)) >root/proc/41/io
	line root/proc/41/cgroup '0::/machine.slice/machine-web.scope/libvirt/emulator'
	line root/sys/fs/cgroup/machine.slice/machine-web.scope/cpu.pressure "some avg10=0.00 total=$((ran * 35000))"
	line root/proc/diskstats " 147 0 drbd0 $1 0 8 $1 $(($1 * 3)) 0 8 $(($1 * 9)) 0 0 0"
	printf 'Inter-|\n face |\nvnet10: 9 9 0 0 0 0 0 0 9 9\n vnet1: %d 1 0 0 0 0 0 0 %d 1\n' $((ran * 30)) $((ran * 40)) |
		put root/proc/net/dev
}
status_of() { # NAME PID
	line "root/run/libvirt/qemu/$1.xml" "<domstatus state='running' pid='$2'><domain><memory>2097152</memory><vcpu>2</vcpu>
	<devices><interface><mac address='52:54:00:00:00:0a'/><target dev='vnet1'/></interface>
	<channel><target name='org.qemu.guest_agent.0' state='connected'/></channel></devices></domain></domstatus>"
}
printf 'MemTotal: 8388608 kB\nMemFree: 1 kB\nMemAvailable: 6291456 kB\n' >root/proc/meminfo
status_of web 41
status_of dead 42
put root/proc/net/arp <<'END'
IP address       HW type     Flags       HW address            Mask     Device
192.0.2.8        0x1         0x0         52:54:00:00:00:0a     *        br0
192.0.2.9        0x1         0x2         52:54:00:00:00:0a     *        br0
END
play virsh 'echo "$*" >>asked; cat answer'
on_ssh 'echo ssh >>asked; exit 255'
jq -c . >answer <<'END'
{"return": [7, {"hardware-address": "02:42:00:00:00:01", "ip-addresses": [{"ip-address": "172.17.0.1"}]},
 {"hardware-address": "52:54:00:00:00:0A", "ip-addresses": [{"ip-address": "fe80::1"}, {"ip-address": "2001:DB8::7"},
  {"ip-address": "1\"} 1"}, {"ip-address": "169.254.1.1"}, {"ip-address": "192.0.2.7"}]}]}
END

# Before the first record there are no rates, and a look asks nobody.
at 1000
load --json >said
json_is '[.node.cpu, .node.memory, .volumes[0].spare_memory, [.guests[] | .name, .cpu, .addresses]]' '[null,2147483648,null,["web",null,["192.0.2.9"]]]'
[ ! -e asked ] || fail "$(cat asked)"

# A timer that is late leaves no gap. The agent is asked once, with a time limit.
line root/run/ringlet/hosts/node3.look 'MemTotal: 2097152 kB'
for second in 1000 1060 1185; do at $second && load collect; done
equals "$(cat asked)" 'qemu-agent-command web {"execute":"guest-network-get-interfaces"} --timeout'
load --json >said
json_is '[.node.cpu == 25, (.volumes[0] | .guest_memory, .other, .spare_memory)]' '[true,2147483648,"node3",1610612736]'
json_is '.guests[0] | [.cpu == 25, .memory, .read, .written, .received, .sent, .addresses]' '[true,1048576,1024,2048,40,30,["192.0.2.7","2001:db8::7"]]'
load >said
matches '^r1 .* 2\.0 GiB +node3: no$' '^web +25 % .* 192\.0\.2\.7$'
load history web >said
json_is '[.hour.from, .hour.sent[-4:], .day.from, .day.read[-2:]]' '[1799997540,[null,30,30,30],1799915400,[null,1024]]'
grep -qx 'ringlet_guest_cpu_seconds_total{guest="web"} 592.5' $prom/ringlet-load.prom || fail "$(cat $prom/*)"
! grep -vE '^(# (HELP [a-z_]+ .+|TYPE [a-z_]+ (gauge|counter))|[a-z_]+(\{([a-z]+="[^"\\]+",?)+\})? [0-9.e+]+)$' $prom/ringlet-load.prom ||
	fail "not Prometheus's format"

# After a new start its counters begin anew, and its addresses may be others. A libvirt that has hung is left alone.
touch root/run/ringlet/load/libvirt-silent
at 1245 1200
load collect
load --json >said
json_is '.guests[0] | [.cpu, .read, .addresses]' '[null,null,["192.0.2.9"]]'
[ "$(wc -l <asked)" = 1 ] || fail "$(cat asked)"

# An hour later, the old minutes are not taken for new ones. A damaged history begins anew.
at 4800 1200
load history web >said
json_is '[(.hour.read | unique), (.day.read | unique)]' '[[null],[null,1024]]'
truncate -s 100 root/run/ringlet/load/guest-web.*
load history web >said
json_is '.day.read | unique' '[null]'

# An answer that would fill the node's memory is not read.
rm root/run/ringlet/load/libvirt-silent
jq -c '.ballast = [range(100000) | {}]' answer >long && mv long answer
load collect
load --json >said
json_is '.guests[0].addresses' '["192.0.2.9"]'
[ "$(wc -l <asked)" = 2 ] || fail "$(cat asked)"
! load history ../x 2>/dev/null || fail "any name will do"

# Three weeks later, on a node that has only the volume, the month has what was known at the last quarter of an hour.
line $guests/web/domain.xml '<domain/>'
for second in 5280 5340 5400; do at $second 1200 && load collect; done
rm -r root/run/ringlet/load
for second in 1799940 1800000; do at $second 1200 && load collect; done
load history --month >said
json_is '[.month.cpu[] | select(. == 25)] | length' 2
rm -r root/run/ringlet/load root/var/lib/ringlet/load.1
load history web --month >said
json_is '.month | [.read, .latency, .cpu_wait] | map(map(values + 0))' '[[1024,1024],[2.5,2.5],[3.5,3.5]]'
json_is '.month | .from + .step * (.read | index(1024))' 1800000000
json_is '.day.read | map(values)' '[1024]'
