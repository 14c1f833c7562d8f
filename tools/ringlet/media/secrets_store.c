/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "secrets_store.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "page_keys.h"
#include "plan/node/stored.h"
#include "ringlet/load.h"
#include "secrets_make.h"
#include "secrets_text.h"
#include "secrets_typed.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"

#define SIZE_LIMIT (1U << 20)
#define NEW_SECONDS 86400 /* time to make the media one by one, and again after a mistake */

/* On these, all files have the same mode, and chmod has no effect and reports no error. */
#define WITHOUT_MODES "a FAT or exFAT stick, a Windows share"

/*
 * Locks the folder, not the file, because the file is replaced as a whole: a lock on the old one would protect
 * nothing. -1: there are no locks here.
 */
static int lock_folder(const char *path, struct report *report)
{
	char *folder = folder_of(path);
	int fd;
	while ((fd = lock_take(folder, LOCK_EXISTING, INFINITY, NULL)) == LOCK_BUSY)
		;   /* not even after a signal may it go on without the lock */
	if (fd < 0) /* a profile may lie on a share without locks */
		report_warning(report, folder, "cannot be locked (%s); do not run 'ringlet iso' twice at the same time",
			       strerror(errno));
	free(folder);
	return fd;
}

/* Refuses a file that belongs to somebody else or that others can read. */
static int check_owner(const struct stat *st, const char *path, const struct profile *profile, struct report *report)
{
	struct stat own;
	if (!S_ISREG(st->st_mode))
		return report_error(report, path, "is not a regular file"), 1;
	if (st->st_uid != geteuid() && (stat(profile->path, &own) < 0 || st->st_uid != own.st_uid))
		return report_error(report, path, "belongs to user %u, neither to you nor to the profile's owner",
				    (unsigned)st->st_uid),
		       1;
	if ((st->st_mode & 07777) != 0600)
		return report_error(report, path,
				    "has mode %04o, so others may have read the secrets; if you are sure that nobody "
				    "has, run: chmod 600 %s; if that changes nothing (" WITHOUT_MODES
				    "), copy profile and secrets to another disk first",
				    (unsigned)(st->st_mode & 07777), path),
		       1;
	return 0;
}

/* Reads the file into *text. 0; 1: refused; 2: there is no file; -1: failed. */
static int read_store(char **text, const char *path, const struct profile *profile, struct report *report)
{
	struct stat st;
	*text = NULL;
	if (lstat(path, &st) < 0) {
		if (errno == ENOENT)
			return 2;
		return report_error(report, path, "cannot be examined: %s", strerror(errno));
	}
	int refused = check_owner(&st, path, profile, report);
	if (refused)
		return refused;
	int result;
	*text = load_stored_text(path, SIZE_LIMIT, &result, report);
	return result;
}

/* Warns while the secrets are new, not a year later when a medium is needed. */
static void check_kept(const char *path, struct report *report)
{
	struct stat st;
	if (lstat(path, &st) == 0 && (st.st_mode & 07777) != 0600)
		report_warning(report, path,
			       "has mode %04o, which cannot be changed here (" WITHOUT_MODES
			       "), so the next 'ringlet iso' will refuse it; copy profile and secrets to another disk, "
			       "and run there: chmod 600 %s",
			       (unsigned)(st.st_mode & 07777), path);
}

/* The other file of an exchange (secrets_renew.h) would lack the new node's keys. */
static bool is_exchanged(const char *path)
{
	return path_exists("%s.new", path) || path_exists("%s.old", path);
}

/* Says what follows for nodes that the file does not know yet. 0; 1: refused. */
static int welcome(const struct secrets *secrets, const struct profile *profile, const char *path,
		   struct report *report)
{
	for (const struct secrets_node *node = secrets->node; node < secrets->node + secrets->node_count; node++) {
		if (node->ssh_host_private)
			continue;
		if (is_exchanged(path))
			return report_error(
				       report, path,
				       "gets no keys for %s while its secrets are only partly exchanged; first run "
				       "'ringlet apply' without that node in the profile",
				       node->name),
			       1;
		report_add(report, SEVERITY_NOTE, path,
			   "gets keys for %s. If the cluster runs already, install that node. It then waits until you "
			   "add it; to see how, run: ringlet apply %s --plan",
			   node->name, profile->path);
	}
	return 0;
}

/* old NULL: there is no file yet. */
static int complete(struct secrets *secrets, const char *old, const struct profile *profile, const char *path,
		    struct report *report)
{
	struct text text = TEXT_NULL;
	int result = 0;
	if (old) {
		text_add_bytes(&text, old, strlen(old));
		if (!ends_with(old, "\n"))
			text_add(&text, "\n");
		result = welcome(secrets, profile, path, report);
	} else {
		result = secrets_make_cluster(secrets, profile, NULL, &text, report);
	}
	if (result == 0 && profile->encrypt && !secrets->disk_key)
		report_add(
			report, old ? SEVERITY_WARNING : SEVERITY_NOTE, path,
			"gets a new disk-key, the recovery key of the disks; print it%s",
			old ? ". If the cluster has encrypted disks already, fetch their key instead, by 'ringlet pull'"
			    : "");
	size_t before = text.length;
	if (result == 0)
		result = secrets_make_missing(secrets, profile, &text, report);
	if (result == 0 && (!old || text.length != before))
		result = publish(path, text.s, text.length, 0600, report);
	if (result == 0 && !old)
		check_kept(path, report);
	if (old && text.length == before) /* as the file has it, without the added newline */
		text.s[strlen(old)] = '\0';
	secrets->text = text_take(&text);
	return result;
}

static void invent_passwords(struct secrets *secrets, const struct profile *profile, const char *password)
{
	for (int i = 0; i < profile->node_count; i++)
		if (profile->nodes[i].ipmi && !secrets->node[i].ipmi_password)
			secrets->node[i].ipmi_password = xstrdup(password);
	if (profile->alarm_user && !secrets->alarm_password)
		secrets->alarm_password = xstrdup(password);
	if (profile->proxy_user && !secrets->proxy_password)
		secrets->proxy_password = xstrdup(password);
}

static int need_certificate(const struct secrets *secrets, const struct profile *profile, const char *path,
			    struct report *report)
{
	if (!profile->quorum_tls || secrets->quorum_ca)
		return 0;
	report_error(report, path, "has no certificate for quorum-tls; to get one, run: ringlet quorum-device %s",
		     profile->path);
	return 1;
}

/* Only the certificates: the file may have the server's key, too. */
static char *certificates_in(const char *pem)
{
	static const char last[] = "-----END CERTIFICATE-----";
	struct text text = TEXT_NULL;
	for (const char *end; (pem = strstr(pem, "-----BEGIN CERTIFICATE-----")) && (end = strstr(pem, last));
	     pem = end)
		text_add(&text, "%.*s%s\n", (int)(end - pem), pem, last);
	return text.s;
}

char *secrets_store_named_path(const struct profile *profile, const char *name)
{
	char *folder = folder_of(profile->path), *flat = stored_file_name(name);
	char *path = *name == '/' ? xstrdup(name) : xasprintf("%s/%s", folder, name);
	char *beside = xasprintf("%s/%s", folder, flat);
	const bool fetched = access(path, F_OK) < 0 && access(beside, F_OK) == 0;
	free(fetched ? path : beside);
	free(flat);
	free(folder);
	return fetched ? beside : path;
}

static int read_cacert(char **pem, const struct profile *profile, struct report *report)
{
	const char *name = profile->backup_cacert;
	if (!name)
		return 0;
	char *path = secrets_store_named_path(profile, name);
	char *text = page_certificate_file(profile, profile->backup_cacert_line, path, report);
	*pem = text ? certificates_in(text) : NULL;
	if (text && !*pem)
		profile_say(profile, report, SEVERITY_ERROR, profile->backup_cacert_line,
			    "%s has no certificate as PEM text; to convert a binary one, run: openssl x509 -inform der "
			    "-in %s -out nas.pem",
			    path, path);
	secret_forget(text);
	free(path);
	return !*pem;
}

int secrets_store_named(struct secrets *secrets, const struct profile *profile, struct report *report)
{
	return read_cacert(&secrets->backup_cacert, profile, report) | page_certificate_read(secrets, profile, report) |
	       page_certificate_authorities(secrets, profile, report);
}

static bool was_applied(const struct profile *profile)
{
	return path_exists("%s", beside_profile(profile, ".base").s);
}

/* The authority is as old as the secrets. */
bool secrets_store_is_new(const struct profile *profile)
{
	struct secrets secrets;
	struct report repeated_later = REPORT_NULL;
	secrets_store_look(&secrets, profile, &repeated_later);
	const bool old = secrets.page_ca && time(NULL) - page_certificate_made(secrets.page_ca) > NEW_SECONDS;
	secrets_free(&secrets);
	report_free(&repeated_later);
	return !old && !was_applied(profile);
}

/* New secrets would make another cluster, whose nodes can neither join the old one nor read its backups. */
static int refuse_if_used(const struct profile *profile, const char *path, struct report *report)
{
	struct text traces = TEXT_NULL;
	if (was_applied(profile))
		text_add(&traces, "%s", beside_profile(profile, ".base").s);
	if (page_ca_was_written(profile))
		text_add(&traces, "%s%s", traces.length ? " and " : "", beside_profile(profile, "-ca.crt").s);
	if (!traces.length)
		return 0;
	report_error(
		report, path,
		"is missing, but this profile has been used. Put the cluster's file here: from your copy, or by "
		"'Download profile and secrets' in its web interface. To make another cluster instead, which cannot "
		"read the old one's backups, remove %s",
		traces.s);
	text_free(&traces);
	return 1;
}

int secrets_store_invent(struct secrets *secrets, const struct profile *profile, const char *invented,
			 struct report *report)
{
	const struct secrets_lack lack = {.alarm = SEVERITY_ERROR, .backup = SEVERITY_WARNING, .other = SEVERITY_ERROR};
	const struct path path = secrets_store_path(profile);
	char *text;
	int lock = lock_folder(path.s, report);
	*secrets = (struct secrets){0};
	int result = read_store(&text, path.s, profile, report);
	bool first = result == 2;
	if (first)
		result = invented ? 0 : refuse_if_used(profile, path.s, report);
	else if (result == 0)
		result = secrets_text_read(secrets, text, profile, path.s, getenv(SECRETS_SKIP_UNKNOWN), report);
	if (result == 0)
		result = complete(secrets, text, profile, path.s, report);
	if (result == 0 && first && !invented) /* after a profile was renamed, or copied without its secrets, this would
						  silently make another cluster */
		report_add(report, SEVERITY_NOTE, path.s,
			   "contains the secrets of a new cluster. Keep this file: without it, later ISOs will not fit "
			   "the cluster. If the cluster already exists, put its own file here and run 'ringlet iso' "
			   "again");
	if (result == 0 && invented)
		invent_passwords(secrets, profile, invented);
	if (result == 0)
		page_ca_write(secrets, profile, report);
	if (result == 0)
		result = secrets_typed_check(secrets, profile, lack, path.s, report) |
			 need_certificate(secrets, profile, path.s, report) |
			 secrets_store_named(secrets, profile, report);
	secret_forget(text);
	lock_release(lock);
	return result;
}

int secrets_store_get(struct secrets *secrets, const struct profile *profile, struct report *report)
{
	return secrets_store_invent(secrets, profile, NULL, report);
}

int secrets_store_quorum(const struct secrets *issued, const struct profile *profile, struct report *report)
{
	struct secrets secrets = {0};
	struct text text = TEXT_NULL;
	const struct path path = secrets_store_path(profile);
	char *old;
	int lock = lock_folder(path.s, report);
	int result = read_store(&old, path.s, profile, report);
	if (result == 2)
		result = report_error(report, path.s, "is gone");
	if (result == 0) {
		secrets_text_add_but_quorum(&text, old);
		secrets_text_add_quorum(&text, issued);
		result = secrets_text_read(&secrets, text.s, profile, path.s, false, report);
	}
	if (result == 0)
		result = publish(path.s, text.s, text.length, 0600, report);
	secrets_free(&secrets);
	secret_forget(text_take(&text));
	secret_forget(old);
	lock_release(lock);
	return result;
}

int secrets_store_read(struct secrets *secrets, const char *path, const struct profile *profile, struct report *report)
{
	char *text;
	*secrets = (struct secrets){0};
	int result = read_store(&text, path, profile, report);
	if (result == 0)
		result = secrets_text_read(secrets, text, profile, path, getenv(SECRETS_SKIP_UNKNOWN), report);
	if (result == 0)
		result = secrets_store_named(secrets, profile, report);
	secret_forget(text);
	return result;
}

bool secrets_store_usable(const struct profile *profile, struct report *report)
{
	char *text;
	int result = read_store(&text, secrets_store_path(profile).s, profile, report);
	secret_forget(text);
	return result == 0;
}

int secrets_store_look(struct secrets *secrets, const struct profile *profile, struct report *report)
{
	return secrets_store_read(secrets, secrets_store_path(profile).s, profile, report);
}

void known_hosts_print(const struct cluster *cluster, const struct secrets *secrets)
{
	printf("\nThese lines in ~/.ssh/known_hosts let ssh recognise the nodes:\n");
	for (int i = 0; i < cluster->n; i++) {
		const struct secrets_node *keys = secrets_of(secrets, cluster->node[i].name);
		if (keys)
			printf("%s %s\n", ipv4_text(cluster->node[i].address).s, keys->ssh_host_public);
	}
}
