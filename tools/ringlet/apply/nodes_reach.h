/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_NODES_REACH_H
#define RINGLET_NODES_REACH_H

/* A running cluster, reached with its profile and the secrets that made its media. */

#include "node_ssh.h"
#include "ringlet/load.h"
#include "ringlet/media/secrets_renew.h"
#include "run_lock.h"

struct nodes_reach {
	struct loaded loaded;
	struct secrets secrets;
	enum secrets_exchange exchange;
	struct secrets other; /* of an exchange that is not finished */
	struct node_ssh ssh;
	struct report report; /* for what the command has to say */
};

/*
 * Asks no node yet. ssh_config: as in node_ssh.h. Returns EXIT_FINE, or another status after printing why. Close it in
 * any case. only_login: no file of the nodes will be written, so what only those need may be wrong or missing.
 */
int nodes_reach_open(struct nodes_reach *reach, const char *profile, const char *ssh_config, bool only_login);
/* With only_login, and without a word about the profile unless it has errors. */
int nodes_reach_open_quietly(struct nodes_reach *reach, const char *profile);

/* say_and_end() for a command that drains nodes. */
int nodes_reach_end(struct nodes_reach *reach, int result);

/*
 * The profile has new addresses for the nodes, and one of them has this one. It knows those of the others. Nodes that
 * do not answer there are sought at the new ones.
 */
void nodes_reach_at(struct nodes_reach *reach, const char *address);

/* An exchange of secrets begins; NAME.secrets.new has the new ones. 0; -1 with a report. */
int nodes_reach_renew(struct nodes_reach *reach, unsigned kinds);
/* All nodes accept both, so the new ones become the secrets, and the old ones the others. 0; -1 with a report. */
int nodes_reach_turn(struct nodes_reach *reach);

void nodes_reach_close(struct nodes_reach *reach);

#endif
