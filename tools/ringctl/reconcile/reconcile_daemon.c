/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "reconcile.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/read_file.h"
#include "base/text.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"

static bool still_runs(const char *program, int pid)
{
	char *words = read_file_at(4096, "/proc/%d/cmdline", pid);
	bool runs = words && ends_with(words, program);
	free(words);
	return runs;
}

/* pidof reads three files of every process, so it is asked only when the known one is gone. */
int daemon_pid(const char *program, int known)
{
	if (still_runs(program, known))
		return known;
	char *pids = run_output(RUN_ARGV("pidof", program), RECONCILE_SECONDS, NULL, NULL);
	int pid = pids ? atoi(pids) : 0;
	free(pids);
	return pid;
}

struct daemon_seen daemon_seen_read(const char *name)
{
	struct daemon_seen seen = {0};
	char *text = read_file_at(64, "/run/ringlet/%s", name);
	if (!text || sscanf(text, "%d %d", &seen.pid, &seen.times) != 2)
		seen = (struct daemon_seen){0};
	free(text);
	return seen;
}

void daemon_seen_write(const char *name, struct daemon_seen seen, struct report *report)
{
	char *text = xasprintf("%d %d\n", seen.pid, seen.times);
	publish(path_format("/run/ringlet/%s", name).s, text, strlen(text), 0644, report);
	free(text);
}
