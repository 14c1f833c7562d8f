#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The agent ocf:ringlet:guest and ringctl behind it, over a libvirt that notes how it was called: how a guest is stopped,
# when memory is saved and restored, that saved memory is never restored twice, and who stays off.
# shellcheck disable=SC2016,SC2015 # the tools expand it; whichever part is false, the test fails
set -eu
agent=$(realpath node/tree/usr/lib/ocf/resource.d/ringlet/guest)
export LD_LIBRARY_PATH="$PWD/${BIN:-build/san}/libvirt"
hasty=yes
. tests/fake/cluster.sh
ln -s "$ringctl" bin/ringctl

export RINGLET_ROOT="$tmp" OCF_RESKEY_name=web OCF_RESKEY_volume=r1 OCF_RESKEY_CRM_meta_interval=30000
export web=srv/r1/guests/web process=run/libvirt/qemu/web.pid
mkdir -p run/libvirt/qemu run/ringlet proc/sys/kernel proc/4194305 var/log/libvirt/qemu
echo node1 >proc/sys/kernel/hostname
printf 'qemu\0guest=web,debug-threads=on\0' >proc/4194305/cmdline # no process has this number
play virsh <<'END'
case $1 in
domstate) exec cat state ;;
domjobinfo) exit ;;
dumpxml) exec cat "$web/domain.xml" ;;
save-image-dumpxml) exec cat "$2" ;;
create) echo create >>called && echo "$*" >created ;;
shutdown) echo "$*" >>called && while [ -e slow ] && [ -e "$process" ]; do sleep 0.1; done ;;
*) echo "$*" | sed "s|$RINGLET_ROOT/$web/||g; /^$/d" >>called ;;
esac
! grep -qx "$1" refused || exit 1
case $1 in
snapshot-create)
	echo good >"$web/web.new.state"
	[ ! -e busy ] || until grep -q suspend called; do sleep 0.1; done ;; # its memory changes faster than it is written
restore) grep -q good "$2" ;;
shutdown)
	[ ! -e rate ] || { cat rate >>written && awk '{ n += $1 } END { printf "\nwrite_bytes: %.0f\n", n }' written >proc/4194305/io; }
	[ "$(grep -c shutdown called)" -lt "$(cat presses)" ] || rm "$process" ;;
save | destroy) rm "$process" ;;
esac
END
on_ssh <<'END'
case $2 in *" there "*) exit "$(cat there)" ;; *" halt "*) echo 1 >there ;; esac
exec echo "$*" >>called
END
play systemctl '[ "$1" != is-active ] || cat pacemaker'
play cibadmin '[ -e unwanted ]'
play corosync-quorumtool 'echo; echo "Quorate: Yes"'
for tool in crm_resource crm_attribute attrd_updater; do play $tool 'echo "${0##*/} $*" >>called'; done

new() {
	rm -rf srv $process
	mkdir -p $web
	echo "<domain type='kvm'><name>web</name><memory>65536</memory><devices><disk device='cdrom'><target dev='sda'/></disk>
		<disk device='disk'><target dev='vda'/></disk></devices></domain>" >$web/domain.xml
	echo running >state && echo 1 >presses && echo active >pacemaker && : >refused
}
runs() { echo 4194305 >$process; }
agent() { # STATUS ACTION CALL...
	wanted=$1 action=$2 status=0
	shift 2
	: >called
	"$agent" "$action" >said 2>&1 || status=$?
	[ "${HASTY-}" ] || [ ! -e run/ringlet/work-r1/web ] || flock run/ringlet/work-r1/web true
	[ $status -eq "$wanted" ] || fail "$action: exit status $status, not $wanted: $(cat said called)"
	[ "$1" = ... ] || [ "$(cat called)" = "$(printf '%s\n' "$@")" ] || fail "$action has called $(cat called), not $*"
}
folder_has() { [ "$(cd $web && echo *)" = "$*" ] || fail "its folder has $(ls $web), not $*"; }
last_stop() { [ "$(xargs <$web/last-stop)" = "$*" ] || fail "noted: $(cat $web/last-stop), not $*"; }
presses() { # LEAST MOST: ringctl's pauses are skipped, but other time counts
	count=$(grep -c shutdown called)
	[ "$count" -ge "$1" ] && [ "$count" -le "$2" ] && [ "$(tail -n 1 called)" = "destroy web" ] || fail "called: $(cat called)"
}
# An action waits one second for work that it has detached, and then reports success. Here that second does not pass.
start_fails() { PAUSE_FACTOR=0 agent 1 start "$@"; } # CALL...
ln -s "$(dirname "$(readlink bin/ringctl)")/ringctl" bin/slow # with its pauses
writes() { new && runs && echo 30 >presses && echo 'shutdown-timeout = 20' >$web/guest.conf && echo "$1" >rate; }
ended() { echo "2026-12-26 13:36:15.476+0000: shutting down, reason=$1" >>var/log/libvirt/qemu/web.log; }

# Where the volume is not, or where the guest does not run.
test_monitor() {
	agent 7 monitor ''
	agent 0 stop ''
	new
	agent 7 monitor ''
	agent 0 stop ''
	echo $$ >$process # another process has the number that libvirt has left behind
	agent 7 monitor ''
	agent 0 stop ''
	agent 0 start create
	runs
	agent 0 monitor ''
	echo '<!-- <on_crash>preserve</on_crash> -->' >>$web/domain.xml
	echo crashed >state
	agent 1 monitor ''
	agent 0 stop 'destroy web'
}

# It runs, and its volume is gone: that is said, and stop ends it. A visitor is none of Pacemaker's business.
test_volume_is_gone() {
	new && runs
	rm $web/domain.xml
	agent 0 monitor ''
	: >run/ringlet/disks-r1
	agent 7 monitor ''
	rm run/ringlet/disks-r1
	agent 0 stop 'destroy web'
}

# The button is pressed every ten seconds. A paused guest goes on for that.
test_button() {
	new && runs
	echo 2 >presses
	agent 0 stop 'shutdown web' 'shutdown web'
	folder_has domain.xml
	runs && echo 1 >presses && echo paused >state
	agent 0 stop 'resume web' 'shutdown web'
}

# It does not shut down: it has three minutes or its own time, but only 17 minutes while Pacemaker stops.
test_shutdown_timeout() {
	new && runs && echo 999 >presses
	agent 0 stop ... && presses 4 18 && last_stop unplugged
	echo 'shutdown-timeout = 25' >$web/guest.conf
	runs && agent 0 stop ... && presses 1 3 && last_stop unplugged
	echo 'shutdown-timeout = 3000' >$web/guest.conf && echo deactivating >pacemaker
	runs && agent 0 stop ... && presses 19 102
	runs && echo 1 >presses && agent 0 stop 'shutdown web' && folder_has domain.xml guest.conf
}

# It still writes. After a failure or on a battery it has only its timeout; in a drain it gets its time.
test_still_writes() {
	writes 20000000 && agent 0 stop ... && presses 1 2
	: >unwanted
	writes 20000000 && agent 0 stop ... && folder_has domain.xml guest.conf
	writes 100000 && agent 0 stop ... && presses 1 2
	: >run/ringlet/hurry
	writes 20000000 && agent 0 stop ... && presses 1 2
}

# A person has asked, and it ignores the button: Pacemaker gets it back, running.
test_ignores_the_button() {
	ignores() {
		writes 0 && echo 999 >presses && : >run/ringlet/spared-web && HASTY=yes agent 0 stop ...
		await 'Pacemaker is told' grep -qs 'vm-web.*target-role' called
	}
	ignores && last_stop still-on && ! grep 'Stopped\|destroy' called || fail "called: $(cat called)"
	agent 0 start ...
	[ -e $process ] && [ ! -e run/ringlet/spared-web ] && ! grep 'create\|destroy' called || fail "called: $(cat called)"
	# Not if its volume has to go.
	ignores && "$ringctl" agent finish r1 60 --root "$tmp" && last_stop unplugged
}

# libvirt is down: its process is ended.
test_libvirt_is_down() {
	new
	printf '%s\n' shutdown destroy >refused
	sh -c 'trap "rm $process; exit" TERM; ln -s /proc/$$ proc/$$; echo $$ >$process; while sleep 0.1; do :; done' qemu guest=web &
	await 'it runs' [ -s $process ]
	rm $web/domain.xml # so it is not asked to shut down first
	slow agent stop r1 web --root "$tmp" 2>said && [ ! -e $process ] || fail "its process is left: $(cat said)"
	wait
}

# keep: saved when it stops, and no longer there once it was started. The file is empty if an older ringctl made it.
test_keep() {
	new && runs && : >$web/keep
	agent 0 stop 'save web web.state'
	echo good >$web/web.state
	agent 0 start 'restore restoring/web.state'
	folder_has domain.xml
}

# It cannot be saved: it shuts down. A file that libvirt has left, or that an earlier stop has, is outdated by that.
test_keep_fails() {
	new && runs && : >$web/keep && echo save >refused && echo good >$web/web.state
	agent 0 stop 'save web web.state' 'domjobabort web' 'shutdown web'
	folder_has domain.xml keep last-stop && last_stop unsaved
	new && runs && echo good >$web/web.state
	agent 0 stop 'shutdown web'
	agent 0 start create
}

# With a size in "keep" its memory is saved while it runs. Its disks are named, and the file gets its name at the end.
test_save_while_running() {
	saves='snapshot-create web <domainsnapshot><memory snapshot="external" file="web.new.state"/><disks><disk name="vda" snapshot="manual"/></disks></domainsnapshot>'
	new && runs && echo 4000 >$web/keep
	agent 0 stop "$saves" 'destroy web'
	folder_has domain.xml keep web.state
	# It dirties its memory faster than that is written: at that size it pauses, so that the pass can end.
	new && runs && echo 4 >$web/keep && : >busy
	agent 0 stop "$saves" 'suspend web' 'destroy web'
	rm busy
	new && runs && echo 4000 >$web/keep && echo snapshot-create >refused
	agent 0 stop "$saves" 'domjobabort web' 'shutdown web'
	folder_has domain.xml keep last-stop
	# Without a disk of its own it pauses from the beginning.
	sed -i "s/device='disk'/device='cdrom'/" $web/domain.xml
	runs && agent 0 stop 'save web web.state'
}

# Saving it was interrupted: it goes on. Not while somebody is at it.
test_save_interrupted() {
	new && runs && echo paused >state
	echo half >$web/web.new.state
	echo now >run/ringlet/saving-web
	exec 9>>run/ringlet/saving-web
	flock 9
	agent 0 monitor ''
	exec 9>&-
	agent 0 monitor 'domjobabort web' 'resume web'
	agent 0 monitor ''
	# Its node died meanwhile: the other one boots it.
	new && echo half >$web/web.new.state
	agent 0 start create
	folder_has domain.xml
}

# It cannot be restored: set aside, and booted.
test_restore_fails() {
	new && echo bad >$web/web.state
	agent 0 start 'restore restoring/web.state' create
	folder_has domain.xml last-stop web.state.failed && last_stop unrestored
	# The node died while it was restoring: the guest may have run since, so that memory is not used again.
	new && mkdir $web/restoring && echo good >$web/restoring/web.state
	agent 0 start create
	folder_has domain.xml last-stop web.state.failed
	# No folder can be made: the memory gets out of the way of the next start all the same, or the guest does not start.
	new && : >$web/restoring && echo good >$web/web.state
	agent 0 start create
	folder_has domain.xml last-stop restoring web.state.failed
	rm $web/web.state.failed && mkdir $web/web.state.failed && echo good >$web/web.state
	start_fails ''
}

# It was saved after a live migration. Its disks are files again.
test_restore_after_migration() {
	new
	echo "<domain good=''><devices><disk type='network'><source protocol='nbd' name='/disk1.raw'><host
		socket='/run/ringlet/disks-r1'/></source></disk></devices></domain>" >$web/web.state
	agent 0 start 'restore restoring/web.state <domain good=""><devices><disk type="file"><source file="/disk1.raw"/></disk></devices></domain>'
}

# A copy of another guest's folder.
test_copied_folder() {
	new
	sed -i 's/>web</>web2</' $web/domain.xml
	agent 1 start ''
}

# While it is copied to another volume it is not started; afterwards what that has left is no obstacle.
test_being_copied() {
	new
	exec 9>run/ringlet/moving-web
	flock 9
	agent 1 start ''
	grep -qx "ocf-exit-reason:web is being moved to another volume" said || fail "$(cat said)"
	exec 9>&-
	agent 0 start create
}

test_other_actions() {
	new
	agent 3 migrate_to ''
	"$agent" meta-data | xmllint --noout --nonet - || fail "its metadata are no XML"
}

# A live move. Its process has left: that is no failure while the move lives, and afterwards the old folder counts.
test_live_move() {
	new
	echo "r2 going" >srv/r1/guests/.web.leaving
	exec 9>run/ringlet/moving-web
	flock 9
	agent 0 monitor ''
	exec 9>&-
	agent 7 monitor ''
	agent 0 start create
	# The volume has come to the node of the copy, which is ended and never resumed.
	printf '/srv/r2/guests/web/disk1.raw\0' >>proc/4194305/cmdline
	runs && echo 'paused (user)' >state
	agent 0 start 'destroy web' create
	runs
	agent 0 stop 'destroy web'
	# It has gone: the old folder never boots, and a process here is the guest on its new volume.
	echo "r2 gone" >srv/r1/guests/.web.leaving
	agent 0 monitor ''
	agent 0 start ''
	runs
	agent 0 stop ''
	# With both volumes on one node, a late stop on the old one leaves it running, and the move's lock does not keep it from starting.
	mkdir -p srv/r2/guests && mv "$web" srv/r2/guests/ && rm srv/r1/guests/.web.leaving
	agent 0 stop ''
	new
	mkdir -p srv/r2/guests && echo "r1 gone" >srv/r2/guests/.web.leaving
	exec 9>run/ringlet/moving-web
	flock 9
	agent 0 start create
	exec 9>&-
	runs
	# On the new node Pacemaker does not take the copy for a second instance.
	rm -r srv
	agent 0 monitor ''
	mkdir -p srv/r2/guests && touch srv/r2/guests/.web.from-r1
	agent 7 monitor ''
}

# It has shut itself down. Only a guest with the setting stays off, and not if a start was asked for, or after a crash.
test_shut_down_by_itself() {
	new
	ended shutdown
	agent 7 monitor ''
	echo 'on-shutdown = stay-off' >$web/guest.conf
	agent 0 monitor ...
	grep -q 'vm-web.*target-role.*Stopped' called || fail "Pacemaker is not told: $(cat called said)"
	(OCF_RESKEY_CRM_meta_interval=0 && agent 7 monitor '')
	: >run/ringlet/wanted-web
	agent 7 monitor ''
	agent 0 start create
	echo 'autostart = no' >>$web/guest.conf
	agent 0 monitor ...
	grep -q 'ringlet-run-web' called || fail "Pacemaker is not told: $(cat called said)"
	ended crashed
	agent 7 monitor ''
}

# It went ahead of its volume. Stopping it here leaves it alone, unless somebody wants it off.
test_went_ahead() {
	new && echo node3 >$web/away && echo 0 >there
	agent 0 stop ''
	: >unwanted
	agent 0 stop 'root@node3-ring /usr/lib/ringlet/visit halt r1 web 180' \
		'root@node3-ring systemctl stop ringlet-visit@r1.socket ringlet-visit@r1.service'
	folder_has domain.xml
	# It is on its way when it has to stop: its migration must not delay that.
	runs && echo node3 going >$web/away
	agent 0 stop 'domjobabort web' 'shutdown web'
	folder_has domain.xml
}

# A slow shutdown goes on after its action, and the next start waits for it.
test_slow_shutdown() {
	new && runs && : >slow && : >unwanted
	HASTY=1
	agent 0 stop ...
	await 'the button is pressed' [ -s called ]
	agent 0 start ''
	agent 0 monitor ''
	rm $process
	flock run/ringlet/work-r1/web true
	[ "$(cat called)" = create ] || fail "called: $(cat called)"
	# The unmount waits for it too, but not when a node with guests is lost.
	play crm_mon <<-'END'
		echo >>asked
		[ "$(wc -l <asked)" -lt 5 ] && unclean=false || unclean=true
		echo "<pacemaker-result><summary><current_dc present='true' with_quorum='true'/><cluster_options stonith-enabled='true'/></summary>
			<nodes><node name='node2' unclean='$unclean'/></nodes><resources><resource id='vm-db' role='Started' active='true'>
			<node name='node2'/></resource></resources><status code='0'/></pacemaker-result>"
	END
	runs && echo 999 >presses && agent 0 stop ...
	await 'the button is pressed' [ -s called ]
	! ringctl agent finish r1 3000 --root "$tmp" 2>said && grep -q 'exit-reason:web does not end' said || fail "$(cat said)"
	[ "$(wc -l <asked)" = 5 ] && last_stop cut-short || fail "it was not cut short for the failover"
	# Its process survives everything. No stop fails for that, so the node is not fenced, but the status says it.
	echo destroy >refused && rm slow
	await 'the complaint' grep -qs 'web cannot be stopped' run/ringlet/faults/guest-web
	rm $process
	slow agent finish r1 60 --root "$tmp" && [ ! -e run/ringlet/faults/guest-web ] || fail "the complaint stays"
}

# If the work cannot be announced, the action itself waits for it.
test_stop_within_the_action() {
	HASTY=1 && : >unwanted
	mkdir -p run/ringlet/work-r1/web
	new && runs && echo 999 >presses && agent 0 stop ... && last_stop unplugged
	runs && echo destroy >refused && agent 1 stop ... # then a process that does not end is a failure
}

# It waits for another guest, outside its action. A stop ends that, and so does a person's start.
test_start_order() {
	rm bin/ringctl
	export HASTY=1 PAUSE_FACTOR=0.1 # it must not give up waiting before the test goes on
	play ringctl '[ "$1" != guest ] || { cat dc; exit; }; exec slow "$@"'
	dc() { echo "{\"state\": \"$1\", \"autostart\": true, \"started\": $(date +%s)}" >dc; }
	waits() {
		new && printf 'after = dc\nstart-delay = 0\non-shutdown = stay-off\n' >$web/guest.conf && dc stopped
		agent 0 start '' && agent 0 monitor ''
		await 'it waits' grep -qs 'web waits for dc' run/ringlet/faults/guest-web
	}
	ends_with() { flock run/ringlet/work-r1/web true && [ "$(cat called)$(ls run/ringlet/faults)" = "$1" ] || fail "called: $(cat called)"; }
	waits && agent 0 stop '' && ends_with ''
	waits && : >run/ringlet/wanted-web && ends_with create
	# Its boot then fails. Pacemaker has to learn of that, although the guest was last shut down from inside.
	waits && echo create >refused && ended shutdown && dc running && ends_with create
	agent 7 monitor ''
	start_fails create
	HASTY=
	: >refused && dc stopped && : >unwanted
	agent 0 start create
}

# The image in its CD drive was deleted.
test_deleted_cd() {
	new && sed -i "s|<target dev='sda'/>|<source file='/gone.iso'/>&|" $web/domain.xml
	agent 0 start create
	grep -q sda created && ! grep gone.iso created || fail "it starts with: $(cat created)"
}

# A lock fails. A start must not overtake earlier work, but a stop that failed would have the node fenced.
test_lock_fails() {
	unlockable() { rm -rf "run/ringlet/$1" && mkdir -p "run/ringlet/$1"; }
	complained() { grep -q "$1: error: cannot be locked" said || fail "it says: $(cat said)"; }
	new && echo good >$web/web.state && unlockable work-r1/.web
	start_fails '' && complained /.web
	new && runs && agent 0 stop 'shutdown web'
	runs && unlockable work-r1/web && agent 0 stop 'shutdown web' && complained work-r1/web
	echo node3 >$web/away && echo 1 >there && unlockable visit-r1.lock && agent 0 start '' && complained visit-r1.lock
}

run_cases "$@"
