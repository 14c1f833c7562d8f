/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/profile/destination.h"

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
static bool take_server(struct destination *dest, const char *s, bool url)
{
	const char *at = memrchr(s, '@', strcspn(s, "/"));
	if (at) {
		dest->user = xstrndup(s, (size_t)(at - s));
		dest->has_password = strchr(dest->user, ':');
		s = at + 1;
	}
	size_t length = *s == '[' && strchr(s, ']') ? strcspn(s, "]") + 1 : strcspn(s, ":/");
	dest->host = xstrndup(s, length);
	s += length + (s[length] == ':');
	length = url ? strcspn(s, "/") : 0;
	uint64_t port = 0;
	bool fine = !length || num_parse_part(s, length, 1, 65535, &port);
	dest->port = (unsigned)port;
	dest->path = xstrdup(s + length);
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

static const char *take_share(struct destination *dest, enum destination_kind kind, const char *rest)
{
	char *plain = share_plain(rest);
	bool port_fine = take_server(dest, plain, true), smb = kind == DEST_SMB, signs = strpbrk(plain, ",'\"\t");
	bool root = !smb && ends_with(rest, ":/"); /* of an NFS 4 server */
	free(plain);
	dest->kind = kind;
	if (dest->has_password)
		return PASSWORD;
	if (smb && !dest->user && strchr(dest->path, '@')) {
		dest->has_password = true; /* it may have */
		return "has a login that is not understood; write SMB_USER and SMB_PASSWORD in NAME.secrets";
	}
	if (!port_fine)
		return PORT;
	if (!*dest->host || *dest->host == '-' || dest->host[strspn(dest->host, NAMES)] || (!*dest->path && !root))
		return smb ? "names no share on a server; write one, such as smb://192.168.2.9/backup"
			   : "names no export of a server; write one, such as nfs://192.168.2.9/volume1/backup";
	if (signs || strstr(dest->path, "/../") || ends_with(dest->path, "/.."))
		return "has a comma, a quotation mark or '..'; choose a folder without";
	if (dest->user && !smb)
		return "has a user, which NFS does not know; leave it out";
	struct text name = TEXT_NULL;
	text_add(&name, "%s://%s%s%s", smb ? "smb" : "nfs", dest->user ? dest->user : "", dest->user ? "@" : "",
		 dest->host);
	if (dest->port)
		text_add(&name, ":%u", dest->port);
	text_add(&name, "%s", root ? ":/" : dest->path);
	free(dest->name);
	dest->name = text_take(&name);
	return NULL;
}

/* --- what restic knows by itself ------------------------------------------------------------- */

static const char *take_backend(struct destination *dest, enum destination_kind kind, const char *rest)
{
	const char *slashes = strstr(rest, "://");
	const char *server = slashes ? slashes + 3 : starts_with(rest, "//") ? rest + 2 : rest;
	dest->kind = kind;
	dest->tls = kind != DEST_SFTP && !starts_with(rest, "http:");
	if (kind == DEST_B2 || kind == DEST_AZURE)
		dest->path = xstrdup(rest);
	else if (!take_server(dest, server, kind != DEST_SFTP || server != rest) && !dest->has_password)
		dest->port = -1u; /* see destination_typo() */
	if (dest->has_password)
		return PASSWORD;
	if (rest[strspn(rest, PRINTED)])
		return "has a blank, a quotation mark or a letter outside of ASCII; choose a folder without";
	if (!*server)
		return "names no place; write one, such as sftp:backup@192.168.2.9:/srv/backup";
	if (kind == DEST_SFTP && !*dest->path)
		return "names no folder; write one, such as sftp:backup@192.168.2.9:/srv/backup";
	return NULL;
}

static const char *take_local(struct destination *dest, enum destination_kind kind, const char *path)
{
	dest->kind = kind;
	dest->path = xstrdup(path);
	if (kind == DEST_USB && (!*path || strlen(path) > 16 || path[strspn(path, NAMES)]))
		return "names no label of a file system; write 1 to 16 letters or digits, such as usb:backup";
	if (path[strspn(path, PRINTED)])
		return "has a blank, a quotation mark or a letter outside of ASCII; choose a folder without";
	return NULL;
}

/* No scheme that is known. */
static const char *take_other(struct destination *dest, const char *to)
{
	static const char *const not_hosts[] = {"local:", "gs:", "swift:", "file:", "sftp:", "rest:", "s3:", "azure:"};
	size_t first = strcspn(to, ":/");
	bool host = to[first] == ':' && to[first + 1] == '/' && to[first + 2] != '/';
	for (size_t i = 0; i < sizeof not_hosts / sizeof *not_hosts; i++)
		host = host && strncasecmp(to, not_hosts[i], strlen(not_hosts[i])) != 0;
	dest->has_password = strchr(to, '@') && strstr(to, "://");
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
		return take_share(dest, DEST_NFS, to);
	return "is not a place for backups; use sftp:USER@ADDRESS:/FOLDER, smb://ADDRESS/SHARE, nfs://ADDRESS/FOLDER, "
	       "s3:https://ADDRESS/BUCKET, rest:https://ADDRESS/, b2:BUCKET:FOLDER, azure:CONTAINER:/, usb:LABEL or a "
	       "/FOLDER";
}

const char *destination_parse(struct destination *dest, const char *to)
{
	static const struct {
		const char *begins;
		enum destination_kind kind;
		const char *(*take)(struct destination *, enum destination_kind, const char *rest);
	} schemes[] = {
		{"sftp:", DEST_SFTP, take_backend},   {"rest:", DEST_REST, take_backend},
		{"s3:", DEST_S3, take_backend},	      {"b2:", DEST_B2, take_backend},
		{"azure:", DEST_AZURE, take_backend}, {"usb:", DEST_USB, take_local},
		{"smb:", DEST_SMB, take_share},	      {"cifs:", DEST_SMB, take_share},
		{"//", DEST_SMB, take_share},	      {"\\\\", DEST_SMB, take_share},
		{"nfs:", DEST_NFS, take_share},
	};
	*dest = (struct destination){.name = xstrdup(to)};
	for (size_t i = 0; i < sizeof schemes / sizeof *schemes; i++)
		if (starts_with(to, schemes[i].begins))
			return schemes[i].take(dest, schemes[i].kind, to + strlen(schemes[i].begins));
	return to[0] == '/' && to[1] ? take_local(dest, DEST_FOLDER, to) : take_other(dest, to);
}

void destination_free(struct destination *dest)
{
	free(dest->name);
	free(dest->user);
	free(dest->host);
	free(dest->path);
	*dest = (struct destination){0};
}

/* In sftp:HOST:23/backup restic calls port 22, and takes the number for a folder. So a repository may be there. */
static char *doubt_sftp(const struct destination *dest)
{
	const char *path = dest->path, *folder = path + strspn(path, DIGITS);
	int digits = (int)(folder - path);
	if (starts_with(dest->name, "sftp://") || digits == 0 || digits > 5 || !strchr(":/", *folder))
		return NULL;
	char *server = xasprintf("%s%s%s", dest->user ? dest->user : "", dest->user ? "@" : "", dest->host);
	char *doubt = xasprintf("has a number that restic takes for a folder; for a port, write sftp://%s:%.*s/%s; for "
				"such a folder, sftp:%s:./%s",
				server, digits, path, *folder ? folder + 1 : "FOLDER", server, path);
	free(server);
	return doubt;
}

char *destination_typo(const char *to)
{
	struct destination dest;
	char *doubt = NULL;
	destination_parse(&dest, to);
	if (dest.port == -1u)
		doubt = xstrdup(PORT);
	else if (dest.kind == DEST_SFTP)
		doubt = doubt_sftp(&dest);
	else if (starts_with(to, "s3://") && dest.host && !dest.port && !strchr(dest.host, '.'))
		doubt = xasprintf("names no server; write s3:https://SERVER/%s, where Amazon's is s3.amazonaws.com",
				  to + strlen("s3://"));
	else if (dest.kind == DEST_S3 && strlen(dest.path) < 2)
		doubt = xstrdup("names no bucket; write s3:https://SERVER/BUCKET");
	else if (dest.kind == DEST_REST && !strstr(to, "://"))
		doubt = xstrdup("names no protocol; write rest:https://ADDRESS/ or rest:http://ADDRESS/");
	destination_free(&dest);
	return doubt;
}

const char *destination_error(const struct destination *dest)
{
	if (dest->kind != DEST_B2 && dest->kind != DEST_AZURE)
		return NULL;
	const size_t length = strcspn(dest->path, ":/");
	if (dest->kind == DEST_B2 && (!length || dest->path[length] == '/'))
		return "is not a form that restic reads; write b2:BUCKET:FOLDER";
	if (dest->kind == DEST_AZURE && (!length || dest->path[length] != ':'))
		return "is not a form that restic reads; write azure:CONTAINER:/ or azure:CONTAINER:/FOLDER";
	return NULL;
}

/* Providers show a bucket's address with its name in the host. restic takes the first folder for the bucket. */
char *destination_warning(const struct destination *dest)
{
	static const char servers[] = "@(s3[.-]*.*.*|s3.@(amazonaws|wasabisys).com|storage.googleapis.com|+([!.]).@("
				      "your-objectstorage|digitaloceanspaces|linodeobjects).com)";
	const char *dot = dest->kind == DEST_S3 ? strchr(dest->host, '.') : NULL;
	while (dot && fnmatch(servers, dot + 1, FNM_EXTMATCH | FNM_CASEFOLD) != 0)
		dot = strchr(dot + 1, '.');
	if (!dot || dest->port)
		return NULL;
	return xasprintf("seems to have the bucket in the server's name, where restic cannot use it; write "
			 "s3:http%s://%s/%.*s%s",
			 dest->tls ? "s" : "", dot + 1, (int)(dot - dest->host), dest->host, dest->path);
}

bool destination_is_same(const struct destination *a, const struct destination *b)
{
	const char *x = a->name, *y = b->name;
	while (*x && *x == *y)
		x++, y++;
	return !x[strspn(x, "/")] && !y[strspn(y, "/")];
}

const char *const *destination_login_vars(enum destination_kind kind)
{
	static const char *const logins[][4] = {
		[DEST_REST] = {"RESTIC_REST_USERNAME", "RESTIC_REST_PASSWORD"},
		[DEST_S3] = {"AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN"},
		[DEST_B2] = {"B2_ACCOUNT_ID", "B2_ACCOUNT_KEY"},
		[DEST_AZURE] = {"AZURE_ACCOUNT_NAME", "AZURE_ACCOUNT_KEY", "AZURE_ACCOUNT_SAS"},
		[DEST_SMB] = {"SMB_USER", "SMB_PASSWORD"},
		[DEST_NFS] = {NULL},
	};
	return logins[kind];
}
