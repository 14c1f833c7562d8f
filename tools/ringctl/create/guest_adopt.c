/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * `ringctl guest adopt`: takes over a guest that was made on this node with virt-install, virt-manager or virsh and has
 * its disks on a volume. It may be running. libvirt's own record of it is deleted, because it would stay on this node
 * and sooner or later differ from the definition on the volume. Its disks move into its folder, because backups and
 * moves take only that.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "plan/cib/ha_names.h"
#include "plan/disk/node_ids.h"
#include "ringctl/commands.h"
#include "ringctl/guest/guest_fit.h"
#include "ringctl/guest/guest_make.h"
#include "ringctl/guest/guest_networks.h"
#include "ringctl/guest/guest_pacemaker.h"
#include "ringctl/guest/guest_read.h"
#include "ringctl/guest/guest_rewrite.h"
#include "ringctl/guest/guest_site.h"
#include "ringctl/node_run.h"
#include "sys/os/publish.h"
#include "base/read_file.h"

/* A command on this node; if it fails, the report says why. */
static int here(const struct guest_site *site, const char *const *words, char **output, const char *name,
		struct report *report)
{
	return node_ask(&site->self, site->self.node, words, 60, output, name, report);
}

/* The volume in use here that holds this path; 0: none. */
static int volume_of(const struct guest_site *site, const char *path)
{
	for (int v = 1; v <= site->self.cluster.n; v++) {
		char point[24];
		snprintf(point, sizeof point, VOLUME_FOLDER "/", guest_site_volume_name(site, v));
		if (site->here[v] && starts_with(path, point))
			return v;
	}
	return 0;
}

static int judge_disks(const struct guest_site *site, const char *name, const struct guest_facts *facts, int *volume,
		       struct report *report)
{
	int result = 0;
	*volume = 0;
	for (size_t i = 0; i < facts->sources; i++) {
		int v = volume_of(site, facts->source[i]);
		*volume = *volume ? *volume : v;
		if (!v)
			result = report_error(report, name, "%s is not on a volume that is in use on this node",
					      facts->source[i]);
		else if (v != *volume)
			result = report_error(report, name, "%s is on a different volume than the first disk",
					      facts->source[i]);
	}
	if (!facts->sources)
		result = report_error(report, name, "has no disk, so its volume is unknown");
	return result;
}

/* Finds what would keep the guest from running on the other node. */
static int judge(const struct guest_site *site, const char *name, const struct guest_facts *facts, int *volume,
		 struct report *report)
{
	int result = judge_disks(site, name, facts, volume, report);
	if (*facts->foreign)
		result = report_error(report, name,
				      "has a disk of type %s; only files on a volume can move with a guest",
				      facts->foreign);
	if (facts->hostdev)
		result = report_error(report, name, "uses a device of this node, which no other node has");
	if (starts_with(facts->cpu, "host-"))
		report_warning(report, name,
			       "uses the CPU of its node; to make it run on both nodes: ringctl guest pin %s", name);
	return result;
}

/* libvirt may have no record of a guest that runs, and that is fine. */
static int undefine(const struct guest_site *site, const char *name, struct report *report)
{
	const bool runs = guest_site_runs(site, name);
	return here(site, VIRSH("undefine", name, "--keep-nvram", "--keep-tpm"), NULL, name, runs ? NULL : report) <
				       0 &&
			       !runs
		       ? -1
		       : 0;
}

/* A file that libvirt keeps on this node only. */
struct kept {
	const char *file, *from; /* from NULL: the guest has none */
	char *(*rewrite)(const char *xml, const char *path);
};

/* Copies the file into the guest's folder. If it is missing, the guest never ran, and gets it at its first start. */
static int bring(const struct guest_make *make, const struct kept *kept, char **xml, struct report *report)
{
	const struct path folder = guest_place(guest_site_volume_name(make->site, make->volume), make->name);
	char *new = kept->rewrite(*xml, path_format("%s/%s", folder.s, kept->file).s);
	const struct path from = path_format("%s%s", make->site->root, kept->from);
	const struct path to = guest_make_file(make, kept->file);
	int result = new ? 0 : report_error(report, make->name, "the answer of virsh dumpxml is not understood");
	if (result == 0 && access(from.s, F_OK) == 0)
		result = here(make->site, RUN_ARGV("cp", "-r", "--", from.s, to.s), NULL, make->name, report);
	free(*xml);
	*xml = new;
	return result;
}

static int bring_all(const struct guest_make *make, const struct guest_facts *facts, char **xml, struct report *report)
{
	const struct kept kept[] = {{GUEST_NVRAM, facts->nvram, guest_rewrite_nvram},
				    {GUEST_TPM, facts->tpm, guest_rewrite_tpm}};
	int result = 0;
	for (size_t i = 0; i < sizeof kept / sizeof *kept && result == 0; i++)
		if (kept[i].from)
			result = bring(make, &kept[i], xml, report);
	if (result == 0 && (facts->nvram || facts->tpm) && guest_site_runs(make->site, make->name))
		report_warning(report, make->name,
			       "changes to its firmware settings are lost until it starts anew; run: ringctl guest "
			       "stop %s, then start",
			       make->name);
	return result;
}

/* Where a disk will be: "/srv/r1/guests/web/disk2.qcow2". To be freed. */
static char *disk_place(const struct guest_make *make, const struct guest_facts *facts, size_t source)
{
	const char *ending = strrchr(strrchr(facts->source[source], '/'), '.');
	unsigned number = 0;
	for (size_t i = 0; i <= source; i++)
		number += facts->written[i];
	return xasprintf(GUESTS_FOLDER "/%s/disk%u%s", guest_site_volume_name(make->site, make->volume), make->name,
			 number, ending && strcmp(ending, ".qcow2") == 0 ? ending : ".raw");
}

static bool is_of_a_guest(const char *file)
{
	char *folder = folder_of(file);
	bool found = strstr(folder, "/guests/") && path_exists("%s/" GUEST_DOMAIN, folder);
	free(folder);
	return found;
}

/* The disk gets a second name, so nothing is lost if the new folder is deleted after a failure. */
static int link_disk(const struct guest_make *make, const char *source, const char *place, char **xml,
		     struct report *report)
{
	char *from = xasprintf("%s%s", make->site->root, source), *real = realpath(from, NULL);
	const struct path to = guest_make_file(make, strrchr(place, '/') + 1);
	char *new = guest_rewrite_source(*xml, source, place);
	int result = 0;
	if (real && is_of_a_guest(real))
		result = report_error(report, make->name, "%s belongs to another guest", source);
	else if (!new)
		result = report_error(report, make->name, "%s is not a file", source);
	else if (linkat(AT_FDCWD, from, AT_FDCWD, to.s, AT_SYMLINK_FOLLOW) < 0)
		result = report_error(report, make->name, "%s cannot be moved into its folder: %s", source,
				      strerror(errno));
	free(*xml);
	*xml = new;
	free(real);
	free(from);
	return result;
}

/* While the guest runs on, libvirt knows the disk by its old name, which therefore leads to the new one. */
static void leave_old_name(const struct guest_make *make, const char *source, const char *place, struct report *report)
{
	const struct path from = path_format("%s%s", make->site->root, source), link = path_format("%s.moved", from.s);
	if (guest_site_runs(make->site, make->name)
		    ? symlink(place, link.s) < 0 || publish_rename(link.s, from.s, 0) < 0
		    : unlink(from.s) < 0)
		report_warning(report, make->name, "%s stays, as a second name of its disk: %s", source,
			       strerror(errno));
	printf("%s is now %s\n", source, place);
}

/* With xml: before the folder is finished; without: afterwards. */
static int move_disks(const struct guest_make *make, const struct guest_facts *facts, char **xml, struct report *report)
{
	int result = 0;
	for (size_t i = 0; i < facts->sources && result == 0; i++) {
		char *place = disk_place(make, facts, i);
		if (facts->written[i] && xml)
			result = link_disk(make, facts->source[i], place, xml, report);
		else if (facts->written[i])
			leave_old_name(make, facts->source[i], place, report);
		free(place);
	}
	return result;
}

/* virt-install forbids it, but virsh and others may not have. */
static int forbid_suspending(const struct guest_site *site, const char *name, char **xml, struct report *report)
{
	char *new = guest_rewrite_awake(*xml);
	if (!new)
		return report_error(report, name, "the answer of virsh dumpxml is not understood");
	free(*xml);
	*xml = new;
	if (guest_site_runs(site, name))
		report_warning(report, name,
			       "may still suspend itself, which the cluster takes for a failure, until it starts anew; "
			       "run: ringctl guest stop %s, then start",
			       name);
	return 0;
}

static int take_over(const struct guest_site *site, const char *name, int volume, const struct guest_facts *facts,
		     char **xml, struct report *report)
{
	struct guest_make make = GUEST_MAKE_NULL;
	struct guest_settings settings = GUEST_SETTINGS_NULL;
	settings.stays_off = true;
	int result = guest_make_begin(&make, site, volume, name, report);
	if (result == 0)
		result = move_disks(&make, facts, xml, report);
	if (result == 0)
		result = bring_all(&make, facts, xml, report);
	if (result == 0 && facts->suspends)
		result = forbid_suspending(site, name, xml, report);
	if (result == 0)
		guest_unplug_unknown_networks(xml, site, name, report);
	if (result == 0)
		result = guest_make_texts(&make, *xml, &settings, report);
	if (result == 0)
		result = undefine(site, name, report);
	if (result == 0)
		result = guest_make_finish(&make, report);
	if (result == 0)
		move_disks(&make, facts, NULL, report);
	guest_make_end(&make, report);
	if (result == 0)
		result = guest_resource_put(site, volume, name, true, report);
	return result;
}

static int adopt(const struct guest_site *site, const char *name, struct report *report)
{
	struct guest_facts facts = {0};
	char *xml = NULL;
	int volume = 0, result = guest_resource_admit(name, 1, report);
	if (result == 0)
		result = here(site, VIRSH("dumpxml", "--inactive", "--security-info", name), &xml, name, report);
	if (result == 0 && guest_read(&facts, xml) < 0)
		result = report_error(report, name, "the answer of virsh dumpxml is not understood");
	if (result == 0)
		result = judge(site, name, &facts, &volume, report);
	if (result == 0)
		result = take_over(site, name, volume, &facts, &xml, report);
	if (result == 0)
		guest_fit_warn(site, volume, name, report);
	if (result == 0)
		printf("%s is now a guest of the cluster, on %s\n", name, guest_site_volume_name(site, volume));
	guest_facts_free(&facts);
	free(xml);
	return result;
}

int cmd_guest_adopt(struct call *call)
{
	const char *name = call->word[0], *wrong = guest_new_name_wrong(name);
	if (wrong)
		return report_error(&call->report, name, "%s; rename it first, with virsh domrename", wrong);
	return adopt(guest_site_of(call), name, &call->report) < 0 ? EXIT_UNWELL : EXIT_FINE;
}
