#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Changed profiles come to a running cluster, whose guests write all the time and notice nothing. Arguments: its functions.
dir=build/apply
# shellcheck source=../lib/desk.sh
. "$(dirname "$0")/../lib/desk.sh"

edit() { sed -i "$@" "$desk/demo.conf"; }

# No guest was away, and there is nothing left to apply.
unnoticed() {
	echo "seen: $what: it took $(elapsed) s"
	slack=$others ran_on guest1 guest2 guest3
	all_healthy >/dev/null || fail "the cluster is not healthy"
	apply | grep 'as the profile says' || fail "there is still something to apply"
	no_split
}

# Who may log in, a name server, the token of Corosync, and another gateway.
settings() {
	ssh-keygen -q -t ed25519 -N '' -C colleague -f "$desk/colleague"
	edit -e "s/^gateway .*/gateway = $desk_address/; s/^token .*/token = 4000/" \
		-e "/^network/a dns = 192.168.2.77\nssh-key = $(cat "$desk/colleague.pub")"
	apply --plan | grep resolv.conf || fail "the plan does not name the file of the name servers"
	all_have "! grep -q 192.168.2.77 /etc/resolv.conf" || fail "a plan has changed something"
	mark "ssh key, name server, gateway and token change"
	apply
	unnoticed
	all_have "ip route show default | grep -q 'via $desk_address '" || fail "not every node uses the new gateway"
	all_have "! systemctl is-active --quiet ringlet-gateway.timer" || fail "a node will go back to the old gateway"
	all_have "grep -q 'nameserver 192.168.2.77' /etc/resolv.conf && grep -q colleague /root/.ssh/authorized_keys &&
		corosync-cmapctl -g runtime.config.totem.token | grep -q '= 4000$'" || fail "not every node has it"
}

mtu() {
	section cables 'mtu = 4000'
	mark "the MTU changes"
	apply
	unnoticed
	[ "$(all_have 'cat /sys/class/net/to-*/mtu' | sort -u)" = 4000 ] || fail "not every cable has it"
}

# Pacemaker restarts for it, and knows only in its memory that guest2 was started by hand.
watchdog() {
	on node2 ringctl guest autostart guest2 off
	edit 's/^watchdog .*/watchdog = 12/'
	mark "the time of the watchdog changes"
	apply
	unnoticed
	all_have 'grep -x 12 /sys/class/watchdog/watchdog0/timeout' || fail "not every watchdog has it"
	on node1 'crm_attribute -q -n stonith-watchdog-timeout | grep -x 24s' || fail "Pacemaker does not wait for it"
	on node2 ringctl guest autostart guest2 on
}

# A stick was lost. What it has logs in from node to node and reads the backups, and after the exchange it does neither.
secrets() {
	local logs_in="ssh -i /run/lost -o IdentitiesOnly=yes -o BatchMode=yes -o ConnectTimeout=60 node2-ring true"
	section backup 'to = rest:http://192.168.2.251:8000/' "$(late_night)"
	apply
	sed -n 's/^ssh-key = //p' "$desk/demo.secrets" | feed node1 'umask 077; cat >/run/lost'
	on node1 "$logs_in" || fail "the nodes do not accept the cluster's key"
	on node1 'cp /etc/ringlet/backup.env /run/lost.env; set -a; . /run/lost.env; restic cat config || restic init' >/dev/null
	on node2 ringctl guest autostart guest2 off # Pacemaker restarts, as in watchdog
	mark "the secrets are exchanged"
	apply --new-secrets
	sed -n 's/^\[node \(.*\)\]$/\1/p; s/^ssh-host-public = //p' "$desk/demo.secrets" | paste -d ' ' - - >"$dir/known_hosts"
	forget_logins
	unnoticed
	on node1 crm_attribute -q -n stonith-watchdog-timeout || fail "Pacemaker no longer counts on the watchdog"
	on node2 ringctl guest autostart guest2 on
	on node1 "$logs_in 2>&1 | grep 'Permission denied'" || fail "the nodes still accept the old key"
	on node1 'ringctl backup list && set -a && . /run/lost.env && ! restic cat config' || fail "the backups have no new password"
}

# Last of its cluster. The guests keep their addresses, and the test logs in at the new ones of the nodes.
renumbered() {
	ip address replace 10.20.30.9/24 dev desk
	edit -E '/^(network|address) /s/192\.168\.2\./10.20.30./; s/^gateway .*/gateway = 10.20.30.9/'
	mark "the LAN is renumbered"
	apply --at 192.168.2.141
	forget_logins
	sed -i 's/^Host node\(.\)$/&\n\tHostName 10.20.30.14\1\n\tPort 22/' "$dir/ssh_config"
	unnoticed
	all_lack 'ip address && corosync-cfgtool -n' '192\.168\.2\.' || fail "an old address is left"
}

# What a machine on the LAN finds open on a node, at its address there and on the ring, and what the node itself says.
ports() {
	local ring open
	ring=$(on node1 ringctl status --json | jq -r '.nodes[0].ring_address')
	on node1 ss -Htulpn | tee "$dir/ports" | awk '{ print $1, $5, $7 }'
	awk -f tests/vm/lib/ports.awk docs/security.md "$dir/ports" || fail "node1 has ports open that docs/security.md does not know"
	ip route replace "$ring" via 192.168.2.141
	open=$(for port in $(awk '$1 == "tcp" { sub(/.*:/, "", $5); print $5 }' "$dir/ports" | sort -u) 7789; do
		for address in 192.168.2.141 "$ring"; do
			{ ! timeout 10 bash -c ": </dev/tcp/$address/$port" 2>/dev/null || echo "$address:$port"; } &
		done
	done | sort | xargs)
	echo "seen: open to the LAN: $open"
	[ "$open" = '192.168.2.141:22 192.168.2.141:443' ] || fail "other ports are open than those of ssh and the page"
	! timeout 5 bash -c 'exec 3<>/dev/udp/192.168.2.141/123; printf "#%047d" 0 >&3; head -c 1 <&3' || fail "the LAN gets the time"
	# shellcheck disable=SC2016 # the node looks
	on node1 'grep "^libvirt-.*(enforce)" /proc/$(cat /run/libvirt/qemu/guest1.pid)/attr/current' || fail "guest1 is not confined"
}

debian=off scenario "$@"
