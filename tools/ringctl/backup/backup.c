/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * `ringctl backup`: has each node store the guests of the volumes that it uses. One volume comes after the other, so
 * they do not share the way to the repository.
 */
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "backup.h"
#include "base/argv.h"
#include "plan/profile/profile_values.h"
#include "ringctl/commands.h"
#include "ringctl/node_run.h"
#include "ringctl/probe/gather.h"
#include "ringctl/restic/restic.h"
#include "ringctl/sandbox/sandbox.h"
#include "sys/os/await.h"
#include "sys/os/tunable.h"
#include "sys/pacemaker/backup_attrs.h"
#include "sys/pacemaker/probe_ha.h"
#include "sys/virt/backup_job.h"

#define BUSY 600   /* seconds that Pacemaker may take to answer at night */
#define SETTLE 600 /* seconds before a second try, in which a move or a failover can end */

/* --- now ------------------------------------------------------------------------------------ */

/* What `ringctl backup now` is to do. */
struct backup_request {
	struct argv guests; /* none: all */
	bool plan;
	bool scheduled; /* by night or by day; a guest that is being stored already is then no failure */
};

/* Returns its exit status, or -1. Its errors are printed, unless it has refused to take several guests. */
static int ask(const struct self *self, int node, const char *volume, const struct argv *guests, bool plan)
{
	struct argv words = ARGV_NULL;
	argv_extend(&words, RUN_ARGV("ringctl", "backup", "store", plan ? "--plan" : NULL));
	argv_add(&words, "%s", volume);
	for (size_t i = 0; i < guests->count; i++)
		argv_add(&words, "%s", guests->word[i]);
	struct run r = {.argv = (const char *const *)words.word,
			.seconds = RUN_ENDLESS,
			.heard = run_print,
			.unkept = true,
			.stop = &await_cancelled,
			.grace = 60};
	fflush(stdout);
	node_run_patiently(self, node, &r);
	if (r.status != EXIT_USAGE || guests->count < 2)
		fputs(r.errors, stderr);
	run_free(&r);
	argv_free(&words);
	return r.status;
}

static void judge(int status, const char *volume, const struct backup_request *request, struct report *report)
{
	if (status == STORE_BUSY && request->scheduled)
		report_warning(report, volume, "a guest is left to its backup or restore that is under way");
	else if (status != EXIT_FINE)
		report_error(report, volume, "not everything %s stored", request->plan ? "would be" : "was");
}

/* A node of 0.6.0 takes one guest at a time. */
static void ask_for_volume(const struct self *self, const char *volume, int used, const struct argv *guests,
			   const struct backup_request *request, struct report *report)
{
	printf("%s: on %s\n", volume, self->cluster.node[used - 1].name);
	const int status = ask(self, used, volume, guests, request->plan);
	const bool singly = status == EXIT_USAGE && guests->count > 1;
	if (!singly)
		judge(status, volume, request, report);
	for (size_t i = 0; singly && i < guests->count && !await_cancelled; i++)
		judge(ask(self, used, volume, &(struct argv){&guests->word[i], 1}, request->plan), volume, request,
		      report);
}

/* 0: there is no such guest. */
static int volume_of(const struct ha_facts *ha, const char *guest)
{
	for (size_t i = 0; i < ha->guests; i++)
		if (strcmp(ha->guest[i].name, guest) == 0)
			return ha->guest[i].volume;
	return 0;
}

/* Returns the guests of this volume. Those of later volumes stay in `left`, and any other is an error. */
static struct argv take_guests(struct argv *left, const struct ha_facts *ha, int volume, struct report *report)
{
	struct argv here = ARGV_NULL, later = ARGV_NULL;
	for (size_t i = 0; i < left->count; i++) {
		const int its = volume_of(ha, left->word[i]);
		if (its >= volume)
			argv_add(its == volume ? &here : &later, "%s", left->word[i]);
		else
			report_error(report, left->word[i], "%s",
				     its ? "is not stored: it has moved to another volume meanwhile"
					 : "there is no such guest; ringctl guest list shows them");
	}
	argv_free(left);
	*left = later;
	return here;
}

/* Hours pass between one volume and the next, so each is looked for when its turn has come. -1: no more. */
static int store_one(const struct self *self, const struct cluster_volume *volume, struct argv *left,
		     const struct backup_request *request, struct report *report)
{
	struct health_facts facts = self_facts(self);
	gather_cluster(&facts, "");
	const bool all = !request->guests.count;
	const int used = facts.ha.volume[volume->number - 1].mounted;
	struct argv here = ARGV_NULL;
	if (facts.pacemaker)
		here = take_guests(left, &facts.ha, volume->number, report);
	if (!facts.pacemaker)
		report_error(report, NULL, "Pacemaker does not answer here; try the command on another node");
	else if ((all || here.count) && !used)
		report_error(report, volume->name, "is not in use, so its guests are not stored");
	else if (all || here.count)
		ask_for_volume(self, volume->name, used, &here, request, report);
	if (facts.ha.spoiled && !report->count && !request->plan)
		report_warning(report, "repository", "has errors, so new backups may not be whole");
	argv_free(&here);
	ha_facts_free(&facts.ha);
	return facts.pacemaker && (all || left->count) ? 0 : -1;
}

static void store_all(const struct self *self, const struct backup_request *request, struct report *report)
{
	const int volumes = self_ring_size(self, "");
	struct argv left = ARGV_NULL;
	for (size_t i = 0; i < request->guests.count; i++)
		argv_add(&left, "%s", request->guests.word[i]);
	for (int v = 0; v < volumes && !await_cancelled; v++)
		if (store_one(self, &self->cluster.volume[v], &left, request, report) < 0)
			break;
	argv_free(&left);
}

/* A first backup can take days, so guests that have had one come before all others, whatever their volume. */
static void store_in_turn(const struct self *self, const struct backup_request *request, struct report *report)
{
	struct backup_attrs attrs;
	struct backup_request early = {.scheduled = request->scheduled}, late = early;
	backup_attrs_query(&attrs, &self->profile, NULL);
	for (size_t i = 0; i < attrs.guests; i++)
		if (!attrs.guest[i].excepted)
			argv_add(backup_attrs_takes_long(&attrs, attrs.guest[i].name) ? &late.guests : &early.guests,
				 "%s", attrs.guest[i].name);
	const bool mixed = !request->guests.count && early.guests.count && late.guests.count;
	store_all(self, mixed ? &early : request, report);
	if (mixed)
		store_all(self, &late, report);
	argv_free(&early.guests);
	argv_free(&late.guests);
	backup_attrs_free(&attrs);
}

/* The guests that need backups, and have none from this time on. None if the repository has run full since. */
static struct argv missed_since(const struct self *self, int64_t time)
{
	struct backup_attrs attrs;
	struct argv missed = ARGV_NULL;
	backup_attrs_query(&attrs, &self->profile, NULL);
	for (size_t i = 0; i < attrs.guests && backup_attrs_time(&attrs, ATTR_FULL, "") < time; i++)
		if (!attrs.guest[i].excepted &&
		    backup_attrs_guest_time(&attrs, ATTR_STORED, attrs.guest[i].name) < time)
			argv_add(&missed, "%s", attrs.guest[i].name);
	backup_attrs_free(&attrs);
	return missed;
}

/* A backup gives way to a stop, a start or a move, and nobody is there at night to repeat it. The second try counts. */
static void store_with_retry(const struct self *self, const struct backup_request *request, struct report *report)
{
	const int64_t began = time(NULL);
	struct report first = REPORT_NULL;
	store_in_turn(self, request, &first);
	struct argv missed = first.errors && !await_cancelled ? missed_since(self, began) : (struct argv)ARGV_NULL;
	for (size_t i = 0; i < first.count; i++) {
		const struct message *m = &first.messages[i];
		report_add(report, missed.count ? SEVERITY_WARNING : m->severity, m->where, "%s", m->text);
	}
	for (struct await wait = await_begin(SETTLE, 5); missed.count && await_more(&wait);)
		;
	for (size_t i = 0; i < missed.count && !await_cancelled; i++)
		printf("%s: trying again\n", missed.word[i]);
	if (missed.count)
		store_all(self, &(struct backup_request){.guests = missed, .scheduled = true}, report);
	argv_free(&missed);
	report_free(&first);
}

/* One does it for all. Pacemaker may be too busy to answer, just when a node joins. */
static bool is_first(const struct self *self)
{
	int first = 0;
	for (struct await wait = await_begin(BUSY, 5); !await_cancelled;) {
		struct health_facts facts = self_facts(self);
		gather_cluster(&facts, "");
		first = health_first_node(&facts);
		ha_facts_free(&facts.ha);
		if (first || !await_more(&wait))
			break;
	}
	return first == self->node;
}

/* A night without its USB disk is no failure. `ringctl status` complains if there are too many. */
static bool is_there(const struct self *self, const char *place, const char *what)
{
	const char *label = backup_label(place);
	if (!label || restic_find_disk(self, label))
		return true;
	printf("no %s: no node has the disk %s\n", what, label);
	return false;
}

/* The second destination has an alarm of its own, so its errors do not fail the night. */
static void copy_at_night(const struct self *self)
{
	struct report report = REPORT_NULL;
	const char *to = self->profile.backup_copy_to;
	if (to && is_there(self, to, "copy this night") && repository_copy(self, true, &report) < 0 && !await_cancelled)
		backup_alarm("the second destination of the backups has failed this night; to see why, run: ringctl "
			     "backup copy");
	report_flush(&report);
}

static void now(const struct self *self, bool nightly, const struct backup_request *request, struct report *report)
{
	restic_catch_signals();
	if ((nightly && !(is_first(self) && is_there(self, self->profile.backup_to, "backup this night"))) ||
	    restic_begin(self, "", report) < 0 || restic_need_repository(self, 0, report) < 0)
		return;
	if (!request->guests.count)
		backup_attrs_set_time(self_name(self), ATTR_TRIED, "", time(NULL), report);
	if (repository_claim(self, report) < 0)
		return;
	(nightly ? store_with_retry : store_in_turn)(self, request, report);
	if (!await_cancelled)
		repository_claim(self, report); /* a renamed guest's old name has ended with that */
	if (!report->count && !await_cancelled && !request->guests.count)
		printf("the backup is complete\n");
	if (nightly && !await_cancelled)
		repository_maintain(self, report);
	if (nightly && !await_cancelled)
		copy_at_night(self);
	if (nightly && self->profile.boot_test == TOGGLE_ON)
		sandbox_nightly(self);
}

/* No guest is frozen only to wait for the end of the weekly check. */
static void often(const struct self *self, struct report *report)
{
	const struct profile_list *guests = &self->profile.backup_often;
	restic_catch_signals();
	if (!is_there(self, self->profile.backup_to, "backup") || restic_begin(self, "", report) < 0 ||
	    restic_need_repository(self, 0, report) < 0)
		return;
	if (!restic_can_lock()) {
		printf("no backup: the repository cannot be locked now\n");
	} else if (repository_claim(self, report) == 0) {
		if (guests->count)
			store_all(self,
				  &(struct backup_request){.guests = {guests->items, guests->count}, .scheduled = true},
				  report);
		if (!await_cancelled)
			repository_claim(self, report); /* notices unusual changes */
	}
}

/* --- the command ---------------------------------------------------------------------------- */

static void verify(const struct self *self, bool copy, struct report *report)
{
	restic_catch_signals();
	if (restic_begin_at(self, "", copy, report) == 0)
		repository_verify(self, report);
}

/* Without memory, the kernel then kills restic before any guest. A unit would miss the backups that ssh starts. */
static void be_expendable(void)
{
	tunable_write("", "/proc/self/oom_score_adj", "1000");
}

int cmd_backup_volume(struct call *call)
{
	const struct self *self = call_self(call);
	const struct cluster_volume *volume = self->cluster.volume, *end = volume + self->cluster.n;
	struct argv guests = {call->word + 1, 0};
	int status = EXIT_FINE;
	while (guests.word[guests.count])
		guests.count++;
	while (strcmp(volume->name, call->word[0]) != 0)
		if (++volume == end)
			return report_error(&call->report, call->word[0], "the cluster has no such volume");
	if (!call_is(call, "end")) /* an unmount waits for that */
		be_expendable();
	if (call_is(call, "store"))
		status = store_volume(volume->number, &guests, call_option(call, "plan"), &call->report);
	else
		backup_job_end_volume(call->root, volume->name, &call->report);
	return call->report.errors || await_cancelled ? EXIT_UNWELL : status;
}

int cmd_backup(struct call *call)
{
	const struct self *self = call_self(call);
	const struct backup_request request = {
		{call->word, call->word[0] != NULL}, call_option(call, "plan"), call_is(call, "nightly")};
	struct report *report = &call->report;
	be_expendable();
	if (request.plan)
		store_all(self, &request, report);
	else if (call_is(call, "now") || call_is(call, "nightly"))
		now(self, call_is(call, "nightly"), &request, report);
	else if (call_is(call, "status") && self->profile.backup_to)
		repository_show(self, call->root, call_option(call, "json"));
	else if (call_is(call, "status"))
		restic_begin(self, call->root, report); /* says that there is none */
	else if (call_is(call, "verify"))
		verify(self, call_option(call, "copy"), report);
	else if (call_is(call, "often"))
		often(self, report);
	else if (call_is(call, "copy"))
		repository_copy(self, false, report);
	else if (call_is(call, "accept"))
		repository_accept(self, report);
	else if (call_is(call, "take-over"))
		repository_take_over(self, report);
	else if (call_is(call, "password"))
		repository_password(self, report);
	else if (call_is(call, "list") && restic_begin_at(self, call->root, call_option(call, "copy"), report) == 0)
		repository_list(self, call->word[0], call_option(call, "json"), report);
	else if (call_is(call, "tend") && restic_begin(self, "", report) == 0 && repository_claim(self, report) == 0)
		repository_maintain(self, report);
	return report->errors || await_cancelled ? EXIT_UNWELL : EXIT_FINE;
}
