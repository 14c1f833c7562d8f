/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_NODE_HEALTH_H
#define RINGLET_NODE_HEALTH_H

/*
 * Checks and awaits the health of nodes during an apply, update or rehearsal, by their `ringctl status`. "Healthy"
 * means here that no finding blocks work (finding_blocks_work()); failed backups, for example, do not.
 */

#include "node_ssh.h"
#include "plan/disk/kernel.h"

#define NODES_ALL 0
#define NODE_APT_UNIT "ringlet-update" /* the unit in which apt runs for ringlet */

/* Returns the closing line of a run, such as "done; the cluster is healthy", by the nodes' last answers. */
const char *node_health_summary(void);

/*
 * Checks that all nodes answer, are healthy (unless forced), have need_mib MiB free on /, and have no running or
 * interrupted installation of packages. With ssh->alone it skips the absent node; any other absent node is an error. If
 * the first call is forced, later calls and nodes_await() ignore the findings of that moment. Returns 0, or 1 with a
 * report.
 */
int nodes_ready(const struct node_ssh *ssh, unsigned need_mib, bool force, struct report *report);

/*
 * Waits until this node (from 1) is healthy, or with NODES_ALL until each one is in the same round. A node knows only
 * its own disks, so ask all before a drain and at the end. An absent node is never healthy. It prints what it waits
 * for. 0; -1 with a report, after an hour without progress or ^C.
 */
int nodes_await(const struct node_ssh *ssh, int node, struct report *report);

/* node_kernel.c follows the trial boot with which any restart of a node tests a new kernel or initramfs. */

struct node_kernel {
	enum kernel_state state; /* KERNEL_UNKNOWN also if it does not answer; KERNEL_WAITING: it needs a restart */
	bool by_trial;		 /* this boot was a trial */
	char message[400];
};

/* Asks a node (from 1) once for the state of its kernel, by `ringctl kernel --json`. */
struct node_kernel node_kernel_probe(const struct node_ssh *ssh, int node);

/*
 * Waits up to an hour after a restart until the node's trial is over, and always stores its last answer in *kernel.
 * Returns 0, also without a trial; or -1 with a report: the node has not come back, or not with its new kernel.
 */
int node_kernel_await(struct node_kernel *kernel, const struct node_ssh *ssh, int node, struct report *report);

#endif
