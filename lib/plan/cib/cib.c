/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Pacemaker's whole configuration: its properties, and small pieces that all parts need. cib_volume.c has the volumes,
 * cib_fencing.c has what fences.
 */
#include "plan/cib/cib.h"

#include <stdarg.h>

#include "base/text.h"
#include "plan/cib/cib_parts.h"
#include "plan/cib/ha_names.h"
#include "plan/cluster/fencing.h"

/* --- pieces ------------------------------------------------------------------------------ */

struct ha_name ha_name(const char *format, const char *subject)
{
	struct ha_name name;

	text_fit(name.s, sizeof name.s, format, subject);
	return name;
}

void cib_nvpair(struct text *xml, int blanks, const char *id, const char *name, const char *format, ...)
{
	va_list args;
	text_add(xml, "%*s<nvpair id=\"%s-%s\" name=\"%s\" value=\"", blanks, "", id, name, name);
	va_start(args, format);
	text_vadd(xml, format, args);
	va_end(args);
	text_add(xml, "\"/>\n");
}

void cib_op(struct text *xml, int blanks, const char *id, const struct cib_op *op)
{
	text_add(xml, "%*s<op id=\"%s-%s%s%s\" name=\"%s\" interval=\"%us\" timeout=\"%us\"", blanks, "", id, op->name,
		 op->role ? "-" : "", op->role ? op->role : "", op->name, op->interval, op->timeout);
	if (op->role)
		text_add(xml, " role=\"%s\"", op->role);
	text_add(xml, "/>\n");
}

unsigned cib_look_seconds(const struct cluster *cluster)
{
	unsigned seconds = cluster->profile->token / 100;
	return seconds < 10 ? 10 : seconds;
}

unsigned cib_answer_seconds(unsigned look)
{
	return look < 30 ? 60 : 2 * look;
}

/* --- the whole --------------------------------------------------------------------------- */

/*
 * priority-fencing-delay: if one of two nodes has both volumes in use, it outlives a lost connection. Its fencing is
 * delayed for longer than that of the first node, which goes on if both have the same.
 *
 * no-quorum-policy: nodes that lost the majority stop what they run, as cleanly as the watchdog's time allows; then the
 * watchdog resets them.
 *
 * fence-reaction: a node that hears that it was fenced, but still runs, has a management controller that lies. It
 * resets itself, as a watchdog would. By default only Pacemaker would stop, and the guests go on beside their second
 * copies.
 *
 * startup-fencing: a node that nobody has seen since the start is not fenced. Nodes start in any order, and one may
 * still be in its installer. IPMI would interrupt that. Fencing by a watchdog is only a wait, and a node that starts
 * during the wait would then be declared dead. Before Pacemaker starts on a node, that wait has surely passed, or
 * all nodes have been seen without Pacemaker (files_ha.c).
 *
 * dc-deadtime: how long a controller that hears no other one looks for others before it begins alone. At the birth of
 * a cluster there is nothing to wait for: a newborn volume is not used before its two halves have met. Once all nodes
 * have joined, `ringctl care` removes this line, and Pacemaker's default of 20 s counts: after a power cut, a node that
 * is a little later than the others shall find its volume stopped, not in use on the neighbour.
 *
 * start-failure-is-fatal: a failed start is tried again, like everything else (defaults() below).
 *
 * load-threshold: by default Pacemaker slows itself down on a busy node, and during a fail-over a node is busy. 0 means
 * never.
 *
 * pe-*-series-max: the scheduler keeps no inputs, because it would wait for a disk that stalls, and a failover with it.
 */
static void properties(struct text *xml, const struct cluster *cluster)
{
	const char *id = HA_OPTIONS;
	text_add(xml, "    <crm_config>\n      <cluster_property_set id=\"%s\">\n", id);
	cib_nvpair(xml, 8, id, "cluster-name", "%s", cluster->profile->name);
	cib_nvpair(xml, 8, id, "stonith-enabled", "%s", cluster_fails_over(cluster) ? "true" : "false");
	if (cluster_has_watchdog(cluster))
		cib_nvpair(xml, 8, id, "stonith-watchdog-timeout", "%us", fencing_watchdog_seconds(cluster));
	if (cib_fencing_delay(cluster))
		cib_nvpair(xml, 8, id, "priority-fencing-delay", "%us", 2 * cib_fencing_delay(cluster));
	if (cluster_fails_over(cluster) && !cluster_has_watchdog(cluster))
		cib_nvpair(xml, 8, id, "fence-reaction", "panic");
	cib_nvpair(xml, 8, id, "no-quorum-policy", "stop");
	cib_nvpair(xml, 8, id, "startup-fencing", "false");
	cib_nvpair(xml, 8, id, HA_DEADTIME, "2s");
	cib_nvpair(xml, 8, id, "start-failure-is-fatal", "false");
	cib_nvpair(xml, 8, id, "load-threshold", "0%%");
	cib_nvpair(xml, 8, id, "pe-input-series-max", "0");
	cib_nvpair(xml, 8, id, "pe-warn-series-max", "0");
	cib_nvpair(xml, 8, id, "pe-error-series-max", "0");
	text_add(xml, "      </cluster_property_set>\n    </crm_config>\n");
}

static void nodes(struct text *xml, const struct cluster *cluster)
{
	text_add(xml, "    <nodes>\n");
	for (int i = 0; i < cluster->n; i++)
		text_add(xml, "      <node id=\"%d\" uname=\"%s\"/>\n", cluster->node[i].number, cluster->node[i].name);
	text_add(xml, "    </nodes>\n");
}

/*
 * A failed action is tried three times. After five minutes the failures are forgotten and it is tried again, since
 * nobody may be there to do so by hand.
 */
static void defaults(struct text *xml)
{
	const char *id = "ringlet-defaults";
	text_add(xml, "    <rsc_defaults>\n      <meta_attributes id=\"%s\">\n", id);
	cib_nvpair(xml, 8, id, "migration-threshold", "3");
	cib_nvpair(xml, 8, id, "failure-timeout", "5min");
	text_add(xml, "      </meta_attributes>\n    </rsc_defaults>\n");
}

char *cib_text(const struct cluster *cluster)
{
	return cib_text_with(cluster, cluster->n);
}

/*
 * The schema is the newest of the nodes' Pacemaker. A configuration with an older one is validated and converted anew
 * by each crm_mon, each decision, and each look of SBD.
 */
char *cib_text_with(const struct cluster *cluster, int volumes)
{
	struct text xml = TEXT_NULL;
	text_add(&xml, "<cib crm_feature_set=\"3.16.0\" validate-with=\"pacemaker-4.0\" admin_epoch=\"0\" epoch=\"1\""
		       " num_updates=\"0\">\n  <configuration>\n");
	properties(&xml, cluster);
	nodes(&xml, cluster);
	text_add(&xml, "    <resources>\n");
	for (int v = 0; v < volumes; v++)
		cib_volume_resources(&xml, cluster, &cluster->volume[v]);
	cib_fencing_resources(&xml, cluster);
	cib_address_resource(&xml, cluster);
	text_add(&xml, "    </resources>\n    <constraints>\n");
	for (int v = 0; v < volumes; v++)
		cib_volume_constraints(&xml, cluster, &cluster->volume[v]);
	cib_fencing_constraints(&xml, cluster);
	cib_address_constraint(&xml, cluster);
	text_add(&xml, "    </constraints>\n");
	cib_fencing_topology(&xml, cluster);
	defaults(&xml);
	text_add(&xml, "  </configuration>\n  <status/>\n</cib>\n");
	return text_take(&xml);
}
