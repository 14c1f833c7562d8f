/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_VM_PROCESS_H
#define RINGLET_VM_PROCESS_H

/*
 * A process that runs beside us until we end it, and never longer than we do: QEMU, or the LAN. (To run a command and
 * wait for it, use sys/os/run.h.)
 */

#include <stdbool.h>
#include <sys/types.h>

#include "base/report.h"

struct vm_process {
	char *log;  /* file with its standard output and error */
	pid_t pid;  /* 0: not started, or ended */
	int status; /* exit status; -1: it was killed */
	char *end;  /* how it ended: "exit status 1: <last line of its log>"; NULL: it has not ended */
};

#define VM_PROCESS_NULL                                                                                                \
	{                                                                                                              \
		0                                                                                                      \
	}

/*
 * name: for the report, such as "node1". argv ends in NULL. 0; -1 with a report. A program that cannot be executed ends
 * at once with status 127.
 */
int vm_process_start(struct vm_process *process, const char *name, char *const *argv, const char *log,
		     struct report *report);

/* The same, with the file `input` as its standard input. */
int vm_process_feed(struct vm_process *process, const char *name, char *const *argv, const char *input, const char *log,
		    struct report *report);

/* True if the process has ended; process->end says how. Never waits. */
bool vm_process_ended(struct vm_process *process);

/* Waits until the process ends, and returns true; false: it has not ended after this many seconds. */
bool vm_process_await(struct vm_process *process, double seconds);

/* Asks the process to end, and kills it after this many seconds. Safe if it never started. */
void vm_process_stop(struct vm_process *process, double seconds);

/* Kills the process at once, like a machine that loses its power. Safe if it never started. */
void vm_process_kill(struct vm_process *process);

void vm_process_free(struct vm_process *process);

#endif
