/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_UPDATE_H
#define RINGLET_UPDATE_H

/* Debian's updates for the nodes of a running cluster. */

#include "node_steps.h"

struct update_nodes {
	/* a line each: "+NAME" is installed or renewed, "-NAME" removed, "=NAME" held back */
	char *packages[NODES_MAX];
	struct node_kernel kernel[NODES_MAX];
	bool begun[NODES_MAX]; /* an update of the node was cut off */
};

/*
 * Refreshes apt's lists on each node (with ssh->alone: the first), and fills the zeroed `nodes` with what it would
 * upgrade. Returns 0; with a report, 1: apt would remove what a node needs, or its kernel is unknown; -1: failed. Free
 * the nodes in any case.
 */
int update_probe(struct update_nodes *nodes, const struct rollout *rollout, struct report *report);
/* Appends a line for each node with its pending updates. */
void update_show(struct text *text, const struct update_nodes *nodes, const struct cluster *cluster);
/* True if no node has packages to change, a kernel to start, or an interrupted update. */
bool update_is_done(const struct update_nodes *nodes);
void update_free(struct update_nodes *nodes);

/* Drains, updates and reboots each node with work, in turn. 0; NODE_OWN_TURN; -1 (reported): one may stay drained. */
int update_execute(const struct update_nodes *nodes, const struct rollout *rollout, struct report *report);

#endif
