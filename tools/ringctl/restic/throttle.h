/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_THROTTLE_H
#define RINGCTL_THROTTLE_H

/*
 * Keeps one run of restic within the profile's limit for the selected destination. restic's --limit-upload works for
 * every kind of destination, but only for one process, and cannot be changed. So restic is interrupted and run again
 * when the limit changes, by the clock or by a new profile. And it is paused while it is the turn of another run in the
 * cluster (plan/backup/turns.h). All functions do nothing for NULL.
 */

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/argv.h"

struct throttle;

/* what: the guest or thing for messages; it is borrowed. prunes: the command is `restic prune`. */
struct throttle *throttle_new(const char *what, bool prunes);
void throttle_free(struct throttle *throttle);

/* Call it before each start of restic. Adds the option for the present limit, and prints a change of that. */
void throttle_begin(struct throttle *throttle, struct argv *words);
/* Call it twice a second while restic runs. ending: restic is about to be interrupted, and must not be paused. */
void throttle_tick(struct throttle *throttle, pid_t restic, bool ending);
/* Call it when restic has failed, with the bytes that it has counted. True if it was interrupted for a new limit. */
bool throttle_end(struct throttle *throttle, uint64_t done);

/* What to append to a line of progress: "", or ", limited to 10 Mbit/s until Mon 18:00". */
const char *throttle_remark(const struct throttle *throttle);

#endif
