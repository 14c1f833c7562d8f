#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl apply does nothing of a manifest that has a flaw, and finds with Pacemaker's cibadmin which guests were started by hand.
set -eu
tests/needs cibadmin || exit
. tests/fake/cluster.sh
exec 8>&2
send() { echo "{\"format\": ${2-1}, \"acts\": [$1" | "$ringctl" apply --root "$tmp" 2>&8; } # programs read only standard output

put='{"act": "put", "path": "/etc/a", "mode": 384, "content": "eAo="}'
for rest in '' ', {"act": "grow"}]}' ', {"act": "remove", "path": "etc/b"}]}' ', {"act": "run", "argv": []}]}' \
	', {"act": "put", "path": "/b", "mode": 384, "content": "eA"}]}' ', {"act": "on", "nodes": [{"name": "b"}]}]}'; do
	refused manifest send "$put$rest"
	matches '"error": ".*manifest'
done
refused format send "$put]}" 2
[ ! -e etc ] || fail "a part of a bad manifest was carried out"
succeeds send "$put]}"
equals "$(stat -c %a etc/a) $(cat etc/a)" '600 x'

mkdir -p var/lib/ringlet
play attrd_updater 'echo "$*" >>told'
export CIB_file="$tmp/cib.xml"
cibadmin --empty | sed 's|<status/>|<status><node_state id="1" uname="a"><transient_attributes id="1"><instance_attributes id="s">\
<nvpair id="x" name="ringlet-run-web" value="1"/><nvpair id="y" name="ringlet-run-off" value="0"/><nvpair id="z" name="other" value="1"/>\
</instance_attributes></transient_attributes></node_state></status>|' >cib.xml
succeeds send '{"act": "remember", "name": "a"}, {"act": "remember", "name": "b"}, {"act": "recall"}]}'
equals "$(cat told)" '--node a --name ringlet-run-web --update 1' "Pacemaker was told"
