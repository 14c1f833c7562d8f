/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "demo_command.h"

#include <stdlib.h>
#include <string.h>

#include "base/num.h"
#include "base/suggest.h"
#include "base/text.h"

/* One word more than any command has, to notice words that are too many. */
#define WORDS 5
#define WORD_TEXT 64

enum wants { NOTHING, A_NODE, A_CABLE, A_DISK, A_PLACE, A_VOLUME, WORDS_FOR_A_NODE };

/* In the order of enum demo_verb. */
static const struct verb {
	const char *name;
	enum wants wants;
	const char *arguments, *help;
} verbs[] = {
	{"help", NOTHING, "", "list these commands"},
	{"status", NOTHING, "", "show the nodes, volumes and guests"},
	{"kill", A_NODE, "NODE", "cut the node's power"},
	{"start", A_NODE, "NODE", "switch the node on"},
	{"reset", A_NODE, "NODE", "press the node's reset button"},
	{"button", A_NODE, "NODE", "press the node's power button once"},
	{"freeze", A_NODE, "NODE", "freeze the node, with its clocks and its watchdog"},
	{"thaw", A_NODE, "NODE", "let a frozen node go on"},
	{"panic", A_NODE, "NODE", "make the node's kernel panic"},
	{"rebuild", A_NODE, "NODE", "replace the node by a new machine with blank disks"},
	{"burn", NOTHING, "", "replace all nodes by new machines with blank disks, as after a fire"},
	{"cut", A_CABLE, "CABLE", "pull a cable out at both ends; CABLE is its number, NODE NODE or NODE lan"},
	{"plug", A_CABLE, "CABLE", "plug the cable in again"},
	{"pull", A_DISK, "NODE DISK", "pull a disk out; DISK is its number"},
	{"put", A_PLACE, "NODE DISK [blank]", "put the disk back, or a blank one in its place"},
	{"drain", A_NODE, "NODE", "move all volumes and guests off the node (ringctl drain)"},
	{"undrain", A_NODE, "NODE", "let the node have volumes again (ringctl undrain)"},
	{"home", A_VOLUME, "VOLUME", "move a volume back to its home node (ringctl home)"},
	{"on", WORDS_FOR_A_NODE, "NODE COMMAND...", "run a command on the node, by ssh"},
	{"save", NOTHING, "", "save the running cluster for 'ringlet demo --resume', and end the demo"},
	{"quit", NOTHING, "", "end the demo"},
};
#define VERBS (sizeof verbs / sizeof *verbs)

bool demo_command_entry(size_t i, const char **name, const char **words, const char **help)
{
	if (i >= VERBS)
		return false;
	*name = verbs[i].name;
	*words = verbs[i].arguments;
	*help = verbs[i].help;
	return true;
}

void demo_command_help(struct text *out, const char *indent)
{
	for (size_t i = 0; i < VERBS; i++) {
		char *head = xasprintf("%s %s", verbs[i].name, verbs[i].arguments);
		text_add(out, "%s%-23s %s\n", indent, head, verbs[i].help);
		free(head);
	}
}

void demo_command_names(struct text *out, int columns)
{
	int used = 0;
	for (size_t i = 0; i < VERBS; i++) {
		const char *blank = *verbs[i].arguments ? " " : "", *comma = i + 1 < VERBS ? "," : "";
		char *word = xasprintf("%s%s%s%s", verbs[i].name, blank, verbs[i].arguments, comma);
		int length = (int)strlen(word);
		bool fits = used && used + 1 + length <= columns;
		text_add(out, "%s%s", fits ? " " : used ? "\n" : "", word);
		used = fits ? used + 1 + length : length;
		free(word);
	}
	text_add(out, "\n");
}

struct line {
	char word[WORDS][WORD_TEXT];
	size_t words;
	const char *behind[WORDS]; /* the rest of the line after each word */
};

static bool is_blank(char c)
{
	return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

/* Words that are too long are cut: no command, node or disk has such a name. */
static void split(struct line *line, const char *s)
{
	*line = (struct line){0};
	while (line->words < WORDS) {
		size_t length = 0;
		while (is_blank(*s))
			s++;
		if (!*s)
			return;
		while (s[length] && !is_blank(s[length]))
			length++;
		text_fit(line->word[line->words], WORD_TEXT, "%.*s", (int)length, s);
		s += length;
		while (is_blank(*s))
			s++;
		line->behind[line->words++] = s;
	}
}

/* "node1, node2 or node3" */
static void add_nodes(struct text *out, const struct cluster *cluster)
{
	for (int i = 0; i < cluster->n; i++)
		text_add(out, "%s%s", i == 0 ? "" : i + 1 < cluster->n ? ", " : " or ", cluster->node[i].name);
}

static int take_node(struct demo_command *command, const char *word, const struct cluster *cluster, struct text *wrong)
{
	const struct cluster_node *node = cluster_find(cluster, word);
	if (node) {
		command->node = node->number;
		return 0;
	}
	if (*word)
		text_add(wrong, "'%s' is not a node; choose ", word);
	else
		text_add(wrong, "which node? ");
	add_nodes(wrong, cluster);
	return -1;
}

static int take_volume(struct demo_command *command, const char *word, const struct cluster *cluster,
		       struct text *wrong)
{
	for (int i = 0; i < cluster->n; i++) {
		if (strcmp(cluster->volume[i].name, word) != 0)
			continue;
		command->volume = cluster->volume[i].name;
		command->node = cluster->volume[i].prefers;
		return 0;
	}
	text_add(wrong, *word ? "'%s' is not a volume; choose r1 to r%d" : "%swhich volume? r1 to r%d", word,
		 cluster->n);
	return -1;
}

static int take_disk(struct demo_command *command, const char *word, const struct hardware *hardware,
		     struct text *wrong)
{
	unsigned disks = hardware->machine[command->node - 1].disks;
	uint64_t number;
	if (!num_parse(word, 1, disks, &number)) {
		text_add(wrong, *word ? "'%s' is not a disk of %s; choose 1 to %u" : "%swhich disk of %s? 1 to %u",
			 word, hardware->machine[command->node - 1].name, disks);
		return -1;
	}
	command->disk = (unsigned)number;
	return 0;
}

/* --- cables ------------------------------------------------------------------------------- */

/* "1: node1 - node2, 2: node2 - node3" */
static int no_cable(struct text *wrong, const char *word, const struct cluster *cluster)
{
	text_add(wrong, *word ? "'%s' is not a cable; choose " : "%swhich cable? ", word);
	for (int i = 0; i < cluster->cables; i++) {
		const struct cluster_cable *cable = &cluster->cable[i];
		text_add(wrong, "%d (%s - %s), ", cable->number, cluster->node[cable->node[0] - 1].name,
			 cluster->node[cable->node[1] - 1].name);
	}
	text_add(wrong, "or NODE lan");
	return -1;
}

static int take_number(struct demo_command *command, const char *word, const struct cluster *cluster,
		       struct text *wrong)
{
	uint64_t number;
	const char *digits = starts_with(word, "cable") ? word + strlen("cable") : word;
	if (!num_parse(digits, 1, (uint64_t)cluster->cables, &number))
		return no_cable(wrong, word, cluster);
	command->cable = (int)number;
	return 0;
}

/* Finds a cable by its port on this node, or by the node at its other end. */
static int take_end(struct demo_command *command, const char *word, const struct cluster *cluster, struct text *wrong)
{
	const struct cluster_node *other = cluster_find(cluster, word);
	const char *name = cluster->node[command->node - 1].name;
	int found = 0;
	for (int i = 0; i < cluster->cables; i++) {
		const struct cluster_cable *cable = &cluster->cable[i];
		int end = cable_end(cable, command->node);
		if (end < 0 ||
		    (strcmp(cable->ifname[end], word) != 0 && !(other && cable->node[!end] == other->number)))
			continue;
		command->cable = cable->number;
		found++;
	}
	if (found == 1)
		return 0;
	if (found > 1)
		text_add(wrong, "%d cables join %s and %s; give the number of one", found, name,
			 other ? other->name : word);
	else if (*word)
		text_add(wrong, "no cable goes from %s to '%s'", name, word);
	else
		text_add(wrong, "which cable of %s? 'lan', or the node at its other end", name);
	return -1;
}

static int take_cable(struct demo_command *command, const struct line *line, const struct cluster *cluster,
		      struct text *wrong)
{
	const char *first = line->word[1], *second = line->word[2];
	if (strcmp(first, "cable") == 0)
		return take_number(command, second, cluster, wrong);
	/* A single number means a cable, although nodes have numbers too. */
	if (!*second && (!*first || strchr("0123456789", *first) || starts_with(first, "cable")))
		return take_number(command, first, cluster, wrong);
	if (take_node(command, first, cluster, wrong) < 0) {
		text_add(wrong, ", or the number of a cable");
		return -1;
	}
	if (strcmp(second, "lan") == 0 || strcmp(second, "lan0") == 0)
		return 0;
	return take_end(command, second, cluster, wrong);
}

/* --- the whole line ----------------------------------------------------------------------- */

static int take_verb(struct demo_command *command, const char *word, struct text *wrong)
{
	const char *names[VERBS + 1] = {NULL};
	for (size_t i = 0; i < VERBS; i++) {
		names[i] = verbs[i].name;
		if (strcmp(word, names[i]) != 0)
			continue;
		command->verb = (enum demo_verb)i;
		return 0;
	}
	const char *near = suggest(word, names);
	text_add(wrong, "'%s' is not a command: ", word);
	if (near)
		text_add(wrong, "did you mean '%s'? ", near);
	text_add(wrong, "'help' lists all commands");
	return -1;
}

/* The number of words that belong to the command, with its name. */
static size_t words_of(const struct demo_command *command, const struct line *line)
{
	switch (verbs[command->verb].wants) {
	case NOTHING:
		return 1;
	case A_NODE:
	case A_VOLUME:
		return 2;
	case A_CABLE:
		return command->node || strcmp(line->word[1], "cable") == 0 ? 3 : 2;
	case A_DISK:
		return 3;
	case A_PLACE:
		return command->blank ? 4 : 3;
	default:
		return WORDS;
	}
}

static int take_arguments(struct demo_command *command, const struct line *line, const struct hardware *hardware,
			  struct text *wrong)
{
	const struct cluster *cluster = hardware->cluster;
	enum wants wants = verbs[command->verb].wants;
	if (wants == A_CABLE)
		return take_cable(command, line, cluster, wrong);
	if (wants == A_VOLUME)
		return take_volume(command, line->word[1], cluster, wrong);
	if (wants != NOTHING && take_node(command, line->word[1], cluster, wrong) < 0)
		return -1;
	if ((wants == A_DISK || wants == A_PLACE) && take_disk(command, line->word[2], hardware, wrong) < 0)
		return -1;
	command->blank = wants == A_PLACE && strcmp(line->word[3], "blank") == 0;
	command->rest = wants == WORDS_FOR_A_NODE ? line->behind[1] : NULL;
	if (command->rest && !*command->rest) {
		text_add(wrong, "which command on %s?", line->word[1]);
		return -1;
	}
	return 0;
}

int demo_command_parse(struct demo_command *command, const char *text, const struct hardware *hardware,
		       struct text *wrong)
{
	struct line line;
	split(&line, text);
	*command = (struct demo_command){.verb = DEMO_STATUS};
	if (!line.words)
		return 0;
	if (take_verb(command, line.word[0], wrong) < 0)
		return -1;
	struct text why = TEXT_NULL;
	int result = take_arguments(command, &line, hardware, &why);
	size_t words = words_of(command, &line);
	if (result == 0 && line.words > words && words < WORDS) {
		text_add(&why, "unexpected word '%s'; usage: %s%s%s", line.word[words], line.word[0],
			 *verbs[command->verb].arguments ? " " : "", verbs[command->verb].arguments);
		result = -1;
	}
	if (result < 0)
		text_add(wrong, "%s: %s", line.word[0], why.s);
	text_free(&why);
	return result;
}
