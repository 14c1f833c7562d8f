/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_CAUSES_H
#define RINGLET_CAUSES_H

/* Folds symptoms below their causes, so that a dead node is one finding and not nine. Pure. Sorting moves entries. */

#include "plan/check/finding.h"

/*
 * Sets the cause of each finding that another one explains, and sorts: the most urgent cause first, each followed by
 * its symptoms, then the notes. observer: the name of the node that found them, or "". A cause that is set stays.
 */
void findings_fold(struct findings *all, const char *observer);

/* Lets relayed findings explain others. The symptoms of such a one get the new cause too. It does not sort. */
void findings_fold_relayed(struct findings *all, const char *observer);

/* Sorts as findings_fold() does, but sets no causes. Call it again after muting, as muted causes come last. */
void findings_sort(struct findings *all);

/* Returns the highest urgency of a finding and its symptoms. */
enum urgency findings_urgency(const struct findings *all, const struct finding *cause);
/* Returns the label before a cause's headline: the name of findings_urgency(), or "in progress". */
const char *findings_label(const struct findings *all, const struct finding *cause);

#endif
