/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The networks of a cluster: the LAN, and the VLANs that only guests are in. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/text.h"
#include "plan/cluster/cluster.h"
#include "plan/cluster/cluster_check.h"
#include "plan/profile/profile_values.h"

static void check_against_earlier(struct check *c, const struct profile_list *list, size_t k)
{
	const char *name, *other;
	unsigned tag = guest_vlan_split(list->items[k], &name);
	for (size_t i = 0; i < k; i++)
		if (guest_vlan_split(list->items[i], &other) == tag)
			flaw(c, list->lines[k], "there is already a guest-vlan %u on line %d", tag, list->lines[i]);
		else if (*name && strcasecmp(name, other) == 0)
			flaw(c, list->lines[k], "the name '%s' is already used on line %d", name, list->lines[i]);
}

void cluster_check_networks(struct check *c)
{
	const struct profile *p = c->profile;
	const struct profile_list *list = &p->guest_vlans;
	const char *name;
	if (list->count > GUEST_VLANS_MAX) {
		flaw(c, list->lines[GUEST_VLANS_MAX], "at most %d guest-vlan lines are possible", GUEST_VLANS_MAX);
		return;
	}
	for (size_t k = 0; k < list->count; k++) {
		check_against_earlier(c, list, k);
		if (guest_vlan_split(list->items[k], &name) == profile_lan_vlan(p) && (p->vlan || !p->vlan_line))
			flaw(c, list->lines[k], "VLAN %u %s the LAN, which guests have anyway; remove this line",
			     profile_lan_vlan(p), p->vlan ? "is" : "stands for");
	}
}

static int by_tag(const void *a, const void *b)
{
	const struct cluster_network *x = a, *y = b;
	return (int)x->vlan - (int)y->vlan;
}

void cluster_derive_networks(struct cluster *cluster)
{
	const struct profile_list *list = &cluster->profile->guest_vlans;
	cluster->network[0] = (struct cluster_network){"lan", cluster->profile->vlan, LAN_BRIDGE};
	cluster->networks = 1 + (int)list->count;
	for (size_t k = 0; k < list->count; k++) {
		struct cluster_network *network = &cluster->network[1 + k];
		const char *name;
		network->vlan = guest_vlan_split(list->items[k], &name);
		snprintf(network->bridge, sizeof network->bridge, "br%u", network->vlan);
		if (*name)
			snprintf(network->name, sizeof network->name, "%s", name);
		else
			snprintf(network->name, sizeof network->name, "vlan%u", network->vlan);
	}
	qsort(cluster->network + 1, list->count, sizeof *cluster->network, by_tag);
}

const struct cluster_network *cluster_vlan(const struct cluster *cluster, unsigned tag)
{
	for (int i = 1; i < cluster->networks; i++)
		if (cluster->network[i].vlan == tag)
			return &cluster->network[i];
	return tag == profile_lan_vlan(cluster->profile) ? cluster->network : NULL;
}

const struct cluster_network *cluster_network(const struct cluster *cluster, const char *word)
{
	for (const struct cluster_network *n = cluster->network; n < cluster->network + cluster->networks; n++)
		if (strcasecmp(word, n->name) == 0 || strcasecmp(word, n->bridge) == 0)
			return n;
	/* A bridge br1 of somebody's own is not the LAN. */
	return strncasecmp(word, "br", 2) == 0 ? NULL : cluster_vlan(cluster, vlan_of_word(word));
}

char *cluster_network_names(const struct cluster *cluster)
{
	struct text text = TEXT_NULL;
	for (int i = 0; i < cluster->networks; i++) {
		const struct cluster_network *network = &cluster->network[i];
		text_add(&text, "%s%s", i == 0 ? "" : i < cluster->networks - 1 ? ", " : " or ", network->name);
		if (network->vlan && !vlan_of_word(network->name))
			text_add(&text, " (%u)", network->vlan);
	}
	return text_take(&text);
}
