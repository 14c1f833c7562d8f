#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The door to drbdadm attaches no replica on a primary. drbdadm is the real one; the programs that reach the kernel are played.
# shellcheck disable=SC2016 # the played parts expand their own words
set -eu
real=/lib/drbd/drbdadm-84
[ -x $real ] || { echo "drbd-utils is not installed"; exit 77; }
. tests/fake/cluster.sh
export RINGLET_RUN=$tmp RINGLET_PROC=$tmp __DRBD_NODE__=node1
cat >drbd.conf <<'END'
global { usage-count no; disable-ip-verification; }
resource r1 {
	net { protocol C; cram-hmac-alg sha256; shared-secret "new"; }
	on node1 { device minor 0; disk /dev/md/own; meta-disk internal; address ipv4 192.0.2.1:7789; }
	on node3 { device minor 1; disk /dev/md/copy; meta-disk internal; address ipv4 192.0.2.3:7789; }
}
END
play drbdadm "exec -a drbdadm $real -c drbd.conf \"\$@\""
play drbdmeta 'echo "$5" >>log'
play drbdsetup-84 'case $1 in show) cat shown ;; *) [ ! -e meanwhile ] || sh meanwhile; echo "$1" >>log ;; esac'
cp bin/drbdsetup-84 bin/drbdsetup
guarded() { PATH=$project/node/tree/usr/lib/ringlet/guard:$PATH drbdadm "$@"; }

# r1 has no disk. While it has a connection, that has an older secret.
is() { # CONNECTION ROLES
	echo " 0: cs:$1 ro:$2 ds:Diskless/UpToDate C r-----" >drbd
	net='net { cram-hmac-alg "sha256"; shared-secret "old"; } _remote_host { address ipv4 192.0.2.3:7789; }'
	address='address ipv4 192.0.2.1:7789;'
	[ "$1" != StandAlone ] || net='' address=''
	echo "resource r1 { $net _this_host { $address volume 0 { device minor 0; } } }" >shown
}
does() { # STEPS STATUS WORD...
	status=0
	: >log
	guarded "${@:3}" >said 2>&1 || status=$?
	[ "$(xargs <log) $status" = "$1 $2" ] || fail "${*:3} at$(<drbd): $(xargs <log) $status: $(<said)"
}

is Connected Primary/Secondary
does net-options 0 adjust all
does net-options 0 --peer node3 -v adjust r1
does '' 1 attach r1
does '' 1 up r1
is StandAlone Primary/Unknown
does connect 0 adjust r1
# On a secondary that has its peer, adjust would attach without the mark.
is Connected Secondary/Primary
does net-options 0 adjust r1
does 'apply-al attach' 0 attach r1
# At a start it may.
is StandAlone Secondary/Unknown
does 'apply-al attach connect' 0 adjust r1
echo "<rsc_location id=\"ringlet-aside-r1-$(uname -n)\"/>" >cib.xml
RINGLET_CIB=cib.xml does '' 0 adjust all

# An attach that comes during a promotion sees its outcome.
is Connected Secondary/Secondary
echo 'touch begun; until [ -e waits ] || [ ! -e begun ]; do sleep 0.1; done; sed -i s,ro:Secondary,ro:Primary, drbd' >meanwhile
guarded primary r1 &
await 'the promotion begins' test -e begun
play flock "touch waits; exec $(command -v flock) \"\$@\""
refused 'r1 is primary here' guarded attach r1
wait $!
