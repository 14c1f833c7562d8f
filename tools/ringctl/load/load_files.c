/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Where the figures are kept. A history is in /run, and changes each minute. Each quarter of an hour it is added to an
 * archive on disk. A guest's archive is on its volume, so the next node has it after a failover. The files are the
 * structs as they are: when one changes, give its file another number.
 */
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/read_file.h"
#include "load_do.h"
#include "plan/cib/ha_names.h"
#include "sys/os/publish.h"

#define NODE_ARCHIVE "/var/lib/ringlet/load.1"
#define DAY 86400L

/* A file that is missing or has another size gives zeros, and false. */
static bool read_struct(void *to, size_t size, struct path path)
{
	size_t length = 0;
	char *bytes = read_file(path.s, &length, size);
	const bool fits = bytes && length == size;
	if (fits)
		memcpy(to, bytes, size);
	else
		memset(to, 0, size);
	free(bytes);
	return fits;
}

static void write_struct(const void *from, size_t size, struct path path, struct report *report)
{
	if (!report->errors) /* one line is enough about a full file system */
		publish_with_folders(path.s, from, size, 0644, report);
}

static struct path history_path(const char *root, const char *guest)
{
	return path_format("%s" LOAD_FOLDER "/%s%s.2", root, guest ? "guest-" : "node", guest ? guest : "");
}

void load_history_read(struct load_history *history, const char *root, const char *guest)
{
	read_struct(history, sizeof *history, history_path(root, guest));
	for (int i = 0; i < LOAD_ADDRESSES; i++)
		history->addresses.text[i][LOAD_ADDRESS_TEXT - 1] = '\0';
}

void load_history_write(const struct load_history *history, const char *root, const char *guest, struct report *report)
{
	write_struct(history, sizeof *history, history_path(root, guest), report);
}

static struct path archive_path(const char *root, const char *volume, const char *guest)
{
	return guest ? path_format("%s" GUEST_LOAD_FILE, root, volume, guest) : path_format("%s" NODE_ARCHIVE, root);
}

void load_archive_read(struct load_archive *archive, const struct guest_site *site, const char *guest, int64_t time)
{
	struct load_archive stored;
	struct load_history history;
	memset(archive, 0, sizeof *archive);
	for (int v = 1; v <= site->self.cluster.n; v++)
		if ((guest ? site->here[v] : v == 1) &&
		    read_struct(&stored, sizeof stored,
				archive_path(site->root, guest_site_volume_name(site, v), guest)))
			load_archive_add(archive, stored.point, LOAD_SPANS, time);
	load_history_read(&history, site->root, guest);
	load_archive_add(archive, history.point, LOAD_MONTH, time);
}

static void forget(struct path pattern, time_t age)
{
	glob_t found = {0};
	struct stat st;
	glob(pattern.s, GLOB_NOSORT, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++)
		if (stat(found.gl_pathv[i], &st) == 0 && time(NULL) - st.st_mtime > age)
			unlink(found.gl_pathv[i]);
	globfree(&found);
}

void load_archive_all(const struct load *load, const struct guest_site *site, struct report *report)
{
	struct load_archive archive;
	forget(path_format("%s" LOAD_FOLDER "/*", site->root), DAY);
	for (const struct load_guest *g = load->guest; g < load->guest + load->guests; g++)
		for (int v = 1; v <= site->self.cluster.n; v++)
			if (site->here[v] && guest_site_has(site, v, g->name)) {
				load_archive_read(&archive, site, g->name, load->now.time);
				write_struct(&archive, sizeof archive,
					     archive_path(site->root, guest_site_volume_name(site, v), g->name),
					     report);
			}
	for (int v = 0; v < load->volumes; v++)
		forget(archive_path(site->root, load->volume[v].name, "*"), 32 * DAY);
	load_archive_read(&archive, site, NULL, load->now.time);
	write_struct(&archive, sizeof archive, archive_path(site->root, NULL, NULL), report);
}
