#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# cluster/released.sh [FUNCTION...]: a cluster of the last release gets this one, while its guests write.
#   upgraded updated                      `ringlet apply` brings this release, and `ringlet update` Debian's newer packages and kernel
#   by_browser still_there brought_back   its named administrator uploads the base ISO. Afterwards the cluster has its events,
#                                         ISOs, snapshot and backups
#   timed upgraded timed as_fast          failovers before and after the upgrade, on the same machines
#   those of lib/spare.sh                 it adopts a spare after the upgrade, and is filled
#   those of lib/wrong-data.sh            its copies are compared after the upgrade
# The desk serves what `make iso` has downloaded as Debian's archive.
# The old cluster is installed once, and saved as it runs, in build/released.disks or in $INSTALLED. Without a FUNCTION that is all.
release=0.6.0 commit=f9dba141
trying=node3 # to build an initramfs and try it takes long, so only this node does. Its trial waits while a job changes hands
dir=build/released
if [ -z "${APART:-}" ]; then
	tests/needs node chromium oathtool openssl xorriso || exit
	old=$(tests/vm/lib/released $commit) || exit
	export old
fi
INSTALLED=${INSTALLED:-$dir.disks}
# shellcheck source=../lib/desk.sh
. "$(dirname "$0")/../lib/desk.sh"
# shellcheck source=../lib/spare.sh
. tests/vm/lib/spare.sh
# shellcheck source=../lib/wrong-data.sh
. tests/vm/lib/wrong-data.sh
archive=$dir.archive
choose_large_nodes

observed() { grep "name=$1 .* longest=" "$dir/observed" | tail -n 1 | grep -o " $2=[0-9]*" | cut -d = -f 2; } # GUEST KEY

# Notes between which two of the guest's records the command has kept it.
keep() { # GUEST COMMAND...
	local before
	before=$(observed "$1" acknowledged)
	on node3 ringctl "${@:2}" || fail "ringctl ${*:2} ended with $?"
	all_write
	echo "$before $(observed "$1" acknowledged)" >"$dir/$1.kept"
}
upload() { # VOLUME NAME FOLDER: an ISO of that folder
	xorriso -as mkisofs -quiet -o "$dir/$2" "$3"
	feed node3 ringctl storage upload "$1" "$2" --size "$(wc -c <"$dir/$2")" <"$dir/$2" || fail "$2 is not uploaded"
}
# What people and jobs have done, a line for each.
list_events() {
	on node3 ringctl events --kind command,job,backup --json |
		jq -c '.events[] | [.time, .node, .kind, .code, .subject, .person]' | sort -u
}
make_a_past() {
	enrol_admin
	import_guests ''
	all_write
	until_true 300 "all guests run" all_healthy
	keep guest1 guest snapshot guest1 old
	keep guest2 backup now
	on node3 ringctl backup list guest2 --json | jq -er '.backups[-1].at' >"$dir/guest2.at" || fail "guest2 has no backup"
	upload r1 manual.iso docs
	upload r2 profiles.iso profiles
	list_events >"$dir/history"
	grep -q '"backup-now"' "$dir/history" || fail "the events lack the backup: $(cat "$dir/history")"
}

# Prints what the job says, as long as it runs on this node.
follow_job() { # DRIVER
	: >>"$dir/job.log"
	while until_true 1800 "the job has news" job_has_news "$1"; do
		jq -j .log "$dir/job" >"$dir/job.next"
		tail -c +$(($(wc -c <"$dir/job.log") + 1)) "$dir/job.next"
		mv "$dir/job.next" "$dir/job.log"
		job_is running "$1" || break
	done
}
job_is() { [ "$(jq -r '.state + " " + .driver' "$dir/job")" = "$*" ]; } # STATE DRIVER
job_has_news() { # DRIVER
	pause 5
	on "$1" ringlet here job >"$dir/job" || return
	! job_is running "$1" || [ "$(jq -j .log "$dir/job")" != "$(cat "$dir/job.log")" ]
}

# By the command that the page runs. tests/page/live.mjs knows her password.
enrol_admin() {
	head -c 20 /dev/urandom | base32 >"$dir/anna.key"
	on node1 ringlet here profile |
		jq -Rs --arg totp "$(cat "$dir/anna.key")" --arg hash "$(openssl passwd -6 'correct horse battery')" \
			'{was: ., profile: (. + "\n[web]\nadmin = anna\n"), secrets: {"user anna": {"password-hash": $hash, $totp}}}' \
			>"$dir/change"
	feed node1 ringlet here apply --change <"$dir/change" || fail "the enrolment does not begin"
	follow_job node3
	job_is 'done' node3 || fail "anna is not enrolled"
}

serve_archive() {
	mkdir -p "$archive"
	ln -sfn "${CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/ringlet}/debs-node" "$archive/debs"
	(cd "$archive" && dpkg-scanpackages -m debs >Packages 2>/dev/null)
	python3 -m http.server --bind $desk_address --directory "$archive" 8080 >"$archive/log" 2>&1 &
	pids+=($!)
}
use_archive() { # nobody needs man's index, which takes long
	all_have "rm -f /var/lib/man-db/auto-update /etc/apt/sources.list.d/*
		echo 'deb [trusted=yes] http://$desk_address:8080 ./' >/etc/apt/sources.list"
}

is_well() {
	echo "seen: $what: it took $(elapsed) s"
	until_true 60 "all guests answer" all_answer
	ran_on guest1 guest2 guest3
	until_true 300 "all are healthy" all_healthy
	no_split
}

skip_other_trials() {
	for node in $nodes; do
		[ "$node" = $trying ] || on "$node" 'echo update_initramfs=no >>/etc/initramfs-tools/update-initramfs.conf'
	done
}

# The nodes have what a new one has: the files of our package, and all packages of the image.
are_like_new() {
	all_have 'dpkg -s ringlet-node >/dev/null && man ringctl >/dev/null && ! dpkg --verify ringlet-node | grep .' ||
		fail "the package's files are not those of a new node"
	all_have "dpkg-query -W -f '\${db:Status-Status}\n' $(sed 's/#.*//' node/packages | xargs) | sort -u" | sort -u | xargs |
		grep -x installed || fail "a node lacks packages of a new one"
	on $trying 'lsinitramfs /boot/initrd.img | grep bin/ringlet-rescue' || fail "$trying's initramfs lacks our programs"
}

upgraded() {
	use_archive
	"$ringlet" pull "$desk/demo.conf" || fail "ringlet pull ended with $?" # anna was enrolled on a node
	skip_other_trials
	mark "release $release gets this one"
	apply
	forget_logins
	is_well
	apply | grep 'as the profile says' || fail "there is still something to apply"
	are_like_new
}

# node3 drives the job. If it has to restart, node1 takes over. The browser is closed meanwhile.
by_browser() {
	local -x ADMIN_KEY
	ADMIN_KEY=$(cat "$installed/anna.key")
	cp --reflink=auto iso/out/ringlet-base.iso "$dir/"
	use_archive
	skip_other_trials
	mark "release $release gets this one from its web interface"
	clicks begin_upgrade
	rm "$dir/ringlet-base.iso"
	follow_job node3
	forget_logins
	if job_is running node1; then follow_job node1; fi
	jq -e '.state == "done" and (.by | startswith("anna"))' "$dir/job" || fail "anna's job is not done: $(jq -c 'del(.log)' "$dir/job")"
	until_true 120 "the secrets are downloaded" on node1 'ringlet here export >/dev/null' # anna was enrolled on a node
	is_well
	on node1 ringlet here apply --release --plan >"$dir/plan" 2>&1 || true
	grep 'as the profile says' "$dir/plan" || fail "there is still something to apply: $(cat "$dir/plan")"
	are_like_new
	clicks upgraded
}

has_iso() { on "$1" "sha256sum </srv/r${1#node}/iso/$2" | cmp - <(sha256sum <"$installed/$2"); } # NODE NAME: on its volume
still_there() {
	mark "the events, ISOs and backups of $release are there"
	list_events >"$dir/history"
	comm -23 "$installed/history" "$dir/history" >"$dir/lost"
	[ ! -s "$dir/lost" ] || fail "these events are lost: $(cat "$dir/lost")"
	echo "seen: all $(wc -l <"$installed/history") commands, jobs and backups of $release are among the events"

	all_home
	on node3 ringctl storage list --json | tee "$dir/library" |
		jq -e '[.volumes[].files[] | select(.state == "complete" and .content == "iso").name] == ["manual.iso", "profiles.iso"]' ||
		fail "the library has: $(cat "$dir/library")"
	has_iso node2 profiles.iso || fail "profiles.iso has changed"
	on node3 ringctl guest create reader --volume r3 --memory 64M --disk 16M --emulate --iso /srv/r1/iso/manual.iso ||
		fail "no guest gets an old ISO"
	has_iso node3 manual.iso || fail "its CD is no true copy"
	on node3 'ringctl guest stop reader --force && ringctl guest remove reader --yes' || fail "that guest is not removed"

	# The short limit brings the power button sooner.
	on node3 "ringctl backup try guest2 --at '$(cat "$installed/guest2.at")' --limit 90 --json" >"$dir/tried" || true
	jq -en 'input.verdict == "booted"' "$dir/tried" || fail "the backup of $release has not booted: $(cat "$dir/tried")"
	echo "seen: the backup of $release has passed the boot test"
}

is_as_kept() { # GUEST
	local before after found
	read -r before after <"$installed/$1.kept"
	until_true 900 "$1 has started again" starts_again "$1"
	all_write
	found=$(observed "$1" found)
	echo "seen: $1 was kept between its records $before and $after, and found $found"
	((0 < before && before <= found && found <= after && $(observed "$1" missing) == 0)) || fail "$1 is not as it was kept"
}
brought_back() {
	mark "the snapshot and a backup of $release come back"
	on node3 ringctl guest rollback guest1 old --yes || fail "the rollback ended with $?"
	is_as_kept guest1
	on node3 ringctl backup now guest2 || fail "the old repository takes no new backup"
	on node3 "ringctl restore guest2 --replace --at '$(cat "$installed/guest2.at")'" || fail "the restore ended with $?"
	is_as_kept guest2
	until_true 300 "all are healthy" all_healthy
}

kernels() { all_have uname -r | sort -u | xargs; }
updated() {
	local before
	use_archive
	before=$(kernels)
	mark "Debian's updates"
	"$ringlet" update "$desk/demo.conf" || fail "ringlet update ended with $?"
	is_well
	[ "$(kernels)" = "$(ls build/root/usr/lib/modules)" ] || fail "the nodes run $(kernels), not the newest kernel"
	echo "seen: kernel $before became $(kernels)"
}

# Each time the node that leads Pacemaker is killed, so that all of these failovers have an election.
medians=()
timed() {
	local round node guest seconds=()
	for round in $(seq "${KILLS:-3}"); do
		node=$(on node1 crm_mon --output-as=xml | sed -n 's/.*<current_dc [^>]* name="\([^"]*\)".*/\1/p')
		[ "$node" ] || fail "no node leads Pacemaker"
		guest=guest${node#node}
		mark "failover $round of series $((${#medians[@]} + 1)): $node is killed"
		cut_power "$node"
		until_true 900 "$guest answers from elsewhere" starts_again "$guest"
		judge "$guest" "$failover"
		seconds+=("$(awk -v guest="$guest" '$1 == guest { print $3 }' "$dir/judged")")
		start_node "$node"
		mend
		until_true 300 "all are healthy" all_healthy
	done
	medians+=("$(printf '%s\n' "${seconds[@]}" | sort -n | awk '{ s[NR] = $1 } END { print (s[int((NR + 1) / 2)] + s[int(NR / 2) + 1]) / 2 }')")
	echo "seen: series ${#medians[@]}: the guest of a killed node was away for ${seconds[*]} s"
}
# A second is allowed for chance: when Corosync misses a node depends on where its token was.
as_fast() {
	echo "seen: the median failover took ${medians[0]} s with $release, and ${medians[1]} s with this release"
	at_most "${medians[1]}" "${medians[0]} + 1" || fail "a failover is slower than with $release"
}

# The old ringlet makes the media, and the old ringctl the guests. The machines are today's.
install_old() (
	trap finish EXIT
	trap 'exit 130' INT TERM HUP
	dir=$installed clock='' # finish ends the clock, so it has to be another one
	slow_clock
	# As on today's emulated nodes. For huge pages, the kernel would keep memory free that full guests need.
	sed '/^\[cluster\]/a kernel-options = transparent_hugepage=never' "$profile" >"$dir.conf"
	# 'ringlet vm --lan' serves the backups.
	printf '%s\n' '[backup]' 'to = rest:http://192.168.2.251:8000/' "$(late_night)" >>"$dir.conf"
	profile=$dir.conf ringlet=${old:?}/ringlet prepare --base "$old/ringlet-base.iso"
	lan
	for node in $nodes; do machine "$node"; done
	for node in $nodes; do event "$node" cluster 'done' 3600; done
	until_true 3600 "release $release is healthy" all_healthy
	make_a_past
	jq -n '{guests: [{address: "192.168.2.15\(1, 2, 3)"}]}' >"$dir/result.json"
	save_all
)

# A cluster with backups is installed anew before its night comes.
is_fresh() { [ "$(find "$installed/saved.json" -mmin -480)" ]; }
if ! can_go_on || ! is_fresh; then install_old; fi
[ $# -gt 0 ] || exit 0
serve_archive
scenario "$@"
