/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_args.h"

#include <getopt.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/argv.h"
#include "guest_away.h"
#include "guest_pacemaker.h"
#include "plan/guest/guest.h"
#include "ringctl/commands.h"

static bool set_option(struct guest_args *args, int c)
{
	switch (c) {
	case 'v':
		args->volume = optarg;
		break;
	case 'r':
		args->root = optarg;
		break;
	case 'm':
		args->memory = optarg;
		break;
	case 'c':
		args->cpus = optarg;
		break;
	case 'd':
		args->disk = optarg;
		break;
	case 'h':
		args->here = true;
		break;
	case 'y':
		args->yes = true;
		break;
	case 'f':
		args->force = true;
		break;
	case 'j':
		args->json = true;
		break;
	case 'n':
		args->no_wait = true;
		break;
	case 'e':
		args->emulate = true;
		break;
	default:
		return false;
	}
	return true;
}

bool guest_args_parse(struct guest_args *args, int argc, char **argv, const char *takes, int words)
{
	static const struct option options[] = {
		{"volume", required_argument, NULL, 'v'}, {"root", required_argument, NULL, 'r'},
		{"memory", required_argument, NULL, 'm'}, {"cpus", required_argument, NULL, 'c'},
		{"disk", required_argument, NULL, 'd'},	  {"here", no_argument, NULL, 'h'},
		{"yes", no_argument, NULL, 'y'},	  {"force", no_argument, NULL, 'f'},
		{"json", no_argument, NULL, 'j'},	  {"no-wait", no_argument, NULL, 'n'},
		{"emulate", no_argument, NULL, 'e'},	  {0},
	};
	int c;
	*args = (struct guest_args){.argc = argc, .argv = argv, .root = ""};
	while ((c = getopt_long(argc, argv, "", options, NULL)) != -1)
		if (!set_option(args, c) || (strchr("yfjnemcd", c) && !strchr(takes, c)))
			return false;
	if (argc - optind != words)
		return false;
	args->name = words > 0 ? argv[optind] : NULL;
	args->more = words > 1 ? argv[optind + 1] : NULL;
	return !strchr(takes, 'o') || strcmp(args->more, "on") == 0 || strcmp(args->more, "off") == 0;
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
		result = here(&args, &site, volume, &report);
		result = result < 0 ? EXIT_UNWELL : result;
	}
	guest_say(&report);
	guest_site_free(&site);
	return result;
}
