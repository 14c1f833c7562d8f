/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/profile/ssh_keys.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/decode.h"
#include "base/text.h"
#include "plan/profile/profile_values.h"

#define FILE_LIMIT (16U << 20)

static int add_line(struct argv *keys, const char *line, int number, const char *where, struct report *report)
{
	if (*line == '\0' || *line == '#')
		return 0;
	const char *flaw = ssh_key_flaw(line);
	if (!flaw && plain_text_flaw(line, strlen(line)) >= 0)
		flaw = "is not plain text in UTF-8";
	if (flaw)
		return report_error(report, where, "line %d %s", number, flaw), 1;
	argv_add(keys, "%s", line);
	return 0;
}

int ssh_keys_parse(struct argv *keys, const char *text, const char *where, struct report *report)
{
	int result = 0;
	for (int number = 1; *text && result == 0; number++) {
		text += strspn(text, " \t");
		const size_t length = strcspn(text, "\r\n");
		char *line = xstrndup(text, trimmed_length(text, length));
		result = add_line(keys, line, number, where, report);
		explicit_bzero(line, strlen(line)); /* a private key may have been given by mistake */
		free(line);
		text += length;
		text += *text == '\r';
		text += *text == '\n';
	}
	return result;
}

int ssh_keys_read(struct argv *keys, const char *path, struct report *report)
{
	struct text_error wrong;
	char *text = text_read(path, FILE_LIMIT, "UTF-8", &wrong);
	if (!text) {
		const bool refused = errno == EILSEQ || errno == EFBIG;
		text_error_report(&wrong, path, report);
		return refused ? 1 : -1;
	}
	const int result = ssh_keys_parse(keys, text, path, report);
	explicit_bzero(text, strlen(text));
	free(text);
	return result;
}
