#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Scripts for release 0.6.0 keep working: ringlet takes its options, and the commands below end and answer as then.
# With RECORD=FILE it only writes down what the programs in $BIN answer.
set -euo pipefail
. tests/fake/released.sh

ask() { # PROGRAM WORD...
	local status=0
	"${!1}" "${@:2}" >said 2>>errors </dev/null || status=$?
	jq -cs --arg line "${*//"$FAKE/"/}" --argjson status $status '{$line, $status, json: .}' said >>answers || fail "$*: $(cat said)"
}

# --help is read last, and ends the command.
while read -ra words; do succeeds "$ringlet" "${words[@]}" --help; done <"$samples/0.6.0/ringlet.lines"

tar -xJf "$samples/0.3.0/trees.tar.xz"
tar -xJf "$samples/0.6.0/load.tar.xz"
captured_proofs well # which a node sends as soon as it has this release
captured_proofs unwell
touch ./*well/run/ringlet/hosts/* # they count for some minutes
for tree in well unwell; do
	for command in status cables disk kernel load; do ask ringctl $command --json --root $tree; done
done
ask ringctl load history --root well
ask ringctl load history web --root well

# What 0.5.0 has stored.
tar -xJf "$samples/0.5.0/past.tar.xz"
ask ringctl events --since 2027-01-01 --until 2027-02-01 --json --root past
ask ringctl events --person anna --until 2027-02-01 --json --root past
ask ringctl load history web --month --root past
ask ringctl storage list r1 --here --json --root past

# The guest and its snapshot were made by 0.3.0.
fake_node
real_cibadmin none
mv guests.xml cib.xml
play restic "cat '$FAKE/snapshots.json'"
while read -ra words; do ask ringctl "${words[@]}" --json --root root; done <<END
guest list --here
guest show web
guest show nobody
guest import shop data.raw --format raw --memory 1G --plan
guest snapshots web
guest rollback web old --yes
guest clone web twin --snapshot old
guest snapshot web old --delete
backup list
backup status
END
for guest in web twin; do cmp data.raw $guests/$guest/disk1.raw || fail "$guest has not the disk of the snapshot"; done
sed -i "s|/srv/|$FAKE/root&|" $guests/web/domain.xml # a snapshot looks for disks without --root
ask ringctl guest snapshot web new --json --root "$FAKE/root"

fake_pacemaker
cluster
while read -ra words; do ask ringctl "${words[@]}" --json --root node1; done <<END
drain --plan
drain --shut-down
undrain
home r1 --shut-down
END

rm -r node? state on-ssh
fake_systems
tar -xJf "$samples/0.3.0/media.tar.xz"
profile_of_0_2
sed 's/^count.*/count = many/' office.conf >wrong.conf
ask ringlet check office.conf --json
ask ringlet check wrong.conf --json
ask ringlet plan office.conf --json
ask ringlet plan office.conf node1 --facts server.facts --json
ask ringlet inspect office-node1.iso --json
tar -xJf "$samples/0.6.0/media.tar.xz"
ask ringlet iso office.conf -o new --base office-node1.iso --json
for node in node1 node2 node3; do
	plan_of new/office-$node.iso
	pretend $node plan/root
done
sed -i 's/^keyboard.*/keyboard = fr/' office.conf
ask ringlet apply office.conf --plan --json --ssh-config none

# A cluster of 0.4.0, whose profile was last changed on a node. So the admin PC's copy is stale.
rm -r node?
tar -xJf "$samples/0.4.0/cluster.tar.xz"
for node in node1 node2 node3; do pretend $node old/$node; done
fake_here
ask ringlet here job --root node2
NODE=node2 ask ringlet here check --json --root node2
NODE=node2 ask ringlet here apply --plan --json --root node2
ask_status() { # WORD...: of these only the exit status counts
	local status=0
	NODE=node2 ringlet "$@" >>errors 2>&1 </dev/null || status=$?
	jq -cn --arg line "ringlet $*" --argjson status $status '{$line, $status}' >>answers
}
ask_status here check
ask_status here continue
ask_status here update --release
ask_status apply office.conf --plan --ssh-config none
ask_status pull office.conf --ssh-config none

[ -z "${RECORD-}" ] || { cp answers "$RECORD" && cat errors; exit; }
# Keys may be added. Sentences, versions, and what depends on this machine need only keep their type. So do the files and steps
# of an installation, of which the first stands for all. The id of a new medium is a digest that includes the version.
# The card of a bare disk is unplugged, as the change log says. The note about root is new, and shifts the others.
# So do the steps that check whether old nodes have the tunnel.
jq -nr --slurpfile old "$samples/0.6.0/answers.json" --slurpfile new answers '
	def varies($line; $path): (type | IN("object", "array")) or (type == "string" and contains(" ")) or
		($path[-1] | IN("seconds", "version", "release", "free", "spare_memory", "live")) or
		("\($line) \($path)" | test("load .*volumes.*\"size|ringlet (plan|here apply) .*\"(files|steps|medium)"));
	($new | del(.. | .findings? | arrays | .[] | select(.code == "root-login")) |
		del(.[] | select(.line | test("here apply --plan")).json[0].steps[] | select(.step == "check"))) as $new |
	$old[] | .line as $line | first(($new[] | select(.line == $line)), {}) as $now |
	if $line | test("--facts") then .json[0] |= (.files |= .[:1] | .steps |= .[:1]) else . end |
	if $line | test("guest import") then .json[0].cards[0].bridge = null else . end |
	paths as $path | getpath($path) as $was |
	($now | try (getpath($path[:-1]) | if has($path[-1]) then [.[$path[-1]]] else [] end) catch []) as $is |
	select([$was] != $is and ([$was | type] != ($is | map(type)) or ($was | varies($line; $path) | not))) |
	"\($line): \($path) was \([$was]), and is \($is)"' >differs
[ ! -s differs ] || fail "$(cat errors differs)"
