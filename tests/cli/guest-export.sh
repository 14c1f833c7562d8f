#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl guest export with the real qemu-img, and the import of what it has written.
# shellcheck disable=SC2015,SC2016 # whichever part is false, the test fails; played programs expand their own words
set -eu
tests/needs qemu-img jq virt-xml-validate xmllint || exit
. tests/fake/cluster.sh
fake_node
iso=root/srv/r1/iso
guest() { "$ringctl" guest "$@" --root "$tmp/root" </dev/null; }
anchor() { sed -i "s|/srv/|$tmp/root&|" $guests/"$1"/domain.xml; } # a copy looks for disks without --root
hardware() { guest show "$1" --json | jq -c '[.memory, .cpus, .firmware, .tpm, .note, .boot, [.disks[].size], [.cards[].mac]]'; }
identity() { grep -o '<serial>[^<]*\|<blockio.*\|<uuid>.*\| bus=.*\|<model type.*' "$1"/domain.xml | tr \' \" | sort; }
poke() { echo "$1 $2" | dd of="$1" bs=1 seek="$2" conv=notrunc status=none; }
files() { find root/srv usb -mindepth 1 ! -name iso | sort; }
leaves_nothing() { # TEXT WORD...: of an export that fails
	files >before
	refused "$1" guest export "${@:2}"
	files | diff before - || fail "$*: files have changed"
}
mkdir usb

# New disks have serial numbers, and no two are alike. Disk 3 ends within a cluster, and comes second after an import.
guest create pc --memory 64M --cpus 2 --disk 3M --disk 1M --disk 2049K --firmware uefi --tpm --network lan --network lan
guest set pc --disk 2=none --yes --bus 3=sata --note 'a <b> & c'
guest set pc --disk 4=1M --boot disk1,cd1
serials() { grep -o '<serial>[^<]\{1,20\}<' $guests/"$1"/domain.xml | sort -u | wc -l; }
[ "$(serials pc)" = 3 ] || fail "$(cat $guests/pc/domain.xml)"
poke $guests/pc/disk1.raw 70000
head -c 64K /dev/urandom | dd of=$guests/pc/disk1.raw bs=64K seek=47 conv=notrunc status=none # as if it were encrypted
poke $guests/pc/disk3.raw 2098100
head -c 540672 /dev/urandom >$guests/pc/nvram.fd
line $guests/pc/tpm/tpm2-00.permall keys
was=$(hardware pc)
anchor pc
for format in qcow2 vmdk vhdx; do
	mkdir $format
	guest export pc --format $format --to "$tmp/$format" --json >$format.json 2>said
	[ "$(jq -r '.files[]' $format.json | sort)" = "$(ls -A $format)" ] || fail "$(cat $format.json; ls -A $format)"
	[ "$(qemu-img info --output=json $format/*disk1* | jq -r .format)" = $format ] || fail "no $format"
	grep -q "BitLocker's recovery key" said && ! grep /srv/ $format/*.xml || fail "$(cat said)"
done
for definition in qcow2/*.xml vmdk/*.xml vhdx/*.xml; do virt-xml-validate "$definition" domain; done

# An OVA is one file, without the TPM's keys. OVF_SCHEMA may name a copy of DMTF's DSP8023, which is not free to pass on.
mkdir ova unpacked
guest export pc --format ova --to "$tmp/ova" --json >ova.json 2>said
equals "$(jq -r '.files[]' ova.json)" "$(ls -A ova)"
equals "$(tar -xvf ova/*.ova -C unpacked | sed 's/^pc-[0-9-]*[0-9]//' | xargs)" '.ovf -disk1.vmdk -disk2.vmdk -disk3.vmdk'
[ -z "${OVF_SCHEMA-}" ] || xmllint --noout --schema "$OVF_SCHEMA" unpacked/*.ovf vmdk/*.ovf
awk -F '[<>]' '/<Item/ { last = "" } $2 ~ /^rasd:/ { if ($2 <= last) exit 1; last = $2 }' unpacked/*.ovf || fail "the schema wants another order"
for file in unpacked/*.vmdk; do
	tail -c 512 "$file" | cmp -n 512 - /dev/zero || fail "$file has no mark for the end of its stream"
	grep -q "href=\"${file#*/}\" .* ovf:size=\"$(stat -c %s "$file")\"" unpacked/*.ovf || fail "$file has another size"
	file_has unpacked/*.ovf "capacity=\"$(qemu-img info --output=json "$file" | jq '."virtual-size"')\""
done

# A clone is another copy, and would have the same IP addresses.
guest clone pc twin && [ "$(guest show twin --json | jq -c '[.cards[].plugged]')" = '[false,false]' ] || fail "a clone is plugged in"
guest clone pc live --plugged && ! grep '<link' $guests/live/domain.xml || fail "--plugged"
rm -r $guests/twin $guests/live

# Failures leave nothing.
leaves_nothing 'qcow2, ova, vmdk or vhdx' pc --format vdi
leaves_nothing 'full path' pc --to usb
leaves_nothing 'cannot be written on node1' pc --to "$tmp/unplugged"
real=$(command -v qemu-img)
play qemu-img "$real \"\$@\" || exit; case \$* in convert*disk3*) qemu-io -c 'write 0 1' \"\${*: -1}\" ;; esac"
leaves_nothing '.qcow2: error: differs from the disk' pc
play qemu-img "case \$* in *disk3*) kill \$PPID; exec sleep 600 ;; esac; exec $real \"\$@\""
leaves_nothing interrupted pc
leaves_nothing interrupted pc --to "$tmp/usb"
play qemu-img "case \$* in *disk3*) kill -KILL \$PPID; exit ;; esac; exec $real \"\$@\""
! guest export pc --to "$tmp/usb" 2>said && [ -z "$(ls usb)" ] || fail "killed: $(ls usb)"
rm bin/qemu-img
guest export pc --to "$tmp/usb" >said 2>&1 && [ -z "$(find usb $guests -name '.pc*')" ] || fail "$(cat said; files)"
# The guest is not locked meanwhile, and the export has the moment of its start.
play qemu-img "'$ringctl' guest set pc --cpus 3 --root '$tmp/root' >&2 && echo later 1<>$guests/pc/disk4.raw && exec $real \"\$@\""
cp -r $guests/pc pc
succeeds guest export pc
rm bin/qemu-img
rm -r $guests/pc

for from in "$iso"/*.xml vhdx/*.xml vmdk/*.xml; do
	rm -rf $guests/back
	guest import back "$from" --emulate 2>said || fail "$(cat said)"
	matches 'these settings stay behind: cpu/model$'
	for k in 1:1 3:2 4:3; do cmp pc/disk${k%:*}.raw $guests/back/disk${k#*:}.raw; done
	[ "$(hardware back)" = "$was" ] || fail "$from: $(hardware back) is not $was"
	diff <(identity pc) <(identity $guests/back)
	cmp pc/nvram.fd $guests/back/nvram.fd
	diff -r pc/tpm $guests/back/tpm
done
portable() { guest show "$1" --json | jq -c '[.uuid, .memory, .cpus, .firmware, .note, [.disks[].size], [.cards[].mac]]'; }
was=$(portable back)
mv $guests/back by-libvirt
for from in ova/*.ova vmdk/*.ovf; do
	succeeds guest import back "$from" --emulate
	for k in 1:1 3:2 4:3; do cmp pc/disk${k%:*}.raw $guests/back/disk${k#*:}.raw; done
	equals "$(portable back)" "$was" "$from"
	rm -r $guests/back
done
mv by-libvirt $guests/back
guest set back --disk 4=1M
[ "$(serials back)" = 4 ] || fail "$(cat $guests/back/domain.xml)"
guest import plain vhdx/*disk1.vhdx --emulate
[ "$(serials plain)" = 0 ] || fail "an imported disk has got a serial number"
grep -q "physical_block_size='4096'" $guests/plain/domain.xml || fail "a VHDX alone has lost its physical sectors"

# Only libvirt's definition can tell of large logical sectors.
sed -i "s/logical_block_size='512'/logical_block_size='4096'/" $guests/plain/domain.xml
for format in ova vmdk vhdx; do leaves_nothing 'disk 1 has large logical sectors' plain --format $format; done

# A large disk takes only the room and the time of its data.
guest create big --memory 64M --disk 2T --thin
poke $guests/big/disk1.raw $(((2 << 40) - 100))
anchor big
endless_restore $guests/other/.filling/1.map
leaves_nothing 'not enough room' big
rm -r $guests/other
guest export big
guest import big2 $iso/big-*.xml --thin --emulate --delete-export
qemu-img compare -f raw -F raw $guests/big/disk1.raw $guests/big2/disk1.raw
[ -z "$(find $iso -name 'big*')" ] || fail "$(ls $iso)"
