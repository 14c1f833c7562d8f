#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# What any release stored is understood, and `ringlet apply` makes of nodes of 0.6.0 what a new medium would install.
set -eu
tests/needs ssh-keygen || exit
. tests/fake/released.sh
fake_systems networkctl
oldest=0.6.0+20270109.063350.f9dba1419f
echo 'Inst sudo (1.9 Debian)' >state/with

apply() { "$ringlet" apply office.conf --ssh-config none "$@"; } # OPTION...
new_media() { succeeds "$ringlet" iso office.conf -o new --base base.iso; }
has_0_6() { # NODE FOLDER
	pretend "$@"
	printf 'installed %s' $oldest >"state/release.$1"
}
upgrade() { # RESTARTS: the three nodes get this release
	succeeds apply
	rm state/lists.node1 || fail "new packages are fetched by an old list"
	says "$release instead of $oldest"
	equals "$(grep -c ': restarts$' said)" "$1" restarts
	for node in node1 node2 node3; do cmp state/release.new state/release.$node || fail "$node keeps its release"; done
	succeeds apply
	says 'are as the profile says'
}
like_new() { # NODE...
	new_media
	for node; do
		plan_of "new/office-$node.iso"
		rm -rf "$node/proc" "$node/run" "$node/var/cache" "$node/var/lib/ringlet" "$node/password"
		sed -i "s/^version = 0.[146].0$/version = ${release%%+*}/" "$node/etc/ringlet/node.ini" # the release that installed it
		succeeds diff -r --no-dereference -x .ringlet "$node" plan/root
	done
}
secrets_only_grow() { # with media for the three nodes, and then for a fourth
	cp office.secrets before
	new_media
	printf '[node node4]\naddress = %s\n' "$(sed -n 's/^address *= \(.*\.\).*/\199/p' office.conf | tail -n 1)" >>office.conf
	new_media
	cmp -n "$(stat -c %s before)" before office.secrets || fail "the secrets were changed"
}

test_installed_by_0_6() {
	profile_of_0_2
	tar -xJf "$samples/0.6.0/media.tar.xz"
	for node in node1 node2 node3; do
		plan_of office-$node.iso
		has_0_6 $node plan/root
	done
	echo less >state/recommended
	upgrade 0
	file_matches log 'install ringlet-node.deb nano$' # only the newly recommended package comes along
	like_new node1 node2 node3
}

test_began_as_0_1() {
	tar -xJf "$samples/0.6.0/began-as-0.1.0.tar.xz"
	for node in node1 node2 node3; do has_0_6 $node old/$node; done
	cp old/cib.xml cib.xml
	upgrade 0
	like_new node1 node3
	file_has node2/etc/hosts printer # which an administrator had added
	file_has cib.xml '"vm-db"'

	# dpkg reads these files in the order of their names, and the last pattern that fits counts.
	cp "$project/node/tree/etc/dpkg/dpkg.cfg.d/"* carried/etc/dpkg/dpkg.cfg.d/
	equals "$(cat carried/etc/dpkg/dpkg.cfg.d/* | grep /usr/share/man/ | tail -n 1)" 'path-include=/usr/share/man/man*' "manual pages"

	mv node1 root
	among_old_files cib.xml old/db
	only_guest_is db 256
	on_root guest set db --memory 512M
	only_guest_is db 512
}

# With encrypted disks, an administrator and a history of the profile. The files are still those of 0.4.0.
test_encrypted_by_0_4() {
	tar -xJf "$samples/0.4.0/cluster.tar.xz"
	for node in node1 node2 node3; do has_0_6 $node old/$node; done
	# The UUID tells the initramfs where the TPM has the key.
	kept() {
		grep -o 'ringlet.luks=[^ ]*' node?/etc/ringlet/grub.cfg
		cat node?/etc/ringlet/disk.key node?/etc/ringlet/login/admins node?/root/.ringlet/history.json office.secrets
	}
	kept >kept.before
	refused Europe/Paris apply # a stale copy: only the change since office.base is named
	lacks keyboard
	succeeds "$ringlet" pull office.conf --ssh-config none
	echo hook >state/initramfs
	upgrade 3
	like_new node1 node2 node3
	kept | diff kept.before - || fail "the disks' key, the login, the history or the secrets have changed"
}

test_secrets_of_0_1() {
	hex() { od -An -v -tx1 -w32 -N "$1" /dev/urandom | tr -d ' '; }
	for name in cluster node1 node2 node3; do
		ssh-keygen -q -t ed25519 -N '' -C '' -f $name.key
		echo "s|@$name.pub@|$(cut -d ' ' -f 1,2 $name.key.pub)|"
	done >keys
	for k in 1 2 3; do echo "s|@r$k@|$(hex 24)|"; done >>keys
	hex 256 >authkey.key
	# What is left stands for the lines of a key.
	sed -f keys "$samples/0.1.0/secrets" | while IFS= read -r line; do
		case $line in
		*@*@) name=${line#*@} && sed "s|^|${line%%@*}|" "$(basename "${name%@}" .key).key" ;;
		*) echo "$line" ;;
		esac
	done >office.secrets
	chmod 600 office.secrets
	cp "$samples/0.1.0/office.conf" .
	secrets_only_grow
}

test_secrets_of_0_2() {
	profile_of_0_2
	secrets_only_grow
}

test_media() {
	for made_by in 0.2.0 0.3.0 0.6.0; do
		mkdir $made_by
		tar -C $made_by -xJf "$samples/$made_by/media.tar.xz"
	done
	profile_of_0_2
	for medium in 0.2.0/office.iso ./*/office-node2.iso; do
		succeeds "$ringlet" inspect "$medium"
		matches '^medium: .*, intact$'
		says "office ($(sed -n 's/^id = //p' office.secrets))"
	done
	succeeds "$ringlet" iso office.conf node1 -o again --base 0.6.0/office-node2.iso
	for medium in ./*/office-node1.iso; do
		grep -qa NotAKey "$medium" || fail "$medium has no secrets to wipe"
		succeeds "$ringlet" reset "$medium"
		! grep -qa NotAKey "$medium" || fail "$medium keeps its secrets"
	done
}

test_guest_of_0_2() {
	node_of_0_2
	only_guest_is web 256
	on_root guest set web --memory 512M
	only_guest_is web 512
	on_root guest remove web --yes
}

run_cases "$@"
