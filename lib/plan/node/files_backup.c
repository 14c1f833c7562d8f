/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Backups: what restic has to know, and when it starts. Without [backup] in the profile there is nothing. */
#include "plan/node/files_parts.h"

#include <string.h>

#include "plan/backup/backup_names.h"

/* In quotes, so that a shell and ringctl read the same. No value has a quote in it. */
static void environment(const struct files_job *job)
{
	const struct secrets *secrets = job->secrets;
	struct text text = TEXT_NULL;
	text_add(&text,
		 "# To run restic by hand: set -a; . " BACKUP_ENVIRONMENT "; restic snapshots\n"
		 "RESTIC_REPOSITORY='%s'\n"
		 "RESTIC_PASSWORD='%s'\n"
		 "RESTIC_CACHE_DIR='/var/cache/restic'\n",
		 job->cluster->profile->backup_to, or_placeholder(secrets ? secrets->backup_password : NULL));
	for (const char *line = secrets && secrets->backup_keys ? secrets->backup_keys : ""; *line;) {
		int name = (int)strcspn(line, "="), length = (int)strcspn(line, "\n");
		text_add(&text, "%.*s='%.*s'\n", name, line, length - name - 1, line + name + 1);
		line += length + (line[length] == '\n');
	}
	file_add(job, BACKUP_ENVIRONMENT, 0600, SECRET, &text);
}

void files_backup(const struct files_job *job)
{
	struct text text = TEXT_NULL;
	if (!job->cluster->profile->backup_to)
		return;
	environment(job);
	text_add(&text, "[Timer]\nOnCalendar=\nOnCalendar=*-*-* %s\n", job->cluster->profile->backup_at);
	file_add(job, "/etc/systemd/system/ringlet-backup.timer.d/ringlet.conf", 0644, SHOWN, &text);
}
