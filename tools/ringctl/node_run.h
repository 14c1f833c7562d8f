/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_NODE_RUN_H
#define RINGCTL_NODE_RUN_H

/* Runs commands on any node of the cluster: directly on this one, on others by ssh (plan/cluster/ring_ssh.h). */

#include "base/argv.h"
#include "self.h"
#include "sys/run.h"

#define NODE_RUN_SHARED "/run/ringlet/ssh-%C" /* the connection that commands without a terminal share */

/* Like run(): 0, or -1 with a reason. The words reach the other node unchanged, whatever characters are in them. */
int node_run(const struct self *self, int node, struct run *run);

/* The ssh command that runs the words on another node. terminal: a person uses it, in this process's terminal. */
struct argv node_run_argv(const struct self *self, int node, const char *const *words, bool terminal);

/* Seconds after which ssh gives up a node that does not answer. */
unsigned node_run_patience(const struct self *self);

/*
 * Joins the words (NULL-terminated) into one line from which a shell makes the same words again. For the caller to
 * free.
 */
char *node_run_line(const char *const *words);

#endif
