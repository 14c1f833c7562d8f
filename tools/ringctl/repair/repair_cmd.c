/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `ringctl repair`: shows what has happened to a volume, lets a person choose a way, and carries it out. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "repair_parts.h"
#include "ringctl/commands.h"
#include "ringctl/node_run.h"
#include "ringctl/say.h"
#include "sys/log/event_log.h"
#include "sys/os/lock.h"

#define LOCK "/run/ringlet/repair-%s.lock"
#define LOCK_IS_HELD 75 /* an exit status that flock is told to use */

static void ask(char *line, int room, const char *format, ...) __attribute__((format(printf, 3, 4)));
static void ask(char *line, int room, const char *format, ...)
{
	char *question = FORMATTED(format);
	printf("\n%s: ", question);
	fflush(stdout);
	if (!fgets(line, room, stdin))
		*line = '\0';
	line[strcspn(line, "\r\n")] = '\0';
	free(question);
}

/* Without a person, only the way that discards nothing and changes no data is taken unasked. */
static const struct repair_way *choose(const struct repair *repair, struct call *call)
{
	const struct repair_plan *plan = &repair->plan;
	const char *name = call_option_or(call, "way", "resume");
	char line[64];
	if (!call_option(call, "way") && isatty(STDIN_FILENO)) {
		ask(line, sizeof line, "To take a way, type its number; to change nothing, press Enter");
		name = *line >= '1' && (size_t)(*line - '1') < plan->ways && !line[1] ? plan->way[*line - '1'].name
										      : line;
	}
	for (const struct repair_way *way = plan->way; way < plan->way + plan->ways; way++) {
		if (strcmp(way->name, name) != 0)
			continue;
		if (!*way->obstacle)
			return way;
		report_error(&call->report, way->name, "is not possible now: %s", way->obstacle);
		return NULL;
	}
	if (call_option(call, "way"))
		report_error(&call->report, name, "is none of the ways above; nothing was changed");
	else
		report_error(&call->report, repair->volume->name, "no way was chosen; nothing was changed");
	return NULL;
}

static int confirm(const struct repair_way *way, struct call *call)
{
	char line[64];
	const char *given = call_option(call, "confirm");
	if (*way->confirm && !given) {
		ask(line, sizeof line, "Data may be lost for good. To confirm, type the name of the node%s (%s)",
		    strchr(way->confirm, ',') ? "s whose data go" : " whose data go", way->confirm);
		given = line;
	}
	if (*way->confirm && strcmp(given, way->confirm) != 0)
		return report_error(&call->report, way->name, "needs \"%s\" as its confirmation; nothing was changed",
				    way->confirm);
	return 0;
}

/* This node's lock is taken first, so that of two repairs that begin together at least one gives up. */
static int lock_all(const struct repair *repair, struct report *report)
{
	const struct self *self = repair->self;
	const struct path path = path_format(LOCK, repair->volume->name);
	const int lock = lock_take(path_format("%s%s", self->root, path.s).s, LOCK_EXCLUSIVE, 0, report);
	int busy = lock == LOCK_BUSY ? self->node : 0;
	for (int node = 1; lock >= 0 && !busy && node <= self->cluster.n; node++) {
		struct run test = {.argv = RUN_ARGV("flock", "--nonblock", "--shared", "--conflict-exit-code", "75",
						    path.s, "true")};
		if (node != self->node && node_run(self, node, &test) < 0 && test.status == LOCK_IS_HELD)
			busy = node;
		run_free(&test);
	}
	if (!busy)
		return lock;
	lock_release(lock);
	return report_error(report, repair->volume->name, "is being repaired, or copied from, by a command on %s",
			    self->cluster.node[busy - 1].name);
}

/* The question may have stood for hours. */
static int check_revision(const struct repair *repair, const char *revision, struct report *report)
{
	struct repair now = *repair;
	now.facts.guest = NULL;
	repair_probe(&now, false);
	for (int side = 0; side < 2; side++) /* only a deep look knows */
		now.facts.replica[side].files = repair->facts.replica[side].files;
	repair_decide(&now.plan, &now.facts);
	free(now.facts.guest);
	if (strcmp(now.plan.revision, revision) == 0 && strcmp(repair->plan.revision, revision) == 0)
		return 0;
	return report_error(report, repair->volume->name,
			    "has changed since it was shown; nothing was done. Look again");
}

static bool has_step(const struct repair_way *way, enum repair_verb verb)
{
	for (size_t i = 0; i < way->steps; i++)
		if (way->step[i].verb == verb)
			return true;
	return false;
}

static void say_end(struct repair *repair, const struct repair_way *way)
{
	const char *volume = repair->volume->name;
	event_log_action_quiet(repair->self->root, "repair", volume, way->title);
	const struct repair_replica *r = repair->facts.replica;
	const bool ran = r[0].mounted || r[1].mounted, aside = r[0].aside || r[1].aside;
	const bool undone = aside && way->loses[r[0].aside] && has_step(way, REPAIR_TAKE_BACK);
	if (has_step(way, REPAIR_SET_ASIDE) ||
	    (aside && has_step(way, REPAIR_AWAIT_USE) && !has_step(way, REPAIR_TAKE_BACK)))
		say_result(stdout, xasprintf("%s is in use again, but not mirrored; check its guests", volume),
			   "then, to accept or undo the repair, run", "ringctl repair %s", volume);
	else if (strcmp(way->name, "empty") == 0 && !repair->facts.restores)
		say_result(stdout, xasprintf("%s is empty", volume), "to bring its guests back, run",
			   "ringctl restore --all");
	else if (strcmp(way->name, "empty") == 0)
		printf("%s is empty; its guests now come back from their backups\n", volume);
	else if (undone || has_step(way, REPAIR_RETRY) || (!ran && !has_step(way, REPAIR_AWAIT_USE)))
		say_result(stdout, xstrdup(undone ? "the repair is undone" : "that is done"),
			   "to see what is next, run", "ringctl repair %s", volume);
	else
		printf("%s is repaired; the status shows its guests, and any resync\n", volume);
}

static int take_way(struct repair *repair, struct call *call)
{
	const struct repair_way *way = choose(repair, call);
	if (!way || confirm(way, call) < 0)
		return EXIT_UNWELL;
	const int lock = lock_all(repair, &call->report);
	int status = EXIT_UNWELL;
	if (lock >= 0 &&
	    check_revision(repair, call_option_or(call, "revision", repair->plan.revision), &call->report) == 0) {
		printf("\n");
		status = repair_execute(repair, way, &call->report) == 0 ? EXIT_FINE : EXIT_TROUBLE;
	}
	if (status == EXIT_FINE)
		say_end(repair, way);
	if (status == EXIT_TROUBLE) {
		report_error(&call->report, repair->volume->name, "its repair is not finished");
		report_remedy(&call->report, "to go on, run", "ringctl repair %s", repair->volume->name);
	}
	lock_release(lock);
	return status;
}

static int copy_guest(struct repair *repair, struct call *call)
{
	const char *guest = call_option(call, "copy"), *from = call_option_or(call, "from", "");
	const struct repair_replica *r = repair->facts.replica;
	const int side = strcmp(from, r[1].node) == 0;
	if (strcmp(from, r[side].node) != 0)
		return report_error(&call->report, "--from", "has to be %s or %s", r[0].node, r[1].node);
	if (repair_kind(&r[side]) != REPLICA_COMPLETE)
		return report_error(&call->report, from, "has no complete replica of %s", repair->volume->name);
	if (r[side].drbd.connection >= DRBD_CONNECTED && r[!side].mounted)
		return report_error(&call->report, from, "mirrors the replica that is in use; clone the guest instead");
	const char *volume = call_option_or(call, "volume", repair->spare[side]);
	if (!volume)
		return report_error(&call->report, guest, "no other volume is in use, so nothing can take the copy");
	const int lock = lock_all(repair, &call->report); /* no way may discard what is still being copied */
	if (lock < 0)
		return -1;
	char *name = xasprintf("%s-%s", guest, from);
	const int status = node_run_attached(repair->self, repair->node[side],
					     RUN_ARGV("ringctl", "replica", "copy", repair->volume->name, guest,
						      call_option_or(call, "as", name), volume));
	free(name);
	lock_release(lock);
	return status == 0 ? EXIT_FINE : EXIT_UNWELL;
}

static int find_volume(struct repair *repair, const char *name, struct report *report)
{
	const struct cluster *cluster = &repair->self->cluster;
	for (const struct cluster_volume *v = cluster->volume; v < cluster->volume + cluster->n; v++)
		if (strcmp(v->name, name) == 0) {
			repair->volume = v;
			repair->node[0] = v->home;
			repair->node[1] = v->standby;
			return 0;
		}
	return report_error(report, name, "is no volume of this cluster, which has r1 to r%d", cluster->n);
}

int cmd_repair(struct call *call)
{
	struct repair repair = {.self = call_self(call), .facts.suspected = call_option(call, "damaged")};
	const bool plans = call_option(call, "plan"), copies = call_option(call, "copy");
	int status = EXIT_UNWELL;
	if (plans ? copies : call_option(call, "json") != NULL) {
		report_error(&call->report, NULL, "%s", plans ? "--copy has no plan" : "--json needs --plan");
		return EXIT_USAGE;
	}
	if (find_volume(&repair, call->word[0], &call->report) < 0)
		return EXIT_UNWELL;
	repair_probe(&repair, !copies);
	if (call_option(call, "json"))
		repair_print_json(&repair);
	else if (!copies)
		repair_print(&repair);
	if (copies)
		status = copy_guest(&repair, call);
	else if (repair.plan.ways)
		status = plans ? EXIT_FINE : take_way(&repair, call);
	free(repair.facts.guest);
	return status;
}
