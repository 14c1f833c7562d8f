/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The sizes in a list of guests: their columns, units and decimal marks. */
#include <math.h>

#include "amount.h"
#include "base/num.h"
#include "base/text.h"
#include "guest_reading.h"

#define MIB 0x1p20
#define GIB 0x1p30
#define TIB 0x1p40

/* Bytes. What is likely settles whether "1,024" is about one or a thousand, and the unit of bare numbers. */
static const struct range {
	double least, most;
	double likely_least, likely_most;
	double largest_least, largest_most; /* of a whole column; less than 1024 apart, so only one unit suits */
} memory_range = {32 * MIB, 4 * TIB, 32 * MIB, 999 * GIB, 1 * GIB, 512 * GIB},
  disk_range = {0, 1024 * TIB, 4 * GIB, 64 * TIB, 32 * GIB, 16 * TIB};

static const struct range *range_of(const struct column *column)
{
	return column->role == COLUMN_MEMORY ? &memory_range : &disk_range;
}

static bool amount_at(struct amount *amount, const struct sheet_row *row, const struct column *column)
{
	if (!amount_parse(amount, sheet_text(row, column->index)))
		return false;
	if (row->cell[column->index].number && amount->value[DECIMAL_POINT] >= 0)
		amount->value[DECIMAL_COMMA] = amount->value[DECIMAL_POINT];
	return true;
}

/* Returns the only mark with which the amount makes sense; -1: both do, or none. */
static int only_mark(const struct amount *amount, const struct column *column)
{
	const struct range *range = range_of(column);
	bool good[DECIMAL_MARKS];
	for (int mark = 0; mark < DECIMAL_MARKS; mark++) {
		const double bytes = amount->value[mark] * (amount->unit ?: column->unit);
		if (amount->value[mark] < 0)
			return !mark;
		good[mark] = bytes >= range->likely_least && bytes <= range->likely_most;
	}
	if (good[DECIMAL_POINT] != good[DECIMAL_COMMA])
		return good[DECIMAL_COMMA];
	if ((amount->unit ?: column->unit) <= MIB && amount->value[DECIMAL_POINT] != amount->value[DECIMAL_COMMA])
		return amount->value[DECIMAL_COMMA] > amount->value[DECIMAL_POINT]; /* nobody means 1.024 MiB */
	return -1;
}

/* Gives a column with bare numbers the unit that suits them. Numbered disks are judged together. */
static void find_unit(struct reading *r, struct column *bare)
{
	static const char *const units[] = {"bytes", "MiB", "GiB", NULL};
	const struct range *range = range_of(bare);
	struct amount amount;
	double largest = 0;
	FOR_EACH_LINE (row, r)
		FOR_EACH_SIZE (column, r)
			if (column->role == bare->role && *reading_cell(r, row, COLUMN_NAME) &&
			    !reading_left_out(r, row) && amount_at(&amount, row, column) && !amount.unit)
				largest = fmax(largest, fmax(amount.value[DECIMAL_POINT], amount.value[DECIMAL_COMMA]));
	for (const char *const *unit = units; *unit; unit++) {
		const double bytes = largest * amount_unit(*unit);
		if (bytes >= range->largest_least && bytes <= range->largest_most) {
			bare->unit = amount_unit(*unit);
			reading_say(r, SEVERITY_NOTE, "the column \"%s\" has no unit, and is read as %s", bare->heading,
				    *unit);
		}
	}
	if (largest && !bare->unit)
		reading_say(r, SEVERITY_ERROR,
			    "the column \"%s\" has no unit; add one to its heading, as in \"%s GB\" or \"%s MB\"",
			    bare->heading, bare->heading, bare->heading);
}

/* Whatever holds sizes either counts, or is named. */
static void tell_of_columns(struct reading *r)
{
	struct text summed = TEXT_NULL;
	size_t disks = 0;
	FOR_EACH_SIZE (column, r)
		if (column->role == r->disks)
			text_add(&summed, "%s\"%s\"", disks++ ? " + " : "", column->heading);
	if (disks > 1)
		reading_say(r, SEVERITY_NOTE, "a guest's disks are %s", summed.s);
	text_free(&summed);
	for (int i = 0; (size_t)i < r->row->cells; i++)
		if (guest_columns_pass_over(&r->columns, i))
			reading_say(
				r, SEVERITY_NOTE,
				"the column \"%s\" is not counted; to add up disks, call them Disk 1, Disk 2 and so on",
				sheet_text(r->row, i));
}

void reading_learn_sizes(struct reading *r)
{
	struct amount amount;
	tell_of_columns(r);
	FOR_EACH_SIZE (column, r)
		if (!column->unit)
			find_unit(r, column);
	FOR_EACH_LINE (row, r)
		FOR_EACH_SIZE (column, r)
			if (!reading_left_out(r, row) && amount_at(&amount, row, column) &&
			    only_mark(&amount, column) >= 0)
				r->proven[only_mark(&amount, column)] = true;
}

uint64_t reading_size(const struct reading *r, const struct column *column)
{
	static const char *const nothing[] = {"", "-", "\u2013", "n/a", "#N/A", "none", NULL};
	const struct range *range = range_of(column);
	const char *text = sheet_text(r->row, column->index);
	struct amount amount;
	if (column->role != COLUMN_MEMORY && word_index_nocase(nothing, text) >= 0)
		return 0;
	if (!amount_at(&amount, r->row, column)) {
		reading_say(r, SEVERITY_ERROR,
			    "\"%s\" in the column \"%s\" is no size; write a number, or one with a unit such as 16 GB",
			    text, column->heading);
		return 0;
	}
	int mark = only_mark(&amount, column);
	if (mark < 0 && (amount.value[DECIMAL_POINT] == amount.value[DECIMAL_COMMA] ||
			 r->proven[DECIMAL_POINT] != r->proven[DECIMAL_COMMA]))
		mark = r->proven[DECIMAL_COMMA];
	const double bytes = mark < 0 ? 0 : amount.value[mark] * (amount.unit ?: column->unit);
	if (mark < 0)
		reading_say(r, SEVERITY_ERROR,
			    "\"%s\" in the column \"%s\" can mean %g or %g; write it as one of these", text,
			    column->heading, amount.value[DECIMAL_POINT], amount.value[DECIMAL_COMMA]);
	else if (bytes < range->least || bytes > range->most)
		reading_say(r, SEVERITY_ERROR,
			    "\"%s\" in the column \"%s\" is not between %s and %s; check it, and its unit", text,
			    column->heading, size_text((uint64_t)range->least).s, size_text((uint64_t)range->most).s);
	else
		return (uint64_t)ceil(bytes);
	return 0;
}
