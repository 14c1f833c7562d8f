/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "sys/os/publish.h"

#include <errno.h>
#include <limits.h>
#include <fcntl.h>
#include <fts.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/json.h"
#include "base/text.h"

int sync_folder_of(const char *path)
{
	char *folder = folder_of(path);
	int fd = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	free(folder);
	if (fd < 0)
		return -1;
	int result = fsync(fd);
	fd_close(fd);
	return result < 0 && errno != EINVAL ? -1 : 0;
}

/* Writes, syncs and closes the temporary file. NULL, or what failed (errno). */
static const char *fill(int fd, const void *bytes, size_t length, mode_t mode)
{
	const char *failed = NULL;
	if (fd_write_all(fd, bytes, length, -1) < 0)
		failed = "cannot be written";
	else if (fchmod(fd, mode) < 0)
		failed = "cannot be given its mode";
	else if (fsync(fd) < 0)
		failed = "cannot be synced";
	int error = errno;
	if (close(fd) < 0 && !failed)
		return "cannot be closed";
	errno = error;
	return failed;
}

int publish(const char *path, const void *bytes, size_t length, mode_t mode, struct report *report)
{
	char *beside = xasprintf("%s.XXXXXX", path);
	const char *failed;
	int fd = mkostemp(beside, O_CLOEXEC); /* mode 0600 from the first byte */
	if (fd < 0) {
		failed = "cannot be made";
	} else {
		failed = fill(fd, bytes, length, mode);
		if (!failed && rename(beside, path) < 0)
			failed = "cannot be put in its place";
		else if (!failed && sync_folder_of(path) < 0)
			failed = "is there, but its folder cannot be synced";
		if (failed) {
			int error = errno;
			unlink(beside);
			errno = error;
		}
	}
	if (failed)
		report_error(report, path, "%s: %s", failed, strerror(errno));
	free(beside);
	return failed ? -1 : 0;
}

char *make_private_folder(struct report *report)
{
	const char *chosen = getenv("TMPDIR"), *tmp = chosen && *chosen ? chosen : "/tmp";
	char *folder = xasprintf("%s/ringlet.XXXXXX", tmp);
	if (mkdtemp(folder))
		return folder;
	report_error(report, tmp, "no folder can be made there: %s", strerror(errno));
	free(folder);
	return NULL;
}

int make_folders(const char *path)
{
	char *copy = xstrdup(path);
	int result = 0;
	for (char *s = copy + 1; result == 0; s++) {
		char c = *s;
		if (c != '/' && c != '\0')
			continue;
		*s = '\0';
		if (mkdir(copy, 0755) < 0 && errno != EEXIST)
			result = -1;
		*s = c;
		if (c == '\0')
			break;
	}
	int error = errno;
	struct stat st;
	if (result == 0 && (stat(path, &st) < 0 || !S_ISDIR(st.st_mode))) {
		error = ENOTDIR;
		result = -1;
	}
	free(copy);
	errno = error;
	return result;
}

int publish_remove(const char *path, struct report *report)
{
	if (unlink(path) == 0 ? sync_folder_of(path) < 0 : errno != ENOENT)
		return report_error(report, path, "cannot be removed: %s", strerror(errno));
	return 0;
}

int publish_with_folders(const char *path, const void *bytes, size_t length, mode_t mode, struct report *report)
{
	char *folder = folder_of(path);
	int result = make_folders(folder) < 0 ? report_error(report, folder, "%s", strerror(errno))
					      : publish(path, bytes, length, mode, report);
	free(folder);
	return result;
}

int publish_json(const char *path, struct json_object *object, mode_t mode, struct report *report)
{
	char *text = json_text(object);
	const int result = publish_with_folders(path, text, strlen(text), mode, report);
	free(text);
	return result;
}

int publish_rename(const char *from, const char *to, unsigned flags)
{
	char *old_folder = folder_of(from), *new_folder = folder_of(to);
	const bool same = strcmp(old_folder, new_folder) == 0;
	free(old_folder);
	free(new_folder);
	if (renameat2(AT_FDCWD, from, AT_FDCWD, to, flags) < 0 || sync_folder_of(to) < 0)
		return -1;
	return same ? 0 : sync_folder_of(from);
}

int remove_tree(const char *path)
{
	FTS *tree = fts_open((char *const[]){(char *)path, NULL}, FTS_PHYSICAL | FTS_XDEV | FTS_NOCHDIR, NULL);
	int error = 0;
	if (!tree)
		return -1;
	for (const FTSENT *entry; (entry = fts_read(tree));)
		if (entry->fts_info != FTS_D && remove(entry->fts_path) < 0 && errno != ENOENT && !error)
			error = errno;
	error = error ? error : errno; /* fts_read() leaves 0 at the end of the tree */
	fts_close(tree);
	errno = error;
	return error ? -1 : 0;
}

int copy_symlink(const char *from, const char *to)
{
	char target[PATH_MAX] = "";
	return readlink(from, target, sizeof target - 1) < 0 ? -1 : symlink(target, to);
}
