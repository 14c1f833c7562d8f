/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_RATE_LIMIT_H
#define RINGLET_RATE_LIMIT_H

/*
 * The keys `limit` and `copy-limit` of [backup]: how fast backups may be sent, by the time of the week. A line has a
 * rate, and perhaps days and hours: "10 Mbit/s Mon-Fri 08:00-18:00". Where lines overlap, the one that covers less of
 * the week counts, and of equal ones the slower. Pure.
 */

#include <stdint.h>
#include <time.h>

#include "plan/profile/profile.h"

#define RATE_LIMIT_EXAMPLE "10 Mbit/s Mon-Fri 08:00-18:00"

/* As the functions of profile_values.h. */
const char *rate_limit_error(const char *line);

struct rate_limit {
	uint64_t bits; /* per second; 0: unlimited */
	int seconds;   /* for which it still holds; 0: for ever */
	char text[64]; /* "10 Mbit/s until Mon 18:00", "2.5 Mbit/s", "unlimited" */
};

/* The limit that these lines set at a local time. */
struct rate_limit rate_limit_at(const struct profile_list *lines, const struct tm *local);

/* What the restarts of one backup have shown. Each reads again what was sent before, and may get no further. */
struct rate_restarts {
	uint64_t furthest; /* bytes */
	double wasted;	   /* seconds of the longest run that got no further */
};

/* Counts a run that ended after so many bytes; 0: it counts none, and reads nothing again. */
void rate_restarts_add(struct rate_restarts *restarts, uint64_t done, double seconds);

/*
 * The limit for a backup that runs with so many bits. That is `wanted`, unless it is higher and ends before the backup
 * would get any further. So a backup that is longer than every limit ends, at the lowest.
 */
struct rate_limit rate_limit_for_run(struct rate_limit wanted, uint64_t bits, const struct rate_restarts *restarts);

#endif
