/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_FD_H
#define RINGLET_FD_H

/*
 * Reads and writes that go on until they are complete. The kernel may handle fewer bytes than asked for, or be
 * interrupted. at: an offset, as for pread(2); -1: the current position of the descriptor.
 */

#include <sys/types.h>

/* Returns the number of bytes. It is smaller than length only at the end of the file, with errno EIO. -1: errno. */
ssize_t fd_read_all(int fd, void *bytes, size_t length, off_t at);

/* 0; -1: errno. */
int fd_write_all(int fd, const void *bytes, size_t length, off_t at);

/* Closes a descriptor, unless it is negative: one that was never opened, or whose opening failed. Keeps errno. */
void fd_close(int fd);

#endif
