/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_SUPPORT_H
#define RINGLET_SUPPORT_H

/* The support report of ringctl and of the installer: sections of text that a stranger may read. */

#include "base/redact.h"
#include "base/report.h"
#include "base/text.h"
#include "plan/profile/profile.h"

#define SUPPORT_REHEARSAL "/var/lib/ringlet/rehearsal.txt" /* the report of the last one, on each node */

struct support { /* begins as zeros */
	struct text text;
	struct redactor redactor;
};

/* Adds the profile's settings, and notes its names and secrets. Call it first, as a value keeps its first kind. */
void support_add_profile(struct support *support, const struct profile *profile);
/* Notes the secrets of the nodes' trees that match this glob pattern; "": this machine. They are never shown. */
void support_read_secrets(struct support *support, const char *roots);
/* Adds a section. A long text loses lines in its middle, and says how many. */
void support_add(struct support *support, const char *title, const char *text);
/* Returns the redacted report, to be freed, and frees the rest. time: now, in seconds since 1970. */
char *support_finish(struct support *support, int64_t time);

#endif
