/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_NODE_CPIO_H
#define RINGLET_NODE_CPIO_H

/*
 * The node plan on the medium, or the plans of all nodes: a cpio archive (newc) that the kernel unpacks to /plan. The
 * same plan always gives the same bytes. docs/reference/formats.md, "Node plan", describes the content.
 */

#include "base/report.h"
#include "base/text.h"
#include "plan/cluster/cluster.h"
#include "plan/cluster/secrets.h"
#include "plan/node/files.h"

/*
 * Appends the archive to bytes. node 0: of all nodes. medium: the text of medium.sha256. 0; -1 with a report: the
 * archive could not be made.
 */
int node_cpio_write(struct text *bytes, const struct cluster *cluster, const struct secrets *secrets, int node,
		    const char *extra_key, const char *medium, struct report *report);

/*
 * Reads an archive back; zeros may follow it. Paths are relative to plan/ ("node.ini", "root/etc/hostname"), folders
 * are left out, and a file counts as secret if not everybody may read it. where: for the report. 0; -1 with a report.
 */
int node_cpio_read(struct file_list *list, const void *bytes, size_t length, const char *where, struct report *report);

/* Returns the text of STORED_FILE as the plans have it, for secret_forget(). */
char *node_cpio_stored(const struct cluster *cluster, const struct secrets *secrets);

/* Appends an archive that has only one text, at its top. 0; -1 with a report. */
int node_cpio_write_single(struct text *bytes, const char *name, const char *text, struct report *report);
/* Returns as much of that text as can be read, to be freed; NULL: it is no such archive. */
char *node_cpio_read_single(const void *bytes, size_t length, const char *name);

/* Checks every file against SHA256SUMS. 0: all are intact; 1: the report names those that are not. */
int node_cpio_verify(const struct file_list *list, const char *where, struct report *report);

#endif
