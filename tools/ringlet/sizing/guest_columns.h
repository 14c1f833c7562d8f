/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_GUEST_COLUMNS_H
#define RINGLET_GUEST_COLUMNS_H

/* Finds the row of headings in a list of guests, and tells what its columns hold. */

#include "sheet.h"

enum column_role {
	COLUMN_NAME,
	COLUMN_MEMORY,
	COLUMN_DISK,
	COLUMN_USED, /* of the disks */
	COLUMN_POWER,
	COLUMN_TEMPLATE,
	COLUMN_PLACEHOLDER, /* stands for a guest at another site */
	COLUMN_PRIORITY,
	COLUMN_VOLUME,
	COLUMN_QUANTITY, /* of guests that the row stands for */
	COLUMN_ROLES,
};

struct column {
	enum column_role role;
	int index; /* in a row */
	const char *heading;
	double unit; /* bytes; 0: the heading names none */
};

#define COLUMNS_USED_MAX 32

struct guest_columns {
	const struct sheet_row *headings, *first; /* that below them; it may be the end of the sheet */
	struct column all[COLUMNS_USED_MAX];	  /* one for a role at most, except for a guest's single disks */
	size_t count;
	int index[COLUMN_ROLES]; /* of the first for each role; -1: there is none */
};

/* Takes the first row that has headings for name and memory. False: there is none. It points into the sheet. */
bool guest_columns_find(struct guest_columns *columns, const struct sheet *sheet);
/* True if the heading of this column names a unit of bytes, but the column has no role. */
bool guest_columns_pass_over(const struct guest_columns *columns, int index);

#endif
