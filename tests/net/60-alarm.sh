#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Alarms, judged by what arrives at a mail server and a web hook in a network namespace of the test's own: the test of
# the way there, a server's refusals, what is delivered later, the second node, which goes on where the first died,
# and what is heard when a channel, the sender's LAN or Pacemaker has failed.
set -eu
if [ -z "${INSIDE-}" ]; then
	[ "$(id -u)" = 0 ] || { echo "network namespaces want root"; exit 77; }
	tests/needs curl || exit
	unshare -n true 2>/dev/null || { echo "network namespaces are not allowed here"; exit 77; }
	INSIDE=yes exec unshare -n "$0"
fi
tests/needs xorriso || exit
servers=$PWD/tests/net/alarm-servers
tmp=$(mktemp -d)
pid=
finish() {
	[ -z "$pid" ] || kill "$pid" 2>/dev/null || true
	rm -rf "$tmp"
}
trap finish EXIT
. tests/captured.sh
tests/cli/mini-iso "$tmp/base.iso"
cd "$tmp"
export TZ=UTC
ip link set lo up
ip addr add 198.51.100.9/32 dev lo

serve() { # [CERTIFICATE]
	[ -z "$pid" ] || { kill "$pid"; wait "$pid" || true; }
	rm -f ready
	"$servers" . 198.51.100.9 "$@" 2>servers.log &
	pid=$!
	await "the servers are there" test -e ready
}
show_evidence() { cat servers.log; }
alarm() { ends "$1" "$ringctl" alarm "${@:2}"; } # STATUS ARGUMENT...

# Node $1 of three, as it sees the others: of the numbers in $2, which are there.
tree() {
	captured_plan "node$1" "$1" 00000000-0000-4000-8000-000000000001 "gateway = 192.0.2.254
[alarm]
mail = admin@example.com
mail = second@example.com
server = 198.51.100.9:2525
heartbeat = http://198.51.100.9:8080/ping
hook = http://198.51.100.9:8080/alarm?key=1"
	printf ' @quorum\n @crmd\n' | put "node$1/proc/net/unix"
	{
		printf 'Quorum information\nQuorate:          Yes\nExpected votes:   3\nTotal votes:      3\nMembership information\n'
		for k in $2; do echo "         $k          1 192.0.2.$k"; done
	} | put "node$1/captured/corosync-quorumtool"
	{
		echo '<pacemaker-result><summary><current_dc present="true" with_quorum="true"/>'
		echo '<cluster_options stonith-enabled="true" maintenance-mode="false"/></summary><nodes>'
		for k in 1 2 3; do
			case $2 in *$k*) on=true ;; *) on=false ;; esac
			echo "<node name=\"node$k\" id=\"$k\" online=\"$on\" pending=\"false\" unclean=\"false\"/>"
		done
		echo '</nodes><resources/><status code="0" message="OK"/></pacemaker-result>'
	} | put "node$1/captured/crm_mon"
	touch -d yesterday "node$1"/etc/ringlet/*
}
# Everything that a node remembers was longer ago.
later() { perl -pi -e 's/("(since|gone|again|told|tried|alone)": )([1-9]\d*)/$1 . ($3 - '"$2"')/e' "$1/${3:-var/lib}"/ringlet/alarm*; }

# --- the test
tree 1 "1 2 3"
serve
alarm 0 test --root node1
says "198.51.100.9:2525: arrived: 2.0.0 queued as 4711"
says "web hook: arrived: ok"
file_has mail "RCPT TO:<second@example.com>"
file_has mail "Subject: demo: test of alarms"
file_has mail "From: Ringlet demo <admin@example.com>"
file_has mail "node1 can reach you this way."
file_has hook "/alarm?key=1 application/json"
file_has hook '"kind":"test"'
says "heartbeat: arrived"

# --- the servers' own words
echo "550 5.1.1 no such user" >refuse
alarm 1 test --root node1
says "198.51.100.9:2525: did not arrive: 550 5.1.1 no such user"
says "web hook: did not arrive: (22) The requested URL returned error: 403: 550 5.1.1 no such user"
printf '550-5.1.1 nobody has this address. Read more at\n550 5.1.1 https://example.com\n' >refuse-second
rm refuse
sed -i '/^hook/a ntfy = http://198.51.100.9:8080/moved' node1/etc/ringlet/profile.conf
alarm 1 test --root node1
says "refused second@example.com (550-5.1.1 nobody has this address. Read more at)"
says "web hook: arrived: ok"
says "web hook 2: did not arrive: status 301, a redirect"
file_has hook "/moved text/plain"
sed -i '/^ntfy/d' node1/etc/ringlet/profile.conf
rm refuse-second

# --- a password is only told to the right server
sed -i '/^server/a user = ringlet@example.com' node1/etc/ringlet/profile.conf
printf 'user = "ringlet@example.com:open \\"sesame\\""\n' | put node1/etc/ringlet/alarm.curl
alarm 1 test --root node1
says "198.51.100.9:2525: did not arrive: "
openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out cert -days 2 -subj /CN=mail.example.com \
	-addext subjectAltName=IP:198.51.100.9 2>/dev/null
cat cert key >both
serve both
alarm 1 test --root node1
says "certificate"
export CURL_CA_BUNDLE=$tmp/cert
alarm 0 test --root node1
echo 'user = "ringlet@example.com:wrong"' >node1/etc/ringlet/alarm.curl
alarm 1 test --root node1
says "did not arrive: 535 5.7.8 wrong password"

# --- the same from the machine where the media are made, with the password of the secrets
cp node1/etc/ringlet/profile.conf demo.conf
refused "the password of the mail server's user ringlet@example.com is missing" "$ringlet" iso demo.conf -o out --base base.iso
printf '[alarm]\npassword = open "sesame"\n' >>demo.secrets
rm mail hook
ends 0 "$ringlet" check demo.conf --test-alarm
says "198.51.100.9:2525: arrived: 2.0.0 queued as 4711"
says "web hook: arrived: ok"
file_has mail "The computer on which the media of this cluster are made can reach you this way."
file_has hook '"kind":"test"'
sed -i 's/^password = open.*/password = wrong/' demo.secrets
ends 1 "$ringlet" check demo.conf --test-alarm
says "198.51.100.9:2525: did not arrive: 535 5.7.8 wrong password"

# --- the look. In this tree much is wrong, and it has been so for a while.
tree 1 "1 2 3"
serve
rm -f mail hook
now=$(date +%s)
echo "{\"version\": 1, \"first\": 1, \"begun\": 1, \"alive\": $now}" | put node1/var/lib/ringlet/alarm
alarm 0 look --root node1
[ ! -e mail ] || fail "told at once: $(cat mail)"
later node1 100
echo "451 4.3.0 come back later" >refuse
alarm 0 look --root node1
says "was not delivered: 451 4.3.0 come back later"
[ ! -e mail ] || fail "refused, and here: $(cat mail)"
alarm 0 --root node1
says "Not delivered yet; journalctl -u ringlet-alarm says why:"
rm refuse
alarm 0 look --root node1
[ ! -e mail ] || fail "tried again at once"
later node1 100
alarm 0 look --root node1
file_has mail "Subject: demo: "
file_has mail "  node1: array own is missing"
file_has mail "What it means: "
file_has mail "  ssh root@192.0.2.1 ringctl status"
file_has hook '"kind":"wrong"'
[ ! -e node1/var/lib/prometheus ] || fail "numbers without a Prometheus"
mkdir -p node1/var/lib/prometheus/node-exporter
rm mail hook
alarm 0 look --root node1
[ ! -e mail ] || fail "told twice: $(cat mail)"

# --- the same as numbers. Each has a line with its kind, and nothing else is there.
numbers=node1/var/lib/prometheus/node-exporter/ringlet.prom
grep -qxE 'ringlet_complaints [1-9][0-9]*' $numbers || fail "complaints: $(cat $numbers)"
grep -qxF 'ringlet_volume_copies{volume="r3"} 0' $numbers || fail "volumes: $(cat $numbers)"
! grep -vE '^(# (HELP [a-z_]+ .+\.|TYPE [a-z_]+ gauge)|[a-z_]+(\{([a-z]+="[^"\\]*",?)+\})? [0-9]+)$' $numbers || fail "not Prometheus's format"

alarm 0 look --root node1
alarm 0 --root node1
says "node1: array own is missing"

# --- node1 dies. node2 knows what people were told, and tells the rest.
tree 2 "2 3"
{
	printf '<pacemaker-result><attribute name="ringlet-alarm" host="node1" value="'
	{ printf '{"wrong":[],"memory":' && cat node1/var/lib/ringlet/alarm && echo '}'; } | tr -d '\n' | sed 's/&/\&amp;/g; s/"/\&quot;/g; s/</\&lt;/g'
	echo '"/></pacemaker-result>'
} | put node2/captured/attrd_updater
alarm 0 look --root node2
rm node2/captured/attrd_updater
later node2 100
alarm 0 look --root node2
file_has mail "Subject: demo: node1 is down"
file_has mail "Switch it on, or replace it."
sed -n '/^This is wrong/,/^Still wrong/p' mail >new
file_has new "node1 is down"
! grep -q "node1: array own" new || fail "told again: $(cat mail)"
tree 3 "2 3"
rm mail
alarm 0 look --root node3
[ ! -e mail ] || fail "two nodes speak"

# --- an event
alarm 0 note "the backup of web has failed" --root node2
alarm 0 look --root node2
file_has mail "Subject: demo: node2: the backup of web has failed"

# --- a message that is refused for what it says holds up no other
for note in lottery next; do
	alarm 0 note $note --root node2
	alarm 0 look --root node2
	later node2 100
done
file_has mail.all "Subject: demo: something is wrong"
file_has hook.all '"subject":"demo: something is wrong"'
file_has mail "Subject: demo: node2: next"
file_has hook "demo: node2: next"

# --- a recipient is refused, and the others hear of that
echo "550 5.1.1 no such user" >refuse-second
alarm 0 note "one" --root node2
alarm 0 look --root node2
alarm 0 look --root node2
file_has mail "node2: the mail server has refused second@example.com (550 5.1.1 no such user)"

# --- the mail fails. The hook goes on, and hears of it. The heartbeat ends with the last channel.
cp refuse-second refuse-admin
for note in two three; do
	alarm 0 note $note --root node2
	alarm 0 look --root node2
	file_has hook.all "demo: node2: $note"
	later node2 400
done
"$ringctl" status --root node2 >said || true
says "alarms do not arrive by mail (550 5.1.1 no such user); to try it, run: ringctl alarm test"
alarm 0 look --root node2
later node2 100
rm beat
alarm 0 look --root node2
file_has hook.all '"subject":"demo: alarms do not arrive by mail"'
file_has beat /ping
mv refuse-admin refuse
alarm 0 note four --root node2
alarm 0 look --root node2
later node2 400
rm beat
alarm 0 look --root node2
[ ! -e beat ] || fail "a heartbeat, although no alarm arrives"
rm refuse refuse-second

# --- node2 has lost its LAN, so node3 delivers for it. The ssh is a pretended one.
put cut/ssh <<END
#!/bin/bash
[ "\${*: -2:1}" = root@node3-ring ] && command=\${*: -1} && PATH=\${PATH#*:} exec $ringctl \${command#ringctl} --root node3
END
printf '#!/bin/sh\necho "curl: (7) No route to host" >&2; exit 7\n' | put cut/curl
chmod +x cut/*
line node2/captured/ip "10.254.254.19 via 10.254.254.3 dev to-node3 src 10.254.254.18 uid 0"
touch node2/etc/ringlet/profile.conf
later node2 1
PATH=$tmp/cut:$PATH alarm 0 look --root node2
says "sent by mail through node3: demo: node2: two"
file_has hook.all "demo: node2: four"
file_has beat /ping
"$ringctl" status --root node2 >said || true
! grep "alarms do not" said || fail "still complained of"

# --- Pacemaker runs nowhere, and nothing can be written below /var/lib
: >node3/proc/net/unix
rm node3/captured/crm_mon node3/captured/corosync-quorumtool hook beat
put node3/run/ringlet/alarm <node2/var/lib/ringlet/alarm
rm -r node3/var/lib
line node3/var/lib ""
alarm 0 look --root node3
[ ! -e hook ] || fail "told at once: $(cat hook)"
later node3 400 run
alarm 0 look --root node3
file_has hook '"subject":"demo: node3: Corosync is not running'
[ ! -e beat ] || fail "a heartbeat from outside the cluster"

# --- without [alarm]
sed -i '/alarm/,/^hook/d' node1/etc/ringlet/profile.conf
for word in test look "note x"; do
	# shellcheck disable=SC2086 # words
	alarm 1 $word --root node1
	says "the profile has no [alarm], so nobody is told anything"
done
