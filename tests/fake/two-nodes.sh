# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # played programs expand their own words; cluster.sh sets the variables
# After cluster.sh: two nodes with ringlet, which get fencing and a third node.
installed() { # NODE MEDIUM
	plan_of "$2"
	[ ! -e cib.xml ] || mv cib.xml running.xml
	pretend "$1" plan/root
	[ ! -e running.xml ] || mv running.xml cib.xml
	mkdir -p "$1/dev/md"
	ln -s ../md126 "$1/dev/md/own"
	ln -s ../md125 "$1/dev/md/copy"
	printf '\n9 0 %s' '1048576 md126' '1048576 md125' '1048508 drbd0' >"$1/proc/partitions"
	printf '%s\n' 'version: 8.4.11' ' 0: cs:Connected ro:Primary/Secondary ds:UpToDate/UpToDate C r-----' >"$1/proc/drbd"
}

two_nodes() { # [LINE...]
	fake_systems crm_mon crmadmin crm_attribute nc ip networkctl drbdsetup drbdmeta wipefs umount
	fake_here
	mv bin/drbdadm state/
	play drbdadm '[ "$1" != get-gi ] || exec echo 0000000000000004:0; exec "$FAKE/state/drbdadm" "$@"'
	play ipmitool <<-'END'
		[ "$1" != lan ] || exec echo "IP Address              : 192.0.2.2${NODE#node}"
		[ "$IPMI_PASSWORD" != "pw'4711" ] || exec echo 'Chassis Power is on'
		echo 'Error: Unable to establish IPMI v2 / RMCP+ session' >&2; exit 1
	END
	# Until node1 knows node3, only the tunnel leads there. tests/net/61-newcomer.sh has the real one.
	on_ssh <<-'END'
		echo "$options" >>"$FAKE/lines"
		[ $NODE != node3 ] || grep -q node3 "$FAKE/node1/etc/hosts" || case $options in
		*HostName=10.254.254.19*) grep -qsx 192.0.2.13 "$FAKE/state/tunnel.$RINGLET_HERE" && [ -e "$FAKE/node3" ] ;;
		*) false ;;
		esac || no_route 192.0.2.13
	END
	printf '%s\n' '[cluster]' 'name = c' 'network = 192.0.2.0/24' 'gateway = 192.0.2.1' "ssh-key = $ssh_key me" "$@" \
		'[node node1]' 'address = 192.0.2.11' '[node node2]' 'address = 192.0.2.12' >c.conf
	succeeds "$ringlet" iso c.conf -o out --base base.iso
	for node in node1 node2; do
		installed $node out/c-$node.iso
		install -D base.iso $node/var/cache/ringlet/base.iso
	done
}
