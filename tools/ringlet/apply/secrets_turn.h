/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_SECRETS_TURN_H
#define RINGLET_SECRETS_TURN_H

/*
 * Exchanges the secrets that nodes share: Corosync's key, by which they also recognise each other on cables, and those
 * of DRBD. Nobody can accept two of them, so all nodes change at the same moment.
 */

#include "node_steps.h"

/* 0; -1 with a report: some nodes may have the new ones already, so it has to be done again. */
int secrets_turn(const struct node_walk *walk, const struct secrets *secrets, struct report *report);

/* Can the backups get another password now? If not, the report has a warning. */
bool secrets_backup_can_turn(const struct node_walk *walk, struct report *report);

#endif
