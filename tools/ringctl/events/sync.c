/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Request and answer have the same form. Each side tells what it has, and sends what it believes the other to lack:
 *
 *	ringlet-events 1 NODE
 *	have NAME SIZE			for each segment
 *	data NAME OFFSET LENGTH		followed by so many bytes
 *	end
 *
 * So a new event takes one round trip, and the same exchange fills a node that was away or has been reinstalled.
 */
#include "store.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "ringctl/commands.h"
#include "ringctl/node_run.h"
#include "sys/log/event_log.h"
#include "sys/os/clock.h"

#define HEADER "ringlet-events 1 "
#define MESSAGE_BYTES (2 << 20) /* of data; one segment more may follow */
#define ROUNDS_MAX 64		/* enough for the whole log */

/* Seconds. */
#define TIMEOUT 60
#define LINGER 10 /* events come in bursts, which then share the connections */
#define RETRY_FIRST 10
#define RETRY_MAX 600

/* --- messages ------------------------------------------------------------------------------- */

static struct text compose(const struct event_store *store, const struct segments *theirs)
{
	struct segments ours = event_store_list(store);
	struct text message = TEXT_NULL;
	char name[SEGMENT_NAME];
	text_add(&message, HEADER "%d\n", store->self->node);
	for (size_t i = 0; i < ours.count; i++)
		text_add(&message, "have %s %" PRIu64 "\n", segment_name(&ours.list[i], name), ours.list[i].size);
	for (size_t i = 0; i < ours.count && message.length < MESSAGE_BYTES; i++) {
		const struct segment *segment = &ours.list[i];
		const uint64_t offset = segments_size_of(theirs, segment);
		size_t length = 0;
		char *bytes = offset < segment->size ? event_store_read(store, segment, &length) : NULL;
		if (bytes && offset < length) {
			text_add(&message, "data %s %" PRIu64 " %" PRIu64 "\n", segment_name(segment, name), offset,
				 length - offset);
			text_add_bytes(&message, bytes + offset, length - offset);
		}
		free(bytes);
	}
	text_add(&message, "end\n");
	segments_free(&ours);
	return message;
}

struct received {
	int node;
	struct segments have;
	bool had_data;
};

/* Stores the message's data. 0; -1: errno, which is EPROTO for a message that is cut off or is none. */
static int receive(const struct event_store *store, const char *message, size_t length, struct received *got)
{
	const char *end = message + length,
		   *at = memmem(message, length, HEADER, strlen(HEADER)); /* a login may print */
	*got = (struct received){0};
	for (const char *newline; at && (newline = memchr(at, '\n', (size_t)(end - at)));) {
		char line[200], name[SEGMENT_NAME];
		struct segment segment;
		uint64_t number, count;
		text_fit(line, sizeof line, "%.*s", (int)(newline - at), at);
		at = newline + 1;
		if (strcmp(line, "end") == 0) {
			segments_sort(&got->have);
			return 0;
		}
		if (sscanf(line, "have %79s %" SCNu64, name, &number) == 2 && segment_parse(&segment, name, number)) {
			segments_add(&got->have, &segment);
		} else if (sscanf(line, "data %79s %" SCNu64 " %" SCNu64, name, &number, &count) == 3) {
			if (count > (uint64_t)(end - at))
				break;
			if (segment_parse(&segment, name, 0) &&
			    event_store_copy(store, &segment, number, at, count) < 0)
				return -1;
			got->had_data = true;
			at += count;
		} else if (starts_with(line, HEADER)) {
			got->node = (int)strtol(line + strlen(HEADER), NULL, 10);
		}
	}
	errno = EPROTO;
	return -1;
}

int event_sync_answer(const struct event_store *store, const char *message, size_t length)
{
	struct received got;
	const int result = receive(store, message, length, &got), why = errno;
	if (result == 0) {
		struct text answer = compose(store, &got.have);
		fwrite(answer.s, 1, answer.length, stdout);
		text_free(&answer);
		event_gap_set(store, got.node, NULL);
	}
	segments_free(&got.have);
	errno = why;
	return result;
}

/* --- the spool ------------------------------------------------------------------------------ */

struct peer {
	struct segments have; /* as it last said; at first, what this node had at its start */
	bool pending, noted;  /* noted: the listing tells of its failure */
	double due, delay;
};

struct sync {
	const struct event_store *store;
	struct peer peer[NODES_MAX + 1]; /* by number. This node's entry is for storing its spool */
	double last_change;
};

static void changed(struct sync *sync)
{
	const struct self *self = sync->store->self;
	for (int node = 1; node <= self->cluster.n; node++)
		sync->peer[node].pending |= node != self->node;
	sync->last_change = clock_now();
}

static void set_outcome(struct peer *peer, bool done)
{
	peer->pending = !done;
	peer->delay = done ? 0 : clock_sooner(clock_later(2 * peer->delay, RETRY_FIRST), RETRY_MAX);
	peer->due = done ? 0 : clock_now() + peer->delay;
}

/* Each node gets them, as this one cannot pass them on later. The listing shows equal lines once. */
static bool hand_over(const struct self *self, const struct text *lines)
{
	bool taken = false;
	for (int node = 1; node <= self->cluster.n; node++) {
		struct run r = {.argv = RUN_ARGV("ringctl", "event-log", "take"),
				.input = lines->s,
				.input_length = lines->length,
				.seconds = TIMEOUT};
		const char *name = self->cluster.node[node - 1].name; /* this node's Corosync may hang with its disks */
		taken |= node != self->node && node_run_by(name, node_run_patience(self), node_run_shared(), &r) == 0;
		run_free(&r);
	}
	return taken;
}

void event_sync_hand_over(const struct event_store *store)
{
	struct spooled spooled;
	spool_read(&spooled, store);
	if (spooled.lines.s)
		hand_over(store->self, &spooled.lines);
	spool_end(&spooled, false);
}

static void note_failure(const struct event_store *store)
{
	char *note = xasprintf("this node cannot store events (%s); ask another node", strerror(errno));
	event_gap_set(store, store->self->node, note);
	free(note);
}

static void record_overflow(const char *root)
{
	if (unlink(path_format("%s" EVENT_SPOOL_OVERFLOW, root).s) == 0)
		EVENT_LOG(root, .kind = "node", .code = "events-lost",
			  .text = "has lost some events before this one, because it could not store them");
}

static void flush(struct sync *sync, bool may_hand_over)
{
	const struct event_store *store = sync->store;
	struct peer *own = &sync->peer[store->self->node];
	struct spooled spooled;
	if (clock_now() < own->due)
		return;
	spool_read(&spooled, store);
	bool done = !spooled.lines.s;
	if (!done && event_store_add(store, spooled.lines.s) == 0) {
		event_gap_set(store, store->self->node, NULL);
		changed(sync);
		done = true;
	} else if (!done) {
		note_failure(store);
		done = may_hand_over && hand_over(store->self, &spooled.lines);
	}
	if (done || may_hand_over)
		set_outcome(own, done);
	const bool emptied = done && spooled.paths.count;
	spool_end(&spooled, done);
	if (emptied)
		record_overflow(store->root);
}

/* A node that does not answer must not keep new events from the disk. */
static void flush_meanwhile(void *sync)
{
	flush(sync, false);
}

/* --- the other nodes ------------------------------------------------------------------------ */

static bool is_equal(const struct event_store *store, const struct segments *theirs)
{
	struct segments ours = event_store_list(store);
	bool equal = ours.count == theirs->count;
	for (size_t i = 0; i < ours.count && equal; i++)
		equal = segments_size_of(theirs, &ours.list[i]) == ours.list[i].size;
	segments_free(&ours);
	return equal;
}

enum outcome { EQUAL, UNEQUAL, FAILED };

static enum outcome round_trip(struct sync *sync, int node)
{
	const struct event_store *store = sync->store;
	struct peer *peer = &sync->peer[node];
	struct text request = compose(store, &peer->have);
	struct received got = {0};
	struct run r = {.argv = RUN_ARGV("ringctl", "event-log", "exchange"),
			.input = request.s,
			.input_length = request.length,
			.seconds = TIMEOUT,
			.tick = flush_meanwhile,
			.user = sync};
	enum outcome outcome = FAILED;
	const bool answered = node_run(store->self, node, &r) == 0;
	if (answered && receive(store, r.output, r.output_length, &got) == 0) {
		segments_free(&peer->have);
		peer->have = got.have;
		got.have = (struct segments){0};
		outcome = is_equal(store, &peer->have) ? EQUAL : UNEQUAL;
		if (got.had_data)
			changed(sync);
	} else if (answered && errno != EPROTO) {
		note_failure(store);
	}
	segments_free(&got.have);
	run_free(&r);
	text_free(&request);
	return outcome;
}

static bool has_note(const struct event_store *store, int node)
{
	char *note = event_gap_reason(store, node);
	const bool found = note;
	free(note);
	return found;
}

/* A node that is back asks this one, which removes the note. */
static bool is_due(const struct sync *sync, int node)
{
	const struct peer *peer = &sync->peer[node];
	return peer->pending && (clock_now() >= peer->due || (peer->noted && !has_note(sync->store, node)));
}

static void exchange(struct sync *sync, int node)
{
	enum outcome outcome = UNEQUAL;
	for (int round = 0; round < ROUNDS_MAX && outcome == UNEQUAL; round++)
		outcome = round_trip(sync, node);
	char *note = xasprintf("the last exchange with %s failed, so its newest events may be missing",
			       sync->store->self->cluster.node[node - 1].name);
	event_gap_set(sync->store, node, outcome == EQUAL ? NULL : note);
	sync->peer[node].noted = has_note(sync->store, node);
	set_outcome(&sync->peer[node], outcome == EQUAL);
	free(note);
}

/* True: something is left to do. */
static bool pass(struct sync *sync)
{
	const struct self *self = sync->store->self;
	bool pending = false;
	flush(sync, true);
	for (int i = 1; i < self->cluster.n; i++) {
		const int node = (self->node - 1 + i) % self->cluster.n + 1;
		if (is_due(sync, node))
			exchange(sync, node);
	}
	for (int node = 1; node <= self->cluster.n; node++)
		pending |= sync->peer[node].pending;
	return pending;
}

void event_sync(const struct event_store *store, bool once)
{
	struct sync sync = {.store = store};
	for (int node = 1; node <= store->self->cluster.n; node++)
		sync.peer[node].have = event_store_list(store);
	changed(&sync);
	while ((pass(&sync) || clock_now() < sync.last_change + LINGER) && !once)
		clock_pause(0.5);
	for (int node = 1; node <= store->self->cluster.n; node++)
		segments_free(&sync.peer[node].have);
}
