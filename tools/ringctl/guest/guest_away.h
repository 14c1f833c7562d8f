/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_GUEST_AWAY_H
#define RINGCTL_GUEST_AWAY_H

/*
 * Commands on other nodes, by ssh as root with the cluster's own key, over the ring. Commands that need no terminal go
 * through node_run().
 */

#include "guest_site.h"
#include "sys/run.h"

/*
 * Runs a command on a node, which may be this one. 0: *output is what it printed, to free; -1: *reason says why, to
 * free. Both may be NULL.
 */
int guest_away_ask(const struct guest_site *site, int node, const char *const *words, unsigned seconds, char **output,
		   char **reason);

/* The same, but a failure goes to the report. where: the guest, file or node that it is about. */
int guest_away_run(const struct guest_site *site, int node, const char *const *words, unsigned seconds, char **output,
		   const char *where, struct report *report);

/* A virsh command for libvirt's system daemon, as an argv: VIRSH("destroy", name). */
#define VIRSH(...) RUN_ARGV("virsh", "--connect", "qemu:///system", "--quiet", __VA_ARGS__)

/* Runs a command on another node with this terminal. Returns its exit status; EXIT_TROUBLE if ssh failed. */
int guest_away_do(const struct guest_site *site, int node, const char *const *words);

/* Replaces this process with that command, here or there. For consoles. Returns only if that fails. */
int guest_away_become(const struct guest_site *site, int node, const char *const *words);

/*
 * Copies a file or folder to a node and shows the progress on a terminal. Sparse files stay sparse. without: NULL, or
 * files of the folder to leave out, as "/disk1.raw", ending with NULL. 0 or -1.
 */
int guest_away_copy(const struct guest_site *site, const char *from, int node, const char *to, char *const *without,
		    struct report *report);

#endif
