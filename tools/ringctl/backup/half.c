/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "half.h"

#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mount.h>
#include <time.h>
#include <unistd.h>

#include "base/text.h"
#include "plan/backup/backup_names.h"
#include "plan/disk/node_ids.h"
#include "plan/ha/ha_names.h"
#include "restic.h"
#include "ringctl/node_run.h"
#include "sys/await.h"
#include "sys/pacemaker.h"
#include "sys/probe_drbd.h"
#include "sys/publish.h"

#define SYNC_PATIENCE 1800 /* seconds for the half to catch up */

static const char *node_name(const struct half *half)
{
	return half->self->cluster.node[half->self->node - 1].name;
}

static struct drbd_state look(const struct half *half)
{
	struct drbd_state state[2] = {DRBD_STATE_NULL, DRBD_STATE_NULL};
	probe_drbd("", state, 2);
	return state[half->minor];
}

/* output: NULL, or what it printed, without the newline, to be freed. 0; -1: the report says why. */
static int command(const struct half *half, const char *const *argv, char **output, struct report *report)
{
	struct run r = {.argv = argv};
	int result = run(&r);
	if (result < 0)
		report_error(report, half->volume, "%s", r.reason);
	if (output)
		*output = xstrndup(r.output, strcspn(r.output, "\n"));
	run_free(&r);
	return result;
}

/* -1: there is none, or somebody reads a half here. Its children inherit it only once they read, see half_begin(). */
static int take_lock(int flags)
{
	int fd = open(BACKUP_LOCK, O_RDWR | O_CLOEXEC | flags, 0600);
	if (fd >= 0 && flock(fd, LOCK_EX | LOCK_NB) < 0) {
		close(fd);
		return -1;
	}
	return fd;
}

/* False: this node has no half of it. */
static bool find(struct half *half, const struct self *self, const char *volume)
{
	const struct cluster_node *node = &self->cluster.node[self->node - 1];
	const struct cluster_volume *own = &self->cluster.volume[node->own - 1],
				    *copy = &self->cluster.volume[node->copy - 1];
	bool is_own = strcmp(volume, own->name) == 0;
	*half = (struct half){.self = self, .minor = is_own ? MINOR_OWN : MINOR_COPY, .lock = -1};
	half->volume = is_own ? own->name : copy->name;
	half->peer = is_own ? own->standby : copy->home;
	return strcmp(volume, half->volume) == 0;
}

/* --- the cut -------------------------------------------------------------------------------- */

struct cutting {
	const struct half *half;
	struct report *report;
	bool done;
};

/* The other node has frozen the volume, and waits for this. */
static void on_frozen(void *user, const char *bytes, size_t length)
{
	struct cutting *cutting = user;
	if (length >= strlen(HALF_FROZEN) && memcmp(bytes, HALF_FROZEN, strlen(HALF_FROZEN)) == 0)
		cutting->done = command(cutting->half, RUN_ARGV("drbdadm", "disconnect", cutting->half->volume), NULL,
					cutting->report) == 0;
}

static int cut(struct half *half, struct report *report)
{
	struct cutting cutting = {half, report, false};
	struct run freeze = {
		.argv = RUN_ARGV("ringctl", "backup", "freeze", half->volume), .heard = on_frozen, .user = &cutting};
	int result = node_run(half->self, half->peer, &freeze);
	half->cut = time(NULL);
	if (result < 0)
		report_error(report, half->volume, "%s", freeze.reason);
	run_free(&freeze);
	if (result < 0 || !cutting.done)
		return -1;
	/* DRBD has done so itself, except where `fencing dont-care` is set. */
	return command(half, RUN_ARGV("drbdadm", "outdate", half->volume), NULL, report);
}

/* --- reading it ----------------------------------------------------------------------------- */

/*
 * DRBD has the array for itself, but a loop device may look at it. Reads are direct, because DRBD writes past what the
 * kernel has cached of the array. Had the volume not been frozen, its journal would have to be replayed, and ext4
 * refuses that where it cannot write. The mount ends with the last process that sees it.
 */
static int mount_it(const struct half *half, struct report *report)
{
	char *array = xasprintf(ARRAY_DEVICE, half->minor == MINOR_OWN ? "own" : "copy"), *device = NULL;
	int result = command(half, RUN_ARGV("blockdev", "--flushbufs", array), NULL, report);
	if (result == 0)
		result = command(half, RUN_ARGV("losetup", "--find", "--show", "--read-only", "--direct-io=on", array),
				 &device, report);
	if (result == 0 && (unshare(CLONE_NEWNS) < 0 || mount("none", "/", NULL, MS_REC | MS_SLAVE, NULL) < 0 ||
			    mount(device, BACKUP_FOLDER, "ext4", MS_RDONLY | MS_NODEV | MS_NOSUID | MS_NOEXEC, NULL)))
		result = report_error(report, half->volume, "its replica cannot be mounted: %s", strerror(errno));
	if (device && *device) /* at the end of the mount */
		command(half, RUN_ARGV("losetup", "--detach", device), NULL, report);
	free(device);
	free(array);
	return result;
}

/* --- all of it ------------------------------------------------------------------------------ */

static int check(const struct half *half, struct report *report)
{
	struct drbd_state drbd = look(half);
	if (drbd.connection != DRBD_CONNECTED || drbd.disk != DISK_UP_TO_DATE || drbd.peer_disk != DISK_UP_TO_DATE)
		return report_error(report, half->volume, "its replicas are not both up to date (%s, %s/%s)",
				    drbd_connection_name(drbd.connection), drbd_disk_name(drbd.disk),
				    drbd_disk_name(drbd.peer_disk));
	if (drbd.role != ROLE_SECONDARY || drbd.peer_role != ROLE_PRIMARY)
		return report_error(report, half->volume, "is not in use on the other node");
	return 0;
}

int half_begin(struct half *half, const struct self *self, const char *volume, struct report *report)
{
	if (!find(half, self, volume))
		return report_error(report, volume, "has no replica on this node");
	if (make_folders(BACKUP_FOLDER) < 0)
		return report_error(report, BACKUP_FOLDER, "%s", strerror(errno));
	half_reconcile(self);
	half->lock = take_lock(O_CREAT);
	if (half->lock < 0)
		return report_error(report, volume, "another backup is running on %s", node_name(half));
	if (check(half, report) < 0)
		return -1;
	if (pwrite(half->lock, half->volume, strlen(half->volume), 0) < 0)
		return report_error(report, BACKUP_LOCK, "%s", strerror(errno));
	if (ha_transient_attribute(node_name(half), HA_ATTR_BACKUP, half->volume, report) < 0 ||
	    cut(half, report) < 0 || mount_it(half, report) < 0)
		return -1;
	/* Should this process be killed, restic keeps the lock until it ends, too: nobody connects what it reads. */
	fcntl(half->lock, F_SETFD, 0);
	return 0;
}

bool half_is_still(const struct half *half)
{
	return look(half).connection == DRBD_STANDALONE;
}

/* The lock names it until nothing is left to do. */
static int connect(const struct half *half, unsigned patience, struct report *report)
{
	if (command(half, RUN_ARGV("drbdadm", "adjust", half->volume), NULL, report) < 0)
		return -1;
	for (struct await wait = await_begin(patience, 1);;) {
		struct drbd_state drbd = look(half);
		if ((drbd.connection == DRBD_CONNECTED && drbd.disk == DISK_UP_TO_DATE) || !await_more(&wait))
			break;
	}
	if (ha_transient_attribute(node_name(half), HA_ATTR_BACKUP, NULL, report) < 0)
		return -1;
	return ftruncate(half->lock, 0);
}

int half_end(struct half *half, struct report *report)
{
	char name[4] = "";
	int result = 0;
	umount2(BACKUP_FOLDER, MNT_DETACH);
	if (half->lock >= 0 && pread(half->lock, name, sizeof name - 1, 0) > 0)
		result = connect(half, SYNC_PATIENCE, report);
	if (half->lock >= 0)
		close(half->lock);
	return result;
}

void half_reconcile(const struct self *self)
{
	struct half half;
	struct report report = REPORT_NULL;
	char name[4] = "";
	int lock = take_lock(0);
	if (lock < 0)
		return;
	if (pread(lock, name, sizeof name - 1, 0) > 0 && find(&half, self, name)) {
		half.lock = lock;
		if (connect(&half, 0, &report) == 0)
			printf("%s: its replicas are connected again after a backup that was cut off\n", name);
	}
	close(lock);
	report_print(&report, stderr, false);
	report_free(&report);
}
