/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/backup/changes.h"

#include <string.h>
#include <sys/param.h>

#define PIECES_MIN 256 /* 1 GiB; one update rewrites most of a smaller guest */
#define HISTORY 64     /* backups that show what is usual */
#define USUAL 20       /* percent, until there are two of them */
#define MARGIN 30      /* percentage points above the usual */

static const struct snapshot *previous(const struct snapshots *snapshots, const struct snapshot *s)
{
	return s > snapshots->list && strcmp(s[-1].guest, s->guest) == 0 ? s - 1 : NULL;
}

/* A new password renames all pieces. A guest that was almost empty is being installed. */
int changes_percent(const struct snapshots *snapshots, const struct snapshot *s)
{
	const struct snapshot *before = previous(snapshots, s);
	if (!before || before->format < 2 || s->format != before->format || before->files < PIECES_MIN || !s->files ||
	    (*before->key && *s->key && strcmp(before->key, s->key) != 0))
		return -1;
	return (int)(100 * MIN(s->new_files, s->files) / s->files);
}

/* The second highest: a peak that recurs is usual, and a single one hides no later attack. */
static int usual_percent(const struct snapshots *snapshots, const struct snapshot *s)
{
	int highest = -1, second = -1;
	for (int i = 0; i < HISTORY && (s = previous(snapshots, s)); i++) {
		const int percent = changes_percent(snapshots, s);
		second = MAX(second, MIN(highest, percent));
		highest = MAX(highest, percent);
	}
	return second < 0 ? USUAL : second;
}

const struct snapshot *changes_first_unusual(const struct snapshots *snapshots, const struct snapshot *last,
					     int64_t since)
{
	const struct snapshot *found = NULL;
	for (const struct snapshot *s = last; s && s->time > since; s = previous(snapshots, s))
		if (s->new_files >= PIECES_MIN && changes_percent(snapshots, s) >= usual_percent(snapshots, s) + MARGIN)
			found = s;
	return found;
}
