/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_args.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/argv.h"
#include "base/option.h"
#include "guest_lock.h"
#include "guest_pacemaker.h"
#include "plan/guest/guest.h"
#include "ringctl/audit.h"
#include "ringctl/commands.h"
#include "ringctl/node_run.h"
#include "sys/virt/guest_filling.h"

static int volume_here(const struct guest_site *site, const char *name)
{
	for (int v = 1; v <= site->self.cluster.n; v++)
		if (site->here[v] && guest_site_has(site, v, name))
			return v;
	return 0;
}

/*
 * A move that was cut off leaves two folders of one name. The one that Pacemaker knows counts, so Pacemaker is asked
 * first, and once for all guests of the command.
 */
static int volume_of(const struct call *call, const struct guest_site *site)
{
	static struct guest_resource *known;
	static int count = -1;
	int volume = 0;
	if (count < 0)
		count = guest_resources(&known, NULL);
	for (int i = 0; i < count; i++)
		if (strcmp(known[i].name, call->word[0]) == 0)
			volume = guest_site_volume(site, known[i].volume);
	if (volume && (site->here[volume] ? guest_site_has(site, volume, call->word[0]) : !call_option(call, "here")))
		return volume;
	return volume_here(site, call->word[0]);
}

int guest_volume(const struct guest_site *site, const char *name)
{
	int volume = guest_site_volume(site, name);
	if (!volume)
		fprintf(stderr, "--volume: this cluster has no volume '%s', only r1 to r%d\n", name,
			site->self.cluster.n);
	return volume;
}

int guest_holder(const struct guest_site *site, int volume, bool here)
{
	int node = here && !site->here[volume] ? 0 : guest_site_holder(site, volume);
	if (!node)
		fprintf(stderr, "%s is not in use on %s; for details: ringctl status\n",
			guest_site_volume_name(site, volume), here ? "this node" : "any node");
	return node;
}

static int find_volume(const struct call *call, const struct guest_site *site)
{
	const char *wrong = guest_name_wrong(call->word[0]);
	int volume = 0;
	if (wrong) {
		fprintf(stderr, "'%s': %s\n", call->word[0], wrong);
	} else if (call_option(call, "volume")) {
		volume = guest_volume(site, call_option(call, "volume"));
	} else {
		volume = volume_of(call, site);
		if (!volume)
			fprintf(stderr, "%s: there is no guest of this name; all guests: ringctl guest list\n",
				call->word[0]);
	}
	return volume;
}

int guest_find(const struct call *call, const struct guest_site *site, int *volume, int *node)
{
	*volume = find_volume(call, site);
	if (!*volume)
		return EXIT_UNWELL;
	*node = guest_holder(site, *volume, call_option(call, "here"));
	if (!*node)
		return EXIT_UNWELL;
	if (*node == site->self.node && !guest_site_has(site, *volume, call->word[0])) {
		fprintf(stderr, "%s: there is no guest of this name on %s; all guests: ringctl guest list\n",
			call->word[0], guest_site_volume_name(site, *volume));
		return EXIT_UNWELL;
	}
	return -1;
}

/* --here tells that node to ask no other. */
static int forward_to_primary(const struct call *call, int node)
{
	struct argv words = ARGV_NULL;
	argv_add(&words, "ringctl");
	for (char **word = call->typed; *word; word++)
		argv_add(&words, "%s", *word);
	argv_add(&words, "--here");
	const int status = node_run_attached(call_self(call), node, (const char *const *)words.word);
	argv_free(&words);
	return status;
}

/* It asks for the name, because "yes" is typed too fast. */
bool guest_confirmed(const char *name, const char *action)
{
	char line[64];
	printf("This %s. To confirm, type its name: ", action);
	fflush(stdout);
	if (!fgets(line, sizeof line, stdin))
		line[0] = '\0';
	line[strcspn(line, "\n")] = '\0';
	if (strcmp(line, name) == 0)
		return true;
	fputs("not confirmed; nothing was done\n", stderr);
	return false;
}

void guest_say(struct report *report)
{
	audit_set_reason(report);
	report_print(report, stderr, isatty(STDERR_FILENO));
	report_free(report);
}

static bool lacks_disks(const struct guest_site *site, int volume, const char *name, enum guest_operation operation,
			struct report *report)
{
	return operation_needs_disks(operation) &&
	       guest_refuse_filling(site->root, guest_site_volume_name(site, volume), name, operation_name(operation),
				    report) < 0;
}

int guest_claim(const struct guest_site *site, int volume, const char *name, enum guest_operation operation,
		struct report *report)
{
	const int lock = guest_lock(site->root, name, operation, GUEST_LOCK_SECONDS, report);
	if (lock < 0)
		return -1;
	const bool has_to_wait = lacks_disks(site, volume, name, operation, report);
	if (!guest_site_has(site, volume, name))
		report_error(report, name, "is no longer here; all guests: ringctl guest list");
	else if (!has_to_wait && (operation == OPERATION_STOP ? guest_is_whole_here
							      : guest_is_settled)(site, volume, name, report) == 0)
		return lock;
	close(lock);
	return -1;
}

int guest_run(struct call *call, guest_handler *handler, enum guest_operation operation)
{
	const struct guest_site *site = guest_site_of(call);
	struct guest_args args = {call, call->word[0], call->word[1], .plan = call_option(call, "plan")};
	args.yes = call_option(call, "yes");
	args.force = call_option(call, "force");
	args.json = call_option(call, "json");
	args.no_wait = call_option(call, "no-wait");
	int volume, node;
	if (args.json && !args.plan && (call_is(call, "set") || call_is(call, "move")))
		return option_wrong("--json needs --plan");
	if (guest_find(call, site, &volume, &node) >= 0)
		return EXIT_UNWELL;
	if (node != site->self.node)
		return forward_to_primary(call, node);
	char *holder = args.plan ? guest_lock_holder(site->root, args.name) : NULL; /* a plan holds nobody up */
	if (holder)
		report_warning(&call->report, args.name, "is busy: %s; this may have to wait", holder);
	free(holder);
	if (args.plan ? lacks_disks(site, volume, args.name, operation, &call->report)
		      : operation && guest_claim(site, volume, args.name, operation, &call->report) < 0)
		return EXIT_UNWELL;
	return handler(&args, site, volume, &call->report);
}
