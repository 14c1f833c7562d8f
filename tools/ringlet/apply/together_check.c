/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "together_check.h"

#include <stdlib.h>
#include <string.h>

#include "node_lan.h"

static bool has_other_keys(const struct apply_node *node)
{
	for (size_t i = 0; i < node->changes.count; i++)
		if (strcmp(node->changes.change[i].file.path, APPLY_KEYS) == 0)
			return true;
	return false;
}

/* What is tried on one node before the next one gets it. NULL: nothing of that. */
static const char *needs_turns(const struct apply_nodes *nodes, const struct apply_node *node)
{
	if (node->release.comes)
		return "a new release";
	if (lan_renumbers(nodes) || node->profile.gateway != nodes->cluster->profile->gateway)
		return "a change of the LAN";
	if (apply_node_restarts(node))
		return "a restart";
	return has_other_keys(node) ? "a change of the ssh keys" : NULL;
}

/* Without its vote, two nodes would be worse off than before: the loss of one would reset the other. */
static int device_answers(const struct apply_nodes *nodes, struct report *report)
{
	const struct node_walk walk = {.ssh = nodes->ssh};
	char address[IPV4_TEXT];
	char *line = xasprintf("nc -z -w 20 %s 5403 || { echo 'the quorum device %s does not answer it on port 5403; "
			       "start corosync-qnetd there' >&2; exit 1; }",
			       ipv4_format(nodes->cluster->profile->quorum_device, address), address);
	int result = 0;
	for (int node = 1; node <= nodes->cluster->n && result == 0; node++)
		result = node_do(&walk, node, line, NULL, report) < 0;
	free(line);
	return result;
}

int together_check(const struct apply_nodes *nodes, struct report *report)
{
	const struct profile *profile = nodes->cluster->profile;
	bool fencing = nodes->together == TOGETHER_FENCING;
	for (int i = 0; i < nodes->cluster->n && nodes->together; i++) {
		const char *other = needs_turns(nodes, &nodes->node[i]);
		if (!other)
			continue;
		report_error(report, profile->path,
			     "all nodes change %s at the same moment, but %s needs one node after the other. "
			     "Apply the profile with the old %s first, then this one",
			     fencing ? "their fencing" : "the MTU", other,
			     fencing ? "watchdog, quorum-device, quorum-tls and ipmi" : "mtu");
		return 1;
	}
	return fencing && profile->quorum_device ? device_answers(nodes, report) : 0;
}
