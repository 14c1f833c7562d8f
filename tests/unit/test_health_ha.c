/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What is said of volumes and guests as Pacemaker has them: its own words and configuration in, sentences out. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "plan/cib/cib.h"
#include "base/text.h"
#include "pacemaker_parse.h"
#include "plan/cib/ha_names.h"
#include "plan/check/evaluate.h"
#include "plan/cluster/outside.h"
#include "plan/health/tolerance.h"
#include "proven.h"
#include "plan/failover/reset.h"
#include "sys/pacemaker/probe_cluster.h"
#include "sys/pacemaker/probe_ha.h"
#include "planned.h"

static struct profile profile;
static struct cluster cluster;
static struct health_facts facts;

static void plan(const char *lines)
{
	char *text = xasprintf("[cluster]\nname=t\nnetwork=192.0.2.0/24\n"
			       "root-password-hash=$5$abcdefgh$yCRyZsKWBzTVQmVpZoVyNYb1sU8OUNJgIMjhkVbOdT9\n"
			       "[node node1]\naddress=192.0.2.1\n[node node2]\naddress=192.0.2.2\n%s",
			       lines);
	profile_free(&profile);
	plan_text(&cluster, &profile, "00000000-0000-4000-8000-000000000001", text);
	free(text);
}

/* Everything about this node but Pacemaker is in order. */
static void make(const char *lines)
{
	static const struct link_facts up = {true, FACT_YES, 1000, true, 9000};
	plan(lines);
	health_facts_init(&facts, &cluster, 1);
	prove_all(&facts);
	for (int i = 0; i < cluster.n; i++) {
		facts.reachable[i] = facts.ring_reachable[i] = facts.member[i] = FACT_YES;
		facts.cable[i] = up;
		facts.cable_answers[i] = FACT_YES;
		if (i)
			facts.way[i] = (struct way){WAY_DIRECT, i + 1};
	}
	facts.lan = up;
	facts.bridged = facts.drbd_loaded = facts.corosync = true;
	facts.listening = facts.quorate = FACT_YES;
	facts.two_node = cluster.n == 2;
	facts.votes = facts.expected = (unsigned)cluster.n;
	for (int i = 0; i < ARRAYS; i++) {
		facts.array[i].there = true;
		facts.array[i].raid_disks = 4;
		snprintf(facts.array[i].level, sizeof facts.array[i].level, "raid10");
	}
	facts.volume[0] = (struct drbd_state){DRBD_CONNECTED,  ROLE_PRIMARY,   ROLE_SECONDARY, DISK_UP_TO_DATE,
					      DISK_UP_TO_DATE, .permille = -1, .left = -1};
	facts.volume[1] = (struct drbd_state){DRBD_CONNECTED,  ROLE_SECONDARY, ROLE_PRIMARY, DISK_UP_TO_DATE,
					      DISK_UP_TO_DATE, .permille = -1, .left = -1};
	facts.mounted[0] = true;
	snprintf(facts.ha.watchdog, sizeof facts.ha.watchdog, "i6300ESB timer");
	facts.ha.watchdog_active = true;
}

/* --- what Pacemaker says --------------------------------------------------------------------- */

static char *xml, *cib;

/* In place of each of the words. */
static void put(char **text, const char *word, const char *other)
{
	struct text result = TEXT_NULL;
	const char *from = *text, *at;
	assert_non_null(strstr(from, word));
	for (; (at = strstr(from, word)); from = at + strlen(word))
		text_add(&result, "%.*s%s", (int)(at - from), from, other);
	text_add(&result, "%s", from);
	free(*text);
	*text = text_take(&result);
}

static void add_volume(struct text *text, const char *name, const char *home, const char *standby)
{
	text_add(text,
		 "<clone id=\"%s-clone\" multi_state=\"true\">"
		 "<resource id=\"%s-drbd\" role=\"Promoted\" active=\"true\" managed=\"true\"><node "
		 "name=\"%s\"/></resource>"
		 "<resource id=\"%s-drbd\" role=\"Unpromoted\" active=\"true\" managed=\"true\"><node "
		 "name=\"%s\"/></resource></clone>"
		 "<resource id=\"%s-fs\" role=\"Started\" active=\"true\" managed=\"true\"><node "
		 "name=\"%s\"/></resource>",
		 name, name, home, name, standby, name, home);
}

/* Three nodes, or two; each volume at home; guests a (by itself), b (by hand, on node1), c (not wanted), all of r1. */
static int well(void **state)
{
	struct text text = TEXT_NULL;
	(void)state;
	make("[node node3]\naddress=192.0.2.3\n");
	text_add(&text, "<pacemaker-result><summary><current_dc present=\"true\" with_quorum=\"true\"/>"
			"<cluster_options stonith-enabled=\"true\" maintenance-mode=\"false\"/></summary><nodes>");
	for (int i = 1; i <= 3; i++)
		text_add(
			&text,
			"<node name=\"node%d\" online=\"true\" standby=\"false\" pending=\"false\" unclean=\"false\"/>",
			i);
	text_add(&text, "</nodes><resources>");
	add_volume(&text, "r1", "node1", "node3");
	add_volume(&text, "r2", "node2", "node1");
	add_volume(&text, "r3", "node3", "node2");
	for (const char *g = "ab"; *g; g++)
		text_add(&text,
			 "<resource id=\"vm-%c\" role=\"Started\" active=\"true\" managed=\"true\"><node "
			 "name=\"node1\"/></resource>",
			 *g);
	text_add(&text, "<resource id=\"vm-c\" role=\"Stopped\" active=\"false\" "
			"managed=\"true\"/></resources><node_attributes>"
			"<node name=\"node1\"><attribute name=\"master-r1-drbd\" value=\"10000\"/>"
			"<attribute name=\"master-r2-drbd\" value=\"10000\"/><attribute name=\"ringlet-run-b\" "
			"value=\"1\"/></node>"
			"<node name=\"node2\"><attribute name=\"master-r2-drbd\" value=\"10000\"/>"
			"<attribute name=\"master-r3-drbd\" value=\"10000\"/></node>"
			"<node name=\"node3\"><attribute name=\"master-r1-drbd\" value=\"10000\"/>"
			"<attribute name=\"master-r3-drbd\" value=\"10000\"/></node></node_attributes>"
			"<status code=\"0\" message=\"OK\"/></pacemaker-result>");
	xml = text_take(&text);
	text_add(&text, "<cib><configuration><resources><primitive id=\"vm-a\"><meta_attributes/></primitive>"
			"<primitive id=\"vm-c\"><meta_attributes><nvpair name=\"target-role\" "
			"value=\"Stopped\"/></meta_attributes>"
			"</primitive></resources><constraints>");
	for (const char *g = "abc"; *g; g++)
		text_add(&text, "<rsc_colocation id=\"%c\" rsc=\"vm-%c\" with-rsc=\"r1-fs\"/>", *g, *g);
	text_add(&text, "<rsc_location id=\"x\" rsc=\"vm-b\"><rule><expression attribute=\"ringlet-run-b\" "
			"operation=\"ne\" value=\"1\"/>"
			"</rule></rsc_location></constraints></configuration></cib>");
	cib = text_take(&text);
	return 0;
}

static int end(void **state)
{
	(void)state;
	free(xml);
	free(cib);
	xml = cib = NULL;
	ha_facts_free(&facts.ha);
	profile_free(&profile);
	profile = (struct profile){0};
	return 0;
}

/* The line, and the notes, but for the two that every such profile has. */
static void says(const char *expected, const char *remarks)
{
	struct findings all;
	struct text text = TEXT_NULL;
	pacemaker_parse(xml, cib, &facts);
	evaluate(&all, &facts, NULL);
	char *line = findings_line(&all);
	assert_string_equal(line, expected);
	FOR_EACH_FINDING (f, &all)
		if (f->urgency == URGENCY_NOTE && f->check != CHECK_BACKUP_NONE && f->check != CHECK_ALARMS_NONE &&
		    f->check != CHECK_ROOT_LOGIN && f->check != CHECK_BACKUP_DELETABLE)
			text_add(&text, "%s%s", text.length ? "; " : "", f->text);
	assert_string_equal(text.s ? text.s : "", remarks);
	text_free(&text);
	free(line);
	findings_free(&all);
}

static void can_lose(const char *expected)
{
	pacemaker_parse(xml, cib, &facts);
	char *text = tolerance_line(&facts);
	assert_string_equal(text, expected);
	free(text);
}

#define LINKS_AND_DISKS "; any one cable of this node; any one disk of this node"

/* --- volumes ---------------------------------------------------------------------------------- */

static void a_volume_hangs(void **state)
{
	(void)state;
	put(&xml, "<node name=\"node3\">", "<node name=\"node3\"><attribute name='ringlet-stalled-r3' value='wait'/>");
	says("not healthy: r3 hangs on node3, so its guests cannot write; wait", "");
	put(&xml, "role=\"Promoted\"", "role=\"Unpromoted\""); /* the first is r1, on node1 */
	put(&xml, "<node name=\"node1\">",
	    "<node name=\"node1\"><attribute name='ringlet-stalled-r1' value='restart'/>");
	pacemaker_parse(xml, cib, &facts);
	assert_false(facts.ha.volume[0].promoted);
	assert_string_equal(facts.ha.volume[0].stalled, "restart");
}

/* Each of this node's replicas in every state, while r1 hangs. */
static void a_reset_never_costs_a_good_replica(void **state)
{
	(void)state;
	pacemaker_parse(xml, cib, &facts);
	assert_null(reset_obstacle(&facts, 0));
	facts.ha.volume[1].good[0] = false; /* Pacemaker does not vouch for node2, so only DRBD can */
	for (struct drbd_state *d = facts.volume; d < facts.volume + 2; d++) {
		const struct drbd_state before = *d;
		for (d->connection = 0; d->connection < DRBD_CONNECTIONS; d->connection++)
			for (d->disk = 0; d->disk < DRBD_DISKS; d->disk++)
				for (d->peer_disk = 0; d->peer_disk < DRBD_DISKS; d->peer_disk++)
					assert_int_equal(!reset_obstacle(&facts, 0),
							 d->connection >= DRBD_CONNECTED &&
								 d->peer_disk == DISK_UP_TO_DATE);
		*d = before;
	}
}

static void a_reset_needs_a_failover_that_works(void **state)
{
	(void)state;
	pacemaker_parse(xml, cib, &facts);
	for (unsigned b = 0; b < 1024; b++) {
		facts.pacemaker = !(b & 1);
		facts.quorate = !(b & 2);
		facts.votes = b & 4 ? 2 : 3;
		facts.online[2] = !(b & 8);
		facts.ha.drained[2] = b & 16;
		facts.ha.standby[2] = b & 32;
		facts.ha.fencing = !(b & 64);
		facts.ha.no_watchdog_timeout = b & 128;
		facts.ha.maintenance = b & 256;
		facts.ha.halted = b & 512;
		assert_int_equal(!reset_obstacle(&facts, 0), b == 0);
	}
}

static void the_watchdog_does_not_count(void **state)
{
	(void)state;
	put(&cib, "<configuration>",
	    "<configuration><crm_config><cluster_property_set id='" HA_OPTIONS
	    "'> <nvpair name='stonith-watchdog-timeout' value='10s'/></cluster_property_set></crm_config>");
	says("healthy", "");
	put(&cib, "stonith-watchdog-timeout", "other");
	facts.unfinished = true;
	says("not healthy: fencing by watchdog is switched off in Pacemaker; to switch it on, run: ringlet apply", "");
	can_lose("no node: nothing could fence node1, node2 or node3" LINKS_AND_DISKS);
}

static void a_deaf_lan(void **state)
{
	(void)state;
	facts.reachable[1] = FACT_NO;
	assert_false(health_lan_is_deaf(&facts, FACT_NO));
	facts.reachable[2] = FACT_NO;
	assert_true(health_lan_is_deaf(&facts, FACT_UNKNOWN));
	assert_true(health_lan_is_deaf(&facts, FACT_YES)); /* its own guest */
	facts.gateway_outside = facts.outside_answers = true;
	assert_false(health_lan_is_deaf(&facts, FACT_YES));
	assert_true(health_lan_is_deaf(&facts, FACT_NO)); /* only a printer on its own switch */
	facts.proof[1].sample[SAMPLE_HEARS] = facts.proof[2].sample[SAMPLE_HEARS] = HEARS_NOBODY;
	assert_false(health_lan_is_deaf(&facts, FACT_NO)); /* it is their switch that is dead */
	facts.outside_answers = false;
	assert_true(health_lan_is_deaf(&facts, FACT_NO)); /* all are, so nothing moves */
	facts.lan.address = false;
	assert_false(health_lan_is_deaf(&facts, FACT_NO));
}

/* node3 is dead, and the fault may be node2's, whose guest the gateway may be. */
static void a_deaf_lan_of_two(void **state)
{
	(void)state;
	facts.reachable[1] = facts.reachable[2] = facts.ring_reachable[2] = FACT_NO;
	assert_false(health_lan_is_deaf(&facts, FACT_NO));
	facts.proof[1].sample[SAMPLE_HEARS] = HEARS_NOBODY;
	assert_false(health_lan_is_deaf(&facts, FACT_NO));
	facts.proof[1].sample[SAMPLE_HEARS] = HEARS_SOMEBODY;
	assert_true(health_lan_is_deaf(&facts, FACT_YES));
	facts.outside_answers = true;
	assert_false(health_lan_is_deaf(&facts, FACT_NO));
	facts.proof[1].sample[SAMPLE_HEARS] = HEARS_GATEWAY;
	assert_true(health_lan_is_deaf(&facts, FACT_NO));
	facts.proof[1].age = PROOF_STALE;
	assert_false(health_lan_is_deaf(&facts, FACT_NO));
}

static void what_needs_a_guest(void **state)
{
	(void)state;
	facts.proof[1].sample[SAMPLE_NEEDS] = NEED_RECOVERY | NEED_ALARMS;
	says("healthy",
	     "the backups are reached only through a gateway, proxy or name server that is a guest of node2; "
	     "keep a spare router for a recovery, or add a destination on the LAN or a USB disk; alarms leave "
	     "only through a guest of node2, so none arrives while that is down; add 'heartbeat = URL' of an "
	     "outside watcher to [alarm]");
	facts.proof[1].sample[SAMPLE_NEEDS] = NEED_BACKUPS;
	says("not healthy: the backups are stored in a guest of node2, so they would be lost with the cluster; add a "
	     "destination outside it",
	     "");
	facts.proof[1].sample[SAMPLE_NEEDS] = NEED_FENCING;
	can_lose("any one node except node2: nothing could fence node2" LINKS_AND_DISKS);
}

static void the_certificate_ends(void **state)
{
	(void)state;
	facts.date = 1800000000;
	facts.certificate_until = facts.date + 14 * 86400L;
	says("healthy", "");
	for (int day = 0; day < 2; day++, facts.date += 20 * 86400L) {
		struct findings all;
		facts.date++;
		evaluate(&all, &facts, NULL);
		assert_int_equal(findings_problems(&all), 1);
		assert_string_equal(all.list[0].text,
				    "the web interface's certificate is valid only until 2027-01-29; renew its file "
				    "beside the profile, and run: ringlet apply");
		assert_false(finding_blocks_work(all.list));
		findings_free(&all);
	}
}

static void in_order(void **state)
{
	(void)state;
	says("healthy", "");
	can_lose("any one node" LINKS_AND_DISKS);
	assert_int_equal(facts.ha.guests, 3);
	assert_string_equal(facts.ha.guest[1].name, "b");
	assert_int_equal(facts.ha.guest[1].volume, 1);
	assert_int_equal(facts.ha.guest[1].node, 1);
	assert_true(facts.ha.guest[1].wanted && !facts.ha.guest[2].wanted);
	put(&xml, "<status code=\"0\"", "<status code=\"102\"");
	says("not healthy: Pacemaker is not running", "");
	can_lose("unknown: Pacemaker does not answer");
	facts.ha_busy = true;
	says("not healthy: Pacemaker does not answer", "");
}

static void on_the_standby(void **state)
{
	(void)state;
	put(&xml, "<resource id=\"r3-drbd\" role=\"Promoted\" active=\"true\" managed=\"true\"><node name=\"node3\"/>",
	    "<resource id=\"r3-drbd\" role=\"Promoted\" active=\"true\" managed=\"true\"><node name=\"node2\"/>");
	put(&xml, "<resource id=\"r3-fs\" role=\"Started\" active=\"true\" managed=\"true\"><node name=\"node3\"/>",
	    "<resource id=\"r3-fs\" role=\"Started\" active=\"true\" managed=\"true\"><node name=\"node2\"/>");
	says("healthy", "r3 is on node2, its standby; to bring it home, run: ringctl home r3");
	profile.return_rule = RETURN_AUTO;
	says("healthy", "r3 is on node2, its standby, and goes home by itself unless guests would reboot (return = "
			"auto); if it stays, run: ringctl home r3");
	profile.return_rule = RETURN_MANUAL;
	put(&xml, "<attribute name=\"master-r1-drbd\" value=\"10000\"/><attribute name=\"master-r2",
	    "<attribute name=\"ringlet-drain\" value=\"1\"/><attribute name=\"master-r1-drbd\" "
	    "value=\"10000\"/><attribute name=\"master-r2");
	says("healthy",
	     "node1 is in maintenance; to end that, run: ringctl undrain node1; r3 is on node2, its standby; to "
	     "bring it home, run: ringctl home r3");
}

static void add_to_cib(const char *element)
{
	char *text = xasprintf("%s</constraints>", element);
	put(&cib, "</constraints>", text);
	free(text);
}

/* node3 is the spare, and still has r3. */
static void on_the_spare(void **state)
{
	(void)state;
	cluster.volume[2].prefers = 2;
	profile.return_rule = RETURN_AUTO;
	says("healthy",
	     "r3 is on node3, but prefers node2, and goes home by itself unless guests would reboot (return = "
	     "auto); if it stays, run: ringctl home r3");
	add_to_cib("<nvpair name=\"ringlet-stay-r3\" value=\"node2\"/>");
	says("healthy", "r3 is on node3, but prefers node2; to bring it home, run: ringctl home r3");
	struct text sent = TEXT_NULL;
	cib_home(&sent, "r3", "node2");
	add_to_cib(sent.s);
	text_free(&sent);
	says("not healthy: r3 is not ready yet (on its way to node2)", "");
}

static void not_started_yet(void **state)
{
	(void)state;
	put(&xml, "id=\"r3-fs\" role=\"Started\"", "id=\"r3-fs\" role=\"Starting\"");
	says("not healthy: r3 is not ready yet (Starting)", "");
	put(&xml, "id=\"r3-fs\" role=\"Starting\"", "id=\"r3-fs\" role=\"Stopped\"");
	says("not healthy: r3 is primary on node3 but not mounted there", "");
	put(&xml, "id=\"r3-drbd\" role=\"Promoted\"", "id=\"r3-drbd\" role=\"Unpromoted\"");
	says("not healthy: r3 is not in use on node3 or node2", "");
	put(&xml, "id=\"r3-drbd\" role=\"Unpromoted\"", "id=\"r3-drbd\" role=\"Promoting\"");
	says("not healthy: r3 is not ready yet (Promoting)", "");
}

static void failed(void **state)
{
	(void)state;
	put(&xml, "id=\"r3-fs\" role=\"Started\"", "id=\"r3-fs\" failed=\"true\" role=\"Started\"");
	says("not healthy: r3-fs has failed on node3; to see what helps, run: ringctl repair r3", "");
	put(&xml, "failed=\"true\"", "failed=\"true\" blocked=\"true\"");
	says("not healthy: r3-fs is blocked on node3; to see what helps, run: ringctl repair r3", "");
}

static void twice(void **state)
{
	(void)state;
	put(&xml, "id=\"r3-drbd\" role=\"Unpromoted\"", "id=\"r3-drbd\" role=\"Promoted\"");
	says("not healthy: r3 is primary on node3 and node2 at the same time", "");
}

/* node3 is gone: its volume is on node2, and only node1 may have r1. */
static void a_node_is_lost(void **state)
{
	(void)state;
	facts.member[2] = FACT_NO;
	facts.votes = 2;
	facts.volume[0].connection = DRBD_WF_CONNECTION;
	facts.volume[0].peer_role = ROLE_UNKNOWN;
	facts.volume[0].peer_disk = DISK_UNKNOWN;
	put(&xml, "<node name=\"node3\" online=\"true\"", "<node name=\"node3\" online=\"false\"");
	put(&xml,
	    "<node name=\"node3\"><attribute name=\"master-r1-drbd\" value=\"10000\"/><attribute "
	    "name=\"master-r3-drbd\" value=\"10000\"/>",
	    "<node name=\"node3\">");
	put(&xml,
	    "<resource id=\"r1-drbd\" role=\"Unpromoted\" active=\"true\" managed=\"true\"><node "
	    "name=\"node3\"/></resource>",
	    "");
	put(&xml,
	    "<resource id=\"r3-drbd\" role=\"Promoted\" active=\"true\" managed=\"true\"><node "
	    "name=\"node3\"/></resource>",
	    "");
	put(&xml,
	    "<resource id=\"r3-fs\" role=\"Started\" active=\"true\" managed=\"true\"><node "
	    "name=\"node3\"/></resource>",
	    "");
	put(&cib, "</constraints>",
	    "<rsc_location id=\"ringlet-fence-r1\" rsc=\"r1-clone\"><rule role=\"Promoted\" score=\"-INFINITY\">"
	    "<expression attribute=\"#uname\" operation=\"ne\" value=\"node1\"/></rule></rsc_location></constraints>");
	says("not healthy: node3 is not in the cluster; if it is not just starting, run there: ringctl status; r3 is "
	     "not in use: node3 is offline; r1 runs without its replica on node3",
	     "");
	can_lose("no node: quorum needs every node that is left; r1 is up to date only on node1; r3 is up to date only "
		 "on "
		 "node2" LINKS_AND_DISKS);
	put(&xml, "id=\"r3-drbd\" role=\"Unpromoted\"", "id=\"r3-drbd\" role=\"Promoted\"");
	put(&xml, "</clone><resource id=\"vm-a\"",
	    "</clone><resource id=\"r3-fs\" role=\"Started\" active=\"true\" managed=\"true\">"
	    "<node name=\"node2\"/></resource><resource id=\"vm-a\"");
	says("not healthy: node3 is not in the cluster; if it is not just starting, run there: ringctl status; r1 runs "
	     "without its replica on node3",
	     "r3 is on node2, its standby; it can go home when node3 is back");
}

/* What DRBD's fencing left behind. */
static void only_one_may(void **state)
{
	(void)state;
	put(&cib, "</constraints>",
	    "<rsc_location id=\"ringlet-fence-r1\"><rule><expression value=\"node1\"/></rule></rsc_location>"
	    "<rsc_location id=\"ringlet-fence-r3\"><rule><expression "
	    "value=\"node3\"/></rule></rsc_location></constraints>");
	says("not healthy: only node3 has a good replica of r3; only node1 may use r1 (ringlet-fence-r1), though both "
	     "replicas are up to date; that ends by itself",
	     "");
	can_lose("any one node except node3: r3 is up to date only on node3" LINKS_AND_DISKS);
}

/* A half without its peer calls itself up to date; it is believed only where nobody has gone on without it. */
static void scores(void **state)
{
	(void)state;
	put(&xml, "<attribute name=\"master-r3-drbd\" value=\"10000\"/></node><node name=\"node3\">",
	    "<attribute name=\"master-r3-drbd\" value=\"3000\"/></node><node name=\"node3\">");
	can_lose("any one node except node3: r3 is up to date only on node3" LINKS_AND_DISKS);
	says("not healthy: r3 has no good replica on node2", "");
	put(&xml, "id=\"r3-drbd\" role=\"Promoted\"", "id=\"r3-drbd\" role=\"Unpromoted\"");
	can_lose("any one node" LINKS_AND_DISKS);
	put(&xml, "<attribute name=\"master-r3-drbd\" value=\"3000\"/>",
	    "<attribute name=\"master-r3-drbd\" value=\"2010\"/>");
	can_lose("any one node except node3: r3 is up to date only on node3" LINKS_AND_DISKS);
}

/* Its controller was started anew, and nobody has written its scores again yet. */
static void no_scores(void **state)
{
	(void)state;
	put(&xml, "<attribute name=\"master-r3-drbd\" value=\"10000\"/></node><node name=\"node3\">",
	    "</node><node name=\"node3\">");
	says("not healthy: r3 cannot move to node2 now: Pacemaker does not know whether the replica there is good", "");
}

/* A drained node has good copies, and takes no volume. */
static void drained(void **state)
{
	(void)state;
	put(&xml, "<node name=\"node3\"><attribute",
	    "<node name=\"node3\"><attribute name=\"ringlet-drain\" value=\"1\"/><attribute");
	says("healthy", "node3 is in maintenance; to end that, run: ringctl undrain node3");
	can_lose("node3: r1 may run only on node1; r3 may run only on node2" LINKS_AND_DISKS);
}

static void syncing(void **state)
{
	(void)state;
	facts.volume[1] = (struct drbd_state){
		DRBD_SYNC_TARGET,  ROLE_SECONDARY, ROLE_PRIMARY, DISK_INCONSISTENT, DISK_UP_TO_DATE, 312, false, 251, 0,
		.disk_busy = false};
	says("not healthy: r2 is syncing from node2 (31 %, 4 min 11 s left)", "");
	can_lose("any one node except node2: r2 is syncing, 4 min left" LINKS_AND_DISKS);
	facts.array[2].degraded = 1;
	facts.cable[0].carrier = facts.cable[2].carrier = FACT_NO;
	can_lose("any one node except node2: r2 is syncing, 4 min left; no cable of this node; not every disk of this "
		 "node");
}

/* --- guests and the rest ---------------------------------------------------------------------- */

static void guests(void **state)
{
	(void)state;
	put(&xml, "id=\"vm-a\" role=\"Started\"", "id=\"vm-a\" pending=\"Monitoring\" role=\"Started\"");
	says("healthy", "");
	assert_string_equal(facts.ha.guest[0].pending, "");
	put(&xml, "id=\"vm-a\" pending=\"Monitoring\" role=\"Started\"", "id=\"vm-a\" role=\"Starting\"");
	put(&xml, "id=\"vm-b\" role=\"Started\"", "id=\"vm-b\" role=\"Stopped\"");
	says("not healthy: guest b is not ready yet (Scheduled); guest a is not ready yet (Starting)", "");
	put(&cib, "<configuration>", "<configuration><nvpair id=\"" HA_HALT "-stop-all-resources\"/>");
	says("not healthy: guest a is not ready yet (Starting)", "");
	put(&cib, "<configuration><nvpair id=\"" HA_HALT "-stop-all-resources\"/>", "<configuration>");
	put(&xml, "<attribute name=\"ringlet-run-b\" value=\"1\"/>", "");
	put(&xml, "id=\"vm-a\" role=\"Starting\"", "id=\"vm-a\" failed=\"true\" role=\"Started\"");
	says("not healthy: guest a has failed on node1", "");
	put(&xml, "failed=\"true\" role=\"Started\" active=\"true\" managed=\"true\"",
	    "role=\"Started\" active=\"true\" managed=\"false\"");
	says("not healthy: guest a is not managed by Pacemaker; to have it fail over again, run: crm_resource -m -d "
	     "is-managed -r vm-a",
	     "");
}

/* Only the node that has the guest is believed. */
static void paused_and_unfit(void **state)
{
	(void)state;
	put(&xml, "<node name=\"node3\"><attribute",
	    "<node name=\"node3\"><attribute name=\"ringlet-paused-a\" value=\"long ago\"/><attribute");
	says("healthy", "");
	put(&xml, "<attribute name=\"ringlet-run-b\"",
	    "<attribute name=\"ringlet-unfit-a\" value=\"lacks\"/><attribute name=\"ringlet-run-b\"");
	says("healthy", "guest a lacks");
	can_lose("any one node; any one cable of this node; any one disk of this node");
	put(&xml, "\"lacks", "\"?lacks");
	says("not healthy: guest a lacks", "");
	can_lose("any one node except node1: guest a needs node1; any one cable of this node; any one disk of this "
		 "node");
	put(&xml, "\"?lacks\"/>", "\"!lacks\"/><attribute name=\"ringlet-paused-b\" value=\"by QEMU\"/>");
	says("not healthy: guest b is paused by QEMU; guest a lacks", "");
}

/* Pacemaker has it as started. */
static void waits_for_memory(void **state)
{
	(void)state;
	put(&xml, "<attribute name=\"ringlet-run-b\"",
	    "<attribute name=\"ringlet-lacks-a\" value=\"0\"/><attribute name=\"ringlet-run-b\"");
	says("not healthy: guest a waits for memory on node1, until guests of low priority have shut down", "");
	put(&xml, "lacks-a\" value=\"0", "lacks-a\" value=\"12884901888");
	says("not healthy: guest a waits for memory on node1, which lacks 12.0 GiB for it; stop a guest there", "");
	assert_false(health_guest_runs(&facts, &facts.ha.guest[0]));
}

static void the_cluster(void **state)
{
	(void)state;
	put(&xml, "stonith-enabled=\"true\" maintenance-mode=\"false\"",
	    "stonith-enabled=\"false\" maintenance-mode=\"true\"");
	put(&xml, "</resources>", "</resources><failures><failure/><failure/></failures>");
	says("not healthy: Pacemaker is in maintenance mode and does nothing by itself; to end that, run: "
	     "crm_attribute -n maintenance-mode -D; fencing is switched off in Pacemaker, so a node that hangs is not "
	     "fenced; to switch it on, run: crm_attribute -n stonith-enabled -v true",
	     "Pacemaker remembers 2 failed actions; to see them, run: crm_mon -1; to clear them, run: crm_resource "
	     "--cleanup");
	put(&xml, "stonith-enabled=\"false\" maintenance-mode=\"true\"", "stonith-enabled=\"true\"");
	put(&xml, "<failure/>", "");
	facts.ha.watchdog_active = false;
	says("not healthy: the watchdog (i6300ESB timer) is not in use, because SBD is not running; to see why, run: "
	     "systemctl status sbd",
	     "");
	facts.ha.watchdog_active = true;
	facts.ha.watchdog_seconds = facts.cluster->profile->watchdog;
	says("healthy", "");
	facts.ha.watchdog_seconds = 60;
	says("not healthy: the watchdog (i6300ESB timer) resets this node only after 60 s, but the others count on 5 s "
	     "and "
	     "may take over before that; give this machine IPMI, or all nodes 'watchdog = 60' in [ha]",
	     "");
	facts.ha.watchdog_seconds = 0;
	snprintf(facts.ha.watchdog, sizeof facts.ha.watchdog, SOFTDOG);
	says("not healthy: the watchdog is softdog, which cannot reset a kernel that hangs: give this machine a "
	     "hardware "
	     "watchdog or IPMI",
	     "");
	*facts.ha.watchdog = '\0';
	says("not healthy: this node has no watchdog: if it hangs, nothing resets it", "");
}

/* r1 is on node1 and node3, r2 on node2 and node1, r3 on node3 and node2. */
static void sectors(void **state)
{
	(void)state;
	put(&xml, "<node name=\"node1\"><attribute ",
	    "<node name=\"node1\"><attribute name=\"ringlet-sector\" value=\"512\"/><attribute ");
	put(&xml, "<node name=\"node2\"><attribute ",
	    "<node name=\"node2\"><attribute name=\"ringlet-sector\" value=\"4096\"/><attribute ");
	says("not healthy: node2 has disks with sectors of 4096 bytes, unlike node1: a small write of a guest can end "
	     "the "
	     "mirroring between them; replace those disks of node2 with ones of 512 bytes",
	     "");
	put(&xml, "<node name=\"node3\"><attribute ",
	    "<node name=\"node3\"><attribute name=\"ringlet-sector\" value=\"512\"/><attribute ");
	says("not healthy: node2 has disks with sectors of 4096 bytes, unlike node1 and node3: a small write of a "
	     "guest "
	     "can end the mirroring between them; replace those disks of node2 with ones of 512 bytes",
	     "");
	put(&xml, "value=\"512\"", "value=\"4096\"");
	says("healthy", "");
}

/* Comparing the halves is no sync. What it has found is told, on the node that has the volume in use and on the other.
 */
static void compared(void **state)
{
	(void)state;
	facts.volume[0].connection = DRBD_VERIFY_T;
	facts.volume[0].permille = 9;
	facts.volume[0].differ = 4096;
	says("healthy", "");
	facts.volume[0].connection = DRBD_CONNECTED;
	facts.volume[0].permille = -1;
	says("not healthy: r1's two replicas differ in 4 KiB (found by drbdadm verify); that is harmless where nothing "
	     "was "
	     "ever written; if ringctl scrub finds that the copies agree, end this finding on node3 by: ringctl "
	     "volumes restart r1 --here",
	     "");
	facts.volume[0].differ = 0;
	facts.volume[1].differ = 3ULL << 30;
	says("not healthy: r2's two replicas differ in 3.0 GiB (found by drbdadm verify); that is harmless where "
	     "nothing was "
	     "ever written; if ringctl scrub finds that the copies agree, end this finding on node1 by: ringctl "
	     "volumes restart r2 --here",
	     "");
	facts.volume[1].differ = 0;
}

/* Two nodes with nothing to fence by: healthy, and told each time. */
static void two(void **state)
{
	(void)state;
	struct text text = TEXT_NULL;
	make("");
	text_add(&text, "<pacemaker-result><nodes><node name=\"node1\" online=\"true\"/><node name=\"node2\" "
			"online=\"true\"/></nodes><resources>");
	text_add(&text, "<x/>");
	add_volume(&text, "r1", "node1", "node2");
	add_volume(&text, "r2", "node2", "node1");
	text_add(&text, "</resources><node_attributes/><status code=\"0\"/></pacemaker-result>");
	free(xml);
	xml = text_take(&text);
	put(&xml, "online=\"true\"", "online=\"true\" pending=\"false\" unclean=\"false\"");
	says("healthy", "no automatic failover: this cluster of two nodes has neither IPMI nor a quorum device");
	can_lose("any one node; you must then start its volume on the other node" LINKS_AND_DISKS);
	put(&xml, "name=\"node2\" online=\"true\"", "name=\"node2\" online=\"false\"");
	put(&xml,
	    "<resource id=\"r2-drbd\" role=\"Promoted\" active=\"true\" managed=\"true\"><node "
	    "name=\"node2\"/></resource>",
	    "");
	facts.member[1] = FACT_NO;
	facts.volume[1].connection = DRBD_WF_CONNECTION;
	facts.volume[1].peer_role = ROLE_UNKNOWN;
	says("not healthy: node2 is not in the cluster; if it is not just starting, run there: ringctl status; r2 is "
	     "not in use: node2 has left the cluster and may still be using it; if you are sure that node2 is off, "
	     "run: ringctl drain node2 --force REASON; r2 waits for its replica on node2",
	     "no automatic failover: this cluster of two nodes has neither IPMI nor a quorum device");
	/* Its own volume was on node2 when that was lost: node1 does not take it either. */
	put(&xml, "id=\"r1-drbd\" role=\"Promoted\"", "id=\"r1-drbd\" role=\"Unpromoted\"");
	put(&xml, "id=\"r1-fs\" role=\"Started\"", "id=\"r1-fs\" role=\"Stopped\"");
	put(&xml, "<node_attributes/>",
	    "<node_attributes><node name=\"node1\"><attribute name=\"ringlet-allow-r1\" value=\"0\"/>"
	    "</node></node_attributes>");
	facts.volume[0] = facts.volume[1];
	facts.mounted[0] = false;
	says("not healthy: node2 is not in the cluster; if it is not just starting, run there: ringctl status; r1 is "
	     "not in use: node2 has left the cluster and may still be using it; if you are sure that node2 is off, "
	     "run: ringctl drain node2 --force REASON; r2 is not in use: node2 has left the cluster and may still be "
	     "using it; if you are sure that node2 is off, run: ringctl drain node2 --force REASON; r1 waits for its "
	     "replica on node2; r2 waits for its replica on node2",
	     "no automatic failover: this cluster of two nodes has neither IPMI nor a quorum device");
}

/* Two nodes with IPMI, a quorum device or both; the controller of node1 answers nobody. */
static void two_of(const char *device, const char *ipmi, bool unfenced)
{
	struct text text = TEXT_NULL;
	char *lines = xasprintf("%s%s", ipmi, device);
	make(lines);
	free(lines);
	if (*ipmi)
		profile.nodes[0].ipmi = profile.nodes[1].ipmi + 1;
	text_add(&text,
		 "<pacemaker-result><summary><current_dc present=\"true\" with_quorum=\"true\"/>"
		 "<cluster_options stonith-enabled=\"true\" maintenance-mode=\"false\"/></summary><nodes>"
		 "<node name=\"node1\" online=\"true\"/><node name=\"node2\" online=\"true\"/></nodes><resources>");
	add_volume(&text, "r1", "node1", "node2");
	add_volume(&text, "r2", "node2", "node1");
	text_add(&text, "<resource id=\"ipmi-node1\" role=\"%s\" active=\"true\" managed=\"true\">%s</resource>",
		 unfenced ? "Stopped" : "Started", unfenced ? "" : "<node name=\"node2\"/>");
	text_add(&text, "</resources><node_attributes/><status code=\"0\"/></pacemaker-result>");
	free(xml);
	xml = text_take(&text);
	put(&xml, "online=\"true\"", "online=\"true\" pending=\"false\" unclean=\"false\"");
}

static void fenced_by_ipmi(void **state)
{
	static const char ipmi[] = "ipmi=192.0.2.12\nipmi-user=u\n",
			  device[] = "[ha]\nquorum-device=192.0.2.9\nquorum-tls=on\n";
	(void)state;
	two_of("", ipmi, false);
	says("healthy", "");
	two_of("", ipmi, true);
	says("not healthy: node1's management controller does not answer or refuses the login (ipmi-node1): if that "
	     "node "
	     "fails, nothing can fence it, and its volumes stay down",
	     "");
	can_lose("node2: nothing could fence node1" LINKS_AND_DISKS);
	put(&xml, "name=\"node2\" online=\"true\" pending=\"false\" unclean=\"false\"",
	    "name=\"node2\" online=\"false\" unclean=\"true\"");
	facts.member[1] = FACT_NO;
	says("not healthy: node2 is not in the cluster; if it is not just starting, run there: ringctl status; "
	     "r2 is not in use: node2 is offline; node2 must be fenced before others can take over from it; if that "
	     "does not happen and you are sure that node2 "
	     "is off, run: stonith_admin --confirm node2",
	     "");
	two_of(device, ipmi, true);
	facts.votes = facts.expected = 3;
	says("not healthy: node1's management controller does not answer or refuses the login (ipmi-node1): only the "
	     "watchdog can "
	     "fence that node",
	     "");
	can_lose("any one node" LINKS_AND_DISKS);
	/* Who is alone has nobody to fence it. */
	put(&xml, "<node name=\"node2\" online=\"true\"", "<node name=\"node2\" online=\"false\"");
	pacemaker_parse(xml, cib, &facts);
	assert_false(facts.ha.fencer_down[0]);
}

static void the_quorum_device(void **state)
{
	(void)state;
	two_of("[ha]\nquorum-device=192.0.2.9\n", "", false);
	facts.expected = facts.votes = 3;
	says("not healthy: the quorum device has no TLS, so anybody who takes its address can forge its vote; set "
	     "'quorum-tls = on' in [ha], or 'quorum-tls = off' to accept that",
	     "");
	two_of("[ha]\nquorum-device=192.0.2.9\nquorum-tls=off\n", "", false);
	facts.expected = facts.votes = 3;
	says("healthy", "");
	facts.votes = 2;
	says("not healthy: the quorum device 192.0.2.9 does not vote", "");
}

/* --- backups ---------------------------------------------------------------------------------- */

static void a_replica_is_detached(void **state)
{
	(void)state;
	facts.volume[0].connection = DRBD_WF_CONNECTION;
	facts.volume[0].peer_role = ROLE_UNKNOWN;
	facts.volume[0].peer_disk = DISK_OUTDATED;
	says("not healthy: r1 runs without its replica on node3", "");
}

static void a_far_replica_is_unconfirmed(void **state)
{
	(void)state;
	put(&xml, "<attribute name=\"master-r3-drbd\" value=\"10000\"/></node><node name=\"node3\">",
	    "</node><node name=\"node3\">");
	says("not healthy: r3 cannot move to node2 now: Pacemaker does not know whether the replica there is good", "");
}

static void old_backups(void **state)
{
	(void)state;
	put(&xml, "<node name=\"node2\"><attribute",
	    "<node name=\"node2\"><attribute name=\"ringlet-stored-a\" value=\"1000000\"/><attribute");
	put(&xml, "<node name=\"node3\"><attribute",
	    "<node name=\"node3\"><attribute name=\"ringlet-stored-a\" value=\"1003600\"/><attribute");
	facts.date = 1003600 + 30 * 3600;
	says("healthy", ""); /* without [backup] nobody asks */
	profile.backup_to = xstrdup("/backup");
	says("not healthy: the last backup of guest a is more than 30 hours old; to see what is wrong, run: ringctl "
	     "backup now",
	     "2 guests have no backup yet; to make one, run: ringctl backup now");
	char *folder = profile.backup_to;
	profile.backup_to = (char *)"usb:backup"; /* it need not be there each night */
	says("healthy", "2 guests have no backup yet; to make one, run: ringctl backup now");
	facts.date = 1003600 + 8 * 24 * 3600;
	says("not healthy: the last backup of guest a is more than 8 days old; plug in the disk backup, then run: "
	     "ringctl backup now",
	     "2 guests have no backup yet; to make one, run: ringctl backup now");
	profile.backup_to = folder;
	facts.date = 1003600 + 30 * 3600 - 1;
	says("healthy", "2 guests have no backup yet; to make one, run: ringctl backup now");
	profile.backup_often = (struct profile_list){.items = (char *[]){"a"}, .count = 1};
	profile.backup_every = 4;
	says("not healthy: the last backup of guest a is more than 14 hours old; to see what is wrong, run: ringctl "
	     "backup now",
	     "2 guests have no backup yet; to make one, run: ringctl backup now");
	profile.backup_often.items[0] = (char *)"renamed";
	says("healthy", "2 guests have no backup yet; to make one, run: ringctl backup now; the profile has 'often = "
			"renamed', but there is no such guest");
	profile.backup_often = (struct profile_list){0};
	profile.backup_copy_to = (char *)"/far";
	put(&xml, "<node name=\"node2\"><attribute",
	    "<node name=\"node2\"><attribute name=\"ringlet-copied\" value=\"900000\"/><attribute");
	says("not healthy: the backups have not reached the second destination for 2 days; to see what is wrong, run: "
	     "ringctl backup copy",
	     "2 guests have no backup yet; to make one, run: ringctl backup now");
	profile.backup_copy_to = NULL;
	facts.date = 1000; /* the clock of this node is behind */
	says("not healthy: the last backup of 1 guest lies in the future, so the clock of a node is or was wrong; to "
	     "check it, run: timedatectl",
	     "2 guests have no backup yet; to make one, run: ringctl backup now");
	facts.date = 1003600 - 3599; /* no two clocks are the same */
	says("healthy", "2 guests have no backup yet; to make one, run: ringctl backup now");
	put(&xml, "<node name=\"node2\"><attribute",
	    "<node name=\"node2\"><attribute name=\"ringlet-verified\" value=\"-2000000\"/><attribute");
	says("not healthy: the backups have errors; to mend them, run: ringctl backup repair",
	     "2 guests have no backup yet; to make one, run: ringctl backup now");
	put(&xml, "<node name=\"node3\"><attribute",
	    "<node name=\"node3\"><attribute name=\"ringlet-verified\" value=\"2000001\"/><attribute");
	says("healthy", "2 guests have no backup yet; to make one, run: ringctl backup now");
}

static void notes(const char *name, const char *value)
{
	char *with =
		xasprintf("<node name=\"node2\"><attribute name=\"ringlet-%s\" value=\"%s\"/><attribute", name, value);
	put(&xml, "<node name=\"node2\"><attribute", with);
	free(with);
}

static void boot_tests(void **state)
{
	static const char pending[] = "3 guests have no backup yet; to make one, run: ringctl backup now";
	(void)state;
	profile.backup_to = xstrdup("/backup");
	facts.date = 1000 + SANDBOX_OVERDUE - 1;
	notes("tested-a", "2000 1000 0 0 none 0 0 - no memory");
	says("healthy", pending);
	notes("tested-a", "2001 1000 900 0 silence 9 0 node1");
	says("healthy", "it is unclear whether the backup of guest a boots; see its picture; 3 guests have no backup "
			"yet; to make one, run: ringctl backup now");
	facts.date++;
	says("not healthy: the backup of guest a has had no boot test for a month; to see why, run: ringctl backup try "
	     "a",
	     pending);
	notes("tested-a", "2002 2002 900 0 panic 9 0 node1");
	says("not healthy: the backup of guest a does not boot (its kernel crashed); to test it again, run: ringctl "
	     "backup try a",
	     pending);
	profile.boot_test = TOGGLE_OFF;
	says("healthy", pending);
}

static void suspect_backups(void **state)
{
	static const char pending[] = "3 guests have no backup yet; to make one, run: ringctl backup now";
	(void)state;
	profile.backup_to = xstrdup("/backup");
	facts.date = 1000000;
	notes("unusual-a", "1000000 90% of guest a changed");
	notes("misdated", "2000000");
	says("not healthy: 90% of guest a changed; if its files are sound, run: ringctl backup accept; no backups "
	     "expire, because some are dated in the future: a clock is or was wrong; to see them, run: ringctl backup "
	     "list",
	     pending);
}

static void live_restore(void **state)
{
	static const char pending[] = "3 guests have no backup yet; to make one, run: ringctl backup now";
	(void)state;
	profile.backup_to = xstrdup("/backup");
	facts.date = 1000060;
	notes("filling-a", "1000000 43 600 0 ");
	says("not healthy: guest a is being restored (43 %, about 9 min left), and its new writes have no backup yet",
	     pending);
	facts.date += 900;
	says("not healthy: guest a lacks data, and its restore is stuck (43 %): ringlet-fill does not report; see "
	     "journalctl -u 'ringlet-fill@*' on its node",
	     pending);
	notes("filling-a", "1000900 99 1 2 8 MiB of its backup cannot be read");
	says("not healthy: guest a lacks data, and its restore is stuck (99 %): 8 MiB of its backup cannot be read; "
	     "mend the repository; or, to accept zeros there, run: ringctl restore a --live --partial",
	     pending);
	struct findings all;
	evaluate(&all, &facts, NULL);
	assert_string_equal(findings_by_check(&all, CHECK_GUEST_RESTORE_STUCK, "a")->remedy.word[4], "--partial");
	findings_free(&all);
}

static void never_stored(void **state)
{
	struct findings all;
	(void)state;
	profile.backup_to = xstrdup("/backup");
	notes("since-a", "1000000");
	notes("stored-b", "1100000");
	notes("stored-c", "1000"); /* restored from an old backup */
	notes("since-c", "1100000");
	facts.date = 1000000 + 30 * 3600 - 1;
	says("healthy", "1 guest has no backup yet; to make one, run: ringctl backup now");
	facts.date++;
	says("not healthy: the first backup of guest a is overdue; to see what is wrong, run: ringctl backup now", "");

	notes("verified", "-1"); /* none of this holds up an update */
	facts.date += 30 * 3600;
	pacemaker_parse(xml, cib, &facts);
	evaluate(&all, &facts, NULL);
	assert_int_equal(findings_problems(&all), 4);
	for (size_t i = 0; i < findings_problems(&all); i++)
		assert_false(finding_blocks_work(&all.list[i]));
	findings_free(&all);
}

/* crm_mon shows no attributes of such a node. */
static void noted_by_a_node_that_is_off(void **state)
{
	(void)state;
	profile.backup_to = xstrdup("/backup");
	put(&xml, "name=\"node3\" online=\"true\"", "name=\"node3\" online=\"false\"");
	put(&cib, "<configuration>",
	    "<configuration><nodes><node uname=\"node3\"><instance_attributes>"
	    "<nvpair name=\"ringlet-verified\" value=\"-5\"/><nvpair name=\"ringlet-stored-a\" value=\"7 2, 3\"/>"
	    "</instance_attributes></node></nodes>");
	pacemaker_parse(xml, cib, &facts);
	assert_true(facts.ha.spoiled);
	assert_int_equal(facts.ha.guest[0].stored, 7);
	assert_int_equal(facts.ha.guest[0].left_out, 1 << 2 | 1 << 3);
}

static void a_newborn_volume(void **state)
{
	(void)state;
	notes("newborn-r3", "r3 waits");
	says("not healthy: r3 waits", "");
	put(&xml, "r3 waits", "?r3 has no repository");
	notes("restored-r2", "1000 r2 lacks db");
	says("healthy", "r2 lacks db");
}

static void the_first_election(void **state)
{
	(void)state;
	assert_false(ha_config_elected(NULL));
	assert_false(ha_config_elected("<nvpair id=\"o-dc-deadtime\" name=\"dc-deadtime\" value=\"2s\"/>"));
	assert_true(ha_config_elected("<nvpair id=\"o-dc-version\" name=\"dc-version\" value=\"3.0.0\"/>"));
}

static void one_for_all(void **state)
{
	(void)state;
	says("healthy", "");
	assert_int_equal(health_first_node(&facts), 1);
	facts.online[0] = FACT_NO;
	assert_int_equal(health_first_node(&facts), 2);
	facts.pacemaker = false; /* so nobody knows of the first node, and two would do it */
	assert_int_equal(health_first_node(&facts), 0);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, well, end)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(in_order),
		TEST(on_the_standby),
		TEST(on_the_spare),
		TEST(not_started_yet),
		TEST(failed),
		TEST(twice),
		TEST(a_node_is_lost),
		TEST(only_one_may),
		TEST(scores),
		TEST(no_scores),
		TEST(drained),
		TEST(syncing),
		TEST(guests),
		TEST(paused_and_unfit),
		TEST(waits_for_memory),
		TEST(the_cluster),
		TEST(two),
		TEST(compared),
		TEST(sectors),
		TEST(fenced_by_ipmi),
		TEST(the_quorum_device),
		TEST(a_replica_is_detached),
		TEST(old_backups),
		TEST(boot_tests),
		TEST(a_far_replica_is_unconfirmed),
		TEST(live_restore),
		TEST(never_stored),
		TEST(suspect_backups),
		TEST(noted_by_a_node_that_is_off),
		TEST(a_newborn_volume),
		TEST(the_first_election),
		TEST(one_for_all),
		TEST(a_volume_hangs),
		TEST(a_reset_never_costs_a_good_replica),
		TEST(a_reset_needs_a_failover_that_works),
		TEST(the_watchdog_does_not_count),
		TEST(a_deaf_lan),
		TEST(a_deaf_lan_of_two),
		TEST(what_needs_a_guest),
		TEST(the_certificate_ends),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
