/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_SHIFT_H
#define RINGCTL_SHIFT_H

/*
 * A shift moves whole volumes live, one after the other, to make room in a node's memory. Each move is a switchover of
 * its own, planned from a new look at the cluster, and leaves a state in which all running guests fit. So a move that
 * fails is undone, and those before it stay.
 */

#include "switchover_cmd.h"

/* A command whose plan may have moves of other volumes. */
struct shift_order {
	const struct switchover_options *options;
	switchover_decision *decide;
	int number; /* of the node or volume, for decide() */
	const char *what, *done;
};

/*
 * Like switchover_carry_out(), with the moves before and after the plan. The caller has switchover_lock(). World,
 * facts, plan and report are replaced by later ones. *refused comes from decide(), and stays true only if nothing was
 * tried.
 */
int shift_carry_out(const struct shift_order *order, struct switchover_world *world, struct switchover_facts *facts,
		    bool *refused, struct switchover_plan *plan, struct report *report);

/* Looks at the cluster, decides, and calls that. */
int shift_obey(const struct shift_order *order, const struct self *self, bool *refused);

#endif
