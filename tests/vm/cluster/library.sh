#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# What the page's forms and tasks ask of the nodes: an ISO follows its guest, plans tell the truth, and a move is cancelled.
# shellcheck disable=SC2016 # it is the nodes that expand it
dir=build/library
# shellcheck source=../lib/lib.sh
. "$(dirname "$0")/../lib/lib.sh"
# shellcheck source=../lib/scenario.sh
. "$(dirname "$0")/../lib/scenario.sh"
# shellcheck source=../lib/failures.sh
. "$(dirname "$0")/../lib/failures.sh"

json_holds() { # NODE COMMAND FILTER
	on "$1" "ringctl $2 --json" >"$dir/said" || :
	jq -en "input | $3" "$dir/said" >/dev/null
}
expect() { json_holds "$@" || fail "$what: ringctl $2: not $3: $(cat "$dir/said")"; }
reads_cd() { # NODE VOLUME: the guest's QEMU has a true copy open
	on "$1" "ls -l /proc/\$(cat /run/libvirt/qemu/reader.pid)/fd | grep /srv/$2/iso/tools.iso && sha256sum /srv/$2/iso/tools.iso" |
		grep "^$(sha256sum <"$dir/tools.iso" | cut -c -64) "
}

copied() {
	local create='guest create reader --volume r2 --memory 64M --disk 16M --emulate --iso /srv/r1/iso/tools.iso'
	mark "a guest on r2 gets an ISO that was uploaded to r1"
	xorriso -as mkisofs -quiet -o "$dir/tools.iso" docs
	xz -0 <"$dir/tools.iso" >"$dir/packed"
	feed node1 "ringctl storage upload r1 tools.iso.xz --resume --size $(wc -c <"$dir/packed")" <"$dir/packed" || fail "no upload"
	expect node3 "$create --plan" '.afterwards.nodes | map(.name) == ["node2", "node1"]'
	on node2 test ! -e /srv/r2/iso/tools.iso -a ! -e /srv/r2/guests/reader || fail "the plan has left files"
	on node3 "ringctl $create" || fail "the guest is not created"
	reads_cd node2 r2 || fail "it has no copy on r2"
}

changed() {
	local revision
	mark "it is changed by two people, and moves with its CD"
	expect node1 'guest show reader' '.at_reboot == {}'
	revision=$(jq -r .revision "$dir/said")
	on node1 "ringctl guest set reader --memory 96M --revision $revision" || fail "the first change is refused"
	fails_on node3 "ringctl guest set reader --memory 128M --revision $revision" || fail "the stale change is not refused"
	expect node3 'guest show reader' '[.at_reboot.memory[] / 1048576] == [64, 96]'
	on node1 ringctl guest move reader r3 || fail "it has not moved"
	reads_cd node3 r3 || fail "it has no copy on r3"
	expect node1 'guest show reader' '[.at_reboot.memory[] / 1048576] == [64, 96]'
	expect node1 'guest show debian' '.at_reboot == {}'
}

cancelled() {
	local move='.tasks | map(select(.command | index("move") and index("debian")))[-1]'
	mark "the move of debian is cancelled from a third node"
	on node2 'ringctl guest move debian r3 >/run/move 2>&1 &
		until grep -q ^copying /run/move; do kill -0 $! || { cat /run/move; exit 1; }; sleep 0.2; done' || fail "no copy begins"
	expect node3 tasks "$move"' | .state == "running" and .cancellable and .person == "root"'
	on node3 ringctl tasks cancel "$(jq -r "$move.id" "$dir/said")" || fail "it cannot be cancelled"
	until_true 300 "the task has ended" json_holds node1 tasks "$move"'.state != "running"'
	expect node1 tasks "$move"'.state == "cancelled"'
	until_true 120 "the copy is gone" output_lacks node3 'ls -A /srv/r3/guests' debian
	on node1 ringctl tasks | sed 's/^/seen: /'
	slack=30 ran_on debian
}

measured() {
	mark "r1 tells what fills it"
	on node1 "ringctl guest snapshot guest1 before --description 'für <alle>'" || fail "no snapshot"
	expect node2 'storage usage r1' '(.items | map(.size) | add) + .rest + .free == .size and
		.items[0].name == "debian" and any(.items[]; .description == "für <alle>") and any(.items[]; .name == "tools.iso")'
	on node2 ringctl storage usage r1 | sed 's/^/seen: /'
	status_has node2 ".machine | .uptime > 0 and .kernel == \"$(on node2 uname -r)\"" || fail "node2 does not tell its kernel and uptime"
}

failed_over() {
	mark "node3 is killed"
	cut_power node3
	until_true 900 "the guest has its CD on node2" reads_cd node2 r3
	until_true 900 "guest3 answers from elsewhere" starts_again guest3
	judge guest3 360
	expect node2 'guest show reader' '.at_reboot == {}'
	expect node1 tasks '.unknown == ["node3"]'
	mark "a guest is planned without its standby"
	expect node1 'guest create late --memory 64M --disk 16M --emulate --plan' '.afterwards.failover != true'
	echo "seen: with a dead standby, a plan took $(elapsed) s"
}

needs xorriso xz
scenario copied changed cancelled measured failed_over
