/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * `ringctl disk replace` and `finish`: both carry on with what the record says is not done, step by step, until it is.
 * replace first gets permission, and shows the progress. finish runs as ringlet-disks.service, at boot and beside every
 * replace, so that neither a power cut nor a lost terminal leaves a disk half done.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/program.h"
#include "boot.h"
#include "disk_do.h"
#include "ringctl/commands.h"
#include "ringctl/probe/scrub_files.h"
#include "ringctl/say.h"
#include "ringctl/self.h"
#include "sys/os/clock.h"
#include "sys/os/progress.h"
#include "base/fd.h"

static void show_rebuild(struct progress *progress, const struct array_facts array[ARRAYS])
{
	for (const struct array_facts *a = array; a < array + ARRAYS; a++)
		if (a->there && a->permille >= 0) {
			progress->verb = strcmp(a->action, "check") == 0 ? "checking " : "rebuilding ";
			progress->what = a->name;
			progress_show(progress, a->permille);
			return;
		}
}

#define PATIENCE 2    /* s between two looks */
#define IDLE_LOOKS 30 /* in a row with no array at work: md has given up, or the new disk has failed */

static int say(struct report *report, int result)
{
	report_print(report, stderr, isatty(STDERR_FILENO));
	report_free(report);
	return result;
}

/* ---- going on ---- */

enum outcome { OUTCOME_DONE, OUTCOME_WAITS, OUTCOME_STUCK, OUTCOME_FAILED };

/* Carries out steps until the replacement is done or must wait. said keeps the last message. */
static enum outcome advance(struct disk_look *look, int number, bool erase, char said[160])
{
	for (;;) {
		struct replace_next next;
		struct report report = REPORT_NULL;
		int step = disk_do_next(look, &next, number, erase, &report);
		if (say(&report, step) < 0)
			return OUTCOME_FAILED;
		bool again = strcmp(said, next.text) == 0;
		if (!again && step != REPLACE_WAIT && step != REPLACE_DONE)
			printf("%s\n", next.text);
		fflush(stdout);
		memcpy(said, next.text, sizeof next.text);
		if (step == REPLACE_WAIT)
			return OUTCOME_WAITS;
		if (step == REPLACE_DONE || step == REPLACE_STUCK)
			return step == REPLACE_DONE ? OUTCOME_DONE : OUTCOME_STUCK;
		erase = erase && step != REPLACE_PARTITION;
		if (again) /* a step that changes nothing must not keep the processor busy */
			clock_pause(PATIENCE);
	}
}

static bool in_sync(const struct disk_look *look, int number)
{
	for (unsigned i = 0; i < look->set.count; i++)
		if (look->set.disk[i].number == number && look->set.disk[i].state == SET_IN_SYNC)
			return true;
	return false;
}

/* In the foreground, until all arrays are in sync; without wait, until only waiting is left. */
static int follow(struct disk_look *look, int number, bool wait)
{
	char said[160] = "";
	struct progress progress = {.every = 100, .printed = -1};
	for (int idle = 0; idle < IDLE_LOOKS; idle++) {
		enum outcome outcome = advance(look, number, false, said);
		if (outcome == OUTCOME_STUCK || outcome == OUTCOME_FAILED)
			return EXIT_UNWELL;
		if (outcome == OUTCOME_DONE && in_sync(look, number)) {
			progress_end(&progress);
			printf("disk %d is in sync in all arrays and can boot\n", number);
			return EXIT_FINE;
		}
		if (!wait) {
			say_result(stdout, xstrdup("the arrays are being rebuilt"), "to see how far they are, run",
				   "ringctl disk list");
			return EXIT_FINE;
		}
		for (int a = 0; a < ARRAYS; a++)
			idle = look->array[a].there && strcmp(look->array[a].action, "idle") != 0 ? 0 : idle;
		show_rebuild(&progress, look->array);
		clock_pause(PATIENCE);
	}
	progress_end(&progress);
	say_result(stderr, xasprintf("disk %d is not in sync, and no array is being rebuilt", number), "for details",
		   "ringctl status");
	return EXIT_UNWELL;
}

/* ---- replace ---- */

/* Asks for the serial number, because names change between starts, and it is printed on the disk. */
static bool confirmed(const struct disk_facts *disk)
{
	char line[128];
	bool serial = *disk->serial;
	printf("%s will be erased. To confirm, type its %s (%s): ", disk->name, serial ? "serial number" : "name",
	       serial ? disk->serial : disk->name);
	fflush(stdout);
	if (!fgets(line, sizeof line, stdin))
		line[0] = '\0';
	line[strcspn(line, "\n")] = '\0';
	if (strcmp(line, serial ? disk->serial : disk->name) == 0)
		return true;
	fputs("not confirmed; nothing was written\n", stderr);
	return false;
}

static int granted(struct disk_look *look, const struct replace_grant *grant, const struct call *call)
{
	struct report report = REPORT_NULL;
	bool erase = grant->erase;
	int number = grant->number;
	char *who = disk_describe(grant->disk);
	printf("disk %d: %s\n", number, who);
	free(who);
	if (in_sync(look, number))
		scrub_report_last(&report, call_self(call), "");
	say(&report, 0);
	if (*look->root || call->read_only)
		return EXIT_FINE; /* a captured tree, or --plan */
	if (erase && !call_option(call, "yes") && !confirmed(grant->disk))
		return EXIT_UNWELL;
	program_outlive_reader();
	int lock = disk_do_lock(&report);
	int result = lock < 0 ? -1 : disk_do_grant(look, grant, &report);
	fd_close(lock);
	if (say(&report, result) < 0)
		return EXIT_TROUBLE;
	char said[160] = "";
	enum outcome outcome = advance(look, number, erase, said);
	if (outcome == OUTCOME_FAILED || outcome == OUTCOME_STUCK)
		return EXIT_UNWELL;
	disk_do_wake_service();
	return follow(look, number, !call_option(call, "no-wait"));
}

int cmd_disk_replace(struct call *call)
{
	const struct replace_wish disk = {
		.name = call->word[0], .number = (int)call_number(call, "number"), .erase = call_option(call, "erase")};
	const struct self *self = call_self(call);
	struct disk_look look = {0};
	struct replace_grant grant;
	struct report report = REPORT_NULL;
	int result = disk_look(&look, &self->cluster, self->node, call->root, &report);
	struct replace_facts facts = disk_look_facts(&look);
	if (result == 0)
		result = disk_replace(&grant, &facts, &disk, &report);
	say(&report, 0);
	if (result > 0)
		fputs("refused; nothing was written\n", stderr);
	int status = result < 0 ? EXIT_TROUBLE : result > 0 ? EXIT_UNWELL : granted(&look, &grant, call);
	disk_look_free(&look);
	return status;
}

/* ---- finish ---- */

/*
 * This comes first, because filling a disk takes hours. If it fails, `ringctl status` reports it; trying again each
 * minute would not help.
 */
static void start_from_all(const struct self *self)
{
	struct report report = REPORT_NULL;
	boot_sync(&self->cluster, self->node, &report);
	say(&report, 0);
}

/* Continues all pending replacements. Does any of them still wait? A failure reaches systemd by the exit status. */
static bool round_of(struct disk_look *look, char said[][160], bool *failed)
{
	bool waits = false;
	for (int k = 0; (k = disk_replace_pending(&look->record, k));) {
		enum outcome outcome = advance(look, k, false, said[k]);
		waits |= outcome == OUTCOME_WAITS;
		*failed |= outcome == OUTCOME_FAILED;
	}
	return waits;
}

int cmd_disk_finish(struct call *call)
{
	const struct self *self = call_self(call);
	struct disk_look look = {0};
	struct report report = REPORT_NULL;
	static char said[DISKS_MAX + 1][160];
	bool failed = false;
	int lock = disk_do_lock(&report);
	if (lock >= 0) {
		disk_look(&look, &self->cluster, self->node, "", &report);
		disk_do_remember(&look, &report);
		close(lock);
	}
	failed = report.errors;
	say(&report, 0);
	start_from_all(self);
	while (round_of(&look, said, &failed) && !failed)
		clock_pause(PATIENCE);
	disk_look_free(&look);
	return failed ? EXIT_UNWELL : EXIT_FINE;
}
