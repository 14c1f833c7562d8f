#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# Any name works beside any other, also one that is the id of another guest's part in Pacemaker. Its own tools judge.
# shellcheck disable=SC2015 # whichever part is false, the test fails
set -eu
tests/needs qemu-img cibadmin crm_resource crm_simulate xmllint || exit
. tests/fake/cluster.sh
fake_node
real_cibadmin pacemaker-3.7
guest() { "$ringctl" guest "$@" --root "$tmp/root" </dev/null >said 2>&1 && ! grep -q error said || fail "$*: $(cat said)"; }
create() { guest create "$@" --memory 64M --disk 1M --emulate; }
count() { xmllint --xpath "count($1)" cib.xml; }
is_whole() { # GUEST: it has each part once
	local own="//primitive[@id='vm-$1']"
	[ "$(count "$own/operations/op | $own/instance_attributes/nvpair | //constraints/*[@with-rsc and @rsc='vm-$1' or @then='vm-$1']")" = 7 ] ||
		fail "$1: $(cat cib.xml)"
}
does() { # ACTIONS: all that Pacemaker does with guests now
	crm_simulate --xml-file cib.xml --quorum=true "${@:2}" --simulate --save-output next.xml >simulated 2>&1 || fail "$(cat simulated)"
	mv next.xml cib.xml
	[ "$(sed -n 's/^ *\* Resource action: vm-\([^ ]*\) *\(start\|stop\|cancel\).*/\2:\1/p' simulated | sort | xargs)" = "$1" ] ||
		fail "not $1: $(cat simulated)"
}

# The parts of a guest that runs make way for new guests, and it runs on. Release 0.6.0 gave them the same ids.
create ups
does start:ups --node-up=node1
crm_resource --resource vm-ups --meta --set-parameter priority --parameter-value 1 >/dev/null
for part in monitor name parameters with meta_attributes; do
	grep -q "id=\"vm-ups-$part\"" cib.xml || fail "ups has no part $part"
	create ups-$part
	is_whole ups && is_whole ups-$part
	does start:ups-$part
done
guest stop ups
does stop:ups
succeeds "$ringctl" guest remove ups --yes --root root
[ "$(count '//configuration//*[starts-with(@id, "part-") or @id="vm-ups"]')" = 0 ] || fail "something is left: $(cat cib.xml)"

# The other way round, with the rule of a guest without autostart.
for name in db-run db-run-rule db-meta_attributes; do create $name; done
create db --no-autostart
is_whole db
does 'start:db-meta_attributes start:db-run start:db-run-rule'
guest autostart db on
[ "$(count '//rsc_location')" = 0 ] || fail "the rule stays: $(cat cib.xml)"
guest stop db
[ "$(crm_resource --resource vm-db --meta --get-parameter target-role)" = Stopped ] || fail "it would start"

# An older node adds a part again once its usual id is free. Guests that Pacemaker lacks can be renamed, and are added.
succeeds "$ringctl" guest remove db-run-rule --yes --root root
create web-start && create web && create old
succeeds "$ringctl" guest remove web-start --yes --root root
cibadmin --modify --allow-create --scope resources --xml-text \
	'<primitive id="vm-web"><operations><op id="vm-web-start" name="start" interval="0s"/></operations></primitive>'
for id in vm-old-with vm-old-after vm-old; do cibadmin --delete --xpath "//configuration//*[@id='$id']"; done
cp -r $guests/old $guests/web-stop && sed -i 's/\([>/]\)old\([</]\)/\1web-stop\2/' $guests/web-stop/domain.xml
guest rename old web-after
rm -f root/run/ringlet/guests
guest autostart web on
for name in web web-stop web-after; do is_whole $name; done

# Nor does a guest stand in the way of another's files.
create web.export
sed -i "s|/srv/|$tmp/root&|" $guests/web/domain.xml # a copy looks for disks without --root
guest export web
refused 'libvirt keeps this name' "$ringctl" guest create driver --memory 64M --disk 1M --root root
