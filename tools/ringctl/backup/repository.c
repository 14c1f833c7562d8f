/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "repository.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/text.h"
#include "plan/ha/ha_names.h"
#include "plan/profile/profile_values.h"
#include "restic.h"
#include "ringctl/look/gather.h"
#include "ringctl/table.h"
#include "sys/await.h"
#include "sys/pacemaker.h"
#include "sys/probe_ha.h"
#include "sys/publish.h"

#define PARTS 13
#define WEEK (7 * 24 * 3600)

void repository_tend(const struct self *self, struct report *report)
{
	const struct profile *p = &self->profile;
	char daily[12], weekly[12], monthly[12];
	time_t now = time(NULL);
	snprintf(daily, sizeof daily, "%u", p->keep_daily);
	snprintf(weekly, sizeof weekly, "%u", p->keep_weekly);
	snprintf(monthly, sizeof monthly, "%u", p->keep_monthly);
	restic_tidy(RUN_ARGV("forget", "--quiet", "--host", p->name, "--group-by", "host,paths", "--keep-daily", daily,
			     "--keep-weekly", weekly, "--keep-monthly", monthly),
		    report);
	if (localtime(&now)->tm_wday != 0 || await_cancelled)
		return;
	restic_tidy(RUN_ARGV("prune", "--quiet"), report);
	if (!await_cancelled)
		repository_verify(self, report);
}

void repository_note(const char *node, const char *guest, int64_t time, struct report *report)
{
	char *name = xasprintf(HA_ATTR_STORED, guest), *value = xasprintf("%lld", (long long)time);
	ha_node_attribute(node, name, value, report);
	free(value);
	free(name);
}

/* A fault is remembered until a later check finds none. */
static void remember(const struct self *self, bool whole, struct report *report)
{
	char *value = xasprintf("%s%lld", whole ? "" : "-", (long long)time(NULL));
	ha_node_attribute(self->cluster.node[self->node - 1].name, HA_ATTR_VERIFIED, value, report);
	free(value);
}

int repository_verify(const struct self *self, struct report *report)
{
	struct snapshots snapshots;
	char part[40];
	long number = (long)(time(NULL) / WEEK % PARTS) + 1;
	/* A server that cannot be reached is no damage. */
	int result = restic_snapshots(&snapshots, self->profile.name, report);
	snapshots_free(&snapshots);
	if (result != 0)
		return -1;
	snprintf(part, sizeof part, "--read-data-subset=%ld/%d", number, PARTS);
	size_t errors = report->errors;
	restic_tidy(RUN_ARGV("check", part), report);
	if (await_cancelled)
		return -1;
	remember(self, report->errors == errors, report);
	if (report->errors > errors)
		return -1;
	printf("the backups are whole; part %ld of %d was read back, and each week it is the next one\n", number,
	       PARTS);
	return 0;
}

/* --- its password -------------------------------------------------------------------------- */

#define NEW_PASSWORD "/run/ringlet/backup.password"

/* restic's exit status. */
static int opens(const char *password, struct report *report)
{
	struct run r;
	setenv("RESTIC_PASSWORD", password, 1);
	restic_run(&r, RUN_ARGV("cat", "config", "--no-lock"), "repository", report);
	int status = r.status;
	run_free(&r);
	return status;
}

void repository_password(const struct self *self, struct report *report)
{
	char next[200];
	struct report ignored = REPORT_NULL;
	if (backup_label(self->profile.backup_to)) {
		report_error(report, NULL, "USB disks that are not plugged in could no longer be read");
		return;
	}
	if (restic_begin(self, "", report) < 0)
		return;
	const char *known = getenv("RESTIC_PASSWORD");
	char *old = xstrdup(known ? known : "");
	bool given = scanf("%199s", next) == 1;
	bool has_it = given && (strcmp(old, next) == 0 || opens(next, &ignored) == 0);
	if (!has_it && opens(old, report) == 0 && given && publish(NEW_PASSWORD, next, strlen(next), 0600, report) == 0)
		restic_tidy(RUN_ARGV("key", "passwd", "--new-password-file", NEW_PASSWORD), report);
	unlink(NEW_PASSWORD);
	report_free(&ignored);
	free(old);
}

/* --- what is known ------------------------------------------------------------------------ */

static void show_guests(const struct health_facts *facts)
{
	struct table table = TABLE_NULL;
	char when[SNAPSHOT_TIME_TEXT];
	TABLE_TITLES(&table, "GUEST", "VOLUME", "LAST BACKUP");
	for (size_t i = 0; i < facts->ha.guests; i++) {
		const struct ha_guest *guest = &facts->ha.guest[i];
		table_row(&table);
		table_cell(&table, MOOD_PLAIN, "%s", guest->name);
		table_cell(&table, MOOD_PLAIN, "%s",
			   guest->volume ? facts->cluster->volume[guest->volume - 1].name : "-");
		table_cell(&table, MOOD_PLAIN, "%s",
			   guest->stored ? snapshot_time_format(guest->stored, when) : "none yet");
	}
	table_print(&table, stdout, isatty(STDOUT_FILENO));
	table_free(&table);
}

static void show(const struct health_facts *facts)
{
	const struct ha_facts *ha = &facts->ha;
	char when[SNAPSHOT_TIME_TEXT];
	for (int v = 0; v < facts->cluster->n; v++)
		if (ha->volume[v].read_by)
			printf("%s is being stored: %s reads its replica\n", facts->cluster->volume[v].name,
			       facts->cluster->node[ha->volume[v].read_by - 1].name);
	if (ha->verified)
		printf("last verified %s: %s\n", snapshot_time_format(ha->verified, when),
		       ha->spoiled ? "errors were found; to see them, run: ringctl backup verify" : "no errors");
	else
		printf("not verified yet; this happens every Sunday\n");
	if (ha->guests)
		show_guests(facts);
}

void repository_show(const struct self *self, const char *root)
{
	struct health_facts facts;
	health_facts_init(&facts, &self->cluster, self->node);
	gather_cluster(&facts, root);
	printf("every night at %s to %s\n", self->profile.backup_at, self->profile.backup_to);
	if (facts.pacemaker)
		show(&facts);
	ha_facts_free(&facts.ha);
}
