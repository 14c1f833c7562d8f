/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_FENCING_H
#define RINGLET_FENCING_H

/*
 * Before a node's volumes are used elsewhere, that node has to be stopped for certain. This tells how, and whether it
 * happens without a person. It follows from the profile alone.
 *
 * The watchdog (diskless SBD) resets a node that hangs, has no quorum or has lost Pacemaker. That needs a majority that
 * goes on: three nodes, or two and a quorum device. Two nodes alone would both reset themselves when they lose each
 * other, so they need IPMI on both, or have no automatic failover.
 */

#include "plan/cluster/cluster.h"

/* BOTH is WATCHDOG | IPMI. */
enum fencing { FENCING_NONE, FENCING_WATCHDOG, FENCING_IPMI, FENCING_BOTH };

/* The cluster starts the volumes of a dead node on their standbys without being told. */
bool profile_fails_over(const struct profile *profile);
bool cluster_fails_over(const struct cluster *cluster);

/* Diskless SBD runs on all nodes. */
bool cluster_has_watchdog(const struct cluster *cluster);

/* How this node is fenced. All have NONE if there is no automatic failover. */
enum fencing cluster_fencing(const struct cluster *cluster, int node);

/* There are two votes and nobody to break a tie: corosync's two_node, in which each side of a split has quorum. */
bool cluster_two_node(const struct cluster *cluster);

/*
 * Seconds until a node that has left the cluster counts as reset by its own watchdog. It may notice some seconds later
 * than the others that it is alone, so they wait twice the watchdog's time, and at least five seconds longer than it.
 * With a quorum device it first waits for the device's vote, and has quorum until then.
 */
unsigned fencing_watchdog_seconds(const struct cluster *cluster);

/* How long Corosync waits for the vote of the quorum device when a node comes or goes; 0: there is no device. */
unsigned fencing_sync_ms(const struct cluster *cluster);

/* The password of a node's management controller; the other nodes have this file. */
#define IPMI_PASSWORD_FILE "/etc/ringlet/ipmi/%s"

const char *fencing_name(enum fencing fencing); /* "none", "watchdog", "ipmi", "ipmi, then watchdog" */

#endif
