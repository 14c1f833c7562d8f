/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_CONF_H
#define RINGLET_CONF_H

/*
 * The INI reader, for profile, secrets, guest.conf and node.ini (docs/reference/profile.md). It takes lines as they are
 * typed, or pasted from a web page or a shell script. The caller decides what keys and values mean.
 */

#include <stdbool.h>
#include <stddef.h>

struct conf {
	const char *rest; /* the text from the next line on */
	int line;	  /* the number of this line, from 1 */

	const char *raw; /* this line as it stands in the text, without blanks around it */
	size_t raw_length;
	char *section;	     /* of a heading, without brackets; NULL: it is no heading */
	const char *error;   /* what is wrong with the heading; NULL: nothing */
	char *key;	     /* NULL: it is a heading */
	char *value;	     /* without quotes and comment; NULL: the key has no '=' or ':' */
	char quote;	     /* that stood around the value; 0: none did */
	bool shell;	     /* "export" or the like stood before the key */
	const char *comment; /* from its '#' or ';' on; NULL: none */

	char *buffer;
	size_t size;
};

/* Returns a reader that stands before the first line. The text, never NULL, must outlive it. */
struct conf conf_begin(const char *text);
/* Parses the next line that is neither empty nor a comment. The fields last until the next call. False: the end. */
bool conf_next(struct conf *conf);
/* Wipes and frees the copy of the current line, which may be secret. Needed only before conf_next() returns false. */
void conf_free(struct conf *conf);

/*
 * Calls take for each key in the section with exactly this name; take copies what it keeps. Returns 0, also without
 * such a section, or the number of the first line that take refuses or that is malformed, in any section. A key without
 * a value is malformed. Later lines are still read.
 */
int conf_read_section(const char *text, const char *section,
		      bool (*take)(void *user, const char *key, const char *value), void *user);

/* Returns a static message with advice if the text has the line ends of old Macs; else NULL. */
const char *conf_line_end_error(const char *text);

#endif
