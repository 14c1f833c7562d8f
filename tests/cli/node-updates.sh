#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The notes on security updates (node/tree/usr/lib/ringlet/updates), with an apt, a kernel and routes that are pretended.
set -eu
updates=$PWD/node/tree/usr/lib/ringlet/updates
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"' EXIT
cd "$tmp"
mkdir -p bin boot run/ringlet
cat >bin/apt-get <<'END'
#!/bin/sh
case $1 in
update) exit "$(cat fails)" ;;
--simulate) cat due ;;
*) exit 9 ;;
esac
END
printf '#!/bin/sh\ncat route\n' >bin/ip
printf '#!/bin/sh\necho 6.12.48-amd64\n' >bin/uname
chmod +x bin/*
ln -s vmlinuz-6.12.48-amd64 boot/vmlinuz
echo 0 >fails
echo 'default via 192.0.2.1 dev br0' >route
says() { # TEXT [ARGUMENT]: the notes
	text=$1
	shift
	PATH=$tmp/bin:$PATH RINGLET_RUN=run RINGLET_BOOT=boot "$updates" "$@"
	[ "$(cat run/ringlet/updates)" = "$text" ] || { echo "FAIL: $(cat run/ringlet/updates)"; exit 1; }
}

cat >due <<'END'
Reading package lists...
Inst vim-tiny [2:9.1.1230-1] (2:9.1.1230-2 Debian:13.2/stable [amd64])
Conf vim-tiny (2:9.1.1230-2 Debian:13.2/stable [amd64])
END
says ''
echo 'Inst libc6 [2.41-12] (2.41-12+deb13u1 Debian-Security:13/stable-security [amd64])' >>due
says '1 security update is due; to install it, drain this node and run: apt full-upgrade'
echo 'Inst openssh-server [1:10.0p1-7] (1:10.0p1-7+deb13u1 Debian-Security:13/stable-security [amd64]) []' >>due
says '2 security updates are due; to install them, drain this node and run: apt full-upgrade'

# They are installed, with a new kernel.
ln -sfn vmlinuz-6.12.57-amd64 boot/vmlinuz
says 'this node still runs the kernel 6.12.48-amd64; to use the installed 6.12.57-amd64, drain and restart it' installed
ln -sfn vmlinuz-6.12.48-amd64 boot/vmlinuz

# The mirror does not answer. A cluster without a gateway has none.
echo 100 >fails
says 'nobody knows whether security updates are due, because this fails: apt update'
: >route && : >due
says ''
