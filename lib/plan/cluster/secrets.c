/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/cluster/secrets.h"

#include <stdlib.h>
#include <string.h>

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

void secrets_free(struct secrets *secrets)
{
	for (int i = 0; i < NODES_MAX; i++) {
		secret_forget(secrets->drbd_secret[i]);
		free(secrets->node[i].name);
		secret_forget(secrets->node[i].ssh_host_private);
		free(secrets->node[i].ssh_host_public);
		secret_forget(secrets->node[i].ipmi_password);
	}
	secret_forget(secrets->cluster_ssh_private);
	secret_forget(secrets->alarm_password);
	secret_forget(secrets->proxy_password);
	secret_forget(secrets->page_ca_private);
	free(secrets->page_ca);
	secret_forget(secrets->page_password);
	secret_forget(secrets->page_hash);
	secret_forget(secrets->quorum_private);
	free(secrets->quorum_certificate);
	free(secrets->quorum_ca);
	free(secrets->cluster_ssh_public);
	secret_forget(secrets->backup_password);
	secret_forget(secrets->backup_keys);
	free(secrets->backup_cacert);
	explicit_bzero(secrets, sizeof *secrets);
}
