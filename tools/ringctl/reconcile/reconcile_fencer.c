/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Restarts a fencer of Pacemaker's that has never read the configuration.
 *
 * Whose fault: Pacemaker 3.0.0. Its fencer tries five times, within some ten seconds, to reach the CIB manager, and
 * then gives up for good ("Could not connect to the CIB manager"). That happens on a node that is slow to start. Such a
 * fencer knows no fencing device, so the first node that dies is not fenced, and nothing takes over from it.
 *
 * When to delete this file: when setup_cib() in Pacemaker's fenced_cib.c no longer gives up. No release is known that
 * does so.
 *
 * How it notices: each new fencer is asked once which devices it knows. One that knows none is ended, and Pacemaker
 * starts another.
 */
#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "plan/cluster/fencing.h"
#include "reconcile.h"
#include "sys/log/event_log.h"
#include "sys/os/clock.h"
#include "sys/pacemaker/pacemaker.h"

#define SEEN "fencer"
#define TIMES_MAX 5 /* after that, somebody may want it so */

bool reconcile_fencer_is_blind(const char *list)
{
	const char *none = strstr(list, "0 fence devices found");
	return none && (none == list || none[-1] == '\n');
}

enum fencer_answer { SILENT, BLIND, SEES };

static enum fencer_answer ask(void)
{
	char *list = ha_fence_devices(RECONCILE_SECONDS);
	enum fencer_answer answer = !list ? SILENT : reconcile_fencer_is_blind(list) ? BLIND : SEES;
	free(list);
	return answer;
}

void reconcile_fencer(const struct self *self, struct report *report)
{
	struct daemon_seen seen = daemon_seen_read(SEEN);
	int pid = cluster_fails_over(&self->cluster) ? daemon_pid("pacemaker-fenced", seen.pid) : 0;
	if (pid <= 1 || pid == seen.pid || seen.times >= TIMES_MAX)
		return;
	enum fencer_answer answer = ask();
	if (answer == BLIND) { /* it may be about to read the configuration */
		clock_pause(10);
		answer = ask();
	}
	if (answer == BLIND) {
		event_log_action("", "fencer", NULL,
				 "Pacemaker's fencer started without its configuration; restarting it");
		kill(pid, SIGTERM);
		seen.times++;
	} else if (answer == SEES) {
		seen.pid = pid;
	}
	daemon_seen_write(SEEN, seen, report);
}
