/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "base/fd.h"
#include "sys/os/qmp.h"

#include <errno.h>
#include <json-c/json.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#define LINE_LIMIT (1U << 20)

int qmp_connect(const char *path)
{
	struct sockaddr_un address = {.sun_family = AF_UNIX};
	if (strlen(path) >= sizeof address.sun_path) {
		errno = ENAMETOOLONG;
		return -1;
	}
	memcpy(address.sun_path, path, strlen(path));
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (fd >= 0 && connect(fd, (struct sockaddr *)&address, sizeof address) < 0) {
		fd_close(fd);
		return -1;
	}
	return fd;
}

bool qmp_read_line(int fd, int timeout_ms, struct text *line)
{
	char byte = 0;
	struct pollfd wait = {.fd = fd, .events = POLLIN};
	text_free(line);
	while (byte != '\n') {
		if (line->length > LINE_LIMIT || poll(&wait, 1, timeout_ms) <= 0 || read(fd, &byte, 1) != 1)
			return false;
		text_add_bytes(line, &byte, 1);
	}
	return true;
}

int qmp_check_reply(const char *line, const char *socket, const char *command, struct report *report)
{
	struct json_object *object = json_tokener_parse(line), *part, *text;
	int verdict = 0;
	if (json_object_object_get_ex(object, "return", NULL))
		verdict = 1;
	else if (json_object_object_get_ex(object, "error", &part)) {
		bool said = json_object_object_get_ex(part, "desc", &text);
		verdict = report_error(report, socket, "%s: %s", command, said ? json_object_get_string(text) : line);
	}
	json_object_put(object);
	return verdict;
}

char *qmp_execute(int fd, const char *socket, const char *command, const char *arguments, int timeout_ms,
		  struct report *report)
{
	struct text line = TEXT_NULL;
	int verdict = 0;
	text_add(&line, "{\"execute\":\"%s\"%s%s}\n", command, arguments ? ",\"arguments\":" : "",
		 arguments ? arguments : "");
	if (send(fd, line.s, line.length, MSG_NOSIGNAL) == (ssize_t)line.length)
		while (verdict == 0 && qmp_read_line(fd, timeout_ms, &line))
			verdict = qmp_check_reply(line.s, socket, command, report);
	if (verdict > 0)
		return text_take(&line);
	text_free(&line);
	if (verdict == 0)
		report_error(report, socket, "%s: no answer", command);
	return NULL;
}

int qmp_open(const char *socket, int timeout_ms, struct report *report)
{
	int fd = qmp_connect(socket);
	if (fd < 0)
		return report_error(report, socket, "no connection, is the machine running? (%s)", strerror(errno));
	char *answer = qmp_execute(fd, socket, "qmp_capabilities", NULL, timeout_ms, report);
	bool answers = answer;
	free(answer);
	if (answers)
		return fd;
	close(fd);
	return -1;
}
