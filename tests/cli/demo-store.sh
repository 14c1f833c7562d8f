#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The demo's server for backups, by restic itself: what it stores comes back, and no request leads out of its folder.
set -eu
. tests/lib.sh
tests/needs socat || exit
restic=$PWD/build/root/usr/bin/restic # that of the nodes, as make iso unpacks it
[ -x "$restic" ] || restic=$(command -v restic) || skip "restic is not installed"
case $("$restic" version) in 'restic 0.1'[0-7].*) skip "this restic is older than that of the nodes" ;; esac
tmp=$(mktemp -d)
cd "$tmp"
# The system chooses a free port. restic would try the usual one of http without it.
: >log # it is read before the server may have opened it
socat -dd TCP-LISTEN:0,bind=127.0.0.1,fork EXEC:"$ringlet vm --store" 2>log &
server=$!
trap 'kill $server; rm -rf "$tmp"' EXIT
await 'the server listens' grep -q 'listening on' log
port=$(sed -n 's/.*listening on .*:\([0-9]*\)$/\1/p' log)
restic() { timeout 600 "$restic" -r "rest:http://127.0.0.1:$port/" --cache-dir cache -q "$@"; }
export RESTIC_PASSWORD=x

ends 10 restic cat config # the repository is not there
restic init
head -c 20M /dev/urandom >disk
restic backup disk
restic backup disk
restic check --read-data
restic dump latest /disk | cmp - disk || fail "another disk came back"
restic forget --keep-last 1 --prune
[ "$(find backup/snapshots -type f | wc -l)" = 1 ] || fail "in the store: $(ls backup/*)"

echo secret >outside
ask() { printf '%s HTTP/1.1\r\nContent-Length: 4\r\n\r\nevil' "$1" | "$ringlet" vm --store; }
for path in /../outside /data/../../outside /data/x /keys//outside / /data /config/x; do
	for method in GET POST DELETE HEAD; do
		ask "$method $path" | head -n 1 | grep -q '^HTTP/1.1 404' || fail "$method $path: $(ask "$method $path")"
	done
done
[ "$(cat outside)" = secret ] || fail "a file outside of the store was changed"
