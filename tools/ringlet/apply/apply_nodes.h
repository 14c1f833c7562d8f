/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_APPLY_NODES_H
#define RINGLET_APPLY_NODES_H

/* What the nodes of a running cluster answer, and what follows for each of them from a new profile. */

#include "plan/apply/apply.h"
#include "release.h"

struct apply_node {
	const struct cluster_node *node; /* of the new profile */
	struct profile profile;		 /* the one that the node has */
	struct cluster cluster;		 /* its plan */
	struct file_list now, old, next;
	struct apply_changes changes;
	struct release_node release;
};

struct apply_nodes {
	const struct node_ssh *ssh;
	const struct cluster *cluster; /* of the new profile */
	const struct secrets *secrets;
	const struct release *release; /* of the package ringlet-node */
	const struct secrets *before;  /* that the nodes live by; NULL: the same */
	bool take_back, downgrade;
	enum apply_together together; /* found by apply_nodes_look(), as all below */
	bool unmanaged;		      /* a change of the fencing was cut off, so the cluster cannot be healthy */
	struct apply_node node[NODES_MAX];
};

/*
 * Asks all nodes for their files and their release, and compares them. 0; 1: refused, and the report says everything
 * that is in the way; -1: a node did not answer. Free the nodes in any case.
 */
int apply_nodes_look(struct apply_nodes *nodes, struct report *report);
void apply_nodes_free(struct apply_nodes *nodes);

/* Is there anything to do on the node? And does it have to restart for it? */
bool apply_node_changes(const struct apply_node *node);
bool apply_node_restarts(const struct apply_node *node);

/* The last node that has something to tell the whole cluster; 0: none has. */
int apply_nodes_last(const struct apply_nodes *nodes);

#endif
