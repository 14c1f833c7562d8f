#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The real apt with the nodes' hook: an upgrade by hand that would stop guests is refused before dpkg runs.
# shellcheck disable=SC2016 # the played dpkg expands it
set -eu
tests/needs apt-get dpkg-deb || exit
tree=$PWD/node/tree
. tests/fake/cluster.sh
mkdir -p root/run/libvirt/qemu root/proc/self apt/none apt/lists/partial apt/archives/partial
: >apt/status
play dpkg 'case $* in *--unpack*) : >"$FAKE/unpacked" ;; esac'
sed "s|/usr/lib|$tree&|g" "$tree/etc/apt/apt.conf.d/60ringlet-guests" >apt.conf
cat >>apt.conf <<END
Dir::Etc "$tmp/apt/none"; Dir::State "$tmp/apt"; Dir::State::status "$tmp/apt/status"; Dir::Cache "$tmp/apt";
Dir::Log "$tmp/apt"; Dir::Bin::dpkg "$tmp/bin/dpkg"; Debug::NoLocking "true"; APT::Sandbox::User "$(id -un)";
END
installs() { # PACKAGE
	printf 'Package: %s\nVersion: 1\nArchitecture: all\nMaintainer: a\nDescription: a\n' "$1" | put "$1/DEBIAN/control"
	chmod 755 "$1/DEBIAN" && dpkg-deb --build "$1" "$1_1_all.deb" >said
	rm -f unpacked
	RINGLET_ROOT=$tmp/root APT_CONFIG=$tmp/apt.conf apt-get install -y "./$1_1_all.deb" >said 2>&1 || :
	[ -e unpacked ]
}

installs pacemaker || fail "refused without guests: $(cat said)"
: >root/run/libvirt/qemu/web.xml
for package in pacemaker corosync sbd; do
	! installs $package || fail "$package is installed under guests"
	says "upgrade of $package would stop the guests"
done
installs less || fail "a harmless package is refused: $(cat said)"
echo 0::/system.slice/ringlet-update.service >root/proc/self/cgroup
installs pacemaker || fail "ringlet's own update is refused: $(cat said)"
