/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A person's choice among the copies of the listed blocks. It is written through the files that have the block, as any
 * write is, so it reaches all disks, and cannot harm the file system.
 */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/fd.h"
#include "base/read_file.h"
#include "base/text.h"
#include "comparison.h"
#include "plan/cib/ha_names.h"
#include "plan/disk/node_ids.h"
#include "ringctl/probe/scrub_files.h"
#include "sys/os/await.h"
#include "sys/os/publish.h"
#include "sys/virt/guest_process.h"

bool block_file_is_in_use(const struct self *self, const char *volume, const char *path)
{
	char *guest = difference_guest(&(struct difference){.path = (char *)path});
	const bool runs =
		*guest && (guest_process(self->root, guest, volume) ||
			   path_exists("%s" VOLUME_FOLDER "/guests/%s/" GUEST_AWAY, self->root, volume, guest));
	free(guest);
	return runs;
}

static int write_block(const struct node_pair *p, const struct block_file *file, const unsigned char *content,
		       struct report *report)
{
	const struct path path = path_format("%s" VOLUME_FOLDER "%s", p->self->root, p->volume->name, file->path);
	const off_t rest = path_stat("%s", path.s).st_size - (off_t)file->in_file;
	if (block_file_is_in_use(p->self, p->volume->name, file->path))
		return report_error(report, path.s, "its guest runs; shut it down first");
	const int fd = open(path.s, O_WRONLY | O_DSYNC | O_NOFOLLOW | O_CLOEXEC);
	const int result = fd < 0     ? -1
			   : rest > 0 ? fd_write_all(fd, content, rest < BAD_BLOCK ? (size_t)rest : BAD_BLOCK,
						     (off_t)file->in_file)
				      : 0;
	fd_close(fd);
	return result < 0 ? report_error(report, path.s, "cannot be written: %s", strerror(errno)) : 0;
}

#define STALE 1 /* as a result: the record calls a block decided, but a resync may have turned its vote */

/* facts: all but the copies. */
static int choose_block(struct node_pair *p, const struct difference *d, int replica, struct vote_facts facts,
			const struct block_files *files, size_t block)
{
	static unsigned char content[COPIES_MAX][BAD_BLOCK];
	struct copies copies;
	if (pair_fetch(p, d->offset, &copies, content) < 0)
		return -1;
	if (copies_agree(&copies))
		return 0;
	facts.copies = &copies;
	if (d->decided && vote_decide(&facts).result != VOTE_OUTVOTED)
		return STALE;
	const int chosen = copies_choose(&copies, d->decided, replica);
	if (chosen < 0)
		return report_error(&p->report, pair_node(p, replica), "cannot read the block at byte %" PRIu64,
				    d->offset);
	FOR_EACH_COPY (c, &copies)
		if (c->readable && !fingerprint_equal(c->print, copies.copy[chosen].print) &&
		    scrub_save_block(p->self->root, p->volume->name, d->offset, pair_node(p, c->replica), c->slot,
				     content[c - copies.copy], &p->report) < 0)
			return -1;
	for (const struct block_file *f = files->file; f < files->file + files->count; f++)
		if (f->block == block && write_block(p, f, content[chosen], &p->report) < 0)
			return -1;
	return 0;
}

static int by_offset(const void *one, const void *other)
{
	const struct difference *a = one, *b = other;
	return (a->offset > b->offset) - (a->offset < b->offset);
}

static int choose_all(struct node_pair *p, const struct pair_state *state, struct scrub_record *r, int replica)
{
	const struct vote_facts facts = {
		.owner = OWNER_GUEST, .baseline = r->baseline, .history = {state->history[0], state->history[1]}};
	struct block_files files;
	uint64_t *offset = xcalloc(r->differences, sizeof *offset);
	qsort(r->difference, r->differences, sizeof *r->difference, by_offset);
	for (size_t i = 0; i < r->differences; i++)
		offset[i] = r->difference[i].offset;
	int result = block_files_find(&files, p->self, p->minor, offset, r->differences, &p->report);
	for (size_t i = 0; result == 0 && i < files.count; i++)
		if (block_file_is_in_use(p->self, p->volume->name, files.file[i].path))
			result = report_error(&p->report, files.file[i].path + 1, "its guest runs; shut it down first");
	for (size_t i = 0; result == 0 && i < r->differences; i++)
		if (block_files_first(&files, i))
			result = choose_block(p, &r->difference[i], replica, facts, &files, i);
	block_files_free(&files);
	free(offset);
	return result;
}

int comparison_choose(const struct self *self, int minor, int replica, struct report *report)
{
	struct node_pair pair;
	struct pair_state state;
	struct scrub_record record = {0};
	int result = pair_open(&pair, self, minor) < 0 ? -1 : pair_state(&pair, &state, &record);
	if (result == 0 && record.differences)
		result = choose_all(&pair, &state, &record, replica);
	report_append(report, &pair.report);
	scrub_record_free(&record);
	pair_close(&pair);
	if (result >= 0)
		comparison_run(self, minor, COMPARE_LISTED, &await_cancelled);
	if (result == STALE)
		return report_error(report, NULL,
				    "the vote on a block no longer holds, as after a resync; choose again");
	return result;
}
