/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "view.h"

#include <errno.h>
#include <fts.h>
#include <sched.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <unistd.h>

#include "base/read_file.h"
#include "plan/cib/ha_names.h"
#include "sys/os/publish.h"

/* Its index in the facts, if it is a disk or has a copy; else their number. */
static size_t special(const struct backup_facts *facts, const char *name)
{
	size_t i = 0;
	while (i < facts->files &&
	       !(facts->file[i].name && (facts->file[i].disk || facts->file[i].left_out || facts->file[i].state) &&
		 strcmp(facts->file[i].name, name) == 0))
		i++;
	return i;
}

static bool holds_special(const struct backup_facts *facts, const char *folder)
{
	for (size_t i = 0; i < facts->files; i++)
		if (facts->file[i].name && starts_with(facts->file[i].name, folder) &&
		    facts->file[i].name[strlen(folder)] == '/')
			return true;
	return false;
}

/* These three return 0, or -1 with errno. */
static int make_like(const char *at, const struct stat *st)
{
	if ((S_ISDIR(st->st_mode) ? mkdir(at, 0) : mknod(at, S_IFREG, 0)) < 0 || chown(at, st->st_uid, st->st_gid) < 0)
		return -1;
	return chmod(at, st->st_mode & ALLPERMS);
}

static int lay_over(const char *from, const char *at, const struct stat *st)
{
	return make_like(at, st) < 0 ? -1 : mount(from, at, NULL, MS_BIND, NULL);
}

/* 0; 1: it is a folder whose entries have to follow; -1: errno. */
static int lay_entry(struct view *view, const FTSENT *entry, const char *name, const char *at)
{
	const struct backup_facts *facts = &view->capture->source->facts;
	const size_t i = special(facts, name);
	const bool definition = strcmp(name, GUEST_DOMAIN) == 0;
	if (entry->fts_info == FTS_NS || entry->fts_info == FTS_DNR || entry->fts_info == FTS_ERR) {
		errno = entry->fts_errno;
		return -1;
	}
	if (backup_leaves_out(name) || (i < facts->files && !facts->file[i].state))
		return 0;
	if (definition || i < facts->files) {
		const struct path copy = definition ? path_format("%s/" GUEST_DOMAIN, view->capture->copies)
						    : path_format(CAPTURE_COPY, view->capture->copies, i);
		return lay_over(copy.s, at, entry->fts_statp);
	}
	if (entry->fts_info == FTS_SL)
		return copy_symlink(entry->fts_path, at);
	if (holds_special(facts, name))
		return make_like(at, entry->fts_statp) < 0 ? -1 : 1;
	view->files += (uint64_t)entry->fts_statp->st_size;
	return lay_over(entry->fts_path, at, entry->fts_statp);
}

static int lay_files(struct view *view, struct report *report)
{
	char *folder = view->capture->source->facts.folder;
	FTS *walk = fts_open((char *[]){folder, NULL}, FTS_PHYSICAL | FTS_NOCHDIR, NULL);
	int result = walk && fts_read(walk) ? 0 : report_error(report, folder, "%s", strerror(errno));
	for (FTSENT *entry; result >= 0 && (entry = fts_read(walk));) {
		if (entry->fts_info == FTS_DP)
			continue;
		const char *name = entry->fts_path + strlen(folder) + (entry->fts_level > 0);
		const struct path at = path_format("%s/%s", view->path, name);
		result = lay_entry(view, entry, name, at.s);
		if (result < 0)
			report_error(report, entry->fts_path, "cannot be shown to restic: %s", strerror(errno));
		else if (result == 0)
			fts_set(walk, entry, FTS_SKIP);
	}
	if (walk)
		fts_close(walk);
	return result < 0 ? -1 : 0;
}

/* A disk of zeros has no chunks, only the two files that tell its size and their number. */
static int lay_empty(struct view *view, const char *at, off_t bytes, struct report *report)
{
	view->holes += (uint64_t)bytes;
	if (publish(path_format("%s/" CHUNKS_BYTES "%lld", at, (long long)bytes).s, "", 0, 0600, report) < 0)
		return -1;
	return publish(path_format("%s/" CHUNKS_COUNT "0", at).s, "", 0, 0600, report);
}

static int lay_disk(struct view *view, size_t i, struct report *report)
{
	const struct backup_source *source = view->capture->source;
	const struct backup_file *file = &source->facts.file[i];
	const struct path at = path_format("%s/%s" CHUNKS_SUFFIX, view->path, file->name);
	if (mkdir(at.s, 0700) < 0)
		return report_error(report, at.s, "%s", strerror(errno));
	if (file->left_out)
		return lay_empty(view, at.s, source->was[i].st_size, report);
	return view_disk(view, i, at.s, report);
}

/* In a slave namespace, the volume goes when the node unmounts it. */
int view_make(struct view *view, struct report *report)
{
	const struct backup_facts *facts = &view->capture->source->facts;
	view->corrections =
		mmap(NULL, sizeof *view->corrections, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (view->corrections == MAP_FAILED || make_folders(view->path) < 0 || unshare(CLONE_NEWNS) < 0 ||
	    mount("none", "/", NULL, MS_REC | MS_SLAVE, NULL) < 0 ||
	    mount("none", view->path, "tmpfs", 0, "mode=755") < 0)
		return report_error(report, view->path, "%s", strerror(errno));
	int result = lay_files(view, report);
	for (size_t i = 0; i < facts->files && result == 0; i++)
		if (!facts->file[i].state && facts->file[i].name && special(facts, facts->file[i].name) == i)
			result = lay_disk(view, i, report);
	return result;
}

bool view_take_corrections(struct view *view, uint64_t *chunks)
{
	const uint64_t emptied = atomic_exchange(&view->corrections->emptied, 0);
	view->data -= emptied;
	view->holes += emptied;
	*chunks = atomic_exchange(&view->corrections->chunks, 0);
	return emptied || *chunks;
}
