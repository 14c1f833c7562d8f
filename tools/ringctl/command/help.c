/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the rows say to people: --help, the manual page, and completion. */

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "ringctl/guest/guest_pacemaker.h"
#include "plan/check/check.h"
#include "row.h"

#define WIDTH 80
#define COLUMN 24 /* of descriptions */

static const char *const titles[ROW_GROUPS] = {"Called by services and other nodes", "State", "Guests",
					       "Backups and alarms", "Maintenance"};

/* Adds a blank and the word, unless there is none. */
static void add_word(struct text *text, const char *word)
{
	if (word && *word)
		text_add(text, " %s", word);
}

static void add_command(struct text *text, const struct row *row, const char *rest)
{
	text_add(text, "ringctl %s", row->command);
	add_word(text, row->name);
	add_word(text, rest);
}

static void add_wrapped(struct text *text, int indent, const char *words)
{
	for (int column = indent; *words; words += strspn(words, " \n")) {
		const int length = (int)strcspn(words, " \n");
		if (column > indent && column + 1 + length >= WIDTH)
			text_add(text, "\n%*s", column = indent, "");
		text_add(text, "%s%.*s%s", column > indent ? " " : "", length, words,
			 words[length] == '\n' ? "\n\n" : "");
		column = words[length] == '\n' ? indent : column + (column > indent) + length;
		words += length;
	}
	text_add(text, "\n");
}

static void add_entry(struct text *text, const char *dashes, const char *first, const char *second, const char *help)
{
	const size_t start = text->length;
	text_add(text, "  %s%s", dashes, first);
	add_word(text, second);
	const int gap = COLUMN - (int)(text->length - start);
	text_add(text, "%s%*s", gap < 2 ? "\n" : "", gap < 2 ? COLUMN : gap, "");
	add_wrapped(text, COLUMN, help);
}

char *help_overview(const char *command)
{
	const bool internal = command && strcmp(command, "--internal") == 0;
	struct text text = TEXT_NULL;
	for (int group = 1; group <= ROW_GROUPS; group++) {
		const size_t before = text.length;
		FOR_EACH_ROW (row) {
			const bool asked =
				command && !internal ? strcmp(row->command, command) == 0 : internal == !row->group;
			if (!asked || (int)row->group != group % ROW_GROUPS)
				continue;
			if (text.length == before)
				text_add(&text, "%s\n%s:\n", before ? "" : "usage: ringctl COMMAND [ARGUMENT...]\n",
					 titles[row->group]);
			add_entry(&text, "", row->command, row->name, row->purpose);
		}
	}
	if (text.length)
		text_add(&text,
			 "\nEach command has its own --help. The manual page is ringctl(8).\n%s"
			 "Exit status: 0 done, 1 refused or not all done, 2 wrong usage, 3 trouble.\n",
			 command ? "" : "For the commands that only services call: ringctl --help --internal\n");
	return text_take(&text);
}

char *help_row(const struct row *row)
{
	struct text text = TEXT_NULL, options = TEXT_NULL;
	FOR_EACH_OPTION (option, row)
		if (option->help)
			add_entry(&options, "--", option->name, option->value, option->help);
	text_add(&text, "usage: ");
	add_command(&text, row, row->words);
	text_add(&text, "%s\n\n", options.s ? " [OPTION...]" : "");
	char *about = xasprintf("%c%s. %s", toupper(*row->purpose), row->purpose + 1, row->more ? row->more : "");
	add_wrapped(&text, 0, about);
	if (options.s)
		text_add(&text, "\n%s", options.s);
	if (row->group) {
		text_add(&text, "\nExample:\n  ");
		add_command(&text, row, row->example);
		text_add(&text, "\n");
	}
	free(about);
	text_free(&options);
	return text_take(&text);
}

int cmd_manual(struct call *call)
{
	if (call_option(call, "checks")) {
		char *tables = checks_markdown();
		fputs(tables, stdout);
		free(tables);
		return EXIT_FINE;
	}
	for (int group = 1; group <= ROW_GROUPS; group++) {
		printf(".SS %s\n", titles[group % ROW_GROUPS]);
		FOR_EACH_ROW (row) {
			if ((int)row->group != group % ROW_GROUPS)
				continue;
			struct text text = TEXT_NULL;
			text_add(&text, ".TP\n.B ");
			add_command(&text, row, row->words);
			text_add(&text, "\n%c%s.", toupper(*row->purpose), row->purpose + 1);
			add_word(&text, row->more);
			FOR_EACH_OPTION (option, row)
				if (option->help) {
					text_add(&text, "\n.RS\n.TP\n.B --%s", option->name);
					add_word(&text, option->value);
					text_add(&text, "\n%s\n.RE", option->help);
				}
			for (const char *c = text.s; *c; c++)
				printf(*c == '-' ? "\\-" : *c == '\'' ? "\\(aq" : "%c", *c);
			putchar('\n');
			text_free(&text);
		}
	}
	return EXIT_FINE;
}

/* form: of an argument or of an option's value. For other forms the shell offers files. */
static void offer(const char *form)
{
	struct report ignored = REPORT_NULL;
	struct guest_resource *guests = NULL;
	const int count = starts_with(form + (*form == '['), "GUEST") ? guest_resources(&guests, &ignored) : 0;
	for (int i = 0; i < count; i++)
		puts(guests[i].name);
	for (const char *c = form; islower(*form) && strchr(form, '|') && !strchr(" ", *c); c++)
		putchar(*c == '|' ? '\n' : *c);
	report_free(&ignored);
	free(guests);
}

/* The last word is the one that is being typed. The shell keeps the lines that begin with it. */
int cmd_complete(struct call *call)
{
	int at = 0, last = 0;
	while (call->word[last + 1])
		last++;
	const bool dash = *call->word[last] == '-';
	call->word[last] = NULL;
	const struct row *found = last ? row_find(call->word, &at) : NULL;
	FOR_EACH_ROW (row)
		if (row->group && (!last || (last == 1 && row->name && strcmp(row->command, call->word[0]) == 0)))
			puts(last ? row->name : row->command);
	if (!found)
		return EXIT_FINE;
	const char *form = found->words, *before = call->word[last - 1];
	for (int i = at + 1; i < last && *form && strcmp(form, "GUEST...") != 0; i++)
		form += *call->word[i] == '-' || row_value_follows(found->command, call->word[i - 1])
				? 0
				: strcspn(form, " ") + (strchr(form, ' ') != NULL);
	FOR_EACH_OPTION (option, found) {
		if (dash && option->help)
			printf("--%s\n", option->name);
		if (option->value && starts_with(before, "--") && strcmp(before + 2, option->name) == 0)
			form = option->value;
	}
	offer(dash ? "" : form);
	return EXIT_FINE;
}
