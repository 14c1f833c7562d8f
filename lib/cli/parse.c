/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Finds the row of a command line, and checks the line against it. */

#include <stdlib.h>
#include <string.h>

#include "base/num.h"
#include "base/program.h"
#include "base/suggest.h"
#include "cli/row.h"

#define WANTS_HELP (-1) /* beside 0 and PROGRAM_USAGE */

/* choices: "on|off", up to a blank. */
static bool is_among(const char *word, const char *choices)
{
	for (size_t length;; choices += length + 1) {
		length = strcspn(choices, "| ");
		if (length == strlen(word) && strncmp(choices, word, length) == 0)
			return true;
		if (choices[length] != '|')
			return false;
	}
}

/* Finds the option that "--NAME" or "--NAME=VALUE" names; NULL: the row has none. */
static const struct row_option *find_option(const struct row *row, const char *word)
{
	if (!starts_with(word, "--"))
		return NULL;
	const size_t length = strcspn(word + 2, "=");
	FOR_EACH_OPTION (option, row)
		if (strlen(option->name) == length && strncmp(word + 2, option->name, length) == 0)
			return option;
	return NULL;
}

bool row_value_follows(const struct cli *program, const char *command, const char *word)
{
	word = strcmp(word, "-o") == 0 ? "--output" : word;
	FOR_EACH_ROW (row, program) {
		const struct row_option *option = strcmp(row->command, command) == 0 ? find_option(row, word) : NULL;
		if (option)
			return option->value && !strchr(word, '=');
	}
	return false;
}

const struct row *row_find(const struct cli *program, char *const *typed, int *at)
{
	int i = 1;
	while (typed[i] && *typed[i] == '-')
		i += typed[i + 1] && row_value_follows(program, typed[0], typed[i]) ? 2 : 1;
	*at = 0;
	FOR_EACH_ROW (row, program) {
		if (strcmp(row->command, typed[0]) != 0)
			continue;
		*at = row->name && typed[i] ? i : 0;
		if (!row->name || (*at ? is_among(typed[i], row->name) : row->is_default))
			return row;
	}
	return NULL;
}

/* --- options ------------------------------------------------------------------------------- */

/* The first option for people that begins with this name, or else the one that is spelt most like it; NULL: none. */
static const char *meant_option(const struct row *row, const char *name)
{
	const char **names = NULL, *meant = NULL;
	size_t count = 0;
	FOR_EACH_OPTION (option, row)
		if (option->help)
			*ARRAY_APPEND(names, count) = option->name;
	*ARRAY_APPEND(names, count) = "help";
	for (size_t i = 0; i < count && !meant; i++)
		if (*name && starts_with(names[i], name))
			meant = names[i];
	*ARRAY_APPEND(names, count) = NULL;
	if (!meant)
		meant = suggest(name, names);
	free(names);
	return meant;
}

static int help_or_refuse(const struct row *row, const char *word)
{
	if (word[1] == 'h' || strcmp(word, "--help") == 0)
		return WANTS_HELP;
	if (word[1] != '-')
		return option_wrong("unknown option '%.2s'", word);
	char *name = xstrndup(word + 2, strcspn(word + 2, "="));
	const char *meant = meant_option(row, name);
	const int status = meant ? option_wrong("unknown option '--%s'; did you mean '--%s'?", name, meant)
				 : option_wrong("unknown option '--%s'", name);
	free(name);
	return status;
}

int row_check_choice(const struct row_value *value)
{
	const char *choices = value->option->value;
	struct text list = TEXT_NULL;
	if (is_among(value->text, choices))
		return 0;
	for (const char *c = choices; *c; c++)
		text_add(&list, *c != '|' ? "%c" : strchr(c + 1, '|') ? ", " : " or ", *c);
	const int status = option_wrong("--%s must be %s", value->option->name, list.s);
	text_free(&list);
	return status;
}

static int add_option(struct call *call, const struct row_value *value)
{
	const struct row_option *option = value->option;
	struct call_option *end = call->option;
	while (end->name)
		end++;
	*end = (struct call_option){option->name, value->text};
	call->read_only |= option->read_only;
	if (option->max && !num_parse(value->text, option->min, option->max, &(uint64_t){0}))
		return option_wrong("--%s takes a number from %u to %u, not '%s'", option->name, option->min,
				    option->max, value->text);
	return option->check ? option->check(value) : 0;
}

/* *rest: the words after this one. It advances if the first of them is the option's value. */
static int read_option(struct call *call, const char *word, char ***rest)
{
	const bool is_short = word[1] == 'o';
	const struct row_option *option = find_option(call->row, is_short ? "--output" : word);
	if (!option)
		return help_or_refuse(call->row, word);
	const char *equals = strchr(word, '=');
	const char *value = is_short && word[2] ? word + 2 : equals ? equals + 1 : NULL;
	if (value && !option->value)
		return option_wrong("--%s takes no value", option->name);
	if (!value && option->value && !**rest)
		return option_wrong(is_short ? "-o needs a value" : "--%s needs a value", option->name);
	if (!value)
		value = option->value ? *(*rest)++ : "";
	return add_option(call, &(struct row_value){option, value, **rest ? **rest : ""});
}

/* --- the line ------------------------------------------------------------------------------ */

static int check_words(const struct row *row, char *const *words, int count)
{
	int i = 0;
	for (const char *form = row->words; *form; i++) {
		const int length = (int)strcspn(form, " ");
		if (i >= count && *form != '[')
			return option_wrong("%.*s is missing", (int)strcspn(form, " ."), form);
		if (*form >= 'a' && !is_among(words[i], form))
			return option_wrong("give %.*s, not '%s'", length, form, words[i]);
		form += length + (form[length] == ' ');
	}
	return count > i && !strstr(row->words, "...") ? option_wrong("unexpected word '%s'", words[i]) : 0;
}

/* Moves the options from call->word to call->option. */
static int read_line(struct call *call)
{
	bool only_words = call->row->verbatim;
	int count = 0, result = 0;
	for (char **rest = call->word; *rest && result == 0;) {
		char *word = *rest++;
		if (only_words || word[0] != '-' || !word[1])
			call->word[count++] = word;
		else if (strcmp(word, "--") == 0)
			only_words = true;
		else
			result = read_option(call, word, &rest);
	}
	for (int i = count; call->word[i]; i++)
		call->word[i] = NULL;
	return result ? result : check_words(call->row, call->word, count);
}

static int refuse(const char *program, char *const *typed, int at, bool command_exists)
{
	if (!command_exists) {
		fprintf(stderr, "%s: there is no command '%s'\nFor help, run '%s --help'.\n", program,
			option_error("%s", typed[0]), program);
		return PROGRAM_USAGE;
	}
	for (char *const *word = typed; *word; word++)
		if (strcmp(*word, "-h") == 0 || strcmp(*word, "--help") == 0)
			return WANTS_HELP;
	return at ? option_wrong(OPTION_NO_SUBCOMMAND, typed[at]) : option_wrong("the subcommand is missing");
}

int row_parse(struct call *call, const struct cli *program, char **typed)
{
	int at, count = 0;
	size_t room = 4; /* for the NULL of each argument that is left out */
	const struct row *row = row_find(program, typed, &at);
	for (char **word = typed; *word; word++)
		room++;
	*call = (struct call){typed, .word = xcalloc(room, sizeof *typed),
			      .option = xcalloc(room, sizeof *call->option), .row = row};
	for (int i = 1; typed[i]; i++)
		if (i != at)
			call->word[count++] = typed[i];
	char *help = row && (at || !row->name) ? help_row(program, row) : help_overview(program, typed[0]);
	char *title = row && at ? xasprintf("%s %s", typed[0], typed[at]) : xstrdup(typed[0]);
	option_begin(program->name, title);
	if (row) {
		call->name = at || !row->name ? typed[at] : row->name;
		call->read_only = row->read_only;
	}
	const int result = row ? read_line(call) : refuse(program->name, typed, at, *help);
	call->root = call_option_or(call, "root", "");
	if (result == WANTS_HELP)
		fputs(help, stdout);
	free(title);
	free(help);
	return result == 0 ? -1 : result == WANTS_HELP ? 0 : result;
}
