/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_DECODE_H
#define RINGLET_DECODE_H

/*
 * Turns the bytes of a person's file into text. A byte order mark says which encoding they have (UTF-8, UTF-16 or
 * UTF-32); without one, the caller does. Nothing is guessed, and no byte is skipped. Line ends stay as they are.
 */

#include <stddef.h>

#include "base/report.h"

/*
 * In place of an encoding, for files that Ringlet writes and a person may save again: without a mark, the bytes stay as
 * they are. A stored password must keep its bytes, whatever they are. Also for PEM, of which only ASCII counts.
 */
#define AS_STORED NULL

struct text_error {
	int line;      /* from 1; 0: it is about the whole file */
	char why[160]; /* the cause, and what is accepted */
};

/*
 * Returns UTF-8 without the mark and without a NUL inside, to be freed. encoding: "UTF-8", or iconv's name for the one
 * that the file declares, or AS_STORED. NULL: see *error; errno is EILSEQ.
 */
char *text_decode(const void *bytes, size_t length, const char *encoding, struct text_error *error);

/* Reads and decodes a file. NULL: see *error; errno is EILSEQ, EFBIG above limit bytes, or why it cannot be read. */
char *text_read(const char *path, size_t limit, const char *encoding, struct text_error *error);

/* Adds the error to a report, as one about the file at where. Returns -1. */
int text_error_report(const struct text_error *error, const char *where, struct report *report);

/* The encoding that a byte order mark at the start of these bytes names; NULL: they have none. */
const char *text_marked_encoding(const void *bytes, size_t length);

#endif
