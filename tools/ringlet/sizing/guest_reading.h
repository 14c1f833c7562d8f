/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_GUEST_READING_H
#define RINGLET_GUEST_READING_H

/* What guest_list.c and guest_sizes.c share. */

#include "amount.h"
#include "guest_columns.h"
#include "guest_list.h"

struct reading {
	struct guest_list *list;
	struct guest_columns columns;
	const struct sheet *sheet;
	const struct sheet_row *row; /* that is being read */
	enum column_role disks;	     /* the columns that count */
	bool proven[DECIMAL_MARKS];  /* some cell can be read only with this mark */
	const char *path;
	struct report *report;
};

#define FOR_EACH_LINE(row, r)                                                                                          \
	for (const struct sheet_row *row = (r)->columns.first; row < (r)->sheet->row + (r)->sheet->rows; row++)
#define FOR_EACH_SIZE(column, r)                                                                                       \
	for (struct column *column = (r)->columns.all; column < (r)->columns.all + (r)->columns.count; column++)       \
		if (column->role == COLUMN_MEMORY || column->role == (r)->disks)

static inline const char *reading_cell(const struct reading *r, const struct sheet_row *row, enum column_role role)
{
	return sheet_text(row, r->columns.index[role]);
}

/* Reports on the row that is being read. */
__attribute__((format(printf, 3, 4))) void reading_say(const struct reading *r, enum severity severity,
						       const char *format, ...);
/* Returns a listed_guest's left_out; "": the row is blank, or repeats the headings. */
const char *reading_left_out(const struct reading *r, const struct sheet_row *row);

/* Settles units and decimal marks, while the row is that of the headings. */
void reading_learn_sizes(struct reading *r);
/* Returns the bytes in this column of the row; 0 also after an error. */
uint64_t reading_size(const struct reading *r, const struct column *column);

#endif
