/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_CAPACITY_FACTS_H
#define RINGLET_CAPACITY_FACTS_H

/*
 * The facts about the capacity of a running cluster. All come from Pacemaker, which has the memory of each node, and
 * the memory and priority of each guest. So any node knows them, also about a dead one, and has to ask no other.
 */

#include "plan/capacity/capacity.h"
#include "plan/health/health.h"

/* Fills *capacity from what ha_facts_make() has put into the facts, whose names it borrows. Call capacity_free(). */
void capacity_of(struct capacity_facts *capacity, const struct health_facts *facts);

#endif
