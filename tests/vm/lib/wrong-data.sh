# shellcheck shell=bash disable=SC2154,SC2016 # the files that are sourced with it set these variables; nodes expand their words
# SPDX-License-Identifier: GPL-3.0-or-later
# Disks that return wrong data, behind failures.sh. r1 is in use on node1, and a file of guest1 has the blocks. Their copies are
# found by searching the members, never by a formula.
replica_node=$(standby_of node1)
luks_header=0 # blocks
marked=/srv/r1/guests/guest1/marked.raw
marked_blocks='10 150 300 450 600 750 900' # each is in another chunk

array_on() { if [ "$1" = node1 ]; then echo own; else echo copy; fi; } # NODE

# Into $dir/NODE.places: "BLOCK MEMBER BLOCK-OF-THE-MEMBER" for each copy. The array says what to look for, since it may be encrypted.
search_members() { # NODE
	local array
	array=$(array_on "$1")
	feed "$1" 'cat >/run/search' <<-'END'
		my ($array, $start, @blocks) = @ARGV;
		my %wanted = map { substr(`dd if=$array iflag=direct bs=4k skip=@{[$start + $_]} count=1 status=none`, 0, 32) => $_ } @blocks;
		my ($missing, %in) = 2 * @blocks;
		open $in{$_}, "-|", "dd if=/dev/$_ iflag=direct bs=1M status=none" or die for map { substr $_, 4 } glob "dev-*";
		for (my $row = 0; $missing > 0 && %in; $row += 256) {
			for my $member (keys %in) {
				read $in{$member}, my $bytes, 1 << 20 or delete $in{$member};
				for my $k (0 .. length($bytes) / 4096 - 1) {
					my $block = $wanted{substr $bytes, 4096 * $k, 32} or next;
					print "$block $member @{[$row + $k]}\n";
					$missing--;
				}
			}
		}
	END
	with_array "$1" "$array" "perl /run/search /dev/md/$array $((luks_header + marked_start)) $marked_blocks" | sort >"$dir/$1.places"
	equals "$(wc -l <"$dir/$1.places")" $((2 * $(wc -w <<<"$marked_blocks"))) "the copies on $1"
}

marked() {
	on node1 "fallocate -l 4M $marked && dd if=/dev/urandom of=$marked bs=1M count=4 iflag=fullblock conv=notrunc,fsync status=none"
	marked_start=$(on node1 xfs_bmap $marked | sed -n '2s/.*8191\]: \([0-9]*\)\.\..*/\1/p')
	[ "$marked_start" ] || fail "the file is not in one piece"
	marked_start=$((marked_start / 8))
	search_members node1
	search_members "$replica_node"
}

place() { grep "^$2 " "$dir/$1.places" | sed -n "$3p"; } # NODE BLOCK 1|2
with_copy() { # NODE BLOCK 1|2 COMMAND: it has $read and $write for that copy
	local member at
	read -r _ member at < <(place "$@")
	on "$1" "read='dd if=/dev/$member bs=4k skip=$at count=1 iflag=direct status=none'
		write='dd of=/dev/$member bs=4k seek=$at count=1 iflag=fullblock oflag=direct status=none'; $4"
}
spoil_copy() { with_copy "$@" 'yes wrong | $write'; } # NODE BLOCK 1|2
sum_of_copy() { with_copy "$@" '$read | cksum'; }
disk_of_copy() { # NODE BLOCK 1|2: its number
	on "$1" 'ringctl status --json; true' | jq -e --arg member "$(place "$@" | cut -d ' ' -f 2)" \
		'.disks[] | select(.name == ($member | sub("p?[0-9]$"; ""))).number'
}
rewrite_block() { on node1 "dd if=/dev/urandom of=$marked bs=4k seek=$1 count=1 conv=notrunc,fsync status=none"; } # BLOCK

# Other blocks may differ, as a guest has changed them in flight.
compared() {
	local status=0
	mark "r1 is scrubbed"
	on node1 ringctl scrub r1 --compare >"$dir/scrub" || status=$?
	cat "$dir/scrub"
	((status <= 1)) || fail "ringctl scrub ended with $status"
	file_matches "$dir/scrub" '^r1: 4 copies of .* were compared on'
	echo "seen: $what: after $(elapsed) s: $(tail -n 1 "$dir/scrub")"
}
differences() { # FILTER: of those in the file, as the standby knows them
	on "$replica_node" ringctl scrub r1 --json |
		jq -r ".volumes[0].differences | sort_by(.in_file)[] | select(.path == \"${marked#/srv/r1}\" and .guest == \"guest1\") | $1"
}
forget_differences() {
	local block
	for block in $marked_blocks; do rewrite_block "$block"; done
	on node1 ringctl scrub r1 --listed || true
	equals "$(differences .in_file)" '' "after the blocks were rewritten"
}

# Each of the four copies is spoiled in a block of its own. A disk loses a write to a fifth, and both disks of a node spoil a sixth.
spoiled() {
	local case node block copy before expected=() cases=('node1 10 1' 'node1 150 2' "$replica_node 300 1" "$replica_node 450 2")
	for case in "${cases[@]}"; do
		read -r node block copy <<<"$case"
		spoil_copy "$node" "$block" "$copy"
		expected+=("$block true $node $(disk_of_copy "$node" "$block" "$copy")")
	done
	with_copy "$replica_node" 600 2 '$read >/run/old'
	rewrite_block 600
	with_copy "$replica_node" 600 2 '$write </run/old'
	expected+=("600 true $replica_node $(disk_of_copy "$replica_node" 600 2)")
	spoil_copy node1 750 1 && spoil_copy node1 750 2
	before=$(sum_of_copy node1 750 1; sum_of_copy "$replica_node" 750 1)
	compared
	equals "$(differences '"\(.in_file / 4096) \(.decided) \(.node) \(.disk)"')" "$(printf '%s\n' "${expected[@]}" '750 false null null')"
	equals "$(sum_of_copy node1 750 2; sum_of_copy "$replica_node" 750 2)" "$before" "the undecided block"
	status_has "$replica_node" 'any(.findings[]; .code == "blocks-outvoted" and .urgency == "warning") and
		any(.findings[]; .code == "blocks-undecided" and (.text | contains("marked.raw of guest guest1")))' ||
		fail "the status does not name them"
	until_true 300 "an event tells of each" has_events node2 'map(select(.code == "block-outvoted")) | length >= 5'
	forget_differences
}

# No pass has ever ended, so any copy may come from a resync.
history_unknown() {
	spoil_copy "$replica_node" 900 1
	compared
	equals "$(differences '"\(.in_file / 4096) \(.decided)"')" '900 false'
	rewrite_block 900
}

# A resync reads one of node1's two copies, which md chooses. So each is wrong in some blocks.
spoil_in_turn() {
	local block copy=0
	for block in $marked_blocks; do
		spoil_copy node1 "$block" $((copy + 1))
		good[block]="$((2 - copy)) $(sum_of_copy node1 "$block" $((2 - copy)))" copy=$((1 - copy))
	done
}
# After that resync. Sets $alone to the blocks that have only one good copy.
none_loses() {
	local block
	alone=
	for block in $marked_blocks; do
		if on "$replica_node" "dd if=/dev/md/copy iflag=direct bs=4k skip=$((marked_start + block)) count=1 | grep -qx wrong"; then
			alone+=" $block"
		fi
	done
	[ "$alone" ] || fail "the resync has copied no wrong block"
	for _ in 1 2; do
		compared
		equals "$(differences .decided | uniq -c | xargs)" "$(wc -w <<<"$marked_blocks") false" "the votes"
	done
	for block in $alone; do
		equals "$(sum_of_copy node1 "$block" "${good[block]%% *}")" "${good[block]#* }" "the only good copy of block $block"
	done
}

# Only DRBD's handler knows of this one.
small_resync() {
	local block alone good=()
	mark "$replica_node misses a few writes"
	on "$replica_node" drbdadm disconnect r1
	for block in $marked_blocks; do rewrite_block "$block"; done
	spoil_in_turn
	on "$replica_node" drbdadm connect r1
	until_true 900 "the resync is over" on node1 "grep ' 0: cs:Connected .*UpToDate/UpToDate' /proc/drbd"
	none_loses
	forget_differences
	until_true 900 "all are healthy" all_healthy
}

peer_replaced() {
	local block alone good=()
	spoil_in_turn
	mark "$replica_node is replaced"
	cut_power "$replica_node"
	rebuild "$replica_node" 9
	until_true 1500 "$replica_node answers" on "$replica_node" true
	until_true 1800 "all are healthy" recovered
	renew_package # its medium is as old as the saved cluster
	until_true 900 "all are healthy" all_healthy
	all_home
	none_loses
	on node1 ringctl guest stop guest1 --force || fail "guest1 does not stop"
	on node2 ringctl repair r1 --way blocks-node1 --confirm "$replica_node" || fail "ringctl repair ended with $?"
	on node1 ringctl guest start guest1 || fail "guest1 does not start"
	for block in $alone; do
		equals "$(on "$replica_node" "dd if=/dev/md/copy iflag=direct bs=4k skip=$((marked_start + block)) count=1 status=none | cksum")" \
			"${good[block]#* }" "block $block after the repair"
	done
	equals "$(differences .in_file)" '' "after the repair"
}

# As QEMU does it for a guest with cache=none: direct writes from pages that another process keeps changing.
in_flight() {
	local started
	mark "pages change while they are written"
	started=$(on node1 date +%s)
	feed node1 "perl - $marked" <<-'END' || fail "the writes fail"
		use Fcntl;
		my $pages = syscall 9, 0, 65536, 3, 0x21, -1, 0; # mmap: shared, anonymous
		open my $random, "<", "/dev/urandom" or die;
		my $changer = fork // die;
		syscall 0, fileno $random, $pages, 65536 until $changer;
		sysopen my $file, $ARGV[0], O_WRONLY | 040000 or die; # O_DIRECT
		my @short = grep { syscall(18, fileno $file, $pages, 65536, 65536 * $_) != 65536 } 0 .. 31; # pwrite
		kill KILL => $changer;
		exit !!@short;
	END
	for _ in 1 2; do
		compared
		until_true 300 "all are healthy" all_healthy
	done
	grep -q 'blocks\? differs\?' "$dir/scrub" || fail "no page has changed in flight, so this has shown nothing"
	equals "$(differences .excused | sort -u)" true "the guest may be the cause"
	has_events node2 "all(.time < $started or (.text | contains(\"has returned wrong data\") | not))" || fail "a disk is blamed"
	on node1 "rm $marked"
}

# Whatever nobody has written differs from disk to disk.
never_written() {
	on node1 'fallocate -l 64M /srv/r1/guests/guest1/empty.raw &&
		ringctl guest snapshot guest1 before && ringctl guest clone guest1 twin' || fail "there are no preallocated and shared disks"
	all_write
	compared
	file_matches "$dir/scrub" ', and agree$'
	on node1 ringctl scrub r1 --json | jq -e '.volumes[0].unused > 0' || fail "the disks had no old content, so this has shown nothing"
}
