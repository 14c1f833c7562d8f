#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# ringctl kernel on a tree of files: which kernel the boot loaders find, as packages come and go and trials pass or fail.
set -eu
hasty=yes
. tests/fake/cluster.sh
mkdir -p boot etc proc/sys/kernel
# shellcheck disable=SC2016 # for the stand-in
play systemctl 'echo "7 $GOAL.target start waiting"'

kernel() { "$ringctl" kernel --root "$tmp" "$@"; }
comes() { for name in vmlinuz initrd.img; do echo "$1" >"boot/$name-$1"; done; }
boots() { # VERSION [WORD]
	echo "$1" >proc/sys/kernel/osrelease
	echo "root=x ${2-}" >proc/cmdline
	rm -rf run
}
stands() { # STATE KERNEL INITRAMFS PREVIOUS: the last three are what the boot loaders would read
	equals "$({ kernel --json || :; } | sed -n 's/.*"state": *"\([a-z]*\)".*/\1/p' |
		cat - boot/vmlinuz boot/initrd.img boot/initrd.img.old | xargs)" "$*"
}
explains() { kernel >said || :; says "$1"; } # TEXT
# There is no extlinux.conf, so nothing is loaded into the kernel that runs this test.
restarts() { ! GOAL=reboot kernel load 2>/dev/null || fail "a kernel was loaded"; }
a=6.12.9+deb13-amd64 b=6.12.74+deb13-amd64 c=6.12.74+deb13+1-amd64

# A node of an older release has installed a kernel, and still runs the one before.
comes $a
comes $b
boots $a
for name in vmlinuz initrd.img; do
	ln -s $name-$b boot/$name
	ln -s $name-$a boot/$name.old
done
stands unknown $b $b $a
kernel sync
stands waiting $a $a $a
grep -qx 'do_symlinks = no' etc/kernel-img.conf || fail "Debian's packages would change the links"
! kernel skip 2>/dev/null || fail "it skips a kernel that has not failed"

GOAL=poweroff kernel load
stands waiting $a $a $a
restarts
stands failed $a $a $a
explains "the kernel $b did not come up (extlinux.conf has no APPEND line)"
! kernel >/dev/null || fail "a failure has the exit status 0"
kernel retry >/dev/null
stands waiting $a $a $a
restarts
rm boot/trial/why
boots $b ringlet.trial
stands trying $a $a $a
boots $a
explains 'it crashed or hung'
GOAL=reboot kernel load # not again
kernel skip >/dev/null
stands skipped $a $a $a

# The next one gets its own trial, but not before its initramfs is there.
echo $c >boot/vmlinuz-$c
stands skipped $a $a $a
comes $c
stands waiting $a $a $a
kernel accept >/dev/null
stands settled $c $c $a
explains "still runs the kernel $a"
boots $c

# update-initramfs renames another file into place.
echo rebuilt >new && mv new boot/initrd.img-$c
kernel sync
stands waiting $c $c $a
explains 'the new initramfs waits for a restart'

# Without its package a kernel has no modules.
rm boot/*-$c boot/*-$b
kernel sync
stands settled $a $a $a
comes $b
kernel accept >/dev/null
rm boot/*-$a
kernel sync
stands settled $b $b $b

# A trial is passed only in the cluster.
captured_plan . 1 00000000-0000-4000-8000-000000000001
printf '%s\n' 'version: 8.4.11 (api:1/proto:86-101)' ' 0: cs:Connected ro:Secondary/Primary ds:UpToDate/UpToDate C r-----' |
	put proc/drbd
line sys/class/net/lan0/carrier 1
comes $c
restarts
boots $c ringlet.trial
! kernel watch 2>/dev/null || fail "it passes outside the cluster"
boots $b
stands failed $b $b $b
explains 'the node did not join its cluster'
boots $c ringlet.trial
line proc/net/unix ' @quorum'
printf '%s\n' 'Quorum information' 'Quorate:          Yes' 'Membership information' '         1          1 192.0.2.1' |
	put captured/corosync-quorumtool
# It passes while ringlet apply asks. That look is held up by a pipe, and must not say that the kernel still waits.
mv boot/previous/version version
mkfifo boot/previous/version
kernel --json >meanwhile &
# shellcheck disable=SC2094 # the file takes the name of the pipe, which stays open
{
	mv version boot/previous/version
	kernel watch >/dev/null
	echo $b >&3
} 3>boot/previous/version
wait $!
file_matches meanwhile '"state": *"(trying|settled)"'
stands settled $c $c $b
