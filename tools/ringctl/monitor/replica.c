/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "replica.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/disk/node_ids.h"
#include "plan/node/files.h"
#include "ringctl/node_run.h"
#include "ringctl/probe/scrub_files.h"
#include "sys/host/probe_drbd.h"
#include "sys/log/event_log.h"
#include "sys/os/await.h"
#include "sys/os/clock.h"

#define COMPARE_TRIES 10
#define READ_TRIES 4	 /* before a block is given up */
#define READ_SECONDS 60	 /* after which no further try begins */
#define PEER_SECONDS 600 /* two disks there may each retry for three minutes */
#define DOWN_SECONDS 150 /* the same while guests wait */
#define SSH_SECONDS 120
#define SSH_DOWN_SECONDS 20

static struct path device_of(const struct replica *r)
{
	return path_format(r->self->profile.encrypt ? "%s" CRYPT_DEVICE : "%s" ARRAY_DEVICE, r->root,
			   r->minor == MINOR_OWN ? "own" : "copy");
}

int replica_open(struct replica *r, const struct self *self, const char *root, int minor)
{
	*r = (struct replica){.self = self,
			      .root = root,
			      .volume = self_volume(self, minor),
			      .array = minor == MINOR_OWN ? "own" : "copy",
			      .minor = minor,
			      .buffer = aligned_alloc(BAD_BLOCK, BAD_WINDOW)};
	const struct path path = device_of(r);
	r->fd = open(path.s, O_RDWR | O_DSYNC | O_CLOEXEC | (*root ? 0 : O_DIRECT));
	const off_t size = r->fd < 0 || !r->buffer ? -1 : lseek(r->fd, 0, SEEK_END);
	const uint64_t agreed = 512 * read_number("%s/sys/block/drbd%d/size", root, minor);
	if (size < 0) {
		perror(path.s);
		replica_close(r);
	} else {
		r->size = agreed && agreed < drbd_data_size((uint64_t)size) ? agreed : drbd_data_size((uint64_t)size);
	}
	return size < 0 ? -1 : 0;
}

void replica_close(struct replica *r)
{
	fd_close(r->fd);
	free(r->buffer);
}

struct drbd_state replica_state(const struct replica *r)
{
	return probe_drbd_minor(r->root, r->minor);
}

bool replica_is_mirrored(const struct replica *r)
{
	const struct drbd_state drbd = replica_state(r);
	return drbd_peer_is_good(&drbd) && drbd.disk == DISK_UP_TO_DATE;
}

static bool reads(const struct replica *r, uint64_t offset, size_t length)
{
	return pread(r->fd, r->buffer, length, (off_t)offset) == (ssize_t)length;
}

/* Only the errors of a medium count, not a lack of memory. */
static bool is_unreadable(const struct replica *r, uint64_t offset, size_t length)
{
	errno = 0;
	return !reads(r, offset, length) && (errno == EIO || errno == ENODATA || errno == EILSEQ);
}

bool replica_has(const struct replica *r, uint64_t offset, const unsigned char *content)
{
	return reads(r, offset, BAD_BLOCK) && memcmp(r->buffer, content, BAD_BLOCK) == 0;
}

/* A weak sector reads now and then. */
static bool read_again(const struct replica *r, uint64_t offset, unsigned char *content)
{
	const double end = clock_now() + READ_SECONDS;
	for (int tries = 0; tries < READ_TRIES && clock_now() < end; tries++) {
		clock_pause(0.5 * tries);
		if (reads(r, offset, BAD_BLOCK)) {
			memcpy(content, r->buffer, BAD_BLOCK);
			return true;
		}
	}
	return false;
}

/* The content may be of one disk of the other node, so the scrub must not take this replica for a witness. */
static bool rewrite(const struct replica *r, uint64_t offset, const unsigned char *content)
{
	scrub_history_drop(r->root, r->volume->name);
	memcpy(r->buffer, content, BAD_BLOCK);
	return pwrite(r->fd, r->buffer, BAD_BLOCK, (off_t)offset) == BAD_BLOCK && !is_unreadable(r, offset, BAD_BLOCK);
}

/* By dd, which every release has. The peer itself knows best whether its array is encrypted. */
static enum peer_block fetch(struct replica *r, uint64_t offset, unsigned char *content)
{
	const struct drbd_state drbd = replica_state(r);
	const bool good = r->failed ? r->generation != GENERATION_AHEAD : drbd_peer_is_good(&drbd);
	const char *array = r->minor == MINOR_OWN ? "copy" : "own";
	char *line = xasprintf("from=" ARRAY_DEVICE "; [ ! -e " FILES_DISK_KEY " ] || from=" CRYPT_DEVICE "; "
			       "LC_ALL=C exec dd if=$from skip=%" PRIu64 " bs=4096 count=1 iflag=direct",
			       array, array, offset / BAD_BLOCK);
	struct run dd = {.argv = RUN_ARGV("sh", "-c", line),
			 .seconds = good && !r->failed ? PEER_SECONDS : DOWN_SECONDS};
	const bool read =
		node_run(r->self, cluster_peer(r->volume, r->self->node), &dd) == 0 && dd.output_length == BAD_BLOCK;
	const bool failed =
		dd.status == 1 && (strstr(dd.errors, strerror(EIO)) || strstr(dd.errors, strerror(ENODATA)));
	if (read)
		memcpy(content, dd.output, BAD_BLOCK);
	r->peer_silent = dd.status == SSH_FAILED || dd.status < 0;
	run_free(&dd);
	free(line);
	if (read)
		return good ? PEER_BLOCK_READ : PEER_BLOCK_UNVERIFIED;
	return failed ? PEER_BLOCK_UNREADABLE : PEER_BLOCK_UNKNOWN;
}

enum peer_block replica_fetch(struct replica *r, uint64_t offset, unsigned char *content)
{
	const struct await wait = await_begin(r->failed ? SSH_DOWN_SECONDS : SSH_SECONDS, 3);
	enum peer_block peer = PEER_BLOCK_UNKNOWN;
	if (r->peer_silent)
		return peer;
	do
		peer = fetch(r, offset, content);
	while (r->peer_silent && (r->failed || replica_state(r).connection >= DRBD_CONNECTED) && await_more(&wait));
	return peer;
}

/*
 * No lock keeps a guest from writing this very block meanwhile. If its write came after ours, all is well. If ours has
 * overwritten it, the other node has something newer while ours is still here, and that is copied again.
 */
static bool write_and_compare(struct replica *r, uint64_t offset, unsigned char *content)
{
	unsigned char newer[BAD_BLOCK];
	while (rewrite(r, offset, content)) {
		enum peer_block peer = PEER_BLOCK_UNKNOWN;
		for (int tries = 0; tries < COMPARE_TRIES && peer == PEER_BLOCK_UNKNOWN; tries++) {
			clock_pause(tries);
			peer = fetch(r, offset, newer);
			peer = peer == PEER_BLOCK_UNVERIFIED ? PEER_BLOCK_UNKNOWN : peer;
		}
		if (peer == PEER_BLOCK_UNKNOWN) /* nobody can tell, so its guest is named */
			return lost_record(r, offset, bytes_are_zero(content, BAD_BLOCK)) == 0;
		if (peer == PEER_BLOCK_UNREADABLE || memcmp(newer, content, BAD_BLOCK) == 0)
			return true;
		clock_pause(1); /* the guest's write may still be on its way here */
		if (!is_unreadable(r, offset, BAD_BLOCK) && memcmp(r->buffer, content, BAD_BLOCK) != 0)
			return true;
		memcpy(content, newer, BAD_BLOCK);
	}
	return false;
}

static bool record_loss(const struct replica *r, uint64_t offset, enum peer_block peer, const unsigned char *content)
{
	return lost_record(r, offset, bytes_are_zero(content, BAD_BLOCK)) == 0 &&
	       (peer != PEER_BLOCK_UNKNOWN || lost_store(r, RESCUED, offset, WANTED, "", 0) == 0);
}

static enum bad_block_step decide(struct replica *r, uint64_t offset, struct bad_block *block, unsigned char *content)
{
	block->peer = replica_fetch(r, offset, content);
	block->drbd = replica_state(r);
	return bad_block_decide(block);
}

/* Its ssh may answer before its arrays are there, so only a read or a read error ends the wait. */
static void await_peer(struct replica *r, uint64_t offset)
{
	const char *volume = r->volume->name;
	const struct path fault = path_format(FAULT_AWAITED, r->minor);
	const struct await wait = await_begin(r->peer_due - clock_now(), 10);
	unsigned char content[BAD_BLOCK];
	if (clock_now() >= r->peer_due)
		return;
	char *text =
		xasprintf("%s stays down for up to %.0f minutes, until %s answers: only that node may still have a "
			  "block that is unreadable here",
			  volume, (r->peer_due - clock_now()) / 60 + 0.5,
			  r->self->cluster.node[cluster_peer(r->volume, r->self->node) - 1].name);
	event_log_action(r->root, "volume-pause", volume, "%s", text);
	fault_set_one(r->root, fault.s, CHECK_ARRAY_UNREADABLE, r->array, "", text);
	while (fetch(r, offset, content) == PEER_BLOCK_UNKNOWN && await_more(&wait))
		;
	fault_set(r->root, fault.s, NULL);
	free(text);
}

static void repair(struct replica *r, uint64_t offset, unsigned count)
{
	static const char *const outcomes[] = {
		[BAD_BLOCK_COPY] = "it is rewritten from the other node",
		[BAD_BLOCK_COPY_UNVERIFIED] = "it is rewritten from the other node, whose replica is not up to date",
		[BAD_BLOCK_ZERO] = "no node that answers can read it, so it has zeros now",
	};
	unsigned char content[BAD_BLOCK] = {0};
	struct bad_block block = {.down = r->failed,
				  .ahead = r->generation == GENERATION_AHEAD,
				  .requested = r->requested,
				  .count = count};
	enum bad_block_step step = decide(r, offset, &block, content);
	const bool read = step > BAD_BLOCK_COPY && read_again(r, offset, content);
	if (step == BAD_BLOCK_ZERO && !read && block.peer == PEER_BLOCK_UNKNOWN)
		await_peer(r, offset);
	if (step == BAD_BLOCK_ZERO && !read) /* the other node may have had more luck meanwhile */
		step = decide(r, offset, &block, content);
	const bool lost = step > BAD_BLOCK_COPY && !read;
	if (step == BAD_BLOCK_WAIT || (lost && !record_loss(r, offset, block.peer, content)) ||
	    !(block.down ? rewrite(r, offset, content) : write_and_compare(r, offset, content))) {
		r->left++;
		return;
	}
	if (lost)
		r->lost++;
	else
		r->rewritten++;
	event_log_action(r->root, lost ? "block-lost" : "block-rewritten", r->volume->name,
			 "%s: the block at byte %" PRIu64 " was unreadable; %s", r->volume->name, offset,
			 read ? "another try has read it, and it is rewritten" : outcomes[step]);
}

static bool is_wanted(const struct replica *r, uint64_t offset)
{
	return !r->failed || (offset + BAD_BLOCK > r->failed->begin && offset < r->failed->end);
}

/* After a block that cannot be repaired, others of its window are tried only if they are few: the array may be dead. */
static void check_window(struct replica *r, uint64_t begin, size_t length)
{
	uint64_t bad[BAD_WINDOW / BAD_BLOCK];
	unsigned count = 0;
	const unsigned left = r->left;
	if (!is_unreadable(r, begin, length))
		return;
	for (uint64_t offset = begin; offset < begin + length; offset += BAD_BLOCK)
		if (is_unreadable(r, offset, BAD_BLOCK))
			bad[count++] = offset;
	for (unsigned i = 0; i < count; i++) {
		if (!is_wanted(r, bad[i]))
			continue;
		if (r->left == left || (count <= BAD_MOST && !r->failed))
			repair(r, bad[i], count);
		else
			r->left++;
	}
}

void replica_check(struct replica *r, struct byte_range range)
{
	r->peer_silent = false;
	for (uint64_t at = range.begin / BAD_WINDOW * BAD_WINDOW; at < range.end && at < r->size; at += BAD_WINDOW)
		check_window(r, at, r->size - at < BAD_WINDOW ? r->size - at : BAD_WINDOW);
}

#define DRBDMETA(r, ...) RUN_ARGV("drbdmeta", (r)->minor ? "1" : "0", "v08", device_of(r).s, "internal", __VA_ARGS__)

int replica_outdate(struct replica *r, bool was_detached)
{
	char *text = run_output(DRBDMETA(r, "get-gi"), 0, r->volume->name, &report_stderr);
	const enum generation generation = text ? restart_generation(text) : GENERATION_UNKNOWN;
	int result = generation == GENERATION_UNKNOWN ? -1 : 0;
	if (text && result < 0)
		report_error(&report_stderr, r->volume->name, "the output of drbdmeta get-gi is not understood");
	if (was_detached && generation == GENERATION_UNPROVEN)
		result = run_checked(DRBDMETA(r, "outdate"), 0, r->volume->name, &report_stderr);
	r->generation = was_detached && generation == GENERATION_UNPROVEN ? GENERATION_BEHIND : generation;
	free(text);
	return result;
}

/* One that is ahead stays unmarked, so that DRBD sees the split brain instead of overwriting it. */
int replica_attach(const struct self *self, const char *root, int minor)
{
	struct replica r = {.self = self, .root = root, .volume = self_volume(self, minor), .minor = minor};
	if (replica_outdate(&r, false) < 0 ||
	    (r.generation != GENERATION_AHEAD &&
	     run_checked(DRBDMETA(&r, "set-gi", "::::0:0", "--force"), 0, r.volume->name, &report_stderr) < 0))
		return -1;
	return run_checked(RUN_ARGV("drbdadm", "attach", r.volume->name), 600, NULL, NULL);
}

/* While the array is claimed here, nobody can attach it, so DRBD writes nothing beside the repair. */
void replica_repair(struct replica *r, const struct byte_range *request)
{
	const struct path path = device_of(r);
	const int claim = open(path.s, O_RDONLY | O_EXCL | O_CLOEXEC);
	r->failed = request;
	if (claim < 0)
		perror(path.s);
	else
		replica_check(r, *request);
	r->failed = NULL;
	fd_close(claim);
}

void replica_report(const struct replica *r, const char *fault)
{
	char *text =
		xasprintf("array %s has unreadable blocks that could not be rewritten; see ringctl disk and dmesg; to "
			  "give up those that the other node has lost too, where %s is in use, run: ringctl scrub",
			  r->array, r->volume->name);
	fault_set_one(r->root, fault, CHECK_ARRAY_UNREADABLE, r->array, "ringctl scrub", r->left ? text : NULL);
	free(text);
}
