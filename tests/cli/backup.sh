#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl backup list and restore on a captured tree of node1 of three, with restic itself, a repository in a folder, and
# real disk images: what was stored comes back byte for byte, beside a guest that runs, and after a loss. Pacemaker is a
# file here; the other nodes are played.
# shellcheck disable=SC2154 # tests/fake/backups.sh sets variables
set -eu
tests/needs qemu-img mkfs.ext4 xorriso || exit
. tests/fake/backups.sh
ringctl=${ringctl%-hasty}
export XDG_CACHE_HOME="$tmp/cache"

for setting in 'to = /elsewhere' 'first = web' 'keep-monthly = 600'; do key "$setting"; done
rm machine
put root/etc/ringlet/backup.env <<END
# a comment
RESTIC_REPOSITORY='$tmp/repository'
RESTIC_PASSWORD='pass word;#'
RESTIC_CACHE_DIR='$tmp/cache'
END
play attrd_updater <<<"echo \"\$*\" >>'$tmp/told'"
play crm_attribute <<<"echo \"\$*\" >>'$tmp/told'; exec $(command -v crm_attribute) \"\$@\""
on_ssh 'exit 255'
play virsh <<'END'
case $* in
*hypervisor-cpu-compare*) echo "CPU described in that file is incompatible with the CPU provided by hypervisor on the host"; exit 1 ;;
*domcapabilities*) echo "<domainCapabilities><domain>kvm</domain><machine>pc-q35-10.0</machine></domainCapabilities>" ;;
*hypervisor-cpu-baseline*) echo "<cpu mode='custom' match='exact'><model fallback='forbid'>Westmere</model></cpu>" ;;
esac
END

expect() { # STATUS WORD...: what ringctl says has to be standard input
	ends "$1" "$ringctl" "${@:2}" --root "$tmp/root" </dev/null
	sed -i 's/  [0-9a-f]\{8\}$/  SNAPSHOT/' said
	diff - said || fail "ringctl ${*:2}: said is not what is expected"
}

guest() { # VOLUME NAME SIZE: as a node stores it
	folder=$view/$2
	mkdir -p "$folder"
	qemu-img create -q -f raw "$folder/disk1.raw" "$3"
	mkfs.ext4 -q -F -L "$2" "$folder/disk1.raw"
	put "$folder/domain.xml" <<-END
		<domain type='qemu'><name>$2</name><uuid>11111111-1111-4111-8111-$(md5sum <<<"$2" | cut -c 1-12)</uuid><memory unit='MiB'>64</memory>
		<os><type machine='pc'>hvm</type></os><devices>
		<disk type='file' device='disk'><driver name='qemu' type='raw' discard='unmap'/><source file='/srv/$1/guests/$2/disk1.raw'/><target dev='vda'/></disk>
		<interface type='bridge'><mac address='52:54:00:11:11:11'/><source bridge='br0'/></interface></devices></domain>
	END
	echo 'autostart = yes' >"$folder/guest.conf"
}
restic_here() { # WORD...: as the remark in that file says
	# shellcheck source=/dev/null # it was written above
	(set -a && . root/etc/ringlet/backup.env && restic -q "$@")
}
store_at() { # VOLUME NAME TIME
	restic_here backup --host demo --tag "$1" --time "$3" "$view/$2"
}
guest r1 web 8M
guest r1 db 4M
guest r2 mail 4M
head -c 3M /dev/urandom | dd of="$view/web/disk1.raw" conv=notrunc status=none
put seed/user-data <<<'#cloud-config'
put seed/network-config <<<$'version: 2\nethernets:\n  nic1:\n    addresses:\n      - 192.0.2.50/24'
xorriso -as mkisofs -R -no-pad -o $view/web/seed.iso seed 2>/dev/null
quick_repository repository
store_at r1 web '2026-12-22 01:00:00'
rm $view/web/seed.iso
cp "$view/web/disk1.raw" old.raw
echo changed | dd of="$view/web/disk1.raw" conv=notrunc status=none
store_at r1 web '2026-12-23 01:00:00'
store_at r1 db '2026-12-23 01:00:07'
store_at r2 mail '2026-12-23 01:00:00'

# For the cases without --root, the tree is this machine, with a repository of its own.
this_machine() { ln -s root machine && to /run/nas; }
empty_repository() { rm -r /run/nas && quick_repository /run/nas; }
cp root/etc/ringlet/backup.env tree.env
this_machine
quick_repository /run/nas
for hour in 00 01 02; do store_at r1 web "2026-12-23 $hour:00:00"; done
store_at r1 db '2026-12-23 01:00:00'
restic_here backup --host demo.unconfirmed --tag r1 --time '2026-12-23 03:00:00' "$view/web"
mv tree.env root/etc/ringlet/backup.env && rm machine

test_list() {
	expect 0 backup list <<-'END'
		GUEST  TIME                  SIZE   VOLUME  SNAPSHOT
		db     2026-12-23 01:00 UTC  4 MiB  r1      SNAPSHOT
		mail   2026-12-23 01:00 UTC  4 MiB  r2      SNAPSHOT
		web    2026-12-22 01:00 UTC  8 MiB  r1      SNAPSHOT
		web    2026-12-23 01:00 UTC  8 MiB  r1      SNAPSHOT
	END
	expect 0 backup list db <<-'END'
		GUEST  TIME                  SIZE   VOLUME  SNAPSHOT
		db     2026-12-23 01:00 UTC  4 MiB  r1      SNAPSHOT
	END

	expect 0 backup status <<-'END'
		pacemaker: warning: does not answer, so the last backups are unknown
		every night at 01:00 to /elsewhere
	END
}

test_no_repository() {
	rm -r repository
	expect 1 backup list <<-'END'
		repository: error: does not exist; the first backup makes it
	END
}

# After a loss everything comes back to where it was, and only once. r2 is in use nowhere here.
test_restore_all() {
	foreign="the repository belongs to another installation of this cluster; if that one is gone for good, run: ringctl backup take-over"
	expect 1 restore --all <<-END
		web is back as of 2026-12-23 01:00 UTC, on r1
		db is back as of 2026-12-23 01:00 UTC, on r1
		r2 is not in use on any node; for details: ringctl status
		warning: no backups are made: $foreign
		mail: error: is still missing
	END
	[ "$(ls -A "$guests")" = $'db\nweb' ] || fail "on r1: $(ls -A "$guests")"
	for name in web db; do
		cmp "$view/$name/disk1.raw" "$guests/$name/disk1.raw" || fail "$name has another disk"
		xmllint --xpath "string(//primitive[@id='vm-$name']/@type)" cib.xml | grep -qx guest || fail "Pacemaker does not know $name"
	done
	expect 1 restore --all <<-'END'
		r2 is not in use on any node; for details: ringctl status
		mail: error: is still missing
	END
}

# Beside the running one, as it was the night before.
test_restore_beside() {
	restores 0 'web is back' web
	expect 1 restore web <<-'END'
		web: error: exists on r1 and is left as it is; to have the backup beside it, run: ringctl restore web --as web-old
	END
	expect 0 restore web --at 2026-12-22 --as web-old <<-'END'
		web-old is back as of 2026-12-22 01:00 UTC, on r1; to start it, run: ringctl guest start web-old
		web-old: warning: uses DHCP, because 192.0.2.50 belongs to its original; a clone can be given its own address
		web-old: warning: is unplugged, because it may have the original's IP addresses; to plug card 1 in: ringctl guest set web-old --link 1=up
	END
	grep -q '<link state="down"/></interface>' "$guests/web-old/domain.xml" || fail "the copy is plugged in unasked"
	grep -qa "macaddress: '$(grep -o '52:54[0-9a-f:]*' "$guests/web-old/domain.xml")'" "$guests/web-old/seed.iso" || fail "its seed lacks its card"
	cmp old.raw "$guests/web-old/disk1.raw" || fail "web-old has another disk"
	grep -q '^autostart = no' "$guests/web-old/guest.conf" || fail "web-old starts by itself"
	grep -q "<name>web-old</name>" "$guests/web-old/domain.xml" || fail "the name: $(cat "$guests/web-old/domain.xml")"
	grep -q "file=./srv/r1/guests/web-old/disk1.raw" "$guests/web-old/domain.xml" || fail "the disk: $(cat "$guests/web-old/domain.xml")"
	! grep -q -e 52:54:00:11:11:11 -e 11111111-1111 "$guests/web-old/domain.xml" || fail "it has the addresses of web"
	cmp "$view/web/domain.xml" "$guests/web/domain.xml" || fail "web was changed"
	restores 0 'alone is back' web --as alone --plugged
	! grep -e --link -e '<link' said "$guests/alone/domain.xml" || fail "it is unplugged"
}

# In place of the running one, which is stopped only when the backup is there.
test_restore_in_place() {
	restores 0 'web is back' web
	qemu_runs root web
	play crm_resource <<-END
		case \$* in *Stopped*) cmp '$tmp/old.raw' '$tmp/$guests/.web.new/disk1.raw' && rm '$tmp/root/run/libvirt/qemu/web.pid' || exit 1 ;; esac
		exec $(command -v crm_resource) "\$@"
	END
	# That ends its loss of a block, but not a clone's, nor a loss from before the backup.
	lost=root/var/lib/ringlet/lost
	printf 'data-lost\t%s\t\tits text\n' web | put $lost/r1-4096
	printf 'data-lost\t%s\t\tits text\n' web web-old | put $lost/r1-8192
	cp $lost/r1-4096 $lost/r1-0
	touch -d 2026-12-21 $lost/r1-0
	touch -d 2026-12-23 $lost/r1-4096 $lost/r1-8192
	play ringctl <<<"exec '$ringctl' \"\$@\""
	expect 0 restore web --at 2026-12-22 --replace <<-'END'
		web is stopped on node1
		web starts again
		web is back as of 2026-12-22 01:00 UTC, on r1
	END
	[ "$(cd $lost && echo * && cut -f 2 ./* && date -r r1-8192 +%F)" = $'r1-0 r1-8192\nweb\nweb-old\n2026-12-23' ] ||
		fail "other losses are left: $(grep -r . $lost)"
	cmp old.raw "$guests/web/disk1.raw" || fail "web was not replaced"
	[ ! -e "$guests/.web.new" ] || fail "its former disks are left behind"
	! grep -q Stopped cib.xml || fail "web stays off: $(cat cib.xml)"
	expect 1 restore mail --replace <<-'END'
		mail: error: does not exist; leave out --replace
	END
}

test_plan_of_a_replacement() {
	restores 0 'web is back' web
	succeeds "$ringctl" guest set web --memory 128M --disk 2=1M --root "$tmp/root"
	expect 0 restore web --at '2026-12-22 01:00 UTC' --replace --plan <<-'END'
		nothing is changed yet; without --plan, this replaces web with its backup
		- all that it has written since 2026-12-22 01:00 UTC is lost
		- its disk disk2.raw, which was added since, is deleted
		- its settings go back: memory from 128 MiB to 64 MiB
	END
	[ -e "$guests/web/disk2.raw" ] || fail "the plan has replaced it"
}

# Pacemaker starts a guest without autostart only if it has a mark.
test_at_once_without_autostart() {
	echo 'autostart = no' >"$view/db/guest.conf"
	store_at r1 db '2026-12-24 01:00:00'
	restores 0 'db has no autostart, and stays off; to start it' db
	succeeds "$ringctl" guest remove db --yes --root "$tmp/root"
	: >told
	restores 0 'db is back' db --live
	file_matches told 'ringlet-run-db.* 1'
}

# What cannot be done changes nothing.
test_refusals() {
	restores 0 'web is back' web
	expect 1 restore nobody <<-'END'
		nobody: error: has no backup; to see all, run: ringctl backup list
	END
	expect 1 restore web --at 2026-12-21 --as older <<-'END'
		web: error: has no backup of that time or before: 2026-12-21; to see all, run: ringctl backup list
	END
	expect 1 restore web --at yesterday --as older <<-'END'
		yesterday: error: is not a time; write '2026-12-23' or '2026-12-23 01:00'
	END
	sed -i "s/pass word/other/" root/etc/ringlet/backup.env
	expect 1 restore web --as older <<-'END'
		repository: error: the repository has another password than this cluster: it belongs to another one, or NAME.secrets is not the file of that time
	END
	equals "$(ls -A "$guests")" web "what is on r1"
}

# A newborn volume gets its guests back by itself: those of the profile's `first` before the others, one with an old
# backup switched off, and nothing a second time. r4 is a volume that this cluster no longer has; Pacemaker still knows the lost ones.
test_newborn_volume() {
	for name in web db; do restores 0 'is back' $name; done
	restores 0 'is back' web --as web-old
	guest r1 gone 4M
	guest r4 far 4M
	sed -i "s/type='qemu'/type='kvm'/" "$view/far/domain.xml" # made for a processor that the new machines do not have
	store_at r1 gone '2026-12-01 01:00:00'
	store_at r4 far '2026-12-23 01:00:00'
	rm -r "$guests"/{web,db,web-old}
	: >told
	restores 0 '' --newborn
	[ "$(ls -A "$guests")" = "" ] || fail "came back to a volume that is not newborn: $(ls -A "$guests")"
	touch root/srv/r1/.restore
	expect 0 restore --newborn <<-'END'
		web is back on r1, as of 2026-12-23 01:00 UTC
		db is back on r1, as of 2026-12-23 01:00 UTC
		far is made for node1
		far is back on r1, as of 2026-12-23 01:00 UTC
		gone is back on r1, switched off: its last backup is of 2026-12-01 01:00 UTC
		web-old is left out: the cluster had it, but it has no backup
		warning: node1 has no KVM, so the guest is emulated and slow
		warning: node3 does not answer (ssh: exit status 255), so the guest is made for node1 alone; when both answer, run: ringctl guest pin
		r1 is back from the backup, as of 2026-12-01 01:00 UTC to 2026-12-23 01:00 UTC, but web-old has no backup, gone is switched off as its backup is old
		r1 has those of its guests that had a backup: 4
	END
	grep -q '^autostart = no' "$guests/gone/guest.conf" || fail "a guest with an old backup starts by itself"
	grep -q 'r1 is back from the backup, .* gone is switched off' cib.xml || fail "the status does not name it: $(cat told)"
	grep -q "<model" "$guests/far/domain.xml" || fail "far was not made for the new machines: $(cat "$guests/far/domain.xml")"
	[ ! -e root/srv/r1/.restore ] || fail "r1 is still marked as newborn"
	grep -q 'r1 gets its guests back from the backup; still missing: db, far, gone' told || fail "the cluster was told: $(cat told)"
	grep -qE -e '--name ringlet-stored-web --update [0-9]+$' told || fail "the cluster does not know of the backup: $(cat told)"
	! grep -e ringlet-newborn -e ringlet-awaited cib.xml || fail "the cluster still waits"

	# A repository that cannot be used now: nothing is lost, and the next attempt goes on where this one ended.
	touch root/srv/r1/.restore
	rm -r "$guests/far"
	mv repository away
	expect 1 restore --newborn <<-'END'
		repository: error: does not exist; the first backup makes it
	END
	[ -e root/srv/r1/.restore ] || fail "gave up"
	mv away repository
	expect 0 restore --newborn <<-'END'
		far is made for node1
		far is back on r1, as of 2026-12-23 01:00 UTC
		warning: node1 has no KVM, so the guest is emulated and slow
		warning: node3 does not answer (ssh: exit status 255), so the guest is made for node1 alone; when both answer, run: ringctl guest pin
		r1 is back from the backup, as of 2026-12-23 01:00 UTC
		r1 has all its guests from the backup: 4
	END
}

# This cluster has only restored, as a rehearsal does. It reads, and changes nothing until a person says so.
test_take_over() {
	this_machine
	restores 0 'no backups are made' --all
	before=$(find /run/nas -type f | sort)
	answers 1 'belongs to another installation' backup tend
	answers 1 'belongs to another installation' backup password
	answers 1 'belongs to another installation' backup store r1
	answers 0 'the backups are whole' backup verify
	[ "$(find /run/nas -type f | sort)" = "$before" ] || fail "another installation has changed the repository"
	answers 0 'now belongs to this installation' backup take-over
	[ -z "$(noted foreign)" ] || fail "the cluster still believes that it may not write"
	answers 0 'and all of guest db' backup tend
	[ "$(restic_here snapshots --json --path "$view/web" | grep -o '"time":"[^"]*' | cut -c20-21 | xargs)" = "00 02" ] ||
		fail "the oldest and the day's last are not what stays: $(restic_here snapshots --json)"
	answers 0 'and all of guest web' backup verify
	sed 's/ringlet-installation/other/g' cib.xml >second.xml
	CIB_file=$tmp/second.xml answers 1 'belongs to another installation' backup tend
}

# A removal is recorded, and nothing is left out in silence.
test_removal() {
	this_machine
	take_over
	restores 0 'is back' --all
	restores 0 'is back' db --as far && rm -r "$guests/far"
	answers 0 'db is deleted' guest remove db --yes --root "$tmp/root"
	"$ringctl" backup tend
	restores 0 'db is left out, as it had been removed' --all
	touch root/srv/r1/.restore
	restores 0 'far is left out: the cluster had it, but it has no backup' --newborn

	# Its backups expire, though no newer ones displace them.
	store_at r1 db '1971-01-01 01:00:00'
	"$ringctl" backup tend
	[ "$("$ringctl" backup list db | grep -c 1971-)" = 0 ] || fail "a removed guest's backups stay for ever"
}

# A guest that was off comes back off.
test_guest_that_was_off() {
	this_machine
	guest r1 retired 4M
	restic_here backup --host demo --tag r1 --exclude /ringlet/state=stopped "$view/retired"
	restores 0 'retired is back .* switched off as it was' --all
	grep -q '^autostart = no' "$guests/retired/guest.conf" || fail "a retired guest starts"
}

# A restore meets damage while a check reads another part.
test_damage_during_a_check() {
	this_machine
	take_over
	answers 0 'the backups are whole' backup verify
	rm bin/restic
	play restic "[[ \$* != *' check '* ]] || crm_attribute --node node1 --name ringlet-verified --update -\$((\$(date +%s) + 1)); exec $restic \"\$@\""
	answers 1 'has errors' backup verify
	[[ $(noted verified) = -* ]] || fail "a check of one part has cleared damage that it has not read"
	rm bin/restic && ln -s "$restic" bin/
	answers 0 'the backups are whole; all data' backup verify
}

# The first thing that a restore reads is damaged.
test_damaged_definition() {
	this_machine
	take_over
	mv /run/nas/data /run/data && mkdir /run/nas/data
	restores 1 'no definition can be read' web --as rest
	[[ $(noted verified) = -* ]] || fail "a missing definition is not noted"
	rmdir /run/nas/data && mv /run/data /run/nas/data
	answers 0 'the backups are whole; all data' backup verify
}

# Damage is remembered until it is mended.
test_damaged_data() {
	this_machine
	take_over
	pack=$(find /run/nas/data -type f -size +1M | head -n 1)
	chmod u+w "$pack"
	printf XXXX | dd of="$pack" bs=1 seek=500000 conv=notrunc status=none
	restores 1 'keep what there is with --partial' web --as rest
	[ ! -e "$guests/rest" ] || fail "a damaged guest was kept unasked"
	[[ $(noted verified) = -* ]] || fail "the damage that a restore has met is not noted"
	restores 1 'rest is only partly back' web --as rest --partial
	[ "$(stat -c %s "$guests/rest/disk1.raw")" = 8388608 ] || fail "the disk has another size"
	for _ in 1 2; do answers 1 "this pack is damaged: ${pack##*/}" backup verify; done
	restic_here repair packs "${pack##*/}" >/dev/null 2>&1
	answers 1 'has errors' backup verify
	restic_here repair snapshots --forget >/dev/null
	restores 1 'but [0-9]* in 3 were stored' web --as shifted
	store_at r1 web '2026-12-24 01:00:00'
	answers 0 'the backups are whole; all data' backup verify
	[[ $(noted verified) = [1-9]* ]] || fail "the damage is still noted"
}

# 0.2.0 called it a backup though a disk lay outside the folder. A copy must not get the original's.
test_outside_disk_of_release_0_2_0() {
	this_machine
	empty_repository
	take_over
	guest r1 adopted 4M
	sed -i "s|<interface|<disk type='file'><source file='/srv/r1/images/a.raw'/><target dev='vdb'/></disk>&|; s/br0/br20/" "$view/adopted/domain.xml"
	store_at r1 adopted '2026-12-24 01:00:00'
	restores 1 'lacks the disk /srv/r1/images/a.raw' adopted
	restores 1 'copy is only partly back' adopted --as copy --partial --plugged
	grep -q '<source bridge="br0"/><link state="down"/>' "$guests/copy/domain.xml" || fail "its card is in a VLAN that the cluster lacks"
	[ "$(grep -o '/srv/[^"]*' "$guests/copy/domain.xml")" = /srv/r1/guests/copy/disk1.raw ] || fail "$(cat "$guests/copy/domain.xml")"
	answers 1 'lacks the disk' backup verify
}

# A TPM outside the folder does not keep a guest from being stored, so it does not keep it from coming back.
test_outside_tpm() {
	this_machine
	restores 0 'is back' web
	sed -i "s|<interface|<tpm><backend type='emulator'/></tpm>&|" "$view/web/domain.xml"
	store_at r1 web '2026-12-24 02:00:00'
	restores 0 'warning: its backup lacks the state of its TPM' web --as sealed
	restores 1 'error: its backup lacks the state of its TPM' web --replace
}

# Thin disks need no room for their holes, but must not fill the volume.
test_small_volume() {
	this_machine
	mount -t tmpfs -o size=2M tmpfs root/srv/r1
	trap 'umount root/srv/r1' EXIT
	restores 1 'does not fit on r1' web --as big
	restores 0 'small is back' db --as small
}

# A line that breaks after 50 MB, each time. restic does not connect again by itself.
test_broken_line() {
	this_machine
	empty_repository
	take_over
	answers 0 'are whole' backup verify
	guest r1 large 4M
	head -c 60M /dev/urandom >"$view/large/disk1.raw"
	RESTIC_PACK_SIZE=4 store_at r1 large '2026-12-24 01:00:00'
	play ssh <<-END
		[ ! -e /run/down ] || exit 255
		exec 3< <(exec rclone -q serve sftp --stdio --config /dev/null /run/nas)
		stdbuf -o0 head -c 50000000 <&3
		ls /run/nas/locks >>/run/locks
		! compgen -G '$tmp/$guests/.*.fetched/disk1.raw' >/dev/null || [ ! -e /run/goes-down ] || mv /run/goes-down /run/down
		kill \$! 2>/dev/null
		exit 255
	END
	to sftp:nas:/
	answers 1 'could not be checked to the end' backup verify
	[[ $(noted verified) = [1-9]* ]] || fail "a lost connection counts as damage"
	restores 0 'connection was lost; trying again' large
	cmp {"$view","$guests"}/large/disk1.raw || fail "large has another disk"
	[ -s /run/locks ] || fail "nothing keeps a prune from breaking a restore"
	touch /run/goes-down
	ringctl=$ringctl-hasty restores 1 'another restore goes on from there' large --as later
	! grep older said || fail "an older backup would not help"
	rm /run/down
	sed -i s/50000000/60000000/ bin/ssh
	restores 0 'later is back' large --as later
	! grep 'was lost' said || fail "it has begun anew"
	cmp "$view/large/disk1.raw" "$guests/later/disk1.raw" || fail "later has another disk"
}

# What an unfinished upload has sent is in no snapshot. It is pruned only if room is short.
test_unfinished_upload() {
	this_machine
	take_over
	note() { crm_attribute --lifetime forever --node node1 --name "ringlet-$1" --update "$(date +%s)"; }
	guest r1 large 4M
	head -c 10M /dev/urandom >"$view/large/disk1.raw"
	store_at r1 large '2026-12-24 01:00:00'
	restores 0 'large is back' large
	restic_here forget --host demo --unsafe-allow-remove-all
	note upload-large
	answers 0 'so that the upload of large can go on' backup tend
	(($(du -sm /run/nas | cut -f 1) > 9)) || fail "the upload is lost"
	note full
	"$ringctl" backup tend
	(($(du -sm /run/nas | cut -f 1) < 3)) || fail "a full repository is not pruned"
}

# The cache keeps to an eighth of its file system.
test_cache() {
	this_machine
	mount -t tmpfs -o size=8M tmpfs cache
	trap 'umount cache' EXIT
	for day in 1 2 3; do head -c 400k /dev/zero | put cache/a/data/00/0$day && touch -d 2020-01-0$day cache/a/data/00/0$day; done
	"$ringctl" backup list
	[ "$(echo cache/a/data/00/*)" = 'cache/a/data/00/02 cache/a/data/00/03' ] || fail "the cache has $(ls cache/a/data/00)"
}

# Forty guests for seven years.
test_long_list() {
	this_machine
	entry=$(restic_here snapshots --json --path "$view/db")
	rm bin/restic
	play restic <<<"echo [; yes '${entry:1:-1},' | head -n 99999; echo '${entry:1}'"
	[ "$("$ringctl" backup list | wc -l)" = 100001 ] || fail "100,000 backups are not listed"
}

# Without memory, the kernel kills restic before any guest.
test_out_of_memory() {
	this_machine
	rm bin/restic
	play restic <<<"cat /proc/self/oom_score_adj >'$PWD/score'; echo []"
	"$ringctl" backup list >/dev/null
	[ "$(cat score)" = 1000 ] || fail "restic has the OOM score $(cat score)"
}

# Backups by day stay for some hours.
test_hourly() {
	this_machine
	take_over
	cibadmin --create --scope resources --xml-text '<primitive id="vm-db" class="ocf" provider="heartbeat" type="Dummy"/>'
	sed -i '/^to =/a often = db\nkeep-hourly = 5' /etc/ringlet/profile.conf
	for hour in 05 09 13; do store_at r1 db "2026-12-23 $hour:00:00"; done
	"$ringctl" backup tend
	[ "$("$ringctl" backup list db | grep -o '..:00' | xargs)" = '01:00 09:00 13:00' ] || fail "others stay: $("$ringctl" backup list db)"
}

two_destinations() { # both have db
	this_machine
	empty_repository
	take_over
	cibadmin --create --scope resources --xml-text '<primitive id="vm-db" class="ocf" provider="heartbeat" type="Dummy"/>'
	key 'copy-to = /run/far'
	quick_repository /run/far
	for day in 24 25; do store_at r1 db "2026-12-$day 01:00:00"; done
	answers 0 '/run/far has the last backup of each guest' backup copy
}

# A second destination gets the newest backup of each guest, once.
test_copy() {
	two_destinations
	answers 0 '/run/far has the last backup of each guest' backup copy
	[ "$("$ringctl" backup list --copy | grep -o '2026-12-..')" = 2026-12-25 ] || fail "it has: $("$ringctl" backup list --copy)"
	[[ $(noted copied) && $(noted verified-copy) = [1-9]* ]] || fail "the cluster does not know of the copy and its check"
	sed 's/ringlet-installation/other/g' cib.xml >second.xml
	CIB_file=$tmp/second.xml answers 1 'second destination: error: .* another installation' backup copy
}

# Damage at the first destination holds up no other guest, and is not blamed on the second.
test_copy_of_damage() {
	two_destinations
	guest r1 broken 4M
	head -c 2M /dev/urandom >"$view/broken/disk1.raw"
	store_at r1 broken '2026-12-25 01:00:00'
	find /run/nas/data -type f -size +1900k -delete
	store_at r1 web '2026-12-25 01:00:00'
	answers 1 'broken cannot be read from the first destination' backup copy
	answers 0 '^web ' backup list --copy
	[[ $(noted verified) = -* && $(noted verified-copy) != -* ]] || fail "the damage is noted elsewhere"
}

# After a loss the newest backup counts, wherever it is. An empty first destination is not taken for all there is.
test_loss_of_a_destination() {
	two_destinations
	newborn() { rm -rf "$guests/db" && touch root/srv/r1/.restore && restores "$@" --newborn; }
	cp "$view/db/disk1.raw" copied.raw
	echo later | dd of="$view/db/disk1.raw" conv=notrunc status=none
	store_at r1 db '2026-12-26 01:00:00'
	newborn 0 'db is back'
	cmp {"$view","$guests"}/db/disk1.raw || fail "db is older than it need be"
	rm -r /run/nas
	restores 1 'add --copy' db --as other
	restores 0 'other is back as of 2026-12-25' db --as other --copy
	newborn 0 'db is back'
	grep -q 'from the second destination, as of 2026-12-25' told || fail "nobody learns how old db is: $(cat said; tail -n 5 told)"
	cmp copied.raw "$guests/db/disk1.raw" || fail "db is not that of the second destination"
	mkdir /run/nas
	answers 0 'second destination now belongs' backup take-over
	cuts() { "$ringctl" backup restic "$@" cat config | grep chunker; }
	[ "$(cuts)" = "$(cuts --copy)" ] || fail "the next copy would send everything again"
	mv /run/far/keys keys
	newborn 1 'second destination: error'
	mv keys /run/far/keys
	newborn 0 'db is back'
}

test_password() {
	two_destinations
	printf another | "$ringctl" backup password
	for place in nas far; do RESTIC_PASSWORD=another restic -r /run/$place cat config >/dev/null || fail "$place has the old password"; done
}

# A guest's backup under its former name comes back switched off, and Windows learns of each restore.
test_former_name() {
	this_machine
	restores 0 'is back' db
	generation=22222222-2222-4222-8222-222222222222
	cp -a "$view/db" "$view/former"
	sed -i "s|>db<|>former<|; s|/db/|/former/|; s|</uuid>|&<genid>$generation</genid>|" "$view/former/domain.xml"
	store_at r1 former '2026-12-20 01:00:00'
	restores 0 'stays off: it is db under another name' former
	grep -q 'autostart = no' "$guests/former/guest.conf" || fail "one guest would run twice"
	grep -o '<genid>[^<]*' "$guests/former/domain.xml" | grep -qv $generation || fail "it has its old generation ID"
}

# A server that refuses to delete.
test_append_only() {
	this_machine
	empty_repository
	ip link set lo up
	serve rclone -q serve restic --append-only --config /dev/null --addr 127.0.0.1:8000 /run/nas
	await 'the server listens' listens 8000
	to rest:http://127.0.0.1:8000/ # with "rclone:", restic would repeat what is refused for a quarter of a minute
	take_over
	answers 0 'are whole' backup verify
	for hour in 01 02 03; do store_at r1 db "2026-12-23 $hour:00:00"; done
	restic_here backup --host demo.unconfirmed --tag r1 --time '2026-12-23 04:00:00' "$view/db"
	answers 1 "write 'append-only = on'" backup tend
	key 'append-only = on'
	"$ringctl" backup tend || fail "a night with an append-only server fails"
	restores 0 'as of 2026-12-23 03:00 UTC' db --as newest
}

run_cases "$@"
