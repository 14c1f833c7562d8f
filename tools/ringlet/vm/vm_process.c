/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "vm_process.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/read_file.h"
#include "base/text.h"
#include "sys/os/child.h"
#include "sys/os/clock.h"

#define LOG_LIMIT (16U << 20)

static void __attribute__((noreturn)) become(char *const *argv, int input, int log)
{
	sigset_t none;
	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
	/* A ^C at the terminal reaches only us, so that we can end our children in good order. */
	setpgid(0, 0);
	dup2(input, 0);
	dup2(log, 1);
	dup2(log, 2);
	execvp(argv[0], argv);
	dprintf(2, "%s: cannot be started: %s\n", argv[0], strerror(errno));
	_exit(127);
}

int vm_process_feed(struct vm_process *process, const char *name, char *const *argv, const char *input, const char *log,
		    struct report *report)
{
	*process = (struct vm_process){.log = xstrdup(log)};
	int out = open(log, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0644);
	int in = out < 0 ? -1 : open(input, O_RDONLY | O_CLOEXEC);
	pid_t pid = in < 0 ? -1 : child_start(SIGTERM);

	if (pid == 0)
		become(argv, in, out);
	int error = errno;
	fd_close(in);
	fd_close(out);
	if (pid < 0)
		return report_error(report, name, "%s cannot be started: %s", argv[0], strerror(error));
	process->pid = pid;
	return 0;
}

int vm_process_start(struct vm_process *process, const char *name, char *const *argv, const char *log,
		     struct report *report)
{
	return vm_process_feed(process, name, argv, "/dev/null", log, report);
}

static char *last_line(const char *path)
{
	char *all = read_file(path, NULL, LOG_LIMIT);
	if (!all)
		return xstrdup("");
	char *end = all + strlen(all);
	while (end > all && strchr(" \t\r\n", end[-1]))
		*--end = '\0';
	char *newline = strrchr(all, '\n');
	char *line = xstrdup(newline ? newline + 1 : all);
	free(all);
	return line;
}

static void note_end(struct vm_process *process, int status)
{
	char *line = last_line(process->log);
	const char *colon = *line ? ": " : "";
	if (!child_exited(status))
		process->end = xasprintf("killed by signal %d%s%s", status - CHILD_KILLED, colon, line);
	else
		process->end = xasprintf("exit status %d%s%s", status, colon, line);
	process->pid = 0;
	process->status = child_exited(status) ? status : -1;
	free(line);
}

bool vm_process_ended(struct vm_process *process)
{
	if (process->pid <= 0)
		return true;
	const int status = child_poll(process->pid);
	if (status < 0)
		return false;
	note_end(process, status);
	return true;
}

bool vm_process_await(struct vm_process *process, double seconds)
{
	double end = clock_now() + seconds;
	while (!vm_process_ended(process)) {
		if (clock_now() > end)
			return false;
		usleep(20000);
	}
	return true;
}

void vm_process_stop(struct vm_process *process, double seconds)
{
	if (vm_process_ended(process))
		return;
	kill(process->pid, SIGTERM);
	if (vm_process_await(process, seconds))
		return;
	vm_process_kill(process);
}

void vm_process_kill(struct vm_process *process)
{
	if (vm_process_ended(process))
		return;
	kill(process->pid, SIGKILL);
	vm_process_await(process, 10);
}

void vm_process_free(struct vm_process *process)
{
	free(process->log);
	free(process->end);
	*process = (struct vm_process)VM_PROCESS_NULL;
}
