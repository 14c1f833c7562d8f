/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "files.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/num.h"
#include "ringctl/import/origin.h"

#define VOLUMES "/vmfs/volumes/"
#define NO_PARENT 0xffffffffUL

/* The host decodes a query twice. What has a meaning there is encoded twice; the rest suits any host. */
static void add_encoded(struct text *url, const char *from, const char *end, bool query)
{
	for (; from < end; from++)
		if (isalnum((unsigned char)*from) || strchr("-._/", *from))
			text_add_bytes(url, from, 1);
		else
			text_add(url, query && strchr("&+%=", *from) ? "%%25%02X" : "%%%02X", (unsigned char)*from);
}

static int refuse_status(struct esxi_client *client, const char *path, int status)
{
	if (status == 404)
		return report_error(client->report, path, "is not on the datastore");
	if (status == 401 || status == 403)
		return report_error(client->report, path, "may not be read by %s (HTTP %d); log in as root",
				    client->user, status);
	return report_error(
		client->report, path,
		"cannot be read (HTTP %d); it is probably locked by a running guest, a backup or another host", status);
}

int esxi_file_get(struct esxi_client *client, const char *path, struct esxi_request *request)
{
	struct text url = TEXT_NULL;
	const char *end = strstr(path, "] ");
	if (*path != '[' || !end)
		return report_error(client->report, path, "is on no datastore");
	text_add(&url, "/folder/");
	add_encoded(&url, end + 2, end + strlen(end), false);
	text_add(&url, "?dcPath=ha-datacenter&dsName=");
	add_encoded(&url, path + 1, end, true);
	request->path = url.s;
	int result = esxi_send(client, request);
	uint64_t renewed_at = UINT64_MAX;
	while (result == 0 && request->status == 401 && renewed_at != request->from) {
		renewed_at = request->from;
		result = esxi_login(client) < 0 ? -1 : esxi_send(client, request);
	}
	request->path = NULL;
	text_free(&url);
	return result == 0 && request->status / 100 != 2 ? refuse_status(client, path, request->status) : result;
}

char *esxi_file_text(struct esxi_client *client, const char *path)
{
	struct esxi_request request = {0};
	const int result = esxi_file_get(client, path, &request);
	char *text = NULL;
	if (result == 0 && request.body.length >= IMPORT_MAX_TEXT)
		report_error(client->report, path,
			     "is too long for a description; export the guest, and import its files");
	else if (result == 0)
		text = kind_text(request.body.s, request.body.length, path, client->report);
	esxi_request_free(&request);
	return text;
}

/* ---- disks ---- */

struct search {
	struct esxi_client *client;
	const struct esxi_inventory *inventory;
	const struct esxi_guest *guest;
	struct esxi_disk *disk;
	unsigned long cid; /* the content id that the next layer must have */
};

#define refuse(search, ...) report_error((search)->client->report, (search)->guest->name, __VA_ARGS__)

/* The path of a file that another one names, to be freed; or NULL. */
static char *resolve(const struct search *search, const char *by, const char *name)
{
	if (*name != '/') {
		const char *end = strstr(by, "] "), *file = end ? end + 2 : by, *slash = strrchr(file, '/');
		return xasprintf("%.*s%s", (int)((slash ? slash + 1 : file) - by), by, name);
	}
	const char *inner = starts_with(name, VOLUMES) ? name + strlen(VOLUMES) : "", *slash = strchrnul(inner, '/');
	char *folder = xstrndup(inner, (size_t)(slash - inner));
	const char *datastore = *slash ? esxi_datastore(search->inventory, folder) : NULL;
	free(folder);
	if (!datastore)
		refuse(search, "needs %s, which is on no datastore of this host", name);
	return datastore ? xasprintf("[%s] %s", datastore, slash + 1) : NULL;
}

static int add_extent(const struct search *search, const char *by, const struct vmdk_extent *line)
{
	struct esxi_disk *disk = search->disk;
	struct esxi_request request = {.head = true};
	if (strstr(line->file, "://"))
		return refuse(search, ESXI_NO_FILES);
	struct esxi_extent extent = {.path = resolve(search, by, line->file)};
	if (!extent.path)
		return -1;
	const bool locked = search->guest->refusal; /* then only the descriptor tells a size, and not a snapshot's */
	int result = locked ? 0 : esxi_file_get(search->client, extent.path, &request);
	char *length = esxi_header(&request, "Content-Length"), *date = esxi_header(&request, "Last-Modified");
	if (locked)
		extent.size = line->flat ? line->end : 0;
	else if (result == 0 && !num_parse(length, line->flat ? line->end : 1, 1ULL << 50, &extent.size))
		result = report_error(search->client->report, extent.path, "is shorter than its descriptor says");
	text_add(&disk->version, "%s %s %s\n", extent.path, length, date);
	disk->bytes += extent.size;
	disk->extent = xrealloc(disk->extent, (disk->extents + 1) * sizeof extent);
	disk->extent[disk->extents++] = extent;
	free(date);
	free(length);
	esxi_request_free(&request);
	return result;
}

static int add_extents(const struct search *search, struct text *descriptor, const char *path, const char *text)
{
	struct esxi_disk *disk = search->disk;
	struct vmdk_extent line;
	int found, count = 0;
	while ((found = kind_extent(&line, &text)) > 0 && disk->extents < IMPORT_MAX_MEMBERS) {
		text_add(descriptor, "RW %" PRIu64 " %s \"" ESXI_EXTENT "\"", (line.end - line.start) / SECTOR,
			 line.type, disk->extents);
		text_add(descriptor, strcmp(line.type, "FLAT") == 0 ? " %" PRIu64 "\n" : "\n", line.start / SECTOR);
		if (add_extent(search, path, &line) < 0)
			return -1;
		disk->size += disk->layers ? 0 : line.end - line.start;
		disk->flat =
			++count == 1 && line.flat && !line.start && disk->extent[disk->extents - 1].size == disk->size;
	}
	return found || !count
		       ? refuse(search, "has %s, whose extents cannot be read here; clone it by vmkfstools -i", path)
		       : 0;
}

/* *parent: the path of the layer below, to be freed; it stays NULL for the base. */
static int add_layer(struct search *search, const char *path, const char *text, char **parent)
{
	struct esxi_disk *disk = search->disk;
	struct pairs pairs = pairs_read(text, '=');
	struct text descriptor = TEXT_NULL;
	const char *hint = pairs_get(&pairs, "parentfilenamehint");
	const unsigned long cid = strtoul(pairs_get(&pairs, "cid"), NULL, 16),
			    expected = disk->layers ? search->cid : cid;
	search->cid = *hint ? strtoul(pairs_get(&pairs, "parentcid"), NULL, 16) : NO_PARENT;
	text_add(&descriptor, "# Disk DescriptorFile\nversion=1\nCID=%08lx\nparentCID=%08lx\ncreateType=\"vmfs\"\n",
		 cid, search->cid);
	if (*hint)
		text_add(&descriptor, "parentFileNameHint=\"" ESXI_LAYER "\"\n", disk->layers + 1);
	text_add(&disk->version, "%s %s\n%s\n", search->client->host, path, text);
	int result;
	if (*pairs_get(&pairs, "encryption.keysafe"))
		result = refuse(search, ESXI_ENCRYPTED);
	else if (cid != expected)
		result = refuse(search, "has a broken chain of snapshots: %s has changed since its snapshot was taken",
				path);
	else if (*hint && disk->layers == IMAGE_SNAPSHOTS)
		result = refuse(search, "has more than %d snapshots; delete some on ESXi first", IMAGE_SNAPSHOTS);
	else
		result = add_extents(search, &descriptor, path, text);
	disk->descriptor[disk->layers++] = text_take(&descriptor);
	if (result == 0 && *hint) {
		*parent = resolve(search, path, hint);
		result = *parent ? 0 : -1;
	}
	pairs_free(&pairs);
	return result;
}

int esxi_disk_find(struct esxi_disk *disk, struct esxi_client *client, const struct esxi_inventory *inventory,
		   const struct esxi_guest *guest, const char *name)
{
	struct search search = {client, inventory, guest, disk, 0};
	*disk = (struct esxi_disk){.path = resolve(&search, guest->vmx, name)};
	int result = -1;
	for (char *path = disk->path ? xstrdup(disk->path) : NULL; path;) {
		char *text = esxi_file_text(client, path), *parent = NULL;
		result = text ? add_layer(&search, path, text, &parent) : -1;
		free(text);
		free(path);
		path = parent;
	}
	return result;
}

void esxi_disk_free(struct esxi_disk *disk)
{
	for (unsigned i = 0; i < disk->layers; i++)
		free(disk->descriptor[i]);
	for (size_t i = 0; i < disk->extents; i++)
		free(disk->extent[i].path);
	free(disk->extent);
	free(disk->path);
	text_free(&disk->version);
}
