/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A volume in Pacemaker's configuration: DRBD on home and standby, promoted on one of them, and there the file system.
 */
#include "plan/cib/cib_parts.h"

#include "plan/cib/ha_names.h"
#include "plan/cluster/fencing.h"

/*
 * DRBD's agent gives each copy a score: HA_SCORE_CONSISTENT and so on. A copy without a score must not be promoted, so
 * the rules here never add to a score. They only subtract from that of the copy that is less wanted. If only one copy
 * is there, enough is left to promote it.
 *
 * HA_SCORE_CONSISTENT lets a copy be promoted that may not be the newest, if there is no better one. After a power cut
 * all copies are like that, and one machine may not come back. Whether such a copy may really be used is decided by the
 * fence-peer handler, and by the constraint that a survivor left.
 */

/*
 * A volume slightly prefers one of its nodes, and strongly prefers to stay where it is. So a volume that moved stays
 * there until it is sent home, and a new preference moves nothing.
 */
#define STANDBY_SCORE "-50"
#define STAY_SCORE "200"
/* Nobody can reach guests on a node without its LAN. But a whole copy counts for more than a cable. */
#define NO_LAN_SCORE "-1000"

struct names {
	struct ha_name drbd, clone, fs;
	const char *volume, *home, *standby;
	const char *second; /* of these two, the one that it does not prefer */
};

static struct names names_of(const struct cluster *cluster, const struct cluster_volume *volume)
{
	return (struct names){
		.drbd = ha_name(HA_DRBD, volume->name),
		.clone = ha_name(HA_CLONE, volume->name),
		.fs = ha_name(HA_FS, volume->name),
		.volume = volume->name,
		.home = cluster->node[volume->home - 1].name,
		.standby = cluster->node[volume->standby - 1].name,
		.second = cluster->node[cluster_peer(volume, volume->prefers) - 1].name,
	};
}

/* --- resources --------------------------------------------------------------------------- */

static void add_drbd(struct text *xml, const struct names *n, unsigned look)
{
	text_add(xml, "      <clone id=\"%s\">\n        <meta_attributes id=\"%s-meta\">\n", n->clone.s, n->clone.s);
	static const char *const meta[][2] = {
		{"promotable", "true"},	 {"promoted-max", "1"}, {"promoted-node-max", "1"}, {"clone-max", "2"},
		{"clone-node-max", "1"}, {"notify", "true"},	{"interleave", "true"}};
	for (size_t i = 0; i < sizeof meta / sizeof *meta; i++)
		cib_nvpair(xml, 10, n->clone.s, meta[i][0], "%s", meta[i][1]);
	text_add(xml,
		 "        </meta_attributes>\n"
		 "        <primitive id=\"%s\" class=\"ocf\" provider=\"linbit\" type=\"drbd\">\n"
		 "          <instance_attributes id=\"%s-parameters\">\n",
		 n->drbd.s, n->drbd.s);
	cib_nvpair(xml, 12, n->drbd.s, "drbd_resource", "%s", n->volume);
	cib_nvpair(xml, 12, n->drbd.s, "adjust_master_score", "%d %d %d %d", HA_SCORE_CONSISTENT, HA_SCORE_REMOTE,
		   HA_SCORE_ALONE, HA_SCORE_WHOLE);
	text_add(xml, "          </instance_attributes>\n          <operations>\n");
	/* DRBD asks up to four times whether a half may go on alone, and each answer may take 15 s and two tokens. */
	const unsigned promote = 100 + 2 * look;
	const struct cib_op ops[] = {{"start", NULL, 0, 240},
				     {"stop", NULL, 0, 120},
				     {"promote", NULL, 0, promote},
				     {"demote", NULL, 0, 120},
				     {"notify", NULL, 0, 90},
				     {"monitor", "Promoted", look, cib_answer_seconds(look)},
				     {"monitor", "Unpromoted", look + 1, cib_answer_seconds(look)}};
	for (size_t i = 0; i < sizeof ops / sizeof *ops; i++)
		cib_op(xml, 12, n->drbd.s, &ops[i]);
	text_add(xml, "          </operations>\n        </primitive>\n      </clone>\n");
}

static void add_fs(struct text *xml, const struct names *n, const struct cluster *cluster)
{
	unsigned look = cib_look_seconds(cluster);
	text_add(xml,
		 "      <primitive id=\"%s\" class=\"ocf\" provider=\"ringlet\" type=\"filesystem\">\n"
		 "        <instance_attributes id=\"%s-parameters\">\n",
		 n->fs.s, n->fs.s);
	cib_nvpair(xml, 10, n->fs.s, "volume", "%s", n->volume);
	text_add(xml, "        </instance_attributes>\n        <meta_attributes id=\"%s-meta\">\n", n->fs.s);
	cib_nvpair(xml, 10, n->fs.s, "resource-stickiness", STAY_SCORE);
	/* Of two nodes that lose each other, the one with more volumes in use goes on (cib_fencing_delay). */
	if (cib_fencing_delay(cluster))
		cib_nvpair(xml, 10, n->fs.s, "priority", "1");
	text_add(xml, "        </meta_attributes>\n        <operations>\n");
	/* Its stop first waits for guests that shut down or save their memory. The agent limits the unmount itself. */
	const struct cib_op ops[] = {
		{"start", NULL, 0, 120}, {"stop", NULL, 0, 3600}, {"monitor", NULL, look, cib_answer_seconds(look)}};
	for (size_t i = 0; i < sizeof ops / sizeof *ops; i++)
		cib_op(xml, 10, n->fs.s, &ops[i]);
	text_add(xml, "        </operations>\n      </primitive>\n");
}

void cib_volume_resources(struct text *xml, const struct cluster *cluster, const struct cluster_volume *volume)
{
	struct names n = names_of(cluster, volume);
	add_drbd(xml, &n, cib_look_seconds(cluster));
	add_fs(xml, &n, cluster);
}

/* --- constraints ------------------------------------------------------------------------- */

/* Only these two nodes have a half, and only there anybody need look for it ("exclusive"). */
static void add_places(struct text *xml, const char *resource, const struct names *n)
{
	const char *const node[] = {n->home, n->standby}, *const word[] = {"home", "standby"};
	for (int i = 0; i < 2; i++)
		text_add(xml,
			 "      <rsc_location id=\"%s-%s\" rsc=\"%s\" node=\"%s\" score=\"0\""
			 " resource-discovery=\"exclusive\"/>\n",
			 resource, word[i], resource, node[i]);
}

static void rule_begin(struct text *xml, const struct names *n, const char *what, const char *score, const char *op)
{
	text_add(xml,
		 "      <rsc_location id=\"%s-%s\" rsc=\"%s\">\n"
		 "        <rule id=\"%s-%s-rule\" role=\"Promoted\" score=\"%s\" boolean-op=\"%s\">\n",
		 n->volume, what, n->clone.s, n->volume, what, score, op);
}

static void rule_end(struct text *xml)
{
	text_add(xml, "        </rule>\n      </rsc_location>\n");
}

static void expression(struct text *xml, const struct names *n, const char *what, const char *attribute,
		       const char *operation, const char *value)
{
	text_add(xml, "          <expression id=\"%s-%s\" attribute=\"%s\" operation=\"%s\"", n->volume, what,
		 attribute, operation);
	if (value)
		text_add(xml, " value=\"%s\"", value);
	text_add(xml, "/>\n");
}

static void add_rules(struct text *xml, const struct names *n)
{
	rule_begin(xml, n, "prefers-home", STANDBY_SCORE, "and");
	expression(xml, n, "prefers-home-else", "#uname", "eq", n->second);
	rule_end(xml);
	rule_begin(xml, n, "not-drained", "-INFINITY", "and");
	expression(xml, n, "not-drained-node", HA_ATTR_DRAIN, "eq", "1");
	rule_end(xml);
	/* Not where it is unknown: a node that starts has not looked yet, and is not to be passed over for that. */
	rule_begin(xml, n, "wants-lan", NO_LAN_SCORE, "and");
	expression(xml, n, "wants-lan-carrier", HA_ATTR_LAN, "eq", "0");
	rule_end(xml);
}

/* Unlike the rules above, this stops the replica itself. */
static void add_restart(struct text *xml, const struct names *n)
{
	text_add(xml,
		 "      <rsc_location id=\"%s-restarts\" rsc=\"%s\">\n"
		 "        <rule id=\"%s-restarts-rule\" score=\"-INFINITY\">\n",
		 n->volume, n->clone.s, n->volume);
	expression(xml, n, "restarts-node", ha_name(HA_ATTR_RESTART, n->volume).s, "eq", "1");
	rule_end(xml);
}

/*
 * Where nobody can be fenced, the other node may be alive and unreachable: only a person lets one take over what the
 * other has. The home has it unless it was told otherwise, which it is as long as its standby may.
 */
static void add_permission(struct text *xml, const struct names *n)
{
	const struct ha_name allow = ha_name(HA_ATTR_ALLOW, n->volume);
	rule_begin(xml, n, "by-person", "-INFINITY", "and");
	expression(xml, n, "by-person-standby", "#uname", "eq", n->standby);
	text_add(xml, "          <rule id=\"%s-by-person-unsaid\" boolean-op=\"or\">\n", n->volume);
	text_add(xml, "  "); /* apply_cib() reads the depth from the blanks */
	expression(xml, n, "by-person-none", allow.s, "not_defined", NULL);
	text_add(xml, "  ");
	expression(xml, n, "by-person-no", allow.s, "ne", "1");
	text_add(xml, "          </rule>\n");
	rule_end(xml);
	rule_begin(xml, n, "not-home", "-INFINITY", "and");
	expression(xml, n, "not-home-node", "#uname", "eq", n->home);
	expression(xml, n, "not-home-told", allow.s, "eq", "0");
	rule_end(xml);
}

void cib_volume_constraints(struct text *xml, const struct cluster *cluster, const struct cluster_volume *volume)
{
	struct names n = names_of(cluster, volume);
	add_places(xml, n.clone.s, &n);
	add_places(xml, n.fs.s, &n);
	add_rules(xml, &n);
	add_restart(xml, &n);
	if (!cluster_fails_over(cluster))
		add_permission(xml, &n);
	text_add(xml,
		 "      <rsc_colocation id=\"%s-with\" rsc=\"%s\" with-rsc=\"%s\" with-rsc-role=\"Promoted\""
		 " score=\"INFINITY\"/>\n"
		 "      <rsc_order id=\"%s-after\" first=\"%s\" first-action=\"promote\" then=\"%s\" "
		 "then-action=\"start\"/>\n",
		 n.fs.s, n.fs.s, n.clone.s, n.fs.s, n.clone.s, n.fs.s);
}
