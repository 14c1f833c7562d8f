/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * No daemon decides. Whoever wants memory takes the node's lock and plays a round: it looks at all guests, asks the
 * pure module, and leaves the result in the marks of those that wait. They play no round of their own while their mark
 * is fresh, so a hundred of them cost no more than one.
 *
 * A guest's seat is locked while it boots, and each round touches the seats of those that run. So a guest that crashes
 * or is rebooted finds its memory again, although others wait for it.
 */
#include "admission.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <utime.h>

#include "base/text.h"
#include "detach.h"
#include "plan/guest/guest_end.h"
#include "plan/guest/start_order.h"
#include "ringctl/guest/guest_read.h"
#include "ringctl/self.h"
#include "sys/os/clock.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"
#include "sys/os/tunable.h"
#include "sys/pacemaker/pacemaker.h"
#include "sys/pacemaker/probe_ha.h"
#include "tenants.h"

#define NODE_LOCK "/run/ringlet/admission" /* its time is that of the last start that needed a round */
#define SEAT "/run/ringlet/seats/%s"

/* Seconds. */
#define ROUND 1
#define KEPT 60	    /* a seat; the monitor needs up to half of this to notice a crash */
#define EXPECTED 60 /* after the last start, Pacemaker has evidently given up the guests that it has not started */
#define FORCED 300  /* an older wish must not overfill the node at some later failover */
#define TELL 5	    /* until Pacemaker hears of a wait: each attribute makes it plan anew, which delays other starts */
#define RETELL 60   /* it forgets attributes when its daemons restart */

struct role {
	const struct tenant *tenant;
	struct guest_settings settings;
	bool holds;  /* it has its memory */
	bool stays;  /* and cannot shut down for another guest now */
	bool asked;  /* Pacemaker has started it, and it has no process yet */
	bool counts; /* it holds memory, or competes for it */
	enum priority priority;
	struct capacity_turn turn;
};

struct round {
	const struct agent *agent;
	struct tenants all;
	struct role *role, *asker; /* one for each tenant; asker: NULL if the guest has no definition */
	struct capacity_facts facts;
	uint64_t held; /* by those that hold memory */
};

#define FOR_EACH_ROLE(p, r) for (struct role *p = (r)->role; p < (r)->role + (r)->all.count; p++)

static void touch(const char *path)
{
	if (utime(path, NULL) < 0)
		lock_release(lock_open(path, 0));
}

/* --- facts -------------------------------------------------------------------------------- */

/* By Pacemaker's file. count < 0: that cannot be read. */
static bool should_run(const struct tenant *t, const struct guest_resource *known, int count)
{
	for (int i = 0; i < count; i++)
		if (strcmp(known[i].name, t->name) == 0)
			return !known[i].stopped && known[i].volume[1] - '0' == t->volume;
	return count < 0;
}

static void cast(struct round *r, struct role *p, bool should)
{
	char volume[3];
	const struct tenant *t = p->tenant;
	const struct agent its = tenant_agent(t, r->agent, volume);
	const struct path seat = agent_path(&its, SEAT, t->name);
	const bool boots = p != r->asker && lock_is_held(seat.s, LOCK_EXCLUSIVE);
	const uint64_t *reserved = r->all.reserved;
	p->settings = agent_settings(&its, t->name);
	p->asked = p == r->asker ||
		   (!t->process && detach_is_busy(&its, t->name) && detach_is_wanted(&its, t->name, "start"));
	const bool wanted = p->asked || (should && p->settings.autostart);
	p->holds = t->process || t->moves || boots || (wanted && agent_is_younger(seat.s, KEPT));
	p->stays = p->holds && (!t->folder || t->moves || boots || reserved[t->volume - 1]);
	/* Memory that is reserved for a volume goes to no guest of the other one. */
	const int own = r->asker->tenant->volume;
	const bool competes = t->volume == own || !(reserved[own - 1] || reserved[t->volume - 1]);
	/* Pacemaker starts guests in any order, so those that are still to come count, too. */
	p->counts = p->holds ||
		    (wanted && competes && (p->asked || agent_is_younger(agent_path(&its, NODE_LOCK).s, EXPECTED)));
}

static void cast_all(struct round *r)
{
	struct guest_resource *known = NULL;
	char *cib = ha_config_read(r->agent->root);
	const int count = cib ? guest_read_resources(&known, cib) : -1;
	FOR_EACH_ROLE (p, r)
		cast(r, p, should_run(p->tenant, known, count));
	free(known);
	free(cib);
}

static void inherit(struct round *r)
{
	struct start_link *link = xcalloc(r->all.count, sizeof *link);
	FOR_EACH_ROLE (p, r)
		link[p - r->role] =
			(struct start_link){p->tenant->name, p->counts ? p->settings.after : "", p->settings.priority};
	start_order_inherit(link, r->all.count);
	FOR_EACH_ROLE (p, r)
		p->priority = p->stays && link[p - r->role].priority == PRIORITY_LOW ? PRIORITY_NORMAL
										     : link[p - r->role].priority;
	free(link);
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

/* With the node's lock. False: the guest is no tenant, and there is nothing to decide. End the round in any case. */
static bool round_begin(struct round *r, const struct agent *agent, const char *guest)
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
	inherit(r);
	take_node(r);
	return true;
}

static void round_end(struct round *r)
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

static void decide(struct round *r)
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

/* The asker competes like any guest without memory. */
static void unseat_asker(struct round *r)
{
	r->held -= r->asker->holds ? r->asker->tenant->cost : 0;
	r->asker->holds = false;
}

/* A low guest has its memory until its process has ended. */
static bool may_boot(const struct round *r, const struct role *guest)
{
	bool yields = false;
	FOR_EACH_ROLE (p, r)
		yields |= p->turn.what == TURN_YIELDS;
	return guest->turn.what == TURN_RUNS ||
	       (guest->turn.what == TURN_BOOTS &&
		(!yields || r->held + guest->tenant->cost <= capacity_limit(&r->facts, 1)));
}

/* --- what follows from it ----------------------------------------------------------------- */

/* Only the asker's volume, since the other one has other reservations to mind. All values have one length. */
static void leave_marks(const struct round *r)
{
	FOR_EACH_ROLE (p, r) {
		const struct path seat = agent_path(r->agent, SEAT, p->tenant->name);
		if (p->turn.what == TURN_YIELDS || (p == r->asker && !may_boot(r, p)))
			unlink(seat.s);
		else if (p->tenant->process || p->tenant->moves || p == r->asker)
			touch(seat.s);
		if (p->asked && p->tenant->volume == r->asker->tenant->volume && !may_boot(r, p))
			tunable_write("", agent_path(r->agent, GUEST_LACKS, p->tenant->name).s,
				      path_format("%20llu\n", (unsigned long long)p->turn.lacks).s);
	}
}

/* By a program of its own, which has none of this one's locks. */
static void ask_to_yield(const struct round *r)
{
	FOR_EACH_ROLE (p, r) {
		char volume[3];
		const struct agent its = tenant_agent(p->tenant, r->agent, volume);
		if (p->turn.what == TURN_YIELDS && p->tenant->process && !detach_is_busy(&its, p->tenant->name))
			run_checked(RUN_ARGV("ringctl", "agent", "yield", volume, p->tenant->name, "--root", its.root),
				    0, NULL, NULL);
	}
}

/* No low guest has to go for one that Pacemaker may never start. */
static bool somebody_needs_yields(const struct round *r)
{
	FOR_EACH_ROLE (p, r)
		if (p->asked && p->priority > PRIORITY_LOW && p->turn.what == TURN_BOOTS && !may_boot(r, p))
			return true;
	return false;
}

/* With the node's lock. True: the guest may boot, and has its seat. */
static bool play(const struct agent *agent, const char *guest, bool evicts)
{
	struct round r;
	bool admitted = !round_begin(&r, agent, guest);
	if (!admitted) {
		if (r.held > capacity_limit(&r.facts, 1)) /* it may have got more memory since it had that seat */
			unseat_asker(&r);
		decide(&r);
		leave_marks(&r);
		if (evicts && somebody_needs_yields(&r))
			ask_to_yield(&r);
		admitted = may_boot(&r, r.asker);
	}
	round_end(&r);
	return admitted;
}

/* --- a guest's way ------------------------------------------------------------------------ */

/* Without the lock, rounds may overlap. That is better than no guest at all. */
static int lock_node(const struct agent *agent)
{
	return lock_take(agent_path(agent, NODE_LOCK).s, LOCK_EXCLUSIVE, INFINITY, NULL);
}

/* Then nobody has to wait, whoever runs or starts, and starts need not take turns. */
static bool all_fit(const struct agent *agent)
{
	struct tenants all;
	uint64_t sum = 0;
	tenants_probe(&all, agent);
	for (size_t i = 0; i < all.count; i++)
		sum += all.list[i].cost;
	for (int v = 0; v < NODES_MAX; v++)
		sum += all.reserved[v];
	free(all.list);
	return !all.capacity || sum <= all.capacity;
}

static bool is_forced(const struct agent *agent, const char *guest)
{
	return agent_is_younger(agent_path(agent, GUEST_FORCED, guest).s, FORCED);
}

static void unqueue(const struct agent *agent, const char *guest, bool told)
{
	if (unlink(agent_path(agent, GUEST_LACKS, guest).s) == 0 && told)
		ha_transient_attribute(agent->node, ha_name(HA_ATTR_LACKS, guest).s, NULL, NULL);
}

int admission_take(const struct agent *agent, const char *guest)
{
	const bool at_once = agent_qemu(agent, guest) || is_forced(agent, guest) || all_fit(agent);
	const int lock = at_once ? -1 : lock_node(agent);
	if (!at_once)
		touch(agent_path(agent, NODE_LOCK).s);
	const int seat = at_once || play(agent, guest, false)
				 ? lock_take(agent_path(agent, SEAT, guest).s, LOCK_SHARED, INFINITY, NULL)
				 : ADMISSION_REFUSED;
	lock_release(lock);
	if (seat != ADMISSION_REFUSED) {
		unlink(agent_path(agent, GUEST_FORCED, guest).s);
		unqueue(agent, guest, true); /* its waiting process may have been killed */
	}
	return seat;
}

void admission_queue(const struct agent *agent, const char *guest)
{
	touch(agent_path(agent, GUEST_LACKS, guest).s);
}

/* A guest whose disks are being moved or replaced is about to be stopped. */
static bool has_turn(const struct agent *agent, const char *guest)
{
	const struct path mark = agent_path(agent, GUEST_LACKS, guest);
	if (agent_is_younger(mark.s, ROUND) || lock_is_held(agent_path(agent, GUEST_MOVING, guest).s, LOCK_EXCLUSIVE))
		return false;
	const int lock = lock_node(agent);
	const bool admitted = !agent_is_younger(mark.s, ROUND) && play(agent, guest, true);
	lock_release(lock);
	return admitted;
}

bool admission_await(const struct agent *agent, const char *guest)
{
	const struct path mark = agent_path(agent, GUEST_LACKS, guest);
	bool due = false, told = path_exists("%s", mark.s);
	double next = clock_now() + TELL, again = 0;
	unsigned long long last = 0;
	touch(mark.s);
	utime(mark.s, &(struct utimbuf){0}); /* the first round is now */
	while (detach_is_wanted(agent, guest, "start") && !detach_is_awaited(agent) &&
	       !(due = is_forced(agent, guest) || has_turn(agent, guest))) {
		const unsigned long long lacks = read_number("%s", mark.s);
		if (clock_now() >= next && (lacks != last || clock_now() >= again)) {
			ha_transient_attribute(agent->node, ha_name(HA_ATTR_LACKS, guest).s,
					       path_format("%llu", lacks).s, NULL);
			told = true;
			last = lacks;
			next = clock_now() + TELL;
			again = clock_now() + RETELL;
		}
		clock_pause(0.25);
	}
	unqueue(agent, guest, told);
	return due && detach_is_wanted(agent, guest, "start");
}

int admission_receive(const struct agent *agent, const char *guest)
{
	struct round r;
	int result = 0;
	const int lock = lock_node(agent);
	if (round_begin(&r, agent, guest)) {
		unseat_asker(&r);
		r.asker->priority = PRIORITY_LOW;
		decide(&r);
		if (!may_boot(&r, r.asker))
			result = report_error(agent->report, guest,
					      "does not fit into the memory of %s now; stop a guest there first",
					      agent->node);
	}
	round_end(&r);
	lock_release(lock);
	return result;
}
