#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The gateway of the virtual machines' LAN: who asks it by UDP gets an answer of this machine's 127.0.0.1 if it is open,
# and none if it is shut. In a network of its own, so that an open one leads nowhere else.
set -eu
. tests/lib.sh
tests/needs qemu-system-x86_64 socat ip unshare || exit
if [ "${1-}" != inside ]; then
	unshare -rmnpf --mount-proc true 2>/dev/null || { echo "no name spaces for users here"; exit 77; }
	make -s build/observer
	exec unshare -rmnpf --mount-proc --kill-child "$0" inside
fi
make_tmp # its processes end with their name space
show_evidence() { cat "$tmp/gateway.log"; }
ip link set lo up
socat "UDP4-LISTEN:7,bind=127.0.0.1,fork" EXEC:'/bin/echo here' 2>/dev/null &

asks_while() { # OPTION COMMAND...: of the LAN; the gateway is asked ten times a second
	rm -f "$tmp/ssh_config"
	"$ringlet" vm profiles/demo.conf --lan ${1:+"$1"} --dir "$tmp" &
	local lan=$!
	await "the LAN is there" test -s "$tmp/ssh_config"
	: >"$tmp/heard"
	build/observer "$tmp" 3 192.168.2.248 192.168.2.2 >>"$tmp/heard" &
	"${@:2}"
	kill $! || fail "the observer did not ask until the end"
	kill $lan
	wait $! $lan || true
}
answers() { grep -q ' 192.168.2.2 here$' "$tmp/heard"; }
asks_while --open await "an open gateway leads to this machine" answers
asks_while '' sleep 3
! answers || fail "a shut gateway leads to this machine: $(cat "$tmp/heard")"
