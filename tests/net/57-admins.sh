#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Named administrators, in Chromium, with the nodes' own Cockpit, PAM, sudo, sshd and journald on the loopback of a network of
# its own. ringlet apply changes pretended nodes, and that system gets node1's files. systemd is played.
# NODE_ROOT: an unpacked build/node-base.tar. PICTURES: a folder for the screens.
set -eu
tests/needs node chromium oathtool zbarimg xorriso cpio || exit
if [ $$ != 1 ]; then
	{ [ "$(id -u)" = 0 ] && unshare -mn true; } || { echo "needs root, to make namespaces"; exit 77; }
	[ -e "${NODE_ROOT:-build/node-base.tar}" ] || { echo "needs build/node-base.tar"; exit 77; }
	outer=$(mktemp -d)
	trap 'rm -rf "$outer"' EXIT # nothing is mounted below it here
	mkdir "$outer"/{base,up,work,root}
	[ -n "${NODE_ROOT:-}" ] || tar -C "$outer/base" -xf build/node-base.tar --exclude=./usr/lib/{modules,firmware}
	unshare -Cmnupf --mount-proc --kill-child bash "$0" "$outer"
	exit
fi
export ROOT=$1/root
mount -t overlay overlay -o "lowerdir=${NODE_ROOT:-$1/base},upperdir=$1/up,workdir=$1/work" "$ROOT"
ip link set lo up
hostname node1
mount -t proc proc "$ROOT/proc"
for folder in dev run; do mount -t tmpfs -o mode=755 tmpfs "$ROOT/$folder"; done
cp -a /dev/{null,zero,random,urandom,tty,fd} "$ROOT/dev"
mkdir -p "$ROOT"/{run/{sshd,cockpit,ringlet/tasks,systemd/journal},t/lib,dev/pts,sys/fs/cgroup}
mount -t cgroup2 -o ro cgroup2 "$ROOT/sys/fs/cgroup" # journald looks up who writes
mount -t devpts -o newinstance,ptmxmode=666 devpts "$ROOT/dev/pts"
ln -s pts/ptmx "$ROOT/dev/ptmx"
ln -s /run/systemd/journal/dev-log "$ROOT/dev/log"
cp -r node/tree/{etc,usr} "$ROOT"
cp -r node/page "$ROOT/usr/share/cockpit/ringlet"
mkdir "$ROOT/usr/share/cockpit/ringlet/manual"
cp -r docs "$ROOT/usr/share/cockpit/ringlet/manual"
inside() { env -i PATH=/usr/local/bin:/usr/sbin:/usr/bin chroot "$ROOT" "$@"; }
stand_in() { { echo '#!/bin/sh'; cat; } | install /dev/stdin "$ROOT/usr/local/bin/$1"; }

hasty=yes
. tests/fake/cluster.sh
fake_systems
fake_here
three_nodes me
cp -r node1/etc/ringlet "$ROOT/etc"
cp "$RINGCTL" "$ROOT/t/ringctl"
for library in $(ldd "$RINGCTL" | awk '/=>/ { print $3 }'); do
	[ -e "$ROOT/usr/lib/x86_64-linux-gnu/${library##*/}" ] || cp "$library" "$ROOT/t/lib"
done
stand_in ringctl <<<'LD_LIBRARY_PATH=/t/lib exec /t/ringctl "$@"'
stand_in systemd-run <<'END'
for word; do shift; case $word in --setenv=*) set=${word#*=} ;; --) break ;; esac; done
echo 4294967295 >/proc/self/loginuid
env -i PATH="$PATH" $set systemd-cat -t ringlet-task "$@" &
END
stand_in ringlet <<<"exec chroot /proc/1/root env PATH='$PATH' FAKE=$FAKE RINGCTL=$RINGCTL NODE=node1 ringlet \"\$@\""
mkdir played && mv bin/systemctl played
play systemctl <<END
[ "\$NODE \$*" = 'node1 restart ringlet-admins.service' ] || exec $FAKE/played/systemctl "\$@"
rm -rf $ROOT/etc/ringlet/login && cp -a $FAKE/node1/etc/ringlet $ROOT/etc && exec chroot $ROOT /usr/lib/ringlet/admins
END

# node2 is the same system, by ssh.
echo '127.0.0.1 localhost node1 node2-ring' >"$ROOT/etc/hosts"
install -D -m 600 -t "$ROOT/root/.ssh" node1/root/.ssh/id_ed25519
cp node1/root/.ssh/id_ed25519.pub "$ROOT/root/.ssh/authorized_keys"
cp -p node2/etc/ssh/{ssh_host_ed25519_key*,ssh_known_hosts} "$ROOT/etc/ssh"
echo root:ringlet | inside chpasswd
sed -i '/^root$/d' "$ROOT/etc/cockpit/disallowed-users"
openssl rand -hex 16 >"$ROOT/etc/machine-id"
printf '[Journal]\nReadKMsg=no\nAudit=\n' >"$ROOT/etc/systemd/journald.conf.d/test.conf"
inside setpriv --bounding-set=-audit_control,-audit_read /usr/lib/systemd/systemd-journald 2>"$ROOT/t/journald.log" &
inside /usr/sbin/sshd
inside /usr/lib/ringlet/page-branding
branding=$(grep -o 'XDG_DATA_DIRS=.*' "$ROOT/etc/systemd/system/cockpit.service.d/ringlet.conf")
inside systemd-socket-activate --listen=/run/cockpit/session --accept --inetd /usr/lib/cockpit/cockpit-session 2>"$ROOT/t/session.log" &
inside systemd-socket-activate --listen=127.0.0.1:9090 -E "$branding" -E COCKPIT_WS_PROCESS_IDLE=3600 /usr/lib/cockpit/cockpit-ws --no-tls 2>"$ROOT/t/ws.log" &
# Only the end of a failed test's output is shown, so the error comes last.
LC_ALL=C.UTF-8 node "$project/tests/page/login.mjs" "$ringlet" "${PICTURES:-$FAKE}" 2>story.log ||
	fail "$(tail -n 3 "$ROOT"/t/*.log; inside journalctl -n 15; grep -v '^$' story.log | cut -c 1-300 | head -n 40)"
