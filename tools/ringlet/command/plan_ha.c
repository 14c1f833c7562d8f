/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The part of 'ringlet plan' about high availability: fencing, quorum, and where each volume goes after a failure. */
#include "plan_print.h"

#include "base/json.h"
#include "plan/cluster/fencing.h"

/* --- text -------------------------------------------------------------------------------- */

static void print_fencing(struct text *text, const struct cluster *cluster)
{
	const char *before = "fencing ";
	struct text ipmi = TEXT_NULL;
	for (int i = 0; i < cluster->n; i++)
		if (cluster_fencing(cluster, i + 1) & FENCING_IPMI)
			text_add(&ipmi, "%s%s", ipmi.length ? ", " : "", cluster->node[i].name);
	if (ipmi.length) {
		text_add(text, "  %s  by IPMI: %s%s\n", before, ipmi.s,
			 cluster_has_watchdog(cluster) ? "; by the watchdog if that fails" : "");
		before = "        ";
	}
	if (cluster_has_watchdog(cluster))
		text_add(text,
			 "  %s  by the watchdog: a node that hangs or has lost the majority is reset within %u s; the "
			 "others wait %u s\n",
			 before, cluster->profile->watchdog, fencing_watchdog_seconds(cluster));
	else if (!ipmi.length)
		text_add(text,
			 "  %s  none, so there is no automatic failover: you must confirm that a failed node is "
			 "off\n",
			 before);
	text_free(&ipmi);
}

static void print_quorum(struct text *text, const struct cluster *cluster)
{
	text_add(text, "  quorum    ");
	if (cluster->profile->quorum_device)
		text_add(text, "%d of %d votes, one of them from the quorum device %s%s\n", cluster->n / 2 + 1,
			 cluster->n + 1, ipv4_text(cluster->profile->quorum_device).s,
			 cluster->profile->quorum_tls ? ", by TLS" : "");
	else if (cluster_two_node(cluster))
		text_add(text, "either node, once both have seen each other\n");
	else
		text_add(text, "%d of %d nodes%s%s\n", cluster->n / 2 + 1, cluster->n,
			 cluster->n % 2 ? "" : "; or half of them, including ",
			 cluster->n % 2 ? "" : cluster->node[0].name);
}

static void print_volume(struct text *text, const struct cluster *cluster, const struct cluster_volume *volume)
{
	const char *first = cluster->node[volume->prefers - 1].name;
	const char *second = cluster->node[cluster_peer(volume, volume->prefers) - 1].name;
	const char *name = volume->name;
	text_add(text, "\n  %s  is used on %s, with its file system and guests; its second replica is on %s\n", name,
		 first, second);
	if (cluster_fails_over(cluster))
		text_add(text, "      if %s fails, it is fenced and %s takes over %s\n", first, second, name);
	else
		text_add(text, "      if %s fails, %s stays down until you allow it on %s\n", first, name, second);
	text_add(text, "      if %s fails, %s stays in use, without a second replica\n", second, name);
}

void plan_print_ha(struct text *text, const struct cluster *cluster)
{
	const struct profile *profile = cluster->profile;
	unsigned missed = 22 * profile->token / 10;
	text_add(text, "\nhigh availability\n");
	text_add(text, "  missed    a node counts as lost after %u.%u s of silence (token %u ms)\n", missed / 1000,
		 missed % 1000 / 100, profile->token);
	print_fencing(text, cluster);
	print_quorum(text, cluster);
	text_add(text, "  return    %s: when its %s node is back, a volume %s\n",
		 return_rule_name(profile->return_rule), cluster->spare ? "preferred" : "home",
		 profile->return_rule == RETURN_AUTO ? "returns there once it is whole, unless guests would reboot"
						     : "stays where it is until 'ringctl home'");
	if (cluster->spare)
		text_add(text, "  spare     %s runs no guests until another node fails; give %s few guests\n",
			 profile->spare, cluster->volume[cluster->light - 1].name);
	for (int i = 0; i < cluster->n; i++)
		print_volume(text, cluster, &cluster->volume[i]);
}

/* --- JSON -------------------------------------------------------------------------------- */

struct json_object *plan_json_ha(const struct cluster *cluster)
{
	const struct profile *profile = cluster->profile;
	struct json_object *ha = json_object_new_object();
	json_put_bool(ha, "fails_over", cluster_fails_over(cluster));
	json_put_number(ha, "token_ms", profile->token);
	json_put_string(ha, "return", return_rule_name(profile->return_rule));
	if (cluster->spare) {
		json_put_string(ha, "spare", profile->spare);
		json_put_string(ha, "light", cluster->volume[cluster->light - 1].name);
	}
	json_put_nonzero(ha, "watchdog_seconds", cluster_has_watchdog(cluster) ? profile->watchdog : 0);
	json_put_string(ha, "quorum_device", profile->quorum_device ? ipv4_text(profile->quorum_device).s : NULL);
	struct json_object *fencing = json_put_array(ha, "fencing");
	for (int i = 0; i < cluster->n; i++) {
		struct json_object *o = json_add_object(fencing);
		json_put_string(o, "node", cluster->node[i].name);
		json_put_string(o, "by", fencing_name(cluster_fencing(cluster, i + 1)));
	}
	return ha;
}
