/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "forced.h"

#include "base/read_file.h"
#include "older.h"
#include "sys/host/probe_drbd.h"
#include "sys/os/publish.h"

static struct path mark_of(const struct self *self, int minor)
{
	return path_format("%s/var/lib/ringlet/forced/%s", self->root, self_volume(self, minor)->name);
}

int forced_mark(const struct self *self, int minor, struct report *report)
{
	return publish_with_folders(mark_of(self, minor).s, "", 0, 0644, report);
}

/* A replica without metadata has to be created anew, and is then filled anyway. */
int forced_settle(const struct self *self, int minor, struct report *report)
{
	const struct path mark = mark_of(self, minor);
	struct drbd_metadata metadata;
	if (!path_exists("%s", mark.s) || probe_drbd_minor(self->root, minor).disk != DISK_DISKLESS ||
	    !replica_metadata(self, minor, &metadata, NULL))
		return 0;
	if (metadata.current && replica_set_flags(self, minor, FLAGS_FULL_RESYNC, report) < 0)
		return -1;
	return publish_remove(mark.s, report);
}
