# shellcheck shell=bash disable=SC2154,SC2034
# SPDX-License-Identifier: GPL-3.0-or-later
# Starts the calling test again in namespaces, as node1 of three with the nodes' restic. Pacemaker is a file, and
# ringctl skips its pauses. The test's folder is /run, so each case finds the repositories as the top of the script left them.
. tests/lib.sh
if [ -z "${OWN_RUN-}" ]; then
	unshare --map-root-user --mount --net true 2>/dev/null || skip "no name spaces for users here"
	OWN_RUN=yes exec unshare --map-root-user --mount --net "$0" "$@"
fi
mount -t tmpfs tmpfs /run || exit
tests/needs cibadmin rclone ip xmllint || exit
restic=$PWD/build/root/usr/bin/restic # as make iso unpacks it
[ -x "$restic" ] || restic=$(command -v restic) || skip "restic is not installed"
case $("$restic" version) in 'restic 0.1'[0-7].*) skip "this restic is older than that of the nodes" ;; esac
hasty=yes tmp=/run
. tests/repository.sh
. tests/fake/cluster.sh
ln -s "$restic" bin/
export TZ=UTC
fake_node $'[backup]\nto = /run/nas'
real_cibadmin pacemaker-3.9
cp cib.xml blank.xml
cp root/etc/ringlet/profile.conf blank.conf
mkdir etc && cp -a /etc/{passwd,group,ld.so.cache,alternatives} etc/
mount -t tmpfs tmpfs /etc && mv etc/* /etc/
ln -s root machine # the tree that ringctl sees without --root
ln -s /run/machine/etc/ringlet /etc/
view=/run/ringlet/backup/guests today=$(date +%F)

to() { printf "RESTIC_%s='%s'\n" REPOSITORY "$1" PASSWORD 'pass word;#' CACHE_DIR /run/cache >/etc/ringlet/backup.env; }
key() { sed -i "/^${1%% *} =/d; /^\[backup]/a $1" /etc/ringlet/profile.conf; } # 'KEY = VALUE'
day() { date -d "$today $1 days" +%F; }                                        # DAYS from today
by_hand() { RESTIC_PASSWORD='pass word;#' restic -q --no-cache -r "${at-/run/nas}" "$@"; }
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
serve() { # COMMAND...: until the end of the case, or of the test
	[ "${serving-}" = $BASHPID ] || server='' serving=$BASHPID
	"$@" 2>/dev/null &
	server+=" $!"
	trap 'kill $server' EXIT
}
pacemaker_runs() { # XML-OF-MORE-RESOURCES: with quorum, and all volumes on node1
	serve perl -MIO::Socket::UNIX -e "@s = map IO::Socket::UNIX->new(Local => qq(\0\$_), Listen => 9), qw(quorum crmd); sleep"
	await 'Pacemaker listens' grep -q @crmd /proc/net/unix
	play corosync-quorumtool <<<'printf "Quorum information\nNodes: 3\nQuorate:          Yes\nMembership information\n 1 1 node1\n"'
	play crm_mon <<-END
		echo '<pacemaker-result><nodes><node name="node1" online="true"/></nodes><resources>
		$(printf '<resource id="r%s-fs" role="Started"><node name="node1"/></resource>' 1 2 3)
		$1</resources><status code="0"/></pacemaker-result>'
	END
}
listens() { kill -0 $! || fail "the server has ended"; (: <"/dev/tcp/127.0.0.1/$1") 2>/dev/null; } # PORT
answers() { # STATUS PATTERN WORD...: of ringctl
	ends "$1" "$ringctl" "${@:3}" </dev/null
	[ -z "$2" ] || matches "$2"
}
take_over() { answers 0 'now belongs' backup take-over; }
restores() { answers "$1" "$2" restore "${@:3}" --root "$tmp/root"; }
r1_has() { # 'GUEST:DAYS...': exactly these are on r1, and start
	local found
	found=$(mkdir -p "$guests" && cd "$guests" && grep -sH '' -- */day | sed 's|/day||' | xargs)
	[ "$found" = "$1" ] || fail "r1 has '$found', not '$1': $(cat said)"
	! grep 'autostart = no' "$guests"/*/guest.conf || fail "a guest stays off: $(cat said)"
}
note_matches() { noted "$1" | grep -qE -e "$2" || fail "the note $1 lacks '$2': $(noted "$1"); $(cat said)"; }
