#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl support on three stamped nodes that have every kind of secret, and whose logs and events repeat all of them.
# shellcheck disable=SC2016 # played programs and jq expand their own words
set -eu
tests/needs jq openssl || exit
. tests/fake/cluster.sh
fake_systems
export TZ=UTC NODE=oak
nodes='oak elm birch'

# --- The cluster. Each typed secret has the word "planted".
for name in web nas; do
	openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout $name.key -out $name.crt -subj /CN=$name \
		-addext subjectAltName=IP:192.0.2.11,IP:192.0.2.12,IP:192.0.2.13 2>/dev/null
done
cat >c.conf <<END
[cluster]
name = acme
network = 192.0.2.0/24
gateway = 192.0.2.1
domain = bakery.example
ssh-key = $ssh_key jo@laptop7 # planted-comment
root-password-hash = $(openssl passwd -6 -salt planted x)
proxy = http://squid7:3128
proxy-user = planted-user
certificate = web.crt
certificate-key = web.key
[disks]
encrypt = tpm
[alarm]
mail = boss@bakery.example
server = relay7
user = postbox7
hook = https://hooks.example/planted-hook
slack = https://hooks.slack.com/services/T1/B2/planted-slack
teams = https://teams.example/x?sig=planted-teams
discord = https://discord.com/api/webhooks/1/planted-discord
telegram = https://api.telegram.org/bot1:planted-telegram/sendMessage?chat_id=1
ntfy = https://ntfy.example/planted-ntfy
gotify = https://gotify.example/message?token=planted-gotify
heartbeat = https://beat.example/planted-heartbeat
[backup]
to = rest:https://vault7:8000/shelf7
cacert = nas.crt
copy-to = usb:pocket7
[ups]
card = 192.0.2.6
community = planted-ups
[web]
admin = annika
END
k=0
for node in $nodes; do
	k=$((k + 1))
	printf '[node %s]\naddress = 192.0.2.1%s\nipmi = 192.0.2.2%s\nipmi-user = ADMIN\n' "$node" $k $k
done >>c.conf
"$ringlet" iso c.conf -o out --base base.iso >said 2>&1 || [ -s c.secrets ] || fail "iso: $(cat said)"
cat >>c.secrets <<END
[alarm]
password = 'planted "mail" #1'
[proxy]
password = planted/proxy@2
[backup]
RESTIC_REST_USERNAME = planted-login
RESTIC_REST_PASSWORD = planted-rest
[user annika]
password-hash = $(openssl passwd -6 -salt planted y)
totp = PLANTEDPLANTEDPLANTED234567
[node oak]
ipmi-password = '#planted'
[node elm]
ipmi-password = planted=elm
[node birch]
ipmi-password = plnt7
END
succeeds "$ringlet" iso c.conf -o out --base base.iso
for node in $nodes; do
	plan_of "out/acme-$node.iso"
	pretend "$node" plan/root
	mkdir -p "$node"/{var/lib/ringlet/events,run/ringlet/events,var/log/{ringlet,libvirt/qemu},captured}
	echo "disk sda size=10737418240 model=Spinner serial=ZX-$node-9 wwn=0x5000c500a1b2c3d4
  sda1 ntfs start=1048576 size=1048576 label=Wages" >"$node/captured/disks"
done
# What this profile cannot have, and what later releases may add.
printf '%s\n' '[page]' 'password = planted-page' 'password-hash = planted-hash' '[quorum-device]' 'key = planted-quorum' \
	'[future]' 'seed = planted-future' >>c.secrets
jq --rawfile all c.secrets '.secrets = $all' oak/root/.ringlet/kept.json >kept && cat kept >oak/root/.ringlet/kept.json
(umask 077 && line oak/etc/ringlet/future/key planted-file)
printf 'vmadmin7\nplanted esxi' | put elm/run/ringlet-esxi/esx7

# --- A new kind of secret must be planted above. These are the fields that the code wipes, and their keys.
while read -r field; do
	case $field in
	text) continue ;;
	own_key) key=certificate-key ;;
	drbd_secret) key=shared-secret ;;
	ssh_host_private) key=ssh-host-key ;;
	cluster_ssh_private) key=ssh-key ;;
	page_ca_private) key=ca-key ;;
	quorum_private) key=key ;;
	hash | page_hash) key=password-hash ;;
	backup_keys) key=RESTIC_REST_PASSWORD ;;
	alarm_password | proxy_password | page_password | backup_password) key=password ;;
	*) key=${field//_/-} ;;
	esac
	grep -q "^$key = " c.secrets c.conf || fail "plant a value in the secret $field"
done < <(sed -n 's/\[i\]//; s/.*secret_forget(secrets->\(.*\.\)\{0,1\}\([a-z_]*\));/\2/p' "$project/lib/plan/cluster/secrets.c" |
	tee fields)
tr -d '\n' <"$project/lib/plan/profile/profile_keys.c" | grep -oP '\{"\w+", "\K[a-z-]+(?=",[^{]*(secret = true|HOOK\())' >keys
[[ $(wc -l <fields) -ge 16 && $(wc -l <keys) -ge 14 ]] || fail "the kinds of secrets are not found in the source"
while read -r key; do grep -q "^$key = " c.conf || fail "plant a value in the profile's key $key"; done <keys

{
	sed -n "/^\(format\|name\|id\) = /d; s/^[A-Za-z_-]* = '\{0,1\}\([^']*\).*/\1/p" c.secrets
	while read -r key; do sed -n "s/ # .*//; s/^$key = //p" c.conf; done <keys
	grep -o 'planted-[a-z]*' c.conf | grep -v comment
	cat web.key oak/etc/ringlet/future/key
	printf '%s\n' 'planted esxi' planted%2Fproxy%402
} | grep -v '^-----' | sort -u >secrets
printf '%s\n' acme oak elm birch bakery annika boss@ relay7 postbox7 squid7 vault7 shelf7 pocket7 laptop7 esx7 vmadmin7 Wages ZX- \
	5000c500 192.0.2. 10.254.254. 2001:db8 52:54:00 payroll ledger invoices oldshop merger "$(sed -n 's/^id = //p' c.secrets)" >names

# --- Logs and events
{
	sed 's/.*/a tool said <&> and failed/' secrets
	echo 'cloud-init: password: planted-cloud'
	echo 'curl: https://files.example/a.iso?sig=planted-link'
	echo 'relay7 vault7 esx7 vmadmin7 pocket7 Wages ZX-elm-9 ZX-pulled-9 guest-oldshop 2001:db8::7 52:54:00:12:34:56'
	echo 'kernel: 0000:00:1f.2: elm has 192.0.2.12; a fault of the web interface'
} >log
for node in $nodes; do cp log "$node/var/log/ringlet/install.log"; done
line birch/run/ringlet/ports 'port lan0 mac=52:54:00:12:34:56 driver=igb'
line elm/var/lib/ringlet/disks 'disk 2 size=10737418240 serial=ZX-pulled-9 transport=sata mark=sealed'
touch birch/var/log/libvirt/qemu/oldshop.log
line oak/var/lib/ringlet/rehearsal.txt 'passed       cable 1 of acme'
line elm/var/lib/ringlet/bench.json '{"node": "elm", "per_second": 4711}'
n=0
event() { # KIND CODE SUBJECT TEXT
	n=$((n + 1))
	jq -cn '{time: now | floor, kind: $ARGS.positional[0], code: $ARGS.positional[1], subject: $ARGS.positional[2],
		text: $ARGS.positional[3], person: "annika"}' --args "$@" >oak/run/ringlet/events/0.$n
}
event command guest-rename ledger 'ringctl guest rename ledger invoices (web task)'
event command guest-set a "ringctl guest set a --note 'it'\\''s for the merger' --memory 2G: there is no such guest"
event command guest-import a 'ringctl guest import a a.vmx (web task): a.vmx: needs Desk of planted Jo.vmdk, which is missing'
event login ssh 192.0.2.99 'ssh login as root from 192.0.2.99 with the key jo@laptop7'
jq -Rc '{time: now | floor, kind: "alarm", text: .}' log >oak/run/ringlet/events/1.0

play ringctl <<'END'
[ ! -e "$FAKE/state/hangs.$NODE.$1" ] || exec sleep 600
case $* in
'guest list --json') echo '{"guests": [{"name": "payroll"}, {"name": "web"}, {"name": "a"}]}' ;;
'guest list') echo 'payroll r1 oak running' ;;
*) exec "$RINGCTL" "$@" --root "$FAKE/$NODE" ;;
esac
END
play journalctl 'echo "boot $1 of $NODE"; cat "$FAKE/log"'
play dpkg-query 'echo "pacemaker version 3.0.0.1-2"'
play ethtool 'echo "firmware-version: 1.5.1.0 of $2"'
for tool in lsblk lscpu lspci free crm_mon corosync-quorumtool systemctl; do play $tool ''; done

support() { # STATUS OPTION...
	status=0
	"$ringctl" support --root oak "${@:2}" >said 2>errors || status=$?
	[ $status = "$1" ] || fail "exit status $status: $(cat said errors)"
}
report='ringlet-support.txt'
is_clean() { ! grep -iF -e planted -f secrets -f names $report || fail "that is private"; }

# --- All nodes answer.
support 0
[ -z "${KEEP-}" ] || cp $report "$KEEP"
is_clean
matches "^wrote $report; nothing was sent"
[ "$(stat -c %a $report)" = 600 ] || fail "others can read it"
file_has $report 'name = <cluster1>' '[node <node3>]' 'encrypt = tpm' 'heartbeat = <secret>' 'copy-to = usb:<name' \
	'pacemaker version 3.0.0.1-2' 'model=Spinner serial=<serial' 'boot -b-1 of <node3>' '<guest1> r1 <node1> running' \
	'cable 1 of <cluster1>' '"per_second": 4711' 'ringctl guest set a --note' '--memory 2G: there is no such guest' \
	'(web task): <name' 'Corosync is not running' 'ipmi = <address' 'firmware-version: 1.5.1.0 of lan0'
# One placeholder in the profile, in the events, and in the three logs of each node.
address=$(grep -A1 -F '[node <node2>]' $report | sed -n 's/^address = //p')
[ "$(grep -cF "0000:00:1f.2: <node2> has $address; a fault of the web interface" $report)" = 10 ] || fail "$(grep 1f.2 $report)"
[ "$(grep -c 'a tool said' $report)" -ge $((9 * $(wc -l <secrets))) ] || fail "the logs with the secrets are missing"

# A key that no list names is a secret, such as an option of the UPS.
sed -i 's/^card = .*/node = oak/; s/^community = .*/option = pin = planted-ups/' oak/etc/ringlet/profile.conf
support 0
is_clean
file_has $report 'option = <secret>'

# --- A node is down, and a status hangs.
echo 'ssh: connect to host birch-ring port 22: No route to host' >state/mute.birch
touch state/hangs.elm.status elm/var/log/libvirt/qemu/oldshop.log
support 1 --limit 10 --json
is_clean
file_has $report '<node2>: could not collect status (ssh: no answer in 10 s)'
file_has $report '<node3>: could not collect anything (ssh: exit status 255: ssh: connect to host <node3>-ring'
file_has $report 'boot -b0 of <node2>'
jq -e --arg file $report '.file == $file and (.missing | map(.node) | contains(["elm", "birch"]))' said >/dev/null || fail "$(cat said)"
rm state/{mute,hangs}.*

# --- A flood keeps its first and last lines, and the others are counted.
play journalctl 'seq -f "warning number %g" 9999; echo the last words'
support 0 --output - --json
jq -r .text said >$report
[ "$(stat -c %s $report)" -lt 600000 ] || fail "it has $(stat -c %s $report) bytes"
file_has $report 'the last words'
[ "$(awk -F '[] ]' '/^warning number/ { n++ } /^.lines left out/ { n += $4 } END { print n }' $report)" = $((6 * 9999)) ] ||
	fail "lines are lost without a word"

# --- Places where it cannot be written
support 2 --output bin
support 3 --output missing/report.txt
[ ! -s said ] || fail "$(cat said)"
