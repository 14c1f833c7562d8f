/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_SIZING_H
#define RINGLET_SIZING_H

/*
 * Whether servers that may not be bought yet hold a list of guests, and which guest goes on which volume. Pure. What
 * fits into memory is decided by plan/capacity; this adds the disks, and searches for a good placement.
 */

#include <json-c/json.h>

#include "guest_list.h"

struct server_size {
	uint64_t memory; /* bytes that Linux has */
	uint64_t array;	 /* bytes of each of its two data arrays; 0: unknown */
};

/* What Linux has of the memory that is built in. Firmware and the kernel's own tables take the rest. */
uint64_t sizing_memory(uint64_t built_in);

struct sizing {
	const struct cluster *cluster;
	const struct guest_list *list;
	int *volume;		     /* by guest; owned */
	struct capacity_facts facts; /* of the guests that run */
	uint64_t size[NODES_MAX];    /* by volume: bytes for guests' disks; 0: unknown */
	uint64_t used[NODES_MAX];
	uint64_t disks_lack;  /* on all volumes together */
	uint64_t memory_lack; /* the most: for all guests while all is well, or for those above low after a failure */
	unsigned seconds;     /* of the moves after the worst failure */
	/* Advice, which has been tried. */
	uint64_t memory_needed; /* with this built into each server, none would lack; 0: none lacks, or no size helps */
	const char *spare; /* with this node as the spare, the moves would take at most half as long; NULL: not so */
	unsigned spare_seconds;
};

/* Places the guests. server: one for each node. Cluster and list must outlive the result, which is to be freed. */
void sizing_make(struct sizing *sizing, const struct cluster *cluster, const struct server_size *server,
		 const struct guest_list *list);
void sizing_free(struct sizing *sizing);

/* ---- sizing_print.c ---- */

char *sizing_text(const struct sizing *sizing);
struct json_object *sizing_json(const struct sizing *sizing);

#endif
