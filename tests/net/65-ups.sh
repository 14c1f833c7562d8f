#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The mains fail: NUT's own driver for pretended UPSes, its server and upsc, in a network namespace of the test's own. What
# ringctl makes of that goes to a pretended systemctl, which runs the unit's command with a pretended ringctl.
set -eu
if [ -z "${INSIDE-}" ]; then
	[ "$(id -u)" = 0 ] || { echo "network namespaces want root"; exit 77; }
	{ [ -x /lib/nut/dummy-ups ] && command -v upsc >/dev/null; } || { echo "nut-server is not installed"; exit 77; }
	unshare -n true 2>/dev/null || { echo "network namespaces are not allowed here"; exit 77; }
	INSIDE=yes exec unshare -n "$0"
fi
node=$PWD/node
tmp=$(mktemp -d)
driver='' server=''
finish() {
	[ -z "$driver" ] || kill "$driver" 2>/dev/null || true
	[ -z "$server" ] || kill "$server" 2>/dev/null || true
	wait
	rm -rf "$tmp"
}
trap finish EXIT
. tests/captured.sh
cd "$tmp"
ip link set lo up
mkdir nut state bin
chmod 700 state
export NUT_CONFPATH=$tmp/nut NUT_STATEPATH=$tmp/state NUT_ALTPIDPATH=$tmp/state
printf '[ups]\n\tdriver = dummy-ups\n\tport = %s\n' "$tmp/nut/ups.dev" >nut/ups.conf
echo "LISTEN 127.0.0.1 3493" >nut/upsd.conf
: >nut/upsd.users

cat >bin/systemctl <<-'END'
	#!/bin/sh
	case "$1 $*" in
	is-active*) [ -e active ] ;;
	start*) [ ! -e broken ] || exit 1
		: >active
		$(sed -n 's|^ExecStart=/usr/sbin/||p' "$UNITS/${3}") ;;
	stop*) rm active && echo "stopped $3" >>log ;;
	*) echo "systemctl $*" >>log ;;
	esac
END
printf '#!/bin/sh\necho "ringctl $*" >>log\n' >bin/ringctl
chmod +x bin/*
export UNITS=$node/units/hardware PATH=$tmp/bin:$PATH

drive() {
	/lib/nut/dummy-ups -a ups -u root -F >>driver.log 2>&1 &
	driver=$!
}
show_evidence() { tail heard driver.log server.log; }
ask_ups() { upsc ups@127.0.0.1 >heard 2>/dev/null; }
is_silent() { ! ask_ups; }
reports() { ask_ups && grep -qx "ups.status: $1" heard && grep -qx "battery.charge: $2" heard; }
hear() { await "the UPS says $1" reports "$@"; } # STATUS CHARGE
# The dummy reads its file again only if the time of that differs, in whole seconds.
ups() { # STATUS CHARGE [SECONDS]
	printf 'battery.runtime: %s\nups.status: %s\nbattery.charge: %s\n' "${3-900}" "$1" "$2" >new
	touch -r nut/ups.dev -d '+1 second' new
	mv new nut/ups.dev
	hear "$@"
}
look() { # what it says has to be standard input
	upsc ups@127.0.0.1 2>/dev/null | put root/captured/upsc || true
	"$ringctl" ups look --root root >said 2>&1 || echo "status $?" >>said
	diff - said || fail "ups look says something else"
}
did() { # what has to be in the log, on standard input
	touch log
	diff - log || fail "something else was done"
	rm log
}
goes_off() { echo "$1: the whole cluster goes off, and starts again when they are back" | look; } # WHY
drained_all() { echo 'ringctl drain --all --poweroff --force UPS --limit 86400' | did; }
later() { # SECONDS
	read -r since low <root/run/ringlet/ups
	echo "$((since - $1)) $low" >root/run/ringlet/ups
}
halted() { echo '<nvpair id="ringlet-halt-stop-all-resources"/>' | put root/var/lib/pacemaker/cib/cib.xml; }
runs() { echo '<cib/>' | put root/var/lib/pacemaker/cib/cib.xml; }

captured_plan root 1 00000000-0000-4000-8000-000000000001 "gateway = 192.0.2.254
[ups]
node = node1"
runs
printf ' @quorum\n @crmd\n' | put root/proc/net/unix
put root/captured/crm_mon <<-END
	<pacemaker-result><summary><current_dc present="true" with_quorum="true"/>
	<cluster_options stonith-enabled="true" maintenance-mode="false"/></summary><nodes/><resources/>
	<status code="0" message="OK"/></pacemaker-result>
END
printf 'ups.status: OL\nbattery.charge: 100\nbattery.runtime: 900\n' >nut/ups.dev
/lib/nut/upsd -u root -F >server.log 2>&1 &
server=$!
drive
hear OL 100

# All is well, and nothing happens.
ups OL 100
look </dev/null
"$ringctl" ups --root root >said
[ "$(cat said)" = "Dummy UPS: on the mains, 100 %, lasts 15 min" ] || fail "shown: $(cat said)"
[ ! -e root/run/ringlet/ups ] || fail "something is remembered"

# A short failure.
ups OB 95
look </dev/null
later 290
look </dev/null
ups OL 94
look </dev/null
ups OB 93
look </dev/null
later 200
look </dev/null
did </dev/null

# A long one. The drain runs, and is not begun twice. People are told at once.
printf '[alarm]\nhook = http://192.0.2.9/\n' >>root/etc/ringlet/profile.conf
later 100
goes_off "the mains have failed for 5 min"
did <<'END'
ringctl drain --all --poweroff --force UPS --limit 86400
ringctl alarm look
END
sed -i '/^.alarm/,$d' root/etc/ringlet/profile.conf
look </dev/null
halted
look </dev/null
did </dev/null

# The mains are back in the middle.
ups OL 70
look <<'END'
the mains are back: the cluster stays on
END
did <<'END'
stopped ringlet-ups-off.service
END
look </dev/null
runs
[ "$(cat root/run/ringlet/ups)" = "0 0" ] || fail "remembered: $(cat root/run/ringlet/ups)"

# The battery lasts only for a shutdown, though the UPS does not call it low.
ups OB 60 200
look </dev/null
later 10
goes_off "the mains have failed and the UPS's battery is low"
drained_all
rm active root/run/ringlet/ups

# The battery is low at once. With the mains back it is still empty, so the nodes go off, and wait after their start.
ups "OB LB" 8
look </dev/null
later 10
goes_off "the mains have failed and the UPS's battery is low"
halted
ups "OL CHRG" 9
look </dev/null
drained_all
rm active root/run/ringlet/ups
look </dev/null
"$ringctl" status --root root >said || true
grep -q "no guest starts before the UPS could bridge another outage (it has 9 % of 30 %)" said || fail "status: $(cat said)"
grep -qE "^UPS +on the mains, 9 %, lasts 15 min" said || fail "status: $(cat said)"
"$ringctl" status --root root --json >said || true
grep -A 9 '"ups"' said | grep -q '"charge": *9' || fail "json: $(cat said)"
# They fail again before that.
ups OB 9
look </dev/null
later 1000
look </dev/null
did </dev/null
ends 1 "$ringctl" ups start --root root
says "the UPS is on battery; wait until the mains are back"
runs

# The driver dies while the UPS is on battery. What cannot begin is tried again.
rm root/run/ringlet/ups
look </dev/null
kill $driver
wait $driver || true
driver=
await "the server misses its driver" is_silent
look </dev/null
did </dev/null
later 300
: >broken
look <<'END'
ringlet-ups-off.service: error: cannot be started; trying again
status 3
END
rm broken
goes_off "the mains have failed for 5 min"
drained_all
rm active root/run/ringlet/ups

# A UPS that never answered stops nothing.
look </dev/null
did </dev/null

# Each node has a UPS, and only this one is on battery. When it has power again, the node may have volumes again.
sed -i 's/^node = node1/&\nnode = node2\nnode = node3/' root/etc/ringlet/profile.conf
rm -f active root/run/ringlet/ups
drive
ups OB 50
for other in node2 node3; do printf 'ups.status: OL\nbattery.charge: 100\n' | put root/captured/upsc-$other; done
look </dev/null
later 300
look <<'END'
the mains have failed for 5 min: this node hands over its guests, goes off, and starts again when they are back
END
rm active root/run/ringlet/ups
: | put root/var/lib/ringlet/ups-drained
ups "OL CHRG" 10
look </dev/null
ups "OL CHRG" 30
look <<'END'
the UPS has power again: this node may have volumes
END
did <<'END'
ringctl drain --poweroff --force UPS --limit 86400
ringctl undrain
END
# Another one is on battery, too.
ups OB 50
echo 'ups.status: OB' >root/captured/upsc-node3
look </dev/null
later 300
goes_off "the mains have failed for 5 min"
drained_all

# The end of a node's shutdown: only one because of the UPS waits, and only the node with the cable has the power cut.
sed "s|/run/ringlet|$tmp/run|; s|/etc/nut|$tmp/nut|g" "$node/tree/usr/lib/systemd/system-shutdown/ringlet-ups" >end
printf '#!/bin/sh\necho "upsdrvctl $*" >>log\n' >bin/upsdrvctl
# upsdrvctl runs beside the sleep, which lasts until that has ended.
cat >bin/sleep <<-'END'
	#!/bin/sh
	while pgrep -r DRS --parent $PPID | grep -qvx $$; do /bin/sleep 0.1; done
	echo "sleep $*" >>log
END
chmod +x bin/*
sh end poweroff
mkdir run && : >run/ups-off
sh end reboot
did </dev/null
sh end poweroff
did <<'END'
upsdrvctl shutdown
sleep 80
systemctl reboot --force --force
END
echo "# [ups]" >nut/ups.conf
sh end poweroff
did <<'END'
sleep 80
systemctl reboot --force --force
END

printf '[ups]\n\tdriver = snmp-ups\n' >nut/ups.conf # a network card was told before
sh end poweroff
did <<'END'
sleep 80
systemctl reboot --force --force
END

# Without [ups] nothing of it works.
sed -i '/^.ups/,/^node = node3/d' root/etc/ringlet/profile.conf
for word in "" look start; do
	# shellcheck disable=SC2086 # no word or one
	ends 1 "$ringctl" ups $word --root root
	says "the profile has no [ups]"
done
did </dev/null
