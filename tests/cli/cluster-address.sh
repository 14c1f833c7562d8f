#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The address of the cluster, in Pacemaker's own judgement: it moves away from a node that is lost, drained or without LAN, and
# stays where it is when that node is back.
set -eu
. tests/lib.sh
cib=$(realpath "${CIB:-${BIN:-build/san}/cib}")
tests/needs crm_verify crm_simulate cibadmin || exit
make_tmp
sed -n '/^> t.conf/,/^$/p' tests/plans/check-address.test | sed 1d >"$tmp/t.conf"
cd "$tmp"
"$cib" t.conf >now.xml
for_this_pacemaker now.xml
succeeds crm_verify -V --xml-file now.xml
sed -i '1s/ validate-with="[^"]*"/ validate-with="none"/' now.xml

# on NODE ARGUMENT...: where the address is after what crm_simulate is told.
on() {
	want=$1
	shift
	succeeds crm_simulate --xml-file now.xml "$@" --simulate --save-output next.xml
	mv next.xml now.xml
	found=$(sed -n '/^Revised/,$s/.*cluster-address.*Started *//p' said)
	[ "$found" = "$want" ] || fail "after $*: on ${found:-no node}, not on $want"
}
attribute() { # NODE NAME VALUE
	succeeds env CIB_file=now.xml crm_attribute --node "$1" --name "$2" --update "$3"
}
on a --quorum=true --node-up=a --node-up=b --node-up=c
on b --node-fail=a
on b --node-up=a
attribute b ringlet-drain 1
on a
attribute a ethmonitor-lan0 0
on c
