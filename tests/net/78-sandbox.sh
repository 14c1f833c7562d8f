#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl backup try, with the libvirt, QEMU and restic of the nodes. DRBD, the memory and the neighbour are played.
# Arguments: its functions. debian_boots and debian_reads boot the Debian guest, and run only when they are named.
# shellcheck disable=SC2016,SC1091,SC2034,SC2154,SC2317 # what is in quotes is for the players
set -eu
[ "$*" = "${*/debian_/}" ] || debian=yes size=$((${GIB-8} + 4))G
. "$(dirname "$0")/backup-node"
set -E && trap 'echo "line $LINENO fails"' ERR
virsh -q destroy web
ip link set lo up
chmod 1777 /tmp && install -d -o tss /var/lib/swtpm-localca
mkdir -p /dev/pts /var/lib/ringlet /var/log/swtpm /run/ringlet/events tree/proc
mount -t devpts -o ptmxmode=666 devpts /dev/pts && ln -s pts/ptmx /dev/ptmx
ln -s /{etc,run,srv,sys,var} tree && ln -s /proc/self tree/proc
sed -i 's|^LD_LIBRARY_PATH|[ "$1 ${2-}" != "backup try" ] \|\| set -- "$@" --root /t/tree\n&|' bin/ringctl
drbd() { # ROLES of r2, of which this node is the standby
	printf 'version: 8.4.11\n 0: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----\n' >drbd
	echo " 1: cs:Connected ro:$1 ds:UpToDate/UpToDate C r-----" >>drbd && mv drbd tree/proc
}
memory() { printf 'MemTotal: %s kB\nMemAvailable: %s kB\n' $((8 << 20)) $(($1 << 10)) >meminfo && mv meminfo tree/proc; } # MIB available
play ssh <<<'printf "MemTotal: 9 kB\nmounted 0 free=1\nguest 0 big running memory=1073741824\nend\n"'
drbd Secondary/Primary && memory 7000

make_guest() { # NAME IMAGE OPTION...
	rm -rf "${guests:?}/$1"
	succeeds ringctl guest import "$@" --volume r1 --no-wait
}
back_up() { succeeds ringctl backup store r1 "$1"; }
sums() { find /srv/nas $guests -type f -printf '%p %s %T@\n' | sort; }
has_no_domain() { ! virsh -q list --all | grep -q .; }
is_gone() {
	PATIENCE=100 await "no process is left" have_ended 'restic|qemu|ringctl|swtpm' # before a read would time out
	await "no domain is left" has_no_domain
	! grep /run/ringlet/backup /proc/mounts || fail "a mount is left over"
	[ -n "${1-}" ] || [ ! -e /run/ringlet/sandbox ] || fail "files are left over"
}
goes_on() { kill -0 "$try" 2>/dev/null || fail "$1: $(cat out)"; sleep 0.1; }
begin() { # WORD...: until the domain runs
	rm -f out
	ringctl backup try "$@" >out 2>&1 &
	try=$!
	until grep -qs '^waiting: ' out; do goes_on "it does not start"; done
}
try_ends() { # STATUS PATTERN
	ends "$1" wait "$try"
	file_matches out "$2"
	is_gone
}
tries() { ringctl backup try "${@:3}" >out 2>&1 & try=$! && try_ends "$1" "$2"; } # STATUS PATTERN WORD...
holder() { pgrep -P "$try"; }
panics() { virsh -q qemu-monitor-command _sandbox --hmp 'o /b 0x505 1' >/dev/null; } # what a kernel tells pvpanic

# The loader's boot sector writes to its disk, as some boot loaders do, and then halts. So it heeds no power button.
printf '\x31\xc0\x8e\xc0\xb8\x01\x03\xbb\x00\x7c\xb9\x02\x00\xb6\x00\xcd\x13\xf4\xeb\xfd' >loader.raw
printf '\x55\xaa' | dd of=loader.raw bs=1 seek=510 status=none && truncate -s 1M loader.raw
make_guest loader loader.raw --memory 32M --bus virtio
make_guest web guest.raw --memory 32M --headless
for guest in loader web; do
	ringctl guest set $guest --disk 2=512M >/dev/null
	dd if=/dev/urandom of=$guests/$guest/disk2.raw bs=1M count=16 conv=notrunc status=none
	back_up $guest
done

boots() {
	local before
	before=$(sums)
	begin web --limit 40
	! virsh dumpxml _sandbox | grep -E '<interface|/srv/' || fail "it has a network, or a file of the guest"
	[ "$(cat "/proc/$(cat /run/libvirt/qemu/_sandbox.pid)/oom_score_adj")" = 1000 ] || fail "the kernel may kill a guest first"
	try_ends 0 '^web: booted: its system shut down at the power button'
	[ "$(sums)" = "$before" ] || fail "it has written to the repository or the guest"
	grep -q 'ringlet-tested-web.* button ' told || fail "the cluster is not told"
	[ "$(head -c 4 /var/lib/ringlet/screens/web.png | tail -c 3)" = PNG ] || fail "there is no picture"
}

left_out() {
	cp -a $guests/web/guest.conf was
	ringctl guest set web --backup 2=off >/dev/null
	back_up web
	begin web --stay
	virsh domblkinfo _sandbox vdb | grep -q "Capacity: *$((512 << 20))" || fail "the disk has another size"
	qemu_io _sandbox 'read -q -P 0 0 16M'
	qemu_io _sandbox 'write -q -P 7 0 1M'
	qemu_io _sandbox 'read -q -P 7 0 1M'
	qemu_io _sandbox 'read -q -P 9 0 512'
	[ "$(grep -ho 'verification failed.*' /var/log/libvirt/qemu/_sandbox.log)" = 'verification failed at offset 0, 512 bytes' ] ||
		fail "only the last read should differ: $(tail /var/log/libvirt/qemu/_sandbox.log)"
	virsh -q destroy _sandbox
	try_ends 0 'has ended'
	cp -a was $guests/web/guest.conf && back_up web
}

only_a_loader() {
	begin loader --limit 15
	until virsh domstats --block _sandbox | grep -q 'wr.reqs=1'; do goes_on "it has not written"; done
	try_ends 4 '^loader: unclear'
	begin loader
	panics
	try_ends 1 'failed: its kernel crashed'
	rm /var/lib/ringlet/screens/*
	begin loader --limit 120
	until [ -e /var/lib/ringlet/screens/_sandbox.png ]; do goes_on "there is no early picture"; done
	virsh -q qemu-monitor-command _sandbox --hmp 'o /h 0x604 0x2000' >/dev/null # ACPI: off
	try_ends 4 'unclear: it switched itself off'
	[ -s /var/lib/ringlet/screens/loader.png ] || fail "nothing shows why"
}

# A system that heeds the button only after it has restarted twice may be a recovery system.
restarts() {
	begin web --limit 100
	virsh -q reset _sandbox && sleep 6 && virsh -q reset _sandbox # two within 3 s count as one
	try_ends 4 '^web: unclear: it restarted several times'
}

win=windows-server-2019-fileserver01 # as long as a name can be
switches_off() { # STATUS PATTERN: that guest, in a new backup
	back_up $win
	begin $win
	until virsh domstats --block _sandbox | grep -q 'rd.reqs=[1-9]'; do goes_on "its BIOS has not started"; done
	virsh -q qemu-monitor-command _sandbox --hmp 'o /h 0x604 0x2000' >/dev/null || fail "$(cat out)"
	try_ends "$@"
}
# Only BitLocker excuses a Windows. A guest that is off has an agent if it was frozen for its last backup.
windows() {
	local disk=$guests/$win/disk1.raw
	rm -f win.raw && truncate -s 4M win.raw
	printf '\xf4\xeb\xfd' | dd of=win.raw conv=notrunc status=none
	printf '\x07\0\0\0\x40\0\0\0\x40' | dd of=win.raw bs=1 seek=450 conv=notrunc status=none # a partition at sector 64
	printf '\x55\xaa' | dd of=win.raw bs=1 seek=510 conv=notrunc status=none
	make_guest $win win.raw --memory 32M --firmware bios
	ringctl guest windows $win on >/dev/null
	printf -- -FVE-FS- | dd of=$disk bs=1 seek=$((64 * 512 + 3)) conv=notrunc status=none
	switches_off 4 'unclear: it switched itself off'
	printf 'NTFS    ' | dd of=$disk bs=1 seek=$((64 * 512 + 3)) conv=notrunc status=none
	switches_off 1 'failed: Windows switched off'
	put $view/$win/domain.xml <$guests/$win/domain.xml
	by_hand backup --host demo --tag r1 --exclude /ringlet/state=frozen $view/$win && rm -r "${view:?}/$win"
	sleep 1 # backups are dated in whole seconds
	switches_off 1 'failed: the guest agent that it had'
}

crawls() {
	local restic
	begin loader --limit 10
	restic=$(pgrep -P "$(holder)" -x restic)
	kill -STOP "$restic"
	qemu_io _sandbox 'aio_read -q 9M 4k'
	sleep 15 # well beyond that limit
	panics & # the monitor may wait for that read
	kill -CONT "$restic"
	try_ends 3 'not tested: .* too slow'
}

# One server's second volume has never had a peer. An administrator's umask must not lock QEMU out.
alone() (
	echo 1 >/var/lib/ringlet/alone && drbd Secondary/Unknown && umask 077
	begin web --stay
	virsh -q destroy _sandbox
	try_ends 0 'has ended'
	rm /var/lib/ringlet/alone && drbd Secondary/Primary
)

gives_way() {
	local began
	begin web
	kill -STOP "$(pgrep -P "$(holder)" -x restic)"
	qemu_io _sandbox 'aio_read -q 9M 4k'
	began=${EPOCHREALTIME/./}
	drbd Secondary/Unknown
	PATIENCE=60 await "it gives way, long before the read times out" have_ended qemu-system
	echo "seen: with a restic that hangs, its QEMU is gone after $(((${EPOCHREALTIME/./} - began) / 1000)) ms"
	try_ends 3 'not tested: it gave way'
	tries 3 'gave way' web
	drbd Secondary/Primary
	begin web
	memory 1000
	try_ends 3 'guests need its memory'
	memory 1400
	tries 3 'node1: has too little spare memory' web
	memory 1700
	begin web --stay
	qemu_io _sandbox 'write -q -P 1 0 300M' 2>/dev/null || :
	try_ends 3 'written more than'
	memory 7000
}

is_killed() {
	begin web --stay
	ringctl backup try web --json | grep -q 'runs another sandbox' || fail "two at once"
	virsh -q destroy _sandbox
	try_ends 0 'has ended'
	begin web
	kill -TERM "$try"
	try_ends 3 interrupted
	begin web
	kill -KILL "$(cat /run/libvirt/qemu/_sandbox.pid)"
	try_ends 3 'QEMU was killed'
	begin loader --limit 15
	kill -KILL "$(pgrep -o -P "$(pgrep -P "$(holder)" -x ringctl)" -x qemu-nbd)"
	try_ends 3 'server of its disks was killed'
	begin web
	kill -KILL "$try"
	wait "$try" 2>/dev/null || :
	is_gone 'but for its files'
	ringctl care >/dev/null 2>&1 || :
	is_gone
}

is_refused() {
	play qemu-nbd <<<'exit 1'
	tries 3 'not tested: .* \.\.\. .*(Connection re|end-of-file)' web
	rm bin/qemu-nbd
}

outage_and_damage() {
	: >told
	begin web --stay
	mv /srv/nas/data /srv/nas/config /srv/
	qemu_io _sandbox 'aio_read -q 9M 4k'
	try_ends 3 'not tested: the destination did not deliver'
	mv /srv/data /srv/config /srv/nas
	! grep ringlet-verified told || fail "an outage counts as damage"
	touch mark
	dd if=/dev/urandom of=$guests/web/disk2.raw bs=1M seek=64 count=8 conv=notrunc status=none
	back_up web
	find /srv/nas/data -type f -size +4M -newer mark -exec shred -n 0 -z -x {} +
	begin web
	qemu_io _sandbox 'aio_read -q 65M 4k' 2>/dev/null || :
	try_ends 1 'failed: its data is damaged'
	grep -q 'ringlet-verified.* -[0-9]' told || fail "the damage is forgotten: $(cat told)"
	find /srv/nas/data -type f -size +4M -exec shred -n 0 -z -x {} +
	tries 1 'failed: its data is damaged' web
	[ ! -e /var/lib/ringlet/screens/web.png ] || fail "an old picture stands for this verdict"
}

run_debian() { # OPTION...
	make_guest db debian.qcow2 --memory 512M --network none "$@"
	start db
	await_db
}
debian_boots() {
	run_debian --firmware secure --tpm
	in_db 'tpm2_nvdefine 1 -s 9 -a "ownerread|ownerwrite" && printf my-secret | tpm2_nvwrite 1 -C o -i -'
	back_up db
	virsh -q destroy db
	begin db
	grep -qr my-secret /run/ringlet/sandbox/tpm || fail "it lacks the guest's TPM"
	try_ends 0 '^db: booted: its guest agent answered'

	run_debian
	in_db 'mdel -i /dev/vda1 ::vmlinuz && sync'
	back_up db
	virsh -q destroy db
	tries 1 'failed: the guest agent that it had did not come up' db --limit 30
}

# What a test reads, with $GIB of other data on the disk.
debian_reads() {
	local gib began bytes restic now
	make_guest db debian.qcow2 --memory 512M --network none
	for gib in 0 "${GIB-8}"; do
		head -c "${gib}G" /dev/urandom >>$guests/db/disk1.raw
		back_up db
		began=$SECONDS bytes=0
		begin db --limit 600
		restic=$(pgrep -P "$(holder)" -x restic)
		while now=$(awk '/^rchar/ { print $2 }' "/proc/$restic/io" 2>/dev/null); do bytes=$now && sleep 0.5; done
		ends 0 'booted: its guest agent'
		echo "seen: repository $(du -sm /srv/nas | cut -f 1) MiB, read $((bytes >> 20)) MiB, in $((SECONDS - began)) s"
	done
}

[ $# -gt 0 ] || set -- boots left_out only_a_loader restarts windows crawls alone gives_way is_killed is_refused outage_and_damage
for step; do
	echo "$step"
	"$step"
done
