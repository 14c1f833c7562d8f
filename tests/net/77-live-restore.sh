#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Live restores, with the libvirt, QEMU and restic of the nodes. Arguments: its functions.
# shellcheck disable=SC2016,SC1091,SC2034,SC2154,SC2317 # what is in quotes is for the players
set -eu
bring_more() {
	cc -O2 -D_GNU_SOURCE -o "$1/bin/fill-model" tests/net/fill-model.c -lnbd
	cp -r tests/released/0.4.0 "$1/released"
	xz -d <tests/released/0.5.0/filling.tar.xz >"$1/filling.tar"
}
. "$(dirname "$0")/fill-node"

# A thin disk with 24 pieces of data. It has holes between and within them, and its last piece is short.
disk=$guests/web/disk2.raw
sed -i "s/cache='none'/& discard='unmap'/" $guests/web/domain.xml
truncate -s 0 "$disk"
for piece in {0..19} {26..28}; do dd if=/dev/urandom of="$disk" bs=1M seek=$((4 * piece + piece % 2)) count=3 status=none; done
dd if=/dev/urandom of="$disk" bs=512 seek=$((31 * 8192)) count=3 status=none
cp "$disk" stored
ringctl backup take-over >/dev/null
ringctl backup store r1 web >/dev/null

anew() { lose web && cp stored model && nas "$1" && ringctl restore web --live >said; } # SPEED
noted() { grep -qs "$1" notes/ringlet-filling-web; }
await_filler() { await "the filler has ended" flock -n /run/ringlet/fill-r1/lock true; }
is_reading() { find "/proc/$(cat fill.pid)/fd" -lname '*pieces/*' 2>/dev/null | grep -q .; }
is_not_reading() { ! is_reading; }
ends_like_model() {
	await "web is complete" is_complete web
	cmp model "$disk" || fail "the disk differs from its model"
}
play missing <<<'od -An -v -j 512 -w16 -tu1 /srv/r1/guests/web/.filling/2.map | grep -vc "^ *0 " || :'

# fault KIND SECONDS. All but the power cut go on beside the guest's requests.
play fault <<'END'
exec 9>/t/fault.lock && flock 9
echo "$1 $(missing)" >>/t/faults
restart() { systemctl kill ringlet-fill@r1.service && eval "$1" && systemctl start ringlet-fill@r1.service 9>&-; }
case $1 in
power) xfs_io -x -c shutdown /srv/r1 && restart 'until umount /srv/r1; do sleep 0.1; done; mount /dev/drbd0 /srv/r1' ;;
kill) (sleep $2 && restart :) & ;;
outage) (nas stop && sleep $2 && nas 8M 9>&-) & ;;
damage) (mv /srv/nas/data /srv/nas/gone && sleep $2 && mv /srv/nas/gone /srv/nas/data) & ;;
esac
END

# The lock keeps the export there after the last piece, as a guest that boots does.
by_chance() {
	local seed
	for seed in "${RINGLET_SEED-1}"{1,2}; do
		rm -f faults
		anew 8M
		mkdir -p /run/ringlet/fill-r1/web.guest
		flock --close /run/ringlet/fill-r1/web.guest fill-model /run/ringlet/disks-r1.fill "$disk" model "$seed" 48 ||
			fail "seed $seed: $(cat faults fill.log)"
		echo "seen: faults, with the pieces that were missing: $(xargs <faults)"
		grep -q '^power [1-9]' faults || fail "the disk was complete before any power cut"
		ends_like_model
	done
}

# A guest's device repeats a write that has failed, but QEMU's monitor does not.
has_written() { write "$1" "$2" && qemu-io -U -r -f raw -c "read -q -P $1 $2" "$disk"*; }
both_write() { # BYTE RANGE
	await "it has written at $2" has_written "$@"
	qemu-io -f raw -c "write -q -P $1 $2" model
}

# The guest boots while the repository is gone. It is saved and restored, as in a drain, and ends with its files.
guest_runs() {
	local process
	lose web && cp stored model
	touch /run/ringlet/parting-r1
	ringctl restore web --live >said
	rm /run/ringlet/parting-r1
	nas stop
	boot web
	await "it pauses" is_in_state web paused
	await "that is told" noted 'its backup cannot be reached: restic'
	refused 'nothing is given up' ringctl restore web --live --partial
	nas 2M
	await "it goes on" is_in_state web running
	both_write 7 '111M 2M'
	nas off --bwlimit-file 20k # the rest crawls, however long the next steps take, but the repository answers
	(($(missing) > 0)) || fail "its write has waited for the whole disk"
	for command in 'guest snapshot web' 'guest clone web two' 'guest set web --disk 2=1G' 'guest move web r2' \
		'guest rename web two' 'backup attach web' 'backup store r1 web'; do
		# shellcheck disable=SC2086
		refused 'still being restored' ringctl $command
	done
	ringctl backup tend | grep -q 'web is being restored' || fail "its backup may be pruned"
	systemctl kill ringlet-fill@r1.service && systemctl start ringlet-fill@r1.service
	both_write 8 '108M 4k'
	echo 100000000 >$guests/web/keep
	ringctl agent stop r1 web && ringctl agent finish r1 300
	[ -e $guests/web/web.state ] || fail "it is not saved"
	await "pieces are being read" is_reading
	pkill -STOP -x restic
	systemctl kill ringlet-fill@r1.service || fail "a restic that hangs holds the filler"
	umount /srv/r1 && mount /dev/drbd0 /srv/r1
	pkill -KILL -x restic || :
	boot web
	[ ! -e $guests/web/web.state.failed ] || fail "its memory is not restored"
	process=$(cat /run/libvirt/qemu/web.pid)
	nas off
	await "web is complete" is_complete web
	await_filler
	both_write 9 '0 4k'
	ends_like_model
	{ is_in_state web running && kill -0 "$process"; } || fail "it has not run on"
	(($(du -m "$disk" | cut -f 1) < 80)) || fail "69 MiB of data take $(du -h "$disk")"
	! grep -q nbd $guests/web/domain.xml || fail "its definition has changed"
}

# One pack has a wrong byte. The rest arrives. The second destination has that piece; without it, only a person gives it up.
damaged() {
	local pack began gave_up
	play crm_resource <<<'exit 0'
	play crm_mon <<<"echo '<pacemaker-result><nodes/><status code=\"0\"/></pacemaker-result>'"
	pack=$(find /srv/nas/data -size +8M | head -n 1)
	mkdir /srv/far && mount -t tmpfs tmpfs /srv/far
	quick_repository /srv/far
	RESTIC_FROM_PASSWORD='pass word;#' by_hand -r /srv/far copy --from-repo /srv/nas
	cp "$pack" pack
	printf XXXX | dd of="$pack" bs=1 seek=5000000 conv=notrunc status=none
	anew off
	await "the damage is told" noted ' 1 4 MiB of its backup cannot be read'
	nas stop
	refused 'nothing is given up' ringctl restore web --live --partial
	nas off
	await "the damage is told again" noted ' 1 4 MiB of its backup cannot be read'
	cp "$pack" bad && cp pack "$pack"
	refused 'nothing is given up' ringctl restore web --live --partial
	ends_like_model
	await_filler # its restic has the good piece in memory, and would serve the next restore too
	cp bad "$pack"
	touch $guests/web/today
	ringctl restore web --replace --live >said
	await "the former guest is named" noted ' 1 4 MiB of its backup cannot be read; the former guest is still'
	[ ! -e "$disk" ] || fail "the disk counts as complete"
	await "a repair can lock the repository" sh -c 'ringctl backup restic unlock && ringctl backup restic repair index'
	began=$SECONDS
	refused 'zeros in place of 4 MiB' ringctl restore web --live --partial
	says 'The former guest stays in'
	# The pause between mounts has grown to 80 s by now. The end needs one mount without that pause; giving up took two.
	gave_up=$((SECONDS - began))
	PATIENCE=$((40 + 2 * gave_up)) await "web is complete" is_complete web
	echo "seen: a piece is given up after $gave_up s, and the guest is complete after $((SECONDS - began)) s"
	rm $guests/.web.former-*/today || fail "the former guest is deleted"
	rm -r $guests/.web.former-*
	fallocate --punch-hole --length 4M --offset "$(sed -n 's/.* from byte \([0-9]*\) on are lost/\1/p' fill.log)" model
	ends_like_model
	sed -i '/^\[backup]/a copy-to = /srv/far' /etc/ringlet/profile.conf
	rm notes/ringlet-verified
	anew off
	ends_like_model
	grep -q '^-' notes/ringlet-verified || fail "the damage is forgotten"
	ringctl backup store r1 web | grep -q 'stored, but it may share damaged data' || fail "the next backup passes for whole"
	rm notes/ringlet-verified
	sed -i '/^copy-to/d' /etc/ringlet/profile.conf
	cp pack "$pack"
}

# The same pieces are cut off again and again, but none of them is damaged.
outages() {
	rm -f notes/ringlet-verified
	anew 100k
	for _ in 1 2 3; do
		await "pieces are being read" is_reading
		pkill -KILL -x restic
		await "that has ended" is_not_reading
	done
	touch $guests/web/.filling/partial
	await "the filler has seen that" test ! -e $guests/web/.filling/partial
	nas off
	ends_like_model
	! grep -s '^-' notes/ringlet-verified || fail "an outage counts as damage"
}

# The repository opens, but the pieces are out of reach. That is no damage, however long it lasts.
out_of_reach() { # REASON COMMAND: that brings them back
	await "that is told" noted " 0 its backup cannot be reached: .*$1"
	touch $guests/web/.filling/partial
	await "the filler has seen that" test ! -e $guests/web/.filling/partial
	eval "$2"
	ends_like_model
	! grep -s '^-' notes/ringlet-verified || fail "$1 counts as damage"
}

refused_or_swapped() {
	prepared() { touch /run/ringlet/parting-r1 && anew off && rm -f /run/ringlet/parting-r1 notes/ringlet-verified; }
	cp /etc/ringlet/backup.env /etc/ringlet/profile.conf bin/restic .
	sed -i 's/^to = .*/to = usb:backup/' /etc/ringlet/profile.conf
	sed -i "s|^RESTIC_REPOSITORY=.*|RESTIC_REPOSITORY='usb:backup'|" /etc/ringlet/backup.env
	mkdir -p /usr/lib/ringlet /media/backup
	ln -sf /bin/true /usr/lib/ringlet/backup-disk
	ln -s /srv/nas /media/backup/demo
	quick_repository /srv/other
	prepared
	ln -sfn /srv/other /media/backup/demo
	systemctl start ringlet-fill@r1.service
	out_of_reach 'another disk' 'ln -sfn /srv/nas /media/backup/demo'
	prepared
	play restic <<<'exec setpriv --bounding-set=-dac_override,-dac_read_search /usr/bin/restic "$@"'
	find /srv/nas/data -size +8M -exec chmod 0 {} +
	systemctl start ringlet-fill@r1.service
	out_of_reach '' 'chmod -R u+r /srv/nas/data'
	mv backup.env profile.conf /etc/ringlet && mv restic bin
}

# The room of a guest that has not arrived yet counts as taken.
room() {
	touch /run/ringlet/parting-r1
	anew off
	fallocate -l $(($(df -k --output=avail /srv/r1 | tail -n 1) - 120000))K /srv/r1/ballast
	refused 'set aside for guests that are being restored' ringctl restore web --as two --live
	rm /srv/r1/ballast /run/ringlet/parting-r1
	ringctl restore web --as two --live >said
	ends_like_model
	await "its copy is complete" is_complete two
	cmp stored $guests/two/disk2.raw
	lose two
}

# A recovery is live unless the profile says no, or the backup is not in pieces.
recovery() {
	recovers() { lose web && touch /srv/r1/.restore && ringctl restore --newborn >said && [ -e "$1" ]; } # FILE
	touch /run/ringlet/parting-r1
	recovers "$disk.filling" || fail "it is not live: $(cat said)"
	sed -i '/^\[backup]/a live-restore = off' /etc/ringlet/profile.conf
	recovers "$disk" || fail "it is live: $(cat said)"
	rm /run/ringlet/parting-r1
	store_as_files
	anew off
	cmp stored "$disk"
}

# The pieces that release 0.4.0 has stored come back, plainly and live. Its repository replaces ours, so this is last.
released() {
	local live
	lose web && nas stop
	rm -rf /srv/nas/* /run/cache
	cp -r released/backup/. /srv/nas
	nas off
	for live in '' --live; do
		lose web
		touch /run/ringlet/parting-r1
		ringctl restore web $live >said
		rm /run/ringlet/parting-r1
		[ -e "$disk${live:+.filling}" ] || fail "restore $live: $(cat said)"
		systemctl start ringlet-fill@r1.service
		await "web is complete" is_complete web
		(cd $guests/web && sha256sum --quiet -c /t/released/disks.sha256) || fail "restore $live: other disks came back"
	done

	# Release 0.5.0 has begun the same live restore, and the guest has written.
	cp "$disk" model
	qemu-io -f raw -c 'write -q -P 0x55 9M 1M' model
	lose web
	tar -C $guests -xf filling.tar
	systemctl start ringlet-fill@r1.service
	ends_like_model
	(cd $guests/web && grep disk1 /t/released/disks.sha256 | sha256sum --quiet -c) || fail "another first disk came back"
}

[ $# -gt 0 ] || set -- by_chance guest_runs damaged outages refused_or_swapped room recovery released
for step; do
	echo "$step"
	"$step"
done
! grep -A 30 'Sanitizer\|runtime error' fill.log || fail "the filler has a bug"
