# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2034,SC2154 # the variables are those of cluster.sh and of the tests
# The fake cluster, with what releases wrote. tests/released/README.md says what is kept of each.
export GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1 TZ=UTC
tests/needs xorriso cpio cibadmin xz qemu-img xmllint jq || exit
hasty=yes
. tests/fake/cluster.sh
samples=$project/tests/released

profile_of_0_2() {
	cp "$samples/0.2.0/office.conf" .
	install -m 600 "$samples/0.2.0/secrets" office.secrets
}

# Today's ringctl in the tree "root", with a guest whose disk is a copy of data.raw.
among_old_files() { # CIB GUEST'S-FOLDER
	export CIB_file="$FAKE/guests.xml"
	sed '/<cib /s/validate-with="[^"]*"/validate-with="none"/' "$1" >guests.xml
	fake_node
	rm bin/cibadmin
	on_ssh 'exit 255'
	for tool in virsh crm_attribute; do play $tool :; done
	mkdir -p "$guests"
	cp -r "$2" "$guests/"
	echo 'The data of web.' >data.raw
	truncate -s 1M data.raw
	cp data.raw "$guests/${2##*/}/disk1.raw"
}
node_of_0_2() { # with its guest web
	tar -xJf "$samples/0.2.0/media.tar.xz"
	plan_of office-node1.iso
	mv plan/root root
	among_old_files root/etc/ringlet/cib.xml "$samples/0.2.0/web"
}
on_root() { succeeds "$ringctl" "$@" --root "$FAKE/root" </dev/null; } # WORD...
only_guest_is() { # NAME MIB
	on_root guest list --here --json
	json_is '.guests[] | [.name, .volume, .autostart, .protected, .memory, .cpus]' "[\"$1\",\"r1\",true,true,$(($2 << 20)),2]"
}
