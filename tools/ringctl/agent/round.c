/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "round.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "detach.h"
#include "plan/guest/guest_end.h"
#include "plan/guest/start_order.h"
#include "ringctl/guest/guest_read.h"
#include "ringctl/self.h"
#include "sys/os/lock.h"
#include "sys/pacemaker/probe_ha.h"

/* Seconds. */
#define KEPT 60	    /* a seat; the monitor needs up to half of this to notice a crash */
#define EXPECTED 60 /* after the last start, Pacemaker has evidently given up the guests that it has not started */

/* --- facts -------------------------------------------------------------------------------- */

/* By Pacemaker's file. count < 0: that cannot be read. */
static bool should_run(const struct tenant *t, const struct guest_resource *known, int count)
{
	for (int i = 0; i < count; i++)
		if (strcmp(known[i].name, t->name) == 0)
			return !known[i].stopped && known[i].volume[1] - '0' == t->volume;
	return count < 0;
}

/*
 * Pacemaker's file does not say whether a guest without autostart should run, and still has the stop of a reboot when
 * its start has been asked for.
 */
static bool comes_back(const struct agent *agent, const char *guest, bool should)
{
	return path_exists("%s" GUEST_WANTED, agent->root, guest) ||
	       (should && !path_exists("%s" GUEST_DISMISSED, agent->root, guest));
}

static void cast(struct round *r, struct role *p, bool should)
{
	char volume[3];
	const struct tenant *t = p->tenant;
	const struct agent its = tenant_agent(t, r->agent, volume);
	const struct path seat = agent_path(&its, ROUND_SEAT, t->name);
	const bool boots = p != r->asker && lock_is_held(seat.s, LOCK_EXCLUSIVE);
	const uint64_t *reserved = r->all.reserved;
	p->settings = agent_settings(&its, t->name);
	p->asked = p == r->asker ||
		   (!t->process && detach_is_busy(&its, t->name) && detach_is_wanted(&its, t->name, "start"));
	const bool wanted = p->asked || (should && p->settings.autostart);
	p->holds = t->process || t->moves || boots ||
		   (agent_is_younger(seat.s, KEPT) && (wanted || comes_back(&its, t->name, should)));
	p->stays = p->holds && (!t->folder || t->moves || boots || reserved[t->volume - 1]);
	/* Memory that is reserved for a volume goes to no guest of the other one. */
	const int own = r->asker->tenant->volume;
	const bool competes = t->volume == own || !(reserved[own - 1] || reserved[t->volume - 1]);
	/* Pacemaker starts guests in any order, so those that are still to come count, too. */
	p->counts = p->holds ||
		    (wanted && competes && (p->asked || agent_is_younger(agent_path(&its, ROUND_LOCK).s, EXPECTED)));
}

/* Also from guests of other nodes, which only Pacemaker's file names. */
static void inherit(struct round *r, const struct guest_resource *known, int count)
{
	struct start_link *link = NULL;
	size_t links = 0;
	FOR_EACH_ROLE (p, r)
		*ARRAY_APPEND(link, links) =
			(struct start_link){p->tenant->name, p->counts ? p->settings.after : "", p->settings.priority};
	for (int i = 0; i < count; i++)
		if (*known[i].after && !known[i].stopped && !tenants_find(&r->all, known[i].name))
			*ARRAY_APPEND(link, links) =
				(struct start_link){known[i].name, known[i].after, known[i].priority};
	start_order_inherit(link, links);
	FOR_EACH_ROLE (p, r)
		p->priority = p->stays && link[p - r->role].priority == PRIORITY_LOW ? PRIORITY_NORMAL
										     : link[p - r->role].priority;
	free(link);
}

static void cast_all(struct round *r)
{
	struct guest_resource *known = NULL;
	char *cib = ha_config_read(r->agent->root);
	const int count = cib ? guest_read_resources(&known, cib) : -1;
	FOR_EACH_ROLE (p, r)
		cast(r, p, should_run(p->tenant, known, count));
	inherit(r, known, count);
	free(known);
	free(cib);
}

/* This node is number 1. A profile that cannot be read allows no overfilling. */
static void take_node(struct round *r)
{
	struct capacity_facts *facts = &r->facts;
	struct report ignored = REPORT_NULL;
	struct self self;
	*facts = (struct capacity_facts){.n = NODES_MAX, .node[0].memory = r->all.capacity};
	if (self_load(&self, r->agent->root, &ignored) == 0) {
		facts->overcommit = self.profile.overcommit;
		for (int v = 0; v < self.cluster.n; v++)
			facts->volume[v].prefers = self.cluster.volume[v].prefers == self.node;
	}
	self_free(&self);
	report_free(&ignored);
	for (int v = 1; v <= NODES_MAX; v++) {
		uint64_t held = 0;
		FOR_EACH_ROLE (p, r) {
			held += p->holds && p->tenant->volume == v ? p->tenant->cost : 0;
			facts->volume[v - 1].on |= p->counts && p->tenant->volume == v;
		}
		r->held += held;
		if (v != r->asker->tenant->volume && r->all.reserved[v - 1] > held)
			facts->node[0].reserved += r->all.reserved[v - 1] - held;
	}
}

bool round_begin(struct round *r, const struct agent *agent, const char *guest)
{
	*r = (struct round){.agent = agent};
	tenants_probe(&r->all, agent);
	const struct tenant *asker = tenants_find(&r->all, guest);
	if (!asker)
		return false;
	r->role = xcalloc(r->all.count, sizeof *r->role);
	r->asker = r->role + (asker - r->all.list);
	FOR_EACH_ROLE (p, r)
		p->tenant = r->all.list + (p - r->role);
	cast_all(r);
	take_node(r);
	return true;
}

void round_end(struct round *r)
{
	capacity_free(&r->facts);
	free(r->role);
	free(r->all.list);
}

/* --- the decision ------------------------------------------------------------------------- */

/* A guest that starts after one that waits must not keep the memory from that one. True: there was such a guest. */
static bool drop_successors(struct round *r)
{
	bool dropped = false;
	FOR_EACH_ROLE (p, r) {
		const struct tenant *first = *p->settings.after ? tenants_find(&r->all, p->settings.after) : NULL;
		const struct role *before = first ? r->role + (first - r->all.list) : NULL;
		if (p->counts && !p->holds && p != r->asker && before && before->counts &&
		    before->turn.what == TURN_WAITS &&
		    !path_exists("%s" GUEST_LACKS, r->agent->root, p->tenant->name)) {
			p->counts = false;
			dropped = true;
		}
	}
	return dropped;
}

void round_decide(struct round *r)
{
	struct capacity_turn *turn = xcalloc(r->all.count, sizeof *turn);
	do {
		capacity_free(&r->facts);
		FOR_EACH_ROLE (p, r)
			if (p->counts)
				capacity_add(&r->facts,
					     (struct capacity_guest){p->tenant->name, p->tenant->volume,
								     p->tenant->cost, p->priority, .runs = p->holds});
		capacity_admit(turn, &r->facts);
		size_t i = 0;
		FOR_EACH_ROLE (p, r)
			p->turn = p->counts ? turn[i++] : (struct capacity_turn){.what = TURN_WAITS};
	} while (drop_successors(r));
	free(turn);
}

void round_unseat_asker(struct round *r)
{
	r->held -= r->asker->holds ? r->asker->tenant->cost : 0;
	r->asker->holds = false;
}

bool round_may_boot(const struct round *r, const struct role *guest)
{
	bool yields = false;
	FOR_EACH_ROLE (p, r)
		yields |= p->turn.what == TURN_YIELDS;
	return guest->turn.what == TURN_RUNS ||
	       (guest->turn.what == TURN_BOOTS &&
		(!yields || r->held + guest->tenant->cost <= capacity_limit(&r->facts, 1)));
}
