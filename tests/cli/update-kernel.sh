#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# ringlet update on pretended nodes: kernels that pass their trial or fail it, held packages, and an apt that breaks off.
set -eu
hasty=yes
. tests/fake/cluster.sh
fake_systems
three_nodes admin

update() { # STATUS OPTION...: what it says has to be standard input
	want=$1
	shift
	: >log
	ends "$want" "$ringlet" update c.conf --ssh-config none "$@"
	diff - said || fail "update $*: said is not what is expected"
}

for node in node1 node2; do echo 'Inst linux-image-amd64 [1] (2 Debian:13.3/stable [amd64])' >state/packages.$node; done
printf '%s\n' 'The following packages have been kept back:' '  shim-signed qemu-utils' '0 upgraded' >state/packages.node3
echo '{"state": "unknown"}' >state/kernel.node3
update 1 <<'END'
node3: error: does not say which kernel it starts; run there: mount /boot; ringctl kernel sync
END
rm state/kernel.node3

echo '{"state": "failed", "message": "the kernel 2 did not come up"}' >state/kernel.node1
update 3 <<'END'
node1: 1 package: linux-image-amd64
node2: 1 package: linux-image-amd64
node3: has nothing to install; held back: shim-signed qemu-utils
node1: downloads the updates
node2: downloads the updates
node1: its volumes move away
node1: installs the updates
node1: restarts
node1: error: the kernel 2 did not come up
note: stopped at node1, which may have volumes again. When you have chosen what becomes of its kernel, run the same command again
END
[ "$(tail -n 1 log)" = 'node1: ringctl undrain' ] || fail "node1 stays drained: $(cat log)"

# After a trial the firmware starts the node once more.
: >state/packages.node2
echo '{"state": "settled", "by_trial": true}' >state/kernel.node1
update 0 <<'END'
node1: its update was cut off, and goes on
node2: is up to date
node3: has nothing to install; held back: shim-signed qemu-utils
node1: its volumes move away
node1: installs the updates
node1: restarts
node1: restarts
node1: its volume comes home
done; the cluster is healthy
END

# What apt said last tells why it broke off.
echo '{"state": "waiting"}' >state/kernel.node2
mv bin/apt-get bin/apt-get.good
play apt-get <<'END'
case $* in *force-confold*) ;; *) exit 0 ;; esac
printf '%s\n' 'No valid UEFI Secure Boot signatures found' 'dpkg: error processing archive shim-signed.deb (--unpack):'
exit 100
END
update 3 <<'END'
node1: is up to date
node2: a new kernel or initramfs waits for a restart
node3: is up to date
node2: its volumes move away
node2: installs the updates
node2: error: dpkg: error processing archive shim-signed.deb (--unpack):
node2: note: apt's last lines:
    No valid UEFI Secure Boot signatures found
    dpkg: error processing archive shim-signed.deb (--unpack):
note: stopped at node2. To go on, run the same command again. Until then node2 may stay drained; to end that, run there: ringctl undrain
END

# Each run has told a node of its start and its outcome, for ringctl events.
[ "$(grep -c '"code":"update".*"state":"started"' "$FAKE/jobs")" = "$(grep -cE '"code":"update".*"state":"(ok|failed)"' "$FAKE/jobs")" ] ||
	fail "a run has no end: $(cat "$FAKE/jobs")"
grep -q '"kind":"job","code":"update","person":"[^"]*@' "$FAKE/jobs" || fail "no run is recorded"
