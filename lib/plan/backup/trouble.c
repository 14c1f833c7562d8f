/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/backup/trouble.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"

/* 9 kbit/s are progress. */
#define PACE_SECONDS 60
#define PACE_BYTES (64 << 10)

/* The words of restic 0.18, Go and ssh. The first that is found counts. */
static const struct {
	enum trouble trouble;
	const char *words[20];
} signs[] = {
	{TROUBLE_DAMAGE, {"ciphertext verification failed", "wrong data returned", "unexpected pack id"}},
	{TROUBLE_FULL, {"no space left", "quota exceeded", "Insufficient Storage"}},
	{TROUBLE_LINE,
	 {"connection lost", "ssh command exited", "unable to start the sftp session", "connection refused",
	  "connection reset", "broken pipe", "timeout", "timed out", "no route to host", "network is unreachable",
	  "host is down", "dial tcp", "unexpected HTTP response (5", "failed to refresh lock"}},
	{TROUBLE_MISSING,
	 {"does not exist", "no such file", "Unknown blob", "not found in repository", "not found in index",
	  "unexpected file size", "file is too short", "invalid data returned", "input/output error"}},
};

enum trouble trouble_of(const char *errors)
{
	for (size_t i = 0; i < sizeof signs / sizeof *signs; i++)
		for (const char *const *word = signs[i].words; *word; word++)
			if (strcasestr(errors, *word))
				return signs[i].trouble;
	return TROUBLE_OTHER;
}

const char *trouble_of_listing(const char *errors, char file[65])
{
	static const char ignoring[] = "Ignoring \"";
	const char *all = strstr(errors, "could not load snapshots"), *first = strstr(errors, ignoring);
	*file = '\0';
	if (all || !first)
		return all;
	for (const char *one = first; one; one = strstr(one + 1, ignoring)) {
		char *line = xstrndup(one, strcspn(one, "\n"));
		const enum trouble trouble = trouble_of(line);
		free(line);
		if (trouble < TROUBLE_MISSING)
			return one;
	}
	sscanf(first + strlen(ignoring), "%64[0-9a-f]", file);
	return first;
}

double pace_idle(struct pace *pace, double now, uint64_t bytes)
{
	if (bytes - pace->bytes >= PACE_BYTES)
		*pace = (struct pace){now, now, bytes};
	else if (now - pace->looked >= PACE_SECONDS)
		*pace = (struct pace){now, pace->moved, bytes};
	return now - pace->moved;
}
