/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "node_cpio.h"

#include <archive.h>
#include <archive_entry.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/read_file.h"
#include "plan/backup/backup_names.h"
#include "plan/cluster/outside.h"
#include "plan/node/exposed.h"
#include "plan/node/node_ini.h"
#include "plan/node/stored.h"
#include "plan/profile/profile_edit.h"
#include "base/text.h"

#define PLAN "plan"
#define SUMS "SHA256SUMS"
#define FILE_SIZE_MAX (16U << 20) /* of a file; an area has only 1 MiB */

/* --- writing ----------------------------------------------------------------------------- */

struct writer {
	const struct cluster *cluster;
	const struct secrets *secrets;
	const char *extra_key;
	struct archive *archive;
	struct text sums;
	char **folders; /* that the archive already has */
	size_t folder_count;
	int64_t inode; /* a new one for each file: the kernel takes equal numbers for hard links */
	char *root;    /* "plan/root/": the folder that becomes / of the current node */
	bool failed;
};

static la_ssize_t collect(struct archive *archive, void *bytes, const void *buffer, size_t length)
{
	(void)archive;
	text_add_bytes(bytes, buffer, length);
	return (la_ssize_t)length;
}

static void put(struct writer *w, const char *path, mode_t mode, const char *content, size_t length, const char *target)
{
	struct archive_entry *entry = archive_entry_new();
	archive_entry_set_pathname(entry, path);
	archive_entry_set_mode(entry, mode);
	archive_entry_set_nlink(entry, S_ISDIR(mode) ? 2 : 1);
	archive_entry_set_ino64(entry, ++w->inode);
	archive_entry_set_mtime(entry, 0, 0);
	archive_entry_set_size(entry, (la_int64_t)length);
	if (target)
		archive_entry_set_symlink(entry, target);
	if (archive_write_header(w->archive, entry) != ARCHIVE_OK ||
	    (length && archive_write_data(w->archive, content, length) != (la_ssize_t)length))
		w->failed = true;
	archive_entry_free(entry);
}

static bool has_folder(const struct writer *w, const char *folder)
{
	for (size_t i = 0; i < w->folder_count; i++)
		if (strcmp(w->folders[i], folder) == 0)
			return true;
	return false;
}

/* Adds all folders of a path before the path itself, because the kernel does not create them. */
static void put_folders(struct writer *w, const char *path)
{
	for (const char *slash = strchr(path, '/'); slash; slash = strchr(slash + 1, '/')) {
		const struct path folder = path_format("%.*s", (int)(slash - path), path);
		if (has_folder(w, folder.s))
			continue;
		const char *on_node = w->root && starts_with(folder.s, w->root) ? folder.s + strlen(w->root) - 1 : "/";
		put(w, folder.s, S_IFDIR | file_folder_mode(on_node), NULL, 0, NULL);
		*ARRAY_APPEND(w->folders, w->folder_count) = xstrdup(folder.s);
	}
}

/* path: relative to plan/. */
static void put_file(struct writer *w, const char *path, mode_t mode, const char *content, size_t length)
{
	char digest[DIGEST_TEXT];
	const struct path full = path_format(PLAN "/%s", path);
	put_folders(w, full.s);
	put(w, full.s, S_IFREG | mode, content, length, NULL);
	digest_of(digest, content, length);
	text_add(&w->sums, "%s  %s\n", digest, path);
}

static void put_link(struct writer *w, const char *path, const char *target)
{
	const struct path full = path_format(PLAN "/%s", path);
	put_folders(w, full.s);
	put(w, full.s, S_IFLNK | 0777, NULL, 0, target);
}

/* above: "" or "nodes/NAME/" */
static void put_root(struct writer *w, const char *above, const struct file_list *files)
{
	w->root = xasprintf(PLAN "/%sroot/", above);
	for (size_t i = 0; i < files->count; i++) {
		const struct file *file = &files->files[i];
		const struct path path = path_format("%sroot%s", above, file->path);
		if (file->target)
			put_link(w, path.s, file->target);
		else
			put_file(w, path.s, file->mode, file->content, file->length);
	}
	free(w->root);
	w->root = NULL;
}

static void put_ini(struct writer *w, const char *above, int node)
{
	char *ini = node_ini_text(w->cluster, node);
	put_file(w, path_format("%snode.ini", above).s, 0644, ini, strlen(ini));
	free(ini);
}

/* Takes the text. */
static void insert(struct file_list *list, const char *path, char *text)
{
	size_t at = list->count++;
	list->files = xrealloc(list->files, list->count * sizeof *list->files);
	for (; at > 0 && strcmp(list->files[at - 1].path, path) > 0; at--)
		list->files[at] = list->files[at - 1];
	list->files[at] = (struct file){.path = xstrdup(path), .mode = 0600, .content = text, .length = strlen(text)};
}

/* It is none of the planned files, because `ringlet apply` renews it on all nodes before any of those. */
char *node_cpio_stored(const struct cluster *cluster, const struct secrets *secrets)
{
	struct profile later = *cluster->profile;
	later.text = profile_after_installation(&later);
	char *text = json_text(stored_config(&later, secrets->text, secrets));
	free(later.text);
	return text;
}

static void put_files(struct writer *w, const char *above, int node)
{
	struct file_list files;
	node_files(&files, w->cluster, w->secrets, node, w->extra_key);
	if (w->secrets && w->secrets->text)
		insert(&files, STORED_FILE, node_cpio_stored(w->cluster, w->secrets));
	if (w->secrets && w->secrets->exposed)
		insert(&files, EXPOSED_FILE, exposed_text(file_find(&files, FILES_SUMS)->content));
	if (w->secrets && w->secrets->restore)
		insert(&files, RESTORE_REQUEST, xstrdup(w->secrets->restore));
	if (w->secrets && w->secrets->addresses)
		insert(&files, ADDRESSES_FILE, xstrdup(w->secrets->addresses));
	put_root(w, above, &files);
	file_list_free(&files);
}

/* Compares names as folders, with a '/' at the end. */
static int compare_names(const void *a, const void *b)
{
	const struct cluster_node *x = *(const struct cluster_node *const *)a,
				  *y = *(const struct cluster_node *const *)b;
	return strcmp(path_format("%s/", x->name).s, path_format("%s/", y->name).s);
}

static void put_nodes(struct writer *w)
{
	const struct cluster_node *nodes[NODES_MAX];
	for (int i = 0; i < w->cluster->n; i++)
		nodes[i] = &w->cluster->node[i];
	qsort(nodes, (size_t)w->cluster->n, sizeof *nodes, compare_names);
	for (int i = 0; i < w->cluster->n; i++) {
		const struct path above = path_format(PLAN_NODES "/%s/", nodes[i]->name);
		put_ini(w, above.s, nodes[i]->number);
		put_files(w, above.s, nodes[i]->number);
	}
}

/* Adds the files in the order of their paths, so that the checksums are sorted. */
static void put_plan(struct writer *w, const char *medium, int node)
{
	put_file(w, "medium.sha256", 0644, medium, strlen(medium));
	if (node)
		put_ini(w, "", node);
	else
		put_nodes(w);
	put_file(w, "profile.conf", 0600, w->cluster->profile->text, strlen(w->cluster->profile->text));
	if (node)
		put_files(w, "", node);
	put(w, PLAN "/" SUMS, S_IFREG | 0644, w->sums.s, w->sums.length, NULL);
}

static bool begin_archive(struct writer *w, struct text *bytes)
{
	w->archive = archive_write_new();
	archive_write_set_format_cpio_newc(w->archive);
	archive_write_set_bytes_in_last_block(w->archive, 1);
	w->failed = archive_write_open(w->archive, bytes, NULL, collect, NULL) != ARCHIVE_OK;
	return !w->failed;
}

static int end_archive(struct writer *w, const char *where, struct report *report)
{
	int result = 0;
	if (archive_write_close(w->archive) != ARCHIVE_OK || w->failed)
		result = report_error(report, where, "the plan cannot be packed: %s", archive_error_string(w->archive));
	archive_write_free(w->archive);
	text_free(&w->sums);
	strings_free(w->folders, w->folder_count);
	return result;
}

int node_cpio_write(struct text *bytes, const struct cluster *cluster, const struct secrets *secrets, int node,
		    const char *extra_key, const char *medium, struct report *report)
{
	struct writer w = {cluster, secrets, .extra_key = extra_key};
	if (begin_archive(&w, bytes))
		put_plan(&w, medium, node);
	return end_archive(&w, node ? cluster->node[node - 1].name : cluster->profile->name, report);
}

int node_cpio_write_single(struct text *bytes, const char *name, const char *text, struct report *report)
{
	struct writer w = {0};
	if (begin_archive(&w, bytes))
		put(&w, name, S_IFREG | 0600, text, strlen(text), NULL);
	return end_archive(&w, name, report);
}

/* --- reading back ------------------------------------------------------------------------ */

static bool take_entry(struct file_list *list, struct archive *archive, struct archive_entry *entry)
{
	const char *path = archive_entry_pathname(entry);
	la_int64_t size = archive_entry_size(entry);
	if (!path || !starts_with(path, PLAN) || size < 0 || size > FILE_SIZE_MAX)
		return false;
	if (archive_entry_filetype(entry) == AE_IFDIR)
		return true;
	if (path[strlen(PLAN)] != '/')
		return false;
	list->files = xrealloc(list->files, (list->count + 1) * sizeof *list->files);
	struct file *file = &list->files[list->count++];
	*file = (struct file){.path = xstrdup(path + strlen(PLAN "/")), .mode = archive_entry_perm(entry)};
	if (archive_entry_filetype(entry) == AE_IFLNK) {
		file->target = xstrdup(archive_entry_symlink(entry) ? archive_entry_symlink(entry) : "");
		return true;
	}
	file->secret = !(file->mode & 0004);
	file->length = (size_t)size;
	file->content = xcalloc(file->length + 1, 1);
	return archive_read_data(archive, file->content, file->length) == size;
}

int node_cpio_read(struct file_list *list, const void *bytes, size_t length, const char *where, struct report *report)
{
	struct archive *archive = archive_read_new();
	struct archive_entry *entry;
	int status = ARCHIVE_OK;

	*list = (struct file_list)FILE_LIST_NULL;
	archive_read_support_format_cpio(archive);
	if (archive_read_open_memory(archive, bytes, length) != ARCHIVE_OK)
		status = ARCHIVE_FATAL;
	while (status == ARCHIVE_OK && (status = archive_read_next_header(archive, &entry)) == ARCHIVE_OK)
		if (!take_entry(list, archive, entry))
			status = ARCHIVE_FATAL;
	archive_read_free(archive);
	if (status == ARCHIVE_EOF)
		return 0;
	file_list_free(list);
	return report_error(report, where, "the node plan on it cannot be read");
}

char *node_cpio_read_single(const void *bytes, size_t length, const char *name)
{
	struct archive *archive = archive_read_new();
	struct archive_entry *entry;
	char *text = NULL;
	archive_read_support_format_cpio(archive);
	if (archive_read_open_memory(archive, bytes, length) == ARCHIVE_OK &&
	    archive_read_next_header(archive, &entry) == ARCHIVE_OK &&
	    strcmp(archive_entry_pathname(entry) ?: "", name) == 0) {
		text = xcalloc(length + 1, 1);
		archive_read_data(archive, text, length);
	}
	archive_read_free(archive);
	return text;
}

/* A line of SHA256SUMS has a digest, two blanks and a path. */
static bool is_sum_line(const char *line, const char *end)
{
	return end - line >= DIGEST_TEXT + 2 && line[DIGEST_TEXT - 1] == ' ' && line[DIGEST_TEXT] == ' ';
}

/* Compares the file that such a line names with its digest. 0, or -1 with a report. */
static int verify_line(const struct file_list *list, const char *line, const char *where, struct report *report)
{
	char found[DIGEST_TEXT];
	const char *name = line + DIGEST_TEXT + 1;
	const struct path path = path_format("%.*s", (int)strcspn(name, "\n"), name);
	const struct file *file = file_find(list, path.s);
	if (!file || !file->content)
		return report_error(report, where, "%s is missing from the node plan", path.s);
	digest_of(found, file->content, file->length);
	return starts_with(line, found) ? 0 : report_error(report, where, "%s is not what was stamped", path.s);
}

int node_cpio_verify(const struct file_list *list, const char *where, struct report *report)
{
	const struct file *sums = file_find(list, SUMS);
	size_t good = 0, files = 0, bad = 0;
	if (!sums || !sums->content)
		return report_error(report, where, "the node plan has no " SUMS), 1;
	for (const char *line = sums->content, *end; (end = strchr(line, '\n')); line = end + 1) {
		if (!is_sum_line(line, end))
			return report_error(report, where, SUMS " of the node plan is damaged"), 1;
		if (verify_line(list, line, where, report) == 0)
			good++;
		else
			bad++;
	}
	for (size_t i = 0; i < list->count; i++)
		files += list->files[i].content && &list->files[i] != sums;
	if (!bad && good != files)
		return report_error(report, where, "the node plan contains files that " SUMS " does not list"), 1;
	return bad ? 1 : 0;
}
