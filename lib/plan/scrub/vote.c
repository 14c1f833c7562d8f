/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/scrub/vote.h"

#define MAJORITY 3

#define SMALL_SHARE 100 /* resyncs of up to this part of the written data have hardly met a given block */

static bool differ(const struct copy *a, const struct copy *b)
{
	return a->readable && b->readable && !fingerprint_equal(a->print, b->print);
}

bool copies_agree(const struct copies *copies)
{
	FOR_EACH_COPY (a, copies)
		FOR_EACH_COPY (b, copies)
			if (differ(a, b))
				return false;
	return true;
}

bool copies_are_readable(const struct copies *copies)
{
	FOR_EACH_COPY (c, copies)
		if (!c->readable)
			return false;
	return true;
}

bool copies_have_metadata(const struct copies *copies)
{
	FOR_EACH_COPY (c, copies)
		if (c->readable && c->metadata)
			return true;
	return false;
}

static bool is_split(const struct copies *copies, int replica)
{
	FOR_EACH_COPY (a, copies)
		FOR_EACH_COPY (b, copies)
			if (a->replica == replica && b->replica == replica && differ(a, b))
				return true;
	return false;
}

/* Of copies that differ. */
static int find_odd(const struct copies *copies)
{
	FOR_EACH_COPY (odd, copies) {
		struct copies rest = {.count = 0};
		FOR_EACH_COPY (c, copies)
			if (c != odd && c->readable)
				rest.copy[rest.count++] = *c;
		if (rest.count >= MAJORITY && copies_agree(&rest) && is_split(copies, odd->replica))
			return (int)(odd - copies->copy);
	}
	return -1;
}

int copies_choose(const struct copies *copies, bool decided, int replica)
{
	const int odd = decided ? find_odd(copies) : -1;
	int chosen = -1, most = -1;
	FOR_EACH_COPY (c, copies) {
		const int index = (int)(c - copies->copy);
		int against = 0;
		FOR_EACH_COPY (other, copies)
			against += differ(c, other);
		if (c->readable && c->replica == replica && index != odd && against > most) {
			chosen = index;
			most = against;
		}
	}
	return chosen;
}

static bool is_known(const struct vote_facts *f, int replica)
{
	return f->baseline.time && f->history[replica].id && f->history[replica].id == f->baseline.history[replica].id;
}

/* Bytes since the baseline. A node that has lost its history may have fetched anything from the other one. */
static uint64_t sent_by(const struct vote_facts *f, int replica)
{
	return is_known(f, 0) && is_known(f, 1) ? f->history[replica].resynced - f->baseline.history[replica].resynced
						: UINT64_MAX;
}

static bool guest_can_split(const struct vote_facts *f, int replica)
{
	return !f->encrypted && (replica == f->primary || !is_known(f, replica) ||
				 f->history[replica].uses != f->baseline.history[replica].uses);
}

struct vote vote_decide(const struct vote_facts *f)
{
	if (copies_agree(f->copies))
		return (struct vote){.result = VOTE_EQUAL, .odd = -1};
	if (f->owner == OWNER_NONE && !copies_have_metadata(f->copies))
		return (struct vote){.result = VOTE_UNUSED, .odd = -1};
	struct vote vote = {.odd = find_odd(f->copies), .excused = f->owner == OWNER_GUEST};
	for (int replica = 0; replica < 2; replica++)
		if (is_split(f->copies, replica)) {
			vote.split = true;
			vote.excused = vote.excused && (f->was_excused || guest_can_split(f, replica));
		}
	const uint64_t sent = vote.odd >= 0 ? sent_by(f, f->copies->copy[vote.odd].replica) : UINT64_MAX;
	vote.result = sent || f->was_undecided ? VOTE_UNDECIDED : VOTE_OUTVOTED;
	vote.likely = vote.result == VOTE_UNDECIDED && sent <= f->baseline.written / SMALL_SHARE &&
		      (!f->was_undecided || f->was_likely);
	return vote;
}
