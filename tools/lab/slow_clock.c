// SPDX-License-Identifier: GPL-3.0-or-later
/*
 * Preloaded into an emulator, this makes its clocks run RINGLET_SLOWER times slower, from the moment of its start.
 * Every wait grows by the same factor, however short it is. Otherwise QEMU's main loop wakes many times before each
 * timer, as it does under libfaketime.
 *
 * It covers the calls by which QEMU and corosync-qnetd keep time, and is no tool for other programs. Deadlines of the
 * two clocks are told apart by their size, because a condition variable does not say which clock it uses.
 */
#undef _FORTIFY_SOURCE /* it would define poll() and ppoll() in their header */
#include <dlfcn.h>
#include <limits.h>
#include <poll.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/time.h>
#include <time.h>

#define SECOND INT64_C(1000000000)
#define FAR (INT64_MAX / 2) /* 146 years: what is longer is cut to this, so that sums cannot overflow */

static struct {
	typeof(clock_gettime) *clock_gettime;
	typeof(poll) *poll;
	typeof(ppoll) *ppoll;
	typeof(pthread_cond_timedwait) *timedwait;
} libc;
static int64_t slower, start_realtime, start_monotonic;

static int64_t nanoseconds(const struct timespec *t)
{
	return t->tv_sec < FAR / SECOND ? t->tv_sec * SECOND + t->tv_nsec : FAR;
}

static struct timespec timespec_of(int64_t ns)
{
	return (struct timespec){.tv_sec = ns / SECOND, .tv_nsec = ns % SECOND};
}

static int64_t stretched(int64_t ns)
{
	return ns < 0 ? 0 : ns < FAR / slower ? ns * slower : FAR;
}

static int64_t true_time(clockid_t clock)
{
	struct timespec t;
	libc.clock_gettime(clock, &t);
	return nanoseconds(&t);
}

static struct timespec slow_time(clockid_t clock)
{
	int64_t start = clock == CLOCK_REALTIME ? start_realtime : start_monotonic;
	return timespec_of(start + (true_time(clock) - start) / slower);
}

/* Each function calls this first, because another library's constructor may run before ours. */
__attribute__((constructor)) static void set_up(void)
{
	if (slower)
		return;
	const char *factor = getenv("RINGLET_SLOWER");
	libc.clock_gettime = dlsym(RTLD_NEXT, "clock_gettime");
	libc.poll = dlsym(RTLD_NEXT, "poll");
	libc.ppoll = dlsym(RTLD_NEXT, "ppoll");
	libc.timedwait = dlvsym(RTLD_NEXT, "pthread_cond_timedwait", "GLIBC_2.3.2"); /* x86 has an older one, too */
	if (!libc.timedwait)
		libc.timedwait = dlsym(RTLD_NEXT, "pthread_cond_timedwait");
	start_realtime = true_time(CLOCK_REALTIME);
	start_monotonic = true_time(CLOCK_MONOTONIC);
	slower = factor && atoi(factor) > 1 ? atoi(factor) : 1;
}

/* NOLINTBEGIN(readability-inconsistent-declaration-parameter-name): the C library's names are reserved */

int clock_gettime(clockid_t clock, struct timespec *t)
{
	set_up();
	if (clock != CLOCK_REALTIME && clock != CLOCK_MONOTONIC)
		return libc.clock_gettime(clock, t);
	*t = slow_time(clock);
	return 0;
}

int gettimeofday(struct timeval *now, void *zone)
{
	(void)zone;
	set_up();
	struct timespec t = slow_time(CLOCK_REALTIME);
	TIMESPEC_TO_TIMEVAL(now, &t);
	return 0;
}

int poll(struct pollfd *fds, nfds_t count, int milliseconds)
{
	set_up();
	int64_t longer = milliseconds < 0 ? -1 : milliseconds * slower;
	return libc.poll(fds, count, longer < INT_MAX ? (int)longer : INT_MAX);
}

int ppoll(struct pollfd *fds, nfds_t count, const struct timespec *timeout, const sigset_t *mask)
{
	set_up();
	struct timespec longer = timespec_of(timeout ? stretched(nanoseconds(timeout)) : 0);
	return libc.ppoll(fds, count, timeout ? &longer : NULL, mask);
}

int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex, const struct timespec *deadline)
{
	set_up();
	int64_t at = nanoseconds(deadline), start = at > start_realtime / 2 ? start_realtime : start_monotonic;
	struct timespec later = timespec_of(start + stretched(at - start));
	return libc.timedwait(condition, mutex, &later);
}

/* NOLINTEND(readability-inconsistent-declaration-parameter-name) */
