#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The library of ISOs: what may go into a drive, and how it gets to the guest's volume. node1 has r1, and node2 has r2.
# shellcheck disable=SC2016 # played programs expand their own words
set -eu
tests/needs xorriso jq qemu-img xz flock || exit
. tests/fake/cluster.sh
fake_node
captured_plan node2 2 $cluster_id
line node2/proc/self/mounts '/dev/drbd0 /srv/r2 xfs rw 0 0'
r1=root/srv/r1/iso r2=node2/srv/r2/iso
mkdir -p $r1
ln -s root node1
play crm_mon "echo '<pacemaker-result><nodes/><resources>$(for k in 1 2; do
	printf '<resource id="r%s-drbd" role="Promoted" active="true"><node name="node%s"/></resource>' $k $k
done)</resources><status code=\"0\"/></pacemaker-result>'"
on_ssh <<'END'
line=$(printf %s "$line" | sed "s#'/srv/#'$FAKE/$NODE/srv/#")
case $line in
*domcapabilities*) exec virsh ;;
*'drain --look') exec echo 'mounted 0 free=1000000000' ;;
cat*) [ ! -e "$FAKE/on-cat" ] || . "$FAKE/on-cat" ;;
esac
END
play ringctl <<'END'
cd "$FAKE" && words=("${@:3}") && exec "$RINGCTL" "$1" "$2" "--root=$(realpath "${NODE-root}")" "${words[@]/#--root=*/--here}"
END
play rsync '[ ! -e "$FAKE/on-rsync" ] || . "$FAKE/on-rsync"
to=${*: -1}; to=${to/#root@node2-ring:/node2}; from=${*: -2:1}; mkdir -p "$to" && cp -a "${from/%\//\/.}" "$to"'
ok() { succeeds ringctl "$@"; }
new=(--memory 64M --disk 1M --emulate --no-autostart --network none)
has_cd() { # GUEST'S-FOLDER PATH ORIGINAL
	grep -q "source file=.$2. */>" "$1/domain.xml" || fail "$1 lacks $2: $(grep 'source file' "$1/domain.xml")"
	cmp "${1%%/*}$2" "$3"
}
holds() { [ "$(find "$1" -mindepth 1 -printf '%P\n' | sort | xargs)" = "$2" ] || fail "$1 has: $(ls -A "$1")"; } # FOLDER NAMES

# What cannot be a CD.
cd_image cd.iso
line $r1/page.iso '<html>Please sign in</html>'
head -c 200K cd.iso >$r1/part.iso
qemu-img create -q -f qcow2 $r1/disk.iso 1M
xz -k $r1/disk.iso
ok guest create web "${new[@]}"
for case in 'page.iso:is a web page' 'part.iso:is cut off' 'disk.iso:is a disk image' 'disk.iso.xz:is packed' ':is a folder'; do
	refused "${case#*:}" ringctl guest set web --iso "/srv/r1/iso/${case%:*}"
	refused "${case#*:}" ringctl guest create no "${new[@]}" --iso cd.iso --drivers "$r1/${case%:*}"
done
refused 'is a web page' ringctl storage upload r1 up.iso --size "$(wc -c <$r1/page.iso)" <$r1/page.iso
refused 'is cut off' ringctl storage upload r1 up --size 204800 <$r1/part.iso
ok storage list r1 --json
json_is '[.volumes[0].files[].content]' '["disk",null,"broken","broken"]'
rm $r1/*

# UDF alone, an image without its last padding, and what a guest may read as it is.
{ head -c 32768 /dev/zero && printf '\0BEA01\1' && head -c 65536 /dev/zero; } >$r1/udf
head -c -4096 cd.iso >$r1/read.iso
tar -cf $r1/files.tar bin
for file in udf read.iso; do
	ok guest set web --iso /srv/r1/iso/$file
	lacks warning
done
ok guest set web --iso /srv/r1/iso/files.tar && says 'warning: is no CD image'
ok guest eject web
rm $r1/*

# A packed one is unpacked, once.
xz -1 <cd.iso >$r1/cd.iso.xz
ok guest set web --iso /srv/r1/iso/cd.iso.xz --plan && holds $r1 cd.iso.xz
ok guest set web --iso /srv/r1/iso/cd.iso.xz
ok guest create packed "${new[@]}" --iso $r1/cd.iso.xz
has_cd $guests/web /srv/r1/iso/cd.iso cd.iso
has_cd $guests/packed /srv/r1/iso/cd.iso cd.iso
ok storage upload r1 cd.xz --resume --size "$(wc -c <$r1/cd.iso.xz)" <$r1/cd.iso.xz && says 'path /srv/r1/iso/cd.iso'
rm $r1/cd.iso.xz
holds $r1 cd.iso

# The firmware.
uefi=(-e data -no-emul-boot) bios=(-b data -no-emul-boot)
cd_image uefi.iso "${uefi[@]}"
cd_image both.iso "${bios[@]}" -eltorito-alt-boot "${uefi[@]}"
ok guest create uefi "${new[@]}" --iso uefi.iso --plan --json && says '"firmware": "uefi"'
ok guest create uefi "${new[@]}" --iso uefi.iso && says 'so the guest gets UEFI'
ok guest create told "${new[@]}" --iso uefi.iso --firmware bios && says 'warning: cannot start by BIOS'
ok guest create both "${new[@]}" --iso both.iso --drivers uefi.iso
[ "$(grep -l '<nvram' $guests/*/domain.xml)" = $guests/uefi/domain.xml ] || fail "$(grep '<nvram' $guests/*/domain.xml)"

# From another node. A copy that breaks off, differs or has no room leaves nothing.
cd_image $r2/cd.iso
other=cd-$(sha256sum <$r2/cd.iso | cut -c -8).iso
line on-cat 'head -c 100K node2/srv/r2/iso/cd.iso; exit 255'
refused 'cannot be copied to r1' ringctl guest set web --iso /srv/r2/iso/cd.iso
line on-cat 'exec cat cd.iso'
refused 'does not match' ringctl guest set web --iso /srv/r2/iso/cd.iso
rm on-cat
endless_restore $guests/back/.filling/1.map
refused 'r1 can spare only 0' ringctl storage copy r1 /srv/r2/iso/cd.iso
rm -r $guests/back
ok guest set web --iso /srv/r2/iso/cd.iso --plan
ok guest create far "${new[@]}" --iso /srv/r2/iso/cd.iso --plan
refused 'No such file' ringctl guest set web --iso /srv/r2/iso/none.iso
holds $r1 cd.iso

# Two at once: the second waits, and finds the first one's copy. That has another name, because this one is taken.
line on-cat 'echo >>copies; until grep -q waiting second; do sleep 0.05; done'
: >second
ringctl guest create far "${new[@]}" --iso /srv/r2/iso/cd.iso >first 2>&1 &
until [ -e copies ]; do kill -0 $! && sleep 0.05; done
ringctl storage copy r1 /srv/r2/iso/cd.iso >second 2>&1 || fail "$(cat second)"
wait $! || fail "$(cat first)"
rm on-cat
grep -q 'copying cd.iso: 100 %' first || fail "no progress: $(cat first)"
[ "$(wc -l <copies)" = 1 ] || fail "it was copied twice"
has_cd $guests/far "/srv/r1/iso/$other" $r2/cd.iso
holds $r1 "$other cd.iso"

# A file that is overwritten is another one.
cd_image $r2/cd.iso
NODE=node2 ok storage checksum r2 cd.iso && says "$(sha256sum <$r2/cd.iso | cut -c -64)"
ok storage copy r1 /srv/r2/iso/cd.iso
cmp $r2/cd.iso "root$(tail -n 1 said)"

# For a guest on another node.
cd_image $r1/tools.iso
ok guest create there "${new[@]}" --volume r2 --iso /srv/r1/iso/tools.iso
has_cd node2/srv/r2/guests/there /srv/r2/iso/tools.iso $r1/tools.iso
[ "$(grep ': 100 %' said | tail -n 2 | xargs)" = 'copying tools.iso: 100 % checking tools.iso: 100 %' ] || fail "$(cat said)"

# A guest takes its CD along, even if somebody deletes the copy meanwhile.
ok guest move web r2 --plan && holds $r2 'cd.iso tools.iso'
line on-rsync "rm $r2/cd-*.iso || exit"
ok guest move web r2
rm on-rsync
has_cd node2/srv/r2/guests/web "/srv/r2/iso/cd-$(sha256sum <cd.iso | cut -c -8).iso" cd.iso

cd_image "$r1/-ü b "
ok guest create blank "${new[@]}" --volume r2 --iso "/srv/r1/iso/-ü b "
has_cd node2/srv/r2/guests/blank "/srv/r2/iso/-ü b " "$r1/-ü b "

# What a killed copy has left is swept away, but not the work of one that runs.
mkdir $r1/.work
flock $r1 ringctl guest autostart far off >said 2>&1
[ -e $r1/.work ] || fail "a running copy was swept away"
ok guest autostart far off
[ ! -e $r1/.work ] || fail "a killed copy keeps its room"

# After a failover, both volumes are on one node.
mkdir root/srv/r2
echo '/dev/drbd1 /srv/r2 xfs rw 0 0' >>root/proc/self/mounts
ok guest create near "${new[@]}" --volume r2 --iso $r1/tools.iso
has_cd root/srv/r2/guests/near /srv/r2/iso/tools.iso $r1/tools.iso
