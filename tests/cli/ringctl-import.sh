#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl guest import with real images, archives and downloads, on a captured tree.
set -eu
export no_proxy=127.0.0.1
samples=$PWD/tests/fuzz/import
tests/needs qemu-img curl python3 xz zstd bzip2 fdisk sfdisk mkswap jq xorriso virt-xml-validate || exit
. tests/fake/cluster.sh
fake_node

guest() { "$ringctl" guest "$@" --root "$tmp/root"; }
domain_has() { file_has $guests/g/domain.xml "$@"; } # TEXT...
takes() { # CONTENT ARGUMENT...: the guest g is made, and that is its first disk
	rm -rf $guests/g
	succeeds guest import g "${@:2}" --emulate
	cmp "$1" $guests/g/disk1.raw || fail "import ${*:2}: another content"
	[ ! -e $guests/g/.unpacked ] || fail "import ${*:2}: left what it has unpacked"
}
not_imported() { # TEXT ARGUMENT...
	ends 1 guest import no "${@:2}"
	says "$1"
	equals "$(find root/srv -name no -o -name '.no*')" '' "left by import ${*:2}"
}
system() { # FILE WORD
	{ yes "$2" | head -c 510; printf '\125\252'; yes "$2" | head -c 200000; } >"$1"
	truncate -s 1M "$1"
}
as() { qemu-img convert -f raw -O "$1" "${@:3}" disk "$2"; } # FORMAT FILE OPTION...
spoil() { printf X | dd of="$1" bs=1 seek="$2" conv=notrunc status=none; }

# No name tells what a file is.
system disk today
as qcow2 qcow2,1
as vmdk stream -o subformat=streamOptimized
as vmdk sparse
as vhdx vhdx -o block_size=1M
as vpc vhd -o force_size=on
as vpc fixed -o force_size=on,subformat=fixed
as vdi vdi
cp "$samples/shop.ovf" .
cp stream "shop disk.vmdk"
sha256sum --tag "shop disk.vmdk" >shop.mf
tar -cf shop.ova shop.ovf shop.mf "shop disk.vmdk"
system old january
mkdir erp $guests
qemu-img convert -f raw -O vmdk -o subformat=monolithicFlat old erp/erp.vmdk
head -c 1M /dev/zero >late && spoil late 1048575
echo "read me" >README

# Each format, whole and cut off.
test_formats() {
	for file in vhdx vhd fixed vdi; do takes disk $file; done
	for file in qcow2,1 sparse vhdx vhd vdi; do
		head -c -1024 $file >short
		not_imported "cut off" short
	done
	head -c 66000 stream >short
	not_imported "cut off" short
}

# A raw disk has to show that it is one.
test_raw_by_content() {
	echo '<html>This file has moved.</html>' >page
	not_imported "is a web page" page
	{ printf 'VMA\0'; cat disk; } | zstd -q >backup
	not_imported "vma extract" backup
	truncate -s 1M blank
	not_imported "add --format raw" blank
	takes blank blank --format raw
	cp --sparse=never blank zeros
	takes disk disk blank zeros
	says "holds only zeros, so disk 3 is blank"
	not_imported "add --format raw" disk late
	mkswap -q blank 2>/dev/null
	takes blank blank
	truncate -s 4M efi
	printf 'label: gpt\nsize=2MiB, type=U\n' | sfdisk -q efi
	takes efi efi
	says "cannot start by BIOS, so the guest gets UEFI"
	domain_has OVMF_CODE
	truncate -s 2M efi
	not_imported "of its partitions are missing" efi
}

# Or its name says so, unless it is something else.
test_raw_by_name() {
	{ printf 'LUKS\272\276'; cat late; } | head -c 1M >locked
	xz <locked >locked.img.xz
	takes locked locked.img.xz
	says "warning: is encrypted by LUKS"
	not_imported "add --format raw" locked
	for file in DATA.RAW vm-104-disk-1; do cp late $file && takes late $file && says "warning: has no partition table"; done
	cp late late.raw.qcow2 && not_imported "add --format raw" late.raw.qcow2
	head -c -1 late >odd.raw && not_imported "add --format raw" odd.raw
	yes | head -c 1M >text.raw && not_imported "is text" text.raw
	{ printf 070701; cat late; } | head -c 1M >initrd.img && not_imported "is a cpio archive" initrd.img
}

# A thin disk needs room for its data, however small its file is.
test_thin() {
	endless_restore $guests/back/.filling/1.map
	yes | head -c 20M >much && truncate -s 1G much
	qemu-img convert -c -f raw -O qcow2 much much.qcow2
	qemu-img convert -f raw -O vmdk -o subformat=streamOptimized much much.vmdk
	for file in much.qcow2 much.vmdk; do not_imported "not enough room: 31 MiB needed" $file --thin --plan; done
	rm -r $guests/back
	qemu-img create -q -f qcow2 wide 15T
	succeeds guest import wide wide --thin --plan
	takes disk stream --thin
	mkdir extents && qemu-img create -q -f vmdk -o subformat=twoGbMaxExtentSparse extents/a.vmdk 200G # more files than may be open
	(ulimit -Sn 64 && succeeds guest import extents extents/a.vmdk --thin --plan)
}

test_packings() {
	xz <qcow2,1 >a
	bzip2 <disk >b
	{ gzip <disk; echo "a signature"; } >c
	python3 -m zipfile -c zip README a
	gzip <zip | zstd -q >deep
	for file in b c zip; do takes disk $file; done
	printf '\11' | dd of=zip bs=1 seek=8 conv=notrunc status=none
	not_imported "cannot be read here" zip
	gzip <disk >c
	spoil c $(($(stat -c %s c) - 6))
	not_imported "incorrect data check" c
	head -c -20 a >short
	not_imported "cut off" short
	not_imported "more than 3 layers" deep
	tar -cf two vdi vhd
	not_imported "holds both vdi and vhd" two
	truncate -s 15T huge
	tar -Scf bomb huge
	not_imported "unpacks to more than" bomb
	for outer in zstd gzip; do
		head -c 300M huge | zstd | $outer >bomb
		not_imported "is packed more than once" bomb
	done
	{ cat "$samples/erp.vmdk"; yes '' | head -n 1000000; } >bomb
	not_imported "far more lines" bomb
}

# An OVA: the plan, the guest, its twin, and a manifest that does not fit.
test_ova() {
	succeeds guest import shop shop.ova --plan
	diff - <(sed 's/^r1 then has .* free$/r1 then has SOME free/' said) <<-'END' || fail "the plan"
		shop would be created on r1; nothing has been copied
		reads      shop.ova
		memory     256 MiB
		CPUs       2
		firmware   UEFI
		UUID       42120000-1111-4222-8333-444455556666
		disk 1     1 MiB on sata, from shop.ova: shop disk.vmdk (VMDK)
		disk 2     2 MiB on sata, empty
		card 1     vmxnet3, unplugged, 00:50:56:00:00:01
		card 2     e1000, unplugged, a new MAC address
		r1 then has SOME free
		a failover to node3 may not fit, because a node does not answer
		shop.ova: shop.ovf: note: its UEFI boot entries stay behind, so it starts the disk's default loader
		shop.ova: shop.ovf: note: card 2 was PCNet32, and becomes e1000
		shop.ova: shop.ovf: note: card 2 gets a new MAC address, because none is given; to choose it: --mac
		shop.ova: shop.ovf: note: disk 1 was on emulated SCSI, and is put on sata
		shop.ova: shop.ovf: note: disk 2 was on emulated SCSI, and is put on sata
		shop.ova: shop.ovf: note: Linux may give a card a new name, and then leaves it without an address; first tie its settings to the MAC address, or correct the name on its console (docs/import.md)
		shop: note: gets slow, emulated devices; once it runs, switch them: ringctl guest virtio shop
		shop: warning: card 1 is left unplugged, because 'Office' is not known to be a network of this cluster; to plug it into lan, add --network 1=lan
		shop: warning: card 2 is left unplugged, because 'Outside' is not known to be a network of this cluster; to plug it into lan, add --network 2=lan
		warning: node1 has no KVM, so the guest is emulated and slow
	END
	equals "$(ls -A $guests)" '' "made by the plan"
	guest import shop shop.ova --plan --json --bridge br0 --bridge br1 --memory 1.5GB 2>/dev/null |
		jq -e '.memory == 1610612736 and .cards[1].bridge == "br1" and .disks[1].size == 2097152' >/dev/null || fail "the plan as JSON"
	takes disk shop.ova --network 1=lan
	domain_has "<uuid>42120000-" "<mac address='00:50:56:00:00:01'/>" "<link state='down'/>"
	succeeds guest import twin shop.ovf --emulate
	file_lacks $guests/twin/domain.xml 42120000- 00:50:56 VMware-
	cp sparse "shop disk.vmdk"
	not_imported "does not match its manifest" shop.ovf
}

# Its hardware changes afterwards.
test_hardware_changes() {
	takes disk shop.ova --network 1=lan
	touch $guests/g/nvram.fd
	succeeds guest set g --firmware SeaBIOS --bus 2=scsi --nic virtio --bridge 2=br1 --mac 2=00-15-5D-00-00-09
	domain_has '<target dev="sdb" bus="scsi"/>' 'model="virtio-scsi"' 'bridge="br1"' 00:15:5d:00:00:09
	file_lacks $guests/g/domain.xml OVMF '<link' vmxnet3
	[ -e $guests/g/nvram.fd.old ] || fail "the old settings are not set aside"
	succeeds guest set g --firmware efi --bus virtio --bridge 3=br2
	domain_has '>/srv/r1/guests/g/nvram.fd</nvram>' '<target dev="vdb" bus="virtio"/>' 'bridge="br2"'
	refused "has no disk 3" guest set g --bus 3=sata
}

# With VLANs, a card finds its own by tag or name. No other card is plugged in unasked.
cards() { # BRIDGES ARGUMENT...
	succeeds guest import shop "${@:2}" --plan
	equals "$(sed -n 's/^card [^,]*, \(on \)\?\([^,]*\),.*/\2/p' said | xargs)" "$1" "the cards of ${*:2}"
}
tags() { # CARD...: as Proxmox VE has them
	printf '%s\n' 'memory: 64' 'scsi0: local-lvm:vm-100-disk-0,size=1M'
	for k in $(seq $#); do echo "net$((k - 1)): virtio=BC:24:11:00:00:0$k,bridge=${!k}"; done
}

test_vlans() {
	takes disk shop.ova --network 1=lan
	cp root/etc/ringlet/profile.conf plain.conf
	sed -i 's/^\[cluster\].*/&\nvlan = 30\nguest-vlan = 20 "Outside"\nguest-vlan = 21/' root/etc/ringlet/profile.conf
	cards 'unplugged br20' shop.ova
	cards unplugged disk
	cards 'br0 unplugged' disk --network lan --mac 52:54:00:00:00:01 --mac 52:54:00:00:00:02
	cards 'br21 br0' shop.ova --network 21 --network LAN
	cards 'unplugged br21 br20' shop.ova --network 2=vlan21 --network 3=20
	tags vmbr0,tag=99 vmbr0,tag=21 vmbr0 vmbr1 >100.conf && cards 'unplugged br21 unplugged unplugged' disk --definition 100.conf
	tags vmbr0 vmbr0,tag=30 Lab-VLAN21 >100.conf && cards 'unplugged br0 unplugged' disk --definition 100.conf
	tags br0 LAN vmbr0,tag=21 vmbr1,tag=21 >100.conf && cards 'unplugged unplugged unplugged unplugged' disk --definition 100.conf
	succeeds guest set g --network 2=outside
	says "card 2 of g is on Outside"
	domain_has 'bridge="br20"'
	refused "has no network '22'; use lan (30), Outside (20) or vlan21" guest set g --network 22
	refused "has no network 'dmz'" guest create no --memory 64M --disk 1M --network dmz
	mv plain.conf root/etc/ringlet/profile.conf
	tags vmbr0,tag=21 dvportgroup-7 vmbr0 >100.conf && cards 'unplugged unplugged unplugged' disk --definition 100.conf
}

# From a URL, packed as a whole.
test_url() {
	zstd -q shop.ova
	python3 -u -m http.server --bind 127.0.0.1 0 >port 2>/dev/null &
	trap 'kill $!' EXIT
	await "the web server listens" grep -qs 'http://127.*)' port
	url=$(grep -o 'http://127[^)]*' port)
	takes disk "${url}shop.ova.zst?token=1" --sha256 "$(sha256sum <shop.ova.zst | cut -c -64)"
	not_imported "does not have the digest" "${url}vdi" --sha256 "$(sha256sum <disk | cut -c -64)"
	not_imported 404 "${url}missing"
	not_imported "only URLs with http" "file://$tmp/disk"
}

# An appliance brings its CD.
test_appliance_cd() {
	xorriso -as mkisofs -quiet -o setup.iso README 2>/dev/null
	sed 's|</References>|<File ovf:id="cd" ovf:href="setup.iso"/>&|; s|>15</[a-z:]*ResourceType>|&<HostResource>ovf:/file/cd</HostResource>|' shop.ovf >cd.ovf
	tar -cf cd.ova cd.ovf "shop disk.vmdk" setup.iso
	takes disk cd.ova
	cmp setup.iso $guests/g/install.iso
	domain_has /g/install.iso "<boot order='2'/>"
	takes disk cd.ova --iso README
	says "its own CD (setup.iso) stays behind"
	sha256sum --tag setup.iso >cd.mf && spoil setup.iso 0
	not_imported "setup.iso: error: is damaged" cd.ovf
	cp README setup.iso && takes disk cd.ovf && says "its CD setup.iso is no CD image"
	rm setup.iso && takes disk cd.ovf && says "its CD setup.iso did not come with it; if the guest needs it, add --iso"
}

# VMware's folder, with a snapshot; also from a tar.
test_vmware() {
	takes old erp/erp-flat.vmdk
	qemu-img create -q -f vmdk -o subformat=twoGbMaxExtentSparse -b erp.vmdk -F vmdk erp/erp-000001.vmdk
	qemu-img convert -n -f raw -O vmdk disk erp/erp-000001.vmdk
	printf '\0\n' >>erp/erp-000001.vmdk # as QEMU leaves it when its new CID has fewer digits
	printf 'memSize = "64"\nscsi0:0.present = "TRUE"\nscsi0:0.fileName = "erp-000001.vmdk"\n' >erp/erp.vmx
	tar -cf erp.tar erp
	takes disk erp.tar
	not_imported "the snapshot erp-000001.vmdk has newer data" erp/erp-flat.vmdk
	not_imported "name only erp-000001.vmdk" erp/erp-000001-s001.vmdk
	sed -i 's/^CID=.*/CID=12345678/' erp/erp.vmdk
	not_imported "has changed since its snapshot" erp/erp.vmx
	touch vdi.vhdx vdi_00000000-0000-4000-8000-000000000000.avhdx
	not_imported "the checkpoint vdi_0" vdi.vhdx
}

# Proxmox VE, as vma extract leaves it.
test_proxmox() {
	mkdir pve
	cp "$samples/104.conf" pve/qemu-server.conf
	cp disk pve/disk-drive-virtio1.raw
	cp old pve/vm-104-disk-0.raw
	takes disk pve/qemu-server.conf --firmware bios
	cmp old $guests/g/disk2.raw
	domain_has "<target dev='sdb' bus='scsi'/>"
	echo 'scsi0: local:104/vm-104-disk-2.raw' >pve/105.conf
	as qcow2 pve/vm-104-disk-2.qcow2
	takes disk pve/105.conf
	echo 'virtio0: tank:104/vm-104-disk-2.raw' >>pve/105.conf
	not_imported "local:104/vm-104-disk-2.raw and tank:104/vm-104-disk-2.raw are two disks" pve/105.conf
	cp old vm-104-disk-2.raw
	takes disk disk vm-104-disk-2.raw --definition pve/105.conf
	domain_has "<target dev='vdb' bus='virtio'/>"
	printf '%s\n' 'scsi0: a:vm-9-disk-0,backup=0' 'virtio1: a:vm-9-disk-1,backup=no' | tee pve/9.conf >pve/qemu-server.conf
	takes disk pve/qemu-server.conf
	says "scsi0 (a:vm-9-disk-0) has backup=0 and is not in the backup"
	not_imported "needs vm-9-disk-0" pve/9.conf
}

# Windows gets a card for which it has a driver, and advice for its disks.
vmx() { # SYSTEM LINE...
	printf '%s\n' "guestOS = $1" 'uuid.bios = "56 4d 11 22 33 44 55 66-77 88 99 aa bb cc dd ee"' scsi0:0.{present=1,fileName=sparse} \
		ethernet0.{present=1,virtualDev=vmxnet3} "${@:2}" >w.vmx
}
plans() { succeeds guest import w w.vmx --plan "${@:2}"; says "card 1     $1,"; } # MODEL OPTION...

test_windows() {
	vmx winnetstandard && plans rtl8139 && says 'warning: this Windows has no driver for SATA'
	vmx windows7srv-64 && plans e1000 && says 'config msahci'
	vmx windows2019srv-64 scsi0:1.{present=1,fileName=stream}
	plans vmxnet3 --nic vmxnet3
	plans e1000e && says 'was vmxnet3, and becomes e1000e' 'config storahci' OnlineAll
}

# Serial numbers and notes come along, from each kind of description.
test_serials_and_notes() {
	vmx windows2019srv-64 scsi0:1.{present=1,fileName=stream} 'annotation = "Licences|0A|22R&D|22"'
	takes disk w.vmx
	domain_has '>VMware-56 4d 11 22 33 44 55 66-77 88 99 aa bb cc dd ee<' '<description>Licences&#10;&quot;R&amp;D&quot;<'
	sed 's|<VirtualHardwareSection|<AnnotationSection><Annotation>The shop</Annotation></AnnotationSection>&|' shop.ovf >noted.ovf
	takes disk noted.ovf && domain_has '<description>The shop<' '>VMware-42 12 00 00 '
	printf '%s\n' '#Pay%3A B%C3%BCro' '#qmdump#map' 'sata0: a:disk,serial=DISK%2042' "smbios1: base64=1,serial=$(printf 'PAY<42>' | base64)" >pay.conf
	for definition in pay.conf pay.xml; do
		takes disk disk --definition $definition
		domain_has "'serial'>PAY&lt;42&gt;<" "<smbios mode='sysinfo'/>" '<serial>DISK 42<' '<description>Pay: Büro<'
		cp $guests/g/domain.xml pay.xml
	done
	succeeds virt-xml-validate pay.xml domain
}

# Sectors, read-only disks and the clock stay as they were. A machine for another processor is refused.
test_hardware_stays() {
	truncate -s 8M 4kn arm
	printf '%s\n' g n '' '' '' t 1 w | fdisk -b 4096 4kn >/dev/null
	takes 4kn 4kn && domain_has "<blockio logical_block_size='4096' physical_block_size='4096'/>" OVMF_CODE
	not_imported 'disk 1 has large logical sectors' 4kn --bus sata
	refused 'large logical sectors' guest set g --bus sata
	not_imported 'would end within one of its sectors' 4kn --disk 8193K
	echo 'sata0: a:4kn' >9.conf && takes 4kn 9.conf && domain_has "bus='scsi'" && says 'which sata cannot offer'
	cp vhdx 4kn.vhdx && printf '\0\20' | dd of=4kn.vhdx bs=1 seek=$((3 * 2 ** 20 + 2 ** 16 + 32)) conv=notrunc status=none
	not_imported 'has logical sectors of 4096 bytes' 4kn.vhdx
	printf '%s\n' 'virtio0: a:disk,ro=1' 'ostype: win11' 'localtime: 0' >9.conf
	takes disk 9.conf && domain_has "<clock offset='utc'>" '<genid>'
	succeeds guest set g --disk 2=1M
	equals "$(grep -c '<readonly/>' $guests/g/domain.xml)" 2 "read-only are disk 1 and the CD"
	printf '%s\n' 'virtio0: a:disk' 'localtime: 1' >9.conf && takes disk 9.conf && domain_has "<clock offset='localtime'>"
	printf 'label: gpt\ntype=b921b045-1df0-41c3-af44-4c6f280d3fae\n' | sfdisk -q arm
	not_imported 'is made for ARM' arm
}

# A part of a disk is never taken for all of it.
test_parts() {
	mkdir Ref:7 && cp disk Ref:7/00000000 && echo '<value><struct></struct></value>' >ova.xml
	tar --format=v7 -cf old.xva ova.xml Ref:7
	tar -czf new.xva ./Ref:7 ./ova.xml
	for file in old.xva new.xva; do not_imported 'is an export of XCP-ng' $file --format raw; done
	cp disk part.001 && cp late part.002 && tar -cf parts part.00?
	not_imported 'may be parts of one disk' parts
	cp late DATA.RAW && tar -cf both disk DATA.RAW
	takes disk both && says 'DATA.RAW: warning: stays behind'
}

# A stranger's files lead to no other file, not even to a disk.
test_strangers_files() {
	mkdir bad
	qemu-img create -q -f qcow2 -b "$tmp/disk" -F raw bad/base
	qemu-img create -q -f qcow2 -o "data_file=$tmp/data" bad/data 1M
	printf 'memSize = "64"\nscsi0:0.present = "TRUE"\nscsi0:0.fileName = "../disk"\n' >bad/vmx
	sed 's|erp-flat.vmdk|link.vmdk|' erp/erp.vmdk >bad/linked
	sed 's|erp-flat.vmdk|key|; s/^RW 2048/RW 1/' erp/erp.vmdk >bad/beside
	ln -s ../disk bad/link.vmdk
	yes secret | head -c 512 >bad/key
	tar -cf bad/link.tar bad/link.vmdk
	tar -Pcf bad/up.tar bad/../disk
	tar -Pcf bad/absolute.tar "$tmp/disk"
	truncate -s 540672 vars
	echo "<domain><name>x</name><memory>65536</memory><os><nvram>$tmp/bad/../vars</nvram><kernel>$tmp/disk</kernel></os></domain>" >bad/xml
	takes disk disk --definition bad/xml
	says "vars is outside its folder" "the kernel that it names"
	[ ! -e $guests/g/nvram.fd ] || fail "a definition has fetched a file of the node"
	not_imported "outside its folder" bad/base
	not_imported "outside its folder" bad/vmx
	not_imported "keeps its data in another file" bad/data && says "never on a node"
	not_imported "is a link" bad/linked
	not_imported "is a link" bad/link.tar
	not_imported "no part of a VMDK" bad/beside
	not_imported "leads out of the archive" bad/up.tar
	not_imported "leads out of the archive" bad/absolute.tar
	echo 'virtio0: a:key' >bad/conf
	not_imported "is text" bad/conf --format raw
}

# A file beside a given one is read only if a description or a person names it, and the plan lists it.
test_base() {
	qemu-img create -q -f qcow2 -b disk -F raw overlay
	not_imported "takes data from disk, which was not given" overlay
	takes disk overlay --base disk
	succeeds guest import no overlay --base disk --plan
	says "reads      overlay" "reads      disk"
	# Each layer is searched for its end by itself, or a long chain would take many minutes.
	qemu-img create -q -f qcow2 -b overlay -F qcow2 top && qemu-io -c 'write 0 64k' top >/dev/null
	play qemu-img "case \$* in map*backing.driver=qcow2*) exit 1 ;; esac; exec '$(command -v qemu-img)' \"\$@\""
	truncate -s +512 top
	succeeds guest import no top --base overlay --base disk --plan
	truncate -s -1024 top && not_imported "is a qcow2 image, but cut off;" top --base overlay --base disk
}

# qemu-img has that file, and nothing else: no other file, socket, capability or environment, and limited memory.
test_sandbox() {
	play qemu-img <<-END
		able() { echo "it can \$1" >&2; exit 1; }
		[ -n "\$(head -c 1 "$tmp/disk")" ] || { echo "it cannot read its image" >&2; exit 1; }
		! out=\$(cat "$tmp/README" 2>&1) || able 'read another file'
		! out=\$(truncate -s 1M "$tmp/disk" 2>&1) || able 'write its image'
		! out=\$(chmod 644 "$tmp/README" 2>&1) || able 'change a mode'
		! out=\$(python3 -c 'import socket; socket.socket()' 2>&1) || able 'make a socket'
		! out=\$(chroot / true 2>&1) || able 'use the powers of root'
		[ -z "\${FAKE-}" ] || able 'see the environment'
		[ "\$(ulimit -v)" -lt $((2 << 20)) ] || able 'take any memory'
		exec $(command -v qemu-img) "\$@"
	END
	takes disk disk
}

# As ringctl repair copies a guest out of a replica.
test_own_guest() {
	system disk old
	takes disk disk --memory 256M --firmware bios
	mv $guests/g view
	takes disk view/disk1.raw --no-autostart --volume r1 --definition view/domain.xml --network none --format raw
	file_lacks $guests/g/domain.xml '<interface'
	file_has $guests/g/guest.conf 'autostart = no'
}
run_cases "$@"
