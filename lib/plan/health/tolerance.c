/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/health/tolerance.h"

#include <stdlib.h>

#include "base/text.h"

static int first_member(const struct tolerance_facts *f)
{
	int node = 1;
	while (node < f->n && !f->member[node - 1])
		node++;
	return node;
}

/* Each node has one vote. The vote of a quorum device stays with the nodes that are left. */
bool tolerance_keeps_quorum(const struct tolerance_facts *f, int node)
{
	unsigned rest = f->votes ? f->votes - 1 : 0;
	if (f->two_node)
		return rest >= 1;
	return 2 * rest > f->expected || (f->tie_breaker && 2 * rest == f->expected && node != first_member(f));
}

static bool has_good_replica(const struct tolerance_facts *f, int side, const struct tolerance_volume *v)
{
	return v->good[side] && f->member[(side ? v->standby : v->home) - 1];
}

/* The replica is good, and its node may use it. */
static bool is_place(const struct tolerance_facts *f, int side, const struct tolerance_volume *v, int without)
{
	int node = side ? v->standby : v->home;
	return has_good_replica(f, side, v) && node != without && !f->closed[node - 1];
}

static bool place_without(const struct tolerance_facts *f, const struct tolerance_volume *v, int node)
{
	return is_place(f, 0, v, node) || is_place(f, 1, v, node);
}

/*
 * A node without proof is not counted on at all. Even if it has nothing to take over, a failover makes it write to its
 * disks, and if it is reset for that, its vote and its guests are gone too.
 */
static unsigned unproven(const struct tolerance_facts *f)
{
	unsigned set = 0;
	for (int i = 0; i < f->n; i++)
		if (f->member[i] && f->unproven[i])
			set |= 1U << i;
	return set;
}

unsigned tolerance_nodes(const struct tolerance_facts *f)
{
	unsigned set = 0;
	for (int node = 1; node <= f->n; node++) {
		bool can = f->quorate && f->member[node - 1] && !f->unfenced[node - 1] && !f->stranded[node - 1] &&
			   !f->no_memory[node - 1] && tolerance_keeps_quorum(f, node) &&
			   !(unproven(f) & ~(1U << (node - 1)));
		for (int v = 0; v < f->n; v++)
			can = can && place_without(f, &f->volume[v], node);
		if (can)
			set |= 1U << (node - 1);
	}
	return set;
}

/* --- words -------------------------------------------------------------------------------- */

static unsigned members(const struct tolerance_facts *f)
{
	unsigned set = 0;
	for (int i = 0; i < f->n; i++)
		if (f->member[i])
			set |= 1U << i;
	return set;
}

/* "node1 or node2", "node1, node2 or node4" */
static void add_names(struct text *text, const struct tolerance_facts *f, unsigned set)
{
	for (int i = 0, left = __builtin_popcount(set); i < f->n; i++)
		if (set & 1U << i)
			text_add(text, "%s%s", f->name[i], --left > 1 ? ", " : left == 1 ? " or " : "");
}

static void add_left(struct text *text, int seconds)
{
	if (seconds >= 0 && seconds < 90)
		text_add(text, ", %d s left", seconds);
	else if (seconds >= 0 && seconds < 5400)
		text_add(text, ", %d min left", (seconds + 30) / 60);
	else if (seconds >= 0)
		text_add(text, ", %d h left", (seconds + 1800) / 3600);
}

/* What is wrong with a volume. The reason why a node is closed is shown elsewhere. */
enum lack { LACK_NONE, LACK_ONE_PLACE, LACK_NO_PLACE, LACK_SYNCING, LACK_ONE_REPLICA, LACK_NO_REPLICA };

static enum lack lack_of(const struct tolerance_facts *f, const struct tolerance_volume *v)
{
	const int replicas = has_good_replica(f, 0, v) + has_good_replica(f, 1, v);
	const int places = is_place(f, 0, v, 0) + is_place(f, 1, v, 0);
	if (replicas < 2)
		return !replicas ? LACK_NO_REPLICA : v->syncing ? LACK_SYNCING : LACK_ONE_REPLICA;
	return places == 2 ? LACK_NONE : places ? LACK_ONE_PLACE : LACK_NO_PLACE;
}

static const char *const lack_words[][2] = {
	/* of one volume, and of several */
	[LACK_ONE_PLACE] = {"may run only on", "may run on only one node each"},
	[LACK_NO_PLACE] = {"may not run anywhere", "may not run anywhere"},
	[LACK_SYNCING] = {"is syncing", "are syncing"},
	[LACK_ONE_REPLICA] = {"is up to date only on", "are up to date on only one node each"},
	[LACK_NO_REPLICA] = {"has no up-to-date replica", "lack an up-to-date replica"},
};

static void add_volume(struct text *text, const struct tolerance_facts *f, const struct tolerance_volume *v)
{
	const enum lack lack = lack_of(f, v);
	const bool home = lack == LACK_ONE_PLACE ? is_place(f, 0, v, 0) : has_good_replica(f, 0, v);
	text_add(text, "%s %s", v->name, lack_words[lack][0]);
	if (lack == LACK_SYNCING)
		add_left(text, v->left);
	else if (lack == LACK_ONE_PLACE || lack == LACK_ONE_REPLICA)
		text_add(text, " %s", f->name[(home ? v->home : v->standby) - 1]);
}

/* set: volumes with this lack, as bits. */
static void add_alike(struct text *text, const struct tolerance_facts *f, unsigned set, enum lack lack)
{
	const size_t count = (size_t)__builtin_popcount(set);
	const bool all = count == (size_t)f->n;
	size_t named = 0;
	int left = 0;
	for (int v = 0; v < f->n; v++) {
		if (!(set & 1U << v))
			continue;
		if (!all)
			text_add(text, "%s%s", list_joint(named++, count, " and "), f->volume[v].name);
		if (left >= 0 && (f->volume[v].left < 0 || f->volume[v].left > left))
			left = f->volume[v].left;
	}
	text_add(text, "%s %s", all ? "all volumes" : "", lack_words[lack][1]);
	if (lack == LACK_SYNCING)
		add_left(text, left);
}

/* More than two volumes with the same lack share one clause. */
static void add_volumes(struct text *text, const struct tolerance_facts *f)
{
	for (int v = 0; v < f->n; v++) {
		const enum lack lack = lack_of(f, &f->volume[v]);
		unsigned alike = 0;
		for (int k = 0; k < f->n; k++)
			alike |= (unsigned)(lack_of(f, &f->volume[k]) == lack) << k;
		const bool many = __builtin_popcount(alike) > 2;
		if (lack == LACK_NONE || (many && v != __builtin_ctz(alike)))
			continue;
		text_add(text, "%s", text->length ? "; " : "");
		if (many)
			add_alike(text, f, alike, lack);
		else
			add_volume(text, f, &f->volume[v]);
	}
}

/* Names those of the lost nodes that have a flaw, behind its words. */
static void add_flawed(struct text *text, const struct tolerance_facts *f, unsigned lost, const bool *flawed,
		       const char *words)
{
	unsigned set = 0;
	for (int i = 0; i < f->n; i++)
		if (lost & 1U << i && flawed[i])
			set |= 1U << i;
	if (!set)
		return;
	text_add(text, "%s%s ", text->length ? "; " : "", words);
	if (flawed == f->no_memory && set == members(f))
		text_add(text, "any one node");
	else
		add_names(text, f, set);
}

/* Why not all members can be lost. */
static char *reasons(const struct tolerance_facts *f, unsigned lost)
{
	struct text text = TEXT_NULL;
	unsigned needed = 0;
	for (int i = 0; i < f->n; i++)
		if (lost & 1U << i && !tolerance_keeps_quorum(f, i + 1))
			needed |= 1U << i;
	if (!f->quorate)
		text_add(&text, "there is no quorum");
	else if (needed)
		text_add(&text, "quorum needs ");
	if (f->quorate && needed && needed == members(f))
		text_add(&text, "every node that is left");
	else if (f->quorate)
		add_names(&text, f, needed);
	add_volumes(&text, f);
	add_flawed(&text, f, lost, f->unfenced, "nothing could fence");
	add_flawed(&text, f, lost, f->no_memory, "guests would lack memory without");
	if (unproven(f)) {
		text_add(&text, "%sthere is no proof that ", text.length ? "; " : "");
		add_names(&text, f, unproven(f));
		text_add(&text, " could take over");
	}
	for (int i = 0; i < f->n; i++)
		if (lost & 1U << i && f->stranded[i])
			text_add(&text, "%sguest %s needs %s", text.length ? "; " : "", f->stranded[i], f->name[i]);
	return text_take(&text);
}

char *tolerance_text(const struct tolerance_facts *f)
{
	struct text text = TEXT_NULL;
	unsigned can = tolerance_nodes(f), all = members(f), cannot = all & ~can;
	char *why = reasons(f, cannot);
	if (!can)
		text_add(&text, "no node");
	else if (!cannot)
		text_add(&text, "any one node");
	else if (__builtin_popcount(cannot) == 1 && __builtin_popcount(can) > 1) {
		text_add(&text, "any one node except ");
		add_names(&text, f, cannot);
	} else
		add_names(&text, f, can);
	if (cannot && *why)
		text_add(&text, ": %s", why);
	if (can && !f->fails_over)
		text_add(&text, "; you must then start its volume on the other node");
	free(why);
	return text_take(&text);
}
