/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_TURNS_H
#define RINGLET_TURNS_H

/*
 * Several runs of restic that send to one destination share its limit by taking turns of a few seconds. Each has the
 * whole limit in its turn, so none has to begin anew when another comes or goes. The turns follow from the time of day
 * and from how many runs each node has, so nobody hands them out. Pure.
 */

#include <stdbool.h>
#include <stdint.h>

/* A private attribute of each node, with ATTR_OF_COPY for the second destination: its runs, a blank, and a time. */
#define ATTR_SENDING "ringlet-sending"
#define TURNS_RENEW 20 /* seconds after which it is written again */
#define TURNS_LEASE 60 /* and after which it no longer counts, because its runs were killed */

/* Returns the runs in a value of ATTR_SENDING; 0 if it is more than so many seconds away from now, or not valid. */
int turns_runs(const char *value, int64_t now, int seconds);

struct turn {
	int rank, runs; /* this run is number `rank`, from 0, of so many in the cluster */
};

/* runs: of each node. node: this one's number. before: how many of its runs come before this one. */
struct turn turn_of(const int *runs, int nodes, int node, int before);

/* True if the run may send at this time, in seconds since 1970. */
bool turn_is_now(struct turn turn, double now);

#endif
