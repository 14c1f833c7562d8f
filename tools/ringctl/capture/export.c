/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "export.h"

#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <libnbd.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/json.h"
#include "base/text.h"
#include "plan/backup/chunks.h"
#include "sys/os/child.h"
#include "base/fd.h"

#define NBD(function) ((__typeof__(&function))dlsym(library, #function))
#define ASK_MOST (1U << 30) /* bytes that one question is about */
#define DIRTY 1

static void *library;

struct nbd_export {
	struct nbd_handle *nbd;
	uint64_t bytes;
	bool bitmap;
};

static int failed(struct report *report)
{
	const char *why = NBD(nbd_get_error)();
	return report_error(report, NULL, "%s", why ? why : "QEMU's answer is not understood");
}

int export_load(struct report *report)
{
	if (!library && !(library = dlopen("libnbd.so.0", RTLD_LAZY)))
		return report_error(report, NULL, "%s", dlerror());
	return 0;
}

struct nbd_export *export_open(const char *socket, const char *name, const char *bitmap, struct report *report)
{
	if (export_load(report) < 0)
		return NULL;
	char *context = bitmap ? xasprintf("qemu:dirty-bitmap:%s", bitmap) : xstrdup(LIBNBD_CONTEXT_BASE_ALLOCATION);
	struct nbd_export *e = xmalloc(sizeof *e);
	struct nbd_handle *nbd = NBD(nbd_create)();
	bool connected = nbd && NBD(nbd_set_export_name)(nbd, name) == 0 &&
			 NBD(nbd_add_meta_context)(nbd, context) == 0 && NBD(nbd_connect_unix)(nbd, socket) == 0 &&
			 NBD(nbd_can_meta_context)(nbd, context) == 1;
	int64_t bytes = connected ? NBD(nbd_get_size)(nbd) : -1;
	*e = (struct nbd_export){nbd, (uint64_t)bytes, bitmap};
	free(context);
	if (bytes >= 0)
		return e;
	failed(report);
	export_close(e);
	return NULL;
}

void export_close(struct nbd_export *e)
{
	if (e && e->nbd) {
		NBD(nbd_shutdown)(e->nbd, 0);
		NBD(nbd_close)(e->nbd);
	}
	free(e);
}

uint64_t export_bytes(const struct nbd_export *e)
{
	return e->bytes;
}

int export_read(struct nbd_export *e, void *bytes, size_t length, uint64_t at, struct report *report)
{
	return NBD(nbd_pread)(e->nbd, bytes, length, at, 0) < 0 ? failed(report) : 0;
}

struct marking {
	bool bitmap, *mark;
	uint64_t at, end; /* bytes */
};

/* An answer may cover less than was asked for, or more. */
static int take_extents(void *user, const char *context, uint64_t at, uint32_t *entry, size_t entries, int *error)
{
	struct marking *m = user;
	(void)context;
	if (at != m->at) {
		*error = EPROTO;
		return -1;
	}
	for (size_t i = 0; i + 1 < entries && m->at < m->end; i += 2) {
		const uint64_t end = MIN(m->at + entry[i], m->end);
		if (m->bitmap ? entry[i + 1] & DIRTY : !(entry[i + 1] & LIBNBD_STATE_ZERO))
			memset(m->mark + m->at / CHUNK, true, chunks_in(end) - m->at / CHUNK);
		m->at = end;
	}
	return 0;
}

int export_mark(struct nbd_export *e, bool *mark, size_t first, size_t end, struct report *report)
{
	struct marking m = {e->bitmap, mark, first * CHUNK, MIN(end * CHUNK, e->bytes)};
	const nbd_extent_callback taker = {.callback = take_extents, .user_data = &m};
	for (uint64_t at = m.at; at < m.end; at = m.at)
		if (NBD(nbd_block_status)(e->nbd, MIN(m.end - at, ASK_MOST), at, taker, 0) < 0 || m.at == at)
			return failed(report);
	return 0;
}

/* The image is not locked, because its guest may start at any time. The socket is passed on as systemd does it. */
static void __attribute__((noreturn))
become_server(const char *path, const char *format, enum export_mode mode, int listener)
{
	struct json_object *image = json_object_new_object();
	json_put_string(image, "driver", format);
	json_put_bool(image, "force-share", mode != EXPORT_WRITABLE);
	json_put_string(image, "file.driver", "file");
	json_put_string(image, "file.filename", path);
	setenv("LISTEN_FDS", "1", 1);
	setenv("LISTEN_PID", xasprintf("%d", (int)getpid()), 1);
	if (dup2(listener, 3) == 3 && fcntl(3, F_SETFD, 0) == 0)
		execlp("qemu-nbd", "qemu-nbd", mode == EXPORT_WRITABLE ? "--discard=unmap" : "--read-only",
		       mode == EXPORT_DIRECT ? "--cache=none" : "--cache=writeback",
		       xasprintf("json:%s", json_object_to_json_string(image)), NULL);
	_exit(127);
}

pid_t export_image(const char *path, const char *format, enum export_mode mode, const char *at, struct report *report)
{
	struct sockaddr_un address = {.sun_family = AF_UNIX};
	if (!text_fit(address.sun_path, sizeof address.sun_path, "%s", at))
		return report_error(report, at, "is too long for the path of a socket");
	unlink(at);
	const int listener = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	const bool listens = listener >= 0 && bind(listener, (struct sockaddr *)&address, sizeof address) == 0 &&
			     listen(listener, 1) == 0;
	const pid_t server = listens ? child_start(SIGKILL) : -1;
	if (server == 0)
		become_server(path, format, mode, listener);
	if (server < 0)
		report_error(report, at, "%s", strerror(errno));
	fd_close(listener);
	return server;
}
