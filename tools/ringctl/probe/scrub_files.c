/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "scrub_files.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/random.h>
#include <time.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "plan/health/bad_block.h"
#include "ringctl/self.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"

#define RECORD "%s" SCRUB_FOLDER "/%s.json"
#define HISTORY "%s" SCRUB_FOLDER "/%s.history"
#define SAVED SCRUB_FOLDER "/overwritten"
#define HISTORY_LOCK "%s/run/ringlet/scrub-history"
#define LOCK_SECONDS 20 /* a resync waits meanwhile */

void scrub_record_load(struct scrub_record *record, const char *root, const char *volume)
{
	struct json_object *o = json_read_file(RECORD, root, volume);
	scrub_record_read(record, o);
	json_object_put(o);
}

int scrub_record_store(const struct scrub_record *record, const char *root, const char *volume, struct report *report)
{
	return publish_json(path_format(RECORD, root, volume).s, scrub_record_json(record), 0644, report);
}

/* This works on a full disk too. */
void scrub_history_drop(const char *root, const char *volume)
{
	publish_remove(path_format(HISTORY, root, volume).s, NULL);
}

/* A history that may lack a resync must not be believed. */
static struct replica_history update(const char *root, const char *volume, uint64_t resynced, unsigned uses)
{
	const struct path path = path_format(HISTORY, root, volume);
	const int lock = lock_take(path_format(HISTORY_LOCK, root).s, LOCK_EXCLUSIVE, LOCK_SECONDS, &report_stderr);
	struct json_object *old = json_read_file("%s", path.s);
	struct replica_history history = replica_history_read(old);
	bool stored = lock >= 0;
	json_object_put(old);
	if (stored && (!history.id || resynced || uses)) {
		uint32_t random = 0;
		struct json_object *o = json_object_new_object();
		if (!history.id && getrandom(&random, sizeof random, 0) == sizeof random)
			history.id = random;
		history.resynced += resynced;
		history.uses += uses;
		replica_history_put(o, &history);
		stored = publish_json(path.s, o, 0644, &report_stderr) == 0;
	}
	if (!stored)
		scrub_history_drop(root, volume);
	lock_release(lock);
	return stored ? history : (struct replica_history){0};
}

struct replica_history scrub_history(const char *root, const char *volume)
{
	return update(root, volume, 0, 0);
}

void scrub_history_add_resync(const char *root, const char *volume, uint64_t bytes)
{
	update(root, volume, MAX(bytes, BAD_BLOCK), 0);
}

void scrub_history_add_use(const char *root, const char *volume)
{
	update(root, volume, 0, 1);
}

int scrub_save_block(const char *root, const char *volume, uint64_t offset, const char *node, unsigned slot,
		     const unsigned char *content, struct report *report)
{
	const struct path path = path_format("%s" SAVED "/%s-%" PRIu64 ".%s-%u.%lld", root, volume, offset, node, slot,
					     (long long)time(NULL));
	return publish_with_folders(path.s, content, BAD_BLOCK, 0600, report);
}

void scrub_expire_blocks(const char *root)
{
	glob_t all = {0};
	path_glob(&all, 0, "%s" SAVED "/*", root);
	for (size_t i = 0; i < all.gl_pathc; i++)
		if (time(NULL) - path_stat("%s", all.gl_pathv[i]).st_mtime > STRIKE_EXPIRY)
			unlink(all.gl_pathv[i]);
	globfree(&all);
}

void scrub_report_last(struct report *report, const struct self *self, const char *lead)
{
	for (int minor = 0; minor < 2; minor++) {
		struct scrub_record record;
		const char *volume = self_volume(self, minor)->name;
		scrub_record_load(&record, self->root, volume);
		char *text = scrub_before_replacement(&record, volume, time(NULL));
		report_add(report, SEVERITY_NOTE, NULL, "%s%s", lead, text);
		free(text);
		scrub_record_free(&record);
	}
}
