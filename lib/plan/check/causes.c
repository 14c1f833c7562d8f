/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/check/causes.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"

/* What DRBD or a ping says on a node involves that node too. */
static bool touches(const struct finding *f, const char *node, const char *observer)
{
	const enum check_part part = checks[f->check].part;
	const bool first_hand = (part == PART_VOLUME || part == PART_NETWORK) && !(f->flags & CHECK_IS_INDIRECT);
	return finding_involves(f, node) || strcmp(f->node, node) == 0 || (first_hand && strcmp(node, observer) == 0);
}

/* A cause explains only what touches all of its nodes. Without quorum or power, nothing runs anywhere. */
static bool explains(const struct finding *cause, const struct finding *f, const char *observer)
{
	const unsigned kind = checks[cause->check].is & checks[f->check].follows;
	if (!kind || cause->check >= f->check)
		return false;
	if (kind & (CAUSE_QUORUM | CAUSE_POWER))
		return true;
	for (size_t i = 0; i < cause->involves.count; i++)
		if (!touches(f, cause->involves.word[i], observer))
			return false;
	return !*cause->node || touches(f, cause->node, observer);
}

static const struct finding *cause_of(const struct findings *all, const struct finding *f, const char *observer)
{
	const struct finding *best = NULL;
	FOR_EACH_FINDING (other, all)
		if (explains(other, f, observer) && (!best || other->check < best->check))
			best = other;
	return best;
}

void findings_fold(struct findings *all, const char *observer)
{
	FOR_EACH_FINDING (f, all) {
		const struct finding *root = f;
		for (const struct finding *next; (next = cause_of(all, root, observer));)
			root = next;
		if (root == f || *f->cause)
			continue;
		free(f->cause);
		f->cause = *root->cause ? xstrdup(root->cause) : finding_id(root);
	}
	findings_sort(all);
}

void findings_fold_relayed(struct findings *all, const char *observer)
{
	FOR_EACH_FINDING (f, all) {
		const struct finding *cause = *f->cause || *f->relayed_from ? NULL : cause_of(all, f, observer);
		if (!cause || !*cause->relayed_from)
			continue;
		char *was = finding_id(f), *id = finding_id(cause);
		FOR_EACH_FINDING (symptom, all)
			if (symptom == f || strcmp(symptom->cause, was) == 0)
				finding_set(&symptom->cause, "%s", id);
		free(id);
		free(was);
	}
}

enum urgency findings_urgency(const struct findings *all, const struct finding *cause)
{
	enum urgency most = cause->urgency;
	char *id = finding_id(cause);
	FOR_EACH_FINDING (f, all)
		if (f->urgency > most && strcmp(f->cause, id) == 0)
			most = f->urgency;
	free(id);
	return most;
}

const char *findings_label(const struct findings *all, const struct finding *cause)
{
	return cause->in_progress ? "in progress" : urgency_name(findings_urgency(all, cause));
}

/* The keys in the order of their weight. The last one keeps equal findings in the order in which they were found. */
struct ranked {
	struct finding finding;
	long key[8];
};

static int compare(const void *a, const void *b)
{
	const struct ranked *x = a, *y = b;
	for (size_t i = 0; i < sizeof x->key / sizeof *x->key; i++)
		if (x->key[i] != y->key[i])
			return x->key[i] < y->key[i] ? -1 : 1;
	return 0;
}

void findings_sort(struct findings *all)
{
	struct ranked *ranked = xcalloc(all->count + 1, sizeof *ranked);
	FOR_EACH_FINDING (f, all) {
		const struct finding *cause = *f->cause ? findings_by_id(all, f->cause) : NULL,
				     *root = cause ? cause : f;
		const enum urgency urgency = findings_urgency(all, root);
		const bool quiet = root->muted_until && (urgency < URGENCY_CRITICAL || urgency == root->urgency);
		const bool note = f->urgency == URGENCY_NOTE;
		ranked[f - all->list] = (struct ranked){*f,
							{note, quiet, note ? 0 : -(long)urgency,
							 note ? 0 : !!(root->flags & CHECK_HEALS) + root->in_progress,
							 note ? 0 : root->check, note ? 0 : root - all->list,
							 note ? 0 : f->check, f - all->list}};
	}
	qsort(ranked, all->count, sizeof *ranked, compare);
	for (size_t i = 0; i < all->count; i++)
		all->list[i] = ranked[i].finding;
	free(ranked);
}
