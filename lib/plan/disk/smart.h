/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_SMART_H
#define RINGLET_SMART_H

/* Whether a disk is dying, from smartctl's JSON. Its own verdict comes late, so its counters and logs count too. */

#include "base/json.h"

/* Of these logs SAS and NVMe answer only "error" and "selftest", and SATA keeps most errors only in "xerror". */
#define SMART_OPTIONS                                                                                                  \
	"--json", "-i", "-H", "-A", "-l", "ssd", "-l", "error", "-l", "xerror", "-l", "selftest", "-l", "xselftest"

#define SMART_WORN 90 /* per cent of the writes that an SSD is made for */

enum smart_counter {
	SMART_REALLOCATED,
	SMART_DEFECTS,
	SMART_PENDING,
	SMART_OFFLINE,
	SMART_UNCORRECTED,
	SMART_MEDIA,
	SMART_COUNTERS,
};

struct smart_facts {
	bool readable; /* it has a counter or its wear. A verdict is not enough: RAID volumes always pass */
	bool ssd;
	bool failed;	  /* its own verdict, unless it is only hot */
	bool read_failed; /* its log has an unreadable sector from the last 30 days that it ran */
	bool test_failed; /* its last complete self-test */
	int wear;	  /* per cent; 0: unknown */
	int64_t count[SMART_COUNTERS];
};

/* What tells old errors from new ones. All 0: the disk was never seen. */
struct smart_history {
	int64_t changed; /* when total last changed, in seconds since 1970 */
	int64_t total;	 /* of all counters */
	int64_t baseline[SMART_COUNTERS];
};

enum smart_state {
	SMART_CLEAN,
	SMART_OLD_ERRORS, /* a few, and they do not grow */
	SMART_DYING,
};

/* answer: of smartctl with SMART_OPTIONS; it may be NULL. */
struct smart_facts smart_parse(struct json_object *answer);

/* The counters become the baseline at first sight, and after 30 days without a change. */
void smart_history_update(struct smart_history *history, const struct smart_facts *disk, int64_t now);

/* By its errors alone, without verdict and wear. history NULL: there is none, as before an installation. */
enum smart_state smart_state(const struct smart_facts *disk, const struct smart_history *history);

/* "12 reallocated sectors, 4 of them new, a failed self-test"; "": none. For the caller to free. */
char *smart_errors_text(const struct smart_facts *disk, const struct smart_history *history);

#endif
