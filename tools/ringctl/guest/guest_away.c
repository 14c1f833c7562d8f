/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_away.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/argv.h"
#include "plan/cluster/ring_ssh.h"
#include "ringctl/commands.h"
#include "ringctl/node_run.h"

#define SSH_FAILED 255 /* ssh's exit status if ssh itself failed */

int guest_away_ask(const struct guest_site *site, int node, const char *const *words, unsigned seconds, char **output,
		   char **reason)
{
	struct run r = {.argv = words, .seconds = seconds};
	int result = node_run(&site->self, node, &r);
	if (result == 0 && output)
		*output = xstrdup(r.output);
	if (result < 0 && reason)
		*reason = xstrdup(r.reason);
	run_free(&r);
	return result;
}

int guest_away_run(const struct guest_site *site, int node, const char *const *words, unsigned seconds, char **output,
		   const char *where, struct report *report)
{
	char *reason = NULL;
	int result = guest_away_ask(site, node, words, seconds, output, &reason);
	if (result < 0)
		report_error(report, where, "%s", reason);
	free(reason);
	return result;
}

/* Waits for a child that uses this terminal. ^C is left to the child. */
static int wait_for(pid_t pid)
{
	int status;
	void (*old)(int) = signal(SIGINT, SIG_IGN);
	while (waitpid(pid, &status, 0) < 0)
		if (errno != EINTR)
			return EXIT_TROUBLE;
	signal(SIGINT, old);
	return WIFEXITED(status) ? WEXITSTATUS(status) : EXIT_TROUBLE;
}

static int with_terminal(const char *const *argv)
{
	fflush(stdout);
	pid_t pid = fork();
	if (pid == 0) {
		execvp(argv[0], (char *const *)argv);
		_exit(127);
	}
	return pid < 0 ? EXIT_TROUBLE : wait_for(pid);
}

int guest_away_do(const struct guest_site *site, int node, const char *const *words)
{
	struct argv argv = node_run_argv(&site->self, node, words, true);
	int status = with_terminal((const char *const *)argv.word);
	argv_free(&argv);
	if (status != SSH_FAILED && status != 127)
		return status;
	fprintf(stderr, "%s cannot be reached by ssh over the ring\n", site->self.cluster.node[node - 1].name);
	return EXIT_TROUBLE;
}

int guest_away_become(const struct guest_site *site, int node, const char *const *words)
{
	if (node == site->self.node) {
		execvp(words[0], (char *const *)words);
		fprintf(stderr, "%s cannot be started: %s\n", words[0], strerror(errno));
		return EXIT_TROUBLE;
	}
	struct argv argv = node_run_argv(&site->self, node, words, true);
	execvp(argv.word[0], argv.word);
	fprintf(stderr, "ssh cannot be started: %s\n", strerror(errno));
	argv_free(&argv);
	return EXIT_TROUBLE;
}

int guest_away_copy(const struct guest_site *site, const char *from, int node, const char *to, char *const *without,
		    struct report *report)
{
	const char *host = site->self.cluster.node[node - 1].name;
	char *there = node == site->self.node ? xstrdup(to) : xasprintf(RING_SSH_HOST ":%s", host, to);
	/*
	 * Links to files are followed. A name with a colon would be taken for a host, unless a slash comes before it.
	 */
	const char *links = ends_with(from, "/") ? "--links" : "--copy-links";
	char *name = *from == '/' ? xstrdup(from) : xasprintf("./%s", from);
	const char *progress = isatty(STDOUT_FILENO) ? "--info=progress2" : "--info=NAME0";
	/* The folder's time is that of its arrival; the other node deletes it if it is left alone for a day. */
	char *ssh = ring_ssh_line(node_run_patience(&site->self), NULL);
	struct argv argv = ARGV_NULL;
	for (const char *const *word = RUN_ARGV("rsync", "-a", links, "--omit-dir-times", "--sparse", "--protect-args",
						progress, "-e", ssh);
	     *word; word++)
		argv_add(&argv, "%s", *word);
	for (; without && *without; without++)
		argv_add(&argv, "--exclude=%s", *without);
	argv_pair(&argv, name, "%s", there);
	int status = with_terminal((const char *const *)argv.word);
	argv_free(&argv);
	if (status != 0)
		report_error(report, from, "cannot be copied to %s: rsync ended with exit status %d", there, status);
	free(ssh);
	free(name);
	free(there);
	return status == 0 ? 0 : -1;
}
