#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# What release 0.1.0 wrote is still understood. tests/released/0.1.0 has a profile, the secrets that its `ringlet iso` made, and
# the files of the nodes that it installed: node1.diff makes node1 of nothing, the others make their nodes of node1. Keys are
# not kept there, but made here. `ringlet apply` makes of these nodes what a new medium would install.
set -eu
ringlet=$(realpath "${RINGLET:-build/san/ringlet}")
project=$PWD
old=$project/tests/released/0.1.0
FAKE=$(mktemp -d)
export FAKE
trap 'rm -rf "$FAKE"' EXIT
fail() { echo "FAIL: $*"; exit 1; }
for tool in xorriso cpio cibadmin git ssh-keygen; do
	command -v $tool >/dev/null || { echo "$tool is not installed"; exit 77; }
done
tests/cli/mini-iso "$FAKE/base.iso"
cd "$FAKE"
# shellcheck source=tests/cli/pretended-nodes
. "$project/tests/cli/pretended-nodes"

# The keys: "key" in the secrets stands for the lines of a private one.
hex() { od -An -v -tx1 -N "$1" /dev/urandom | tr -d ' \n'; }
for name in cluster node1 node2 node3; do
	ssh-keygen -q -t ed25519 -N '' -C '' -f $name.key
	echo "s|@$name.pub@|$(cut -d ' ' -f 1,2 $name.key.pub)|"
done >keys
for k in 1 2 3; do echo "s|@r$k@|$(hex 24)|"; done >>keys
head -c 256 /dev/urandom >authkey
od -An -v -tx1 -w32 authkey | tr -d ' ' >authkey.key
sed -f keys "$old/secrets" | while IFS= read -r line; do
	case $line in
	*@*@) name=${line#*@} && sed "s|^|${line%%@*}|" "$(basename "${name%@}" .key).key" ;;
	*) echo "$line" ;;
	esac
done >office.secrets
chmod 600 office.secrets
cp office.secrets before
cp "$old/office.conf" .
"$ringlet" iso office.conf -o new --base base.iso >said 2>&1 || fail "profile and secrets: $(cat said)"
cmp -n "$(stat -c %s before)" office.secrets before || fail "the secrets were changed"

# The nodes, as that release installed them. An administrator has added a line since.
for node in node1 node2 node3; do
	if [ $node = node1 ]; then mkdir old.node1; else cp -a old.node1 old.$node; fi
	(cd old.$node && git apply "$old/$node.diff")
done
for node in node1 node2 node3; do
	find old.$node -type f -exec sed -i -f keys {} +
	cp authkey old.$node/root/etc/corosync/authkey
	cp cluster.key old.$node/root/root/.ssh/id_ed25519
	cp $node.key old.$node/root/etc/ssh/ssh_host_ed25519_key
	pretend $node old.$node/root
	: >state/release.$node
	find $node -exec touch -h -d '2026-12-19 12:00' {} +
done
echo '192.0.2.7 printer' >>node2/etc/hosts
: >state/with
"$ringlet" apply office.conf --ssh-config none >said 2>&1 || fail "apply: $(cat said)"
! grep 'node restarts' said || fail "the nodes restart"
for node in node1 node2 node3; do
	plan_of new/office-$node.iso
	grep -qF "$(sed -n 's/^password-hash = //p' office.secrets)" $node/password || fail "$node has no password for its page"
	rm -r $node/proc $node/var/lib/ringlet $node/password
	diff -r --no-dereference $node plan/root >differs || :
	[ $node = node2 ] || [ ! -s differs ] || fail "$node is not like a new one: $(cat differs)"
done
grep -q printer node2/etc/hosts || fail "what was edited is lost"
