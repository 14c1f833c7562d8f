/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_OBSERVER_H
#define RINGCTL_OBSERVER_H

/*
 * Polls a rehearsal's test guests over the LAN, ten times a second and in a thread of its own, while a step runs. It
 * also cancels the step (sys/os/await.h) when the lease (lease.h) is over. Volumes count from 1. root: a path prefix.
 */

#include <pthread.h>

#include "base/json.h"
#include "plan/rehearsal/replies.h"
#include "ringctl/self.h"

struct observer {
	int volumes; /* that have a test guest */
	const char *root;
	int socket, bridge;
	uint8_t mac[NODES_MAX][6];
	pthread_t thread;
	pthread_mutex_t lock; /* for what follows */
	bool ends;
	struct replies guest[NODES_MAX]; /* by volume */
};

/* Derives the MAC address of the test guest on this volume from the cluster's id. */
void observer_mac(uint8_t mac[6], const struct cluster *cluster, int volume);

/* Starts polling on the LAN's bridge. 0: end it with observer_end(); -1 with a report: there is nothing to end. */
int observer_start(struct observer *observer, const struct self *self, const char *root, struct report *report);
struct replies observer_replies(struct observer *observer, int volume); /* the figures of its test guest so far */
/* Waits until every volume's guest has acknowledged two more writes, for these seconds at most. 0; -1 with a report. */
int observer_await(struct observer *observer, double seconds, struct report *report);
/* Stops the thread, and adds each test guest's downtime and lost writes to the figures, as "guests". */
void observer_end(struct observer *observer, struct json_object *figures);

#endif
