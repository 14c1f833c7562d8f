/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "recovery.h"

#include <stdlib.h>
#include <string.h>

#include "base/json.h"
#include "base/read_file.h"
#include "installer/runtime/modules.h"
#include "keys.h"
#include "new_cluster.h"
#include "notes.h"
#include "relay.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"

#define FOLDER "/run/ringlet/recovery"
#define FACTS FOLDER "/facts"
#define LIMIT (4U << 20)

void recovery_notice(struct installation *it)
{
	it->envelope = read_file("/" RECOVERY_ENVELOPE, NULL, LIMIT);
	if (!it->envelope)
		return;
	struct json_object *envelope = json_tokener_parse(it->envelope);
	text_fit(it->area.medium, sizeof it->area.medium, "%s", json_string(envelope, "medium"));
	json_object_put(envelope);
}

/* For VLANs, shares and USB disks. The kernel cannot ask for the medium's modules, so this names all that it would. */
static void load_drivers(void)
{
	static const char *const names[] = {"8021q", "nls_utf8", "nls_ascii", "nls_cp437", "cmac",  "ccm",
					    "ghash", "gcm",	 "cifs",      "nfsv3",	   "nfsv4", "xfs",
					    "btrfs", "exfat",	 "ntfs3",     "vfat",	   "uas",   NULL};
	modules_load(MEDIUM_MODULES, names, NULL);
}

static int write_facts(struct installation *it)
{
	char *text = notes_all_facts(it);
	const int result = publish_with_folders(FACTS, text, strlen(text), 0600, &it->report);
	free(text);
	return result;
}

int recovery_ask(struct installation *it, const char *boot_words)
{
	const struct path device = path_format("/dev/%s", it->medium.device);
	const struct path words = path_format("--boot-words= %s", boot_words);
	if (new_cluster_unpack(MEDIUM_FOLDER "/" RECOVERY_TOOLS, &it->report) < 0 || write_facts(it) < 0)
		return -1;
	load_drivers();
	if (relay(RUN_ARGV("ringlet", "recover", "--relay", words.s, device.s, (FACTS), FOLDER), keys_long_line) != 0)
		return report_error(&it->report, NULL, "the recovery has ended, and nothing was erased");
	return new_cluster_unpack(FOLDER "/ringlet/plan.img", &it->report) < 0 ? -1 : (int)read_number(FOLDER "/node");
}
