/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Whether the guests of a volume fit where it goes, and which other volumes have to move for it. This tells
 * plan/capacity which volumes can move; that module finds the moves and their order.
 */
#include "plan/failover/switchover_parts.h"

#include <stdlib.h>

#include "base/num.h"

static bool has(unsigned set, int volume)
{
	return set >> (volume - 1) & 1;
}

static int other_node(const struct switchover_facts *f, int volume)
{
	return cluster_peer(&f->cluster->volume[volume - 1], f->volume[volume - 1].on);
}

/*
 * The volume that is in mid-move to the node where this one would go; 0: none. Some of its guests may run there, though
 * they are counted on their old node.
 */
static int incoming(const struct switchover_facts *f, int volume)
{
	const struct cluster_node *to = &f->cluster->node[other_node(f, volume) - 1];
	const int other = to->own == volume ? to->copy : to->own;
	const struct switchover_volume *v = &f->volume[other - 1];
	const bool elsewhere = v->on != to->number && v->on != f->volume[volume - 1].on;
	return elsewhere && v->reserved[switchover_end(&f->cluster->volume[other - 1], to->number)] ? other : 0;
}

static void judge_incoming(struct switchover_job *job, int volume)
{
	const struct cluster *cluster = job->facts->cluster;
	const int other = incoming(job->facts, volume);
	if (other)
		switchover_doubt(job, cluster->volume[volume - 1].name,
				 "%s is on its way to %s, and has memory reserved there; try again when it has arrived",
				 cluster->volume[other - 1].name,
				 switchover_node_name(job, other_node(job->facts, volume)));
}

/* Why a volume that is in use cannot move live now, for the caller to free; NULL: it can, if there is room. */
static char *why_fixed(const struct switchover_facts *f, int volume)
{
	static const struct switchover_wish unasked = {0};
	struct report report = REPORT_NULL;
	struct switchover_job job = {.facts = f, .wish = &unasked, .report = &report, .side = true};
	switchover_judge_move(&job, &f->cluster->volume[volume - 1], other_node(f, volume), "move");
	judge_incoming(&job, volume);
	char *why = report_first_error(&report);
	report_free(&report);
	return why;
}

static unsigned movable(const struct switchover_facts *f, unsigned among)
{
	unsigned set = 0;
	for (int volume = 1; volume <= f->cluster->n; volume++) {
		if (!has(among, volume) || !f->volume[volume - 1].on)
			continue;
		char *why = why_fixed(f, volume);
		set |= (unsigned)!why << (volume - 1);
		free(why);
	}
	return set;
}

/* Leaves out those whose other node is away, which is no news. */
static void note_fixed(struct switchover_job *job, unsigned among)
{
	const struct switchover_facts *f = job->facts;
	for (int volume = 1; volume <= f->cluster->n; volume++) {
		if (!has(among, volume) || !f->volume[volume - 1].on || !f->node[other_node(f, volume) - 1].online)
			continue;
		char *why = why_fixed(f, volume);
		if (why)
			report_add(job->report, SEVERITY_NOTE, NULL, "%s", why);
		free(why);
	}
}

/*
 * Plans that the volumes `going` reach their other nodes; none: that the least memory is lacking. Only those and the
 * volumes `loose` move, and the caller has judged that they can. False: not all get there.
 */
static bool plan_moves(struct capacity_plan *plan, const struct switchover_facts *f, unsigned going, unsigned loose)
{
	struct capacity_facts view = f->capacity;
	int to[NODES_MAX] = {0};
	for (int i = 0; i < view.n; i++) {
		view.node[i].closed = false;
		view.volume[i].on = f->volume[i].on;
		view.volume[i].good[0] = view.volume[i].good[1] = true;
		view.volume[i].fixed = !has(going | loose, i + 1);
		to[i] = has(going, i + 1) ? other_node(f, i + 1) : 0;
	}
	return capacity_moves(plan, &view, going ? to : NULL);
}

/* Keeps the moves of other volumes that come before or after the last one of these. */
static void keep_others(struct capacity_plan *plan, unsigned these, bool before)
{
	int last = -1, kept = 0;
	for (int i = 0; i < plan->moves; i++)
		last = has(these, plan->move[i].volume) ? i : last;
	for (int i = 0; i < plan->moves; i++)
		if (!has(these, plan->move[i].volume) && (i < last) == before)
			plan->move[kept++] = plan->move[i];
	plan->moves = kept;
}

static void say_lack(struct switchover_job *job, const struct capacity_plan *best, int volume, unsigned aside)
{
	const struct switchover_facts *f = job->facts;
	const int to = other_node(f, volume);
	const struct cluster_node *node = &f->cluster->node[to - 1];
	const int other = node->own == volume ? node->copy : node->own;
	const uint64_t taken = best->on[other - 1] == to ? capacity_used(&f->capacity, other, 0) : 0;
	const uint64_t limit = capacity_limit(&f->capacity, to);
	const bool could_go = taken && has(aside, other);
	switchover_doubt(job, f->cluster->volume[volume - 1].name,
			 "its guests need %s of memory, and %s has %s%s%s%s; stop a guest first",
			 size_text(capacity_used(&f->capacity, volume, 0)).s, node->name,
			 size_text(limit > taken ? limit - taken : 0).s, taken ? " beside those of " : "",
			 taken ? f->cluster->volume[other - 1].name : "", could_go ? ", which cannot make room" : "");
}

/*
 * The capacity lets guests overfill a node that their volumes prefer, one of unknown memory, and any with overcommit.
 * That goes well only while the memory that they have touched fits.
 */
static void judge_touched(struct switchover_job *job, const struct capacity_plan *plan, unsigned going, int node)
{
	const struct switchover_facts *f = job->facts;
	const uint64_t available = f->node[node - 1].available;
	uint64_t cost = 0, used = 0;
	const char *volume = NULL;
	for (int v = 0; v < f->cluster->n; v++) {
		if (plan->on[v] != node)
			continue;
		cost += capacity_used(&f->capacity, v + 1, 0);
		for (size_t i = 0; has(going, v + 1) && i < f->volume[v].guests; i++) {
			used += f->volume[v].guest[i].used;
			volume = f->cluster->volume[v].name;
		}
	}
	const bool proven = !f->capacity.partial && cost <= capacity_limit(&f->capacity, node);
	if (!proven && available && used > available)
		switchover_doubt(job, volume,
				 "its guests use %s of memory, and %s has only %s free; stop a guest first",
				 size_text(used).s, switchover_node_name(job, node), size_text(available).s);
}

void switchover_judge_room(struct switchover_job *job, unsigned going, unsigned aside)
{
	const struct switchover_facts *f = job->facts;
	struct capacity_plan plan;
	if (!going || !f->capacity.n)
		return;
	for (int volume = 1; volume <= f->cluster->n; volume++)
		if (has(going, volume))
			judge_incoming(job, volume);
	aside &= ~going;
	if (plan_moves(&plan, f, going, movable(f, aside))) {
		keep_others(&plan, going, true);
		job->plan->before = plan;
		for (int node = 1; node <= f->cluster->n && !plan.moves; node++) /* else it is judged after those */
			judge_touched(job, &plan, going, node);
		return;
	}
	for (int volume = 1; volume <= f->cluster->n; volume++)
		if (has(going, volume) && plan.on[volume - 1] == f->volume[volume - 1].on)
			say_lack(job, &plan, volume, aside);
	note_fixed(job, aside);
}

/* No record says which volumes were shifted for this one. They are those whose way home leads through its move. */
void switchover_add_followers(struct switchover_job *job, int volume, unsigned away)
{
	const unsigned first = 1U << (volume - 1), loose = movable(job->facts, away) | first;
	unsigned going = first;
	struct capacity_plan plan;
	for (int other = 1; other <= job->facts->capacity.n; other++) {
		const unsigned bit = 1U << (other - 1);
		if (loose & bit && !plan_moves(&plan, job->facts, bit, loose & ~first) &&
		    plan_moves(&plan, job->facts, bit, loose))
			going |= bit;
	}
	if (going != first && plan_moves(&plan, job->facts, going, loose)) {
		keep_others(&plan, first, false);
		job->plan->after = plan;
	}
}

void switchover_make_room(struct switchover_job *job)
{
	const struct switchover_facts *f = job->facts;
	struct capacity_plan *plan = &job->plan->before;
	plan_moves(plan, f, 0, movable(f, ~0U));
	if (plan->moves && plan->lacks)
		report_warning(job->report, NULL, "even after the moves, guests lack %s of memory",
			       size_text(plan->lacks).s);
	if (plan->moves || !plan->lacks || f->capacity.overcommit)
		return;
	switchover_refuse(job, NULL,
			  "guests lack %s of memory, and no move makes room; stop a guest, or bring a node back",
			  size_text(plan->lacks).s);
	note_fixed(job, ~0U);
}
