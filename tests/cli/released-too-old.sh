#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Nodes, media and packages from before 0.6.0 are refused, with the way on, and nothing changes.
set -eu
tests/needs dpkg dpkg-deb || exit
. tests/fake/released.sh
fake_systems
fake_here
three_nodes admin
: >state/with
way="Install 0.6.0 (commit f9dba141) first; in a newer cluster, reinstall this node's system from a new medium"
too_old='0.1.0+20261226.052322.c62b38179e 0.5.0 0.5.0+20270104.202314.ffab7301a2 0.6.0+20270105.024315.09d36a5411'
new_enough='0.6.0 0.6.0+20270109.063350.f9dba1419f 0.6.1 0.10.0+20280101.000000.0123456789 1.0.0'

on_pc() { "$ringlet" "$@" c.conf --ssh-config none; } # COMMAND OPTION...
on_node2() { NODE=node2 ringlet here "$@"; }          # WORD...
node1_has() { printf 'installed %s' "$1" >state/release.node1; } # VERSION
remember() { mkdir before && cp -a --parents node?/etc node?/root c.* before && : >log; }
nothing_changed() {
	for path in node?/etc node?/root c.*; do succeeds diff -r --no-dereference "before/$path" "$path"; done
	equals "$(cat log)" '' "what the nodes did"
}

test_versions() {
	for version in $too_old; do
		node1_has "$version"
		refused "$way" on_pc apply --plan
	done
	for version in $new_enough; do
		node1_has "$version"
		succeeds on_pc apply --plan --downgrade
	done
	node1_has 0.1.0+20261226.052322.c62b38179e
	refused 'node1: error: its release 0.2.0 is too old' on_pc apply
	: >state/release.node1
	refused 'node1: error: its release 0.1.0 is too old' on_pc apply
}

test_commands() {
	succeeds on_pc apply
	printf 'installed 0.5.0' >state/release.node3
	sed -i '/^gateway/a dns = 192.0.2.9' c.conf
	remember
	for words in 'on_pc apply' 'on_pc apply --force' 'on_pc apply --keep-release' 'on_pc apply --downgrade' \
		'on_pc apply --new-secrets' 'on_pc update' 'on_pc rehearse' 'on_node2 apply' 'on_node2 update'; do
		# shellcheck disable=SC2086 # several words
		ends 1 $words
		says "node3: error: its release 0.5.0 is too old. $way"
	done
	nothing_changed
}

test_old_stick() {
	cp -a node1 from-stick
	sed -i '/^gateway/a dns = 192.0.2.9' c.conf
	succeeds on_pc apply
	rm -r node1 && cp -a from-stick node1
	node1_has 0.5.0
	remember
	refused "its release 0.5.0 is too old. $way" on_node2 catch-up
	nothing_changed
	"$ringctl" status --json --root node2 >shown || :
	json_is '.findings[] | select(.code == "catch-up-stopped") | [.subject, .remedy, (.text | contains("reinstall"))]' \
		'["node1",null,true]' shown

	# The cluster makes the medium that ends this.
	install -D base.iso node2/var/cache/ringlet/base.iso
	succeeds on_node2 iso node1 --unverified
	cp state/release.new state/release.node1
	succeeds on_node2 catch-up
	[ ! -e node2/run/ringlet/faults/catch-up ] || fail "the finding stays"
}

# Without a change to catch up on, the node's proof tells its release.
test_old_proof() {
	captured_proofs node2
	sed -i '2,3s/0\.6\.0/0.5.0/' node2/run/ringlet/proofs
	"$ringctl" status --json --root node2 >shown || :
	json_is '.findings[] | select(.code == "release-older") | [.node, .urgency, .remedy, (.text | contains("reinstall"))]' \
		'["node2","warning",null,true]' shown

	echo node2 | put node2/proc/sys/kernel/hostname
	for verb in go try; do
		refused "its release 0.5.0 is too old. $way" "$ringctl" visit $verb r1 node1 web --root node2
	done
}

test_old_base() {
	tar -xJf "$samples/0.3.0/media.tar.xz"
	refused "the ISO's release 0.3.0 is too old" "$ringlet" iso c.conf -o none --base office-node1.iso
	[ ! -e none ] || fail "it has made media"
	succeeds on_pc apply
	install -D office-node1.iso node2/var/cache/ringlet/base.iso
	refused "the ISO's release 0.3.0 is too old" on_node2 apply --release --unverified

	# The small ISO that 0.6.0 has beside its base is known by its version.
	(cd "$project" && sed 's/.(cat VERSION)/0.6.0-upgrade/' tests/cli/mini-iso | sh -s "$tmp/small.iso")
	refused 'take ringlet-base.iso' "$ringlet" iso c.conf -o none --base small.iso
}

test_preinst() {
	mkdir -p root/usr/sbin root/etc/ringlet
	touch root/etc/ringlet/node.ini
	sed "s,\([ =\"]\)\(/usr/\|/etc/\),\1$tmp/root\2,g" "$project/deb/ringlet-node/preinst" >preinst
	play dpkg-divert ": >>'$tmp/diverted'"
	for version in $too_old; do refused "its ringlet-node $version is too old. $way" sh preinst upgrade "$version"; done
	touch root/usr/sbin/ringctl
	refused "its ringlet-node 0.1.0 is too old" sh preinst install
	[ ! -e diverted ] || fail "it has begun all the same"
	for version in $new_enough; do succeeds sh preinst upgrade "$version"; done
	rm root/usr/sbin/ringctl
	succeeds sh preinst install
}

# dpkg calls it after a refusal. Release 0.1.0 has such a link of its own.
test_postrm() {
	mkdir -p root/etc
	ln -s /run/ringlet/motd root/etc/motd
	echo greeting | put root/usr/share/base-files/motd
	sed "s,\([ =\"]\)\(/usr/\|/etc/\|/var/\),\1$tmp/root\2,g" "$project/deb/ringlet-node/postrm" >postrm
	play dpkg-divert :
	succeeds sh postrm abort-install
	equals "$(readlink root/etc/motd)" /run/ringlet/motd "the node's greeting"
	succeeds sh postrm remove
	file_has root/etc/motd greeting
}

apt_offers() { # VERSION
	printf 'Package: ringlet-node\nVersion: %s\nArchitecture: all\nMaintainer: a\nDescription: a\n' "$1" | put deb/DEBIAN/control
	chmod 755 deb/DEBIAN && dpkg-deb --build deb ringlet-node.deb
	printf '%s\n' "$tmp/less.deb" "$tmp/ringlet-node.deb" | "$project/node/tree/usr/lib/ringlet/keep-release"
}

# As by the `ringlet apply --downgrade` of an older release.
test_downgrade() {
	rm bin/dpkg-deb
	for version in $too_old; do refused "ringlet-node $version is too old" apt_offers "$version"; done
	for version in $new_enough; do succeeds apt_offers "$version"; done
	echo "$tmp/less.deb" | succeeds "$project/node/tree/usr/lib/ringlet/keep-release"
}

run_cases "$@"
