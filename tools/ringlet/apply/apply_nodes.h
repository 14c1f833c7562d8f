/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_APPLY_NODES_H
#define RINGLET_APPLY_NODES_H

/* The phases of `ringlet apply`: it asks the nodes, shows the plan (plan/apply), and executes its steps by ssh. */

#include "release.h"

/* --- apply_nodes.c: what the nodes have, and what follows for each of them from a new profile --- */

struct apply_probe {
	const struct node_ssh *ssh; /* its cluster is that of the new profile */
	const struct release *release;
	const struct secrets *secrets;
	const struct secrets *before; /* the secrets that the nodes have now; NULL: the same */
	bool take_back;		      /* also replace files that were edited on a node */
	bool no_compare;	      /* only read the files, and find no changes */
};

/*
 * Fills `nodes` with each node's release, files and changes. It skips absent nodes, waits up to an hour for an earlier
 * apply, and may leave the package in the nodes' caches. Returns 0; with a report, 1: a node is not this cluster's, or
 * cannot take this profile or release; -1: a node failed or did not answer. Call apply_nodes_free() in any case.
 */
int apply_nodes_probe(struct apply_nodes *nodes, const struct apply_probe *probe, struct report *report);

/* Like apply_nodes_probe() for one node (from 1), which must answer. It neither compares nor checks the change. */
int apply_nodes_probe_one(struct apply_nodes *nodes, int number, const struct apply_probe *probe,
			  struct report *report);

/* --- apply_show.c. Pure. `nodes` must come from a successful apply_nodes_probe() --- */

/* Appends a summary: which settings, releases and files change on which nodes, and with what effect. */
void apply_show(struct text *text, const struct apply_nodes *nodes);
/* Appends the list of steps, for --plan. */
void apply_show_steps(struct text *text, const struct apply_steps *steps, const struct cluster *cluster);
/* Returns changes and steps as a new object, for --json. */
struct json_object *apply_json(const struct apply_nodes *nodes, const struct apply_steps *steps);

/* --- apply_execute.c, which decides nothing --- */

/* Runs only the checks, which change nothing. 0; 1 with a report of each that fails; -1: a node does not answer. */
int apply_check(const struct node_ssh *ssh, const struct apply_steps *steps, struct report *report);

/* Runs the other steps until one fails; if that has rolls_back, it sends each undo. 0, NODE_OWN_TURN, -1: reported. */
int apply_execute(const struct rollout *rollout, const struct apply_nodes *nodes, const struct apply_steps *steps,
		  struct report *report);

#endif
