#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The page of a cluster that runs, as a person uses it from the LAN. Arguments: deeds of tests/page/live.mjs.
dir=build/page
# shellcheck source=desk.sh
. "$(dirname "$0")/desk.sh"

# The certificate is one that a browser trusts with the cluster's authority, and nothing works without a login.
strangers() {
	local ask=(curl --silent --show-error --noproxy '*' --cacert "$installed/demo-ca.crt" --output /dev/null --dump-header -)
	on node1 '! pgrep cockpit' || fail "the page runs while nobody looks"
	"${ask[@]}" https://192.168.2.141/ | grep -i '^x-frame-options: sameorigin' || fail "no page, or one for foreign frames"
	"${ask[@]}" --user root:wrong https://192.168.2.141/cockpit/login | grep '^HTTP/1.1 401' || fail "any password will do"
}

clicks() { # DEED...
	local line last=
	xorriso -as mkisofs -quiet -o "$dir/small.iso" docs
	rm -f "$dir/answers"
	mkfifo "$dir/answers"
	while read -r line <&3; do
		echo "$line"
		last=$line
		[ "${line%%: *}" = 'do' ] || continue
		eval "${line#do: }" || fail "$line"
		echo >"$dir/answers"
	done 3< <(PATIENCE=${PATIENCE:-$((450 * clock))} SLOWER=$clock node tests/page/live.mjs chromium "$PWD/$dir" "$@" 0<>"$dir/answers")
	[ "$last" = 'page: all done' ] || fail "the page is not as expected; see $dir/failed.png"
}

needs node chromium curl
[ $# -gt 0 ] || set -- sight create serial
debian=off begin
strangers
clicks "$@"
judge_all_time
