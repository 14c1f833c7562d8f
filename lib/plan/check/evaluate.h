/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_EVALUATE_H
#define RINGLET_EVALUATE_H

/* Runs all health checks (check.h) on the facts that a node has gathered. Pure. */

#include "base/id.h"
#include "base/text.h"
#include "plan/check/finding.h"
#include "plan/health/health.h"

/*
 * Runs all checks, and overwrites `all` with the findings, folded, muted and sorted; free it with findings_free().
 * before: NULL, or another list with the last evaluation's findings. They say since when each exists, and when a start
 * last made progress.
 */
void evaluate(struct findings *all, const struct health_facts *facts, const struct findings *before);

/* Counts the guests that should run, as "3 of 4 running"; "": none should, or it is unknown. To be freed. */
char *evaluate_guest_count(const struct health_facts *facts);

/* Sets muted_until in the findings that a person has muted, and in their symptoms unless critical. Then sorts. */
void findings_mute(struct findings *all, const struct health_facts *facts);
/* Returns when the mute of this finding_id() ends, in seconds since 1970; 0: none of its own is in force. */
int64_t muted_until(const struct health_facts *facts, const char *finding_id);
/* Derives from a finding's id the key under which Pacemaker stores its mute (struct ha_mute). */
void mute_key(char key[ID_TEXT], const char *finding_id);

/*
 * Appends a finding in the form that monitors leave in files for the status: a line with code, subject, remedy (a
 * command, or "") and text, with tabs between them.
 */
void finding_line(struct text *lines, enum check_id check, const char *subject, const char *remedy, const char *format,
		  ...) __attribute__((format(printf, 5, 6)));
/*
 * Appends the finding_line()s (or NULL) of this node, from 1, to `all`. Skips those whose text is there already.
 * plain: the check for a line that has only a text. Its first word is the subject, except with CHECK_OTHER.
 */
void findings_from_lines(struct findings *all, const char *lines, enum check_id plain, const struct cluster *cluster,
			 int node);

#endif
