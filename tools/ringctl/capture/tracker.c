/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * libvirt keeps no bitmaps for raw disks, so QEMU is told directly. The last bitmap records on until a table names its
 * successor. So the two overlap, and a backup that is killed at any point leaves a table and a bitmap that fit.
 */
#include "capture.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/text.h"
#include "sys/virt/hypervisor.h"

#define SETTLED 2 /* seconds after which another write is sure to give a file another ctime */

struct question {
	const struct tracker *tracker;
	const char *alias;
};

/* The node that the device itself writes to. After a live migration, that is not the one that libvirt has made. */
static struct json_object *top_node(struct hypervisor *h, const char *alias)
{
	struct json_object *all = hypervisor_monitor(h, "query-block", json_object_new_object());
	const char *below = xasprintf("/machine/peripheral/%s/", alias);
	for (size_t i = 0; all && i < json_object_array_length(all); i++) {
		struct json_object *drive = json_object_array_get_idx(all, i);
		if (strcmp(json_string(drive, "qdev"), alias) == 0 || starts_with(json_string(drive, "qdev"), below))
			return json_member(drive, "inserted", json_type_object);
	}
	return NULL;
}

/* Answers the node's name, if the last bitmap is still recording there. */
static int add_bitmap(struct hypervisor *h)
{
	const struct question *q = h->argument;
	const struct changes *changes = q->tracker->changes;
	struct json_object *top = top_node(h, q->alias), *bitmap;
	const char *node = json_string(top, "node-name");
	bool found = false;
	for (size_t i = 0; (bitmap = json_item(top, "dirty-bitmaps", i)); i++) {
		const char *name = json_string(bitmap, "name");
		if (!starts_with(name, BITMAP_PREFIX))
			continue;
		if (changes && strcmp(name, changes->present.s) == 0 && json_true(bitmap, "recording"))
			found = true;
		else if (!hypervisor_monitor(h, "block-dirty-bitmap-remove", changes_bitmap_on(node, name)))
			return -1;
	}
	bitmap = changes_bitmap_on(node, q->tracker->next);
	json_put_number(bitmap, "granularity", CHUNK);
	text_add(&h->answer, "%s", found ? node : "");
	return hypervisor_monitor(h, "block-dirty-bitmap-add", bitmap) ? 0 : -1;
}

/* True: the present tracker is a bitmap that still records. */
static bool begin_bitmap(struct tracker *tracker, const char *guest, const char *alias)
{
	char *node = NULL;
	memcpy(tracker->next, changes_new_bitmap().s, sizeof tracker->next);
	if (!*tracker->next || !*alias ||
	    hypervisor_do(guest, HYPERVISOR_SECONDS, add_bitmap, &(struct question){tracker, alias}, &node, NULL) != 0)
		*tracker->next = '\0';
	text_fit(tracker->node, sizeof tracker->node, "%s", node ? node : "");
	free(node);
	return *tracker->node;
}

/* True: the present tracker is the file's stamp. */
static bool begin_stamp(struct tracker *tracker, const struct stat *st)
{
	const struct tracker_name stamp = changes_stamp(st);
	const bool holds = tracker->changes && strcmp(tracker->changes->present.s, stamp.s) == 0;
	if (holds || time(NULL) - st->st_ctime >= SETTLED)
		memcpy(tracker->next, stamp.s, sizeof tracker->next);
	return holds;
}

/* An image's stamp says nothing about its backing file. */
void tracker_begin(struct tracker *tracker, const struct backup_source *source, size_t file)
{
	const struct backup_file *disk = &source->facts.file[file];
	const struct stat *st = &source->was[file];
	*tracker = (struct tracker){.changes = changes_read("", source->volume, st)};
	text_fit(tracker->table, sizeof tracker->table, "%s", changes_table("", source->volume, st).s);
	if (backup_method(disk) == BACKUP_JOB ? begin_bitmap(tracker, source->facts.guest, disk->alias)
					      : backup_method(disk) == BACKUP_FILE && begin_stamp(tracker, st))
		memcpy(tracker->previous, tracker->changes->first.s, sizeof tracker->previous);
}

/* A bitmap that still records is taken only if it is named with its node. The export ends with libvirt's server. */
static int add_export(struct hypervisor *h)
{
	const struct tracker *tracker = h->argument;
	struct json_object *request = json_object_new_object();
	json_put_string(request, "type", "nbd");
	json_put_string(request, "id", tracker->next);
	json_put_string(request, "name", tracker->next);
	json_put_string(request, "node-name", tracker->node);
	json_object_array_add(json_put_array(request, "bitmaps"),
			      changes_bitmap_on(tracker->node, tracker->changes->present.s));
	return hypervisor_monitor(h, "block-export-add", request) ? 0 : -1;
}

void tracker_export(struct tracker *tracker, const struct backup_source *source)
{
	if (*tracker->node &&
	    hypervisor_do(source->facts.guest, HYPERVISOR_SECONDS, add_export, tracker, NULL, NULL) != 0)
		*tracker->previous = '\0';
}
