/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_NODE_STATE_H
#define RINGLET_NODE_STATE_H

/*
 * The state of a node's two volumes and their guests. It is read from files alone, cheap enough for every second.
 * Another node sends it over ssh as text:
 *
 *   (all of /proc/drbd)
 *   mounted 0 free=6871947673
 *   guest 0 web running keep memory=536870912 used=268435456 stays=floppy shutdown=600
 *   guest 0 db running away memory=536870912 unplugged
 *   reserved 1
 *   machine available=8589934592 vendor=GenuineIntel shifts
 *   visits 2
 *   end
 */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "plan/health/volume.h"

#define NODE_STATE_FILLING "restore" /* as stays: its disks are still being restored */
#define NODE_STATE_SHIFT_LOCK "/run/ringlet/shift.lock"

struct node_state_guest {
	char name[64];
	int minor;	   /* its volume: MINOR_OWN, MINOR_COPY */
	bool running;	   /* its process exists, here or on the node to which it has gone ahead */
	bool away;	   /* on that other node */
	bool keep;	   /* stopping it saves its memory */
	bool busy, waits;  /* see the functions below; only one is set */
	uint64_t memory;   /* bytes; 0: unknown */
	uint64_t used;	   /* bytes of them that it has touched; 0: unknown */
	char stays[16];	   /* what keeps it from going ahead of its volume: "floppy"; "": nothing */
	unsigned shutdown; /* seconds that it may take to shut down; 0: the usual ones */
	uint64_t lacks;	   /* bytes, if it waits for memory that no low guest will free */
	unsigned mishaps;  /* of its last stop (plan/guest/guest_end.h) */
};

struct node_state {
	bool there; /* the node has answered completely */
	struct drbd_state drbd[2];
	bool mounted[2]; /* at /srv/rK */
	int64_t free[2]; /* bytes, by volume_room(); -1: unknown */
	struct node_state_guest *guest;
	size_t guests;
	uint64_t available; /* bytes of memory that further guests could have; 0: unknown */
	bool reserved[2];   /* it has VOLUME_RESERVED */
	bool shifts;	    /* a command holds NODE_STATE_SHIFT_LOCK */
	char vendor[16];    /* of its processor; "": unknown */
};

/* Of this machine, or of a captured tree below root. The volumes' names by minor: "r1", "r2". */
void node_state_look(struct node_state *state, const char *root, const char *const volume[2]);

char *node_state_text(const char *root, const char *const volume[2]); /* the same as text, for the caller to free */
/* 0; -1: the text is cut off or something else, and there is false. */
int node_state_parse(struct node_state *state, const char *text);

void node_state_free(struct node_state *state);

/* Whatever Pacemaker says, the guest is still shutting down, or its memory is being saved or restored. */
bool node_state_is_busy(const char *root, const char *volume, const char *guest);
/* That work is a start which waits for another guest (plan/guest/start_order.h), or for memory. */
bool node_state_waits(const char *root, const char *volume, const char *guest);
/* The bytes that have to become free before it boots. 0: low guests make room; -1: it does not wait for memory. */
int64_t node_state_lacks(const char *root, const char *volume, const char *guest);

#endif
