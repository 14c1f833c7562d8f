/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "status.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/option.h"
#include "base/text.h"
#include "plan/cluster/ring_drawing.h"
#include "ringctl/commands.h"
#include "ringctl/look/gather.h"
#include "sys/probe_ha.h"
#include "sys/publish.h"

#define MOTD "/run/ringlet/motd"
#define ECHO_PATIENCE 700 /* ms; emulated neighbours under load need a few hundred */

enum form { FORM_TEXT, FORM_RING, FORM_JSON, FORM_BRIEF, FORM_MOTD };

static const char help[] = "usage: ringctl status [--ring | --json | --brief | --motd] [--root FOLDER]\n\n"
			   "Shows whether this node and its cluster are healthy. If not, it begins with what\n"
			   "is wrong and what you can do. Tables of nodes, links, disks, volumes and guests\n"
			   "follow. The last line sums up.\n\n"
			   "  --ring         also draw the ring\n"
			   "  --json         print the same as JSON\n"
			   "  --brief        print one line only\n"
			   "  --motd         write that line to " MOTD "\n"
			   "  --root FOLDER  look at a captured tree instead of this machine\n\n"
			   "Exit status: 0 healthy, 1 not healthy, 2 wrong usage, 3 this machine does not\n"
			   "know which node it is.\n";

static char *status_brief(const struct self *self, const struct health *health)
{
	char *line = health_line(health);
	char *brief = xasprintf("%s %s: %s", self->profile.name, self->cluster.node[self->node - 1].name, line);
	free(line);
	return brief;
}

/* A failure is ignored, as a login must not depend on it. */
static void write_motd(const char *root, const char *brief)
{
	struct report ignored = REPORT_NULL;
	char *line = xasprintf("%s\n", brief), *path = xasprintf("%s" MOTD, root);
	publish_with_folders(path, line, strlen(line), 0644, &ignored);
	report_free(&ignored);
	free(path);
	free(line);
}

static char *drawing(const struct cluster *cluster)
{
	struct text text = TEXT_NULL;
	ring_drawing(&text, cluster);
	return text_take(&text);
}

static void show(enum form form, const struct self *self, const char *root, const struct health_facts *facts,
		 const struct health *health)
{
	char *text = NULL;
	switch (form) {
	case FORM_RING:
		text = drawing(&self->cluster);
		printf("%s\n", text);
		/* fall through */
	case FORM_TEXT:
		status_text(self, facts, health, stdout, isatty(STDOUT_FILENO));
		break;
	case FORM_JSON:
		text = status_json(self, facts, health);
		fputs(text, stdout);
		break;
	case FORM_BRIEF:
		text = status_brief(self, health);
		puts(text);
		break;
	case FORM_MOTD:
		text = status_brief(self, health);
		write_motd(root, text);
		break;
	}
	free(text);
}

static int status(enum form form, const char *root)
{
	struct self self;
	struct health_facts facts;
	struct health health;

	if (self_load_or_say(&self, root) < 0)
		return EXIT_TROUBLE;
	health_facts_init(&facts, &self.cluster, self.node);
	gather_local(&facts, root);
	gather_echo(&facts, root, ECHO_PATIENCE);
	gather_cluster(&facts, root);
	health_judge(&health, &facts);
	show(form, &self, root, &facts, &health);
	int result = health.count ? EXIT_UNWELL : EXIT_FINE;
	health_free(&health);
	ha_facts_free(&facts.ha);
	self_free(&self);
	return fflush(stdout) == 0 ? result : EXIT_TROUBLE;
}

int cmd_status(int argc, char **argv)
{
	int form = FORM_TEXT;
	const char *root = "";
	const struct option_row rows[] = {
		{"ring", .choice = &form, .id = FORM_RING},
		{"json", .choice = &form, .id = FORM_JSON},
		{"brief", .choice = &form, .id = FORM_BRIEF},
		{"motd", .choice = &form, .id = FORM_MOTD},
		{"root", .text = &root},
		{0},
	};
	int result = option_read_words(help, rows, NULL, argc, argv);
	return result >= 0 ? result : status(form, root);
}
