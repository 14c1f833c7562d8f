/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_columns.h"

#include <ctype.h>
#include <string.h>

#include "amount.h"
#include "base/text.h"

#define WORDS(...)                                                                                                     \
	(const char *const[])                                                                                          \
	{                                                                                                              \
		__VA_ARGS__, NULL                                                                                      \
	}

/*
 * Headings without blanks, signs and units, the best first. They are those of people, RVTools, vCenter, PowerCLI and
 * Hyper-V. What VMware calls provisioned includes swap files and snapshots, so the disks' own size comes before it.
 */
static const char *const *const known[COLUMN_ROLES] = {
	[COLUMN_NAME] = WORDS("vm", "vmname", "guest", "guestname", "name", "virtualmachine", "hostname", "server",
			      "servername", "machine"),
	[COLUMN_MEMORY] = WORDS("memory", "ram", "memorysize", "ramsize", "mem", "vram", "memorystartup"),
	[COLUMN_DISK] = WORDS("totaldiskcapacity", "totaldisk", "disktotal", "totalstorage", "disksize", "diskspace",
			      "diskcapacity", "provisioned", "provisionedspace", "storage", "disk", "disks"),
	[COLUMN_USED] = WORDS("inuse", "used", "usedspace", "diskused"),
	[COLUMN_POWER] = WORDS("powerstate", "state", "power", "status"),
	[COLUMN_TEMPLATE] = WORDS("template"),
	[COLUMN_PLACEHOLDER] = WORDS("srmplaceholder"),
	[COLUMN_PRIORITY] = WORDS("priority"),
	[COLUMN_VOLUME] = WORDS("volume"),
	[COLUMN_QUANTITY] = WORDS("quantity", "qty", "count", "instances"),
};

struct heading {
	char word[64];
	double unit;
	bool numbered;
	bool single; /* it names one of a guest's disks */
};

/* Cuts a unit off the end: "raminmb" has the word "ram". */
static void take_unit(struct heading *heading, size_t length)
{
	static const char *const units[] = {"kbytes", "mbytes", "gbytes", "tbytes", "bytes", "kib", "mib",
					    "gib",    "tib",	"kb",	  "mb",	    "gb",    "tb",  NULL};
	for (const char *const *unit = units; *unit && !heading->unit; unit++)
		if (ends_with(heading->word, *unit)) {
			heading->unit = amount_unit(*unit);
			heading->word[length -= strlen(*unit)] = '\0';
		}
	if (heading->unit && ends_with(heading->word, "in"))
		heading->word[length - 2] = '\0';
}

/* "Data disk" and "Drive D". An "SSD" without a unit may well hold yes or no. */
static bool is_single_disk(const struct heading *heading)
{
	const char *word = heading->word;
	const size_t stem = starts_with(word, "disk")	 ? strlen("disk")
			    : starts_with(word, "drive") ? strlen("drive")
							 : 0;
	return (stem && strlen(word) == stem + 1 && word[stem] != 's') ||
	       word_index(WORDS("hdd", "osdisk", "systemdisk", "bootdisk", "datadisk"), word) >= 0 ||
	       (heading->unit && word_index(WORDS("ssd", "nvme"), word) >= 0);
}

static struct heading heading_of(const char *text)
{
	struct heading heading = {0};
	size_t length = 0;
	text += starts_with(text, "vInfo") ? strlen("vInfo") : 0; /* RVTools with -DBColumnNames */
	for (; *text && length + 1 < sizeof heading.word; text++) {
		heading.numbered |= isdigit((unsigned char)*text) != 0;
		if (isalpha((unsigned char)*text))
			heading.word[length++] = (char)tolower((unsigned char)*text);
	}
	take_unit(&heading, length);
	heading.single = is_single_disk(&heading);
	if (heading.single)
		strcpy(heading.word, "disk");
	return heading;
}

/* RVTools gives all sizes in MiB, also under the bare heading "Memory". Its "Disks" is their number. */
static bool is_rvtools(const struct sheet_row *row)
{
	static const char *const own[] = {"Powerstate", "vInfoPowerstate", NULL};
	static const char *const first[] = {"VM", "vInfoVMName", NULL};
	return word_index(first, sheet_text(row, 0)) >= 0 && word_index(own, sheet_text(row, 1)) >= 0;
}

static void find_role(struct guest_columns *columns, const struct sheet_row *row, enum column_role role)
{
	const size_t first = columns->count;
	const bool rvtools = is_rvtools(row);
	int best = -1;
	for (int i = 0; (size_t)i < row->cells; i++) {
		const struct heading heading = heading_of(sheet_text(row, i));
		const int rank = word_index(known[role], heading.word);
		if (rank < 0 || (rvtools && !heading.unit && strcmp(heading.word, "disks") == 0))
			continue;
		const bool adds = role == COLUMN_DISK && (heading.numbered || heading.single);
		if (best < 0 || rank < best)
			columns->count = first;
		else if (rank > best || !adds || columns->count + COLUMN_ROLES >= COLUMNS_USED_MAX)
			continue;
		best = rank;
		columns->all[columns->count++] =
			(struct column){role, i, sheet_text(row, i), heading.unit ?: rvtools * amount_unit("MiB")};
	}
	columns->index[role] = best < 0 ? -1 : columns->all[first].index;
}

/* Some put the units into a row of their own. True: this is one. */
static bool take_units(struct guest_columns *columns, const struct sheet_row *row)
{
	bool any = false;
	for (struct column *column = columns->all; column < columns->all + columns->count; column++) {
		const struct heading heading = heading_of(sheet_text(row, column->index));
		if (heading.unit && !*heading.word && !heading.numbered && column->role != COLUMN_NAME) {
			column->unit = heading.unit;
			any = true;
		}
	}
	return any;
}

bool guest_columns_find(struct guest_columns *columns, const struct sheet *sheet)
{
	for (const struct sheet_row *row = sheet->row; row && row < sheet->row + sheet->rows; row++) {
		*columns = (struct guest_columns){.headings = row};
		for (enum column_role role = 0; role < COLUMN_ROLES; role++)
			find_role(columns, row, role);
		if (columns->index[COLUMN_NAME] < 0 || columns->index[COLUMN_MEMORY] < 0)
			continue;
		columns->first = row + 1 + (row + 1 < sheet->row + sheet->rows && take_units(columns, row + 1));
		return true;
	}
	return false;
}

/* RVTools has dozens of them. */
bool guest_columns_pass_over(const struct guest_columns *columns, int index)
{
	for (size_t i = 0; i < columns->count; i++)
		if (columns->all[i].index == index)
			return false;
	return heading_of(sheet_text(columns->headings, index)).unit && !is_rvtools(columns->headings);
}
