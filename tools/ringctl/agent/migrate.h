/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_MIGRATE_H
#define RINGCTL_MIGRATE_H

/* Live migration of guests ahead of their volume, and back to it. Lists end with NULL. 0; -1: see the report. */

#include "agent.h"

/*
 * Migrates guests from this node, which has their volume, to the node `to`. Fails at the first guest that cannot go;
 * strict: also if one would have to pause. Guests that do not run are skipped. After -1, those that have gone stay
 * there. It aborts the guests' backups, and fails if the export does, or if MIGRATION_LOCK is busy for 30 s.
 */
int migrate_out(const struct agent *agent, const char *to, char *const *guests, bool strict);
/*
 * Brings guests that are away back from `from` to this node, which has their volume; others are skipped. Aborts their
 * migrations that are still under way. Stops at the first failure. 0 also if a guest has ended meanwhile.
 */
int migrate_back(const struct agent *agent, const char *from, char *const *guests);

/* For migrate_back(), by ssh: migrates one guest from here back to `to`, which has its volume. It arrives paused. */
int migrate_send_back(const struct agent *agent, const char *to, const char *guest);

#endif
