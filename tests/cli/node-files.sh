#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The texts of node_files(), as stamped, judged by the programs that will read them: for 2 to 7 nodes, both ways round.
set -eu
. tests/lib.sh
make_tmp
export DRBD_DRIVER_VERSION_OVERRIDE=8.4.11 # else drbdadm takes itself for version 9 where no module is loaded
tests/needs xorriso cpio drbdadm mdadm ssh-keygen bird findmnt grub-script-check systemd-tmpfiles || exit
tests/cli/mini-iso "$tmp/base.iso"
cd "$tmp"

# profile N STANDBY CABLES: c.conf, and each node's files in nodeK/
profile() {
	{
		printf '[cluster]\nname = c\nnetwork = 192.0.2.0/24\ngateway = 192.0.2.1\nstandby = %s\n' "$2"
		printf 'ssh-key = %s\n' "$(cat key.pub)"
		[ "$1" -gt 2 ] || printf '[cables]\ncount = %s\n' "$3"
		for k in $(seq "$1"); do printf '[node node%d]\naddress = 192.0.2.%d\n' "$k" $((k + 10)); done
	} >c.conf
	rm -rf node? out
	"$ringlet" iso c.conf -o out --base base.iso >said 2>&1 || fail "iso: $(cat said)"
	for k in $(seq "$1"); do
		xorriso -osirrox on -indev "out/c-node$k.iso" -extract /ringlet/plan.img plan.img >/dev/null 2>&1
		mkdir "node$k"
		(cd "node$k" && cpio -id --quiet <../plan.img && mv plan/root/* . && chmod -R u+rw .)
		rm -f plan.img
	done
}

# ask NODE ARGUMENT...: what drbdadm reads out of the node's files when it is run there.
ask() {
	node=$1
	shift
	printf 'include "drbd.d/global_common.conf";\ninclude "drbd.d/*.res";\n' >"$node/etc/drbd.conf"
	__DRBD_NODE__=$node drbdadm -c "$node/etc/drbd.conf" "$@" 2>errors || fail "drbdadm $*: $(cat errors)"
	if grep -v -e '__DRBD_NODE__' -e PRETENDING -e '^ *$' errors; then fail "drbdadm $* warns"; fi
}

# volume K HOME STANDBY: rK is on these two nodes, alike, as drbd0 and drbd1, and their addresses are each other's.
volume() {
	[ "$(echo node?/etc/drbd.d/"r$1.res" | wc -w)" = 2 ] || fail "r$1 is on" node?/etc/drbd.d/"r$1.res"
	cmp "node$2/etc/drbd.d/r$1.res" "node$3/etc/drbd.d/r$1.res" || fail "r$1 differs on its nodes"
	[ "$(ask "node$2" sh-dev "r$1") $(ask "node$2" sh-ll-dev "r$1")" = '/dev/drbd0 /dev/md/own' ] || fail "r$1 at home"
	[ "$(ask "node$3" sh-dev "r$1") $(ask "node$3" sh-ll-dev "r$1")" = '/dev/drbd1 /dev/md/copy' ] || fail "r$1 at its standby"
	for node in "node$2" "node$3"; do
		ask "$node" dump all >seen
		ip=$(sed -n "/^resource r$1 /,/^}/{/ on $node /,/}/s/.*address *ipv4 \([0-9.]*\):.*/\1/p}" seen)
		[ -n "$ip" ] || fail "no address of $node in: $(cat seen)"
		grep -qx "Address=$ip/32" "$node"/etc/systemd/network/05-lo.network || fail "r$1: $node has another address than $ip"
	done
}

# routes NODE: the routing daemon understands its configuration, and would not understand anything.
routes() {
	bird -p -c "$1/etc/bird/bird.conf" >said 2>&1 || fail "$1: $(cat said)"
	sed 's/neighbor/nieghbor/' "$1/etc/bird/bird.conf" >wrong.conf
	if bird -p -c wrong.conf >said 2>&1; then fail "bird accepts anything"; fi
}

ssh-keygen -q -t ed25519 -N '' -C 'admin@office' -f key
profile 3 previous 1

test_units() {
	cd "$project"
	# Only the first .link file that fits a port counts, and this one of Debian would rename USB cards.
	links=node/tree/etc/systemd/network
	[ "$( (ls $links && echo 73-usb-net-by-mac.link) | grep 'link$' | LC_ALL=C sort | tail -n 1)" = 73-usb-net-by-mac.link ] ||
		fail "udev would rename the ports: $(ls $links)"
	for link in "$links"/*.link; do grep -qx NamePolicy= "$link" || fail "$link would rename ports"; done
	# Pacemaker's own limit of two actions for each core is raised to 16, and never lowered.
	limit=$(sed -n "s/[\$][\$]/\$/; s/^ExecStartPre=.* -c '\(.*action_limit.*\) >.*/\1/p" node/tree/etc/systemd/system/pacemaker.service.d/ringlet.conf)
	[ "$(sh -c "nproc() { echo 8; }; $limit")" = PCMK_node_action_limit=16 ] || fail "8 cores do not get 16 actions"
	[ -z "$(sh -c "nproc() { echo 9; }; $limit")" ] || fail "9 cores get a lower limit than Pacemaker's"
	# Without memory, the cluster's daemons die last. Nothing that starts QEMU, restic or a login may hand that on.
	units=node/tree/etc/systemd/system
	for unit in corosync pacemaker sbd bird; do
		grep -qx OOMScoreAdjust=-900 $units/$unit.service.d/ringlet.conf || fail "$unit may die before a guest"
	done
	! grep -rs '^OOMScoreAdjust=-' $units/libvirtd.* $units/ssh.* node/units/ringlet-backup.* node/units/ringlet-care.* \
		node/units/ringlet-fill@.* node/units/ringlet-restore.* | grep . || fail "these hand their protection on"
	grep -qx Before=pacemaker.service $units/corosync-qdevice.service.d/ringlet.conf || fail "the device's vote would end before the guests"
	# Without a name server, looking up the profile's names takes seconds.
	! grep 'monitor hosts\|^After=.*hosts' node/units/ringlet-alarm.* node/units/ringlet-health.* || fail "checks or alarms wait for names"
	grep -qx Wants=ringlet-hosts.service node/units/ringlet-health.service || fail "nothing keeps the addresses"
	# These write to the root file system, and no timer starts them a second time.
	for unit in $units/console-setup.service.d/ringlet.conf node/units/ringlet-admins.service node/units/ringlet-cacert.service; do
		grep -qx Restart=on-failure "$unit" || fail "$unit would stay failed after a full disk"
	done
	# A layout is compiled unless the kernel has it already.
	condition=$(sed -n "s|/etc/|$tmp/etc/|g; s/^ExecCondition=//p" $units/console-setup.service.d/ringlet.conf)
	mkdir -p "$tmp/etc/default" "$tmp/etc/console-setup"
	compiles() { echo "XKBLAYOUT=\"$1\"" >"$tmp/etc/default/keyboard" && sh -c "$condition"; }
	for layout in de us,ru; do compiles $layout || fail "the layout $layout is not loaded"; done
	! compiles us || fail "the kernel's own layout is compiled"
	touch "$tmp/etc/console-setup/cached_setup_keyboard.sh"
	compiles us || fail "another layout would stay"
	# A boot removes the guests' AppArmor profiles, which a power cut may have spoiled. While the node runs, they stay.
	profiles=$tmp/node/etc/apparmor.d/libvirt
	mkdir -p "$profiles" && (cd "$profiles" && touch TEMPLATE.qemu libvirt-1)
	left_after() { # OPTION...
		grep '^r' node/tree/usr/lib/tmpfiles.d/ringlet.conf | systemd-tmpfiles --root "$tmp/node" --remove "$@" -
		(cd "$profiles" && echo *)
	}
	[ "$(left_after); $(left_after --boot)" = 'TEMPLATE.qemu libvirt-1; TEMPLATE.qemu' ] || fail "the profiles are: $(ls "$profiles")"
	# Each guest's profile names its own TPM, and no other.
	confine() { # NAME STAGE
		printf '<domain>\n  <name>x</name>\n  <uuid>%s</uuid>\n  <sysinfo><uuid>2</uuid></sysinfo>\n' $uuid |
			RINGLET_APPARMOR=$tmp/node/etc/apparmor.d node/tree/etc/libvirt/hooks/qemu.d/ringlet "$@"
	}
	uuid=00000000-0000-4000-8000-000000000001
	confine dc.1 stopped
	confine '*' prepare
	[ ! -e "$profiles/libvirt-$uuid" ] || fail "a profile is written without need"
	confine dc.1 prepare
	grep -qF '/{srv/*/guests/dc.1/tpm,' "$profiles/libvirt-$uuid" || fail "the guest's profile lacks its TPM"
	! grep -e sandbox -e 'guests/\*' "$profiles/libvirt-$uuid" || fail "the guest's profile opens more"
}

test_rings() {
	for n in 2 3 4 5 6 7; do
		for standby in previous next; do
			profile "$n" $standby 1 # CABLES counts with two nodes only
			routes node1
			routes "node$n"
			for k in $(seq "$n"); do
				if [ $standby = next ]; then other=$((k % n + 1)); else other=$(((k + n - 2) % n + 1)); fi
				volume "$k" "$k" "$other"
			done
		done
	done
}

test_two_nodes() {
	profile 2 previous 2
	volume 1 1 2
	volume 2 2 1
	routes node2
	set -- node1/etc/systemd/network/*
	[ $# = 6 ] || fail "two nodes with two cables: $*"

	# Two that nothing can fence: a primary goes on alone, and nobody is asked.
	ask node1 -d up r1 >calls
	grep -q -e --fencing=dont-care calls || fail "two nodes without a fencing: $(cat calls)"
	! grep -r fence-peer node1/etc/drbd.d || fail "a fence handler where there is no fencing"
	# A replacement that was started alone must not win against the survivor.
	[ "$(grep -oE -e '--after-sb-[012]pri=disconnect' calls | wc -l)" = 3 ] || fail "DRBD ends a split brain by itself: $(cat calls)"
}

# What drbdadm would tell the kernel.
test_drbd() {
	ask node1 -d up r1 >calls
	for option in --cram-hmac-alg=sha256 --protocol=C --verify-alg=crc32c --after-sb-0pri=disconnect; do
		grep -q -e "$option" calls || fail "no $option in: $(cat calls)"
	done
	# A lost half is noticed about when Corosync notices a lost node; whether the other one may go on is our answer.
	for option in --fencing=resource-and-stonith --ping-timeout=10 --timeout=15 --ko-count=28 --ping-int=2 --connect-int=3; do
		grep -q -e "$option" calls || fail "no $option in: $(cat calls)"
	done
	for handler in fence unfence; do
		ask node1 -d "$handler-peer" r1 >handled
		grep -q '^/bin/sh -c /usr/sbin/ringctl. volumes. '"$handler\$" handled || fail "the handler $handler-peer: $(cat handled)"
	done
	# What the kernel calls tells our handler the volume's name, and hands its answer on.
	cp node1/etc/drbd.d/global_common.conf kept
	cat >handler <<END
#!/bin/sh
echo "\$* \$DRBD_RESOURCE" >"$PWD/handled"
exit 4
END
	chmod +x handler
	sed -i "s,/usr/sbin/ringctl,$PWD/handler,g" node1/etc/drbd.d/global_common.conf
	status=0
	env -i DRBD_DRIVER_VERSION_OVERRIDE=8.4.11 __DRBD_NODE__=node1 PATH=/sbin:/usr/sbin:/bin:/usr/bin \
		drbdadm -c node1/etc/drbd.conf fence-peer r1 >/dev/null 2>&1 || status=$?
	[ "$status $(cat handled)" = "4 volumes fence r1" ] || fail "the handler was called as: $(cat handled), its answer $status"
	# DRBD would disconnect if the handler before a resync failed.
	env -i DRBD_DRIVER_VERSION_OVERRIDE=8.4.11 __DRBD_NODE__=node1 PATH=/sbin:/usr/sbin:/bin:/usr/bin \
		drbdadm -c node1/etc/drbd.conf before-resync-source r1 || fail "a failed rescue stops the resync"
	[ "$(cat handled)" = "monitor rescue r1" ] || fail "the handler was called as: $(cat handled)"
	sed -i 's/exit 4/exit 1/' handler
	env -i DRBD_DRIVER_VERSION_OVERRIDE=8.4.11 __DRBD_NODE__=node1 PATH=/sbin:/usr/sbin:/bin:/usr/bin \
		drbdadm -c node1/etc/drbd.conf before-resync-source r1 2>/dev/null && fail "an older replica fills a blank one"
	[ "$(cat handled)" = "volumes source r1" ] || fail "the handler was called as: $(cat handled)"
	mv kept node1/etc/drbd.d/global_common.conf
	# The kernel refuses to connect (UnknownMandatoryTag, invalid attribute value) with more than 63 characters.
	secret=$(sed -n 's/.*--shared-secret=\([^ ]*\).*/\1/p' calls)
	case ${#secret} in [1-9] | [1-5][0-9] | 6[0-3]) ;; *) fail "a shared secret of ${#secret} characters" ;; esac
	for option in --on-io-error=detach --c-max-rate=; do
		grep -q -e "$option" calls || fail "no $option in: $(cat calls)"
	done
}

# GRUB's menu leads where the file systems are, and by the serial line as extlinux.conf does.
test_grub() {
	grub=node1/etc/ringlet/grub.cfg
	grub-script-check $grub || fail "GRUB does not understand $grub"
	grep -q "\"\$id\" = $(sed -n 's,^UUID=\([^ ]*\) /boot .*,\1,p' node1/etc/fstab) " $grub || fail "$grub: /boot"
	grep -qF ',gpt2) (hd*,gpt2); do' $grub || fail "$grub asks one disk alone for the kernel"
	[ "$(sed -n 's/^.*if linux [^ ]* \(.*\); then$/\1/p' $grub)" = "$(sed -n 's/^\tAPPEND //p' node1/boot/extlinux/extlinux.conf | uniq)" ] ||
		fail "$grub and extlinux.conf start other command lines"
}

# ssh: each node knows all others by every name and address they have.
test_ssh() {
	for file in node1/etc/ssh/ssh_known_hosts node1/root/.ssh/authorized_keys node1/etc/ssh/ssh_host_ed25519_key.pub; do
		ssh-keygen -lf $file >said 2>&1 || fail "ssh-keygen -lf $file: $(cat said)"
	done
	[ "$(ssh-keygen -lf node1/root/.ssh/authorized_keys | wc -l)" = 2 ] || fail "authorized_keys: admin's and the nodes' own"
	for name in node1 node2 node3 192.0.2.11 192.0.2.13 node2-c1 node3-ring $(sed -n 's/^Address=\(.*\)\/.*/\1/p' node2/etc/systemd/network/*); do
		found=$(ssh-keygen -F "$name" -f node1/etc/ssh/ssh_known_hosts | sed 1d)
		[ -n "$found" ] || fail "$name is not in ssh_known_hosts"
		awk -v n="$name" '$1 == n || $2 == n { found = 1 } END { exit !found }' node1/etc/hosts || fail "$name is not in /etc/hosts"
	done
	for node in node1 node2 node3; do
		chmod 600 $node/etc/ssh/ssh_host_ed25519_key $node/root/.ssh/id_ed25519
		known=$(ssh-keygen -F $node -f node1/etc/ssh/ssh_known_hosts | sed '1d; s/^[^ ]* //')
		[ "$known" = "$(ssh-keygen -y -f $node/etc/ssh/ssh_host_ed25519_key | cut -d' ' -f1,2)" ] || fail "the host key of $node is another"
		mine=$(ssh-keygen -y -f $node/root/.ssh/id_ed25519 | cut -d' ' -f1,2)
		grep -q " $mine c\$" node1/root/.ssh/authorized_keys || fail "node1 does not let $node in"
	done
}

# mdadm understands every line: shown no device at all, it misses the four arrays and complains of nothing else.
# It speaks to root alone; being root in a name space of one's own will do, where that is allowed.
test_mdadm() {
	root=$([ "$(id -u)" -eq 0 ] || echo 'unshare --map-root-user')
	{ echo 'DEVICE /dev/null' && cat node1/etc/mdadm/mdadm.conf; } >mdadm.conf
	$root true 2>/dev/null || skip "no name spaces for users here"
	$root mdadm --assemble --scan --verbose --config mdadm.conf >said 2>&1 || true
	for array in boot root own copy; do
		grep -qx "mdadm: looking for devices for /dev/md/$array" said || fail "mdadm.conf: no $array: $(cat said)"
	done
	if grep -iE 'unknown|unrecogni|bad|ignor' said; then fail "mdadm.conf: $(cat said)"; fi
}

test_fstab() {
	findmnt --verify --tab-file node1/etc/fstab >said 2>&1 || true
	grep -q '^0 parse errors' said || fail "fstab: $(cat said)"
}

# Before Pacemaker starts, a machine has run for 15 s. What its installation took counts as well, but only once.
test_wait_before_pacemaker() {
	sed -n '/^ExecStartPre=/,/^Timeout/{/^Timeout/d; s/^ExecStartPre=[^'\'']*'\''//; s/'\''$//; s/\$\$/$/g; s/%%/%/g; p}' \
		node1/etc/systemd/system/pacemaker.service.d/ringlet-wait.conf |
		sed -e 's|/proc/uptime|uptime|' -e "s|/var/lib/ringlet|$tmp|" -e 's|/run/||; s|/usr/sbin/ringctl|sh barrier|' >before
	echo 'exit 2' >barrier # as an older release does
	waits() { # UPTIME SECONDS
		echo "$1.25 1.00" >uptime
		seconds=$(sh -c 'sleep() { echo "$1"; }; . ./before') || fail "before Pacemaker: exit status $?"
		[ "$seconds" = "$2" ] || fail "after $1 s Pacemaker waits '$seconds' s, not '$2'"
	}
	waits 4 11
	waits 15 0
	echo 6 >installer-seconds
	waits 4 5
	waits 4 11

	# The barrier ends only the first wait of a boot. If it fails or hangs, the wait keeps its length.
	sleeps() { # UPTIME BARRIER: true if the wait ran to its end
		echo "$1.25 1.00" >uptime
		echo "$2" >barrier
		rm -f slept
		sh -c 'sleep() { command sleep "$1" && : >slept; }; . ./before' >/dev/null 2>&1 || fail "before Pacemaker: exit status $?"
		[ -e slept ]
	}
	rmdir ringlet-waited
	! sleeps 0 'exit 0' || fail "the barrier did not end the wait"
	sleeps 14 'exit 0' || fail "the barrier ended the second wait of a boot"
	for barrier in 'exit 3' 'exec sleep 600'; do
		rmdir ringlet-waited
		sleeps 14 "$barrier" || fail "the wait ended early after: $barrier"
	done
}

run_cases "$@"
