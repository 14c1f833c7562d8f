# SPDX-License-Identifier: GPL-3.0-or-later
# The four rules of the soak. The script judge says what comes in. A line goes out for each breach.

def rows: split("\n") | map(select(. != "") | split(" "));
# Of judge.awk, by guest.
def sums: rows | map({key: .[0], value: ([range(1; length; 2) as $i | {(.[$i]): (.[$i + 1] | tonumber)}] | add)}) | from_entries;

($timeline | rows | map({time: (.[0] | tonumber), what: .[1], details: .[2:]})) as $events
| ([$events[] | select(.what == "nodes").details][0] // error("the timeline does not name the nodes")) as $nodes
| ([inputs] | sort_by(.asked)) as $samples
| [$inventories | split("\n")[] | capture("^(?<node>node.)\\.(?<when>[a-z]+):(?<kind>[^ ]+) ?(?<text>.*)")] as $things

| def events($what): $events[] | select(.what == $what);
def time_of($what): [events($what).time] | max;
def at: "at \(. - $events[0].time | floor) s";
def guests: events("guests").details[];
def things($when; $kind): $things[] | select(.when == $when and .kind == $kind);
def texts($when; $kind; $node): [things($when; $kind) | select(.node == $node).text];
def before_any_fault: . < ([events("fault-begins").time, infinite] | min);
def critical: .status.findings[]? | select(.urgency == "critical");
def complaints: if .status then [.status.findings[] | select(.urgency != "note").id] | join(", ") else "no answer" end;
# The nodes that were not healthy when they were last asked between these times.
def unhealthy($from; $until):
	$nodes[] as $node | [$samples[] | select(.node == $node and .asked >= $from and .answered <= $until)][-1]
	| select(.status.healthy | not) | "\($node) is not healthy (\(complaints))";

# --- 1. No acknowledged write is lost, and no volume is in use twice -----------------------------

def safety:
	($whole | sums | to_entries[] | .key as $guest | .value
		| (select(.lost > 0) | "\($guest) lost \(.lost) acknowledged writes"),
		  (select(.stale > 0) | "\($guest) ran twice\(if .twice > 0 then ", and both wrote" else "" end)")),
	([$samples[].status.findings[]? | select(.code == "volume-dual-primary").subject] | unique[] | "\(.) was in use on two nodes"),
	([things("last"; "split-brain").node] | unique[] | "\(.) has seen a split brain"),
	([things("last"; "guest").text] | group_by(.)[] | select(length > 1) | "\(.[0]) runs on two nodes"),
	# Only a guest that boots reads its records back.
	(select(time_of("quiet-ends")) | guests | select((time_of("guests-reset") and ($after_reset | sums)[.].boots > 0) | not)
		| "\(.) has not read its disk back at the end");

# --- 2. Within ten minutes after the faults end, all guests write and all nodes are healthy ------

def recovery:
	time_of("faults-over") as $over | time_of("recovered") as $recovered
	# Only another fault excuses one that could not begin. Otherwise a round could pass without having tried anything.
	| (events("fault-missed") | . as $missed | select([events("fault-begins") | select(.time < $missed.time)] | length < 2)
		| "the fault \(.details | join(" ")) could not begin"),
	(events("fault-stuck") | "the fault \(.details | join(" ")) could not be ended"),
	(events("operation-ends") | select(.details != ["0"] and (.time | before_any_fault))
		| "the operation failed without a fault, with status \(.details[0])"),
	(select(time_of("operation-begins")) |
		if time_of("operation-ends") | not then "the operation did not end"
		elif time_of("operation-settled") | not then "the operation could be neither repeated nor undone"
		else empty end),
	if $over | not then "the faults did not end"
	elif $recovered | not then "no recovery within ten minutes", unhealthy($over; infinite), ($silences | rows[] | select(.[3] == "-")
		| "\(.[0]) wrote last \(.[1] | tonumber | at)"),
		(select(time_of("volumes-away") > $samples[-1].asked) | "not all volumes could be brought to the nodes that they prefer")
	else
		(select($recovered - $over > 600) | "the recovery took \($recovered - $over | floor) s"),
		unhealthy($over; $recovered),
		(guests | select(($before_quiet | sums)[.].wrote > 0 | not) | "\(.) does not write")
	end;

# --- 3. Two quiet minutes ------------------------------------------------------------------------

# An emulated processor causes these.
def emulation: test("hrtimer: interrupt took|clocksource|hogged CPU");
def kernel_news($node):
	(texts("last"; "kernel"; $node) - texts("first"; "kernel"; $node))[]
	| if test("drbd.* conn\\(") then "DRBD's connection changed on \($node): \(.)"
	  elif test("^<[0-4]>") and (emulation | not) then "the kernel of \($node) warned: \(.)"
	  else empty end;

# Guests and volumes may be anywhere, so things are compared without their numbers.
def shape: gsub("\\b(?<word>guest|node|r)[0-9]\\b"; .word);
def expected:
	test("^/srv/r/(load(/.*)?|snapshots(/guest)?|\\.backup|\\.tables/[0-9]+(\\.changes)?|guests/guest/(disk2\\.raw(\\.added)?|last-stop))$") or
	test("^ringlet-(proves|upload|verified|tried|gone|since|stored|tested|done|memory|needs)\\b");
def left_over($kind):
	[things("base"; $kind).text | shape] as $base
	| [things("last"; $kind) | select(.text | shape | (IN($base[]) or expected) | not)]
	| unique_by(.text)[] | "\(.node) has a left-over \($kind): \(.text)";

# A process that is younger than a minute may belong to a timer. Logins are kept open on purpose.
def process: .text | capture("^(?<age>[0-9]+) (?<unit>[^ ]+) (?<name>.*)");
def left_over_processes:
	[things("base"; "process") | process | del(.age)] as $base
	| things("last"; "process") | .node as $node | process
	| select((.age | tonumber) >= 60 and (.unit | test("^(ringlet|run-|session-|pacemaker)")) and (.name | test("^ssh") | not))
	| select(del(.age) | IN($base[]) | not) | "\($node) has a left-over process: \(.name) in \(.unit)";

def left_over_guests:
	(([things("last"; "guest").text] - [guests])[] | "a left-over guest runs: \(.)"),
	([things("last"; "file").text | capture("^/srv/r./guests/(?<name>[^/]+)$").name] | group_by(.)[] | select(length > 1)
		| "\(.[0]) has a folder on two volumes");

def quiet:
	time_of("recovered") as $from | time_of("quiet-ends") as $until | select($from)
	| [$nodes[] as $node | ("base", "first", "last") | select(texts(.; "complete"; $node) == []) | "\($node).\(.)"] as $lacking
	| if $until == null or $until - $from < 120 then "the quiet minutes were cut short"
	  elif $lacking != [] then "these inventories are incomplete: \($lacking | join(" "))"
	  else
		($nodes[] | if texts("first"; "boot"; .) != texts("last"; "boot"; .) then "\(.) restarted" else limit(3; kernel_news(.)) end),
		(things("last"; "failed") | "\(.text) has failed on \(.node)"),
		left_over("constraint", "attribute", "resource", "export", "file"), left_over_processes, left_over_guests,
		unhealthy($from + 120; $until),
		($silences | rows[] | select((.[2] | tonumber) > $from + 60) | "\(.[0]) stopped writing")
	  end;

# --- 4. A guest that has not written for 90 s is critical on every node with quorum ----------------

# A guest without a LAN writes unheard, at least twice a second. That time is taken off at both ends, as it may lie at either.
# The last ten seconds are for its boot.
def outages:
	$silences | rows[] | (if .[3] == "-" then 0 else (.[3] | tonumber) / 2 end) as $unheard
	| {guest: .[0], from: ((.[1] | tonumber) + $unheard + 90), until: ((.[2] | tonumber) - $unheard - 10)};

def alarms:
	(outages as $outage | $outage.guest as $guest | $nodes[] as $node | [$samples[] | select(.node == $node)]
		| (select($outage.until - $outage.from > 90 and all(.answered < $outage.from or .asked > $outage.until))
			| "\($node) was not asked while \($guest) did not write"),
		  (map(select(.asked >= $outage.from and .answered <= $outage.until and .status.quorum.quorate)
			| select(any(critical; .subject == $guest or any(.guests[]?; . == $guest)) | not))[0] // empty
			| "\($node) did not name \($guest) as critical \(.asked | at) (\(complaints))")),
	([$samples[] | select(.answered | before_any_fault) | {node, asked, id: critical.id}] | unique_by(.id)[]
		| "\(.node) said critical without a fault \(.asked | at) (\(.id))");

"rule 1: \(safety)", "rule 2: \(recovery)", "rule 3: \(quiet)", "rule 4: \(alarms)"
