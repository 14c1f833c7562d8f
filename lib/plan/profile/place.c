/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/profile/place.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/num.h"
#include "base/text.h"

#define DIGITS "0123456789"
#define NAMES "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz" DIGITS "_.-"
#define PRINTED NAMES "!#$%&()*+,/:;<=>?@[]^{|}~"
#define PASSWORD "has a password in it, which belongs in NAME.secrets"
#define PORT "has a port that is not a number from 1 to 65535"

/* Takes [USER@]HOST, and :PORT if this is a URL. False: the port is none. */
static bool take_server(struct place *place, const char *s, bool url)
{
	const char *at = memrchr(s, '@', strcspn(s, "/"));
	if (at) {
		place->user = xstrndup(s, (size_t)(at - s));
		place->has_password = strchr(place->user, ':');
		s = at + 1;
	}
	size_t length = *s == '[' && strchr(s, ']') ? strcspn(s, "]") + 1 : strcspn(s, ":/");
	place->host = xstrndup(s, length);
	s += length + (s[length] == ':');
	length = url ? strcspn(s, "/") : 0;
	char *digits = xstrndup(s, length);
	uint64_t port = 0;
	bool fine = !length || num_parse(digits, 1, 65535, &port);
	free(digits);
	place->port = (unsigned)port;
	place->path = xstrdup(s + length);
	return fine;
}

/* --- shares -------------------------------------------------------------------------------- */

/* With single slashes between the names, and none around them. A URL has "%20" for a blank. */
static char *share_plain(const char *s)
{
	struct text text = TEXT_NULL;
	for (s += strspn(s, "/\\"); *s; s++) {
		bool blank = starts_with(s, "%20");
		if (!strchr("/\\", *s))
			text_add(&text, "%c", blank ? ' ' : *s);
		else if (!strchr("/\\", s[1]))
			text_add(&text, "/");
		s += blank ? 2 : 0;
	}
	return text_take(&text);
}

static const char *take_share(struct place *place, enum place_kind kind, const char *rest)
{
	char *plain = share_plain(rest);
	bool port_fine = take_server(place, plain, true), smb = kind == PLACE_SMB, signs = strpbrk(plain, ",'\"\t");
	bool root = !smb && ends_with(rest, ":/"); /* of an NFS 4 server */
	free(plain);
	place->kind = kind;
	if (place->has_password)
		return PASSWORD;
	if (smb && !place->user && strchr(place->path, '@')) {
		place->has_password = true; /* it may have */
		return "has a login that is not understood; write SMB_USER and SMB_PASSWORD in NAME.secrets";
	}
	if (!port_fine)
		return PORT;
	if (!*place->host || *place->host == '-' || place->host[strspn(place->host, NAMES)] || (!*place->path && !root))
		return smb ? "names no share on a server; write one, such as smb://192.168.2.9/backup"
			   : "names no export of a server; write one, such as nfs://192.168.2.9/volume1/backup";
	if (signs || strstr(place->path, "/../") || ends_with(place->path, "/.."))
		return "has a comma, a quotation mark or '..'; choose a folder without";
	if (place->user && !smb)
		return "has a user, which NFS does not know; leave it out";
	struct text name = TEXT_NULL;
	text_add(&name, "%s://%s%s%s", smb ? "smb" : "nfs", place->user ? place->user : "", place->user ? "@" : "",
		 place->host);
	if (place->port)
		text_add(&name, ":%u", place->port);
	text_add(&name, "%s", root ? ":/" : place->path);
	free(place->name);
	place->name = text_take(&name);
	return NULL;
}

/* --- what restic knows by itself ------------------------------------------------------------- */

static const char *take_backend(struct place *place, enum place_kind kind, const char *rest)
{
	const char *slashes = strstr(rest, "://");
	const char *server = slashes ? slashes + 3 : starts_with(rest, "//") ? rest + 2 : rest;
	place->kind = kind;
	place->tls = kind != PLACE_SFTP && !starts_with(rest, "http:");
	if (kind == PLACE_B2 || kind == PLACE_AZURE)
		place->path = xstrdup(rest);
	else if (!take_server(place, server, kind != PLACE_SFTP || server != rest) && !place->has_password)
		place->port = -1u; /* see place_doubt() */
	if (place->has_password)
		return PASSWORD;
	if (rest[strspn(rest, PRINTED)])
		return "has a blank, a quotation mark or a letter outside of ASCII; choose a folder without";
	if (!*server)
		return "names no place; write one, such as sftp:backup@192.168.2.9:/srv/backup";
	if (kind == PLACE_SFTP && !*place->path)
		return "names no folder; write one, such as sftp:backup@192.168.2.9:/srv/backup";
	return NULL;
}

static const char *take_local(struct place *place, enum place_kind kind, const char *path)
{
	place->kind = kind;
	place->path = xstrdup(path);
	if (kind == PLACE_USB && (!*path || strlen(path) > 16 || path[strspn(path, NAMES)]))
		return "names no label of a file system; write 1 to 16 letters or digits, such as usb:backup";
	if (path[strspn(path, PRINTED)])
		return "has a blank, a quotation mark or a letter outside of ASCII; choose a folder without";
	return NULL;
}

/* No scheme that is known. */
static const char *take_other(struct place *place, const char *to)
{
	static const char *const not_hosts[] = {"local:", "gs:", "swift:", "file:", "sftp:", "rest:", "s3:", "azure:"};
	size_t first = strcspn(to, ":/");
	bool host = to[first] == ':' && to[first + 1] == '/' && to[first + 2] != '/';
	for (size_t i = 0; i < sizeof not_hosts / sizeof *not_hosts; i++)
		host = host && strncasecmp(to, not_hosts[i], strlen(not_hosts[i])) != 0;
	place->has_password = strchr(to, '@') && strstr(to, "://");
	if (starts_with(to, "rclone:"))
		return "needs rclone, which the nodes lack; run 'rclone serve restic' on another machine, and write "
		       "rest:http://ADDRESS:8080/";
	if (starts_with(to, "http:") || starts_with(to, "https:"))
		return "does not say which kind of server that is; write 'rest:' or 's3:' before it";
	if (first == 1 && to[1] == ':')
		return "is a drive of Windows; write the share behind it, such as \\\\192.168.2.9\\backup";
	if (memchr(to, '@', first))
		return "lacks 'sftp:' at its beginning, as in sftp:backup@192.168.2.9:/srv/backup";
	if (host)
		return take_share(place, PLACE_NFS, to);
	return "is not a place for backups; use sftp:USER@ADDRESS:/FOLDER, smb://ADDRESS/SHARE, nfs://ADDRESS/FOLDER, "
	       "s3:https://ADDRESS/BUCKET, rest:https://ADDRESS/, b2:BUCKET:FOLDER, azure:CONTAINER:/, usb:LABEL or a "
	       "/FOLDER";
}

const char *place_parse(struct place *place, const char *to)
{
	static const struct {
		const char *begins;
		enum place_kind kind;
		const char *(*take)(struct place *, enum place_kind, const char *rest);
	} schemes[] = {
		{"sftp:", PLACE_SFTP, take_backend},   {"rest:", PLACE_REST, take_backend},
		{"s3:", PLACE_S3, take_backend},       {"b2:", PLACE_B2, take_backend},
		{"azure:", PLACE_AZURE, take_backend}, {"usb:", PLACE_USB, take_local},
		{"smb:", PLACE_SMB, take_share},       {"cifs:", PLACE_SMB, take_share},
		{"//", PLACE_SMB, take_share},	       {"\\\\", PLACE_SMB, take_share},
		{"nfs:", PLACE_NFS, take_share},
	};
	*place = (struct place){.name = xstrdup(to)};
	for (size_t i = 0; i < sizeof schemes / sizeof *schemes; i++)
		if (starts_with(to, schemes[i].begins))
			return schemes[i].take(place, schemes[i].kind, to + strlen(schemes[i].begins));
	return to[0] == '/' && to[1] ? take_local(place, PLACE_FOLDER, to) : take_other(place, to);
}

void place_free(struct place *place)
{
	free(place->name);
	free(place->user);
	free(place->host);
	free(place->path);
	*place = (struct place){0};
}

/* In sftp:HOST:23/backup restic calls port 22, and takes the number for a folder. So a repository may be there. */
static char *doubt_sftp(const struct place *place)
{
	const char *path = place->path, *folder = path + strspn(path, DIGITS);
	int digits = (int)(folder - path);
	if (starts_with(place->name, "sftp://") || digits == 0 || digits > 5 || !strchr(":/", *folder))
		return NULL;
	char *server = xasprintf("%s%s%s", place->user ? place->user : "", place->user ? "@" : "", place->host);
	char *doubt = xasprintf("has a number that restic takes for a folder; for a port, write sftp://%s:%.*s/%s; for "
				"such a folder, sftp:%s:./%s",
				server, digits, path, *folder ? folder + 1 : "FOLDER", server, path);
	free(server);
	return doubt;
}

char *place_doubt(const char *to)
{
	struct place place;
	char *doubt = NULL;
	place_parse(&place, to);
	if (place.port == -1u)
		doubt = xstrdup(PORT);
	else if (place.kind == PLACE_SFTP)
		doubt = doubt_sftp(&place);
	else if (starts_with(to, "s3://") && place.host && !place.port && !strchr(place.host, '.'))
		doubt = xasprintf("names no server; write s3:https://SERVER/%s, where Amazon's is s3.amazonaws.com",
				  to + strlen("s3://"));
	else if (place.kind == PLACE_S3 && strlen(place.path) < 2)
		doubt = xstrdup("names no bucket; write s3:https://SERVER/BUCKET");
	else if (place.kind == PLACE_REST && !strstr(to, "://"))
		doubt = xstrdup("names no protocol; write rest:https://ADDRESS/ or rest:http://ADDRESS/");
	place_free(&place);
	return doubt;
}

const char *place_error(const struct place *place)
{
	if (place->kind != PLACE_B2 && place->kind != PLACE_AZURE)
		return NULL;
	const size_t length = strcspn(place->path, ":/");
	if (place->kind == PLACE_B2 && (!length || place->path[length] == '/'))
		return "is not a form that restic reads; write b2:BUCKET:FOLDER";
	if (place->kind == PLACE_AZURE && (!length || place->path[length] != ':'))
		return "is not a form that restic reads; write azure:CONTAINER:/ or azure:CONTAINER:/FOLDER";
	return NULL;
}

/* Providers show a bucket's address with its name in the host. restic takes the first folder for the bucket. */
char *place_warning(const struct place *place)
{
	static const char servers[] = "@(s3[.-]*.*.*|s3.@(amazonaws|wasabisys).com|storage.googleapis.com|+([!.]).@("
				      "your-objectstorage|digitaloceanspaces|linodeobjects).com)";
	const char *dot = place->kind == PLACE_S3 ? strchr(place->host, '.') : NULL;
	while (dot && fnmatch(servers, dot + 1, FNM_EXTMATCH | FNM_CASEFOLD) != 0)
		dot = strchr(dot + 1, '.');
	if (!dot || place->port)
		return NULL;
	return xasprintf("seems to have the bucket in the server's name, where restic cannot use it; write "
			 "s3:http%s://%s/%.*s%s",
			 place->tls ? "s" : "", dot + 1, (int)(dot - place->host), place->host, place->path);
}

bool place_is_same(const struct place *a, const struct place *b)
{
	const char *x = a->name, *y = b->name;
	while (*x && *x == *y)
		x++, y++;
	return !x[strspn(x, "/")] && !y[strspn(y, "/")];
}

const char *const *place_login(enum place_kind kind)
{
	static const char *const logins[][4] = {
		[PLACE_REST] = {"RESTIC_REST_USERNAME", "RESTIC_REST_PASSWORD"},
		[PLACE_S3] = {"AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN"},
		[PLACE_B2] = {"B2_ACCOUNT_ID", "B2_ACCOUNT_KEY"},
		[PLACE_AZURE] = {"AZURE_ACCOUNT_NAME", "AZURE_ACCOUNT_KEY", "AZURE_ACCOUNT_SAS"},
		[PLACE_SMB] = {"SMB_USER", "SMB_PASSWORD"},
		[PLACE_NFS] = {NULL},
	};
	return logins[kind];
}
