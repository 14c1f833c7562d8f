/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Packings and archives, one layer at a time. The files of a tar are read where they are, so that an OVA takes no room
 * and no time. All else is unpacked into the scratch folder, with holes in place of zeros.
 */
#include <archive.h>
#include <archive_entry.h>
#include <errno.h>
#include <fcntl.h>
#include <locale.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <zlib.h>

#include "base/fd.h"
#include "base/num.h"
#include "base/text.h"
#include "source_file.h"
#include "sys/os/await.h"
#include "sys/os/progress.h"
#include "sys/os/publish.h"

#define CHUNK (1 << 16)
#define CD_COMPANY 32		/* files in a zip with a CD, such as its licence */
#define NESTED_RATIO 50000	/* a little more than zstd alone reaches with zeros */
#define NESTED_FREE (256 << 20) /* bytes that may have any ratio */

/* A file that is being read. gzip is left to zlib, because libarchive ignores its checksum. */
struct reader {
	struct import *import;
	const struct source_file *src;
	int fd;
	uint64_t at;	 /* in the file */
	uint64_t pulled; /* bytes that have come out of it */
	struct archive *archive;
	gzFile gzip;
	struct progress progress;
	char in[CHUNK], out[CHUNK];
};

#define refuse(reader, ...) report_error((reader)->import->report, (reader)->src->label, __VA_ARGS__)

static la_ssize_t on_read(struct archive *archive, void *user, const void **bytes)
{
	struct reader *r = user;
	uint64_t left = r->at < r->src->size ? r->src->size - r->at : 0;
	ssize_t got = pread(r->fd, r->in, left < CHUNK ? left : CHUNK, (off_t)(r->src->offset + r->at));
	if (got < 0)
		archive_set_error(archive, errno, "%s", strerror(errno));
	r->at += got > 0 ? (uint64_t)got : 0;
	*bytes = r->in;
	return got;
}

static la_int64_t on_seek(struct archive *archive, void *user, la_int64_t offset, int whence)
{
	(void)archive;
	struct reader *r = user;
	uint64_t to = (uint64_t)offset + (whence == SEEK_SET ? 0 : whence == SEEK_CUR ? r->at : r->src->size);
	return to > r->src->size ? ARCHIVE_FATAL : (la_int64_t)(r->at = to);
}

static la_int64_t on_skip(struct archive *archive, void *user, la_int64_t length)
{
	return on_seek(archive, user, length, SEEK_CUR) < 0 ? 0 : length;
}

static int damaged(struct reader *r)
{
	int code;
	const char *why = r->gzip ? gzerror(r->gzip, &code) : archive_error_string(r->archive);
	if (r->gzip && strstr(why, ">: ")) /* behind the number of the descriptor */
		why = strstr(why, ">: ") + 3;
	char *printable = import_printable(why ? why : "it ends too early");
	if (strstr(printable, "ZIP compression method")) /* Windows packs large files by Deflate64 */
		refuse(r, "is packed in a way that cannot be read here (%s); unpack it first", printable);
	else
		refuse(r, "cannot be unpacked, and is probably cut off or damaged (%s); copy or download it again",
		       printable);
	free(printable);
	return -1;
}

static int open_archive(struct reader *r)
{
	struct archive *archive = r->archive = archive_read_new();
	if (r->src->kind == KIND_TAR) {
		archive_read_support_format_tar(archive);
	} else if (r->src->kind == KIND_ZIP) {
		archive_read_support_format_zip_seekable(archive);
	} else {
		archive_read_support_filter_xz(archive);
		archive_read_support_filter_zstd(archive);
		archive_read_support_filter_bzip2(archive);
		archive_read_support_format_raw(archive);
	}
	archive_read_set_seek_callback(archive, on_seek);
	return archive_read_open2(archive, r, NULL, on_read, on_skip, NULL) == ARCHIVE_OK ? 0 : damaged(r);
}

static void reader_close(struct reader *r)
{
	progress_end(&r->progress);
	archive_read_free(r->archive);
	if (r->gzip)
		gzclose(r->gzip);
	else if (r->fd >= 0)
		close(r->fd);
	free(r);
}

static int too_deep(struct reader *r)
{
	return refuse(r, "is packed more than %d layers deep; unpack it first", IMPORT_MAX_LAYERS);
}

static struct reader *reader_open(struct import *import, const struct source_file *src)
{
	struct reader *r = xcalloc(1, sizeof *r);
	r->import = import;
	r->src = src;
	r->progress = (struct progress){.verb = "unpacking ", .what = src->name};
	r->fd = open(src->path, O_RDONLY | O_CLOEXEC);
	int result = 0;
	if (src->layers >= IMPORT_MAX_LAYERS)
		result = too_deep(r);
	else if (r->fd < 0 || lseek(r->fd, (off_t)src->offset, SEEK_SET) < 0 ||
		 (src->kind == KIND_GZIP && !(r->gzip = gzdopen(r->fd, "r"))))
		result = refuse(r, "cannot be read: %s", strerror(errno));
	else if (!r->gzip)
		result = open_archive(r);
	if (result == 0)
		return r;
	reader_close(r);
	return NULL;
}

/* ---- writing ---- */

/* The ratios of packings within each other multiply, so that a few kilobytes would unpack for hours. */
static bool swells(const struct reader *r)
{
	const struct source_file *src = r->src;
	bool nested = src->kind != KIND_TAR && (src->packed || (r->archive && archive_filter_count(r->archive) > 2));
	return nested && r->pulled > NESTED_FREE && r->pulled / NESTED_RATIO > (src->packed ?: src->size);
}

/* The number of bytes now in r->out; 0: the end; -1: see the report. */
static ssize_t pull(struct reader *r)
{
	int code = Z_OK;
	ssize_t got = r->gzip ? gzread(r->gzip, r->out, CHUNK) : archive_read_data(r->archive, r->out, CHUNK);
	if (r->gzip) {
		gzerror(r->gzip, &code);
		r->at = (uint64_t)gzoffset(r->gzip) - r->src->offset;
	}
	if (got < 0 || code != Z_OK)
		return damaged(r);
	r->pulled += (uint64_t)got;
	if (swells(r))
		return refuse(r,
			      "is packed more than once, and unpacks to over %d times its size; if you trust it, "
			      "unpack it first",
			      NESTED_RATIO);
	progress_show(&r->progress, r->at < r->src->size ? (int)(r->at * 1000 / r->src->size) : 1000);
	return await_cancelled ? refuse(r, "interrupted") : got;
}

static int too_large(struct reader *r, uint64_t room)
{
	return refuse(r, "unpacks to more than the %s that the volume can spare", size_text(room).s);
}

/* A backup of Proxmox VE is refused at its first bytes, not after a terabyte. */
static int check_start(struct reader *r, size_t length)
{
	struct file_sample *sample = xcalloc(1, sizeof *sample);
	const char *problem;
	memcpy(sample->head, r->out, length);
	sample->size = length;
	bool foreign = length == KIND_HEAD && kind_of(sample, &problem) == KIND_FOREIGN;
	free(sample);
	return foreign && !r->import->raw && kind_is_packed(r->src->kind) ? refuse(r, "%s", problem) : 0;
}

/* Zeros count against the room too. That ends a small file which unpacks for ever. */
static int pour(struct reader *r, int to)
{
	uint64_t size = 0;
	ssize_t got;
	for (; (got = pull(r)) > 0; size += (uint64_t)got) {
		if (size == 0 && check_start(r, (size_t)got) < 0)
			return -1;
		if (size + (uint64_t)got > r->import->room)
			return too_large(r, r->import->room);
		if (!bytes_are_zero(r->out, (size_t)got) && fd_write_all(to, r->out, (size_t)got, (off_t)size) < 0)
			break;
	}
	r->import->room -= size;
	if (got > 0 || (got == 0 && ftruncate(to, (off_t)size) < 0))
		return refuse(r, "cannot be unpacked: %s", strerror(errno));
	return (int)got;
}

static int write_member(struct reader *r, struct source_file *src)
{
	char *folder = folder_of(src->path);
	int to = make_folders(folder) < 0 ? -1 : open(src->path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	int result = to < 0 ? report_error(r->import->report, src->label, "cannot be unpacked: %s", strerror(errno))
			    : pour(r, to);
	if (to >= 0 && close(to) < 0 && result == 0)
		result = refuse(r, "cannot be unpacked: %s", strerror(errno));
	free(folder);
	src->own = true;
	if (!src->packed && r->src->kind != KIND_TAR)
		src->packed = r->src->size;
	return result == 0 && source_file_probe(r->import, src) ? 0 : -1;
}

/* ---- packings ---- */

static struct source_file *unpack_once(struct reader *r)
{
	const struct source_file *packed = r->src;
	struct archive_entry *entry;
	int layers = r->gzip ? 1 : archive_filter_count(r->archive) - 1; /* libarchive goes on by itself */
	if (!r->gzip && (layers < 1 || archive_read_next_header(r->archive, &entry) != ARCHIVE_OK))
		return damaged(r), NULL;
	if (packed->layers + (unsigned)layers > IMPORT_MAX_LAYERS)
		return too_deep(r), NULL;
	char *folder = import_new_folder(r->import);
	if (!folder)
		return NULL;
	struct source_file *src = source_file_add(r->import, packed, xstrdup(packed->label), packed->name,
						  xasprintf("%s/unpacked", folder));
	free(folder);
	src->layers += (unsigned)layers;
	return write_member(r, src) == 0 ? src : NULL;
}

struct source_file *source_file_unpack(struct import *import, struct source_file *src)
{
	while (src && kind_is_packed(src->kind) && !(src->sealed = !import->scratch)) {
		struct reader *r = reader_open(import, src);
		if (!r)
			return NULL;
		src = unpack_once(r);
		reader_close(r);
	}
	return src;
}

/* ---- archives ---- */

static const char *member_problem(struct archive_entry *entry, const char *name)
{
	char *printable = import_printable(name), *framed = xasprintf("/%s/", name);
	const char *problem = NULL;
	if (*name == '/' || strstr(framed, "/../"))
		problem = "leads out of the archive";
	else if (strcmp(printable, name) != 0)
		problem = "has control characters in its name";
	else if (archive_entry_hardlink(entry) ||
		 (archive_entry_filetype(entry) != AE_IFREG && archive_entry_filetype(entry) != AE_IFDIR))
		problem = "is a link or device";
	else if (archive_entry_is_encrypted(entry))
		problem = "is encrypted";
	free(framed);
	free(printable);
	return problem;
}

/* 0; 1: it cannot be read where it is; -1: see the report. */
static int slice(struct reader *r, struct archive_entry *entry, struct source_file *member)
{
	uint64_t at = (uint64_t)archive_filter_bytes(r->archive, 0);
	if (archive_entry_sparse_count(entry))
		return 1;
	member->slice = true;
	member->offset = r->src->offset + at;
	member->size = (uint64_t)archive_entry_size(entry);
	if (at > r->src->size || member->size > r->src->size - at)
		return refuse(r, "is cut off within %s; copy or download it again", member->name);
	if (!source_file_probe(r->import, member))
		return -1;
	return member->kind == KIND_VMDK_TEXT || member->kind == KIND_VMX; /* QEMU looks for files beside these */
}

/* folder NULL: read it where it is. Returns as slice() does. */
static int take_member(struct reader *r, struct archive_entry *entry, const char *folder)
{
	const char *name = archive_entry_pathname(entry), *problem = name ? member_problem(entry, name) : NULL;
	if (!name)
		return damaged(r);
	if (problem) {
		char *printable = import_printable(name);
		refuse(r, "is refused, because its file %s %s", printable, problem);
		free(printable);
		return -1;
	}
	if (archive_entry_filetype(entry) == AE_IFDIR)
		return 0;
	if (strcmp(name, "ova.xml") == 0 || ends_with(name, "/ova.xml") || starts_with(name, "Ref:") ||
	    strstr(name, "/Ref:"))
		return refuse(r, KIND_XVA);
	if (folder && (uint64_t)archive_entry_size(entry) > r->import->room)
		return too_large(r, r->import->room);
	name += starts_with(name, "./") ? 2 : 0;
	struct source_file *member = source_file_add(r->import, r->src, xasprintf("%s: %s", r->src->label, name), name,
						     folder ? xasprintf("%s/%s", folder, name) : xstrdup(r->src->path));
	member->archive = r->src;
	member->layers++;
	return folder ? write_member(r, member) : slice(r, entry, member);
}

static int walk(struct import *import, const struct source_file *archive, const char *folder)
{
	struct reader *r = reader_open(import, archive);
	struct archive_entry *entry;
	int result = r ? 0 : -1, status;
	for (int n = 0; result == 0 && (status = archive_read_next_header(r->archive, &entry)) != ARCHIVE_EOF; n++)
		result = status < ARCHIVE_WARN	   ? damaged(r)
			 : n == IMPORT_MAX_MEMBERS ? refuse(r, "has more than %d files", IMPORT_MAX_MEMBERS)
						   : take_member(r, entry, folder);
	if (r)
		reader_close(r);
	return result;
}

static int list(struct import *import, struct source_file *archive)
{
	int result = archive->kind == KIND_TAR ? walk(import, archive, NULL) : 1;
	if (result <= 0)
		return result;
	for (struct source_file *src = import->files; src; src = src->next)
		if (src->archive == archive)
			src->archive = NULL;
	archive->sealed = !import->scratch;
	if (archive->sealed)
		return 0;
	char *folder = import_new_folder(import);
	result = folder ? walk(import, archive, folder) : -1;
	free(folder);
	return result;
}

/* libarchive gives names in the character set of the locale. */
int source_file_list(struct import *import, struct source_file *archive)
{
	locale_t utf8 = newlocale(LC_CTYPE_MASK, "C.UTF-8", NULL), before = uselocale(utf8);
	int result = list(import, archive);
	uselocale(before);
	if (utf8)
		freelocale(utf8);
	return result;
}

/* ---- packed CDs ---- */

static bool has_next(struct reader *r)
{
	struct archive_entry *entry;
	const int status = archive_read_next_header(r->archive, &entry);
	return status == ARCHIVE_OK || status == ARCHIVE_WARN;
}

bool source_file_holds_cd(const struct source_file *src)
{
	struct import quiet = {0};
	struct reader *r = kind_is_packed(src->kind) || src->kind == KIND_ZIP ? reader_open(&quiet, src) : NULL;
	if (!r)
		return false;
	struct file_sample *sample = xmalloc(sizeof *sample);
	const char *problem;
	int cds = 0, others = 0;
	for (int n = 0; !others && (r->gzip ? !n : has_next(r)); n++) {
		memset(sample, 0, sizeof *sample);
		const ssize_t got = r->gzip ? gzread(r->gzip, sample->head, KIND_HEAD)
					    : archive_read_data(r->archive, sample->head, KIND_HEAD);
		sample->size = got > 0 ? (uint64_t)got : 0;
		cds += kind_cd(sample).found;
		others += n == CD_COMPANY || (!kind_cd(sample).found && kind_of(sample, &problem) > KIND_FOREIGN);
	}
	free(sample);
	reader_close(r);
	return cds == 1 && !others;
}

struct source_file *source_file_unpack_cd(struct import *import, struct source_file *src)
{
	if (src->kind == KIND_ZIP ? source_file_list(import, src) < 0 : !source_file_unpack(import, src))
		return NULL;
	struct source_file *cd = import->files;
	while (cd && !cd->cd.found)
		cd = cd->next;
	const char *problem = cd ? source_file_cd_problem(cd, true) : "holds no CD image";
	return problem ? report_error(import->report, src->label, "%s", problem), NULL : cd;
}
