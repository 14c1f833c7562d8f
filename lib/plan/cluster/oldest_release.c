/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/cluster/oldest_release.h"

#include <string.h>

#include "base/text.h"

/* A version names the time of its commit behind a '+'. Builds had the release's number for some days before it. */
#define OLDEST_BUILD OLDEST_RELEASE "+20270109.063350"
#define OLDEST_COMMIT "f9dba141"

bool release_is_too_old(const char *version)
{
	return strverscmp(version, strchr(version, '+') ? OLDEST_BUILD : OLDEST_RELEASE) < 0;
}

int release_refuse_old(const char *version, const char *node, struct report *report)
{
	if (!release_is_too_old(version))
		return 0;
	/* 0.1.0 had no package, and that of 0.2.0 still had the number 0.1.0. */
	const char *release = !*version ? "0.1.0" : starts_with(version, "0.1.0") ? "0.2.0" : version;
	report_error(report, node,
		     "its release %s is too old. Install " OLDEST_RELEASE " (commit " OLDEST_COMMIT
		     ") first; in a newer "
		     "cluster, reinstall this node's system from a new medium, which keeps its data",
		     release);
	return 1;
}
