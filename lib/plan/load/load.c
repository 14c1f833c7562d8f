/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/load/load.h"

#define SHORTEST 5  /* s; over less, the kernel's ticks would make a rate jump */
#define LONGEST 300 /* s; an average over more says nothing about now */

const char *const load_figure_name[LOAD_FIGURES] = {"cpu", "memory", "read", "written", "received", "sent"};
const struct load_scale load_scale[LOAD_SPANS] = {{"hour", 60, 60}, {"day", 900, LOAD_POINTS_MAX}};

static bool goes_on(const struct load_reading *last, const struct load_reading *now)
{
	return last->uptime > 0 && last->born == now->born && now->uptime >= last->uptime &&
	       now->uptime - last->uptime <= LONGEST;
}

struct load_rates load_rates(const struct load_history *history, const struct load_reading *now)
{
	const struct load_reading *last = &history->last;
	const double seconds = now->uptime - last->uptime;
	struct load_rates rates;
	for (int f = 0; f < LOAD_FIGURES; f++) {
		bool known = goes_on(last, now) && seconds >= SHORTEST && last->count[f] >= 0 &&
			     now->count[f] >= last->count[f];
		rates.value[f] = known ? (now->count[f] - last->count[f]) / seconds : LOAD_UNKNOWN;
	}
	double *cpu = &rates.value[LOAD_CPU]; /* QEMU's own threads count, so a guest can use more than its CPUs */
	if (*cpu >= 0)
		*cpu = *cpu < now->cpus ? 100 * *cpu / now->cpus : 100;
	if (goes_on(last, now) && seconds < SHORTEST)
		rates = history->rates;
	rates.value[LOAD_MEMORY] = now->count[LOAD_MEMORY];
	return rates;
}

static void add_minute(struct load_history *history, int64_t minute)
{
	for (int span = 0; span < LOAD_SPANS; span++) {
		int64_t number = minute * 60 / load_scale[span].step;
		struct load_point *point = &history->point[span][number % load_scale[span].points];
		if (point->number != number)
			*point = (struct load_point){.number = number};
		for (int f = 0; f < LOAD_FIGURES; f++)
			if (history->rates.value[f] >= 0 && point->minutes[f] < UINT8_MAX) {
				point->sum[f] += (float)history->rates.value[f];
				point->minutes[f]++;
			}
	}
}

/* The rates count for each minute that has ended since the last reading, so a late timer leaves no gap. */
void load_record(struct load_history *history, const struct load_reading *now)
{
	history->rates = load_rates(history, now);
	if (goes_on(&history->last, now)) {
		int64_t before = now->time - (int64_t)(now->uptime - history->last.uptime + 0.5);
		if (before - history->last.time >= -1 && before - history->last.time <= 1) /* the clock was not set */
			before = history->last.time;
		for (int64_t minute = before > 0 ? before / 60 : 0; minute < now->time / 60; minute++)
			add_minute(history, minute);
	}
	history->last = *now;
}

int64_t load_first_point(enum load_span span, int64_t time)
{
	return (time - 60) / load_scale[span].step - load_scale[span].points + 1;
}

double load_point(const struct load_history *history, enum load_span span, int64_t number, enum load_figure figure)
{
	if (number < 0)
		return LOAD_UNKNOWN;
	const struct load_point *point = &history->point[span][number % load_scale[span].points];
	return point->number == number && point->minutes[figure] ? (double)point->sum[figure] / point->minutes[figure]
								 : LOAD_UNKNOWN;
}
