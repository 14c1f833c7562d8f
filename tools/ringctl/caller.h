/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_CALLER_H
#define RINGCTL_CALLER_H

/*
 * The journal says who changed what by ringctl: a line for each such command of somebody who has logged in. What
 * services do by themselves is in their own messages.
 */

/*
 * The line for a command of a user with this SSH_CONNECTION, or else with this number of a session; both may be NULL.
 * NULL: the command changes nothing. Passwords are left out. For the caller to free.
 */
char *caller_line(const char *const *words, const char *user, const char *connection, const char *session);

/* Writes the line for this process to the journal, if it needs one. */
void caller_log(char **argv);

/* Adds a line about that command, if it was logged. The page shows its steps and its "end STATUS". */
void caller_tell(const char *format, ...) __attribute__((format(printf, 1, 2)));

#endif
