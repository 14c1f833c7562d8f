/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_EXPORT_H
#define RINGCTL_EXPORT_H

/*
 * An NBD client for the disks that QEMU exports. libnbd is loaded only when it is needed. Its calls have no time limit,
 * so they are for a process that another one watches. An int is 0, or -1. After -1 or NULL the report, which may be
 * NULL, says why.
 */

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/report.h"

struct nbd_export;

/* Loads libnbd now, for a caller that will be in a hurry. */
int export_load(struct report *report);

/* Connects to the export `name` at a Unix socket. bitmap: NULL, or the dirty bitmap for export_mark(). */
struct nbd_export *export_open(const char *socket, const char *name, const char *bitmap, struct report *report);
void export_close(struct nbd_export *e); /* e may be NULL */
/* Returns the size of the exported disk in bytes. */
uint64_t export_bytes(const struct nbd_export *e);

/* Reads exactly `length` bytes at the offset `at`, which must lie within the disk. Returns 0 or -1. */
int export_read(struct nbd_export *e, void *bytes, size_t length, uint64_t at, struct report *report);
/* Sets mark[i] for each chunk i in [first, end) that is dirty or, without a bitmap, may have data. Clears none. */
int export_mark(struct nbd_export *e, bool *mark, size_t first, size_t end, struct report *report);

enum export_mode { EXPORT_CACHED, EXPORT_DIRECT, EXPORT_WRITABLE }; /* the first two are read-only, and lock nothing */
/*
 * Starts qemu-nbd, which serves an image at the socket `at`, until its one client has left or this process ends.
 * format: "raw", "qcow2". Returns its process, for child_wait(), or -1. The export's name is "". A file at `at` is
 * replaced. If the image is bad, only export_open() fails.
 */
pid_t export_image(const char *path, const char *format, enum export_mode mode, const char *at, struct report *report);

#endif
