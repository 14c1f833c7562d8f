/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "base/fd.h"
#include "sys/os/notify.h"

#include <errno.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>

/* The name is a path, or '@' and the name of an abstract socket. */
int notify(const char *what)
{
	const char *name = getenv("NOTIFY_SOCKET");
	struct sockaddr_un to = {.sun_family = AF_UNIX};

	if (!name)
		return 0;
	const size_t length = strlen(name);
	if (length < 2 || length >= sizeof to.sun_path || (name[0] != '/' && name[0] != '@')) {
		errno = EINVAL;
		return -1;
	}
	memcpy(to.sun_path, name, length);
	if (name[0] == '@')
		to.sun_path[0] = '\0';

	int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
	if (fd < 0)
		return -1;
	ssize_t n = sendto(fd, what, strlen(what), MSG_NOSIGNAL, (const struct sockaddr *)&to,
			   (socklen_t)(offsetof(struct sockaddr_un, sun_path) + length));
	fd_close(fd);
	return n < 0 ? -1 : 0;
}
