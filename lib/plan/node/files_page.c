/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The page: with these a node makes its own certificate (node/tree/usr/lib/ringlet/page-certificate), and renews it as
 * browsers want it, each year. Root's password is here only if the profile gives none.
 */
#include "plan/node/files_parts.h"

#include <stdlib.h>

/* As openssl wants to have them. A name that the authority may not sign would spoil the whole certificate. */
static void names(const struct files_job *job)
{
	struct text text = TEXT_NULL;
	uint32_t shared = job->cluster->profile->address;
	const char *domain = job->cluster->profile->domain;
	if (domain && (!job->secrets || secrets_ca_permits(job->secrets, job->node->name, domain)))
		text_add(&text, "DNS:%s.%s,", job->node->name, domain);
	text_add(&text, "IP:%s,", ipv4_text(job->node->address).s);
	if (shared)
		text_add(&text, "IP:%s,", ipv4_text(shared).s);
	text_add(&text, "IP:127.0.0.1\n");
	file_add(job, "/etc/ringlet/page/names", 0644, SHOWN, &text);
}

static void own_certificate(const struct files_job *job)
{
	const struct secrets *secrets = job->secrets;
	char *until = secrets ? xasprintf("%lld", (long long)secrets->own_until) : NULL;
	file_add_secret(job, "/etc/ringlet/page/own.crt", 0644, SECRET, secrets ? secrets->own_chain : NULL);
	file_add_secret(job, "/etc/ringlet/page/own.key", 0600, SECRET, secrets ? secrets->own_key : NULL);
	file_add_secret(job, FILES_CERTIFICATE_UNTIL, 0644, SHOWN, until);
	free(until);
}

/* For node/tree/usr/lib/ringlet/admins and node/tree/etc/pam.d/ringlet. */
static void admins(const struct files_job *job)
{
	const struct profile *profile = job->cluster->profile;
	struct text text = TEXT_NULL;
	for (size_t i = 0; i < profile->admins.count; i++) {
		const struct secrets_admin admin = job->secrets ? job->secrets->admin[i] : (struct secrets_admin){0};
		text_add(&text, "%s:%s:%s\n", profile->admins.items[i], or_placeholder(admin.hash),
			 or_placeholder(admin.totp));
	}
	file_add(job, "/etc/ringlet/login/admins", 0600, SECRET, &text);
	file_add_text(job, "/etc/ringlet/login/denied", 0644, SHOWN,
		      "# Users who may not log in to the web interface.\n%s", profile->root_login ? "" : "root\n");
}

void files_page(const struct files_job *job)
{
	const struct secrets *secrets = job->secrets;
	file_add_secret(job, "/etc/ringlet/page/ca.crt", 0644, SHOWN, secrets ? secrets->page_ca : NULL);
	file_add_secret(job, "/etc/ringlet/page/ca.key", 0600, SECRET, secrets ? secrets->page_ca_private : NULL);
	names(job);
	if (job->cluster->profile->admins.count)
		admins(job);
	if (job->cluster->profile->admins.count || job->cluster->profile->idle_minutes_line)
		file_add_text(job, "/etc/ringlet/login/idle-minutes", 0644, SHOWN, "%u\n",
			      job->cluster->profile->idle_minutes);
	if (job->cluster->profile->certificate)
		own_certificate(job);
	if (!job->cluster->profile->root_password_hash)
		file_add_secret(job, FILES_PASSWORD, 0600, SECRET, secrets ? secrets->page_hash : NULL);
}
