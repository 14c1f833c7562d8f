/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "base/decode.h"

#include <errno.h>
#include <iconv.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "base/num.h"
#include "base/read_file.h"
#include "base/text.h"

#define ACCEPTED "save the file in UTF-8, or in UTF-16 with a byte order mark"
#define UTF8_MAX 4 /* bytes of one character */

const char *text_marked_encoding(const void *bytes, size_t length)
{
	/* The mark of UTF-32LE begins with that of UTF-16LE, so it comes first. */
	static const struct {
		const char *bytes;
		size_t length;
		const char *encoding;
	} marks[] = {
		{"\xff\xfe\0\0", 4, "UTF-32LE"}, {"\0\0\xfe\xff", 4, "UTF-32BE"}, {"\xff\xfe", 2, "UTF-16LE"},
		{"\xfe\xff", 2, "UTF-16BE"},	 {"\xef\xbb\xbf", 3, "UTF-8"},
	};
	for (size_t i = 0; i < sizeof marks / sizeof *marks; i++)
		if (length >= marks[i].length && memcmp(bytes, marks[i].bytes, marks[i].length) == 0)
			return marks[i].encoding;
	return NULL;
}

/* The length of the start of s that is UTF-8 without a NUL. glibc's iconv also passes what is beyond Unicode. */
static size_t text_length(const char *s, size_t length)
{
	size_t at = 0, here;
	while (at < length && s[at] && (here = utf8_length(s + at, length - at)))
		at += here;
	return at;
}

/* The error is the byte that follows the first `good` bytes of text. */
static char *refuse(struct text_error *error, const char *text, size_t good, char byte, const char *encoding)
{
	error->line = 1;
	for (size_t i = 0; i < good; i++)
		error->line += text[i] == '\n';
	text_fit(error->why, sizeof error->why, "byte 0x%02x is not text in %s; " ACCEPTED, (unsigned char)byte,
		 encoding);
	errno = EILSEQ;
	return NULL;
}

static char *convert(const char *bytes, size_t length, const char *encoding, struct text_error *error)
{
	iconv_t coder = iconv_open("UTF-8", encoding);
	if ((intptr_t)coder == -1) {
		text_fit(error->why, sizeof error->why,
			 "the encoding %s is not known here; save the file in UTF-8, and declare no other in it",
			 encoding);
		errno = EILSEQ;
		return NULL;
	}
	size_t room = UTF8_MAX * length;
	char *buffer = xcalloc(room + 1, 1), *in = (char *)bytes, *out = buffer, *text = NULL;
	iconv(coder, &in, &length, &out, &room); /* it stops at the first byte that is wrong */
	iconv(coder, NULL, NULL, &out, &room);	 /* some code pages hold a letter back for its accent */
	iconv_close(coder);
	const size_t written = (size_t)(out - buffer), good = text_length(buffer, written);
	if (good < written)
		refuse(error, buffer, good, buffer[good], encoding);
	else if (length)
		refuse(error, buffer, good, *in, encoding);
	else
		text = xstrdup(buffer + mark_length(buffer));
	explicit_bzero(buffer, written); /* it may be a secret */
	free(buffer);
	return text;
}

char *text_decode(const void *bytes, size_t length, const char *encoding, struct text_error *error)
{
	const char *marked = text_marked_encoding(bytes, length);
	*error = (struct text_error){0};
	if (marked || encoding)
		return convert(bytes, length, marked ? marked : encoding, error);
	const size_t good = strnlen(bytes, length);
	return good < length ? refuse(error, bytes, good, '\0', "UTF-8") : xstrndup(bytes, length);
}

char *text_read(const char *path, size_t limit, const char *encoding, struct text_error *error)
{
	size_t length;
	char *bytes = read_file(path, &length, limit);
	if (!bytes) {
		const int number = errno;
		error->line = 0;
		if (number == EFBIG)
			text_fit(error->why, sizeof error->why, "is too large; the limit is %s", size_text(limit).s);
		else
			text_fit(error->why, sizeof error->why, "cannot be read: %s", strerror(number));
		errno = number;
		return NULL;
	}
	char *text = text_decode(bytes, length, encoding, error);
	explicit_bzero(bytes, length);
	free(bytes);
	return text;
}

int text_error_report(const struct text_error *error, const char *where, struct report *report)
{
	if (error->line)
		return report_error(report, where, "line %d: %s", error->line, error->why);
	return report_error(report, where, "%s", error->why);
}
