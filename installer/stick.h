/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_INSTALLER_STICK_H
#define RINGLET_INSTALLER_STICK_H

/*
 * A USB stick that somebody put in to carry notes away, because the medium is not writable. It is known by the label of
 * its FAT file system alone. The files are in its topmost folder.
 */

#include <stddef.h>

#include "base/report.h"

#define STICK_LABEL "RINGLETNOTE"

/* Returns a file's text, to be freed; NULL: there is no such stick or file. It writes nothing. */
char *stick_read(const char *name, size_t limit);

/* Writes a file whole or not at all. 0: device ("sdc1") tells where; 1: there is no such stick; -1 with a report. */
int stick_write(const char *name, const char *text, char *device, size_t room, struct report *report);

#endif
