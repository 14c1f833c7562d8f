/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_RUN_LOCK_H
#define RINGLET_RUN_LOCK_H

/*
 * Keeps two runs of `ringlet apply` or `update` apart. It is a lease on all nodes, and counts while it is fresh on any
 * of them. So it outlasts a node's restart, and ends by itself when its holder's machine dies.
 */

#include "node_ssh.h"

/* 0; 1 with a report of who has it. A node that does not answer is left to the command. End it in any case. */
int run_lock_take(struct node_ssh *ssh, const char *command, struct report *report);
void run_lock_end(struct node_ssh *ssh);

#endif
