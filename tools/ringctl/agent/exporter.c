/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "exporter.h"

#include <errno.h>
#include <json-c/json.h>
#include <netdb.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/json.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/cib/ha_names.h"
#include "sys/os/await.h"
#include "sys/os/clock.h"
#include "sys/os/publish.h"
#include "sys/os/qmp.h"
#include "sys/virt/hypervisor.h"
#include "base/fd.h"

#define PORT "1080%s" /* and the volume's number */
#define TIMEOUT_MS 30000
#define START_SECONDS 20

/* --- the list ------------------------------------------------------------------------------- */

/*
 * Only a disk changes hands by QEMU's lock. A QEMU that starts asks which parts of the UEFI settings are zero, and an
 * export that may not write refuses that. They are written only by the copy of the guest that runs.
 */
struct entry {
	const char *guest, *file;
	bool writable, locked;
};

struct list {
	char *text;
	struct entry *line;
	size_t lines;
};

static struct list list_read(const struct agent *agent)
{
	struct list list = {.text = read_file(agent_path(agent, EXPORT_LIST, agent->volume).s, NULL, 16U << 20)};
	for (char *rest = list.text, *line; (line = strsep(&rest, "\n"));) {
		const char *guest = strsep(&line, " "), *device = strsep(&line, " ");
		if (!strsep(&line, " ") || !line)
			continue;
		list.line = xrealloc(list.line, (list.lines + 1) * sizeof *list.line);
		list.line[list.lines++] =
			(struct entry){guest, line, strcmp(device, "cdrom") != 0, strcmp(device, "disk") == 0};
	}
	return list;
}

static void list_free(struct list *list)
{
	free(list->text);
	free(list->line);
}

/* The first line with that file, of that guest or of any (NULL); NULL: none. */
static const struct entry *list_find(const struct list *list, const char *guest, const char *file)
{
	for (size_t i = 0; i < list->lines; i++)
		if (strcmp(list->line[i].file, file) == 0 && (!guest || strcmp(list->line[i].guest, guest) == 0))
			return &list->line[i];
	return NULL;
}

bool exporter_has(const struct agent *agent, const char *guest, const struct domain_storage *storage)
{
	struct list list = list_read(agent);
	bool all = true;
	for (size_t i = 0; i < storage->drives; i++)
		all = all && list_find(&list, guest, storage->drive[i].file);
	list_free(&list);
	return all;
}

/* A guest that runs on neither node adds nothing. */
static void list_add(struct text *list, const struct agent *agent, const char *target, const char *guest)
{
	struct run there = {.argv = RUN_ARGV("virsh", "dumpxml", guest)};
	struct domain_storage storage = {0};
	char *xml = NULL;
	if (agent_qemu(agent, guest))
		hypervisor_xml(guest, 0, &xml, agent->report);
	else if (agent_run(target, &there) == 0)
		xml = xstrdup(there.output);
	if (xml)
		domain_storage_read(&storage, xml);
	for (const struct domain_drive *d = storage.drive; d && d < storage.drive + storage.drives; d++)
		text_add(list, "%s %s %s %s\n", guest,
			 d->read_only ? "cdrom"
			 : d->flash   ? "flash"
				      : "disk",
			 d->target, d->file);
	domain_storage_free(&storage);
	run_free(&there);
	free(xml);
}

static int list_write(const struct agent *agent, const char *target, char *const *guests)
{
	struct text list = TEXT_NULL;
	struct argv gone = agent_list_away(agent);
	for (size_t i = 0; i < gone.count; i++)
		list_add(&list, agent, target, gone.word[i]);
	for (; guests && *guests; guests++)
		if (!agent_has(agent, *guests, GUEST_AWAY))
			list_add(&list, agent, target, *guests);
	int result = publish(agent_path(agent, EXPORT_LIST, agent->volume).s, list.s, list.length, 0644, agent->report);
	argv_free(&gone);
	text_free(&list);
	return result;
}

/* --- on the node that has the volume -------------------------------------------------------- */

/* verb for ringlet-NAME@rK.KIND. */
static int unit(const struct agent *agent, const char *node, const char *verb, const char *name, const char *kind)
{
	char word[64];
	text_fit(word, sizeof word, "ringlet-%s@%s.%s", name, agent->volume, kind);
	return agent_run_checked(agent, node, &(struct run){.argv = RUN_ARGV("systemctl", verb, word)});
}

/* Its monitor answers only when all exports are there. */
static bool answers(const struct agent *agent)
{
	int fd = qmp_open(agent_path(agent, EXPORT_QMP, agent->volume).s, TIMEOUT_MS, NULL);
	fd_close(fd);
	return fd >= 0;
}

static bool listens(const struct agent *agent)
{
	int fd = qmp_connect(agent_path(agent, EXPORT_QMP, agent->volume).s);
	fd_close(fd);
	return fd >= 0;
}

int exporter_start(const struct agent *agent, const char *target, char *const *guests)
{
	if (listens(agent))
		return 0;
	if (list_write(agent, target, guests) < 0 || unit(agent, NULL, "start", "lend", "service") < 0)
		return -1;
	const struct await wait = await_begin(START_SECONDS, 0.2);
	while (!answers(agent)) /* libvirt would wait for it without end */
		if (!await_more(&wait))
			return report_error(agent->report, NULL,
					    "the disks of %s cannot be exported; see journalctl -u ringlet-lend@%s",
					    agent->volume, agent->volume);
	return 0;
}

int exporter_announce(const struct agent *agent, const char *target)
{
	const struct agent there = {.root = ""};
	const struct path list = agent_path(agent, EXPORT_LIST, agent->volume);
	const struct path from = agent_path(agent, EXPORT_ADDRESS, agent->volume);
	char *text = xasprintf("%s-ring:" PORT "\n", agent->node, agent->volume + 1);
	int result = publish(from.s, text, strlen(text), 0644, agent->report);
	free(text);
	if (result < 0 || agent_upload(agent, target, list.s, agent_path(&there, EXPORT_LIST, agent->volume).s) < 0 ||
	    agent_upload(agent, target, from.s, agent_path(&there, EXPORT_ADDRESS, agent->volume).s) < 0)
		return -1;
	return unit(agent, target, "start", "visit", "socket");
}

/* The export itself is asked for the names of its block nodes. */
static int switch_nodes(const struct agent *agent, int fd, const char *guest, bool writes)
{
	const struct path socket = agent_path(agent, EXPORT_QMP, agent->volume);
	char *line = qmp_execute(fd, socket.s, "query-named-block-nodes", "{\"flat\":true}", TIMEOUT_MS, agent->report);
	struct json_object *answer = line ? json_tokener_parse(line) : NULL;
	struct json_object *nodes = json_member(answer, "return", json_type_array);
	struct list list = list_read(agent);
	int result = nodes ? 0 : -1;
	for (size_t i = 0; result == 0 && i < json_object_array_length(nodes); i++) {
		struct json_object *node = json_object_array_get_idx(nodes, i);
		const struct entry *entry = list_find(&list, guest, json_string(node, "file"));
		if (!entry || !entry->locked)
			continue;
		char *arguments = xasprintf("{\"node-name\":\"%s\",\"active\":%s}", json_string(node, "node-name"),
					    writes ? "true" : "false");
		char *done = qmp_execute(fd, socket.s, "blockdev-set-active", arguments, TIMEOUT_MS, agent->report);
		result = done ? 0 : -1;
		free(done);
		free(arguments);
	}
	list_free(&list);
	json_object_put(answer);
	free(line);
	return result;
}

int exporter_set_writable(const struct agent *agent, const char *guest, bool writes)
{
	if (!writes && !listens(agent))
		return 0;
	int fd = qmp_open(agent_path(agent, EXPORT_QMP, agent->volume).s, TIMEOUT_MS, agent->report);
	if (fd < 0)
		return -1;
	int result = switch_nodes(agent, fd, guest, writes);
	close(fd);
	return result;
}

/* If the target node does not answer, its socket stays, which does no harm. */
void exporter_stop(const struct agent *agent, const char *target)
{
	struct argv gone = agent_list_away(agent);
	bool idle = gone.count == 0, is_here = target && strcmp(target, agent->node) == 0;
	char *socket = xasprintf("ringlet-visit@%s.socket", agent->volume);
	char *service = xasprintf("ringlet-visit@%s.service", agent->volume);
	struct run stop = {.argv = RUN_ARGV("systemctl", "stop", socket, service)};
	if (idle && listens(agent))
		unit(agent, NULL, "stop", "lend", "service");
	if (idle && target)
		agent_run(is_here ? NULL : target, &stop);
	run_free(&stop);
	free(service);
	free(socket);
	argv_free(&gone);
}

/* --- the services ----------------------------------------------------------------------------- */

static void add_object(struct argv *argv, const char *option, struct json_object *object)
{
	argv_pair(argv, option, "%s", json_object_to_json_string_ext(object, JSON_C_TO_STRING_NOSLASHESCAPE));
	json_object_put(object);
}

/* QEMU's names are short and begin with a letter, so they are not made of the guest's. */
static void add_export(struct argv *argv, const struct entry *entry, size_t number, bool target)
{
	struct json_object *node =
		json_tokener_parse("{\"driver\":\"file\",\"aio\":\"native\",\"cache\":{\"direct\":true}}");
	struct json_object *export = json_tokener_parse("{\"type\":\"nbd\"}");
	char name[32];
	snprintf(name, sizeof name, "d%zu", number);
	json_put_string(node, "node-name", name);
	json_put_string(node, "filename", entry->file);
	json_put_bool(node, "read-only", !entry->writable);
	if (target || !entry->locked) /* a migrated guest takes its file while this still has it open */
		json_put_string(node, "locking", "off");
	json_put_string(export, "id", name);
	json_put_string(export, "node-name", name);
	json_put_string(export, "name", entry->file);
	if (entry->writable) {
		json_put_bool(node, "active", target || !entry->locked);
		json_put_bool(export, "writable", true);
		json_put_bool(export, "allow-inactive", true);
		json_put_bool(export, "writethrough", true);
	}
	add_object(argv, "--blockdev", node);
	add_object(argv, "--export", export);
}

static int become(const struct agent *agent, struct argv *argv)
{
	execvp(argv->word[0], argv->word);
	report_error(agent->report, argv->word[0], "cannot be started: %s", strerror(errno));
	argv_free(argv);
	return -1;
}

/* Guests may share a CD, which is exported once. */
static int export_all(const struct agent *agent, bool target)
{
	struct argv argv = ARGV_NULL;
	struct list list = list_read(agent);
	argv_add(&argv, "qemu-storage-daemon");
	if (target)
		argv_pair(&argv, "--nbd-server", "addr.type=fd,addr.str=3,max-connections=0");
	else
		argv_pair(&argv, "--nbd-server",
			  "addr.type=inet,addr.host=%s-ring,addr.port=" PORT ",max-connections=0", agent->node,
			  agent->volume + 1);
	for (size_t i = 0; i < list.lines; i++)
		if (list_find(&list, NULL, list.line[i].file) == &list.line[i])
			add_export(&argv, &list.line[i], i + 1, target);
	if (!target) {
		argv_pair(&argv, "--chardev", "socket,id=c,path=%s,server=on,wait=off",
			  agent_path(agent, EXPORT_QMP, agent->volume).s);
		argv_pair(&argv, "--monitor", "chardev=c");
	}
	list_free(&list);
	return become(agent, &argv);
}

int exporter_run_source(const struct agent *agent)
{
	unlink(agent_path(agent, EXPORT_QMP, agent->volume).s);
	return export_all(agent, false);
}

static bool accepts(const char *host, const char *port)
{
	const struct addrinfo hints = {.ai_family = AF_INET, .ai_socktype = SOCK_STREAM};
	const struct timeval timeout = {.tv_sec = 1};
	struct addrinfo *address;
	if (getaddrinfo(host, port, &hints, &address) != 0)
		return false;
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	bool connected = fd >= 0 && setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout) == 0 &&
			 connect(fd, address->ai_addr, address->ai_addrlen) == 0;
	fd_close(fd);
	freeaddrinfo(address);
	return connected;
}

static bool has_volume(const struct agent *agent)
{
	return access(agent_path(agent, GUESTS_FOLDER, agent->volume).s, F_OK) == 0 &&
	       access(agent_path(agent, AGENT_UNMOUNTING, agent->volume).s, F_OK) < 0;
}

/* Connections wait in the socket until somebody has the volume: a refused guest tries again only after seconds. */
int exporter_run_target(const struct agent *agent)
{
	for (; !has_volume(agent); clock_pause(0.2)) {
		char *from = read_file(agent_path(agent, EXPORT_ADDRESS, agent->volume).s, NULL, 256), host[128],
		     port[8];
		bool exports = from && sscanf(from, "%127[^:]:%7s", host, port) == 2 && accepts(host, port);
		free(from);
		if (!exports)
			continue;
		struct argv argv = ARGV_NULL;
		argv_add(&argv, "/usr/lib/systemd/systemd-socket-proxyd");
		argv_pair(&argv, "--exit-idle-time=10ms", "%s:%s", host, port);
		return become(agent, &argv);
	}
	return export_all(agent, true);
}

/* A connection to a node that lost its power would stay open for a quarter of an hour. */
void exporter_end_proxy(const struct agent *agent)
{
	char *service = xasprintf("ringlet-visit@%s.service", agent->volume);
	char *shown =
		run_output(RUN_ARGV("systemctl", "show", "--property", "MainPID", "--value", service), 0, NULL, NULL);
	pid_t pid = shown ? (pid_t)strtol(shown, NULL, 10) : 0;
	char *name = pid > 0 ? read_file(agent_path(agent, "/proc/%d/comm", pid).s, NULL, 64) : NULL;
	if (name && starts_with(name, "systemd-socket"))
		kill(pid, SIGTERM);
	free(name);
	free(shown);
	free(service);
}
