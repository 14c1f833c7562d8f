#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl apply does nothing of a manifest that has a flaw, and finds with Pacemaker's cibadmin which guests were started by hand.
set -eu
ringctl=$(realpath "${RINGCTL:-${BIN:-build/san}/ringctl}")
PATH=$PATH:/usr/sbin
command -v cibadmin >/dev/null || { echo "cibadmin is not installed"; exit 77; }
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
cd "$root"
fail() { echo "FAIL: $*"; exit 1; }
send() { echo "{\"format\": ${2-1}, \"acts\": [$1" | "$ringctl" apply --root "$root" >said; }

put='{"act": "put", "path": "/etc/a", "mode": 384, "content": "eAo="}'
for rest in '' ', {"act": "grow"}]}' ', {"act": "remove", "path": "etc/b"}]}' ', {"act": "run", "argv": []}]}' \
	', {"act": "put", "path": "/b", "mode": 384, "content": "eA"}]}' ', {"act": "on", "nodes": [{"name": "b"}]}]}'; do
	! send "$put$rest" || fail "accepted: $rest"
	grep -q '"error": ".*manifest' said || fail "$rest: $(cat said)"
done
! send "$put]}" 2 || fail "another format is accepted"
[ ! -e etc ] || fail "a part of a bad manifest was carried out"
send "$put]}" || fail "$(cat said)"
[ "$(stat -c %a etc/a) $(cat etc/a)" = '600 x' ] || fail "another file"

mkdir -p bin var/lib/ringlet
printf '#!/bin/sh\necho "$*" >>told\n' >bin/attrd_updater
chmod +x bin/attrd_updater
export PATH="$root/bin:$PATH" CIB_file="$root/cib.xml"
cibadmin --empty | sed 's|<status/>|<status><node_state id="1" uname="a"><transient_attributes id="1"><instance_attributes id="s">\
<nvpair id="x" name="ringlet-run-web" value="1"/><nvpair id="y" name="ringlet-run-off" value="0"/><nvpair id="z" name="other" value="1"/>\
</instance_attributes></transient_attributes></node_state></status>|' >cib.xml
send '{"act": "remember", "name": "a"}, {"act": "remember", "name": "b"}, {"act": "recall"}]}' || fail "$(cat said)"
[ "$(cat told)" = '--node a --name ringlet-run-web --update 1' ] || fail "Pacemaker was told: $(cat told)"
