/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "handover.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "domain.h"
#include "plan/backup/backup_names.h"
#include "sys/virt/hypervisor.h"

struct argv handover_disks(const struct agent *agent, const char *guest)
{
	struct argv disks = ARGV_NULL;
	struct domain_storage storage = {0};
	struct stat st;
	char *xml = path_exists("%s" BACKUP_TABLES, agent->root, agent->volume)
			    ? read_file(agent_file(agent, guest, GUEST_DOMAIN).s, NULL, 1U << 20)
			    : NULL;
	const dev_t volume = path_stat("%s", agent_file(agent, guest, NULL).s).st_dev;
	if (xml)
		domain_storage_read(&storage, xml);
	for (size_t i = 0; i < storage.drives; i++)
		if (stat(storage.drive[i].file, &st) == 0 && st.st_dev == volume &&
		    access(changes_table(agent->root, agent->volume, &st).s, F_OK) == 0)
			argv_add(&disks, "%s", storage.drive[i].file);
	domain_storage_free(&storage);
	free(xml);
	return disks;
}

/* The stamp of an image says nothing about its backing file. */
struct json_object *handover_node(struct json_object *drive)
{
	struct json_object *node = json_member(drive, "inserted", json_type_object);
	const char *driver = json_string(node, "drv");
	const bool raw = strcmp(driver, "file") == 0 || strcmp(driver, "raw") == 0 || strcmp(driver, "nbd") == 0;
	return raw && !json_true(node, "ro") && !starts_with(json_string(drive, "qdev"), "/machine/system.flash")
		       ? node
		       : NULL;
}

static void add_time(struct text *times, const struct stat *st)
{
	text_add(times, "%llu %lld.%ld\n", (unsigned long long)st->st_ino, (long long)st->st_mtime,
		 st->st_mtim.tv_nsec);
}

bool handover_in_begin(struct handover_in *in, const struct agent *agent, const char *guest)
{
	struct argv disks = handover_disks(agent, guest);
	struct text times = TEXT_NULL;
	bool any = false;
	*in = (struct handover_in){.bitmap = changes_new_bitmap()};
	for (size_t i = 0; i < disks.count && *in->bitmap.s; i++) {
		const struct stat st = path_stat("%s", disks.word[i]);
		struct changes *changes = changes_read(agent->root, agent->volume, &st);
		add_time(&times, &st);
		if (changes && strcmp(changes->present.s, changes_stamp(&st).s) == 0) {
			changes->present = in->bitmap;
			any |= changes_write(agent->root, agent->volume, &st, changes) == 0;
		}
		free(changes);
	}
	in->times = any ? text_take(&times) : NULL;
	text_free(&times);
	argv_free(&disks);
	return any;
}

bool handover_in_holds(const struct handover_in *in, const struct agent *agent, const char *guest)
{
	struct argv disks = handover_disks(agent, guest);
	struct text times = TEXT_NULL;
	for (size_t i = 0; i < disks.count; i++) {
		const struct stat st = path_stat("%s", disks.word[i]);
		add_time(&times, &st);
	}
	const bool holds = times.length && strcmp(times.s, in->times) == 0;
	text_free(&times);
	argv_free(&disks);
	return holds;
}

void handover_in_cancel(const struct agent *agent, const char *guest)
{
	struct argv disks = handover_disks(agent, guest);
	for (size_t i = 0; i < disks.count; i++) {
		const struct stat st = path_stat("%s", disks.word[i]);
		unlink(changes_table(agent->root, agent->volume, &st).s);
	}
	argv_free(&disks);
}

static int add_bitmaps(struct hypervisor *h)
{
	struct json_object *status = hypervisor_monitor(h, "query-status", json_object_new_object());
	struct json_object *all = hypervisor_monitor(h, "query-block", json_object_new_object());
	if (!status || json_true(status, "running") || !all)
		return -1;
	for (size_t i = 0; i < json_object_array_length(all); i++) {
		struct json_object *node = handover_node(json_object_array_get_idx(all, i));
		if (!node)
			continue;
		struct json_object *bitmap = changes_bitmap_on(json_string(node, "node-name"), h->argument);
		json_put_number(bitmap, "granularity", CHUNK);
		hypervisor_monitor(h, "block-dirty-bitmap-add", bitmap);
	}
	return 0;
}

void handover_add_bitmap(const char *guest, const char *bitmap)
{
	hypervisor_do(guest, HYPERVISOR_SECONDS, add_bitmaps, bitmap, NULL, NULL);
}

/* The guest waits for this, so one command adds the bitmap and resumes it. A node of 0.6.0 does not know that one. */
int handover_resume(const struct agent *agent, const char *guest, const char *node)
{
	struct handover_in in;
	if (handover_in_begin(&in, agent, guest)) {
		struct run r = {.argv = RUN_ARGV(MIGRATION_TOOL, "resume", agent->volume, guest, in.bitmap.s)};
		const int result = agent_run(node, &r);
		run_free(&r);
		free(in.times);
		if (result == 0)
			return 0;
		handover_in_cancel(agent, guest);
	}
	return agent_run_checked(agent, node, &(struct run){.argv = RUN_ARGV("virsh", "resume", guest)});
}
