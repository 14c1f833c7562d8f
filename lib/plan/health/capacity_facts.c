/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/health/capacity_facts.h"

void capacity_of(struct capacity_facts *capacity, const struct health_facts *facts)
{
	const struct ha_facts *ha = &facts->ha;
	capacity_init(capacity, facts->cluster);
	for (int i = 0; i < capacity->n; i++) {
		struct capacity_volume *volume = &capacity->volume[i];
		capacity->node[i].memory = ha->memory[i];
		capacity->node[i].closed = facts->online[i] != FACT_YES || ha->drained[i] || ha->standby[i];
		capacity->partial |= !ha->memory[i];
		volume->on = ha->volume[i].promoted;
		if (volume->on != volume->node[0] && volume->on != volume->node[1])
			volume->on = 0; /* the ring is being changed */
		volume->good[0] = ha->volume[i].good[0];
		volume->good[1] = ha->volume[i].good[1];
		volume->mbit = ha->mbit[i];
	}
	for (const struct ha_guest *g = ha->guest; g && g < ha->guest + ha->guests; g++) {
		if (!g->volume || !(g->wanted || g->node))
			continue;
		capacity->partial |= !g->cost;
		capacity_add(capacity, (struct capacity_guest){g->name, g->volume, g->cost, g->priority,
							       .runs = g->node && !g->waits, .manual = g->manual});
	}
}
