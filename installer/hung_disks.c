/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "hung_disks.h"

#include <stdlib.h>
#include <string.h>

#include "base/read_file.h"
#include "disk/probe_disk.h"

/* The columns of a disk's "stat", from 0. */
enum { READS = 0, WRITES = 4, OPEN = 8, DISCARDS = 11, FLUSHES = 15, COLUMNS };

static bool is_busy(const char *root, const char *name, uint64_t *finished)
{
	char line[512], *rest = line;
	uint64_t column[COLUMNS];
	if (!read_line_into(line, sizeof line, "%s/sys/block/%s/stat", root, name))
		return false;
	for (size_t i = 0; i < COLUMNS; i++)
		column[i] = strtoull(rest, &rest, 10);
	*finished = column[READS] + column[WRITES] + column[DISCARDS] + column[FLUSHES];
	return column[OPEN] > 0;
}

/* The kernel remembers who a disk is, but asks a virtio disk for its serial number each time. */
static char *describe(const char *root, const char *name)
{
	struct disk_facts disk;
	if (starts_with(name, "vd"))
		return xstrdup(name);
	probe_disk(&disk, root, name);
	return disk_describe(&disk);
}

static void name_disk(struct text *lines, const char *root, const struct busy_disk *busy, double now)
{
	char *who = describe(root, busy->name);
	text_add(lines, "%s%s: warning: has not answered for %.0f s", lines->length ? "\n" : "", who,
		 now - busy->since);
	free(who);
}

/* Arrays and other virtual devices have no "device", and hang only because a disk does. */
void hung_disks_probe(struct hung_disks *disks, const char *root, double now, struct text *lines)
{
	struct hung_disks next = {0};
	glob_t all = {0};
	path_glob(&all, 0, "%s/sys/block/*", root);
	for (size_t i = 0; i < all.gl_pathc; i++) {
		struct busy_disk busy = {.since = now, .due = now + HUNG_AFTER};
		text_fit(busy.name, sizeof busy.name, "%s", basename(all.gl_pathv[i]));
		if (!is_busy(root, busy.name, &busy.finished) || !path_exists("%s/device", all.gl_pathv[i]))
			continue;
		for (size_t k = 0; k < disks->count; k++)
			if (strcmp(disks->busy[k].name, busy.name) == 0 && disks->busy[k].finished == busy.finished)
				busy = disks->busy[k];
		if (now >= busy.due) {
			name_disk(lines, root, &busy, now);
			busy.due = now + HUNG_AGAIN;
		}
		*ARRAY_APPEND(next.busy, next.count) = busy;
	}
	globfree(&all);
	free(disks->busy);
	*disks = next;
}
