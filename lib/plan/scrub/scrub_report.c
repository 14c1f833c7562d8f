/* SPDX-License-Identifier: GPL-3.0-or-later */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/date.h"
#include "base/num.h"
#include "base/text.h"
#include "plan/disk/node_ids.h"
#include "plan/scrub/scrub_record.h"

#define GUESTS "/guests/"
#define FRESH (7 * 24 * 3600L) /* a comparison that has ended since is good enough for a replacement */

size_t scrub_count(const struct scrub_record *r, bool decided)
{
	size_t count = 0;
	for (size_t i = 0; i < r->differences; i++)
		count += r->difference[i].decided == decided;
	return count;
}

bool scrub_is_harmless(const struct scrub_record *r)
{
	for (size_t i = 0; i < r->differences; i++)
		if (!r->difference[i].excused)
			return false;
	return !r->last.unlisted;
}

static uint64_t differing(const struct scrub_record *r)
{
	return r->differences + (r->current.unlisted > r->last.unlisted ? r->current.unlisted : r->last.unlisted);
}

static int percent_of(const struct scrub_pass *pass)
{
	return pass->size ? (int)(100 * pass->done.at / pass->size) : 0;
}

char *scrub_summary(const struct scrub_record *r)
{
	struct text text = TEXT_NULL;
	const uint64_t count = differing(r);
	if (r->last.ended)
		text_add(&text, "%" PRIu64 " copies of %s were compared on %s", r->last.copies,
			 size_text(r->last.done.compared).s, date_format("%Y-%m-%d", r->last.ended).s);
	else
		text_add(&text, "its copies have not been compared yet");
	if (count)
		text_add(&text, "; %" PRIu64 " %s", count, count == 1 ? "block differs" : "blocks differ");
	else if (r->last.ended)
		text_add(&text, ", and agree");
	if (r->last.done.unread)
		text_add(&text, "; a disk could not read its copy of %s", size_text(r->last.done.unread).s);
	if (r->current.begun)
		text_add(&text, "; a comparison is at %d %%", percent_of(&r->current));
	return text_take(&text);
}

struct json_object *scrub_summary_json(const struct scrub_record *r, bool all)
{
	struct json_object *o = json_object_new_object();
	char *text = scrub_summary(r);
	json_put_string(o, "text", text);
	free(text);
	json_put_nonzero(o, "compared", r->last.ended);
	json_put_nonzero(o, "copies", (int64_t)r->last.copies);
	json_put_number(o, "bytes", (int64_t)r->last.done.compared);
	json_put_number(o, "unread", (int64_t)r->last.done.unread);
	json_put_number(o, "unused", (int64_t)r->last.done.unused);
	json_put_number(o, "differing", (int64_t)differing(r));
	json_put_tenths(o, "percent", r->current.begun ? percent_of(&r->current) : -1);
	struct json_object *list = all ? json_put_array(o, "differences") : NULL;
	for (size_t i = 0; all && i < r->differences; i++) {
		struct json_object *item = json_add_object(list);
		char *guest = difference_guest(&r->difference[i]);
		difference_put(item, &r->difference[i]);
		json_put_text(item, "guest", guest);
		free(guest);
	}
	return o;
}

char *scrub_before_replacement(const struct scrub_record *r, const char *volume, int64_t now)
{
	char *summary = scrub_summary(r), *text;
	if (differing(r))
		text = xasprintf("%s: %s; the right copy may be among those that go, so first run: ringctl scrub "
				 "--status",
				 volume, summary);
	else if (now - r->last.ended > FRESH)
		text = xasprintf("%s: %s; to be sure of the copies that remain, first run: ringctl scrub", volume,
				 summary);
	else
		text = xasprintf("%s: %s", volume, summary);
	free(summary);
	return text;
}

char *difference_guest(const struct difference *d)
{
	const char *name = starts_with(d->path, GUESTS) ? d->path + strlen(GUESTS) : "", *end = strchr(name, '/');
	return xstrndup(name, end && *name != '.' ? (size_t)(end - name) : 0);
}

char *difference_where(const struct difference *d, const char *volume)
{
	char *guest = difference_guest(d);
	char *where = *guest	 ? xasprintf("%s of guest %s", d->path + strlen(GUESTS) + strlen(guest) + 1, guest)
		      : *d->path ? xasprintf(VOLUME_FOLDER "%s", volume, d->path)
				 : xstrdup("the file system's own data");
	free(guest);
	return where;
}

char *scrub_disk_name(const struct scrub_disk *disk)
{
	return disk->number ? xasprintf("disk %d of %s", disk->number, disk->node)
			    : xasprintf("a disk of %s", disk->node);
}
