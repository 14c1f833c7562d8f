/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "repair.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "backup.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/backup/backup_names.h"
#include "plan/cib/ha_names.h"
#include "plan/profile/destination.h"
#include "ringctl/restic/restic.h"
#include "sys/host/destination_access.h"
#include "sys/os/await.h"
#include "sys/os/publish.h"
#include "sys/pacemaker/backup_attrs.h"

#define PACKS_AT_ONCE 16 /* restic leaves a copy of each in its folder */
#define STORE_TRIES 2	 /* restic fails the backup in which it stores a lost block again */

#define WORDS(argv) ((const char *const *)(argv).word)

/* --- facts ---------------------------------------------------------------------------------------------- */

static int read_repository(struct backup_repair *p)
{
	repository_free(&p->repository);
	return repository_read(&p->repository, p->self, 0, p->report) == 0 ? 0 : -1;
}

/* The cache may still have a sound copy of a damaged file. */
static int find_unreadable(struct backup_repair *p)
{
	struct run r;
	char file[65];
	int result = restic_run(&r, RUN_ARGV("snapshots", "--json", "--no-lock", "--no-cache", "--path=/none"),
				"repository", p->report);
	if (r.status == RESTIC_NO_REPOSITORY)
		report_error(p->report, "repository", "does not exist, or its file 'config' is gone");
	for (const char *at = r.errors; result == 0 && (at = failure_of_listing(at, file)); at++)
		if (*file)
			argv_add(&p->unreadable, "%s", file);
		else
			result = report_error(p->report, "repository", "%.*s", (int)strcspn(at, "\n"), at);
	p->facts.unreadable = p->unreadable.count;
	run_free(&r);
	return result;
}

/*
 * part: of the data that it reads; 0: none. Returns 0; 1: it has found errors; -1: it has not come to its end. It takes
 * no lock, so backups go on. restic also calls a pack broken if the connection ended within it.
 */
static int check(struct backup_repair *p, unsigned part)
{
	struct run r;
	struct report why = REPORT_NULL;
	const struct path data = path_format("--read-data-subset=%u/%d", part, CHECK_PARTS);
	int result =
		-restic_run(&r, RUN_ARGV("check", "--json", "--no-lock", part ? data.s : NULL), "repository", &why);
	struct json_object *summary = restic_summary(&r), *pack;
	if (result && (!json_int(summary, "num_errors") || failure_is_outage(r.errors) || r.status < 0))
		result = report_error(p->report, "repository", "could not be read to the end: %s",
				      why.count ? why.messages[0].text : "it is gone");
	argv_free(&p->packs);
	for (size_t i = 0; result > 0 && (pack = json_item(summary, "broken_packs", i)); i++)
		argv_add(&p->packs, "%s", json_object_get_string(pack));
	json_object_put(summary);
	report_free(&why);
	run_free(&r);
	return result;
}

static int find_lacking(struct backup_repair *p, struct report *report)
{
	lacking_free(&p->lacking);
	return restic_find_lacking(&p->lacking, NULL, report);
}

static int probe_again(struct backup_repair *p)
{
	return read_repository(p) < 0 ? -1 : find_lacking(p, p->report);
}

bool backup_repair_is_damaged(const struct backup_repair *p, const struct backup *s)
{
	return lacking_has(&p->lacking, s->id);
}

int backup_repair_probe(struct backup_repair *p)
{
	struct repository *r = &p->repository;
	struct report why = REPORT_NULL;
	if (find_unreadable(p) < 0)
		return -1;
	if (repository_read(r, p->self, 0, &why) != 0 &&
	    (!r->catalog.damaged || backup_attrs_query(&r->attrs, &p->self->profile, p->report) < 0))
		report_append(p->report, &why);
	report_free(&why);
	if (p->report->errors)
		return -1;
	if (!repository_is_ours(r))
		return report_error(p->report, "backup", HA_FOREIGN_BACKUPS);
	const int errors = check(p, 0);
	p->facts.errors = errors > 0;
	p->facts.noted = repository_spoiled(r) || r->catalog.record.damage != DAMAGE_NONE;
	p->facts.unread = mending_unread(&r->catalog.record, repository_spoiled(r));
	p->facts.two = p->self->profile.backup_copy_to;
	if (errors > 0)
		find_lacking(p, NULL);
	return errors < 0 ? -1 : 0;
}

/* --- the repository's files ----------------------------------------------------------------------------- */

static int rename_by_sftp(const struct destination *dest, const char *from, const char *to, struct report *report)
{
	struct argv words = ARGV_NULL;
	char options[] = DEST_SSH_OPTIONS, *rest = options, *batch = xasprintf("rename %s %s\n", from, to);
	const char *in_home = starts_with(dest->name, "sftp://") ? dest->path + (*dest->path == '/') : dest->path;
	argv_extend(&words, RUN_ARGV("sftp", "-S", "ssh", "-b", "-"));
	while (rest)
		argv_add(&words, "%s", strsep(&rest, " "));
	if (dest->port)
		argv_pair(&words, "-P", "%u", dest->port);
	argv_add(&words, "%s%s%s:%s", dest->user ?: "", dest->user ? "@" : "", dest->host, in_home);
	struct run r = {.argv = WORDS(words), .input = batch, .input_length = strlen(batch), .seconds = 120};
	const int result = run(&r) == 0 ? 0 : report_error(report, from, "cannot be moved: %s", r.reason);
	run_free(&r);
	argv_free(&words);
	free(batch);
	return result;
}

/* restic 0.18 cannot forget a snapshot that it cannot read. A share is mounted, and so a folder here. */
static int set_aside(struct backup_repair *p)
{
	struct destination dest;
	const char *place = getenv("RESTIC_REPOSITORY") ?: "";
	int result = 0;
	destination_parse(&dest, place);
	for (size_t i = 0; i < p->unreadable.count && !await_cancelled; i++) {
		const struct path from = path_format("snapshots/%s", p->unreadable.word[i]),
				  to = path_format("damaged-%s", p->unreadable.word[i]);
		if (dest.kind == DEST_SFTP)
			result |= rename_by_sftp(&dest, from.s, to.s, p->report);
		else if (*place != '/')
			result = report_error(p->report, from.s,
					      "is damaged, and only the server can remove it. Delete that file there, "
					      "and run this again");
		else if (publish_rename(path_format("%s/%s", place, from.s).s, path_format("%s/%s", place, to.s).s, 0) <
			 0)
			result = report_error(p->report, from.s, "cannot be moved: %s", strerror(errno));
	}
	destination_free(&dest);
	return result < 0 ? -1 : read_repository(p);
}

/* The sound blocks of these packs go into new ones, and the packs are deleted. */
static int salvage(struct backup_repair *p)
{
	int result = 0;
	for (size_t i = 0; i < p->packs.count && result == 0;) {
		struct argv words = ARGV_NULL;
		char folder[] = "/var/tmp/ringlet-packs.XXXXXX";
		if (!mkdtemp(folder) || chdir(folder) < 0)
			return report_error(p->report, folder, "%s", strerror(errno));
		argv_pair(&words, "repair", "packs");
		do
			argv_add(&words, "%s", p->packs.word[i++]);
		while (i < p->packs.count && i % PACKS_AT_ONCE);
		result = restic_run(NULL, WORDS(words), "repository", p->report);
		p->salvaged += result == 0 ? words.count - 2 : 0;
		if (chdir("/") == 0)
			remove_tree(folder);
		argv_free(&words);
	}
	return result;
}

/* A new index would leave out a pack that is cut off, with all its sound blocks. */
static int rebuild_index(struct backup_repair *p)
{
	return salvage(p) < 0 ? -1 : restic_run(NULL, RUN_ARGV("repair", "index"), "repository", p->report);
}

/* Runs `restic COMMAND OPTION ID...`; without ids, nothing. */
static int run_on(const char *command, const char *option, const struct argv *ids, struct report *report)
{
	struct argv words = ARGV_NULL;
	if (!ids->count)
		return 0;
	argv_extend(&words, RUN_ARGV(command, option));
	argv_extend(&words, WORDS(*ids));
	const int result = restic_run(NULL, WORDS(words), "repository", report);
	argv_free(&words);
	return result;
}

static int forget(const struct argv *ids, struct report *report)
{
	return run_on("forget", "--quiet", ids, report);
}

/* Records, and uploads that never became a backup. The newest record is of this run, and so sound. */
static int forget_leftovers(struct backup_repair *p)
{
	struct catalog uploads;
	struct argv ids = ARGV_NULL;
	char *host = xasprintf(BACKUP_UNCONFIRMED, p->self->profile.name);
	int result = restic_catalog(&uploads, host, 0, p->report) == 0 ? 0 : -1;
	if (p->lacking.records.count)
		argv_extend(&ids, WORDS(p->lacking.records));
	for (size_t i = 0; i < uploads.count; i++)
		if (backup_repair_is_damaged(p, &uploads.list[i]))
			argv_add(&ids, "%s", uploads.list[i].id);
	if (result == 0 && ids.count)
		result = forget(&ids, p->report) < 0 ? -1 : probe_again(p);
	catalog_free(&uploads);
	argv_free(&ids);
	free(host);
	return result;
}

/* Parts that are done stay so for a later run. One is always left, so that only a check can end the damage. */
static int read_data(struct backup_repair *p)
{
	struct record result = p->repository.catalog.record; /* its lists are not used */
	unsigned unread = p->facts.unread;
	result.damage = DAMAGE_ANYWHERE;
	for (unsigned part = 1; part <= CHECK_PARTS; part++) {
		const unsigned bit = 1U << (part - 1);
		if (!(unread & bit))
			continue;
		printf("repository: reading part %u of %d\n", part, CHECK_PARTS);
		fflush(stdout);
		if (check(p, part) < 0 || salvage(p) < 0)
			return -1;
		unread = unread == bit ? bit : unread & ~bit;
		result.cleared = ((1U << CHECK_PARTS) - 1) & ~unread;
		result.checked = time(NULL);
		if (repository_remember(&p->repository, &result, p->report) < 0)
			return -1;
	}
	return probe_again(p) < 0 ? -1 : forget_leftovers(p);
}

/* --- lost blocks ---------------------------------------------------------------------------------------- */

/* Of the backups that were there before a copy, those that it has brought once more. */
static int forget_replaced(struct backup_repair *p, const struct catalog *before)
{
	struct argv ids = ARGV_NULL;
	for (size_t i = 0; i < before->count; i++)
		if (!mending_twin(before, &before->list[i]) && mending_twin(&p->repository.catalog, &before->list[i]))
			argv_add(&ids, "%s", before->list[i].id);
	const int result = forget(&ids, p->report);
	argv_free(&ids);
	return result;
}

/*
 * restic copies no snapshot that is there already, so the damaged ones get a tag that makes them differ. They go only
 * when their copies have arrived. Damage at the other destination is no failure.
 */
static int fetch_guest(struct backup_repair *p, const struct argv *own, const struct argv *twins, const char *guest)
{
	struct catalog before = {0};
	struct report why = REPORT_NULL;
	int result = run_on("tag", "--add=damaged", own, p->report);
	if (result == 0 && restic_catalog(&before, p->self->profile.name, 0, p->report) != 0)
		result = -1;
	if (result == 0)
		result = restic_begin_both(p->self, p->facts.copy, p->report);
	for (size_t i = 0; result == 0 && i < twins->count && !await_cancelled; i++)
		restic_run_with(NULL, RUN_ARGV("copy", twins->word[i]), guest,
				&(struct restic_options){.persists = true, .sends = true, .both = true}, &why);
	if (why.count)
		report_warning(p->report, guest, "not all comes from the other destination: %s", why.messages[0].text);
	if (result == 0)
		result = restic_begin_at(p->self, "", p->facts.copy, p->report) < 0 || read_repository(p) < 0
				 ? -1
				 : forget_replaced(p, &before);
	report_free(&why);
	catalog_free(&before);
	return result;
}

static int fetch(struct backup_repair *p)
{
	struct catalog there = {0}, here = p->repository.catalog;
	struct argv own = ARGV_NULL, twins = ARGV_NULL;
	struct report why = REPORT_NULL;
	if (!p->lacking.snapshots.count)
		return 0;
	p->repository.catalog = (struct catalog){0}; /* it is read anew for each guest */
	if (restic_begin_at(p->self, "", !p->facts.copy, &why) == 0)
		restic_catalog(&there, p->self->profile.name, RESTIC_ONE_OF_TWO, &why);
	/* What only a destination that is away could mend must not be deleted. */
	if (why.count)
		report_add(p->report, p->facts.deletes && !there.damaged ? SEVERITY_ERROR : SEVERITY_WARNING,
			   "the other destination", "%s", why.messages[0].text);
	int result = restic_begin_at(p->self, "", p->facts.copy, p->report);
	for (size_t i = 0; i < here.count && result == 0 && !await_cancelled; i++) {
		const struct backup *s = &here.list[i], *twin = mending_twin(&there, s);
		if (twin && backup_repair_is_damaged(p, s)) {
			argv_add(&own, "%s", s->id);
			argv_add(&twins, "%s", twin->id);
		}
		if (own.count && (i + 1 == here.count || strcmp(s->guest, s[1].guest) != 0)) {
			result = fetch_guest(p, &own, &twins, s->guest);
			argv_free(&own);
			argv_free(&twins);
		}
	}
	argv_free(&own);
	argv_free(&twins);
	report_free(&why);
	catalog_free(&there);
	catalog_free(&here);
	return result < 0 || probe_again(p) < 0 || p->report->errors ? -1 : 0;
}

static void store_guest(struct backup_repair *p, const char *guest)
{
	const struct backup_attrs_guest *known = backup_attrs_guest(&p->repository.attrs, guest);
	bool stored = !known || known->excepted || p->facts.copy;
	for (int tries = 1; !stored && tries <= STORE_TRIES && !await_cancelled; tries++) {
		struct run r = {.argv = RUN_ARGV("ringctl", "backup", "now", guest),
				.seconds = RUN_ENDLESS,
				.heard = run_print,
				.unkept = true,
				.stop = &await_cancelled,
				.grace = 60};
		printf("%s: making a backup\n", guest);
		fflush(stdout);
		stored = run(&r) == 0;
		if (!stored && tries == STORE_TRIES)
			report_warning(p->report, guest, "its new backup has failed: %s", r.reason);
		run_free(&r);
	}
}

static int store(struct backup_repair *p)
{
	const struct catalog *all = &p->repository.catalog;
	const char *last = "";
	for (size_t i = 0; i < all->count; i++)
		if (backup_repair_is_damaged(p, &all->list[i]) && strcmp(last, all->list[i].guest) != 0)
			store_guest(p, last = all->list[i].guest);
	return *last ? probe_again(p) : 0;
}

/* --- what stays damaged --------------------------------------------------------------------------------- */

/*
 * Only what a second look proves to be damaged, since the first rests on restic's words. A guest that loses its newest
 * backup gets another.
 */
static int delete_damaged(struct backup_repair *p)
{
	const struct catalog *all = &p->repository.catalog;
	const char *filling = backup_attrs_any_filling(&p->repository.attrs);
	struct argv ids = ARGV_NULL, guests = ARGV_NULL;
	if (!p->lacking.snapshots.count)
		return 0;
	int result = filling ? report_error(p->report, filling, "is being restored, so no backup is deleted") : 0;
	for (size_t i = 0; i < all->count && result == 0; i++) {
		const struct backup *s = &all->list[i];
		const int lacks = backup_repair_is_damaged(p, s) ? restic_lacks(s->id, p->report) : 0;
		result = lacks < 0 ? -1 : 0;
		if (lacks <= 0)
			continue;
		argv_add(&ids, "%s", s->id);
		*ARRAY_APPEND(p->deleted.list, p->deleted.count) = *s;
		if (catalog_is_last(all, i, 0))
			argv_add(&guests, "%s", s->guest);
	}
	if (result == 0)
		result = forget(&ids, p->report);
	if (result < 0)
		p->deleted.count = 0;
	for (size_t i = 0; i < guests.count && result == 0; i++)
		store_guest(p, guests.word[i]);
	argv_free(&ids);
	argv_free(&guests);
	return result < 0 ? -1 : probe_again(p);
}

/* The caller names the backups that are left. */
static int verify(struct backup_repair *p)
{
	return p->lacking.snapshots.count || repository_verify(p->self, p->report) == 0 ? 0 : -1;
}

int backup_repair_take(struct backup_repair *p, enum mending_step step)
{
	static int (*const take[MEND_STEPS])(struct backup_repair *) = {
		[MEND_SET_ASIDE] = set_aside, [MEND_INDEX] = rebuild_index, [MEND_READ] = read_data,
		[MEND_FETCH] = fetch,	      [MEND_STORE] = store,	    [MEND_DELETE] = delete_damaged,
		[MEND_VERIFY] = verify};
	return take[step](p) < 0 || await_cancelled ? -1 : 0;
}

void backup_repair_free(struct backup_repair *p)
{
	repository_free(&p->repository);
	argv_free(&p->unreadable);
	argv_free(&p->packs);
	lacking_free(&p->lacking);
	catalog_free(&p->deleted);
}
