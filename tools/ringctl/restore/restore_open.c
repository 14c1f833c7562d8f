/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the backups to restore from, at one destination or at both. */
#include <time.h>

#include "restore.h"
#include "ringctl/restic/restic.h"
#include "sys/pacemaker/backup_attrs.h"

static int open_one(struct repository *r, const struct guest_site *site, bool copy, unsigned timeout,
		    struct report *report)
{
	*r = (struct repository){0};
	struct report why = REPORT_NULL;
	int result = restic_begin_at(&site->self, site->root, copy, &why) < 0
			     ? -1
			     : repository_read(r, &site->self, timeout, &why);
	if (r->catalog.damaged) { /* one bad file must not keep all guests away */
		result = backup_attrs_query(&r->attrs, &site->self.profile, report);
		repository_set_damaged(r->node, report);
	}
	for (size_t i = 0; i < why.count; i++)
		report_add(report, result ? SEVERITY_ERROR : SEVERITY_WARNING, why.messages[i].where, "%s",
			   why.messages[i].text);
	report_free(&why);
	r->listing[copy] = result < 0		? LISTING_FAILED
			   : result		? LISTING_ABSENT
			   : r->catalog.damaged ? LISTING_DAMAGED
						: LISTING_COMPLETE;
	if (result != 0)
		return result;
	r->ours[copy] = repository_is_ours(r);
	for (size_t i = 0; i < r->catalog.count; i++)
		r->catalog.list[i].copy = copy;
	r->foreign = !r->ours[copy] && !backup_attrs_find(&r->attrs, ATTR_FOREIGN, restic_attr_suffix()) &&
		     backup_attrs_set_time(r->node, ATTR_FOREIGN, restic_attr_suffix(), time(NULL), report) == 0;
	return 0;
}

/* A first destination that is new since the loss must not be taken for all that there is. */
static bool is_enough(const struct repository *first)
{
	const int64_t since = backup_attrs_time(&first->attrs, ATTR_COPYING, "");
	for (size_t i = 0; i < first->catalog.count; i++)
		if (!first->ours[0] || first->catalog.list[i].time < since)
			return true;
	return first->catalog.count && backup_attrs_find(&first->attrs, ATTR_COPIED, "");
}

static int open_both(struct repository *r, const struct guest_site *site, struct report *report)
{
	struct repository other;
	struct report why[2] = {REPORT_NULL, REPORT_NULL};
	const int first = open_one(r, site, false, RESTIC_ONE_OF_TWO, &why[0]);
	const int second = open_one(&other, site, true, RESTIC_ONE_OF_TWO, &why[1]);
	const enum listing listing[2] = {r->listing[0], other.listing[1]};
	const bool foreign = r->foreign || other.foreign;
	int result = first < 0 || second < 0 ? -1 : first;
	if (first == 0 && second == 0) {
		catalog_merge(&r->catalog, &other.catalog);
		r->ours[1] = other.ours[1];
	} else if (second == 0 && other.catalog.count) {
		repository_free(r);
		*r = other;
		other = (struct repository){0};
		result = 0;
	} else if (first == 0 && is_enough(r)) {
		result = 0;
	}
	for (int i = 0; i < 2; i++) {
		r->listing[i] = listing[i];
		if (why[i].count)
			report_add(report, result ? SEVERITY_ERROR : SEVERITY_WARNING,
				   i ? "second destination" : "first destination", "%s", why[i].messages[0].text);
		report_free(&why[i]);
	}
	r->foreign = foreign;
	repository_free(&other);
	return result;
}

int restore_open(struct repository *repository, const struct guest_site *site, enum restore_from from,
		 struct report *report)
{
	if (from == FROM_EITHER && site->self.profile.backup_copy_to)
		return open_both(repository, site, report);
	return open_one(repository, site, from == FROM_COPY, 0, report);
}

int restore_open_other(struct repository *repository, const struct guest_site *site, bool copy, struct report *report)
{
	return open_one(repository, site, !copy, RESTIC_ONE_OF_TWO, report);
}

const char *restore_source(const struct guest_site *site, bool copy)
{
	return !site->self.profile.backup_copy_to ? ""
	       : copy				  ? ", from the second destination"
						  : ", from the first destination";
}
