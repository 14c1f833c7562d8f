/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_TABLE_H
#define RINGCTL_TABLE_H

/* Prints aligned columns. On a terminal, colours show which cells are good or bad. */

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

#define TABLE_COLUMNS 8

enum mood { MOOD_PLAIN, MOOD_HEAD, MOOD_DIM, MOOD_GOOD, MOOD_BUSY, MOOD_BAD };

struct table_row {
	char *cell[TABLE_COLUMNS];
	enum mood mood[TABLE_COLUMNS];
	int cells;
};

struct table {
	struct table_row *rows;
	size_t count;
	size_t width[TABLE_COLUMNS]; /* of the rows that were flushed */
};

#define TABLE_NULL                                                                                                     \
	{                                                                                                              \
		0                                                                                                      \
	}

void table_row(struct table *table);
/* Adds a cell to the last row. "" leaves the place empty. */
void table_cell(struct table *table, enum mood mood, const char *format, ...) __attribute__((format(printf, 3, 4)));
/* Adds a row that begins with these texts, up to NULL. */
void table_texts(struct table *table, enum mood mood, const char *const *texts);
#define TABLE_TITLES(table, ...) table_texts(table, MOOD_HEAD, (const char *const[]){__VA_ARGS__, NULL})
#define TABLE_ROW(table, ...) table_texts(table, MOOD_PLAIN, (const char *const[]){__VA_ARGS__, NULL})
/* Adds a cell with a speed, in Mbit/s; 0 or less: unknown. */
void table_speed(struct table *table, int mbit);
/* Prints the rows. Columns are two blanks apart, and no line ends in blanks. */
void table_print(const struct table *table, FILE *to, bool colour);
/* For long tables: prints the rows and drops them, but keeps their widths for later rows. to NULL: prints nothing. */
void table_flush(struct table *table, FILE *to, bool colour);
void table_free(struct table *table);
/* Prints the table and an empty line, and frees the table. */
void table_end(struct table *table, FILE *to, bool colour);

/* The escape sequences before and after a text of that mood; "" without colour. */
const char *mood_begin(enum mood mood, bool colour);
const char *mood_end(enum mood mood, bool colour);

#endif
