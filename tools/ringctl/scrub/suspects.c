/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/read_file.h"
#include "base/text.h"
#include "comparison.h"
#include "sys/log/event_log.h"
#include "sys/os/await.h"
#include "sys/os/clock.h"

#define RIPE_SECONDS 60 /* DRBD gives up a node whose write takes 42 s */
#define HANG_SECONDS 30 /* without the end of any write */
#define EVENTS_MAX 64	/* in one run; the journal has all that are listed */

static struct fingerprint digest_of_copies(const struct comparison *c, const struct copies *copies)
{
	static struct umac128_ctx key;
	static char secret[sizeof c->pair.secret];
	if (strcmp(secret, c->pair.secret) != 0)
		fingerprint_key(&key, memcpy(secret, c->pair.secret, sizeof secret));
	return fingerprint_of(&key, copies->copy, copies->count * sizeof *copies->copy);
}

static bool is_suspect(const struct comparison *c, uint64_t offset)
{
	for (size_t i = 0; i < c->suspects; i++)
		if (c->suspect[i].offset == offset)
			return true;
	return false;
}

/* A disk may be wrong throughout. Once the list is full, nothing is gained by a minute's wait for each 32 MiB. */
int suspects_add(struct comparison *c, const struct byte_range *block, size_t count, bool mapped)
{
	struct pair_reading reading = {0};
	const bool waits = c->suspects + count > RANGES_MAX && c->record.differences < DIFFERENCES_MAX;
	int result = waits ? suspects_settle(c, true) : 0;
	if (result == 0 && count)
		result = pair_read(&c->pair, &reading, block, count);
	for (size_t i = 0; i < count && result == 0; i++) {
		const struct copies copies = reading_copies(&reading, i);
		c->record.current.done.unread += mapped && !copies_are_readable(&copies) ? BAD_BLOCK : 0;
		if (copies_agree(&copies)) {
			if (copies_are_readable(&copies))
				scrub_record_forget(&c->record, block[i].begin);
		} else if (mapped && !volume_map_has_file(&c->map, block[i].begin) && !copies_have_metadata(&copies)) {
			c->record.current.done.unused++;
		} else if (c->suspects == RANGES_MAX) {
			c->record.current.unlisted += !scrub_record_find(&c->record, block[i].begin);
			c->record.current.unsure = true;
		} else if (!is_suspect(c, block[i].begin)) {
			c->suspect[c->suspects++] = (struct suspect){block[i].begin, digest_of_copies(c, &copies),
								     clock_now() + RIPE_SECONDS, c->step};
		}
	}
	reading_free(&reading);
	return result;
}

static void tell(struct comparison *c, const struct difference *d)
{
	const char *volume = c->pair.volume->name;
	char *where = difference_where(d, volume), *disk = scrub_disk_name(&d->disk);
	struct text text = TEXT_NULL;
	text_add(&text, "%s: the copies of a block in %s differ, at byte %" PRIu64 "; ", volume, where,
		 *d->path ? d->in_file : d->offset);
	if (d->likely && !d->excused)
		text_add(&text, "the one on %s is probably wrong, but a resync has made the vote unsure", disk);
	else if (!d->decided)
		text_add(&text, "no vote can tell which is right");
	else if (d->excused)
		text_add(&text, "the one on %s is outvoted, which the guest itself may have caused", disk);
	else
		text_add(&text, "%s has returned wrong data", disk);
	puts(text.s);
	if (c->events++ < EVENTS_MAX)
		EVENT_LOG(c->pair.self->root, .kind = "action",
			  .code = d->decided ? "block-outvoted" : "block-undecided", .subject = volume, .text = text.s);
	text_free(&text);
	free(disk);
	free(where);
}

/* The disk of an adopted guest can have any name and folder. */
static enum block_owner owner_of(const struct block_file *file)
{
	if (!file)
		return OWNER_NONE;
	return starts_with(file->path, "/iso/") || ends_with(file->path, ".xml") ? OWNER_HOST : OWNER_GUEST;
}

static void hold_vote(struct comparison *c, const struct pair_state *state, uint64_t offset,
		      const struct copies *copies, const struct block_file *file)
{
	const struct difference *old = scrub_record_find(&c->record, offset);
	const struct vote vote = vote_decide(&(struct vote_facts){
		.copies = copies,
		.owner = owner_of(file),
		.encrypted = c->pair.self->profile.encrypt,
		.primary = c->pair.minor,
		.baseline = c->record.baseline,
		.history = {state->history[0], state->history[1]},
		.was_undecided = old && !old->decided,
		.was_likely = old && old->likely,
		.was_excused = old && old->excused,
	});
	if (vote.result != VOTE_OUTVOTED && vote.result != VOTE_UNDECIDED) {
		scrub_record_forget(&c->record, offset);
		return;
	}
	struct difference d = {.offset = offset,
			       .decided = vote.result == VOTE_OUTVOTED,
			       .likely = vote.likely,
			       .excused = vote.excused,
			       .path = file ? file->path : "",
			       .in_file = file ? file->in_file : 0};
	if (vote.odd >= 0)
		d.disk = state->disk[copies->copy[vote.odd].replica][copies->copy[vote.odd].slot];
	if (!old && (d.decided || d.likely) && !d.excused)
		scrub_record_strike(&c->record, &d.disk);
	if (!scrub_record_list(&c->record, &d)) {
		c->record.current.unlisted++;
		c->record.current.unsure |= vote.split;
	} else if (!old) {
		tell(c, &d);
	}
}

static int read_suspects(struct comparison *c, struct pair_reading *reading, const struct suspect *suspect,
			 size_t count)
{
	struct byte_range *block = xcalloc(count, sizeof *block);
	for (size_t i = 0; i < count; i++)
		block[i] = (struct byte_range){suspect[i].offset, suspect[i].offset + BAD_BLOCK};
	const int result = pair_read(&c->pair, reading, block, count);
	free(block);
	return result;
}

static bool is_unchanged(const struct comparison *c, const struct suspect *suspect, const struct copies *copies)
{
	return fingerprint_equal(suspect->seen, digest_of_copies(c, copies));
}

/*
 * The last reading follows the search for the files: a block that was only reserved a moment ago must not count as
 * theirs with its old content. The histories come last, so that they include each resync up to that reading.
 */
static int hold_votes(struct comparison *c, const struct suspect *suspect, size_t count)
{
	struct block_files files;
	struct pair_reading reading = {0};
	struct pair_state state;
	uint64_t *offset = xcalloc(count, sizeof *offset);
	for (size_t i = 0; i < count; i++)
		offset[i] = suspect[i].offset;
	const bool known = block_files_find(&files, c->pair.self, c->pair.minor, offset, count, &c->pair.report) == 0 &&
			   read_suspects(c, &reading, suspect, count) == 0 && pair_state(&c->pair, &state, NULL) == 0;
	for (size_t i = 0; known && i < count; i++) {
		const struct copies copies = reading_copies(&reading, i);
		if (is_unchanged(c, &suspect[i], &copies))
			hold_vote(c, &state, offset[i], &copies, block_files_first(&files, i));
	}
	reading_free(&reading);
	block_files_free(&files);
	free(offset);
	return known ? 0 : -1;
}

static int by_offset(const void *one, const void *other)
{
	const struct suspect *a = one, *b = other;
	return (a->offset > b->offset) - (a->offset < b->offset);
}

/* That column of one of the kernel's files about the volume's requests. */
static uint64_t requests(const struct comparison *c, const char *file, const char *format)
{
	uint64_t count = 0;
	char *text = read_file_at(4096, "%s/sys/block/drbd%d/%s", c->pair.self->root, c->pair.minor, file);
	const bool read = text && sscanf(text, format, &count) == 1;
	free(text);
	return read ? count : 0;
}

/* DRBD waits for this node's own array without a limit, while the other node has the write already. */
static int check_writes_end(struct comparison *c)
{
	static const char ended[] = "%*s %*s %*s %*s %" SCNu64;
	const uint64_t before = requests(c, "stat", ended);
	const struct await wait = await_begin(HANG_SECONDS, 0.2);
	while (requests(c, "inflight", "%*s %" SCNu64) && requests(c, "stat", ended) == before)
		if (!await_more(&wait))
			return report_error(&c->pair.report, NULL, "its writes hang");
	return 0;
}

/* Most suspects were being written. They leave before the search for files, which may take long. */
static int settle(struct comparison *c, size_t count)
{
	struct pair_reading reading;
	struct suspect *steady = xcalloc(count, sizeof *steady);
	size_t left = 0;
	int result = read_suspects(c, &reading, c->suspect, count);
	for (size_t i = 0; i < count && result == 0; i++) {
		const struct copies copies = reading_copies(&reading, i);
		if (is_unchanged(c, &c->suspect[i], &copies))
			steady[left++] = c->suspect[i];
	}
	reading_free(&reading);
	qsort(steady, left, sizeof *steady, by_offset);
	if (left)
		result = hold_votes(c, steady, left);
	free(steady);
	return result;
}

int suspects_settle(struct comparison *c, bool all)
{
	size_t ripe = 0;
	while (all && c->suspects && clock_now() < c->suspect[c->suspects - 1].ripe && !*c->pair.stop)
		clock_pause(1);
	const bool due = all || (c->suspects && c->suspect[0].ripe + RIPE_SECONDS <= clock_now());
	while (due && ripe < c->suspects && c->suspect[ripe].ripe <= clock_now())
		ripe++;
	if (*c->pair.stop)
		return report_error(&c->pair.report, NULL, "interrupted");
	if (ripe && (check_writes_end(c) < 0 || settle(c, ripe) < 0))
		return -1;
	c->suspects -= ripe;
	memmove(c->suspect, c->suspect + ripe, c->suspects * sizeof *c->suspect);
	return 0;
}
