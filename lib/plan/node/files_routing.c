/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The routing daemon's configuration. BIRD speaks BGP between the two ends of each cable, where each node is an AS of
 * its own, and BFD to notice a silent cable. Each node announces its own ring address and passes on those of the
 * others. So each node learns of every other from both sides, and has the other way ready when a cable is lost. No port
 * is named here: the neighbour is whoever has the address at the other end.
 */
#include "plan/node/files_parts.h"

#define AS_FIRST 64512 /* node K is 64512 + K, from the range for private use */
#define BFD_MILLISECONDS 100

static void add_head(struct text *text, const struct files_job *job)
{
	const struct ipv4_text ring = ipv4_text(job->node->ring);
	text_add(text,
		 "# Routes round the ring. To see them: birdc show route all; birdc show protocols; birdc show bfd "
		 "sessions\n"
		 "log syslog { info, remote, warning, error, auth, fatal, bug };\n"
		 "router id %s;\n"
		 "\n"
		 "# The kernel reports changes at once; this scan finds what it could not report.\n"
		 "protocol device { scan time 60; }\n"
		 "\n"
		 "protocol direct own {\n"
		 "	interface \"lo\";\n"
		 "	ipv4 { import where net = %s/32; };\n"
		 "}\n"
		 "\n"
		 "# Use two cables to the same node together, and two routes of the same length, too.\n"
		 "protocol kernel {\n"
		 "	# The kernel refuses routes until the node has its own address. A scan tries them again.\n"
		 "	scan time 5;\n"
		 "	merge paths yes;\n"
		 "	ipv4 {\n"
		 "		import none;\n"
		 "		export filter {\n"
		 "			if source != RTS_BGP then reject;\n"
		 "			krt_prefsrc = %s;\n"
		 "			accept;\n"
		 "		};\n"
		 "	};\n"
		 "}\n",
		 ring.s, ring.s, ring.s);
}

/* Announces and accepts only the ring addresses of the plan. */
static void add_filter(struct text *text, const struct cluster *cluster)
{
	text_add(text, "\nfilter nodes {\n	if net ~ [");
	for (int i = 0; i < cluster->n; i++)
		text_add(text, "%s %s/32", i ? "," : "", ipv4_text(cluster->node[i].ring).s);
	text_add(text, " ] then accept;\n	reject;\n}\n");
}

/*
 * A cable counts as dead after 0.5 s of silence. TCP sends again after 0.2 s and after another 0.4 s. So its second
 * try, 0.6 s after the cable fell silent, already takes the new way; the next one would come only after 1.4 s.
 *
 * BFD sends as often while there is no session ("idle"). With the usual second between packets, a cable that failed
 * soon after its return was missed for up to 5 s.
 *
 * If the token says that nodes may hang for longer, the silence is a quarter of the token. Otherwise busy neighbours
 * would lose both cables again and again, and mirror over the LAN.
 */
static void add_silence(struct text *text, unsigned token)
{
	unsigned interval = token / 20 > BFD_MILLISECONDS ? token / 20 : BFD_MILLISECONDS;
	text_add(text,
		 "\n"
		 "protocol bfd {\n"
		 "	accept ipv4 direct;\n"
		 "	interface \"*\" {\n"
		 "		interval %u ms;\n"
		 "		idle tx interval %u ms;\n"
		 "		multiplier 5;\n"
		 "	};\n"
		 "}\n",
		 interval, interval);
}

/* The hold time is for a neighbour whose BFD still answers while the rest of it hangs. */
static void add_template(struct text *text)
{
	text_add(text, "\n"
		       "template bgp cable {\n"
		       "	direct;\n"
		       "	check link yes;\n"
		       "	bfd yes;\n"
		       "	ttl security yes;\n"
		       "	hold time 9;\n"
		       "	connect delay time 1;\n"
		       "	connect retry time 2;\n"
		       "	error wait time 1, 2;\n"
		       "	ipv4 {\n"
		       "		import filter nodes;\n"
		       "		export filter nodes;\n"
		       "		next hop self;\n"
		       "	};\n"
		       "}\n");
}

static void add_cable(struct text *text, const struct cluster_cable *cable, int end)
{
	text_add(text,
		 "\n"
		 "protocol bgp '%s' from cable {\n"
		 "	local %s as %d;\n"
		 "	neighbor %s as %d;\n"
		 "}\n",
		 cable->ifname[end], ipv4_text(cable->address[end]).s, AS_FIRST + cable->node[end],
		 ipv4_text(cable->address[!end]).s, AS_FIRST + cable->node[!end]);
}

void files_routing(const struct files_job *job)
{
	const struct cluster *cluster = job->cluster;
	struct text text = TEXT_NULL;
	add_head(&text, job);
	add_filter(&text, cluster);
	add_silence(&text, cluster->profile->token);
	add_template(&text);
	for (int c = 0; c < cluster->cables; c++) {
		int end = cable_end(&cluster->cable[c], job->node->number);
		if (end >= 0)
			add_cable(&text, &cluster->cable[c], end);
	}
	file_add(job, "/etc/bird/bird.conf", 0644, SHOWN, &text);
}
