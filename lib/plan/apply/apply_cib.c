/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * cib_text() writes one element a line, indented by its depth, and ids are unique. So two of its texts are compared
 * line by line: a line that the old text lacks is a new element, or one with new values.
 */
#include "plan/apply/apply.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"

#define TOP 2 /* blanks before <configuration> */

struct line {
	char *s;
	size_t depth; /* blanks before it */
	bool marked;
};

struct lines {
	char *text;
	struct line *line;
	size_t count;
};

static struct lines lines_of(const char *text)
{
	struct lines lines = {.text = xstrdup(text)};
	char *rest = lines.text;
	for (char *s; (s = strsep(&rest, "\n"));) {
		*ARRAY_APPEND(lines.line, lines.count) = (struct line){.s = s, .depth = strspn(s, " ")};
	}
	return lines;
}

static void lines_free(struct lines *lines)
{
	free(lines->line);
	free(lines->text);
}

static bool is_end(const struct line *line)
{
	return starts_with(line->s + line->depth, "</");
}

static bool has_line(const struct lines *lines, const char *s)
{
	for (size_t i = 0; i < lines->count; i++)
		if (strcmp(lines->line[i].s, s) == 0)
			return true;
	return false;
}

/* The id of the element on this line; false: it has none. */
static bool id_of(char id[128], const struct line *line)
{
	const char *at = strstr(line->s, " id=\"");
	size_t length = at ? strcspn(at += strlen(" id=\""), "\"") : 0;
	if (!length || length >= 128)
		return false;
	memcpy(id, at, length);
	id[length] = '\0';
	return true;
}

static bool has_id(const struct lines *lines, const char *id)
{
	char other[128];
	for (size_t i = 0; i < lines->count; i++)
		if (id_of(other, &lines->line[i]) && strcmp(id, other) == 0)
			return true;
	return false;
}

/* Marks an element's first line and its last one. */
static void mark(struct lines *lines, size_t i)
{
	size_t depth = lines->line[i].depth;
	lines->line[i].marked = true;
	if (ends_with(lines->line[i].s, "/>"))
		return;
	do
		i++;
	while (lines->line[i].depth > depth);
	lines->line[i].marked = true;
}

static size_t parent(const struct lines *lines, size_t i)
{
	size_t depth = lines->line[i].depth;
	while (is_end(&lines->line[i]) || lines->line[i].depth >= depth)
		i--;
	return i;
}

static char *merge(struct lines *old, struct lines *next)
{
	struct text xml = TEXT_NULL;
	for (size_t i = 0; i < next->count; i++)
		if (next->line[i].depth > TOP && !is_end(&next->line[i]) && !has_line(old, next->line[i].s)) {
			size_t up = i;
			for (; next->line[up].depth > TOP; up = parent(next, up))
				mark(next, up);
			mark(next, up);
		}
	for (size_t i = 0; i < next->count; i++)
		if (next->line[i].marked)
			text_add(&xml, "%s\n", next->line[i].s);
	return text_take(&xml);
}

/* Only the outermost elements: what is in them goes with them. The last first, because constraints name resources. */
static char *removed(const struct lines *old, const struct lines *next)
{
	char id[128], *ids = xstrdup("");
	for (size_t i = 0; i < old->count; i++) {
		if (!id_of(id, &old->line[i]) || has_id(next, id))
			continue;
		char *more = xasprintf("%s\n%s", id, ids);
		free(ids);
		ids = more;
		size_t depth = old->line[i].depth;
		while (i + 1 < old->count && old->line[i + 1].depth > depth)
			i++;
	}
	return ids;
}

void apply_cib(struct apply_cib *cib, const char *old, const char *next)
{
	struct lines before = lines_of(old), after = lines_of(next);
	cib->merge = merge(&before, &after);
	cib->remove = removed(&before, &after);
	lines_free(&before);
	lines_free(&after);
}

void apply_cib_free(struct apply_cib *cib)
{
	free(cib->merge);
	free(cib->remove);
	*cib = (struct apply_cib){0};
}
