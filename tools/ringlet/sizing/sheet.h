/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_SHEET_H
#define RINGLET_SHEET_H

/* The cells of a table that a spreadsheet has saved, as text or as .xlsx. What they mean is for guest_list.h. */

#include <stdbool.h>
#include <stddef.h>

#include "base/report.h"

#define SHEET_LIMIT (64U << 20) /* bytes of a file, and of each part of a workbook */

struct sheet_cell {
	char *text;  /* with single blanks, and none at its ends. It need not be UTF-8 */
	bool number; /* the workbook stores it as one, so a point in it is a decimal point */
};

struct sheet_row {
	int line; /* as an editor or the spreadsheet counts it */
	struct sheet_cell *cell;
	size_t cells;
};

struct sheet {
	char *name; /* in its workbook; NULL: it was text */
	struct sheet_row *row;
	size_t rows;
	int open_quote; /* the line of a quote that is never closed; 0: none */
};

typedef bool sheet_test(const struct sheet *sheet);

/*
 * Both find the first table that is wanted: in a text by trying each separator, in a workbook by trying each visible
 * sheet. 0: found, and to be freed; 1: none is wanted; -1: the report says why the file is refused.
 */
int sheet_of_text(struct sheet *sheet, const char *bytes, size_t length, sheet_test *wanted, const char *path,
		  struct report *report);
int sheet_of_workbook(struct sheet *sheet, const char *bytes, size_t length, sheet_test *wanted, const char *path,
		      struct report *report);

/* True if the bytes begin like a spreadsheet's own format, which may be one that cannot be read. */
bool sheet_is_workbook(const char *bytes, size_t length);

/* The text of a cell; "": the row has no such column. */
const char *sheet_text(const struct sheet_row *row, int column);

struct sheet_row *sheet_add_row(struct sheet *sheet, int line);
void sheet_add_cell(struct sheet_row *row, const char *text, bool number);
void sheet_free(struct sheet *sheet);

#endif
