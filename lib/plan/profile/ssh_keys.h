/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_SSH_KEYS_H
#define RINGLET_SSH_KEYS_H

/*
 * Public ssh keys as every command takes them: the lines of a .pub file or of authorized_keys. Empty lines and comments
 * are left out. Each key has to pass ssh_key_flaw(), as those of a profile do.
 */

#include "base/argv.h"
#include "base/report.h"

/* Adds the keys of a text. 0; 1: refused, with a report about where. */
int ssh_keys_parse(struct argv *keys, const char *text, const char *where, struct report *report);

/* Adds the keys of a file. 0; 1: refused; -1: it cannot be read. Both come with a report. */
int ssh_keys_read(struct argv *keys, const char *path, struct report *report);

#endif
