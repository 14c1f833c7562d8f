/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_SWITCH_PASSAGE_H
#define RINGCTL_SWITCH_PASSAGE_H

/*
 * A volume on its way from one node to another, as seen at both ends: which processes of its guests are there, and
 * where it is mounted and promoted. This also tells how long it was interrupted. What happens inside the guests
 * (shutting down, booting) cannot be seen from here.
 */

#include "switchover_look.h"

struct switchover_passage {
	int volume, from, to; /* numbers; from 0: it was not in use; volume 0: it does not move */
	double whole;	      /* when it was last seen on the old node, with all of its guests */
	double gone;	      /* the same, once it or one of them has left; 0: not yet */
	double back;	      /* when all of them were seen on the new node; 0: not yet */
	bool arrived;	      /* Pacemaker has confirmed it */
};

/*
 * Updates the passage from what the nodes said last. Returns what is still awaited, for the caller to free; NULL:
 * everything is there as far as the nodes can tell, and Pacemaker has to confirm it.
 */
char *switchover_passage_look(struct switchover_passage *passage, const struct switchover_world *world,
			      const struct switchover_volume *before);

/*
 * The names, "web, db", of the volume's guests that have been told to shut down on that node, and have not done so yet.
 * "": there are none. For the caller to free.
 */
char *switchover_passage_shutting(const struct switchover_world *world, int volume, int node);

/*
 * True: the node no longer uses the volume: it is neither mounted nor promoted there, and none of its guests runs. If
 * that is unknown, it counts as in use.
 */
bool switchover_passage_left(const struct switchover_world *world, int volume, int node);

/* --- what Pacemaker says of it: of its file system, and of the guests that ran when the move was planned -------- */

/* True: all of them run on that node, and Pacemaker has nothing left to do with them. */
bool switchover_ha_well(const struct ha_state *ha, const struct switchover_facts *facts, int volume, int node);

/* The id of a resource that has been blocked since the plan was made, for the caller to free. NULL: none. */
char *switchover_ha_blocked(const struct ha_state *ha, const struct switchover_facts *facts, int volume);

/*
 * True: one of its resources (also DRBD and the guests) has failed on that node, is not running there all the same, and
 * is not being tried again. Failures from before the move do not count, unless they happened again.
 */
bool switchover_ha_failed(const struct ha_state *ha, const struct switchover_facts *facts, int volume, int node,
			  const struct ha_failure *before, size_t count);

/*
 * What Pacemaker shows about it, to explain why the move does not succeed: "r3-fs is on node2, vm-guest3 is on node2
 * (Stopping); scores of its halves: node3 2000, node2 10000". For the caller to free.
 */
char *switchover_ha_text(const struct ha_state *ha, const struct switchover_facts *facts, int volume);

#endif
