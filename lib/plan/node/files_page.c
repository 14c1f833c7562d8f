/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The page: with these a node makes its own certificate (node/tree/usr/lib/ringlet/page-certificate), and renews it as
 * browsers want it, each year. Root's password is here only if the profile gives none.
 */
#include "plan/node/files_parts.h"

/* As openssl wants to have them. */
static void names(const struct files_job *job)
{
	struct text text = TEXT_NULL;
	char address[IPV4_TEXT];
	uint32_t shared = job->cluster->profile->address;
	text_add(&text, "IP:%s,", ipv4_format(job->node->address, address));
	if (shared)
		text_add(&text, "IP:%s,", ipv4_format(shared, address));
	text_add(&text, "IP:127.0.0.1\n");
	file_add(job, "/etc/ringlet/page/names", 0644, SHOWN, &text);
}

void files_page(const struct files_job *job)
{
	const struct secrets *secrets = job->secrets;
	file_add_secret(job, "/etc/ringlet/page/ca.crt", 0644, SHOWN, secrets ? secrets->page_ca : NULL);
	file_add_secret(job, "/etc/ringlet/page/ca.key", 0600, SECRET, secrets ? secrets->page_ca_private : NULL);
	names(job);
	if (!job->cluster->profile->root_password_hash)
		file_add_secret(job, FILES_PASSWORD, 0600, SECRET, secrets ? secrets->page_hash : NULL);
}
