#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The whole demo with pretended machines: a "QEMU" that writes the events of a guest (or what $guest asks for), and an
# "ssh" that answers for it. Checks what the demo shows, which files it leaves and removes, and its commands.
set -eu
. tests/lib.sh
make_tmp
show_evidence() { [ ! -e "$tmp/said" ] || cat "$tmp/said"; }
tests/needs xorriso ssh-keygen || exit
tests/cli/mini-iso "$tmp/base.iso"
cp profiles/demo.conf "$tmp"
cd "$tmp"

mkdir bin
real_qemu=$(command -v qemu-system-x86_64) || true
export real_qemu
cat >bin/qemu-system-x86_64 <<'QEMU'
#!/bin/bash
while [ "$1" != -name ]; do shift; done
saved=()
[ "${*: -2:1}" != -incoming ] || saved=("${@: -2}")
[ "$2" = gateway ] && exec sleep 1000
event() { echo "{\"t\":1.0,\"node\":\"$node\",\"stage\":\"$1\",\"state\":\"$2\",\"text\":\"${3-}\"}" >>"$node.events"; }
node=$2
echo $$ >"$node.pid"
printf 'booting %s\r\n\033[1mgo\033[0m\r\n' "$node" >"$node.console"
event start start
event start done
case $node-$guest in
*-silent) exec sleep 1000 ;;
node2-dies) echo "qemu: no memory" >&2; exit 1 ;;
node2-refuses) event plan refused "vda holds ext4" ;;
node2-*) event plan done ;;
esac
[ "$guest" = refuses ] || [ "$guest" = told ] || event healthy done
[ "$guest" = told ] || exec sleep 1000
rm -f "$node.told"
(until [ -S "$node.told" ]; do kill -0 $$ && sleep 0.05 || exit; done && event healthy done) & # the demo then listens there
# QEMU's own network answers for the guest on the LAN.
k=${node#node}
plugs=(-netdev "user,id=guest,restrict=on,net=192.168.2.0/24,host=192.168.2.$((143 + k)),dns=192.168.2.9"
	-netdev "dgram,id=lan0,local.type=unix,local.path=lan$k.plug,remote.type=unix,remote.path=lan$k.switch"
	-netdev hubport,id=a,hubid=0,netdev=guest -netdev hubport,id=b,hubid=0,netdev=lan0)
for plug in to-node1 to-node2 to-node3; do plugs+=(-netdev "hubport,id=$plug,hubid=1"); done
exec "$real_qemu" -M none -nodefaults -display none -chardev "socket,id=qmp,path=$node.qmp,server=on,wait=off" \
	-mon chardev=qmp,mode=control -chardev "socket,id=told,path=$node.told,server=on,wait=off" \
	-mon chardev=told,mode=control "${plugs[@]}" "${saved[@]}"
QEMU
cat >bin/ssh <<'SSH'
#!/bin/bash
[ "$1 $2" = "-F ssh_config" ] && grep -q "^Host $3$" ssh_config || { echo "ssh: wrongly called: $*"; exit 255; }
[ "$guest" != locked ] || { echo "Permission denied (publickey)."; exit 255; }
case $4 in
'ringctl drain') echo "r2 is not UpToDate on node1"; exit 1 ;;
*'ringctl backup now '*) exec test ! -e nas.full ;;
'cat /proc/uptime; ringctl status --json') ;;
*'ringctl guest import '*)
	[ "$guest" != full ] || { echo "cat: write error: No space left on device"; exit 1; }
	while [ -e "$3.slow" ]; do sleep 0.1; done
	receive=${4%%exit; *}exit
	[ "$guest" != short ] || { cd .. && exec < <(head -c 4096); }
	sh -c "${receive//\/var\/tmp\//$3-}" || exit
	echo "${4#*exit; }" >"$3.imported"
	exit 0 ;;
*) echo "$3: $4"; exit 7 ;;
esac
[ ! -s "$3.json" ] || exec cat "$3.json"
echo 61.2 100.0
echo '{"arrays":[{"name":"root","degraded":0}],"volumes":[{"name":"r1","role":"Primary","disk":"UpToDate"}],'
echo '"quorum":{"quorate":true,"votes":3,"expected":3},"healthy":true,"complaints":[]}'
SSH
chmod +x bin/*
PATH=$tmp/bin:$PATH
export guest=healthy

demo() { # EXIT-STATUS OPTION...
	ends "$1" timeout 600 "$ringlet" demo demo.conf --base base.iso --dir run --accel tcg "${@:2}" </dev/null
	# Whatever happened: no process is left, and no file that is large or contains secrets.
	left=$(find run \( -name '*.iso' -o -name '*.raw' -o -type s -o -name ssh_config \) -print)
	[ -z "$left" ] || [ "${2-}" = --keep ] || fail "left behind: $left"
	none_runs || fail "still running: $(running)"
}
running() { find /proc/[0-9]*/cwd -maxdepth 0 -lname "$tmp/run" 2>/dev/null || true; }
none_runs() { [ -z "$(running)" ]; }
in_background() { # WORD...: this demo is $first, and writes to the file of that name
	: >first
	"$ringlet" demo "$@" --dir run >first 2>&1 </dev/null &
	first=$!
	trap 'kill $first 2>/dev/null && wait $first || :' EXIT
}
start() { in_background demo.conf --base base.iso --accel tcg "$@"; } # OPTION...
has_printed() { grep -q "$1" first || { kill -0 "$first" || fail "it has ended: $(cat first)"; false; }; }
prints() { await "it prints '$1'" has_printed "$1"; }
keeps_running() { prints 'keeps running'; }
tell() { ends "$1" "$ringlet" demo --tell "$2" --dir run; } # EXIT-STATUS COMMAND
on_board() { tell 0 status && grep -qE -- "$1" said; }
board_shows() { await "the board shows '$1'" on_board "$1"; } # PATTERN
seen() { # NODE TEXT: its status from now on
	printf '%s\n' "{\"node\":\"$1\",\"healthy\":false,$2}" >"run/$1.new"
	mv "run/$1.new" "run/$1.json"
}
needs_qemu() { [ -n "$real_qemu" ] || skip "qemu-system-x86_64 is not installed"; }

test_healthy() {
	demo 0 --exit
	matches '^ *[0-9.]* s  node1       start      done'
	matches 'node2 .*61 s  yes, 3 of 3  1 complete    r1 Primary UpToDate'
	matches '^Finished [0-9.]* s after power-on \(emulation\)'
	matches '^\[ha\]: note: emulated machines sometimes stop for seconds, so this demo uses token = 10000, watchdog = 30 and resync-rate = 20M instead of 3000, 10 and 700M$'
	"$ringlet" plan run/demo.conf --json | tr -d ' \n' | grep -q '"token_ms":10000,.*"watchdog_seconds":30' ||
		fail "no patience in the plan"
	matches "^No guests run, because build/guest.raw is missing"
	grep -q '"finished": true' run/result.json || fail "result.json"
}

test_node_refuses() {
	guest=refuses demo 3
	matches 'node2 failed after [0-9.]* s, in stage plan: vda holds ext4'
	matches '^go$'
	says "last lines of its console ($tmp/run/node2.console)"
	grep -q '"state": "refused"' run/result.json || fail "result.json"
}

test_machine_dies() {
	guest=dies demo 3
	matches 'node2 failed .* QEMU: exit status 1: qemu: no memory'
}

test_silent_node() {
	guest=silent demo 3 --timeout 10
	matches 'node1 failed after [0-9.]* s, in stage start: not finished after 10 s'
}

# A node that reports health must confirm it when asked.
test_locked_node() {
	guest=locked demo 3 --timeout 10
	says 'node1: error: reported that it is healthy, but not when asked over ssh: Permission denied'
	grep -q '"finished": false' run/result.json || fail "result.json"
}

# Without enough memory it does not begin.
test_too_little_memory() {
	demo 1 --memory 900000
	says 'memory: error: 3 machines of 900000 MiB need'
	if [ ! -e /dev/kvm ]; then
		"$ringlet" demo demo.conf --base base.iso --dir run --memory 900000 >said 2>&1 && fail "machines larger than this one"
		matches '^/dev/kvm: note: does not exist, so the machines are emulated'
	fi
}

# An image that is missing, wrong, or cannot be copied.
test_bad_images() {
	mkdir run
	demo 1 --guest missing.raw
	matches '^missing.raw: error: No such file or directory$'
	demo 3 --exit --guest bin/ssh
	matches '^guest1: error: is too small for the image of a guest: [0-9]* bytes$'
	truncate -s 1M guest.raw
	guest=full demo 3 --exit --guest guest.raw
	matches '^guest2: error: it could not be imported: exit status 1: cat: write error: No space left on device$'
	guest=short demo 3 --exit --guest guest.raw
	[ -s node2-guest2.raw ] || fail "nothing has arrived"
	[ ! -e node2.imported ] || fail "an image that was cut off is imported"
	demo 0 --exit --no-guests --guest guest.raw
	demo 1 --guest guest.raw --debian missing.qcow2
	matches "^missing.qcow2: error: No such file or directory; 'make debian' makes the image$"
	demo 1 --emulator ./guest.raw
	matches '^./guest.raw: error: is no program; --emulator needs a QEMU 10 or later$'
}

# Virtual machines have no management controllers, so their passwords are not needed.
test_controllers() {
	sed -i 's/^\[node node2\]/&\nipmi = 192.168.2.242\nipmi-user = ADMIN/' demo.conf
	demo 0 --exit --no-guests
}

# With --keep, disks and media stay: the disks are sparse and have the right size, and the media are for these nodes.
test_keep() {
	demo 0 --keep --exit --disk-size 5G
	[ "$(stat -c %s run/node3-disk4.raw)" = $((5 << 30)) ] || fail "size of a disk"
	[ "$(du -k run/node3-disk4.raw | cut -f 1)" -lt 100 ] || fail "a disk is not sparse"
	"$ringlet" inspect run/node2.iso | grep -q node2 || fail "not node2's medium"
	[ "$(stat -c %a run/demo.secrets)" = 600 ] || fail "mode of the secrets"
	[ ! -e demo.secrets ] || fail "secrets beside the profile"
	ssh-keygen -l -F node1 -f run/known_hosts >/dev/null || fail "node1's host key is not known"
}

# It continues if one machine ends, and stops when all have ended.
test_machines_end() {
	start
	keeps_running
	kill "$(cat run/node2.pid)"
	prints 'node2 is off'
	grep -q '^ *[0-9.]* s  node2 is off: QEMU: killed by signal 15' first || fail "$(cat first)"
	kill -0 $first || fail "it ended with node2: $(cat first)"
	kill "$(cat run/node1.pid)" "$(cat run/node3.pid)"
	status=0
	wait $first || status=$?
	[ $status = 3 ] || fail "no machine is left: exit status $status"
	grep -q 'demo: error: all machines have ended' first || fail "$(cat first)"
}

# It runs until another process ends it. A second demo in the same folder is refused, with the number of the first process.
test_second_demo_and_stop() {
	start
	keeps_running
	status=0
	"$ringlet" demo demo.conf --base base.iso --dir run --accel tcg >said 2>&1 || status=$?
	[ $status = 1 ] || fail "a second one: exit status $status"
	says "another demo runs in this folder (process $first)"
	"$ringlet" demo --stop --dir run >said || fail "--stop"
	wait $first || fail "ended from elsewhere: exit status $?"
	status=0
	"$ringlet" demo --stop --dir run 2>said || status=$?
	[ $status = 1 ] || fail "nothing to stop: exit status $status"
	says 'no demo runs in this folder'
	[ ! -e run/node1.iso ] || fail "media left behind"
}

# If it is killed, its machines end too.
test_killed() {
	start
	keeps_running
	kill -KILL $first
	wait $first 2>/dev/null || true
	await 'its machines end' none_runs
}

# --- commands while it runs ---------------------------------------------------------------------------

test_no_demo_to_tell() {
	mkdir run
	tell 1 status
	says 'run: no demo runs in this folder'
}

# Commands from a pipe wait until the installation is finished.
test_pipe() {
	needs_qemu
	printf 'kill node2\nkil node2\nkill node2\nquit\n' | guest=told timeout 600 "$ringlet" demo demo.conf --base base.iso \
		--dir run --accel tcg >said 2>&1 || fail "ended by quit: exit status $?"
	says "'kil' is not a command: did you mean 'kill'? 'help' lists all commands"
	matches '^ *[0-9.]* s  node2 is off$'
	says 'node2: error: it is already off'
}

# On a terminal the board shows the line that is being typed: with a corrected letter, an arrow key, and a deleted line.
test_terminal() {
	needs_qemu
	drawn() { await "the terminal shows '$1'" grep -qs "$1" screen; }
	{
		drawn 'help or quit'
		printf 'kill nodee'
		drawn '> kill nodee'
		printf '\177\033[A3\n'
		drawn 'node3 is off'
		printf 'kill node1\025quit\n'
	} | guest=told timeout 600 script -qec "stty rows 24 cols 90; $ringlet demo demo.conf --base base.iso --dir run --accel tcg" /dev/null >screen ||
		fail "on a terminal: exit status $?"
	tr '\r' '\n' <screen | sed 's/\x1b\[[0-9;]*[A-Za-z]//g' >said
	matches '^> kill nodee$'
	matches '^kill node3, [0-9]* s ago$'
	matches '^node3 .* off, [0-9]* s$'
	! grep -q '^node1 .* off' said || fail "a line was obeyed that was thrown away"
}

# Each node gets a guest with its own name and address.
test_commands() {
	needs_qemu
	truncate -s 1M guest.raw
	guest=told start --guest guest.raw
	keeps_running
	grep -q '^ *[0-9.]* s  node2       guest      done      guest2 answers at 192.168.2.145$' first || fail "$(cat first)"
	grep -q '^guest  *[0-9.]*  *[0-9.]*  *[0-9.]*$' first || fail "$(cat first)"
	grep -q '^Each node runs a guest; the last one answered .*: guest1 192.168.2.144, guest2 192.168.2.145, guest3 192.168.2.146$' first ||
		fail "$(cat first)"
	grep -q '^ringctl guest import guest3 /var/tmp/guest3.raw --volume r3 .* --emulate$' run/node3.imported || fail "$(cat run/node3.imported)"
	[ "$(dd if=run/node2-guest2.raw bs=512 skip=1 count=1 status=none | tr -d '\0' | tr '\n' ' ')" = \
		"ringlet guest name=guest2 address=192.168.2.145 prefix=24 key=$(cat run/id_ed25519.pub) " ] || fail "guest2 is not told who it is"
	tell 0 ''
	matches '^node3 .* healthy  *r3  *guest3$'
	tell 0 help
	matches '^rebuild NODE'
	tell 1 'kill node7'
	matches '^kill: .node7. is not a node; choose node1, node2 or node3$'
	tell 1 'start node3'
	says 'node3: error: it is already on'

	tell 7 'on node2 cat /etc/hostname'
	matches '^node2: cat /etc/hostname$'
	tell 1 'drain node2'
	matches '^r2 is not UpToDate on node1$'

	tell 0 'cut 2'
	tell 1 'cut node3 node2'
	says 'the cable is already pulled'
	tell 0 'freeze node2'
	board_shows '^node2 .* frozen'
	tell 0 'thaw node2'

	# Its neighbours report what happens to it. Cables that were pulled stay so when it comes back.
	tell 0 'kill node3'
	board_shows '^node3 .* off, '
	board_shows '^\(on no node\) .* r3  *guest3 \(silent for [0-9]* s\)$'
	seen node1 '"nodes":[{"name":"node3","member":false,"online":false}],"can_lose":{"nodes":[],"nodes_text":"no node: r3 is up to date only on node2"}'
	seen node2 '"volumes":[{"name":"r3","role":"Primary","peer":"node3"}]'
	board_shows '^node2 .* r2 r3  *guest2, guest3 \(silent'
	board_shows '^node1 said [0-9]* s ago: the cluster can lose no node: r3 is up to date only on node2$'
	board_shows '^ *[0-9.]* s  node3 left the cluster$'
	matches '^ *[0-9.]* s  guest3 stops answering$'
	grep -q '"command": "kill node3"' run/commands.json || fail "commands.json"
	grep -q '"text": "r3 is now on node2"' run/commands.json || fail "commands.json"
	tell 0 'cut node3 lan'
	tell 0 'pull node3 2'
	tell 1 'pull node3 2'
	tell 0 'start node3'
	board_shows '^ *[0-9.]* s  node3 says that it is healthy$'
	tell 0 'plug node3 lan'
	board_shows '^ *[0-9.]* s  guest3 answers again, after [0-9.]* s$'
	board_shows '^ *[0-9.]* s  all volumes and guests are available again'
	tell 0 'plug 2'
	tell 1 'plug 2'

	tell 0 'reset node1'
	board_shows '^ *[0-9.]* s  node1 is reset$'
	matches '^node1 .* starting: boot loader, [0-9]* s$'

	# A new machine with blank disks starts from the medium.
	echo burnt >run/node3-disk1.raw
	tell 0 'rebuild node3'
	[ "$(stat -c %s run/node3-disk1.raw)" = $((8 << 30)) ] || fail "the disks of a rebuilt node are not blank"
	board_shows '^ *[0-9.]* s  node3 says that it is healthy$'
	tell 0 'kill 1'; tell 0 'kill 2'; tell 0 'kill 3'
	for node in node1 node2 node3; do board_shows "^$node .* off, "; done
	! grep -q 'can lose' said || fail "all are off: $(cat said)"
	kill -0 $first || fail "it ended when the last machine was killed: $(cat first)"
	tell 0 'start node1'
	tell 0 quit
	wait $first || fail "ended by quit: exit status $?"
	left=$(find run -type s)
	[ -z "$left" ] || fail "left behind: $left"
}

# Commands work while the guests are made. A guest whose node dies meanwhile is made where its volume goes.
test_commands_while_guests_are_made() {
	needs_qemu
	truncate -s 1M guest.raw
	mkdir run && touch run/node3.slow
	guest=told start --with-backups --guest guest.raw
	prints 'guest2 answers at'
	tell 1 save
	says 'the guests are still being made'
	tell 0 'kill node3'
	seen node2 '"volumes":[{"name":"r3","role":"Primary","peer":"node3"}]'
	board_shows '^node2 .* r2 r3 '
	[ ! -e run/result.json ] || fail "there is a result before the guests answer"
	tell 0 'start node3' # its QEMU answers for guest3
	keeps_running
	grep -q 'import guest3 .* --volume r3' run/node2.imported || fail "guest3 was not made on node2"

	# The fire waits for a backup.
	grep -qx 'restore = latest' run/demo.conf || fail "the guests would not come back"
	echo precious | tee run/nas.full >run/node2-disk1.raw
	tell 1 burn
	[ "$(stat -c %s run/node2-disk1.raw)" = 9 ] || fail "it has burnt without a backup"
	rm run/nas.full
	tell 0 burn
	[ "$(stat -c %s run/node2-disk1.raw)" = $((8 << 30)) ] || fail "it has not burnt"
	tell 0 quit
	wait $first || fail "ended by quit: exit status $?"
}

# A cluster is saved, and goes on from there as often as one likes; what happens to it then does not last.
test_save_and_resume() {
	needs_qemu
	mkdir run
	"$ringlet" demo --resume --dir run >said 2>&1 && fail "resumed what was not saved"
	matches "^run: error: has no saved cluster; run 'ringlet demo', and give it the command 'save'"
	guest=told start --no-guests
	keeps_running
	tell 0 'kill node2'
	tell 1 save
	matches "^save: error: a node is off or frozen; first 'start' or 'thaw' it$"
	tell 0 'start node2'
	echo precious | dd of=run/node1-disk1.raw conv=notrunc status=none
	tell 0 save
	wait $first || fail "ended by save: exit status $?"
	"$ringlet" demo demo.conf --base base.iso --dir run --accel tcg --memory 900000 >said 2>&1 && fail "machines larger than this one"
	says 'memory: error: 3 machines of 900000 MiB need'
	for _ in 1 2; do
		guest=told in_background --resume
		keeps_running
		grep -q '^The saved cluster goes on, [0-9.]* s after the start of its machines (emulation)' first || fail "$(cat first)"
		qemu-img info -U run/node1-disk1.qcow2 | grep -q 'backing file: node1-disk1.raw' || fail "it writes to the saved disks"
		tell 0 'rebuild node1'
		tell 1 save
		tell 0 quit
		wait $first || fail "a resumed demo: exit status $?"
		[ ! -e run/node1-disk1.qcow2 ] || fail "a layer was left behind"
		[ "$(head -c 8 run/node1-disk1.raw)" = precious ] || fail "the saved disk has changed"
	done
	demo 0 --exit --no-guests
	for left in run/saved.json run/node1.memory; do [ ! -e $left ] || fail "$left outlived the saved disks"; done
}

run_cases "$@"
