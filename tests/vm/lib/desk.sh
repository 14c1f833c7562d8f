# shellcheck shell=bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A test that is a machine on the cluster's LAN, as the administrator's PC is, or a mail server. Read first, it reads lib.sh,
# scenario.sh and failures.sh. It runs in a network of its own, out of which nothing leads but a cable to the virtual switch.
if [ -z "${APART:-}" ]; then
	unshare -rmnpf --mount-proc ip tuntap add desk mode tap 2>/dev/null || { echo "no name spaces with a tap device here"; exit 77; }
	APART=1 exec unshare -rmnpf --mount-proc --kill-child "$0" "$@"
fi
PATH=$PATH:/usr/sbin:/sbin
# shellcheck source=tests/vm/lib/lib.sh
. "$(dirname "${BASH_SOURCE[0]}")/lib.sh"
# shellcheck source=tests/vm/lib/scenario.sh
. tests/vm/lib/scenario.sh
# shellcheck source=tests/vm/lib/failures.sh
. tests/vm/lib/failures.sh
desk=$dir/desk desk_address=192.168.2.9

ip link set lo up
ip tuntap add desk mode tap
ip link set desk address 02:00:00:00:00:09 up
ip address add $desk_address/24 dev desk
sysctl -q net.unix.max_dgram_qlen=512 2>/dev/null || true # the switch drops what this port does not take at once

# The port is the one on which a demo would watch its guests.
plug_desk() {
	local port=lan$(($(wc -w <<<"$nodes") + 1))
	(cd "$dir" && exec qemu-system-x86_64 -name desk -nodefaults -M none -display none \
		-netdev tap,id=tap,ifname=desk,script=no,downscript=no -netdev hubport,id=one,hubid=0,netdev=tap \
		-netdev "dgram,id=lan,local.type=unix,local.path=$port.plug,remote.type=unix,remote.path=$port.switch" \
		-netdev hubport,id=two,hubid=0,netdev=lan 2>desk.log) &
	pids+=($!)
}

# Called by begin(). The folder $desk has profile and secrets.
beside() {
	plug_desk
	mkdir "$desk"
	cp "$dir/demo.conf" "$dir/demo.secrets" "$desk/"
	export SSH_AUTH_SOCK=$desk/agent
	ssh-agent -D -a "$SSH_AUTH_SOCK" >/dev/null &
	pids+=($!)
	until_true 30 "the desk has its key" ssh-add "$dir/id_ed25519"
}

# shellcheck disable=SC2120 # options are seldom needed
apply() { "$ringlet" apply "$desk/demo.conf" "$@" || fail "ringlet apply $* ended with $?"; }

# The profile has this section, with these lines; one that the test has added before goes.
section() { # NAME LINE...
	sed -i "/^\[$1\]/,/^$/d" "$desk/demo.conf"
	[ $# = 1 ] || printf '%s\n' "[$1]" "${@:2}" '' >>"$desk/demo.conf"
}

# A line for [backup], so that no nightly backup falls into a scenario. The nodes have UTC.
late_night() { date -u -d "@$(($(whole_seconds) + 12 * 3600))" '+at = %H:%M'; }

all_have() { # COMMAND: true on every node
	local node
	for node in $nodes; do on "$node" "$@" || return 1; done
}
all_lack() { # COMMAND PATTERN
	local node
	for node in $nodes; do output_lacks "$node" "$@" || return 1; done
}
status_matches() { on "$1" "ringctl status | grep -E '$2'"; } # NODE PATTERN

# This LAN has no time server. Each node reports that once, 15 minutes after its start. Call this before [alarm] is
# applied, so that the report does not come in the middle of a scenario.
notice_clocks() { all_have ringctl monitor hardware || fail "a node cannot look at its hardware"; }

# In the browser: actions of tests/page/live.mjs.
clicks() { # ACTION...
	local line last=
	rm -f "$dir/answers"
	mkfifo "$dir/answers"
	while read -r line <&3; do
		echo "$line"
		last=$line
		[ "${line%%: *}" = 'do' ] || continue
		eval "${line#do: }" || fail "$line"
		echo >"$dir/answers"
	done 3< <(PATIENCE=${PATIENCE:-1800} node tests/page/live.mjs chromium "$PWD/$dir" "$@" 0<>"$dir/answers")
	[ "$last" = 'page: all done' ] || fail "the page is not as expected; see $dir/failed.png"
}
