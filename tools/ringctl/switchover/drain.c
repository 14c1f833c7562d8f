/* SPDX-License-Identifier: GPL-3.0-or-later */
/* ringctl drain and undrain. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/text.h"
#include "ringctl/commands.h"
#include "switchover_cmd.h"

static const char drain_help[] = "usage: ringctl drain [NODE] [--poweroff | --reboot]\n"
				 "                     [--live | --keep-running | --shut-down] [--force REASON]\n"
				 "                     [--limit SECONDS] [--plan] [--json]\n"
				 "       ringctl drain --all --poweroff [--keep-running] [--force REASON]\n"
				 "                     [--limit SECONDS] [--plan] [--json]\n\n"
				 "Empties a node, this one unless you name another: moves the volumes in use there\n"
				 "to their other node, with their guests. Guests move by live migration if they\n"
				 "can, and their disk I/O blocks while the volume follows; --plan names those that\n"
				 "pause or boot. The replicas on the drained node stay up to date. It takes no\n"
				 "volumes until 'ringctl undrain'.\n\n"
				 "  --poweroff        switch the node off once it is empty\n"
				 "  --reboot          restart it once it is empty; it stays drained\n"
				 "  --all             with --poweroff: stop all guests, then switch off all nodes\n"
				 "                    at once. When you start them again, so do the guests.\n"
				 "                    With --force UPS, and [ups] in the profile, the UPS cuts\n"
				 "                    the power, and the nodes start again when it is back.\n"
				 "                    With that reason nothing is refused\n"
				 "  --force REASON    go on even if a volume has to stay down, or the other nodes\n"
				 "                    lose quorum. An outdated replica is never put into use.\n"
				 "                    Guests shut down and boot\n" SWITCHOVER_HELP;

static const char undrain_help[] = "usage: ringctl undrain [NODE] [--plan] [--json]\n\n"
				   "Lets a drained node, this one unless you name another, have volumes again. It\n"
				   "moves nothing; to bring a volume back, use 'ringctl home'.\n\n"
				   "  --plan  show the steps, but do nothing\n"
				   "  --json  print events, one JSON object a line\n\n"
				   "Exit status: 0 done, 1 refused or undone, 2 wrong usage, 3 not completed.\n";

/* What this node sees of its volumes. Other nodes ask for it over ssh. */
static int look(const struct self *self, const char *root)
{
	const char *names[2];
	switchover_names(names, &self->cluster, self->node);
	char *text = node_state_text(root, names);
	fputs(text, stdout);
	free(text);
	return fflush(stdout) == 0 ? EXIT_FINE : EXIT_TROUBLE;
}

static bool for_ups(const struct switchover_options *o)
{
	return o->reason && strcmp(o->reason, "UPS") == 0;
}

static int off(const struct self *self, const struct switchover_options *o, struct report *report)
{
	struct switchover_world world;
	struct switchover_facts facts;
	struct switchover_plan plan;
	switchover_begin(&world, &facts, self, o->root);
	world.outage = profile_has_ups(&self->profile) && for_ups(o);
	world.hurry = for_ups(o);
	int refused = switchover_off(&plan, &facts, &o->wish, report);
	if (refused && world.hurry) {
		switchover_last_resort(&plan, 0, report);
		refused = 0;
	}
	int result = switchover_carry_out(&world, &facts, o, refused, &plan, report, "drain --all --poweroff",
					  "the cluster goes off");
	switchover_finish(&world, &facts);
	return result;
}

static int drain(const struct self *self, const struct switchover_options *o, int node, struct report *report)
{
	struct switchover_world world;
	struct switchover_facts facts;
	struct switchover_plan plan;
	const char *name = self->cluster.node[node - 1].name;
	if (o->all)
		return off(self, o, report);
	switchover_begin(&world, &facts, self, o->root);
	world.outage = profile_has_ups_each(&self->profile) && for_ups(o);
	world.hurry = for_ups(o) && o->wish.then == SWITCHOVER_THEN_POWEROFF && node == self->node;
	int refused = switchover_drain(&plan, &facts, node, &o->wish, report);
	if (refused && world.hurry) {
		switchover_last_resort(&plan, node, report);
		refused = 0;
	}
	char *what = xasprintf("drain %s%s", name,
			       o->wish.then == SWITCHOVER_THEN_POWEROFF ? " --poweroff"
			       : o->wish.then == SWITCHOVER_THEN_REBOOT ? " --reboot"
									: "");
	bool alone = plan.count && plan.step->what == SWITCHOVER_ALONE;
	char *done = alone ? switchover_step_text(plan.step, &self->cluster)
			   : xasprintf("%s is %s", name, facts.node[node - 1].online ? "empty" : "drained");
	int result = switchover_carry_out(&world, &facts, o, refused, &plan, report, what, done);
	free(done);
	free(what);
	switchover_finish(&world, &facts);
	if (!alone || o->plan || result != EXIT_FINE)
		return result;
	report_free(report); /* now that there is quorum, this is like any drain of a node that was just lost */
	return drain(self, o, node, report);
}

static int undrain(const struct self *self, const struct switchover_options *o, int node, struct report *report)
{
	struct switchover_world world;
	struct switchover_facts facts;
	struct switchover_plan plan;
	const char *name = self->cluster.node[node - 1].name;
	switchover_begin(&world, &facts, self, o->root);
	int refused = switchover_undrain(&plan, &facts, node, report);
	char *what = xasprintf("undrain %s", name), *done = xasprintf("%s may have volumes", name);
	int result = switchover_carry_out(&world, &facts, o, refused, &plan, report, what, done);
	free(done);
	free(what);
	switchover_finish(&world, &facts);
	return result;
}

static int command(int argc, char **argv, enum switchover_command which, const char *help,
		   int (*call)(const struct self *, const struct switchover_options *, int, struct report *))
{
	struct switchover_options o;
	struct self self;
	struct report report = REPORT_NULL;
	int result = EXIT_UNWELL;
	int status = switchover_options_read(&o, which, help, argc, argv);
	if (status >= 0)
		return status;
	if (self_load_or_say(&self, o.root) < 0)
		return EXIT_TROUBLE;
	int node = o.look ? 0 : switchover_node(&self, o.name);
	int lock = node && !o.plan ? switchover_lock(o.root, &report) : -1;
	/* A battery does not wait for another switch-over, whose guests may migrate for hours. */
	bool urgent = o.all && for_ups(&o);
	if (node && urgent)
		report_free(&report);
	if (o.look)
		result = look(&self, o.root);
	else if (node && (o.plan || urgent || lock >= 0))
		result = call(&self, &o, node, &report);
	else
		report_print(&report, stderr, isatty(STDERR_FILENO));
	if (lock >= 0)
		close(lock);
	report_free(&report);
	self_free(&self);
	return result;
}

int cmd_drain(int argc, char **argv)
{
	return command(argc, argv, COMMAND_DRAIN, drain_help, drain);
}

int cmd_undrain(int argc, char **argv)
{
	return command(argc, argv, COMMAND_UNDRAIN, undrain_help, undrain);
}
