/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_STORAGE_LIBRARY_H
#define RINGCTL_STORAGE_LIBRARY_H

/*
 * The library: the files in /srv/rK/iso of all volumes. A guest uses only those of its own volume, which fail over with
 * it, so one from elsewhere is copied there first. Files are told apart by their SHA-256: a volume that has the content
 * gets no second copy, and a file whose name is taken gets digits of its digest added. Functions that return a path, to
 * be freed, return NULL with a report if they fail.
 */

#include "ringctl/guest/guest_site.h"
#include "ringctl/import/source_file.h"

#define LIBRARY_NAME_LENGTH 240

bool library_name_valid(const char *name);
/* The bytes that a volume can spare. A reserve of up to 1 GiB stays free, because a full volume pauses its guests. */
uint64_t library_spare(const char *root, const char *volume);

/* K, if the path (with or without the root) leads to /srv/rK/iso/NAME; else 0. name may be NULL. */
int library_find(const struct guest_site *site, const char *path, char name[LIBRARY_NAME_LENGTH + 1]);

/* A file's SHA-256, which is noted in an extended attribute. report NULL: only look there. False: it is not known. */
bool library_digest(char digest[SOURCE_DIGEST_TEXT], const char *path, struct report *report);

/* Unpacks a file for which source_file_holds_cd() is true into a volume's library. Returns the path, without root. */
char *library_unpack(const char *root, const char *volume, struct source_file *src, struct report *report);

/* Copies a file that library_find() knows to a volume, from and to any node. Returns its path there, without root. */
char *library_copy(const struct guest_site *site, const char *path, int volume, struct report *report);

/*
 * Gets a file ready for the CD drive of a guest on a local volume: copies it from another volume, unpacks it, and
 * refuses what cannot be a CD. Both paths have the root. A missing file is left to the caller. uefi_only may be NULL.
 * plan: it only checks what it can without copying or unpacking.
 */
char *library_medium(const struct guest_site *site, const char *path, int volume, bool plan, bool *uefi_only,
		     struct report *report);

#endif
