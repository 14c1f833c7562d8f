/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Reads .xlsx, a ZIP archive of XML parts: the workbook names its sheets, its relationships name their parts, and
 * most cells with text only count into a common list of strings. Formats are ignored; a formula gives its last result.
 */
#include <archive.h>
#include <archive_entry.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "base/num.h"
#include "base/text.h"
#include "sheet.h"
#include "sys/os/xml.h"

#define COLUMNS_MAX 512 /* those beyond are not read; RVTools has about a hundred */

struct workbook {
	const char *bytes;
	size_t length;
	char **string;
	size_t strings;
};

/* The second is the format of .xls, and of every workbook with a password. */
bool sheet_is_workbook(const char *bytes, size_t length)
{
	return length >= 4 && (memcmp(bytes, "PK\3\4", 4) == 0 || memcmp(bytes, "\xd0\xcf\x11\xe0", 4) == 0);
}

/* name: below xl/, unless it begins with a slash. NULL: it is missing, damaged or too large. */
static xmlDoc *read_part(const struct workbook *book, const char *name)
{
	struct archive *zip = archive_read_new();
	struct archive_entry *entry;
	struct text text = TEXT_NULL;
	char block[1 << 14], *path = *name == '/' ? xstrdup(name + 1) : xasprintf("xl/%s", name);
	la_ssize_t got = -1;
	bool found = false;
	archive_read_support_format_zip_seekable(zip);
	if (archive_read_open_memory(zip, book->bytes, book->length) == ARCHIVE_OK)
		while (!found && archive_read_next_header(zip, &entry) >= ARCHIVE_WARN)
			found = strcasecmp(archive_entry_pathname(entry) ?: "", path) == 0;
	while (found && text.length <= SHEET_LIMIT && (got = archive_read_data(zip, block, sizeof block)) > 0)
		text_add_bytes(&text, block, (size_t)got);
	xmlDoc *doc = got == 0 && text.s ? xml_parse(text.s) : NULL;
	archive_read_free(zip);
	text_free(&text);
	free(path);
	return doc;
}

static void add_content(struct text *text, const xmlNode *element)
{
	for (const xmlNode *piece = element ? element->children : NULL; piece; piece = piece->next)
		if (piece->type == XML_TEXT_NODE || piece->type == XML_CDATA_SECTION_NODE)
			text_add(text, "%s", (const char *)piece->content);
}

/* A string is in one piece, or in runs that differ in their fonts. */
static char *string_of(const xmlNode *element)
{
	struct text text = TEXT_NULL;
	add_content(&text, xml_child(element, "t"));
	for (const xmlNode *run = xml_child(element, "r"); run; run = xml_next(run))
		add_content(&text, xml_child(run, "t"));
	return text_take(&text);
}

/* The part of the relationship that has this id, or whose type ends so. NULL: as for read_part(). */
static xmlDoc *read_related(const struct workbook *book, xmlDoc *relations, const char *key, const char *value)
{
	char text[PATH_MAX];
	for (xmlNode *one = xml_child(xmlDocGetRootElement(relations), "Relationship"); one; one = xml_next(one)) {
		xml_attribute(text, sizeof text, one, key);
		if (strcmp(strrchr(text, '/') ?: text, value) == 0) {
			xml_attribute(text, sizeof text, one, "Target");
			return read_part(book, text);
		}
	}
	return NULL;
}

/* False: the cell counts beyond the strings. */
static bool read_cell(struct sheet_row *row, const struct workbook *book, const xmlNode *cell)
{
	char place[16];
	size_t column = 0; /* from 1; empty cells are left out, so "C7" says where it is */
	uint64_t index = 0;
	struct text value = TEXT_NULL;
	xml_attribute(place, sizeof place, cell, "r");
	for (const char *c = place; *c >= 'A' && *c <= 'Z'; c++)
		column = column * 26 + (size_t)(*c - 'A' + 1);
	if (column > COLUMNS_MAX)
		return true;
	while (row->cells + 1 < column)
		sheet_add_cell(row, "", false);
	add_content(&value, xml_child(cell, "v"));
	char *text = value.s ? text_take(&value) : string_of(xml_child(cell, "is"));
	const bool shared = *text && xml_says(cell, "t", "s");
	const bool found = shared && book->strings && num_parse(text, 0, book->strings - 1, &index);
	sheet_add_cell(row, found ? book->string[index] : text, xml_says(cell, "t", "") || xml_says(cell, "t", "n"));
	free(text);
	return found == shared;
}

/* False: it cannot be read. */
static bool read_sheet(struct sheet *sheet, const struct workbook *book, xmlDoc *relations, const xmlNode *listed)
{
	char text[128];
	xml_attribute(text, sizeof text, listed, "name");
	sheet->name = xstrdup(text);
	xml_attribute(text, sizeof text, listed, "id");
	xmlDoc *doc = read_related(book, relations, "Id", text);
	const xmlNode *data = xml_child(xmlDocGetRootElement(doc), "sheetData");
	bool whole = doc != NULL;
	for (const xmlNode *from = xml_child(data, "row"); from; from = xml_next(from)) {
		uint64_t line;
		xml_attribute(text, sizeof text, from, "r");
		struct sheet_row *row =
			sheet_add_row(sheet, (int)(num_parse(text, 1, INT_MAX, &line) ? line : sheet->rows + 1));
		for (const xmlNode *cell = xml_child(from, "c"); cell; cell = xml_next(cell))
			whole &= read_cell(row, book, cell);
	}
	xmlFreeDoc(doc);
	return whole;
}

static void read_strings(struct workbook *book, xmlDoc *relations)
{
	xmlDoc *doc = read_related(book, relations, "Type", "/sharedStrings");
	for (const xmlNode *item = xml_child(xmlDocGetRootElement(doc), "si"); item; item = xml_next(item))
		*ARRAY_APPEND(book->string, book->strings) = string_of(item);
	xmlFreeDoc(doc);
}

int sheet_of_workbook(struct sheet *sheet, const char *bytes, size_t length, sheet_test *wanted, const char *path,
		      struct report *report)
{
	struct workbook book = {.bytes = bytes, .length = length};
	xmlDoc *list = read_part(&book, "workbook.xml"), *relations = read_part(&book, "_rels/workbook.xml.rels");
	const xmlNode *listed = xml_child(xml_child(xmlDocGetRootElement(list), "sheets"), "sheet");
	int result = listed ? 1 : -1;
	*sheet = (struct sheet){0};
	read_strings(&book, relations);
	for (; result == 1 && listed; listed = xml_next(listed)) {
		if (!xml_says(listed, "state", "") && !xml_says(listed, "state", "visible"))
			continue;
		result = read_sheet(sheet, &book, relations, listed) ? !wanted(sheet) : -1;
		if (result)
			sheet_free(sheet);
	}
	if (result < 0)
		report_error(report, path,
			     "is not an .xlsx workbook, or it is damaged, very large or has a password; save the sheet "
			     "with the guests as .xlsx or as CSV UTF-8");
	strings_free(book.string, book.strings);
	xmlFreeDoc(relations);
	xmlFreeDoc(list);
	return result;
}
