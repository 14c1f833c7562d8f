/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_ISO_AREA_H
#define RINGLET_ISO_AREA_H

/* Finds the reserved areas of a Ringlet ISO, which may be overwritten in place, and checks its files. Never writes. */

#include <stddef.h>
#include <stdint.h>

#include "base/id.h"
#include "base/report.h"

#define ISO_FORMAT 3 /* /ringlet/version: format = 3 */

enum iso_area {
	AREA_PLAN,   /* /ringlet/plan.img: the node plan, padded with zeros */
	AREA_MENU,   /* /isolinux/stamp.cfg: the boot menu for a BIOS, padded with newlines */
	AREA_GRUB,   /* /boot/grub/stamp.cfg: the boot menu for UEFI, padded with newlines */
	AREA_FACTS,  /* /ringlet/facts.txt: newlines, until an installer writes its notes there */
	AREA_REPORT, /* /ringlet/report.txt: likewise */
	AREA_COUNT,
};

/* The same on every Ringlet ISO of this format. Index: enum iso_area. */
extern const struct iso_area_kind {
	const char *name; /* "/ringlet/plan.img" */
	size_t size;	  /* bytes */
	char blank;	  /* an empty area is full of these */
} iso_area_kind[AREA_COUNT];

#define PLAN_AREA_SIZE ((size_t)1 << 20)
#define MENU_AREA_SIZE ((size_t)4096)

struct iso_areas {
	uint64_t size;		       /* bytes; a stick may have more */
	uint64_t offset[AREA_COUNT];   /* bytes */
	char version[32];	       /* of Ringlet, from the ISO */
	char efi[17];		       /* XXH64 of the EFI boot image, from the ISO; "": it has none */
	char debian[11];	       /* "2026-12-15": the day of its kernel; "": it does not say */
	char *sums;		       /* text of /ringlet/XXH64SUMS */
	char sums_digest[DIGEST_TEXT]; /* SHA-256 of that text */
};

/* The path of the base ISO: given, or one of the usual places if given is NULL. NULL with a report: there is none. */
const char *iso_base(const char *given, struct report *report);

/* 0; 1: not a Ringlet ISO, incomplete, or of another format; -1: cannot be read. Free the areas in any case. */
int iso_areas_find(struct iso_areas *areas, const char *path, struct report *report);
void iso_areas_free(struct iso_areas *areas);

/* 0; 1 with a report: neither media nor a release may be taken from this ISO. */
int iso_refuse_base(const struct iso_areas *areas, const char *path, struct report *report);

/* A file of the ISO with a null byte behind it, to be freed; NULL: it is not there, or cannot be read. */
char *iso_file_read(const char *path, const char *name, size_t *length);

/*
 * Checks every file in the ISO's list of checksums, and the EFI boot image. 0: all are intact; 1: the report names
 * those that are not; -1: the ISO cannot be read. *count: files that were checked; *bytes: their size.
 */
int iso_files_check(const struct iso_areas *areas, const char *path, size_t *count, uint64_t *bytes,
		    struct report *report);

#endif
