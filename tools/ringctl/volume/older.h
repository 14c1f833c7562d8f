/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_OLDER_H
#define RINGCTL_OLDER_H

/* Keeps the marks of plan/failover/older.h, and answers DRBD and Pacemaker by them. */

#include "plan/health/volume.h"
#include "ringctl/self.h"

/* By volume. The agent of DRBD asks before a promotion only if this is there. */
#define OLDER_MARK "/var/lib/ringlet/outdated/%s"

/* Reads the metadata of this minor's replica, attached or not. False: its device cannot be read. room may be NULL. */
bool replica_metadata(const struct self *self, int minor, struct drbd_metadata *metadata, uint64_t *room);

/* After DRBD's four UUIDs come the flags consistent, up to date, primary, connected, and full resync. */
#define FLAGS_UP_TO_DATE ":::::1"
#define FLAGS_INCOMPLETE "::::0:0"
#define FLAGS_FULL_RESYNC "::::::::1"
/* Changes them in a replica that is not attached. 0; -1 with a report. */
int replica_set_flags(const struct self *self, int minor, const char *flags, struct report *report);

/* Marks the replica if it is outdated, and removes a mark that is over. */
void older_note(const struct self *self, int minor);
bool older_is_marked(const struct self *self, int minor);

/* DRBD's handler before-resync-source, and the question before a promotion. Both return the exit status. */
int older_admit_source(const struct self *self, int minor);
int older_admit_promotion(const struct self *self, int minor);

#endif
