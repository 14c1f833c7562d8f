#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# /usr/lib/ringlet/visit, by which guests go ahead of their volume, over tools that note how they were called: which of
# the two nodes a guest is on after each failure, and that its disks are never written to from both.
# shellcheck disable=SC2016 # the tools expand it
set -eu
visit=$(realpath node/tree/usr/lib/ringlet/visit)
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
fail() { echo "FAIL: $*"; exit 1; }
cd "$tmp"
export RINGLET_SRV="$tmp/srv" RINGLET_RUN="$tmp/run" PATH="$tmp/bin:$PATH" TMP="$tmp"
folder=$tmp/srv/r1/guests/web
mkdir -p bin "$folder" run/ringlet run/libvirt/qemu
cat >definition <<END
<domain type='qemu'>
  <os>
    <kernel>$folder/kernel</kernel>
  </os>
  <devices>
    <disk type='file' device='disk'>
      <driver name='qemu' type='raw' cache='none' io='native' discard='ignore'/>
      <source file='$folder/disk1.raw' index='1'/>
      <target dev='vda' bus='virtio'/>
      <alias name='virtio-disk0'/>
    </disk>
    <disk type='file' device='cdrom'>
      <driver name='qemu' type='raw'/>
      <target dev='sda' bus='sata'/>
      <readonly/>
    </disk>
  </devices>
</domain>
END
cat >bin/virsh <<"END"
#!/bin/sh
echo "virsh $*" | sed "s|$TMP||g" >>"$TMP/called"
case $1 in
dumpxml) cat "$TMP/definition" ;;
domstate) cat "$TMP/state" ;;
domjobinfo) cat "$TMP/job" ;;
domjobabort) : >"$TMP/job" ;;
qemu-monitor-command) # its disk is the lender's until that block node is deleted
	case $3 in
	*query-named-block-nodes*) echo "{\"return\":[{\"drv\":\"$(cat "$TMP/driver")\"}]}" ;;
	*) [ ! -e "$TMP/stubborn" ] || exec echo '{"error":{"desc":"in use"}}'
		case $3 in *blockdev-del*) echo raw >"$TMP/driver" ;; esac
		echo '{"return":{}}' ;;
	esac ;;
migrate)
	sed 's/.* --xml \([^ ]*\).*/\1/' <<-LINE | xargs cat >"$TMP/sent"
	$*
	LINE
	[ ! -e "$TMP/refuses" ] || [ "$(cat "$TMP/refuses")" = "not $2" ] || { cat "$TMP/why" >&2; exit 1; }
	rm "$RINGLET_RUN/libvirt/qemu/$2.pid" ;;
destroy) rm "$RINGLET_RUN/libvirt/qemu/web.pid" ;;
esac
END
cat >bin/ssh <<"END"
#!/bin/sh
while [ "${1#root@}" = "$1" ]; do shift; done
echo "$*" | sed "s|$TMP||g" >>"$TMP/called"
cat >/dev/null
answer=$(cat "$TMP/answer")
case "$*" in
*" there "*) exit "$answer" ;;
*"virsh migrate"*) [ -e "$TMP/refuses" ] || { printf '%s' "$TEST_PID" >"$RINGLET_RUN/libvirt/qemu/web.pid"; echo 1 >"$TMP/answer"; } ;;
*"virsh dumpxml"*) cat "$TMP/sent" ;;
esac
[ "$answer" -ne 255 ] || exit 255
END
cat >bin/nc <<"END"
#!/bin/sh
echo '{"QMP":{}}'
read -r _ && echo '{"return":{}}'
read -r line && echo "lender: $line" >>"$TMP/called"
echo '{"event":"DEVICE"}'
cat "$TMP/lender"
END
printf '#!/bin/sh\necho "systemctl $*" >>"$TMP/called"\n[ "$2" != is-active ]\n' >bin/systemctl
printf '#!/bin/sh\necho "10.0.0.${2%%%%-*} STREAM"\n' >bin/getent
printf '#!/bin/sh\necho node1\n' >bin/uname
printf '#!/bin/sh\ncat "$TMP/nodes"\n' >bin/crm_mon
printf '#!/bin/sh\n' >bin/sleep
printf '#!/bin/sh\n' >bin/chown
chmod +x bin/*
export TEST_PID=$$
echo '{"return":{}}' >lender
: >"$folder/kernel"
: >job
echo running >state
runs() { printf '%s' $$ >run/libvirt/qemu/web.pid; }
ended() { rm -f run/libvirt/qemu/web.pid; }
call() { # STATUS WORDS...
	wanted=$1 status=0
	shift
	: >called
	sh "$visit" "$@" >said 2>&1 </dev/null || status=$?
	[ $status -eq "$wanted" ] || fail "$*: exit status $status, not $wanted: $(cat said called)"
}
# did STEP...: the calls that decide where the guest runs and who writes to its disks, in their order.
did() {
	steps=$(sed -nE -e 's/^lender: .*"active":true.*/lend/p; s/^lender: .*"active":false.*/unlend/p' \
		-e 's/^virsh (migrate|resume|destroy) .*/\1/p; s/^root@[^ ]* virsh (migrate|resume|destroy) .*/\1-there/p' called | xargs)
	[ "$steps" = "$*" ] || fail "it did '$steps', not '$*': $(cat called)"
}
lends() { [ "$(sed -n 's/^systemctl \(start\|stop\) ringlet-lend@r1.*/\1/p' called | tail -n 1)" = start ]; }

# It goes: the lender may write when the old QEMU has ended, and then it goes on.
echo 0 >answer
runs
call 0 go r1 node3 web
did migrate lend resume-there
grep -q '^virsh migrate .* --suspend ' called || fail "it would go on before the lender may write: $(cat called)"
grep -q "^root@node3-ring .*/run/ringlet/boot/srv/r1/guests/web/kernel" called || fail "its kernel stays here: $(cat called)"
lends || fail "its disks are not lent: $(cat called)"
[ "$(cat "$folder/away")" = node3 ] || fail "nobody knows where it is"
[ "$(cat run/ringlet/disks-r1.list)" = "web disk vda $folder/disk1.raw" ] || fail "lent: $(cat run/ringlet/disks-r1.list)"
grep -q "<source protocol='nbd' name='$folder/disk1.raw'>" sent || fail "its disk is not reached from there: $(cat sent)"
# With its disks as files, it is what it was; only io= is chosen anew.
sh "$visit" files r1 <sent | diff - definition >difference || true
[ "$(grep -c '^[<>]' difference)" -le 4 ] || fail "$(cat difference)"
! grep -q nbd difference || fail "$(cat difference)"

# It comes back, and runs here when the lender has let go of its disks.
echo paused >state
call 0 back r1 node3 web
did migrate-there unlend resume
grep -q '^systemctl stop ringlet-lend@r1' called || fail "the lender stays: $(cat called)"
[ ! -e "$folder/away" ] || fail "it is taken for one that has gone"

# The lender cannot take its disks: it does not go on without them.
echo '{"error":{"desc":"Failed to get write lock"}}' >lender
echo 0 >answer
call 1 go r1 node3 web
did migrate lend
echo '{"return":{}}' >lender
rm "$folder/away"
runs

# It stays if it could not be migrated; a half copy is ended.
touch refuses
echo 1 >answer
call 1 go r1 node3 web
did migrate resume destroy-there
! lends || fail "the lender stays: $(cat called)"
[ ! -e "$folder/away" ] || fail "it is taken for one that has gone"
# The same where nobody insists: the only words on standard output say why.
echo "error: no such processor" >why
sh "$visit" try r1 node3 web 2>/dev/null >said || fail "a guest that stays ends it"
[ "$(cat said)" = "web could not go to node3: error: no such processor" ] || fail "why it stays: $(cat said)"
# The other one goes all the same, and keeps its disks.
mkdir "$folder/../db"
cp run/libvirt/qemu/web.pid run/libvirt/qemu/db.pid
echo "not db" >refuses
: >called
sh "$visit" try r1 node3 web db 2>/dev/null >said || fail "a guest that stays ends it"
[ "$(cat said)" = "web could not go to node3: error: no such processor" ] || fail "why it stays: $(cat said)"
{ [ ! -e "$folder/away" ] && [ "$(cat "$folder/../db/away")" = node3 ]; } || fail "where they are: $(cat "$folder"/../*/away)"
! grep "systemctl stop ringlet-visit" called || fail "db has no disks any more"
rm -r refuses why "$folder/../db"

# Whoever moved it was interrupted. Is it here (yes, no); had it arrived (-, going); what does the other node say (0: it runs,
# 1: it is not here, 2: not all of it is, 3: it stands still, 255: nothing, and it is a member, unclean, or off)? Then: does it
# run, what becomes of the mark, and who goes on.
while read -r here state at member status mark what; do
	case $here in yes) runs ;; *) ended ;; esac
	[ "$state" != - ] || state=
	echo "node3${state:+ $state}" >"$folder/away"
	echo "$at" >answer
	case $member in
	off) echo '<node name="node3" id="3" online="false" standby="false" unclean="false"/>' ;;
	unclean) echo '<node name="node3" id="3" online="false" standby="false" unclean="true"/>' ;;
	*) echo '<node name="node3" id="3" online="true" standby="false" unclean="false"/>' ;;
	esac >nodes
	case="$here $state $at $member"
	got=0
	: >called
	sh "$visit" look r1 web >said 2>&1 </dev/null || got=$?
	[ $got -eq "$status" ] || fail "$case: exit status $got: $(cat said called)"
	now=none
	[ ! -e "$folder/away" ] || now=$(tr ' ' - <"$folder/away")
	[ "$now" = "$mark" ] || fail "$case: the mark is now $now"
	goes=
	! grep -q "^virsh resume" called || goes=here
	! grep -q "^root@.*virsh resume" called || goes=${goes}there
	[ "${goes:-nobody}" = "$what" ] || fail "$case: $goes goes on: $(cat called)"
	# Before it goes on, the lender has to fit.
	case $goes in
	there) grep -m 1 "lender\|virsh resume" called | grep -q '"active":true' || fail "$case: it goes on too early: $(cat called)" ;;
	esac
	[ "$status" -eq 0 ] || ! grep -q '"active":true' called || fail "$case: it could be written to twice: $(cat called)"
done <<END
yes going 0 on 0 none here
yes going 1 on 0 none here
yes going 3 on 0 none here
yes going 255 on 0 node3-stayed here
yes going 255 off 0 none here
no going 0 on 0 node3 there
no going 1 on 1 none nobody
no going 2 on 0 node3-going nobody
no going 3 on 0 node3 there
no going 255 on 0 node3-going nobody
no going 255 unclean 0 node3-going nobody
no going 255 off 1 none nobody
yes - 0 on 0 node3 nobody
yes - 1 on 0 none here
yes - 2 on 0 node3 nobody
yes - 255 on 0 node3 nobody
yes - 255 off 1 none nobody
no - 0 on 0 node3 nobody
no - 1 on 1 none nobody
no - 3 on 0 node3 there
no - 255 unclean 0 node3 nobody
no - 255 off 1 none nobody
END
# libvirt still sends it, or somebody moves it: that is left alone.
runs
echo "Operation: Outgoing migration" >job
echo node3 going >"$folder/away"
echo 0 >answer
call 0 look r1 web
did
[ "$(cat "$folder/away")" = "node3 going" ] || fail "the mark was changed"
flock run/ringlet/visit-r1.lock sh "$visit" look r1 web || fail "it is taken for one that does not run"

# Who moves it next ends that first, and it goes with the others.
: >called
sh "$visit" go r1 node3 web >said 2>&1 || fail "it did not go: $(cat said)"
[ "$(cat "$folder/away")" = node3 ] || fail "it has not gone: $(cat "$folder/away")"
grep -E 'domjobabort|migrate|destroy' called | cut -d ' ' -f 1-3 | diff - /dev/fd/3 3<<END || fail "not in this order"
virsh domjobabort web
root@node3-ring virsh destroy
virsh migrate web
END

# The volume has followed it. Memory that may be old is not used.
ended
echo node1 >"$folder/away"
call 1 take r1 web
did
runs
echo node1 going >"$folder/away"
call 1 take r1 web
did destroy
runs
echo node1 >"$folder/away"
sed "s/<source protocol='nbd' name='[^']*'/& index='1'/" sent >definition
echo nbd >driver
touch stubborn # QEMU refuses the files: the guest goes on over the lender, and the next look tries again
call 0 take r1 web
did resume
[ -e "$folder/away" ] || fail "its disks count as files"
! grep "systemctl stop ringlet-visit" called || fail "it has no disks any more"
rm stubborn
call 0 take r1 web
[ ! -e "$folder/away" ] || fail "it is still away"
grep -q '"node-name":"ringlet-vda","driver":"file","filename":"/srv/r1/guests/web/disk1.raw","aio":"native","read-only":false' called || fail "$(cat called)"
