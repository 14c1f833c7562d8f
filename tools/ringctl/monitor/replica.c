/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "replica.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "plan/disk/node_ids.h"
#include "plan/node/files.h"
#include "ringctl/node_run.h"
#include "sys/clock.h"
#include "sys/probe_drbd.h"

#define COMPARE_TRIES 10
#define PEER_SECONDS 600 /* two disks there may each retry for three minutes */

int replica_open(struct replica *r, const struct self *self, const char *root, int minor)
{
	const struct cluster_node *node = &self->cluster.node[self->node - 1];
	*r = (struct replica){.self = self,
			      .root = root,
			      .volume = &self->cluster.volume[(minor == MINOR_OWN ? node->own : node->copy) - 1],
			      .array = minor == MINOR_OWN ? "own" : "copy",
			      .minor = minor,
			      .buffer = aligned_alloc(BAD_BLOCK, BAD_WINDOW)};
	char *path = xasprintf(self->profile.encrypt ? "%s" CRYPT_DEVICE : "%s" ARRAY_DEVICE, root, r->array);
	r->fd = open(path, O_RDWR | O_DSYNC | O_CLOEXEC | (*root ? 0 : O_DIRECT));
	const off_t size = r->fd < 0 || !r->buffer ? -1 : lseek(r->fd, 0, SEEK_END);
	const uint64_t agreed = 512 * read_number("%s/sys/block/drbd%d/size", root, minor);
	if (size < 0) {
		perror(path);
		replica_close(r);
	} else {
		r->size = agreed && agreed < drbd_data_size((uint64_t)size) ? agreed : drbd_data_size((uint64_t)size);
	}
	free(path);
	return size < 0 ? -1 : 0;
}

void replica_close(struct replica *r)
{
	if (r->fd >= 0)
		close(r->fd);
	free(r->buffer);
}

struct drbd_state replica_state(const struct replica *r)
{
	struct drbd_state drbd[2];
	probe_drbd(r->root, drbd, 2);
	return drbd[r->minor];
}

/* Only the errors of a medium count, not a lack of memory. */
static bool is_unreadable(const struct replica *r, uint64_t offset, size_t length)
{
	return pread(r->fd, r->buffer, length, (off_t)offset) < 0 &&
	       (errno == EIO || errno == ENODATA || errno == EILSEQ);
}

static bool rewrite(const struct replica *r, uint64_t offset, const unsigned char *content)
{
	memcpy(r->buffer, content, BAD_BLOCK);
	return pwrite(r->fd, r->buffer, BAD_BLOCK, (off_t)offset) == BAD_BLOCK && !is_unreadable(r, offset, BAD_BLOCK);
}

/* By dd, which every release has. The peer itself knows best whether its array is encrypted. */
static enum peer_block fetch(const struct replica *r, uint64_t offset, unsigned char *content)
{
	const struct drbd_state drbd = replica_state(r);
	if (!drbd_peer_is_good(&drbd))
		return PEER_BLOCK_UNKNOWN;
	const char *array = r->minor == MINOR_OWN ? "copy" : "own";
	char *line = xasprintf("from=" ARRAY_DEVICE "; [ ! -e " FILES_DISK_KEY " ] || from=" CRYPT_DEVICE "; "
			       "LC_ALL=C exec dd if=$from skip=%" PRIu64 " bs=4096 count=1 iflag=direct",
			       array, array, offset / BAD_BLOCK);
	struct run dd = {.argv = RUN_ARGV("sh", "-c", line), .seconds = PEER_SECONDS};
	const bool read =
		node_run(r->self, cluster_peer(r->volume, r->self->node), &dd) == 0 && dd.output_length == BAD_BLOCK;
	const bool failed =
		dd.status == 1 && (strstr(dd.errors, strerror(EIO)) || strstr(dd.errors, strerror(ENODATA)));
	if (read)
		memcpy(content, dd.output, BAD_BLOCK);
	run_free(&dd);
	free(line);
	return read ? PEER_BLOCK_READ : failed ? PEER_BLOCK_UNREADABLE : PEER_BLOCK_UNKNOWN;
}

/*
 * No lock keeps a guest from writing this very block meanwhile. If its write came after ours, all is well. If ours has
 * overwritten it, the other node has something newer while ours is still here, and that is copied again.
 */
static bool write_and_compare(const struct replica *r, uint64_t offset, unsigned char *content)
{
	unsigned char newer[BAD_BLOCK];
	while (rewrite(r, offset, content)) {
		enum peer_block peer = PEER_BLOCK_UNKNOWN;
		for (int tries = 0; tries < COMPARE_TRIES && peer == PEER_BLOCK_UNKNOWN; tries++) {
			clock_pause(tries);
			peer = fetch(r, offset, newer);
		}
		if (peer == PEER_BLOCK_UNKNOWN) /* nobody can tell, so its guest is named */
			return lost_note(r, offset) == 0;
		if (peer == PEER_BLOCK_UNREADABLE || memcmp(newer, content, BAD_BLOCK) == 0)
			return true;
		clock_pause(1); /* the guest's write may still be on its way here */
		if (!is_unreadable(r, offset, BAD_BLOCK) && memcmp(r->buffer, content, BAD_BLOCK) != 0)
			return true;
		memcpy(content, newer, BAD_BLOCK);
	}
	return false;
}

static void repair(struct replica *r, uint64_t offset, struct bad_block block)
{
	unsigned char content[BAD_BLOCK] = {0};
	block.peer = fetch(r, offset, content);
	block.drbd = replica_state(r);
	const enum bad_block_step step = bad_block_judge(&block);
	const bool lost =
		step == BAD_BLOCK_ZERO && block.peer != PEER_BLOCK_READ; /* else the peer has only just left */
	if (step == BAD_BLOCK_WAIT || (lost && lost_note(r, offset) < 0) ||
	    !(block.drbd.disk == DISK_DISKLESS ? rewrite(r, offset, content) : write_and_compare(r, offset, content))) {
		r->left++;
		return;
	}
	*(lost ? &r->zeroed : &r->copied) += 1;
	printf("%s: the block at byte %" PRIu64 " was unreadable; %s\n", r->volume->name, offset,
	       lost ? "no good replica can be reached, so it has zeros now" : "it is rewritten from the other node");
}

/*
 * failed: the request at which DRBD has detached, if any. After a block that cannot be mended, the others of its window
 * are not tried: the array may be dead.
 */
static void check_window(struct replica *r, uint64_t begin, size_t length, struct byte_range failed)
{
	uint64_t bad[BAD_WINDOW / BAD_BLOCK];
	struct bad_block block = {0};
	const unsigned left = r->left;
	if (!is_unreadable(r, begin, length))
		return;
	for (uint64_t offset = begin; offset < begin + length; offset += BAD_BLOCK)
		if (is_unreadable(r, offset, BAD_BLOCK))
			bad[block.count++] = offset;
	for (unsigned i = 0; i < block.count; i++) {
		block.detached = bad[i] + BAD_BLOCK > failed.begin && bad[i] < failed.end;
		if (failed.end && !block.detached)
			continue; /* nobody waits for it */
		if (r->left == left)
			repair(r, bad[i], block);
		else
			r->left++;
	}
}

void replica_check(struct replica *r, struct byte_range range, bool detached)
{
	for (uint64_t at = range.begin / BAD_WINDOW * BAD_WINDOW; at < range.end && at < r->size; at += BAD_WINDOW)
		check_window(r, at, r->size - at < BAD_WINDOW ? r->size - at : BAD_WINDOW,
			     detached ? range : (struct byte_range){0});
}
