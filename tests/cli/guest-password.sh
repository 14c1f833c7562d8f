#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# A cloud guest without a key has a password of its own. It is shown once, and no record has it.
set -eu
tests/needs qemu-img openssl jq || exit
. tests/fake/cluster.sh
fake_node
mkdir -p root/run/ringlet/{events,tasks}
nodes=$(openssl passwd -6 nodes)
sed -i "s|^ssh-key = .*|root-password-hash = $nodes|" root/etc/ringlet/profile.conf
qemu-img create -q -f qcow2 disk 1M
export RINGLET_USER=anna
new=(--memory 64M --cloud disk --emulate --root "$tmp/root")
guest() { "$ringctl" guest "$@" --root "$tmp/root" >said 2>errors; }
create() { "$ringctl" guest create "$@" "${new[@]}" >said 2>errors || fail "$(cat errors)"; }
clone() { # the node is only a folder
	sed -i "s|\(['\"]\)/srv/r1|\1$tmp/root/srv/r1|" "$guests/$1/domain.xml"
	guest clone "$@" || fail "$(cat errors)"
}
hash_of() { grep -aoP "hashed_passwd: '\K[^']*" "$guests/$1/seed.iso" | sort -u; }
opens() { # GUEST PASSWORD
	[ "$(openssl passwd -6 -salt "$(hash_of "$1" | cut -d '$' -f 3)" "$2")" = "$(hash_of "$1")" ] || fail "'$2' does not open $1"
	! grep -raF "$2" root journal || fail "the password of $1 is kept"
	! guest password "$1" || fail "it is shown twice"
	grep -q 'was shown already' errors || fail "$(cat errors)"
	echo "$2" >>passwords
}
printed() { sed -n 's/.*shown only this once: //p' said; }
: >journal

echo 'private notes' >ben
create typed --user ben
file_lacks "$guests/typed/seed.iso" 'private notes'
opens typed "$(printed)"
create script --json
opens script "$(jq -r .password said)"
clone typed twin
opens twin "$(printed)"

# All that a task prints is recorded, so its password waits.
"$ringctl" tasks run --root root -- "$ringctl" guest create task "${new[@]}" >journal
grep -q 'ringctl guest password task' journal || fail "$(cat journal)"
[ "$(stat -c %a root/run/ringlet/passwords/*)" = 600 ] || fail "others can read it"
{ guest show task --json && jq -e .password_waits said >/dev/null; } || fail "$(cat said errors)"
guest password task --json || fail "$(cat errors)"
opens task "$(jq -r .password said)"

# The clone of a guest that has the nodes' password gets its own. One that a person chose stays.
create old --password-hash "$nodes"
clone old copy --json
opens copy "$(jq -r .password said)"
[ "$(sort -u passwords | wc -l)" = 5 ] || fail "two guests have the same password"
chosen=$(openssl passwd -6 chosen)
create given --password-hash "$chosen"
clone given given2
[ "$(hash_of given2)$(printed)" = "$chosen" ] || fail "$(cat said)"

# The status names the guest that has it, until the nodes have another.
exposed() { "$ringctl" care --root "$tmp/root" >said 2>&1; "$ringctl" status --json --root "$tmp/root" | jq -c '[.findings[] | select(.code == "root-hash-exposed") | .subject]'; }
[ "$(exposed)" = '["old"]' ] || fail "exposed: $(exposed)"
sed -i "s|^root-password-hash = .*|root-password-hash = $(openssl passwd -6 new)|" root/etc/ringlet/profile.conf
[ "$(exposed)" = '[]' ] || fail "still exposed: $(exposed)"

# A key, as the web interface gives it.
key='ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIK0wmN/Cr3JXqmLW7u+g9pTh+wyqDHpSQEIQczXkVx9q anna@desk'
create keyed --ssh-key "$key" --json
grep -qaF "$key" $guests/keyed/seed.iso || fail "the key is missing"
[ "$(jq .password said)$(hash_of keyed)" = null ] || fail "$(cat said)"
! "$ringctl" guest create cut --ssh-key "${key::40}" "${new[@]}" 2>errors || fail "half a key is taken"
grep -q -- '--ssh-key: error: line 1 is cut off' errors || fail "$(cat errors)"
