/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_SWITCH_PARTS_H
#define RINGLET_SWITCH_PARTS_H

/* For switchover*.c alone: the question that is being decided, and the reasons against it. */

#include "plan/failover/switchover.h"

struct switchover_job {
	const struct switchover_facts *facts;
	const struct switchover_wish *wish;
	struct switchover_plan *plan;
	struct report *report;
	unsigned refused; /* the number of reasons against it ... */
	unsigned hard;	  /* ... and of those that --force cannot overrule */
	bool reboots;	  /* one reason is that guests would have to shut down */
	bool migrates;	  /* guests would run on, which --force would end */
	bool side;	  /* the person has not named this volume */
};

/* A reason that nothing can overrule. */
void switchover_refuse(struct switchover_job *job, const char *where, const char *format, ...)
	__attribute__((format(printf, 3, 4)));
/* A reason that --force overrules. Then it is still shown, as a warning. */
void switchover_doubt(struct switchover_job *job, const char *where, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

const char *switchover_node_name(const struct switchover_job *job, int node);

/* Is Pacemaker able to move anything? */
void switchover_judge_cluster(struct switchover_job *job);
/* Why the volume cannot be promoted on that node, as the end of a sentence, for the caller to free; NULL: it can. */
char *switchover_obstacle(const struct switchover_job *job, const struct cluster_volume *plan, int to);
/* Has one of its resources a problem that moving would not solve? */
void switchover_judge_resources(struct switchover_job *job, const struct cluster_volume *plan, int to);

/* Bytes of memory that are saved and read back: a quarter of what a cable of 1 Gbit/s carries. */
#define SWITCHOVER_KEPT_A_SECOND (25 << 20)

/* How the guests of a volume move. Those for which neither holds shut down, and boot. */
struct switchover_way {
	bool go;   /* those that can go ahead and run on */
	bool keep; /* the memory of the others is saved */
};

/* to: the node that the volume moves to; 0: it only stops. */
struct switchover_way switchover_way(const struct switchover_job *job, const struct cluster_volume *plan, int to);
/* Can its guests move as it is wished? Says which of them will not run on. */
void switchover_judge_guests(struct switchover_job *job, const struct cluster_volume *plan, int to);
/* All of these for one volume that is in use, but for its memory. verb: "come home". */
void switchover_judge_move(struct switchover_job *job, const struct cluster_volume *plan, int to, const char *verb);
/* Is another node shifting volumes? It counts on the room that it has seen. */
void switchover_judge_shifts(struct switchover_job *job);
/* May the node go off? Its halves may be the only good ones, or the others may have no quorum without it. */
void switchover_judge_off(struct switchover_job *job, int node);

/* --- switchover_room.c: memory, and the moves of other volumes. A set of volumes has the bit 1 << (number - 1) --- */

/* Do the guests of the volumes `going` fit on their other nodes? Sets plan->before if some of `aside` must go first. */
void switchover_judge_room(struct switchover_job *job, unsigned going, unsigned aside);
/* Sets plan->after to those of the volumes `away` that can come home only once this one has. */
void switchover_add_followers(struct switchover_job *job, int volume, unsigned away);
/* Sets plan->before to the moves after which the least memory is lacking. Refuses if none helps. */
void switchover_make_room(struct switchover_job *job);

#endif
