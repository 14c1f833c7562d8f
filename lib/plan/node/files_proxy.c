/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The firm's HTTP proxy and its authority, for apt, curl and restic. Time, mail and sftp cannot use a proxy. */
#include <ctype.h>
#include <string.h>

#include "plan/node/files_parts.h"

static void add_encoded(struct text *text, const char *s, char end)
{
	for (const unsigned char *c = (const unsigned char *)s; *c; c++)
		text_add(text, (*c < 128 && isalnum(*c)) || strchr("-._", *c) ? "%c" : "%%%02X", *c);
	text_add(text, "%c", end);
}

/* "http://[USER:PASSWORD@]HOST:PORT", where no character needs quotes; NULL: none. Free it with secret_forget(). */
static char *proxy_url(const struct profile *profile, const struct secrets *secrets)
{
	struct text text = TEXT_NULL;
	if (!profile->proxy)
		return NULL;
	const char *server = profile->proxy + strlen("http://");
	text_add(&text, "http://");
	if (profile->proxy_user) {
		add_encoded(&text, profile->proxy_user, ':');
		add_encoded(&text, or_placeholder(secrets ? secrets->proxy_password : NULL), '@');
	}
	text_add(&text, "%.*s", (int)strcspn(server, "/"), server);
	return text_take(&text);
}

/* In small letters: restic prefers capitals, so HTTPS_PROXY in the secrets' [backup] still counts for backups. */
static void environment(const struct files_job *job, const char *url, mode_t mode, int secret)
{
	const struct profile *profile = job->cluster->profile;
	struct text text = TEXT_NULL;
	text_add(&text,
		 "# To use the proxy by hand: set -a; . " PROXY_ENVIRONMENT "\n"
		 "http_proxy='%s'\n"
		 "https_proxy='%s'\n"
		 "no_proxy='localhost,127.0.0.0/8,%s/%u",
		 url, url, ipv4_text(profile->network.address).s, profile->network.prefix);
	for (int i = 0; i < job->cluster->n; i++)
		text_add(&text, ",%s", job->cluster->node[i].name);
	for (size_t i = 0; i < profile->no_proxy.count; i++)
		text_add(&text, ",%s", profile->no_proxy.items[i]);
	text_add(&text, "'\n");
	file_add(job, PROXY_ENVIRONMENT, mode, secret, &text);
}

/* apt knows no networks, so it goes straight only to the very hosts that no-proxy names. */
static void apt(const struct files_job *job, const char *url, mode_t mode, int secret)
{
	const struct profile_list *direct = &job->cluster->profile->no_proxy;
	struct text text = TEXT_NULL;
	for (const char *const *scheme = (const char *const[]){"http", "https", NULL}; *scheme; scheme++) {
		text_add(&text, "Acquire::%s::Proxy \"%s\";\n", *scheme, url);
		for (size_t i = 0; i < direct->count; i++)
			if (direct->lines[i] && !strchr(direct->items[i], '/'))
				text_add(&text, "Acquire::%s::Proxy::%s \"DIRECT\";\n", *scheme, direct->items[i]);
	}
	file_add(job, PROXY_APT, mode, secret, &text);
}

/* update-ca-certificates adds it to Debian's bundle. The installer only copies files, so a unit runs that. */
static void authority(const struct files_job *job)
{
	file_add_secret(job, CACERT_FILE, 0644, SECRET, job->secrets ? job->secrets->cacert : NULL);
	file_add_link(job, CACERT_LINK, "/usr/lib/systemd/system/ringlet-cacert.service");
}

void files_proxy(const struct files_job *job)
{
	char *url = proxy_url(job->cluster->profile, job->secrets);
	bool login = job->cluster->profile->proxy_user;
	if (job->cluster->profile->cacert)
		authority(job);
	if (!url)
		return;
	environment(job, url, login ? 0600 : 0644, login ? SECRET : SHOWN);
	apt(job, url, login ? 0600 : 0644, login ? SECRET : SHOWN);
	secret_forget(url);
}
