/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_PUBLISH_H
#define RINGLET_PUBLISH_H

/*
 * Writes a file so that readers see either the old one or the new one, never a part, even after a power cut: it is
 * written and synced under another name, renamed, and the folder is synced. Each step is checked.
 */

#include <stddef.h>
#include <sys/types.h>

#include "base/report.h"

/* 0; -1: the report says what failed, and the old file is unchanged. */
int publish(const char *path, const void *bytes, size_t length, mode_t mode, struct report *report);

/* Syncs the folder of a file, which makes a rename there durable. 0 or -1 with errno. */
int sync_folder_of(const char *path);

/* mkdir -p with mode 0755. 0 or -1 with errno. */
int make_folders(const char *path);

/* A new folder in $TMPDIR or /tmp, with mode 0700. The caller frees the name. NULL: the report says why. */
char *make_private_folder(struct report *report);

/* Makes the file's folder first, if there is none. Otherwise like publish(). */
int publish_with_folders(const char *path, const void *bytes, size_t length, mode_t mode, struct report *report);

/* Writes a JSON state file like publish_with_folders(), for json_read_file(). Frees the object. */
struct json_object;
int publish_json(const char *path, struct json_object *object, mode_t mode, struct report *report);

/*
 * Renames a file or folder durably: the folders of both names are synced. The caller has synced the contents. flags: 0,
 * or those of renameat2(2). 0; -1 with errno, also if it has its new name and only the sync failed.
 */
int publish_rename(const char *from, const char *to, unsigned flags);

/* Removes a file, if it is there, so that no power cut brings it back. 0; -1 with a report. */
int publish_remove(const char *path, struct report *report);

/*
 * Removes a file, or a folder with all that is in it. Follows no link and enters no other file system. 0, also if it
 * was not there; -1 with the first errno, after removing all that it could.
 */
int remove_tree(const char *path);

/* Makes a new symbolic link with the target of an existing one. 0 or -1 with errno. */
int copy_symlink(const char *from, const char *to);

#endif
