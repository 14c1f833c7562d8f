/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The words of a message: what happened, what it means, and what to do. */
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/text.h"
#include "plan/alarm/alarm_parts.h"

static void add_time(struct text *text, int64_t date)
{
	char words[32];
	time_t seconds = (time_t)date;
	struct tm tm;
	strftime(words, sizeof words, "%Y-%m-%d %H:%M", localtime_r(&seconds, &tm));
	text_add(text, "%s", words);
}

static void add_line(struct text *text, const struct alarm_facts *facts, const struct alarm_clause *c)
{
	if (c->node)
		text_add(text, "%s: ", facts->cluster->node[c->node - 1].name);
	text_add(text, "%s", c->text);
}

/* The chosen ones, or the others that people know of and that are still there. Events are over at once. */
static size_t add_list(struct text *text, const struct alarm_memory *memory, const struct alarm_facts *facts,
		       bool chosen)
{
	size_t count = 0;
	for (int later = 0; later < 2; later++) /* a node that is gone comes first, as it explains the others */
		for (size_t i = 0; i < memory->count; i++) {
			const struct alarm_trouble *t = &memory->trouble[i];
			bool first = t->clause.marks & COMPLAINT_ABSENT;
			if (first == (later == 1) || t->chosen != chosen ||
			    (!chosen && (!t->told || t->gone || t->clause.marks & ALARM_EVENT)))
				continue;
			text_add(text, "  ");
			add_line(text, facts, &t->clause);
			text_add(text, "\n");
			count++;
		}
	return count;
}

/* The one that says most: a node that is gone, or what has stopped. NULL: none is chosen. */
static const struct alarm_trouble *headline(const struct alarm_memory *memory, size_t *others)
{
	static const unsigned order[] = {COMPLAINT_ABSENT, COMPLAINT_STOPPED, ~0U};
	const struct alarm_trouble *found = NULL;
	size_t count = 0;
	for (size_t k = 0; k < sizeof order / sizeof *order; k++)
		for (size_t i = 0; i < memory->count && !found; i++) {
			const struct alarm_trouble *t = &memory->trouble[i];
			if (t->chosen && (t->clause.marks & order[k] || order[k] == ~0U))
				found = t;
		}
	for (size_t i = 0; i < memory->count; i++)
		count += memory->trouble[i].chosen;
	*others = count ? count - 1 : 0;
	return found;
}

/* "disk 3 (serial X) is missing; put a new disk in" as "disk 3 is missing". */
static void add_short(struct text *text, const char *line)
{
	while (*line && *line != ';') {
		size_t length = strcspn(line, ";(");
		text_add(text, "%.*s", (int)trimmed_length(line, length), line);
		line += length;
		if (*line == '(')
			line += strcspn(line, ")");
		line += *line == ')';
	}
}

/* A header of a mail is one line of plain characters. */
static char *subject(const struct alarm_memory *memory, const struct alarm_facts *facts, const char *kind)
{
	struct text text = TEXT_NULL;
	size_t others;
	const struct alarm_trouble *t = headline(memory, &others);
	text_add(&text, "%s: ", facts->cluster->profile->name);
	if (strcmp(kind, "well") == 0)
		text_add(&text, "well again: ");
	else if (strcmp(kind, "still wrong") == 0)
		text_add(&text, "still wrong: ");
	if (t) {
		struct text line = TEXT_NULL;
		add_line(&line, facts, &t->clause);
		add_short(&text, line.s);
		text_free(&line);
	}
	if (others)
		text_add(&text, " (and %zu more)", others);
	return text_take(&text);
}

/* Something that is still wrong has this mark. */
static bool has(const struct alarm_memory *memory, unsigned mark)
{
	for (size_t i = 0; i < memory->count; i++)
		if (!memory->trouble[i].gone && memory->trouble[i].clause.marks & mark)
			return true;
	return false;
}

static void add_meaning(struct text *text, const struct alarm_memory *memory, const struct alarm_facts *facts)
{
	text_add(text, "\nWhat it means: ");
	if (memory->alone)
		text_add(text, "this node is outside the cluster and cannot see whether guests run. Look at it now.\n");
	else if (has(memory, COMPLAINT_STOPPED))
		text_add(text, "something that should run does not. Look at it now.\n");
	else if (has(memory, COMPLAINT_MAINS))
		text_add(text,
			 "if the mains do not come back, all guests shut down before the battery is empty. They start "
			 "again by themselves when the mains are back. See whether only a fuse has blown.\n");
	else if (facts->spare)
		text_add(text, "nothing has stopped, and any one node can still fail without harm. Repair it in the "
			       "morning.\n");
	else
		text_add(text,
			 "nothing has stopped, but another failure may stop guests. Repair it in the morning "
			 "at the latest.\nThe cluster can lose now: %s.\n",
			 facts->can_lose ? facts->can_lose : "unknown");
}

/* The lines themselves say what to do, except about a node that is gone. */
static void add_advice(struct text *text, const struct alarm_memory *memory, const struct alarm_facts *facts)
{
	char address[IPV4_TEXT] = "";
	bool absent = false;
	text_add(text, "\nWhat to do: ");
	for (size_t i = 0; i < memory->count; i++) {
		const struct alarm_trouble *t = &memory->trouble[i];
		if (t->gone || !(t->clause.marks & COMPLAINT_ABSENT))
			continue;
		absent = true;
		text_add(text, "see whether %.*s has power, and switch it on; it comes back by itself. ",
			 (int)strcspn(t->clause.text, " "), t->clause.text);
	}
	for (int i = 0; i < facts->cluster->n && !*address; i++)
		if (facts->reports[i])
			ipv4_format(facts->cluster->node[i].address, address);
	text_add(text,
		 "%s lists everything that is wrong now, and how to repair it:\n\n"
		 "  ssh root@%s ringctl status\n",
		 absent ? "This command" : "this command", address);
}

static void add_wrong(struct text *text, const struct alarm_memory *memory, const struct alarm_facts *facts)
{
	int64_t since = facts->now;
	for (size_t i = 0; i < memory->count; i++)
		if (memory->trouble[i].chosen && memory->trouble[i].since < since)
			since = memory->trouble[i].since;
	text_add(text, "Wrong since ");
	add_time(text, since);
	text_add(text, ":\n\n");
	add_list(text, memory, facts, true);
	struct text old = TEXT_NULL;
	if (add_list(&old, memory, facts, false))
		text_add(text, "\nStill wrong:\n\n%s", old.s);
	text_free(&old);
	add_meaning(text, memory, facts);
	add_advice(text, memory, facts);
}

static void add_well(struct text *text, const struct alarm_memory *memory, const struct alarm_facts *facts)
{
	struct text old = TEXT_NULL;
	text_add(text, "This is over:\n\n");
	add_list(text, memory, facts, true);
	if (add_list(&old, memory, facts, false))
		text_add(text, "\nStill wrong:\n\n%s", old.s);
	else
		text_add(text, "\nNothing else is wrong.\n");
	text_free(&old);
}

static void add_alive(struct text *text, const struct alarm_memory *memory, const struct alarm_facts *facts)
{
	struct text old = TEXT_NULL;
	if (add_list(&old, memory, facts, false))
		text_add(text, "Still wrong:\n\n%s\n", old.s);
	else
		text_add(text, "Nothing is wrong.\n");
	text_add(text, "The cluster can lose now: %s.\n\nIf anything fails, a message comes this way%s.\n",
		 facts->can_lose ? facts->can_lose : "unknown",
		 facts->monthly ? ", and once a month one like this" : "");
	text_free(&old);
}

void alarm_write(struct alarm_memory *memory, const struct alarm_facts *facts, const char *kind)
{
	struct text text = TEXT_NULL;
	bool alive = strcmp(kind, "alive") == 0;
	for (size_t i = 0; alive && i < memory->count; i++)
		memory->trouble[i].chosen = false;
	if (alive)
		add_alive(&text, memory, facts);
	else if (strcmp(kind, "well") == 0)
		add_well(&text, memory, facts);
	else
		add_wrong(&text, memory, facts);
	char *title = alive ? xasprintf("%s: alarms arrive here", facts->cluster->profile->name)
			    : subject(memory, facts, kind);
	alarm_post(memory, kind, facts->now, title, text_take(&text));
}
