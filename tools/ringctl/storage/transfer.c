/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "transfer.h"

#include <sys/param.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/id.h"
#include "base/num.h"
#include "base/text.h"
#include "library.h"
#include "ringctl/import/origin.h"
#include "ringctl/storage_files.h"
#include "sys/os/await.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"

#define BLOCK (16 << 20)
#define RECEIPT (256 << 10)
#define TIMEOUT_MS 120000 /* without input; a sender that has vanished must not keep the lock */

struct transfer {
	const char *root, *volume, *name;
	char *path, *part;
	char *added; /* NULL, or the path of the ISO that was unpacked from it */
	int fd;
	bool locked; /* fd is the part, and this process alone writes it */
	struct report *report;
};

static uint8_t block[BLOCK];

static int failed(const struct transfer *t)
{
	return report_error(t->report, t->name, "cannot be stored: %s", strerror(errno));
}

static int exists(const struct transfer *t)
{
	return report_error(t->report, t->name, "another file has this name; delete that first, or use another name");
}

static int interrupted(const struct transfer *t, const char *why)
{
	report_error(t->report, t->name, "%s", why);
	return EXIT_TROUBLE;
}

/* Opens the complete file if there is one, or else the part. A listing holds the lock for a moment, too. */
static int begin(struct transfer *t, struct call *call, const char *volume, const char *name)
{
	const struct path folder = path_format("%s" STORAGE_FOLDER, call->root, volume);
	*t = (struct transfer){call->root, volume, name, .report = &call->report};
	t->path = xasprintf("%s/%s", folder.s, name);
	t->part = xasprintf("%s/" STORAGE_PART, folder.s, name);
	t->fd = open(t->path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	if (t->fd >= 0)
		return 0;
	t->fd = make_folders(folder.s) < 0 ? -1 : open(t->part, O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0644);
	const int lock = t->fd < 0 ? -1 : lock_fd(t->fd, LOCK_EXCLUSIVE, 1);
	if (lock == -1)
		return failed(t);
	struct stat own, named; /* the last writer may have completed it meanwhile */
	t->locked = lock == 0 && fstat(t->fd, &own) == 0 && stat(t->part, &named) == 0 && own.st_ino == named.st_ino;
	return t->locked ? 0 : interrupted(t, "a file of this name is arriving already");
}

static int end(struct transfer *t, int result)
{
	if (result == 0 && t->locked && !t->added &&
	    (fsync(t->fd) < 0 || publish_rename(t->part, t->path, RENAME_NOREPLACE) < 0))
		result = errno == EEXIST ? exists(t) : failed(t);
	if (t->locked && (t->added || (result != 0 && lseek(t->fd, 0, SEEK_END) == 0)))
		unlink(t->part);
	if (result == 0)
		printf("%s is stored on %s\n", strrchr(t->added ?: t->path, '/') + 1, t->volume);
	free(t->added);
	fd_close(t->fd);
	free(t->part);
	free(t->path);
	return result;
}

static int require_room(const struct transfer *t, uint64_t bytes)
{
	const uint64_t room = library_spare(t->root, t->volume);
	return bytes <= room ? 0
			     : report_error(t->report, t->name, "needs %s, but the volume can spare only %s",
					    size_text(bytes).s, size_text(room).s);
}

/* Into the block. 0: the input has ended; -1: it has failed, or is silent. */
static ssize_t read_input(size_t length)
{
	struct pollfd input = {STDIN_FILENO, POLLIN, 0};
	return poll(&input, 1, TIMEOUT_MS) == 1 ? read(STDIN_FILENO, block, length) : -1;
}

/* Finds how many of the first bytes the sender confirms. */
static int compare(const struct transfer *t, uint64_t bytes, uint64_t *same)
{
	for (size_t length; (length = MIN(BLOCK, bytes - *same)); *same += length) {
		char digest[DIGEST_TEXT];
		if (fd_read_all(t->fd, block, length, (off_t)*same) != (ssize_t)length)
			break;
		digest_of(digest, block, length);
		printf("has %zu %s\n", length, digest);
		fflush(stdout);
		if (read_input(1) != 1)
			return interrupted(t, "the upload was interrupted");
		if (*block != 'y')
			break;
	}
	return 0;
}

/* Each block goes to the disks at once: gigabytes in the cache would delay a switchover. */
static int receive(const struct transfer *t, uint64_t at, uint64_t size, bool receipts)
{
	if (ftruncate(t->fd, (off_t)at) < 0)
		return failed(t);
	while (at < size) {
		const ssize_t length = read_input(MIN(size - at, BLOCK - at % BLOCK));
		if (length <= 0)
			return interrupted(t, "the upload was interrupted");
		if (fd_write_all(t->fd, block, (size_t)length, (off_t)at) < 0)
			return failed(t);
		at += (uint64_t)length;
		if (receipts && (at % RECEIPT < (uint64_t)length || at == size))
			dprintf(STDOUT_FILENO, "got %" PRIu64 "\n", at);
		if (at % BLOCK != 0)
			continue;
		if (fdatasync(t->fd) < 0)
			return failed(t);
		posix_fadvise(t->fd, 0, 0, POSIX_FADV_DONTNEED);
		if (require_room(t, size - at) < 0) /* guests and other uploads take room, too */
			return -1;
	}
	return read_input(1) <= 0 ? 0 : report_error(t->report, t->name, "is longer than --size says");
}

static int discard(const struct transfer *t)
{
	return ftruncate(t->fd, 0) < 0 ? failed(t) : -1;
}

/* Looks into the complete part. An export may come with a web page, so only an ISO must be none. */
static int inspect_upload(struct transfer *t, bool resume)
{
	struct import import = {.report = t->report};
	struct source_file *src =
		source_file_probe(&import, source_file_add(&import, NULL, xstrdup(t->name), t->name, xstrdup(t->part)));
	const char *problem =
		src && (src->cd.found || origin_is_iso(t->name)) ? source_file_cd_problem(src, false) : NULL;
	int result = problem ? (report_error(t->report, t->name, "%s", problem), discard(t)) : src ? 0 : -1;
	if (result == 0 && resume && source_file_holds_cd(src))
		result = (t->added = library_unpack(t->root, t->volume, src, t->report)) ? 0 : -1;
	if (t->added)
		printf("path %s\n", t->added);
	import_free(&import);
	return result;
}

static int upload(struct transfer *t, uint64_t size, bool resume)
{
	const uint64_t has = (uint64_t)lseek(t->fd, 0, SEEK_END);
	uint64_t same = 0;
	if (!t->locked && has != size)
		return exists(t);
	int result = require_room(t, size - MIN(has, size));
	if (result == 0 && resume)
		result = compare(t, MIN(has, size), &same);
	if (result != 0)
		return result;
	if (!t->locked && same != size)
		return exists(t);
	if (resume)
		printf("from %" PRIu64 "\n", same);
	fflush(stdout);
	if (!t->locked)
		return 0;
	result = receive(t, same, size, resume);
	return result == 0 ? inspect_upload(t, resume) : result;
}

int transfer_upload(struct call *call, const char *volume, const char *name)
{
	const char *text = call_option(call, "size");
	uint64_t size;
	if (!text || !num_parse(text, 0, INT64_MAX, &size))
		return option_wrong("--size needs the file's length in bytes, as 'stat -c %%s FILE' prints it");
	struct transfer t;
	const int result = begin(&t, call, volume, name);
	return end(&t, result ? result : upload(&t, size, call_option(call, "resume")));
}

static int download(struct transfer *t, const char *url, const char *digest)
{
	struct import import = {.room = library_spare(t->root, t->volume), .report = t->report};
	struct source_file *src = source_file_add(&import, NULL, xstrdup(t->name), t->name, xstrdup(t->part));
	await_catch_signals();
	int result = source_file_download(&import, src, url) == 0 && source_file_probe(&import, src) ? 0 : -1;
	if (result == 0 && source_file_cd_problem(src, false))
		result = report_error(t->report, t->name, "%s", source_file_cd_problem(src, false));
	const int verdict = result == 0 && digest ? source_file_verify(src, digest, true) : 0;
	if (verdict)
		result = verdict < 0 ? failed(t)
				     : report_error(t->report, t->name, "has another SHA-%zu, so it is not kept",
						    strlen(digest) * 4);
	import_free(&import);
	return result < 0 ? discard(t) : 0;
}

int transfer_download(struct call *call, const char *volume, const char *name)
{
	const char *url = call->word[1], *digest = call_option(call, "sha512") ?: call_option(call, "sha256");
	if (strncasecmp(url, "http://", 7) != 0 && strncasecmp(url, "https://", 8) != 0)
		return option_wrong("the URL must begin with http:// or https://");
	if (digest && (!source_file_digits(digest) || (call_option(call, "sha512") && call_option(call, "sha256"))))
		return option_wrong("give one digest: " SOURCE_DIGEST_WORDS);
	struct transfer t;
	int result = begin(&t, call, volume, name);
	if (result == 0 && t.locked && lseek(t.fd, 0, SEEK_END) != 0)
		result = report_error(t.report, name,
				      "an interrupted upload has this name; delete that first, or use another name");
	if (result == 0)
		result = t.locked ? download(&t, url, digest ? source_file_digits(digest) : NULL) : exists(&t);
	return end(&t, result);
}
