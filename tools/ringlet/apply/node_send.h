/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_NODE_SEND_H
#define RINGLET_NODE_SEND_H

/* Has `ringctl apply` on a node carry out a manifest. */

#include "node_ssh.h"
#include "plan/apply/manifest.h"

struct node_send {
	int node;
	const char *program; /* which ringctl */
	struct json_object *manifest;
	bool alone;	  /* as a unit of systemd, which a lost connection does not end, and of which only one runs */
	unsigned seconds; /* 0: hours */
	struct file_list *files; /* gets what was read; NULL: nothing is */
};

/* 0; 1: the node says why not; -1: it was not reached. Then *why is a clause, for the caller to free; else NULL. */
int node_send(const struct node_ssh *ssh, const struct node_send *send, char **why);

#endif
