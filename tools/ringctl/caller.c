/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "caller.h"

#include <fnmatch.h>
#include <pwd.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <syslog.h>

#include "base/text.h"
#include "node_run.h"

static bool fits(const char *line, const char *const *patterns)
{
	while (*patterns && fnmatch(*patterns, line, 0) != 0)
		patterns++;
	return *patterns;
}

static bool changes(const char *line)
{
	static const char *const changing[] = {"drain*",       "undrain*",    "home *",	    "restore *",
					       "guest [a-z]*", "disk [a-z]*", "backup now", "backup take-over",
					       "ups start",    NULL};
	static const char *const looking[] = {"guest list*",	     "guest show*", "guest snapshots *",
					      "guest arrive look *", "disk list*",  "* --help*",
					      "* --plan*",	     "* --root*",   NULL};
	return fits(line, changing) && !fits(line, looking);
}

/* The words as a shell takes them, but for the hash of a password, which has a $. */
static char *command_of(const char *const *words)
{
	const char *shown[64];
	size_t n = 0;
	for (; words[n] && n < sizeof shown / sizeof *shown - 1; n++)
		shown[n] = strchr(words[n], '$') ? "..." : words[n];
	shown[n] = NULL;
	return node_run_line(shown);
}

char *caller_line(const char *const *words, const char *user, const char *connection, const char *session)
{
	char *command = command_of(words), address[64];
	struct text line = TEXT_NULL;
	unsigned port;
	if (changes(command)) {
		text_add(&line, "%s", user);
		/* As sshd writes them when it names the key of a login. */
		if (connection && sscanf(connection, "%63s %u", address, &port) == 2)
			text_add(&line, " from %s port %u", address, port);
		else if (session)
			text_add(&line, " in session %s", session);
		text_add(&line, ": ringctl %s", command);
	}
	free(command);
	return line.length ? text_take(&line) : NULL;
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

void caller_log(char **argv)
{
	unsigned id;
	if (!argv[0] || !argv[1] || !find_user(&id))
		return;
	const struct passwd *user = getpwuid(id);
	char *line = caller_line((const char *const *)argv + 1, user ? user->pw_name : "somebody",
				 getenv("SSH_CONNECTION"), getenv("XDG_SESSION_ID"));
	logged = line;
	if (line)
		caller_tell("%s", line);
	free(line);
}
