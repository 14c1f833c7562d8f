/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "sys/virt/guest_filling.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/text.h"
#include "plan/backup/chunks.h"
#include "plan/disk/node_ids.h"
#include "sys/os/blocks.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"
#include "base/read_file.h"

_Static_assert(sizeof(struct fill_map) == 512, "it is stored");

#define ENDS(field) (memchr(field, '\0', sizeof(field)) != NULL)

bool fill_map_read(struct fill_map *map, int fd)
{
	struct stat st;
	return fstat(fd, &st) == 0 && fd_read_all(fd, map, sizeof *map, 0) == sizeof *map &&
	       memcmp(map->magic, FILL_MAGIC, sizeof map->magic) == 0 && map->bytes <= INT64_MAX && map->copy <= 1 &&
	       (uint64_t)st.st_size == sizeof *map + chunks_in(map->bytes) * sizeof(struct fingerprint) &&
	       ENDS(map->snapshot) && ENDS(map->guest) && ENDS(map->key) && ENDS(map->file);
}

bool guest_is_filling(const char *root, const char *volume, const char *guest)
{
	return path_exists("%s" GUESTS_FOLDER "/%s/" GUEST_FILLING, root, volume, guest);
}

int guest_refuse_filling(const char *root, const char *volume, const char *guest, const char *what,
			 struct report *report)
{
	if (!guest_is_filling(root, volume, guest))
		return 0;
	report_error(report, guest, "its disks are still being restored, so a %s has to wait", what);
	return report_remedy(report, "to see how long", "ringctl status");
}

int guest_disk_stat(const char *path, struct stat *st)
{
	return stat(path_format("%s" FILLING_SUFFIX, path).s, st) == 0 ? 0 : stat(path, st);
}

static uint64_t reserved_by(const char *path)
{
	struct fill_map map;
	struct stat st = {0};
	const int fd = open(path, O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return 0;
	const bool valid = fill_map_read(&map, fd);
	close(fd);
	if (!valid)
		return 0;
	guest_disk_stat(path_format("%.*s/../%s", (int)(strrchr(path, '/') - path), path, map.file).s, &st);
	const uint64_t taken = (uint64_t)st.st_blocks * 512;
	return map.room > taken ? map.room - taken : 0;
}

uint64_t filling_reserved(const char *root, const char *volume)
{
	glob_t maps = {0};
	uint64_t bytes = 0;
	path_glob(&maps, GLOB_NOSORT, "%s" GUESTS_FOLDER "/*/" FILLING_MAPS, root, volume);
	for (size_t i = 0; i < maps.gl_pathc; i++)
		bytes += reserved_by(maps.gl_pathv[i]);
	globfree(&maps);
	return bytes;
}

uint64_t volume_room(const char *root, const char *volume)
{
	const uint64_t available = blocks_available(path_format("%s" VOLUME_FOLDER, root, volume).s),
		       reserved = filling_reserved(root, volume);
	return available > reserved ? available - reserved : 0;
}

int filling_lock(const char *root, const char *volume, const char *guest, unsigned seconds, struct report *report)
{
	const struct path folder = path_format("%s" FILL_RUN "/%s.guest", root, volume, guest);
	const int lock = make_folders(folder.s) < 0 ? -1 : lock_take(folder.s, LOCK_EXISTING, seconds, NULL);
	if (lock == LOCK_BUSY)
		report_error(report, guest, "its restore is being finished; try again");
	else if (lock < 0)
		report_error(report, folder.s, "cannot be locked: %s", strerror(errno));
	return lock;
}

int filling_start(const char *root, const char *volume, struct report *report)
{
	char *folder = xasprintf("%s" FILL_RUN, root, volume), *unit = xasprintf("ringlet-fill@%s.service", volume);
	int result = make_folders(folder) < 0 ? report_error(report, folder, "%s", strerror(errno))
					      : run_checked(RUN_ARGV("systemctl", "start", unit), 0, unit, report);
	free(unit);
	free(folder);
	return result;
}
