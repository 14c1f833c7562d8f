/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_DEMO_ANSWER_H
#define RINGLET_DEMO_ANSWER_H

/* Reads what a node answers when the demo asks it over ssh. Pure. */

#include "base/text.h"
#include "plan/cluster/cluster.h"
#include "ringlet/progress/demo_state.h"

/* The question: a command on the node. Its output is a line with the uptime, then the JSON of ringctl. */
#define DEMO_QUESTION "cat /proc/uptime; ringctl status --json"

/* --- what the node says about itself ------------------------------------------------------- */

struct demo_answer {
	bool healthy;
	double uptime;			 /* seconds */
	char *arrays, *volumes, *quorum; /* a few words each */
	char *complaint;		 /* why the node does not count as healthy; NULL if it does */
};

/* Everything that does not plainly say "healthy" becomes a complaint. Free the answer in any case. */
void demo_answer_parse(struct demo_answer *answer, const char *text);
void demo_answer_free(struct demo_answer *answer);

/* Adds all answers as a table. */
void demo_answer_table(struct text *out, const struct demo_state *state, const struct demo_answer *answers);

/* --- what the node knows about the whole cluster ------------------------------------------- */

enum demo_known { DEMO_UNKNOWN, DEMO_NO, DEMO_YES };

struct demo_seen {
	int from;			    /* number of the node that answered */
	enum demo_known healthy, quorate;   /* about that node */
	enum demo_known member[NODES_MAX];  /* Corosync has node [i] */
	enum demo_known online[NODES_MAX];  /* Pacemaker has it too */
	enum demo_known unclean[NODES_MAX]; /* node [i] has left, and may not have been fenced yet */
	int place[NODES_MAX]; /* number of the node where volume [i] is in use; 0: on no node; -1: not known */
	char afford[160];     /* which nodes the cluster can lose; "": not known */
	char complaint[256];  /* the most serious one; "": none */
};

/* Returns false if the text is not the status of a node of this cluster. */
bool demo_seen_parse(struct demo_seen *seen, const struct cluster *cluster, const char *text);

#endif
