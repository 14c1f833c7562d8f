/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "event_log.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/json.h"
#include "base/text.h"

#define WORD_BYTES 100
#define TEXT_BYTES 1000

static void put_clean(struct json_object *json, const char *key, const char *value, size_t limit)
{
	if (!value || !*value)
		return;
	char *copy = xstrndup(value, utf8_cut(value, limit));
	for (size_t at = 0, end = strlen(copy); at < end;) {
		const unsigned char *s = (unsigned char *)copy + at;
		const size_t length = utf8_length(copy + at, end - at);
		if (!length)
			copy[at] = '?';
		else if (*s < ' ' || *s == 0x7f ||
			 (*s == 0xc2 && s[1] < 0xa0)) /* terminals obey U+0080 to U+009F, too */
			memset(copy + at, ' ', length);
		at += length ? length : 1;
	}
	json_put_string(json, key, copy);
	free(copy);
}

static char *record_line(const struct event_record *record, int64_t now)
{
	struct json_object *json = json_object_new_object();
	json_put_number(json, "time", record->time ? record->time : now);
	put_clean(json, "kind", record->kind, WORD_BYTES);
	put_clean(json, "code", record->code, WORD_BYTES);
	put_clean(json, "subject", record->subject, WORD_BYTES);
	put_clean(json, "person", record->person, WORD_BYTES);
	put_clean(json, "state", record->state, WORD_BYTES);
	put_clean(json, "urgency", record->urgency, WORD_BYTES);
	put_clean(json, "text", record->text, TEXT_BYTES);
	if (record->cluster_wide)
		json_put_bool(json, "cluster_wide", true);
	char *line = xasprintf("%s\n", json_object_to_json_string_ext(json, JSON_C_TO_STRING_NOSLASHESCAPE));
	json_object_put(json);
	return line;
}

void event_log_add(const char *root, const struct event_record *record)
{
	const int saved_errno = errno;
	struct timespec up;
	clock_gettime(CLOCK_BOOTTIME, &up); /* names sort in the order of the calls, even if the date is set back */
	char *name = xasprintf("%010lld.%09ld.%d", (long long)up.tv_sec, up.tv_nsec, gettid());
	char *draft = xasprintf("%s" EVENT_SPOOL "/.%s", root, name);
	char *path = xasprintf("%s" EVENT_SPOOL "/%s", root, name);
	char *line = record_line(record, time(NULL));
	/* Not publish(), whose sync could wait. Neither the path unit nor the reader sees a name with a dot in front. */
	const int fd = open(draft, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd >= 0) {
		const bool written = write(fd, line, strlen(line)) == (ssize_t)strlen(line);
		if (close(fd) < 0 || !written || rename(draft, path) < 0)
			unlink(draft);
	}
	free(line);
	free(path);
	free(draft);
	free(name);
	errno = saved_errno;
}
