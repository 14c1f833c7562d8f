/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What alarms keep in files: the events of the last day, and the states. */
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "alarm_do.h"
#include "base/json.h"
#include "base/read_file.h"
#include "sys/log/event_log.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"

#define EVENTS "/var/lib/ringlet/alarm-events" /* a line each: seconds since 1970, a blank, and the text */
#define EVENTS_LOCK "/run/ringlet/alarm-events.lock"
#define EVENTS_LIMIT (1 << 20) /* bytes; a file of 0.5.0 or before may have grown large */
#define EVENTS_MOST 100	       /* which fill less than that */

/* --- events ------------------------------------------------------------------------------- */

void alarm_events_read(const char *root, int64_t now, void (*take)(void *user, int64_t date, const char *text),
		       void *user)
{
	char *text = read_file_at(EVENTS_LIMIT, "%s" EVENTS, root), *rest = text, *line;
	while ((line = strsep(&rest, "\n"))) {
		char *end;
		long long date = strtoll(line, &end, 10);
		if (*end == ' ' && end[1] && date <= now && now - date < ALARM_DAY)
			take(user, date, end + 1);
	}
	free(text);
}

static void keep_event(void *user, int64_t date, const char *text)
{
	text_add(user, "%lld %s\n", (long long)date, text);
}

int alarm_event_add(const char *root, const char *text, struct report *report)
{
	struct text all = TEXT_NULL;
	char line[501];
	text_fit(line, sizeof line, "%s", text);
	for (char *s = line; *s; s++)
		if ((unsigned char)*s < ' ')
			*s = ' ';
	EVENT_LOG(root, .kind = "alarm", .text = text);
	/* Without the lock, the alarm is still worth a try. */
	const int lock = lock_take(path_format("%s" EVENTS_LOCK, root).s, LOCK_EXCLUSIVE, 30, NULL);
	const int64_t now = time(NULL);
	alarm_events_read(root, now, keep_event, &all);
	text_add(&all, "%lld %s\n", (long long)now, line);
	size_t from = all.length;
	for (int kept = 0; from && (all.s[from - 1] != '\n' || kept++ < EVENTS_MOST);)
		from--;
	int result =
		publish_with_folders(path_format("%s" EVENTS, root).s, all.s + from, all.length - from, 0644, report);
	lock_release(lock);
	text_free(&all);
	return result;
}

/* --- state ------------------------------------------------------------------------------- */

/* The second serves while the root file system is full or read-only, which people must hear of, too. */
static const char *const folders[] = {"/var/lib/ringlet", "/run/ringlet"};
#define FOLDERS (sizeof folders / sizeof *folders)

static struct path path_of(const struct alarm_store *store, size_t folder)
{
	return path_format("%s%s/%s", store->root, folders[folder], store->name);
}

static void save(struct alarm_store *store)
{
	int result = -1;
	free(store->last);
	store->last = json_text(alarm_state_json(&store->state));
	for (size_t i = 0; i < FOLDERS && result < 0; i++)
		result = publish_with_folders(path_of(store, i).s, store->last, strlen(store->last), 0600,
					      &report_stderr);
}

static bool take_newer(struct alarm_store *store, struct json_object *json)
{
	struct alarm_state *state = &store->state;
	struct alarm_state other;
	alarm_state_read(&other, json, store->cluster);
	bool newer = other.version > state->version;
	alarm_state_free(newer ? state : &other);
	if (newer)
		*state = other;
	return newer;
}

void alarm_store_load(struct alarm_store *store, const char *root, const char *name, const struct cluster *cluster)
{
	*store = (struct alarm_store){.root = root, .name = name, .cluster = cluster};
	for (size_t i = 0; i < FOLDERS; i++) {
		struct json_object *json = json_read_file("%s", path_of(store, i).s);
		take_newer(store, json);
		json_object_put(json);
	}
	store->last = json_text(alarm_state_json(&store->state));
}

void alarm_store_adopt(struct alarm_store *store, struct json_object *json)
{
	if (take_newer(store, json))
		save(store);
}

void alarm_store_save(struct alarm_store *store)
{
	char *text = json_text(alarm_state_json(&store->state));
	if (strcmp(text, store->last) != 0) {
		store->state.version++;
		save(store);
	}
	free(text);
}

void alarm_store_remove(struct alarm_store *store)
{
	for (size_t i = 0; i < FOLDERS; i++)
		unlink(path_of(store, i).s);
	alarm_state_free(&store->state);
}

void alarm_store_free(struct alarm_store *store)
{
	alarm_state_free(&store->state);
	free(store->last);
	store->last = NULL;
}
