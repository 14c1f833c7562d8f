/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_TESTS_PLANNED_H
#define RINGLET_TESTS_PLANNED_H

#include <stdio.h>

#include "unit.h"
#include "plan/cluster/cluster.h"

/* Reads the profile office.conf and plans its cluster; an error fails the test. The caller frees the profile. */
static inline void plan_text(struct cluster *cluster, struct profile *profile, const char *id, const char *text)
{
	struct report report = REPORT_NULL;
	if (profile_read_text(profile, "office.conf", text, &report) != 0 ||
	    cluster_plan(cluster, profile, id, &report) != 0) {
		report_print(&report, stderr, false);
		fail();
	}
	report_free(&report);
}

#endif
