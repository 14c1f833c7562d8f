#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The page of a cluster that runs, as a person uses it from the LAN. Arguments: actions of tests/page/live.mjs.
# The first may be hot_added, and then the last hot_added_failover. Or the only one is failed_disk.
dir=build/page
# shellcheck source=../lib/desk.sh
. "$(dirname "$0")/../lib/desk.sh"
# shellcheck source=../lib/kernels.sh
. tests/vm/lib/kernels.sh
# shellcheck source=../lib/hot-added.sh
. tests/vm/lib/hot-added.sh

# The certificate is one that a browser trusts with the cluster's authority, and nothing works without a login.
strangers() {
	local ask=(curl --silent --show-error --noproxy '*' --cacert "$installed/demo-ca.crt" --include)
	on node1 '! pgrep cockpit' || fail "the page runs while nobody looks"
	"${ask[@]}" https://192.168.2.141/ | grep -i '^x-frame-options: sameorigin' || fail "no page, or one for foreign frames"
	"${ask[@]}" https://192.168.2.141/cockpit/static/branding.css | grep '</b> .* demo' || fail "the login lacks the names"
	"${ask[@]}" --user root:wrong https://192.168.2.141/cockpit/login | grep '^HTTP/1.1 401' || fail "any password will do"
	"${ask[@]}" http://192.168.2.141:443/ | grep '^HTTP/1.1 301' || fail "the login is offered without TLS"
	# Every 16 KiB of a connection, cockpit-tls 337 would overlook the end of a request.
	for length in 600 601; do
		[ "$("${ask[@]}" --max-time 100 --header "X-Filler: $(printf "%0${length}d" 0)" \
			'https://192.168.2.141/cockpit/static/branding.css?[100-199]' | grep -ac 'HTTP/1.1 200')" = 100 ] || fail "a request stalls"
	done
}

# --- for the actions under Settings; they run beside a "||", where "set -e" does not hold

migrate_web() {
	mark "node1 is drained while the console of web is open"
	on node1 ringctl drain --live || fail "ringctl drain ended with $?"
	ran_on guest1
}
shell_is_noted() {
	on node1 ringctl events --json | jq -e '.events[] | select(.code == "shell" and .subject == "node2" and .person == "root")'
}

offer_update() {
	offer good-update true
	all_have 'cat /proc/sys/kernel/random/boot_id >/root/boot-before' || fail "a node does not answer"
	mark "an update from the browser"
}
is_updated() { on "$1" 'dpkg -s good-update && ! grep -f /root/boot-before /proc/sys/kernel/random/boot_id'; } # NODE
job_ended() { on "$1" ringlet here job >"$dir/job" && jq -e '.state != "running"' "$dir/job"; }                # NODE
turn_over() { pause 10 && { is_updated "$1" || job_ended "$2"; }; }                                            # NODE DRIVER
update_ends() {
	local node
	for node in node1:node3 node2:node3 node3:node1; do
		until_true 1200 "${node%:*} has had its turn" turn_over "${node%:*}" "${node#*:}"
	done
	until_true 900 "the job has ended" job_ended node1
	jq -r .log "$dir/job"
	jq -e '.state == "done" and .driver == "node1"' "$dir/job" || fail "node1 has not brought the job to its end"
	for node in $nodes; do is_updated "$node" >/dev/null || fail "$node was not updated and restarted"; done
	echo "seen: the update took $(elapsed) s"
	ran_on guest1 guest2 guest3
	all_write
}
old_copy_is_refused() {
	local status=0
	"$ringlet" apply "$desk/demo.conf" --keep-release >"$dir/said" 2>&1 || status=$?
	[ $status = 1 ] && grep -F 'set [backup] keep-daily = 9' "$dir/said" && return
	fail "ringlet apply ended with $status: $(cat "$dir/said")"
}

# --- a failed disk: from the finding to a healthy cluster by clicks. Only the hands at the server are played here.

fail_disk() {
	local name
	mark "disk 3 of node2 fails, and is replaced in the browser"
	name=$(on node2 ringctl disk --json | jq -er '.[] | select(.number == 3).name') || fail "node2 has no disk 3"
	on node2 "mdadm /dev/md/own --fail /dev/${name}4" || fail "the disk does not fail"
}
swap_disk() {
	local bay=("$ringlet" vm "$profile" node2 --dir "$dir" --medium none)
	"${bay[@]}" --pull 3 || fail "the disk cannot be pulled"
	qemu-img create -q -f qcow2 "$dir/node2-disk3.qcow2" "$(stat -c %s "$installed/node2-disk3.raw")" || fail "no new disk"
	"${bay[@]}" --insert 3 --serial 3=NEW3 || fail "node2 takes no other disk" # the status knows disks by their serials
	on node2 'echo 100000 >/proc/sys/dev/raid/speed_limit_min' # beside guests that never rest, md would take most of an hour
	until_true 60 "node2 offers the new disk" status_has node2 'any(.findings[]; .code == "disk-missing" and .remedy)'
}
failed_disk() {
	clicks disk
	on node2 ringctl disk --json | jq -e 'map(select(.number).state) | length == 4 and all(. == "in-sync")' || fail "not four disks in sync"
	last_part=1 mend # no limit for pauses: the browser takes the processors from the guests
	has_events node1 'all(.code | IN("disk-slow", "array-hangs", "root-hangs", "cable-lossy") | not)' ||
		fail "the rebuild has raised a finding"
}

needs node chromium curl oathtool
[ $# -gt 0 ] || set -- sight create serial
[ "$1" = hot_added ] || debian=off
begin
if [ "$1" = failed_disk ]; then
	failed_disk
	exit
fi
if [ "$1" = hot_added ]; then
	hot_added
	shift
fi
at_end=true
if [ "${*: -1}" = hot_added_failover ]; then
	at_end=hot_added_failover
	set -- "${@:1:$#-1}"
fi
strangers
xorriso -as mkisofs -quiet -o "$dir/small.iso" docs
truncate -s ">5M" "$dir/small.iso" # more than the page sends without a receipt
[ $# = 0 ] || clicks "$@"
$at_end
judge_all_time
