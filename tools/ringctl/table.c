/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "table.h"

#include <stdarg.h>
#include <stdlib.h>

#include "base/text.h"

const char *mood_begin(enum mood mood, bool colour)
{
	static const char *const paint[] = {"", "\033[1m", "\033[2m", "\033[32m", "\033[33m", "\033[1;31m"};
	return colour ? paint[mood] : "";
}

const char *mood_end(enum mood mood, bool colour)
{
	return colour && mood != MOOD_PLAIN ? "\033[0m" : "";
}

void table_row(struct table *table)
{
	if (!(table->count & (table->count + 1))) /* the room doubles */
		table->rows = xrealloc(table->rows, 2 * (table->count + 1) * sizeof *table->rows);
	table->rows[table->count++] = (struct table_row){0};
}

void table_cell(struct table *table, enum mood mood, const char *format, ...)
{
	struct table_row *row = &table->rows[table->count - 1];
	struct text text = TEXT_NULL;
	va_list args;
	if (row->cells == TABLE_COLUMNS)
		abort();
	va_start(args, format);
	text_vadd(&text, format, args);
	va_end(args);
	row->mood[row->cells] = mood;
	row->cell[row->cells++] = text_take(&text);
}

void table_texts(struct table *table, enum mood mood, const char *const *texts)
{
	table_row(table);
	for (; *texts; texts++)
		table_cell(table, mood, "%s", *texts);
}

void table_speed(struct table *table, int mbit)
{
	if (mbit <= 0)
		table_cell(table, MOOD_DIM, "-");
	else if (mbit % 1000 == 0)
		table_cell(table, MOOD_PLAIN, "%d Gbit/s", mbit / 1000);
	else if (mbit > 1000 && mbit % 100 == 0)
		table_cell(table, MOOD_PLAIN, "%d.%d Gbit/s", mbit / 1000, mbit % 1000 / 100);
	else
		table_cell(table, MOOD_PLAIN, "%d Mbit/s", mbit);
}

/* In characters of UTF-8. */
static size_t width_of(const char *cell)
{
	size_t width = 0;
	for (; *cell; cell++)
		width += (*cell & 0xc0) != 0x80;
	return width;
}

static void print_row(const struct table_row *row, const size_t *width, FILE *to, bool colour)
{
	size_t pad = 0; /* owed before the next cell that has a text, so that no line ends in blanks */
	for (int c = 0; c < row->cells; c++) {
		size_t length = width_of(row->cell[c]);
		if (length) {
			fprintf(to, "%*s%s%s%s", (int)pad, "", mood_begin(row->mood[c], colour), row->cell[c],
				mood_end(row->mood[c], colour));
			pad = 0;
		}
		pad += width[c] - length + 2;
	}
	fputc('\n', to);
}

static void widen(size_t *width, const struct table *table)
{
	for (size_t i = 0; i < table->count; i++)
		for (int c = 0; c < table->rows[i].cells; c++)
			if (width_of(table->rows[i].cell[c]) > width[c])
				width[c] = width_of(table->rows[i].cell[c]);
}

void table_print(const struct table *table, FILE *to, bool colour)
{
	struct table wide = *table;
	widen(wide.width, table);
	for (size_t i = 0; i < table->count; i++)
		print_row(&table->rows[i], wide.width, to, colour);
}

void table_flush(struct table *table, FILE *to, bool colour)
{
	widen(table->width, table);
	if (to)
		table_print(table, to, colour);
	table_free(&(struct table){.rows = table->rows, .count = table->count});
	table->rows = NULL;
	table->count = 0;
}

void table_free(struct table *table)
{
	for (size_t i = 0; i < table->count; i++)
		for (int c = 0; c < table->rows[i].cells; c++)
			free(table->rows[i].cell[c]);
	free(table->rows);
	*table = (struct table)TABLE_NULL;
}

void table_end(struct table *table, FILE *to, bool colour)
{
	table_print(table, to, colour);
	table_free(table);
	fputc('\n', to);
}
