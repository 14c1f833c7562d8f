/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/failover/switchover.h"

#include <stdlib.h>

#include "plan/failover/switchover_parts.h"

static void add(struct switchover_job *job, enum switchover_what what, int volume, int node, int from)
{
	job->plan->step[job->plan->count++] = (struct switchover_step){what, volume, node, from, false};
}

int switchover_end(const struct cluster_volume *volume, int node)
{
	return volume->home == node ? 0 : volume->standby == node ? 1 : -1;
}

static void refuse_unused(struct switchover_job *job, const char *volume)
{
	switchover_refuse(job, volume, "is not in use on any node");
	report_remedy(job->report, "to see why, run", "ringctl status");
}

static int ended(struct switchover_job *job)
{
	if (!job->refused)
		return 0;
	job->hard += job->side; /* --force is not meant for it */
	if (!job->hard && job->migrates)
		report_add(job->report, SEVERITY_NOTE, NULL, "if it is done anyway, guests shut down and boot");
	if (!job->hard) {
		report_add(job->report, SEVERITY_NOTE, NULL, SWITCHOVER_FORCE_HINT);
		report_remedy(job->report, "for that", "--force REASON");
	} else if (job->wish->force) {
		report_add(job->report, SEVERITY_NOTE, NULL, "--force does not help here");
	}
	*job->plan = (struct switchover_plan){.forcible = !job->hard, .reboots = job->reboots};
	return 1;
}

/* --- around a move ------------------------------------------------------------------------ */

static bool any_by_hand(const struct switchover_volume *v)
{
	for (size_t i = 0; i < v->guests; i++)
		if (v->guest[i].by_hand)
			return true;
	return false;
}

/* The attributes of an offline node are unknown. */
static bool needs_permission(const struct switchover_job *job, const struct cluster_volume *plan, int to)
{
	const struct switchover_facts *f = job->facts;
	const bool *allowed = f->volume[plan->number - 1].allowed;
	int end = switchover_end(plan, to);
	return !f->failover && (!allowed[end] || (allowed[!end] && f->node[cluster_peer(plan, to) - 1].online));
}

static void add_permission(struct switchover_job *job, const struct cluster_volume *plan, int to)
{
	if (needs_permission(job, plan, to))
		add(job, SWITCHOVER_ALLOW, plan->number, to, cluster_peer(plan, to));
}

/*
 * If the move fails, the guests come back. So their memory is theirs on both nodes until the volume has arrived, even
 * while it is mounted on neither. A node of 0.6.0 does not tell its memory, and boots any guest.
 */
static bool reserves(const struct switchover_facts *f, const struct cluster_volume *plan)
{
	return f->volume[plan->number - 1].guests && f->node[plan->home - 1].answers &&
	       f->node[plan->standby - 1].answers && !f->capacity.overcommit &&
	       (f->capacity.node[plan->home - 1].memory || f->capacity.node[plan->standby - 1].memory);
}

static void before_move(struct switchover_job *job, const struct cluster_volume *plan, int to)
{
	const struct switchover_volume *v = &job->facts->volume[plan->number - 1];
	const struct switchover_way way = switchover_way(job, plan, to);
	if (reserves(job->facts, plan))
		add(job, SWITCHOVER_RESERVE, plan->number, to, v->on);
	if (way.keep) {
		add(job, SWITCHOVER_KEEP, plan->number, v->on, 0);
		job->plan->step[job->plan->count - 1].some = way.go;
	}
	if (any_by_hand(v))
		add(job, SWITCHOVER_FOLLOW, plan->number, to, 0);
	if (way.go) {
		add(job, SWITCHOVER_GO, plan->number, to, v->on);
		job->plan->step[job->plan->count - 1].some = !job->wish->live;
	}
}

static void after_move(struct switchover_job *job, const struct cluster_volume *plan)
{
	const struct switchover_volume *v = &job->facts->volume[plan->number - 1];
	if (any_by_hand(v))
		add(job, SWITCHOVER_FORGET, plan->number, v->on, 0);
	if (reserves(job->facts, plan))
		add(job, SWITCHOVER_UNRESERVE, plan->number, cluster_peer(plan, v->on), v->on);
	/* The guest's agent removes the mark that keeps the memory, together with the memory. */
}

/* --- drain -------------------------------------------------------------------------------- */

/* Finds the volumes in use on the node that can move. The others would stay down, which only --force allows. */
static void judge_moves(struct switchover_job *job, int node, bool moves[NODES_MAX])
{
	unsigned going = 0;
	for (int i = 0; i < job->facts->cluster->n; i++) {
		const struct cluster_volume *plan = &job->facts->cluster->volume[i];
		if (job->facts->volume[i].on != node)
			continue;
		int to = cluster_peer(plan, node);
		char *why = switchover_obstacle(job, plan, to);
		moves[i] = !why;
		if (why)
			switchover_doubt(job, plan->name, "cannot move to %s: %s; it would stay down until it can",
					 switchover_node_name(job, to), why);
		free(why);
		switchover_judge_resources(job, plan, to);
		if (moves[i])
			switchover_judge_guests(job, plan, to);
		going |= (unsigned)moves[i] << i;
	}
	const struct cluster_node *emptied = &job->facts->cluster->node[node - 1];
	const unsigned mirrored = 1U << (emptied->own - 1) | 1U << (emptied->copy - 1);
	switchover_judge_shifts(job);
	switchover_judge_room(job, going, job->wish->no_shift ? 0 : ~mirrored);
}

static void add_power(struct switchover_job *job, int node)
{
	add(job, job->wish->then == SWITCHOVER_THEN_POWEROFF ? SWITCHOVER_POWEROFF : SWITCHOVER_REBOOT, 0, node, 0);
}

static void plan_drain(struct switchover_job *job, int node, const bool moves[NODES_MAX])
{
	const struct switchover_facts *f = job->facts;
	bool leaves = false;
	for (int i = 0; i < f->cluster->n; i++)
		if (moves[i])
			before_move(job, &f->cluster->volume[i], cluster_peer(&f->cluster->volume[i], node));
	if (!f->node[node - 1].drained)
		add(job, SWITCHOVER_DRAIN, 0, node, 0);
	for (int i = 0; i < f->cluster->n; i++)
		if (moves[i])
			add_permission(job, &f->cluster->volume[i], cluster_peer(&f->cluster->volume[i], node));
	for (int i = 0; i < f->cluster->n; i++) {
		if (f->volume[i].on != node)
			continue;
		leaves = true;
		if (moves[i])
			add(job, SWITCHOVER_AWAIT, i + 1, cluster_peer(&f->cluster->volume[i], node), node);
		else
			add(job, SWITCHOVER_AWAIT_STOP, i + 1, 0, node);
	}
	job->plan->settled = job->plan->count;
	for (int i = 0; i < f->cluster->n; i++)
		if (moves[i])
			after_move(job, &f->cluster->volume[i]);
	if (leaves || job->wish->then != SWITCHOVER_THEN_REST)
		add(job, SWITCHOVER_SETTLE, 0, node, 0);
	if (job->wish->then != SWITCHOVER_THEN_REST)
		add_power(job, node);
}

/* Notes the volumes that have only one node left while this one is drained. */
static void note_left_alone(struct switchover_job *job, int node, const bool moves[NODES_MAX])
{
	for (int i = 0; i < job->facts->cluster->n; i++) {
		const struct cluster_volume *plan = &job->facts->cluster->volume[i];
		int on = job->facts->volume[i].on;
		if (switchover_end(plan, node) >= 0 && on && (on != node || moves[i]))
			report_add(
				job->report, SEVERITY_NOTE, plan->name, "can run only on %s while %s is in maintenance",
				switchover_node_name(job, cluster_peer(plan, node)), switchover_node_name(job, node));
	}
}

/*
 * The node is gone. In a cluster without automatic failover, a person says so by draining it. Nobody else can know
 * that the node really is off, and that its half is not the newer one.
 */
static void plan_gone(struct switchover_job *job, int node)
{
	const struct switchover_facts *f = job->facts;
	for (int i = 0; i < f->cluster->n; i++) {
		const struct cluster_volume *plan = &f->cluster->volume[i];
		int to = cluster_peer(plan, node);
		if (switchover_end(plan, node) < 0 || f->volume[i].on || !needs_permission(job, plan, to))
			continue;
		char *why = switchover_obstacle(job, plan, to);
		if (why)
			switchover_refuse(job, plan->name, "cannot move to %s: %s", switchover_node_name(job, to), why);
		else
			switchover_doubt(job, plan->name,
					 "make sure that %s is off: if it still runs, or was the last to write, %s "
					 "goes on with an outdated replica",
					 switchover_node_name(job, node), switchover_node_name(job, to));
		free(why);
		add_permission(job, plan, to);
		add(job, SWITCHOVER_AWAIT, i + 1, to, 0);
	}
	if (!f->node[node - 1].drained)
		add(job, SWITCHOVER_DRAIN, 0, node, 0);
	job->plan->settled = job->plan->count;
}

/* Both nodes were off, and only one has come back: it has waited for the other since (corosync's wait_for_all). */
static bool waits_for(const struct switchover_facts *f, int node)
{
	return f->known && !f->quorum && f->cluster->n == 2 && !f->device && !f->node[node - 1].online &&
	       f->node[2 - node].online;
}

/* The needs of its volumes can only be seen once it has quorum. Then a new plan is made. */
static int plan_alone(struct switchover_job *job, int node)
{
	switchover_doubt(job, switchover_node_name(job, node),
			 "make sure that it is off: if it still runs, or was the last to write, %s goes on with "
			 "outdated replicas",
			 switchover_node_name(job, 3 - node));
	add(job, SWITCHOVER_ALONE, 0, 3 - node, node);
	return ended(job);
}

/* The only node is the whole cluster. A drain would outlive its restart, and keep its guests off. */
static int plan_only_node(struct switchover_job *job, int node)
{
	if (switchover_off(job->plan, job->facts, job->wish, job->report) != 0)
		return 1;
	job->plan->count = job->plan->settled;
	add_power(job, node);
	return 0;
}

int switchover_drain(struct switchover_plan *plan, const struct switchover_facts *facts, int node,
		     const struct switchover_wish *wish, struct report *report)
{
	struct switchover_job job = {.facts = facts, .wish = wish, .plan = plan, .report = report};
	bool moves[NODES_MAX] = {false};
	*plan = (struct switchover_plan){0};
	if (wish->then == SWITCHOVER_THEN_REST && !wish->keep && !wish->live && waits_for(facts, node))
		return plan_alone(&job, node);
	switchover_judge_cluster(&job);
	if (job.refused)
		return ended(&job);
	if (!facts->node[node - 1].online) {
		if (wish->then != SWITCHOVER_THEN_REST || wish->keep || wish->live)
			switchover_refuse(
				&job, switchover_node_name(&job, node),
				"is offline: --poweroff, --reboot, --live and --keep-running need a node that is "
				"online");
		else
			plan_gone(&job, node);
		return ended(&job);
	}
	if (facts->alone && node == 1 && wish->then != SWITCHOVER_THEN_REST && !wish->live)
		return plan_only_node(&job, node);
	judge_moves(&job, node, moves);
	if (wish->then != SWITCHOVER_THEN_REST)
		switchover_judge_off(&job, node);
	if (job.refused)
		return ended(&job);
	plan_drain(&job, node, moves);
	note_left_alone(&job, node, moves);
	return 0;
}

/* --- all ---------------------------------------------------------------------------------- */

/*
 * Nodes cannot go off one after the other: the rest would lose its majority while guests still shut down, and would be
 * reset. So everything stops while all nodes are there.
 */
int switchover_off(struct switchover_plan *plan, const struct switchover_facts *facts,
		   const struct switchover_wish *wish, struct report *report)
{
	struct switchover_job job = {.facts = facts, .wish = wish, .plan = plan, .report = report};
	*plan = (struct switchover_plan){0};
	switchover_judge_cluster(&job);
	if (job.refused)
		return ended(&job);
	for (int i = 0; i < facts->cluster->n; i++) {
		const struct cluster_volume *v = &facts->cluster->volume[i];
		if (!facts->node[i].online && !facts->alone)
			report_add(report, SEVERITY_NOTE, switchover_node_name(&job, i + 1),
				   "is offline and is left as it is");
		if (!facts->volume[i].on)
			continue;
		switchover_judge_resources(&job, v, facts->volume[i].on);
		switchover_judge_guests(&job, v, 0);
		if (switchover_way(&job, v, 0).keep)
			add(&job, SWITCHOVER_KEEP, i + 1, facts->volume[i].on, 0);
	}
	if (job.refused)
		return ended(&job);
	add(&job, SWITCHOVER_HALT, 0, 0, 0);
	plan->settled = plan->count;
	add(&job, SWITCHOVER_POWEROFF, 0, 0, 0);
	return 0;
}

void switchover_last_resort(struct switchover_plan *plan, int node, struct report *report)
{
	struct report kept = REPORT_NULL;
	for (const struct message *m = report->messages; m && m < report->messages + report->count; m++)
		if (m->severity != SEVERITY_NOTE)
			report_warning(&kept, m->where, "%s", m->text);
	report_free(report);
	*report = kept;
	*plan = (struct switchover_plan){.step = {{SWITCHOVER_LAST, 0, node, 0, false}}, .count = 1, .settled = 0};
}

/* --- back --------------------------------------------------------------------------------- */

static void note_away(const struct switchover_job *job, const struct cluster_volume *plan)
{
	const struct switchover_facts *facts = job->facts;
	const struct switchover_volume *v = &facts->volume[plan->number - 1];
	if (!v->on || v->on == plan->prefers)
		return;
	if (facts->returns && (facts->failover || !v->guests)) {
		report_add(job->report, SEVERITY_NOTE, plan->name,
			   "comes home from %s by itself when the cluster is quiet, unless guests would reboot (return "
			   "= auto)",
			   switchover_node_name(job, v->on));
		return;
	}
	report_add(job->report, SEVERITY_NOTE, plan->name, "stays on %s", switchover_node_name(job, v->on));
	report_remedy(job->report, "to bring it home, run", "ringctl home %s", plan->name);
}

int switchover_undrain(struct switchover_plan *plan, const struct switchover_facts *facts, int node,
		       struct report *report)
{
	static const struct switchover_wish none = {0};
	struct switchover_job job = {.facts = facts, .wish = &none, .plan = plan, .report = report};
	*plan = (struct switchover_plan){0};
	switchover_judge_cluster(&job);
	if (job.refused)
		return ended(&job);
	/* Pacemaker does not show the attributes of an offline node. */
	if (facts->node[node - 1].drained || facts->node[node - 1].soon || !facts->node[node - 1].online)
		add(&job, SWITCHOVER_UNDRAIN, 0, node, 0);
	plan->settled = plan->count;
	for (int i = 0; i < facts->cluster->n; i++)
		if (facts->cluster->volume[i].prefers == node)
			note_away(&job, &facts->cluster->volume[i]);
	return 0;
}

/* Moves one volume that is in use, and leaves its node as it is. aside: the volumes that may make room for it. */
static int plan_move(struct switchover_job *job, const struct cluster_volume *v, int to, const char *verb,
		     unsigned aside)
{
	switchover_judge_move(job, v, to, verb);
	switchover_judge_shifts(job);
	if (!job->hard)
		switchover_judge_room(job, 1U << (v->number - 1), aside);
	if (job->refused)
		return ended(job);
	before_move(job, v, to);
	add(job, SWITCHOVER_PREFER, v->number, to, 0);
	add_permission(job, v, to);
	add(job, SWITCHOVER_AWAIT, v->number, to, cluster_peer(v, to));
	job->plan->settled = job->plan->count;
	add(job, SWITCHOVER_RELEASE, v->number, 0, 0);
	after_move(job, v);
	return 0;
}

int switchover_home(struct switchover_plan *plan, const struct switchover_facts *facts, int volume,
		    const struct switchover_wish *wish, struct report *report)
{
	struct switchover_job job = {.facts = facts, .wish = wish, .plan = plan, .report = report};
	const struct cluster_volume *v = &facts->cluster->volume[volume - 1];
	int from = facts->volume[volume - 1].on;
	*plan = (struct switchover_plan){0};
	switchover_judge_cluster(&job);
	if (!job.refused && from == 0)
		refuse_unused(&job, v->name);
	if (job.refused)
		return ended(&job);
	if (from == v->prefers) {
		add_permission(&job, v, v->prefers);
		return 0;
	}
	unsigned away = 0; /* no volume leaves its home for another one's sake */
	for (int i = 0; i < facts->cluster->n && !wish->no_shift; i++)
		away |= (unsigned)(facts->volume[i].on != facts->cluster->volume[i].prefers) << i;
	if (plan_move(&job, v, v->prefers, "come home", away) != 0)
		return 1;
	switchover_add_followers(&job, volume, away);
	return 0;
}

static const struct switchover_wish unasked = {.no_shift = true};

int switchover_shift(struct switchover_plan *plan, const struct switchover_facts *facts, int number,
		     const struct switchover_wish *wish, struct report *report)
{
	struct switchover_job job = {.facts = facts, .wish = &unasked, .plan = plan, .report = report};
	(void)number;
	(void)wish;
	*plan = (struct switchover_plan){0};
	switchover_judge_cluster(&job);
	switchover_judge_shifts(&job);
	if (!job.refused)
		switchover_make_room(&job);
	return job.refused > 0;
}

int switchover_move(struct switchover_plan *plan, const struct switchover_facts *facts, int volume, int to,
		    struct report *report)
{
	struct switchover_job job = {.facts = facts, .wish = &unasked, .plan = plan, .report = report, .side = true};
	const struct cluster_volume *v = &facts->cluster->volume[volume - 1];
	const int from = facts->volume[volume - 1].on;
	*plan = (struct switchover_plan){0};
	switchover_judge_cluster(&job);
	if (!job.refused && !from)
		refuse_unused(&job, v->name);
	return job.refused ? 1 : from == to ? 0 : plan_move(&job, v, to, "move", 0);
}

int switchover_evacuate(struct switchover_plan *plan, const struct switchover_facts *facts, int volume,
			struct report *report)
{
	static const struct switchover_wish live = {.live = true};
	struct switchover_job job = {.facts = facts, .wish = &live, .plan = plan, .report = report};
	const struct cluster_volume *ends = &facts->cluster->volume[volume - 1];
	const struct switchover_volume *v = &facts->volume[volume - 1];
	*plan = (struct switchover_plan){0};
	switchover_judge_cluster(&job);
	if (job.refused)
		return ended(&job);
	const int end = switchover_end(ends, v->on);
	if (end < 0 || !v->seen || v->disk[end] != DISK_DISKLESS)
		return 0;
	for (size_t i = 0; i < v->guests; i++)
		if (*v->guest[i].stays)
			switchover_refuse(&job, ends->name, "guest %s cannot migrate live (%s)", v->guest[i].name,
					  v->guest[i].stays);
	return plan_move(&job, ends, cluster_peer(ends, v->on), "move", 0);
}

/* Nobody can reach its guests, so doubts do not count: where memory is short, their priorities decide. */
int switchover_to_lan(struct switchover_plan *plan, const struct switchover_facts *facts, int volume,
		      struct report *report)
{
	static const struct switchover_wish reboot = {.shut_down = true, .force = true, .no_shift = true};
	struct switchover_job job = {.facts = facts, .wish = &reboot, .plan = plan, .report = report};
	const struct cluster_volume *ends = &facts->cluster->volume[volume - 1];
	const int from = facts->volume[volume - 1].on, to = from ? cluster_peer(ends, from) : 0;
	*plan = (struct switchover_plan){0};
	if (!to || !facts->node[from - 1].no_carrier || facts->node[to - 1].no_carrier)
		return 0;
	switchover_judge_cluster(&job);
	return job.refused ? 1 : plan_move(&job, ends, to, "move", 0);
}

#define LIMIT_SECONDS 600

/* Guests shut down at the same time, so the slowest one counts. */
static unsigned slowest(const struct switchover_plan *plan, const struct switchover_facts *facts)
{
	unsigned seconds = 0;
	for (const struct switchover_step *s = plan->step; s < plan->step + plan->count; s++)
		for (int i = 0; i < facts->cluster->n; i++)
			for (size_t k = 0;
			     (s->volume == i + 1 || s->what == SWITCHOVER_HALT) && k < facts->volume[i].guests; k++)
				if (facts->volume[i].guest[k].slower > seconds)
					seconds = facts->volume[i].guest[k].slower;
	return seconds;
}

double switchover_seconds(const struct switchover_plan *plan, const struct switchover_facts *facts)
{
	double seconds = LIMIT_SECONDS + slowest(plan, facts);
	for (size_t i = 0; i < plan->count; i++) {
		const struct switchover_step *s = &plan->step[i];
		if (s->what != SWITCHOVER_KEEP)
			continue;
		const struct switchover_volume *v = &facts->volume[s->volume - 1];
		for (size_t k = 0; k < v->guests; k++)
			if (!s->some || *v->guest[k].stays)
				seconds += (double)(v->guest[k].memory + switchover_keep_bytes(v, k, s->some)) /
					   SWITCHOVER_KEPT_A_SECOND;
	}
	return seconds;
}

void switchover_facts_free(struct switchover_facts *facts)
{
	for (int i = 0; i < NODES_MAX; i++) {
		free(facts->volume[i].guest);
		facts->volume[i].guest = NULL;
		facts->volume[i].guests = 0;
	}
	capacity_free(&facts->capacity);
}
