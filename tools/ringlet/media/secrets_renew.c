/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "secrets_renew.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "base/text.h"
#include "ringlet/load.h"
#include "secrets_make.h"
#include "secrets_store.h"
#include "secrets_text.h"
#include "sys/os/publish.h"

#define SIZE_LIMIT (1U << 20)

struct paths {
	struct path now, next, old;
};

static struct paths paths_of(const struct profile *profile)
{
	const struct path now = secrets_store_path(profile);
	return (struct paths){now, path_format("%s.new", now.s), path_format("%s.old", now.s)};
}

int secrets_renew_read(enum secrets_rotation *rotation, struct secrets *other, const struct profile *profile,
		       struct report *report)
{
	const struct paths paths = paths_of(profile);
	*rotation = ROTATION_BEGUN;
	int result = secrets_store_read(other, paths.next.s, profile, report);
	if (result == 2) {
		*rotation = ROTATION_COMMITTED;
		result = secrets_store_read(other, paths.old.s, profile, report);
	}
	if (result == 2) {
		*rotation = ROTATION_NONE;
		result = 0;
	}
	return result;
}

unsigned secrets_renew_kinds(const char *list)
{
	static const char *const names[] = {"ssh", "corosync", "drbd", "page", "backup", NULL};
	unsigned kinds = 0;
	do {
		size_t length = strcspn(list, ","), k = 0;
		while (names[k] && (strlen(names[k]) != length || !starts_with(list, names[k])))
			k++;
		if (!names[k])
			return 0;
		kinds |= 1U << k;
		list += length;
	} while (*list++);
	return kinds;
}

static void keep(char **next, const char *old)
{
	secret_forget(*next);
	*next = old ? xstrdup(old) : NULL;
}

/* What a person wrote. */
static int keep_typed(struct secrets *next, const struct secrets *old, const char *path, struct text *text,
		      struct report *report)
{
	int result;
	char *lines = load_stored_text(path, SIZE_LIMIT, &result, report);
	if (lines)
		secrets_text_add_typed(text, lines);
	secret_forget(lines);
	for (int i = 0; i < next->node_count; i++)
		keep(&next->node[i].ipmi_password, old->node[i].ipmi_password);
	for (int i = 0; i < ADMINS_MAX && old->admin[i].hash && old->admin[i].totp; i++) {
		keep(&next->admin[i].hash, old->admin[i].hash);
		keep(&next->admin[i].totp, old->admin[i].totp);
	}
	keep(&next->alarm_password, old->alarm_password);
	keep(&next->proxy_password, old->proxy_password);
	keep(&next->backup_cacert, old->backup_cacert);
	keep(&next->cacert, old->cacert);
	keep(&next->own_chain, old->own_chain);
	keep(&next->own_key, old->own_key);
	next->own_until = old->own_until;
	keep(&next->backup_keys, old->backup_keys ? old->backup_keys : "");
	return result;
}

static void keep_cluster(struct secrets *next, const struct secrets *old, unsigned kinds)
{
	/* A new one would not protect disks that have left, and would lock out every printed copy. */
	keep(&next->disk_key, old->disk_key);
	/* Only the device can issue another one. */
	keep(&next->quorum_private, old->quorum_private);
	keep(&next->quorum_certificate, old->quorum_certificate);
	keep(&next->quorum_ca, old->quorum_ca);
	if (!(kinds & RENEW_COROSYNC))
		memcpy(next->corosync_key, old->corosync_key, COROSYNC_KEY_SIZE);
	if (kinds & RENEW_SSH)
		return;
	keep(&next->cluster_ssh_private, old->cluster_ssh_private);
	keep(&next->cluster_ssh_public, old->cluster_ssh_public);
}

static void keep_nodes(struct secrets *next, const struct secrets *old, unsigned kinds, struct text *text)
{
	for (int i = 0; i < next->node_count && !(kinds & RENEW_DRBD); i++) {
		keep(&next->drbd_secret[i], old->drbd_secret[i]);
		secrets_text_add_volume(text, i + 1, next->drbd_secret[i]);
	}
	for (int i = 0; i < next->node_count && !(kinds & RENEW_SSH); i++) {
		keep(&next->node[i].ssh_host_private, old->node[i].ssh_host_private);
		keep(&next->node[i].ssh_host_public, old->node[i].ssh_host_public);
		secrets_text_add_node(text, &next->node[i]);
	}
}

static void keep_page(struct secrets *next, const struct secrets *old, struct text *text)
{
	keep(&next->page_ca_private, old->page_ca_private);
	keep(&next->page_ca, old->page_ca);
	secrets_text_add_ca(text, next);
	if (!old->page_hash)
		return;
	keep(&next->page_password, old->page_password);
	keep(&next->page_hash, old->page_hash);
	secrets_text_add_password(text, next);
}

static void renew_backup(struct secrets *next, const struct secrets *old, unsigned kinds, struct text *text)
{
	if (!old->backup_password)
		return;
	bool renew = kinds & RENEW_BACKUP;
	next->backup_password = renew ? secrets_random(BACKUP_PASSWORD_DIGITS) : xstrdup(old->backup_password);
	secrets_text_add_backup(text, next->backup_password);
}

/* What is not kept is missing, and so it is made anew. */
int secrets_renew_begin(struct secrets *next, const struct secrets *old, unsigned kinds, const struct profile *profile,
			struct report *report)
{
	const struct paths paths = paths_of(profile);
	struct text text = TEXT_NULL;
	int result = secrets_make_cluster(next, profile, old->cluster_id, &text, report);
	secret_forget(text_take(&text));
	if (result == 0) {
		next->format = old->format;
		keep_cluster(next, old, kinds);
		secrets_text_add_cluster(&text, next, profile->name);
		keep_nodes(next, old, kinds, &text);
		if (next->disk_key)
			secrets_text_add_disk_key(&text, next->disk_key);
		if (!(kinds & RENEW_PAGE))
			keep_page(next, old, &text);
		renew_backup(next, old, kinds, &text);
		result = secrets_make_missing(next, profile, &text, report);
	}
	if (result == 0)
		result = keep_typed(next, old, paths.now.s, &text, report);
	if (result == 0 && next->quorum_ca)
		secrets_text_add_quorum(&text, next);
	if (result == 0)
		result = publish(paths.next.s, text.s, text.length, 0600, report);
	secret_forget(text_take(&text));
	return result;
}

/* The old secrets are safe in their new place before the new ones replace them. */
int secrets_renew_commit(const struct profile *profile, struct report *report)
{
	const struct paths paths = paths_of(profile);
	size_t length;
	int result;
	char *old = load_file(paths.now.s, &length, SIZE_LIMIT, &result, report);
	if (old)
		result = publish(paths.old.s, old, length, 0600, report);
	if (result == 0 && publish_rename(paths.next.s, paths.now.s, 0) < 0)
		result = report_error(report, paths.now.s, "cannot be replaced: %s", strerror(errno));
	secret_forget(old);
	return result == 0 ? 0 : -1;
}

int secrets_renew_end(const struct profile *profile, struct report *report)
{
	const struct path old = paths_of(profile).old;
	if (unlink(old.s) < 0 || sync_folder_of(old.s) < 0)
		return report_error(report, old.s, "cannot be removed: %s", strerror(errno));
	return 0;
}
