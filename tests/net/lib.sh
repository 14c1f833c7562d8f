# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# For tests to include: a cluster's network, made from the files that ringlet writes for its nodes. Each node is a
# network namespace. Each cable is a bridge of two ports in another namespace, "wires". So a cable can be pulled at
# either end, or fall silent while both ends keep their carrier. Needs root, and leaves nothing behind.
set -eu
. tests/lib.sh
stall=$(realpath "${STALL:-${BIN:-build/san}/stall}")
image=$PWD/build/root
tmp=$(mktemp -d)
said=$tmp/said
net=ringlet$$
nodes=

show_evidence() { echo "the last answer: ${came-none}" && tail -n 3 "$tmp"/*.log; }
[ "$(id -u)" -eq 0 ] || skip "network namespaces want root"
tests/needs ip ping bird wg wireguard-go || exit
ip netns add "$net-probe" 2>/dev/null || skip "no network namespaces here"
ip netns del "$net-probe"

# The routing daemon of the node image (as make iso unpacks it), or this machine's.
image_bird() {
	bird="$image/usr/lib64/ld-linux-x86-64.so.2 --library-path $image/usr/lib/x86_64-linux-gnu $image/usr/sbin/bird"
	[ -x "$image/usr/sbin/bird" ] || bird=bird
	echo "seen: $($bird --version 2>&1)$([ "$bird" = bird ] && echo ' of this machine' || echo ' of the node image')"
}
bird=bird

at() { # NODE COMMAND...: there
	node=$1
	shift
	ip netns exec "$net-node$node" "$@"
}
wires() { ip -n "$net-wires" "$@"; }

net_end() {
	for name in $nodes wires; do
		ip netns pids "$net-$name" 2>/dev/null | xargs -r kill -9 || true
		ip netns del "$net-$name" 2>/dev/null || true
	done
	nodes=
}
trap 'net_end; rm -rf "$tmp"' EXIT
trap 'exit 1' HUP INT PIPE TERM

# unpack NODE: what ringlet plan shows of its files, into $tmp/nodeN/.
unpack() {
	"$ringlet" plan "$tmp/c.conf" "node$1" >"$tmp/plan" 2>"$tmp/said" || fail "$(cat "$tmp/said")"
	awk -v to="$tmp/node$1" '
		/^  \// { file = to $1; folder = file; sub("/[^/]*$", "", folder); system("mkdir -p " folder); next }
		/^    \|/ && file { print substr($0, 7) >file; next }
		{ if (file) close(file); file = "" }' "$tmp/plan"
}

# settings NODE: as systemd-sysctl and its rule for udev apply the node's: a star is every port.
settings() {
	ports=$(ip -n "$net-node$1" -o link | sed 's/^[0-9]*: \([^:@]*\).*/\1/')
	sed -n 's/^\(net[^ ]*\) = /\1 /p' "$(dirname "$0")/../../node/tree/etc/sysctl.d/60-ringlet.conf" | while read -r key value; do
		case $key in
		*.\**) for port in $ports; do echo "${key%%.\**}/$port/${key##*\*.}=$value"; done ;;
		*) echo "$key=$value" ;;
		esac
	done | tr . / >"$tmp/settings"
	# shellcheck disable=SC2046 # words
	at "$1" sysctl -qew $(cat "$tmp/settings") # -e: neigh/default is the machine's alone
}

# configure NODE: does what systemd-networkd makes of the .network files; a key that is not known here is an error.
configure() {
	cat "$tmp/node$1"/etc/systemd/network/*.netdev "$tmp/node$1"/etc/systemd/network/*.network | awk -F= '
		/^$/ || /^#/ { next }
		/^\[/ { section = $0; next }
		section == "[NetDev]" { if ($1 == "Name") dev = $2; if ($1 == "MACAddress") print "ip link add " dev " address " $2 " type bridge"; next }
		$1 == "STP" { print "ip link set " dev " type bridge stp_state " ($2 == "yes"); next }
		$1 == "ForwardDelaySec" { print "ip link set " dev " type bridge forward_delay " $2 * 100; next }
		$1 == "MulticastSnooping" { print "ip link set " dev " type bridge mcast_snooping " ($2 == "yes"); next }
		$1 == "Bridge" { print "ip link set " dev " master " $2; next }
		$1 == "Name" { dev = $2; print "ip link set " dev " up"; next }
		$1 == "Address" { print "ip address add " $2 " dev " dev; next }
		$1 == "MTUBytes" { print "ip link set " dev " mtu " $2; next }
		$1 == "IPv4Forwarding" { print "sysctl -qw net/ipv4/conf/" dev "/forwarding=" ($2 == "yes"); next }
		/^(RequiredForOnline|LinkLocalAddressing|IPv6AcceptRA|LLDP|EmitLLDP|ConfigureWithoutCarrier|IgnoreCarrierLoss)=/ { next }
		{ print "echo not understood: " $0; print "exit 1" }' >"$tmp/configure"
	settings "$1"
	for what in 'ip link' 'ip address' sysctl; do
		grep "^$what" "$tmp/configure" || :
	done >"$tmp/configure.sorted"
	[ "$(wc -l <"$tmp/configure.sorted")" = "$(wc -l <"$tmp/configure")" ] || fail "node$1: $(cat "$tmp/configure")"
	at "$1" sh -e "$tmp/configure.sorted" || fail "node$1: $(cat "$tmp/configure.sorted")"
}

key_of() { printf '%032d' "$1" | tr 0 "$1" | base64; } # NODE

# tunnel NODE PEER...: as ringctl tunnel makes it, with WireGuard's own program in place of the kernel's.
tunnel() {
	own=$1
	shift
	printf '%s\n' '[Interface]' "PrivateKey = $(key_of "$own")" 'ListenPort = 7787' >"$tmp/tunnel$own.conf"
	for peer; do
		printf '%s\n' '[Peer]' "PublicKey = $(key_of "$peer" | wg pubkey)" "Endpoint = 192.0.2.$((peer + 10)):7787" \
			"AllowedIPs = $(ring "$peer")"
		[ "$peer" -gt "$own" ] || echo 'PersistentKeepalive = 25' # only one begins, so that no two handshakes cross
	done >>"$tmp/tunnel$own.conf"
	# shellcheck disable=SC2016 # the inner shell expands them
	at "$own" sh -ec 'mkdir -p /run/wireguard; mount -t tmpfs tmpfs /run/wireguard
		nice -n -15 wireguard-go wg-ring >/dev/null 2>&1; ip address add "$2/28" dev wg-ring
		wg setconf wg-ring "$1"; ip link set wg-ring up' sh "$tmp/tunnel$own.conf" "$(ring "$own")" || fail "node$own gets no tunnel"
}

load_filter() { at "$1" nft "include \"$tmp/node$1/etc/ringlet/filter*.nft\""; } # NODE: as its unit does

plug() { # BRIDGE PORT NODE NAME: that port of the node ends in this bridge
	ip -n "$net-node$3" link add "$4" type veth peer name "$2" netns "$net-wires"
	wires link set "$2" master "$1" up
}

bridge() { wires link add "$1" type bridge mcast_snooping 0 && wires link set "$1" up; }

# net_make N [LINE]: a cluster of N nodes; LINE is one more of [cables], and $cluster_line one of [cluster].
# Its routing daemons start.
net_make() {
	n=$1
	{
		printf '[cluster]\nname = c\nnetwork = 192.0.2.0/24\n'
		echo 'ssh-key = ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHJg0hlEc5bDLfE0aLGlXeJAcl8RyqsnOReg7ea+vr8X nobody'
		printf '%s\n[cables]\n%s\n' "${cluster_line-}" "${2-}"
		for k in $(seq "$n"); do printf '[node node%d]\naddress = 192.0.2.%d\n' "$k" "$((k + 10))"; done
	} >"$tmp/c.conf"
	rm -rf "$tmp"/node* "$tmp/told"
	ip netns add "$net-wires"
	bridge lan
	for k in $(seq "$n"); do
		nodes="$nodes node$k"
		unpack "$k"
		ip netns add "$net-node$k"
		ip -n "$net-node$k" link set lo up
		plug lan "lan-$k" "$k" lan0
	done
	"$ringlet" plan "$tmp/c.conf" 2>/dev/null | sed -n '/^cables/,/^$/s/  */ /gp' >"$tmp/cables"
	while read -r c a port_a _ _ b port_b _; do
		[ -n "$c" ] || continue
		bridge "cable$c"
		plug "cable$c" "c$c-0" "${a#node}" "$port_a"
		plug "cable$c" "c$c-1" "${b#node}" "$port_b"
		wires link set "c$c-0" mtu 9000 && wires link set "c$c-1" mtu 9000 # passes what the nodes' ends send
	done <"$tmp/cables"
	for k in $(seq "$n"); do
		configure "$k"
		# shellcheck disable=SC2046 # numbers
		tunnel "$k" $(seq "$n" | grep -vx "$k")
	done
	for k in $(seq "$n"); do
		bird_start "$k"
	done
}

bird_start() { # NODE: as preferred to others as by its unit
	# shellcheck disable=SC2086 # the image's is a loader and its arguments
	ip netns exec "$net-node$1" nice -n -15 $bird -f -c "$tmp/node$1/etc/bird/bird.conf" -s "$tmp/bird$1" >"$tmp/bird$1.log" 2>&1 &
	echo $! >"$tmp/bird$1.pid"
}

# speak_from_1_to_2: a connection between their ring addresses, blocks of 4 KiB, each answered before the next.
speak_from_1_to_2() {
	ip netns exec "$net-node2" "$stall" serve "$(ring 2)" 7789 &
	await_port node2 7789
	ip netns exec "$net-node1" "$stall" ask "$(ring 1)" "$(ring 2)" 7789 >"$tmp/told" 2>"$tmp/ask" &
	asker=$!
	await "they are connected" has_told
}
has_told() { # [LINES]: more than so many
	kill -0 "$asker" 2>/dev/null || fail "no connection: $(cat "$tmp/ask")"
	[ -s "$tmp/told" ] && [ "$(wc -l <"$tmp/told")" -gt "${1-0}" ]
}

# Goes on until answers come, and sets $longest: the longest wait for one since the last time, in ms.
listen() {
	longest=0
	ask_asker
	until sleep 1 && ask_asker && [ "$answers" -gt 20 ]; do [ "$longest" -lt 60000 ] || fail "no answers come"; done
}
ask_asker() {
	lines=$(wc -l <"$tmp/told")
	kill -USR1 "$asker" || fail "the connection broke: $(cat "$tmp/ask")"
	await "the asker tells" has_told "$lines"
	read -r waited answers <<-END
		$(tail -n 1 "$tmp/told")
	END
	longest=$((waited > longest ? waited : longest))
}

bird_stop() { kill "$(cat "$tmp/bird$1.pid")"; }

ring() { echo "10.254.254.$((16 + $1))"; } # NODE: its address

# What happens to a cable. An END is 0 at the node of the cable's number, 1 at the next node.
pull() { for end in $2; do wires link set "c$1-$end" down; done; }  # CABLE ENDS: they lose their carrier
push_in() { for end in $2; do wires link set "c$1-$end" up; done; } # CABLE ENDS
silence() { wires link set "c$1-0" nomaster; }			      # CABLE: carrier stays, nothing passes
speak() { wires link set "c$1-0" master "cable$1"; }

# way FROM TO: the nodes that a packet passes, "1 2" or "1 3 2"; or "LAN". Each node is asked what it would do.
way() {
	here=$1 passed=$1 from='' asked=''
	while [ "$here" != "$2" ]; do
		# shellcheck disable=SC2086 # none, or iif and a port
		port=$(at "$here" ip route get "$(ring "$2")" from "$(ring "$1")" $from 2>&1 | sed -n 's/.* dev \([^ ]*\).*/\1/p')
		case $port in
		wg-ring) echo LAN; return ;;
		to*-node*) ;;
		*) echo "$passed lost"; return ;;
		esac
		from="iif $(peer_port "$here" "$port")" here=${port##*node} passed="$passed ${port##*node}" asked=$asked.
		[ ${#asked} -lt 8 ] || { echo "$passed loop"; return; }
	done
	echo "$passed"
}
peer_port() { # NODE PORT: the port at the other end
	awk -v node="node$1" -v port="$2" '$2 == node && $3 == port { print $7 } $6 == node && $7 == port { print $3 }' "$tmp/cables"
}

prints() { wanted=$1 && shift && came=$("$@") && [ "$came" = "$wanted" ]; } # WANTED COMMAND...
await_output() { await "the output of: $*" prints "$@"; }                    # WANTED COMMAND...

await_port() { await_output 1 sh -c "ss -N $net-$1 -Hltn sport = :$2 | grep -cm 1 ."; } # MACHINE PORT: until it listens there

by_lan() { # how many of the ways between two nodes lead over the LAN
	count=0
	for a in $(seq "$n"); do
		for b in $(seq "$n"); do
			[ "$a" = "$b" ] || case $(way "$a" "$b") in
			LAN | *lost | *loop) count=$((count + 1)) ;;
			esac
		done
	done
	echo $count
}
