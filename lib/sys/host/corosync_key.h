/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_COROSYNC_KEY_H
#define RINGLET_COROSYNC_KEY_H

#include "base/report.h"

/* Reads the bytes of the cluster's key below root, to be freed. NULL with a report: it is unreadable or empty. */
char *corosync_key_read(const char *root, size_t *length, struct report *report);

#endif
