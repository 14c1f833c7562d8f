#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The findings and the memory of 600 guests reach the other nodes, although one argument cannot hold them.
# shellcheck disable=SC2016 # played programs expand their own words
set -eu
if [ -z "${OWN_RUN-}" ]; then
	tests/needs perl jq || exit
	unshare --map-root-user --mount --net true 2>/dev/null || { echo "no name spaces for users here"; exit 77; }
	OWN_RUN=yes exec unshare --map-root-user --mount --net "$0"
fi
. tests/fake/cluster.sh
captured_plan root 1 $cluster_id $'[backup]\nto = /run/nas\n[alarm]\nhook = https://192.0.2.99/'
cp -a /etc/{passwd,group,ld.so.cache,alternatives} root/etc/
mount --bind root/etc /etc && mount -t tmpfs tmpfs /run && mount -t tmpfs tmpfs /var/lib
perl -MIO::Socket::UNIX -e "@s = map IO::Socket::UNIX->new(Local => qq(\0\$_), Listen => 9), qw(quorum crmd); sleep" &
server=$!
await 'Pacemaker listens' grep -q @crmd /proc/net/unix
play corosync-quorumtool 'printf "Quorum information\nNodes: 3\nQuorate:          Yes\nMembership information\n 1 1 node1\n"'
play curl 'echo 200'
play crm_mon 'cat "$FAKE/crm_mon"'
put crm_mon <<END
<pacemaker-result><summary><current_dc present="true" with_quorum="true"/></summary><nodes><node name="node1" online="true"/></nodes>
<resources>$(seq -f '<resource id="vm-guest%g" role="Started"><node name="node1"/></resource>' 600)</resources>
<node_attributes><node name="node1">$(seq -f '<attribute name="ringlet-stored-guest%g" value="86400"/>' 600)</node></node_attributes>
<status code="0"/></pacemaker-result>
END
mkdir attrd
play attrd_updater <<'END'
cd "$FAKE/attrd"
case $1 in
--private) [ ! -e "../refuse-$3" ] && printf %s "$5" >"$3" ;;
--name) [ -e "$2" ] && echo "<r><attribute name='$2' host='node1' value='$(sed "s/&/\&amp;/g; s/</\&lt;/g; s/'/\&apos;/g" "$2")'/></r>" ;;
esac
END
forget() { rm -f /var/lib/ringlet/alarm; }
known() { jq '[.troubles[] | select(.since == 7)] | length' /var/lib/ringlet/alarm; }

# Only a memory that came through Pacemaker has these dates.
succeeds "$ringctl" alarm look
jq '.troubles[].since = 7 | .version += 1' /var/lib/ringlet/alarm >older && cp older /var/lib/ringlet/alarm
succeeds "$ringctl" alarm look
[ -e attrd/ringlet-alarm-3 ] || fail "this many guests need no parts: $(wc -c attrd/*)"
jq -e '.looked > 0' attrd/ringlet-alarm >/dev/null || fail "an older node would take this one for silent"
forget
succeeds "$ringctl" alarm look
[ "$(known)" -ge 600 ] || fail "only $(known) findings came back"

# A part of another report is never mixed in, and a part that is refused is a failure.
forget
sed -i 's/^./x/' attrd/ringlet-alarm-2
touch refuse-ringlet-alarm-2
refused 'cannot be told' "$ringctl" alarm look
[ "$(known)" = 0 ] || fail "it has read a mixture"
