/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_CHUNKS_H
#define RINGLET_CHUNKS_H

/*
 * A backup has each disk as a folder of chunks. A chunk's name has a fingerprint of its content, and nothing else about
 * it ever changes. So restic reads only names that its last snapshot lacks, and any snapshot is safe to compare with.
 * Chunks of zeros are left out. The repository and the manual call chunks "pieces". Pure.
 *
 *	disk1.raw.pieces/bytes=21474836480	empty; the disk's size
 *	disk1.raw.pieces/count=1207		empty; how many chunks there are
 *	disk1.raw.pieces/00003/00000770.FINGERPRINT
 */

#include <nettle/umac.h>
#include <stdbool.h>
#include <stdint.h>

#ifndef CHUNK /* a benchmark has as many small ones as a terabyte has */
#define CHUNK ((uint64_t)4 << 20)
#endif
#define CHUNKS_IN_FOLDER 256
#define CHUNKS_SUFFIX ".pieces"
#define CHUNKS_BYTES "bytes="
#define CHUNKS_COUNT "count="
#define CHUNKS_FOLDER "%05zu"

/* Returns the number of chunks in a disk of this size, with the short last one and those of zeros. */
size_t chunks_in(uint64_t bytes);
/* Returns the bytes in chunk `index`, from 0, of a disk of this size. The last one may be short; beyond it, 0. */
size_t chunk_length(uint64_t bytes, size_t index);

/* A keyed hash of a chunk. It is all zeros for a chunk of zeros, and for no other. */
struct fingerprint {
	uint8_t byte[UMAC128_DIGEST_SIZE];
};
/* Derives the hash key from a secret. Guests must not know it, or they could make two chunks with one fingerprint. */
void fingerprint_key(struct umac128_ctx *key, const char *secret);
/* Writes and returns eight hex digits that tell the keys of different secrets apart, and reveal nothing of them. */
const char *fingerprint_key_id(const char *secret, char id[9]);
/* Hashes the content of a chunk. key, from fingerprint_key(), can be reused, but not by two threads at once. */
struct fingerprint fingerprint_of(struct umac128_ctx *key, const void *bytes, size_t length);
bool fingerprint_equal(struct fingerprint a, struct fingerprint b);
/* True if this is the fingerprint of a chunk of zeros. */
bool fingerprint_is_hole(struct fingerprint print);

#define SAMPLE 4096
/* True if all values are about equally frequent in these bytes, as in encrypted or compressed data. */
bool sample_is_random(const uint8_t bytes[SAMPLE]);

#define CHUNK_NAME_TEXT 56
/* Writes and returns the file name of a chunk: "00000770.FINGERPRINT". */
const char *chunk_name(size_t index, struct fingerprint print, char name[CHUNK_NAME_TEXT]);
/* Splits a chunk's file name, without folders, into index and fingerprint. False: no such name; both are garbage. */
bool chunk_name_parse(const char *name, size_t *index, struct fingerprint *print);

/* The fingerprints of a disk at one moment. */
#define TRACKER_NAME_TEXT 64
struct chunk_table {
	char tracker[TRACKER_NAME_TEXT]; /* covers later writes: a bitmap's name, a file's ctime; "": none */
	struct fingerprint key;		 /* of a fixed text */
	uint64_t bytes;			 /* of the disk */
	uint64_t turn;			 /* the chunk at which the next spot check begins */
	struct fingerprint print[];
};
/* Returns the bytes that a struct chunk_table takes with all fingerprints of a disk of this size. */
size_t chunk_table_size(uint64_t bytes);

/*
 * True if `old` (may be NULL), read from a file of `length` bytes, can be reused for the chunks in which `tracker` saw
 * no change. It has to name that tracker, which is not "", and have the disk size and key of `now`.
 */
bool chunk_table_is_valid(const struct chunk_table *old, size_t length, const struct chunk_table *now,
			  const char *tracker);

/*
 * Returns how many of a disk's `count` chunks this backup reads as a spot check, so that all are read within 30 days:
 * at least one, and all if the seconds are negative. No dirty bitmap knows of a write behind QEMU's back.
 */
size_t chunks_to_check(size_t count, int64_t seconds_since_last);

#endif
