/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "base/conf.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/text.h"

#define BLANKS " \t"

/*
 * Web pages, wikis and chats leave these in what is copied from them. They look like a blank, a hyphen or like nothing,
 * so nobody could find them in a line that is refused.
 */
static const struct {
	uint32_t first, last; /* Unicode */
	char plain;	      /* 0: it is removed */
} disguised[] = {
	{0xa0, 0xa0, ' '},     {0xad, 0xad, 0},	      {0x61c, 0x61c, 0},   {0x2000, 0x200a, ' '}, {0x200b, 0x200f, 0},
	{0x2010, 0x2011, '-'}, {0x2028, 0x2029, ' '}, {0x202a, 0x202e, 0}, {0x202f, 0x202f, ' '}, {0x205f, 0x205f, ' '},
	{0x2060, 0x206f, 0},   {0x3000, 0x3000, ' '}, {0xfe00, 0xfe0f, 0}, {0xfeff, 0xfeff, 0},
};

/* The character at s, of so many bytes. */
static uint32_t character(const char *s, size_t length)
{
	uint32_t c = (unsigned char)*s & (length == 1 ? 0x7fu : 0x7fu >> length);
	for (size_t i = 1; i < length; i++)
		c = c << 6 | ((unsigned char)s[i] & 0x3f);
	return c;
}

static void plain_characters(char *line)
{
	char *to = line;
	for (const char *s = line; *s;) {
		size_t length = utf8_length(s, 4), i = 0;
		uint32_t c = length ? character(s, length) : 0;
		length += !length; /* a byte that is not UTF-8 stays */
		while (i < sizeof disguised / sizeof *disguised && (c < disguised[i].first || c > disguised[i].last))
			i++;
		if (i == sizeof disguised / sizeof *disguised) {
			memmove(to, s, length);
			to += length;
		} else if (disguised[i].plain) {
			*to++ = disguised[i].plain;
		}
		s += length;
	}
	*to = '\0';
}

/* The quote that ends what the one at s begins; NULL: there is none, as in "Anna's". A '\' takes its meaning away. */
static const char *closing_quote(const char *s)
{
	for (const char *end = s + 1; *end; end++) {
		if (*end == '\\' && end[1])
			end++;
		else if (*end == *s)
			return end;
	}
	return NULL;
}

/*
 * '#' and ';' begin a comment at the start of a line and after a blank. They do not in quotes, because the options of
 * an ssh-key may contain them, nor as the first sign of a value, because a password may begin so.
 */
static char *find_comment(char *line)
{
	char *value = line + strcspn(line, "=:");
	if (*value)
		value += 1 + strspn(value + 1, BLANKS);
	for (char *s = line; *s; s++) {
		bool after_blank = s == line || strchr(BLANKS, s[-1]);
		if (after_blank && strchr("#;", *s) && (s != value || strchr(BLANKS, s[1])))
			return s;
		if (strchr("\"'", *s) && (after_blank || strchr("=:", s[-1]))) {
			const char *end = closing_quote(s);
			s += end ? end - s : 0;
		}
	}
	return NULL;
}

static char *trim(char *s)
{
	s += strspn(s, BLANKS "\r");
	s[trimmed_length(s, strlen(s))] = '\0';
	return s;
}

/* Removes quotes around the whole value. Returns the quote, or 0. */
static char unquote(char *value)
{
	char quote = *value, *to = value;
	const char *end = quote == '"' || quote == '\'' ? closing_quote(value) : NULL;
	if (!end || end[1])
		return 0;
	for (const char *s = value + 1; s < end; s++) {
		s += *s == '\\' && s[1] == quote;
		*to++ = *s;
	}
	*to = '\0';
	return quote;
}

static void take_heading(struct conf *conf, char *s)
{
	char *end = strchr(s, ']');
	if (!end) {
		conf->error = "the ']' after this section's name is missing";
	} else {
		if (!strchr("#;", end[1 + strspn(end + 1, BLANKS)]))
			conf->error = "nothing may follow ']' on this line";
		*end = '\0';
	}
	conf->section = trim(s + 1);
}

/* Providers show their keys as commands for sh, cmd.exe and PowerShell. */
static void take_pair(struct conf *conf, char *s)
{
	static const char *const commands[] = {"export ", "export\t", "set ", "$env:"};
	for (size_t i = 0; i < sizeof commands / sizeof *commands && !conf->shell; i++) {
		conf->shell = strncasecmp(s, commands[i], strlen(commands[i])) == 0;
		s += conf->shell ? strlen(commands[i]) : 0;
	}
	char *sign = s + strcspn(s, "=:");
	if (*sign) {
		*sign = '\0';
		conf->value = trim(sign + 1);
		conf->quote = unquote(conf->value);
	}
	conf->key = trim(s);
}

/* The profile and secrets that a node keeps may begin with a byte order mark. */
struct conf conf_begin(const char *text)
{
	return (struct conf){.rest = text + mark_length(text)};
}

void conf_free(struct conf *conf)
{
	if (conf->buffer)
		explicit_bzero(conf->buffer, conf->size);
	free(conf->buffer);
	*conf = (struct conf){.rest = conf->rest, .line = conf->line};
}

bool conf_next(struct conf *conf)
{
	for (conf_free(conf); *conf->rest; conf_free(conf)) {
		conf->raw = conf->rest + strspn(conf->rest, BLANKS);
		size_t length = strcspn(conf->raw, "\n");
		conf->rest = conf->raw + length + (conf->raw[length] == '\n');
		conf->line++;
		conf->raw_length = trimmed_length(conf->raw, length);
		conf->size = conf->raw_length;
		char *s = conf->buffer = xstrndup(conf->raw, conf->raw_length);
		plain_characters(s);
		char *comment = find_comment(s);
		if (comment == s)
			continue;
		if (comment)
			comment[-1] = '\0';
		conf->comment = comment;
		s = trim(s);
		if (*s == '[')
			take_heading(conf, s);
		else if (*s)
			take_pair(conf, s);
		if (conf->section || conf->key)
			return true;
	}
	return false;
}

int conf_read_section(const char *text, const char *section,
		      bool (*take)(void *user, const char *key, const char *value), void *user)
{
	int wrong = 0;
	bool inside = false;
	for (struct conf conf = conf_begin(text); conf_next(&conf);) {
		if (conf.section)
			inside = strcmp(conf.section, section) == 0;
		const bool fine =
			conf.section ? !conf.error : conf.value && (!inside || take(user, conf.key, conf.value));
		if (!fine && !wrong)
			wrong = conf.line;
	}
	return wrong;
}

const char *conf_line_end_error(const char *text)
{
	if (!strchr(text, '\n') && strchr(text, '\r'))
		return "the lines of this file end as on old Macs; save it with line ends of Linux or Windows";
	return NULL;
}
