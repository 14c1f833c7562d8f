/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_HEALTH_PARTS_H
#define RINGLET_HEALTH_PARTS_H

/* For health*.c alone: the parts of the verdict. */

#include "plan/ha/health.h"

/*
 * Alarms recognise a complaint by its words, also across releases. Reworded, it counts as one trouble that has ended
 * and another that has begun. Text in parentheses or after a ';' may change, as may passing and hearsay complaints.
 */
void health_complain(struct health *health, const char *format, ...) __attribute__((format(printf, 2, 3)));

/* Marks the complaints from the one with this index on (COMPLAINT_*). */
void health_mark(struct health *health, size_t first, unsigned marks);

void health_remark(struct health *health, const char *format, ...) __attribute__((format(printf, 2, 3)));

/*
 * Judges volumes and guests as Pacemaker sees them. spoken: there is already a complaint about that volume of this node
 * (by minor).
 */
void health_judge_ha(struct health *health, const struct health_facts *facts, const bool spoken[2]);

/* Judges the backups, and the volumes that wait for their guests. */
void health_judge_backups(struct health *health, const struct health_facts *facts);

/* Judges the UPS, if the profile has one. */
void health_judge_ups(struct health *health, const struct health_facts *facts);

#endif
