/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "switchover_cmd.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/text.h"
#include "ringctl/commands.h"

static const char help[] = "usage: ringctl home rK [--live | --keep-running | --shut-down] [--force REASON]\n"
			   "                    [--limit SECONDS] [--plan] [--json]\n\n"
			   "Moves a volume and its guests from its standby node back to its home. Guests\n"
			   "move by live migration if they can, and their disk I/O blocks while the volume\n"
			   "follows.\n\n"
			   "  --force REASON    move it even if one of its resources has failed, or its home\n"
			   "                    has no LAN. An outdated replica is never put into use.\n"
			   "                    Guests shut down and boot\n" SWITCHOVER_HELP;

int home_bring(const struct self *self, const struct switchover_options *o, int number, bool *refused)
{
	struct switchover_world world;
	struct switchover_facts facts;
	struct switchover_plan plan;
	struct report report = REPORT_NULL;
	const struct cluster_volume *v = &self->cluster.volume[number - 1];
	switchover_begin(&world, &facts, self, o->root);
	*refused = switchover_home(&plan, &facts, number, &o->wish, &report) != 0;
	char *what = xasprintf("home %s", v->name);
	char *done = xasprintf("%s is at home on %s", v->name, self->cluster.node[v->home - 1].name);
	int result = switchover_carry_out(&world, &facts, o, *refused, &plan, &report, what, done);
	free(done);
	free(what);
	switchover_finish(&world, &facts);
	report_free(&report);
	return result;
}

static int volume_named(const struct self *self, const char *name)
{
	for (int i = 0; i < self->cluster.n; i++)
		if (strcmp(self->cluster.volume[i].name, name) == 0)
			return i + 1;
	fprintf(stderr, "ringctl: the cluster has no volume %s; it has r1 to r%d\n", name, self->cluster.n);
	return 0;
}

int cmd_home(int argc, char **argv)
{
	struct switchover_options o;
	struct self self;
	struct report report = REPORT_NULL;
	int result = EXIT_UNWELL;
	bool refused;
	int status = switchover_options_read(&o, COMMAND_HOME, help, argc, argv);
	if (status >= 0)
		return status;
	if (self_load_or_say(&self, o.root) < 0)
		return EXIT_TROUBLE;
	int number = volume_named(&self, o.name);
	int lock = number && !o.plan ? switchover_lock(o.root, &report) : -1;
	if (number && (o.plan || lock >= 0))
		result = home_bring(&self, &o, number, &refused);
	if (lock >= 0)
		close(lock);
	report_print(&report, stderr, isatty(STDERR_FILENO));
	report_free(&report);
	self_free(&self);
	return result;
}
