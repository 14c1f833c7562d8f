#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# One story is played twice: with short names, and with the longest that are allowed, which differ only in their last
# letter. Both times ringlet and ringctl have to say and store the same, but for the names.
# shellcheck disable=SC2016,SC2154 # played programs expand their own words; tests/fake/backups.sh sets variables
set -eu
limits='cluster:15 node:11 guest:32 snapshot:40 admin:31 iso:236 vlan:63'
name() { # short|long KIND LAST-LETTER
	local limit=${limits#*"$2":} padding
	printf -v padding '%*s' $((${limit%% *} - ${#2} - 2)) ''
	[ "$1" = long ] || padding=
	echo "$2${padding// /x}z$3"
}

if [ $# = 0 ]; then
	tests/needs jq perl qemu-img xorriso crm_simulate || exit
	out=$(mktemp -d) && trap 'rm -rf "$out"' EXIT
	for length in short long; do
		"$0" $length >"$out/$length" || { status=$? && tail -n 30 "$out/$length" && exit $status; }
	done
	[ -z "${SHOW-}" ] || cat "$out/long"
	shorten=
	for kind in $limits; do
		for last in a b c; do shorten+="s/$(name long "${kind%:*}" $last)/$(name short "${kind%:*}" $last)/g;"; done
	done
	# Ids follow from names, and columns and line ends from their lengths.
	words() { sed -E "$shorten"'s/tmp\.\w+|--+//g; s/[0-9a-f:-]{8,}|[0-9.]+/N/g' "$out/$1" | tr -s ' \n' '\n'; }
	diff -U 8 <(words short) <(words long)
	exit
fi

cluster=$(name "$1" cluster a) admin=$(name "$1" admin a) vlan=$(name "$1" vlan a) iso=$(name "$1" iso a).iso
n1=$(name "$1" node a) n2=$(name "$1" node b) n3=$(name "$1" node c)
g1=$(name "$1" guest a) g2=$(name "$1" guest b) g3=$(name "$1" guest c)
s1=$(name "$1" snapshot a) s2=$(name "$1" snapshot b)
. tests/fake/backups.sh
sed -i "s/node1/$n1/; s/node2/$n2/; s/node3/$n3/; s/^name = demo/name = $cluster\nguest-vlan = 20 $vlan/" blank.{conf,xml} /etc/ringlet/node.ini
printf '[web]\nadmin = %s\n[alarm]\nhook = https://192.0.2.99/\n' "$admin" >>blank.conf
anew && rm root/srv/r1/.restore
mkdir -p root/var/lib/ringlet root/run/ringlet/events{,-state}
play ringctl 'exec "$RINGCTL" "$@" --root "$FAKE/root"'
tell() { # STATUS COMMAND...
	echo "\$ ${2##*/} ${*:3}"
	ends "$@"
	cat said
}
ctl() { tell 0 ringctl "$@"; }
both() { ctl "$@" && ctl "$@" --json; }

tell 0 "$ringlet" plan blank.conf
says "to-$n2"
tell 0 "$ringlet" plan blank.conf --json
tell 0 "$ringlet" plan blank.conf "$n3"

cd_image cd.iso
ctl storage upload r1 "$iso" --size "$(wc -c <cd.iso)" <cd.iso
exec </dev/null
export RINGLET_USER=$admin
ctl guest create "$g1" --memory 64M --disk 1M --emulate --iso "$tmp/root/srv/r1/iso/$iso" --network "$vlan"
ctl guest create "$g2" --memory 64M --disk 1M --emulate --no-autostart
ctl guest set "$g2" --after "$g1"
sed -i "s|\(['\"]\)/srv/|\1$tmp/root/srv/|" "$guests"/*/domain.xml # a copy looks for disks without --root
for snapshot in "$s1" "$s2"; do ctl guest snapshot "$g1" "$snapshot" && sleep 1; done # lists go by their seconds
both guest snapshots "$g1"
ctl guest rollback "$g1" "$s1" --yes
ctl guest clone "$g1" "$g3" --snapshot "$s2"
ctl guest remove "$g3" --yes
ctl guest stop "$g1"
ctl guest rename "$g1" "$g3"
ctl guest rename "$g3" "$g1"
ctl guest export "$g2"
for guest in "$g1" "$g2"; do both guest show "$guest"; done
both guest list
both storage list r1
says "$iso"
both storage usage r1

for guest in "$g1" "$g2"; do store "r1/$guest" -1 --host "$cluster"; done
both backup list
says "$g1" "$g2"
ctl restore "$g2" --as "$g3"
both events --subject "$g1"
says "$s2"
[ "$(cat /proc/self/loginuid)" != 4294967295 ] || says "$admin" # or the person is the one who has logged in

# Each thing that a node can say about a guest becomes a finding.
now=$(date +%s)
put root/proc/net/unix <<<$'0: 2 0 00010000 0001 01 1 @quorum\n0: 2 0 00010000 0001 01 2 @crmd'
put root/captured/corosync-quorumtool <<<$'Quorum information\nQuorate:          Yes\nMembership information\n 1 1 a\n 2 1 b\n 3 1 c'
put root/var/lib/pacemaker/cib/cib.xml <cib.xml
attributes() { printf '<attribute name="ringlet-%s" value="%s"/>' "$@"; }
put root/captured/crm_mon <<END
<pacemaker-result><summary><current_dc present="true" with_quorum="true"/></summary>
<nodes>$(printf '<node name="%s" online="true"/>' "$n1" "$n2" "$n3")</nodes>
<resources>$(printf "<resource id='%s' role='Started' active='true'><node name='$n1'/></resource>" r1-fs "vm-$g1" "vm-$g2")
<resource id="vm-$g3" role="Stopped" failed="true"/></resources>
<node_attributes><node name="$n1">$(attributes "unusual-$g1" "$now guest $g1 looks like ransomware" \
	"filling-$g2" "$now 40 -1 7 the repository is silent" "paused-$g1" "by a person" "unfit-$g2" "!lacks a bridge on $n3" \
	"run-$g2" 1 "stored-$g1" 86400 "stored-$g2" "$now" "tested-$g2" "$now $now $now 0 panic 7 0 $n1")</node></node_attributes>
<status code="0"/></pacemaker-result>
END
tell 1 ringctl status
tell 1 ringctl status --json
says ransomware 'repository is silent' 'by a person' 'lacks a bridge'
play curl 'echo 200'
ctl alarm look
jq -r '.troubles[].text' root/var/lib/ringlet/alarm

# The age of backups counts only without --root. The rest of that status is about this machine.
serve perl -MIO::Socket::UNIX -e "@s = map IO::Socket::UNIX->new(Local => qq(\0\$_), Listen => 9), qw(quorum crmd); sleep"
await 'the played sockets' grep -q @crmd /proc/net/unix
mount -t tmpfs tmpfs /var/lib
for tool in crm_mon corosync-quorumtool; do play $tool "cat '$tmp/root/captured/$tool'"; done
"$ringctl" status --json | jq -r '.complaints[] | select(contains("guest"))' | tee said
says 'kernel crashed' "backup of guest $g1"

xmllint --format --xpath //configuration cib.xml
find root/srv | sort
cat "$guests"/*/{guest.conf,domain.xml}

# These are the longest names: one letter more is refused.
[ "$1" = long ] || exit 0
for word in "$cluster" "$n1" "$admin" "$vlan"; do
	sed "s/$word/&x/" blank.conf >over.conf
	refused error "$ringlet" plan over.conf
done
refused '1 to 32' ringctl guest create "${g1}x" --memory 64M --disk 1M --emulate
refused 'up to 40' ringctl guest snapshot "$g1" "${s1}x"
refused "a file's name has" ringctl storage upload r1 "x$iso" --size "$(wc -c <cd.iso)" <cd.iso
