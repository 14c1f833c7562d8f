/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_COMPARISON_H
#define RINGCTL_COMPARISON_H

/*
 * The comparison of all copies of a volume, which the node that uses it leads. A range whose copies differ is read
 * again block by block. A block that differs is a suspect until it has stayed the same for a minute, since a write may
 * be on its way. Then its copies vote. An int is 0, or -1 with the reason in pair.report.
 */

#include "pair.h"
#include "volume_map.h"

struct suspect {
	uint64_t offset;
	struct fingerprint seen;      /* of its struct copies */
	double ripe;		      /* by clock_now() */
	struct scrub_progress before; /* a pass that is cut off goes on from there */
};

struct comparison {
	struct node_pair pair;
	struct scrub_record record;
	struct volume_map map;
	struct suspect suspect[RANGES_MAX]; /* the oldest first */
	size_t suspects;
	struct scrub_progress step; /* of the pass, before the step that is under way */
	unsigned events;	    /* about single blocks, in this run */
};

/* ---- comparison.c ---- */

enum comparison_mode {
	COMPARE_IF_DUE, /* goes on with a pass or begins the monthly one, with rests; else like COMPARE_LISTED */
	COMPARE_ALL,	/* begins a pass, without rests */
	COMPARE_LISTED, /* only the blocks that are known to differ */
};

/*
 * For a volume that is in use here. Prints progress and result, and returns an exit status. stop: a flag that ends it
 * early. A run that a person has asked for makes the monthly one give way.
 */
int comparison_run(const struct self *self, int minor, enum comparison_mode mode, const volatile sig_atomic_t *stop);

/* ---- choose.c ---- */

/* True if this file, below the volume, is of a guest that runs. */
bool block_file_is_in_use(const struct self *self, const char *volume, const char *path);

/*
 * Gives each listed block of a file the content that copies_choose() takes from this replica, and saves the others. For
 * a volume that is in use here. 0; -1: see the report. It writes nothing if one of their guests runs, and stops at a
 * block that is no longer decided.
 */
int comparison_choose(const struct self *self, int minor, int replica, struct report *report);

/* ---- scrub_status.c ---- */

/* Prints the record of the volume with this minor, or with -1 of both. Returns an exit status. */
int scrub_status(const struct self *self, int only, bool json);

/* ---- suspects.c ---- */

/*
 * Reads up to RANGES_MAX single blocks. Those that differ become suspects, and those that agree leave the record.
 * mapped: they are in the map, and are counted as part of the pass.
 */
int suspects_add(struct comparison *c, const struct byte_range *block, size_t count, bool mapped);

/* Lets the suspects vote that are ripe, about once a minute. With all, it waits until all are. */
int suspects_settle(struct comparison *c, bool all);

#endif
