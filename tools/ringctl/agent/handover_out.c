/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A bitmap is complete only when the guest has stopped for good, and at that moment libvirt ends QEMU. It has no hook
 * there, and QEMU stores no bitmap of a raw disk. Nor does libvirt let one migrate: it switches the capability
 * dirty-bitmaps off, except for stored bitmaps of disks that it copies. So libvirt's SIGTERM is delayed for a moment.
 */
#include "handover.h"

#include <glob.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/pidfd.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/json.h"
#include "power.h"
#include "ringctl/capture/export.h"
#include "sys/os/child.h"
#include "sys/os/intercept.h"
#include "sys/os/qmp.h"

#define SECONDS 7 /* after ten, libvirt sends SIGKILL */
#define MONITOR "/monitor.sock"

/* Each disk has one among the results, followed by its struct changes. */
struct result {
	struct path file;
	struct stat st;
	size_t size; /* of the changes */
};

/* --- in the last moment of QEMU; this process frees nothing --------------------------------------- */

/*
 * libvirt passes no command on while it waits for the end, and QEMU's monitor has one client at a time. So that
 * connection is closed, as libvirt expects anyway. Returns the path of the monitor; NULL: it was not found.
 */
static const char *free_monitor(pid_t qemu)
{
	const int process = pidfd_open(qemu, 0);
	glob_t files = {0};
	path_glob(&files, GLOB_NOSORT, "/proc/%d/fd/*", (int)qemu);
	for (size_t i = 0; i < files.gl_pathc; i++) {
		const char *link = files.gl_pathv[i];
		struct sockaddr_un own = {0}, peer;
		const int fd = S_ISSOCK(path_stat("%s", link).st_mode)
				       ? pidfd_getfd(process, (int)strtol(strrchr(link, '/') + 1, NULL, 10), 0)
				       : -1;
		const bool found = fd >= 0 && getsockname(fd, (void *)&own, &(socklen_t){sizeof own - 1}) == 0 &&
				   own.sun_family == AF_UNIX && ends_with(own.sun_path, MONITOR) &&
				   getpeername(fd, (void *)&peer, &(socklen_t){sizeof peer}) == 0 &&
				   shutdown(fd, SHUT_RDWR) == 0;
		fd_close(fd);
		if (found)
			return xstrdup(own.sun_path);
	}
	return NULL;
}

/* Returns what a command has returned; NULL: it has failed. */
static struct json_object *ask(int monitor, const char *command, struct json_object *arguments)
{
	const char *line = qmp_execute(monitor, MONITOR, command,
				       arguments ? json_object_to_json_string(arguments) : NULL, 1000 * SECONDS, NULL);
	return line ? json_object_object_get(json_tokener_parse(line), "return") : NULL;
}

/* QEMU has finished all requests before it tells one of these. A request sets its bits only at its end. */
static bool has_stopped(int monitor)
{
	static const char *const states[] = {"shutdown", "paused", "postmigrate", "prelaunch", NULL};
	const char *state = json_string(ask(monitor, "query-status", NULL), "status");
	for (size_t i = 0; states[i]; i++)
		if (strcmp(state, states[i]) == 0)
			return true;
	return false;
}

static bool start_server(int monitor, const char *socket)
{
	struct json_object *request = json_object_new_object(), *address = json_put_object(request, "addr");
	json_put_string(address, "type", "unix");
	json_put_string(json_put_object(address, "data"), "path", socket);
	return ask(monitor, "nbd-server-start", request);
}

/* After a migration, the disk's own node answers no question about a bitmap. An empty one of its size does. */
static bool export_bitmap(int monitor, const char *name, const char *node, const struct changes *changes)
{
	struct json_object *empty = json_object_new_object(), *request = json_object_new_object();
	json_put_string(empty, "driver", "null-co");
	json_put_string(empty, "node-name", name);
	json_put_number(empty, "size", (int64_t)changes->bytes);
	json_put_string(request, "type", "nbd");
	json_put_string(request, "id", name);
	json_put_string(request, "node-name", name);
	json_object_array_add(json_put_array(request, "bitmaps"), changes_bitmap_on(node, changes->present.s));
	return ask(monitor, "blockdev-add", empty) && ask(monitor, "block-export-add", request);
}

static bool add_dirty(struct changes *changes, const char *socket, const char *name)
{
	const size_t count = chunks_in(changes->bytes);
	bool *dirty = xcalloc(count + 1, sizeof *dirty);
	struct nbd_export *bitmap = export_open(socket, name, changes->present.s, NULL);
	const bool known = bitmap && export_mark(bitmap, dirty, 0, count, NULL) == 0;
	export_close(bitmap);
	for (size_t i = 0; i < count; i++)
		if (dirty[i])
			changes_add(changes, i);
	free(dirty);
	return known;
}

/* Returns the changes of the node's file, if their present tracker is a bitmap that covers all of the node. */
static struct changes *tracked_by(const struct agent *agent, struct json_object *node, struct result *result)
{
	struct json_object *bitmap;
	result->file = path_format("%s", json_string(node, "file"));
	struct changes *changes =
		stat(result->file.s, &result->st) == 0 ? changes_read(agent->root, agent->volume, &result->st) : NULL;
	if (!changes ||
	    changes->bytes != (uint64_t)json_int(json_member(node, "image", json_type_object), "virtual-size"))
		return NULL;
	result->size = changes_size(changes->bytes);
	for (size_t i = 0; (bitmap = json_item(node, "dirty-bitmaps", i)); i++)
		if (strcmp(json_string(bitmap, "name"), changes->present.s) == 0 && json_true(bitmap, "recording"))
			return changes;
	return NULL;
}

/* The socket is in libvirt's folder for this QEMU, the only place where AppArmor lets it make one. */
static int read_bitmaps(const void *user)
{
	const struct handover_out *out = user;
	const char *path = free_monitor(out->qemu);
	const int monitor = path ? qmp_open(path, 1000 * SECONDS, NULL) : -1;
	if (monitor < 0 || !has_stopped(monitor))
		return -1;
	const char *socket = xasprintf("%.*s/changes", (int)(strlen(path) - strlen(MONITOR)), path);
	struct json_object *all = start_server(monitor, socket) ? ask(monitor, "query-block", NULL) : NULL;
	for (size_t i = 0; all && i < json_object_array_length(all); i++) {
		struct result result;
		struct json_object *node = handover_node(json_object_array_get_idx(all, i));
		struct changes *changes = node ? tracked_by(out->agent, node, &result) : NULL;
		const char *name = xasprintf("ringlet-changes%zu", i);
		if (changes && export_bitmap(monitor, name, json_string(node, "node-name"), changes) &&
		    add_dirty(changes, socket, name) &&
		    (fd_write_all(out->results, &result, sizeof result, -1) < 0 ||
		     fd_write_all(out->results, changes, result.size, -1) < 0))
			return -1;
	}
	return 0;
}

/* --- before and after ------------------------------------------------------------------------------ */

void handover_out_begin(struct handover_out *out, const struct agent *agent, const char *guest)
{
	struct argv disks = handover_disks(agent, guest);
	*out = (struct handover_out){agent, guest, agent_qemu(agent, guest), .child = -1, .results = -1};
	if (disks.count && export_load(NULL) == 0 && (out->results = memfd_create("changes", MFD_CLOEXEC)) >= 0)
		out->child = intercept_start(out->qemu, SECONDS, read_bitmaps, out);
	argv_free(&disks);
}

/* libvirt has given the file back meanwhile, which changes its ctime. A write would have changed its mtime, too. */
static void save(const struct agent *agent, const struct result *result, struct changes *changes)
{
	const struct stat now = path_stat("%s", result->file.s), *then = &result->st;
	if (now.st_ino != then->st_ino || now.st_mtime != then->st_mtime ||
	    now.st_mtim.tv_nsec != then->st_mtim.tv_nsec)
		return;
	changes->present = changes_stamp(&now);
	changes_write(agent->root, agent->volume, &now, changes);
}

void handover_out_end(struct handover_out *out)
{
	struct result result;
	bool more = child_stop(out->child, SIGTERM) == 0 && !agent_qemu(out->agent, out->guest) &&
		    lseek(out->results, 0, SEEK_SET) == 0;
	if (more)
		power_await_libvirt(out->agent, out->guest);
	while (more && fd_read_all(out->results, &result, sizeof result, -1) == sizeof result) {
		struct changes *changes = xmalloc(result.size);
		if ((more = fd_read_all(out->results, changes, result.size, -1) == (ssize_t)result.size))
			save(out->agent, &result, changes);
		free(changes);
	}
	fd_close(out->results);
}
