/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "progress.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/text.h"
#include "sys/clock.h"

int progress_read(const char *bytes, size_t length)
{
	const char *end = memrchr(bytes, '%', length), *begin = end;
	while (begin && begin > bytes && begin[-1] && strchr("0123456789./", begin[-1]))
		begin--;
	char *number = xstrndup(end ? begin : "", end ? (size_t)(end - begin) : 0);
	unsigned whole, tenth;
	bool found = sscanf(number, "%3u.%1u", &whole, &tenth) == 2 && whole <= 100;
	free(number);
	return found ? (int)(whole * 10 + tenth) : -1;
}

static void say_left(const struct progress *p, int permille)
{
	double took = clock_now() - p->since;
	if (permille <= 0 || permille >= 1000 || took < 4)
		return;
	long seconds = (long)(took * (1000 - permille) / permille);
	printf(seconds < 100 ? ", %ld s left" : ", %ld min left", seconds < 100 ? seconds : (seconds + 30) / 60);
}

void progress_show(struct progress *p, int permille)
{
	bool terminal = isatty(STDOUT_FILENO);
	int step = permille / (terminal ? 10 : p->every ? p->every : 250);
	if (p->since == 0)
		p->since = clock_now();
	if (permille < 0 || (step == p->said && p->line == terminal))
		return;
	p->said = step;
	p->line = terminal;
	printf("%s%s%s: %d %%", terminal ? "\r\033[K" : "", p->verb ? p->verb : "", p->what, permille / 10);
	say_left(p, permille);
	if (!terminal)
		printf("\n");
	fflush(stdout);
}

void progress_heard(void *user, const char *bytes, size_t length)
{
	progress_show(user, progress_read(bytes, length));
}

void progress_end(struct progress *p)
{
	if (p->line)
		printf("\r\033[K");
	p->line = false;
	fflush(stdout);
}
