/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_REPAIR_H
#define RINGLET_REPAIR_H

/*
 * What has happened to a volume, and the ways out of it, among which a person chooses. Pure.
 *
 * A replica is changed only while Pacemaker holds it down (HA_HOLD), and only in its metadata: DRBD then copies in the
 * right direction by itself. No step leaves a record. Their order is such that the facts after any of them lead to the
 * same choice again, or to the way "resume", which discards nothing. So a repair that was killed is simply run again.
 */

#include "base/id.h"
#include "plan/health/volume.h"

enum repair_files { FILES_UNCHECKED, FILES_SOUND, FILES_DAMAGED };

struct repair_guest {
	char name[64];
	int64_t written[2]; /* the last write to its disks in each replica; 0: it is not there, or unknown */
	int64_t backup;	    /* 0: none */
};

/* Times are seconds since 1970; 0: unknown. */
struct repair_replica {
	const char *node;

	/* By Pacemaker. */
	bool online, drained;
	bool claimed; /* only this one may be used (plan/failover/fence_peer.h) */
	bool allowed; /* without fencing: HA_ATTR_ALLOW */
	bool held;    /* HA_HOLD */
	bool aside;   /* HA_ASIDE */

	/* By its node. */
	bool answers;
	struct drbd_state drbd;
	bool mounted;
	bool readable; /* its array runs, and has not failed */
	struct drbd_metadata metadata;
	uint64_t room;		 /* bytes that its array has for the volume */
	bool older;		 /* it was outdated, and has got nothing since (plan/failover/older.h) */
	enum repair_files files; /* checked only if it is not in use */
	bool listed;		 /* its guests are known */
	int64_t used;		 /* its last write */
	/* If it is not readable: */
	char members[200]; /* "sdb4 sdc4 sdd4": those with which the array can be forced to start; "": too few */
	int64_t dropped;   /* the last write to the oldest of them */
	bool refillable;   /* plan/health/refill.h */
};

/* The blocks whose copies differ, by the scrub of the node that uses the volume. */
struct repair_blocks {
	unsigned undecided, outvoted; /* those of files */
	unsigned metadata;	      /* those of the file system itself */
	char where[200];	      /* of the first: "disk1.raw of guest web" */
	char running[64];	      /* one of their guests that runs; "" */
};

struct repair_facts {
	const char *volume;
	const char *obstacle;		  /* why Pacemaker would not act now, as a clause; NULL: it would */
	bool fenced;			  /* the cluster has fencing */
	bool parity;			  /* its arrays are RAID5 or RAID6 */
	bool restores;			  /* an empty volume gets its guests back by itself */
	bool failures;			  /* Pacemaker remembers some of its replicas or its file system */
	const char *blocked;		  /* the node on which Pacemaker has given up stopping one of those; NULL */
	bool stopped;			  /* a repair has stopped the file system */
	bool suspected;			  /* a person says that the file system is damaged, although it is mounted */
	struct repair_replica replica[2]; /* of its home, and of its standby */
	struct repair_guest *guest;	  /* owned */
	size_t guests;
	struct repair_blocks blocks;
};

enum repair_kind {
	REPLICA_SILENT,
	REPLICA_NO_ARRAY,
	REPLICA_BLANK,
	REPLICA_PARTIAL, /* a mix of old and new blocks, or without metadata */
	REPLICA_COMPLETE,
};

enum repair_kind repair_kind(const struct repair_replica *replica);
const char *repair_kind_name(enum repair_kind kind); /* "no-array" */

enum repair_trouble {
	TROUBLE_NONE,
	TROUBLE_UNKNOWN,     /* it cannot be judged now */
	TROUBLE_WAITING,     /* nothing is damaged */
	TROUBLE_UNFINISHED,  /* a repair was cut off, or the replicas only have to be started and connected */
	TROUBLE_SPLIT_BRAIN, /* also replicas that have nothing in common */
	TROUBLE_NEWEST_GONE,
	TROUBLE_INCOMPLETE,
	TROUBLE_ARRAY,
	TROUBLE_FILES,
	TROUBLE_TRIAL, /* a file system or array is repaired, and the other replica still has the state from before */
	TROUBLE_BLOCKS,
};

const char *repair_trouble_name(enum repair_trouble trouble); /* "split-brain" */

/* Each may be repeated. From REPAIR_TRUST on, the replica's own node carries it out. */
enum repair_verb {
	REPAIR_HOLD,
	REPAIR_SET_ASIDE, /* likewise, until a person has judged the repair of the other replica */
	REPAIR_VERIFY,	  /* the replicas are still those that were shown */
	REPAIR_CLAIM,
	REPAIR_UNMOUNT,
	REPAIR_PROMOTE,
	REPAIR_TAKE_BACK,
	REPAIR_RELEASE, /* ends all holds, and REPAIR_UNMOUNT */
	REPAIR_RETRY,	/* Pacemaker forgets the failures of the volume and its guests; REPAIR_RELEASE includes that */
	REPAIR_AWAIT_MIRROR,
	REPAIR_AWAIT_USE,
	REPAIR_BLOCKS, /* the node that uses the volume writes this replica's version of the blocks that differ */
	REPAIR_TRUST,
	REPAIR_DISCARD, /* DRBD then copies what differs */
	REPAIR_ERASE,	/* DRBD then copies all */
	REPAIR_ASSEMBLE,
	REPAIR_REFILL,
	REPAIR_FSCK,
	REPAIR_CONNECT,
	REPAIR_INITIALISE,
};

const char *repair_verb_name(enum repair_verb verb); /* "await-use" */

struct repair_step {
	enum repair_verb verb;
	int side; /* index of the replica; 0 if the step concerns none */
};

struct repair_way {
	char name[32];	    /* "keep-node1", "assemble-node1", "refill-node1", "fsck", "empty", "resume" */
	char title[120];    /* "keep the replica on node1" */
	char effect[400];   /* what is lost by it, and what follows */
	char confirm[40];   /* the nodes whose data go: "node3", "node1,node3"; "": nothing is discarded */
	char obstacle[200]; /* why it is not possible now; "" */
	bool loses[2];	    /* by replica: its data go */
	struct repair_step step[14];
	size_t steps;
};

struct repair_plan {
	enum repair_trouble trouble;
	char story[400];	  /* what has happened */
	char advice[400];	  /* what to try before any of the ways, or without them; "" */
	struct repair_way way[3]; /* the safest first */
	size_t ways;
	char revision[13]; /* changes with all that a choice depends on, but not as guests write */
};

void repair_decide(struct repair_plan *plan, const struct repair_facts *facts);

/* A step in plain words, to be freed. */
char *repair_step_text(struct repair_step step, const struct repair_facts *facts);

/* REPAIR_VERIFY: no replica has become another one since. */
bool repair_is_unchanged(const struct repair_facts *shown, const struct repair_facts *now);

/* What a wait has seen so far. Begins as zeros. */
struct repair_watch {
	uint64_t seen[2], last[2];
};
/* True if a replica is in a state that the wait has not seen before, or DRBD is still busy with its bitmap. */
bool repair_advances(struct repair_watch *watch, const struct repair_facts *now);

/* The guest with this name, which is added if need be. The pointer lasts until the next call. */
struct repair_guest *repair_guest(struct repair_facts *facts, const char *name);

/*
 * Chooses the members with which a failed array can be forced to start: the newest ones, and no more than it needs,
 * since each disk that dropped out earlier has older data. They come in the order of their slots, which mdadm needs.
 * Returns their number; 0: there are too few.
 */
unsigned repair_members(const struct superblock_facts *chosen[DISKS_MAX], const struct superblock_facts *member,
			unsigned members);

#endif
