/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_args.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/argv.h"
#include "base/option.h"
#include "guest_away.h"
#include "guest_pacemaker.h"
#include "plan/guest/guest.h"
#include "ringctl/commands.h"

bool guest_args_parse(struct guest_args *args, int argc, char **argv, const char *takes, int words)
{
	const struct option_row rows[] = {
		{"volume", .text = &args->volume},
		{"root", .text = &args->root},
		{"here", .flag = &args->here},
		{"memory", .text = &args->memory, .absent = !strchr(takes, 'm')},
		{"cpus", .text = &args->cpus, .absent = !strchr(takes, 'c')},
		{"disk", .text = &args->disk, .absent = !strchr(takes, 'd')},
		{"firmware", .text = &args->firmware, .absent = !strchr(takes, 'h')},
		{"bus", .text = &args->bus, .absent = !strchr(takes, 'h')},
		{"nic", .text = &args->nic, .absent = !strchr(takes, 'h')},
		{"bridge", .text = &args->bridge, .absent = !strchr(takes, 'h')},
		{"network", .text = &args->network, .absent = !strchr(takes, 'h')},
		{"mac", .text = &args->mac, .absent = !strchr(takes, 'h')},
		{"iso", .text = &args->iso, .absent = !strchr(takes, 'h')},
		{"boot", .text = &args->boot, .absent = !strchr(takes, 'h')},
		{"on-shutdown", .text = &args->on_shutdown, .absent = !strchr(takes, 's')},
		{"shutdown-timeout", .text = &args->shutdown_timeout, .absent = !strchr(takes, 's')},
		{"snapshot", .text = &args->snapshot, .absent = !strchr(takes, 'S')},
		{"delete", .flag = &args->delete, .absent = !strchr(takes, 'D')},
		{"yes", .flag = &args->yes, .absent = !strchr(takes, 'y')},
		{"force", .flag = &args->force, .absent = !strchr(takes, 'f')},
		{"json", .flag = &args->json, .absent = !strchr(takes, 'j')},
		{"no-wait", .flag = &args->no_wait, .absent = !strchr(takes, 'n')},
		{"emulate", .flag = &args->emulate, .absent = !strchr(takes, 'e')},
		{0},
	};
	bool on_off = strchr(takes, 'o');
	const char *second = on_off		  ? "'on' or 'off'"
			     : strchr(takes, 'R') ? "the snapshot's name"
			     : strchr(takes, 'S') ? "the clone's name"
						  : "the target";
	struct option_words given = {.most = words, .needs = {"the guest's name", strchr(takes, '?') ? NULL : second}};
	*args = (struct guest_args){.argc = argc, .argv = argv, .root = ""};
	if (option_read_words(NULL, rows, &given, argc, argv) >= 0)
		return false;
	args->name = given.word[0];
	args->more = given.word[1];
	if (!on_off || strcmp(args->more, "on") == 0 || strcmp(args->more, "off") == 0)
		return true;
	option_wrong("give 'on' or 'off', not '%s'", args->more);
	return false;
}

static int volume_here(const struct guest_site *site, const char *name)
{
	for (int v = 1; v <= site->self.cluster.n; v++)
		if (site->here[v] && guest_site_has(site, v, name))
			return v;
	return 0;
}

/*
 * A move that was cut off leaves two folders of one name. The one that Pacemaker knows counts, so Pacemaker is asked
 * first.
 */
static int volume_of(const struct guest_args *args, const struct guest_site *site)
{
	struct report ignored = REPORT_NULL;
	char name[4];
	int volume = guest_resource_volume(args->name, name, &ignored) == 0 ? guest_site_volume(site, name) : 0;
	report_free(&ignored);
	if (volume && (site->here[volume] ? guest_site_has(site, volume, args->name) : !args->here))
		return volume;
	return volume_here(site, args->name);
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

static int find_volume(const struct guest_args *args, const struct guest_site *site)
{
	const char *wrong = guest_name_wrong(args->name);
	int volume = 0;
	if (wrong) {
		fprintf(stderr, "'%s': %s\n", args->name, wrong);
	} else if (args->volume) {
		volume = guest_volume(site, args->volume);
	} else {
		volume = volume_of(args, site);
		if (!volume)
			fprintf(stderr, "%s: there is no guest of this name; all guests: ringctl guest list\n",
				args->name);
	}
	return volume;
}

int guest_find(const struct guest_args *args, const struct guest_site *site, int *volume, int *node)
{
	*volume = find_volume(args, site);
	if (!*volume)
		return EXIT_UNWELL;
	*node = guest_holder(site, *volume, args->here);
	if (!*node)
		return EXIT_UNWELL;
	if (*node == site->self.node && !guest_site_has(site, *volume, args->name)) {
		fprintf(stderr, "%s: there is no guest of this name on %s; all guests: ringctl guest list\n",
			args->name, guest_site_volume_name(site, *volume));
		return EXIT_UNWELL;
	}
	return -1;
}

/* -1: the volume is in use here; else the exit status of the command, which ran on the node that has it. */
static int turn(const struct guest_args *args, const struct guest_site *site, int *volume)
{
	struct argv words = ARGV_NULL;
	int node, result = guest_find(args, site, volume, &node);
	if (result >= 0 || node == site->self.node)
		return result;
	argv_add(&words, "ringctl");
	argv_add(&words, "guest");
	for (int i = 0; i < args->argc; i++)
		argv_add(&words, "%s", args->argv[i]);
	argv_add(&words, "--here");
	result = guest_away_do(site, node, (const char *const *)words.word);
	argv_free(&words);
	return result;
}

/* It asks for the name, because "yes" is typed too fast. */
bool guest_confirmed(const char *name, const char *deed)
{
	char line[64];
	printf("This %s. To confirm, type its name: ", deed);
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
	report_print(report, stderr, isatty(STDERR_FILENO));
	report_free(report);
	*report = (struct report)REPORT_NULL;
}

int guest_on_its_node(int argc, char **argv, const char *takes, int words, guest_command *here)
{
	struct guest_args args;
	struct guest_site site;
	struct report report = REPORT_NULL;
	int volume;
	if (!guest_args_parse(&args, argc, argv, takes, words))
		return EXIT_USAGE;
	if (guest_site_load(&site, args.root) < 0)
		return EXIT_TROUBLE;
	int result = turn(&args, &site, &volume);
	if (result < 0) {
		const bool may = !strchr(takes, '!') || guest_is_settled(&site, volume, args.name, &report) == 0;
		result = may ? here(&args, &site, volume, &report) : -1;
		result = result < 0 ? EXIT_UNWELL : result;
	}
	guest_say(&report);
	guest_site_free(&site);
	return result;
}
