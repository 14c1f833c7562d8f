/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "caller.h"

#include <pwd.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <syslog.h>

#include "base/text.h"
#include "node_run.h"
#include "plan/profile/profile_values.h"

/* The words as a shell takes them, but for the hash of a password, which has a $. */
static char *command_of(const char *const *words)
{
	struct argv shown = ARGV_NULL;
	for (; *words; words++)
		argv_add(&shown, "%s", strchr(*words, '$') ? "..." : *words);
	char *line = node_run_line((const char *const *)shown.word);
	argv_free(&shown);
	return line;
}

char *caller_line(const char *const *words, bool internal, const char *user, const char *connection,
		  const char *session)
{
	char *command = command_of(words), address[64];
	struct text line = TEXT_NULL;
	unsigned port;
	text_add(&line, "%s", user);
	/* As sshd writes them when it names the key of a login. */
	if (connection && sscanf(connection, "%63s %u", address, &port) == 2)
		text_add(&line, " from %s port %u", address, port);
	else if (session)
		text_add(&line, " in session %s", session);
	text_add(&line, "%s: ringctl %s", internal ? " (internal)" : "", command);
	free(command);
	return text_take(&line);
}

/* The user who has logged in, whoever that became by sudo. False: nobody has, so this is a service. */
static bool find_user(unsigned *id)
{
	FILE *file = fopen("/proc/self/loginuid", "re");
	bool found = file && fscanf(file, "%u", id) == 1 && *id != (unsigned)-1;
	if (file)
		fclose(file);
	return found;
}

static bool logged;

void caller_tell(const char *format, ...)
{
	va_list args;
	if (!logged)
		return;
	va_start(args, format);
	openlog("ringctl", LOG_PID, LOG_AUTHPRIV);
	vsyslog(LOG_NOTICE, format, args);
	closelog();
	va_end(args);
}

static void log_end(int status, void *unused)
{
	(void)unused;
	caller_tell("end %d", status);
}

/* Nodes log in to each other as root, and a task has no login, so the person's name comes in the environment. */
static const char *find_person(bool login, unsigned id)
{
	const char *told = getenv("RINGLET_USER");
	if ((!login || id == 0) && told && (!admin_name_flaw(told) || strcmp(told, "root") == 0))
		return told;
	const struct passwd *user = login ? getpwuid(id) : NULL;
	return user ? user->pw_name : login ? "somebody" : NULL;
}

void caller_log(char **typed, bool internal)
{
	unsigned id = 0;
	const bool login = find_user(&id);
	const char *person = find_person(login, id), *connection = getenv("SSH_CONNECTION");
	if (!person)
		return;
	const bool task = !login && !connection;
	char *who = xasprintf("%s%s", person, task ? " (web task)" : "");
	char *line = caller_line((const char *const *)typed, internal, who, connection, getenv("XDG_SESSION_ID"));
	setenv("RINGLET_USER", person, 1);
	logged = true;
	caller_tell("%s", line);
	logged = !internal && !task; /* a task's output is in the journal anyway */
	on_exit(log_end, NULL);
	free(line);
	free(who);
}
