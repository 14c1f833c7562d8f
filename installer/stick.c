/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "stick.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>

#include "base/read_file.h"
#include "base/text.h"
#include "installer/medium/medium.h"
#include "installer/runtime/modules.h"
#include "sys/os/publish.h"

#define FOLDER "/run/ringlet/stick"

/* The first disk behind a USB port, or partition of one, by name. */
static bool find_stick(char *device, size_t room)
{
	glob_t all = {0};
	bool found = false;
	glob("/sys/class/block/*", 0, NULL, &all);
	for (size_t i = 0; i < all.gl_pathc && !found; i++) {
		char real[PATH_MAX], *path = xasprintf("/dev/%s", basename(all.gl_pathv[i]));
		found = realpath(all.gl_pathv[i], real) && strstr(real, "/usb") &&
			medium_has_label(path, "vfat", STICK_LABEL);
		text_fit(device, room, "%s", basename(path));
		free(path);
	}
	globfree(&all);
	return found;
}

/* Returns like stick_write(). */
static int mount_stick(unsigned long flags, char *device, size_t room, struct report *report)
{
	if (!find_stick(device, room))
		return 1;
	if (modules_load(MEDIUM_MODULES, (const char *[]){"vfat", "nls_ascii", "nls_cp437", NULL}, report) < 0)
		return -1;
	const struct path path = path_format("/dev/%s", device);
	mkdir(FOLDER, 0700);
	if (mount(path.s, FOLDER, "vfat", flags | MS_NOSUID | MS_NODEV | MS_NOEXEC, "iocharset=ascii") < 0)
		return report_error(report, path.s, "cannot be mounted: %s", strerror(errno));
	return 0;
}

char *stick_read(const char *name, size_t limit)
{
	char device[40];
	if (mount_stick(MS_RDONLY, device, sizeof device, NULL) != 0)
		return NULL;
	char *text = read_file_at(limit, FOLDER "/%s", name);
	umount(FOLDER);
	return text;
}

int stick_write(const char *name, const char *text, char *device, size_t room, struct report *report)
{
	int result = mount_stick(0, device, room, report);
	if (result != 0)
		return result;
	result = publish(path_format(FOLDER "/%s", name).s, text, strlen(text), 0644, report);
	if (umount(FOLDER) < 0 && result == 0)
		result = report_error(report, device, "cannot be unmounted: %s", strerror(errno));
	return result;
}
