/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_TYPED_H
#define RINGLET_TYPED_H

/* A line as a person types it, byte by byte, at a terminal that neither shows nor edits it. */

#include "base/text.h"

#define TYPED_MAX 40 /* a line that wraps could not be rubbed out */

struct typed {
	char line[TYPED_MAX + 1];
	enum { TYPED_PLAIN, TYPED_RETURN, TYPED_ESCAPE, TYPED_SEQUENCE } after;
};

/* Adds to echo what the terminal has to show. True: the line is complete, and trimmed. Empty it before the next one. */
bool typed_take(struct typed *typed, unsigned char byte, struct text *echo);

#endif
