#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# A guest goes from node1 to node3 by the real ringctl, and before each of its steps, in turn, each fault happens. Two played
# libvirts know where the guest is. It never runs twice, never goes on with old memory, its disk never has two writers, and
# its TPM is never lost. When Pacemaker has looked, it runs on one of the nodes, or may boot because its QEMU is lost.
# shellcheck disable=SC2016,SC2015 # the tools expand it; whichever part is false, the test fails
# shellcheck disable=SC3013 # dash has -ef
set -eu
. tests/lib.sh
tests/needs socat || exit
export RINGCTL="$PWD/${BIN:-build/san}/ringctl-hasty" LD_LIBRARY_PATH="$PWD/${BIN:-build/san}/libvirt"
tmp=$(mktemp -d)
trap 'kill $lender; rm -rf "$tmp"' EXIT
show_evidence() { cat state said; }
cd "$tmp"
export PATH="$tmp/bin:$PATH" folder=srv/r1/guests/web
mkdir -p bin $folder
for node in node1 node3; do # both see the volume, and no process has this number
	mkdir -p $node/run/ringlet $node/run/libvirt/qemu $node/proc/sys/kernel $node/proc/4194305
	echo $node >$node/proc/sys/kernel/hostname
	printf 'qemu\0guest=web\0' >$node/proc/4194305/cmdline
	ln -s ../srv $node/srv
done
cat >$folder/domain.xml <<END
<domain><name>web</name><os><kernel>/$folder/kernel</kernel><nvram>/$folder/nvram.fd</nvram></os><devices>
<disk type='file' device='disk'><source file='/$folder/disk1.raw' index='1'/><target dev='vda'/></disk>
<tpm><backend><source type='dir' path='/$folder/tpm'/></backend></tpm></devices></domain>
END
: >$folder/kernel

# node1, node3: the guest's QEMU there. job: how far libvirt is. old: node3's memory is older than the disk. left: steps until
# the fault. reach: what node1 gets from node3. disk: QEMU's driver on node3.
# The state grows by a line each time and the last line counts, so that it is never empty and a failure shows who wrote what.
cat >world <<'END'
. ./state
there=node3/run/ringlet/visitors/$folder/tpm
keep() {
	[ "$node1 $node3" != 'running running' ] || echo "it runs twice" >>wrong
	[ "$node3 $old" != 'running yes' ] || echo "it goes on with old memory" >>wrong
	[ "$node1 $lent" != 'running true' ] || echo "its disk has two writers" >>wrong
	echo "node1=$node1 node3=$node3 job=$job old=$old lent=$lent left=$left fault=$fault reach=$reach disk=$disk # ${0##*/} $$" >>state
	echo "${node1:+4194305}" >node1/run/libvirt/qemu/web.pid
	echo "${node3:+4194305}" >node3/run/libvirt/qemu/web.pid
}
abort() { # a whole copy stays
	[ "$job" ] || return 0
	job= old=yes node1=${node1:+running}
	[ "$node3" = paused ] || { node3= && rm -f "$there"/*; }
}
kill_mover() { keep && read -r mover <mover && kill -KILL "$mover" 0; }
step() {
	left=$((left - 1))
	[ $left -ne 0 ] || case $fault in
	killed) kill_mover ;;
	aborted) abort ;;
	cut*) abort && reach=nothing ;;
	new-dead) abort && node3= reach=nothing ;;
	old-dead) node1= lent=false && abort && kill_mover ;;
	esac
	case $job in # libvirt goes on, whoever looks. It may delete the TPM of a guest that has left
	1) job=2 node3=incoming ;;
	2) job=3 node1=paused ;;
	3) job=4 node3=paused ;;
	4) job= node1= && rm -r "$folder/tpm" ;;
	esac
	keep
}
END
cat >bin/virsh <<'END'
#!/bin/sh
. ./world
step
eval "own=\$$NODE"
case ${0##*/}:$1:$own in
ssh:*)
	[ -z "${SOCKETS-}" ] || printf '%s\n' "$@" | grep ^ControlPath= >>"$SOCKETS"
	while [ "${1#root@}" = "$1" ]; do shift; done
	[ "$reach" = all ] || exit 255
	export NODE=node3
	case $2 in
	/usr/lib/ringlet/visit*) "$RINGCTL" visit ${2#* } --root "$PWD/node3" ;;
	virsh*) $2 ;;
	*) echo "$2" >>told ;;
	esac
	status=$?
	. ./state
	[ "$reach" = all ] && exit $status || exit 255 ;;
crm_mon:*)
	[ "$reach" = fenced ] && unclean=false || unclean=true
	echo "<pacemaker-result><summary/><nodes><node name='node3' online='false' unclean='$unclean'/></nodes>
		<status code='0'/></pacemaker-result>" ;;
virsh:create:*) echo "$NODE" >booted ;;
virsh:*:) exit 44 ;;
virsh:dumpxml:*) if [ "$NODE" = node1 ]; then cat "$folder/domain.xml"; else sed "s/ protocol=/ index='1'&/g" sent; fi ;;
virsh:domjobinfo:incoming) exit 1 ;;
virsh:domjobinfo:*) [ "$NODE" = node3 ] || echo "${job:+Outgoing}" ;;
virsh:domstate:*) echo "$own" ;;
virsh:domjobabort:*) abort && keep ;;
virsh:resume:paused) eval "$NODE=running" && keep ;;
virsh:destroy:*) eval "$NODE=" && keep ;;
virsh:qemu-monitor-command:*)
	case $3:$disk in
	*query*) echo "{\"return\":[{\"node-name\":\"libvirt-1-storage\",\"drv\":\"${disk#in-use-}\"}]}" && exit ;;
	*blockdev-del*:in-use*) echo '{"error":{"desc":"in use"}}' && exit ;;
	*blockdev-del*) disk=raw && keep ;;
	esac
	echo '{"return":{}}' ;;
virsh:migrate:*)
	echo "$4" >sent
	[ "$5" = --suspend ] || echo "it would go on before the lender may write" >>wrong
	[ "$NODE" = node1 ] || { node1=paused node3= && keep && exit; }
	[ "$reach" = all ] && job=1
	while [ "$job" ]; do step; done
	[ ! "$node1" ] || { printf 'no\nsuch\033processor\n' >&2 && exit 1; } ;; # ringctl shows blanks
esac
END
cat >bin/lender <<'END'
#!/bin/sh
while read -r line; do
	case $line in
	*query*) echo "{\"return\":[{\"node-name\":\"d2\",\"file\":\"/$folder/disk1.raw\"}]}" && continue ;;
	*set-active*)
		. ./world
		step
		line=${line##*:} lent=${line%'}}'}
		keep ;;
	esac
	echo '{"return":{}}'
done
END
cat >bin/systemctl <<'END'
#!/bin/sh
case $1:$2 in
start:ringlet-lend*) ln -f lender node1/run/ringlet/lend-r1 ;;
stop:ringlet-lend*) rm node1/run/ringlet/lend-r1 && . ./world && lent=false && keep ;;
esac
END
printf '#!/bin/sh\nprintf "%%s\\n" "$@"\n' >bin/qemu-storage-daemon
chmod +x bin/*
for tool in ssh crm_mon; do ln -s virsh bin/$tool; done
socat UNIX-LISTEN:lender,fork EXEC:bin/lender,setsid 2>/dev/null &
lender=$!
await 'the lender listens' test -S lender

on() { # NODE WORD...
	node=$1 && shift
	NODE=$node setsid -w sh -c 'echo $$ >mover && exec "$@"' - "$RINGCTL" "$@" --root "$tmp/$node" >>said 2>&1 </dev/null
}
becomes() { sh -c ". ./world; $1; keep"; }
is() { tail -n 1 state | grep -qE "$1"; }
begin() { # FAULT STEP
	rm -rf $folder/away $folder/tpm.kept said told booted node?/run/ringlet/lend-r1 node?/run/ringlet/visitors
	mkdir -p $folder/tpm
	echo keys >$folder/tpm/tpm2-00.permall
	echo "node1=running left=$2 fault=$1 reach=all lent=false disk=nbd" >state
	becomes :
}
tpm_has() { [ "$(cat $folder/tpm/tpm2-00.permall)" = "$1" ] && [ ! -e $folder/tpm.kept ]; }
luggage=run/ringlet/visitors/$folder

# Without a fault. What its TPM learns on node3 comes back with it, or to the volume when that follows, or when it ends there.
arrives() {
	begin none 0
	on node1 visit go r1 node3 web || fail "it did not go"
	is '^node1= node3=running .*lent=true' && [ "$(cat $folder/away)" = node3 ] || fail "it has not arrived"
	echo "$1" >node3/$luggage/tpm/tpm2-00.permall
}
# A shared ssh connection ends with the service that opened it, so no other service may use it.
for id in 0 1; do (export SOCKETS=sockets INVOCATION_ID=${id}123456789abcdef0123456789abcdef && arrives one); done
[ "$(sort -u sockets | wc -l)" = 2 ] || fail "two services do not have one connection each: $(cat sockets)"
arrives one
grep -qx "install .* /$luggage/kernel" told || fail "its kernel stays here: $(cat told)"
on node1 visit back r1 node3 web || fail "it did not come back"
is '^node1=running node3= .*lent=false' && [ ! -e $folder/away ] && [ ! -e node1/run/ringlet/lend-r1 ] || fail "it is not back"
[ node1/$luggage/tpm -ef $folder/tpm ] && grep -q "path=\"/$luggage/tpm\"" sent || fail "its TPM is not on the volume"
arrives two
becomes node3=
on node1 agent start r1 web && [ -e booted ] && tpm_has two || fail "it has ended there, and its TPM forgets"
arrives gone
becomes node3=
rm node3/$luggage/tpm/tpm2-00.permall
on node3 agent start r1 web && [ -e booted ] && tpm_has keys || fail "the second copy of its TPM is not used"
arrives three
becomes disk=in-use-nbd # QEMU refuses a file: the guest goes on over the export, and the next look tries again
on node3 agent start r1 web && [ -e $folder/away ] || fail "its disks count as files"
grep -qx "web: error: blockdev-del: in use (vda)" said || fail "nobody says why"
becomes disk=nbd
on node3 agent monitor r1 web && [ ! -e $folder/away ] && is 'disk=raw' || fail "it does not get its files"
[ node3/$luggage/tpm -ef $folder/tpm ] && tpm_has three || fail "its TPM is not on the volume"

# Its I/O thread goes along. Nodes of 0.6.0 ask first whether it may.
cp $folder/domain.xml plain
sed -i "s|<devices>|<iothreads>1</iothreads>&|; s|<source file|<driver iothread='1'/>&|" $folder/domain.xml
arrives one
grep -q iothread= sent || fail "it has lost its I/O thread"
mv plain $folder/domain.xml
: >said && on node3 visit iothreads r1 || fail "it does not answer"
matches '^yes$'

# A guest that cannot go ends the migration of all.
for verb in go try; do
	begin aborted 11
	ends 1 env NODE=node1 "$RINGCTL" visit $verb r1 node3 web --root "$tmp/node1"
	says 'web could not go to node3: no such processor'
done

# Names that QEMU would refuse, and a CD in two drives.
printf '%s\n' "3cx cdrom sda /srv/r1/iso/a & b.iso" "web cdrom sda /srv/r1/iso/a & b.iso" "web flash nvram /nvram.fd" \
	"web disk vda /disk1.raw" >node1/run/ringlet/disks-r1.list
"$RINGCTL" visit lend r1 --root "$tmp/node1" >said
[ "$(grep '"driver"' said | jq -r '"\(."node-name") \(.filename) \(.active) \(.locking)"')" = "d1 /srv/r1/iso/a & b.iso null off
d3 /nvram.fd true off
d4 /disk1.raw false null" ] || fail "these are lent"

cases=0
for fault in killed aborted cut cut-and-crashed new-dead old-dead; do
	for at in $(seq 6 99); do # the first steps only prepare
		begin $fault "$at"
		{ on node1 visit try r1 node3 web || true; } 2>/dev/null
		! is 'left=[1-9]' || break
		if [ $fault = old-dead ]; then
			on node3 agent start r1 web || echo "it does not start" >>wrong
		else
			on node1 agent monitor r1 web || echo "it may boot before anybody knows that it is lost" >>wrong
			[ $fault != cut-and-crashed ] || becomes node1=
			if [ $fault = new-dead ]; then becomes reach=fenced; else becomes reach=all; fi
			{ on node1 agent monitor r1 web && on node1 agent monitor r1 web; } || on node1 agent start r1 web
		fi
		case $([ -e booted ] && echo boots || echo runs):$fault in
		boots:*-dead | boots:*-crashed) is '^node1= node3= .*lent=false' && tpm_has keys ;;
		runs:old-dead) is '^node1= node3=running' && tpm_has keys ;;
		runs:*) if is '^node1=running node3= '; then grep -qx keys $folder/tpm/*; else
			is '^node1= node3=running .*lent=true' && grep -qx keys $folder/tpm.kept; fi ;;
		*) false ;;
		esac || echo "at the end: booted on $(cat booted), with: $(ls $folder $folder/tpm)" >>wrong
		[ ! -e wrong ] || fail "$fault before step $at: $(cat wrong)"
		cases=$((cases + 1))
	done
done
[ $cases -ge 66 ] || fail "only $cases cases"
echo "seen: $cases interrupted moves"
