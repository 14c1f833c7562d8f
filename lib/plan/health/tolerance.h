/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_TOLERANCE_H
#define RINGLET_TOLERANCE_H

/*
 * Fault tolerance: which nodes the cluster can lose now, one at a time. A node can be lost if the others still have
 * quorum without it and an up-to-date replica of every volume. They must also be allowed to use those replicas:
 * something has to make sure that the lost node is off, and the nodes that have them must not be drained. They must be
 * able to run its guests, and have proven that (proof.h). Pure.
 */

#include <stdbool.h>

#include "plan/health/health.h"

struct tolerance_volume {
	const char *name;
	int home, standby; /* numbers of nodes */
	bool good[2];	   /* home's and standby's replicas are up to date, as far as is known */
	bool syncing;	   /* the other replica is being filled */
	int left;	   /* seconds that this takes, as DRBD estimates; -1: unknown */
};

struct tolerance_facts {
	int n;			     /* nodes, and volumes */
	const char *name[NODES_MAX]; /* of the nodes */
	bool member[NODES_MAX];	     /* it belongs to the same part of the cluster as this node */
	bool quorate;
	unsigned votes, expected;	 /* a quorum device's included */
	bool two_node;			 /* one of two is enough */
	bool tie_breaker;		 /* half is enough with the first of those that were there */
	bool fails_over;		 /* the cluster fails over by itself; false: a person has to act */
	bool closed[NODES_MAX];		 /* no volume may go there: it is drained, or in Pacemaker's standby */
	bool unfenced[NODES_MAX];	 /* nothing could fence it now, so its volumes would stay down */
	bool unproven[NODES_MAX];	 /* it has no good proof, and may fail as soon as it is needed */
	const char *stranded[NODES_MAX]; /* a guest there that its other node may not be able to run; NULL: none */
	bool no_memory[NODES_MAX];	 /* without it, a guest that is not of low priority would lack memory */
	struct tolerance_volume volume[NODES_MAX];
};

/* True if the other members have quorum without this one. It needs only the members and the facts about votes. */
bool tolerance_keeps_quorum(const struct tolerance_facts *facts, int node);

/* Returns the members that can be lost, as bits: 1 << (number - 1). */
unsigned tolerance_nodes(const struct tolerance_facts *facts);

/*
 * Describes which nodes can be lost, to be freed: "any one node"; "any one node except node3: r1 is up to date only on
 * node3"; "node1 or node2: ..."; "no node: r2 is syncing, 4 min left".
 */
char *tolerance_text(const struct tolerance_facts *facts);

/* ---- tolerance_facts.c: from the health facts of this node ---- */

void tolerance_of(struct tolerance_facts *tolerance, const struct health_facts *facts); /* fills it; borrows names */
bool tolerates_cable_loss(const struct health_facts *facts); /* this node can lose any one of its cables */
bool tolerates_disk_loss(const struct health_facts *facts);  /* every array can spare a disk */

/* Returns tolerance_text() for these facts, or "unknown: ...". To be freed. */
char *tolerance_of_nodes(const struct health_facts *facts);
/* Describes all that can fail: "any one node; any one cable of this node; any one disk of this node". To be freed. */
char *tolerance_line(const struct health_facts *facts);

#endif
