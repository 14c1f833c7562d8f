/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_RELAY_H
#define RINGLET_RELAY_H

/*
 * A node's proof carries the problems that only this node can see, such as a dead disk, so that each node's status
 * covers all nodes. Relayed findings are only shown. They are not passed on again, and no alarm, event or update
 * depends on them, because those ask each node itself. Pure.
 */

#include "plan/check/finding.h"
#include "plan/health/health.h"

#define RELAY_STALE 600 /* seconds without an evaluation, which comes at least every six minutes */

/*
 * Chooses from the findings of evaluate() those for this node's proof: the most urgent that fit, and one that counts
 * the rest. Returns a JSON array of less than PROOF_FINDINGS bytes, to be freed.
 */
char *relay_choose(const struct findings *all, const struct health_facts *facts);
/* Returns such an array for a node whose last evaluation is RELAY_STALE old, to be freed. */
char *relay_stale(const char *node);

/* Adds the findings in the other members' proofs that `all` lacks. Then folds, mutes and sorts. */
void relay_add(struct findings *all, const struct health_facts *facts);

#endif
