# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # tests use the variable; cluster.sh sets the others
# Runs `ringlet here` on node2 of the fake cluster.
kept=root/.ringlet/kept.json
here() { ends "$1" env NODE=node2 ringlet here "${@:2}"; } # STATUS WORD...
idle() { while compgen -G 'state/job.*' >/dev/null; do sleep 0.5; done; }
job_is() { idle && here 0 job && says "\"state\": \"$1\"" "${@:2}"; }
change() { # SED-SCRIPT [JSON]
	jq -n --rawfile was node1/etc/ringlet/profile.conf --rawfile profile <(sed "$1" node1/etc/ringlet/profile.conf) "{\$was, \$profile, ${2-}}" >change
}
upload_release() { # ITS-RINGLET
	install -D "$1" package/usr/bin/ringlet
	tar -C package -czf package.tgz ./usr
	mv bin/dpkg-deb state/
	play dpkg-deb "case \$* in --fsys*) zcat $tmp/package.tgz ;; *Version) echo $release ;; *) exec $tmp/state/dpkg-deb \"\$@\" ;; esac"
	echo newer >new.deb
	(cd "$project" && PACKAGE=$tmp/new.deb tests/cli/mini-iso "$tmp/node2/var/cache/ringlet/base.iso")
	: >state/with
}
