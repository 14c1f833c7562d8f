#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The agent ocf:ringlet:filesystem over a stock agent and a ringctl that only say how they were called.
set -eu
. tests/lib.sh
agent=$(realpath node/tree/usr/lib/ocf/resource.d/ringlet/filesystem)
make_tmp
cd "$tmp"

mkdir -p bin ocf/resource.d/heartbeat proc/self srv/r1
export OCF_ROOT="$tmp/ocf" RINGLET_PROC="$tmp/proc" RINGLET_SRV="$tmp/srv" OCF_RESKEY_volume=r1 PATH="$tmp/bin:$PATH" CALLED="$tmp/called"
cat >ocf/resource.d/heartbeat/Filesystem <<'END'
#!/bin/sh
echo "$OCF_RESOURCE_TYPE $1 $OCF_RESKEY_device $OCF_RESKEY_directory $OCF_RESKEY_fstype $OCF_RESKEY_options" >>"$CALLED"
END
cat >bin/ringctl <<'END'
#!/bin/sh
echo "ringctl $*" >>"$CALLED"
[ ! -e "$CALLED.type" ] || cat "$CALLED.type"
[ ! -e "$CALLED.status" ] || { echo "r1 is not as it should be" >&2; exit "$(cat "$CALLED.status")"; }
END
tee bin/mount >bin/umount <<'END'
#!/bin/sh
[ -e "$CALLED.plain" ] && echo "${0##*/} $*" >>"$CALLED"
END
chmod +x ocf/resource.d/heartbeat/Filesystem bin/*
: >proc/self/mounts

agent() { # STATUS ACTION; what it called has to be standard input
	status=0
	: >called
	setsid -w "$agent" "$2" >said 2>&1 || status=$?
	[ $status -eq "$1" ] || fail "$2: exit status $status, not $1: $(cat said)"
	diff - called || fail "$2 did not call what is expected"
}
stock="/dev/drbd/by-res/r1/0 $tmp/srv/r1 ext4 relatime,errors=remount-ro"

touch called.plain
agent 0 start <<END
ringctl volumes prepare r1
mount -t ext4 -o relatime,errors=remount-ro,X-mount.mkdir /dev/drbd/by-res/r1/0 $tmp/srv/r1
END
echo "umount $tmp/srv/r1" | agent 0 stop
echo xfs >called.type
agent 0 start <<END
ringctl volumes prepare r1
mount -t xfs -o relatime,X-mount.mkdir /dev/drbd/by-res/r1/0 $tmp/srv/r1
END
rm called.type
# The backups' tables outlast an orderly unmount, but no crash, and no mount by a release that does not know them.
mounts() { "$agent" start >said 2>&1 || fail "it is not mounted: $(cat said)"; }
mkdir srv/r1/.tables
"$agent" stop && mounts
[ -d srv/r1/.tables ] || fail "the next backups would read everything"
mounts
[ ! -e srv/r1/.tables ] || fail "tables are trusted after a crash"
mkdir srv/r1/.tables
"$agent" stop && : >>srv/r1/.ringlet && mounts
[ ! -e srv/r1/.tables ] || fail "tables are trusted after 0.6.0 has had the volume"
# The cluster knows that a newborn volume lacks its guests before it knows that the volume is mounted.
cp bin/mount bin/crm_attribute
cp bin/mount bin/systemctl
touch srv/r1/.restore
OCF_RESKEY_CRM_meta_on_node=node1 agent 0 start <<END
ringctl volumes prepare r1
mount -t ext4 -o relatime,errors=remount-ro,X-mount.mkdir /dev/drbd/by-res/r1/0 $tmp/srv/r1
crm_attribute --lifetime forever --node node1 --name ringlet-newborn-r1 --update r1 waits for its guests from the backup
systemctl start --no-block ringlet-restore.service
END
rm srv/r1/.restore bin/crm_attribute bin/systemctl
# From here on these two fail.
rm called.plain
agent 0 start <<END
ringctl volumes prepare r1
Filesystem start $stock
END
echo "Filesystem stop $stock" | agent 0 stop
echo "Filesystem validate-all $stock" | agent 0 validate-all
# What ringctl refuses would be refused on the other node, too; what it could not find out, maybe not.
echo 1 >called.status
echo "ringctl volumes prepare r1" | agent 6 start
[ "$(cat said)" = "ocf-exit-reason:r1 is not as it should be" ] || fail "said: $(cat said)"
echo 3 >called.status
echo "ringctl volumes prepare r1" | agent 1 start

# Whether it is mounted is read from the kernel, without any process.
other="/dev/md/root / ext4 rw,relatime 0 0
/dev/drbd1 $tmp/srv/r10 ext4 rw,relatime 0 0"
echo "$other" >proc/self/mounts
agent 7 monitor </dev/null
printf '%s\n' "$other" "/dev/drbd0 $tmp/srv/r1 ext4 rw,relatime,errors=remount-ro 0 0" >proc/self/mounts
agent 0 monitor </dev/null
agent 0 status </dev/null
# One that an error stopped opens no file any more, like /dev/tty without a terminal; it may be called "rw" still.
[ -f srv/r1/.ringlet ] || fail "nothing is there to be opened"
ln -sf /dev/tty srv/r1/.ringlet
agent 1 monitor </dev/null
grep -q "read-only after an error" said || fail "said: $(cat said)"
rm srv/r1/.ringlet
agent 0 monitor </dev/null
printf '%s\n' "$other" "/dev/drbd0 $tmp/srv/r1 ext4 ro,relatime,errors=remount-ro 0 0" >proc/self/mounts
agent 1 monitor </dev/null
grep -q "read-only after an error" said || fail "said: $(cat said)"
printf '%s\n' "$other" "/dev/drbd0 $tmp/srv/r1 ext4 rw,relatime,errors=remount-ro,emergency_ro 0 0" >proc/self/mounts
agent 1 monitor </dev/null
printf '%s\n' "$other" "/dev/sda1 $tmp/srv/r1 ext4 rw,relatime 0 0" >proc/self/mounts
agent 7 monitor </dev/null

agent 3 migrate_to </dev/null
"$agent" meta-data | xmllint --noout --nonet - || fail "its metadata are no XML"

# Guests that have gone ahead, or have not taken their disks yet, must not keep it mounted.
export RINGLET_RUN="$tmp/run"
mkdir -p run/ringlet
touch run/ringlet/lend-r1 run/ringlet/disks-r1 run/ringlet/fill-r1
# shellcheck disable=SC2016 # it expands that
printf '#!/bin/sh\necho "systemctl $*" >>"$CALLED"\n' >bin/systemctl
chmod +x bin/systemctl
printf '%s\n' "systemctl stop ringlet-lend@r1.service" "systemctl stop ringlet-visit@r1.service" "systemctl stop ringlet-fill@r1.service" \
	"Filesystem stop $stock" | agent 0 stop
# Guests that are here already no longer ask the old node, which may be dead.
# shellcheck disable=SC2016 # it expands that
printf '#!/bin/sh\necho "visit $*" >>"$CALLED"\n' >bin/visit
chmod +x bin/visit
touch run/ringlet/parting-r1
rm called.status
RINGLET_VISIT=$tmp/bin/visit agent 0 start <<END
ringctl volumes prepare r1
Filesystem start $stock
visit turn r1
END
[ ! -e run/ringlet/parting-r1 ] || fail "visitors' disks would not be served again"
