/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A spare that comes, goes or changes makes volumes prefer their other node, and so does a new number of nodes beside a
 * spare. No volume moves for that: Pacemaker keeps it where it is, and HA_STAY keeps return = auto from sending it.
 */
#include "plan/apply/apply_parts.h"
#include "plan/cib/ha_names.h"

/* volume 0: the spare itself. */
static bool turns(const struct cluster *old, const struct cluster *next, int volume)
{
	if (!volume)
		return old->spare != next->spare;
	return volume <= old->n && old->volume[volume - 1].prefers != next->volume[volume - 1].prefers;
}

/*
 * A node that joins has the new profile already. If another one has it, the change has been made or begun, and the rest
 * only catch up.
 */
bool apply_spare_turns(const struct apply_nodes *nodes, int volume)
{
	const int staying = nodes->ring.small ? nodes->ring.small->n : nodes->cluster->n;
	bool all = !nodes->absent && !nodes->unmanaged && !nodes->ring.begun;
	for (int i = 0; all && i < staying; i++)
		all = turns(&nodes->node[i].cluster, nodes->cluster, volume);
	return all;
}

static bool any_turns(const struct apply_nodes *nodes)
{
	bool any = false;
	for (int volume = 1; volume <= nodes->cluster->n; volume++)
		any |= apply_spare_turns(nodes, volume);
	return any;
}

/* A release without spares would pull volumes the other way, and the end of a node's restart would move them. */
int apply_spare_check(const struct apply_nodes *nodes, struct report *report)
{
	const struct profile *next = nodes->cluster->profile;
	const char *old = nodes->node[0].profile.spare;
	if (nodes->ring.small || !any_turns(nodes)) /* apply_ring_check() refuses the same */
		return 0;
	for (const struct apply_node *node = nodes->node; node < nodes->node + nodes->cluster->n; node++) {
		if (!node->release.comes && !apply_node_restarts(node))
			continue;
		profile_say(
			next, report, SEVERITY_ERROR, next->spare_line,
			"the spare cannot change while %s still needs %s. Apply the profile %s%s' first, then this one",
			node->node->name, node->release.comes ? "this release" : "a restart",
			old ? "with 'spare = " : "without 'spare", old ? old : "");
		return 1;
	}
	return 0;
}

void apply_spare_hold(struct apply_job *job)
{
	const struct cluster *next = job->nodes->cluster;
	if (!any_turns(job->nodes))
		return;
	struct json_object *manifest = apply_step(job, APPLY_STEP_SEND, 1, NULL)->manifest;
	for (const struct cluster_volume *v = next->volume; v < next->volume + next->n; v++)
		if (apply_spare_turns(job->nodes, v->number))
			manifest_run(manifest, "crm_attribute --set-name " HA_OPTIONS " --name " HA_STAY " --update %s",
				     v->name, next->node[v->prefers - 1].name);
}

void apply_spare_show(struct text *text, const struct apply_nodes *nodes)
{
	const struct cluster *next = nodes->cluster, *old = &nodes->node[0].cluster;
	if (!any_turns(nodes) && !apply_spare_turns(nodes, 0))
		return;
	if (next->spare)
		text_add(text, "\n%s %s the spare", next->profile->spare,
			 old->spare == next->spare ? "stays" : "becomes");
	else
		text_add(text, "\n%s is no longer the spare", old->profile->spare);
	text_add(text, "%s\n", any_turns(nodes) ? ". No volume moves for that until you bring it home on a node" : "");
	for (const struct cluster_volume *v = next->volume; v < next->volume + next->n; v++)
		if (apply_spare_turns(nodes, v->number))
			text_add(text, "  %s will prefer %s: ringctl home %s\n", v->name,
				 next->node[v->prefers - 1].name, v->name);
	if (next->spare)
		text_add(text, "  %s shares %s with another volume, so give it few guests; see: ringctl capacity\n",
			 next->volume[next->light - 1].name, next->node[next->light - 1].name);
	if (old->profile->return_rule != next->profile->return_rule)
		text_add(text, "  after a failover, volumes will %s (return = %s)\n",
			 next->profile->return_rule == RETURN_AUTO ? "come home by themselves"
								   : "wait for 'ringctl home'",
			 return_rule_name(next->profile->return_rule));
}
