/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_list.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "amount.h"
#include "base/num.h"
#include "base/text.h"
#include "guest_reading.h"
#include "plan/guest/guest_host.h"

#define ERRORS_MAX 20

void reading_say(const struct reading *r, enum severity severity, const char *format, ...)
{
	char *where = xasprintf("%s:%d", r->path, r->row->line), *text = FORMATTED(format);
	report_add(r->report, severity, where, "%s", text);
	free(where);
	free(text);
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

static bool has_disk(const struct reading *r, const struct sheet_row *row)
{
	struct amount amount;
	for (const struct column *column = r->columns.all; column < r->columns.all + r->columns.count; column++)
		if (column->role == r->disks && amount_parse(&amount, sheet_text(row, column->index)))
			return true;
	return false;
}

const char *reading_left_out(const struct reading *r, const struct sheet_row *row)
{
	const char *name = reading_cell(r, row, COLUMN_NAME), *memory = reading_cell(r, row, COLUMN_MEMORY);
	size_t filled = 0;
	bool total = says_total(name);
	for (size_t i = 0; i < row->cells; i++) {
		filled += *row->cell[i].text != '\0';
		total |= !*name && says_total(row->cell[i].text);
	}
	if (!filled || strcmp(memory, reading_cell(r, r->columns.headings, COLUMN_MEMORY)) == 0)
		return "";
	if (total)
		return "total";
	if (!*memory && (*name ? filled == 1 : !has_disk(r, row)))
		return "text";
	if (says_yes(reading_cell(r, row, COLUMN_TEMPLATE)))
		return "template";
	if (says_yes(reading_cell(r, row, COLUMN_PLACEHOLDER)))
		return "placeholder";
	return starts_with(name, "vCLS") ? "vcls" : NULL; /* vSphere's own helpers */
}

/* ---- guests ---- */

/* A name is only a label here, so a code page is no reason to refuse it. */
static char *name_of(const struct reading *r)
{
	const char *text = reading_cell(r, r->row, COLUMN_NAME);
	char *name = xstrdup(text);
	for (char *c = name; *c; c += utf8_length(c, strlen(c)))
		if (!utf8_length(c, strlen(c)))
			*c = '?';
	if (strcmp(name, text) != 0)
		reading_say(r, SEVERITY_WARNING,
			    "\"%s\" has bytes that are not UTF-8; to see them, save the file as CSV UTF-8", name);
	return name;
}

static void read_words(const struct reading *r, struct listed_guest *guest, const struct cluster *cluster)
{
	static const char *const off[] = {"poweredOff", "powered off", "off", "stopped", "shut off", "shutoff", NULL};
	static const char *const priorities[] = {"low", "normal", "high", NULL};
	static const char *const normal[] = {"", "medium", NULL};
	const char *priority = reading_cell(r, r->row, COLUMN_PRIORITY),
		   *volume = reading_cell(r, r->row, COLUMN_VOLUME);
	guest->off = word_index_nocase(off, reading_cell(r, r->row, COLUMN_POWER)) >= 0;
	if (word_index_nocase(priorities, priority) >= 0)
		guest->priority = PRIORITY_LOW + word_index_nocase(priorities, priority);
	else if (word_index_nocase(normal, priority) < 0)
		reading_say(r, SEVERITY_ERROR, "\"%s\" is no priority; write high, normal or low", priority);
	for (int v = 0; v < cluster->n; v++)
		if (strcasecmp(volume, cluster->volume[v].name) == 0)
			guest->volume = v + 1;
	if (*volume && !guest->volume)
		reading_say(r, SEVERITY_ERROR, "\"%s\" is no volume; write r1 to r%d, or nothing", volume, cluster->n);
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

static uint64_t read_quantity(const struct reading *r)
{
	const char *text = reading_cell(r, r->row, COLUMN_QUANTITY);
	uint64_t quantity = 1;
	if (*text && !num_parse(text, 1, GUESTS_MAX, &quantity))
		reading_say(r, SEVERITY_ERROR, "\"%s\" is no quantity; write 1 to %d, or nothing", text, GUESTS_MAX);
	return quantity;
}

static void add_guests(struct guest_list *list, struct listed_guest guest, uint64_t quantity)
{
	char *name = guest.name;
	for (unsigned i = 1; i <= quantity; i++) {
		guest.name = quantity == 1 ? xstrdup(name) : xasprintf("%s %u", name, i);
		*ARRAY_APPEND(list->guest, list->guests) = guest;
	}
	free(name);
}

static void read_row(struct reading *r, const struct cluster *cluster)
{
	struct guest_list *list = r->list;
	struct listed_guest guest = {.line = r->row->line, .left_out = reading_left_out(r, r->row)};
	const size_t errors = r->report->errors;
	uint64_t quantity = 1;
	size_t summed;
	if (guest.left_out && !*guest.left_out)
		return;
	guest.name = name_of(r);
	for (size_t i = r->columns.headings->cells; !guest.left_out && !r->sheet->name && i < r->row->cells; i++)
		if (*r->row->cell[i].text && r->report->errors == errors)
			reading_say(r, SEVERITY_ERROR,
				    "has more cells than there are headings; put a cell that contains the separator in "
				    "quotes");
	if (!guest.left_out && !*guest.name && !*reading_cell(r, r->row, COLUMN_MEMORY))
		reading_say(r, SEVERITY_ERROR,
			    "has a disk, but no guest; add its size to the guest's row, or write Total");
	if (!guest.left_out && r->report->errors == errors) {
		FOR_EACH_SIZE (column, r)
			*(column->role == COLUMN_MEMORY ? &guest.memory : &guest.disk) += reading_size(r, column);
		read_words(r, &guest, cluster);
	}
	if (!guest.left_out && r->report->errors == errors) {
		const bool sum = adds_up(list, guest.memory, &summed);
		if (!*guest.name && sum)
			guest.left_out = "total";
		else if (!*guest.name)
			reading_say(r, SEVERITY_ERROR, "has no name; name the guest, or write Total if it is a sum");
		else if (sum && summed == list->guests && summed > 3)
			reading_say(r, SEVERITY_WARNING,
				    "\"%s\" counts as a guest; if it is the sum of the others, call it Total",
				    guest.name);
		else if (list->disks && !guest.disk)
			reading_say(r, SEVERITY_WARNING, "\"%s\" has no size for its disks, so they take no room here",
				    guest.name);
		quantity = guest.left_out ? 1 : read_quantity(r);
	}
	if (guest.left_out)
		*ARRAY_APPEND(list->left_out, list->left_outs) = guest;
	else
		add_guests(list, guest, quantity);
}

static void read_sheet(struct reading *r, const struct cluster *cluster)
{
	const size_t errors = r->report->errors;
	guest_columns_find(&r->columns, r->sheet);
	r->row = r->columns.headings;
	r->list->disks = r->columns.index[r->disks] >= 0;
	if (r->disks == COLUMN_USED && !r->list->disks)
		reading_say(r, SEVERITY_ERROR,
			    "--thin needs a column with the disk space in use, such as \"In use GB\"");
	if (r->sheet->open_quote) {
		r->row = &(struct sheet_row){.line = r->sheet->open_quote};
		reading_say(r, SEVERITY_ERROR, "a quote is opened here, and never closed");
		r->row = r->columns.headings;
	}
	reading_learn_sizes(r);
	if (r->report->errors > errors)
		return;
	FOR_EACH_LINE (row, r) {
		r->row = row;
		if (r->report->errors >= errors + ERRORS_MAX) {
			reading_say(r, SEVERITY_NOTE, "the rest is not read, after so many errors");
			break;
		}
		read_row(r, cluster);
	}
	if (!r->list->guests)
		report_error(r->report, r->path, "has no guests below its headings");
	else if (r->list->guests > GUESTS_MAX)
		report_error(r->report, r->path,
			     "has %zu guests, but a cluster can have %d, including those that are off; make a list for "
			     "each cluster",
			     r->list->guests, GUESTS_MAX);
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
