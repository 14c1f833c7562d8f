/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The clock that emulated machines share (tools/ringlet/vm/vm_clock.h), for scripts:
 *   clock FILE run auto|FACTOR   runs it until this process or its parent is ended; prints its process id once it runs
 *   clock FILE run brisk         like auto, but up to twice as fast as the host's, so the machines seem slower
 *   clock FILE run nested        like auto, for a machine whose one processor runs a whole cluster with KVM
 *   clock FILE now               prints its seconds since 1970
 *   clock FILE sleep SECONDS     waits for so many of its seconds
 */
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <time.h>
#include <unistd.h>

#include "lab/shared_clock.h"
#include "ringlet/vm/vm_clock.h"
#include "sys/os/clock.h"

static int run_clock(const char *path, const char *factor)
{
	struct report report = REPORT_NULL;
	bool brisk = strcmp(factor, "brisk") == 0, nested = strcmp(factor, "nested") == 0;
	bool steered = brisk || nested || strcmp(factor, "auto") == 0;
	if (!steered && atoi(factor) < 1)
		return fprintf(stderr, "clock: '%s' is neither auto nor a factor such as 4\n", factor), 2;
	prctl(PR_SET_PDEATHSIG, SIGTERM);
	struct vm_pace pace = brisk ? (struct vm_pace){.work = 2, .fastest = 2} : VM_PACE_REAL;
	if (nested) /* three nodes share the processor, and each needs twice its usual time */
		pace = (struct vm_pace){.work = pace.work * 3 * 2, .fastest = 0.25};
	if (!vm_clock_start(path, steered ? VM_CLOCK_STEERED : (unsigned)atoi(factor), pace, &report))
		return report_print(&report, stderr, false), 1;
	printf("%d\n", (int)getpid());
	fflush(stdout);
	for (;;)
		pause();
}

static int64_t host_time(void)
{
	return (int64_t)(clock_now() * 1e9);
}

static int64_t time_of(const struct shared_clock *clock)
{
	struct clock_period period = shared_clock_period(clock);
	return clock_period_time(&period, host_time());
}

static int sleep_until(const struct shared_clock *clock, int64_t deadline)
{
	for (;;) {
		struct clock_period period = shared_clock_period(clock);
		int64_t sleep = clock_period_sleep(&period, host_time(), deadline);
		if (sleep == 0)
			return 0;
		clock_pause((double)sleep / 1e9);
	}
}

int main(int argc, char **argv)
{
	bool tells = argc == 3 && strcmp(argv[2], "now") == 0, sleeps = argc == 4 && strcmp(argv[2], "sleep") == 0;
	if (argc == 4 && strcmp(argv[2], "run") == 0)
		return run_clock(argv[1], argv[3]);
	if (!tells && !sleeps)
		return fputs("usage: clock FILE run auto|brisk|nested|FACTOR, now, or sleep SECONDS\n", stderr), 2;
	int fd = open(argv[1], O_RDONLY | O_CLOEXEC);
	const struct shared_clock *clock =
		fd < 0 ? MAP_FAILED : mmap(NULL, sizeof *clock, PROT_READ, MAP_SHARED, fd, 0);
	if (clock == MAP_FAILED)
		return perror(argv[1]), 1;
	if (sleeps)
		return sleep_until(clock, time_of(clock) + (int64_t)(atof(argv[3]) * 1e9));
	printf("%.3f\n", (double)(time_of(clock) + clock->epoch) / 1e9);
	return 0;
}
