#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl guest on a captured tree of node1 of three, whose volume r1 is a folder: guests are created, imported, adopted and
# removed, with real images, and Pacemaker's own tools on a file instead of a cluster; libvirt and the other nodes are
# played. What is made is judged by libvirt's schema, qemu-img, xorriso and crm_verify.
set -eu
tests/needs qemu-img cibadmin xorriso xmllint jq virsh || exit
. tests/fake/cluster.sh
fake_node
real_cibadmin none
mkdir log

# The parts that are played. capabilities-NODE is what libvirt there would answer.
play virsh <<'END'
echo "virsh $*" >>log/calls
case $* in
*domcapabilities*kvm) grep '>kvm<' capabilities-node1 >/dev/null && exec cat capabilities-node1
	echo "error: invalid argument: the accel 'kvm' is not supported" >&2; exit 1 ;;
*domcapabilities*) cat capabilities-node1 ;;
*dumpxml*) cat dumped ;;
*) ;;
esac
END
on_ssh <<'END'
echo "ssh $*" >>log/calls
case $* in
*domcapabilities*) [ -e "capabilities-$NODE" ] || no_route "$NODE-ring"
	[ "${line##* }" != kvm ] || grep -q '>kvm<' "capabilities-$NODE" ||
		{ echo "error: invalid argument: the accel 'kvm' is not supported by '/usr/bin/qemu-system-x86_64' on this host" >&2; exit 1; }
	cat "capabilities-$NODE" ;;
*/proc/meminfo*) cat "look-$NODE" ;;
*" drain --look") cat room ;;
"mkdir "* | *" mkdir "* | *" rm -rf "* | *guest\ create* | *guest\ import*) ;;
*'guest list '*) cat "list-$NODE" 2>/dev/null || exit 255 ;;
*) exit 255 ;;
esac
exit
END
play rsync <<'END'
cp -a --sparse=always "${*: -2:1}." "${*: -1}"
[[ $* != *" --omit-dir-times "* ]] || touch "${*: -1}"
if [ -e lossy ]; then # a colleague sees that it is off; then the terminal is closed
	rm "${*: -1}/disk1.raw"
	ringctl guest start db --no-wait >colleague 2>&1
	kill -HUP $PPID
fi
ringctl guest autostart lone on >/dev/null # this sweeps, as ringctl care does at any time
END
play virt-fw-vars <<'END'
{ echo "Microsoft Corporation KEK 2K CA 2023, Windows UEFI CA 2023, Microsoft UEFI CA 2023"; cat "$2" /dev/zero; } 2>/dev/null |
	head -c 540672 >"$4"
END
play attrd_updater <<<'echo "attrd_updater $*" >>log/calls'
capabilities() { # NODE MACHINE TYPE [FIRMWARE]
	put "capabilities-$1" <<-END
		<domainCapabilities><path>/usr/bin/qemu-system-x86_64</path><domain>$3</domain><machine>$2</machine>
		<os supported='yes'><enum name='firmware'><value>${4-efi}</value></enum></os>
		<cpu><mode name='host-model' supported='yes'><vendor>AMD</vendor></mode>
		<mode name='custom'><model usable='yes'>EPYC-Milan</model></mode></cpu></domainCapabilities>
	END
}
emulated() { rm -f root/dev/kvm; capabilities node1 pc-q35-10.0 qemu; capabilities node3 pc-q35-9.2 qemu; }
with_kvm() { touch root/dev/kvm; capabilities node1 pc-q35-10.0 kvm; capabilities node3 pc-q35-10.0 kvm; }

# Pacemaker's tools spend most of their time on reading its schema. So they do without, and a command's result is judged once.
exec 8>&2 # for the verdict, wherever the command's output goes
judge() {
	[ cib.xml -nt judged.xml ] || return 0
	sed '1s/ validate-with="none"/ validate-with="pacemaker-3.9"/' cib.xml >judged.xml
	file_has judged.xml 'validate-with="pacemaker-3.9"'
	crm_verify --xml-file judged.xml -V >unsound 2>&1 || echo "not valid by the schema" >>unsound
	[ ! -s unsound ] || fail "Pacemaker: $(cat unsound)"
}
guest() {
	local status=0
	"$ringctl" guest "$@" --root "$tmp/root" || status=$?
	judge 2>&8
	return $status
}
answers() { # STATUS ARGUMENT...: what is said has to be standard input
	ends "$1" guest "${@:2}" </dev/null
	sed -i "s|$tmp|TMP|g" said
	diff - said || fail "ringctl guest ${*:2}: said is not what is expected"
}
folder=root/srv/r1/guests
nothing_left() { equals "$(find root/srv -mindepth 2 -name '.*')" '' "left behind"; }
valid() { # NAME
	xmllint --noout --nonet "$folder/$1/domain.xml" || fail "$1: no XML"
	schema=${LIBVIRT_SCHEMAS:-/usr/share/libvirt/schemas}/domain.rng
	xmllint --noout --nonet --relaxng "$schema" "$folder/$1/domain.xml" 2>judged || fail "$1: $(cat judged)"
	# libvirt itself reads it, as the only kind of guest that its test driver knows.
	sed -E "s/^<domain type=.(qemu|kvm)./<domain type='test'/; s/x86_64/i686/; s/ machine=.pc-q35-[0-9.]*.//" "$folder/$1/domain.xml" >played.xml
	/usr/bin/virsh -q -c test:///default define played.xml >judged 2>&1 || fail "$1: $(cat judged)"
}
crm() { # what Pacemaker has of the guests
	xmllint --xpath '//primitive[@type="guest"]//nvpair[@name="name" or @name="volume"]/@value' cib.xml 2>/dev/null | tr -d '\n'
}
cib_has() { # XPATH
	found=$(xmllint --xpath "boolean($1)" cib.xml) || fail "xmllint cannot answer: $1"
	[ "$found" = true ]
}
known_until_removed() { # NAME...: Pacemaker has these guests and no other, each on r1
	equals "$(crm)" "$(printf ' value="%s" value="r1"' "$@")" Pacemaker
	for name; do
		answers 0 remove "$name" --yes <<-END
			$name is stopped on node1
			$name is deleted from r1
		END
		! cib_has "//*[@id='vm-$name' or @rsc='vm-$name' or @then='vm-$name']" || fail "$name: something is left: $(cat cib.xml)"
		[ ! -e "$folder/$name" ] || fail "$name: its folder is left"
	done
}
with_r2() { # it is in use on this node as well
	mkdir -p root/srv/r2
	echo '/dev/drbd1 /srv/r2 ext4 rw 0 0' >>root/proc/self/mounts
	play ringctl <<-END
		"$ringctl" "\$@" --root "$tmp/root" || exit
		[ "\$2" != land ] || [ ! -e deaf ] || exit 255
	END
}

# What guests are made from.
qemu-img create -q -f qcow2 cloud.qcow2 16M
echo "$ssh_key admin" >key.pub
{ head -c 510 /dev/zero; printf '\125\252'; head -c 3145216 /dev/urandom; } >data.raw
mkdir parts && qemu-img create -q -f vmdk -o subformat=monolithicFlat parts/flat.vmdk 1M
head -c 540672 /dev/urandom >was.fd
put was.xml <<END
<domain type='kvm'><name>was</name><memory unit='MiB'>64</memory><vcpu>1</vcpu>
<os firmware='efi'><type arch='x86_64' machine='pc-q35-7.2'>hvm</type><nvram>$tmp/was.fd</nvram></os><devices/></domain>
END

# A case begins on nodes without KVM, and with no guests unless it asks for these three.
mkdir none three && cp -a root cib.xml none
with_kvm
succeeds guest create db --memory 1G --cpus 2 --disk 8M --thin --no-autostart
emulated
succeeds guest create web --memory 512M --disk 20M --disk 8M --headless
succeeds guest create lone --memory 64M --disk 1M
mv root cib.xml three && mv none/* .
with_guests() { cp -a three/. .; }

test_none_yet() {
	answers 0 list --here <<-'END'
		there are no guests yet; to create one: ringctl guest create
	END
}

# Two disks, no KVM, and the standby has the older QEMU: its machine type is what both know.
test_create() {
	answers 0 create web --memory 512M --disk 20M --disk 8M --headless <<-'END'
		warning: node1 has no KVM, so the guest is emulated and slow
		web is created on r1
	END
	nothing_left
	valid web
[ "$(ls $folder/web)" = "disk1.raw
disk2.raw
domain.xml
guest.conf" ] || fail "$(ls $folder/web)"
	[ "$(stat -c %s:%a $folder/web/disk1.raw)" = 20971520:600 ] || fail "disk1: $(stat $folder/web/disk1.raw)"
	[ "$(stat -c '%b*%B' $folder/web/disk1.raw)" = "$((20971520 / 512))*512" ] || fail "it does not have its room: $(stat $folder/web/disk1.raw)"
	grep -q "machine='pc-q35-9.2'" $folder/web/domain.xml || fail "machine: $(cat $folder/web/domain.xml)"
	printf 'autostart = yes\nprotected = yes\npinned = node1 node3\non-shutdown = stay-off\n' | diff - $folder/web/guest.conf || fail "guest.conf"
	[ "$(crm)" = ' value="web" value="r1"' ] || fail "Pacemaker: $(crm)"

	answers 1 create web --memory 512M --disk 20M <<-'END'
		web: error: a guest of this name already exists on r1
	END
}

test_priority() {
	succeeds guest create test --memory 64M --disk 1M --priority low
	file_has $folder/test/guest.conf 'priority = low'
	refused 'high, normal or low' guest create web --memory 64M --disk 1M --priority 1
}

# Other memory, CPUs and disks, for a guest that is there.
test_set() {
	succeeds guest create grown --memory 512M --disk 20M --disk 8M --headless
	answers 0 set grown --memory 768M --cpus 3 <<-'END'
		grown has 768 MiB of memory
		grown has 3 CPUs
	END
	valid grown
	grep -q '<memory unit="KiB">786432</memory>' $folder/grown/domain.xml || fail "memory: $(cat $folder/grown/domain.xml)"
	answers 0 set grown --disk 1=24M <<-'END'
		disk 1 of grown has 24 MiB
	END
	answers 0 set grown --disk 3=4M <<-'END'
		disk 3 of grown has 4 MiB
	END
	valid grown
	[ "$(stat -c %s:%a $folder/grown/disk[13].raw | xargs)" = "25165824:600 4194304:600" ] || fail "$(stat $folder/grown/disk*)"
	[ "$(grep -A 1 'source file="/srv/r1/guests/grown/disk3.raw"' $folder/grown/domain.xml | tail -1 | xargs)" = "<target dev=vdc bus=virtio/>" ] ||
		fail "disk 3: $(cat $folder/grown/domain.xml)"
	[ "$(grep -c '<boot order="1"/>' $folder/grown/domain.xml)" = 1 ] || fail "two disks to boot from"
	cp $folder/grown/domain.xml before.xml
	answers 1 set grown --disk 1=8M <<-'END'
		--disk: error: disk 1 has 24 MiB already, and a disk can only grow
	END
	answers 1 set grown --disk 5=8M <<-'END'
		--disk: error: there is no disk 5; see: ringctl guest show grown
	END
	answers 1 set grown --memory 1K --cpus many <<-'END'
		--cpus: error: 'many' is not a number, such as 2
	END
	answers 1 set grown <<-'END'
		error: say what to change, such as --memory SIZE, --cpus N or --disk K=SIZE
	END
	answers 1 set grown --memory 1G --on-shutdown off --shutdown-timeout 1h <<-'END'
		--on-shutdown: error: 'off' is neither stay-off nor restart
		--shutdown-timeout: error: '1h' is not a number of seconds from 10 to 3000
	END
	answers 0 set grown --on-shutdown restart --shutdown-timeout 600 <<-'END'
		grown is started again when it shuts itself down
		grown has 600 s to shut down
	END
	echo unplugged >$folder/grown/last-stop
[ "$(guest show grown | grep -E '^(shutdown|last stop)')" = "shutdown   may take 600 s; from inside: it is started again
last stop  it did not shut down in time, and was powered off" ] || fail "show: $(guest show grown)"
	qemu_runs root grown
	answers 1 set grown --disk 1=none <<-'END'
		grown: error: has to be off while a disk is deleted; shut it down first
	END
	cmp before.xml $folder/grown/domain.xml || fail "what was refused has changed the guest"
	answers 0 set grown --memory 512M <<-'END'
		grown has 512 MiB of memory, from its next start on
	END
	rm root/run/libvirt/qemu/grown.pid
	succeeds guest remove grown --yes
}

# With KVM on both: what libvirt says that both have stands in the definition.
test_kvm() {
	with_kvm
	answers 0 create db --memory 1G --cpus 2 --disk 8M --thin --mac 52:54:00:00:00:01 --no-autostart <<-'END'
		db is created on r1
	END
	valid db
	grep -q ">EPYC-Milan</model>" $folder/db/domain.xml || fail "CPU: $(cat $folder/db/domain.xml)"
	[ "$(stat -c %b $folder/db/disk1.raw)" -lt 100 ] || fail "not thin: $(stat $folder/db/disk1.raw)"
	answers 1 create db2 --memory 1G --disk 8M --mac 52:54:00:00:00:01 <<-'END'
		52:54:00:00:00:01: error: another guest already has this address
	END
	nothing_left
	[ ! -e $folder/db2 ] || fail "half made: db2"
}

# The standby has virtualization switched off, and lacks a bridge.
test_standby_lacks() {
	with_kvm
	capabilities node3 pc-q35-10.0 qemu
	put look-node3 <<<'/sys/class/net/br0 /sys/class/net/lan0'
	answers 0 create slow --memory 64M --disk 1M --bridge br7 <<-'END'
		warning: node3 has no KVM, so the guest is emulated and slow
		slow: warning: would not start on node3, which has no bridge br7; add that bridge there
		slow is created on r1
	END
}

# The standby is away: that is said, by show as well.
test_standby_away() {
	with_kvm
	rm capabilities-node3
	answers 0 create lone --memory 64M --disk 1M <<-'END'
		warning: node3 does not answer (ssh: exit status 255: ssh: connect to host node3-ring port 22: No route to host), so the guest is made for node1 alone; when both answer, run: ringctl guest pin
		lone is created on r1
	END
	guest show lone >said
	grep -q "made for node1; to make it run on node1 and node3: ringctl guest pin lone" said || fail "show: $(cat said)"
	capabilities node3 pc-q35-9.1 kvm
	answers 0 pin lone <<-'END'
		lone is made for node1 node3
	END
	valid lone
	grep -q 'machine="pc-q35-9.1"' $folder/lone/domain.xml || fail "pin: $(cat $folder/lone/domain.xml)"
	grep -qx "pinned = node1 node3" $folder/lone/guest.conf || fail "pin: $(cat $folder/lone/guest.conf)"
}

test_too_little_memory() {
	with_guests
	with_kvm
	put root/proc/meminfo <<<'MemTotal:        2097152 kB'
	answers 0 create much --memory 64M --disk 1M <<-'END'
		much: warning: too little memory even now: the guests on node1 take 1.8 GiB of its 1.5 GiB, so some may be killed if all run
		much is created on r1
	END
	answers 1 set much --memory 64G <<-'END'
		--memory: error: 64.0 GiB is more than the 2.0 GiB that node1 has
	END
}

# A cloud image, with a seed that xorriso reads.
test_cloud_image() {
	answers 0 create cloud --memory 256M --cloud cloud.qcow2 --disk 32M --ssh-key key.pub <<-'END'
		cloud.qcow2: 100 %
		warning: node1 has no KVM, so the guest is emulated and slow
		cloud is created on r1
	END
	valid cloud
	[ "$(stat -c %s $folder/cloud/disk1.raw)" = 33554432 ] || fail "not enlarged"
	xorriso -indev $folder/cloud/seed.iso -pvd_info 2>&1 | grep -q "Volume Id *: CIDATA" || fail "label: $(xorriso -indev $folder/cloud/seed.iso -pvd_info 2>&1)"
	xorriso -indev $folder/cloud/seed.iso -osirrox on -extract / seed 2>/dev/null
[ "$(ls seed)" = "meta-data
network-config
user-data" ] || fail "seed: $(ls seed)"
	grep -q "^  - 'ssh-ed25519 AAAA.* admin'$" seed/user-data || fail "seed: $(cat seed/user-data)"
	grep -qx "local-hostname: 'cloud'" seed/meta-data || fail "seed: $(cat seed/meta-data)"
	xorriso -indev $folder/cloud/seed.iso -toc 2>/dev/null | grep -q '^ISO offers.*Joliet' || fail "the seed has no names for Windows (Joliet)"
	answers 0 eject cloud <<-'END'
		cloud has no medium to eject
	END
	grep -q seed.iso $folder/cloud/domain.xml || fail "the seed is out"
	known_until_removed cloud
}

# From an installation medium; one that lies on the volume is used where it lies.
test_medium() {
	cd_image install.iso
	answers 0 create medium --memory 256M --disk 4M --iso install.iso <<-'END'
		warning: node1 has no KVM, so the guest is emulated and slow
		medium is created on r1
	END
	cmp install.iso $folder/medium/install.iso || fail "the medium is not there"
	mkdir root/srv/r1/iso && mv install.iso root/srv/r1/iso/
	answers 0 create medium2 --memory 256M --disk 4M --iso root/srv/r1/iso/install.iso <<-'END'
		warning: node1 has no KVM, so the guest is emulated and slow
		medium2 is created on r1
	END
	valid medium2
	grep -q "<source file='/srv/r1/iso/install.iso'/>" $folder/medium2/domain.xml || fail "$(cat $folder/medium2/domain.xml)"
	[ ! -e $folder/medium2/install.iso ] || fail "the medium was copied"

	answers 0 eject medium2 <<-'END'
		medium2: /srv/r1/iso/install.iso is ejected
	END
	valid medium2
	[ -e root/srv/r1/iso/install.iso ] || fail "another one's medium was removed"
	answers 0 eject medium <<-'END'
		medium: /srv/r1/guests/medium/install.iso is ejected and deleted
	END
	[ ! -e $folder/medium/install.iso ] || fail "the medium is there still"
	answers 0 eject medium <<-'END'
		medium has no medium to eject
	END
	known_until_removed medium medium2
}

# Windows has its clock and Hyper-V by itself when its medium tells, else by a word, and a guest that is there can get them.
test_windows() {
	with_kvm
	mkdir cd
	medium() { xorriso -outdev "$1.iso" -volid "$1" -publisher "$2" -map cd / >said 2>&1 || fail "$(cat said)"; } # LABEL PUBLISHER
	medium CCCOMA_X64FRE_EN-US_DV9 "MICROSOFT CORPORATION"
	medium virtio-win-0.1.271 ""
	medium Debian "DEBIAN PROJECT"
	for iso in CCCOMA_X64FRE_EN-US_DV9 virtio-win-0.1.271 Debian; do
		succeeds guest create win --memory 64M --disk 1M --iso $iso.iso --drivers Debian.iso --bus sata
		valid win
		clock=localtime
		[ $iso != Debian ] || clock=utc
		grep -q "<clock offset='$clock'>" $folder/win/domain.xml || fail "$iso: $(cat $folder/win/domain.xml)"
		[ $clock = utc ] || guest remove win --yes >said 2>&1 || fail "$(cat said)"
	done
	answers 0 windows win on <<-'END'
		win has a clock with local time, for Windows
	END
	valid win
	grep -q "<hyperv>" $folder/win/domain.xml || fail "$(cat $folder/win/domain.xml)"
	guest show win | grep -qx "clock      local time, for Windows" || fail "show: $(guest show win)"
	answers 0 windows win off <<-'END'
		win has a clock with UTC
	END
	valid win
	! grep -E "hyperv|localtime" $folder/win/domain.xml || fail "Windows is left"
	succeeds guest remove win --yes
	answers 0 create win --memory 64M --disk 1M --iso CCCOMA_X64FRE_EN-US_DV9.iso --drivers virtio-win-0.1.271.iso --tpm <<-'END'
		win: warning: is too small for the setup of Windows 11, which needs 4 GiB of memory, 2 CPUs and a disk of 64 GiB
		win is created on r1
	END
	cmp virtio-win-0.1.271.iso $folder/win/drivers.iso || fail "the drivers are not there"
	answers 0 eject win <<-'END'
		win: /srv/r1/guests/win/install.iso is ejected and deleted
		win: /srv/r1/guests/win/drivers.iso is ejected and deleted
	END
	succeeds guest remove win --yes
	succeeds guest import win cloud.qcow2 --memory 64M --windows
	valid win
	grep -q "<clock offset='localtime'>" $folder/win/domain.xml || fail "$(cat $folder/win/domain.xml)"
}

# Import: the same content in each format.
test_import() {
	for format in raw qcow2 vmdk; do
		qemu-img convert -f raw -O $format data.raw "data.$format.img"
		guest import "from-$format" "data.$format.img" --memory 256M >said 2>&1 || fail "import $format: $(cat said)"
		cmp data.raw "$folder/from-$format/disk1.raw" || fail "import $format: another content"
		valid "from-$format"
	done
	known_until_removed from-raw from-qcow2 from-vmdk
	cp -r parts far
	for name in far/flat.vmdk ./far/flat.vmdk "$tmp/far/flat.vmdk"; do
		guest import flat "$name" --memory 256M >said 2>&1 || fail "import $name: $(cat said)"
		succeeds guest remove flat --yes
	done
}

# What is no whole image is refused, and nothing is left.
test_import_refused() {
	cp -r parts far
	sed -i 's|"flat-flat.vmdk"|"/etc/hostname"|' far/flat.vmdk
	guest import flat far/flat.vmdk --memory 256M >said 2>&1 && fail "took another file's data: $(cat said)"
	grep -q "^far/flat.vmdk: error: .*/etc/hostname" said || fail "refused for another reason: $(cat said)"
	answers 1 import small data.raw --disk 1M --memory 256M <<-'END'
		data.raw: error: holds 3 MiB, which does not fit on a disk of 1 MiB
	END
	guest import huge data.raw --disk 900T --memory 256M >said 2>&1 && fail "huge: $(cat said)"
	grep -q "^r1: error: not enough room: 900.0 TiB needed, .* free$" said || fail "huge: $(cat said)"
	nothing_left
	for name in flat small huge; do [ ! -e "$folder/$name" ] || fail "half made: $name"; done
}

# An interruption leaves nothing: not of the guest, and not the program that was just at work.
test_import_interrupted() {
	real_qemu=$(command -v qemu-img)
	play qemu-img <<-END
		[ \$1 != convert ] || { echo "    (30.00/100%)"; exec sleep 987; }
		exec $real_qemu "\$@"
	END
	"$ringctl" guest import stopped data.raw --memory 256M --root "$tmp/root" >said 2>&1 &
	pid=$!
	await "the conversion has begun" grep -q "data.raw: 30 %" said
	converter=$(pgrep -P $pid)
	kill -INT $pid
	wait $pid && fail "an interrupted import succeeded"
	grep -q "interrupted" said || fail "interrupted: $(cat said)"
	nothing_left
	[ ! -e $folder/stopped ] || fail "half made: stopped"
	! kill "$converter" 2>/dev/null || fail "qemu-img goes on"
}

# What a dead node left is swept away at the next look.
test_sweep() {
	with_guests
	mkdir $folder/.dead.new && touch $folder/.dead.new/disk1.raw
	succeeds guest autostart lone off
	nothing_left
}

# Pacemaker has them all, each bound to its volume; the one without autostart by a rule.
test_autostart() {
	with_guests
	succeeds guest autostart lone off
	equals "$(crm)" "$(printf ' value="%s" value="r1"' db web lone)" Pacemaker
	! cib_has '//rsc_location[@rsc="db"]' || fail "a rule of the wrong name"
	for name in db lone; do
		cib_has "//rsc_location[@rsc='vm-$name']/rule/expression[@attribute='ringlet-run-$name']" || fail "$name: no rule: $(cat cib.xml)"
	done
	! cib_has '//rsc_location[@rsc="vm-web"]' || fail "web has a rule"
	cib_has '//rsc_colocation[@rsc="vm-web" and @with-rsc="r1-fs" and @influence="false"]' || fail "web is not with its volume"
	succeeds guest autostart lone on
	! cib_has '//rsc_location[@rsc="vm-lone"]' || fail "lone has a rule"
	grep -qx "autostart = yes" $folder/lone/guest.conf || fail "$(cat $folder/lone/guest.conf)"
}

# What XML and YAML cannot hold: it is refused, or left out where that does no harm.
test_odd_bytes() {
	umlaut=$(printf '\374') # in ISO 8859-1
	mkdir -p root/srv/r1/iso
head -c 4096 /dev/zero | tee "root/srv/r1/iso/B${umlaut}ro.iso" >"root/srv/r1/iso/two
lines.iso"
	succeeds guest create odd --memory 64M --disk 1M --iso "$tmp/root/srv/r1/iso/B${umlaut}ro.iso"
	[ "$(xmllint --xpath 'string(//disk[@device="cdrom"]/source/@file)' $folder/odd/domain.xml)" = /srv/r1/guests/odd/install.iso ] ||
		fail "the medium with an umlaut: $(cat $folder/odd/domain.xml)"
	succeeds guest remove odd --yes
guest create odd --memory 64M --disk 1M --iso "$tmp/root/srv/r1/iso/two
lines.iso" >said 2>&1 || fail "$(cat said)"
[ "$(xmllint --xpath 'string(//disk[@device="cdrom"]/source/@file)' $folder/odd/domain.xml)" = "/srv/r1/iso/two
lines.iso" ] || fail "the medium of two lines: $(cat $folder/odd/domain.xml)"
	succeeds guest remove odd --yes
	{ grep -o '^ssh-ed25519 [^ ]*' key.pub | sed "s/\$/ my J${umlaut}rgen/"; cat key.pub; } >odd.pub
	refused 'line 1: byte 0xfc is not text in UTF-8' guest create odd --memory 64M --cloud cloud.qcow2 --disk 32M --ssh-key odd.pub
	echo "#cloud-config of J${umlaut}rgen" >odd.yaml
	for words in "--kernel cpu --append root=B${umlaut}ro" "--cloud cloud.qcow2 --user-data odd.yaml"; do
		# shellcheck disable=SC2086 # several words
		guest create odd --memory 64M --disk 32M $words >said 2>&1 && fail "$words: taken"
		matches 'is not (plain )?text in UTF-8'
		[ ! -e $folder/odd ] || fail "$words: something was made"
	done
	nothing_left
}

# Ten minutes later Pacemaker is asked once, and told only what it lacks, however many guests there are.
test_pacemaker_is_told_little() {
	with_guests
	real=$(PATH=${PATH#*:} command -v cibadmin)
	play cibadmin <<-END
		echo "cibadmin \$1" >>log/calls
		exec $real "\$@"
	END
	told() { # WHAT CHANGES: how many calls change the configuration after ten minutes
		what=$1
		: >log/calls
		rm -f root/run/ringlet/guests
		guest autostart lone on >said || fail "$what: $(cat said)"
		[ "$(grep -c "^cibadmin --modify" log/calls)" = "$2" ] || fail "$what: $(cat log/calls)"
		[ "$(grep -c "" log/calls)" -le 5 ] || fail "$what: $(cat log/calls)"
	}
	told "nothing is new" 0
	xmllint --format cib.xml | grep -v "<rsc_order id=\"vm-\(web\|lone\)-after" >less && cp less cib.xml
	told "two constraints are gone" 1
	{ cib_has '//rsc_order[@id="vm-web-after"]' && cib_has '//rsc_order[@id="vm-lone-after"]'; } || fail "not mended: $(cat cib.xml)"
	sed -i 's/ with-rsc="r1-fs"/ with-rsc="r2-fs"/' cib.xml
	told "all are bound to another volume" 1
	! cib_has '//rsc_colocation[@with-rsc="r2-fs"]' || fail "not mended: $(cat cib.xml)"
	more() { for i in $(seq "$1" "$2"); do put "$folder/many$i/domain.xml" <<<"<domain type='kvm'><name>many$i</name><memory unit='MiB'>64</memory></domain>"; done; }
	more 1 3
	told "3 guests are new" 1
	cp cib.xml few.xml
	more 4 54
	told "51 guests are new" 2
	[ "$(xmllint --xpath 'count(//primitive[starts-with(@id, "vm-many")])' cib.xml)" = 54 ] || fail "not all are told: $(cat cib.xml)"
	cp few.xml cib.xml # each takes five programs to forget, and three are enough
	rm -r "$folder"/many*
	succeeds guest autostart lone on
	! cib_has '//*[starts-with(@id, "vm-many")]' || fail "some are left: $(cat cib.xml)"
}

# Stopped by a person: that stays so through changes.
test_stop_and_start() {
	with_guests
	answers 0 stop web --no-wait </dev/null
	cib_has '//primitive[@id="vm-web"]/meta_attributes/nvpair[@name="target-role" and @value="Stopped"]' || fail "$(cat cib.xml)"
	rm -f root/run/ringlet/guests
	sed -i 's/timeout="3600s"/timeout="180s"/' cib.xml # as it was made once
	succeeds guest autostart db on
	cib_has '//primitive[@id="vm-web"]//op[@name="stop" and @timeout="3600s"]' || fail "its old limits are left: $(cat cib.xml)"
	cib_has '//primitive[@id="vm-web"]/meta_attributes/nvpair[@name="target-role" and @value="Stopped"]' || fail "forgotten: $(cat cib.xml)"
	succeeds guest autostart db off
	answers 0 start web --no-wait </dev/null
	! cib_has '//primitive[@id="vm-web"]/meta_attributes/nvpair[@name="target-role"]' || fail "still stopped: $(cat cib.xml)"
	: >log/calls
	answers 0 start db --no-wait </dev/null
	grep -qx "attrd_updater --node node1 --name ringlet-run-db --update 1" log/calls || fail "$(cat log/calls)"
	answers 0 stop db --no-wait </dev/null
	grep -qx "attrd_updater --node node1 --name ringlet-run-db --delete" log/calls || fail "$(cat log/calls)"
}

# What runs is known by libvirt's pid file; what is elsewhere, by the other nodes.
test_list() {
	with_guests
	qemu_runs root web
	touch $folder/lone/lone.state
	put list-node2 <<-'END'
		{"guests": [{"name": "mail", "volume": "r2", "node": "node2", "state": "running", "autostart": true, "protected": true, "memory": 1073741824, "cpus": 2}]}
	END
	answers 0 list <<-'END'
		node3: warning: did not list its guests: ssh: exit status 255
		GUEST  VOLUME  NODE   STATE    AUTOSTART  MEMORY   CPUS  PRIORITY
		db     r1      node1  stopped  no         1.0 GiB  2     normal
		lone   r1      node1  saved    yes        64 MiB   1     normal
		mail   r2      node2  running  yes        1.0 GiB  2     -
		web    r1      node1  running  yes        512 MiB  1     normal
	END
	succeeds guest list --json --here
	[ "$(jq '.guests[] | select(.name == "web") | .started' said)" = "$(stat -c %Y root/run/libvirt/qemu/web.pid)" ] || fail "$(cat said)"
	[ "$(jq -c '.guests[0] | del(.uuid, .revision)' said)" = '{"name":"db","volume":"r1","node":"node1","state":"stopped","lacks_memory":null,"priority":"normal","restoring":false,"autostart":false,"protected":true,"memory":1073741824,"cpus":2,"screen":true,"started":null,"after":null,"note":null,"at_reboot":{}}' ] || fail "$(cat said)"
}

# One that has gone ahead of its volume runs, so nobody copies or resizes its disks.
test_gone_ahead() {
	with_guests
	put root/run/ringlet/lend-r1 </dev/null
	echo node3 >$folder/db/away
	guest list --here | grep -q "^db .* running" || fail "a guest that has gone ahead counts as stopped"
}

# A folder that was copied would start the original, so Pacemaker is not told of it.
test_copied_folder() {
	with_guests
	cp -a $folder/web $folder/web.bak
	answers 0 autostart web on <<-'END'
		web.bak: warning: is ignored, because its domain.xml is not valid or does not have this name; keep copies outside of /srv/r1/guests
		web runs wherever its volume is in use
	END
	! cib_has '//primitive[@id="vm-web.bak"]' || fail "the copy is a guest: $(cat cib.xml)"
	guest autostart web on >said 2>&1
	! grep web.bak said || fail "the copy is complained of each time: $(cat said)"
}

# A slip in its settings does not stop one that runs; what is mended counts.
test_slip_in_settings() {
	with_guests
	sed -i 's/^autostart = yes/autostart = yse/' $folder/web/guest.conf
	succeeds guest autostart lone on
	grep -q "web/guest.conf: error: line 1 is not understood" said || fail "$(cat said)"
	! cib_has '//rsc_location[@rsc="vm-web"]' || fail "web is to be stopped: $(cat cib.xml)"
	sed -i 's/^autostart = yse/autostart = no/' $folder/web/guest.conf
	succeeds guest autostart lone on
	cib_has '//rsc_location[@rsc="vm-web"]' || fail "web has no rule"
}

# An upload that nobody has written to for long is deleted.
test_old_upload() {
	with_guests
	mkdir -p root/srv/r1/iso && touch -d "3 days ago" root/srv/r1/iso/.new.iso.part && touch -d "8 days ago" root/srv/r1/iso/{.old.iso.part,install.iso}
	succeeds guest autostart web on
	[ "$(ls -A root/srv/r1/iso)" = $'.new.iso.part\ninstall.iso' ] || fail "uploads: $(ls -A root/srv/r1/iso)"
}

# A folder that is gone: Pacemaker forgets it, and nothing else; unless the volume is not here.
test_folder_gone() {
	with_guests
	rm -r $folder/lone
	succeeds guest autostart web on
	! cib_has '//primitive[@id="vm-lone"]' || fail "lone is not forgotten"
	cib_has '//primitive[@id="vm-web"]' || fail "web is forgotten"
	: >root/proc/self/mounts
	answers 1 autostart web on --here <<-'END'
		web: there is no guest of this name; all guests: ringctl guest list
	END
	cib_has '//primitive[@id="vm-web"]' || fail "web is forgotten with its volume away"
}

# A move that is refused, fails or is cancelled leaves the guest where it is.
test_move_fails() {
	with_guests
	with_r2
	mkdir -p root/sys/class/net/br1
	answers 1 move db r2 <<<"db: error: would not start on node1, which has no bridge br0; add that bridge there"
	rm -r root/sys
	touch lossy
	answers 1 move db r2 <<-END
		db: warning: will be emulated and slow, because node1 has no KVM
		db is stopped on node1
		node1: error: ringctl: exit status 1: TMP/root/srv/r2/guests/.db.moving/disk1.raw: error: No such file or directory
		db stays on r1
	END
	grep -qx "db: error: is busy: move since .*" colleague || fail "started while it is copied: $(cat colleague)"
	rm lossy
	mv bin/rsync rsync.kept
	play rsync <<-'END' # `tasks cancel` signals only ringctl
		trap 'exit 20' INT
		while kill -INT $PPID; do sleep 0.1; done
	END
	{ ! guest move db r2 >said 2>&1 && grep -qx 'db stays on r1' said && [ ! -e root/srv/r2/guests/.db.moving ]; } || fail "$(cat said)"
	[ -e $folder/db/disk1.raw ] || fail "db has lost its disk"
	truncate -s 15T $folder/web/disk1.raw
	guest move web r2 >said 2>&1 && fail "moved without room: $(cat said)"
	grep -q "^r2: error: not enough room: 15.0 TiB needed, .* free$" said || fail "$(cat said)"
	[ "$(wc -l <said)" = 1 ] || fail "it was stopped for that: $(cat said)"
	truncate -s 20971520 $folder/web/disk1.raw
	endless_restore root/srv/r2/guests/back/.filling/1.map
	guest move web r2 >said 2>&1 && fail "moved into the room of a live restore"
	grep -q "set aside for guests that are being restored" said || fail "$(cat said)"
	touch $folder/lone/lone.state
	answers 1 move lone r2 <<<"lone: error: its saved memory cannot be used on another volume; start it first"
}

# Its process ends when Pacemaker is told to stop it.
with_running_web() {
	with_guests
	with_r2
	play care "install -D cib.xml root/var/lib/pacemaker/cib/cib.xml && ringctl care >>cared 2>&1"
	play crm_resource <<-'END'
		/usr/sbin/crm_resource "$@" || exit
		[[ $* = *Stopped ]] || exit 0
		rm -f root/run/libvirt/qemu/web.pid
		[ ! -e sudden ] || { rm sudden && kill -KILL $PPID; }
	END
	qemu_runs root web
}
is_stopped() { cib_has '//primitive[@id="vm-web"]//nvpair[@name="target-role"]'; }

# The guest is off for the move, which is killed. Care starts it, but not beside the command, nor while its copy may land.
test_move_killed() {
	with_running_web
	play rsync "care; kill -KILL \$PPID"
	ends 137 guest move web r2
	is_stopped || fail "it was started during the move: $(cat cared)"
	flock root/srv/r2/guests/.web.moving care
	is_stopped || fail "it was started while its copy was landing"
	file_has root/run/ringlet/faults/resume guest-left-off
	care
	! is_stopped || fail "it stays off: $(cat cared)"
	file_has cared 'web starts again'
	file_lacks cib.xml ringlet-resume
	[ ! -e root/run/ringlet/faults/resume ] || fail "the finding stays"
	nothing_left

	qemu_runs root web
	ends 137 guest move web r2
	succeeds guest stop web
	care
	is_stopped || fail "a person's stop has not had the last word"
}

# The move dies with the stop, and so does its repetition. The copy has become a guest, but Pacemaker never hears of that.
test_move_killed_twice() {
	with_running_web
	touch sudden && ends 137 guest move web r2
	touch sudden && ends 137 guest move web r2
	cp -a $folder/web root/srv/r2/guests/
	refused 'may still arrive on r2' flock root/srv/r2/guests/web ringctl guest start web --no-wait
	flock root/srv/r2/guests/web care
	is_stopped || fail "it was started while its copy was landing"
	care
	! is_stopped || fail "it stays off: $(cat cared)"
	cib_has '//rsc_colocation[@rsc="vm-web" and @with-rsc="r1-fs"]' || fail "Pacemaker: $(cat cib.xml)"
}

test_stop_during_a_move() {
	with_running_web
	play rsync <<-'END'
		cp -a "${*: -2:1}." "${*: -1}" && ringctl guest stop web
	END
	succeeds guest move web r2
	says 'web is now on r2'
	is_stopped || fail "a person's stop has not had the last word"
}

# To another volume: the disks with all their room, the definition with the new place.
test_move() {
	with_guests
	with_r2
	head -c 1048576 /dev/urandom | dd of=$folder/web/disk2.raw conv=notrunc status=none
	sha256sum <$folder/web/disk2.raw >digest
	touch deaf # all is done, and the answer is lost
	touch -d "3 days ago" $folder/web # its folder; not what is in it
	answers 0 move web node2 <<-END
		web is stopped on node1
		node1: error: ringctl: exit status 255
		web is now on r2
	END
	rm deaf
	grep -qx "pinned = node1" root/srv/r2/guests/web/guest.conf || fail "made for: $(cat root/srv/r2/guests/web/guest.conf)"
	sha256sum <root/srv/r2/guests/web/disk2.raw | cmp - digest || fail "another content"
	[ ! -e $folder/web ] || fail "it is still on r1"
	[ "$(stat -c '%b*%B' root/srv/r2/guests/web/disk1.raw)" = "$((20971520 / 512))*512" ] || fail "it has lost its room"
	grep -q "<source file='/srv/r2/guests/web/disk1.raw'/>" root/srv/r2/guests/web/domain.xml || fail "$(cat root/srv/r2/guests/web/domain.xml)"
	cib_has '//primitive[@id="vm-web"]//nvpair[@name="volume" and @value="r2"]' || fail "Pacemaker: $(cat cib.xml)"
	cib_has '//rsc_colocation[@rsc="vm-web" and @with-rsc="r2-fs"]' || fail "Pacemaker: $(cat cib.xml)"
	succeeds guest move db r2 # this node has no KVM any more
	grep -q '<domain type="qemu">' root/srv/r2/guests/db/domain.xml || fail "$(cat said root/srv/r2/guests/db/domain.xml)"
}

web_on_r2() { with_guests; with_r2; succeeds guest move web r2; }

# Cut off before it was removed there: the one that Pacemaker has is meant.
test_move_cut_off() {
	web_on_r2
	cp -a root/srv/r2/guests/web $folder/
	answers 1 move web r2 <<-'END'
		web: error: is already on r2
	END
	answers 1 stop web --volume r1 <<-'END'
		web: error: is on r2; the copy on r1 is left over from a move. To delete it: ringctl guest remove web --volume r1
	END
	echo "r2 gone" >$folder/.web.leaving # a live move removes it by itself
	answers 1 remove web --volume r1 --yes <<<"web: error: is at the end of a move to another volume; try again in a minute"
	rm $folder/.web.leaving
	answers 0 remove web --volume r1 --yes <<-'END'
		web is deleted from r1
	END
	[ -e root/srv/r2/guests/web/disk1.raw ] || fail "the wrong one was removed"
	mkdir $folder/web # seen before it is shut down and copied
	answers 1 move web r1 <<-'END'
		web: error: a guest of this name already exists on r1; to delete that one: ringctl guest remove web --volume r1
	END
}

# The new volume's side of a live move. A copy is no guest, and only a copy is ever discarded.
test_arrive() {
	web_on_r2
	put root/proc/sys/kernel/hostname <<<node1
	prepare() {
		mkdir $folder/.web.moving && cp root/srv/r2/guests/web/{domain.xml,guest.conf} $folder/.web.moving
		printf '1048576 disk%d.raw\n' 1 2 3 | guest arrive prepare web r2 r1 || fail "no copy is prepared"
	}
	prepare
	[ ! -e $folder/web/domain.xml ] || fail "the copy is a guest"
	answers 1 arrive secure web r2 r1 <<<"web: error: its copy has ended on node1"
	guest arrive discard web r2 r1
	[ "$(find $folder -name '*web*')" = '' ] || fail "left: $(ls -A $folder)"
	prepare
	guest arrive take web r2 r1
	guest arrive discard web r2 r1
	grep -q "<source file='/srv/r1/guests/web/disk1.raw'/>" $folder/web/domain.xml || fail "the guest was discarded"
	answers 1 remove web --volume r1 --yes <<<"web: error: is at the end of a move to another volume; try again in a minute"
}

# What was made by virt-install is taken over; what the other node does not have is refused.
test_adopt() {
	mkdir -p root/srv/r1/images
	put dumped <<-'END'
		<domain type='kvm'>
		  <name>made</name>
		  <memory unit='GiB'>1</memory>
		  <vcpu>1</vcpu>
		  <os><type arch='x86_64' machine='pc-q35-10.0'>hvm</type></os>
		  <cpu mode='host-passthrough'/>
		  <pm><suspend-to-mem enabled='no'/><suspend-to-disk enabled='no'/></pm>
		  <devices>
		    <disk type='file' device='disk'><source file='/srv/r1/images/made.raw'/><target dev='vda' bus='virtio'/></disk>
		    <interface type='network'><mac address='52:54:00:aa:bb:cc'/><source network='default'/></interface>
		  </devices>
		</domain>
	END
	: >log/calls
	answers 1 adopt made <<-'END'
		made: warning: uses the CPU of its node; to make it run on both nodes: ringctl guest pin made
		made: error: /srv/r1/images/made.raw cannot be moved into its folder: No such file or directory
	END
	put root/srv/r1/images/made.raw <<<precious
	answers 0 adopt made <<-'END'
		made: warning: uses the CPU of its node; to make it run on both nodes: ringctl guest pin made
		made: warning: card 1 is unplugged from its next start on, because 'default' is no network of this cluster; to plug it in: ringctl guest set made --network 1=NAME
		/srv/r1/images/made.raw is now /srv/r1/guests/made/disk1.raw
		made is now a guest of the cluster, on r1
	END
	grep -q '<source bridge="br0"/><link state="down"/>' $folder/made/domain.xml || fail "$(cat $folder/made/domain.xml)"
	grep -q 'file="/srv/r1/guests/made/disk1.raw"' $folder/made/domain.xml || fail "$(cat $folder/made/domain.xml)"
	[[ $(cat $folder/made/disk1.raw) = precious && ! -e root/srv/r1/images/made.raw ]] || fail "its disk has not moved"
	grep -q "undefine made" log/calls || fail "libvirt keeps it: $(cat log/calls)"
	cib_has '//primitive[@id="vm-made"]' || fail "Pacemaker does not have it"
	sed -i -e 's|made|other|' -e 's|/srv/r1/images|/var/lib/libvirt/images|' -e 's|</devices>|<hostdev/></devices>|' dumped
	answers 1 adopt other <<-'END'
		other: error: /var/lib/libvirt/images/other.raw is not on a volume that is in use on this node
		other: error: uses a device of this node, which no other node has
		other: warning: uses the CPU of its node; to make it run on both nodes: ringctl guest pin other
	END
}

# UEFI: what the firmware remembers is in the folder, made there by libvirt at the first start, and goes where it goes.
test_uefi() {
	with_guests
	with_r2
	answers 0 create efi --memory 64M --disk 1M --firmware secure <<-'END'
		warning: node1 has no KVM, so the guest is emulated and slow
		efi is created on r1
	END
	valid efi
	answers 0 certificates efi <<<"efi has Microsoft's certificates of 2023 already"
	cp was.fd $folder/efi/nvram.fd
	cp $folder/efi/domain.xml before.xml
	sed -i "s|</devices>|<tpm><backend type='emulator'/></tpm>&|" $folder/efi/domain.xml
	answers 1 certificates efi <<-'END'
		efi: error: has a TPM, so BitLocker would ask for its recovery key; suspend BitLocker, shut the guest down, and repeat this with --yes
	END
	qemu_runs root efi
	answers 1 certificates efi --yes <<<"efi: error: has to be off while its firmware settings change; shut it down first"
	rm root/run/libvirt/qemu/efi.pid
	answers 0 certificates efi --yes <<-'END'
		efi has Microsoft's certificates of 2023; its former settings are in /srv/r1/guests/efi/nvram.fd.old
	END
	cmp -s was.fd $folder/efi/nvram.fd && fail "no certificates were added"
	cp before.xml $folder/efi/domain.xml
	mv $folder/efi/nvram.fd.old $folder/efi/nvram.fd
	guest show efi >said
	grep -q "lacks Microsoft's certificates of 2023" said || fail "show: $(cat said)"
	grep -qx "firmware   UEFI with Secure Boot, settings in /srv/r1/guests/efi/nvram.fd" said || fail "show: $(cat said)"
	answers 0 move efi r2 <<-'END'
		efi is stopped on node1
		efi is now on r2
	END
	cmp was.fd root/srv/r2/guests/efi/nvram.fd || fail "its firmware has forgotten"
	grep -q ">/srv/r2/guests/efi/nvram.fd</nvram>" root/srv/r2/guests/efi/domain.xml || fail "$(cat root/srv/r2/guests/efi/domain.xml)"
	sed -i 's|/srv/r2/guests/efi/nvram.fd|/var/lib/libvirt/qemu/nvram/efi_VARS.fd|' root/srv/r2/guests/efi/domain.xml
	answers 1 move efi r1 <<-'END'
		efi: error: /var/lib/libvirt/qemu/nvram/efi_VARS.fd is outside the guest's folder and would be left behind
	END
	answers 0 remove efi --yes <<-'END'
		efi is stopped on node1
		efi is deleted from r2
	END
	[ ! -e root/srv/r2/guests/efi ] || fail "something is left: $(ls root/srv/r2/guests/efi)"
}

test_uefi_missing() {
	capabilities node3 pc-q35-9.2 qemu bios
	answers 1 create efi --memory 64M --disk 1M --firmware uefi <<-'END'
		warning: node1 has no KVM, so the guest is emulated and slow
		--firmware: error: UEFI for guests is not installed on all of these nodes: node1 node3; to install it there: apt install ovmf
	END
	nothing_left
}

# From elsewhere with its definition it stays what it was; what it remembered comes along if it can be had.
test_import_uefi() {
	answers 0 import old cloud.qcow2 --definition was.xml --network lan <<-'END'
		cloud.qcow2: 100 %
		warning: node1 has no KVM, so the guest is emulated and slow
		old is created on r1
	END
	valid old
	cmp was.fd $folder/old/nvram.fd || fail "its firmware has forgotten"
	[ "$(stat -c %a $folder/old/nvram.fd)" = 600 ] || fail "$(stat $folder/old/nvram.fd)"
	grep -q "secure='no'.*/OVMF_CODE_4M.fd<" $folder/old/domain.xml || fail "$(cat $folder/old/domain.xml)"
	mv was.fd here.fd
	answers 0 import old2 cloud.qcow2 --definition was.xml --here --network lan <<-'END'
		was.xml: note: TMP/was.fd is missing or not usable, so its UEFI firmware starts with default settings; to keep the old ones: --nvram FILE
		cloud.qcow2: 100 %
		warning: node1 has no KVM, so the guest is emulated and slow
		old2 is created on r1
	END
	[ ! -e $folder/old2/nvram.fd ] || fail "whose is this?"
	grep -q "/OVMF_CODE_4M.fd<" $folder/old2/domain.xml || fail "$(cat $folder/old2/domain.xml)"
	mkdir -p .brought.incoming/0 # the node that it comes from has said that
	cp was.xml .brought.incoming/0/
	succeeds guest import brought cloud.qcow2 --definition .brought.incoming/0/was.xml --here
	! grep nvram said || fail "said twice"
	answers 0 import old3 cloud.qcow2 --memory 64M --firmware uefi --nvram here.fd --network lan <<-'END'
		cloud.qcow2: 100 %
		warning: node1 has no KVM, so the guest is emulated and slow
		old3 is created on r1
	END
	cmp here.fd $folder/old3/nvram.fd || fail "its firmware has forgotten"
	answers 1 import old4 cloud.qcow2 --memory 64M --firmware uefi --nvram data.raw <<-'END'
		data.raw: error: does not hold the settings of a UEFI firmware; such a file has 540672 bytes, like OVMF_VARS_4M.fd
	END
	nothing_left
}

# Adopted: it is copied from where libvirt has it.
test_adopt_uefi() {
	put dumped <<-'END'
		<domain type='kvm'>
		  <name>bare</name>
		  <uuid>0-1</uuid>
		  <os firmware='efi'><type>hvm</type><nvram template='/t'>/var/lib/libvirt/qemu/nvram/bare_VARS.fd</nvram></os>
		  <devices><disk type='file' device='disk'><source file='/srv/r1/images/bare.raw'/></disk>
		    <tpm model='tpm-crb'><backend type='emulator' version='2.0'/></tpm></devices>
		</domain>
	END
	put root/var/lib/libvirt/qemu/nvram/bare_VARS.fd <was.fd
	put root/var/lib/libvirt/swtpm/0-1/tpm2/tpm2-00.permall <<<kept
	qemu_runs root bare
	: >log/calls
	put root/srv/r1/images/bare.raw <<<precious
	answers 0 adopt bare <<-'END'
		bare: warning: changes to its firmware settings are lost until it starts anew; run: ringctl guest stop bare, then start
		bare: warning: may still suspend itself, which the cluster takes for a failure, until it starts anew; run: ringctl guest stop bare, then start
		/srv/r1/images/bare.raw is now /srv/r1/guests/bare/disk1.raw
		bare is now a guest of the cluster, on r1
	END
	[ "$(readlink root/srv/r1/images/bare.raw)" = /srv/r1/guests/bare/disk1.raw ] || fail "libvirt's name of its disk is gone"
	cmp was.fd $folder/bare/nvram.fd || fail "its firmware has forgotten"
	grep -q '<nvram template="/t">/srv/r1/guests/bare/nvram.fd</nvram>' $folder/bare/domain.xml || fail "$(cat $folder/bare/domain.xml)"
	grep -q '<suspend-to-mem enabled="no"/><suspend-to-disk enabled="no"/>' $folder/bare/domain.xml || fail "$(cat $folder/bare/domain.xml)"
	grep -qx kept $folder/bare/tpm/tpm2-00.permall || fail "its TPM has forgotten"
	grep -q 'path="/srv/r1/guests/bare/tpm"' $folder/bare/domain.xml || fail "$(cat $folder/bare/domain.xml)"
	grep -q "undefine bare --keep-nvram --keep-tpm" log/calls || fail "$(cat log/calls)"
}

# In use elsewhere: the command goes there, in words that a shell there takes for the same.
r1_elsewhere() {
	put root/proc/self/mounts <<<'/dev/drbd1 /srv/r3 ext4 rw 0 0'
	put root/proc/drbd <<-'END'
		version: 8.4.11 (api:1/proto:86-101)
		srcversion: 0
		 0: cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate C r-----
		    ns:0 nr:0 dw:0 dr:0 al:0 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:0
	END
	play rsync <<-'END'
		[[ $* = *" --copy-links "* ]] && echo "rsync ${*: -2}" >>log/calls
	END
	echo "mounted 1 free=819200000" >room
	: >log/calls
}
test_stop_elsewhere() {
	with_guests
	r1_elsewhere
	guest stop web >said 2>&1 && fail "stop of a guest elsewhere"
	grep -qx "ssh root@node3-ring ringctl guest stop web --root $tmp/root --here" log/calls || fail "$(cat log/calls)"
}

test_create_elsewhere() {
	r1_elsewhere
	echo "mounted 1 free=81920000" >room
	answers 1 create far --volume r1 --cloud cloud.qcow2 --disk 80M --memory 64M <<-'END'
		r1: error: not enough room: 88 MiB needed, 78 MiB free
	END
	grep -q "^rsync" log/calls && fail "files were brought to where there is no room"
	echo "mounted 1 free=819200000" >room
	: >log/calls
	guest create "far" --volume r1 --cloud=cloud.qcow2 --memory 64M --append "a b'c" --kernel data.raw >said 2>&1 || fail "create elsewhere: $(cat said)"
	diff - log/calls <<-END || fail "create elsewhere"
		ssh root@node3-ring rm -rf /srv/r1/guests/.far.incoming
		ssh root@node3-ring ringctl drain --look
		ssh root@node3-ring mkdir -p /srv/r1/guests/.far.incoming
		rsync ./cloud.qcow2 root@node3-ring:/srv/r1/guests/.far.incoming/0/
		rsync ./data.raw root@node3-ring:/srv/r1/guests/.far.incoming/1/
		ssh root@node3-ring ringctl guest create far --volume r1 --cloud=/srv/r1/guests/.far.incoming/0/cloud.qcow2 --memory 64M --append 'a b'\\''c' --kernel /srv/r1/guests/.far.incoming/1/data.raw --root $tmp/root --here
		ssh root@node3-ring rm -rf /srv/r1/guests/.far.incoming
	END
}

test_import_elsewhere() {
	r1_elsewhere
	guest import old5 data.raw --volume r1 --definition was.xml >said 2>&1 || fail "import elsewhere: $(cat said)"
	there=/srv/r1/guests/.old5.incoming
	diff - log/calls <<-END || fail "import elsewhere"
		ssh root@node3-ring rm -rf $there
		ssh root@node3-ring ringctl drain --look
		ssh root@node3-ring mkdir -p $there
		rsync ./was.xml root@node3-ring:$there/0/
		rsync ./data.raw root@node3-ring:$there/1/
		rsync $tmp/was.fd root@node3-ring:$there/2/
		ssh root@node3-ring ringctl guest import old5 $there/1/data.raw --volume r1 --definition $there/0/was.xml --root $tmp/root --nvram=$there/2/was.fd --here
		ssh root@node3-ring rm -rf $there
	END

	# ESXi's disks are a description and a file with the data.
	guest import parts parts/flat.vmdk --volume r1 --memory 64M >said 2>&1 || fail "import elsewhere: $(cat said)"
	grep "^rsync" log/calls | tail -n 2 | diff - /dev/fd/3 3<<-'END' || fail "import elsewhere"
		rsync ./parts/flat.vmdk root@node3-ring:/srv/r1/guests/.parts.incoming/0/
		rsync ././parts/flat-flat.vmdk root@node3-ring:/srv/r1/guests/.parts.incoming/0/
	END
	grep -q "ringctl guest import parts /srv/r1/guests/.parts.incoming/0/flat.vmdk .* --here$" log/calls || fail "$(cat log/calls)"
}

# This node's own volume is not that of the node which has it in use.
test_own_volume_elsewhere() {
	r1_elsewhere
	guest create own --memory 64M --disk 1M >said 2>&1 || fail "create elsewhere: $(cat said)"
	grep -q "ringctl guest create own .* --volume=r1 --here$" log/calls || fail "$(cat log/calls)"
}

# Words that are not understood, and wishes that cannot be.
test_usage() {
	for words in "throw web" "create" "create web" "create web --memory" "import web --memory 1G" "import web --definition a" "start" \
		"show web db" "stop web --yes" "autostart web maybe" "windows web" "windows web maybe" "move web" "create web --cpus 0 --memory 1G --disk 1G" \
		"create ../x --memory 1G --disk 1G" "create web --memory 1G --disk 1G --cache unsafe" "create web --memory 1G" \
		"create web --memory 1G --disk 1G --firmware coreboot" "create web --memory 2048 --disk 1G" "import web a --sha256 12" \
		"create web --memory 1G --disk 1G --firmware uefi --nvram a" "import web a --json" \
		"create web --memory 1G --disk 1G --mac 01:00:00:00:00:00" "create web --memory 1G --disk 1G --bridge a/b"; do
		# shellcheck disable=SC2086 # several words
		ends 2 guest $words
		matches "^For help, run 'ringctl guest[a-z ]* --help'\.$"
	done
}

run_cases "$@"
