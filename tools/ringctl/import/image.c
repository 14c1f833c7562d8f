/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "image.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/json.h"
#include "base/num.h"
#include "base/read_file.h"
#include "base/text.h"
#include "confine.h"
#include "sys/os/await.h"
#include "sys/os/blocks.h"
#include "sys/os/child.h"
#include "sys/os/progress.h"
#include "sys/os/run.h"
#include "vhdx.h"

#define CHECK_LEAKS 3 /* the exit status of qemu-img check for wasted room, which does no harm */
#define AGAIN "; copy or download it again"

#define refuse(import, src, ...) report_error((import)->report, (src)->label, __VA_ARGS__)

static const struct {
	const char *driver, *name;
} formats[] = {
	[KIND_RAW] = {"raw", "raw"},	     [KIND_QCOW2] = {"qcow2", "qcow2"}, [KIND_VMDK] = {"vmdk", "VMDK"},
	[KIND_VMDK_TEXT] = {"vmdk", "VMDK"}, [KIND_VHDX] = {"vhdx", "VHDX"},	[KIND_VHD] = {"vpc", "VHD"},
	[KIND_VHD_FIXED] = {"raw", "VHD"},   [KIND_VDI] = {"vdi", "VDI"},	[KIND_CD] = {"raw", "CD"},
};

void image_free(struct image *image)
{
	free(image->options);
	argv_free(&image->paths);
	*image = (struct image){0};
}

/* ---- qemu-img ---- */

/* depth: how many snapshots lie on it. */
static void add_options(struct text *text, const struct source_file *src, unsigned depth)
{
	struct text key = TEXT_NULL;
	uint64_t size = src->size - (src->kind == KIND_VHD_FIXED ? SECTOR : 0);
	text_add(&key, ",");
	while (depth--)
		text_add(&key, "backing.");
	text_add(text, "%sdriver=%s", key.s + !text->length, formats[src->kind].driver);
	text_add(&key, "file.");
	if (src->slice || size != src->size) {
		text_add(text, "%sdriver=raw%soffset=%llu%ssize=%llu", key.s, key.s, (unsigned long long)src->offset,
			 key.s, (unsigned long long)(size + SECTOR - 1) / SECTOR * SECTOR);
		text_add(&key, "file.");
	}
	text_add(text, "%sdriver=%s%sfilename=", key.s, src->device ? "host_device" : "file", key.s);
	for (const char *c = src->path; *c; c++)
		text_add(text, *c == ',' ? ",," : "%c", *c);
	text_free(&key);
}

/* For the disk as it is without the layers above this one. Free it. */
static char *layer_options(const struct image *image, unsigned top)
{
	struct text options = TEXT_NULL;
	for (unsigned i = top; i <= image->snapshots; i++)
		add_options(&options, image->layer[i], i - top);
	return text_take(&options);
}

/* The first line of its errors, without the options that it repeats there. Free it. */
static char *complaint(const struct run *r)
{
	char *line = xstrndup(r->errors, strcspn(r->errors, "\n"));
	const char *why =
		strstr(line, "Could not open 'driver=") && strstr(line, "': ") ? strstr(line, "': ") + 3 : line;
	char *printable = import_printable(*why && r->status >= 0 ? why : r->reason);
	free(line);
	return printable;
}

/* qemu-img may open this file from now on. */
static void admit(struct image *image, const struct source_file *file)
{
	argv_add(&image->paths, "%s", file->path);
	image->file_bytes += file->size;
}

/* Each layer has caches of up to 48 MiB. To check a qcow2 takes two bytes for each cluster, which may be small. */
static struct confinement confinement_of(const struct image *image)
{
	return (struct confinement){image->paths, .memory = (1ULL << 30) + (image->snapshots + 1ULL) * (64 << 20) +
							    image->file_bytes / 4096};
}

/* Returns what it printed, to free. NULL: see the report. */
static char *ask(struct import *import, const struct source_file *src, struct confinement confinement,
		 const char *const *argv)
{
	struct run r = {.argv = argv, .seconds = 3600, .stop = &await_cancelled};
	char *output = run_confined(&r, &confinement) == 0 || r.status == CHECK_LEAKS ? xstrdup(r.output) : NULL;
	char *why = output ? NULL : complaint(&r);
	if (why && (r.status < 0 || strstr(why, " lock")))
		refuse(import, src, "%s%s", why, r.status < 0 ? "" : "; shut down the machine that uses it");
	else if (why && strstr(why, "replayed"))
		refuse(import, src,
		       "was not closed properly; start and shut down its machine on the old host, and copy it again");
	else if (why && strstr(why, "Replaying journal"))
		refuse(import, src,
		       "has a snapshot that was not closed properly; delete the snapshots in VMware first");
	else if (why && src->kind == KIND_VHDX && strstr(why, "not supported"))
		refuse(import, src, "is a checkpoint; delete the checkpoints in Hyper-V, and export again");
	else if (why)
		refuse(import, src, "is a %s image, but cut off or damaged (%s)" AGAIN, formats[src->kind].name, why);
	free(why);
	run_free(&r);
	return output;
}

/* qemu-img info does not open the base of a snapshot. */
static struct json_object *info_of(const struct image *image, struct import *import, const struct source_file *src)
{
	struct text options = TEXT_NULL;
	add_options(&options, src, 0);
	char *output = ask(import, src, confinement_of(image),
			   RUN_ARGV("qemu-img", "info", "--output=json", "--image-opts", options.s));
	struct json_object *info = output ? json_tokener_parse(output) : NULL;
	if (output && !info)
		refuse(import, src, "qemu-img gives no information about it");
	free(output);
	text_free(&options);
	return info;
}

static struct json_object *specific(struct json_object *info)
{
	return json_member(json_member(info, "format-specific", json_type_object), "data", json_type_object);
}

/* ---- VMware's files ---- */

char *image_descriptor_name(const char *name)
{
	const char *dash = strrchr(name, '-');
	if (!dash || !ends_with(name, ".vmdk"))
		return NULL;
	size_t digits = dash[1] == 's' || dash[1] == 'f' ? strspn(dash + 2, "0123456789") : 0;
	bool part = (digits >= 3 && dash[2 + digits] == '.') || strcmp(dash, "-flat.vmdk") == 0 ||
		    strcmp(dash, "-delta.vmdk") == 0 || strcmp(dash, "-sesparse.vmdk") == 0;
	return part ? xasprintf("%.*s.vmdk", (int)(dash - name), name) : NULL;
}

/* Flat data can be any bytes. So it must at least be called a VMDK, or a descriptor could name a key beside it. */
static int take_extent(struct image *image, struct import *import, const struct source_file *src,
		       const struct vmdk_extent *extent, bool first)
{
	const struct source_file *part = source_file_beside(import, src, extent->file);
	if (!part)
		return -1;
	image->used += part->used;
	admit(image, part);
	image->flat = first && extent->flat && !extent->start && extent->end == part->size ? part : NULL;
	if (extent->flat ? part->kind != KIND_RAW && !ends_with(part->name, ".vmdk")
			 : (part->kind != KIND_VMDK && part->kind != KIND_VMDK_PART) || part->problem)
		return refuse(import, src, "takes its data from %s, which is no part of a VMDK", part->name);
	return extent->flat && part->size < extent->end ? refuse(import, part, "is cut off" AGAIN) : 0;
}

static int take_extents(struct image *image, struct import *import, const struct source_file *src)
{
	struct vmdk_extent extent;
	char *bytes = source_file_bytes(import, src);
	const char *text = bytes;
	int result = bytes ? 0 : -1, found;
	if (bytes && kind_is_bloated(bytes))
		result = refuse(import, src, "has far more lines or blanks than the descriptor of a VMDK");
	for (int n = 0; result == 0 && (found = kind_extent(&extent, &text)); n++)
		result = found < 0 || n == IMPORT_MAX_MEMBERS
				 ? refuse(import, src,
					  "has extents that cannot be read here, such as a raw "
					  "device; clone it in VMware first")
				 : take_extent(image, import, src, &extent, n == 0);
	free(bytes);
	return result;
}

static const char *last_part(const char *path)
{
	const char *last = path;
	for (; *path; path++)
		if (*path == '/' || *path == '\\')
			last = path + 1;
	return last;
}

static bool names_base(char *descriptor, size_t length, const char *base)
{
	static const char key[] = "parentFileNameHint=\"";
	char *hint = memmem(descriptor, length, key, strlen(key));
	if (!hint)
		return false;
	hint += strlen(key);
	hint[strcspn(hint, "\"")] = '\0';
	return strcmp(last_part(hint), base) == 0;
}

/* The file is a VMDK that names this base: as QEMU reads it, or in the encoding that it declares. */
static bool lies_on(const char *folder, const char *file, const char *base)
{
	static const char title[] = "# Disk DescriptorFile";
	char head[8192] = "";
	int fd = open(path_format("%s/%s", folder, file).s, O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOFOLLOW);
	const bool is_read = fd >= 0 && read(fd, head, sizeof head - 1) > 0;
	fd_close(fd);
	if (!is_read)
		return false;
	const char *descriptor = memmem(head, sizeof head, title, strlen(title));
	char *decoded = descriptor ? kind_text(descriptor, strlen(descriptor), file, NULL) : NULL;
	const bool lies =
		names_base(head, sizeof head, base) || (decoded && names_base(decoded, strlen(decoded), base));
	free(decoded);
	return lies;
}

/* Hyper-V calls a checkpoint of NAME.vhdx NAME_GUID.avhdx. */
static bool is_checkpoint(const char *file, const char *base)
{
	const char *dot = strrchr(base, '.'), *own = strrchr(file, '.');
	size_t stem = dot ? (size_t)(dot - base) : 0;
	return stem && own && strncasecmp(own, ".avhd", 5) == 0 && strncmp(file, base, stem) == 0 &&
	       file[stem] == '_' && own - file == (ptrdiff_t)stem + 37;
}

/* A base holds the data of the day when its snapshot was taken, and nothing in it says so. */
static int refuse_if_outdated(struct import *import, const struct source_file *src)
{
	char *folder = folder_of(src->path);
	DIR *dir = src->slice ? NULL : opendir(folder);
	const char *base = last_part(src->name);
	int result = 0;
	for (struct dirent *entry; dir && result == 0 && (entry = readdir(dir));) {
		char *file = import_printable(entry->d_name);
		if (is_checkpoint(file, base))
			result = refuse(
				import, src,
				"is outdated: the checkpoint %s has newer data; delete the checkpoints in Hyper-V, "
				"and export again",
				file);
		else if (ends_with(file, ".vmdk") && lies_on(folder, file, base))
			result = refuse(
				import, src,
				"is outdated: the snapshot %s has newer data; import that file or the .vmx. For the "
				"old data, move the snapshot to another folder",
				file);
		free(file);
	}
	if (dir)
		closedir(dir);
	free(folder);
	return result;
}

/* ---- is it whole? ---- */

/*
 * qemu-img check overlooks a file that ends within its last cluster. A snapshot gets an empty base here, because the
 * map would walk through all layers below it again.
 */
static int check_end(const struct image *image, struct import *import, const struct source_file *src)
{
	struct text options = TEXT_NULL;
	add_options(&options, src, 0);
	if (src != image->layer[image->snapshots]) {
		add_options(&options, &(struct source_file){.kind = KIND_RAW, .path = src->path, .device = src->device},
			    1);
		text_add(&options, ",backing.size=0");
	}
	char *map = ask(import, src, confinement_of(image),
			RUN_ARGV("qemu-img", "map", "--output=json", "--image-opts", options.s)),
	     *rest = map;
	int result = map ? 0 : -1;
	for (char *line; result == 0 && (line = strsep(&rest, "\n"));) {
		struct json_object *range = strchr(line, '{') ? json_tokener_parse(strchr(line, '{')) : NULL;
		if (json_member(range, "offset", json_type_int) && !json_int(range, "depth") &&
		    json_true(range, "data") &&
		    (uint64_t)json_int(range, "offset") + (uint64_t)json_int(range, "length") > src->size)
			result = refuse(import, src, "is a %s image, but cut off" AGAIN, formats[src->kind].name);
		json_object_put(range);
	}
	free(map);
	text_free(&options);
	return result;
}

/* QEMU reads zeros beyond the end of these formats. It notices by itself if a VHD or VHDX is cut off. */
static int check(const struct image *image, struct import *import, const struct source_file *src, const char *options,
		 bool compressed)
{
	if (src->kind != KIND_QCOW2 && src->kind != KIND_VMDK && src->kind != KIND_VMDK_TEXT)
		return 0;
	char *output = ask(import, src, confinement_of(image), RUN_ARGV("qemu-img", "check", "--image-opts", options));
	int result = output ? 0 : -1;
	free(output);
	if (result == 0 && src->kind != KIND_VMDK_TEXT && !compressed && src->size % 65536)
		result = check_end(image, import, src);
	return result;
}

static int read_partitions(struct image *image, struct import *import)
{
	int fd = memfd_create("head", MFD_CLOEXEC);
	char *from = xasprintf("if=%s", image->options), *to = xasprintf("of=/proc/self/fd/%d", fd);
	struct confinement confinement = confinement_of(image);
	confinement.inherited = fd;
	char *output = ask(import, image->src, confinement,
			   RUN_ARGV("qemu-img", "dd", "--image-opts", "-O", "raw", "bs=65536", "count=1", from, to));
	uint8_t *head = xcalloc(KIND_HEAD, 1);
	int result = output ? 0 : -1;
	if (output && fd_read_all(fd, head, KIND_HEAD, 0) > 0)
		image->table = kind_partitions(head);
	close(fd);
	free(head);
	free(output);
	free(to);
	free(from);
	return result;
}

/*
 * These formats may be compressed, so the size of their files says little. qemu-img measures the data only for a new
 * qcow2, and both its figures include the same tables.
 */
static int count_data(struct image *image, struct import *import)
{
	enum kind kind = image->src->kind;
	if (!import->thin || (kind != KIND_QCOW2 && kind != KIND_VMDK && kind != KIND_VMDK_TEXT))
		return 0;
	if (image->flat && image->snapshots) { /* not compressed, and measuring each grain can take hours */
		image->used = image->used < image->size ? image->used : image->size;
		return 0;
	}
	char *output =
		ask(import, image->src, confinement_of(image),
		    RUN_ARGV("qemu-img", "measure", "--output=json", "-O", "qcow2", "--image-opts", image->options));
	if (!output)
		return -1;
	struct json_object *sizes = json_tokener_parse(output);
	uint64_t holes = (uint64_t)(json_int(sizes, "fully-allocated") - json_int(sizes, "required"));
	image->used = holes < image->size ? image->size - holes : 0;
	json_object_put(sizes);
	free(output);
	return 0;
}

/* ---- opening ---- */

/* --format raw is for what a person has named. Else a stranger's description could make a disk of any file. */
static void force_raw(const struct import *import, struct source_file *src)
{
	if (import->raw && src->size && src->kind <= KIND_FOREIGN)
		src->kind = KIND_RAW, src->problem = NULL;
}

static void presume_raw(struct import *import, struct source_file *src)
{
	if (!source_file_seems_raw(src))
		return;
	report_warning(import->report, src->label, "%s",
		       src->kind == KIND_LUKS
			       ? "is encrypted by LUKS, and is taken as a raw disk that the guest has to unlock"
			       : "has no partition table, boot code or file system, and is taken as a blank or "
				 "encrypted raw disk; if it is neither, copy it again");
	src->kind = KIND_RAW, src->problem = NULL;
}

static int check_kind(struct import *import, struct source_file *src)
{
	if (src->problem)
		return refuse(import, src, "%s", src->problem);
	if (src->kind == KIND_VMDK_PART)
		return refuse(import, src, "is only a part of a VMDK; name the small .vmdk that describes it");
	if (src->kind < KIND_RAW)
		return refuse(import, src, "is %s, not a disk image",
			      kind_is_description(src->kind) ? "the description of a machine" : "packed or an archive");
	return 0;
}

static bool is_allowed_base(const struct import *import, const char *name)
{
	for (unsigned i = 0; i < import->bases; i++)
		if (strcmp(last_part(import->base[i]), last_part(name)) == 0)
			return true;
	return false;
}

/* Nothing proves that a qcow2 belongs to its base. So it must have come with that, or a person must name it. */
static struct source_file *backing_file(struct import *import, const struct source_file *src, const char *name)
{
	if (!src->archive && !is_allowed_base(import, name) &&
	    source_file_has_beside(import, src, name + (starts_with(name, "./") ? 2 : 0))) {
		refuse(import, src,
		       "takes data from %s, which was not given; if both belong to this machine, name it with --base",
		       name);
		return NULL;
	}
	struct source_file *base = source_file_beside(import, src, name);
	if (base)
		force_raw(import, base);
	return base;
}

/* VMware often names a base with the folder that it had there. Its content id tells whether it is the right one. */
static struct source_file *base_of(struct import *import, const struct source_file *src, const char *name)
{
	struct source_file *base = src->kind == KIND_QCOW2 ? backing_file(import, src, name)
							   : source_file_beside(import, src, last_part(name));
	if (!base || !(base->slice || base->kind == KIND_VHD_FIXED))
		return base;
	refuse(import, src,
	       "is a snapshot of %s, which cannot be read as it is; unpack both, or merge them on the machine that "
	       "they came from",
	       base->name);
	return NULL;
}

/* QEMU cannot read a VHDX with large logical sectors, and does not tell the size of the physical ones. */
static int take_vhdx_sectors(struct image *image, struct import *import, const struct source_file *src)
{
	const int fd = open(src->path, O_RDONLY | O_CLOEXEC);
	const struct vhdx_sectors sectors = vhdx_sectors(fd, src->offset);
	fd_close(fd);
	image->physical_sector = sectors.physical;
	if (sectors.logical == LARGE_SECTOR)
		return refuse(import, src,
			      "has logical sectors of 4096 bytes, and such a VHDX cannot be read here; attach it in "
			      "Windows (Mount-VHD -ReadOnly), copy that whole disk into a raw file, and import this");
	return 0;
}

/* Follows the snapshots down to their base. Returns the number of layers; -1: see the report. */
static int find_layers(struct image *image, struct import *import, struct source_file *src, bool *compressed)
{
	bool alike = true; /* all layers are VMDKs of one size */
	int64_t wanted = -1;
	for (int n = 0; n <= IMAGE_SNAPSHOTS; n++) {
		if (check_kind(import, src) < 0 ||
		    (src->kind == KIND_VHDX && take_vhdx_sectors(image, import, src) < 0))
			return -1;
		admit(image, src);
		image->flat = src->kind == KIND_RAW ? src : NULL;
		if (src->kind == KIND_VMDK_TEXT && take_extents(image, import, src) < 0)
			return -1;
		struct json_object *info = info_of(image, import, src);
		if (!info)
			return -1;
		const char *name = json_string(info, "backing-filename");
		bool vmdk = json_member(specific(info), "cid", json_type_int), last = !*name;
		compressed[n] = strcmp(json_string(specific(info), "create-type"), "streamOptimized") == 0;
		image->layer[n] = src;
		image->snapshots = (unsigned)n;
		image->size = n ? image->size : (uint64_t)json_int(info, "virtual-size");
		image->used += src->used;
		alike &= vmdk && image->size == (uint64_t)json_int(info, "virtual-size");
		if (n && !alike)
			image->flat = NULL;
		if (wanted >= 0 && (!vmdk || wanted != json_int(specific(info), "cid")))
			src = (refuse(import, src, "has changed since its snapshot %s was taken, or is another disk",
				      image->layer[n - 1]->name),
			       NULL);
		else if (!last)
			src = base_of(import, src, name);
		wanted = vmdk ? json_int(specific(info), "parent-cid") : -1;
		json_object_put(info);
		if (!src || last)
			return src ? n + 1 : -1;
	}
	return refuse(import, image->src, "has more than %d snapshots; merge them first", IMAGE_SNAPSHOTS);
}

static int check_size(const struct image *image, struct import *import)
{
	const struct source_file *src = image->src;
	if (!image->size || image->size % SECTOR)
		return refuse(import, src, "holds %llu bytes; a disk has whole sectors of 512 bytes",
			      (unsigned long long)image->size);
	if (src->kind != KIND_RAW || import->raw)
		return 0;
	if (image->table.end > image->size)
		return refuse(import, src, "is cut off: %s of its partitions are missing" AGAIN ", or add --format raw",
			      size_text(image->table.end - image->size).s);
	if (src->size % SECTOR)
		return refuse(import, src, "is cut off within a sector" AGAIN ", or add --format raw");
	return 0;
}

/* given: a person has named the file, or the archive that holds it. */
static int open_disk(struct image *image, struct import *import, struct source_file *src, bool given)
{
	bool compressed[IMAGE_SNAPSHOTS + 1];
	image->src = src = source_file_unpack(import, src);
	if (!src || src->sealed)
		return src ? 0 : -1;
	if (given)
		force_raw(import, src);
	presume_raw(import, src);
	if (!given && src->size && src->kind <= KIND_LUKS)
		return refuse(
			import, src,
			"is no known disk image; if it is a raw disk all the same, name it yourself: ringctl guest "
			"import NAME DISK... --definition FILE --format raw");
	int count = find_layers(image, import, src, compressed);
	for (int top = count - 1; top >= 0; top--) {
		free(image->options);
		image->options = layer_options(image, (unsigned)top);
		if (check(image, import, image->layer[top], image->options, compressed[top]) < 0)
			return -1;
	}
	if (count < 0 || (image->size && read_partitions(image, import) < 0))
		return -1;
	image->format = formats[src->kind].name;
	return check_size(image, import) < 0 ? -1 : count_data(image, import);
}

int image_open(struct image *image, struct import *import, struct source_file *src)
{
	return open_disk(image, import, src, src->archive);
}

int image_open_cd(struct image *image, struct import *import, struct source_file *src)
{
	struct text options = TEXT_NULL;
	src = source_file_unpack(import, src);
	if (!src || (!src->sealed && src->kind != KIND_CD))
		return src ? 1 : -1;
	image->src = src;
	if (src->sealed)
		return 0;
	admit(image, src);
	add_options(&options, src, 0);
	image->options = text_take(&options);
	image->size = src->size;
	return 0;
}

int image_open_named(struct image *image, struct import *import, struct source_file *src)
{
	char *whole = src->sealed ? NULL : image_descriptor_name(last_part(src->name));
	bool has = whole && source_file_has_beside(import, src, whole);
	if (has && ends_with(src->name, "-flat.vmdk")) /* the same data */
		src = source_file_beside(import, src, whole);
	else if (has)
		src = (refuse(import, src, "is only a part of a disk; name only %s", whole), NULL);
	free(whole);
	if (!src || (!src->sealed && refuse_if_outdated(import, src) < 0))
		return -1;
	return open_disk(image, import, src, true);
}

/* ---- writing ---- */

bool image_is_ready(const struct image *image)
{
	const struct source_file *src = image->flat;
	return src && src->own && !src->archive && src->size == image->size;
}

static int allocate(const char *path, uint64_t size, struct report *report)
{
	int fd = open(path, O_WRONLY | O_CLOEXEC);
	int error = fd < 0 || blocks_allocate(fd, size) < 0 ? errno : 0;
	fd_close(fd);
	return error ? report_error(report, path, "cannot be written: %s", strerror(error)) : 0;
}

/* A full volume would pause every guest that has a thin disk or a snapshot, and those write meanwhile too. */
struct copy {
	struct progress progress; /* first, for progress_on_output() */
	const char *path;
	char *folder;
	uint64_t reserve; /* bytes that have to stay free */
	volatile sig_atomic_t stop;
};

static void watch_room(void *user)
{
	struct copy *copy = user;
	if (await_cancelled || blocks_available(copy->folder) < copy->reserve)
		copy->stop = 1;
}

static int convert(const struct image *image, const char *const *argv, struct copy copy, struct report *report)
{
	struct run r = {.argv = argv,
			.seconds = PROGRESS_TIMEOUT,
			.stop = &copy.stop,
			.tick = watch_room,
			.heard = progress_on_output,
			.user = &copy};
	struct confinement confinement = confinement_of(image);
	confinement.writable = copy.path;
	int result = run_confined(&r, &confinement);
	progress_end(&copy.progress);
	char *why = result < 0 ? complaint(&r) : NULL;
	if (why && copy.stop && !await_cancelled)
		report_error(report, image->src->label,
			     "was not imported, because the volume was about to fill up; make room, or give another "
			     "--volume");
	else if (why)
		report_error(report, image->src->label,
			     strstr(why, "while reading") ? "is cut off or damaged (%s)" AGAIN : "%s", why);
	free(why);
	run_free(&r);
	return result;
}

/*
 * Through a snapshot of ESXi, qemu-img copies a whole disk in pieces of 512 or 4096 bytes, which can take days. With -B
 * it writes only what the top layer holds, and with -n it opens no file of that name. Only bytes that the snapshots
 * hide are changed. So the path may be their own base, and this may break off and run again.
 * qemu-img commit cannot open SEsparse files.
 */
static int merge_snapshots(const struct image *image, struct copy copy, struct report *report)
{
	struct text target = TEXT_NULL;
	int result = 0;
	add_options(&target, &(struct source_file){.kind = KIND_RAW, .path = (char *)copy.path}, 0);
	text_add(&target, ",file.locking=off");
	copy.progress.verb = "merging a snapshot of ";
	for (unsigned top = image->snapshots; result == 0 && top > 0; top--) {
		char *source = layer_options(image, top - 1);
		result = convert(image,
				 RUN_ARGV("qemu-img", "convert", "-p", "-n", "-B", "base", "-t", "writeback",
					  "--image-opts", "--target-image-opts", source, target.s),
				 copy, report);
		free(source);
	}
	text_free(&target);
	return result;
}

/* A ready file is linked, so that a download of hours is still there if a later step fails. */
static int write_disk(const struct image *image, const char *path, bool thin, uint64_t spare, struct report *report)
{
	struct copy copy = {.progress = {.what = last_part(image->src->name)}, .path = path, .folder = folder_of(path)};
	const uint64_t room = blocks_available(copy.folder);
	const bool ready = image_is_ready(image) && !image->summed, merge = image->flat && image->snapshots;
	char *source = merge ? layer_options(image, image->snapshots) : xstrdup(image->options);
	int result = 0;
	copy.reserve = thin && room > spare ? room - spare : 0;
	if (ready ? link(image->flat->path, path) < 0 : mknod(path, S_IFREG | 0644, 0) < 0)
		result = report_error(report, path, "cannot be written: %s", strerror(errno));
	else if (!ready)
		result = convert(image,
				 RUN_ARGV("qemu-img", "convert", "-p", "-t", "writeback", "--image-opts", "-O", "raw",
					  "-o", thin ? "preallocation=off" : "preallocation=falloc", source, path),
				 copy, report);
	if (result == 0 && merge)
		result = merge_snapshots(image, copy, report);
	if (result == 0 && !thin && (ready || merge))
		result = allocate(path, image->size, report);
	free(source);
	free(copy.folder);
	return result;
}

/* The digest is computed by a second process, while qemu-img reads the same bytes. */
int image_write(const struct image *image, const char *path, bool thin, uint64_t spare, struct report *report)
{
	fflush(stdout);
	pid_t checker = image->summed ? child_start(CHILD_OUTLIVES) : -1;
	if (checker == 0)
		_exit(source_file_verify(image->summed, image->digest, false) != 0);
	const int result = write_disk(image, path, thin, spare, report);
	const int status = result < 0 ? child_stop(checker, SIGKILL) : child_wait(checker);
	if (result < 0 || !image->summed || await_cancelled ||
	    (checker > 0 ? status : source_file_verify(image->summed, image->digest, true)) == 0)
		return result;
	return report_error(report, image->summed->label, "is damaged: it does not match its manifest (.mf)" AGAIN);
}
