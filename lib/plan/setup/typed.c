/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/setup/typed.h"

#include <string.h>

#define CTRL_U 0x15
#define DELETE 0x7f

/* Arrows and function keys send ESC [ ... or ESC O ... up to a letter or ~. Some terminals send Enter as CR LF. */
static bool is_skipped(struct typed *typed, unsigned char byte)
{
	const bool inside = typed->after == TYPED_SEQUENCE && byte >= ' ';
	const bool begins = typed->after == TYPED_ESCAPE && (byte == '[' || byte == 'O');
	const bool second = typed->after == TYPED_RETURN && byte == '\n';
	if (begins || (inside && (byte < '@' || byte == '[')))
		typed->after = TYPED_SEQUENCE;
	else
		typed->after = byte == '\033' ? TYPED_ESCAPE : byte == '\r' ? TYPED_RETURN : TYPED_PLAIN;
	return inside || begins || second;
}

bool typed_take(struct typed *typed, unsigned char byte, struct text *echo)
{
	size_t length = strlen(typed->line);
	if (is_skipped(typed, byte))
		return false;
	if (byte == '\r' || byte == '\n') {
		typed->line[trimmed_length(typed->line, length)] = '\0';
		text_add(echo, "\n");
		return true;
	}
	for (size_t rub = byte == CTRL_U ? length : byte == '\b' || byte == DELETE; rub && length; rub--, length--)
		text_add(echo, "\b \b");
	if ((byte > ' ' || (byte == ' ' && length)) && byte < DELETE && length < TYPED_MAX) {
		typed->line[length++] = (char)byte;
		text_add(echo, "%c", byte);
	}
	typed->line[length] = '\0';
	return false;
}
