/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_list.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "amount.h"
#include "base/num.h"
#include "base/text.h"
#include "guest_columns.h"

#define MIB 0x1p20
#define GIB 0x1p30
#define TIB 0x1p40
#define ERRORS_MAX 20

/* Bytes. What is likely settles whether "1,024" is about one or a thousand, and the unit of bare numbers. */
static const struct range {
	double least, most;
	double likely_least, likely_most;
	double largest_least, largest_most; /* of a whole column; less than 1024 apart, so only one unit suits */
} memory_range = {32 * MIB, 4 * TIB, 32 * MIB, 999 * GIB, 1 * GIB, 512 * GIB},
  disk_range = {0, 1024 * TIB, 4 * GIB, 64 * TIB, 32 * GIB, 16 * TIB};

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

__attribute__((format(printf, 3, 4))) static void say(const struct reading *r, enum severity severity,
						      const char *format, ...)
{
	char *where = xasprintf("%s:%d", r->path, r->row->line), *text = FORMATTED(format);
	report_add(r->report, severity, where, "%s", text);
	free(where);
	free(text);
}

static const char *cell(const struct reading *r, const struct sheet_row *row, enum column_role role)
{
	return sheet_text(row, r->columns.index[role]);
}

/* ---- rows that are no guests ---- */

static bool says_total(const char *text)
{
	static const char *const words[] = {"total", "totals", "subtotal", "sum", "summe", "gesamt", NULL};
	char *first = xstrndup(text, strcspn(text, " :"));
	const bool total =
		word_index_nocase(words, first) >= 0 || word_index_nocase(words, (strrchr(text, ' ') ?: " ") + 1) >= 0;
	free(first);
	return total;
}

static bool says_yes(const char *text)
{
	static const char *const words[] = {"true", "yes",	 "y",	 "1",	 "x", "wahr",
					    "vrai", "verdadero", "vero", "waar", NULL};
	return word_index_nocase(words, text) >= 0;
}

/* Returns a listed_guest's left_out; "": the row is blank, or repeats the headings. */
static const char *left_out(const struct reading *r, const struct sheet_row *row)
{
	const char *name = cell(r, row, COLUMN_NAME), *memory = cell(r, row, COLUMN_MEMORY);
	size_t filled = 0;
	bool total = says_total(name);
	for (size_t i = 0; i < row->cells; i++) {
		filled += *row->cell[i].text != '\0';
		total |= !*name && says_total(row->cell[i].text);
	}
	if (!filled || strcmp(memory, cell(r, r->columns.headings, COLUMN_MEMORY)) == 0)
		return "";
	if (total)
		return "total";
	if (!*memory && (filled == 1 || !*name))
		return "text";
	if (says_yes(cell(r, row, COLUMN_TEMPLATE)))
		return "template";
	if (says_yes(cell(r, row, COLUMN_PLACEHOLDER)))
		return "placeholder";
	return starts_with(name, "vCLS") ? "vcls" : NULL; /* vSphere's own helpers */
}

/* ---- sizes ---- */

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
			if (column->role == bare->role && *cell(r, row, COLUMN_NAME) && !left_out(r, row) &&
			    amount_at(&amount, row, column) && !amount.unit)
				largest = fmax(largest, fmax(amount.value[DECIMAL_POINT], amount.value[DECIMAL_COMMA]));
	for (const char *const *unit = units; *unit; unit++) {
		const double bytes = largest * amount_unit(*unit);
		if (bytes >= range->largest_least && bytes <= range->largest_most) {
			bare->unit = amount_unit(*unit);
			say(r, SEVERITY_NOTE, "the column \"%s\" has no unit, and is read as %s", bare->heading, *unit);
		}
	}
	if (largest && !bare->unit)
		say(r, SEVERITY_ERROR,
		    "the column \"%s\" has no unit; add one to its heading, as in \"%s GB\" or \"%s MB\"",
		    bare->heading, bare->heading, bare->heading);
}

static void learn_numbers(struct reading *r)
{
	struct amount amount;
	FOR_EACH_SIZE (column, r)
		if (!column->unit)
			find_unit(r, column);
	FOR_EACH_LINE (row, r)
		FOR_EACH_SIZE (column, r)
			if (!left_out(r, row) && amount_at(&amount, row, column) && only_mark(&amount, column) >= 0)
				r->proven[only_mark(&amount, column)] = true;
}

/* Returns bytes; 0 also after an error. */
static uint64_t read_size(const struct reading *r, const struct column *column)
{
	static const char *const nothing[] = {"", "-", "\u2013", "n/a", "#N/A", "none", NULL};
	const struct range *range = range_of(column);
	const char *text = sheet_text(r->row, column->index);
	struct amount amount;
	if (column->role != COLUMN_MEMORY && word_index_nocase(nothing, text) >= 0)
		return 0;
	if (!amount_at(&amount, r->row, column)) {
		say(r, SEVERITY_ERROR,
		    "\"%s\" in the column \"%s\" is no size; write a number, or one with a unit such as 16 GB", text,
		    column->heading);
		return 0;
	}
	int mark = only_mark(&amount, column);
	if (mark < 0 && (amount.value[DECIMAL_POINT] == amount.value[DECIMAL_COMMA] ||
			 r->proven[DECIMAL_POINT] != r->proven[DECIMAL_COMMA]))
		mark = r->proven[DECIMAL_COMMA];
	const double bytes = mark < 0 ? 0 : amount.value[mark] * (amount.unit ?: column->unit);
	if (mark < 0)
		say(r, SEVERITY_ERROR, "\"%s\" in the column \"%s\" can mean %g or %g; write it as one of these", text,
		    column->heading, amount.value[DECIMAL_POINT], amount.value[DECIMAL_COMMA]);
	else if (bytes < range->least || bytes > range->most)
		say(r, SEVERITY_ERROR, "\"%s\" in the column \"%s\" is not between %s and %s; check it, and its unit",
		    text, column->heading, size_text((uint64_t)range->least).s, size_text((uint64_t)range->most).s);
	else
		return (uint64_t)ceil(bytes);
	return 0;
}

/* ---- guests ---- */

/* A name is only a label here, so a code page is no reason to refuse it. */
static char *name_of(const struct reading *r)
{
	const char *text = cell(r, r->row, COLUMN_NAME);
	char *name = xstrdup(text);
	for (char *c = name; *c; c += utf8_length(c, strlen(c)))
		if (!utf8_length(c, strlen(c)))
			*c = '?';
	if (strcmp(name, text) != 0)
		say(r, SEVERITY_WARNING, "\"%s\" has bytes that are not UTF-8; to see them, save the file as CSV UTF-8",
		    name);
	return name;
}

static void read_words(const struct reading *r, struct listed_guest *guest, const struct cluster *cluster)
{
	static const char *const off[] = {"poweredOff", "powered off", "off", "stopped", "shut off", "shutoff", NULL};
	static const char *const priorities[] = {"low", "normal", "high", NULL};
	static const char *const normal[] = {"", "medium", NULL};
	const char *priority = cell(r, r->row, COLUMN_PRIORITY), *volume = cell(r, r->row, COLUMN_VOLUME);
	guest->off = word_index_nocase(off, cell(r, r->row, COLUMN_POWER)) >= 0;
	if (word_index_nocase(priorities, priority) >= 0)
		guest->priority = PRIORITY_LOW + word_index_nocase(priorities, priority);
	else if (word_index_nocase(normal, priority) < 0)
		say(r, SEVERITY_ERROR, "\"%s\" is no priority; write high, normal or low", priority);
	for (int v = 0; v < cluster->n; v++)
		if (strcasecmp(volume, cluster->volume[v].name) == 0)
			guest->volume = v + 1;
	if (*volume && !guest->volume)
		say(r, SEVERITY_ERROR, "\"%s\" is no volume; write r1 to r%d, or nothing", volume, cluster->n);
}

/* True if its memory is the sum of all guests above it, or of the last two or more. */
static bool adds_up(const struct guest_list *list, uint64_t memory, size_t *count)
{
	double sum = 0;
	for (*count = 1; *count <= list->guests; ++*count) {
		sum += (double)list->guest[list->guests - *count].memory;
		if (fabs(sum - (double)memory) <= sum / 1000)
			return true;
	}
	return false;
}

static void read_row(struct reading *r, const struct cluster *cluster)
{
	struct guest_list *list = r->list;
	struct listed_guest guest = {.line = r->row->line, .left_out = left_out(r, r->row)};
	const size_t errors = r->report->errors;
	size_t summed;
	if (guest.left_out && !*guest.left_out)
		return;
	guest.name = name_of(r);
	for (size_t i = r->columns.headings->cells; !guest.left_out && !r->sheet->name && i < r->row->cells; i++)
		if (*r->row->cell[i].text && r->report->errors == errors)
			say(r, SEVERITY_ERROR,
			    "has more cells than there are headings; put a cell that contains the separator in quotes");
	if (!guest.left_out && r->report->errors == errors) {
		FOR_EACH_SIZE (column, r)
			*(column->role == COLUMN_MEMORY ? &guest.memory : &guest.disk) += read_size(r, column);
		read_words(r, &guest, cluster);
	}
	if (!guest.left_out && r->report->errors == errors) {
		const bool sum = adds_up(list, guest.memory, &summed);
		if (!*guest.name && sum)
			guest.left_out = "total";
		else if (!*guest.name)
			say(r, SEVERITY_ERROR, "has no name; name the guest, or write Total if it is a sum");
		else if (sum && summed == list->guests && summed > 3)
			say(r, SEVERITY_WARNING,
			    "\"%s\" counts as a guest; if it is the sum of the others, call it Total", guest.name);
		else if (list->disks && !guest.disk)
			say(r, SEVERITY_WARNING, "\"%s\" has no size for its disks, so they take no room here",
			    guest.name);
	}
	if (guest.left_out)
		*ARRAY_APPEND(list->left_out, list->left_outs) = guest;
	else
		*ARRAY_APPEND(list->guest, list->guests) = guest;
}

static void read_sheet(struct reading *r, const struct cluster *cluster)
{
	const size_t errors = r->report->errors;
	guest_columns_find(&r->columns, r->sheet);
	r->row = r->columns.headings;
	r->list->disks = r->columns.index[r->disks] >= 0;
	if (r->disks == COLUMN_USED && !r->list->disks)
		say(r, SEVERITY_ERROR, "--thin needs a column with the disk space in use, such as \"In use GB\"");
	if (r->sheet->open_quote) {
		r->row = &(struct sheet_row){.line = r->sheet->open_quote};
		say(r, SEVERITY_ERROR, "a quote is opened here, and never closed");
		r->row = r->columns.headings;
	}
	learn_numbers(r);
	if (r->report->errors > errors)
		return;
	FOR_EACH_LINE (row, r) {
		r->row = row;
		if (r->report->errors >= errors + ERRORS_MAX) {
			say(r, SEVERITY_NOTE, "the rest is not read, after so many errors");
			break;
		}
		read_row(r, cluster);
	}
	if (!r->list->guests)
		report_error(r->report, r->path, "has no guests below its headings");
}

static bool has_headings(const struct sheet *sheet)
{
	return guest_columns_find(&(struct guest_columns){0}, sheet);
}

int guest_list_read(struct guest_list *list, const char *bytes, size_t length, const struct cluster *cluster, bool thin,
		    const char *path, struct report *report)
{
	struct sheet sheet;
	const size_t errors = report->errors;
	const int found = (sheet_is_workbook(bytes, length) ? sheet_of_workbook : sheet_of_text)(
		&sheet, bytes, length, has_headings, path, report);
	*list = (struct guest_list){0};
	if (found > 0)
		report_error(
			report, path,
			"has no row of headings; it needs one with Name and Memory, such as: Name, Memory GB, Disk GB. "
			"From RVTools, take the workbook or its sheet vInfo");
	if (found)
		return -1;
	char *where = sheet.name ? xasprintf("%s[%s]", path, sheet.name) : xstrdup(path);
	read_sheet(&(struct reading){list, .sheet = &sheet, .disks = thin ? COLUMN_USED : COLUMN_DISK, .path = where,
				     .report = report},
		   cluster);
	free(where);
	sheet_free(&sheet);
	return report->errors == errors ? 0 : -1;
}

void guest_list_free(struct guest_list *list)
{
	for (size_t i = 0; i < list->guests; i++)
		free(list->guest[i].name);
	for (size_t i = 0; i < list->left_outs; i++)
		free(list->left_out[i].name);
	free(list->guest);
	free(list->left_out);
	*list = (struct guest_list){0};
}
