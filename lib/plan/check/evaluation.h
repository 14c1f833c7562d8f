/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_EVALUATION_H
#define RINGLET_EVALUATION_H

/* For evaluate.c and check_*.c alone. */

#include "plan/check/evaluate.h"

struct evaluation {
	const struct health_facts *facts;
	struct findings *all;
	bool volume_found[2]; /* by minor: DRBD's state has given a complaint, so Pacemaker's adds nothing */
};

/*
 * Adds a finding; the result is valid until the next one. While a cluster is upgraded, nodes of 0.4.0 know a trouble by
 * its text. Reworded, it counts there as one trouble that has ended and another that has begun. So plainer words go
 * into the summary. Text in parentheses or after a ';' may change.
 */
struct finding *found(struct evaluation *e, enum check_id check, const char *subject, const char *format, ...)
	__attribute__((format(printf, 4, 5)));
/* Notes that this node's trouble may explain it. 0 is nobody. Returns the finding. */
struct finding *involve(const struct evaluation *e, struct finding *finding, int node);

static inline const char *node_name(const struct evaluation *e, int number)
{
	return e->facts->cluster->node[number - 1].name;
}

void check_replicas(struct evaluation *e);
void check_disks(struct evaluation *e);
void check_system(struct evaluation *e);
void check_ups(struct evaluation *e);
void check_ring(struct evaluation *e);
void check_membership(struct evaluation *e);
void check_fencing(struct evaluation *e);
void check_resources(struct evaluation *e);
void check_backups(struct evaluation *e);
void check_proofs(struct evaluation *e);
void check_alone(struct evaluation *e); /* after all others */
/* Marks what is only on its way. The findings have their causes and times. before: those of the last evaluation. */
void check_progress(struct evaluation *e, const struct findings *before);

#endif
