/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "sys/pacemaker/probe_memory.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "plan/cib/ha_names.h"
#include "plan/guest/guest_host.h"
#include "plan/guest/start_order.h"

struct value {
	char s[96];
};

/* Of the nvpair with this name, in any of the element's sets of this kind; "": there is none. */
static struct value value_of(const xmlNode *element, const char *kind, const char *name)
{
	struct value value = {""};
	for (const xmlNode *set = xml_child(element, kind); set; set = xml_next(set))
		for (const xmlNode *c = xml_child(set, "nvpair"); c; c = xml_next(c))
			if (xml_says(c, "name", name))
				xml_attribute(value.s, sizeof value.s, c, "value");
	return value;
}

/* Unlike crm_mon, the configuration also has the attributes of a node that is down. */
static void read_node(struct health_facts *facts, const xmlNode *element)
{
	char name[64];
	unsigned mib, mbit;
	xml_attribute(name, sizeof name, element, "uname");
	const int node = cluster_number(facts->cluster, name);
	if (node && sscanf(value_of(element, "instance_attributes", HA_ATTR_MEMORY).s, "%9u %9u", &mib, &mbit) == 2) {
		facts->ha.memory[node - 1] = (uint64_t)mib << 20;
		facts->ha.mbit[facts->cluster->node[node - 1].own - 1] = mbit;
	}
}

static void read_guest(struct ha_facts *ha, struct start_link *link, struct value *after, const xmlNode *element)
{
	char priority[8];
	unsigned mib;
	const struct value name = value_of(element, "instance_attributes", "name");
	const struct value needs = value_of(element, "meta_attributes", HA_META_NEEDS);
	for (size_t i = 0; i < ha->guests; i++)
		if (strcmp(ha->guest[i].name, name.s) == 0 &&
		    sscanf(needs.s, "%9u %7s %63s", &mib, priority, after[i].s) >= 2) {
			ha->guest[i].cost = guest_host_cost((uint64_t)mib << 20);
			priority_parse(&link[i].priority, priority);
		}
}

void probe_memory(struct health_facts *facts, const xmlNode *config)
{
	struct ha_facts *ha = &facts->ha;
	struct start_link *link = xcalloc(ha->guests + 1, sizeof *link);
	struct value *after = xcalloc(ha->guests + 1, sizeof *after);
	for (const xmlNode *c = xml_child(xml_child(config, "nodes"), "node"); c; c = xml_next(c))
		read_node(facts, c);
	for (const xmlNode *c = xml_child(xml_child(config, "resources"), "primitive"); c; c = xml_next(c))
		read_guest(ha, link, after, c);
	for (size_t i = 0; i < ha->guests; i++) {
		link[i].name = ha->guest[i].name;
		link[i].after = ha->guest[i].wanted ? after[i].s : "";
	}
	start_order_inherit(link, ha->guests);
	for (size_t i = 0; i < ha->guests; i++)
		ha->guest[i].priority = link[i].priority;
	free(after);
	free(link);
}
