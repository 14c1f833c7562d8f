#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A web hook and the heartbeat carry the findings as fields, and the manual's example reads them.
# shellcheck disable=SC2016 # played programs expand their own words
set -eu
if [ -z "${OWN_RUN-}" ]; then
	tests/needs perl jq || exit
	unshare --map-root-user --mount --net true 2>/dev/null || { echo "no name spaces for users here"; exit 77; }
	OWN_RUN=yes exec unshare --map-root-user --mount --net "$0"
fi
. tests/fake/cluster.sh
fake_sender $'[backup]\nto = /run/nas\nexcept = guest3\n[alarm]\nhook = https://192.0.2.99/hook\nheartbeat = https://192.0.2.99/beat' 3 $(($(date +%s) - 10 * 86400))
sed -i 's/<attribute name="ringlet-stored-guest2"[^>]*>//' crm_mon
play curl 'cat >"$FAKE/request" && cp "$FAKE/request" "$FAKE/$(sed -n "s|^url.*/\(.*\)\"|\1|p" "$FAKE/request")" && echo "${*: -3:1}" | sed "s/%{stderr}//; s/%{http_code}.*/200/" >&2'
body() { sed -n 's/^data-raw = //p' "$1" | jq -r . >said; } # FILE

# The findings have lasted long enough, in a cluster whose alarms have begun.
succeeds "$ringctl" alarm look
jq '.troubles[].since = 7 | .begun = 7 | .version += 1' /var/lib/ringlet/alarm >older && cp older /var/lib/ringlet/alarm
succeeds "$ringctl" alarm look
body hook
json_is '[.kind, .urgency, .release, .backups.guests, .backups.without, (.backups.age / 86400 | floor)]' \
	"[\"wrong\",\"critical\",\"$(<"$project/VERSION")\",2,1,10]"
json_is '.findings[] | select(.id == "backup-overdue/guest1") | [.code, .subject, .urgency, .state]' '["backup-overdue","guest1","warning","new"]'
file_lacks beat data-raw

sed -i '/^heartbeat =/a heartbeat-findings = on' /etc/ringlet/profile.conf
succeeds "$ringctl" alarm look
body beat
json_is '[.kind, (.findings | map(.state) | unique)]' '["heartbeat",["open"]]'
mv said office.json
jq '.cluster = "burnt" | .time -= 3600 | .urgency = null | .findings = []' office.json >burnt.json
jq '.cluster = "tested" | .urgency = null | .findings = null | .backups = null' office.json >tested.json
succeeds bash -ec "$(sed -n '/^    jq -r /,/^$/p' "$project/docs/alarms.md")"
matches '^burnt	[^	]*	silent	240$'
matches '^tested	[^	]*	silent	-$'
matches "^[a-z]*	$(<"$project/VERSION")	critical	240	.*backup-overdue"
