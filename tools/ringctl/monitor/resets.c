/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a node does about its own resets. plan/failover/reset.h decides. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "monitor.h"
#include "plan/cluster/fencing.h"
#include "plan/failover/reset.h"
#include "ringctl/alarm/alarm_do.h"
#include "ringctl/commands.h"
#include "ringctl/probe/gather.h"
#include "sys/host/probe_drbd.h"
#include "sys/log/event_log.h"
#include "sys/log/fault.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"
#include "sys/pacemaker/probe_ha.h"

/*
 * A shutdown removes it. It has the number of short runs in a row, this one included; nothing, once this one is long.
 */
#define UP "/var/lib/ringlet/up"
#define SHORT_RUN 1800 /* seconds */
#define SHORT_RUNS 3   /* in a row are a finding */

/*
 * A panic never reaches the journal of its own boot, nor does a reset while the disks hang. The firmware keeps both,
 * and systemd-pstore has just fetched them. stored: the reason that the disks have, or NULL.
 */
static void report_reset(const struct self *self, const char *root, const char *stored, struct report *report)
{
	struct run log = {
		.argv = RUN_ARGV("journalctl", "-b", "-at", "systemd-pstore", "-o", "cat", "--output-fields=FILE"),
		.seconds = 10};
	run(&log); /* a part of its output may do */
	const char *panic = strstr(log.output, "Kernel panic"), *mark = strstr(log.output, FAULT_RESET_MARK);
	const char *reason = stored;
	if (!reason && mark)
		reason = mark + strlen(FAULT_RESET_MARK);
	char *text =
		reason	? xasprintf("restarted without a shutdown: it reset itself, because %.*s",
				    (int)strcspn(reason, "\n"), reason)
		: panic ? xasprintf("restarted without a shutdown: %.*s; the trace is in /var/lib/systemd/pstore",
				    (int)strcspn(panic, "\n"), panic)
			: xstrdup("restarted without a shutdown: it hung, was fenced or lost power; to see its last "
				  "words, run: journalctl -b -1 -e");
	EVENT_LOG(root, .kind = "node", .code = "reset", .subject = self_name(self), .text = text);
	if (profile_has_alarm(&self->profile))
		alarm_event_add(root, text, report);
	free(text);
	run_free(&log);
}

int monitor_boot(const struct self *self, const char *root)
{
	const struct path path = path_format("%s" UP, root), reason_path = path_format("%s" FAULT_RESET_REASON, root);
	char *before = read_file(path.s, NULL, 64), *reason = read_file(reason_path.s, NULL, 4096);
	unlink(reason_path.s);
	const unsigned short_runs = before ? (unsigned)strtoul(before, NULL, 10) : 0;
	char *now = xasprintf("%u\n", short_runs + 1);
	if (short_runs >= SHORT_RUNS && cluster_fails_over(&self->cluster))
		fault_set_one(root, FAULT_RESETS, CHECK_NODE_RESETS, "", "journalctl -b -1 -e",
			      "this node was reset three times in a row, each time within half an hour; unless the "
			      "power failed, keep guests off it, and see journalctl -b -1 -e");
	publish(path.s, now, strlen(now), 0644, &report_stderr);
	if (before)
		report_reset(self, root, reason, &report_stderr);
	else
		EVENT_LOG(root, .kind = "node", .code = "boot", .subject = self_name(self), .text = "has started");
	free(reason);
	free(now);
	free(before);
	return EXIT_FINE; /* or systemd would not remove the file at a shutdown */
}

void monitor_resets_expire(const char *root)
{
	const struct path path = path_format("%s" UP, root);
	char *count = read_file(path.s, NULL, 64);
	if (count && *count && port_state_now(root) > SHORT_RUN) {
		fault_set(root, FAULT_RESETS, NULL);
		if (truncate(path.s, 0) < 0)
			perror(path.s);
	}
	free(count);
}

/* As ExecStopPost of pacemaker.service. */
int monitor_pacemaker(const char *root)
{
	struct drbd_state drbd[2];
	char *sbd = run_output(RUN_ARGV("pgrep", "-x", "sbd"), 10, NULL, NULL), *cib = ha_config_read(root);
	char *job = run_output(RUN_ARGV("systemctl", "list-jobs", "--no-legend", "pacemaker.service"), 10, NULL, NULL);
	probe_drbd(root, drbd, 2);
	const struct pacemaker_end end = {
		.gave_up = strcmp(getenv("EXIT_STATUS") ?: "", "100") == 0,
		.crashed = strcmp(getenv("SERVICE_RESULT") ?: "success", "success") != 0,
		.stopping = job && (strstr(job, " stop ") || strstr(job, " restart ")),
		.maintenance = cib && strstr(cib, "name=\"maintenance-mode\" value=\"true\""),
		.watchdog = sbd && *sbd,
		.primary = drbd[0].role == ROLE_PRIMARY || drbd[1].role == ROLE_PRIMARY,
	};
	if (reset_at_end(&end))
		fault_reset_node(root, "Pacemaker has given up with a volume in use");
	free(job);
	free(cib);
	free(sbd);
	return EXIT_FINE;
}
