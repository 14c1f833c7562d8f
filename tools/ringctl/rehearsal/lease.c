/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A rehearsal begins with all cables up, no node drained and each volume at home, and its guests have names of their
 * own. So the undo needs no list of actions, and may be cut off and repeated.
 */
#include "lease.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/json.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/cib/ha_names.h"
#include "plan/failover/switchover.h"
#include "plan/rehearsal/rehearsal.h"
#include "ringctl/commands.h"
#include "ringctl/guest/guest_make.h"
#include "ringctl/guest/guest_pacemaker.h"
#include "ringctl/node_run.h"
#include "ringctl/probe/gather.h"
#include "sys/log/event_log.h"
#include "sys/os/await.h"
#include "sys/os/clock.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"

#define UNDO REHEARSAL_FOLDER "/undo" /* the lease, renamed so that nobody can renew it */
#define AWAY REHEARSAL_FOLDER "/away"
#define RETURN_SECONDS 3600 /* after the lease; later, a move would surprise people */
#define BOOT_SECONDS 300    /* until a node that was reset has its LAN and its time, and the admin PC has found it */
#define COMMAND_SECONDS (4 * 3600)
#define SILENCE_SECONDS 60 /* of a node that starts, or is busy */

/* Seconds, also if the clock has jumped back; -1: there is no such file. */
static double age_of(const char *root, const char *name)
{
	const struct stat st = path_stat("%s%s", root, name);
	return st.st_mode ? fabs(difftime(time(NULL), st.st_mtime)) : -1;
}

bool lease_is_taken(const char *root)
{
	return age_of(root, REHEARSAL_LEASE) >= 0 || age_of(root, UNDO) >= 0;
}

bool lease_is_valid(const char *root)
{
	double age = age_of(root, REHEARSAL_LEASE);
	return age >= 0 && (age <= REHEARSAL_LEASE_SECONDS || (!*root && clock_since_start() <= BOOT_SECONDS));
}

static int lock(const char *root, int flags, struct report *report)
{
	return lock_take(path_format("%s" REHEARSAL_FOLDER, root).s, flags | LOCK_EXISTING, 0, report);
}

int lease_save_outcome(const char *root, const char *outcome, const char *text, struct report *report)
{
	char *line = xasprintf("%lld %s %s\n", (long long)time(NULL), outcome, text);
	int result = publish_with_folders(path_format("%s" GATHER_REHEARSAL, root).s, line, strlen(line), 0644, report);
	free(line);
	return result;
}

/* Returns a new object; NULL: no answer. */
static struct json_object *read_status(void)
{
	struct run r = {.argv = RUN_ARGV("ringctl", "status", "--json")};
	run(&r);
	struct json_object *status = json_tokener_parse(r.output);
	run_free(&r);
	return status;
}

/* The lease holds the status at the start, and so the warnings that stood. */
int lease_take(const char *root, struct report *report)
{
	if (make_folders(path_format("%s" REHEARSAL_FOLDER, root).s) < 0)
		return report_error(report, REHEARSAL_FOLDER, "%s", strerror(errno));
	const int held = lock(root, LOCK_EXCLUSIVE, report);
	if (held == -1)
		return -1;
	if (held == LOCK_BUSY || lease_is_taken(root))
		return report_error(report, NULL, "another rehearsal is running, or is being undone");
	char *status = json_text(read_status());
	const int result = publish(path_format("%s" REHEARSAL_LEASE, root).s, status, strlen(status), 0644, report);
	free(status);
	return result < 0 ? -1 : lease_save_outcome(root, "running", "", report);
}

int lease_hold(const char *root, struct report *report)
{
	const int held = lease_is_taken(root) ? lock(root, LOCK_SHARED, report) : LOCK_BUSY;
	if (held == -1)
		return -1;
	if (held == LOCK_BUSY || !lease_is_valid(root))
		return report_error(report, NULL, "no rehearsal is running here, or the admin PC was silent too long");
	return 0;
}

/* --- commands ------------------------------------------------------------------------------ */

/* A switchover that was undone gives its reason in an event of --json. True: it had begun a step. */
static bool report_failure(struct run *r, struct report *report)
{
	size_t errors = report->errors;
	bool begun = false;
	for (char *rest = r->output, *line; (line = strsep(&rest, "\n"));) {
		struct json_object *event = json_tokener_parse(line);
		begun |= strcmp(json_string(event, "event"), "step") == 0;
		if (strcmp(json_string(event, "state"), "failed") == 0)
			report_error(report, NULL, "%.1f s  %s" SWITCHOVER_FAILED "%s",
				     rehearsal_figure(event, "seconds"), json_string(event, "text"),
				     json_string(event, "why"));
		json_object_put(event);
	}
	for (char *rest = r->errors, *line; (line = strsep(&rest, "\n"));)
		if (*line && !strstr(line, "note: ") && !starts_with(line, AWAIT_LINE))
			report_error(report, NULL, "%s", line);
	if (report->errors == errors)
		report_error(report, NULL, "%s", r->reason);
	return begun;
}

/* It has its own connection, which bears a longer silence than the shared one. */
int rehearsal_run(const struct self *self, int node, const char *const *words, struct report *report)
{
	struct text heard = TEXT_NULL;
	struct run r = {.argv = words, .seconds = COMMAND_SECONDS, .heard = await_relay, .user = &heard};
	int result =
		node_run_by(node == self->node ? NULL : self->cluster.node[node - 1].name, SILENCE_SECONDS, "none", &r);
	if (result < 0)
		report_failure(&r, report);
	text_free(&heard);
	run_free(&r);
	return result;
}

/* --- coming back --------------------------------------------------------------------------- */

int lease_mark_away(const char *root, bool drained, struct report *report)
{
	return publish(path_format("%s" AWAY, root).s, "live\n", drained ? 5 : 0, 0644, report);
}

/*
 * ringctl home asks only for a good replica. After a reset that may be there before libvirt is, and before the
 * survivor's constraint is lifted. Guests would then reboot, or wait for a volume that cannot follow them.
 */
static bool has_recovered(const char *root, struct report *report)
{
	struct json_object *status = read_status();
	struct json_object *before = json_read_file("%s" REHEARSAL_LEASE, root) ?: json_read_file("%s" UNDO, root);
	char *complaint = rehearsal_blocker(status, before);
	const bool recovered = !complaint;
	if (complaint)
		report_error(report, NULL, "it is not healthy again: %s", complaint);
	free(complaint);
	json_object_put(before);
	json_object_put(status);
	return recovered;
}

/*
 * 1: it was refused, and so has printed no step. Guests come back in no worse way than they have left: those that a
 * crash has rebooted may boot again if they cannot migrate.
 */
static int bring_home(const char *volume, bool live, struct report *report)
{
	struct run r = {.argv = RUN_ARGV("ringctl", "home", volume, "--json", live ? "--live" : NULL),
			.seconds = COMMAND_SECONDS};
	const char *const *reboot = RUN_ARGV("ringctl", "home", volume, "--json", "--shut-down");
	int result = run(&r);
	struct json_object *first = json_tokener_parse(r.output);
	if (!live && *json_string(first, "offer")) {
		run_free(&r);
		r = (struct run){.argv = reboot, .seconds = COMMAND_SECONDS};
		result = run(&r);
	}
	result = result == 0 ? 0 : !report_failure(&r, report) && r.status == EXIT_UNWELL ? 1 : -1;
	json_object_put(first);
	run_free(&r);
	return result;
}

/* The move is begun only once, so that a fault cannot move guests to and fro. */
int lease_return(const struct guest_site *site, struct report *report)
{
	const struct self *self = &site->self;
	const struct cluster_volume *volume[2];
	const int volumes = cluster_preferring(&self->cluster, self->node, volume);
	const struct stat away = path_stat("%s" AWAY, site->root);
	int result = 0;
	if (!away.st_mode)
		return 0;
	bool drained = away.st_size > 0;
	if (drained && rehearsal_run(self, self->node, RUN_ARGV("ringctl", "undrain", "--json"), report) < 0)
		return 1;
	const bool late = age_of(site->root, UNDO) > RETURN_SECONDS;
	if (!late && !drained && !has_recovered(site->root, report))
		return 1;
	for (int i = 0; i < volumes; i++)
		if (late)
			result = report_error(report, NULL,
					      "%s may still be away; to bring it back, run: ringctl home %s",
					      volume[i]->name, volume[i]->name);
		else if (result == 0)
			result = bring_home(volume[i]->name, drained, report);
	if (result <= 0)
		unlink(path_format("%s" AWAY, site->root).s);
	return result;
}

/* --- the undo ------------------------------------------------------------------------------ */

static void raise_cables(const struct self *self, struct report *report)
{
	for (const struct cluster_cable *c = self->cluster.cable; c < self->cluster.cable + self->cluster.cables; c++)
		if (c->node[0] == self->node)
			rehearsal_run(self, self->node, RUN_ARGV("ip", "link", "set", c->ifname[0], "up"), report);
}

static void remove_guests(const struct guest_site *site, int volume, struct report *report)
{
	char **names;
	int count = guest_site_names(site, volume, &names, report);
	for (int i = 0; i < count; i++)
		if (starts_with(names[i], GUEST_REHEARSAL))
			rehearsal_run(&site->self, site->self.node,
				      RUN_ARGV("ringctl", "guest", "remove", names[i], "--yes"), report);
	guest_names_free(names, count);
	guest_make_sweep(site, volume);
}

/* On the node's two volumes, wherever they are in use: either may still come here. */
static bool guests_are_left(const struct guest_site *site, struct report *report)
{
	const struct cluster_node *node = &site->self.cluster.node[site->self.node - 1];
	struct guest_resource *known = NULL;
	int count = guest_resources(&known, report);
	bool left = count < 0;
	for (int i = 0; i < count; i++) {
		int volume = guest_site_volume(site, known[i].volume);
		left |= starts_with(known[i].name, GUEST_REHEARSAL) && (volume == node->own || volume == node->copy);
	}
	free(known);
	return left;
}

/* A step that still runs sees that the lease is gone, and ends. The volume comes home when its test guest is gone. */
int lease_undo(const struct guest_site *site, struct report *report)
{
	const char *root = site->root;
	if (publish_rename(path_format("%s" REHEARSAL_LEASE, root).s, path_format("%s" UNDO, root).s, 0) == 0)
		lease_save_outcome(root, "interrupted", "", report);
	if (!lease_is_taken(root))
		return 0;
	int held = lock(root, LOCK_EXCLUSIVE, report), result = 1;
	if (held < 0)
		return 1;
	raise_cables(&site->self, report); /* a port that is missing will be up when it returns */
	unlink(path_format("%s" REHEARSAL_IMAGE, root).s);
	for (int volume = 1; volume <= site->self.cluster.n; volume++)
		if (site->here[volume])
			remove_guests(site, volume, report);
	if (!guests_are_left(site, report) && lease_return(site, report) <= 0)
		result = unlink(path_format("%s" UNDO, root).s) < 0;
	close(held);
	return result;
}

void lease_reconcile(const char *root)
{
	struct guest_site site;
	struct report report = REPORT_NULL;
	if (!lease_is_taken(root) || lease_is_valid(root) || guest_site_load(&site, root) < 0)
		return;
	if (lease_undo(&site, &report) == 0) /* also after one that has passed, if its own tidying came too early */
		event_log_action(root, "rehearsal", NULL, "what was left of the rehearsal is undone on this node");
	report_flush(&report);
	guest_site_free(&site);
}
