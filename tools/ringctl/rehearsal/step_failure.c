/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The steps that break something, and repair it. */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "plan/cluster/way.h"
#include "plan/rehearsal/rehearsal.h"
#include "ringctl/node_run.h"
#include "step.h"
#include "sys/host/probe_drbd.h"
#include "sys/net/route.h"
#include "sys/os/await.h"
#include "sys/os/clock.h"
#include "sys/os/tunable.h"

#define RETURN_SECONDS 3600 /* for a server's firmware, or a resync */
#define STRING(number) STRING_(number)
#define STRING_(number) #number

/* --- a cable ------------------------------------------------------------------------------- */

static bool are_mirrored(const char *root)
{
	struct drbd_state state[2];
	return probe_drbd(root, state, 2) == 0 && state[0].connection >= DRBD_CONNECTED &&
	       state[1].connection >= DRBD_CONNECTED;
}

/* Long enough for Corosync to miss a node, if it would; too short for an alarm. */
static int bear_cut(struct step_context *step, const struct cluster_cable *cable)
{
	const struct cluster *cluster = &step->site.self.cluster;
	double limit = rehearsal_limit(cluster, STEP_CABLE_DOWN);
	struct route route;
	bool mirrored = true;
	for (struct await wait = await_begin(limit, 0.1); mirrored && await_more(&wait);)
		mirrored = are_mirrored(step->site.root);
	if (!mirrored)
		return report_error(&step->report, NULL, "a volume has lost the connection to its other replica");
	if (route_get(&route, cluster->node[cable->node[1] - 1].ring) != 0 ||
	    strcmp(route.ifname, cable->ifname[0]) == 0)
		return report_error(&step->report, NULL, "the traffic has found no other way");
	struct way way = way_judge(cluster, cable->node[0], cable->node[1], route.ifname);
	char *text = way.kind == WAY_DIRECT ? xstrdup("over the other cable") : way_text(way, cluster);
	json_put_string(step->figures, "way", text);
	free(text);
	return observer_await(&step->observer, limit, &step->report);
}

/* The way back is part of the step, so it is watched, too. */
static int await_cable(struct step_context *step, const struct cluster_cable *cable)
{
	char address[IPV4_TEXT];
	ipv4_format(cable->address[1], address);
	struct run r = {.argv = RUN_ARGV("ping", "-c", "3", "-w", "2", "-i", "0.5", "-I", cable->ifname[0], address)};
	struct await wait = await_begin(120, 1);
	while (run_checked_with(&r, NULL, NULL) < 0 && await_more(&wait))
		;
	return r.status == 0 ? 0 : report_error(&step->report, NULL, "%s has not come up again", cable->ifname[0]);
}

int step_cable_down(struct step_context *step)
{
	const struct self *self = &step->site.self;
	const struct cluster_cable *cable = &self->cluster.cable[step->number - 1];
	int result =
		rehearsal_run(self, self->node, RUN_ARGV("ip", "link", "set", cable->ifname[0], "down"), &step->report);
	if (result == 0)
		result = bear_cut(step, cable);
	if (rehearsal_run(self, self->node, RUN_ARGV("ip", "link", "set", cable->ifname[0], "up"), &step->report) < 0)
		return -1;
	return result < 0 ? -1 : await_cable(step, cable);
}

/* --- an alarm ------------------------------------------------------------------------------ */

int step_alarm(struct step_context *step)
{
	struct run r = {.argv = RUN_ARGV("ringctl", "alarm", "test"), .seconds = 600};
	struct text said = TEXT_NULL;
	int result = run(&r);
	for (char *rest = r.output, *line; (line = strsep(&rest, "\n")) && *line;)
		text_add(&said, "%s%s", said.length ? "; " : "", line);
	if (result < 0)
		report_error(&step->report, NULL, "%s", said.length ? said.s : r.reason);
	json_put_string(step->figures, "said", said.s);
	text_free(&said);
	run_free(&r);
	return result;
}

/* --- on the node that leaves --------------------------------------------------------------- */

int step_drain(struct step_context *step)
{
	const struct self *self = &step->site.self;
	if (lease_mark_away(step->site.root, true, &step->report) < 0)
		return -1;
	return rehearsal_run(self, self->node, RUN_ARGV("ringctl", "drain", "--json", "--live"), &step->report);
}

static int tell(struct step_context *step, const char *path, const char *value)
{
	if (tunable_write(step->site.root, path, value) < 0)
		return report_error(&step->report, NULL, "cannot write %s: %s", path, strerror(errno));
	return 0;
}

/* The kernel would restart by itself within seconds, and nobody would learn whether the fencing works. */
int step_panic(struct step_context *step)
{
	if (lease_mark_away(step->site.root, false, &step->report) < 0 ||
	    tell(step, "/proc/sys/kernel/panic", STRING(REHEARSAL_PANIC_SECONDS)) < 0)
		return -1;
	return tell(step, "/proc/sysrq-trigger", "c");
}

/* The admin PC shows it. */
static void say_waiting(const struct step_context *step, int node, const char *why)
{
	printf(AWAIT_LINE "%s: %.*s\n", step->site.self.cluster.node[node - 1].name, (int)strcspn(why, "\n"), why);
	fflush(stdout);
}

int step_return(struct step_context *step)
{
	struct await wait = await_begin(RETURN_SECONDS, 5);
	char *said = NULL;
	int result;
	while ((result = lease_return(&step->site, &step->report)) > 0 && lease_is_valid(step->site.root)) {
		const char *why = step->report.messages[0].text;
		if (!said || strcmp(said, why) != 0)
			say_waiting(step, step->site.self.node, why);
		free(said);
		said = xstrdup(why);
		if (!await_more(&wait))
			break;
		report_free(&step->report);
	}
	free(said);
	return result == 0 ? 0 : -1;
}

/* --- on its neighbour ---------------------------------------------------------------------- */

static int have_it(struct step_context *step, const char *word)
{
	return rehearsal_run(&step->site.self, step->number, RUN_ARGV("ringctl", "rehearsal", word), &step->report);
}

/* The first volume that prefers the step's node, which comes to this one; 0: that node is the spare. */
static int volume_of(const struct step_context *step)
{
	const struct cluster_volume *volume[2];
	return cluster_preferring(&step->site.self.cluster, step->number, volume) ? volume[0]->number : 0;
}

static int await_volume(struct step_context *step)
{
	const int volume = volume_of(step);
	if (observer_await(&step->observer, 60, &step->report) < 0)
		return -1;
	guest_site_look(&step->site);
	if (volume && !step->site.here[volume])
		return report_error(&step->report, NULL, "r%d has not come to %s", volume,
				    guest_site_node(&step->site));
	return 0;
}

int step_migrate(struct step_context *step)
{
	return have_it(step, "drain") < 0 || await_volume(step) < 0 ? -1 : have_it(step, "return");
}

/* When the node's kernel has started, by this node's clock; 0: it does not answer. */
static double start_of(struct step_context *step)
{
	struct run r = {.argv = RUN_ARGV("cat", "/proc/uptime")};
	double start = node_run(&step->site.self, step->number, &r) < 0 ? 0 : clock_now() - strtod(r.output, NULL);
	run_free(&r);
	return start;
}

/*
 * ssh fails in the same way whether the node has crashed or was not reached. Its test guest shows the difference. The
 * spare has none, so it is asked.
 */
static bool has_survived(struct step_context *step, double since)
{
	if (!volume_of(step)) {
		const double start = start_of(step);
		return start != 0 && start < since;
	}
	const struct replies guest = observer_replies(&step->observer, volume_of(step));
	return !guest.boots && clock_now() - guest.last < 2;
}

int step_crash(struct step_context *step)
{
	const struct self *self = &step->site.self;
	const int volume = volume_of(step);
	double since = clock_now(), start;
	have_it(step, "panic");
	if (has_survived(step, since))
		return report_error(&step->report, NULL, "%s did not crash", self->cluster.node[step->number - 1].name);
	report_free(&step->report);
	struct await wait = await_begin(2 * rehearsal_limit(&self->cluster, STEP_CRASH), 0.5);
	while (volume && !observer_replies(&step->observer, volume).boots)
		if (!await_more(&wait))
			return report_error(&step->report, NULL, "the test guest on r%d is not back after %.0f s",
					    volume, clock_now() - since);
	say_waiting(step, step->number,
		    volume ? "its test guest is back; the node has an hour to restart" : "has an hour to restart");
	for (wait = await_begin(RETURN_SECONDS, 5); (start = start_of(step)) < since;)
		if (!await_more(&wait))
			return report_error(&step->report, NULL, "its guests are back, but the node has not restarted");
	json_put_tenths(step->figures, "reset", start - since);
	return have_it(step, "return");
}
