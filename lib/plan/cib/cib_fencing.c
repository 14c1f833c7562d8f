/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * What fences nodes in Pacemaker's configuration, and what watches the LAN. Watchdogs need no resource, as Pacemaker
 * waits for them by itself (stonith-watchdog-timeout). Each node's management controller is a resource that the other
 * nodes use.
 */
#include "plan/cib/cib.h"
#include "plan/cib/cib_parts.h"

#include "plan/cib/ha_names.h"
#include "plan/cluster/fencing.h"

/*
 * Two nodes that lose each other and both have quorum would switch each other off at the same time. So fencing of the
 * first node is delayed by this many tokens, and the first node is the one that stays on, unless the other one has both
 * volumes in use (cib.c). The delay depends on the token, because busy nodes may act further apart.
 */
#define DELAY_TOKENS 5
/*
 * Switching a machine off and on again takes some 10 s. Each answer of the controller may take IPMI_POWER_SECONDS. If
 * the first question gets no answer, the controller has lost its power with its machine, and the next level of fencing
 * can begin. The agent asks as many times whether the machine is off, and then whether it is on again. The second may
 * never come true, but a machine that is off counts as fenced.
 */
#define IPMI_SECONDS 40
#define IPMI_POWER_SECONDS 10
#define IPMI_LOOK_SECONDS 600
/* Nothing else notices a dead LAN, so the nodes look at least this often, however long the token is. */
#define LAN_LOOK_SECONDS 30
/* Between the first node that notices and the last one, as a look takes a few seconds itself. */
#define LAN_SLACK_SECONDS 10

unsigned cib_fencing_delay(const struct cluster *cluster)
{
	return cluster_two_node(cluster) && cluster_fails_over(cluster)
		       ? (DELAY_TOKENS * cluster->profile->token + 999) / 1000
		       : 0;
}

static unsigned lan_look_seconds(const struct cluster *cluster)
{
	unsigned look = cib_look_seconds(cluster);
	return look < LAN_LOOK_SECONDS ? look : LAN_LOOK_SECONDS;
}

unsigned cib_lan_delay(const struct cluster *cluster)
{
	return lan_look_seconds(cluster) + LAN_SLACK_SECONDS;
}

static void add_lan(struct text *xml, const struct cluster *cluster)
{
	const char *id = HA_LAN "-watch";
	text_add(xml,
		 "      <clone id=\"" HA_LAN "\">\n"
		 "        <primitive id=\"%s\" class=\"ocf\" provider=\"ringlet\" type=\"lan\">\n"
		 "          <operations>\n",
		 id);
	const struct cib_op ops[] = {
		{"start", NULL, 0, 60},
		{"stop", NULL, 0, 60},
		{"monitor", NULL, lan_look_seconds(cluster), cib_answer_seconds(cib_look_seconds(cluster))}};
	for (size_t i = 0; i < sizeof ops / sizeof *ops; i++)
		cib_op(xml, 12, id, &ops[i]);
	text_add(xml, "          </operations>\n        </primitive>\n      </clone>\n");
}

static bool has_ipmi(const struct cluster *cluster, int node)
{
	return cluster_fencing(cluster, node) & FENCING_IPMI;
}

/*
 * The password is in a file that only root can read, on the other nodes (files_ha.c). Anybody on a node may read the
 * configuration.
 */
static void add_ipmi(struct text *xml, const struct cluster *cluster, const struct cluster_node *node)
{
	const struct profile_node *said = &cluster->profile->nodes[node->number - 1];
	const struct ha_name id = ha_name(HA_IPMI, node->name);
	text_add(xml,
		 "      <primitive id=\"%s\" class=\"stonith\" type=\"fence_ipmilan\">\n"
		 "        <instance_attributes id=\"%s-parameters\">\n",
		 id.s, id.s);
	cib_nvpair(xml, 10, id.s, "ip", "%s", ipv4_text(said->ipmi).s);
	if (said->ipmi_port)
		cib_nvpair(xml, 10, id.s, "ipport", "%u", said->ipmi_port);
	cib_nvpair(xml, 10, id.s, "username", "%s", said->ipmi_user);
	cib_nvpair(xml, 10, id.s, "password_script", "cat " IPMI_PASSWORD_FILE, node->name);
	cib_nvpair(xml, 10, id.s, "lanplus", "1");
	if (said->ipmi_cipher)
		cib_nvpair(xml, 10, id.s, "cipher", "%u", said->ipmi_cipher);
	/* Enough to switch a machine off and on, so the profile may name a user with no more rights than that. */
	cib_nvpair(xml, 10, id.s, "privlvl", "operator");
	/*
	 * By default the agent, when Pacemaker calls it, waits for ever for a machine that does not come on again, and
	 * fencing fails.
	 */
	cib_nvpair(xml, 10, id.s, "disable_timeout", "false");
	cib_nvpair(xml, 10, id.s, "power_timeout", "%d", IPMI_POWER_SECONDS);
	cib_nvpair(xml, 10, id.s, "pcmk_host_list", "%s", node->name);
	cib_nvpair(xml, 10, id.s, "pcmk_host_check", "static-list");
	cib_nvpair(xml, 10, id.s, "pcmk_reboot_timeout", "%ds", IPMI_SECONDS);
	cib_nvpair(xml, 10, id.s, "pcmk_reboot_retries", "1");
	/*
	 * With the node's name, though this device fences no other node: for a plain number Pacemaker 3.0.0 logs each
	 * time that a mapping is empty.
	 */
	if (cib_fencing_delay(cluster) && node->number == 1)
		cib_nvpair(xml, 10, id.s, "pcmk_delay_base", "%s:%us", node->name, cib_fencing_delay(cluster));
	text_add(xml, "        </instance_attributes>\n        <operations>\n");
	const struct cib_op ops[] = {
		{"start", NULL, 0, 60}, {"stop", NULL, 0, 60}, {"monitor", NULL, IPMI_LOOK_SECONDS, 60}};
	for (size_t i = 0; i < sizeof ops / sizeof *ops; i++)
		cib_op(xml, 10, id.s, &ops[i]);
	text_add(xml, "        </operations>\n      </primitive>\n");
}

void cib_fencing_resources(struct text *xml, const struct cluster *cluster)
{
	add_lan(xml, cluster);
	for (int i = 0; i < cluster->n; i++)
		if (has_ipmi(cluster, i + 1))
			add_ipmi(xml, cluster, &cluster->node[i]);
}

/* No node uses its own controller. */
void cib_fencing_constraints(struct text *xml, const struct cluster *cluster)
{
	for (int i = 0; i < cluster->n; i++) {
		const char *name = cluster->node[i].name;
		if (has_ipmi(cluster, i + 1))
			text_add(xml,
				 "      <rsc_location id=\"" HA_IPMI "-elsewhere\" rsc=\"" HA_IPMI
				 "\" node=\"%s\" score=\"-INFINITY\"/>\n",
				 name, name, name);
	}
}

void cib_fencing_topology(struct text *xml, const struct cluster *cluster)
{
	struct text levels = TEXT_NULL;
	for (int i = 0; i < cluster->n; i++) {
		const char *name = cluster->node[i].name;
		if (cluster_fencing(cluster, i + 1) == FENCING_BOTH)
			text_add(&levels,
				 "      <fencing-level id=\"%s-first\" target=\"%s\" index=\"1\" devices=\"" HA_IPMI
				 "\"/>\n"
				 "      <fencing-level id=\"%s-second\" target=\"%s\" index=\"2\" "
				 "devices=\"watchdog\"/>\n",
				 name, name, name, name, name);
	}
	if (levels.length)
		text_add(xml, "    <fencing-topology>\n%s    </fencing-topology>\n", levels.s);
	text_free(&levels);
}
