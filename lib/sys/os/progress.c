/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "sys/os/progress.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/text.h"
#include "sys/os/clock.h"

void (*progress_observer)(const char *line);

int progress_percent(const char *line)
{
	const char *colon = strrchr(line, ':');
	unsigned percent;
	char sign;
	return colon && sscanf(colon, ": %3u %c", &percent, &sign) == 2 && sign == '%' ? (int)percent : -1;
}

int progress_parse(const char *bytes, size_t length)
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

void progress_line(const char *format, ...)
{
	va_list args;
	if (!isatty(STDOUT_FILENO))
		return;
	va_start(args, format);
	fputs("\r\033[K", stdout);
	if (format)
		vprintf(format, args);
	va_end(args);
	fflush(stdout);
}

static void add_time_left(struct text *line, const struct progress *p, int permille)
{
	double took = clock_now() - p->since;
	if (permille <= p->first || permille >= 1000 || took < 4)
		return;
	long seconds = (long)(took * (1000 - permille) / (permille - p->first));
	if (seconds >= 6000)
		text_add(line, ", %ld h %02ld min left", seconds / 3600, seconds % 3600 / 60);
	else
		text_add(line, seconds < 100 ? ", %ld s left" : ", %ld min left",
			 seconds < 100 ? seconds : (seconds + 30) / 60);
}

static int permille_between_lines(const struct progress *p)
{
	if (getenv(PROGRESS_TASK))
		return 10;
	return p->every ? p->every : 250;
}

void progress_show(struct progress *p, int permille)
{
	bool terminal = isatty(STDOUT_FILENO);
	int step = permille / (terminal ? 1 : permille_between_lines(p));
	if (permille >= 0 && (p->since == 0 || step < p->printed)) {
		p->since = clock_now();
		p->first = permille;
	}
	if (permille < 0 || (step == p->printed && p->line == terminal))
		return;
	p->printed = step;
	p->line = terminal;
	progress_line(NULL);
	struct text line = TEXT_NULL;
	text_add(&line, "%s%s: %d %%", p->verb ? p->verb : "", p->what, permille / 10);
	add_time_left(&line, p, permille);
	printf("%s%s", line.s, terminal ? "" : "\n");
	fflush(stdout);
	if (progress_observer)
		progress_observer(line.s);
	text_free(&line);
}

void progress_on_output(void *user, const char *bytes, size_t length)
{
	progress_show(user, progress_parse(bytes, length));
}

void progress_end(struct progress *p)
{
	if (p->line)
		progress_line(NULL);
	p->line = false;
	fflush(stdout);
}
