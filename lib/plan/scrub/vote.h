/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_VOTE_H
#define RINGLET_VOTE_H

/*
 * The copies of a block vote on its content. Pure.
 *
 * One copy loses if at least three others agree. But copies are not always independent. A resync reads one disk of its
 * source, and writes that to all disks of the other node; if that disk was wrong, the only good copy is alone against
 * three. DRBD does not tell which blocks it has copied. So a copy does not lose if its node has been the source of any
 * resync, however small, since the copies last agreed. A disk's rebuild needs no such rule: it can only make one wrong
 * copy into two, and two against two is undecided.
 *
 * Copies also differ without a fault. The primary's disks and its network card each fetch a guest's page by themselves,
 * and the guest may change it in between, as when it swaps. Below LUKS, and on the secondary, all disks get the same.
 */

#include "plan/backup/chunks.h"
#include "plan/profile/profile.h"

#define COPIES_MAX (2 * DISKS_MAX)

/* What one disk has of a range of the volume. It consists of bytes, which nodes send each other as they are. */
struct copy {
	uint8_t replica;  /* MINOR_OWN on the volume's home, MINOR_COPY on its standby */
	uint8_t slot;	  /* of the member in its array */
	uint8_t readable; /* 0: it has no vote */
	uint8_t metadata; /* it has the id of the volume's file system, which XFS puts into each block of its own */
	struct fingerprint print;
};

struct copies {
	struct copy copy[COPIES_MAX];
	unsigned count;
};

#define FOR_EACH_COPY(c, copies) for (const struct copy *c = (copies)->copy; c < (copies)->copy + (copies)->count; c++)

/* What a node has done with its replica of a volume. */
struct replica_history {
	uint64_t id;	   /* random; a new one means that the earlier history is lost. 0: there is none */
	uint64_t resynced; /* bytes that it has sent in resyncs; it grows with each one */
	uint64_t uses;	   /* grows before each mount there, and after the beginning of each pass that it leads */
};

/* The last time at which all copies were known to agree, but for the differences that are listed. */
struct baseline {
	int64_t time;	  /* 0: never */
	uint64_t written; /* bytes of the volume */
	struct replica_history history[2];
};

enum block_owner {
	OWNER_NONE,  /* no file has written it: it is the file system's own, or it was never written */
	OWNER_HOST,  /* a file that only the node writes */
	OWNER_GUEST, /* a guest's disk */
};

struct vote_facts {
	const struct copies *copies;
	enum block_owner owner;
	bool encrypted;
	int primary; /* the replica that is in use now */
	struct baseline baseline;
	struct replica_history history[2]; /* today's, by replica */
	/* by the last vote on this block, if its copies have differed ever since */
	bool was_undecided, was_likely, was_excused;
};

enum vote_result {
	VOTE_EQUAL,
	VOTE_UNUSED, /* they differ, but nobody has written the block */
	VOTE_OUTVOTED,
	VOTE_UNDECIDED,
};

struct vote {
	enum vote_result result;
	int odd;      /* the index of the one copy that stands against three or more, also if it has not lost; or -1 */
	bool likely;  /* it has not lost, but resyncs have copied so little that it is probably the wrong one */
	bool split;   /* some node's own copies differ */
	bool excused; /* a guest may have caused the difference, so no disk is to blame */
};

struct vote vote_decide(const struct vote_facts *facts);

/*
 * A person keeps one node's version of a block whose copies differ: if that node has several, the one that the fewest
 * disks have. A block that is decided gets the majority's all the same. Returns the index of a copy; -1: none.
 */
int copies_choose(const struct copies *copies, bool decided, int replica);

/* True if those that are readable are the same. */
bool copies_agree(const struct copies *copies);
bool copies_are_readable(const struct copies *copies); /* all of them */
bool copies_have_metadata(const struct copies *copies);

#endif
