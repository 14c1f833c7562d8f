#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A network boot offers no secret that a person chose. The two commands that it prints bring those to the pretended nodes, and
# replace all that it has offered.
# shellcheck disable=SC2016 # sed expands its own words
set -eu
tests/needs cibadmin crm_attribute jq openssl || exit
hasty=yes
. tests/fake/cluster.sh
export LOADERS=yes
fake_systems crm_mon crmadmin crm_attribute nc

openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout web.key -out web.pem -subj /CN=web -days 90 \
	-addext basicConstraints=CA:FALSE -addext subjectAltName=IP:192.0.2.11,IP:192.0.2.12 2>/dev/null
hash=$(openssl passwd -6 -salt CHOSEN x)
cat >c.conf <<END
; the old password was CHOSEN
[cluster]
name = c ; CHOSEN
network = 192.0.2.0/24
gateway = 192.0.2.1
ssh-key = "$ssh_key me ; \"and\" you"
root-password-hash = $hash
proxy = http://192.0.2.3:3128
proxy-user = CHOSEN
certificate = web.pem
certificate-key = web.key
[alarm]
mail = a@example.com
server = 192.0.2.4
user = a@example.com
slack = https://192.0.2.4/CHOSEN
heartbeat = https://192.0.2.4/CHOSEN
[Backup]
to = s3:https://192.0.2.9/c
[ups]
card = 192.0.2.6
community = CHOSEN
[web]
admin = anna
root-login = off
END
for k in 1 2; do printf '[node node%s]\naddress = 192.0.2.1%s\nmatch = serial:S%s\nipmi = 192.0.2.2%s\nipmi-user = u\n' $k $k $k $k; done >>c.conf
netboot() { ends "$1" "$ringlet" iso c.conf --netboot net --base base.iso && says "$2"; } # STATUS WORDS
not_with() { cp c.conf whole && sed -i "$1" c.conf && netboot 1 "$2" && mv whole c.conf; } # SED-SCRIPT WORDS
not_with '$a [disks]\nencrypt = tpm' 'would offer the disk key'
not_with '/^ssh-key/d' 'add an ssh-key'
not_with '/^to = /a restore = 2026-12-23' "ringctl restore --all --at '2026-12-23'"
not_with 's|^to = .*|to = sftp:b@192.0.2.9:/b|' 'ssh key opens this server'
netboot 1 'ipmi-password'
{
	printf '[%s]\npassword = CHOSEN\n' alarm proxy
	printf '[node node%s]\nipmi-password = CHOSEN\n' 1 2
	printf '[backup]\nAWS_ACCESS_KEY_ID = CHOSEN\nAWS_SECRET_ACCESS_KEY = CHOSEN\n; password = CHOSEN\n'
	printf '[user anna]\npassword-hash = %s\ntotp = CHOSENCHOSENCHOSENCHOSENCHOSEN\n' "$hash"
	printf '[cluster]\ndisk-key = %s\n' "$(seq -s - 100001 100008)"
} >>c.secrets
netboot 0 'ringlet apply c.conf --new-secrets'
sed -n 's/^  ringlet apply //p' said >commands
{ echo CHOSEN && sed -n 2p web.key && sed -nE 's/^(disk-key|password) = //p' c.secrets; } >private
if grep -rlFf private net; then fail "these offer a secret"; fi
succeeds "$ringlet" inspect net/c.iso

plan_of net/c.iso
for node in node1 node2; do pretend $node plan/nodes/$node/root; done
grep -qxF "$ssh_key me ; \"and\" you" node1/root/.ssh/authorized_keys || fail "the ssh key has changed"
exposed() { grep -cFf node1/var/lib/ringlet/exposed node1/etc/ringlet/files.sha256; }
[ "$(exposed)" = 7 ] || fail "the node does not know what is exposed: $(cat node1/var/lib/ringlet/exposed)"
apply() { succeeds "$ringlet" apply "$@" --ssh-config none; }
apply "$(sed -n 1p commands)"
for file in ipmi/node2 backup.env login/admins profile.conf proxy.env; do
	grep -q CHOSEN node1/etc/ringlet/$file || fail "$file was not brought"
done
[ "$(exposed)" = 6 ] || fail "an apply counts as a rotation"
read -ra words < <(sed -n 2p commands)
apply "${words[@]}"
[ "$(exposed)" = 0 ] || fail "the warning stays"

# The key for a quorum device stays at home, and so does the device.
(
	mkdir device && cd device && cp ../base.iso .
	{ sed -n '/^\[cluster/,/^ssh-key/p; /^\[node/,$p' ../c.conf && printf '[ha]\nquorum-device = 192.0.2.5\nquorum-tls = on\n'; } |
		grep -v ^ipmi >c.conf
	netboot 1 'has no certificate'
	echo '[quorum-device]' >>c.secrets
	for pem in 'key:PRIVATE KEY' certificate:CERTIFICATE ca-certificate:CERTIFICATE; do
		printf '%s\n' "-----BEGIN ${pem#*:}-----" CHOSEN "-----END ${pem#*:}-----" | sed "s/^/${pem%:*} = /"
	done >>c.secrets
	netboot 0 'new-secrets'
	if grep -rlF -e CHOSEN -e 192.0.2.5 -e "$(sed -n 's/^password = //p' c.secrets)" net; then fail "these offer a secret"; fi
)

# Now the first cluster runs.
netboot 1 'cannot join this cluster without the passwords for IPMI'
