/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which nodes are in the cluster, and whether they are enough. */
#include "plan/check/evaluation.h"
#include "plan/cluster/fencing.h"

/* Where the node does not answer, as the end of a clause; "": it answers. */
static const char *silence(const struct health_facts *facts, int node)
{
	const bool lan = facts->reachable[node - 1] == FACT_NO, ring = facts->ring_reachable[node - 1] == FACT_NO;
	return lan && ring ? "answers neither on the LAN nor on the ring"
	       : lan	   ? "does not answer on the LAN"
	       : ring	   ? "does not answer on the ring"
			   : "";
}

/* "its 2 guests run on node2", "1 of its 3 guests runs on node2", ", 2 are switched off" */
static void add_count(struct text *text, size_t count, size_t all, const char *verb, const char *rest)
{
	if (text->length)
		text_add(text, ", %zu", count);
	else if (count < all)
		text_add(text, "%zu of its %zu guests", count, all);
	else if (all > 1)
		text_add(text, "its %zu guests", all);
	else
		text_add(text, "its guest");
	text_add(text, " %s%s", verb, rest);
}

/* A node's guests are those of the volumes that prefer it, and those that Pacemaker still believes to be there. */
static void say_guests(struct evaluation *e, struct finding *f, int node)
{
	const struct health_facts *facts = e->facts;
	size_t run = 0, down = 0, off = 0;
	int where = 0, also = 0;
	for (const struct ha_guest *g = facts->ha.guest; g && g < facts->ha.guest + facts->ha.guests; g++) {
		if (g->node != node && (!g->volume || facts->cluster->volume[g->volume - 1].prefers != node))
			continue;
		if (health_guest_runs(facts, g)) {
			run++;
			also = where && where != g->node ? g->node : also;
			where = where ? where : g->node;
		} else if (g->wanted) {
			down++;
		} else {
			off++;
		}
	}
	struct text text = TEXT_NULL;
	const size_t all = run + down + off;
	if (run)
		add_count(&text, run, all, run == 1 ? "runs on " : "run on ", node_name(e, where));
	if (also)
		text_add(&text, " and %s", node_name(e, also));
	if (down)
		add_count(&text, down, all, down == 1 ? "does " : "do ", "not run");
	if (off)
		add_count(&text, off, all, off == 1 ? "is " : "are ", "switched off");
	finding_set(&f->effect, "%s", all ? text.s : "");
	text_free(&text);
}

/* Without quorum it may be this node that is cut off, so the other one is not called down. */
static void found_absent(struct evaluation *e, int node)
{
	const struct health_facts *facts = e->facts;
	const struct node_proof *proof = &facts->proof[node - 1];
	const char *name = node_name(e, node), *silent = silence(facts, node);
	const bool answers = facts->reachable[node - 1] == FACT_YES || facts->ring_reachable[node - 1] == FACT_YES;
	struct finding *f =
		found(e, CHECK_NODE_DOWN, name, "%s is not in the cluster%s%s", name, *silent ? " and " : "", silent);
	if (answers)
		finding_set(&f->text, "%s; if it is not just starting, run there: ringctl status", f->text);
	else if (facts->quorate == FACT_YES)
		finding_set(&f->summary, "%s is down", name);
	if (!answers && proof->received && facts->date)
		f->since = facts->date - proof->age;
	say_guests(e, involve(e, f, node), node);
}

/* One finding for each node, about the first thing that is missing. */
static void check_node(struct evaluation *e, int node)
{
	const struct health_facts *facts = e->facts;
	const char *name = node_name(e, node), *silent = silence(facts, node);
	if (facts->corosync && facts->member[node - 1] == FACT_NO)
		found_absent(e, node);
	else if (*silent)
		found_with(e, node, CHECK_NODE_SILENT, name, "%s %s", name, silent);
	else if (facts->pacemaker && facts->online[node - 1] == FACT_NO)
		found_with(e, node, CHECK_NODE_OFFLINE, name, "%s is not online in Pacemaker", name);
}

/*
 * One of two nodes has quorum, unless it has waited for the other since it started. Only a person can know whether that
 * one is off.
 */
static void found_no_quorum(struct evaluation *e)
{
	const struct health_facts *facts = e->facts;
	const int other = 3 - facts->node;
	if (facts->unmet && facts->member[other - 1] == FACT_NO)
		finding_offer(found(e, CHECK_QUORUM_LOST, "", "no quorum: %s waits for %s", node_name(e, facts->node),
				    node_name(e, other)),
			      "if this cluster is new and its second server comes later", "ringctl start-alone");
	else if (cluster_two_node(facts->cluster) && facts->member[other - 1] == FACT_NO)
		finding_remedy(found(e, CHECK_QUORUM_LOST, "",
				     "no quorum: %s waits for %s; if that node is off for good, run: ringctl drain %s "
				     "--force REASON",
				     node_name(e, facts->node), node_name(e, other), node_name(e, other)),
			       "ringctl drain %s --force", node_name(e, other));
	else
		found(e, CHECK_QUORUM_LOST, "",
		      "no quorum (%u of %u votes): Pacemaker stops all guests here; bring the missing nodes back",
		      facts->votes, facts->expected);
}

void check_membership(struct evaluation *e)
{
	const struct health_facts *facts = e->facts;
	for (int node = 1; node <= facts->cluster->n; node++)
		check_node(e, node);
	if (!facts->corosync)
		found(e, CHECK_COROSYNC_DOWN, "", "Corosync is not running");
	else if (facts->quorate != FACT_YES)
		found_no_quorum(e);
	if (!facts->pacemaker && facts->ha_busy)
		found(e, CHECK_PACEMAKER_BUSY, "", "Pacemaker does not answer");
	else if (!facts->pacemaker)
		found(e, CHECK_PACEMAKER_DOWN, "", "Pacemaker is not running");
}
