# shellcheck shell=bash disable=SC2154 # the files that are sourced with it set these variables
# SPDX-License-Identifier: GPL-3.0-or-later
# What can happen to a cluster of three, a function each, behind scenario.sh: it is healthy before and afterwards, r1 has its
# home on node1 and its copy on node3, and a guest is on each volume. The soak plays the other rows of docs/repair.md.
#
# Seconds that the guest of a lost node may be away, and one that is shut down and started elsewhere: limits that end a
# hang on emulated nodes. docs/reference/measurements.md has the figures.
failover=${FAILOVER_LIMIT:-360}
switchover=${SWITCHOVER_LIMIT:-240}
words= # that the Debian guest has noted in its TPM

r1_guests_restart() {
	until_true 900 "guest1 answers from elsewhere" starts_again guest1
	if has_debian; then until_true 900 "debian answers from elsewhere" starts_again debian; fi
}

# node1 is no more, in whatever way: r1 is served by node3, and by nobody else.
taken_over() {
	r1_guests_restart
	until_true 60 "r1 is on node3" is_at r1 node3
	pause 2
	where_time_goes node2 node3
	judge guest1 "$failover"
}
node1_returns() {
	if is_off node1; then start_node node1; fi
	mend
}

killed() {
	mark "node1 is killed"
	cut_power node1
	taken_over
	node1_returns
}

# systemd starts it anew, and it takes over the daemons that still run. No guest notices, and nobody is fenced.
pacemaker_killed() {
	mark "node1's pacemakerd is killed"
	on node1 pkill -KILL -x pacemakerd || fail "no pacemakerd was killed"
	pause 40 # longer than its fencing would take
	on node1 systemctl is-active corosync sbd pacemaker | xargs | grep -qx 'active active active' ||
		fail "node1 has not all of Corosync, SBD and Pacemaker"
	judge
	mend
}

# The others take a node for fenced that runs, and has a volume in use. It has to make that true.
# Not after pacemaker_killed: daemons that were taken over end so slowly that the watchdog comes first.
declared_fenced() {
	mark "node1 is declared fenced"
	off_at_a_reset node1
	on node2 stonith_admin --confirm node1 || fail "Pacemaker does not take the word for it"
	until_true 120 "node1 has reset itself" is_off node1
	taken_over
	node1_returns
	on node1 "journalctl -q -b -1 -k | grep 'given up with a volume in use'" || fail "the journal does not say why"
}

# Only the controller, on the node with r1's copy: Pacemaker starts it anew, and knows no promotion scores of that node. What it has
# in use may go to the other half for it, or the node be fenced. Afterwards r1 can go there: "killed" is to come next.
controller_killed() {
	local standby=${nodes##* }
	mark "the controller of $standby is killed"
	on "$standby" pkill -KILL -x pacemaker-contr || fail "no controller was killed"
	until_true 60 "the scores of $standby are forgotten" has_no_score "$standby"
	until_true 900 "$standby may have r1 again" has_score "$standby"
	slack=$failover judge
	mend
}
has_attribute() { # NODE NAME [VALUE]: by the CIB, from which Pacemaker decides
	# shellcheck disable=SC2016 # the quotes are those of XPath
	on node1 "cibadmin --query --xpath \"//node_state[@uname='$1']//nvpair[@name='$2']${3:+[@value='$3']}\""
}
has_score() { has_attribute "$1" master-r1-drbd; } # NODE: its half of r1 may be promoted
has_no_score() { output_lacks node1 "cibadmin --query --xpath \"//node_state[@uname='$1']\"" 'name="master-r1-drbd"'; }

# As a paused virtual machine does: clocks and watchdog stand still, too. It comes back when all has been taken over, and believes
# for a moment that it still has everything. What it says then is old; nothing may be acknowledged to it. It has Pacemaker forget
# the others' scores, so any guest may restart.
# shellcheck disable=SC2034 # judge.sh reads zombie and begun
frozen() {
	local zombie=1
	mark "node1 stands still"
	freeze node1
	taken_over
	mark "node1 goes on"
	off_at_a_reset node1
	thaw node1
	until_true 120 "node1 has reset itself" is_off node1
	pause 5
	until_true 450 "all guests answer" all_answer
	slack=$failover judge
	begun=$(now)
	node1_returns
	on node1 "journalctl -q -b -1 -t ringctl | grep 'r1 was taken over by node3'" || fail "the journal does not say why"
}

# The switch restarts. Each node sees it at its own time, and nothing may move to the one that sees it last.
lan_gone() {
	mark "the LAN of all is gone, one after the other"
	for node in $nodes; do unplug "$node" lan0 && pause 3; done
	pause 45
	for node in $nodes; do plug "$node" lan0 && pause 3; done
	until_true 900 "all guests answer" all_answer
	pause 45
	slack=400 judge
	for k in 1 2 3; do is_at r$k node$k || fail "r$k has moved"; done
	mend
}

# Both disks: the node has no root any more.
disks_lost() {
	mark "two disks of a mirror pair are pulled from node1"
	for disk in 1 2; do "$ringlet" vm "$profile" node1 --dir "$dir" --medium none --pull $disk; done
	r1_guests_restart
	pause 2
	judge guest1 600
	where_time_goes node2 node3
}

# Corosync of a node that starts has a vote before its Pacemaker has learned of any claim. Just then node1 loses r1's other half, and
# a moment later it dies. What it has acknowledged alone is on its disks alone: node3 may serve r1 only if it lacks nothing.
dies_at_a_start() {
	mark "node2 starts, and has a vote; node3 is killed, then node1"
	cut_power node2
	start_node node2
	until_true 900 "node2 has a vote, and no Pacemaker yet" votes_early node2
	cut_power node3
	pause 45
	cut_power node1
	start_node node3
	until_true 900 "node2 and node3 are in Pacemaker" joined node2 node3
	pause 45
	if is_at r1 node3; then say "node3 serves r1"; else say "r1 waits for node1"; fi
	start_node node1
	until_true 900 "all guests answer" all_answer
	slack=100000 blocked=140 judge # two nodes are lost one after the other, and node1 has no quorum for 45 s
	mend
}
votes_early() { on node1 "corosync-quorumtool -l | grep -w $1" && output_lacks node1 'crm_mon -1' "Online:.* $1 "; } # NODE
joined() { on "$1" "crm_mon -1 | grep 'Online:.* $2 '"; } # NODE NODE: it is in Pacemaker, as the first one sees it

# --- switch-over by a person -----------------------------------------------------------------

drained() {
	mark "node1 is drained"
	on node1 ringctl drain --shut-down || fail "ringctl drain ended with $?"
	r1_guests_restart
	pause 2
	judge guest1 "$switchover"
	on node1 ringctl undrain
	mend
}

kept() {
	mark "node1 is drained, and its guest keeps running"
	on node1 ringctl drain --keep-running || fail "ringctl drain ended with $?"
	is_at r1 node3 || fail "r1 is not on node3"
	ran_on guest1 debian
	on node1 ringctl undrain
	mend
}

# Live migration: the guests go first, and the volume follows them. The Debian guest has KVM and a TPM. Secure Boot is in an
# emulated guest of its own. This ends without node1.
moved() {
	debian_stays_off
	debian_gets_a_tpm
	on node1 'ringctl guest create firmware --memory 128M --disk 1M --firmware secure --emulate --headless --bridge none &&
		virsh suspend firmware' || fail "there is no guest with Secure Boot"
	debian_seals
	there_and_back
	killed_in_a_drain
}
there_and_back() {
	mark "node1 is drained, and its guests run on"
	on node1 ringctl drain --live || fail "ringctl drain ended with $?"
	is_at r1 node3 || fail "r1 is not on node3"
	firmware_runs_on node3
	ran_on guest1 debian
	remembers drained
	local size # libvirt still takes this disk for an export
	size=$(($(in_debian 'cat /sys/block/vda/size') * 512 + (64 << 20)))
	on node2 ringctl guest set debian --disk 1=$size || fail "its disk is not enlarged"
	until_true 60 "debian sees its larger disk" in_debian "grep -x $((size / 512)) /sys/block/vda/size"
	mark "r1 goes home, and its guests run on"
	home r1 node1
	firmware_runs_on node1
	ran_on guest1 debian
	remembers home
	on node1 'ringctl guest stop firmware --force' || fail "it does not stop"
	no_split
}
killed_in_a_drain() {
	mark "node1 is killed in the middle of a drain"
	in_a_moment node1 'ringctl drain'
	# shellcheck disable=SC2016 # it is the node that counts
	on node3 'for _ in $(seq 600); do virsh domstate debian 2>/dev/null | grep -x running && exit; sleep 0.5; done; false' ||
		fail "debian does not arrive on node3"
	is_at r1 node1 || fail "that moment is over"
	cut_power node1
	until_true 900 "r1 is on node3" is_at r1 node3
	until_true 300 "its guests have their files" on node3 '! ls /srv/r1/guests/*/away'
	until_true 300 "all guests answer" all_answer
	slack=$failover ran_on debian
	remembers killed

	mark "debian crashes, and boots with what is on the volume"
	# shellcheck disable=SC2016 # likewise
	on node3 'kill -KILL "$(cat /run/libvirt/qemu/debian.pid)"'
	until_true 900 "debian is started again" starts_again debian
	until_true 300 "debian lets us in" in_debian true
	remembers booted
	check_database
	judge_all_time
}
debian_stays_off() {
	mark "debian shuts itself down"
	on node1 ringctl guest set debian --on-shutdown stay-off || fail "ringctl guest set ended with $?"
	in_debian 'systemctl --no-block poweroff' || true
	until_true 300 "Pacemaker has stopped it" on node1 'crm_mon -1 -r | grep "vm-debian.*Stopped (disabled)"'
	output_lacks node1 'crm_mon -1 -f' vm-debian_ || fail "that counts as a failure"
}
debian_gets_a_tpm() {
	mark "debian is made anew, with a TPM"
	on node1 'mv /srv/r1/guests/debian/disk1.raw /srv/r1/debian.raw && ringctl guest remove debian --yes &&
		ringctl guest import debian /srv/r1/debian.raw --network lan --memory 256M --firmware bios --tpm --no-wait &&
		rm /srv/r1/debian.raw' || fail "it is not imported"
	until_true 900 "debian answers" starts_again debian
	on node1 "virsh dumpxml debian | grep \"<domain type='kvm'\"" || fail "it does not run with KVM"
}
debian_seals() {
	until_true 300 "debian lets us in" in_debian true
	in_debian "cd /tmp && tpm2_createprimary -Q -G ecc -c parent && printf sesame | tpm2_create -Q -C parent -i - -c sealed &&
		tpm2_evictcontrol -Q -c sealed 0x81000010 && tpm2_nvdefine -Q 1 -s 64 -a 'ownerread|ownerwrite'" ||
		fail "it cannot seal a secret"
	remembers sealed
}
# WORD: the Debian guest unseals its secret, its TPM has all earlier words, and it learns this one.
remembers() {
	local said
	said=$(in_debian "tpm2_unseal -c 0x81000010; echo; ${words:+tpm2_nvread -C o -s ${#words} 1}" | xargs) || true
	[ "$said" = "sesame${words:+ $words}" ] || fail "$what: debian remembers '$said', not its secret and '$words'"
	echo "seen: $what: debian remembers $said"
	words+=$1,
	in_debian "printf $words | tpm2_nvwrite -C o -i - 1" || fail "$what: debian cannot note $1"
}
# NODE: the guest "firmware" runs there, and its QEMU has the UEFI settings open. It is paused then, to spare the processors.
firmware_runs_on() {
	# shellcheck disable=SC2016 # it is the node that looks
	on "$1" 'virsh domstate firmware --reason | grep -x "running (unpaused)" && virsh suspend firmware &&
		ls -l "/proc/$(cat /run/libvirt/qemu/firmware.pid)/fd" | grep nvram.fd && ! ls /srv/r1/guests/*/away 2>/dev/null' ||
		fail "$what: the guest with Secure Boot has not run on with its files"
}
ran_on() { # GUEST...
	local guest
	pause 2 # an answer from before does not count
	for guest; do
		until_true 60 "$guest answers" answers "$guest"
		if starts_again "$guest"; then fail "$guest was started anew"; fi
	done
	slack=${slack:-$switchover} judge
}

# If one cannot go, the drain is undone and all run on. Only --shut-down reboots them.
stays_behind() {
	import_guest guest4 node1 192.168.2.154 busy=8
	guest_addresses+=(192.168.2.154)
	watch_guests
	until_true 300 "guest4 answers" answers guest4
	mark "node1 is drained, and guest4 cannot go"
	on node1 'until virsh domjobabort guest4; do sleep 0.1; done' >/dev/null 2>&1 &
	on node1 ringctl drain >"$dir/drain" && fail "ringctl drain has ended well"
	wait $!
	grep 'undone, and the guests run on.*--shut-down' "$dir/drain" || fail "no shutdown is offered: $(cat "$dir/drain")"
	is_at r1 node1 || fail "r1 has left node1"
	ran_on guest1
	ran_on guest4
	mark "a person has them shut down"
	on node1 ringctl drain --shut-down || fail "ringctl drain ended with $?"
	until_true 300 "guest4 was started anew" starts_again guest4
	until_true 300 "guest1 was started anew" starts_again guest1
	home r1 node1
	mend
}

# Guests are on their way, or have arrived and still use the disks of the old node, when the new one dies.
host_killed() {
	mark "guest1 has gone ahead to node3, which is killed"
	on node1 /usr/lib/ringlet/visit go r1 node3 guest1 || fail "guest1 could not go"
	on node3 virsh domstate guest1 | grep -qx running || fail "guest1 is not on node3"
	cut_power node3
	until_true 900 "guest1 answers from node1" starts_again guest1
	until_true 900 "guest3 answers from elsewhere" starts_again guest3
	is_at r1 node1 || fail "r1 has moved"
	judge guest1 "$failover" guest3 "$failover"
	start_node node3
	mend
}

# Whenever the command is killed, guest1 runs here or there, and runs on; the next command finishes what is left.
command_killed() {
	local place=/srv/r1/guests/guest1/away
	drain_killed "when guest1 is on its way" "grep -q going $place"
	drain_killed "when guest1 has gone" "grep -qv going $place"
	drain_killed "when r1 is on its way" '! mountpoint -q /srv/r1'
	mend
}
drain_killed() { # WHEN CONDITION
	mark "ringctl drain is killed $1"
	on node1 "ringctl drain >/var/tmp/drain 2>&1 &
		until $2; do kill -0 \$! || break; sleep 0.2; done 2>/dev/null
		kill -KILL \$! || exit; pkill -KILL -f '^/usr/sbin/ringctl visit (go|try)'; true" || came=no
	on node1 cat /var/tmp/drain
	[ "${came:-}" != no ] || fail "that moment did not come"
	ran_on guest1
	home r1 node1
	ran_on guest1
}

# --- return and rebuild ---------------------------------------------------------------------------

# The profile as it stands on the nodes says that, from now on.
return_rule() { # manual|auto
	local node
	for node in $nodes; do
		on "$node" "sed -i '/^return *=/d; s/^\\[ha\\].*/&\\nreturn = $1/' /etc/ringlet/profile.conf && sync" ||
			fail "$node: no return = $1"
	done
	until_true 60 "all nodes read return = $1" all_healthy
}

# Nobody says that r1 may go home: node1 sees both halves up to date, and nothing going on for a while.
returned() {
	return_rule auto
	mark "node1's kernel panics, with return = auto"
	off_at_a_reset node1
	panic node1
	taken_over
	is_off node1 || fail "node1 was not reset"
	start_node node1
	until_true 900 "all three are healthy again" recovered
	mark "r1 goes home by itself"
	until_true 1500 "r1 is at home" is_at r1 node1
	until_true 120 "guest1 answers" answers guest1
	pause 2
	judge guest1 "$switchover"
	return_rule manual
	mend
}

blank_disks() { # NODE [COUNT]: as many as there were, or so many of the same size
	local count k size
	count=${2:-$(find "$dir" -name "$1-disk*.qcow2" | wc -l)}
	size=$(qemu-img info "$installed/$1-disk1.raw" | sed -n 's/.*(\([0-9]*\) bytes)/\1/p' | head -n 1)
	rm "$dir/$1"-disk*.qcow2
	for ((k = 1; k <= count; k++)); do qemu-img create -q -f qcow2 "$dir/$1-disk$k.qcow2" "$size"; done
}

# Another machine, from the burnt one's medium.
rebuild() { # NODE SEED
	blank_disks "$1"
	forget_logins "$1"
	machine "$1" --mac-seed "$2"
}

# After disks_lost, node1 is replaced by a machine with six disks instead of four. A medium that is stamped anew with count = 4-6
# allows that. The others go on with count = 4: a node's profile speaks of its own disks.
replaced() {
	local profile=$dir/demo.conf # that is stamped; of the others it says what the installed one does
	is_off node1 || cut_power node1
	all_write
	mark "a machine with six disks is started from its medium, stamped with count = 4-6"
	stamp_again 's/^count *= *4\b.*/count = 4-6/'
	grep -qx 'count = 4-6' "$profile" || fail "$profile has no count = 4"
	blank_disks node1 6
	forget_logins node1
	machine node1 --mac-seed 9 --disks 'virtio*6' --iso "$iso"
	until_true 1500 "node1 answers" on node1 true
	judge
	until_true 1800 "all are healthy" recovered
	on node1 ringctl disk | tee "$dir/six.disks"
	[ "$(grep -c '  in sync$' "$dir/six.disks")" -eq 6 ] || fail "not six disks in sync"
	mend
}
