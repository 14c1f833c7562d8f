#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl esxi against VMware's own simulator, which judges the calls of the API. esxi.sh has the faults.
set -eu
tests/needs qemu-img curl openssl jq || exit
. tests/fake/esxi.sh
esxi_build || exit
. tests/fake/cluster.sh
fake_node
esxi() { "$ringctl" esxi "$1" "$esxi_host" "${@:2}" --root "$tmp/root"; }

name='Büro [alt] 100%'
head -c 3M /dev/urandom >disk && truncate -s 64M disk
esxi_start host 127.0.0.1 "$name" disk
server=$esxi_pid

refused 'refuses the password of root' esxi login --fingerprint "$esxi_fingerprint" <<<wrong
esxi login <<<"$esxi_password"
esxi list
esxi list --json >list.json
jq -e --arg name "$name" '.guests | map(.state) == ["off", "running"] and .[0].name == $name and .[0].size == 67108864' list.json
refused 'is running' esxi import "id:$(jq -r '.guests[1].id' list.json)"

# The recorded host has its management port beside "VM Network". That counts only if its address is in the cluster's LAN.
bridge() { esxi import "$name" --plan --json | jq -r '.port_groups[] | "\(.name) \(.bridge)"'; }
[ "$(bridge)" = 'VM Network null' ] || fail "a foreign management network: $(bridge)"
esxi_stop
rm -r host
esxi_port=192.0.2.9 esxi_start host 127.0.0.1 "$name" disk
server=$esxi_pid
esxi login --fingerprint "$esxi_fingerprint" <<<"$esxi_password"
[ "$(bridge)" = 'VM Network br0' ] || fail "the LAN: $(bridge)"
esxi import "$name" --emulate --thin
cmp disk $guests/Buero-alt-100/disk1.raw
[ "$(du -sm $guests | cut -f1)" -lt 8 ] || fail "it takes too much room: $(du -a $guests)"
