/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "sys/os/tunable.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/fd.h"

int tunable_write(const char *root, const char *path, const char *value)
{
	int fd = open(path_format("%s%s", root, path).s, O_WRONLY | O_CLOEXEC);
	int result = fd < 0 || write(fd, value, strlen(value)) < 0 ? -1 : 0;

	fd_close(fd);
	return result;
}
