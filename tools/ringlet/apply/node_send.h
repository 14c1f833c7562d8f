/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_NODE_SEND_H
#define RINGLET_NODE_SEND_H

/*
 * Sends a node a manifest, a JSON list of file operations and commands, which `ringctl apply` executes there. After a
 * lost connection, a timeout or ^C ("no answer"), the node may have executed any part of it, or still be at it.
 */

#include "node_ssh.h"
#include "plan/apply/apply_steps.h"

#define NODE_SEND_UNIT "ringlet-apply"
#define NODE_SEND_UNIT_FILE "/run/systemd/transient/" NODE_SEND_UNIT ".service" /* there while it runs */

/*
 * Has the step's node execute its manifest; a change as a unit of systemd, which a lost connection does not end, and of
 * which only one runs. files: NULL, or gets those that it reads. 0; 1: it failed; -1: no answer. *why: the reason, to
 * be freed; NULL with 0.
 */
int node_send(const struct node_ssh *ssh, const struct apply_step *step, unsigned seconds, struct file_list *files,
	      char **why);

/* Reads these paths, which end with NULL, from the node, and adds those that exist to the list. 0; -1 with a report. */
int node_read(const struct node_ssh *ssh, const struct apply_node *node, const char *const *paths,
	      struct file_list *list, struct report *report);

#endif
