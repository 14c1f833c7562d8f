/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_GUEST_LIST_H
#define RINGLET_GUEST_LIST_H

/* The guests that a cluster is to run, from a person's spreadsheet or from the sheet vInfo of RVTools. Pure. */

#include "base/report.h"
#include "plan/capacity/capacity.h"

struct listed_guest {
	char *name; /* any text */
	int line;
	uint64_t memory, disk; /* bytes; disk 0: not given */
	enum priority priority;
	bool off;	      /* it takes room on a volume, but no memory */
	int volume;	      /* 0: any */
	const char *left_out; /* "template", "placeholder", "vcls", "total" or "text"; NULL: it is a guest */
};

struct guest_list {
	struct listed_guest *guest, *left_out;
	size_t guests, left_outs;
	bool disks; /* it has their sizes */
};

/*
 * Reads the bytes of a file. thin: a guest's disks take only what they have in use. 0; -1: the report names each
 * wrong cell. Free the list in both cases.
 */
int guest_list_read(struct guest_list *list, const char *bytes, size_t length, const struct cluster *cluster, bool thin,
		    const char *path, struct report *report);

void guest_list_free(struct guest_list *list);

#endif
