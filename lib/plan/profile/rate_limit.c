/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/profile/rate_limit.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/text.h"

enum { HOUR = 60, DAY = 24 * HOUR, WEEK = 7 * DAY }; /* minutes */
enum { WEEKDAYS = 0x1f, WEEKEND = 0x60, ALL_DAYS = 0x7f };

#define SPANS 4
#define SLOWEST 256e3 /* bits a second; with less, restic's requests run into time limits */
#define FASTEST 100e9

static const char *const day_names[] = {"Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"};

struct rule {
	int rates;     /* how many the line has */
	uint64_t bits; /* 0: unlimited */
	unsigned days; /* on which its spans begin; bit 0: Monday */
	struct span {
		int from, length; /* minutes; it may reach into the next day */
	} span[SPANS];
	int spans;
	bool closed; /* hours have followed its days */
};

/* --- words: each take_*() moves *s on, and only if it finds what it looks for ---------------- */

static bool take_word(const char **s, const char *word)
{
	const char *at = *s + strspn(*s, " \t");
	const size_t length = strlen(word);
	if (strncasecmp(at, word, length) != 0 || (isalpha((unsigned char)*word) && isalpha((unsigned char)at[length])))
		return false;
	*s = at + length;
	return true;
}

static bool take_any(const char **s, const char *const *words)
{
	while (*words && !take_word(s, *words))
		words++;
	return *words;
}
#define TAKE(s, ...) take_any(s, (const char *const[]){__VA_ARGS__, NULL})

static bool take_dash(const char **s)
{
	return TAKE(s, "-", "–", "..", "to", "until", "till", "through");
}

/* Returns the number; -1: there are no digits, or more than so many. */
static int take_digits(const char **s, size_t most)
{
	const size_t length = strspn(*s, "0123456789");
	int number = 0;
	if (length == 0 || length > most)
		return -1;
	for (size_t i = 0; i < length; i++)
		number = 10 * number + *(*s)++ - '0';
	return number;
}

/* --- the rate ------------------------------------------------------------------------------- */

/* "Mbit/s", "Mbps" and "Mb/s" are bits; "MB/s" and "MiB/s" are bytes. Returns bits; 0: no unit, or an unclear one. */
static double take_unit(const char **s)
{
	const char *at = *s + strspn(*s, " \t"), *prefix = *at ? strchr("kmg", tolower((unsigned char)*at)) : NULL;
	if (!prefix)
		return 0;
	const bool small = *at == 'm', binary = tolower((unsigned char)at[1]) == 'i';
	double bits = 1;
	for (int power = *prefix == 'k' ? 1 : *prefix == 'm' ? 2 : 3; power > 0; power--)
		bits *= binary ? 1024 : 1000;
	at += 1 + binary;
	const bool capital = *at == 'B', shouted = capital && at[1] == 'P';
	if (TAKE(&at, "byte", "bytes"))
		bits *= 8;
	else if (!shouted && (TAKE(&at, "bps") || ((capital || !small) && TAKE(&at, "b"))))
		bits *= capital ? 8 : 1;
	else if (!TAKE(&at, "bit", "bits"))
		return 0;
	TAKE(&at, "/second", "/sec", "/s", "per second");
	*s = at;
	return bits;
}

/* Returns bits a second; -1: this is no rate. Three digits after a comma may be thousands, and are not taken. */
static double take_rate(const char **s)
{
	const char *at = *s;
	double number = take_digits(&at, 9);
	if (number >= 0 && (*at == '.' || *at == ',')) {
		const char *first = ++at;
		const int fraction = take_digits(&at, 2);
		number = fraction < 0 ? -1 : number + fraction / (at - first == 1 ? 10.0 : 100.0);
	}
	const double unit = number < 0 ? 0 : take_unit(&at);
	if (unit <= 0)
		return -1;
	*s = at;
	return number * unit;
}

/* --- days and hours ------------------------------------------------------------------------- */

/* "Mo", "Tues", "Friday", "Sundays". Returns 0 to 6; -1: this is no day. */
static int take_day(const char **s)
{
	const char *at = *s + strspn(*s, " \t");
	size_t length = 0;
	while (isalpha((unsigned char)at[length]))
		length++;
	for (int day = 0; day < 7 && length >= 2; day++) {
		const bool plural =
			length == strlen(day_names[day]) + 1 && tolower((unsigned char)at[length - 1]) == 's';
		if (strncasecmp(at, day_names[day], length - plural) == 0) {
			*s = at + length + (at[length] == '.' && at[length + 1] != '.');
			return day;
		}
	}
	return -1;
}

/* Returns the days as bits; 0: these are none. */
static unsigned take_days(const char **s)
{
	if (TAKE(s, "weekdays", "weekday", "workdays", "working days"))
		return WEEKDAYS;
	if (TAKE(s, "weekends", "weekend"))
		return WEEKEND;
	if (TAKE(s, "daily", "every day", "always"))
		return ALL_DAYS;
	const char *at = *s;
	int day = take_day(&at);
	const int last = day >= 0 && take_dash(&at) ? take_day(&at) : day;
	if (last < 0)
		return 0;
	unsigned days = 1U << last;
	for (; day != last; day = (day + 1) % 7)
		days |= 1U << day;
	*s = at;
	return days;
}

struct moment {
	int minute;  /* of the day, up to 24:00; -1: this is no time */
	bool twelve; /* it may be meant by a clock of twelve hours, without saying so */
	bool marked; /* by am or pm */
};

/* "8", "08:30", "8.30", "6 pm", "18h" */
static struct moment take_moment(const char **s)
{
	const char *at = *s + strspn(*s, " \t");
	const bool padded = *at == '0';
	int hour = take_digits(&at, 2), minute = 0;
	if ((*at == ':' || *at == '.') && isdigit((unsigned char)at[1])) {
		const char *first = ++at;
		minute = take_digits(&at, 2);
		minute = at - first == 2 ? minute : -1;
	}
	const bool am = TAKE(&at, "am", "a.m."), pm = !am && TAKE(&at, "pm", "p.m.");
	if (am || pm)
		hour = hour < 1 || hour > 12 ? -1 : hour % 12 + 12 * pm;
	TAKE(&at, "h");
	if (hour < 0 || minute < 0 || minute >= HOUR || hour * HOUR + minute > DAY)
		return (struct moment){.minute = -1};
	*s = at;
	return (struct moment){hour * HOUR + minute, !am && !pm && !padded && hour <= 12, am || pm};
}

static int minutes_between(int from, int to)
{
	return to - from + (to < from ? DAY : 0);
}

/* "6-10pm" is rather four hours than sixteen. */
static bool lacks_pm(struct moment from, struct moment to)
{
	const int length = minutes_between(from.minute, to.minute);
	return ((from.twelve && to.marked) || (from.marked && to.twelve)) && length > DAY / 2;
}

static const char *take_span(struct rule *rule, const char **s)
{
	const struct moment from = take_moment(s);
	if (!take_dash(s))
		return "has a number that is neither a rate nor hours; write a rate as 10 Mbit/s or 2 MB/s, and hours "
		       "as 08:00-18:00";
	const struct moment to = take_moment(s);
	if (from.minute < 0 || to.minute < 0)
		return "has hours that are not valid; write them as 08:00-18:00";
	if (from.minute == to.minute)
		return "has hours that end when they begin; for whole days, leave them out";
	if (to.twelve && to.minute < from.minute && from.minute < 13 * HOUR)
		return "has hours that would end the next morning; write 09:00-17:00, or 09:00-05:00 if you mean that";
	if (lacks_pm(from, to))
		return "has am or pm at only one end of its hours; write both, or 18:00-22:00";
	if (rule->spans == SPANS)
		return "has more than four spans of hours; give the others a line of their own";
	const bool inclusive = to.minute % HOUR == HOUR - 1; /* or "00:00-23:59" would restart an upload twice a day */
	rule->span[rule->spans++] = (struct span){from.minute, minutes_between(from.minute, to.minute) + inclusive};
	rule->closed = rule->days;
	return NULL;
}

/* --- a line --------------------------------------------------------------------------------- */

static const char *take_part(struct rule *rule, const char **s)
{
	const double bits = take_rate(s);
	if (bits >= 0 && (bits < SLOWEST || bits > FASTEST))
		return "is out of range; use 256 kbit/s to 100 Gbit/s, or unlimited";
	if (bits >= 0 || TAKE(s, "unlimited", "no limit", "none")) {
		rule->bits = bits >= 0 ? (uint64_t)(bits + 0.5) : 0;
		rule->rates++;
		return NULL;
	}
	if (isdigit((unsigned char)**s))
		return take_span(rule, s);
	const unsigned days = take_days(s);
	if (days && rule->closed)
		return "has more days after its hours; give them a line of their own";
	rule->days |= days;
	if (days || TAKE(s, ",", "&", "+", "/", "@", ":", "(", ")", "and", "on", "from", "at"))
		return NULL;
	return "is not understood; write a rate, and perhaps days in English and hours, such as " RATE_LIMIT_EXAMPLE;
}

static const char *parse(struct rule *rule, const char *s)
{
	*rule = (struct rule){0};
	while (*(s += strspn(s, " \t"))) {
		const char *wrong = take_part(rule, &s);
		if (wrong)
			return wrong;
	}
	if (rule->rates != 1)
		return rule->rates ? "has more than one rate; give each a line of its own"
				   : "has no rate; write it as " RATE_LIMIT_EXAMPLE;
	if (!rule->days)
		rule->days = ALL_DAYS;
	if (!rule->spans)
		rule->span[rule->spans++] = (struct span){0, DAY};
	return NULL;
}

const char *rate_limit_error(const char *line)
{
	struct rule rule;
	return parse(&rule, line);
}

/* --- the week ------------------------------------------------------------------------------- */

/* minute: from Monday 00:00 */
static bool covers(const struct rule *rule, int minute)
{
	for (int i = 0; i < rule->spans; i++) {
		const int since = (minute - rule->span[i].from + WEEK) % WEEK;
		if (since % DAY < rule->span[i].length && rule->days & 1U << since / DAY)
			return true;
	}
	return false;
}

static int minutes_of(const struct rule *rule)
{
	int minutes = 0;
	for (int i = 0; i < rule->spans; i++)
		minutes += rule->span[i].length;
	return minutes * __builtin_popcount(rule->days);
}

static bool prevails(const struct rule *a, const struct rule *b)
{
	if (minutes_of(a) != minutes_of(b))
		return minutes_of(a) < minutes_of(b);
	return a->bits && (!b->bits || a->bits < b->bits);
}

static uint64_t bits_at(const struct rule *rules, size_t count, int minute)
{
	const struct rule *best = NULL;
	for (size_t i = 0; i < count; i++)
		if (covers(&rules[i], minute % WEEK) && (!best || prevails(&rules[i], best)))
			best = &rules[i];
	return best ? best->bits : 0;
}

/* until: the minute of the week at which it ends; -1: never. */
static void describe(struct rate_limit *limit, int until)
{
	const bool mega = limit->bits >= 1000000;
	char end[24] = "";
	if (until >= 0)
		text_fit(end, sizeof end, " until %.3s %02d:%02d", day_names[until / DAY], until % DAY / HOUR,
			 until % HOUR);
	if (limit->bits)
		text_fit(limit->text, sizeof limit->text, "%g %cbit/s%s", (double)limit->bits / (mega ? 1e6 : 1e3),
			 mega ? 'M' : 'k', end);
	else
		text_fit(limit->text, sizeof limit->text, "unlimited%s", end);
}

struct rate_limit rate_limit_at(const struct profile_list *lines, const struct tm *local)
{
	struct rule *rules = xcalloc(lines->count + 1, sizeof *rules);
	size_t count = 0;
	for (size_t i = 0; i < lines->count; i++)
		count += !parse(&rules[count], lines->items[i]);
	const int now = (local->tm_wday + 6) % 7 * DAY + local->tm_hour * HOUR + local->tm_min;
	struct rate_limit limit = {.bits = bits_at(rules, count, now)};
	int until = now + 1;
	while (until < now + WEEK && bits_at(rules, count, until) == limit.bits)
		until++;
	limit.seconds = until < now + WEEK ? 60 * (until - now) : 0;
	describe(&limit, limit.seconds ? until % WEEK : -1);
	free(rules);
	return limit;
}

void rate_restarts_add(struct rate_restarts *restarts, uint64_t done, double seconds)
{
	if (done > restarts->furthest + restarts->furthest / 100)
		restarts->furthest = done;
	else if (done && seconds > restarts->wasted)
		restarts->wasted = seconds;
}

struct rate_limit rate_limit_for_run(struct rate_limit wanted, uint64_t bits, const struct rate_restarts *restarts)
{
	const bool higher = bits && (!wanted.bits || wanted.bits > bits);
	if (!higher || !wanted.seconds || wanted.seconds > 1.1 * restarts->wasted)
		return wanted;
	struct rate_limit kept = {.bits = bits};
	describe(&kept, -1);
	return kept;
}
