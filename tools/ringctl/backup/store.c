/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "store.h"

#include <dirent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/text.h"
#include "half.h"
#include "plan/backup/backup_names.h"
#include "plan/ha/ha_names.h"
#include "repository.h"
#include "restic.h"
#include "ringctl/commands.h"
#include "sys/await.h"

/* What was read while the halves met again, or lacks a file, is no backup. */
static void forget(const char *output, struct report *report)
{
	char id[65] = "";
	const char *line = strstr(output, "\nsnapshot ");
	if (line && sscanf(line, "\nsnapshot %64[0-9a-f] saved", id) == 1)
		restic_tidy(RUN_ARGV("forget", "--quiet", id), report);
}

/* A guest's saved memory belongs to another moment than its disks. */
static void store(const struct half *half, const char *guest, struct report *report)
{
	char *folder = xasprintf(BACKUP_GUESTS "%s", guest), when[20];
	struct run r;
	time_t cut = half->cut;
	strftime(when, sizeof when, "%Y-%m-%d %H:%M:%S", localtime(&cut));
	int result =
		restic_run(&r,
			   RUN_ARGV("backup", "--host", half->self->profile.name, "--tag", half->volume, "--time", when,
				    "--exclude", GUEST_KEEP, "--exclude", GUEST_AWAY, "--exclude", "*.state", folder),
			   guest, report);
	if (!half_is_still(half))
		result =
			report_error(report, guest, "is not stored: the replicas of %s have reconnected", half->volume);
	if (result == 0) {
		repository_note(half->self->cluster.node[half->self->node - 1].name, guest, half->cut, report);
		printf("%s: stored\n", guest);
		fflush(stdout);
	} else {
		forget(r.output, report);
	}
	run_free(&r);
	free(folder);
}

static bool is_wanted(const struct profile *profile, const char *guest)
{
	char *domain = xasprintf(BACKUP_GUESTS "%s/" GUEST_DOMAIN, guest);
	bool wanted = *guest != '.' && access(domain, F_OK) == 0;
	for (size_t i = 0; i < profile->backup_except.count; i++)
		wanted &= strcmp(profile->backup_except.items[i], guest) != 0;
	free(domain);
	return wanted;
}

int store_half(const struct self *self, const char *volume)
{
	struct half half;
	struct report report = REPORT_NULL;
	struct dirent **entry = NULL;
	restic_catch_signals();
	if (restic_begin(self, "", &report) == 0) {
		int count = half_begin(&half, self, volume, &report) < 0
				    ? 0
				    : scandir(BACKUP_GUESTS, &entry, NULL, alphasort);
		for (int i = 0; i < count; i++) {
			if (!await_cancelled && is_wanted(&self->profile, entry[i]->d_name))
				store(&half, entry[i]->d_name, &report);
			free(entry[i]);
		}
		free(entry);
		half_end(&half, &report);
	}
	if (await_cancelled)
		report_error(&report, volume, "interrupted");
	report_print(&report, stderr, false);
	int result = report.errors ? EXIT_UNWELL : EXIT_FINE;
	report_free(&report);
	return result;
}
