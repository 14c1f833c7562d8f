/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "capacity_probe.h"

#include <stdlib.h>

#include "base/read_file.h"
#include "base/text.h"
#include "plan/guest/guest_host.h"
#include "sys/pacemaker/probe_ha.h"

int capacity_probe(struct capacity_probe *probe, const struct self *self, struct report *report)
{
	struct ha_state state;
	char *cib = ha_config_read(self->root);
	probe->health = xmalloc(sizeof *probe->health);
	*probe->health = self_facts(self);
	ha_state_read(&state);
	ha_facts_make(probe->health, &state, cib);
	capacity_of(&probe->facts, probe->health);
	ha_state_free(&state);
	free(cib);
	return probe->health->pacemaker ? 0 : report_error(report, "pacemaker", "does not answer");
}

void capacity_probe_free(struct capacity_probe *probe)
{
	capacity_free(&probe->facts);
	if (probe->health)
		ha_facts_free(&probe->health->ha);
	free(probe->health);
	probe->health = NULL;
}

uint64_t memory_of_this_node(const char *root)
{
	struct guest_host host;
	char line[64];
	read_line_into(line, sizeof line, "%s/proc/meminfo", root);
	guest_host_read_sizes(&host, line);
	return host.memory;
}

uint64_t capacity_of_this_node(const char *root)
{
	struct guest_host host = {.memory = memory_of_this_node(root)};
	for (int minor = MINOR_OWN; minor <= MINOR_COPY; minor++)
		host.volumes += 512 * read_number("%s/sys/block/drbd%d/size", root, minor);
	return guest_host_capacity(&host);
}
