/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Lets a volume's file system fill its device, while guests run. Only the file system's own tool knows how much of a
 * device it can use. So the tool runs once for each size that the device has, and does nothing in most cases.
 */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>

#include "base/num.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/disk/node_ids.h"
#include "reconcile.h"
#include "ringctl/switchover/switchover_cmd.h"
#include "sys/log/event_log.h"
#include "sys/os/blocks.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"
#include "base/fd.h"

#define FILLED "/run/ringlet/filled/%s" /* sectors of the device for which the tool has run */
#define TIMEOUT 1800			/* seconds */

static uint64_t size_of(const char *folder)
{
	struct statvfs fs;
	return statvfs(folder, &fs) == 0 ? (uint64_t)fs.f_blocks * fs.f_frsize : 0;
}

static int grow(const char *root, const char *volume, int minor, struct report *report)
{
	const struct path folder = path_format("%s" VOLUME_FOLDER, root, volume),
			  device = path_format("%s" VOLUME_DEVICE, root, minor);
	uint64_t before = size_of(folder.s);
	struct run tool = {
		.argv = blocks_are_xfs(folder.s) ? RUN_ARGV("xfs_growfs", "-d", folder.s)
						 : RUN_ARGV("resize2fs", device.s),
		.seconds = TIMEOUT,
	};
	int result = run(&tool);
	if (result < 0)
		report_error(report, volume, "its file system cannot be enlarged: %s", tool.reason);
	else if (size_of(folder.s) > before)
		event_log_action(root, "grow", volume,
				 "%s has grown from %s to %s, because both replicas have the room", volume,
				 size_text(before).s, size_text(size_of(folder.s)).s);
	run_free(&tool);
	return result;
}

/* Not during a switch-over, because the tool would keep the volume busy. */
void reconcile_size(const char *root, const char *volume, int minor, const struct node_state *state)
{
	const struct path note = path_format("%s" FILLED, root, volume);
	uint64_t size = read_number("%s/sys/block/drbd%d/size", root, minor);
	char *text = xasprintf("%" PRIu64 "\n", size);
	bool due = volume_may_grow(&state->drbd[minor], state->mounted[minor], size, read_number("%s", note.s));
	int lock = due ? switchover_lock(root, NULL) : -1;
	if (lock >= 0 && grow(root, volume, minor, &report_stderr) == 0)
		publish_with_folders(note.s, text, strlen(text), 0644, &report_stderr);
	fd_close(lock);
	free(text);
}
