/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_INTERCEPT_H
#define RINGLET_INTERCEPT_H

/*
 * Delays the SIGTERM that a third party sends to another process, so that something can be asked of it first. A child
 * traces the main thread of that process. Nothing else is held up, and the kernel lets go of it if the child dies.
 */

#include <sys/types.h>

/*
 * When the target gets SIGTERM, work runs in a process of its own for at most that many seconds, and then the target
 * gets the signal. Returns the child once it is ready, or -1 if the target cannot be traced. End it with
 * child_stop(child, SIGTERM), which waits for work that has begun, and returns 0 only if that has returned 0.
 */
pid_t intercept_start(pid_t target, unsigned seconds, int (*work)(const void *user), const void *user);

#endif
