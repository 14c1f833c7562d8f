/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_RESYNCS_H
#define RINGCTL_RESYNCS_H

/*
 * What the resyncs that this node was the source of may have copied (plan/scrub/copied.h). A resync is counted in the
 * history first, and gets its record only when all is proven. One without a record has copied the whole volume. So
 * nothing here can fail in a way that lets a good copy lose.
 */

#include "members.h"
#include "base/json.h"

/*
 * For DRBD's handler before-resync-source. history: with this resync counted. It returns within a minute, and leaves a
 * process that stores the record once the resync has begun.
 */
void resyncs_record(const struct self *self, int minor, const struct replica_history *history);

/* Sets last[i] to the number of the last resync that may have copied the block at offset[i]; 0: none has. */
void resyncs_find(uint64_t *last, const uint64_t *offset, size_t count, const char *root, const char *volume,
		  const struct replica_history *history);

/* While both replicas are up to date. Resyncs get records only as long as DRBD's settings stay as they are now. */
void resyncs_note_settings(const struct self *self, int minor);

/* The step "marks" of answers.c, for a volume of that size. */
void resyncs_answer_marks(struct json_object *answer, const struct members *members, uint64_t size,
			  struct report *report);

#endif
