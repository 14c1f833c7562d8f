/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "source_file.h"

#include <blkid/blkid.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <nettle/nettle-meta.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/text.h"
#include "base/url.h"
#include "plan/profile/profile_values.h"
#include "sys/os/await.h"
#include "sys/os/progress.h"

#define CHUNK (1 << 18)

#define refuse(import, ...) (report_error((import)->report, __VA_ARGS__), NULL)

struct source_file *source_file_add(struct import *import, const struct source_file *from, char *label,
				    const char *name, char *path)
{
	struct source_file *src = xcalloc(1, sizeof *src);
	src->label = label;
	src->name = xstrdup(name);
	src->path = path;
	src->named = from ? from->named : src;
	src->layers = from ? from->layers : 0;
	src->packed = from ? from->packed : 0;
	src->own = from && from->own;
	src->next = import->files;
	return import->files = src;
}

void import_free(struct import *import)
{
	for (struct source_file *src; (src = import->files); free(src)) {
		import->files = src->next;
		free(src->label);
		free(src->name);
		free(src->path);
	}
}

char *import_printable(const char *text)
{
	char *copy = xstrdup(text);
	for (char *c = copy; *c; c += utf8_length(c, strnlen(c, 4)))
		if ((unsigned char)*c < ' ' || *c == 0x7f || !utf8_length(c, strnlen(c, 4)))
			*c = '?';
	return copy;
}

char *import_new_folder(struct import *import)
{
	char *folder = xasprintf("%s/%u", import->scratch, ++import->folders);
	if ((mkdir(import->scratch, 0700) == 0 || errno == EEXIST) && mkdir(folder, 0700) == 0)
		return folder;
	report_error(import->report, folder, "cannot be created: %s", strerror(errno));
	free(folder);
	return NULL;
}

/* ---- what it is ---- */

/* Or anything else that Linux knows on a disk without partitions: LVM, RAID, swap. */
static bool has_file_system(int fd, const struct source_file *src)
{
	blkid_probe probe = blkid_new_probe();
	bool has = probe &&
		   blkid_probe_set_device(probe, fd, (blkid_loff_t)src->offset, (blkid_loff_t)src->size) == 0 &&
		   blkid_do_safeprobe(probe) == 0;
	blkid_free_probe(probe);
	return has;
}

static int measure(int fd, struct source_file *src)
{
	struct stat st;
	off_t size = fstat(fd, &st) < 0 ? -1 : lseek(fd, 0, SEEK_END);
	if (size < 0)
		return -1;
	src->device = S_ISBLK(st.st_mode);
	src->size = src->slice ? src->size : (uint64_t)size;
	src->used = src->slice || src->device ? src->size : (uint64_t)st.st_blocks * SECTOR;
	return 0;
}

static int take_sample(int fd, const struct source_file *src, struct file_sample *sample)
{
	size_t length = src->size < KIND_HEAD ? src->size : KIND_HEAD;
	sample->size = src->size;
	if (fd_read_all(fd, sample->head, length, (off_t)src->offset) != (ssize_t)length)
		return -1;
	off_t last = (off_t)(src->offset + src->size - SECTOR);
	return length < SECTOR || fd_read_all(fd, sample->tail, SECTOR, last) == SECTOR ? 0 : -1;
}

struct source_file *source_file_probe(struct import *import, struct source_file *src)
{
	struct file_sample *sample = xcalloc(1, sizeof *sample);
	int fd = open(src->path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	if (fd < 0 || measure(fd, src) < 0 || take_sample(fd, src, sample) < 0)
		src = refuse(import, src->label, "cannot be read: %s", strerror(errno));
	if (src)
		src->kind = kind_of(sample, &src->problem), src->cd = kind_cd(sample);
	if (src && src->kind == KIND_UNKNOWN && src->size && has_file_system(fd, src))
		src->kind = KIND_RAW, src->problem = NULL;
	fd_close(fd);
	free(sample);
	return src;
}

char *source_file_bytes(const struct import *import, const struct source_file *src)
{
	if (src->size >= IMPORT_MAX_TEXT)
		return refuse(import, src->label, "is too long for a description; the limit is 1 MiB");
	char *bytes = xcalloc(src->size + 1, 1);
	int fd = open(src->path, O_RDONLY | O_CLOEXEC);
	if (fd < 0 || fd_read_all(fd, bytes, src->size, (off_t)src->offset) != (ssize_t)src->size) {
		report_error(import->report, src->label, "cannot be read: %s", strerror(errno));
		free(bytes);
		bytes = NULL;
	}
	fd_close(fd);
	return bytes;
}

/* An unpacked file still has the name of its packing. The volumes of Proxmox VE have no ending. */
bool source_file_seems_raw(const struct source_file *src)
{
	static const char names[] =
		"@(*.raw|*.img|*.dd|*.luks|*-flat.vmdk|*vm-+([0-9])-disk-+([0-9]))?(.gz|.xz|.zst|.bz2)";
	return (src->kind == KIND_UNKNOWN || src->kind == KIND_LUKS) && src->size && src->size % SECTOR == 0 &&
	       (src->device ||
		(strlen(src->name) <= NAME_MAX && fnmatch(names, src->name, FNM_EXTMATCH | FNM_CASEFOLD) == 0));
}

bool source_file_is_blank(const struct source_file *src)
{
	int fd = open(src->path, O_RDONLY | O_CLOEXEC);
	char *chunk = xmalloc(CHUNK);
	bool blank = fd >= 0;
	for (off_t at = (off_t)src->offset, end = at + (off_t)src->size; blank && at < end; at += CHUNK) {
		off_t data = lseek(fd, at, SEEK_DATA);
		if (data >= end || (data < 0 && errno == ENXIO))
			break;
		at = data < 0 ? at : data;
		ssize_t length = end - at < CHUNK ? end - at : CHUNK;
		blank = !await_cancelled && fd_read_all(fd, chunk, (size_t)length, at) == length &&
			bytes_are_zero(chunk, (size_t)length);
	}
	fd_close(fd);
	free(chunk);
	return blank;
}

/* A guest can read a tar or a file system in its drive, so only what is certainly wrong is refused. */
const char *source_file_cd_problem(const struct source_file *src, bool for_drive)
{
	if (src->cd.cut_off)
		return "is cut off: it is shorter than its own header says; copy or download it again";
	if (!src->size && !for_drive)
		return "is empty";
	if (src->problem == kind_web_page || !for_drive || src->cd.found)
		return src->problem == kind_web_page ? kind_web_page : NULL;
	if (kind_is_packed(src->kind) || src->kind == KIND_ZIP)
		return "is packed, and no single CD image can be read from it; unpack it first";
	return !src->size ? "is empty" : src->kind > KIND_RAW ? "is a disk image, not a CD; import it instead" : NULL;
}

bool source_file_is_uefi_only(const struct source_file *src)
{
	uint8_t catalog[CD_SECTOR];
	const int fd = src->cd.catalog ? open(src->path, O_RDONLY | O_CLOEXEC) : -1;
	const bool whole =
		fd >= 0 && fd_read_all(fd, catalog, CD_SECTOR, (off_t)(src->offset + src->cd.catalog)) == CD_SECTOR;
	fd_close(fd);
	return whole && kind_is_uefi_only(catalog);
}

/* ---- digests ---- */

static int hash_all(int fd, const struct source_file *src, const struct nettle_hash *hash, void *state, bool show)
{
	struct progress progress = {.verb = "checking ", .what = src->name};
	uint8_t *chunk = xmalloc(CHUNK);
	uint64_t done = 0;
	while (done < src->size && !await_cancelled) {
		size_t length = src->size - done < CHUNK ? src->size - done : CHUNK;
		if (fd_read_all(fd, chunk, length, (off_t)(src->offset + done)) != (ssize_t)length)
			break;
		hash->update(state, length, chunk);
		done += length;
		if (show)
			progress_show(&progress, (int)(done * 1000 / src->size));
	}
	int error = await_cancelled ? EINTR : errno;
	progress_end(&progress);
	free(chunk);
	errno = error;
	return done == src->size ? 0 : -1;
}

int source_file_hash(char text[SOURCE_DIGEST_TEXT], size_t digits, const struct source_file *src, bool progress)
{
	const struct nettle_hash *hash = digits == 40 ? &nettle_sha1 : digits == 64 ? &nettle_sha256 : &nettle_sha512;
	int fd = open(src->path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return -1;
	void *state = xmalloc(hash->context_size);
	uint8_t sum[64];
	hash->init(state);
	int result = hash_all(fd, src, hash, state, progress);
	hash->digest(state, hash->digest_size, sum);
	for (size_t i = 0; i < hash->digest_size; i++)
		snprintf(text + 2 * i, 3, "%02x", sum[i]);
	free(state);
	close(fd);
	return result;
}

int source_file_verify(const struct source_file *src, const char *digest, bool progress)
{
	char text[SOURCE_DIGEST_TEXT];
	return source_file_hash(text, strlen(digest), src, progress) < 0 ? -1 : strcasecmp(text, digest) != 0;
}

const char *source_file_digits(const char *typed)
{
	const size_t named = strncasecmp(typed, "sha256:", 7) == 0   ? 64
			     : strncasecmp(typed, "sha512:", 7) == 0 ? 128
								     : 0;
	const char *digits = typed + (named ? 7 : 0);
	const size_t count = strspn(digits, "0123456789abcdefABCDEF");
	return !digits[count] && (named ? count == named : count == 64 || count == 128) ? digits : NULL;
}

/* ---- what a person names ---- */

bool source_file_is_url(const char *word)
{
	size_t scheme = strspn(word, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ");
	return scheme && starts_with(word + scheme, "://");
}

/* Messages give only the last part of a URL, because the rest may hold a password or token. */
static struct source_file *from_url(struct import *import, const char *url)
{
	const char *host = strstr(url, "://") + 3;
	char *path = xstrndup(host, strcspn(host, "?#")), *slash = strrchr(path, '/');
	char *name = import_printable(slash && slash[1] ? slash + 1 : "download");
	char *label = xstrdup(url_login_is_unclear(url) ? "download" : name);
	struct source_file *src = source_file_add(import, NULL, label, name, NULL);
	free(name);
	free(path);
	src->own = true;
	src->sealed = !import->scratch;
	if (strncasecmp(url, "http://", 7) != 0 && strncasecmp(url, "https://", 8) != 0)
		return refuse(import, label, "only URLs with http:// or https:// can be downloaded");
	if (src->sealed)
		return src;
	char *folder = import_new_folder(import);
	if (!folder)
		return NULL;
	src->path = xasprintf("%s/download", folder);
	free(folder);
	if (source_file_download(import, src, url) < 0 || !source_file_probe(import, src))
		return NULL;
	import->room -= src->size < import->room ? src->size : import->room;
	return src;
}

/* QEMU would take a name with a colon for a protocol, unless a slash comes before it. */
static struct source_file *from_file(struct import *import, const char *path)
{
	struct stat st;
	if (stat(path, &st) < 0)
		return refuse(import, path, "cannot be read: %s", strerror(errno));
	if (S_ISDIR(st.st_mode))
		return refuse(import, path, "is a folder; name the .ovf, .vmx or disk image in it");
	if (!S_ISREG(st.st_mode) && !S_ISBLK(st.st_mode))
		return refuse(import, path, "is neither a file nor a block device");
	char *plain = xasprintf("%s%s", *path == '/' ? "" : "./", path);
	return source_file_probe(import, source_file_add(import, NULL, xstrdup(path), strrchr(plain, '/') + 1, plain));
}

struct source_file *source_file_open(struct import *import, const char *word, const char *sha256)
{
	struct source_file *src = source_file_is_url(word) ? from_url(import, word) : from_file(import, word);
	int verdict = src && sha256 && import->scratch ? source_file_verify(src, sha256, true) : 0;
	if (verdict < 0)
		return refuse(import, src->label, "cannot be read: %s", strerror(errno));
	if (verdict > 0)
		return refuse(import, src->label,
			      "does not have the digest that was given, so it is damaged or another file");
	return src;
}

/* ---- what a file names ---- */

static bool is_plain(const char *name)
{
	char *printable = import_printable(name);
	bool is = strcmp(printable, name) == 0 && !strpbrk(name, "/\\") && name[strspn(name, ".")];
	free(printable);
	return is;
}

/* The path with another last part. Free it. */
static char *renamed(const char *path, const char *name)
{
	const char *slash = strrchr(path, '/');
	return xasprintf("%.*s%s", slash ? (int)(slash + 1 - path) : 0, path, name);
}

static struct source_file *member_beside(const struct import *import, const struct source_file *src, const char *name)
{
	char *whole = renamed(src->name, name);
	struct source_file *other = import->files;
	while (other && (other->archive != src->archive || strcmp(other->name, whole) != 0))
		other = other->next;
	free(whole);
	return other;
}

/* 0: there is none. */
static mode_t mode_beside(const struct import *import, const struct source_file *src, const char *name)
{
	struct stat st;
	if (src->archive)
		return member_beside(import, src, name) ? S_IFREG : 0;
	char *path = renamed(src->path, name);
	mode_t mode = lstat(path, &st) == 0 ? st.st_mode : 0;
	free(path);
	return mode;
}

bool source_file_has_beside(const struct import *import, const struct source_file *src, const char *name)
{
	return is_plain(name) && S_ISREG(mode_beside(import, src, name));
}

static const char *why_not_beside(struct import *import, const struct source_file *src, const char *name)
{
	/* QEMU opens the names in a VMDK as they are, whatever encoding that declares. */
	if (plain_text_flaw(name, strlen(name)) >= 0)
		return "it does not name in UTF-8; if it is a text file, save it in UTF-8, or else export the machine "
		       "as OVF";
	if (!is_plain(name))
		return "is outside its folder, and is not read for that reason";
	if (mode_beside(import, src, name))
		return "is a link or device, and is not read for that reason";
	if (src->archive)
		return "is not in the archive";
	return src->own ? "did not come with it; copy all files into one folder on a node"
			: "is missing; copy it into the same folder";
}

struct source_file *source_file_beside(struct import *import, const struct source_file *src, const char *name)
{
	name += starts_with(name, "./") ? 2 : 0;
	if (source_file_has_beside(import, src, name))
		return src->archive ? member_beside(import, src, name)
				    : source_file_probe(import, source_file_add(import, src, renamed(src->label, name),
										name, renamed(src->path, name)));
	char *printable = import_printable(name);
	report_error(import->report, src->label, "needs %s, which %s", printable, why_not_beside(import, src, name));
	free(printable);
	return NULL;
}
