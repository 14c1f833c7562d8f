/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The table itself, and how it is read from text with separators (CSV). */
#include "sheet.h"

#include <stdlib.h>
#include <string.h>

#include "base/decode.h"
#include "base/text.h"

#define SEPARATORS ",;\t|"

const char *sheet_text(const struct sheet_row *row, int column)
{
	return column >= 0 && (size_t)column < row->cells ? row->cell[column].text : "";
}

struct sheet_row *sheet_add_row(struct sheet *sheet, int line)
{
	struct sheet_row *row = ARRAY_APPEND(sheet->row, sheet->rows);
	*row = (struct sheet_row){.line = line};
	return row;
}

/* Control characters count as blanks, and so do the no-break spaces with which numbers are formatted. */
static size_t blank_length(const char *s)
{
	if (starts_with(s, "\u00a0"))
		return 2;
	if (starts_with(s, "\u202f") || starts_with(s, "\u2009"))
		return 3;
	return (unsigned char)*s <= ' ' || *s == 0x7f;
}

void sheet_add_cell(struct sheet_row *row, const char *text, bool number)
{
	char *kept = xstrdup(text), *to = kept;
	for (bool gap = false; *text;) {
		const size_t blank = blank_length(text);
		if (!blank && gap && to > kept)
			*to++ = ' ';
		if (!blank)
			*to++ = *text++;
		text += blank;
		gap = blank;
	}
	*to = '\0';
	*ARRAY_APPEND(row->cell, row->cells) = (struct sheet_cell){kept, number};
}

void sheet_free(struct sheet *sheet)
{
	for (size_t r = 0; r < sheet->rows; r++) {
		for (size_t c = 0; c < sheet->row[r].cells; c++)
			free(sheet->row[r].cell[c].text);
		free(sheet->row[r].cell);
	}
	free(sheet->row);
	free(sheet->name);
	*sheet = (struct sheet){0};
}

/* ---- text ---- */

struct cursor {
	const char *at;
	int line;
};

static char step(struct cursor *c)
{
	c->line += *c->at == '\n' || (*c->at == '\r' && c->at[1] != '\n');
	return *c->at++;
}

/* A quote counts only at the start of a cell, so that 3.5" stays as it is. */
static void read_cell(struct sheet *sheet, struct sheet_row *row, struct cursor *c, char separator)
{
	struct text text = TEXT_NULL;
	const int line = c->line;
	c->at += strspn(c->at, " ");
	bool quoted = *c->at == '"';
	c->at += quoted;
	while (*c->at && (quoted || (*c->at != separator && *c->at != '\r' && *c->at != '\n'))) {
		const char byte = step(c);
		if (quoted && byte == '"' && *c->at != '"') {
			quoted = false;
			continue;
		}
		c->at += quoted && byte == '"';
		text_add_bytes(&text, &byte, 1);
	}
	if (quoted)
		sheet->open_quote = line;
	sheet_add_cell(row, text.s ?: "", false);
	text_free(&text);
}

static void read_rows(struct sheet *sheet, const char *text, char separator)
{
	for (struct cursor c = {text, 1}; *c.at;) {
		struct sheet_row *row = sheet_add_row(sheet, c.line);
		do
			read_cell(sheet, row, &c, separator);
		while (*c.at && step(&c) == separator);
		if (c.at[-1] == '\r' && *c.at == '\n')
			step(&c);
	}
}

/* The bytes are not checked, because a code page in a column of notes does no harm. */
int sheet_of_text(struct sheet *sheet, const char *bytes, size_t length, sheet_test *wanted, const char *path,
		  struct report *report)
{
	struct text_error wrong;
	char *text = text_decode(bytes, length, AS_STORED, &wrong);
	*sheet = (struct sheet){0};
	if (!text)
		return text_error_report(&wrong, path, report);
	for (const char *separator = SEPARATORS; *separator && !sheet->rows; separator++) {
		read_rows(sheet, text, *separator);
		if (!wanted(sheet))
			sheet_free(sheet);
	}
	free(text);
	return !sheet->rows;
}
