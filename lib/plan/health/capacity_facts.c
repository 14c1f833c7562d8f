/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/health/capacity_facts.h"

#include "plan/health/tolerance.h"

/* By the rules that Corosync is given, since not every caller has asked it. */
static void take_quorum(struct capacity_facts *capacity, const struct health_facts *facts)
{
	const int n = capacity->n;
	const unsigned device = facts->cluster->profile->quorum_device != 0;
	struct tolerance_facts ring = {.n = n, .votes = device, .expected = n + device, .tie_breaker = !device};
	for (int i = 0; i < n; i++)
		ring.votes += ring.member[i] = facts->online[i] == FACT_YES;
	for (int i = 0; i < n && n > 2; i++) /* the last of two nodes has nobody to stop */
		capacity->node[i].needed = ring.member[i] && !tolerance_keeps_quorum(&ring, i + 1);
}

void capacity_of(struct capacity_facts *capacity, const struct health_facts *facts)
{
	const struct ha_facts *ha = &facts->ha;
	capacity_init(capacity, facts->cluster);
	take_quorum(capacity, facts);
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
