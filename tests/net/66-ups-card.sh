#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# A UPS with a network card: net-snmp's agent plays the card, in a network namespace of the test's own. NUT reads it with
# the files of a node, and the order to cut the power arrives there when the cluster goes off.
set -eu
tests/needs snmpd snmpset upsc xorriso cpio || exit
[ -x /lib/nut/snmp-ups ] || { echo "nut-snmp is not installed"; exit 77; }
if [ -z "${INSIDE-}" ]; then
	[ "$(id -u)" = 0 ] || { echo "network namespaces want root"; exit 77; }
	unshare -n true 2>/dev/null || { echo "network namespaces are not allowed here"; exit 77; }
	INSIDE=yes exec unshare -n "$0"
fi
hasty=yes
. tests/fake/cluster.sh
fake_pacemaker
rm bin/snmpset # for the real one
agent='' driver='' server=''
finish() {
	for pid in $agent $driver $server; do kill "$pid" 2>/dev/null || true; done
	wait
	rm -rf "$FAKE"
}
trap finish EXIT
ip link set lo up
for address in 192.0.2.9 10.254.254.17; do ip address add $address/32 dev lo; done # the card, and the node on the ring

# The card has a file for each object, and notes what is written.
cat >object <<'END'
#!/bin/sh
cd "${0%/*}/card" || exit
case $1 in
-g) [ ! -e "$2" ] || { echo "$2" && cat "$2"; } ;;
-s) if [ -e "$2" ]; then echo "$2 $3 $4" >>../written; else echo not-writable; fi ;;
esac
END
chmod +x object
has() { printf '%s\n%s\n' "$2" "$3" | put "card/.1.3.6.1.4.1.$1"; } # OBJECT TYPE VALUE
printf 'rwcommunity sesame\nrocommunity public\npass .1.3.6.1.4.1 %s\n' "$FAKE/object" >snmpd.conf
MIBS='' SNMP_PERSISTENT_DIR=$FAKE/agent snmpd -f -C -c snmpd.conf -LF w snmpd.log udp:192.0.2.9:161 &
agent=$!

# What a node says of an APC that is on battery.
has 318.1.1.1.1.1.1.0 string "Smart-UPS 1500"
has 318.1.1.1.2.1.1.0 integer 2
has 318.1.1.1.2.2.1.0 gauge 87
has 318.1.1.1.2.2.3.0 timeticks 150000
has 318.1.1.1.4.1.1.0 integer 3
has 318.1.1.1.5.2.10.0 timeticks 2000
has 318.1.1.1.6.1.1.0 integer 1
ups="[ups]
	card = 192.0.2.9
	community = sesame"
cluster "$ups"
(cd "$project" && tests/cli/mini-iso "$FAKE/base.iso" >/dev/null 2>&1)
"$ringlet" iso node1/etc/ringlet/profile.conf node1 -o . --base base.iso >said 2>&1 || fail "$(cat said)"
xorriso -osirrox on -indev demo-node1.iso -extract /ringlet/plan.img plan.img >/dev/null 2>&1
cpio -id --quiet <plan.img
mkdir -m 700 ups-state
export NUT_CONFPATH="$FAKE/plan/root/etc/nut" NUT_STATEPATH="$FAKE/ups-state" NUT_ALTPIDPATH="$FAKE/ups-state"
: >"$NUT_CONFPATH/upsd.users"
/lib/nut/snmp-ups -a ups -u root -F >driver.log 2>&1 &
driver=$!
/lib/nut/upsd -u root -F >server.log 2>&1 &
server=$!
show_evidence() { tail driver.log server.log snmpd.log; }
is_read() { upsc ups@127.0.0.1 2>/dev/null | put node1/captured/upsc && grep -q "ups.status: O" node1/captured/upsc; }
await "the card is read" is_read # the server first says WAIT
"$RINGCTL" ups --root node1 >said || fail "$(cat said)"
[ "$(cat said)" = "Smart-UPS 1500: on battery, 87 %, lasts 25 min" ] || fail "shown: $(cat said node1/captured/upsc)"

# Each maker's card gets its own order, and nothing else.
goes_off() { # what has to be written is on standard input
	rm -f written
	cluster "$ups"
	"$RINGCTL" drain --all --poweroff --force UPS --root node1 >said 2>&1 || fail "drain: $(cat said snmpd.log)"
	diff - written || fail "the order is not what is expected"
}
goes_off <<'END'
.1.3.6.1.4.1.318.1.1.1.5.2.10.0 timeticks 6000
.1.3.6.1.4.1.318.1.1.1.6.1.1.0 integer 2
END
rm -r card
has 3808.1.1.1.5.2.11.0 timeticks 0
has 3808.1.1.1.6.2.3.0 integer 1
goes_off <<'END'
.1.3.6.1.4.1.3808.1.1.1.5.2.11.0 timeticks 6000
.1.3.6.1.4.1.3808.1.1.1.6.2.3.0 integer 3
END
rm -r card
has 534.1.9.6.0 integer -1
goes_off <<'END'
.1.3.6.1.4.1.534.1.9.6.0 integer 60
END

# A card that knows no such order, or a community that may only read.
rm -r card/.1*
ends 3 "$RINGCTL" drain --all --poweroff --force UPS --root node1
says "the UPS does not take the order to cut the power"
