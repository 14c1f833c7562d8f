/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/cluster/ring_ssh.h"

void ring_ssh(struct argv *argv, unsigned seconds, const char *shared)
{
	argv_add(argv, "ssh");
	argv_pair(argv, "-o", "BatchMode=yes");
	argv_pair(argv, "-o", "ConnectTimeout=%u", seconds);
	if (!shared)
		return;
	argv_pair(argv, "-o", "ServerAliveInterval=2");
	argv_pair(argv, "-o", "ServerAliveCountMax=%u", (seconds + 1) / 2);
	argv_pair(argv, "-o", "ControlMaster=auto");
	argv_pair(argv, "-o", "ControlPersist=60");
	argv_pair(argv, "-o", "ControlPath=%s", shared);
}

char *ring_ssh_line(unsigned seconds, const char *shared)
{
	struct argv argv = ARGV_NULL;
	ring_ssh(&argv, seconds, shared);
	char *line = argv_line((const char *const *)argv.word);
	argv_free(&argv);
	return line;
}
