/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "comparison.h"

#include <math.h>
#include <stdlib.h>
#include <time.h>

#include "base/read_file.h"
#include "base/text.h"
#include "members.h"
#include "ringctl/commands.h"
#include "ringctl/probe/scrub_files.h"
#include "sys/log/event_log.h"
#include "sys/os/await.h"
#include "sys/os/clock.h"
#include "sys/os/lock.h"
#include "sys/os/progress.h"

#define LEADER "%s/run/ringlet/scrub-%s"	/* locked during a run */
#define WAITING "%s/run/ringlet/scrub-%s.asked" /* shared by the runs that people have asked for */
#define STEP (UINT64_C(2) << 30)		/* bytes for one request, whose start takes some 50 ms */
#define GENTLE_STEP (UINT64_C(128) << 20)
#define RESTING 3 /* times as long as a step took */
#define SAVE_SECONDS 300

/* Until the suspects have voted, the stored pass stays before the oldest of them. */
static int save(struct comparison *c)
{
	const struct scrub_progress done = c->record.current.done;
	c->record.current.done = c->suspects ? c->suspect[0].before : c->step;
	const int result = pair_store(&c->pair, &c->record);
	c->record.current.done = done;
	return result;
}

/* A guest may have rewritten them since, or a person has restored it. */
static int compare_listed(struct comparison *c)
{
	const size_t count = c->record.differences < RANGES_MAX ? c->record.differences : RANGES_MAX;
	struct byte_range *block = xcalloc(count + 1, sizeof *block);
	for (size_t i = 0; i < count; i++)
		block[i] =
			(struct byte_range){c->record.difference[i].offset, c->record.difference[i].offset + BAD_BLOCK};
	const int result = suspects_add(c, block, count, false);
	free(block);
	return result;
}

static int compare_ranges(struct comparison *c, const struct byte_range *range, size_t count)
{
	struct byte_range *block = xcalloc(RANGES_MAX, sizeof *block);
	struct pair_reading reading;
	size_t blocks = 0;
	int result = pair_read(&c->pair, &reading, range, count);
	for (size_t i = 0; i < count && result == 0; i++) {
		const struct copies copies = reading_copies(&reading, i);
		c->record.current.done.compared += range[i].end - range[i].begin;
		if (copies_agree(&copies) && copies_are_readable(&copies))
			continue;
		for (uint64_t at = range[i].begin; at < range[i].end; at += BAD_BLOCK)
			block[blocks++] = (struct byte_range){at, at + BAD_BLOCK};
		if (blocks > RANGES_MAX - MEMBERS_RANGE_MAX / BAD_BLOCK) {
			result = suspects_add(c, block, blocks, true);
			blocks = 0;
		}
	}
	if (result == 0)
		result = suspects_add(c, block, blocks, true);
	reading_free(&reading);
	free(block);
	return result;
}

static int take_step(struct comparison *c)
{
	struct scrub_pass *pass = &c->record.current;
	const struct byte_range rest = {pass->done.at, pass->size};
	if (rest.begin >= c->map.range.end &&
	    volume_map_load(&c->map, c->pair.self, c->pair.minor, rest, &c->pair.report) < 0)
		return -1;
	struct byte_range *range = xcalloc(RANGES_MAX, sizeof *range);
	uint64_t at = rest.begin, bytes = 0;
	size_t count = 0;
	while (at < c->map.range.end && count < RANGES_MAX && bytes < (c->pair.gently ? GENTLE_STEP : STEP)) {
		range[count] = volume_map_next(&c->map, at);
		at = range[count].end;
		bytes += at - range[count].begin;
		count += at > range[count].begin;
	}
	const int result = count ? compare_ranges(c, range, count) : 0;
	free(range);
	if (result == 0) {
		pass->done.at = at;
		c->step = pass->done;
	}
	return result;
}

static void rest_for(const struct comparison *c, double seconds)
{
	for (const double end = clock_now() + seconds; clock_now() < end && !*c->pair.stop;)
		clock_pause(clock_sooner(1, end - clock_now()));
}

static int compare_rest(struct comparison *c)
{
	const struct scrub_pass *pass = &c->record.current;
	const struct path waiting = path_format(WAITING, c->pair.self->root, c->pair.volume->name);
	struct progress progress = {.verb = "comparing ", .what = c->pair.volume->name};
	int result = save(c);
	for (double saved = clock_now(); result == 0 && pass->done.at < pass->size;) {
		const double begun = clock_now();
		if (c->pair.gently && lock_is_held(waiting.s, LOCK_EXCLUSIVE))
			return report_error(&c->pair.report, NULL, "another scrub takes over");
		if (take_step(c) < 0 || suspects_settle(c, false) < 0)
			result = -1;
		progress_show(&progress, (int)(1000 * pass->done.at / pass->size));
		if (result == 0 && begun - saved > SAVE_SECONDS) {
			result = save(c);
			saved = begun;
		}
		if (result == 0 && c->pair.gently)
			rest_for(c, RESTING * (clock_now() - begun));
	}
	progress_end(&progress);
	return result;
}

static int begin_pass(struct comparison *c, const struct pair_state *state)
{
	const uint64_t sectors = read_number("%s/sys/block/drbd%d/size", c->pair.self->root, c->pair.minor);
	if (!sectors)
		return report_error(&c->pair.report, NULL, "DRBD does not tell its size");
	c->record.current = (struct scrub_pass){.begun = time(NULL),
						.size = 512 * sectors / BAD_BLOCK * BAD_BLOCK,
						.copies = state->copies,
						.history = {state->history[0], state->history[1]}};
	scrub_history_add_use(c->pair.self->root, c->pair.volume->name);
	return 0;
}

static void tell_result(const struct comparison *c, bool is_news)
{
	char *summary = scrub_summary(&c->record), *text = xasprintf("%s: %s", c->pair.volume->name, summary);
	puts(text);
	if (is_news)
		EVENT_LOG(c->pair.self->root, .kind = "action", .code = "scrub", .subject = c->pair.volume->name,
			  .text = text);
	free(text);
	free(summary);
}

static int lead(struct comparison *c, enum comparison_mode mode)
{
	struct scrub_record *r = &c->record;
	struct pair_state state;
	if (pair_state(&c->pair, &state, r) < 0)
		return -1;
	r->since = r->since ?: time(NULL);
	const bool whole = mode == COMPARE_ALL || (mode == COMPARE_IF_DUE && scrub_is_due(r, time(NULL)));
	if (whole && (mode == COMPARE_ALL || !r->current.begun) && begin_pass(c, &state) < 0)
		return -1;
	c->step = r->current.done;
	if (compare_listed(c) < 0 || (whole && compare_rest(c) < 0) || suspects_settle(c, true) < 0) {
		save(c);
		return -1;
	}
	if (whole) {
		scrub_record_finish(r, time(NULL));
		c->step = r->current.done;
	}
	if (whole || mode == COMPARE_LISTED)
		tell_result(c, whole);
	return save(c);
}

static int take_lead(struct comparison *c)
{
	const struct path path = path_format(LEADER, c->pair.self->root, c->pair.volume->name);
	int lock = lock_take(path.s, LOCK_EXCLUSIVE, 0, &c->pair.report);
	if (lock == LOCK_BUSY && !c->pair.gently)
		printf(AWAIT_LINE "another scrub of %s has to end first\n", c->pair.volume->name);
	while (lock == LOCK_BUSY && !c->pair.gently && !*c->pair.stop)
		lock = lock_take(path.s, LOCK_EXCLUSIVE, 1, &c->pair.report);
	if (lock == LOCK_BUSY)
		report_error(&c->pair.report, NULL, "another scrub is at work");
	return lock;
}

int comparison_run(const struct self *self, int minor, enum comparison_mode mode, const volatile sig_atomic_t *stop)
{
	struct comparison *c = xcalloc(1, sizeof *c);
	const bool opened = pair_open(&c->pair, self, minor) == 0, gently = mode == COMPARE_IF_DUE;
	const struct path waiting = path_format(WAITING, self->root, c->pair.volume->name);
	c->pair.gently = gently;
	c->pair.stop = stop;
	const int asked = gently ? -1 : lock_take(waiting.s, LOCK_SHARED, INFINITY, NULL);
	const int lock = opened ? take_lead(c) : -1;
	const bool done = lock >= 0 && lead(c, mode) == 0;
	char *why = report_first_error(&c->pair.report);
	if (!done)
		printf("%s was not compared to its end: %s\n", c->pair.volume->name, *stop ? "interrupted" : why);
	const bool fine = c->pair.too_old || (done && scrub_is_harmless(&c->record));
	free(why);
	lock_release(lock);
	lock_release(asked);
	scrub_record_free(&c->record);
	pair_close(&c->pair);
	free(c);
	return fine ? EXIT_FINE : EXIT_UNWELL;
}
