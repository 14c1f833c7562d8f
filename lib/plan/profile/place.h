/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_PLACE_H
#define RINGLET_PLACE_H

/* The place for backups, `to` in [backup], taken apart. Shares may be written as Windows, mount or a browser do. */

#include <stdbool.h>

enum place_kind {
	PLACE_NONE,
	PLACE_FOLDER,
	PLACE_USB,
	PLACE_SFTP,
	PLACE_REST,
	PLACE_S3,
	PLACE_B2,
	PLACE_AZURE,
	PLACE_SMB,
	PLACE_NFS,
};

struct place {
	enum place_kind kind;
	/* As it was written; a share as smb://... or nfs://..., which restic cannot take for a folder. */
	char *name;
	char *user, *host; /* NULL: none is named */
	unsigned port;	   /* 0: the usual one */
	char *path;	   /* what follows the host or the scheme: "/srv/backup", "/share/folder", a disk's label */
	bool tls;
	bool has_password; /* which is refused, and must not be shown */
};

/* NULL: fine. Otherwise the end of a sentence, as in profile_values.h. Free the place in any case. */
const char *place_parse(struct place *place, const char *to);
void place_free(struct place *place);

/* The same for a valid place that restic would hardly read as it was meant. To be freed. */
char *place_doubt(const char *to);

/* Likewise for one that restic refuses, and for one that is probably a mistake. Released clusters may have these. */
const char *place_error(const struct place *place);
char *place_warning(const struct place *place);

/* They differ at most in slashes at their ends. */
bool place_is_same(const struct place *a, const struct place *b);

/*
 * The variables of a login at such a place, up to NULL: the name, its key, and others that go with them. With this
 * prefix they are the second destination's own.
 */
const char *const *place_login(enum place_kind kind);
#define PLACE_COPY_PREFIX "COPY_"

static inline bool place_is_share(const struct place *place)
{
	return place->kind == PLACE_SMB || place->kind == PLACE_NFS;
}

#endif
