#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# ringlet apply with the real ssh, ssh-agent and sshd, on the loopback of a network of its own; the nodes are trees of files.
# It works with a terminal and a command in the person's configuration, says why a login fails, and locks nobody out.
set -eu
tests/needs xorriso cpio sshd ssh-agent || exit
if [ -z "${APART:-}" ]; then
	{ [ "$(id -u)" = 0 ] && unshare -mn true; } || { echo "wants root, to make namespaces"; exit 77; }
	APART=1 exec unshare -mnpf --mount-proc --kill-child "$0"
fi
. tests/fake/cluster.sh
fake_systems
ip link set lo up
mount -t tmpfs tmpfs /run
mkdir /run/sshd
rm bin/ssh

for key in 1 2 3 4 5 6; do ssh-keygen -q -t ed25519 -N '' -f key$key; done
ssh-keygen -q -t ed25519 -N passphrase -f locked
three_nodes other "ssh-key = $(cat key1.pub)" "ssh-key = $(cat locked.pub)"
for k in 1 2 3; do
	cat >sshd$k <<-END
		ListenAddress 127.0.0.1:220$k
		HostKey $FAKE/node$k/etc/ssh/ssh_host_ed25519_key
		AuthorizedKeysFile $FAKE/node$k/root/.ssh/authorized_keys
		StrictModes no
		PidFile none
		SetEnv FAKE=$FAKE RINGCTL=$RINGCTL
		ForceCommand PATH=$PATH $fake/ssh root@node$k "\$SSH_ORIGINAL_COMMAND"
	END
	chmod 600 node$k/etc/ssh/ssh_host_ed25519_key
	"$(command -v sshd)" -f sshd$k -E "$FAKE/sshd.log"
done
export SSH_AUTH_SOCK="$FAKE/agent"
ssh-agent -a "$SSH_AUTH_SOCK" >/dev/null

apply() { # STATUS WORDS LINE...: with these lines in ssh's configuration, it says them
	status=$1 words=$2
	shift 2
	printf '%s\n' 'Host node1' 'Port 2201' 'Host node2' 'Port 2202' 'Host node3' 'Port 2203' 'Host node?' "$@" 'Host *' \
		'HostName 127.0.0.1' 'IdentityFile none' "UserKnownHostsFile $FAKE/known" 'StrictHostKeyChecking yes' >config
	ends "$status" "$ringlet" apply c.conf --ssh-config config
	says "$words"
	echo "seen: $(grep -m 1 -F "$words" said)"
}
apply 3 'has to be in ssh-agent (ssh-add)' "IdentityFile $FAKE/locked"
ssh-add -q key2 key3 key4 key5 key6
apply 3 'jump host or ProxyCommand does not lead there' 'ProxyJump jump:2201'
ssh-add -q key1
apply 0 'are as the profile says' 'RequestTTY force' 'RemoteCommand tmux'

# After six keys sshd does not say "Permission denied".
sed -i "\\|$(cut -d ' ' -f 2 key1.pub)|d" c.conf
apply 3 'you could no longer log in, so the old keys are back'
for k in 1 2 3; do grep -qF "$(cut -d ' ' -f 2 key1.pub)" node$k/root/.ssh/authorized_keys || fail "node$k has lost the key"; done
