# shellcheck shell=bash disable=SC2154,SC2034
# SPDX-License-Identifier: GPL-3.0-or-later
# Starts the calling test again in namespaces, as node1 of three with the nodes' restic. Pacemaker is a file, and
# ringctl skips its pauses.
if [ -z "${OWN_RUN-}" ]; then
	unshare --map-root-user --mount --net true 2>/dev/null || { echo "no name spaces for users here"; exit 77; }
	OWN_RUN=yes exec unshare --map-root-user --mount --net "$0" "$@"
fi
mount -t tmpfs tmpfs /run
tests/needs cibadmin rclone ip xmllint || exit
restic=$PWD/build/root/usr/bin/restic # as make iso unpacks it
[ -x "$restic" ] || restic=$(command -v restic) || { echo "restic is not installed"; exit 77; }
case $("$restic" version) in 'restic 0.1'[0-7].*) echo "this restic is older than that of the nodes"; exit 77 ;; esac
hasty=yes
. tests/repository.sh
. tests/fake/cluster.sh
ln -s "$restic" bin/
export TZ=UTC
fake_node $'[backup]\nto = /run/nas'
real_cibadmin pacemaker-3.9
cp cib.xml blank.xml
cp root/etc/ringlet/profile.conf blank.conf
cp -a /etc/{passwd,group,ld.so.cache,alternatives} root/etc/
mount --bind root/etc /etc
view=/run/ringlet/backup/guests today=$(date +%F)

to() { printf "RESTIC_%s='%s'\n" REPOSITORY "$1" PASSWORD 'pass word;#' CACHE_DIR /run/cache >/etc/ringlet/backup.env; }
key() { sed -i "/^${1%% *} =/d; /^\[backup]/a $1" /etc/ringlet/profile.conf; } # 'KEY = VALUE'
day() { date -d "$today $1 days" +%F; }                                        # DAYS from today
by_hand() { RESTIC_PASSWORD='pass word;#' restic -q --no-cache -r "${at-/run/nas}" "$@"; }
noted() { xmllint --xpath "string(//nvpair[@name='ringlet-$1']/@value)" cib.xml; }
burn() { # a new cluster, whose r1 waits for its guests
	rm -rf "$guests" root/run/ringlet /run/cache
	cp blank.xml cib.xml
	: >root/srv/r1/.restore
}
anew() { # and empty repositories
	rm -rf /run/{nas,far} $view
	quick_repository /run/nas
	quick_repository /run/far
	cp blank.conf /etc/ringlet/profile.conf
	to /run/nas
	burn
}
store() { # VOLUME/GUEST DAYS [WORD...]: its file "day" has that number
	local guest=${1#*/}
	put "$view/$guest/domain.xml" <<<"<domain type='qemu'><name>$guest</name><memory unit='MiB'>64</memory>
		<uuid>11111111-1111-4111-8111-$(md5sum <<<"$guest" | cut -c 1-12)</uuid><os><type machine='pc'>hvm</type></os><devices/></domain>"
	echo 'autostart = yes' >"$view/$guest/guest.conf"
	echo "$2" >"$view/$guest/day"
	by_hand backup --host demo --tag "${1%/*}" --time "$(day "$2") 01:00:00" "${@:3}" "$view/$guest"
}
record() { # NUMBER DAYS TAGS
	echo | by_hand backup --host demo --time "$(day "$2") 01:05:00" --tag "number=$1,owner=${owner-burnt},$3" --stdin --stdin-filename /ringlet-record
}
says() { # STATUS PATTERN WORD...
	local status=0
	"$ringctl" "${@:3}" >said 2>&1 </dev/null || status=$?
	[ -z "${SHOW-}" ] || { echo "--- ${*:3}"; cat said; }
	{ [ $status = "$1" ] && { [ -z "$2" ] || grep -q -e "$2" said; }; } || fail "ringctl ${*:3}: exit status $status: $(cat said)"
}
restores() { says "$1" "$2" restore "${@:3}" --root "$tmp/root"; }
has() { # 'GUEST:DAYS...': exactly these are on r1, and start
	local found
	found=$(mkdir -p "$guests" && cd "$guests" && grep -sH '' -- */day | sed 's|/day||' | xargs)
	[ "$found" = "$1" ] || fail "r1 has '$found', not '$1': $(cat said)"
	! grep 'autostart = no' "$guests"/*/guest.conf || fail "a guest stays off: $(cat said)"
}
shows() { noted "$1" | grep -q -e "$2" || fail "the note $1 lacks '$2': $(noted "$1"); $(cat said)"; }
