/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "recovery_profile.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/conf.h"
#include "base/text.h"
#include "plan/node/recovery_record.h"
#include "plan/profile/destination.h"
#include "plan/profile/profile_edit.h"

/* Patterns for "section/key", where a heading is "section/". */
#define FRESH_KEYS "@(cluster/@(|network|gateway)|cables/*|disks/*|ha/@(|al-extents))"

static const struct {
	const char *section, *key, *lines;
} settings[SETTINGS] = {
	[SETTING_VLAN] = {"cluster", "vlan", "cluster/vlan"},
	[SETTING_DNS] = {"cluster", "dns", "cluster/dns"},
	[SETTING_PROXY] = {"cluster", "proxy", "cluster/@(proxy|proxy-user|no-proxy)"},
	[SETTING_TO] = {"backup", "to", "backup/to"},
	[SETTING_COPY_TO] = {"backup", "copy-to", "backup/copy-to"},
	[SETTING_CERTIFICATE] = {"cluster", "certificate", "cluster/certificate*"},
};

/* keep: only the lines that fit the pattern stay. Otherwise those become comments, and all others stay. */
static void sieve(struct text *out, const char *text, const char *pattern, bool keep)
{
	char *section = xstrdup("");
	for (struct conf conf = conf_begin(text); conf_next(&conf);) {
		if (conf.section) {
			free(section);
			section = xstrdup(conf.section);
		}
		char *name = xasprintf("%s/%s", section, conf.section ? "" : conf.key);
		const bool fits = fnmatch(pattern, name, FNM_EXTMATCH | FNM_CASEFOLD) == 0;
		if (fits && keep) {
			text_add(out, "%.*s\n", (int)conf.raw_length, conf.raw);
		} else if (fits) {
			text_add(out, "%.*s; was: ", (int)(conf.raw - text), text);
			text = conf.raw;
		}
		free(name);
	}
	text_add(out, "%s", keep ? "" : text);
	free(section);
}

uint32_t recovery_address(const struct profile *former, uint32_t first, int node)
{
	uint32_t last = 0;
	if (first != former->nodes[0].address)
		return first + (uint32_t)node - 1;
	if (node <= former->node_count)
		return former->nodes[node - 1].address;
	for (int i = 0; i < former->node_count; i++)
		last = MAX(last, former->nodes[i].address);
	return last + (uint32_t)(node - former->node_count);
}

static bool has_node(const struct profile *profile, const char *name)
{
	for (int i = 0; i < profile->node_count; i++)
		if (strcmp(profile->nodes[i].name, name) == 0)
			return true;
	return false;
}

/*
 * Nodes keep their names, and so their keys. The first starts alone, and the gateway may be among the guests that it is
 * to restore. So nothing else tells it which port leads to the LAN, where the other servers look for it.
 */
static void add_nodes(struct text *text, const struct profile *former, const struct profile *fresh, const char *lan_mac)
{
	char name[NODE_NAME_MAX + 1] = "";
	for (int node = 1, number = former->node_count; node <= fresh->node_count; node++) {
		if (node <= former->node_count)
			text_fit(name, sizeof name, "%s", former->nodes[node - 1].name);
		while (node > former->node_count && text_fit(name, sizeof name, "node%d", ++number) &&
		       has_node(former, name))
			continue;
		text_add(text, "[node %s]\naddress = %s\n", name,
			 ipv4_text(recovery_address(former, fresh->nodes[0].address, node)).s);
		if (node == 1 && *lan_mac)
			text_add(text, "lan = mac %s\n", lan_mac);
	}
	if (fresh->spare)
		text_add(text, "[ha]\nspare = %s\n", name);
}

static bool keeps_floating_address(const struct profile *former, const struct profile *fresh)
{
	for (int node = 1; node <= fresh->node_count; node++)
		if (recovery_address(former, fresh->nodes[0].address, node) == former->address)
			return false;
	return ipv4_net_contains(fresh->network, former->address) && former->address != fresh->gateway;
}

/* A profile is refused if it has a key that suits neither destination. */
static void add_unsuited_keys(struct text *pattern, const char *to, const char *copy_to)
{
	struct destination first, copy;
	destination_parse(&first, to);
	destination_parse(&copy, copy_to ?: "");
	if (!first.tls && !copy.tls)
		text_add(pattern, "|backup/cacert");
	if (first.kind != DEST_S3 && copy.kind != DEST_S3)
		text_add(pattern, "|backup/region");
	destination_free(&first);
	destination_free(&copy);
}

static char *outdated_keys(const struct profile *former, const struct profile *fresh, char *const setting[SETTINGS])
{
	struct text pattern = TEXT_NULL;
	text_add(&pattern, "@(" RECOVERY_HARDWARE "|cluster/@(network|gateway)");
	if (!keeps_floating_address(former, fresh))
		text_add(&pattern, "|cluster/address");
	if (fresh->cable_network_line || ipv4_net_overlaps(former->cable_network, fresh->network))
		text_add(&pattern, "|cables/network");
	add_unsuited_keys(&pattern, setting[SETTING_TO] ?: former->backup_to,
			  setting[SETTING_COPY_TO] ?: former->backup_copy_to);
	for (int i = 0; i < SETTINGS; i++)
		if (setting[i] && strcmp(setting[i], RECOVERY_NONE) == 0)
			text_add(&pattern, "|%s", settings[i].lines);
		else if (setting[i])
			text_add(&pattern, "|%s/%s", settings[i].section, settings[i].key);
	text_add(&pattern, ")");
	return text_take(&pattern);
}

/* What was typed into the boot menu, because these servers need it. */
static char *with_boot_words(char *text, const struct profile *former, const struct profile *fresh)
{
	if (fresh->kernel_options) {
		char *options = xasprintf("%s%s%s", former->kernel_options ?: "", former->kernel_options ? " " : "",
					  fresh->kernel_options);
		char *edited = profile_with(text, "cluster", "kernel-options", options);
		free(options);
		free(text);
		text = edited;
	}
	char *result = fresh->serial_line ? profile_with(text, "cluster", "serial", fresh->serial) : xstrdup(text);
	free(text);
	return result;
}

char *recovery_profile(const struct profile *former, const struct profile *fresh, char *const setting[SETTINGS],
		       const char *lan_mac)
{
	struct text text = TEXT_NULL;
	char *outdated = outdated_keys(former, fresh, setting);
	sieve(&text, former->text, outdated, false);
	free(outdated);
	text_add(&text, "\n\n; Since the recovery:\n");
	sieve(&text, fresh->text, FRESH_KEYS, true);
	for (int i = 0; i < SETTINGS; i++)
		if (setting[i] && strcmp(setting[i], RECOVERY_NONE) != 0)
			text_add(&text, "[%s]\n%s = %s\n", settings[i].section, settings[i].key, setting[i]);
	add_nodes(&text, former, fresh, lan_mac);
	return with_boot_words(text_take(&text), former, fresh);
}

char *recovery_left_out(const struct profile *former, const struct profile *now)
{
	struct text text = TEXT_NULL;
	const char *name[6];
	size_t count = 0;
	if (former->nodes[0].ipmi)
		name[count++] = "IPMI";
	if (former->quorum_device)
		name[count++] = "quorum device";
	if (profile_has_ups(former))
		name[count++] = "UPS";
	if (former->address && !now->address)
		name[count++] = "floating address";
	if (former->certificate && !now->certificate)
		name[count++] = "own certificate";
	if (former->encrypt && !now->encrypt)
		name[count++] = "encryption of the disks";
	for (size_t i = 0; i < count; i++)
		text_add(&text, "%s%s", list_joint(i, count, " and "), name[i]);
	return text_take(&text);
}
