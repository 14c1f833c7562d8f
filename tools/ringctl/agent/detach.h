/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_DETACH_H
#define RINGCTL_DETACH_H

/*
 * Pacemaker plans nothing new, not even a fencing, while any action is running. So whatever may take a guest long, a
 * shutdown, a save or a restore, goes on in a process of its own after its action has ended. Only the unmount of the
 * volume waits for those processes, and it gives way to a failover.
 */

#include "agent.h"

/* True if a detached process works on this guest, or waits for its turn. */
bool detach_is_busy(const struct agent *agent, const char *guest);

/* True unless Pacemaker has asked for another action on the guest since this one ("start" or "stop"). */
bool detach_is_wanted(const struct agent *agent, const char *guest, const char *action);

/* detached is false where the work has to be done within Pacemaker's action after all, as during an upgrade. */
typedef int detach_work(const void *with, bool detached);

/*
 * Calls work(with) in a detached process once the guest's earlier work has ended, unless another action has been asked
 * for by then. action: "start" or "stop". Returns the work's exit status if that comes within a second (1 if it is
 * killed), and otherwise 0. If it cannot detach, it runs the work here to its end, and returns its result. Detached
 * work ends by _exit(), so it has to print its own report and flush its output.
 */
int detach(const struct agent *agent, const char *guest, const char *action, detach_work *work, const void *with);

/* Begins such work as a "start" that Pacemaker has not asked for, and does not wait. False: the guest is busy. */
bool detach_if_idle(const struct agent *agent, const char *guest, detach_work *work, const void *with);

/* Waits without limit for the end of a QEMU that has survived SIGKILL. Meanwhile `ringctl status` shows a fault. */
void detach_await_stuck(const struct agent *agent, const char *guest);

/* True while detach_finish() waits: the volume has to go, so no guest can run on here. */
bool detach_is_awaited(const struct agent *agent);

/*
 * Waits for all detached work on the volume, before its unmount. After that many seconds, or when a failover waits, it
 * kills the guests whose work is unfinished, and waits up to 47 s more. 0: all work has ended; -1: see the report.
 */
int detach_finish(const struct agent *agent, unsigned seconds);

#endif
