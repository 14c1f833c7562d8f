#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The packages of make deb: lintian finds nothing in them, and a second build gives the same bytes. On a fresh Debian, without
# a source tree, `ringlet` finds what it needs: it makes media from any folder, and a demo lacks nothing but QEMU. A node that
# is older than ringlet-node takes it, and keeps what was changed on it.
set -eu
. tests/lib.sh
tests/needs lintian mmdebstrap dpkg-shlibdeps || exit
[ -e iso/out/ringlet-base.iso ] || { echo "no base ISO was built: make iso"; exit 77; }
make_tmp

env -u MAKEFLAGS -u MFLAGS make -s deb >"$tmp/said" 2>&1 || fail "make deb: $(cat "$tmp/said")"
lintian --allow-root --fail-on error,warning build/deb/*.deb >"$tmp/said" 2>&1 || fail "$(cat "$tmp/said")"
package=$(echo build/deb/ringlet_*.deb)
epoch=$(sed -n 's/^export SOURCE_DATE_EPOCH := //p' mk/iso.mk)
(umask 077 && TZ=Pacific/Auckland SOURCE_DATE_EPOCH=$epoch deb/build build/ringlet-portable "$tmp/${package##*/}")
cmp "$package" "$tmp/${package##*/}" || fail "a second build of ringlet differs"
iso/foreign --libs build/root "$PWD/build/ringlet-portable" >"$tmp/said"
! grep '=>' "$tmp/said" | grep -v '=> build/root/' || fail "Debian 13 lacks these libraries"

cat >"$tmp/try" <<'END'
set -eu
. /root/lib.sh
mkdir /tmp/desk
cd /tmp/desk
succeeds ringlet check /usr/share/doc/ringlet/examples/demo.conf && says '3 nodes'
ssh-keygen -q -t ed25519 -N '' -f key
succeeds ringlet init --name office --address 192.0.2.11/24 --gateway 192.0.2.1 --ssh-key key.pub --yes && says office.conf
succeeds ringlet check office.conf && says '3 nodes'
succeeds ringlet iso office.conf node1 -o media && says office
succeeds ringlet inspect media/*.iso && says node1
version=$(ringlet --version)
[ -e "/usr/share/ringlet/ringlet-node_${version#* }_amd64.deb" ] || fail "no release for nodes: $(ls /usr/share/ringlet)"
succeeds ringlet demo --help && says 'usage: ringlet demo'
ends 2 ringlet demo --accel fast && says '--accel must be kvm or tcg'
ends 1 ringlet demo missing.conf && says 'missing.conf'
# Nothing starts, because there is no QEMU. That is all it lacks, but for memory on a busy machine.
ends 1 ringlet demo && says 'apt install qemu-system-x86'
! grep error said | grep -v -e 'apt install' -e ^memory || fail "a demo lacks more than QEMU"
bash -c '. /usr/share/bash-completion/completions/ringlet
	COMP_WORDS=(ringlet iso --all) COMP_CWORD=2 && _ringlet ringlet --all && [ "${COMPREPLY[*]}" = --all-in-one ]
	COMP_WORDS=(ringlet ins) COMP_CWORD=1 && _ringlet ringlet ins && [ "${COMPREPLY[*]}" = inspect ]' || fail "completion"

# A node as it was installed before there was ringlet-node: Pacemaker's crm_master is diverted for everybody.
dpkg --force-depends --purge ringlet >said 2>&1 # a node has its own
mkdir /etc/ringlet
touch /etc/ringlet/node.ini
echo Pacemaker >/usr/sbin/crm_master
dpkg-divert --quiet --rename /usr/sbin/crm_master
echo "older" >/usr/sbin/crm_master
agent=/usr/lib/ocf/resource.d/linbit/drbd
mkdir -p /etc/modprobe.d /etc/sysctl.d ${agent%/*}
echo LINBIT >$agent
echo "older" >/etc/modprobe.d/ringlet.conf
touch -d @1763769600 /etc/modprobe.d/ringlet.conf
echo "edited" >/etc/sysctl.d/60-ringlet.conf
dpkg --force-depends --force-confdef --install /root/ringlet-node_*.deb >said 2>&1 || fail "an older node: $(cat said)"
dpkg -V ringlet-node >said
[ "$(sed 's/.* //' said)" = /etc/sysctl.d/60-ringlet.conf ] || fail "other files than the package's: $(cat said)"
[ "$(cat /etc/sysctl.d/60-ringlet.conf)" = edited ] || fail "what was edited is lost"
[ "$(cat /usr/sbin/crm_master.distrib)" = Pacemaker ] || fail "crm_master is not diverted"
[ "$(cat $agent.distrib)" = LINBIT ] || fail "DRBD's agent is not diverted"
[ -L /etc/systemd/system/cockpit-issue.service ] || fail "a setting is missing that such a node has not yet"
[ ! -e /etc/systemd/system/tmp.mount ] || fail "settings that a node had already are made again"
for link in /etc/motd.d/cockpit /etc/issue.d/cockpit.issue; do
	[ ! -L $link ] || fail "$link is in the way of cockpit-ws, which may be configured later"
done
dpkg --force-depends --purge ringlet-node >said 2>&1 || fail "its removal: $(cat said)"
[ "$(cat /usr/sbin/crm_master)" = Pacemaker ] || fail "Pacemaker's crm_master did not come back"
[ "$(cat $agent)" = LINBIT ] || fail "DRBD's agent did not come back"
END
# shellcheck disable=SC1091
release=$(. /etc/os-release && echo "$VERSION_CODENAME")
# shellcheck disable=SC2016 # the hook's shell expands it
mmdebstrap --quiet --variant=apt --format=null --customize-hook="copy-in $(echo build/deb/*.deb) tests/lib.sh '$tmp/try' /root" \
	--customize-hook='chroot "$1" sh -c "apt-get install -qq --no-install-recommends /root/ringlet_*.deb /root/ringlet-media_*.deb >/dev/null && sh /root/try"' \
	"$release" /dev/null >"$tmp/said" 2>&1 || fail "$(tail -n 40 "$tmp/said")"
