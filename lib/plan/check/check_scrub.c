/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the comparisons of this node's two volumes have found. The other node of a volume has the same record. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "plan/check/evaluation.h"
#include "plan/health/bad_block.h"
#include "plan/scrub/scrub_record.h"

#define NAMED 3 /* files or disks in a finding */

static void add_once(struct argv *names, char *name)
{
	if (!names->count || word_index((const char *const *)names->word, name) < 0)
		argv_add(names, "%s", name);
	free(name);
}

/* Frees the names. */
static void add_names(struct text *text, struct argv *names)
{
	const size_t named = names->count > NAMED ? NAMED : names->count;
	for (size_t i = 0; i < named; i++)
		text_add(text, "%s%s", list_joint(i, names->count, " and "), names->word[i]);
	if (names->count > named)
		text_add(text, " and %zu more", names->count - named);
	argv_free(names);
}

/* As long as a guest may have caused them all, they are a note. */
static void check_differences(struct evaluation *e, const struct scrub_record *r, const char *volume, bool decided)
{
	struct argv files = ARGV_NULL, disks = ARGV_NULL;
	struct text text = TEXT_NULL;
	const size_t count = scrub_count(r, decided);
	bool excused = true;
	if (!count)
		return;
	for (const struct difference *d = r->difference; d < r->difference + r->differences; d++)
		if (d->decided == decided) {
			add_once(&files, difference_where(d, volume));
			if (decided || (d->likely && !d->excused))
				add_once(&disks, scrub_disk_name(&d->disk));
			excused = excused && d->excused;
		}
	text_add(&text, "the copies of %zu block%s of %s differ, in ", count, count == 1 ? "" : "s", volume);
	add_names(&text, &files);
	if (decided) {
		text_add(&text, ", and the others outvote ");
		add_names(&text, &disks);
	} else {
		text_add(&text, ", and no vote can tell which is right%s",
			 disks.count ? "; the wrong data are probably on " : "");
		add_names(&text, &disks);
	}
	struct finding *f = found(e, decided ? CHECK_BLOCKS_OUTVOTED : CHECK_BLOCKS_UNDECIDED, volume, "%s%s", text.s,
				  excused ? " (a guest that swaps can cause that, without harm)" : "");
	finding_offer(f, "to choose", "ringctl repair %s", volume);
	f->urgency = excused ? URGENCY_NOTE : URGENCY_WARNING;
	text_free(&text);
}

static void check_age(struct evaluation *e, const struct scrub_record *r, const char *volume)
{
	const int64_t age = e->facts->date - (r->last.ended ?: r->since);
	if (r->since && age > SCRUB_OVERDUE && !e->facts->alone)
		finding_offer(found(e, CHECK_SCRUB_OVERDUE, volume,
				    "the copies of %s have not been compared for %" PRId64 " days", volume,
				    age / (int64_t)ONE_DAY),
			      "to do it now, or to see what prevents it", "ringctl scrub %s", volume);
}

/* A new disk in its place has another serial number. */
static bool is_disk(struct evaluation *e, const struct scrub_disk *named, const struct set_disk *d)
{
	return strcmp(named->node, node_name(e, e->facts->node)) == 0 && named->number == d->number &&
	       strcmp(named->serial, d->disk.serial) == 0;
}

/* Once can be chance. A disk has to stay as long as it may have the only good copy of a block. */
static void check_strikes(struct evaluation *e, const struct set_disk *d)
{
	uint64_t blocks = 0, passes = 0;
	for (int minor = 0; minor < 2; minor++) {
		const struct scrub_record *r = e->facts->scrub[minor];
		for (size_t i = 0; r && i < r->differences; i++)
			if (!r->difference[i].decided && !r->difference[i].excused &&
			    is_disk(e, &r->difference[i].disk, d))
				return;
		for (size_t i = 0; r && i < r->strikes; i++)
			if (is_disk(e, &r->strike[i].disk, d)) {
				passes++;
				blocks += r->strike[i].blocks;
			}
	}
	if (d->state != SET_IN_SYNC || (passes < 2 && blocks <= BAD_MOST))
		return;
	char *subject = xasprintf("%d", d->number), *name = disk_set_name_of(d);
	finding_offer(found(e, CHECK_DISK_WRONG_DATA, subject,
			    "%s has differed from all other copies in %" PRIu64 " blocks within a year", name, blocks),
		      "when you have a new disk", "ringctl disk fail %s", d->disk.name);
	free(name);
	free(subject);
}

void check_scrub(struct evaluation *e)
{
	for (int minor = 0; minor < 2; minor++) {
		const struct scrub_record *r = e->facts->scrub[minor];
		const char *volume = health_volume_plan(e->facts, minor)->name;
		if (!r)
			continue;
		check_differences(e, r, volume, true);
		check_differences(e, r, volume, false);
		check_age(e, r, volume);
	}
	for (unsigned i = 0; i < e->facts->disks.count; i++)
		check_strikes(e, &e->facts->disks.disk[i]);
}
