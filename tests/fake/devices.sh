# shellcheck shell=bash disable=SC2154,SC2034
# SPDX-License-Identifier: GPL-3.0-or-later
# For commands that write to devices, and so take no --root. Starts the calling test again in namespaces, as node1 of
# three. /dev and /sys have nothing of the host's disks; the test fills them with plain files.
set -e # without the mounts, a test would reach real disks
if [ "${1-}" != inside ]; then
	unshare --map-root-user --mount --net true 2>/dev/null || { echo "no name spaces for users here"; exit 77; }
	exec unshare --map-root-user --mount --net "$0" inside
fi
mount -t tmpfs tmpfs /run
tmp=/run hasty=yes
. tests/fake/cluster.sh
cc -D_GNU_SOURCE -shared -fPIC -o devices.so "$fake/devices.c"
cp "$ringctl" ringctl # it may lie below /var/lib
captured_plan root 1 "$cluster_id" "${profile-}"
mkdir dev
for device in null zero urandom; do
	: >dev/$device
	mount --bind /dev/$device dev/$device
done
ln -s /proc/self/fd dev/fd
mount --rbind dev /dev
for folder in /sys /var/lib; do mount -t tmpfs tmpfs $folder; done
for tool in systemctl udevadm; do play $tool ''; done

on_devices() { LD_PRELOAD=/run/devices.so ./ringctl "$@"; }
answers() { ends "$1" on_devices "${@:3}" && says "$2"; } # STATUS TEXT WORD...
sums() { find /dev -type f -size +0 -exec cksum {} +; }
keeps() { # likewise, and no device changes
	sums >before
	answers "$@"
	sums | diff before - || fail "ringctl ${*:3} has written: $(cat said)"
}
