/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "recovery_date.h"

#include <stdio.h>
#include <string.h>

#include "base/date.h"
#include "base/text.h"
#include "plan/backup/backup_names.h"

char *recovery_date(const char *given, const char *(*ask)(const char *prompt))
{
	while (given) {
		if (strcasecmp(given, "latest") == 0)
			return xstrdup("latest");
		if (date_parse(given) > 0)
			return xstrdup(given);
		if (strcmp(given, RESTORE_ASK) != 0)
			printf("  error: '%s' is not a date\n", given);
		given = ask("\nGuests come back from their last backups up to a date, in the cluster's time\n"
			    "zone. Give the same date on every server. The keyboard is American.\n"
			    "Date (2026-12-23, 2026-12-23 01:00, or latest): ");
	}
	return NULL;
}
