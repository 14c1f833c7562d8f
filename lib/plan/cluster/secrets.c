/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/cluster/secrets.h"

#include <nettle/base64.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"

void secret_forget(char *secret)
{
	if (secret)
		explicit_bzero(secret, strlen(secret));
	free(secret);
}

const struct secrets_node *secrets_of(const struct secrets *secrets, const char *node)
{
	for (int i = 0; secrets && i < secrets->node_count; i++)
		if (strcmp(secrets->node[i].name, node) == 0)
			return &secrets->node[i];
	return NULL;
}

/* DER has a name as its length, in the last byte before it, and its letters. */
bool secrets_ca_permits(const struct secrets *secrets, const char *node, const char *domain)
{
	const char *body = secrets->page_ca ? strchr(secrets->page_ca, '\n') : NULL;
	if (!body)
		return false;
	size_t digits = strcspn(body, "-"), length = BASE64_DECODE_LENGTH(digits);
	char *name = xasprintf("%c%s.%s", (int)(strlen(node) + 1 + strlen(domain)), node, domain);
	uint8_t *der = xmalloc(length);
	struct base64_decode_ctx base64;
	base64_decode_init(&base64);
	bool permits =
		base64_decode_update(&base64, &length, der, digits, body) && memmem(der, length, name, strlen(name));
	free(der);
	free(name);
	return permits;
}

void secrets_free(struct secrets *secrets)
{
	for (int i = 0; i < NODES_MAX; i++) {
		secret_forget(secrets->drbd_secret[i]);
		free(secrets->node[i].name);
		secret_forget(secrets->node[i].ssh_host_private);
		free(secrets->node[i].ssh_host_public);
		secret_forget(secrets->node[i].ipmi_password);
	}
	secret_forget(secrets->text);
	for (int i = 0; i < ADMINS_MAX; i++) {
		secret_forget(secrets->admin[i].hash);
		secret_forget(secrets->admin[i].totp);
	}
	secret_forget(secrets->cluster_ssh_private);
	secret_forget(secrets->disk_key);
	secret_forget(secrets->alarm_password);
	secret_forget(secrets->proxy_password);
	secret_forget(secrets->page_ca_private);
	free(secrets->page_ca);
	secret_forget(secrets->page_password);
	secret_forget(secrets->page_hash);
	free(secrets->own_chain);
	secret_forget(secrets->own_key);
	secret_forget(secrets->quorum_private);
	free(secrets->quorum_certificate);
	free(secrets->quorum_ca);
	free(secrets->cluster_ssh_public);
	secret_forget(secrets->backup_password);
	secret_forget(secrets->backup_keys);
	free(secrets->backup_cacert);
	free(secrets->cacert);
	explicit_bzero(secrets, sizeof *secrets);
}
