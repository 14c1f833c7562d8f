/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_NODE_STEPS_H
#define RINGLET_NODE_STEPS_H

/*
 * The steps of a rolling update, each for one node (from 1), by ssh. They print their progress. They return 0, or -1
 * with a report, after which nothing more is to be begun. With ssh->alone nothing moves, no health is awaited, and
 * node_restart() does nothing: the node reboots half a minute after node_return() has returned.
 */

#include "node_health.h"
#include "plan/apply/apply_steps.h"

struct rollout {
	const struct node_ssh *ssh;
	bool keep_running; /* guests keep their memory when they move ... */
	bool shut_down;	   /* ... or shut down, and boot; neither: they run on if they can */
};

/* Prints "NODE: what" on standard output. */
void node_print(const struct rollout *rollout, int node, const char *what);

/*
 * Runs apt-get with these words on the node, without a question; what an admin has edited stays. It goes on if the
 * connection is lost. If it fails, the report has the first error of apt or dpkg, and the last twenty lines.
 */
int node_apt(const struct rollout *rollout, int node, const char *const *words, struct report *report);

/* Runs `ringctl undrain` on a node, silently. Its volumes come home only with `return = auto`, and later. */
int node_undrain(const struct rollout *rollout, int node, struct report *report);

/* Waits until all nodes are healthy, and moves this node's volumes to its neighbours. May return NODE_OWN_TURN. */
int node_drain(const struct rollout *rollout, int node, struct report *report);

/* Restarts the drained node, twice for a new kernel, and waits until it is healthy. A failed kernel is an error. */
int node_restart(const struct rollout *rollout, int node, struct report *report);

/* Ends the drain, brings home the volumes that prefer the node, and waits until all nodes are healthy. */
int node_return(const struct rollout *rollout, int node, struct report *report);

/* node_drain() returns this, and has changed nothing, if the node is the one on which this program runs. */
#define NODE_OWN_TURN 100

#endif
