/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/machine/facts_text.h"

#include <stdlib.h>
#include <string.h>

#include "base/num.h"
#include "plan/disk/disk_text.h"
#include "plan/ring/port_text.h"

#define MACHINE "machine"

static const struct fact_key head_words[] = {
	{"node", FACT(STRING, facts, node)},
	{"cluster", FACT(STRING, facts, cluster)},
	{0},
};

static const struct fact_key machine_words[] = {
	{"vendor", FACT(STRING, machine_facts, vendor)},
	{"product", FACT(STRING, machine_facts, product)},
	{"serial", FACT(STRING, machine_facts, serial)},
	{"uuid", FACT(UUID, machine_facts, uuid)},
	{"memory", FACT(SIZE, machine_facts, memory)},
	{"processor", FACT(STRING, machine_facts, processor)},
	{"virtualization", FACT(CHOICE, machine_facts, virtualization), .what = "on or off",
	 .words = (const char *const[]){"unknown", "on", "off", NULL}},
	{"watchdog", FACT(STRING, machine_facts, watchdog)},
	{"ipmi", FACT(FLAG, machine_facts, ipmi)},
	{"tpm", FACT(FLAG, machine_facts, tpm)},
	{"raid", FACT(STRING, machine_facts, raid)},
	{0},
};

static void format_machine(struct text *text, const struct machine_facts *machine)
{
	if (!*machine->vendor && !*machine->product && !*machine->serial && !*machine->uuid && !machine->memory)
		return;
	text_add(text, MACHINE);
	fact_add_fields(text, machine_words, machine);
}

void facts_format(struct text *text, const struct facts *facts)
{
	text_add(text, FACTS_HEAD " %d", FACTS_FORMAT);
	fact_add_fields(text, head_words, facts);
	format_machine(text, &facts->machine);
	port_facts_format(text, facts->ports, facts->port_count);
	disk_facts_format(text, facts->disks, facts->disk_count);
}

/* ---- reading ---- */

/* Replaces text that is not to be read again by blanks, so that the other lines keep their numbers. */
static void blank(char *from, const char *to)
{
	for (; from < to; from++)
		if (*from != '\n')
			*from = ' ';
}

/* The log of a console has control sequences between its lines (ECMA-48, CSI), which clear them. */
static void drop_controls(char *text)
{
	char *to = text;
	for (const char *from = text; *from; from++) {
		if (from[0] == '\033' && from[1] == '[') {
			for (from += 2; *from && (*from < '@' || *from > '~'); from++)
				;
			if (!*from)
				break;
		} else if (*from != '\r') {
			*to++ = *from;
		}
	}
	*to = '\0';
}

/* Keeps only what is between the last two markers of a log. A text without markers is all facts. */
static void cut_out(char *text)
{
	char *begin = NULL, *all = text + strlen(text);
	for (char *at = text; (at = strstr(at, FACTS_BEGIN)); at++)
		begin = at;
	if (!begin)
		return;
	char *end = strstr(begin, FACTS_END);
	blank(text, begin);
	if (end)
		blank(end, all);
}

/* 0: understood; -1: wrong; 1: another format, so the other lines cannot be understood. */
static int parse_head(struct facts *facts, struct fact_line *line)
{
	char *value;
	char *word = fact_word(line, &value);
	uint64_t format;
	if (!word || value || !num_parse(word, 1, UINT32_MAX, &format))
		return fact_fail(line, "the number of the format is missing:", word ? word : "");
	if (format != FACTS_FORMAT) {
		fact_fail(line,
			  "recorded by another version of Ringlet; this one (" RINGLET_VERSION
			  ") reads facts of format 1, not",
			  word);
		return 1;
	}
	return fact_set_fields(line, head_words, facts);
}

/* A line about a port, or about what was heard there. Returns what port_line_parse() does. */
static int parse_port(struct facts *facts, struct fact_line *line)
{
	if (!facts->ports)
		facts->ports = xcalloc(PORTS_MAX, sizeof *facts->ports);
	return port_line_parse(facts->ports, &facts->port_count, PORTS_MAX, line);
}

/* The line ends with NUL or a newline. */
static bool begins(const char *line, const char *word)
{
	return starts_with(line, word) && strchr(" \t\n", line[strlen(word)]);
}

/* Reads a line and blanks it, unless it is about disks, as indented lines are. */
static int parse_other(struct facts *facts, char *begin, char *end, struct fact_line *line)
{
	char *copy = xstrndup(begin, (size_t)(end - begin));
	bool head = begins(copy, FACTS_HEAD), machine = begins(copy, MACHINE), about_disks = strchr(" \t", *copy);
	int result = 0;
	line->at = copy + (head ? strlen(FACTS_HEAD) : machine ? strlen(MACHINE) : 0);
	if (head)
		result = parse_head(facts, line);
	else if (machine)
		result = fact_set_fields(line, machine_words, &facts->machine);
	else if (!about_disks)
		about_disks = (result = parse_port(facts, line)) > 0;
	if (!about_disks)
		blank(begin, end);
	free(copy);
	return about_disks ? 0 : result;
}

/* True for the log of another machine or any other text: no line of it begins like a fact, nor is it a comment. */
static bool is_other_text(const char *text)
{
	static const char *const words[] = {FACTS_HEAD, MACHINE, "port", "heard", "lldp", "disk"};
	bool any = false;
	for (; *text; text += *text == '\n') {
		for (size_t i = 0; i < sizeof words / sizeof *words; i++)
			if (begins(text, words[i]))
				return false;
		text += strspn(text, " \t");
		any = any || !strchr("#\n", *text);
		text += strcspn(text, "\n");
	}
	return any;
}

static int parse_others(struct facts *facts, const char *path, char *text, struct report *report)
{
	struct fact_line line = {.path = path, .report = report};
	int result = 0;
	for (line.number = 1; *text && result <= 0 && !(result < 0 && fact_stop(&line)); line.number++) {
		char *end = text + strcspn(text, "\n");
		int this = parse_other(facts, text, end, &line);
		result = this ? this : result;
		text = end + (*end == '\n');
	}
	return result ? -1 : 0;
}

int facts_parse(struct facts *facts, const char *path, const char *text, struct report *report)
{
	*facts = (struct facts)FACTS_NULL;
	if (text[strspn(text, " \t\r\n")] == '\0')
		return report_error(report, path, "holds no facts; nothing was recorded in it yet");
	char *copy = xstrdup(text + mark_length(text));
	drop_controls(copy);
	cut_out(copy);
	int result = is_other_text(copy) ? report_error(report, path, "contains no facts of a machine")
					 : parse_others(facts, path, copy, report);
	/* Facts of another format are not read any further. */
	if (result == 0)
		result = disk_facts_parse(&facts->disks, &facts->disk_count, path, copy, report);
	free(copy);
	for (size_t i = 0; i < facts->port_count; i++)
		machine_add_port(&facts->machine, facts->ports[i].nic.ifname, facts->ports[i].nic.mac);
	return result;
}

void facts_free(struct facts *facts)
{
	disk_facts_free(facts->disks, facts->disk_count);
	free(facts->disks);
	free(facts->ports);
	*facts = (struct facts)FACTS_NULL;
}
