#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# A guest goes from node1 to node3 by the real /usr/lib/ringlet/visit, and before each of its steps, in turn, each fault happens.
# Two played libvirts know where the guest is. It never runs twice, never goes on with old memory, and its disk never has two
# writers. When Pacemaker has looked, it runs on one of the nodes, or may boot because its QEMU is lost.
set -eu
VISIT=$(realpath node/tree/usr/lib/ringlet/visit)
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
cd "$tmp"
mkdir -p bin srv/r1/guests/web node1/ringlet node1/libvirt/qemu node3/ringlet node3/libvirt/qemu
export VISIT RINGLET_SRV=srv PATH="$tmp/bin:$PATH" LIVING=$$

# node1, node3: the guest's QEMU there. job: how far libvirt is. old: node3's memory is older than the disk. left: steps until
# the fault. reach: what node1 gets from node3.
cat >world <<'END'
. ./state
keep() {
	[ "$node1 $node3" != 'running running' ] || echo "it runs twice" >>wrong
	[ "$node3 $old" != 'running yes' ] || echo "it goes on with old memory" >>wrong
	[ "$node1 $lent" != 'running true' ] || echo "its disk has two writers" >>wrong
	echo "node1=$node1 node3=$node3 job=$job old=$old lent=$lent left=$left fault=$fault reach=$reach" >state
	echo "${node1:+$LIVING}" >node1/libvirt/qemu/web.pid
	echo "${node3:+$LIVING}" >node3/libvirt/qemu/web.pid
}
abort() { # a whole copy stays
	[ "$job" ] || return 0
	job= old=yes node1=${node1:+running}
	[ "$node3" = paused ] || node3=
}
step() {
	left=$((left - 1))
	[ $left -ne 0 ] || case $fault in
	killed) keep && kill -KILL 0 ;;
	aborted) abort ;;
	cut*) abort && reach=nothing ;;
	new-dead) abort && node3= reach=nothing ;;
	old-dead) node1= lent=false && abort && keep && kill -KILL 0 ;;
	esac
	case $job in # libvirt goes on, whoever looks
	1) job=2 node3=incoming ;;
	2) job=3 node1=paused ;;
	3) job=4 node3=paused ;;
	4) job= node1= ;;
	esac
	keep
}
END
cat >bin/virsh <<'END'
#!/bin/sh
. ./world
step
eval "own=\$$RINGLET_RUN"
case ${0##*/}:$1:$own in
ssh:*)
	while [ "${1#root@}" = "$1" ]; do shift; done
	[ "$reach" = all ] || exit 255
	export RINGLET_RUN=node3
	case $2 in
	*/visit) shift 2 && exec "$VISIT" "$@" ;;
	virsh) shift && exec "$@" ;;
	esac ;;
nc:-U:*)
	read -r _ && echo '{"return":{}}' && read -r line
	line=${line##*:} lent=${line%'}}'}
	keep
	echo '{"return":{}}' ;;
crm_mon:*) [ "$reach" != fenced ] || echo '<node name="node3" online="false" unclean="false"/>' ;;
virsh:*:) exit 1 ;;
virsh:dumpxml:*) printf '%s\n' "<disk device='disk'>" "<source file='disk'/>" "<target dev='vda'/>" '</disk>' ;;
virsh:domstate:incoming) echo 'paused (migrating)' ;;
virsh:domstate:*) echo "$own" ;;
virsh:domjobinfo:*) echo "${job:+Outgoing}" ;;
virsh:domjobabort:*) abort && keep ;;
virsh:resume:paused) eval "$RINGLET_RUN=running" && keep ;;
virsh:destroy:*) eval "$RINGLET_RUN=" && keep ;;
virsh:migrate:*)
	[ "$reach" = all ] && job=1
	while [ "$job" ]; do step; done
	[ ! "$node1" ] ;;
esac
END
printf '#!/bin/sh\n' | tee bin/getent bin/sync >bin/chown
# shellcheck disable=SC2016 # it expands that
printf '#!/bin/sh\n[ "$2" != is-active ]\n' >bin/systemctl
chmod +x bin/*
for tool in ssh nc crm_mon; do ln -s virsh bin/$tool; done

on() { RINGLET_RUN=$1 setsid -w "$VISIT" "$2" r1 ${3+"$3"} web >>said 2>&1 </dev/null; } # NODE VERB [NODE]
becomes() { sh -c ". ./world; $1; keep"; }
is() { grep -qE "$1" state; }

cases=0
for fault in killed aborted cut cut-and-crashed new-dead old-dead; do
	for at in $(seq 4 99); do # the first steps only look
		rm -f srv/r1/guests/web/away said
		echo "node1=running left=$at fault=$fault reach=all lent=false" >state
		becomes :
		{ on node1 try node3 || true; } 2>/dev/null
		! is 'left=[1-9]' || break
		may_boot=no
		if [ $fault = old-dead ]; then
			on node3 take || may_boot=yes
		else
			on node1 look || echo "it may boot before anybody knows that it is lost" >>wrong
			[ $fault != cut-and-crashed ] || becomes node1=
			if [ $fault = new-dead ]; then becomes reach=fenced; else becomes reach=all; fi
			{ on node1 look && on node1 look; } || may_boot=yes
		fi
		case $may_boot:$fault in
		yes:*-dead | yes:*-crashed) is '^node1= node3= .*lent=false' ;;
		no:old-dead) is '^node1= node3=running' ;;
		no:*) is '^node1=running node3= |^node1= node3=running .*lent=true' ;;
		*) false ;;
		esac || echo "at the end: may boot: $may_boot" >>wrong
		[ ! -e wrong ] || { echo "FAIL: $fault before step $at:" && cat wrong state said && exit 1; }
		cases=$((cases + 1))
	done
done
[ $cases -gt 50 ] || { echo "FAIL: only $cases cases"; exit 1; }
echo "seen: $cases interrupted moves"
