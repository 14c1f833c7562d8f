#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The initramfs of a node finds the root file system although a disk is dead, and however long the drivers take to find
# that out. The clock, the drivers and mdadm are played: an array lacks a member, so only "mdadm --run" starts it.
set -eu
d=$(mktemp -d)
trap 'rm -rf "$d"' EXIT
mkdir -p "$d/bin" "$d/sys/devices/pci0" "$d/sys/class/block" "$d/conf"
echo pci:disks >"$d/sys/devices/pci0/modalias"
sed -e "s,/scripts/functions,$d/functions,; s,/proc/,$d/,g; s,/sys/,$d/sys/,g; s,/conf/,$d/conf/,g" \
	node/before/etc/initramfs-tools/scripts/local-top/ringlet >"$d/script"

cat >"$d/functions" <<'END'
resolve_device() { [ -e "$d/array" ] && echo /dev/md1; }
END
# pass SECONDS: the clock goes on, in tenths of a second.
cat >"$d/bin/pass" <<'END'
#!/bin/sh
now=$(($(cat "$d/tenths") + $1))
echo "$now" >"$d/tenths"
echo "$((now / 10)).$((now % 10)) 0" >"$d/uptime"
[ "$now" -lt 6000 ] || kill "$(cat "$d/pid")"
END
cat >"$d/bin/sleep" <<'END'
#!/bin/sh
pass 10
[ ! -e "$d/restless" ] || touch "$d/sys/class/block/sd$(cat "$d/tenths")"
END
# The driver of a controller takes as long as the slowest disk. "late" is a controller that appears behind another one.
cat >"$d/bin/modprobe" <<'END'
#!/bin/sh
case " $* " in
*" pci:late "*) pass "$(cat "$d/takes")" ;;
*" pci:disks "*)
	[ -e "$d/late" ] || pass "$(cat "$d/takes")"
	[ ! -e "$d/late" ] || echo pci:late >"$d/sys/devices/pci0/uevent"
	;;
*) exit 0 ;;
esac
touch "$d/sys/class/block/sda"
END
cat >"$d/bin/mdadm" <<'END'
#!/bin/sh
case "$*" in *--run*) [ ! -e "$d/sys/class/block/sda" ] || touch "$d/array" ;; esac
END
chmod +x "$d"/bin/*
export d ROOT=UUID=1

# boot TENTHS [restless|late]: true if the root was found
boot() {
	rm -rf "$d/array" "$d/conf/param.conf" "$d/restless" "$d/late" "$d/sys/class/block"/* "$d/sys/devices/pci0/uevent"
	echo 0 >"$d/tenths"
	echo "0.0 0" >"$d/uptime"
	echo "$1" >"$d/takes"
	[ -z "${2:-}" ] || touch "$d/$2"
	PATH="$d/bin:$PATH" sh -c 'echo $$ >"$d/pid"; exec sh "$d/script"' || :
	[ "$(cat "$d/conf/param.conf" 2>/dev/null)" = ROOT=/dev/md1 ] && return
	echo "root not found: drivers took $1 tenths of a second ${2:-}"
	exit 1
}
boot 5
boot 650             # a disk that hangs at power-on
boot 3000            # and several, one after the other
boot 650 late        # behind a controller that another driver finds
boot 5 restless      # a disk that comes and goes
