/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * An OVA is a tar with the description first, and then the disks. It has no manifest: ovftool and VMware Workstation
 * compute other digests for the VMDKs of qemu-img, and refuse the whole. Each grain has a checksum of its own.
 */
#include <archive.h>
#include <archive_entry.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/read_file.h"
#include "ovf.h"
#include "ringctl/import/source_file.h"
#include "sys/os/progress.h"

#define USTAR_MOST ((8LL << 30) - 1) /* bytes of a file. For more, VMware's own tools write GNU's format */
#define BLOCK (4 << 20)

struct member {
	struct path path;
	struct source_file file; /* as it lies in the folder, and later in the archive */
	char digest[SOURCE_DIGEST_TEXT];
};

static int take(struct member *m, const char *folder, const char *name, struct report *report)
{
	m->path = path_format("%s/%s", folder, name);
	m->file = (struct source_file){.path = m->path.s, .size = (uint64_t)path_stat("%s", m->path.s).st_size};
	m->file.name = m->file.label = strrchr(m->path.s, '/') + 1;
	return source_file_hash(m->digest, 64, &m->file, true) < 0 ? report_error(report, name, "cannot be read: %m")
								   : 0;
}

static int unwritten(struct archive *tar, const char *name, struct report *report)
{
	return report_error(report, name, "cannot be packed: %s",
			    archive_errno(tar) > 0 ? strerror(archive_errno(tar)) : archive_error_string(tar));
}

static int copy(struct archive *tar, const struct member *m, const struct ova *ova, struct report *report)
{
	static char block[BLOCK];
	struct progress progress = {.verb = "packing ", .what = m->file.name, .every = 10};
	const int fd = open(m->path.s, O_RDONLY | O_CLOEXEC);
	int result = 0;
	for (uint64_t at = 0; at < m->file.size && result == 0; at += BLOCK) {
		const ssize_t got = fd < 0 ? -1 : fd_read_all(fd, block, BLOCK, (off_t)at);
		if (got <= 0)
			result = report_error(report, m->file.name, "cannot be read: %m");
		else if (archive_write_data(tar, block, (size_t)got) != got)
			result = unwritten(tar, m->file.name, report);
		else if (!ova->goes_on(ova->user))
			result = -1;
		else if (at)
			progress_show(&progress, (int)(at * 1000 / m->file.size));
	}
	progress_end(&progress);
	fd_close(fd);
	return result;
}

static int add(struct archive *tar, struct member *m, const struct ova *ova, struct report *report)
{
	struct archive_entry *entry = archive_entry_new();
	archive_entry_set_pathname(entry, m->file.name);
	archive_entry_set_size(entry, (la_int64_t)m->file.size);
	archive_entry_set_mode(entry, AE_IFREG | 0644);
	archive_entry_set_mtime(entry, path_stat("%s", m->path.s).st_mtime, 0);
	const bool begun = archive_write_header(tar, entry) == ARCHIVE_OK;
	archive_entry_free(entry);
	m->file.offset = (uint64_t)archive_filter_bytes(tar, 0);
	const int result = begun ? copy(tar, m, ova, report) : unwritten(tar, m->file.name, report);
	unlink(m->path.s);
	return result;
}

static int write_all(const char *path, struct member *members, size_t count, const struct ova *ova,
		     struct report *report)
{
	struct archive *tar = archive_write_new();
	bool large = false;
	for (size_t i = 0; i < count; i++)
		large |= members[i].file.size > USTAR_MOST;
	archive_write_set_format(tar, large ? ARCHIVE_FORMAT_TAR_GNUTAR : ARCHIVE_FORMAT_TAR_USTAR);
	archive_write_set_bytes_per_block(tar, 1 << 20);
	int result = archive_write_open_filename(tar, path) == ARCHIVE_OK ? 0 : unwritten(tar, path, report);
	for (size_t i = 0; i < count && result == 0; i++)
		result = add(tar, &members[i], ova, report);
	if (result < 0)
		archive_write_fail(tar); /* or it would fill the rest of the file with zeros */
	else if (archive_write_close(tar) != ARCHIVE_OK)
		result = unwritten(tar, path, report);
	archive_write_free(tar);
	return result;
}

int ova_pack(const struct ova *ova, struct report *report)
{
	const size_t count = ova->disks->count + 1;
	struct member *members = xcalloc(count, sizeof *members);
	struct path path = path_format("%s/%s.ova", ova->folder, ova->stem);
	int result = take(members, ova->folder, path_format("%s.ovf", ova->stem).s, report);
	for (size_t i = 1; i < count && result == 0; i++)
		result = take(&members[i], ova->folder, ova->disks->word[i - 1], report);
	if (result == 0)
		result = write_all(path.s, members, count, ova, report);
	for (struct member *m = members; m < members + count && result == 0; m++) {
		m->file.path = path.s;
		const int differs = source_file_verify(&m->file, m->digest, true);
		if (differs)
			result = report_error(report, m->file.name, "is not read back from the OVA: %s",
					      differs < 0 ? strerror(errno) : "it differs");
	}
	free(members);
	return result;
}
