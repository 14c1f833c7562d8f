/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "drives.h"

#include <errno.h>
#include <json-c/json.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/json.h"
#include "domain.h"
#include "ringctl/capture/changes.h"
#include "sys/virt/hypervisor.h"

#define SECONDS 90	  /* for all drives; requests that are on their way have to end first */
#define CARRIER "carrier" /* a bitmap on the file's node, which sees all writes from then on */
#define PROFILE "libvirt-%s"

/* --- in the process that talks to libvirt ------------------------------------------------------ */

/* NULL: there is no such block node. */
static struct json_object *find_node(struct json_object *nodes, const char *name)
{
	for (size_t i = 0; i < json_object_array_length(nodes); i++)
		if (strcmp(json_string(json_object_array_get_idx(nodes, i), "node-name"), name) == 0)
			return json_object_array_get_idx(nodes, i);
	return NULL;
}

static struct json_object *named(const char *name)
{
	struct json_object *node = json_object_new_object();
	json_put_string(node, "node-name", name);
	return node;
}

/* below: NULL for the file itself, else the node that this one only passes on. */
static bool add_node(struct hypervisor *h, const struct domain_drive *drive, const char *name, const char *below)
{
	struct json_object *node = named(name), *cache = json_object_new_object();
	json_put_string(node, "driver", below ? "raw" : "file");
	json_put_string(node, below ? "file" : "filename", below ? below : drive->file);
	if (!below)
		json_put_string(node, "aio", drive->aio ? drive->aio : "threads");
	json_put_bool(node, "read-only", drive->read_only);
	json_put_string(node, "discard", drive->unmap ? "unmap" : "ignore");
	json_put_bool(cache, "direct", drive->direct);
	json_object_object_add(node, "cache", cache);
	return hypervisor_monitor(h, "blockdev-add", node);
}

static bool set_drive(struct hypervisor *h, const struct domain_drive *drive, const char *node)
{
	struct json_object *arguments = json_object_new_object();
	json_put_string(arguments, "path", drive->device);
	json_put_string(arguments, "property", "drive");
	json_put_string(arguments, "value", node);
	return hypervisor_monitor(h, "qom-set", arguments);
}

/* thread: NULL for the main loop. */
static bool set_thread(struct hypervisor *h, const char *node, struct json_object *thread)
{
	struct json_object *arguments = named(node);
	json_object_object_add(arguments, "iothread", json_member(thread, "id", json_type_string));
	return hypervisor_monitor(h, "x-blockdev-set-iothread", arguments);
}

/*
 * A device takes only a node that is in its own thread. That is the main loop until the guest's driver has started it,
 * and again while the guest is paused. QEMU does not tell which it is, so each is tried.
 */
static bool attach(struct hypervisor *h, const struct domain_drive *drive, const char *node)
{
	if (set_drive(h, drive, node))
		return true;
	struct json_object *threads = hypervisor_monitor(h, "query-iothreads", json_object_new_object());
	const size_t count = threads ? json_object_array_length(threads) : 0;
	for (size_t i = 0; count && i <= count; i++) {
		text_free(&h->answer);
		if (set_thread(h, node, json_object_array_get_idx(threads, i)) && set_drive(h, drive, node))
			return true;
	}
	return false;
}

/* Makes a bitmap unless it exists, and adds the bits of another (NULL: none). QEMU does both or neither. */
static bool fill_bitmap(struct hypervisor *h, const char *node, const char *name, bool exists, struct json_object *from)
{
	struct json_object *all = json_object_new_object(), *actions = json_put_array(all, "actions"), *action, *data;
	if (!exists) {
		json_put_string(action = json_add_object(actions), "type", "block-dirty-bitmap-add");
		json_object_object_add(action, "data", data = changes_bitmap_on(node, name));
		json_put_number(data, "granularity", CHUNK);
	}
	if (from) {
		json_put_string(action = json_add_object(actions), "type", "block-dirty-bitmap-merge");
		json_put_string(data = json_put_object(action, "data"), "node", node);
		json_put_string(data, "target", name);
		json_object_array_add(json_put_array(data, "bitmaps"), from);
	}
	const bool done = hypervisor_monitor(h, "transaction", all);
	text_free(&h->answer);
	return done;
}

/*
 * libvirt goes on using its name for the drive's node, so a node of that name has to be there again in the end. This
 * goes on wherever an earlier try has ended, but only the first one carries the dirty bitmap of backups over.
 */
static bool use_file(struct hypervisor *h, struct json_object *nodes, const struct domain_drive *drive)
{
	struct json_object *old = find_node(nodes, drive->node), *seen = json_item(old, "dirty-bitmaps", 0);
	const char *file = xasprintf("ringlet-%s", drive->target), *driver = json_string(old, "drv");
	const char *bitmap = json_string(seen, "name");
	const bool first = !find_node(nodes, file), exported = strcmp(driver, "nbd") == 0;
	if (first && !add_node(h, drive, file, NULL))
		return false;
	bool carries = first && exported && json_true(seen, "recording") && fill_bitmap(h, file, CARRIER, false, NULL);
	if (exported && !attach(h, drive, file))
		return false;
	carries = carries && fill_bitmap(h, file, CARRIER, true, changes_bitmap_on(drive->node, bitmap));
	if ((exported && !hypervisor_monitor(h, "blockdev-del", named(drive->node))) ||
	    (strcmp(driver, "raw") != 0 && !add_node(h, drive, drive->node, file)) || !attach(h, drive, drive->node))
		return false;
	if (carries)
		fill_bitmap(h, drive->node, bitmap, false, changes_bitmap_on(file, CARRIER));
	return true;
}

static struct json_object *all_nodes(struct hypervisor *h)
{
	return hypervisor_monitor(h, "query-named-block-nodes", json_tokener_parse("{\"flat\":true}"));
}

static int use_files(struct hypervisor *h)
{
	const struct domain_storage *storage = h->argument;
	struct json_object *nodes = all_nodes(h);
	for (size_t i = 0; nodes && i < storage->drives; i++)
		if (storage->drive[i].exported && !use_file(h, nodes, &storage->drive[i])) {
			if (h->answer.length)
				text_add(&h->answer, " (%s)", storage->drive[i].target);
			return -1;
		}
	if (!nodes || !(nodes = all_nodes(h)))
		return -1;
	for (size_t i = 0; i < json_object_array_length(nodes); i++)
		if (strcmp(json_string(json_object_array_get_idx(nodes, i), "drv"), "nbd") == 0) {
			text_add(&h->answer, "QEMU still uses an export");
			return -1;
		}
	return 0;
}

/* --- what libvirt would have prepared ------------------------------------------------------------ */

static int permit(const struct domain_storage *storage, const char *guest, const char *xml, struct report *report)
{
	char *name = xasprintf(PROFILE, storage->uuid), *profile = xasprintf("/etc/apparmor.d/libvirt/%s", name);
	char *files = domain_convert(xml, DOMAIN_ON_VOLUME, NULL);
	struct run r = {.argv = RUN_ARGV("/usr/lib/libvirt/virt-aa-helper", "--replace", "--uuid", name),
			.input = files,
			.input_length = files ? strlen(files) : 0};
	int result = access(profile, F_OK) == 0 ? run_checked_with(&r, guest, report) : 0;
	free(files);
	free(profile);
	free(name);
	return result;
}

/* xml is to be freed, and so is the storage. */
static int read_storage(struct domain_storage *storage, char **xml, const char *guest, struct report *report)
{
	*storage = (struct domain_storage){0};
	if (hypervisor_xml(guest, 0, xml, report) != 0)
		return -1;
	return domain_storage_read(storage, *xml) < 0 ? report_error(report, guest, "its definition is not understood")
						      : 0;
}

int drives_permit(const char *guest, struct report *report)
{
	struct domain_storage storage;
	char *xml;
	int result = read_storage(&storage, &xml, guest, report) < 0 ? -1 : permit(&storage, guest, xml, report);
	domain_storage_free(&storage);
	free(xml);
	return result;
}

int drives_use_files(const struct agent *agent, const char *guest)
{
	const struct passwd *qemu = *agent->root ? NULL : getpwnam("libvirt-qemu");
	struct domain_storage storage;
	char *xml;
	int result = read_storage(&storage, &xml, guest, agent->report);
	for (size_t i = 0; qemu && i < storage.drives; i++)
		if (storage.drive[i].exported && chown(storage.drive[i].file, qemu->pw_uid, qemu->pw_gid) < 0)
			result = report_error(agent->report, storage.drive[i].file, "%s", strerror(errno));
	if (result == 0)
		result = permit(&storage, guest, xml, agent->report);
	if (result == 0 && hypervisor_do(guest, SECONDS, use_files, &storage, NULL, agent->report) != 0)
		result = -1;
	domain_storage_free(&storage);
	free(xml);
	return result;
}
