/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_BARRIER_H
#define RINGLET_BARRIER_H

/*
 * When the wait before Pacemaker (plan/node/files_ha.c) may end early. Pure.
 *
 * A node is in a process group of Corosync only while it waits for the first start of Pacemaker since its boot. If all
 * nodes are in that group at once, none is fencing another, and none has a volume in use. So both reasons for the wait
 * are gone. A node that is away or runs Pacemaker is not in the group, and the wait goes on.
 *
 * Corosync tells all members of each change, in the same order. So they all see the complete group, even if the
 * fastest one has left it by then.
 */

#include <stddef.h>
#include <stdint.h>

#include "plan/cluster/cluster.h"

#define BARRIER_GROUP "ringlet-boot"

/* True if exactly the cluster's nodes are in the group. waiting: Corosync's node ids of its members at one moment. */
bool barrier_is_complete(const struct cluster *cluster, const uint32_t *waiting, size_t count);

#endif
