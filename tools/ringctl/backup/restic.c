/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "restic.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/read_file.h"
#include "base/text.h"
#include "plan/backup/backup_names.h"
#include "plan/profile/profile_values.h"
#include "ringctl/node_run.h"
#include "sys/await.h"

#define LONGEST (20 * 3600) /* seconds for one guest */

/*
 * The key by which nodes know each other also opens the backup's machine. Whoever answers there the first time is
 * believed: it gets nothing that it could read.
 */
#define SSH                                                                                                            \
	"sftp.args=-o BatchMode=yes -o StrictHostKeyChecking=accept-new -o ConnectTimeout=20 -o "                      \
	"ServerAliveInterval=15"

void restic_catch_signals(void)
{
	await_catch_signals();
	signal(SIGPIPE, SIG_IGN); /* hear() notices */
}

/* --- its environment ------------------------------------------------------------------------ */

/* A folder where nothing is mounted would fill the node's own disks, and be lost with them. */
static int check_folder(const char *to, struct report *report)
{
	struct stat own, there;
	if (*to != '/')
		return 0;
	if (stat(to, &there) < 0)
		return report_error(report, to, "%s; mount the disk or share for backups", strerror(errno));
	if (stat("/", &own) == 0 && own.st_dev == there.st_dev)
		return report_error(report, to,
				    "is on this node's own disks; mount the disk or share for backups there");
	return 0;
}

int restic_find_disk(const struct self *self, const char *label)
{
	for (int node = 1; node <= self->cluster.n; node++) {
		struct run r = {.argv = RUN_ARGV("/usr/lib/ringlet/backup-disk", label, BACKUP_DISK), .seconds = 300};
		int result = node_run(self, node, &r);
		run_free(&r);
		if (result == 0)
			return node;
	}
	return 0;
}

/* The other nodes reach it over the ring. */
static int use_disk(const struct self *self, const char *label, struct report *report)
{
	int node = restic_find_disk(self, label);
	if (!node)
		return report_error(
			report, "backup",
			"no node has a disk with the label %s that can be mounted; plug it into any of them", label);
	char *to = node == self->node ? xasprintf(BACKUP_DISK "/%s", self->profile.name)
				      : xasprintf("sftp:root@%s-ring:" BACKUP_DISK "/%s",
						  self->cluster.node[node - 1].name, self->profile.name);
	setenv("RESTIC_REPOSITORY", to, 1);
	free(to);
	return 0;
}

int restic_begin(const struct self *self, const char *root, struct report *report)
{
	char *path = xasprintf("%s" BACKUP_ENVIRONMENT, root), *text = read_file(path, NULL, 64 << 10), *rest = text;
	free(path);
	if (!text)
		return report_error(report, "backup",
				    "this cluster has none: its profile says nothing about it in [backup]");
	for (char *line; (line = strsep(&rest, "\n"));) { /* NAME='value' */
		char *value = strstr(line, "='");
		if (*line == '#' || !value)
			continue;
		line[strlen(line) - 1] = '\0';
		*value = '\0';
		setenv(line, value + 2, 1);
	}
	free(text);
	setenv("RESTIC_PROGRESS_FPS", "0.033", 1);
	const char *to = getenv("RESTIC_REPOSITORY");
	if (*root || !to)
		return 0;
	return backup_label(to) ? use_disk(self, backup_label(to), report) : check_folder(to, report);
}

/* --- running it ----------------------------------------------------------------------------- */

/* Its progress is in lines such as "[1:30] 43.00%  1 files 4.300 GiB, total 2 files 10 GiB, 0 errors ETA 2:00". */
static void hear(void *user, const char *bytes, size_t length)
{
	const char *what = user, *end = bytes + length;
	for (const char *line = bytes, *newline; line < end; line = newline + 1) {
		newline = memchr(line, '\n', (size_t)(end - line));
		newline = newline ? newline : end;
		if (newline - line > 1 && line[0] == '[' && line[1] >= '0' && line[1] <= '9')
			printf("%s: %.*s\n", what, (int)(newline - line), line);
	}
	if (fflush(stdout) != 0)
		await_cancelled++; /* whoever asked for this is gone */
}

int restic_run(struct run *r, const char *const *words, const char *what, struct report *report)
{
	const char *argv[40] = {"restic", "-o", SSH, "--retry-lock", "10m"};
	size_t count = 5;
	for (; *words && count < sizeof argv / sizeof *argv - 1; words++)
		argv[count++] = *words;
	*r = (struct run){
		.argv = argv, .seconds = LONGEST, .heard = hear, .user = (void *)what, .stop = &await_cancelled};
	int result = run(r);
	r->argv = NULL;
	if (r->status == RESTIC_WRONG_PASSWORD)
		report_error(report, what,
			     "the repository has another password than this cluster: it belongs to another one, or "
			     "NAME.secrets is not the file of that time");
	else if (result < 0 && r->status != RESTIC_NO_REPOSITORY)
		report_error(report, what, "%s", r->reason);
	return result;
}

void restic_tidy(const char *const *words, struct report *report)
{
	struct run r;
	restic_run(&r, RUN_ARGV("unlock"), "repository", report);
	run_free(&r);
	restic_run(&r, words, "repository", report);
	run_free(&r);
}

int restic_need_repository(struct report *report)
{
	struct run r;
	int result = restic_run(&r, RUN_ARGV("cat", "config"), "repository", report);
	if (r.status == RESTIC_NO_REPOSITORY) {
		run_free(&r);
		result = restic_run(&r, RUN_ARGV("init"), "repository", report);
	}
	run_free(&r);
	return result;
}

int restic_snapshots(struct snapshots *snapshots, const char *cluster, struct report *report)
{
	struct run r;
	*snapshots = (struct snapshots){0};
	int result =
		restic_run(&r, RUN_ARGV("snapshots", "--json", "--no-lock", "--host", cluster), "repository", report);
	if (r.status == RESTIC_NO_REPOSITORY) {
		report_error(report, "repository", "does not exist; the first backup makes it");
		result = 1;
	} else if (result == 0 && snapshots_parse(snapshots, r.output) < 0) {
		result = report_error(report, "repository", "restic's list of snapshots is not understood");
	}
	run_free(&r);
	return result;
}
