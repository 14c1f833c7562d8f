/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Three texts decide on each file, as dpkg does with the files that an admin may edit: what was written last, what is
 * there now, and what is to be there.
 */
#include "plan/apply/apply.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/id.h"
#include "base/text.h"

#define RELEASE "/etc/ringlet/node.ini" /* differs only in the release that installed the node */

static bool same(const struct file *a, const struct file *b)
{
	if (!a || !b)
		return a == b;
	if (a->target || b->target)
		return a->target && b->target && strcmp(a->target, b->target) == 0;
	return a->length == b->length && memcmp(a->content, b->content, a->length) == 0;
}

/*
 * The next line that is no comment, nor words that GRUB shows, nor a name server of APPLY_LAN; NULL: there is none.
 * *length without its newline.
 */
static const char *next_line(const char **at, const char *end, size_t *length)
{
	while (*at < end) {
		const char *line = *at, *newline = memchr(line, '\n', (size_t)(end - line));
		*at = newline ? newline + 1 : end;
		*length = (size_t)((newline ? newline : end) - line);
		const char *word = line + strspn(line, " \t");
		if (*word != '#' && !starts_with(word, "echo ") && !starts_with(word, "menuentry ") &&
		    !starts_with(word, "DNS="))
			return line;
	}
	return NULL;
}

/* Do both mean the same to the programs that read them? Releases differ in their comments. */
static bool alike(const struct file *a, const struct file *b)
{
	if (!a || !b || a->target || b->target)
		return same(a, b);
	const char *at = a->content, *bt = b->content, *one, *other;
	size_t length = 0, other_length = 0;
	do {
		one = next_line(&at, a->content + a->length, &length);
		other = next_line(&bt, b->content + b->length, &other_length);
	} while (one && other && length == other_length && memcmp(one, other, length) == 0);
	return !one && !other;
}

/* Is the path in a list with a line for each? before: what is before the path in its line. */
static bool is_listed(const char *list, const char *before, const char *path)
{
	char *line = xasprintf("%s%s\n", before, path);
	const char *at = list ? strstr(list, line) : NULL;
	free(line);
	return at && (at == list || at[-1] == '\n');
}

/* A file that this release is the first to have is not in the record. */
static bool is_recorded(const char *sums, const char *path)
{
	char *end = xasprintf("  %s\n", path);
	bool found = strstr(sums, end);
	free(end);
	return found;
}

/* The record counts, if the node has one. What the old profile did not give is from a package, or nobody's. */
static bool is_edited(const struct apply_facts *facts, const struct file *now, const struct file *old)
{
	char line[DIGEST_TEXT + 2];
	if (!old || strcmp(old->path, FILES_SUMS) == 0)
		return false;
	if (!facts->sums)
		return now && !alike(now, old);
	if (old->target || (now && now->target))
		return !alike(now, old);
	if (!now)
		return is_recorded(facts->sums, old->path);
	digest_of(line, now->content, now->length);
	strcat(line, "  ");
	return !is_listed(facts->sums, line, old->path);
}

static bool has_line(const struct file *file, const char *line, size_t length)
{
	const char *end = file ? file->content + file->length : NULL;
	for (const char *at = file ? file->content : NULL; at && at < end;
	     at = memchr(at, '\n', (size_t)(end - at)), at = at ? at + 1 : NULL)
		if ((size_t)(end - at) >= length && memcmp(at, line, length) == 0)
			return true;
	return false;
}

/* Does the file have the key on this line, perhaps with other options or names? */
static bool has_key(const struct file *file, const char *line, size_t length)
{
	const char *key = memmem(line, length, " AAAA", 5);
	size_t rest = key ? (size_t)(line + length - key) : 0, size = 1;
	while (size < rest && key[size] != ' ' && key[size] != '\n')
		size++;
	return file && key && memmem(file->content, file->length, key, size);
}

/* The secrets have no key for a node that has left the profile, so its line is known by its names. */
static bool has_host(const struct file *file, const char *line, size_t length)
{
	const char *blank = memchr(line, ' ', length);
	return file && blank && ends_with(file->path, "known_hosts") &&
	       has_line(file, line, (size_t)(blank + 1 - line));
}

static bool lists_keys(const char *path)
{
	return strcmp(path, "/root/.ssh/authorized_keys") == 0 || strcmp(path, "/etc/ssh/ssh_known_hosts") == 0;
}

/*
 * Keys that did not come from profile and secrets may belong to whoever runs this, so they stay: what somebody has
 * added on the node, and those of `ringlet iso --add-ssh-key`. A key that is withdrawn goes, whatever options it has.
 */
static void keep_keys(struct file *file, const struct file *now, const struct file *old)
{
	struct text text = TEXT_NULL;
	text_add_bytes(&text, file->content, file->length);
	for (const char *at = now->content, *end = at + now->length; at < end;) {
		const char *newline = memchr(at, '\n', (size_t)(end - at));
		size_t length = (size_t)((newline ? newline + 1 : end) - at);
		if (length > 1 && !has_line(old, at, length) && !has_key(old, at, length) &&
		    !has_host(old, at, length) && !has_key(file, at, length))
			text_add(&text, "%.*s%s", (int)length, at, newline ? "" : "\n");
		at += length;
	}
	free(file->content);
	file->length = text.length;
	file->content = text_take(&text);
}

static struct file copy_of(const struct file *file)
{
	struct file copy = *file;
	copy.path = xstrdup(file->path);
	copy.target = file->target ? xstrdup(file->target) : NULL;
	if (file->content)
		copy.content = memcpy(xmalloc(file->length + 1), file->content, file->length + 1);
	return copy;
}

static void compare(struct apply_changes *changes, const struct apply_facts *facts, const char *path)
{
	const struct file *now = file_find(facts->now, path), *old = file_find(facts->old, path),
			  *next = file_find(facts->next, path);
	struct apply_change change = {.action = next ? APPLY_WRITE : APPLY_REMOVE,
				      .edited = is_edited(facts, now, old),
				      .wanted = !same(old, next),
				      .rule = apply_rule(path),
				      .file = copy_of(next ? next : &(struct file){.path = (char *)path})};
	bool again = is_listed(facts->unfinished, "", path);
	/* Nobody else has edited what this command was changing. */
	if (again && (same(now, next) || same(now, old) || change.rule->effect == APPLY_CLUSTER))
		change.edited = false;
	if (next && now && !now->target && lists_keys(path) && !facts->take_back) {
		keep_keys(&change.file, now, old);
		change.edited = false;
	}
	if (change.edited && !facts->take_back && !starts_with(path, APPLY_LOGINS))
		change.action = APPLY_KEEP;
	if (same(now, next ? &change.file : NULL) && !again) {
		file_free(&change.file);
		return;
	}
	if (strcmp(path, APPLY_LAN) == 0 && !again && alike(now, &change.file))
		change.rule = apply_rule("/etc/resolv.conf");
	change.effect = change.rule->effect;
	if (next && !again && change.effect != APPLY_SERVICE && alike(now, &change.file))
		change.effect = APPLY_NOTHING;
	*ARRAY_APPEND(changes->change, changes->count) = change;
}

/* The password is not compared with the node's: `passwd` there counts until the profile names another one. */
static void compare_password(struct apply_changes *changes, const struct apply_facts *facts)
{
	const char *old = facts->old_hash ? facts->old_hash : "*", *next = facts->next_hash ? facts->next_hash : "*";
	if (strcmp(old, next) == 0 && !is_listed(facts->unfinished, "", APPLY_PASSWORD))
		return;
	char *line = xasprintf("root:%s\n", next);
	*ARRAY_APPEND(changes->change, changes->count) = (struct apply_change){.action = APPLY_WRITE,
									       .wanted = true,
									       .rule = apply_rule(APPLY_PASSWORD),
									       .effect = APPLY_SERVICE,
									       .file = {.path = xstrdup(APPLY_PASSWORD),
											.mode = 0600,
											.content = line,
											.length = strlen(line),
											.secret = true}};
}

/* Both lists are sorted. */
void apply_compare(struct apply_changes *changes, const struct apply_facts *facts)
{
	size_t o = 0, n = 0;
	*changes = (struct apply_changes){0};
	while (o < facts->old->count || n < facts->next->count) {
		const char *old = o < facts->old->count ? facts->old->files[o].path : NULL,
			   *next = n < facts->next->count ? facts->next->files[n].path : NULL;
		assert(old || next);
		int order = !old ? 1 : !next ? -1 : strcmp(old, next);
		if (strcmp(order <= 0 ? old : next, RELEASE) != 0)
			compare(changes, facts, order <= 0 ? old : next);
		o += order <= 0;
		n += order >= 0;
	}
	compare_password(changes, facts);
}

void apply_changes_free(struct apply_changes *changes)
{
	for (size_t i = 0; i < changes->count; i++)
		file_free(&changes->change[i].file);
	free(changes->change);
	*changes = (struct apply_changes){0};
}

bool apply_any(const struct apply_changes *changes)
{
	for (size_t i = 0; i < changes->count; i++)
		if (changes->change[i].action != APPLY_KEEP)
			return true;
	return false;
}

enum apply_effect apply_max_effect(const struct apply_changes *changes)
{
	enum apply_effect most = APPLY_NOTHING;
	for (size_t i = 0; i < changes->count; i++)
		if (changes->change[i].action != APPLY_KEEP && changes->change[i].effect > most)
			most = changes->change[i].effect;
	return most;
}
