/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_HANDOVER_H
#define RINGCTL_HANDOVER_H

/*
 * Hands the changes of a guest's raw disks (ringctl/capture/changes.h) from a QEMU that ends to the next one, on any
 * node. In between, the stamps of the files are the trackers. All of this is only a shortcut for the next backup, so no
 * failure is reported, and a guest without backups pays nothing. Unless noted, the volume has to be on this node.
 */

#include "agent.h"
#include "ringctl/capture/changes.h"

/* --- from a QEMU that is about to end (handover_out.c) --- */

struct handover_out {
	const struct agent *agent;
	const char *guest;
	pid_t qemu, child;
	int results; /* a file in memory, with what the bitmaps had */
};

/* Gets ready to read the guest's bitmaps in the moment in which libvirt ends its QEMU. `out` must not move. */
void handover_out_begin(struct handover_out *out, const struct agent *agent, const char *guest);
/* Saves the changes, if that QEMU has ended after it had stopped the guest in order. Otherwise nothing changes. */
void handover_out_end(struct handover_out *out);

/* --- to a QEMU in which the guest has not run yet (handover_in.c) --- */

struct handover_in {
	struct tracker_name bitmap; /* for all disks */
	char *times;		    /* of the files, to be freed */
};

/* Names a new bitmap as the tracker of each disk whose stamp still holds. False: there is none, and nothing to free. */
bool handover_in_begin(struct handover_in *in, const struct agent *agent, const char *guest);
/* True if no disk has been written since. Unlike the stamp, this outlasts the start of a QEMU. */
bool handover_in_holds(const struct handover_in *in, const struct agent *agent, const char *guest);
/* Gives the raw disks of a paused guest on this node that bitmap, wherever the volume is. */
void handover_add_bitmap(const char *guest, const char *bitmap);
/* Makes sure that the bitmap never counts, even if it is added later. */
void handover_in_cancel(const struct agent *agent, const char *guest);

/* Resumes a guest that has just migrated to the node, with its bitmaps if possible. 0; -1: see the report. */
int handover_resume(const struct agent *agent, const char *guest, const char *node);

/* --- for both --- */

/* Returns the paths of the guest's disks that have a table. Free them with argv_free(). */
struct argv handover_disks(const struct agent *agent, const char *guest);
/* Returns the block node of an item of "query-block", if it has a raw disk that the guest can write to; else NULL. */
struct json_object *handover_node(struct json_object *drive);

#endif
