#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Secrets are made once, are readable by their owner only, get additions, and are never silently made again.
set -eu
. tests/lib.sh
make_tmp
stamp() { "$ringlet" iso "$1" -o out --base base.iso >said 2>&1; }
not_stamped() { # PATTERN
	cp -p demo.secrets before
	ends 1 "$ringlet" iso demo.conf -o out --base base.iso
	matches "$1"
	cmp demo.secrets before || fail "refused secrets were changed"
}
tests/needs xorriso || exit

tests/cli/mini-iso "$tmp/base.iso"
cp profiles/demo.conf "$tmp/demo.conf"
cd "$tmp"
umask 022

# No secrets are made for a wrong profile or without a base ISO.
test_none_in_vain() {
	sed 's/^gateway.*/gateway = 10.0.0.1/' demo.conf >wrong.conf
	if stamp wrong.conf; then fail "a wrong profile was stamped"; fi
	grep -q '^wrong.conf:[0-9]*: error: .*10\.0\.0\.1' said || fail "refused for another reason: $(cat said)"
	[ ! -e wrong.secrets ] || fail "secrets were made for a wrong profile"
	if "$ringlet" iso demo.conf -o out --base nowhere.iso >said 2>&1; then fail "stamped from nothing"; fi
	grep -q '^nowhere.iso: error: .*No such file' said || fail "refused for another reason: $(cat said)"
	[ ! -e demo.secrets ] || fail "secrets were made although nothing could be stamped"
}

# The mode is 0600 with any umask.
test_made_once() {
	(umask 0 && stamp demo.conf) || fail "the first stamping: $(cat said)"
	grep -q '^demo.secrets: note: contains the secrets of a new cluster. Keep this file' said || fail "new secrets are not told of: $(cat said)"
	[ "$(stat -c %a demo.secrets)" = 600 ] || fail "demo.secrets has mode $(stat -c %a demo.secrets)"
	[ "$(find . -name '*.secrets*')" = ./demo.secrets ] || fail "left behind: $(find . -name '*.secrets*')"

	# ssh-keygen agrees that the halves of each key belong together.
	for section in cluster node1 node2 node3; do
		sed -n "/^\[.*$section\]/,/^$/p" demo.secrets >part
		sed -n 's/^ssh-\(host-\)\?key = //p' part >key
		chmod 600 key
		[ "$(ssh-keygen -y -f key | cut -d' ' -f1,2)" = "$(sed -n 's/^ssh-\(host-\)\?public = //p' part)" ] ||
			fail "the ssh key of $section is none"
	done
	[ "$(sed -n 's/^shared-secret = //p' demo.secrets | sort -u | wc -l)" = 3 ] || fail "not three different DRBD secrets"
	[ "$(sed -n 's/^corosync-key = //p' demo.secrets | tr -d '\n' | wc -c)" = 512 ] || fail "corosync key"

	# A second run uses the same secrets.
	cp -p demo.secrets first
	sha256sum out/*.iso >sums
	stamp demo.conf || fail "the second stamping: $(cat said)"
	if grep -q 'secrets of a new cluster' said; then fail "old secrets are called new"; fi
	cmp demo.secrets first || fail "the second stamping changed the secrets"
	sha256sum --quiet -c sums || fail "the second stamping made other ISOs"

	# A new node gets keys, and every old byte stays.
	printf '[node node4]\naddress = 192.168.2.144\n' >>demo.conf
	cp -p first demo.secrets.new
	not_stamped 'gets no keys for node4 while its secrets are only partly exchanged'
	rm demo.secrets.new
	stamp demo.conf || fail "with a fourth node: $(cat said)"
	grep -q 'note: gets keys for node4.*ringlet apply demo.conf --plan' said || fail "it does not say how the node joins: $(cat said)"
	cmp -n "$(stat -c %s first)" demo.secrets first || fail "an old secret was changed"
	tail -c "+$(($(stat -c %s first) + 1))" demo.secrets >added
	[ "$(grep '^\[' added | tr '\n' ' ')" = '[volume r4] [node node4] ' ] || fail "added: $(grep '^\[' added)"
	# The keys of a removed node stay, in case it comes back.
	cp -p demo.secrets four
	sed -i '/^\[node node4\]/,$d' demo.conf
	stamp demo.conf || fail "with three nodes again: $(cat said)"
	cmp demo.secrets four || fail "a node that left took its keys along"
	{ cat demo.conf && printf '[node node4]\naddress = 192.168.2.145\n'; } >back.conf && cp -p four back.secrets
	stamp back.conf || fail "with that node again: $(cat said)"
	cmp back.secrets four || fail "a node that came back got other keys"

	# A backup gets a password. Keys that a person wrote for its server go to the nodes with it, as a shell reads them.
	{ cat demo.conf && printf '[backup]\nto = s3:https://nas.lan/office\ncacert = nas.pem\nregion = cellar\n'; } >stored.conf
	printf -- '-----BEGIN %s-----\nAAAA\n-----END %s-----\n' 'PRIVATE KEY' 'PRIVATE KEY' CERTIFICATE CERTIFICATE >nas.pem
	# shellcheck disable=SC2016 # these are the characters themselves
	printf '\n[backup]\nAWS_SECRET_ACCESS_KEY = a/b+c$d;"#=\nexport AWS_ACCESS_KEY_ID="it'\''s" # new\n' >>four
	install -m 600 four stored.secrets
	sed -i 's/^name .*/name = stored/' stored.conf && sed -i 's/cluster demo/cluster stored/; s/^name = demo/name = stored/' stored.secrets
	stamp stored.conf || fail "with a backup: $(cat said)"
	xorriso -osirrox on -indev out/stored-node1.iso -extract /ringlet/plan.img plan.img >/dev/null 2>&1
	(mkdir plan && cd plan && cpio -id --quiet <../plan.img 2>/dev/null)
	env=$(find plan -path '*/etc/ringlet/backup.env')
	# shellcheck source=/dev/null disable=SC2016
	(. "./$env" && [ "$AWS_SECRET_ACCESS_KEY" = 'a/b+c$d;"#=' ] && [ "$RESTIC_REPOSITORY" = s3:https://nas.lan/office ] &&
		[ "$AWS_ACCESS_KEY_ID $AWS_DEFAULT_REGION $RESTIC_CACERT" = "it's cellar /etc/ringlet/backup.crt" ] &&
		[ "$RESTIC_PASSWORD" = "$(sed -n 's/^password = //p' stored.secrets)" ]) || fail "backup.env: $(cat "$env")"
	tail -n 3 nas.pem | cmp - "${env%.env}.crt" || fail "the node does not get the certificate alone"
	# In capitals it is still the repository's password, and no variable beside which a new one would be made.
	sed -i '/^\[backup/,$s/^password/PASSWORD/' stored.secrets && cp stored.secrets before
	stamp stored.conf || fail "with PASSWORD: $(cat said)"
	cmp stored.secrets before || fail "the repository got another password"
	# In format 1, quotes and " #" are a part of the value.
	sed -i 's/^format = 2/format = 1/; s/^AWS_SECRET_ACCESS_KEY.*/AWS_SECRET_ACCESS_KEY = "a" #b ; c/' stored.secrets
	rm -r out plan plan.img
	stamp stored.conf || fail "with format 1: $(cat said)"
	xorriso -osirrox on -indev out/stored-node1.iso -extract /ringlet/plan.img plan.img >/dev/null 2>&1
	(mkdir plan && cd plan && cpio -id --quiet <../plan.img 2>/dev/null)
	grep -qx "AWS_SECRET_ACCESS_KEY='\"a\" #b'" "$env" || fail "format 1: $(cat "$env")"
}

# Two runs at the same time agree on the same secrets.
test_runs_at_once() {
	cp demo.conf race.conf
	runs=
	for i in 1 2 3 4; do
		"$ringlet" iso race.conf node1 -o "race$i" --base base.iso >"said$i" 2>&1 &
		runs="$runs $!"
	done
	for run in $runs; do wait "$run" || fail "one of four runs at once has failed: $(cat said?)"; done
	[ "$(sha256sum race?/demo-node1.iso | cut -d' ' -f1 | sort -u | wc -l)" = 1 ] || fail "four runs at once: $(cat said?)"
	[ "$(grep -c '^\[cluster\]' race.secrets)" = 1 ] || fail "two sets in one file"
}

# A file that is readable by others, belongs to somebody else, or is damaged is refused, with advice.
test_bad_file() {
	stamp demo.conf
	cp -p demo.secrets good
	chmod 640 demo.secrets
	not_stamped 'has mode 0640.*chmod 600 demo.secrets; if that changes nothing \(a FAT or exFAT stick, a Windows share\), copy'
	chmod 600 demo.secrets
	if [ "$(id -u)" = 0 ]; then
		chown 65534 demo.secrets
		not_stamped 'belongs to user 65534'
	fi
	damaged() { # PATTERN SED-SCRIPT
		rm -f demo.secrets
		(umask 077 && sed "$2" good >demo.secrets)
		not_stamped "demo.secrets: error: .*$1"
	}
	damaged 'the id is missing' '/^id = /d'
	damaged 'the corosync-key is incomplete' '0,/^corosync-key/{/^corosync-key/d}'
	damaged 'the ssh-key is incomplete' '/^ssh-key = -----END/d'
	damaged 'the ssh-host-key of a node is incomplete' '/^\[node node2\]/,/^$/{/ssh-host-key/d}'
	damaged 'the ssh-host-public of a node is incomplete' '/^\[node node2\]/,/^$/{/ssh-host-public/d}'
	damaged 'line .* cannot be understood' 's/^shared-secret = ./shared-secret = x/'
	damaged 'line .* cannot be understood' 's/^id = /id = x/'
	damaged 'line .* cannot be understood' 's/^name = /nome = /'
	damaged 'line .* cannot be understood' 's/^shared-secret = .*/shared-secret/'
	damaged "secrets of cluster 'other', but the profile describes 'demo'" 's/^name = demo/name = other/'
	damaged 'format 3 is not known' 's/^format = 2/format = 3/'
	damaged 'the corosync-key is incomplete' '/^corosync-key/q'
	rm demo.secrets
	(umask 077 && : >demo.secrets)
	not_stamped 'format \(none\) is not known'
	rm demo.secrets && ln -s good demo.secrets
	not_stamped 'is not a regular file'
}

# Ctrl-C while keys are made leaves none behind.
test_interrupted() {
	mkdir tmp bin
	# shellcheck disable=SC2016 # it expands them itself
	printf '#!/bin/sh\n%s "$@" && kill -INT $PPID\n' "$(command -v ssh-keygen)" >bin/ssh-keygen
	chmod +x bin/ssh-keygen
	ends 130 env --default-signal=INT TMPDIR="$tmp/tmp" PATH="$tmp/bin:$PATH" "$ringlet" iso demo.conf -o out --base base.iso
	[ -z "$(find tmp -type f)" ] || fail "keys were left behind: $(find tmp -type f)"
}

# A person writes the passwords of management controllers. The message has the exact line that is missing.
test_ipmi_password() {
	sed -i 's/^\[node node2\]/&\nipmi = 192.168.2.242\nipmi-user = ADMIN/' demo.conf
	if stamp demo.conf; then fail "stamped without a password"; fi
	grep -q "demo.secrets: error: the password of node2's management controller is missing: add the line 'ipmi-password = ...' below \[node node2\]" said ||
		fail "said: $(cat said)"
	not_stamped 'below \[node node2\]'
	sed -i 's/^\[node node2\]/&\nipmi-password = with a blank/' demo.secrets
	not_stamped 'the ipmi-password of \[node node2\] is not valid; use 1 to 20 letters, digits and signs, without blanks'
	for password in 'a;bc' ';abc' 'abc ; a comment'; do
		sed -i "s/^ipmi-password.*/ipmi-password = $password/" demo.secrets
		stamp demo.conf || fail "with the password $password: $(cat said)"
		rm -r out
	done
	sed -i "s/^ipmi-password.*/ipmi-password = Se\"c'r\\\\et\$1/" demo.secrets
	stamp demo.conf || fail "with a password: $(cat said)"
	for k in 1 2 3; do
		xorriso -osirrox on -indev out/demo-node$k.iso -extract /ringlet/plan.img plan.img >/dev/null 2>&1
		mkdir node$k && (cd node$k && cpio -id --quiet <../plan.img)
		rm -f plan.img
		grep -rlF --exclude=kept.json "Se\"c'r\\et\$1" node$k || true
	done >where
	[ "$(xargs <where)" = "node1/plan/root/etc/ringlet/ipmi/node2 node3/plan/root/etc/ringlet/ipmi/node2" ] || fail "the password is in $(cat where)"
	[ "$(stat -c %a node1/plan/root/etc/ringlet/ipmi/node2)" = 600 ] || fail "others may read the password"
	"$ringlet" inspect out/demo-node1.iso >said
	"$ringlet" plan demo.conf node1 >>said
	if grep -F "Se\"c" said; then fail "the password is shown"; fi
}

# So it is with the password for the mail server that takes alarms. 'ringlet check' finds it missing or useless.
test_mail_password() {
	printf '[alarm]\nmail = admin@example.com\nserver = smtp.example.com\nuser = ringlet\n' >>demo.conf
	"$ringlet" check demo.conf >said || fail "refused: $(cat said)"
	if grep password said; then fail "a password is missed before there are secrets"; fi
	if stamp demo.conf; then fail "stamped without the mail server's password"; fi
	not_stamped "the password of the mail server's user ringlet is missing: add the lines '\[alarm\]' and 'password = ...'"
	"$ringlet" check demo.conf >said
	grep -q "^demo.secrets: warning: the password of the mail server's user ringlet is missing" said || fail "said: $(cat said)"
	printf '[alarm]\npassword = open "sesame" \\o/\n' >>demo.secrets
	stamp demo.conf || fail "with the mail server's password: $(cat said)"
	xorriso -osirrox on -indev out/demo-node1.iso -extract /ringlet/plan.img plan.img >/dev/null 2>&1
	mkdir node1 && (cd node1 && cpio -id --quiet <../plan.img)
	[ "$(cat node1/plan/root/etc/ringlet/alarm.curl)" = 'user = "ringlet:open \"sesame\" \\o/"' ] || fail "$(cat node1/plan/root/etc/ringlet/alarm.curl)"
	[ "$(stat -c %a node1/plan/root/etc/ringlet/alarm.curl)" = 600 ] || fail "others may read the mail server's password"
	# A test message is sent with the same login. curl is a pretended one, which keeps that.
	mkdir bin
	cat >bin/curl <<'END'
#!/bin/sh
while [ "$1" != --config ]; do shift; done
cat "$2" >login
END
	chmod +x bin/curl
	PATH=$PWD/bin:$PATH "$ringlet" check demo.conf --test-alarm >said || fail "the test message: $(cat said)"
	grep -qx 'smtp.example.com: arrived' said || fail "said: $(cat said)"
	cmp login node1/plan/root/etc/ringlet/alarm.curl || fail "the test message is sent with another login than alarms"
	sed -i '/^password = open/d' demo.secrets
	rm login
	if PATH=$PWD/bin:$PATH "$ringlet" check demo.conf --test-alarm >said; then fail "tested without the password: $(cat said)"; fi
	grep -q "^demo.secrets: error: the password of the mail server's user ringlet is missing" said || fail "said: $(cat said)"
	[ ! -e login ] || fail "something was sent without the password"
	echo 'password = x' >>demo.secrets
	sed -i '/^user/d' demo.conf
	"$ringlet" check demo.conf >said
	grep -q "^demo.secrets: warning: the password in \[alarm\] is of no use without a user; add 'user = ...'" said || fail "said: $(cat said)"
}

run_cases "$@"
