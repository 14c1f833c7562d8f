/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_VOLUME_H
#define RINGLET_VOLUME_H

/*
 * Decides what to do with a volume on this node, from what was seen of it. The rule: a volume is born once, and no half
 * is ever overwritten because the other one looked emptier. Pure. Pacemaker decides where the volume is in use.
 *
 * How DRBD 8.4 shows that both halves are newborn: fresh metadata carries the fixed current UUID 4 (UUID_JUST_CREATED).
 * Our own half can be asked for its UUID, but only the kernel learns those of the peer. In the kernel's handshake two
 * halves stay Connected without a sync only if their UUIDs match, and 4 matches only 4. A newborn half that meets
 * anything older becomes SyncTarget; if the older half is incomplete itself, the connection is dropped (StandAlone). So
 * both halves are newborn if they are Connected, our UUID is 4, and the peer's disk is attached and Inconsistent. The
 * kernel requires the same before it skips the first sync.
 */

#include <stdbool.h>
#include <stdint.h>

#include "plan/disk/array_facts.h"

/* The orders of these three are the kernel's, and comparisons rely on them. */
enum drbd_connection {
	DRBD_UNCONFIGURED, /* there is no such minor, or it says cs:Unconfigured */
	DRBD_STANDALONE,
	DRBD_DISCONNECTING,
	DRBD_UNCONNECTED,
	DRBD_TIMEOUT,
	DRBD_BROKEN_PIPE,
	DRBD_NETWORK_FAILURE,
	DRBD_PROTOCOL_ERROR,
	DRBD_TEAR_DOWN,
	DRBD_WF_CONNECTION,
	DRBD_WF_REPORT_PARAMS,
	DRBD_CONNECTED, /* in this state and all later ones the two halves have spoken */
	DRBD_STARTING_SYNC_S,
	DRBD_STARTING_SYNC_T,
	DRBD_WF_BITMAP_S,
	DRBD_WF_BITMAP_T,
	DRBD_WF_SYNC_UUID,
	DRBD_SYNC_SOURCE,
	DRBD_SYNC_TARGET,
	DRBD_VERIFY_S,
	DRBD_VERIFY_T,
	DRBD_PAUSED_SYNC_S,
	DRBD_PAUSED_SYNC_T,
	DRBD_AHEAD,
	DRBD_BEHIND,
	DRBD_CONNECTIONS,
};

enum drbd_disk {
	DISK_DISKLESS,
	DISK_ATTACHING,
	DISK_FAILED,
	DISK_NEGOTIATING,
	DISK_INCONSISTENT,
	DISK_OUTDATED,
	DISK_UNKNOWN,
	DISK_CONSISTENT,
	DISK_UP_TO_DATE,
	DRBD_DISKS,
};

enum drbd_role { ROLE_UNKNOWN, ROLE_PRIMARY, ROLE_SECONDARY, DRBD_ROLES };

struct drbd_state {
	enum drbd_connection connection;
	enum drbd_role role, peer_role;
	enum drbd_disk disk, peer_disk;
	int permille;	     /* progress of a sync or verify; -1: none is running */
	bool suspended;	     /* I/O is frozen */
	int left;	     /* seconds that a sync still takes, as DRBD estimates; -1: unknown */
	uint64_t differ;     /* bytes that are not the same on both halves, as far as DRBD knows */
	bool disk_busy;	     /* requests to this node's array are open */
	uint64_t al_updates; /* how often the activity log has been written */
};

#define DRBD_UUID_BLANK 4

/* What a replica has stored about its data. All is zero if it has no metadata. */
struct drbd_metadata {
	uint64_t size; /* bytes of the volume; 0: it has never been up */
	/* UUIDs of its data, of those that the other replica was last known to have, and of earlier ones; or 0 */
	uint64_t current, bitmap, history[2];
	bool consistent, up_to_date;
};

enum drbd_kinship { KIN_SAME, KIN_AHEAD, KIN_BEHIND, KIN_SPLIT, KIN_UNRELATED };

/* How the data of replica a relate to those of b, as DRBD finds when they connect. Neither may be blank. */
enum drbd_kinship drbd_kinship(const struct drbd_metadata *a, const struct drbd_metadata *b);

/* The halves are being made equal. Comparing them (drbdadm verify) is no sync: both stay good. */
bool drbd_syncs(const struct drbd_state *state);

/* The other replica is connected and up to date. */
bool drbd_peer_is_good(const struct drbd_state *state);

/* For a volume that is suspended: a clause to follow "r1 is frozen, ". */
const char *drbd_why_frozen(const struct drbd_state *state);

/* It is in use here without a disk: the other replica, which is good, serves all reads and writes. */
bool drbd_is_diskless_primary(const struct drbd_state *state);

/* The bytes of an array of that size that DRBD's metadata leave for the volume. */
uint64_t drbd_data_size(uint64_t array);

struct resync_facts {
	uint64_t rate;	/* bytes a second: resync-rate of the profile */
	unsigned cable; /* Mbit/s */
	unsigned disks; /* 0: unknown */
	bool rotational;
	bool both; /* the node's other volume is syncing too, on the same disks */
};

/* MiB a second that a resync keeps beside busy guests: a third of the cable or of the disks, whichever is slower. */
unsigned drbd_resync_floor(const struct resync_facts *facts);

#define DRBD_STATE_NULL                                                                                                \
	{                                                                                                              \
		.peer_disk = DISK_UNKNOWN, .permille = -1, .left = -1                                                  \
	}

const char *drbd_connection_name(enum drbd_connection connection); /* as in /proc/drbd: "WFConnection" */
const char *drbd_disk_name(enum drbd_disk disk);
const char *drbd_role_name(enum drbd_role role);

/* What is on the volume. It can be looked at only where the volume is primary. */
enum volume_content {
	CONTENT_UNKNOWN, /* not looked at */
	CONTENT_NONE,	 /* libblkid finds no signature of any kind */
	CONTENT_OURS,	 /* the file system that was made for this volume, known by its UUID */
	CONTENT_FOREIGN, /* anything else */
};

struct volume_facts {
	const char *name;  /* "r1" */
	const char *peer;  /* name of the node that has the other half */
	const char *array; /* "own", "copy" */
	bool home;	   /* this node is its home; false: its standby */
	struct drbd_state drbd;
	int newborn;	       /* our half has fresh metadata: 1, 0; -1: not asked */
	const char *waits_for; /* what must be there before a birth may begin: "Pacemaker"; NULL: nothing is missing */
	bool birth;	       /* a birth was begun on this node and is not finished (its mark is there) */
	enum volume_content content;
	bool mounted;  /* at /srv/rK on this node */
	bool starting; /* `drbdadm up` is at work, which passes through Diskless and StandAlone */
};

enum volume_step {
	VOLUME_REST,	/* nothing to do, now or later */
	VOLUME_WAIT,	/* nothing to do until something changes */
	VOLUME_LOOK,	/* newborn must be known first: ask for it, then decide again */
	VOLUME_DECLARE, /* both halves are newborn: mark the birth, declare them equal */
	VOLUME_MKFS,	/* only from volume_judge_content() */
	VOLUME_REFUSE,	/* a person must decide */
};

struct volume_verdict {
	enum volume_step step;
	char text[200]; /* "r1 waits for its replica on node3" */
	char hint[400]; /* what a person can do about it; "" */
};

/* What to do to bring the volume up and keep it up. Pacemaker decides whether it is primary, and where. */
void volume_judge(struct volume_verdict *verdict, const struct volume_facts *facts);

/*
 * It is up, and was born or is becoming the copy of one that was. Nothing is left to do here, even if its peer is away.
 */
bool volume_is_settled(const struct volume_facts *facts);

/* It lost its array to errors, the array is complete again, and the peer can resync it: it should be attached. */
bool volume_wants_disk(const struct drbd_state *drbd, const struct array_facts *array);

/*
 * Is it time to enlarge the file system? DRBD takes the size of the smaller half whenever the halves connect, also
 * while it is mounted, and counts the new part as out of sync. A file system cannot shrink again, so it follows only
 * when the new half is complete. size: of the device; filled: the size that the file system is known to fill, or 0.
 */
bool volume_may_grow(const struct drbd_state *drbd, bool mounted, uint64_t size, uint64_t filled);

/*
 * To be asked before mounting the volume, where Pacemaker made it primary. REST: mount it. MKFS: make the file system
 * first. REFUSE: neither here nor on the other node. WAIT: not here and now.
 */
void volume_judge_content(struct volume_verdict *verdict, const struct volume_facts *facts);

#endif
