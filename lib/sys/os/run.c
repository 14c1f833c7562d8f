/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * One child, three pipes, one poll loop. A child that does not end in time is killed with its whole process group. A
 * child that was killed by a signal never counts as successful.
 */
#include "sys/os/run.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "sys/os/child.h"
#include "sys/os/clock.h"
#include "base/fd.h"

/* How much output of a command is kept; more is read, dropped, and counts as a failure. */
#define KEEP_LIMIT (16U << 20)

enum { IN, OUT, ERR, EXEC, PIPES };

struct pipes {
	int parent[PIPES], child[PIPES];
};

static void close_fd(int *fd)
{
	fd_close(*fd);
	*fd = -1;
}

static void close_pipes(struct pipes *p)
{
	for (int i = 0; i < PIPES; i++) {
		close_fd(&p->parent[i]);
		close_fd(&p->child[i]);
	}
}

static int open_pipes(struct pipes *p)
{
	for (int i = 0; i < PIPES; i++)
		p->parent[i] = p->child[i] = -1;
	for (int i = 0; i < PIPES; i++) {
		int fd[2];
		if (pipe2(fd, O_CLOEXEC) < 0) {
			close_pipes(p);
			return -1;
		}
		p->parent[i] = fd[i == IN];
		p->child[i] = fd[i != IN];
		fcntl(p->parent[i], F_SETFL, O_NONBLOCK);
	}
	return 0;
}

/* In the child: runs the command, or reports by the EXEC pipe why it cannot. */
static void __attribute__((noreturn)) become(const struct run *run, struct pipes *p)
{
	/* First moves them above 2, because a pipe may itself have one of these three numbers. */
	int moved[PIPES];
	for (int i = 0; i < PIPES; i++)
		moved[i] = fcntl(p->child[i], F_DUPFD_CLOEXEC, 3);
	for (int i = IN; i <= ERR; i++)
		dup2(moved[i], i);
	setpgid(0, 0);

	sigset_t none;
	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
	signal(SIGPIPE, SIG_DFL);
	for (const char *const *s = run->settings; s && *s; s++)
		putenv((char *)*s);

	if ((!run->chroot || (chroot(run->chroot) == 0 && chdir("/") == 0)) &&
	    (!run->prepare || run->prepare(run) == 0))
		execvp(run->argv[0], (char *const *)run->argv);
	int error = errno;
	if (write(moved[EXEC], &error, sizeof error) < 0)
		_exit(126);
	_exit(127);
}

static bool stopped(const struct run *run)
{
	return run->stop && *run->stop;
}

static void feed(struct run *run, int *fd, size_t *done)
{
	if (*done < run->input_length) {
		ssize_t n = write(*fd, run->input + *done, run->input_length - *done);
		if (n > 0)
			*done += (size_t)n;
		else if (n < 0 && errno != EAGAIN && errno != EINTR)
			*done = run->input_length; /* it does not want more */
	}
	if (*done == run->input_length)
		close_fd(fd);
}

/* into and heard may be NULL. */
static void drain(int *fd, struct text *into, void (*heard)(void *, const char *, size_t), void *user)
{
	char buffer[16384];
	ssize_t n = read(*fd, buffer, sizeof buffer);
	if (n > 0 && heard)
		heard(user, buffer, (size_t)n);
	if (n > 0 && into && into->length <= KEEP_LIMIT)
		text_add_bytes(into, buffer, (size_t)n);
	else if (n == 0 || (n < 0 && errno != EAGAIN && errno != EINTR))
		close_fd(fd);
}

/* Serves the pipes until the command has closed them. False: time is up, or it is to stop. */
static bool serve(struct run *run, struct pipes *p, struct text *out, struct text *err, int *exec_error)
{
	const int64_t limit = 1000 * (int64_t)(run->seconds ? run->seconds : 60);
	int64_t end = clock_milliseconds() + limit;
	struct text exec = TEXT_NULL;
	size_t fed = 0;
	bool in_time = true;

	if (run->input_length == 0)
		close_fd(&p->parent[IN]);
	while (p->parent[OUT] >= 0 || p->parent[ERR] >= 0 || p->parent[EXEC] >= 0) {
		struct pollfd polls[PIPES];
		for (int i = 0; i < PIPES; i++)
			polls[i] = (struct pollfd){.fd = p->parent[i], .events = i == IN ? POLLOUT : POLLIN};
		int64_t left = end - clock_milliseconds(),
			most = run->stop || run->tick ? 500 : INT_MAX; /* a signal may come just before poll */
		int ready = left > 0 ? poll(polls, PIPES, (int)(left < most ? left : most)) : 0;
		if (run->tick)
			run->tick(run->user);
		if (ready <= 0 && clock_milliseconds() < end && !stopped(run))
			continue;
		if (ready <= 0 || stopped(run)) {
			in_time = false;
			break;
		}
		if (polls[IN].revents && p->parent[IN] >= 0)
			feed(run, &p->parent[IN], &fed);
		if (run->from_output && (polls[OUT].revents | polls[ERR].revents) & POLLIN)
			end = clock_milliseconds() + limit;
		if (polls[OUT].revents)
			drain(&p->parent[OUT], run->unkept ? NULL : out, run->heard, run->user);
		if (polls[ERR].revents)
			drain(&p->parent[ERR], err, run->heard_errors, run->user);
		if (polls[EXEC].revents)
			drain(&p->parent[EXEC], &exec, NULL, NULL);
	}
	if (exec.length == sizeof *exec_error)
		memcpy(exec_error, exec.s, sizeof *exec_error);
	text_free(&exec);
	return in_time;
}

/*
 * Waits for the end of a child whose pipes are closed. It may live on after closing them, so the time limit applies
 * here, too.
 */
static int await(pid_t pid, int64_t grace_ms, bool abandon, bool *in_time)
{
	int64_t end = clock_milliseconds() + grace_ms;
	while (*in_time) {
		const int status = child_poll(pid);
		if (status != CHILD_RUNNING)
			return status == CHILD_NONE ? 127 : status;
		if (clock_milliseconds() > end)
			*in_time = false;
		else
			usleep(2000);
	}
	kill(-pid, SIGKILL);
	kill(pid, SIGKILL);
	return abandon ? CHILD_KILLED + SIGKILL : child_wait(pid);
}

char *run_last_line(const struct run *run)
{
	const char *s = *run->errors ? run->errors : run->output, *end = s + strlen(s);
	while (end > s && strchr(" \t\r\n", end[-1]))
		end--;
	const char *begin = end;
	while (begin > s && begin[-1] != '\n')
		begin--;
	return xstrndup(begin, (size_t)(end - begin));
}

static int judge(struct run *run, int status, bool in_time, int exec_error, bool cut)
{
	const char *name = run->argv[0];
	run->status = child_exited(status) ? status : -1;
	if (exec_error)
		run->reason = xasprintf("%s: cannot be started: %s", name, strerror(exec_error));
	else if (!in_time && stopped(run))
		run->reason = xasprintf("%s: interrupted", name);
	else if (!in_time)
		run->reason = xasprintf("%s: no answer in %u s", name, run->seconds ? run->seconds : 60);
	else if (status >= CHILD_KILLED)
		run->reason = xasprintf("%s: killed by signal %d", name, status - CHILD_KILLED);
	else if (run->status != 0) {
		char *line = run_last_line(run);
		run->reason = xasprintf("%s: exit status %d%s%s", name, run->status, *line ? ": " : "", line);
		free(line);
	} else if (cut) {
		run->status = -1;
		run->reason = xasprintf("%s: printed more than %u MiB", name, KEEP_LIMIT >> 20);
	}
	return run->reason ? -1 : 0;
}

int run(struct run *run)
{
	struct pipes p;
	struct text out = TEXT_NULL, err = TEXT_NULL;
	int exec_error = 0;

	run->output = run->errors = run->reason = NULL;
	run->output_length = 0;
	run->status = -1;
	if (open_pipes(&p) < 0) {
		run->reason = xasprintf("%s: no pipe: %s", run->argv[0], strerror(errno));
		goto none;
	}
	/* A command with a grace period has work that must not go on unwatched. */
	pid_t pid = child_start(run->grace ? SIGKILL : CHILD_OUTLIVES);
	if (pid == 0)
		become(run, &p);
	if (pid < 0) {
		run->reason = xasprintf("%s: no process: %s", run->argv[0], strerror(errno));
		close_pipes(&p);
		goto none;
	}
	setpgid(pid, pid);
	run->pid = pid;
	for (int i = 0; i < PIPES; i++)
		close_fd(&p.child[i]);

	void (*old)(int) = signal(SIGPIPE, SIG_IGN);
	bool in_time = serve(run, &p, &out, &err, &exec_error);
	if (!in_time && run->grace && kill(pid, SIGINT) == 0)
		serve(&(struct run){.seconds = run->grace}, &p, &out, &err, &exec_error);
	signal(SIGPIPE, old);
	close_pipes(&p);
	int status = await(pid, 1000 * (int64_t)(run->seconds ? run->seconds : 60), run->abandon, &in_time);

	const bool cut = out.length > KEEP_LIMIT || err.length > KEEP_LIMIT;
	run->output_length = out.length;
	run->output = text_take(&out);
	run->errors = text_take(&err);
	return judge(run, status, in_time, exec_error, cut);
none:
	run->output = xstrdup("");
	run->errors = xstrdup("");
	return -1;
}

char *run_output_with(struct run *command, const char *where, struct report *report)
{
	char *output = NULL;
	if (run(command) == 0) {
		output = command->output;
		command->output = NULL;
	} else {
		report_error(report, where, "%s", command->reason);
	}
	run_free(command);
	return output;
}

int run_checked_with(struct run *command, const char *where, struct report *report)
{
	char *output = run_output_with(command, where, report);
	const int result = output ? 0 : -1;
	free(output);
	return result;
}

char *run_output(const char *const *argv, unsigned seconds, const char *where, struct report *report)
{
	return run_output_with(&(struct run){.argv = argv, .seconds = seconds}, where, report);
}

int run_checked(const char *const *argv, unsigned seconds, const char *where, struct report *report)
{
	return run_checked_with(&(struct run){.argv = argv, .seconds = seconds}, where, report);
}

bool run_finds(const char *program)
{
	char *path = xstrdup(getenv("PATH") ? getenv("PATH") : "/usr/bin:/bin"), *rest = path;
	bool found = false;
	for (char *folder; !found && (folder = strsep(&rest, ":"));)
		found = access(path_format("%s/%s", folder, program).s, X_OK) == 0;
	free(path);
	return found;
}

void run_free(struct run *run)
{
	free(run->output);
	free(run->errors);
	free(run->reason);
	run->output = run->errors = run->reason = NULL;
}

void run_print(void *unused, const char *bytes, size_t length)
{
	(void)unused;
	fwrite(bytes, 1, length, stdout);
	fflush(stdout);
}
