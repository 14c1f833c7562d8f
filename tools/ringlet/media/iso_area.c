/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "iso_area.h"

#include <cdio/cdio.h>
#include <cdio/iso9660.h>
#include <cdio/logging.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/num.h"
#include "base/read_file.h"
#include "base/text.h"
#include "efi_image.h"
#include "plan/cluster/oldest_release.h"
#include "plan/node/medium_areas.h"
#include "plan/node/medium_sums.h"
#include "ringlet/load.h"
#include "sys/host/medium_check.h"

/* --- the EFI boot image ------------------------------------------------------------------------ */

/*
 * It is no file, but a partition behind the file system, so that UEFI finds it on a stick as well as on a CD. It is in
 * the GPT, or in the DOS partition table of an older medium. This is what matters here of the two; numbers are
 * little-endian:
 *
 *   446 + 16 K       entry K of the DOS table, from 0:  +4 type   +8 first sector, 4 bytes   +12 how many, 4 bytes
 *   510              55 aa
 *   512              "EFI PART"  +72 sector of the GPT's entries, 8 bytes  +80 how many, 4 bytes  +84 size, 4 bytes
 *   each entry       type, 16 bytes   +32 first sector, 8 bytes   +40 last sector, 8 bytes
 */
#define SECTOR 512
#define ENTRY 446
#define ENTRY_SIZE 16
#define ENTRIES 4
#define TYPE_EFI 0xef
#define GPT_ENTRY_SIZE 128
#define GPT_ENTRIES 256 /* read at most */

static const struct medium_bytes no_image = {.fd = -ENOENT};

static struct medium_bytes image_at(int fd, uint64_t first, uint64_t sectors)
{
	if (first > UINT32_MAX || sectors > UINT32_MAX)
		return no_image;
	return (struct medium_bytes){.fd = fd, .offset = first * SECTOR, .length = sectors * SECTOR};
}

static struct medium_bytes find_in_gpt(int fd, const unsigned char *header)
{
	static const unsigned char efi[] = {0x28, 0x73, 0x2a, 0xc1, 0x1f, 0xf8, 0xd2, 0x11,
					    0xba, 0x4b, 0x00, 0xa0, 0xc9, 0x3e, 0xc9, 0x3b};
	uint64_t at = num_little_endian(header + 72, 8), count = num_little_endian(header + 80, 4);
	unsigned char entry[GPT_ENTRY_SIZE];
	if (at > UINT32_MAX || num_little_endian(header + 84, 4) != GPT_ENTRY_SIZE)
		return no_image;
	for (uint64_t i = 0; i < count && i < GPT_ENTRIES; i++) {
		if (pread(fd, entry, sizeof entry, (off_t)(at * SECTOR + i * GPT_ENTRY_SIZE)) != sizeof entry)
			return no_image;
		uint64_t first = num_little_endian(entry + 32, 8), last = num_little_endian(entry + 40, 8);
		if (memcmp(entry, efi, sizeof efi) == 0 && first <= last)
			return image_at(fd, first, last - first + 1);
	}
	return no_image;
}

/* fd -ENOENT, and all else 0: there is no image. */
static struct medium_bytes find_image(int fd)
{
	unsigned char sector[2 * SECTOR];
	if (pread(fd, sector, sizeof sector, 0) != sizeof sector || sector[510] != 0x55 || sector[511] != 0xaa)
		return no_image;
	if (memcmp(sector + SECTOR, "EFI PART", 8) == 0)
		return find_in_gpt(fd, sector + SECTOR);
	for (int i = 0; i < ENTRIES; i++) {
		const unsigned char *entry = sector + ENTRY + i * ENTRY_SIZE;
		if (entry[4] == TYPE_EFI)
			return image_at(fd, num_little_endian(entry + 8, 4), num_little_endian(entry + 12, 4));
	}
	return no_image;
}

/* --- areas ------------------------------------------------------------------------------------- */

const struct iso_area_kind iso_area_kind[AREA_COUNT] = {
	[AREA_PLAN] = {"/ringlet/plan.img", PLAN_AREA_SIZE, '\0'},
	[AREA_MENU] = {"/isolinux/stamp.cfg", MENU_AREA_SIZE, '\n'},
	[AREA_GRUB] = {"/boot/grub/stamp.cfg", MENU_AREA_SIZE, '\n'},
	[AREA_FACTS] = {"/ringlet/facts.txt", FACTS_AREA_SIZE, '\n'},
	[AREA_REPORT] = {"/ringlet/report.txt", REPORT_AREA_SIZE, '\n'},
};

#define refuse(report, ...) (report_error(report, __VA_ARGS__), 1)

/* Works for the device of a stick too, for which stat() has no size. */
static int size_of(const char *path, uint64_t *size, uint64_t *efi_end, struct report *report)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	off_t end = fd < 0 ? -1 : lseek(fd, 0, SEEK_END);
	int error = errno;
	const struct medium_bytes image = find_image(fd);
	*efi_end = image.offset + image.length; /* 0: there is none */
	fd_close(fd);
	if (end < 0)
		return report_error(report, path, "cannot be read: %s", strerror(error));
	*size = (uint64_t)end;
	return 0;
}

static int find_file(iso9660_t *iso, const char *name, uint64_t *offset, uint64_t *size)
{
	iso9660_stat_t *st = iso9660_ifs_stat(iso, name);
	if (!st)
		return -1;
	*offset = (uint64_t)st->lsn * ISO_BLOCKSIZE;
	*size = st->size;
	iso9660_stat_free(st);
	return 0;
}

static int find_area(iso9660_t *iso, const char *path, enum iso_area area, struct iso_areas *areas,
		     struct report *report)
{
	const struct iso_area_kind *kind = &iso_area_kind[area];
	uint64_t size, offset;
	if (find_file(iso, kind->name, &offset, &size) < 0)
		return refuse(report, path, "is not a Ringlet base ISO: it has no %s", kind->name);
	if (size != kind->size)
		return refuse(report, path,
			      "%s has %llu bytes, not %zu; the ISO was made for another version of ringlet", kind->name,
			      (unsigned long long)size, kind->size);
	if (offset > areas->size || areas->size - offset < size)
		return refuse(report, path, "%s lies beyond the end of the file; the copy is incomplete", kind->name);
	areas->offset[area] = offset;
	return 0;
}

static int read_sums(iso9660_t *iso, const char *path, struct iso_areas *areas, struct report *report)
{
	uint64_t offset, size;
	if (find_file(iso, "/" MEDIUM_SUMS, &offset, &size) < 0 || size > MEDIUM_SUMS_LIMIT)
		return refuse(report, path, "is not a Ringlet base ISO: it has no /" MEDIUM_SUMS);
	long blocks = (long)((size + ISO_BLOCKSIZE - 1) / ISO_BLOCKSIZE);
	areas->sums = xcalloc((size_t)blocks * ISO_BLOCKSIZE + 1, 1);
	if (iso9660_iso_seek_read(iso, areas->sums, (lsn_t)(offset / ISO_BLOCKSIZE), blocks) != blocks * ISO_BLOCKSIZE)
		return refuse(report, path, "/" MEDIUM_SUMS " cannot be read; the copy is incomplete");
	areas->sums[size] = '\0';
	digest_of(areas->sums_digest, areas->sums, size);
	return 0;
}

/* Finds "key = value". Returns false if it is missing. */
static bool value_of(const char *text, const char *key, char *value, size_t room)
{
	for (const char *line = text; *line; line += strcspn(line, "\n"), line += *line == '\n') {
		size_t length = strlen(key);
		if (strncmp(line, key, length) != 0)
			continue;
		const char *v = line + length + strspn(line + length, " ");
		if (*v++ != '=')
			continue;
		v += strspn(v, " ");
		text_fit(value, room, "%.*s", (int)strcspn(v, "\n"), v);
		return true;
	}
	return false;
}

static int read_version(iso9660_t *iso, const char *path, struct iso_areas *areas, struct report *report)
{
	char text[ISO_BLOCKSIZE + 1] = "", format[16];
	uint64_t offset, size, number;
	if (find_file(iso, "/ringlet/version", &offset, &size) < 0 || size >= ISO_BLOCKSIZE ||
	    iso9660_iso_seek_read(iso, text, (lsn_t)(offset / ISO_BLOCKSIZE), 1) != ISO_BLOCKSIZE)
		return refuse(report, path, "is not a Ringlet base ISO: it has no /ringlet/version");
	text[size] = '\0';
	if (!value_of(text, "format", format, sizeof format) || !num_parse(format, 0, UINT32_MAX, &number) ||
	    !value_of(text, "version", areas->version, sizeof areas->version))
		return refuse(report, path, "its /ringlet/version cannot be understood");
	value_of(text, "efi", areas->efi, sizeof areas->efi);
	value_of(text, "debian", areas->debian, sizeof areas->debian);
	if (number != ISO_FORMAT)
		return refuse(report, path,
			      "is a Ringlet ISO of format %llu (version %s); this ringlet (%s) knows format %d",
			      (unsigned long long)number, areas->version, RINGLET_VERSION, ISO_FORMAT);
	return 0;
}

/*
 * What xorriso adds behind the last byte that counts, for drives that read ahead. With a GPT the file system's size
 * includes it, and the GPT's copy behind it.
 */
#define PADDING (300U << 10)

#define NAME_STICK "Name the whole stick, such as /dev/sdb"

/* Rufus recommends a mode that copies the ISO's files onto a FAT. People also name the folder of a mounted stick. */
static int refuse_format(const char *path, struct report *report)
{
	unsigned char end[2] = {0};
	const int fd = open(path, O_RDONLY | O_CLOEXEC);
	const bool folder = pread(fd, end, sizeof end, SECTOR - 2) < 0 && errno == EISDIR;
	fd_close(fd);
	report_error(report, path, "is not an ISO 9660 image");
	if (folder || (end[0] == 0x55 && end[1] == 0xaa))
		report_add(report, SEVERITY_NOTE, NULL,
			   MEDIUM_WHOLE ". " NAME_STICK "; on Ventoy's, name the ISO's file");
	return 1;
}

/* A stick's first partition holds the files too, but no boot image. It begins where the ISO describes itself. */
static bool is_partition(const char *path)
{
	char id[sizeof ISO_STANDARD_ID] = "";
	const int fd = open(path, O_RDONLY | O_CLOEXEC);
	fd_read_all(fd, id, sizeof id - 1, 1);
	fd_close(fd);
	return strcmp(id, ISO_STANDARD_ID) == 0;
}

/*
 * Finds everything in the file system and behind it. A stick, or what dd read from one, goes on behind the ISO with
 * whatever was there before; that is not part of it.
 */
static int find_all(iso9660_t *iso, const char *path, uint64_t efi_end, struct iso_areas *areas, struct report *report)
{
	iso9660_pvd_t pvd;
	if (!iso9660_ifs_read_pvd(iso, &pvd))
		return refuse_format(path, report);
	uint64_t said = (uint64_t)iso9660_get_pvd_space_size(&pvd) * ISO_BLOCKSIZE;
	uint64_t padding = said > efi_end ? 0 : PADDING;
	if (said < efi_end)
		said = efi_end;
	if (said > areas->size)
		return refuse(report, path, "is incomplete: it has only %llu of %llu bytes",
			      (unsigned long long)areas->size, (unsigned long long)said);
	if (areas->size > said + padding)
		areas->size = said + padding;
	int result = read_version(iso, path, areas, report);
	for (enum iso_area area = 0; result == 0 && area < AREA_COUNT; area++)
		result = find_area(iso, path, area, areas, report);
	return result ? result : read_sums(iso, path, areas, report);
}

int iso_areas_find(struct iso_areas *areas, const char *path, struct report *report)
{
	uint64_t efi_end;
	*areas = (struct iso_areas){0};
	if (size_of(path, &areas->size, &efi_end, report) < 0)
		return -1;
	if (is_partition(path))
		return refuse(report, path, "is only a partition. " NAME_STICK);
	cdio_loglevel_default = CDIO_LOG_ASSERT; /* we report errors ourselves */
	iso9660_t *iso = iso9660_open_ext(path, ISO_EXTENSION_ROCK_RIDGE);
	if (!iso)
		return refuse_format(path, report);
	int result = find_all(iso, path, efi_end, areas, report);
	iso9660_close(iso);
	return result;
}

void iso_areas_free(struct iso_areas *areas)
{
	free(areas->sums);
	areas->sums = NULL;
}

int iso_refuse_base(const struct iso_areas *areas, const char *path, struct report *report)
{
	if (release_is_too_old(areas->version))
		return refuse(report, path,
			      "the ISO's release %s is too old; take a base ISO of " OLDEST_RELEASE " or later",
			      areas->version);
	if (ends_with(areas->version, "-upgrade")) /* 0.6.0 has this one beside its base ISO */
		return refuse(report, path, "ringlet-upgrade.iso cannot boot; take ringlet-base.iso");
	return 0;
}

#define FILE_LIMIT (256U << 20)

char *iso_file_read(const char *path, const char *name, size_t *length)
{
	uint64_t offset, size;
	char *bytes = NULL;
	iso9660_t *iso = iso9660_open_ext(path, ISO_EXTENSION_ROCK_RIDGE);
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (iso && fd >= 0 && find_file(iso, name, &offset, &size) == 0 && size <= FILE_LIMIT) {
		*length = (size_t)size;
		bytes = xcalloc(*length + 1, 1);
	}
	if (bytes && fd_read_all(fd, bytes, *length, (off_t)offset) != (ssize_t)*length) {
		free(bytes);
		bytes = NULL;
	}
	fd_close(fd);
	if (iso)
		iso9660_close(iso);
	return bytes;
}

/* ---- all files against the list of sums ---- */

/* 0: intact; 1: damaged. Adds the size to *bytes. */
static int check_one(const struct medium_sum *sum, struct medium_bytes file, uint64_t *bytes, struct report *report)
{
	*bytes += file.length;
	return medium_check(sum, &file, NULL, NULL, report);
}

static bool whole_once_reverted(const struct medium_sum *sum, const struct medium_bytes *image)
{
	if (image->fd < 0 || image->length > FILE_LIMIT)
		return false;
	unsigned char *bytes = xmalloc(image->length + 1);
	const struct medium_bytes copy = {.fd = memfd_create("efi", MFD_CLOEXEC), .length = image->length};
	bool whole = fd_read_all(image->fd, bytes, copy.length, (off_t)image->offset) == (ssize_t)copy.length;
	if (whole) {
		efi_image_revert(bytes, copy.length);
		whole = fd_write_all(copy.fd, bytes, copy.length, 0) == 0 &&
			medium_check(sum, &copy, NULL, NULL, NULL) == 0;
	}
	fd_close(copy.fd);
	free(bytes);
	return whole;
}

static int check_image(const struct medium_sum *sum, struct medium_bytes image, uint64_t *bytes, struct report *report)
{
	struct report damage = REPORT_NULL;
	int result = check_one(sum, image, bytes, &damage);
	if (result && whole_once_reverted(sum, &image)) {
		report_add(report, SEVERITY_NOTE, sum->path,
			   "Windows or another system has mounted it, and left its traces; the boot files are intact");
		result = 0;
	} else {
		report_append(report, &damage);
	}
	report_free(&damage);
	return result;
}

int iso_files_check(const struct iso_areas *areas, const char *path, size_t *count, uint64_t *bytes,
		    struct report *report)
{
	struct medium_sums sums;
	int result = medium_sums_parse(&sums, areas->sums, report) < 0;
	iso9660_t *iso = iso9660_open_ext(path, ISO_EXTENSION_ROCK_RIDGE);
	int fd = open(path, O_RDONLY | O_CLOEXEC);
	*bytes = 0;
	if (!iso || fd < 0)
		result = report_error(report, path, "cannot be read: %s", strerror(errno));
	for (size_t i = 0; result >= 0 && i < sums.count; i++) {
		struct medium_bytes file = {.fd = -ENOENT};
		if (find_file(iso, path_format("/%s", sums.items[i].path).s, &file.offset, &file.length) == 0)
			file.fd = fd;
		result |= check_one(&sums.items[i], file, bytes, report);
	}
	const struct medium_sum efi = {.digest = strtoull(areas->efi, NULL, 16), .path = "the EFI boot image"};
	if (result >= 0 && *areas->efi)
		result |= check_image(&efi, find_image(fd), bytes, report);
	*count = sums.count;
	fd_close(fd);
	if (iso)
		iso9660_close(iso);
	medium_sums_free(&sums);
	return result;
}

/* ---- where the base ISO is ---- */

const char *iso_base(const char *given, struct report *report)
{
	static const char built[] = "iso/out/ringlet-base.iso", packaged[] = "/usr/share/ringlet/ringlet-base.iso";
	const char *path = given ? given : own_file(built, packaged);
	if (given || access(path, R_OK) == 0)
		return path;
	if (is_installed())
		report_error(report, NULL,
			     "there is no base ISO at %s; install the package ringlet-media, or name one with --base",
			     packaged);
	else
		report_error(report, NULL,
			     "there is no base ISO at %s; build it with 'make iso', or name one with --base", built);
	return NULL;
}
