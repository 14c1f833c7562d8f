/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `ringctl storage usage`: what fills a volume (docs/reference/formats.md). The table is made of the JSON. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "base/json.h"
#include "base/num.h"
#include "base/read_file.h"
#include "base/text.h"
#include "ringctl/guest/guest_snapshots.h"
#include "ringctl/import/source_file.h"
#include "ringctl/storage_files.h"
#include "ringctl/table.h"
#include "sys/os/blocks.h"
#include "sys/os/clock.h"

#define SAMPLES 500000 /* of all disks together, however large and fragmented they are */
#define SECONDS 20     /* Linux first has to read each file's extents. It keeps them, so the next call gets further */

/* A shared block counts for the first that has it: a guest, or else the newest snapshot. */
static const struct item_kind {
	const char *name, *folder, *pattern;
} kinds[] = {{"file", "iso/", "*"},
	     {"guest", "guests/", "*"},
	     {"snapshot", "snapshots/", "*/*"},
	     {"other", "", "{*,.[!.]*,{guests,iso}/.[!.]*}"}};

/* The largest first, and the newest of those that have no size yet. */
static int by_size(const void *a, const void *b)
{
	struct json_object *x = *(struct json_object *const *)a, *y = *(struct json_object *const *)b;
	const int64_t order = json_int(y, "size") - json_int(x, "size") ?: json_int(y, "time") - json_int(x, "time");
	return order ? (order > 0) - (order < 0) : strcmp(json_string(x, "name"), json_string(y, "name"));
}

/* An odd number of blocks, so that the samples do not keep step with a guest's own file system. */
static uint64_t stride_of(const char *top, uint64_t bytes)
{
	glob_t disks = blocks_images(path_format("%s{guests,snapshots/*}/*", top).s);
	for (size_t i = 0; i < disks.gl_pathc; i++)
		bytes += (uint64_t)path_stat("%s", disks.gl_pathv[i]).st_blocks * 512;
	globfree(&disks);
	return (bytes / 4096 / SAMPLES | 1) * 4096;
}

/* Returns all of this kind, the newest snapshot first. */
static struct json_object *find_items(const char *top, const struct item_kind *kind)
{
	struct json_object *items = json_object_new_array();
	glob_t found = {0};
	path_glob(&found, GLOB_BRACE, "%s%s%s", top, kind->folder, kind->pattern);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		const char *name = found.gl_pathv[i] + strlen(top) + strlen(kind->folder);
		if (!*kind->folder && list_has("guests,snapshots,iso", ',', name))
			continue;
		struct json_object *item = json_add_object(items);
		json_put_string(item, "kind", kind->name);
		json_put_string(item, "name", name);
		guest_snapshot_facts(item, found.gl_pathv[i]);
	}
	globfree(&found);
	json_object_array_sort(items, by_size);
	return items;
}

/* left: the used bytes that no item has yet. Files grow meanwhile and some sizes are estimates, so it limits each. */
static bool measure(struct json_object *item, const char *folder, struct blocks_census *census, uint64_t left)
{
	struct blocks_usage usage = {0};
	const bool known = blocks_count(census, path_format("%s%s", folder, json_string(item, "name")).s, &usage);
	json_object_object_add(item, "size", known ? json_object_new_uint64(MIN(usage.first, left)) : NULL);
	json_object_object_add(item, "frees", known ? json_object_new_uint64(MIN(usage.alone, left)) : NULL);
	json_object_object_add(item, "shared", known ? json_object_new_uint64(usage.all - usage.first) : NULL);
	return known;
}

/* False: some sizes are unknown. */
static bool add_items(struct json_object *all, const char *top, uint64_t left)
{
	struct blocks_census census = {stride_of(top, left), clock_now() + SECONDS, json_object_new_object()};
	struct json_object *items = json_put_array(all, "items");
	bool whole = true;
	for (const struct item_kind *kind = kinds; kind < kinds + sizeof kinds / sizeof *kinds; kind++) {
		struct json_object *found = find_items(top, kind), *item;
		for (size_t i = 0; (item = json_object_array_get_idx(found, i)); i++) {
			const bool known = measure(item, path_format("%s%s", top, kind->folder).s, &census, left);
			if (known && !*kind->folder && json_int(item, "size") < 1 << 20)
				continue;
			json_object_array_add(items, json_object_get(item));
			left -= (uint64_t)json_int(item, "size");
			whole = whole && known;
		}
		json_object_put(found);
	}
	json_object_array_sort(items, by_size);
	json_put_number(all, "rest", (int64_t)left);
	json_object_put(census.seen);
	return whole;
}

static const char *size_of(struct json_object *object, const char *key, char text[SIZE_TEXT])
{
	return json_member(object, key, json_type_int) ? size_format((uint64_t)json_int(object, key), text) : "?";
}

static void print_table(struct json_object *all)
{
	struct table table = TABLE_NULL;
	struct json_object *item;
	char text[3][SIZE_TEXT];
	TABLE_TITLES(&table, "KIND", "NAME", "SIZE", "DELETING FREES", "DESCRIPTION");
	for (size_t i = 0; (item = json_item(all, "items", i)); i++) {
		/* A guest is removed together with its snapshots, which frees more than it has alone. */
		const bool is_guest = strcmp(json_string(item, "kind"), "guest") == 0;
		char *name = import_printable(json_string(item, "name"));
		TABLE_ROW(&table, json_string(item, "kind"), name, size_of(item, "size", text[0]),
			  is_guest ? "" : size_of(item, "frees", text[1]), json_string(item, "description"));
		free(name);
	}
	table_end(&table, stdout, isatty(STDOUT_FILENO));
	printf("The rest takes %s, and %s of %s are free. Shared blocks count once, by estimate.\n",
	       size_of(all, "rest", text[0]), size_of(all, "free", text[1]), size_of(all, "size", text[2]));
	json_object_put(all);
}

int storage_usage(struct call *call, const char *volume)
{
	const struct path top = path_format("%s" VOLUME_FOLDER "/", call->root, volume);
	struct statvfs fs;
	if (statvfs(top.s, &fs) < 0)
		return report_error(&call->report, top.s, "%s", strerror(errno));
	struct json_object *all = json_object_new_object();
	json_put_string(all, "volume", volume);
	json_put_number(all, "size", (int64_t)(fs.f_blocks * fs.f_frsize));
	json_put_number(all, "free", (int64_t)(fs.f_bavail * fs.f_frsize));
	if (!add_items(all, top.s, (fs.f_blocks - fs.f_bavail) * fs.f_frsize))
		report_error(&call->report, volume,
			     "some files were not read within %d seconds, and count as the rest; try again", SECONDS);
	(call_option(call, "json") ? json_print : print_table)(all);
	return call->report.errors ? EXIT_UNWELL : EXIT_FINE;
}
