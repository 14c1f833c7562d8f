/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_SWITCH_CMD_H
#define RINGCTL_SWITCH_CMD_H

/* What the commands of this folder share: options, the lock, looking at the cluster, and carrying out a plan. */

#include <stdio.h>

#include "ringctl/commands.h"
#include "switchover_walk.h"

#define SWITCHOVER_LOCK "/run/ringlet/switch.lock"
#define SWITCHOVER_RETURN_LOCK "/run/ringlet/return.lock" /* return = auto holds it around that one */

struct switchover_options {
	struct switchover_wish wish;
	const char *reason; /* of --force */
	const char *root;   /* where this machine's files are; "": / */
	bool plan, json, all;
	const char *name; /* the node or the volume on the command line; NULL: none */

	/* For a plan that is one of several (shift.h). */
	const char *shifted; /* what the plans before it have done, "; r1 runs on node4"; NULL: nothing */
	bool more;	     /* its success is not the end */
	bool side;	     /* the person has not named its volume, so no option would help it */
};

/* -1: go on; else the exit status. */
int switchover_options_read(struct switchover_options *options, const struct call *call);

/*
 * Asks Pacemaker and all nodes that matter. Each use of world and facts begins with this and ends with
 * switchover_finish().
 */
void switchover_begin(struct switchover_world *world, struct switchover_facts *facts, const struct self *self,
		      const char *root);
void switchover_finish(struct switchover_world *world, struct switchover_facts *facts);

/* Locks out other switchovers on this machine. Returns like lock_take(), but the report also explains LOCK_BUSY. */
int switchover_lock(const char *root, struct report *report);
/*
 * The same for a command. An automatic return may begin between any two commands of an update, so this waits for it,
 * except with --force or --limit.
 */
int switchover_lock_for(const struct switchover_options *options, struct report *report);
/* True: that node holds its lock, or does not answer. */
bool switchover_may_run(const struct self *self, const char *root, int node);
/* The first other node that is online and may run one; 0: none. To undo ours would fetch back its guests, too. */
int switchover_rival(const struct switchover_world *world, const struct switchover_facts *facts);

/*
 * Carries out the decision: prints the report, shows the plan or walks it, and logs it. Returns the exit status.
 *
 * refused: 0 or 1, as plan/failover/switchover.h returned it. what: the command, "drain node1". done: what is true at
 * the end, for the last line.
 */
int switchover_carry_out(struct switchover_world *world, const struct switchover_facts *facts,
			 const struct switchover_options *options, int refused, const struct switchover_plan *plan,
			 const struct report *report, const char *what, const char *done);

/* The number of the node of that name; NULL: this node. 0: there is none, and that was printed. */
int switchover_node(const struct self *self, const char *name);

/*
 * Brings a volume home, for a person or by the rule of return (home.c). number: of the volume. Returns the exit status.
 * *refused: nothing was done; else it was tried at least.
 */
int home_bring(const struct self *self, const struct switchover_options *options, int number, bool *refused);

/* Before this node's system shuts down: stops all guests if the others would lose quorum. Returns the exit status. */
int leave_cluster(const struct self *self, const char *root);

#endif
