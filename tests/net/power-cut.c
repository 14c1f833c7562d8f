/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A library to preload. Before call number $CUT_AT of those below, the XFS at /srv/r1 stops as in a power cut, and the
 * program ends. With $CUT_LOG its log is written first, so that what was not synced is there, too. With $HALT
 * the program stands still before it makes a symbolic link.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <signal.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <unistd.h>

static void step(void)
{
	static int calls;
	if (!getenv("CUT_AT") || ++calls != atoi(getenv("CUT_AT")))
		return;
	uint32_t how = getenv("CUT_LOG") ? 1 : 2;
	_exit(ioctl(open("/srv/r1", O_RDONLY), _IOR('X', 125, uint32_t), &how) == 0 ? 99 : 98);
}

int symlink(const char *target, const char *path)
{
	if (getenv("HALT"))
		raise(SIGSTOP);
	return symlinkat(target, AT_FDCWD, path);
}

#define STEP(name, parameters, ...)                                                                                    \
	int name parameters                                                                                            \
	{                                                                                                              \
		step();                                                                                                \
		return ((int(*) parameters)dlsym(RTLD_NEXT, #name))(__VA_ARGS__);                                      \
	}
STEP(ftruncate64, (int fd, off64_t size), fd, size)
STEP(syncfs, (int fd), fd)
STEP(fsync, (int fd), fd)
STEP(rename, (const char *from, const char *to), from, to)
STEP(renameat2, (int a, const char *from, int b, const char *to, unsigned flags), a, from, b, to, flags)
STEP(remove, (const char *path), path)
