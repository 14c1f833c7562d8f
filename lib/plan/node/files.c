/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The list of a node's files. Their contents are in files_*.c, a file for each subject. */
#include "plan/node/files_parts.h"

#include <assert.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "base/id.h"

static struct file *append(struct file_list *list, const char *path)
{
	struct file *file = ARRAY_APPEND(list->files, list->count);
	*file = (struct file){.path = xstrdup(path)};
	return file;
}

void file_add(const struct files_job *job, const char *path, mode_t mode, int secret, struct text *text)
{
	struct file *file = append(job->list, path);
	file->mode = mode;
	file->secret = secret == SECRET;
	file->length = text->length;
	file->content = text_take(text);
}

void file_add_text(const struct files_job *job, const char *path, mode_t mode, int secret, const char *format, ...)
{
	struct text text = TEXT_NULL;
	va_list args;

	va_start(args, format);
	text_vadd(&text, format, args);
	va_end(args);
	file_add(job, path, mode, secret, &text);
}

const char *or_placeholder(const char *secret)
{
	return secret ? secret : SECRET_PLACEHOLDER;
}

void file_add_secret(const struct files_job *job, const char *path, mode_t mode, int secret, const char *content)
{
	content = or_placeholder(content);
	file_add_text(job, path, mode, secret, "%s%s", content, ends_with(content, "\n") ? "" : "\n");
}

void file_add_link(const struct files_job *job, const char *path, const char *target)
{
	struct file *file = append(job->list, path);
	file->mode = 0777;
	file->target = xstrdup(target);
}

static int by_path(const void *a, const void *b)
{
	return strcmp(((const struct file *)a)->path, ((const struct file *)b)->path);
}

static void sort(struct file_list *list)
{
	qsort(list->files, list->count, sizeof *list->files, by_path);
}

/* Not to be read by all: a short password could be guessed from its digest. node.ini changes with each release. */
static void sums(const struct files_job *job)
{
	struct text text = TEXT_NULL;
	char digest[DIGEST_TEXT];
	for (size_t i = 0; i < job->list->count; i++) {
		const struct file *file = &job->list->files[i];
		if (file->target || strcmp(file->path, "/etc/ringlet/node.ini") == 0)
			continue;
		digest_of(digest, file->content, file->length);
		text_add(&text, "%s  %s\n", digest, file->path);
	}
	file_add(job, FILES_SUMS, 0600, SECRET, &text);
}

void node_files(struct file_list *list, const struct cluster *cluster, const struct secrets *secrets, int node,
		const char *extra_key)
{
	*list = (struct file_list)FILE_LIST_NULL;
	struct files_job job = {list, cluster, secrets, &cluster->node[node - 1], extra_key};
	files_system(&job);
	files_boot(&job);
	files_network(&job);
	files_filter(&job);
	files_routing(&job);
	files_time(&job);
	files_proxy(&job);
	files_ssh(&job);
	files_drbd(&job);
	files_corosync(&job);
	files_ha(&job);
	files_alarm(&job);
	files_log(&job);
	files_backup(&job);
	files_ups(&job);
	files_page(&job);
	sort(list);
	sums(&job);
	sort(list);
	for (size_t i = 1; i < list->count; i++)
		assert(strcmp(list->files[i - 1].path, list->files[i].path) != 0);
}

const struct file *file_find(const struct file_list *list, const char *path)
{
	for (size_t i = 0; i < list->count; i++)
		if (strcmp(list->files[i].path, path) == 0)
			return &list->files[i];
	return NULL;
}

void file_free(struct file *file)
{
	free(file->path);
	free(file->content);
	free(file->target);
}

void file_list_free(struct file_list *list)
{
	for (size_t i = 0; i < list->count; i++)
		file_free(&list->files[i]);
	free(list->files);
	*list = (struct file_list)FILE_LIST_NULL;
}

mode_t file_folder_mode(const char *folder)
{
	return strcmp(folder, "/root") == 0 || starts_with(folder, "/root/") ? 0700 : 0755;
}
