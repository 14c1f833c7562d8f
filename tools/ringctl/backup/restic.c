/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "restic.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/num.h"
#include "base/text.h"
#include "plan/backup/backup_names.h"
#include "plan/profile/profile_values.h"
#include "sys/await.h"
#include "sys/place_reach.h"

#define LONGEST (20 * 3600) /* seconds for one guest */
#define GRACE 20	    /* seconds in which an interrupted restic can remove its lock */

void restic_catch_signals(void)
{
	await_catch_signals();
	signal(SIGPIPE, SIG_IGN); /* restic_is_cancelled() notices */
}

/* ssh passes no signal on. When the asker is gone, its end of the output is closed. */
bool restic_is_cancelled(void)
{
	struct pollfd output = {.fd = STDOUT_FILENO};
	if (poll(&output, 1, 0) > 0 && (output.revents & (POLLERR | POLLHUP)))
		await_cancelled++;
	return await_cancelled;
}

/* --- running it ----------------------------------------------------------------------------- */

/* The first or the last line of the text that is a message of this type; NULL: none. */
static struct json_object *find_message(const char *text, const char *type, bool first)
{
	struct json_object *found = NULL;
	for (const char *line = text; *line && !(first && found); line += strspn(line, "\n")) {
		char *copy = xstrndup(line, strcspn(line, "\n"));
		struct json_object *message = *copy == '{' ? json_tokener_parse(copy) : NULL;
		bool wanted = strcmp(json_string(message, "message_type"), type) == 0;
		json_object_put(wanted ? found : message);
		found = wanted ? message : found;
		line += strlen(copy);
		free(copy);
	}
	return found;
}

struct json_object *restic_message(const struct run *r, const char *type)
{
	return find_message(r->output, type, false);
}

struct watch {
	const char *what;
	bool (*go_on)(void *user);
	void *user;
	struct text line; /* as far as it has come */
	volatile sig_atomic_t stop;
};

/* Commands without progress in JSON, such as prune, print lines like "[1:30] 43.00%  12 / 28 packs". */
static void show_progress(const char *what, const char *line)
{
	char size[SIZE_TEXT];
	struct json_object *status = find_message(line, "status", true);
	int64_t bytes = json_object_get_int64(json_member(status, "total_bytes", json_type_int));
	double done = json_object_get_double(json_object_object_get(status, "percent_done"));
	if (bytes > 0 && done > 0 && done < 1)
		printf("%s: %d%% of %s\n", what, (int)(100 * done), size_format((uint64_t)bytes, size));
	else if (line[0] == '[' && line[1] >= '0' && line[1] <= '9')
		printf("%s: %s\n", what, line);
	json_object_put(status);
}

static void hear(void *user, const char *bytes, size_t length)
{
	struct watch *watch = user;
	for (const char *newline; (newline = memchr(bytes, '\n', length));) {
		size_t taken = (size_t)(newline + 1 - bytes);
		text_add_bytes(&watch->line, bytes, taken - 1);
		char *line = text_take(&watch->line);
		show_progress(watch->what, line);
		free(line);
		bytes += taken;
		length -= taken;
	}
	text_add_bytes(&watch->line, bytes, length);
	fflush(stdout);
}

static void tick(void *user)
{
	struct watch *watch = user;
	if (!watch->stop)
		watch->stop = restic_is_cancelled() || (watch->go_on && !watch->go_on(watch->user));
}

/* With --json, its standard error names the first file that failed, and why it gave up. */
static void explain(const struct run *r, const char *what, struct report *report)
{
	struct json_object *error = find_message(r->errors, "error", true),
			   *last = find_message(r->errors, "exit_error", false);
	const char *why = json_string(json_member(error, "error", json_type_object), "message");
	why = *why ? why : json_string(last, "message");
	if (r->status == RESTIC_WRONG_PASSWORD)
		report_error(report, what,
			     "the repository has another password than this cluster: it belongs to another one, or "
			     "NAME.secrets is not the file of that time");
	else if (*why && r->status > 0)
		report_error(report, what, "restic: exit status %d: %.*s", r->status, (int)strcspn(why, "\n"), why);
	else
		report_error(report, what, "%s", r->reason);
	json_object_put(error);
	json_object_put(last);
}

int restic_run_while(struct run *r, const char *const *words, const char *what, bool (*go_on)(void *user), void *user,
		     struct report *report)
{
	const char *argv[40] = {"restic", "-o", ("sftp.args=" PLACE_SSH), "--retry-lock", "10m"};
	struct watch watch = {.what = what, .go_on = go_on, .user = user};
	size_t count = 5;
	for (; *words && count < sizeof argv / sizeof *argv - 1; words++)
		argv[count++] = *words;
	*r = (struct run){.argv = argv,
			  .seconds = LONGEST,
			  .heard = hear,
			  .tick = tick,
			  .user = &watch,
			  .stop = &watch.stop,
			  .grace = GRACE};
	int result = run(r);
	r->argv = NULL;
	r->user = NULL;
	r->stop = NULL;
	text_free(&watch.line);
	if (result < 0 && r->status != RESTIC_NO_REPOSITORY)
		explain(r, what, report);
	return result;
}

int restic_run(struct run *r, const char *const *words, const char *what, struct report *report)
{
	return restic_run_while(r, words, what, NULL, NULL, report);
}

/* If it fails, the command that follows says why. */
void restic_unlock(void)
{
	struct run r;
	struct report ignored = REPORT_NULL;
	restic_run(&r, RUN_ARGV("unlock"), "repository", &ignored);
	run_free(&r);
	report_free(&ignored);
}

void restic_tidy(const char *const *words, struct report *report)
{
	struct run r;
	restic_unlock();
	restic_run(&r, words, "repository", report);
	run_free(&r);
}

/* restic never passes a stale lock by itself, so one interrupted prune would stop all later backups. */
int restic_need_repository(struct report *report)
{
	struct run r;
	int result = restic_run(&r, RUN_ARGV("unlock", "--json"), "repository", report);
	if (r.status == RESTIC_NO_REPOSITORY) {
		run_free(&r);
		result = restic_run(&r, RUN_ARGV("init", "--json"), "repository", report);
	}
	run_free(&r);
	return result;
}

int restic_snapshots(struct snapshots *snapshots, const char *cluster, struct report *report)
{
	struct run r;
	*snapshots = (struct snapshots){0};
	int result =
		restic_run(&r, RUN_ARGV("snapshots", "--json", "--no-lock", "--host", cluster), "repository", report);
	if (r.status == RESTIC_NO_REPOSITORY) {
		report_error(report, "repository", "does not exist; the first backup makes it");
		result = 1;
	} else if (result == 0 && snapshots_parse(snapshots, r.output) < 0) {
		result = report_error(report, "repository", "restic's list of snapshots is not understood");
	}
	run_free(&r);
	return result;
}
