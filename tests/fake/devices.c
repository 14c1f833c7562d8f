/* SPDX-License-Identifier: GPL-3.0-or-later */
/* For LD_PRELOAD, by devices.sh: a file takes a new partition table, and a node's files are found below /run/root. */
#include <fcntl.h>
#include <limits.h>
#include <linux/fs.h>
#include <stdarg.h>
#include <stdio.h>
#include <sys/syscall.h>
#include <unistd.h>

int ioctl(int fd, unsigned long request, void *argument)
{
	return request == BLKRRPART ? 0 : (int)syscall(SYS_ioctl, fd, request, argument);
}

int open64(const char *path, int flags, ...)
{
	char own[PATH_MAX];
	va_list more;
	va_start(more, flags);
	const mode_t mode = va_arg(more, mode_t);
	va_end(more);
	snprintf(own, sizeof own, "/run/root%s", path);
	return openat(AT_FDCWD, *path == '/' && access(own, F_OK) == 0 ? own : path, flags, mode);
}
