#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The recovery medium, from its making to the plans that the installer gets. The new server is this test's network namespace.
# Its second port leads to another one, which is the LAN with router and NAS.
# shellcheck disable=SC2016 # played programs expand their own words
set -eu
. tests/lib.sh
if [ -z "${OWN_RUN-}" ]; then
	unshare --map-root-user --mount --net true 2>/dev/null || skip "no name spaces for users here"
	OWN_RUN=yes exec unshare --map-root-user --mount --net "$0" "$@"
fi
tests/needs rclone ip nsenter jq perl python3 || exit
restic=$PWD/build/root/usr/bin/restic # as make iso unpacks it
[ -x "$restic" ] || skip "the nodes' restic is not built"
mount -t tmpfs tmpfs /run
tmp=/run/test && mkdir $tmp
. tests/repository.sh
. tests/fake/cluster.sh
mkdir -p /run/etc/ssl && cp -a /etc/{passwd,group,ld.so.cache,alternatives} /run/etc/ && cp /etc/ssl/openssl.cnf /run/etc/ssl/
echo 'hosts: dns files' >/run/etc/nsswitch.conf
mount --bind /run/etc /etc
ln -s "$restic" bin/
export TZ=UTC
unset {http,https,no}_proxy {HTTP,HTTPS,NO}_PROXY

unshare --net sleep infinity &
lan=$!
trap 'kill $(jobs -p)' EXIT
has_own_network() { [ "$(readlink /proc/$lan/ns/net)" != "$(readlink /proc/self/ns/net)" ]; }
await 'the LAN exists' has_own_network
on_lan() { nsenter --net --target $lan "$@"; }
ip link add eth0 type veth peer unplugged netns $lan
ip link add eth1 type veth peer lan netns $lan
on_lan ip link set lan up
for address in 192.0.2.1 192.0.2.9 198.51.100.1; do on_lan ip address add $address/24 dev lan; done

fake_systems
fake_here
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout own.pem -out own.crt -subj /CN=c \
	-addext subjectAltName=IP:192.0.2.11,IP:192.0.2.12,IP:192.0.2.13,IP:192.0.2.10 2>/dev/null
three_nodes admin 'certificate = own.crt' 'certificate-key = own.pem' 'dns = 192.0.2.53 ; a guest' 'address = 192.0.2.10' '[disks]' 'count = 4' 'model = OLD*' \
	'[backup]' 'to = rest:http://nas.office.test:8000/' 'first = web'
# shellcheck source=tests/fake/here.sh
. "$fake/here.sh"
printf '192.0.2.9\tnas.office.test\n' >node2/var/lib/ringlet/addresses
password=$(sed -n '/^\[backup]/,$ s/^password = //p' c.secrets | head -n 1)

quick_repository /run/nas
by_hand() { RESTIC_PASSWORD='pass word;#' restic -q --no-cache -r /run/nas "$@"; }
by_hand key add --new-password-file <(echo "$password") >/dev/null
store() { # VOLUME/GUEST DAY MEMORY DISKS, both in GiB
	local folder=/run/ringlet/backup/guests/${1#*/}
	echo data | put "$folder/disk1.raw"
	by_hand backup --host c --tag "${1%/*}" --time "2026-12-$2 01:00:00" --exclude /ringlet/memory=$(($3 << 30)) \
		--exclude /ringlet/allocated=$(($4 << 30)) "$folder"
}
store r1/db 20 8 100 && store r1/db 23 8 100 && store r2/mail 23 4 50 && store r3/web 23 6 60
nsenter --net --target $lan rclone -q serve restic --config /dev/null --append-only --addr :8000 /run/nas &
nas_listens() { grep -q ':1F40 ' /proc/$lan/net/tcp*; }
await 'the NAS listens' nas_listens

passphrase='five words that nobody guesses'
echo "$passphrase" >passphrase
make_medium() { "$ringlet" recovery-medium c.conf -o out --base base.iso --ssh-config none "$@"; }
succeeds make_medium --passphrase-file passphrase
medium=out/c-recovery.iso

server() { # MEMORY DISK-SIZE [LINE...]: the new server's facts
	printf '%s\n' 'ringlet-facts 1' "machine serial=NEW1 memory=$1" 'port eth0 mac=52:54:00:00:00:01' 'port eth1 mac=52:54:00:00:00:02' \
		'port eth2 mac=52:54:00:00:00:03' "disk nvme0n1 size=$2 serial=N1 transport=nvme" "disk nvme1n1 size=$2 serial=N2 transport=nvme" \
		"${@:3}" >facts
}
server 64G 1T
recover() { # STATUS ANSWER...
	rm -rf made
	printf '%s\n' "${@:2}" >answers
	ends "$1" "$ringlet" recover $medium facts made <answers
	[ "$1" = 0 ] || [ ! -e made ] || fail "there is a plan, which the installer would carry out"
	[ -z "$(ip -4 -o address show scope global)" ] || fail "the server keeps an address"
	[ "$1" != 0 ] || { rm -rf plan && { cpio -id --quiet <made/ringlet/plan.img 2>/dev/null || :; }; }
}
two_elsewhere=("$passphrase" 1 2 198.51.100.21 '' '' '') # number, count, address, gateway, name server, disks
settings() { grep -v '^;' plan/profile.conf >settings; }
status_of() { "$ringctl" status --json --root "$1" | jq -c '[.findings[] | select(.code == "recovery-medium-\($code)") | .urgency]' --arg code "${2-outdated}"; }

test_sealed() {
	file_lacks $medium "$password" "$passphrase" 'PRIVATE KEY' nas.office.test 192.0.2.11
	succeeds "$ringlet" inspect $medium && says 'recovery medium' intact
	refused 'does not open' "$ringlet" unlock $medium -o opened <<<'five words that nobody guessed'
	[ ! -e opened ] || fail "a wrong passphrase has written something"
	succeeds "$ringlet" unlock $medium -o opened <passphrase
	cmp c.conf opened/c.conf
	cmp c.secrets opened/c.secrets
	refused 'File exists' "$ringlet" unlock $medium -o opened <passphrase
	refused 'is no recovery medium' "$ringlet" unlock out/c-node1.iso <passphrase
	LC_ALL=C sed 's/"cluster": "c"/"cluster": "d"/' $medium >changed.iso
	refused 'does not open' "$ringlet" unlock changed.iso <passphrase
	refused checksum "$ringlet" inspect changed.iso
	LC_ALL=C sed 's/"salt": "./"salt": "$/' $medium >changed.iso
	refused 'is damaged' "$ringlet" unlock changed.iso <passphrase
	succeeds "$ringlet" reset $medium && cmp $medium base.iso
}

# As docs/reference/formats.md has it. ChaCha20's counter is 1 for the first block of text.
test_other_tools_open_it() {
	xorriso -osirrox on -indev $medium -extract /ringlet/plan.img plan.img 2>/dev/null
	cpio -i --quiet --to-stdout recovery.json <plan.img >envelope
	key=$(perl -e 'print crypt $ARGV[0], $ARGV[1]' "$passphrase" "\$y\$jDT\$$(jq -r .salt envelope)" | sha256sum | cut -c -64)
	jq -r .content envelope | base64 -d | head -c -16 | openssl enc -d -chacha20 -K "$key" -iv "01$(printf %030d 0)" >content
	jq -j .secrets content | cmp - c.secrets
}

test_making() {
	make_medium --json >said 2>warnings && json_is .nodes_told 3
	jq -r .passphrase said >made-up
	succeeds "$ringlet" unlock $medium <made-up
	refused '16 to 64' make_medium --passphrase-file - <<<short
	refused American make_medium --passphrase-file - <<<'fünf Wörter, die keiner errät'
	printf '\xef\xbb\xbf%s \r\n' "$passphrase" >notepad.txt
	touch state/mute.node3
	succeeds make_medium --passphrase-file notepad.txt && says 'node3: warning: was not reached' && lacks "$passphrase"
	succeeds "$ringlet" unlock $medium <passphrase
	sed -i '/^\[backup/,/^first/d' c.conf
	refused 'has no backups' make_medium
}

test_passphrase_is_not_shown() {
	succeeds python3 - "$ringlet" $medium "$passphrase" <<-'END'
		import os, pty, sys
		child, terminal = pty.fork()
		if not child:
		    os.execv(sys.argv[1], [sys.argv[1], "unlock", sys.argv[2]])
		shown = b""
		while b"Passphrase" not in shown:
		    shown += os.read(terminal, 999)
		os.write(terminal, sys.argv[3].encode() + b"\n")
		while b"made on" not in shown:
		    shown += os.read(terminal, 999)
		print(shown.decode())
	END
	says 'opens this medium' && lacks "$passphrase"
}

test_status() {
	rm node?/var/lib/ringlet/recovery-medium
	equals "$(status_of node1)$(status_of node1 none)" '[]["note"]'
	mkdir -p node2/var/cache/ringlet && cp base.iso node2/var/cache/ringlet/
	here 0 recovery-medium --passphrase-file - <passphrase
	succeeds "$ringlet" unlock node2/root/.ringlet/media/c-recovery.iso -o opened <passphrase
	cmp own.crt opened/own.crt
	for node in node1 node2 node3; do equals "$(status_of $node)$(status_of $node none)" '[][]'; done
	line node2/var/lib/ringlet/addresses '203.0.113.9 nas.office.test'
	equals "$(status_of node2)" '[]' 'with a public address'
	line node2/var/lib/ringlet/addresses '192.0.2.90 nas.office.test'
	equals "$(status_of node2)" '["note"]' 'with another address'
	sed -i 's/^count = 4/count = 5/; 1i ; a comment' c.conf && succeeds "$ringlet" iso c.conf node1 -o out --base base.iso
	installs() { plan_of out/c-node1.iso && cp -r plan/root/etc/ringlet node1/etc/; }
	installs && equals "$(status_of node1)" '[]' 'with other disks'
	sed -i 's/^first = web/first = db/' c.conf && succeeds "$ringlet" iso c.conf node1 -o out --base base.iso
	installs && equals "$(status_of node1)" '["note"]' 'with another setting'
	sed -i "s/$password/$(tr 0-9a-f a-f0-9 <<<"$password")/" c.secrets && succeeds "$ringlet" iso c.conf node1 -o out --base base.iso
	installs && equals "$(status_of node1)" '["warning"]' 'with another password'
	sed -i 's/^release.*/release = 0.1.0/' node2/var/lib/ringlet/recovery-medium
	equals "$(status_of node2)" '["warning"]' 'with another release'
}

test_two_servers_elsewhere() {
	recover 0 wrong "${two_elsewhere[@]}" 2025-01-01 2026-12-23 yes recover
	says 'does not open' 'from 2026-12-20 01:00 to 2026-12-23 01:00' 'or a date from 2026-12-20' 'All guests with a backup fit: 3' \
		'left out  floating address and own certificate'
	matches '^  web +2026-12-23 01:00 +6.0 GiB +60.0 GiB  r1  fits$'
	settings
	file_has settings 'network = 198.51.100.0/24' 'gateway = 198.51.100.1' 'address = 198.51.100.22' 'count = 2' 'first = web' "$ssh_key"
	file_lacks settings 192.0.2. node3 OLD
	equals "$(grep -A 2 -Fx '[node node1]' settings | tail -n 1)" "lan = mac $(ip -j link show eth1 | jq -r '.[0].address')"
	equals "$(cat made/node plan/nodes/node2/root/var/lib/ringlet/{restore,addresses} | xargs)" '1 2026-12-23 23:59 192.0.2.9 nas.office.test'
	cmp {plan/nodes/node2/root,node2}/etc/ringlet/backup.env
	cmp {plan/nodes/node2/root,node2}/etc/ssh/ssh_host_ed25519_key
}

# The played ssh does what the first server's authorized_keys tell sshd to do for that key.
first_server_runs() {
	mv plan first
	on_lan ip address add 198.51.100.21/24 dev lan
	on_lan ip link set lan address "$(grep -rhoP 'MACAddress=\K02:.*' node1/etc/systemd/network | head -n 1)"
	on_lan ip link set unplugged up # now a cable of the ring, on which it answers too
	trap 'on_lan ip address del 198.51.100.21/24 dev lan; on_lan ip link set unplugged down' EXIT
	play ssh <<-'END'
		root=$FAKE/first/nodes/node1/root
		ip -4 -o address show dev eth1 | grep -q 198.51.100 || exit 255
		[[ $* =~ -i\ ([^ ]*).*UserKnownHostsFile=([^ ]*) ]]
		grep -qF "$(cut -d ' ' -f 2 "$root/etc/ssh/ssh_host_ed25519_key.pub")" "${BASH_REMATCH[2]}" || exit 255
		line=$(grep -F "$(ssh-keygen -y -f "${BASH_REMATCH[1]}")" "$root/root/.ssh/authorized_keys") || exit 255
		[[ $line =~ ^restrict,.*command=\"([^\"]*)\" ]] && sh -c "${BASH_REMATCH[1]// \// $root/}"
	END
}

test_more_servers_take_the_answers() {
	recover 0 "$passphrase" 1 4 yes 198.51.100.21 '' '' '' 2026-12-22 recover
	says 'fit: 1' 'each server needs 2 like these'
	first_server_runs
	server 64G 1T 'disk nvme2n1 size=1T serial=N3 transport=nvme'
	recover 1 "$passphrase" 2 198.51.100.21 recover stop
	says 'but found 3' 'were chosen at the first server' && lacks "Type 'recover'"
	server 64G 1T
	recover 0 "$passphrase" 5 198.51.100.21 '<' 4 '' recover
	says 'has only 4 servers' 'becomes node4, at 198.51.100.24' 'backups: 2026-12-22 23:59'
	diff -r --no-dereference -x authorized_keys -x files.sha256 {first,plan}/nodes/node4
	diff {first,plan}/profile.conf
	equals "$(cat made/node)" 4
	file_has plan/profile.conf 'spare = node4'
	sed -i "s/$password/rotated/" first/nodes/node1/root/root/.ringlet/kept.json
	recover 1 "$passphrase" 2 198.51.100.21 '<'
	says 'has to show its login' && lacks 'becomes node2'
	recover 1 "${two_elsewhere[@]}"
	says 'another machine has the address 198.51.100.21'
}

test_same_network() {
	recover 0 "$passphrase" 1 '' '' '' '' '<' '' '' '' '' recover # back from the name server to the gateway
	settings
	file_has settings 'certificate = own.crt' 'dns = 192.0.2.53' 'address = 192.0.2.10' 'address = 192.0.2.13'
	lacks 'left out'
}

test_small_servers() {
	server 32G 330G
	recover 0 "${two_elsewhere[@]}" '' recover
	matches '^  db .* r2  fits$' '^  web .* r1  fits$'
	file_has plan/nodes/node2/root/var/lib/ringlet/restore 'r2/db '
	recover 1 "${two_elsewhere[@]}" '' '<' '<' 1 '' '' '' '' '' stop
	matches '1 of 3 guests do not fit' '^  db .* r1  NO ROOM$' "Start without node2" 'was stopped'
	server 12G 1T
	recover 1 "${two_elsewhere[@]}" '' stop
	matches '^  db .* r1  NO MEMORY$'
}

# A rehearsal has left the facts of a small PC on the stick.
test_seen_before() {
	look() { printf '# ---- facts of this machine %s here ----\n' begin end | sed '1r facts'; }
	server 8G 100G && sed -i 's/NEW1/PC/; s/52:54/52:56/' facts && look >seen
	server 64G 1T && look >>seen && mv seen facts
	recover 1 "$passphrase" 1 '' "${two_elsewhere[@]:2}" '' stop
	says 'has looked at PC, with 8.0 GiB' 'do not fit'
	recover 1 "$passphrase" 1 what No "${two_elsewhere[@]:2}" '' stop
	says 'answer yes or no' 'All guests with a backup fit: 3'
}

test_unreachable_backups() {
	sed -i 's|^to = .*|to = s3:https://nas.office.test/b\nregion = eu\ncacert = own.crt|' c.conf
	printf '[backup]\nAWS_ACCESS_KEY_ID = a\nAWS_SECRET_ACCESS_KEY = b\n' >>c.secrets
	succeeds make_medium --passphrase-file passphrase
	play findfs '[ "$1" = LABEL=home ] && echo /run/usb'
	play mount 'exec /bin/mount --bind "${@: -2}"'
	mkdir -p /run/usb && cp -r /run/nas /run/usb/c
	rm bin/restic
	play restic "case \$RESTIC_REPOSITORY in s3:*) echo 'connection refused' >&2 && exit 1 ;; esac; exec '$restic' \"\$@\""
	recover 1 "${two_elsewhere[@]}" '' usb:other 'no such thing' stop
	says 'nas.office.test/b: connection refused' 'no disk has the label other' 'nothing is erased' && lacks "Type 'recover'"
	recover 0 "${two_elsewhere[@]}" usb:home '' recover
	settings && file_has settings 'to = usb:home' && file_lacks settings s3:
	server 64G 1T '  nvme1n1p1 ext4 start=1048576 size=1073741824 label=home'
	recover 1 "${two_elsewhere[@]}" usb:home '' recover stop
	says 'nvme1n1: has the backups'
}

# The played restic takes only the new login, at the new place.
test_new_login() {
	sed -i 's|^to = .*|to = s3:https://gone.test/b\ncopy-to = s3:https://far.test/b|' c.conf
	printf '[backup]\nAWS_ACCESS_KEY_ID = a\nAWS_SECRET_ACCESS_KEY = b\nAWS_SESSION_TOKEN = c\n' >>c.secrets
	succeeds make_medium --passphrase-file passphrase
	rm bin/restic
	play restic "[ \"\$RESTIC_REPOSITORY \$AWS_ACCESS_KEY_ID \$AWS_SECRET_ACCESS_KEY\$AWS_SESSION_TOKEN\" = 's3:https://new.test/b me k;e y' ] &&
		RESTIC_REPOSITORY=/run/nas exec '$restic' \"\$@\""
	recover 0 "${two_elsewhere[@]}" s3:https://new.test/b '' s3:https://new.test/b me 'k;e y' '' recover
	lacks 'k;e y'
	equals "$(grep AWS_ plan/nodes/node2/root/etc/ringlet/backup.env | sort | xargs)" \
		'AWS_ACCESS_KEY_ID=me AWS_SECRET_ACCESS_KEY=k;e y COPY_AWS_ACCESS_KEY_ID=a COPY_AWS_SECRET_ACCESS_KEY=b COPY_AWS_SESSION_TOKEN=c'
	file_has plan/nodes/node2/root/root/.ringlet/kept.json 'k;e y'
}

# Of a node that the new ring lacks.
test_surviving_disks() {
	"$ringlet" plan c.conf node3 --json >said 2>warnings
	server 64G 1T "disk nvme2n1 size=1T serial=S transport=nvme mark=sealed installed=0123456789abcdef" \
		"  \"whole disk\" gpt uuid=$(jq -r '[.. | .guid? // empty][0]' said)"
	recover 1 "${two_elsewhere[@]}" '' recover stop
	says 'nvme2n1: belongs to a Ringlet node'
}

run_cases "$@"
