/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `ringctl backup repair` and `ringctl backup forget`: what they refuse, and what they say. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/date.h"
#include "repair.h"
#include "ringctl/commands.h"
#include "ringctl/guest/guest_args.h"
#include "ringctl/restic/restic.h"
#include "ringctl/say.h"
#include "sys/log/event_log.h"
#include "sys/os/await.h"

static const char *option_for(bool copy)
{
	return copy ? " --copy" : "";
}

/* Returns how many backups lack blocks. show: it prints a line for each. */
static size_t count_damaged(const struct backup_repair *p, bool show)
{
	const struct catalog *all = &p->repository.catalog;
	size_t count = 0;
	for (size_t i = 0; i < all->count; i++) {
		const struct backup *s = &all->list[i];
		if (!backup_repair_is_damaged(p, s))
			continue;
		count++;
		if (show)
			printf("%s: its backup of %s lacks blocks%s\n", s->guest, date_format(DATE_MINUTE, s->time).s,
			       catalog_is_last(all, i, 0) ? ", and is its newest" : "");
	}
	return count;
}

static void show_plan(const struct backup_repair *p, unsigned steps)
{
	const struct mending_facts *f = &p->facts;
	if (f->unreadable)
		printf("unreadable entries in the list of backups: %zu\n", f->unreadable);
	count_damaged(p, true);
	printf("%s; only reading the data shows all backups that it touches\n",
	       f->errors ? "the repository has errors" : "a check or a restore has met damage");
	for (int step = 0, number = 0; step < MEND_STEPS; step++) {
		if (!(steps & 1U << step))
			continue;
		printf("  %d. %s", ++number, mending_words(step));
		if (step == MEND_READ)
			printf(" (%d of %d parts)", __builtin_popcount(f->unread), CHECK_PARTS);
		putchar('\n');
	}
	if (!f->deletes)
		puts("backups that cannot be mended are named, and kept");
	fflush(stdout);
}

static void add_backup(struct json_object *list, const struct backup *s)
{
	struct json_object *o = json_add_object(list);
	json_put_string(o, "guest", s->guest);
	json_put_string(o, "snapshot", s->id);
	json_put_number(o, "time", s->time);
}

static void print_json(const struct backup_repair *p, unsigned steps, bool whole)
{
	const struct catalog *all = &p->repository.catalog;
	struct json_object *o = json_object_new_object(), *list = json_put_array(o, "steps");
	for (int step = 0; step < MEND_STEPS; step++)
		if (steps & 1U << step)
			json_object_array_add(list, json_object_new_string(mending_name(step)));
	json_put_strings(o, "unreadable", p->unreadable.word, p->unreadable.count);
	list = json_put_array(o, "damaged");
	for (size_t i = 0; i < all->count; i++)
		if (backup_repair_is_damaged(p, &all->list[i]))
			add_backup(list, &all->list[i]);
	list = json_put_array(o, "deleted");
	for (size_t i = 0; i < p->deleted.count; i++)
		add_backup(list, &p->deleted.list[i]);
	json_put_number(o, "salvaged_packs", (int64_t)p->salvaged);
	json_put_bool(o, "repaired", whole);
	json_print(o);
}

static int name_the_rest(const struct backup_repair *p)
{
	const size_t ours = count_damaged(p, true);
	if (!ours)
		return report_error(p->report, "repository",
				    "its snapshot %s is damaged, but is no backup of this cluster; its owner has to "
				    "delete it",
				    p->lacking.snapshots.word[0]);
	report_error(p->report, "repository", "%zu backup%s cannot be mended. Restore what you need, with --partial",
		     ours, ours == 1 ? "" : "s");
	return report_remedy(p->report, "then run", "ringctl backup repair%s --delete", option_for(p->facts.copy));
}

/* The damage is noted first, so that nothing is pruned if this is cut off. */
static int carry_out(struct backup_repair *p, unsigned steps)
{
	int result = repository_spoiled(&p->repository) ? 0 : repository_set_damaged(self_name(p->self), p->report);
	restic_unlock();
	for (int step = 0; step < MEND_STEPS && result == 0; step++)
		if (steps & 1U << step)
			result = backup_repair_take(p, step);
	for (size_t i = 0; i < p->deleted.count; i++) {
		const struct backup *s = &p->deleted.list[i];
		char *text = xasprintf("its damaged backup of %s%s is deleted", date_format(DATE_MINUTE, s->time).s,
				       p->facts.copy ? " at the second destination" : "");
		printf("%s: %s\n", s->guest, text);
		EVENT_LOG("", .kind = "backup", .code = "deleted", .subject = s->guest, .text = text);
		free(text);
	}
	if (result < 0)
		return report_error(p->report, "repository", "its repair has stopped; to go on, run the command again");
	if (p->lacking.snapshots.count)
		return name_the_rest(p);
	printf("the repository is repaired; backups deleted: %zu", p->deleted.count);
	if (p->unreadable.count)
		printf("; unreadable entries set aside: %zu", p->unreadable.count);
	putchar('\n');
	return 0;
}

static int refuse_append_only(struct call *call, bool copy)
{
	const struct profile *profile = &call_self(call)->profile;
	if (!(copy ? profile->backup_copy_append_only : profile->backup_append_only) || call_option(call, "force"))
		return 0;
	return report_error(&call->report, "repository",
			    "is append-only, so nothing can be taken out of it. Start its server without "
			    "--append-only for this command, and add --force");
}

int cmd_backup_repair(struct call *call)
{
	const bool json = call_option(call, "json"), plan = call_option(call, "plan");
	struct backup_repair p = {.self = call_self(call),
				  .report = &call->report,
				  .facts = {.copy = call_option(call, "copy"), .deletes = call_option(call, "delete")}};
	const int output = json ? dup(STDOUT_FILENO) : -1;
	if (json) /* the progress goes beside the document */
		dup2(STDERR_FILENO, STDOUT_FILENO);
	restic_catch_signals();
	const bool known = restic_begin_at(p.self, "", p.facts.copy, p.report) == 0 && backup_repair_probe(&p) == 0;
	const unsigned steps = known ? mending_steps(&p.facts) : 0;
	if (steps)
		show_plan(&p, steps);
	else if (known)
		say_result(stdout, xstrdup("no damage is known, so nothing is repaired"), "to read data back, run",
			   "ringctl backup verify%s", option_for(p.facts.copy));
	const bool whole = steps && refuse_append_only(call, p.facts.copy) == 0 && !plan && carry_out(&p, steps) == 0;
	fflush(stdout);
	if (json && dup2(output, STDOUT_FILENO) >= 0 && known)
		print_json(&p, steps, whole);
	backup_repair_free(&p);
	return call->report.errors || await_cancelled ? EXIT_UNWELL : EXIT_FINE;
}

/* --- one backup ----------------------------------------------------------------------------------------- */

static const struct backup *find_backup(const struct repository *r, const char *id, bool copy, struct report *report)
{
	const struct backup *found = NULL;
	size_t count = 0;
	for (size_t i = 0; i < r->catalog.count && strlen(id) >= 8; i++)
		if (starts_with(r->catalog.list[i].id, id))
			found = &r->catalog.list[i], count++;
	const char *filling = backup_attrs_any_filling(&r->attrs);
	if (count != 1)
		report_error(report, id, "names no single backup; for their snapshots, run: ringctl backup list%s",
			     option_for(copy));
	else if (filling)
		report_error(report, filling, "is being restored, so no backup is deleted");
	return count == 1 && !filling ? found : NULL;
}

int cmd_backup_forget(struct call *call)
{
	const struct self *self = call_self(call);
	const bool copy = call_option(call, "copy");
	struct report *report = &call->report;
	struct repository r = {0};
	const struct backup *s = refuse_append_only(call, copy) == 0 && restic_begin_at(self, "", copy, report) == 0 &&
						 repository_may_write(&r, self, report)
					 ? find_backup(&r, call->word[0], copy, report)
					 : NULL;
	char *action =
		s ? xasprintf("deletes the backup of %s of the guest %s", date_format(DATE_MINUTE, s->time).s, s->guest)
		  : NULL;
	const bool agreed = s && (call_option(call, "yes") || guest_confirmed(s->guest, action));
	restic_catch_signals();
	if (agreed && restic_run(NULL, RUN_ARGV("forget", "--quiet", s->id), s->guest, report) == 0) {
		if (restic_finds(s->id))
			report_error(report, s->guest, "the destination refuses to delete its backup");
		else if (repository_claim(self, report) == 0) /* that ends a warning about its date */
			printf("%s: its backup of %s is deleted\n", s->guest, date_format(DATE_MINUTE, s->time).s);
	}
	free(action);
	repository_free(&r);
	return agreed && !report->errors ? EXIT_FINE : EXIT_UNWELL;
}
