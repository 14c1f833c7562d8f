/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "sys/os/intercept.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/ptrace.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/fd.h"
#include "sys/os/child.h"

/* Lets the target go on as if it were not traced, but without SIGTERM. */
static void pass_on(pid_t target, int status)
{
	const long number = WSTOPSIG(status);
	if (status >> 16 == PTRACE_EVENT_STOP)
		ptrace(number == SIGTRAP ? PTRACE_CONT : PTRACE_LISTEN, target, 0L, 0L);
	else
		ptrace(PTRACE_CONT, target, 0L, number == SIGTERM ? 0L : number);
}

/* False: the target has ended. */
static bool await_sigterm(pid_t target)
{
	int status;
	while (waitpid(target, &status, __WALL) == target && WIFSTOPPED(status)) {
		const bool due = WSTOPSIG(status) == SIGTERM;
		if (due)
			signal(SIGTERM, SIG_IGN); /* from now on, this process owes the target its signal */
		pass_on(target, status);
		if (due)
			return true;
	}
	return false;
}

/* The target stops at each further signal, so somebody has to attend to it during the work. */
static bool work_then_end(pid_t target, unsigned seconds, int (*work)(const void *user), const void *user)
{
	int status = 0;
	const pid_t worker = child_start(SIGKILL);
	if (worker == 0) {
		signal(SIGALRM, SIG_DFL);
		alarm(seconds);
		_exit(work(user) != 0);
	}
	pid_t who = target;
	while (worker > 0 && (who = waitpid(-1, &status, __WALL)) == target && WIFSTOPPED(status))
		pass_on(target, status);
	if (worker < 0 || who != target)
		kill(target, SIGTERM);
	return who == worker && WIFEXITED(status) && WEXITSTATUS(status) == 0;
}

pid_t intercept_start(pid_t target, unsigned seconds, int (*work)(const void *user), const void *user)
{
	int ready[2];
	char byte;
	if (target <= 0 || pipe2(ready, O_CLOEXEC) < 0)
		return -1;
	const pid_t child = child_start(SIGTERM);
	if (child == 0) {
		sigset_t none;
		sigemptyset(&none);
		sigprocmask(SIG_SETMASK, &none, NULL);
		signal(SIGTERM, SIG_DFL);
		_exit(!(ptrace(PTRACE_SEIZE, target, 0L, 0L) == 0 && fd_write_all(ready[1], "", 1, -1) == 0 &&
			await_sigterm(target) && work_then_end(target, seconds, work, user)));
	}
	close(ready[1]);
	const bool traces = fd_read_all(ready[0], &byte, 1, -1) == 1;
	close(ready[0]);
	if (!traces)
		child_stop(child, SIGKILL);
	return traces ? child : -1;
}
