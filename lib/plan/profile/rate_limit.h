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
	char text[64]; /* "10 Mbit/s until Mon 18:00", "2.5 Mbit/s", "unlimited" */
};

/* The limit that these lines set at a local time. */
struct rate_limit rate_limit_at(const struct profile_list *lines, const struct tm *local);

#endif
