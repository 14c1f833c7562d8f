/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_FILES_H
#define RINGLET_FILES_H

/*
 * The files of one node, as text: pure functions of the cluster plan and the secrets. `ringlet plan` prints this list,
 * `ringlet iso` puts it on the medium (below plan/root/), and the installer writes it to the node's root.
 */

#include <stdbool.h>
#include <sys/types.h>

#include "plan/cluster/cluster.h"
#include "plan/cluster/secrets.h"

struct file {
	char *path;    /* absolute on the node: "/etc/hostname" */
	mode_t mode;   /* permission bits; owner is always root:root */
	char *content; /* bytes; NULL for a symbolic link */
	size_t length;
	char *target; /* symbolic link: where to; else NULL */
	bool secret;  /* not to be shown by plan or inspect */
};

struct file_list {
	struct file *files; /* sorted by path, no path twice */
	size_t count;
};

/*
 * One file is a record of the others, in the format of sha256sum. So the node can tell later what
 * somebody has edited: sha256sum --check --quiet /etc/ringlet/files.sha256
 */
#define FILES_SUMS "/etc/ringlet/files.sha256"

#define FILES_RESOURCE "/etc/drbd.d/%s.res" /* rK */

/* There while a node is added or removed: the profile of the smaller ring, a NUL, and that of the larger one. */
#define FILES_RING "/var/lib/ringlet/ring"

/* The hash of root's password, on nodes whose profile gives none; it comes from the secrets. */
#define FILES_PASSWORD "/etc/ringlet/root-password"

/* On a node with encrypted disks: their key, without a newline. */
#define FILES_DISK_KEY "/etc/ringlet/disk.key"

/* When the firm's own certificate for the web interface expires, in seconds since 1970. */
#define FILES_CERTIFICATE_UNTIL "/etc/ringlet/page/own.until"

/* For how many seconds the installer ran. It writes that to the node, whose first start takes it away. */
#define INSTALLER_SECONDS "/var/lib/ringlet/installer-seconds"

/* Variables for curl and restic, as destination_setenv() reads them. `ringctl` hands them to whatever it runs. */
#define PROXY_ENVIRONMENT "/etc/ringlet/proxy.env"
#define PROXY_APT "/etc/apt/apt.conf.d/90ringlet-proxy"
#define CACERT_FILE "/usr/local/share/ca-certificates/ringlet.crt"
#define CACERT_LINK "/etc/systemd/system/multi-user.target.wants/ringlet-cacert.service"

#define FILE_LIST_NULL                                                                                                 \
	{                                                                                                              \
		0                                                                                                      \
	}

/*
 * extra_key: an authorized_keys line that is added to the profile's keys; NULL: none.
 *
 * secrets: if NULL, placeholders stand for the secrets, so that the list can be shown. An exception is profile.conf
 * with its password hash; file.secret tells.
 */
void node_files(struct file_list *list, const struct cluster *cluster, const struct secrets *secrets, int node,
		const char *extra_key);
const struct file *file_find(const struct file_list *list, const char *path);
void file_free(struct file *file);
void file_list_free(struct file_list *list);

/*
 * Returns the text of a node's BACKUP_ENVIRONMENT: restic's repository, password and logins, as lines of NAME='value'.
 * Free it with secret_forget(). secrets: NULL gives a placeholder, and no logins. The profile must have [backup].
 */
char *files_backup_environment(const struct profile *profile, const struct secrets *secrets);

/* The mode for a folder that has to be made for one of these files: 0700 for /root and below, else 0755. */
mode_t file_folder_mode(const char *folder);

#define NODE_FORMAT 1 /* version of the node plan on the medium: these files, and node.ini beside them (node_ini.h) */

/*
 * The text of /etc/shadow with root's password hash replaced. hash NULL: "*", so that no password fits; ssh keys still
 * work. Returns NULL if root has no line. For the caller to free.
 */
char *shadow_with_root_hash(const char *old, const char *hash);

#endif
