/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_NODE_RUN_H
#define RINGCTL_NODE_RUN_H

/* Runs commands on any node of the cluster: directly on this one, on others by ssh (plan/cluster/ring_ssh.h). */

#include "base/argv.h"
#include "self.h"
#include "sys/os/run.h"

#define SSH_FAILED 255 /* the exit status of ssh itself, as when the node does not answer */

/*
 * The socket of the connection that commands without a terminal share. Each run of a service has its own: systemd ends
 * a connection with the service that opened it, and so cuts off every command that uses it.
 */
const char *node_run_shared(void);

/*
 * Like run(): 0, or -1 with a reason. The words reach the other node unchanged, whatever characters are in them. A node
 * that Corosync misses is most likely dead, but may only be booting. So it is asked, but has just a second to log in.
 */
int node_run(const struct self *self, int node, struct run *run);
/* The same for work that a busy node must not end: on a connection of its own, which bears half a minute of silence. */
int node_run_patiently(const struct self *self, int node, struct run *run);

/* The same by the node's name (NULL: this one), with the settings of ring_ssh(), whatever Corosync says. */
int node_run_by(const char *node, unsigned silence, const char *shared, struct run *run);
/* The same for a plain command. output, to free, and report may be NULL. where: what a failure is about. */
int node_ask(const struct self *self, int node, const char *const *words, unsigned seconds, char **output,
	     const char *where, struct report *report);
#define VIRSH(...) RUN_ARGV("virsh", "--connect", "qemu:///system", "--quiet", __VA_ARGS__)

/* With this process's terminal. The first returns the exit status; the second replaces this process. */
int node_run_attached(const struct self *self, int node, const char *const *words);
void node_exec(const struct self *self, int node, const char *const *words) __attribute__((noreturn));

/*
 * Copies a file or folder to a node and shows the progress on a terminal. Sparse files stay sparse. without: NULL, or
 * files of the folder to leave out, as "/disk1.raw", ending with NULL. 0 or -1.
 */
int node_copy(const struct self *self, const char *from, int node, const char *to, char *const *without,
	      struct report *report);

/* Seconds after which ssh gives up a node that does not answer. */
unsigned node_run_patience(const struct self *self);

#endif
