/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/disk/disk_text.h"

#include <stdlib.h>
#include <string.h>

#include "base/fact_words.h"

static const char *const marks[] = {"none", "newborn", "renewing", "complete", "sealed", NULL};

static const struct fact_key disk_words[] = {
	{"size", FACT(SIZE, disk_facts, size)},
	{"model", FACT(STRING, disk_facts, model)},
	{"serial", FACT(STRING, disk_facts, serial)},
	{"wwn", FACT(STRING, disk_facts, wwn)},
	{"transport", FACT(STRING, disk_facts, transport)},
	{"path", FACT(STRING, disk_facts, path)},
	{"controller", FACT(STRING, disk_facts, controller)},
	{"sector", FACT(NUMBER, disk_facts, sector), 65536, "a sector size", .usual = SECTOR},
	{"rotational", FACT(FLAG, disk_facts, rotational)},
	{"removable", FACT(FLAG, disk_facts, removable)},
	{"read-only", FACT(FLAG, disk_facts, read_only)},
	{"boot-medium", FACT(FLAG, disk_facts, boot_medium)},
	{"busy", FACT(STRING, disk_facts, busy)},
	{"mark", FACT(CHOICE, disk_facts, mark), .what = "a mark", .words = marks},
	{"installed", FACT(STRING, disk_facts, installed)},
	{0},
};

static const struct fact_key content_words[] = {
	{"start", FACT(SIZE, disk_content, start)},
	{"size", FACT(SIZE, disk_content, size)},
	{"label", FACT(STRING, disk_content, label)},
	{"uuid", FACT(STRING, disk_content, uuid)},
	{"raid-disks", FACT(NUMBER, disk_content, raid_disks), RAID_DISKS_MAX, "a number of disks"},
	{0},
};

/* --- writing ------------------------------------------------------------------------------ */

void disk_facts_format(struct text *text, const struct disk_facts *facts, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		const struct disk_facts *d = &facts[i];
		text_add(text, "disk ");
		fact_add_word(text, d->name);
		fact_add_fields(text, disk_words, d);
		for (size_t c = 0; c < d->content_count; c++) {
			text_add(text, "  ");
			fact_add_word(text, d->contents[c].where);
			text_add(text, " ");
			fact_add_word(text, d->contents[c].type);
			fact_add_fields(text, content_words, &d->contents[c]);
		}
	}
}

/* --- reading ------------------------------------------------------------------------------ */

struct parse {
	struct fact_line line;
	struct disk_facts *facts;
	size_t count;
};

static int parse_disk(struct parse *p)
{
	char *word, *value;
	struct disk_facts *d = ARRAY_APPEND(p->facts, p->count);
	*d = (struct disk_facts){.sector = SECTOR};
	word = fact_word(&p->line, &value);
	if (!word)
		return fact_fail(&p->line, "a disk without a name:", "");
	if (fact_set_string(&p->line, d->name, sizeof d->name, word) < 0)
		return -1;
	return fact_set_fields(&p->line, disk_words, d);
}

static int parse_content(struct parse *p, char *where)
{
	char *word, *value;
	struct disk_facts *d = &p->facts[p->count - 1];
	struct disk_content *c = ARRAY_APPEND(d->contents, d->content_count);
	*c = (struct disk_content){0};
	word = fact_word(&p->line, &value);
	if (!word)
		return fact_fail(&p->line, "no type after", where);
	if (fact_set_string(&p->line, c->where, sizeof c->where, where) < 0 ||
	    fact_set_string(&p->line, c->type, sizeof c->type, word) < 0)
		return -1;
	return fact_set_fields(&p->line, content_words, c);
}

static int parse_line(struct parse *p)
{
	char *value;
	bool indented = *p->line.at == ' ' || *p->line.at == '\t';
	char *word = fact_word(&p->line, &value);
	if (!word)
		return 0;
	if (indented)
		return p->count ? parse_content(p, word) : fact_fail(&p->line, "no disk before", word);
	return strcmp(word, "disk") == 0
		       ? parse_disk(p)
		       : fact_fail(&p->line,
				   "a line must begin with 'disk', 'port', 'heard' or 'lldp', or be indented, not",
				   word);
}

int disk_facts_parse(struct disk_facts **facts, size_t *count, const char *path, const char *text,
		     struct report *report)
{
	struct parse p = {.line = {.path = path, .report = report}};
	int result = 0;
	for (p.line.number = 1; *text && !(result < 0 && fact_stop(&p.line)); p.line.number++) {
		size_t length = strcspn(text, "\n");
		char *line = xstrndup(text, length);
		p.line.at = line;
		result |= parse_line(&p);
		free(line);
		text += length + (text[length] == '\n');
	}
	if (result < 0) {
		disk_facts_free(p.facts, p.count);
		free(p.facts);
		return -1;
	}
	*facts = p.facts;
	*count = p.count;
	return 0;
}
