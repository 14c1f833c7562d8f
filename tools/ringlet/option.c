/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "option.h"

#include <getopt.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include "base/num.h"
#include "commands.h"

#define ROWS_MAX 50
#define FIRST 256 /* what getopt_long() returns for the first row */

static const char *set_option(const struct option_line *line, void *to, int c, const char *value)
{
	const struct option_row *row = line->rows;
	while (row->name && (c == 'o' ? strcmp(row->name, "output") != 0 : c != FIRST + (int)(row - line->rows)))
		row++;
	if (!row->name)
		return OPTION_UNKNOWN;
	if (row->flag)
		*row->flag = true;
	else if (row->text)
		*row->text = value;
	else
		return line->take(to, row->id, value);
	return NULL;
}

int option_read(const struct option_line *line, void *to, int argc, char **argv)
{
	struct option longs[ROWS_MAX + 2] = {{"help", no_argument, NULL, 'h'}};
	const char *wrong = NULL;
	for (int i = 0; i < ROWS_MAX && line->rows[i].name; i++)
		longs[i + 1] = (struct option){line->rows[i].name, line->rows[i].flag ? no_argument : required_argument,
					       NULL, FIRST + i};
	for (int c; !wrong && (c = getopt_long(argc, argv, "o:h", longs, NULL)) != -1;) {
		if (c == 'h') {
			fputs(line->help, stdout);
			return EXIT_FINE;
		}
		wrong = set_option(line, to, c, optarg);
	}
	if (!wrong)
		wrong = line->take_words(to, argc - optind, argv + optind);
	if (!wrong)
		return -1;
	fprintf(stderr, "ringlet %s: %s\n%s", argv[0], wrong, line->help);
	return EXIT_USAGE;
}

/* --- a path and --json --------------------------------------------------------------------- */

const char *option_take_path(void *to, int count, char **words)
{
	((struct option_path *)to)->path = words[0];
	return count == 1 ? NULL : "give exactly one file";
}

int option_read_path(struct option_path *to, const char *help, int argc, char **argv)
{
	const struct option_row rows[] = {{"json", .flag = &to->json}, {0}};
	const struct option_line line = {help, rows, NULL, option_take_path};
	return option_read(&line, to, argc, argv);
}

/* --- values --------------------------------------------------------------------------------- */

const char *option_number(const char *value, uint64_t min, uint64_t max, unsigned *number, const char *wrong)
{
	uint64_t parsed;
	if (!num_parse(value, min, max, &parsed))
		return wrong;
	*number = (unsigned)parsed;
	return NULL;
}

const char *option_memory(const char *value, unsigned *mib)
{
	return option_number(value, 256, 1 << 20, mib, "--memory must be a number of MiB, at least 256");
}

const char *option_disk_size(const char *value, uint64_t *bytes)
{
	return size_parse(value, bytes) ? NULL : "--disk-size must be a whole number with M, G or T, such as 8G";
}
