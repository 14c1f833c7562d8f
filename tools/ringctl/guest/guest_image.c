/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_image.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/json.h"
#include "sys/clock.h"
#include "sys/run.h"

#define LONG (7 * 24 * 3600) /* s; enough for a large image over a slow ring */

#define refuse(report, ...) (report_error(report, __VA_ARGS__), 1)

/* QEMU would take a name with a colon for a protocol, unless a slash comes before it. */
static char *plain(const char *path)
{
	return *path == '/' ? xstrdup(path) : xasprintf("./%s", path);
}

/* ---- looking ---- */

static const char *string_of(struct json_object *object, const char *key)
{
	return json_object_get_string(json_member(object, key, json_type_string));
}

/* An image can name any file of the host, so only files in its own folder are accepted. */
static bool beside(const char *path, const char *other)
{
	const char *slash = strrchr(other, '/');
	char *folder = folder_of(path);
	bool is = !slash || (strlen(folder) == (size_t)(slash - other) && strncmp(folder, other, strlen(folder)) == 0);
	free(folder);
	return is;
}

static struct json_object *data_of(struct json_object *info)
{
	return json_member(json_member(info, "format-specific", json_type_object), "data", json_type_object);
}

static struct json_object *extents_of(struct json_object *info)
{
	return json_member(data_of(info), "extents", json_type_array);
}

static int judge_extents(const char *path, struct json_object *info, struct report *report)
{
	struct json_object *extents = extents_of(info);
	const char *file = string_of(data_of(info), "data-file");
	char *name = plain(path); /* qemu-img names the other files in the same way */
	int result = 0;
	if (file)
		result = refuse(report, path, "keeps its data in another file (%s); convert it with qemu-img first",
				file);
	for (size_t i = 0; extents && i < json_object_array_length(extents) && result == 0; i++) {
		file = string_of(json_object_array_get_idx(extents, i), "filename");
		if (file && !beside(name, file))
			result = refuse(report, path, "takes its data from %s, which is not in the same folder", file);
	}
	free(name);
	return result;
}

static int judge_format(struct guest_image *image, const char *path, struct json_object *info, struct report *report)
{
	static const char *const known[] = {"raw", "qcow2", "vmdk"};
	const char *format = string_of(info, "format"), *backing = string_of(info, "backing-filename");
	size_t i = 0;
	while (i < sizeof known / sizeof *known && format && strcmp(format, known[i]) != 0)
		i++;
	if (!format || i == sizeof known / sizeof *known)
		return refuse(report, path, "has the format %s; only qcow2, raw and vmdk can be imported",
			      format ? format : "unknown");
	if (backing)
		return refuse(report, path,
			      "holds only the differences to %s; merge both into one file first, with qemu-img convert",
			      backing);
	if (json_object_get_boolean(json_member(info, "encrypted", json_type_boolean)))
		return refuse(report, path, "is encrypted");
	snprintf(image->format, sizeof image->format, "%s", format);
	return 0;
}

int guest_image_judge(struct guest_image *image, const char *path, const char *json, struct report *report)
{
	struct json_object *info = json_tokener_parse(json);
	*image = (struct guest_image){0};
	if (!info || !json_object_is_type(info, json_type_object)) {
		json_object_put(info);
		return refuse(report, path, "qemu-img gives no information about it");
	}
	int result = judge_format(image, path, info, report);
	if (result == 0)
		result = judge_extents(path, info, report);
	image->size = (uint64_t)json_object_get_int64(json_member(info, "virtual-size", json_type_int));
	image->used = (uint64_t)json_object_get_int64(json_member(info, "actual-size", json_type_int));
	if (result == 0 && (image->size == 0 || image->size % 512))
		result = refuse(report, path, "has %llu bytes; it needs whole sectors of 512 bytes",
				(unsigned long long)image->size);
	json_object_put(info);
	return result;
}

int guest_image_look(struct guest_image *image, const char *path, struct report *report)
{
	if (access(path, R_OK) < 0)
		return refuse(report, path, "cannot be read");
	char *name = plain(path);
	struct run r = {.argv = RUN_ARGV("qemu-img", "info", "--output=json", name)};
	int result =
		run(&r) == 0 ? guest_image_judge(image, path, r.output, report) : refuse(report, path, "%s", r.reason);
	free(name);
	run_free(&r);
	return result;
}

size_t guest_image_parts(const char *path, char ***parts)
{
	char *name = plain(path);
	struct run r = {.argv = RUN_ARGV("qemu-img", "info", "--output=json", name)};
	struct json_object *info = run(&r) == 0 ? json_tokener_parse(r.output) : NULL, *extents = extents_of(info);
	size_t count = 0, all = extents ? json_object_array_length(extents) : 0;
	*parts = xcalloc(all + 1, sizeof **parts);
	for (size_t i = 0; i < all; i++) {
		const char *file = string_of(json_object_array_get_idx(extents, i), "filename");
		if (file && strcmp(file, name) != 0)
			(*parts)[count++] = xstrdup(file);
	}
	json_object_put(info);
	run_free(&r);
	free(name);
	return count;
}

/* ---- how far it is ---- */

/* On a terminal one line that changes; else a line for each quarter. */
struct progress {
	const char *what; /* "debian.qcow2" */
	double since;
	int said; /* the last quarter that was printed */
	bool line;
};

int guest_image_progress(const char *bytes, size_t length)
{
	while (length && bytes[length - 1] != '(')
		length--;
	unsigned whole, part;
	if (!length || sscanf(bytes + length, "%3u.%2u/100%%", &whole, &part) != 2 || whole > 100)
		return -1;
	return (int)(whole * 10 + part / 10);
}

static void say_left(const struct progress *p, int permille)
{
	double took = clock_now() - p->since;
	if (permille <= 0 || took < 4)
		return;
	long seconds = (long)(took * (1000 - permille) / permille);
	printf(seconds < 100 ? ", %ld s left" : ", %ld min left", seconds < 100 ? seconds : (seconds + 30) / 60);
}

static void progress_heard(void *user, const char *bytes, size_t length)
{
	struct progress *p = user;
	bool terminal = isatty(STDOUT_FILENO);
	char *text = strndup(bytes, length); /* sscanf needs a string with an end */
	int permille = text ? guest_image_progress(text, strlen(text)) : -1;
	free(text);
	if (p->since == 0)
		p->since = clock_now();
	if (permille < 0 || (!terminal && permille / 250 == p->said))
		return;
	p->said = permille / 250;
	p->line = terminal;
	printf("%s%s: %d %%", terminal ? "\r\033[K" : "", p->what, permille / 10);
	say_left(p, permille);
	if (!terminal)
		printf("\n");
	fflush(stdout);
}

static void progress_end(struct progress *p)
{
	if (p->line)
		printf("\r\033[K");
	p->line = false;
	fflush(stdout);
}

/* ---- making ---- */

static int command(const char *where, const char *const *argv, const volatile sig_atomic_t *stop,
		   struct progress *progress, struct report *report)
{
	struct run r = {.argv = argv, .seconds = LONG, .stop = stop};
	if (progress) {
		r.heard = progress_heard;
		r.user = progress;
	}
	int result = run(&r);
	if (progress)
		progress_end(progress);
	if (result < 0)
		report_error(report, where, "%s", r.reason);
	run_free(&r);
	return result;
}

/*
 * Full disks take all their room at the start, without writing it. So a guest never stops because another one has
 * filled the volume. See docs/internals/storage.md.
 */
static const char *preallocation(const struct guest_disk *disk)
{
	return disk->thin ? "preallocation=off" : "preallocation=falloc";
}

int guest_image_new(const char *path, const struct guest_disk *disk, struct report *report)
{
	char *size = xasprintf("%llu", (unsigned long long)disk->size);
	int result =
		command(path, RUN_ARGV("qemu-img", "create", "-q", "-f", "raw", "-o", preallocation(disk), path, size),
			NULL, NULL, report);
	free(size);
	return result;
}

int guest_image_enlarge(const char *path, const struct guest_disk *disk, struct report *report)
{
	char *size = xasprintf("%llu", (unsigned long long)disk->size), *room = xasprintf("--%s", preallocation(disk));
	int result =
		command(path, RUN_ARGV("qemu-img", "resize", "-q", "-f", "raw", room, path, size), NULL, NULL, report);
	free(room);
	free(size);
	return result;
}

int guest_image_take(const char *path, const struct guest_disk *disk, const char *from, const struct guest_image *image,
		     const volatile sig_atomic_t *stop, struct report *report)
{
	char *name = plain(from);
	const char *base = strrchr(from, '/');
	struct progress progress = {.what = base ? base + 1 : from};
	int result = command(from,
			     RUN_ARGV("qemu-img", "convert", "-p", "-t", "writeback", "-f", image->format, "-O", "raw",
				      "-o", preallocation(disk), name, path),
			     stop, &progress, report);
	free(name);
	if (result == 0 && disk->size > image->size)
		result = guest_image_enlarge(path, disk, report);
	return result;
}

int guest_image_copy_file(const char *path, const char *from, const volatile sig_atomic_t *stop, struct report *report)
{
	return command(from, RUN_ARGV("cp", "--sparse=auto", "--", from, path), stop, NULL, report);
}
