/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "restic.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/num.h"
#include "base/read_file.h"
#include "base/text.h"
#include "sys/host/destination_access.h"
#include "sys/os/await.h"
#include "sys/os/clock.h"
#include "base/fd.h"
#include "throttle.h"

/* Seconds. */
#define TIMEOUT 1800	 /* without progress; restic itself repeats a request for 15 minutes */
#define TIMEOUT_SHORT 10 /* restic 0.18 may hang after it has found no room, or lost its sftp server */
#define OUTAGE 600	 /* for which a lost connection is tried again */
#define GRACE 20	 /* in which an interrupted restic can remove its lock */
#define TRIM 10		 /* between two looks at the cache */

#define LISTINGS 3 /* tries for a complete list of snapshots */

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

struct json_object *restic_summary(const struct run *r)
{
	return find_message(r->output, "summary", false);
}

struct watch {
	const char *what;
	const struct restic_options *options;
	const struct run *run;
	struct throttle *throttle;
	struct text line;   /* as far as it has come */
	struct text output; /* without the progress */
	uint64_t done;	    /* bytes, by its own count */
	struct stall_watch stall;
	double trimmed;
	unsigned timeout;
	bool stuck;
	volatile sig_atomic_t stop;
};

/* Commands without progress in JSON, such as prune, print lines like "[1:30] 43.00%  12 / 28 packs". */
static void take_line(struct watch *watch, const char *line)
{
	struct json_object *status = find_message(line, "status", true);
	uint64_t bytes =
		status && watch->options->total ? watch->options->total : (uint64_t)json_int(status, "total_bytes");
	if (status)
		watch->done = (uint64_t)json_int(status, "bytes_done") + (uint64_t)json_int(status, "bytes_restored") +
			      (uint64_t)json_int(status, "bytes_skipped");
	else if (line[0] == '[' && line[1] >= '0' && line[1] <= '9')
		printf("%s: %s%s\n", watch->what, line, throttle_remark(watch->throttle));
	else
		text_add(&watch->output, "%s\n", line);
	if (watch->done && watch->done < bytes)
		printf("%s: %d%% of %s%s\n", watch->what, (int)(100 * watch->done / bytes), size_text(bytes).s,
		       throttle_remark(watch->throttle));
	json_object_put(status);
}

static void end_line(struct watch *watch)
{
	char *line = text_take(&watch->line);
	if (watch->options->line)
		watch->options->line(watch->options->user, line);
	else
		take_line(watch, line);
	free(line);
}

static void hear(void *user, const char *bytes, size_t length)
{
	struct watch *watch = user;
	if (watch->options->bytes) {
		watch->options->bytes(watch->options->user, bytes, length);
		return;
	}
	for (const char *newline; (newline = memchr(bytes, '\n', length));) {
		size_t taken = (size_t)(newline + 1 - bytes);
		text_add_bytes(&watch->line, bytes, taken - 1);
		end_line(watch);
		bytes += taken;
		length -= taken;
	}
	text_add_bytes(&watch->line, bytes, length);
	fflush(stdout);
}

/* A caller with a short timeout does not wait while restic dials again and again. */
static void hear_errors(void *user, const char *bytes, size_t length)
{
	struct watch *watch = user;
	char *text = xstrndup(bytes, length);
	const enum failure failure = failure_of(text);
	if (failure == FAILURE_FULL || (failure == FAILURE_NETWORK && watch->timeout < TIMEOUT) ||
	    (strstr(text, ": connection lost") && !strstr(text, "http")))
		watch->timeout = TIMEOUT_SHORT;
	free(text);
}

/* The kernel counts files, pipes and sockets alike, so this works for every command and destination. */
static bool is_stuck(struct watch *watch)
{
	unsigned long long in, out;
	char *text = read_file_at(4096, "/proc/%d/io", (int)watch->run->pid);
	bool stuck = text && sscanf(text, "rchar: %llu wchar: %llu", &in, &out) == 2 &&
		     stall_watch_seconds(&watch->stall, clock_now(), in + out) > watch->timeout;
	free(text);
	return stuck;
}

static bool is_wanted(const struct restic_options *options)
{
	return !restic_is_cancelled() && (!options->go_on || options->go_on(options->user));
}

static void tick(void *user)
{
	struct watch *watch = user;
	if (watch->stop)
		return;
	if (watch->options->resting && *watch->options->resting && watch->timeout > TIMEOUT_SHORT)
		watch->stall.moved = clock_now();
	watch->stuck = is_stuck(watch);
	watch->stop = watch->stuck || !is_wanted(watch->options);
	throttle_tick(watch->throttle, watch->run->pid, watch->stop);
	if (clock_now() - watch->trimmed > TRIM) {
		restic_trim_cache();
		watch->trimmed = clock_now();
	}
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

/* Returns how many bytes restic has counted as done. */
static uint64_t attempt(struct run *r, const struct argv *argv, const char *what, const struct restic_options *options,
			struct throttle *throttle)
{
	char time[AGE_TEXT];
	struct watch watch = {what,
			      options,
			      r,
			      throttle,
			      .stall = {.sampled = clock_now(), .moved = clock_now()},
			      .timeout = options->timeout ? options->timeout : TIMEOUT};
	struct argv settings = ARGV_NULL;
	const int logins = options->both ? restic_login_both(&settings) : -1;
	*r = (struct run){.argv = (const char *const *)argv->word,
			  .settings = (const char *const *)settings.word,
			  .seconds = RUN_ENDLESS,
			  .heard = hear,
			  .unkept = true,
			  .heard_errors = hear_errors,
			  .tick = tick,
			  .user = &watch,
			  .stop = &watch.stop,
			  .grace = GRACE};
	run(r);
	fd_close(logins);
	argv_free(&settings);
	if (watch.line.length)
		end_line(&watch);
	text_free(&watch.line);
	free(r->output);
	*r = (struct run){.output = text_take(&watch.output),
			  .errors = r->errors,
			  .reason = r->reason,
			  .status = watch.stop && r->reason ? -1 : r->status};
	if (watch.stuck && r->reason) {
		char *last = run_last_line(&(struct run){.errors = r->errors, .output = ""});
		struct json_object *ending = find_message(last, "exit_error", true);
		const char *why = ending ? json_string(ending, "message") : last;
		free(r->reason);
		r->reason = xasprintf("restic: no progress for %s%s%.*s", age_format(watch.timeout, time),
				      *why ? ": " : "", (int)strcspn(why, "\n"), why);
		json_object_put(ending);
		free(last);
	}
	return watch.done;
}

/* Like attempt(), and goes on with each new limit. */
static uint64_t attempt_limited(struct run *r, const struct argv *argv, const char *what,
				const struct restic_options *options)
{
	struct throttle *throttle = options->sends || options->prunes ? throttle_new(what, options->prunes) : NULL;
	for (;; run_free(r)) {
		struct argv words = ARGV_NULL;
		argv_extend(&words, (const char *const *)argv->word);
		throttle_begin(throttle, &words);
		const uint64_t done = attempt(r, &words, what, options, throttle);
		argv_free(&words);
		if (!r->reason || !throttle_end(throttle, done) || !is_wanted(options)) {
			throttle_free(throttle);
			return done;
		}
	}
}

static bool waits(double seconds, const struct restic_options *options)
{
	for (struct await wait = await_begin(seconds, 0.5); is_wanted(options);)
		if (!await_more(&wait))
			return !await_cancelled;
	return false;
}

/* restic does not connect to an sftp server a second time. */
static void persist(struct run *r, const struct argv *argv, const char *what, const struct restic_options *options)
{
	uint64_t furthest = 0;
	for (double lost = 0;; run_free(r)) {
		const double began = clock_now();
		uint64_t done = attempt_limited(r, argv, what, options);
		if (!r->reason || !options->persists || failure_of(r->errors) != FAILURE_NETWORK)
			return;
		if (!lost || done > furthest ||
		    (!done && clock_now() - began > 2 * TIMEOUT)) { /* copy counts no bytes */
			furthest = done;
			lost = clock_now();
			printf("%s: the connection was lost; trying again\n", what);
		}
		if (clock_now() - lost > OUTAGE || !waits(clock_sooner(1 + clock_now() - lost, 60), options))
			return;
	}
}

int restic_run_with(struct run *r, const char *const *words, const char *what, const struct restic_options *options,
		    struct report *report)
{
	struct run unwanted __attribute__((cleanup(run_free))) = {0};
	struct argv argv = ARGV_NULL;
	r = r ? r : &unwanted;
	argv_pair(&argv, "restic", "--retry-lock=10m");
	argv_pair(&argv, "-o", "sftp.args=" DEST_SSH_OPTIONS);
	argv_extend(&argv, words);
	persist(r, &argv, what, options);
	argv_free(&argv);
	if (r->reason && r->status != RESTIC_NO_REPOSITORY)
		explain(r, what, report);
	return r->reason ? -1 : 0;
}

int restic_run(struct run *r, const char *const *words, const char *what, struct report *report)
{
	return restic_run_with(r, words, what, &(struct restic_options){0}, report);
}

static bool works(const char *const *words, unsigned timeout)
{
	return restic_run_with(NULL, words, "repository", &(struct restic_options){.timeout = timeout}, NULL) == 0;
}

bool restic_finds(const char *snapshot)
{
	return works(RUN_ARGV("cat", "--no-lock", "--no-cache", snapshot ? "snapshot" : "config", snapshot), 60);
}

enum failure restic_failure(const struct run *r, const char *snapshot)
{
	enum failure failure = failure_of(r->errors);
	if (failure == FAILURE_DAMAGE || failure == FAILURE_FULL || failure == FAILURE_NETWORK)
		return failure;
	return r->status < 0 || !restic_finds(snapshot) ? FAILURE_NETWORK : failure;
}

/* A mount gives EIO for any cause, but a dump names it. */
int restic_diagnose(const char *snapshot, const char *path, struct report *report)
{
	struct run r __attribute__((cleanup(run_free)));
	const int result =
		restic_run_with(&r, RUN_ARGV("dump", "--json", "--no-lock", "--target=/dev/null", snapshot, path), NULL,
				&(struct restic_options){.timeout = 60}, report);
	return result < 0 && restic_failure(&r, snapshot) >= FAILURE_MISSING ? 1 : result;
}

/* restic takes a folder that it cannot load for lost, and tells of an outage only in its warnings. */
int restic_find_lacking(struct lacking *lacking, const char *snapshot, struct report *report)
{
	struct run r __attribute__((cleanup(run_free)));
	int result =
		restic_run_with(&r, RUN_ARGV("repair", "snapshots", "--dry-run", "--no-lock", snapshot), "repository",
				&(struct restic_options){.line = lacking_feed, .user = lacking}, report);
	if (result == 0 && (failure_is_outage(r.errors) || !restic_finds(snapshot)))
		result = report_error(report, "repository", "was out of reach meanwhile");
	if (result < 0)
		lacking_free(lacking);
	return result;
}

/* To sum the sizes up, it has to find each folder and block in the index. */
int restic_lacks(const char *snapshot, struct report *report)
{
	struct run r __attribute__((cleanup(run_free)));
	if (restic_run(&r, RUN_ARGV("stats", "--json", "--no-lock", "--mode=raw-data", snapshot), NULL, NULL) == 0)
		return 0;
	if (r.status != 1 || failure_is_outage(r.errors) || !restic_finds(snapshot))
		return report_error(report, "repository", "was out of reach meanwhile");
	return 1;
}

bool restic_can_lock(void)
{
	return works(RUN_ARGV("cat", "config", "--retry-lock=0"), 60);
}

/* If it fails, the command that follows says why. */
void restic_unlock(void)
{
	works(RUN_ARGV("unlock"), 0);
}

/* Two repositories share blocks only if both cut files at the same places. */
static bool init_like_other(const struct self *self, bool copy)
{
	return self->profile.backup_copy_to && restic_begin_both(self, copy, NULL) == 0 &&
	       restic_run_with(NULL, RUN_ARGV("init", "--copy-chunker-params"), "repository",
			       &(struct restic_options){.timeout = 120, .both = true}, NULL) == 0;
}

/* restic never passes a stale lock by itself, so one interrupted prune would stop all later backups. */
int restic_need_repository(const struct self *self, unsigned timeout, struct report *report)
{
	struct run r;
	int result = restic_run_with(&r, RUN_ARGV("unlock", "--json"), "repository",
				     &(struct restic_options){.timeout = timeout}, report);
	run_free(&r);
	if (r.status != RESTIC_NO_REPOSITORY)
		return result;
	const bool copy = *restic_attr_suffix(), made = init_like_other(self, copy);
	if (restic_begin_at(self, "", copy, report) < 0)
		return -1;
	return made ? 0 : restic_run(NULL, RUN_ARGV("init", "--json"), "repository", report);
}

static int list_once(struct run *r, struct catalog *catalog, const char *which, unsigned timeout, struct report *report)
{
	struct catalog_reader reader = {0};
	const int result = restic_run_with(
		r, RUN_ARGV("snapshots", "--json", "--no-lock", which), "repository",
		&(struct restic_options){.bytes = catalog_feed, .user = &reader, .timeout = timeout}, report);
	if (catalog_finish(catalog, &reader) < 0 && result == 0)
		return report_error(report, "repository", "restic's list of snapshots is not understood");
	if (r->status != RESTIC_NO_REPOSITORY)
		return result;
	report_error(report, "repository", "does not exist; the first backup makes it");
	return 1;
}

bool restic_is_copy(const char *id, const char *original)
{
	struct run r;
	struct catalog one;
	const bool is = list_once(&r, &one, id, 0, NULL) == 0 && one.count == 1 &&
			strcmp(one.list->id, original) != 0 && starts_with(original, one.list->origin);
	catalog_free(&one);
	run_free(&r);
	return is;
}

/* A snapshot also goes missing when another node forgets it meanwhile, so one try proves no damage. */
int restic_catalog(struct catalog *catalog, const char *cluster, unsigned timeout, struct report *report)
{
	struct run r;
	char file[65], *host = xasprintf("--host=%s", cluster);
	const char *gap;
	int result;
	for (int tries = 1;; tries++) {
		result = list_once(&r, catalog, host, timeout, report);
		gap = result == 0 ? failure_of_listing(r.errors, file) : NULL;
		if (!gap || tries == LISTINGS)
			break;
		catalog_free(catalog);
		run_free(&r);
	}
	catalog_mark_misdated(catalog, time(NULL));
	catalog->damaged = gap && *file;
	if (catalog->damaged) {
		report_error(report, "repository", "the list of backups is incomplete: snapshots/%s is damaged", file);
		result = report_remedy(report, "to mend that, run", "ringctl backup repair%s",
				       *restic_attr_suffix() ? " --copy" : "");
	} else if (gap)
		result = report_error(report, "repository", "the list of backups is incomplete: %.*s",
				      (int)strcspn(gap, "\n"), gap);
	free(host);
	run_free(&r);
	return result;
}
