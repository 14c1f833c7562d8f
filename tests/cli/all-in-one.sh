#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# One medium for all nodes: checks its plans with cpio and sha256sum, its menu, inspect and reset.
set -eu
. tests/lib.sh
make_tmp
extract() { xorriso -osirrox on -indev "$1" -extract "$2" "$3" >/dev/null 2>&1 && chmod u+rw "$3"; } # ISO PATH FILE
unpack() { (mkdir "$2" && cd "$2" && cpio -id --quiet <"../$1" 2>/dev/null); } # ARCHIVE FOLDER
tests/needs xorriso cpio xxhsum grub-script-check || exit
tests/cli/mini-iso "$tmp/base.iso"
cp profiles/demo.conf profiles/seven.conf "$tmp"
cd "$tmp"
cp base.iso base.kept

# Without matches the menu has an entry for each node and waits for a person.
"$ringlet" iso --all-in-one demo.conf -o out --base base.iso >said 2>&1 || fail "stamping: $(cat said)"
matches '^out/demo.iso  '
matches '^demo.conf:[0-9]*: warning: node1 has no match, so the machines cannot find out which node they are: the boot menu will wait'
[ "$(ls out)" = demo.iso ] || fail "other files in out/: $(ls out)"
[ "$(stat -c %a out/demo.iso)" = 600 ] || fail "readable by others"
extract out/demo.iso /isolinux/stamp.cfg menu
grep -q '^MENU TITLE Ringlet .*: cluster demo, all 3 nodes$' menu || fail "menu title: $(cat menu)"
if [ "$(grep '^TIMEOUT' menu)" != 'TIMEOUT 0' ]; then fail "a menu with nothing to start counts down"; fi
[ "$(grep -c '^LABEL' menu)" = 3 ] || fail "not one entry a node: $(cat menu)"
for node in node1 node2 node3; do
	grep -A 6 "^LABEL node-$node$" menu | grep -q " ringlet.mode=install ringlet.node=$node$" || fail "$node: $(cat menu)"
done
extract out/demo.iso /boot/grub/stamp.cfg grub
grep -qx 'set timeout=-1' grub || fail "GRUB counts down: $(cat grub)"
grep -qx "menuentry '2 Install node2, 192.168.2.142, on this machine' --hotkey=2 --id node-node2 { start .* quiet \
ringlet.mode=install ringlet.node=node2; }" grub || fail "GRUB: $(cat grub)"
grub-script-check grub || fail "GRUB does not understand it"

# With a match for each node the first entry finds the node by itself, and starts after a countdown.
sed -e '/^address.*141/a match = serial:B5R4VB1' -e '/^address.*142/a match = uuid:4c4c4544-0035-5210-8034-c2c04f564231' \
	-e '/^address.*143/a match = mac:52:54:00:ab:00:01' demo.conf >match.conf
cp demo.secrets match.secrets
"$ringlet" iso --all-in-one match.conf -o out --base base.iso >said 2>&1 || fail "stamping: $(cat said)"
if grep -q ": warning: " said; then fail "warned: $(cat said)"; fi
extract out/demo.iso /isolinux/stamp.cfg menu
grep -q '^TIMEOUT 50$' menu || fail "no countdown: $(cat menu)"
[ "$(grep '^LABEL' menu | head -n 1)" = 'LABEL install' ] || fail "the first entry: $(cat menu)"
grep -A 3 '^LABEL install$' menu | grep -q 'MENU DEFAULT' || fail "not the default: $(cat menu)"
grep -A 6 '^LABEL install$' menu | grep -q ' ringlet.mode=install$' || fail "it names a node: $(cat menu)"
rm grub
extract out/demo.iso /boot/grub/stamp.cfg grub
for line in 'set timeout=5' 'set default=install'; do
	grep -qx "$line" grub || fail "no '$line' in GRUB's menu: $(cat grub)"
done

# It has the plans of all nodes, each as on the node's own medium, and the profile once.
extract out/demo.iso /ringlet/plan.img plan.img
unpack plan.img all || fail "cpio"
(cd all/plan && sha256sum --quiet -c SHA256SUMS) || fail "the sums do not hold"
LC_ALL=C sort -c -k 2 all/plan/SHA256SUMS || fail "SHA256SUMS is not sorted"
[ "$(cd all/plan && echo *)" = 'SHA256SUMS medium.sha256 nodes profile.conf' ] || fail "in the plan: $(ls all/plan)"
"$ringlet" iso match.conf -o own --base base.iso >said
for node in node1 node2 node3; do
	extract own/demo-$node.iso /ringlet/plan.img own.img
	unpack own.img $node || fail "cpio"
	for what in node.ini root; do
		diff -r --no-dereference $node/plan/$what all/plan/nodes/$node/$what >said || fail "$node: $(cat said)"
	done
	(cd $node/plan/root && find . -exec stat -c '%a %n' {} +) | sort >one
	(cd all/plan/nodes/$node/root && find . -exec stat -c '%a %n' {} +) | sort | cmp - one || fail "$node: modes"
	cmp $node/plan/profile.conf all/plan/profile.conf || fail "profile"
done

# inspect as text and JSON, damage in any plan, stamping again, and reset.
"$ringlet" inspect out/demo.iso >said || fail "inspect: $(cat said)"
matches '^out/demo.iso: ISO for all nodes$'
matches '^node:     node2 \(number 2\), 192.168.2.142, uuid:4c4c4544-0035-5210-8034-c2c04f564231$'
matches '^medium: .*, intact$'
matches '^  0400 .* nodes/node3/root/etc/corosync/authkey  \(secret\)$'
"$ringlet" inspect --json out/demo.iso >said
says '"match": "mac:52:54:00:ab:00:01"'
cp out/demo.iso hurt.iso
at=$(grep -abo -- 'index = 3' hurt.iso | head -n 1 | cut -d: -f1)
printf 'y' | dd of=hurt.iso bs=1 seek=$((at + 4)) conv=notrunc status=none
ends 1 "$ringlet" inspect hurt.iso
says 'nodes/node3/node.ini is not what was stamped'
"$ringlet" iso match.conf node2 -o again --base out/demo.iso >said
cmp again/demo-node2.iso own/demo-node2.iso || fail "stamped over one for all it is another one"
"$ringlet" iso --all-in-one match.conf -o - --base base.iso 2>said | cmp - out/demo.iso || fail "the stream differs"
"$ringlet" reset out/demo.iso >said
cmp out/demo.iso base.kept || fail "not the base ISO again"

# Seven nodes fit, with a second installation offered for each. A plan that is too large is refused with its size.
for existing in refuse own erase; do
	sed "s/^\[disks\]/&\nexisting = $existing/" seven.conf >seven-$existing.conf
	"$ringlet" iso --all-in-one seven-$existing.conf -o out --base base.iso >said 2>&1 || fail "seven: $(cat said)"
	"$ringlet" inspect out/seven.iso >said || fail "seven: $(cat said)"
	rm out/seven.iso
done
comment=$(awk 'BEGIN { for (i = 0; i < 400; i++) printf "A" }')
ssh-keygen -q -t ed25519 -N '' -C "$comment" -f key
for _ in $(seq 400); do cat key.pub; done >many.pub
ends 1 "$ringlet" iso --all-in-one seven.conf -o out --base base.iso --add-ssh-key many.pub
matches "the plan of all nodes has [0-9]* bytes, but the base ISO has room for 1048576: [0-9]* too many"

# So is a profile that is on it eight times, with the reason, and before there are secrets.
{ cat seven.conf; for i in $(seq 1250); do echo "# remark $i about the machine in its rack, who looks after it, and since when it is there"; done; } >long.conf
sed -i 's/^name *= *seven/name = long/' long.conf
ends 1 "$ringlet" iso --all-in-one long.conf -o out --base base.iso
matches "long.conf: note: has 1[0-9]* KiB, and such a medium holds it 8 times; shorten its comments, or make one ISO for each node"
[ ! -e long.secrets ] || fail "secrets were made for a medium that is refused"
"$ringlet" iso long.conf monday -o long --base base.iso >said 2>&1 || fail "one node: $(cat said)"
ends 2 "$ringlet" iso --all-in-one demo.conf node1 -o out --base base.iso
says 'for all nodes'
[ "$(ls out)" = demo.iso ] || fail "left behind: $(ls out)"

put() { # ISO PATH FILE: in place
	dd if="$3" of="$1" bs=2048 conv=notrunc status=none \
		seek="$(xorriso -indev "$1" -find "$2" -exec report_lba 2>/dev/null | awk -F, '/^File data lba/ {print $2 + 0}')"
}

# The three files with which the setup stamps its stick make a whole medium, whose menus lead to the question.
"$ringlet" iso demo.conf --areas -o areas --base base.iso >said 2>&1 || fail "areas: $(cat said)"
cp base.iso stick.iso
for area in ringlet/plan.img isolinux/stamp.cfg boot/grub/stamp.cfg; do put stick.iso /$area areas/$area; done
"$ringlet" inspect stick.iso >said 2>&1 || fail "the stick: $(cat said)"
says node3
[ "$(grep -hor 'ringlet\.mode=[a-z]*' areas/isolinux areas/boot | uniq)" = ringlet.mode=setup ] || fail "it does not ask"
ends 2 "$ringlet" iso demo.conf --areas -o - --base base.iso
says 'needs -o DIR'

# A menu of release 0.3.0, which hides no setup, is whole too.
sed '1,2d; /^# stamp.cfg/,$d' areas/isolinux/stamp.cfg >old
{ cat old; echo "# stamp.cfg sha256 $(sha256sum <old | cut -c 1-64)"; yes ''; } | head -c 4096 >old.cfg
put stick.iso /isolinux/stamp.cfg old.cfg
"$ringlet" inspect stick.iso >said 2>&1 || fail "the older menu: $(cat said)"
