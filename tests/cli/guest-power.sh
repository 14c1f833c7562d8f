#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Reboot and reset, and one command for several guests.
# shellcheck disable=SC2016
set -eu
tests/needs qemu-img || exit
. tests/fake/cluster.sh
fake_node
guest() { # STATUS WORD...
	: >asked
	ends "$1" "$ringctl" guest "${@:2}" --root root
}
for name in web db; do guest 0 create $name --memory 64M --disk 1M --no-wait; done
qemu_runs root web
play virsh 'shift 3; echo "$*" >>asked'

guest 1 reset web typo
says 'typo: there is no guest'
[ ! -s asked ] || fail "it was done for some: $(cat asked)"
guest 1 reset db web web
says 'db: error: does not run'
[ "$(cat asked)" = 'reset web' ] || fail "$(cat asked)"
guest 1 reboot db
says 'db: error: does not run'

play crm_resource 'pid=root/run/libvirt/qemu/web.pid
case $* in *Stopped*) echo stop && mv $pid off ;; *target-role*) echo start && mv off $pid ;; esac >>asked'
guest 0 reboot web
says 'web runs on node1'
[ "$(xargs <asked)" = 'stop start' ] || fail "$(cat asked)"

# One that ignores the button runs on, which is a failure of the command. Only --force lets the agent pull the plug.
play crm_resource '[ ! -e root/run/ringlet/spared-web ] || echo still-on >root/srv/r1/guests/web/last-stop'
guest 1 stop web
says 'web did not shut down, and runs on. Look at its console; to power it off, run: ringctl guest stop web --force'
guest 0 stop web --force --no-wait
[[ ! -e root/run/ringlet/spared-web && ! -e root/srv/r1/guests/web/last-stop ]] || fail "it is still spared"

# A guest does not count as running while its start may still fail.
play crm_resource :
play crm_mon 'echo look >>asked; [ "$(wc -l <asked)" -gt 5 ] && role=Started || role=Starting
echo "<pacemaker-result><nodes/><resources><resource id=\"vm-web\" role=\"$role\" active=\"true\">
	<node name=\"node1\"/></resource></resources><status code=\"0\"/></pacemaker-result>"'
guest 0 start web
(($(wc -l <asked) > 5)) || fail "it runs after $(wc -l <asked) looks, while Pacemaker is still starting it"

# Pulling the plug fails only if the guest is still there afterwards.
play virsh 'echo refused >&2; exit 1'
guest 1 stop web --force
says refused
play virsh 'mv root/run/libvirt/qemu/web.pid off; echo Domain not found >&2; exit 1'
guest 0 stop web --force
says 'web is stopped'
mv off root/run/libvirt/qemu/web.pid

# Each of the two goes on only when the other has begun.
mkfifo both
play crm_resource 'case $* in *vm-web*) echo met >both ;; *) cat both >>asked ;; esac'
guest 0 stop web db --no-wait
[ "$(cat asked)" = met ] || fail "$(cat asked)"

# Another node gets one command.
play crm_mon "echo '<pacemaker-result><nodes/><resources><resource id=\"r2-drbd\" role=\"Promoted\" active=\"true\">
	<node name=\"node2\"/></resource></resources><status code=\"0\"/></pacemaker-result>'"
on_ssh 'echo "$line" >>asked; exit'
guest 0 stop a --force b --volume r2
[[ $(wc -l <asked) = 1 && $(tr -d "'" <asked) = *'guest stop a b --force --volume=r2 '*--here ]] || fail "$(cat asked)"
