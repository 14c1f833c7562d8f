#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The notes on updates (node/tree/usr/lib/ringlet/updates), with an apt, a firmware and routes that are pretended.
set -eu
. tests/lib.sh
updates=$PWD/node/tree/usr/lib/ringlet/updates
make_tmp
cd "$tmp"
mkdir -p bin run/ringlet lib/ringlet
cat >bin/apt-get <<'END'
#!/bin/sh
case $1 in
update) exit "$(cat fails)" ;;
--simulate) cat due ;;
*) exit 9 ;;
esac
END
printf '#!/bin/sh\ncat route\n' >bin/ip
printf '#!/bin/sh\ncat firmware\n' >bin/mokutil
printf '#!/bin/sh\n[ ! -e mute ] && echo "$*" >>alarms\n' >bin/ringctl
chmod +x bin/*
echo 0 >fails
echo 'default via 192.0.2.1 dev br0' >route
touch firmware alarms
notes() { # TEXT [ARGUMENT]
	text=$1
	shift
	PATH=$tmp/bin:$PATH RINGLET_RUN=run RINGLET_LIB=lib "$updates" "$@"
	equals "$(grep ^updates-due run/ringlet/updates | cut -f 4)" "$text"
}
days() { touch -d "$1 days ago" lib/ringlet/updates-waiting; }
alarms() { equals "$(wc -l <alarms)" "$1" "alarms ($(cat alarms))"; }
how='install them in the web interface, or run: ringlet here update'

echo 'Reading package lists...' >due
notes ''
echo 'Inst rsync [3.4.1-5] (3.4.1-5+deb13u2 Debian:13.2/stable [amd64])' >>due
notes "1 update is due; $how"
days 29
echo 'Inst libc6 [2.41-12] (2.41-12+deb13u1 Debian:13.2/stable [amd64])' >>due
notes "2 updates are due; $how"
alarms 0
days 30
notes "2 updates are due; $how"
notes "2 updates are due; $how"
alarms 1

# They are installed, and the next ones have not waited.
days 30
notes '' installed
echo 'Inst libc6 [2.41-12+deb13u1] (2.41-13 Debian:13.3/stable [amd64])' >due
notes "1 update is due; $how"
alarms 1

rm due
notes 'nobody knows whether updates are due, because this fails: apt-get -s full-upgrade'
echo 100 >fails
days 30
notes 'nobody knows whether updates are due, because this fails: apt update'
alarms 2
# A cluster without a gateway gets the note, but no alarm.
: >route
days 30
notes 'nobody knows whether updates are due, because this fails: apt update'
alarms 2

# A security update is announced once, by the first node that finds it.
echo 0 >fails
fix() { echo "Inst $1 [1] ($2 Debian:13.2/stable, Debian-Security:13/stable-security [amd64]) []" >>due; } # NAME VERSION
due() { printf 'security updates are due: %s; %s\n%s due; %s' "$1" "$how" "$2" "$how"; }                  # NAMES COUNT
cat >bin/attrd_updater <<'END'
#!/bin/sh
if [ "$1" = --query ]; then cat attribute; else echo "$5" >attribute; fi
END
chmod +x bin/attrd_updater
touch run/ringlet/proofs
fix openssh-server 2
touch mute # an alarm that fails is tried again the next day
notes "$(due openssh-server '1 update is')"
rm mute
notes "$(due openssh-server '1 update is')"
notes "$(due openssh-server '1 update is')"
alarms 3
rm lib/ringlet/updates-announced # as on another node
notes "$(due openssh-server '1 update is')"
alarms 3
fix libssl3t64 2
notes "$(due 'openssh-server, libssl3t64' '2 updates are')"
alarms 4
tail -n 1 alarms | grep -q '^alarm note security updates are due: openssh-server, libssl3t64; install'
for k in $(seq 100); do fix "package-$k" 2; done
PATH=$tmp/bin:$PATH RINGLET_RUN=run RINGLET_LIB=lib "$updates"
tail -n 1 alarms | grep -qx ".\{300,400\} and [0-9]* more; $how"

printf '%s\n' 'SecureBoot enabled' 'Subject: CN=Microsoft Corporation UEFI CA 2011' >firmware
notes "the firmware lacks the certificate 'Microsoft UEFI CA 2023', which later versions of shim need; update the firmware, \
or until then run: apt-mark hold shim-signed" installed
echo 'Subject: C=US, O=Microsoft Corporation, CN=Microsoft UEFI CA 2023' >>firmware
notes '' installed
