#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# ringlet on a node while another one is dead, or while an upgrade is half done.
# shellcheck disable=SC2015,SC2016 # whichever part is false, the test fails; sed and jq expand their own words
set -eu
tests/needs jq || exit
hasty=yes
. tests/fake/cluster.sh
fake_systems
fake_here
# shellcheck source=tests/fake/here.sh
. "$fake/here.sh"
pem() { printf '%s\n' '-----BEGIN CERTIFICATE-----' "$1" '-----END CERTIFICATE-----'; }
mkdir tls && pem AAAA >tls/nas.crt
three_nodes admin '[backup]' 'to = rest:https://192.0.2.9/' 'cacert = tls/nas.crt'
install -D base.iso node2/var/cache/ringlet/base.iso
edit_kept() { jq "$1" node2/$kept >edited && for node in node?; do cp edited "$node/$kept"; done; }

# A node from an old medium cannot know what the silent ones have.
here 0 iso node1 && lacks 'may have newer'
touch state/mute.node{1,3}
edit_kept '.secrets += "\n[alarm]\npassword = x"' # without a last newline
here 0 iso node3 && says 'may have newer'
rm state/mute.node1

# A medium has a profile of its own, and says whether it erases.
for existing in own:false erase:true; do
	change "\$a [disks]\ncount = 6\nexisting = ${existing%:*}"
	equals "$(NODE=node2 ringlet here iso node3 --json --change <change 2>said | jq .erases)" "${existing#*:}" erases
	says 'does not fit the running cluster: the number of disks'
done
says 'WILL BE ERASED'

# An erase and a date in the cluster's own profile are left from its installation.
cp node2/$kept clean
jq '.profile += "\n[disks]\nexisting = erase\n[backup]\nrestore = 2026-12-23\n"' clean | tee node{1,2,3}/$kept >/dev/null
medium() { NODE=node2 ringlet here iso node3 "$@" >said 2>&1 && plan_of node2/root/.ringlet/media/*.iso && grep -E '^(existing|restore) ' plan/profile.conf | xargs; }
[ "$(medium)" = 'restore = latest' ] || fail "they act again: $(cat said)"
[ "$(medium --erase --restore 2026-11-01)" = 'existing = erase restore = 2026-11-01' ] || fail "$(cat said)"
tee node{1,2,3}/$kept <clean >/dev/null
cmp edited node2/$kept
rm state/mute.node3

# An upload has no folder.
change '' "files: {\"nas (1).crt\": $(pem BBBB | jq -Rs .)}"
here 1 check --change <change && says "names no file 'nas (1).crt'; rename it to tls_nas.crt"
change 's,^name.*,&\ncacert = firm/nas.crt,' 'files: {"nas.crt": ""}' && here 1 check --change <change && says 'more than one'
change '' "files: {\"nas.crt\": $(pem BBBB | jq -Rs .)}" && here 0 apply --change <change && job_is 'done'
grep -rqx BBBB node1/etc || fail "the old certificate stays"
jq -j .profile node2/$kept | cmp - c.conf

# A later release has stored its keys, and stopped. Its ringlet is played; it fails while the file "offline" is there.
change '' 'secrets: {alarm: {pasword: "x"}}' && here 1 apply --change <change && says 'unknown key'
printf '#!/bin/sh\n[ ! -e %s/offline ] || exit 3\ngrep -h future c.conf c.secrets\n' "$tmp" >later
upload_release later
touch offline
here 0 apply --release && job_is stopped
edit_kept '.secrets += (["cluster", "page", "node node1", "volume r1", "backup", "new"] | map("\n[\(.)]\nfuture-key = 1") | add)'
here 0 iso node1 && says 'skips 6 unknown lines'
edit_kept '.profile += "future = 2\n[disks]\nlevel = raid99\n[new]\naddress = 3\n"'
here 0 profile && says raid99
NODE=node2 ringlet here export 2>said | tar -xO c.conf c.secrets | cmp - <(jq -j '.profile, .secrets' edited)
here 1 iso node1 && says 'for a later release'
here 0 continue && job_is stopped 'continues it'
jq -j .profile edited >node2/etc/ringlet/profile.conf
rm node1/root/.ringlet/history.json && cp node1/etc/ringlet/profile.conf before
here 3 catch-up && cmp before node1/etc/ringlet/profile.conf || fail "a profile that it cannot read is passed on"
touch state/mute.node3
echo '{"healthy": false, "findings": [{"code": "node-down", "subject": "node3", "urgency": "warning", "text": "node3 is not in the cluster"}]}' >state/status.node2
here 0 dismiss && says 'node3: warning' && here 0 job && says null
rm offline state/mute.node3
here 0 apply --release && job_is 'done' 'future = 2' 'future-key = 1'
edit_kept '.secrets += "\n[backup]\npassword = damaged\n"' && here 1 iso node1 && says 'is not the one password'
