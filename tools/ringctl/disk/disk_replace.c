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

#include "base/option.h"
#include "base/program.h"
#include "boot.h"
#include "disk.h"
#include "disk_do.h"
#include "ringctl/commands.h"
#include "ringctl/self.h"
#include "sys/clock.h"
#include "sys/run.h"

/* ---- how far the arrays are: one line that changes on a terminal, else one each ten per cent ---- */

struct progress {
	int array; /* the one that was being rebuilt last time; -1: none */
	int first; /* its permille when we saw it first */
	double since;
	int said;  /* the last tenth that was shown */
	bool line; /* a changing line is on the terminal */
};

#define PROGRESS_NULL                                                                                                  \
	{                                                                                                              \
		.array = -1                                                                                            \
	}

static int busy_array(const struct array_facts array[ARRAYS])
{
	for (int a = 0; a < ARRAYS; a++)
		if (array[a].there && array[a].permille >= 0)
			return a;
	return -1;
}

#define LEFT 64

/* ", 3 min left" from the progress so far; "" while that is too little. */
static void left(char text[LEFT], const struct progress *p, int permille)
{
	double took = clock_now() - p->since;
	int done = permille - p->first;
	text[0] = '\0';
	if (done <= 0 || took < 4)
		return;
	long seconds = (long)(took * (1000 - permille) / done);
	if (seconds < 100)
		snprintf(text, LEFT, ", %ld s left", seconds);
	else if (seconds < 6000)
		snprintf(text, LEFT, ", %ld min left", (seconds + 30) / 60);
	else
		snprintf(text, LEFT, ", %ld h %02ld min left", seconds / 3600, seconds % 3600 / 60);
}

static void progress_show(struct progress *p, const struct array_facts array[ARRAYS])
{
	int a = busy_array(array);
	bool terminal = isatty(STDOUT_FILENO);
	if (a < 0)
		return;
	int permille = array[a].permille;
	if (a != p->array || permille / 100 < p->said)
		*p = (struct progress){
			.array = a, .first = permille, .since = clock_now(), .said = -1, .line = p->line};
	if (!terminal && permille / 100 == p->said)
		return;
	char rest[LEFT];
	left(rest, p, permille);
	p->said = permille / 100;
	p->line = terminal;
	printf("%s%s: %d.%d %% %s%s%s", terminal ? "\r\033[K" : "", array[a].name, permille / 10, permille % 10,
	       strcmp(array[a].action, "check") == 0 ? "checked" : "rebuilt", rest, terminal ? "" : "\n");
	fflush(stdout);
}

static void progress_end(struct progress *p)
{
	if (p->line)
		printf("\r\033[K");
	p->line = false;
}

#define PATIENCE 2 /* s between two looks */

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
static int follow(struct disk_look *look, int number, bool erase, bool wait)
{
	char said[160] = "";
	struct progress progress = PROGRESS_NULL;
	for (;;) {
		enum outcome outcome = advance(look, number, erase, said);
		erase = false;
		if (outcome == OUTCOME_STUCK || outcome == OUTCOME_FAILED)
			return EXIT_UNWELL;
		if (outcome == OUTCOME_DONE && in_sync(look, number)) {
			progress_end(&progress);
			printf("disk %d is in sync in all arrays and can boot\n", number);
			return EXIT_FINE;
		}
		if (!wait) {
			printf("the arrays are being rebuilt; to see how far they are, run: ringctl disk list\n");
			return EXIT_FINE;
		}
		progress_show(&progress, look->array);
		clock_pause(PATIENCE);
	}
}

/* The service finishes the replacement even if this terminal goes away. Without systemd only this process does. */
static void wake_service(void)
{
	struct run r = {.argv = RUN_ARGV("systemctl", "start", "--no-block", "ringlet-disks.service"), .seconds = 10};
	run(&r);
	run_free(&r);
}

/* ---- replace ---- */

struct wish {
	struct replace_wish disk;
	bool yes, no_wait;
	const char *root;
};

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

static void announce(const struct replace_grant *grant)
{
	char *who = disk_describe(grant->disk);
	printf("disk %d: %s\n", grant->number, who);
	free(who);
}

static int granted(struct disk_look *look, const struct replace_grant *grant, const struct wish *wish)
{
	struct report report = REPORT_NULL;
	bool erase = grant->erase;
	int number = grant->number;
	announce(grant);
	if (*look->root)
		return EXIT_FINE; /* a captured tree: only say what would be done */
	if (erase && !wish->yes && !confirmed(grant->disk))
		return EXIT_UNWELL;
	program_outlive_reader();
	int lock = disk_do_lock(&report);
	int result = lock < 0 ? -1 : disk_do_grant(look, grant, &report);
	if (lock >= 0)
		close(lock);
	if (say(&report, result) < 0)
		return EXIT_TROUBLE;
	char said[160] = "";
	enum outcome outcome = advance(look, number, erase, said);
	if (outcome == OUTCOME_FAILED || outcome == OUTCOME_STUCK)
		return EXIT_UNWELL;
	wake_service();
	return follow(look, number, false, !wish->no_wait);
}

static int replace(const struct wish *wish)
{
	struct self self;
	struct disk_look look = {0};
	struct replace_grant grant;
	struct report report = REPORT_NULL;
	if (self_load_or_say(&self, wish->root) < 0)
		return EXIT_TROUBLE;
	int result = disk_look(&look, &self.cluster, self.node, wish->root, &report);
	struct replace_facts facts = disk_look_facts(&look);
	if (result == 0)
		result = disk_replace(&grant, &facts, &wish->disk, &report);
	say(&report, 0);
	if (result > 0)
		fputs("refused; nothing was written\n", stderr);
	int status = result < 0 ? EXIT_TROUBLE : result > 0 ? EXIT_UNWELL : granted(&look, &grant, wish);
	disk_look_free(&look);
	self_free(&self);
	return status;
}

int disk_cmd_replace(int argc, char **argv)
{
	struct wish wish = {.root = ""};
	unsigned number = 0;
	const struct option_row rows[] = {
		{"number", .number = &number, .min = 1, .max = DISKS_MAX},
		{"erase", .flag = &wish.disk.erase},
		{"yes", .flag = &wish.yes},
		{"no-wait", .flag = &wish.no_wait},
		{"root", .text = &wish.root},
		{0},
	};
	struct option_words words = {.most = 1, .needs = {"the new disk's name"}};
	int status = option_read_words(NULL, rows, &words, argc, argv);
	wish.disk.name = words.word[0];
	wish.disk.number = (int)number;
	return status >= 0 ? status : replace(&wish);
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

static int finish(void)
{
	struct self self;
	struct disk_look look = {0};
	struct report report = REPORT_NULL;
	static char said[DISKS_MAX + 1][160];
	bool failed = false;
	if (self_load_or_say(&self, "") < 0)
		return EXIT_TROUBLE;
	int lock = disk_do_lock(&report);
	if (lock >= 0) {
		disk_look(&look, &self.cluster, self.node, "", &report);
		disk_do_remember(&look, &report);
		close(lock);
	}
	failed = report.errors;
	say(&report, 0);
	start_from_all(&self);
	while (round_of(&look, said, &failed) && !failed)
		clock_pause(PATIENCE);
	disk_look_free(&look);
	self_free(&self);
	return failed ? EXIT_UNWELL : EXIT_FINE;
}

int disk_cmd_finish(int argc, char **argv)
{
	int status = option_read_words(NULL, NULL, NULL, argc, argv);
	return status >= 0 ? status : finish();
}
