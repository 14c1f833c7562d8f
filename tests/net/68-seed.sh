#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# The seeds of cloud guests, judged by Debian's cloud-init. That has a root of its own and no network, because on this
# host it would set up the host.
set -eu
unshare --net --mount true 2>/dev/null || { echo "this host has no namespaces for us"; exit 77; }
tests/needs mmdebstrap xorriso qemu-img openssl || exit
export CACHE=${CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/ringlet}
judge=$PWD/tests/net/cloud-init
packed=$CACHE/cloud-init-$(cat "$judge/packages" node/bootstrap | sha256sum | cut -c -12).tar
[ -e "$packed" ] || node/bootstrap "$judge/packages" "$packed"
. tests/fake/cluster.sh
fake_node
mkdir debian && tar -C debian -xf "$packed"

guest() { ends "$1" "$ringctl" guest "${@:3}" --root "$tmp/root" && says "$2"; } # STATUS TEXT ARGUMENT...
create() { guest "$1" "$2" create "${@:3}" --memory 64M --cloud disk --emulate; }
clone() { # the node is only a folder
	sed -i "s|\(['\"]\)/srv/r1|\1$tmp/root/srv/r1|" "$guests/$3/domain.xml"
	guest "$1" "$2" clone "${@:3}"
}
gets() { # GUEST LINE...
	rm -rf debian/seed
	xorriso -osirrox on -indev "$guests/$1/seed.iso" -extract / debian/seed 2>/dev/null
	unshare --net chroot debian python3 - <"$judge/judge.py" >judged 2>&1 || fail "$1: $(cat judged)"
	for line in "${@:2}"; do grep -qxF -- "$line" judged || fail "$1 lacks '$line': $(cat judged)"; done
}

profile=root/etc/ringlet/profile.conf
key='ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAm5Yx1F0GqSLl3iYkn8dYlYQzF0qZ5Zbq0VQ3nq8rY1'
hash=$(openssl passwd -6 word) nodes=$(openssl passwd -6 nodes)
printf '%s\n' '[cluster]' 'name = office' 'network = 192.0.2.0/24' 'gateway = 192.0.2.254' 'dns = 192.0.2.53' \
	"ssh-key = $key admin" "root-password-hash = $nodes" >$profile
for n in 1 2 3; do printf '[node node%s]\naddress = 192.0.2.%s\nmatch = serial:BOX%s\n' $n $n $n; done >>$profile
qemu-img create -q -f qcow2 disk 2M

# A fixed address. It follows its card, and stays with the original.
create 0 '' web --ip 192.0.2.50/24 --user anna --password-hash "$hash"
gets web Address=192.0.2.50/24 Gateway=192.0.2.254 DNS=192.0.2.53 address1=192.0.2.50/24 'keys: admin' \
	"user anna sudo $hash" "user root - $hash" 'network at first boot'
instance=$(grep ^instance judged)
guest 0 'restarts once' set web --mac 52:54:00:11:22:33
guest 0 '' set web --network none
guest 0 '' set web --network lan --mac 52:54:00:11:22:44
gets web "$instance" PermanentMACAddress=52:54:00:11:22:44 Address=192.0.2.50/24 'network at boot-new-instance boot'
clone 0 'uses DHCP, because 192.0.2.50 belongs to its original' web no
gets no "host 'no'" DHCP=ipv4 ClientIdentifier=mac 'keys: admin'
file_lacks judged "$instance" 192.0.2.50 11:22:44
create 0 '' far --ip 198.51.100.5/25 --gateway 198.51.100.1 --dns 198.51.100.2 --dns 198.51.100.3
clone 0 '' far far2 --ip 198.51.100.6/25
gets far2 Address=198.51.100.6/25 Gateway=198.51.100.1 DNS=198.51.100.2 DNS=198.51.100.3
file_lacks judged "$nodes"
clone 0 'was given to web too' far far3 --ip 192.0.2.50/24
create 0 'has no gateway' alone --ip 203.0.113.5/24
for ip in 192.0.2.50 192.0.2.0/24 192.0.2.255/24 192.0.2.5/33 ''; do create 2 'such as 192.168.2.50/24' bad --ip "$ip"; done
create 2 'belongs to node2' bad --ip 192.0.2.2/24
create 2 'belongs to the gateway' bad --ip 192.0.2.254/24
create 2 'not in the network' bad --ip 192.0.2.9/24 --gateway 198.51.100.1
create 2 'needs --ip' bad --dns 192.0.2.9
create 2 'needs a network card' bad --ip 192.0.2.9/24 --network none
create 2 '--user' bad --user "a: 'b"
create 2 '--user-data' bad --user missing.yaml
guest 0 '' create plain --memory 64M --disk 1M --emulate
clone 1 'is no cloud guest' plain bad --ip 192.0.2.9/24

# A seed as 0.2.0 made it, of a guest that had another name then.
create 0 '' old --mac 52:54:00:00:00:01 --mac 52:54:00:00:00:02
put old/user-data <<<$'#cloud-config\nhostname: first\ndisable_root: false'
put old/meta-data <<<$'instance-id: one\nlocal-hostname: first'
put old/network-config <<<$'version: 2\nethernets:'
printf "  nic%s:\n    match:\n      macaddress: '52:54:00:00:00:0%s'\n    dhcp4: true\n" 1 1 2 2 >>old/network-config
xorriso -as mkisofs -R -V CIDATA -o $guests/old/seed.iso old 2>/dev/null
clone 0 '' old copy
gets copy "host 'copy'" ClientIdentifier=mac
guest 0 'restarts once' set old --mac 2=52:54:00:00:00:03
gets old 'instance one' PermanentMACAddress=52:54:00:00:00:0{1,3} ClientIdentifier=mac 'network at boot-new-instance boot'
echo damaged >$guests/old/seed.iso
guest 0 'stays as it is' set old --mac 52:54:00:00:00:04

# User data and keys, as people save them.
printf 'ssh_authorized_keys:\n  - %s own\n' "$key" >bare
printf '\357\273\277#cloud-config\n' | cat - bare | sed 's/$/\r/' >marked
iconv -t UTF-16 bare >wide
for way in user-data=bare user-data=marked user-data=wide; do
	create 0 '' "${way#*=}" "--$way"
	gets "${way#*=}" 'keys: own' 'user debian sudo -'
done
printf '\357\273\277%s\r\n \r\n' "$key o'neil" >key.pub
create 0 '' both --user-data bare --ssh-key key.pub --user anna --password-hash "$hash"
clone 0 '' both both2
gets both2 "keys: o'neil own" "user anna sudo $hash" "host 'both2'"
printf '#!/bin/sh\ntrue\n' >script
create 0 'ssh keys are added' script --user-data script
gets script 'user-data text/x-shellscript' 'keys: admin'
printf '#cloud-config\n%b\n' 'network:\n\tversion: 2\nusers: []\nbootcmd: []' >odd
create 0 "ignores 'network:'" odd --user-data odd --password-hash "$hash"
[ "$(grep -c -e tabs -e "own 'users:'" said)" = 2 ] || fail "$(cat said)"
guest 0 'so restart it once' set odd --mac 52:54:00:00:00:05
sed 's/^ /\xc2\xa0/' bare >pasted
create 0 'ssh keys are added' pasted --user-data pasted
sed -i /^ssh-key/d $profile
create 0 'shown only this once' nokey
salt=$(grep -a hashed_passwd $guests/nokey/seed.iso | cut -d '$' -f 3)
gets nokey "user root - $(sed -n 's/.*this once: //p' said | openssl passwd -6 -salt "$salt" -stdin)"
