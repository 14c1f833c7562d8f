/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Guests for which a failover would leave no memory. Those of low priority are meant to stay off then. */
#include <stdlib.h>

#include "base/num.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/check/evaluation.h"
#include "plan/health/capacity_facts.h"

static void check_failure(struct evaluation *e, const struct capacity_facts *capacity, int node, bool overcommit)
{
	struct capacity_failure failure;
	enum capacity_fate *fate = xcalloc(capacity->guests + 1, sizeof *fate);
	capacity_fail(&failure, fate, capacity, node);
	for (size_t i = 0; i < capacity->guests; i++) {
		const struct capacity_guest *g = &capacity->guest[i];
		if (fate[i] != FATE_OFF || g->priority == PRIORITY_LOW || capacity->volume[g->volume - 1].on != node ||
		    findings_by_id(e->all, path_format("guest-at-risk/%s", g->name).s))
			continue;
		struct finding *f = found(
			e, CHECK_GUEST_AT_RISK, g->name, "guest %s would %s if %s fails, because %s lacks %s of memory",
			g->name, overcommit ? "endanger other guests" : "stay off", node_name(e, node),
			node_name(e, failure.plan.on[g->volume - 1]), size_text(failure.plan.lacks_above_low).s);
		finding_offer(f, "to see where there is room", "ringctl capacity");
	}
	free(fate);
}

/* While a node is down or drained, memory is expected to be short, and that node has a finding of its own. */
void check_capacity(struct evaluation *e)
{
	struct capacity_facts capacity;
	bool whole = true;
	capacity_of(&capacity, e->facts);
	const bool overcommit = capacity.overcommit;
	capacity.overcommit = false; /* to learn which guests are too many */
	for (int i = 0; i < capacity.n; i++) {
		whole &= !capacity.node[i].closed;
		capacity.volume[i].fixed = overcommit;
	}
	for (size_t i = 0; overcommit && i < capacity.guests; i++)
		capacity.guest[i].priority = PRIORITY_NORMAL; /* none would yield */
	for (int node = 1; whole && node <= capacity.n; node++)
		check_failure(e, &capacity, node, overcommit);
	capacity_free(&capacity);
}
