/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Stops all writes to a volume for the moment in which its other half is cut off: first in the guests that have an
 * agent, so that their own file systems are in order, too, then on the volume. A second process thaws everything in any
 * case, because a volume that stays frozen stops all its guests.
 */
#include <fcntl.h>
#include <linux/fs.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "base/text.h"
#include "half.h"
#include "plan/disk/node_ids.h"
#include "ringctl/commands.h"
#include "ringctl/node_run.h"
#include "sys/await.h"
#include "sys/clock.h"
#include "sys/probe_drbd.h"
#include "sys/probe_md.h"
#include "sys/run.h"
#include "sys/node_state.h"

/* Seconds. Windows thaws itself after ten. */
#define AGENT_PATIENCE 5  /* for one guest */
#define AGENTS_PATIENCE 8 /* after that, no other guest is frozen */

struct freeze {
	struct node_state state;
	int minor;
	int volume;	   /* descriptor of the mount point */
	unsigned patience; /* for the cut */
};

static int virsh(const char *what, const char *guest)
{
	struct run r = {.argv = RUN_ARGV("virsh", "--connect", "qemu:///system", "--quiet", what, guest),
			.seconds = AGENT_PATIENCE};
	int result = run(&r);
	run_free(&r);
	return result;
}

static void thaw(const struct freeze *f)
{
	ioctl(f->volume, FITHAW, 0); /* fails if it is not frozen */
	for (size_t i = 0; i < f->state.guests; i++)
		if (f->state.guest[i].running)
			virsh("domfsthaw", f->state.guest[i].name);
}

/* Thaws when this process has ended, or takes too long. It must not hold the pipes by which others hear of the end. */
static int post_guard(const struct freeze *f)
{
	struct await wait = await_begin(AGENTS_PATIENCE + AGENT_PATIENCE + f->patience + 5, 0.1);
	pid_t parent = getpid(), pid = fork();
	if (pid != 0)
		return pid;
	setsid();
	int null = open("/dev/null", O_RDWR);
	for (int fd = 0; fd < 3; fd++)
		dup2(null, fd);
	while (getppid() == parent && await_more(&wait))
		;
	thaw(f);
	_exit(0);
}

/* A guest without an agent, or whose agent hangs, is stored as after a power cut. */
static void freeze_guests(struct freeze *f)
{
	double began = clock_now();
	for (size_t i = 0; i < f->state.guests; i++) {
		struct node_state_guest *guest = &f->state.guest[i];
		guest->running = guest->running && clock_now() - began < AGENTS_PATIENCE &&
				 virsh("domfsfreeze", guest->name) == 0;
	}
}

static struct drbd_state look(const struct freeze *f)
{
	struct drbd_state state[2] = {DRBD_STATE_NULL, DRBD_STATE_NULL};
	probe_drbd("", state, 2);
	return state[f->minor];
}

/* True: the other half had everything, and was cut off while nothing could be written. */
static bool await_cut(const struct freeze *f)
{
	struct drbd_state drbd = look(f);
	if (drbd.connection != DRBD_CONNECTED || drbd.peer_disk != DISK_UP_TO_DATE)
		return false;
	fputs(HALF_FROZEN, stdout);
	fflush(stdout);
	for (double end = clock_now() + f->patience; clock_now() < end; clock_pause(0.02))
		if (look(f).connection < DRBD_CONNECTED)
			return true;
	return false;
}

static int freeze_and_wait(struct freeze *f, const char *volume)
{
	if (post_guard(f) < 0) {
		fprintf(stderr, "%s is not frozen, because nothing would thaw it\n", volume);
		return EXIT_TROUBLE;
	}
	freeze_guests(f);
	syncfs(f->volume); /* what is written now need not be written while all wait */
	bool cut = ioctl(f->volume, FIFREEZE, 0) == 0 && await_cut(f);
	thaw(f);
	if (!cut)
		fprintf(stderr, "%s was not cut off while it was frozen\n", volume);
	return cut ? EXIT_FINE : EXIT_UNWELL;
}

int half_freeze(const struct self *self, const char *volume)
{
	const struct cluster_node *node = &self->cluster.node[self->node - 1];
	const char *const names[2] = {self->cluster.volume[node->own - 1].name,
				      self->cluster.volume[node->copy - 1].name};
	struct freeze f = {.minor = strcmp(volume, names[MINOR_OWN]) == 0 ? MINOR_OWN : MINOR_COPY,
			   .patience = node_run_patience(self)};
	char *folder = xasprintf(VOLUME_FOLDER, names[f.minor]);
	int result = EXIT_UNWELL;
	struct array_facts array;
	node_state_look(&f.state, "", names);
	for (size_t i = 0; i < f.state.guests; i++)
		f.state.guest[i].running &= f.state.guest[i].minor == f.minor;
	probe_array("", f.minor == MINOR_OWN ? "own" : "copy", &array);
	f.volume = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (strcmp(volume, names[f.minor]) != 0 || !f.state.mounted[f.minor] || f.volume < 0)
		fprintf(stderr, "%s is not in use on this node\n", volume);
	else if (array.degraded)
		fprintf(stderr, "%s needs both replicas, because array %s lacks a disk\n", volume, array.name);
	else
		result = freeze_and_wait(&f, volume);
	if (f.volume >= 0)
		close(f.volume);
	node_state_free(&f.state);
	free(folder);
	return result;
}
