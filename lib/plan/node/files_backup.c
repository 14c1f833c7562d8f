/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Backups: what restic has to know, and when it starts. Without [backup] in the profile there is nothing. */
#include <string.h>

#include "plan/backup/backup_names.h"
#include "plan/node/files_parts.h"

/* In single quotes, so that a shell and destination_setenv() read the same. */
static void add_variable(struct text *text, const char *name, size_t name_length, const char *value)
{
	char *word = xstrndup(value, strcspn(value, "\n"));
	text_add(text, "%.*s=", (int)name_length, name);
	text_add_quoted(text, word);
	text_add(text, "\n");
	secret_forget(word);
}

char *files_backup_environment(const struct profile *profile, const struct secrets *secrets)
{
	struct text text = TEXT_NULL;
	text_add(&text,
		 "# To run restic by hand: set -a; . " BACKUP_ENVIRONMENT "; restic snapshots\n"
		 "RESTIC_REPOSITORY='%s'\n"
		 "RESTIC_PASSWORD='%s'\n"
		 "RESTIC_CACHE_DIR='/var/cache/restic'\n",
		 profile->backup_to, or_placeholder(secrets ? secrets->backup_password : NULL));
	for (const char *line = secrets && secrets->backup_keys ? secrets->backup_keys : ""; *line;) {
		size_t name = strcspn(line, "="), length = strcspn(line, "\n");
		add_variable(&text, line, name, line + name + 1);
		line += length + (line[length] == '\n');
	}
	if (profile->backup_region)
		text_add(&text, "AWS_DEFAULT_REGION='%s'\n", profile->backup_region);
	if (profile->backup_cacert)
		text_add(&text, "RESTIC_CACERT='" BACKUP_CACERT "'\n");
	return text_take(&text);
}

void files_backup(const struct files_job *job)
{
	if (!job->cluster->profile->backup_to)
		return;
	char *environment = files_backup_environment(job->cluster->profile, job->secrets);
	file_add_secret(job, BACKUP_ENVIRONMENT, 0600, SECRET, environment);
	secret_forget(environment);
	if (job->cluster->profile->backup_cacert)
		file_add_secret(job, BACKUP_CACERT, 0644, SECRET, job->secrets ? job->secrets->backup_cacert : NULL);
	file_add_text(job, "/etc/systemd/system/ringlet-backup.timer.d/ringlet.conf", 0644, SHOWN,
		      "[Timer]\nOnCalendar=\nOnCalendar=*-*-* %s\n", job->cluster->profile->backup_at);
}
