/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "base/fd.h"

#include <errno.h>
#include <unistd.h>

ssize_t fd_read_all(int fd, void *bytes, size_t length, off_t at)
{
	for (size_t done = 0; done < length;) {
		char *to = (char *)bytes + done;
		ssize_t n = at < 0 ? read(fd, to, length - done) : pread(fd, to, length - done, at + (off_t)done);
		if (n < 0 && errno == EINTR)
			continue;
		if (n == 0)
			errno = EIO;
		if (n <= 0)
			return n < 0 ? -1 : (ssize_t)done;
		done += (size_t)n;
	}
	return (ssize_t)length;
}

int fd_write_all(int fd, const void *bytes, size_t length, off_t at)
{
	for (size_t done = 0; done < length;) {
		const char *from = (const char *)bytes + done;
		ssize_t n = at < 0 ? write(fd, from, length - done) : pwrite(fd, from, length - done, at + (off_t)done);
		if (n < 0 && errno == EINTR)
			continue;
		if (n == 0)
			errno = EIO;
		if (n <= 0)
			return -1;
		done += (size_t)n;
	}
	return 0;
}

void fd_close(int fd)
{
	const int error = errno;

	if (fd >= 0)
		close(fd);
	errno = error;
}
