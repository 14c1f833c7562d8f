/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * In GUEST_WORK a guest has two files. GUEST has the last action that was asked for, and each process holds a shared
 * lock on it. The one whose turn it is also holds .GUEST, and has its process id in it. The unmount holds
 * ._unmount while it waits.
 */
#include "detach.h"

#include <errno.h>
#include <glob.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "plan/cib/ha_names.h"
#include "power.h"
#include "sys/log/fault.h"
#include "sys/os/await.h"
#include "sys/os/child.h"
#include "sys/os/clock.h"
#include "sys/os/lock.h"
#include "sys/pacemaker/pacemaker.h"
#include "sys/pacemaker/probe_ha.h"
#include "sys/virt/node_state.h"

/* Seconds. */
#define WAIT 1	    /* Pacemaker runs only a few actions at once, so forty guests stop in rounds of this length */
#define ASK 3	    /* between two questions whether a failover waits */
#define TERMINATE 2 /* for QEMU to write what it still has */
#define UNKILLED 45 /* after that; longer than a disk may stall */

bool detach_is_busy(const struct agent *agent, const char *guest)
{
	return node_state_is_busy(agent->root, agent->volume, guest);
}

bool detach_is_wanted(const struct agent *agent, const char *guest, const char *action)
{
	char *last = read_file(agent_path(agent, GUEST_WORK "/%s", agent->volume, guest).s, NULL, 64);
	const bool wanted = !last || strcmp(last, action) == 0;
	free(last);
	return wanted;
}

/* Returns the file with its shared lock. After a failure the work is done within the action, which needs no lock. */
static int announce(const struct agent *agent, const char *path, const char *action)
{
	const int fd = lock_take(path, LOCK_SHARED, INFINITY, agent->report);
	if (fd < 0 || write(fd, action, strlen(action) + 1) > 0)
		return fd;
	report_error(agent->report, path, "%s", strerror(errno));
	lock_release(fd);
	return -1;
}

static struct path turn_of(const struct agent *agent, const char *guest)
{
	return agent_path(agent, GUEST_WORK "/.%s", agent->volume, guest);
}

/* False: the work must not be done. A stop goes on without the lock, because its failure would have the node fenced. */
static bool await_turn(const struct agent *agent, const char *guest, const char *action)
{
	const int lock = lock_take(turn_of(agent, guest).s, LOCK_EXCLUSIVE, INFINITY, agent->report);
	if (lock >= 0)
		dprintf(lock, "%d\n", getpid());
	return lock >= 0 || strcmp(action, "stop") == 0;
}

/* fd: from announce(). Returns the process; -1: there is none. */
static pid_t begin_work(const struct agent *agent, const char *guest, const char *action, int fd, detach_work *work,
			const void *with)
{
	const pid_t child = fd < 0 ? -1 : child_start(CHILD_OUTLIVES);
	if (child == 0) {
		setsid();
		signal(SIGPIPE, SIG_IGN); /* Pacemaker stops reading when the action ends */
		if (!await_turn(agent, guest, action)) {
			report_print(agent->report, stderr, false);
			_exit(1);
		}
		_exit(detach_is_wanted(agent, guest, action) ? work(with, true) : 0);
	}
	lock_release(fd);
	return child;
}

/* The exclusive lock proves that no stop has been asked for and is still to be done, which "start" would revoke. */
bool detach_if_idle(const struct agent *agent, const char *guest, detach_work *work, const void *with)
{
	const int fd = lock_take(agent_path(agent, GUEST_WORK "/%s", agent->volume, guest).s, LOCK_EXCLUSIVE, 0, NULL);
	if (fd >= 0 && write(fd, "start", sizeof "start") > 0 && lock_fd(fd, LOCK_SHARED, INFINITY) == 0)
		return begin_work(agent, guest, "start", fd, work, with) > 0;
	lock_release(fd);
	return false;
}

int detach(const struct agent *agent, const char *guest, const char *action, detach_work *work, const void *with)
{
	const struct path path = agent_path(agent, GUEST_WORK "/%s", agent->volume, guest);
	const struct await wait = await_begin(WAIT, 0.02);
	const pid_t child = begin_work(agent, guest, action, announce(agent, path.s, action), work, with);
	int status;
	if (child < 0)
		return work(with, false);
	while ((status = child_poll(child)) == CHILD_RUNNING && await_more(&wait))
		;
	return child_exited(status) ? status : status >= CHILD_KILLED;
}

void detach_await_stuck(const struct agent *agent, const char *guest)
{
	char *name = xasprintf(FAULT_GUEST, guest);
	char *clause =
		xasprintf("guest %s cannot be stopped, because its process does not end; see dmesg; if %s has to "
			  "move meanwhile, this node is fenced",
			  guest, agent->volume);
	fault_set_one(agent->root, name, CHECK_GUEST_STUCK, guest, "", clause);
	while (agent_qemu(agent, guest))
		clock_pause(1);
	fault_set(agent->root, name, NULL);
	free(clause);
	free(name);
}

static struct argv unfinished(const struct agent *agent)
{
	struct argv guests = ARGV_NULL;
	glob_t files = {0};
	glob(agent_path(agent, GUEST_WORK "/*", agent->volume).s, 0, NULL, &files);
	for (size_t i = 0; i < files.gl_pathc; i++) {
		const char *guest = strrchr(files.gl_pathv[i], '/') + 1;
		if (detach_is_busy(agent, guest))
			argv_add(&guests, "%s", guest);
	}
	globfree(&files);
	return guests;
}

/* While the whole cluster is going off, nothing would start anywhere. */
static bool failover_waits(const struct agent *agent)
{
	struct ha_state state;
	ha_state_read(&state);
	char *cib = ha_config_read(agent->root);
	const bool waits = ha_failover_waits(&state) && !ha_config_halted(cib);
	free(cib);
	ha_state_free(&state);
	return waits;
}

/* Its guest has ended, or is elsewhere. It may be waiting for the node that is lost. */
static void end_work(const struct agent *agent, const char *guest)
{
	const struct path turn = turn_of(agent, guest);
	const pid_t pid = (pid_t)read_number("%s", turn.s);
	char *fault = xasprintf(FAULT_GUEST, guest);
	if (pid > 1 && lock_is_held(turn.s, LOCK_EXCLUSIVE))
		kill(-pid, SIGKILL);
	fault_set(agent->root, fault, NULL);
	free(fault);
}

/* By signals, since libvirt would take one guest after the other. since: seconds since the first time. */
static void preempt(const struct agent *agent, const struct argv *guests, double since)
{
	for (size_t i = 0; i < guests->count; i++) {
		const pid_t pid = agent_qemu(agent, guests->word[i]);
		if (pid)
			kill(pid, since < TERMINATE ? SIGTERM : SIGKILL);
		if (pid && since == 0)
			power_record(agent, guests->word[i], GUEST_PREEMPTED);
		if (!pid && since > 2 * TERMINATE)
			end_work(agent, guests->word[i]);
	}
}

static struct path unmount_lock(const struct agent *agent)
{
	return agent_path(agent, GUEST_WORK "/._unmount", agent->volume);
}

bool detach_is_awaited(const struct agent *agent)
{
	return lock_is_held(unmount_lock(agent).s, LOCK_SHARED);
}

static int await_all(const struct agent *agent, unsigned seconds)
{
	const double end = clock_now() + seconds;
	double asked = clock_now(), cut = INFINITY;
	for (int result = 1;; clock_pause(0.1)) {
		struct argv guests = unfinished(agent);
		const double now = clock_now();
		if (guests.count && isinf(cut) && now - asked >= ASK) {
			cut = now > end || failover_waits(agent) ? now : cut;
			asked = now;
		}
		if (!guests.count)
			result = 0;
		else if (now - cut > TERMINATE + UNKILLED)
			result = report_error(agent->report, NULL, "%s does not end", guests.word[0]);
		else if (now >= cut)
			preempt(agent, &guests, now - cut);
		argv_free(&guests);
		if (result <= 0)
			return result;
	}
}

/* Without the lock, a guest that is spared only keeps the unmount waiting for longer. */
int detach_finish(const struct agent *agent, unsigned seconds)
{
	const int lock = lock_take(unmount_lock(agent).s, LOCK_EXCLUSIVE, WAIT, NULL);
	const int result = await_all(agent, seconds);
	lock_release(lock);
	return result;
}
