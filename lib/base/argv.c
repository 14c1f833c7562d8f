/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "base/argv.h"

#include <string.h>

#include "base/text.h"

/* Characters that have no special meaning for any shell. */
#define PLAIN "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_./:=@%+,-"

static void append(struct argv *argv, char *word)
{
	argv->word = xrealloc(argv->word, (argv->count + 2) * sizeof *argv->word);
	argv->word[argv->count++] = word;
	argv->word[argv->count] = NULL;
}

void argv_add(struct argv *argv, const char *format, ...)
{
	append(argv, FORMATTED(format));
}

void argv_pair(struct argv *argv, const char *option, const char *format, ...)
{
	append(argv, xstrdup(option));
	append(argv, FORMATTED(format));
}

void argv_extend(struct argv *argv, const char *const *words)
{
	for (; *words; words++)
		append(argv, xstrdup(*words));
}

char *argv_line(const char *const *words)
{
	struct text line = TEXT_NULL;
	for (; *words; words++) {
		text_add(&line, line.length ? " " : "");
		if (**words && !(*words)[strspn(*words, PLAIN)])
			text_add(&line, "%s", *words);
		else
			text_add_quoted(&line, *words);
	}
	return text_take(&line);
}

void argv_print(const struct argv *argv, FILE *to)
{
	for (size_t i = 0; i < argv->count; i++)
		fprintf(to, "%s\n", argv->word[i]);
}

void argv_free(struct argv *argv)
{
	strings_free(argv->word, argv->count);
	*argv = (struct argv)ARGV_NULL;
}

bool argv_has(const struct argv *argv, const char *word)
{
	return word_index((const char *const *)argv->word, word) >= 0;
}
