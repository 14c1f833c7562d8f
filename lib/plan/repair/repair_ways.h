/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_REPAIR_WAYS_H
#define RINGLET_REPAIR_WAYS_H

/* Each of these adds one way to the plan, with its steps. side: the index of the replica that it is named after. */

#include "plan/repair/repair.h"

struct repair_way *way_keep(struct repair_plan *plan, const struct repair_facts *facts, int side);
void way_assemble(struct repair_plan *plan, const struct repair_facts *facts, int side);
void way_refill(struct repair_plan *plan, const struct repair_facts *facts, int side);
void way_fsck(struct repair_plan *plan, const struct repair_facts *facts, int side);
void way_blocks(struct repair_plan *plan, const struct repair_facts *facts, int side); /* -1: all are decided */
void way_empty(struct repair_plan *plan, const struct repair_facts *facts); /* but never of a volume in use */
void way_resume(struct repair_plan *plan, const struct repair_facts *facts);
/* For a volume that is blocked. */
void way_retry(struct repair_plan *plan, const struct repair_facts *f);
void way_try(struct repair_plan *plan, const struct repair_facts *facts,
	     int side); /* "resume"; the other stays aside */

#endif
