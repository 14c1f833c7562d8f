#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A disk that is left out of backups, with the libvirt, QEMU and restic of the nodes. Arguments: its functions.
# shellcheck disable=SC2016,SC1091,SC2034,SC2154,SC2317 # what is in quotes is for the players
set -eu
bring_more() {
	cc -shared -fPIC -o "$1/lib/dies.so" -x c - <<-'END'
		#include <signal.h>
		#include <string.h>
		#include <sys/syscall.h>
		#include <unistd.h>
		int renameat2(int a, const char *from, int b, const char *to, unsigned flags)
		{
			return strstr(to, "/replaced") ? raise(SIGKILL) : syscall(SYS_renameat2, a, from, b, to, flags);
		}
	END
}
. "$(dirname "$0")/fill-node"
play crm_resource <<<'exit 0'
play crm_mon <<<"echo '<pacemaker-result><nodes/><status code=\"0\"/></pacemaker-result>'"
play systemd-run <<<'shift 3; exec "$@"'
disk=$guests/web/disk2.raw
leaves_out() { [ "$(sed -n 's/^left-out = //p' "$guests/$1/guest.conf")" = "$2" ] || fail "$(cat "$guests/$1/guest.conf")"; } # GUEST DISKS
is_empty() { { [ "$(stat -c %s "$1")" = 67108864 ] && cmp -n 64M "$1" /dev/zero; } || fail "$1 is no empty disk of 64 MiB"; }
backup() { sleep 1 && ctl 0 "$1" backup store r1 web; } # PATTERN; each has a second of its own
ringctl backup take-over >/dev/null
cp -a $guests/web first

anew() {
	lose web
	rm -rf $guests/.web.* /srv/r1/snapshots
	cp -a first $guests/web
	ctl 0 'disk 2 of web is left out' guest set web --backup 2=off
}

settings() {
	ctl 1 'such as 2=off' guest set web --backup off
	ctl 1 'has no raw disk disk3.raw' guest set web --backup 3=off
	ctl 0 'left out' guest set web --disk 3=8M --backup 3=off --freeze off
	leaves_out web '2, 3'
	ctl 0 'backups *without disk 2, 3' guest show web
	succeeds ringctl guest clone web two
	leaves_out two '2, 3'
	lose two
	succeeds ringctl guest snapshot web before
	ctl 0 'is deleted' guest set web --disk 3=none --yes --freeze on
	succeeds ringctl guest set web --disk 3=8M
	leaves_out web 2
	ctl 0 'left out' guest set web --backup 3=off
	ctl 0 'is rolled back' guest rollback web before --yes --force
	leaves_out web 2
}

comes_back_empty() {
	local how
	start web
	ctl 0 'disk2.raw is left out' backup store --plan r1 web
	backup 'web: stored, without disk 2$'
	! grep disk2.raw said || fail "it is read"
	ctl 0 'without disk 2$' backup list web
	ctl 0 '"left_out": \[ *2 *]' backup list --json
	by_hand snapshots --json --latest 1 | grep -q /ringlet/format=3 || fail "its format does not say that a disk is left out"
	ctl 0 'has an empty disk 2' backup attach web --bus scsi
	succeeds ringctl backup detach web
	ctl 0 'are whole' backup verify
	for how in web 'web --live' --newborn; do
		lose web && touch /srv/r1/.restore
		# shellcheck disable=SC2086
		ctl 0 'has an empty disk 2' restore $how
		is_empty "$disk"
		await "web is complete" is_complete web
		leaves_out web 2
	done
	grep -q 'is back from the backup.*, but web has an empty disk 2' said || fail "the recovery's summary: $(cat said)"
}

# The running guest's bitmap has gone on recording meanwhile.
comes_in_again() {
	start web
	ctl 0 'is backed up' guest set web --backup 2=on
	backup 'web: stored$'
	succeeds ringctl guest set web --backup 2=off
	write 5 '20M 1M'
	backup 'without disk 2'
	succeeds ringctl guest set web --backup 2=on
	backup 'web: stored$'
	stored web disk2.raw | cmp - "$disk"
}

replaces() { # WORD...: only the first disk goes back
	head -c 1M /dev/urandom | dd of="$disk" conv=notrunc status=none
	cp "$disk" now
	cp $guests/web/disk1.raw changed && echo changed >>$guests/web/disk1.raw
	ctl 0 'web keeps what it had on disk 2' restore web --replace "$@"
	! grep 'empty disk' said || fail "it is called empty"
	await "web is complete" is_complete web
	{ cmp now "$disk" && cmp changed $guests/web/disk1.raw; } || fail "restore --replace $*"
	[ "$(grep -o "file=.$disk" $guests/web/domain.xml | wc -l)" = 1 ] || fail "$(cat $guests/web/domain.xml)"
}

stays() {
	local how
	backup 'without disk 2'
	succeeds ringctl guest set web --backup 2=on
	for how in '' --live; do replaces $how; done
	leaves_out web ''
	backup 'web: stored$' # one that has the disk
	succeeds ringctl guest set web --backup 2=off
	for how in '' --live; do replaces $how; done
	succeeds ringctl guest set web --disk 2=none --yes
	backup 'web: stored$' # one from before the disk
	succeeds ringctl guest set web --disk 2=64M --backup 2=off
	grep -o '<serial>disk2-[^<]*' $guests/web/domain.xml >serial
	replaces
	grep -qFf serial $guests/web/domain.xml || fail "the disk has lost its serial number"
	leaves_out web 2
}

# Pacemaker is first asked to stop the guest when the new folder is complete.
cut_off() {
	backup 'without disk 2'
	play crm_resource <<<'[ ! -e /srv/r1/guests/.web.new/disk2.raw ] || kill -KILL $PPID'
	ends 137 ringctl restore web --replace
	play crm_resource <<<'exit 0'
	cmp first/disk2.raw "$disk"
	replaces
}

# A live restore dies just after the exchange of the folders. Nothing has been read of its backup yet.
cut_off_live() {
	backup 'without disk 2'
	touch $guests/web/today
	cp bin/ringctl ringctl.was
	sed -i 's/LD_PRELOAD=drbd.so/&:dies.so/' bin/ringctl
	ends 137 ringctl restore web --replace --live
	mv ringctl.was bin/ringctl
	succeeds ringctl guest autostart web on # this sweeps
	cmp first/disk2.raw "$disk"
	rm $guests/.web.former-*/today || fail "the former guest is gone"
}

[ $# -gt 0 ] || set -- settings comes_back_empty comes_in_again stays cut_off cut_off_live
for step; do
	echo "$step"
	anew
	"$step"
done
