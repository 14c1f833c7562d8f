/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The record of blocks that were given up: a file for each in FAULTS_LOST. It is called rK-OFFSET.unnamed until the
 * file system has been asked whose block that was. Volumes keep no map of owners, so each file's extents are searched.
 */
#include <fcntl.h>
#include <fts.h>
#include <glob.h>
#include <inttypes.h>
#include <linux/fiemap.h>
#include <linux/fs.h>
#include <linux/fsmap.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/text.h"
#include "plan/disk/node_ids.h"
#include "replica.h"
#include "sys/fault.h"
#include "sys/probe_drbd.h"
#include "sys/publish.h"

#define FORGET "; then run on this node: rm " FAULTS_LOST "/*"
#define EXTENTS 1024

static int record(const struct replica *r, uint64_t offset, const char *suffix, const char *clauses)
{
	struct report report = REPORT_NULL;
	char *path = xasprintf("%s" FAULTS_LOST "/%s-%" PRIu64 "%s", r->root, r->volume->name, offset, suffix);
	const int result = publish_with_folders(path, clauses, strlen(clauses), 0644, &report);
	report_print(&report, stderr, false);
	report_free(&report);
	free(path);
	return result;
}

int lost_note(const struct replica *r, uint64_t offset)
{
	struct text line = TEXT_NULL;
	finding_line(&line, CHECK_DATA_LOST, r->volume->name, "",
		     "%s has lost a block that no disk could read; its guest is named when %s is in use here",
		     r->volume->name, r->volume->name);
	const int result = record(r, offset, UNNAMED, line.s);
	text_free(&line);
	return result;
}

enum share { SHARE_NONE, SHARE_RESERVED, SHARE_WRITTEN };

static enum share share_of(const char *path, uint64_t offset)
{
	struct fiemap *map = xcalloc(1, sizeof *map + EXTENTS * sizeof *map->fm_extents);
	const int fd = open(path, O_RDONLY | O_NOFOLLOW | O_CLOEXEC);
	enum share share = SHARE_NONE;
	for (uint64_t next = 0; fd >= 0 && share == SHARE_NONE;) {
		*map = (struct fiemap){.fm_start = next, .fm_length = FIEMAP_MAX_OFFSET, .fm_extent_count = EXTENTS};
		if (ioctl(fd, FS_IOC_FIEMAP, map) < 0 || !map->fm_mapped_extents)
			break;
		for (const struct fiemap_extent *e = map->fm_extents; e < map->fm_extents + map->fm_mapped_extents;
		     e++) {
			if (!(e->fe_flags & FIEMAP_EXTENT_UNKNOWN) && offset - e->fe_physical < e->fe_length)
				share = e->fe_flags & FIEMAP_EXTENT_UNWRITTEN ? SHARE_RESERVED : SHARE_WRITTEN;
			next = e->fe_logical + e->fe_length;
		}
	}
	if (fd >= 0)
		close(fd);
	free(map);
	return share;
}

static bool is_free(const char *folder, uint64_t offset)
{
	struct fsmap_head *map = xcalloc(1, fsmap_sizeof(1));
	const struct fsmap *found = map->fmh_recs;
	const int fd = open(folder, O_RDONLY | O_CLOEXEC);
	struct stat st = {0};
	const bool known = fd >= 0 && fstat(fd, &st) == 0;
	map->fmh_count = 1;
	map->fmh_keys[0] = (struct fsmap){.fmr_device = (uint32_t)st.st_dev, .fmr_physical = offset};
	map->fmh_keys[1] = (struct fsmap){.fmr_device = (uint32_t)st.st_dev,
					  .fmr_physical = offset + BAD_BLOCK,
					  .fmr_owner = UINT64_MAX,
					  .fmr_offset = UINT64_MAX,
					  .fmr_flags = UINT32_MAX};
	const bool unused = known && ioctl(fd, FS_IOC_GETFSMAP, map) == 0 && map->fmh_entries == 1 &&
			    found->fmr_flags & FMR_OF_SPECIAL_OWNER && found->fmr_owner == FMR_OWN_FREE &&
			    offset - found->fmr_physical < found->fmr_length;
	if (fd >= 0)
		close(fd);
	free(map);
	return unused;
}

/* path: below the volume's folder. */
static void add_owner(struct text *clauses, const char *volume, const char *path)
{
	const char *guest = starts_with(path, "/guests/") ? path + strlen("/guests/") : "", *file = strchr(guest, '/');
	char *name = xstrndup(guest, file ? (size_t)(file - guest) : 0);
	if (file)
		finding_line(clauses, CHECK_DATA_LOST, name, "",
			     "guest %s has lost data in %s that no disk could read; restore it, or check its file "
			     "systems" FORGET,
			     name, file + 1);
	else
		finding_line(clauses, CHECK_DATA_LOST, volume, "",
			     VOLUME_FOLDER "%s has lost data that no disk could read; delete or replace it" FORGET,
			     volume, path);
	free(name);
}

/*
 * Snapshots and clones may share the block. Returns a finding_line() for each owner, to be freed; "": it held nothing.
 */
static char *owners(const char *volume, char *folder, uint64_t offset)
{
	struct text clauses = TEXT_NULL;
	bool owned = false;
	FTS *walk = fts_open((char *[]){folder, NULL}, FTS_PHYSICAL | FTS_NOCHDIR | FTS_XDEV, NULL);
	for (const FTSENT *entry; walk && (entry = fts_read(walk));) {
		const enum share share = entry->fts_info == FTS_F ? share_of(entry->fts_path, offset) : SHARE_NONE;
		if (share == SHARE_WRITTEN)
			add_owner(&clauses, volume, entry->fts_path + strlen(folder));
		owned |= share != SHARE_NONE;
	}
	if (walk)
		fts_close(walk);
	if (!owned && !is_free(folder, offset))
		finding_line(&clauses, CHECK_DATA_LOST, volume, "",
			     "the file system of %s has lost a block of its own; see ringctl(8), A DAMAGED FILE "
			     "SYSTEM" FORGET,
			     volume);
	return text_take(&clauses);
}

void lost_name(const struct replica *r)
{
	const char *volume = r->volume->name;
	char *pattern = xasprintf("%s" FAULTS_LOST "/%s-*" UNNAMED, r->root, volume);
	char *folder = xasprintf("%s" VOLUME_FOLDER, r->root, volume);
	glob_t all = {0};
	glob(pattern, 0, NULL, &all);
	for (size_t i = 0; i < all.gl_pathc && probe_mounted(r->root, volume, r->minor) && !replica_state(r).suspended;
	     i++) {
		const uint64_t offset = strtoull(strrchr(all.gl_pathv[i], '-') + 1, NULL, 10);
		char *clauses = owners(volume, folder, offset);
		printf("%s, byte %" PRIu64 ": %s", volume, offset, *clauses ? clauses : "that block held no data\n");
		if (!*clauses || record(r, offset, "", clauses) == 0)
			unlink(all.gl_pathv[i]);
		free(clauses);
	}
	globfree(&all);
	free(folder);
	free(pattern);
}
