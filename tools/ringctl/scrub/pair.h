/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_PAIR_H
#define RINGCTL_PAIR_H

/*
 * The two nodes of a volume, as the one that leads a comparison asks them. A request and its answer are JSON. The other
 * node gets them by ssh, as `ringctl copies STEP VOLUME`; this one answers in the same code. An int is 0, or -1 with
 * the reason in pair->report.
 */

#include <signal.h>

#include "plan/health/bad_block.h"
#include "plan/scrub/scrub_record.h"
#include "ringctl/self.h"

#define RANGES_MAX 8192 /* in one request */

struct node_pair {
	const struct self *self;
	int minor; /* here; so it is also this node's index in struct copy and in all arrays of two */
	const struct cluster_volume *volume;
	bool xfs;
	bool gently; /* the other node reads with the lowest priority */
	const volatile sig_atomic_t *stop;
	char secret[33]; /* of this run's fingerprints */
	struct report report;
	bool too_old; /* the other node's release does not know the command */
};

int pair_open(struct node_pair *pair, const struct self *self, int minor);
void pair_close(struct node_pair *pair);
const char *pair_node(const struct node_pair *pair, int replica); /* its name */

struct pair_state {
	struct replica_history history[2];
	struct scrub_disk disk[2][DISKS_MAX]; /* by slot */
	unsigned copies;
};
/* Also fails if the copies cannot be compared now. record, unless it is NULL, is overwritten with the newer one. */
int pair_state(struct node_pair *pair, struct pair_state *state, struct scrub_record *record);

/* Counts up the record's serial, and stores it on both nodes. */
int pair_store(struct node_pair *pair, struct scrub_record *record);

struct pair_reading {
	struct copy *copy[2];
	unsigned copies[2]; /* for each range */
};
/* Fingerprints all copies of the ranges, on both nodes at once. Either way the reading needs reading_free(). */
int pair_read(struct node_pair *pair, struct pair_reading *reading, const struct byte_range *range, size_t count);
struct copies reading_copies(const struct pair_reading *reading, size_t range);
void reading_free(struct pair_reading *reading);

/* Gets all copies of one block, with the content of each. */
int pair_fetch(struct node_pair *pair, uint64_t offset, struct copies *copies, unsigned char content[][BAD_BLOCK]);

/* ---- answers.c ---- */

/*
 * This node's answer to a step, to be freed. It has the member "error" if the step has failed. alive: see
 * members_fingerprint().
 */
struct json_object *copies_answer(const struct self *self, int minor, const char *step, struct json_object *request,
				  bool alive);

/* Bytes as a member in hexadecimal. The second returns them, to be freed; NULL: they are not of that length. */
void copies_put_bytes(struct json_object *o, const char *key, const void *bytes, size_t length);
void *copies_bytes(struct json_object *o, const char *key, size_t length);

#endif
