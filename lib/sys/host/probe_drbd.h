/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_PROBE_DRBD_H
#define RINGLET_PROBE_DRBD_H

/*
 * What the kernel tells of DRBD volumes, from /proc/drbd of version 8.4 and the table of mounts: small reads, no
 * command, cheap enough for every second.
 */

#include <stdbool.h>
#include <stddef.h>

#include "plan/health/volume.h"

/*
 * Fills states[0..count-1], indexed by minor; a minor the text does not name is DRBD_UNCONFIGURED.
 * 0; 1: the text is not from version 8.4, and all states are null; -1: a line is not understood, so its minor stays
 * null and the others are filled.
 */
int drbd_parse(const char *text, struct drbd_state *states, size_t count);

/* The same from ROOT/proc/drbd. Also 1 if there is no such file, because the module is not loaded. */
int probe_drbd(const char *root, struct drbd_state *states, size_t count);
/* The state of minor 0 or 1; unconfigured if there is none. */
struct drbd_state probe_drbd_minor(const char *root, int minor);

/*
 * Is the volume ("r1") of that minor mounted at its place, /srv/r1 below root? Another file system there is not the
 * volume, and one mounted on top hides it.
 */
bool probe_mounted(const char *root, const char *volume, int minor);

/* Reads the metadata at the end of the device below a replica. Returns its bytes; -1: it cannot be read. */
int64_t probe_drbd_metadata(const char *device, struct drbd_metadata *metadata);

/* From the output of `drbdsetup get-gi MINOR`: 1 newborn, 0 not, -1 not understood. */
int drbd_parse_newborn(const char *text);

#endif
