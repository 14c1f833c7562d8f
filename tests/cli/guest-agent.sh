#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The agent ocf:ringlet:guest over a stock agent that only says how it was called: what is answered without it, when
# memory is saved and restored, and that saved memory is never restored twice.
set -eu
agent=$(realpath node/tree/usr/lib/ocf/resource.d/ringlet/guest)
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
fail() { echo "FAIL: $*"; exit 1; }
cd "$tmp"

folder=$tmp/srv/r1/guests/web
mkdir -p bin ocf/resource.d/heartbeat run/libvirt/qemu run/ringlet
cat >disks-of-web <<END
 Type   Device   Target   Source
------------------------------------
 file   cdrom    sda      $tmp/srv/r1/iso/a file.iso
 file   disk     vda      $folder/disk1.raw
 file   disk     vdb      $folder/disk2.raw

END
export OCF_ROOT="$tmp/ocf" RINGLET_SRV="$tmp/srv" RINGLET_RUN="$tmp/run" OCF_RESKEY_name=web OCF_RESKEY_volume=r1
export PATH="$tmp/bin:$PATH"
cat >ocf/resource.d/heartbeat/VirtualDomain <<'END'
#!/bin/sh
echo "$OCF_RESOURCE_TYPE $1 ${OCF_RESKEY_config#"$RINGLET_SRV"} ${OCF_RESKEY_hypervisor} snapshot=${OCF_RESKEY_snapshot#"$RINGLET_SRV"}${OCF_RESKEY_CRM_meta_timeout:+ within $((OCF_RESKEY_CRM_meta_timeout / 1000)) s}" \
	>>"$RINGLET_SRV/../called"
[ ! -e "$RINGLET_SRV/../hangs" ] || exit 124 # as timeout has it
saved=$OCF_RESKEY_snapshot/web.state
case $1 in
start) [ ! -e "$saved" ] || { grep -q good "$saved" && rm "$saved"; } ;;
esac
END
cat >bin/virsh <<"END"
#!/bin/sh
tmp=$RINGLET_SRV/..
echo "virsh $*" | sed "s|$RINGLET_SRV||g" >>"$tmp/called"
case $1 in
domblklist) cat "$tmp/disks" ;;
snapshot-create-as)
	file=${6#file=} file=${file%,snapshot=external}
	echo good >"$file"
	[ ! -e "$tmp/busy" ] || until [ -e "$tmp/paused" ]; do sleep 0.1; done ;; # its memory changes faster than it is written
suspend) touch "$tmp/paused" ;;
resume) rm -f "$tmp/paused" ;;
restore) grep -q good "$2"; exit ;;
esac
[ ! -e "$tmp/full" ] || exit 1
case $1 in save | destroy) rm -f "$tmp/run/libvirt/qemu/web.pid" ;; esac
END
cat >bin/systemctl <<"END"
#!/bin/sh
cat "$RINGLET_SRV/../pacemaker"
END
cat >bin/timeout <<"END"
#!/bin/sh
echo "$*" >>"$RINGLET_SRV/../limits"
shift 2
exec "$@"
END
chmod +x ocf/resource.d/heartbeat/VirtualDomain bin/*
echo active >pacemaker

new() { rm -rf srv run/libvirt/qemu/*; mkdir -p "$folder"; echo "<domain><name>web</name></domain>" >"$folder/domain.xml"; }
runs() { printf '%s' $$ >run/libvirt/qemu/web.pid; }
agent() { # STATUS ACTION; what it called has to be standard input
	status=0
	: >called
	"$agent" "$2" >said 2>&1 || status=$?
	[ $status -eq "$1" ] || fail "$2: exit status $status, not $1: $(cat said)"
	diff - called || fail "$2 did not call what is expected"
}
config="/r1/guests/web/domain.xml qemu:///system"

# Asked where the volume is not, or where the guest does not run, it answers by itself.
mkdir srv
agent 7 monitor </dev/null
agent 0 stop </dev/null
new
agent 7 monitor </dev/null
agent 0 stop </dev/null
printf '%s\n' 4194305 >run/libvirt/qemu/web.pid # a process that cannot be
agent 7 monitor </dev/null
# A process that may not be the guest's is judged by the stock agent.
runs
echo "VirtualDomain monitor $config snapshot=" | agent 0 monitor
echo "VirtualDomain stop $config snapshot= within 180 s" | agent 0 stop
# libvirt hangs: the guest is well as long as its process is there, and is stopped by ending that.
qemu() { # NAME
	sh -c 'echo >begun; while sleep 0.1; do :; done' qemu-system-x86_64 -name "guest=$1,debug-threads=on" &
	printf '%s' $! >run/libvirt/qemu/web.pid
	until [ -e begun ]; do sleep 0.1; done
	rm begun
}
touch hangs
qemu web
agent 0 monitor </dev/null
echo '<on_crash>preserve</on_crash>' >>"$folder/domain.xml"
echo "VirtualDomain monitor $config snapshot=" | agent 0 monitor
echo "VirtualDomain stop $config snapshot= within 180 s" | agent 0 stop
! kill -0 $! 2>/dev/null || fail "its process is left"
# A process that only has the number of the guest's is let be.
qemu web2
echo "VirtualDomain monitor $config snapshot=" | agent 124 monitor
echo "VirtualDomain stop $config snapshot= within 180 s" | agent 0 stop
kill $! || fail "another guest was ended"
rm hangs
runs
# It runs, and its volume is gone: that is said, and stop ends it.
rm "$folder/domain.xml"
agent 0 monitor </dev/null
echo "virsh destroy web" | agent 0 stop

new
echo "VirtualDomain start $config snapshot= within 180 s" | agent 0 start
# keep: saved when it stops, and no longer there once it was started. It is empty if an older ringctl made it.
touch "$folder/keep"
runs
echo "virsh save web /r1/guests/web/web.state" | agent 0 stop
echo good >"$folder/web.state"
echo "virsh restore /r1/guests/web/restoring/web.state --running" | agent 0 start
[ "$(ls "$folder")" = domain.xml ] || fail "left over: $(ls "$folder")"
# While Pacemaker stops, less time is left: what does not fit into it is shut down.
for word in "active 3300" "inactive 3300" "deactivating 840"; do
	echo "${word% *}" >pacemaker
	: >limits
	touch "$folder/keep"
	runs
	echo "virsh save web /r1/guests/web/web.state" | agent 0 stop
	grep -q "^-v ${word#* } virsh save" limits || fail "$word: $(cat limits)"
done
echo active >pacemaker
# It cannot be saved, or not in time: it goes on, and has as long to shut down as any other.
runs
touch "$folder/keep" full
agent 0 stop <<END
virsh save web /r1/guests/web/web.state
virsh domjobabort web
VirtualDomain stop $config snapshot= within 180 s
END
rm full

# With a size in "keep" its memory is saved while it runs. Its disks are named, and the file gets its name at the end.
saves="virsh domblklist web --details
virsh snapshot-create-as web --no-metadata --live --memspec file=/r1/guests/web/web.new.state,snapshot=external\
 --diskspec vda,snapshot=manual --diskspec vdb,snapshot=manual"
echo 4000 >"$folder/keep"
runs
cp disks-of-web disks
printf '%s\n' "$saves" "virsh destroy web" | agent 0 stop
[ "$(echo "$folder"/*)" = "$folder/domain.xml $folder/keep $folder/web.state" ] || fail "saved is: $(ls "$folder")"
echo "virsh restore /r1/guests/web/restoring/web.state --running" | agent 0 start
# It dirties its memory faster than that is written: at that size it stands still, so that the pass can end.
runs
echo 4 >"$folder/keep"
touch busy
printf '%s\n' "$saves" "virsh suspend web" "virsh destroy web" | agent 0 stop
rm busy paused "$folder/web.state"
# It cannot be saved, as with a device that is passed through, or the volume is full: it goes on, and shuts down.
runs
touch full
agent 0 stop <<END
$saves
virsh domjobabort web
virsh resume web
VirtualDomain stop $config snapshot= within 180 s
END
rm full
[ "$(echo "$folder"/*)" = "$folder/domain.xml $folder/keep" ] || fail "left over: $(ls "$folder")"
# Without a disk of its own, and without room for more than one pass, it stands still from the beginning.
head -n 3 disks-of-web >disks
echo 4000 >"$folder/keep"
printf '%s\n' "virsh domblklist web --details" "virsh save web /r1/guests/web/web.state" | agent 0 stop
echo 0 >"$folder/keep"
runs
echo "virsh save web /r1/guests/web/web.state" | agent 0 stop
rm "$folder/keep"
runs
# Saving it was interrupted: it goes on. Not while somebody is at it.
echo half >"$folder/web.new.state"
echo now >run/ringlet/saving-web
exec 9>>run/ringlet/saving-web
flock 9
echo "VirtualDomain monitor $config snapshot=" | agent 0 monitor
exec 9>&-
agent 0 monitor <<END
virsh domjobabort web
virsh resume web
VirtualDomain monitor $config snapshot=
END
echo "VirtualDomain monitor $config snapshot=" | agent 0 monitor
# Its node died meanwhile: the other one boots it.
rm run/libvirt/qemu/web.pid
echo half >"$folder/web.new.state"
echo "VirtualDomain start $config snapshot= within 180 s" | agent 0 start
[ "$(ls "$folder")" = domain.xml ] || fail "left over: $(ls "$folder")"

# It cannot be restored: set aside, and booted.
echo bad >"$folder/web.state"
touch "$folder/keep"
agent 0 start <<END
virsh restore /r1/guests/web/restoring/web.state --running
VirtualDomain start $config snapshot= within 180 s
END
[ "$(echo "$folder"/*)" = "$folder/domain.xml $folder/web.state.failed" ] || fail "not set aside: $(ls "$folder")"
# The node died while it was restoring: the guest may have run since, so that memory is not used again.
new
mkdir "$folder/restoring"
echo good >"$folder/restoring/web.state"
echo "VirtualDomain start $config snapshot= within 180 s" | agent 0 start
[ "$(echo "$folder"/*)" = "$folder/domain.xml $folder/web.state.failed" ] || fail "restored twice: $(ls "$folder")"
# There is no room for a folder: the memory gets out of the way of the next start all the same, or the guest does not start.
new
echo good >"$folder/web.state"
printf '#!/bin/sh\nexit 1\n' >bin/mkdir
chmod +x bin/mkdir
echo "VirtualDomain start $config snapshot= within 180 s" | agent 0 start
[ "$(echo "$folder"/*)" = "$folder/domain.xml $folder/web.state.failed" ] || fail "to be restored later: $(ls "$folder")"
echo good >"$folder/web.state"
cp bin/mkdir bin/mv
agent 1 start </dev/null
rm bin/mkdir bin/mv
# A copy of another guest's folder.
echo "<domain><name>web2</name></domain>" >"$folder/domain.xml"
agent 1 start </dev/null
# While it is copied to another volume it is not started; afterwards what that has left is no obstacle.
new
exec 9>run/ringlet/moving-web
flock 9
agent 1 start </dev/null
grep -qx "ocf-exit-reason:web is being moved to another volume" said || fail "$(cat said)"
exec 9>&-
echo "VirtualDomain start $config snapshot= within 180 s" | agent 0 start

agent 3 migrate_to </dev/null
"$agent" meta-data | xmllint --noout --nonet - || fail "its metadata are no XML"

# It went ahead of its volume. Pacemaker hears that it runs, and stopping it here leaves it alone, unless somebody wants it off.
cat >bin/visit <<"END"
#!/bin/sh
[ "$1" != files ] || exec sed "s/nbd/file/"
echo "visit $*" >>"$RINGLET_SRV/../called"
exit "$(cat "$RINGLET_SRV/../visited")"
END
printf '#!/bin/sh\necho node1\n' >bin/uname
# shellcheck disable=SC2016 # it expands that
printf '#!/bin/sh\nexit "$(cat "$RINGLET_SRV/../wanted")"\n' >bin/cibadmin
chmod +x bin/*
export RINGLET_VISIT="$tmp/bin/visit"
new
echo node3 >"$folder/away"
echo 0 >visited
echo 105 >wanted
echo "visit look r1 web" | agent 0 monitor
echo "visit look r1 web" | agent 0 start
agent 0 stop </dev/null
echo 0 >wanted
echo "visit end r1 web" | agent 0 stop
# It runs nowhere, so it starts here.
echo 1 >visited
echo "visit look r1 web" | agent 7 monitor
printf '%s\n' "visit look r1 web" "VirtualDomain start $config snapshot= within 180 s" | agent 0 start
# It is on its way when it has to stop: its move must not delay that.
runs
echo node3 going >"$folder/away"
printf '%s\n' "virsh domjobabort web" "visit wait r1 web" "VirtualDomain stop $config snapshot= within 180 s" | agent 0 stop
# The volume has followed it: it goes on, or boots if it has ended.
echo node1 >"$folder/away"
echo 0 >visited
echo "visit take r1 web" | agent 0 start
printf '%s\n' "visit take r1 web" "VirtualDomain monitor $config snapshot=" | agent 0 monitor
echo 1 >visited
printf '%s\n' "visit take r1 web" "VirtualDomain start $config snapshot= within 180 s" | agent 0 start
[ ! -e "$folder/away" ] || fail "it is taken for one that has gone"
# Its memory was saved later. The disks are files again.
new
echo "good <source protocol='nbd' name='disk1.raw'>" >"$folder/web.state"
agent 0 start <<END
virsh save-image-dumpxml /r1/guests/web/restoring/web.state
virsh restore /r1/guests/web/restoring/web.state --xml $tmp/run/ringlet/restored-web.xml --running
END
