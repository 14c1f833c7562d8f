/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A further server of a recovery takes profile, secrets and date from the first one, which is a node by then. */
#include "recover_parts.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/date.h"
#include "base/id.h"
#include "console.h"
#include "plan/backup/backup_names.h"
#include "plan/node/files_parts.h"
#include "plan/node/stored.h"
#include "ringlet/media/node_cpio.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"

#define KEY_DAYS 30

/*
 * Nodes refuse the cluster's own key on the LAN. So the medium has another, which can do only this. `ringlet apply`
 * keeps such lines, so the digest keeps a stolen medium from fetching the secrets that replace its own.
 */
char *recover_other_key(const struct recovery *r)
{
	char digest[DIGEST_TEXT], *stored = node_cpio_stored(&r->loaded.cluster, &r->secrets);
	digest_of(digest, stored, strlen(stored));
	secret_forget(stored);
	return xasprintf("restrict,expiry-time=\"%s\",command=\"sha256sum " STORED_FILE " | grep -q %s && "
			 "cat " RESTORE_REQUEST " " STORED_FILE "\" %s recovery",
			 date_format("%Y%m%d", time(NULL) + KEY_DAYS * 86400L).s, digest,
			 json_string(r->content, "public"));
}

static int write_keys(const struct recovery *r, const char *key, const char *hosts, struct report *report)
{
	const struct path section = path_format("node %s", r->former.nodes[0].name);
	char *host_key = stored_value(json_string(r->content, "secrets"), section.s, "ssh-host-public");
	char *line = xasprintf("* %s\n", host_key ?: "");
	const char *private_key = json_string(r->content, "key");
	const int result = publish(key, private_key, strlen(private_key), 0600, report) |
			   publish(hosts, line, strlen(line), 0600, report);
	free(line);
	free(host_key);
	return result;
}

/* Returns the first server's answer, for secret_forget(); NULL with a report. */
static char *fetch(const struct recovery *r, uint32_t first, struct report *report)
{
	const struct path key = path_format("%s/.key", r->folder), hosts = path_format("%s/.hosts", r->folder);
	const struct path known = path_format("UserKnownHostsFile=%s", hosts.s);
	const struct ipv4_text address = ipv4_text(first);
	if (write_keys(r, key.s, hosts.s, report) < 0)
		return NULL;
	char *answer = run_output(RUN_ARGV("ssh", "-T", "-F", "/dev/null", "-i", key.s, "-o", "IdentitiesOnly=yes",
					   "-o", "BatchMode=yes", "-o", "StrictHostKeyChecking=yes", "-o", known.s,
					   "-o", "ConnectTimeout=20", "-l", "root", address.s),
				  0, address.s, report);
	if (!answer)
		report_warning(report, NULL,
			       "the first server has to show its login, and be installed from this medium. After a "
			       "change of its settings or %d days, make this server's medium in its web interface",
			       KEY_DAYS);
	return answer;
}

static bool take_answer(struct recovery *r, char *answer, struct report *report)
{
	free(r->date);
	free(r->moves);
	r->date = xstrdup(strsep(&answer, "\n"));
	r->moves = xstrdup(strsep(&answer, "\n") ?: "");
	struct json_object *config = json_tokener_parse(answer ?: "");
	bool taken = config && recover_load(r, config, json_string(config, "profile"));
	json_object_put(config);
	if (!taken)
		report_error(report, NULL, "the first server's profile cannot be used");
	else if (r->node > r->loaded.cluster.n)
		taken = report_error(report, NULL, "the new cluster has only %d servers", r->loaded.cluster.n) == 0;
	return taken;
}

/* A node answers for its address on the ring's cables too, but only on the LAN with the MAC of its bridge. */
static void first_mac(char mac[MAC_TEXT], const struct recovery *r)
{
	struct cluster former;
	struct report unread = REPORT_NULL;
	char *id = stored_value(json_string(r->content, "secrets"), "cluster", "id");
	cluster_plan(&former, &r->former, id, &unread);
	bridge_mac(mac, &former, former.node);
	report_free(&unread);
	free(id);
}

static bool ask_first_server(struct recovery *r, struct report *report)
{
	const struct ipv4_net first = setup_address(&r->setup);
	const uint32_t own = recovery_address(&r->former, first.address, r->node);
	const char *tag = r->setting[SETTING_VLAN];
	char mac[MAC_TEXT];
	first_mac(mac, r);
	lan_leave(&r->lan);
	r->lan = (struct lan){{own, first.prefix},
			      .vlan = tag ? (unsigned)strtoul(tag, NULL, 10) : r->former.vlan,
			      .known = {first.address},
			      .unused = {own},
			      .mac = mac};
	printf("Asking %s, for up to a minute\n", ipv4_text(first.address).s);
	fflush(stdout);
	char *answer = lan_join(&r->lan, report) == 0 ? fetch(r, first.address, report) : NULL;
	const bool taken = answer && take_answer(r, answer, report);
	secret_forget(answer);
	return taken;
}

/* The setup's own question, for as many servers as this one's number. False: the person goes back. */
static bool ask_address(struct recovery *r)
{
	const char number[] = {(char)('0' + r->node), '\0'};
	struct setup *setup = &r->setup;
	setup->step = SETUP_NODES;
	free(setup_answer(setup, number));
	for (setup->step = SETUP_ADDRESS; setup->step == SETUP_ADDRESS;)
		recover_ask_setup(r, SETUP_ADDRESS);
	return setup->step > SETUP_ADDRESS && recover_ask_vlan(r);
}

enum turn recover_other(struct recovery *r)
{
	struct report report = REPORT_NULL;
	for (;;) {
		if (!ask_address(r))
			return TURN_BACK;
		if (ask_first_server(r, &report))
			break;
		console_report(&report);
	}
	const struct cluster_node *own = &r->loaded.cluster.node[r->node - 1];
	printf("\nThis server becomes %s, at %s. Its guests come from the backups: %s.\n", own->name,
	       ipv4_text(own->address).s, r->date);
	return recover_consent(r);
}
