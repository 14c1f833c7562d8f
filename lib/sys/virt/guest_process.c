/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "sys/virt/guest_process.h"

#include <stdlib.h>
#include <string.h>

#include "base/read_file.h"
#include "base/text.h"
#include "plan/cib/ha_names.h"
#include "sys/os/tunable.h"

/* A number that libvirt has left behind may be another process's by now, so the command line has to name the guest. */
pid_t guest_process(const char *root, const char *guest, const char *volume)
{
	size_t length = 0;
	pid_t pid = (pid_t)read_number("%s" GUEST_PID_FILE, root, guest), found = 0;
	char *name = xasprintf("guest=%s", guest);
	char *line = pid > 0 ? read_file(path_format("%s/proc/%d/cmdline", root, pid).s, &length, 1U << 20) : NULL;
	char *folder = volume ? xasprintf(GUESTS_FOLDER "/%s/", volume, guest) : xstrdup("");
	for (const char *word = line; word && word < line + length; word += strlen(word) + 1)
		if (starts_with(word, name) && strchr(",", word[strlen(name)]) &&
		    memmem(line, length, folder, strlen(folder)))
			found = pid;
	free(folder);
	free(line);
	free(name);
	return found;
}

/* libvirt writes "-m size=65536k". */
uint64_t guest_process_memory(const char *root, pid_t pid)
{
	static const char option[] = "\0-m\0size=";
	size_t length = 0;
	char *line = read_file(path_format("%s/proc/%d/cmdline", root, pid).s, &length, 1U << 20);
	const char *at = line ? memmem(line, length, option, sizeof option - 1) : NULL;
	const uint64_t memory = at ? strtoull(at + sizeof option - 1, NULL, 10) << 10 : 0;
	free(line);
	return memory;
}

/* It then counts as larger by half of the node's memory. Backups and boot tests, with 1000, still go first. */
void guest_process_rank(const char *root, const char *guest, enum priority priority)
{
	const pid_t pid = guest_process(root, guest, NULL);
	if (pid)
		tunable_write(root, path_format("/proc/%d/oom_score_adj", pid).s,
			      priority == PRIORITY_LOW ? "500" : "0");
}
