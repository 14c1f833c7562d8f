/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "event_log.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/id.h"
#include "base/json.h"
#include "base/read_file.h"
#include "base/url.h"
#include "sys/os/publish.h"

#define TEXT_BYTES 1000
#define HOUR 3600
#define ACTIONS_PER_HOUR 3

char *event_log_clean(const char *text)
{
	char *copy = url_strip_secrets(xstrdup(text));
	const size_t end = utf8_cut(copy, TEXT_BYTES);
	copy[end] = '\0';
	for (size_t at = 0; at < end;) {
		const unsigned char *s = (unsigned char *)copy + at;
		const size_t length = utf8_length(copy + at, end - at);
		if (!length)
			copy[at] = '?';
		else if (*s < ' ' || *s == 0x7f || (*s == 0xc2 && s[1] < 0xa0)) /* terminals obey U+0080 to 9F, too */
			memset(copy + at, ' ', length);
		at += length ? length : 1;
	}
	return copy;
}

static void put_clean(struct json_object *json, const char *key, const char *value)
{
	char *clean = value && *value ? event_log_clean(value) : NULL;
	if (clean)
		json_put_string(json, key, clean);
	free(clean);
}

/* The store relies on this order: the time is first, and the keys before uptime_us tell what counts as a repeat. */
char *event_log_line(const struct event_record *record)
{
	struct json_object *json = json_object_new_object();
	struct timespec up;
	clock_gettime(CLOCK_BOOTTIME, &up);
	json_put_number(json, "time", record->time ? record->time : time(NULL));
	put_clean(json, "kind", record->kind);
	put_clean(json, "code", record->code);
	put_clean(json, "subject", record->subject);
	put_clean(json, "person", record->person);
	put_clean(json, "state", record->state);
	json_put_number(json, "uptime_us", up.tv_sec * 1000000LL + up.tv_nsec / 1000);
	put_clean(json, "urgency", record->urgency);
	put_clean(json, "text", record->text);
	put_clean(json, "id", record->id);
	if (record->cluster_wide)
		json_put_bool(json, "cluster_wide", true);
	char *line = xasprintf("%s\n", json_object_to_json_string_ext(json, JSON_C_TO_STRING_NOSLASHESCAPE));
	json_object_put(json);
	return line;
}

static bool has_room(const char *root)
{
	const struct path overflow = path_format("%s" EVENT_SPOOL_OVERFLOW, root);
	DIR *folder = opendir(path_format("%s" EVENT_SPOOL, root).s);
	int count = 0;
	for (const struct dirent *entry; folder && (entry = readdir(folder));)
		count += *entry->d_name != '.';
	if (count >= EVENT_SPOOL_MAX)
		mknod(overflow.s, S_IFREG | 0600, 0);
	if (folder)
		closedir(folder);
	return count < EVENT_SPOOL_MAX;
}

void event_log_add(const char *root, const struct event_record *record)
{
	const int saved_errno = errno;
	struct timespec up;
	clock_gettime(CLOCK_BOOTTIME, &up); /* names sort in the order of the calls, even if the date is set back */
	char *name = xasprintf("%010lld.%09ld.%d", (long long)up.tv_sec, up.tv_nsec, gettid());
	const struct path draft = path_format("%s" EVENT_SPOOL "/.%s", root, name);
	const struct path path = path_format("%s" EVENT_SPOOL "/%s", root, name);
	char *line = event_log_line(record);
	/* Not publish(), whose sync could wait. The path unit and the reader ignore hidden files. */
	const int fd = has_room(root) ? open(draft.s, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600) : -1;
	if (fd >= 0) {
		const bool written = write(fd, line, strlen(line)) == (ssize_t)strlen(line);
		if (close(fd) < 0 || !written || rename(draft.s, path.s) < 0)
			unlink(draft.s);
	}
	free(line);
	free(name);
	errno = saved_errno;
}

/* Its file is in memory, and has the start of the hour and the number of events after the first. */
bool event_log_count(const char *root, const char *kind, const char *key, unsigned per_hour, struct text *text)
{
	char digest[DIGEST_TEXT], next[48], *rest = NULL;
	digest_of(digest, key, strlen(key));
	char *path = xasprintf("%s" EVENT_STATE "/%s-%.16s", root, kind, digest), *old = read_file(path, NULL, 64);
	const long long now = time(NULL), start = old ? strtoll(old, &rest, 10) : 0;
	const unsigned long count = old ? strtoul(rest, NULL, 10) + 1 : 0;
	const bool over = start > now || start <= now - HOUR;
	snprintf(next, sizeof next, "%lld %lu\n", over ? now : start, over ? 0 : count);
	publish(path, next, strlen(next), 0600, NULL);
	if (over && count > per_hour)
		text_add(text, "; %lu more since the last such event", count - per_hour);
	else if (!over && count + 1 == per_hour)
		text_add(text, "; further ones within the hour are only counted");
	free(old);
	free(path);
	return over || count < per_hour;
}

void event_log_action_quiet(const char *root, const char *code, const char *subject, const char *what)
{
	struct text text = TEXT_NULL;
	char *key = xasprintf("%s %s", code, subject ? subject : "");
	text_add(&text, "%s", what);
	if (event_log_count(root, "action", key, ACTIONS_PER_HOUR, &text))
		EVENT_LOG(root, .kind = "action", .code = code, .subject = subject, .text = text.s);
	text_free(&text);
	free(key);
}

void event_log_action(const char *root, const char *code, const char *subject, const char *format, ...)
{
	char *text = FORMATTED(format);
	puts(text);
	event_log_action_quiet(root, code, subject, text);
	free(text);
}
