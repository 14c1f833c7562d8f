#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl drain, undrain, home and care, walked in a pretended cluster of three (tests/fake): which change
# comes after which, what is refused, and that everything is taken back when a step fails.
set -eu
tests/needs jq || exit
hasty=yes
. tests/fake/cluster.sh
fake_pacemaker
drained() { cluster; succeeds "$RINGCTL" drain --root node1; }
drains_live() { # OPTION...
	run 0 drain "$@" <<-'END'
		r1: note: can run only on node3 while node1 is in maintenance
		r2: note: can run only on node2 while node1 is in maintenance
		r1: no estimate yet of the interruption; its guests will migrate live, and their disk I/O will block meanwhile
		S  guests of r1 migrate live to node3
		S  node1 takes no more volumes
		          waiting for Pacemaker to confirm
		S  r1 moves from node1 to node3
		S  nothing runs on node1
		node1 is empty; r1 runs on node3, interruption S
	END
}

# A node is emptied; its copies stay in step. The list is the same, shown or walked.
test_drain() {
	cluster
	run 0 drain --plan <<-'END'
		r1: note: can run only on node3 while node1 is in maintenance
		r2: note: can run only on node2 while node1 is in maintenance
		 1. guests of r1 migrate live to node3
		 2. node1 takes no more volumes
		 3. r1 moves from node1 to node3
		 4. nothing runs on node1
		note: in case this node is to be erased, r1: its copies have not been compared yet; to be sure of the copies that remain, first run: ringctl scrub
		note: in case this node is to be erased, r2: its copies have not been compared yet; to be sure of the copies that remain, first run: ringctl scrub
	END
	[ ! -s log ] || fail "--plan did something: $(cat log)"
	drains_live
	did <<-'END'
		systemd-run --quiet --wait --pipe --collect /usr/lib/ringlet/visit try r1 node3 db web
		node1 ringlet-drain=soon
		node1 ringlet-drain=1
	END
	uses r1 node3
	uses r2 node2
}

# A node that has just started is not refused for the quorum that Pacemaker does not know of yet.
test_just_started() {
	drained
	line state/forming 1
	run 0 drain --plan <<-'END'
		ringctl: note: Pacemaker has only just started here; waiting until it is ready
		r1: note: can run only on node3 while node1 is in maintenance
		r2: note: can run only on node2 while node1 is in maintenance
		node1 is empty: nothing to do
		note: in case this node is to be erased, r1: its copies have not been compared yet; to be sure of the copies that remain, first run: ringctl scrub
		note: in case this node is to be erased, r2: its copies have not been compared yet; to be sure of the copies that remain, first run: ringctl scrub
	END
}

# Drained it stays; undrain moves nothing, home does.
test_undrain_and_home() {
	drained
	run 0 drain <<-'END'
		r1: note: can run only on node3 while node1 is in maintenance
		r2: note: can run only on node2 while node1 is in maintenance
		node1 is empty: nothing to do
	END
	run 1 home r1 <<-'END'
		r1: error: cannot come home to node1: node1 is in maintenance
		refused; nothing was changed
	END
	run 0 undrain <<-'END'
		r1: note: stays on node3; to bring it home, run: ringctl home r1
		S  node1 may take volumes again
		node1 may have volumes
	END
	uses r1 node3
	run 0 home r1 <<-'END'
		r1: the last move interrupted it for S
		S  guests of r1 migrate live to node1
		S  r1 is sent to node1
		          waiting for Pacemaker to confirm
		S  r1 moves from node3 to node1
		S  r1 is no longer tied to one node
		r1 is at home on node1; r1 runs on node1, interruption S
	END
	did <<-'END'
		node3: systemd-run --quiet --wait --pipe --collect /usr/lib/ringlet/visit try r1 node1 db web
		r1 sent to node1
		r1 sent nowhere
	END
	uses r1 node1
}

# Guests keep their memory, those that were started by hand go along, and the machine is switched off at the end, another one
# than that where it is said.
test_keep_running() {
	cluster
	line state/guests/r3 web
	line state/attribute/node3.ringlet-run-web 1
	bin/render
	run 0 drain node3 --poweroff --keep-running <<-'END'
		r1: note: can run only on node1 while node3 is in maintenance
		r3: note: can run only on node2 while node3 is in maintenance
		r3: no estimate yet of the interruption; its guests will pause meanwhile
		S  guests of r3 on node3 will save their memory when they stop
		S  guests of r3 that were started by hand may run on node2
		S  node3 takes no more volumes
		          waiting for Pacemaker to confirm
		S  r3 moves from node3 to node2
		S  guests of r3 that were started by hand may no longer run on node3
		S  nothing runs on node3
		S  node3 is powered off
		node3 is empty; r3 runs on node2, interruption S
	END
	sed -i 's/ keep [1-9][0-9]* / keep SIZE /' log
	did <<-'END'
		node3: sh -c 'while [ $# -gt 0 ]; do echo $1 >"$2" || exit; shift 2; done' keep SIZE /srv/r3/guests/web/keep
		node2 ringlet-run-web=1
		node3 ringlet-drain=soon
		node3 ringlet-drain=1
		node3 ringlet-run-web=
		node3: systemctl --no-block poweroff
	END
}

test_no_room_for_memory() {
	cluster
	MEMORY=99999999 bin/render
	run 1 drain --keep-running <<-'END'
		r1: error: --keep-running: the memory of its guests needs up to 190.7 TiB, but only SOME are free on it
		refused; nothing was changed
	END
	[ ! -s log ] || fail "a refusal changed something: $(cat log)"
}

# Guests go first and run on.
test_live() {
	cluster
	drains_live --live
	did <<-'END'
		systemd-run --quiet --wait --pipe --collect /usr/lib/ringlet/visit go r1 node3 db web
		node1 ringlet-drain=soon
		node1 ringlet-drain=1
	END
}

# One that cannot is named, and its memory is saved, if it was not said otherwise.
test_cannot_migrate() {
	drained
	succeeds "$RINGCTL" undrain --root node1
	for device in "TPM <tpm/>" "disk-format <disk device='disk'><driver type='qcow2'/></disk>" "floppy <disk device='floppy'/>" \
		"disk-elsewhere <disk device='cdrom'><source file='/root/debian.iso'/></disk>"; do
		DEVICE=${device#* } bin/render
		run 0 home r1 --live --plan <<-END
			db: note: cannot run on meanwhile (${device%% *}): it pauses while its memory is saved
			web: note: cannot run on meanwhile (${device%% *}): it pauses while its memory is saved
			 1. guests of r1 on node3 will save their memory when they stop
			 2. r1 is sent to node1
			 3. r1 moves from node3 to node1
			 4. r1 is no longer tied to one node
		END
	done
	DEVICE="<tpm><backend persistent_state='yes'><source type='dir' path='/srv/r1/guests/NAME/tpm'/></backend></tpm>" bin/render
	"$RINGCTL" home r1 --plan --root node1 2>&1 | head -n 1 | grep -q 'guests of r1 migrate live' || fail "a TPM keeps its guest"
}

# A pulled plug is reported.
test_pulled_plug() {
	cluster
	echo unplugged >state/last-stop
	"$RINGCTL" drain --shut-down --root node1 >shown 2>&1 || fail "$(cat shown)"
	grep -qx 'web did not shut down in time, and was powered off' shown || fail "$(cat shown)"
	"$RINGCTL" undrain --root node1 >shown 2>&1
	"$RINGCTL" home r1 --shut-down --json --root node1 >shown 2>&1
	grep -q 'powered off","disrupted":true' shown || fail "$(cat shown)"
	grep -q 'the last move .*"disrupted":false' shown || fail "$(cat shown)"
}

# A migration fails: all guests come back, and none is shut down. Release 0.6.0 names such a guest, and ends well.
test_migration_fails() {
	cluster
	echo "web could not go to node3: error: no such processor" >state/says
	run 1 drain <<-'END'
		r1: note: can run only on node3 while node1 is in maintenance
		r2: note: can run only on node2 while node1 is in maintenance
		r1: no estimate yet of the interruption; its guests will migrate live, and their disk I/O will block meanwhile
		S  guests of r1 migrate live to node3: FAILED: web could not go to node3: error: no such processor
		undoing everything
		S  guests of r1 migrate back to node1
		drain node1: undone, and the guests run on where they were; to reboot them on the other node instead, add --shut-down
	END
	uses r1 node1
}

test_failed_task_offers() {
	cluster
	line state/refuse "systemd-run --quiet --wait --pipe --collect /usr/lib/ringlet/visit try r1 node3 db web"
	mkdir -p node1/run/ringlet/tasks
	"$RINGCTL" tasks run --root node1 -- "$RINGCTL" drain --json --root node1 >shown 2>&1
	[ "$("$RINGCTL" tasks --here --json --root node1 | jq -r '.tasks[-1].offer')" = --shut-down ] || fail "nothing is offered: $(cat shown)"
	did <<-'END'
		systemd-run --quiet --wait --pipe --collect /usr/lib/ringlet/visit try r1 node3 db web
		systemd-run --quiet --wait --pipe --collect /usr/lib/ringlet/visit back r1 node3 db web
	END
}

# They shut down if that is said, or if there is a reason to hurry.
test_shut_down() {
	for how in --shut-down "--force UPS"; do
		cluster
		# shellcheck disable=SC2086 # two words
		run 0 drain $how <<-'END'
			r1: note: can run only on node3 while node1 is in maintenance
			r2: note: can run only on node2 while node1 is in maintenance
			r1: no estimate yet of the interruption; its guests will shut down and boot again
			S  node1 takes no more volumes
			          waiting for Pacemaker to confirm
			S  r1 moves from node1 to node3
			S  nothing runs on node1
			node1 is empty; r1 runs on node3, interruption S
		END
	done
}

# One that does not shut down is named after a while, with the way to end that.
test_late_shutdown() {
	cluster
	: >state/frozen
	meanwhile <<-'END'
		if grep -q "still shutting down" "$FAKE/raw"; then
			rm "$state/frozen" "$state/at-each-look"
			"$FAKE/bin/render"
		fi
	END
	"$RINGCTL" drain --shut-down --limit 600 --root node1 >raw 2>&1 || fail "guests that shut down late: $(cat raw)"
	slow='still shutting down: db, web; each is switched off when it has been idle for its timeout (three minutes by default); to do that now, run on node1: virsh destroy NAME'
	[ "$(grep -cxF "$slow" raw)" -eq 1 ] || fail "how to end the wait is not said once: $(cat raw)"
}

web_shuts_down() {
	cluster
	: >state/frozen
	: | put node1/run/ringlet/work-r1/web
	exec 9<node1/run/ringlet/work-r1/web && flock -s 9
}

# The default limit does not end a drain while a guest is at its shutdown. Pacemaker is asked every five seconds.
test_slow_shutdown() {
	web_shuts_down
	meanwhile <<-'END'
		echo >>"$state/looks"
		if [ "$(wc -l <"$state/looks")" -gt 140 ]; then
			rm "$state/frozen" "$state/at-each-look" "$FAKE/node1/run/ringlet/work-r1/web"
			"$FAKE/bin/render"
		fi
	END
	"$RINGCTL" drain --shut-down --root node1 >raw 2>&1 || fail "a slow shutdown: $(cat raw)"
}

# But a process that never ends does not keep it waiting for ever.
test_stuck_shutdown() {
	web_shuts_down
	meanwhile <<-'END'
		echo >>"$state/looks"
		[ "$(wc -l <"$state/looks")" -lt 400 ] || { rm "$state/frozen" "$state/at-each-look" && "$FAKE/bin/render"; }
	END
	! PAUSE_FACTOR=200 "$RINGCTL" drain --shut-down --root node1 >raw 2>&1 || fail "a stuck guest is drained: $(cat raw)"
	grep -q 'FAILED: not done within' raw || fail "a stuck guest: $(cat raw)"
}

# With --live nothing moves if they could not go.
test_live_fails() {
	cluster
	line state/refuse "systemd-run --quiet --wait --pipe --collect /usr/lib/ringlet/visit go r1 node3 db web"
	run 1 drain --live <<-'END'
		r1: note: can run only on node3 while node1 is in maintenance
		r2: note: can run only on node2 while node1 is in maintenance
		r1: no estimate yet of the interruption; its guests will migrate live, and their disk I/O will block meanwhile
		S  guests of r1 migrate live to node3: FAILED: node1: systemd-run: exit status 76: Call failed: told so
		undoing everything
		S  guests of r1 migrate back to node1
		drain node1: undone, and the guests run on where they were; to reboot them on the other node instead, add --shut-down
	END
	did <<-'END'
		systemd-run --quiet --wait --pipe --collect /usr/lib/ringlet/visit go r1 node3 db web
		systemd-run --quiet --wait --pipe --collect /usr/lib/ringlet/visit back r1 node3 db web
	END
}

# Refused: another half is old; with a reason the volume stands still, and nothing old is put into use.
test_old_replica() {
	cluster
	line state/disk/r1.node3 Inconsistent
	bin/render
	run 1 drain <<-'END'
		r1: error: cannot move to node3: its replica on node3 is Inconsistent; it would stay down until it can
		note: it can be done anyway; for that, add --force REASON
		refused; nothing was changed
	END
	"$RINGCTL" drain --plan --json --root node1 2>/dev/null | grep -q '^{"event":"forcible"' || fail "no event offers --force"
	run 0 drain --force "the fan burns" <<-'END'
		r1: warning: cannot move to node3: its replica on node3 is Inconsistent; it would stay down until it can
		r2: note: can run only on node2 while node1 is in maintenance
		S  node1 takes no more volumes
		S  r1 stops on node1
		S  nothing runs on node1
		node1 is empty
	END
	uses r1 none
}

# Somebody drains the other node of r1 at the same moment: nothing has moved when it is seen. One who was cut off there is in
# nobody's way for good.
test_both_drained() {
	cluster
	echo soon >state/meanwhile
	run 1 drain <<-'END'
		r1: note: can run only on node3 while node1 is in maintenance
		r2: note: can run only on node2 while node1 is in maintenance
		r1: no estimate yet of the interruption; its guests will migrate live, and their disk I/O will block meanwhile
		S  guests of r1 migrate live to node3
		S  node1 takes no more volumes: FAILED: node3: is entering maintenance, too; if that is not so, run: ringctl undrain node3
		undoing everything
		S  r1 is sent to node1
		S  node1 may take volumes again
		          waiting for Pacemaker to confirm
		S  r1 moves from node3 to node1
		S  r1 is no longer tied to one node
		S  guests of r1 migrate back to node1
		drain node1: undone, everything is back where it was
	END
	did <<-'END'
		systemd-run --quiet --wait --pipe --collect /usr/lib/ringlet/visit try r1 node3 db web
		node1 ringlet-drain=soon
		r1 sent to node1
		node1 ringlet-drain=
		r1 sent nowhere
		systemd-run --quiet --wait --pipe --collect /usr/lib/ringlet/visit back r1 node3 db web
	END
	run 0 undrain node3 <<-'END'
		S  node3 may take volumes again
		node3 may have volumes
	END
}

# What goes wrong when all has moved undoes nothing.
test_reboot_fails() {
	cluster
	echo "node3: systemctl --no-block reboot" >state/refuse
	run 3 drain 3 --reboot <<-'END'
		r1: note: can run only on node1 while node3 is in maintenance
		r3: note: can run only on node2 while node3 is in maintenance
		r3: no estimate yet of the interruption; its guests will shut down and boot again
		S  node3 takes no more volumes
		          waiting for Pacemaker to confirm
		S  r3 moves from node3 to node2
		S  nothing runs on node3
		S  node3 is rebooted: FAILED: node3: ssh: exit status 76: Call failed: told so
		drain node3 --reboot: not completed; see above and the status; r3 runs on node2, interruption S
	END
	uses r3 node2
}

# A node that Pacemaker knows and ssh does not reach.
test_no_ssh() {
	cluster
	: >state/mute.node3
	run 1 drain <<-'END'
		r1: error: its guests cannot migrate live, because node3 does not answer; to reboot them instead, add --shut-down
		r1: note: its guests can also be paused; for that, add --keep-running
		refused; nothing was changed
	END
	[ "$("$RINGCTL" drain --json --root node1 2>/dev/null | jq -r .offer)" = --shut-down ] || fail "no event offers --shut-down"
	run 0 drain --shut-down <<-'END'
		r1: note: can run only on node3 while node1 is in maintenance
		r2: note: can run only on node2 while node1 is in maintenance
		r1: no estimate yet of the interruption; its guests will shut down and boot again
		S  node1 takes no more volumes
		          waiting for Pacemaker to confirm
		S  r1 moves from node1 to node3
		S  nothing runs on node1
		node1 is empty; r1 runs on node3
	END
}

# Broken off before anything has moved.
test_cancelled() {
	cluster
	: >state/frozen
	: >log
	meanwhile <<-'END'
		if grep -q '"state":"waiting"' "$FAKE/shown"; then
			rm "$state/at-each-look"
			kill -TERM $PPID
		fi
	END
	status=0
	"$RINGCTL" drain --root node1 --json >shown 2>/dev/null || status=$?
	[ $status -eq 1 ] || fail "broken off: exit status $status, $(cat shown)"
	did <<-'END'
		systemd-run --quiet --wait --pipe --collect /usr/lib/ringlet/visit try r1 node3 db web
		node1 ringlet-drain=soon
		node1 ringlet-drain=1
		r1 sent to node1
		node1 ringlet-drain=
		r1 sent nowhere
		systemd-run --quiet --wait --pipe --collect /usr/lib/ringlet/visit back r1 node3 db web
	END
	tail -n 1 shown | grep -qF '{"event":"end","text":"drain node1: undone, everything is back where it was"}' || fail "events: $(cat shown)"
	jq -es 'all(.event) and any(.why == "cancelled")' shown >/dev/null || fail "events are not JSON: $(cat shown)"
}

# The whole cluster goes off: nothing does before all has stopped.
test_all_off() {
	cluster
	run 0 drain --all --poweroff --plan <<-'END'
		 1. all guests and volumes stop
		 2. all nodes are powered off
	END
	run 0 drain --all --poweroff --keep-running <<-'END'
		S  guests of r1 on node1 will save their memory when they stop
		S  all guests and volumes stop
		S  all nodes are powered off
		the cluster goes off
	END
	sed -i 's/=[0-9.]*s /=S /' log
	did <<-'END'
		node2: install -D /dev/null /run/ringlet/halt
		node3: install -D /dev/null /run/ringlet/halt
		 stop-all-resources=true
		node2: systemd-run --quiet --on-active=S --timer-property=AccuracySec=100ms systemctl --no-block poweroff
		node3: systemd-run --quiet --on-active=S --timer-property=AccuracySec=100ms systemctl --no-block poweroff
		systemd-run --quiet --on-active=S --timer-property=AccuracySec=100ms systemctl --no-block poweroff
	END
	uses r1 none
}

test_all_off_undone() {
	cluster
	: >state/frozen
	run 1 drain --all --poweroff --limit 10 <<-'END'
		          r1-drbd
		S  all guests and volumes stop: FAILED: not done within 10 s, still waiting for r1-drbd
		undoing everything
		S  all volumes and guests start again
		drain --all --poweroff: undone, everything is back where it was
	END
	! grep -q poweroff log || fail "a node went off all the same: $(cat log)"
}

# A node's system shuts down. Everything stops first if the rest would have no quorum.
test_leave() {
	cluster
	run 0 drain --leave </dev/null
	uses r1 node1
	for other in offline/node2 attribute/node2.ringlet-leaving; do
		cluster
		echo 1 >state/$other
		"$RINGCTL" drain --leave --root node1 >shown 2>&1 || fail "$(cat shown)"
		did <<-'END'
			node1 ringlet-leaving=1
			node3: install -D /dev/null /run/ringlet/halt
			 stop-all-resources=true
		END
		uses r3 none
	done
}

# The sshd of a node that shuts down a moment later has stopped already.
test_leave_without_sshd() {
	cluster
	: >state/offline/node2
	echo 'node3: install -D /dev/null /run/ringlet/halt' >state/refuse
	"$RINGCTL" drain --leave --root node1 >shown 2>&1 || fail "$(cat shown)"
	uses r3 none
}

# But not on a dying battery.
test_leave_in_a_hurry() {
	cluster
	: >state/offline/node2
	: | put node1/run/ringlet/hurry
	run 0 drain --leave </dev/null
	uses r1 node1
}

# --- care -----------------------------------------------------------------------------------------------------------

care() { # what it says has to be standard input
	: >log
	"$RINGCTL" care --root node1 >raw 2>&1 || fail "ringctl care: $(cat raw)"
	sed -i '/meminfo\|domcapabilities/d' log # the look at the standby, which guest-health.sh judges
	sed 's/[0-9][0-9]*\.[0-9] s/S/g; s/^ *S/S/' raw >shown
	diff - shown || fail "care says something else"
}
returning() { cluster "$(printf '[ha]\nreturn = auto')"; }

# Nothing to do: nothing is said, nobody is asked.
test_care_idle() {
	returning
	: >state/silent
	care </dev/null
	[ ! -s log ] || fail "care did something: $(cat log)"
}

# A guest that a damaged backup has replaced is named for as long as its folder is there.
test_care_former_guest() {
	cluster
	mkdir -p node1/srv/r1/guests/.web.former-7
	care </dev/null
	grep -q '^guest-former.web.former-7.*/srv/r1/guests/.web.former-7; delete' node1/run/ringlet/faults/former || fail "it is not named"
	rmdir node1/srv/r1/guests/.web.former-7
	care </dev/null
	[ ! -e node1/run/ringlet/faults/former ] || fail "it is still named"
}

# A Windows whose guest agent is silent is named once it has had time to boot.
runs() { # NAME CLOCK AGENT SINCE
	echo "<domstatus><domain><name>$1</name><clock offset='$2'/><devices><channel><target name='org.qemu.guest_agent.0'
		state='$3'/></channel></devices></domain></domstatus>" | put "node1/run/libvirt/qemu/$1.xml"
	touch -d "$4" "node1/run/libvirt/qemu/$1.pid"
}

test_care_silent_agent() {
	cluster
	runs dc localtime disconnected '1 day ago'
	runs sql localtime connected '1 day ago'
	runs new localtime disconnected tomorrow
	runs linux utc disconnected '1 day ago'
	care </dev/null
	[ "$(cut -f 1,2 node1/run/ringlet/faults/agents | xargs)" = 'guest-no-agent dc' ] || fail "$(cat node1/run/ringlet/faults/agents)"
}

# r1 is away: two minutes of quiet are noted first, then it is brought home, which is written down.
test_care_returns() {
	returning
	echo node3 >state/on/r1
	: >state/frozen
	bin/render
	rm state/frozen
	care </dev/null
	[ -s node1/run/ringlet/return ] || fail "that it is quiet is not noted"
	mkdir -p node1/run/ringlet/events
	printf '1\n0\n' >node1/run/ringlet/return
	care <<-'END'
		r1: no estimate yet of the interruption; its guests will migrate live, and their disk I/O will block meanwhile
		S  guests of r1 migrate live to node1
		S  r1 is sent to node1
		          waiting for Pacemaker to confirm
		S  r1 moves from node3 to node1
		S  r1 is no longer tied to one node
		r1 is at home on node1; r1 runs on node1, interruption S
		r1 was sent home, because its replicas are whole and the profile has return = auto
	END
	uses r1 node1
	[ "$(grep -c '^[1-9]' node1/var/lib/ringlet/returns)" -eq 1 ] || fail "returns: $(cat node1/var/lib/ringlet/returns)"
	"$ringctl" events --kind action r1 --root node1 | grep -q "return = auto" || fail "the history lacks the return"
}

# As between two commands of an update. The return is held up at its last step.
test_commands_wait_for_the_return() {
	returning
	echo node3 >state/on/r1
	bin/render
	printf '1\n0\n' | put node1/run/ringlet/return
	mkdir real && mv bin/cibadmin real/
	# shellcheck disable=SC2016 # the played program expands it
	play cibadmin 'case $* in *--delete*) : >held; until [ -e go ]; do sleep 0.1; done ;; esac; exec real/cibadmin "$@"'
	trap ': >go' EXIT
	"$RINGCTL" care --root node1 >cared 2>&1 &
	await 'the return is under way' test -e held
	refused 'another switchover is under way' "$RINGCTL" drain --force UPS --root node1
	"$RINGCTL" home r1 --root node1 >waited 2>&1 &
	await 'home waits' grep -qs 'waiting for a volume' waited
	: >go
	wait $! || fail "home: $(cat waited)"
	wait
	file_has waited 'r1 is at home on node1: nothing to do'
}

# node2 is the spare, so r2 prefers node1, which has its copy. It waits for a person after that has changed, and as long as
# Pacemaker prefers its other node.
test_care_returns_beside_a_spare() {
	cib=node1/var/lib/pacemaker/cib/cib.xml stay='<nvpair name="ringlet-stay-r2" value="node1"/>'
	cluster "$(printf '[ha]\nspare = node2')"
	for hold in "$stay" '<expression id="r2-prefers-home-else" attribute="#uname" operation="eq" value="node1"/>'; do
		line $cib "$hold"
		printf '1\n0\n' | put node1/run/ringlet/return-copy
		care </dev/null
		uses r2 node2
	done
	: >$cib
	printf '1\n0\n' >node1/run/ringlet/return-copy
	succeeds "$RINGCTL" care --root node1
	says 'r2 is at home on node1'
	uses r2 node1
	line $cib "$stay"
	# shellcheck disable=SC2016 # the played program expands it
	play cibadmin 'echo "$* $(cat)" >>"$FAKE/log"'
	care </dev/null
	grep -q 'delete.*"cib-bootstrap-options-ringlet-stay-r2"' log || fail "its mark stays: $(cat log)"
}

# A new volume is on its way from the spare. That constraint stays until it has arrived, or has a guest.
test_care_lets_a_new_volume_arrive() {
	cib=node1/var/lib/pacemaker/cib/cib.xml
	sent='<rsc_location id="ringlet-home-r2"><expression id="ringlet-home-r2-node" attribute="#uname" operation="ne" value="node1"/>'
	cluster "$(printf '[ha]\nspare = node2\nreturn = manual')"
	play crmadmin 'echo S_IDLE'
	line $cib "$sent"
	care </dev/null
	line $cib "$sent"'<rsc_colocation with-rsc="r2-fs"/>'
	echo 'r2: removed the constraint that an interrupted switchover left behind' | care
	line $cib "$sent"
	echo node1 >state/on/r2
	bin/render
	echo 'r2: removed the constraint that brought it to its preferred node' | care
}

# Not while its home is drained; and three times within a day are enough.
test_care_does_not_return() {
	returning
	date +%s | put node1/var/lib/ringlet/returns
	echo node3 >state/on/r1
	echo 1 >state/attribute/node1.ringlet-drain
	bin/render
	printf '1\n0\n' >node1/run/ringlet/return
	care <<-'END'
		r1: error: cannot come home to node1: node1 is in maintenance
		refused; nothing was changed
		return: next attempt in 5 min
	END
	[ "$(grep -c '^[1-9]' node1/var/lib/ringlet/returns)" -eq 1 ] || fail "a refusal counts: $(cat node1/var/lib/ringlet/returns)"
	rm state/attribute/node1.ringlet-drain
	date +%s | sed 'p;p' >node1/var/lib/ringlet/returns
	printf '1\n0\n' >node1/run/ringlet/return
	care <<-'END'
		return: r1 came home 3 times within a day and is away again; find out why, then run: ringctl home r1
	END
	care </dev/null # not each half minute
	[ ! -s log ] || fail "care did something: $(cat log)"
}

# What was left by one that was cut off, on whichever node. It stays while it may still be needed.
test_care_leftovers() {
	cluster
	: >node1/srv/r1/guests/web/keep
	line node1/var/lib/pacemaker/cib/cib.xml '<rsc_location id="ringlet-home-r2"/><rsc_location id="ringlet-home-r3"/>'
	play crmadmin 'echo S_TRANSITION_ENGINE'
	care </dev/null
	play crmadmin 'echo S_IDLE'
	for node in node1 node3; do
		mkdir -p $node/run/ringlet
		{ flock 9 && care </dev/null; } 9>$node/run/ringlet/switch.lock
	done
	care <<-'END'
		web: removed the mark --keep-running that an interrupted switchover left behind
		r2: removed the constraint that an interrupted switchover left behind
	END
	[ ! -e node1/srv/r1/guests/web/keep ] || fail "the mark is left"
	did <<-'END'
		r2 sent nowhere
	END
}

# After the whole cluster was off, everything may run again: not before, unless it was cut off, too.
test_care_after_halt() {
	cluster
	line node1/var/lib/pacemaker/cib/cib.xml '<nvpair id="ringlet-halt-stop-all-resources" name="stop-all-resources" value="true"/>'
	: | put node1/run/ringlet/halt
	for _ in 1 2; do
		touch -d '2 hours ago' node1/run/ringlet/halt # the date has jumped
		care </dev/null
		[ ! -s log ] || fail "care did something: $(cat log)"
	done
	line node1/run/ringlet/halt $(($(cat node1/run/ringlet/halt) - 3602))
	care <<-'END'
		the whole cluster was switched off; now everything may run again
	END
	did <<-'END'
		 stop-all-resources=
	END
}

with_ups() { cluster "$(printf '%s\n' '[ups]' "$@")"; } # LINE...
goes_off() { # REASON
	run 0 drain --all --poweroff --force "$1" <<-'END'
		S  all guests and volumes stop
		S  all nodes are powered off
		the cluster goes off
	END
}

# With a UPS, not before that could bear another failure.
test_care_waits_for_ups() {
	with_ups "node = node1"
	echo '<nvpair id="ringlet-halt-stop-all-resources" name="stop-all-resources" value="true"/>' | put node1/var/lib/pacemaker/cib/cib.xml
	for ups in "OB 90" "OL 29"; do
		printf 'ups.status: %s\nbattery.charge: %s\n' "${ups% *}" "${ups#* }" | put node1/captured/upsc
		care </dev/null
		[ ! -s log ] || fail "care did something with the UPS at $ups: $(cat log)"
	done
	printf 'ups.status: OL\nbattery.charge: 30\n' | put node1/captured/upsc
	care <<-'END'
		the whole cluster was switched off; now everything may run again
	END
}

# Nodes that go off because of the UPS are marked, so that they start again.
test_ups_marks_nodes() {
	with_ups "node = node1"
	goes_off UPS
	[ "$(grep -c 'install -D /dev/null /run/ringlet/ups-off; systemctl --no-block poweroff' log)" = 3 ] || fail "not marked: $(cat log)"
	with_ups "node = node1"
	goes_off "we move"
	! grep ups-off log || fail "marked without need"
}

# A UPS with a network card gets its order when nothing runs any more, and before the nodes go off.
test_ups_card() {
	with_ups "card = 192.0.2.9" "community = sesame"
	goes_off UPS
	sed -i 's/--on-active=.*/.../' log
	did <<-'END'
		node2: install -D /dev/null /run/ringlet/halt
		node2: install -D /dev/null /run/ringlet/hurry
		node3: install -D /dev/null /run/ringlet/halt
		node3: install -D /dev/null /run/ringlet/hurry
		 stop-all-resources=true
		snmpset -m  -v1 -r1 -t2 192.0.2.9 .1.3.6.1.4.1.318.1.1.1.5.2.10.0 t 6000
		snmpset -m  -v1 -r1 -t2 192.0.2.9 .1.3.6.1.4.1.318.1.1.1.6.1.1.0 i 2
		node2: systemd-run --quiet ...
		node3: systemd-run --quiet ...
		systemd-run --quiet ...
	END
}

# If it takes none, they go off all the same.
test_ups_card_refuses() {
	with_ups "card = 192.0.2.9"
	play snmpset 'exit 1'
	run 3 drain --all --poweroff --force UPS <<-'END'
		S  all guests and volumes stop
		S  all nodes are powered off: FAILED: the UPS does not take the order to cut the power, so the nodes start again
		drain --all --poweroff: not completed; see above and the status
	END
	[ "$(grep -c 'systemd-run .* systemctl --no-block poweroff' log)" = 3 ] || fail "nodes stay on: $(cat log)"
}

# Where each node has a UPS, one that goes off because of its own comes back, and may have volumes again.
test_ups_for_each_node() {
	with_ups "node = node1" "node = node2" "node = node3"
	"$RINGCTL" drain --poweroff --force UPS --root node1 >shown 2>&1 || fail "drain: $(cat shown)"
	{ [ -e node1/run/ringlet/ups-off ] && [ -e node1/var/lib/ringlet/ups-drained ]; } || fail "not marked: $(cat log)"
}

# On a battery nothing is refused, and nothing is undone. db shuts down when it is asked; web does not.
on_battery() { # SECONDS-LEFT
	with_ups "node = node1"
	play virsh <<-'END'
		case $1 in
		list) ls "$FAKE/state/running" ;;
		shutdown) rm -f "$FAKE/state/running/db" ;;
		destroy) rm "$FAKE/state/running/$3" ;;
		esac
	END
	for guest in web db; do line state/running/$guest 1; done
	printf 'ups.status: OB\nbattery.runtime: %s\n' "$1" | put node1/captured/upsc
	: >state/frozen
}
all_went_off() { [ "$(grep -c 'ups-off; systemctl --no-block poweroff' log)" = 3 ] || fail "nodes stay on: $(cat log)"; }

test_battery_nearly_empty() {
	on_battery 50
	mkdir -p node1/run/ringlet
	exec 9>node1/run/ringlet/switch.lock && flock 9 # another switchover is under way
	run 0 drain --all --poweroff --force UPS <<-'END'
		          r1-drbd
		S  all guests and volumes stop: FAILED: the battery is nearly empty, still waiting for r1-drbd
		S  guests shut down without Pacemaker, then all nodes are powered off
		web had not shut down in time, and was switched off
		the cluster goes off
	END
	all_went_off
}

test_battery_in_maintenance() {
	on_battery 900
	sed -i 's/maintenance-mode="false"/maintenance-mode="true"/' bin/crm_mon
	run 0 drain --all --poweroff --force UPS <<-'END'
		warning: Pacemaker is in maintenance mode and moves nothing; to end that, run: crm_attribute -n maintenance-mode -D
		S  guests shut down without Pacemaker, then all nodes are powered off
		web had not shut down in time, and was switched off
		the cluster goes off
	END
	all_went_off
}

# Words that are not understood.
test_usage() {
	cluster
	for words in "drain node1 node2" "drain --poweroff --reboot" "drain --force=" "drain --limit 5" "undrain --poweroff" "home" \
		"home r1 --reboot" "care now" "drain --all" "drain --all --reboot" "drain node1 --all --poweroff" \
		"drain --live --shut-down" "home r1 --keep-running --shut-down"; do
		# shellcheck disable=SC2086 # several words
		ends 2 "$RINGCTL" $words --root node1
		matches "^For help, run 'ringctl ${words%% *} --help'\.$"
	done
	run 1 drain node9 <<-'END'
		ringctl: the cluster has no node node9
	END
	run 1 home r9 <<-'END'
		ringctl: the cluster has no volume r9; it has r1 to r3
	END
}

run_cases "$@"
