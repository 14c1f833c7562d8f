/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "node_run.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/text.h"
#include "plan/cluster/ring_ssh.h"

#define SHORTEST 5 /* seconds */

/* Characters that have no special meaning for any shell. */
#define PLAIN "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_./:=@%+,-"

/* ssh gives the shell on the other node one line, so words with special characters need quotes. */
static void quote(struct text *text, const char *word)
{
	if (*word && word[strspn(word, PLAIN)] == '\0') {
		text_add(text, "%s", word);
		return;
	}
	text_add(text, "'");
	for (; *word; word++)
		text_add(text, *word == '\'' ? "'\\''" : "%c", *word);
	text_add(text, "'");
}

char *node_run_line(const char *const *words)
{
	struct text line = TEXT_NULL;
	for (size_t i = 0; words[i]; i++) {
		text_add(&line, i ? " " : "");
		quote(&line, words[i]);
	}
	return text_take(&line);
}

/* Where Corosync waits long, because nodes are busy or emulated, ssh waits long, too. */
unsigned node_run_patience(const struct self *self)
{
	unsigned seconds = self->cluster.profile->token / 1000 + 2;
	return seconds > SHORTEST ? seconds : SHORTEST;
}

/* Connecting is what takes time, so commands without a terminal share one connection. */
struct argv node_run_argv(const struct self *self, int node, const char *const *words, bool terminal)
{
	struct argv argv = ARGV_NULL;
	char *line = node_run_line(words);
	ring_ssh(&argv, node_run_patience(self), terminal ? NULL : NODE_RUN_SHARED);
	if (terminal) /* with one there as well, ^C and the window's width get through */
		argv_pair(&argv, "-q", isatty(STDIN_FILENO) && isatty(STDOUT_FILENO) ? "-t" : "-T");
	argv_add(&argv, RING_SSH_HOST, self->cluster.node[node - 1].name);
	argv_add(&argv, "%s", line);
	free(line);
	return argv;
}

int node_run(const struct self *self, int node, struct run *run_)
{
	if (node == self->node)
		return run(run_);
	const char *const *own = run_->argv;
	struct argv argv = node_run_argv(self, node, own, false);
	run_->argv = (const char *const *)argv.word;
	int result = run(run_);
	run_->argv = own;
	argv_free(&argv);
	return result;
}
