/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Starts `ringctl shift` while a guest of this node waits for memory that a move would free. It runs as a task in a
 * unit of its own, because care has other work during the minutes of a migration.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "reconcile.h"
#include "ringctl/switchover/switchover_cmd.h"
#include "sys/log/event_log.h"
#include "sys/os/clock.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"

#define TRIES "/run/ringlet/shift-tries" /* "COUNT SECONDS": since guests wait; when the last was seen to run */

/* A move that fails takes healthy guests there and back. So the pause doubles with each try, up to an hour. */
#define FIRST_PAUSE 60
#define LONGEST_PAUSE 3600

static unsigned pause_after(unsigned tries)
{
	unsigned seconds = FIRST_PAUSE;
	while (tries-- > 1 && seconds < LONGEST_PAUSE)
		seconds *= 2;
	return seconds < LONGEST_PAUSE ? seconds : LONGEST_PAUSE;
}

static void note_tries(const char *path, unsigned tries)
{
	char *line = xasprintf("%u %.0f\n", tries, clock_now());
	publish_with_folders(path, line, strlen(line), 0644, &report_stderr);
	free(line);
}

/* It is silent if no move helps: the guest's finding says what to do, and that may last for days. */
static bool would_help(const struct self *self, const char *root)
{
	struct switchover_world world;
	struct switchover_facts facts;
	struct switchover_plan plan;
	struct report unread = REPORT_NULL;
	switchover_begin(&world, &facts, self, root);
	const bool helps = switchover_shift(&plan, &facts, 0, NULL, &unread) == 0 && plan.before.moves &&
			   !switchover_rival(&world, &facts);
	switchover_finish(&world, &facts);
	report_free(&unread);
	return helps;
}

static void start(const struct self *self, const char *root, const char *guest, unsigned tries)
{
	char *again = tries ? xasprintf(" (try %u)", tries + 1) : NULL;
	event_log_action(root, "shift", guest, "%s waits for memory on %s, so volumes are shifted to make room%s",
			 guest, self_name(self), again ?: "");
	run_checked(RUN_ARGV("systemd-run", "--quiet", "--collect", "--unit=ringlet-shift", "ringctl", "tasks", "run",
			     "--what", "Make room for guests that wait for memory", "--", "ringctl", "shift", "--json"),
		    0, NULL, &report_stderr);
	free(again);
}

void reconcile_shift(const struct self *self, const char *root, const struct node_state *state)
{
	const struct path path = path_format("%s" TRIES, root);
	const char *guest = NULL;
	for (size_t i = 0; i < state->guests && !guest; i++)
		guest = state->guest[i].lacks ? state->guest[i].name : NULL;
	if (!guest) {
		unlink(path.s);
		return;
	}
	char *noted = read_file(path.s, NULL, 64), *rest = NULL;
	const unsigned tries = noted ? (unsigned)strtoul(noted, &rest, 10) : 0;
	const bool due = !tries || clock_now() >= strtod(rest, NULL) + pause_after(tries);
	free(noted);
	if (state->shifts) {
		note_tries(path.s, tries);
	} else if (due && !switchover_may_run(self, root, self->node) && would_help(self, root)) {
		note_tries(path.s, tries + 1);
		start(self, root, guest, tries);
	}
}
