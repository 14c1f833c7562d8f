/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `ringctl replica`: the steps of a repair that the node of a replica carries out. None of them decides anything. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/argv.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/cib/ha_names.h"
#include "plan/disk/node_ids.h"
#include "plan/node/files.h"
#include "repair_parts.h"
#include "ringctl/scrub/comparison.h"
#include "ringctl/commands.h"
#include "ringctl/drbdadm.h"
#include "ringctl/volume/forced.h"
#include "ringctl/volume/older.h"
#include "ringctl/volume/refill.h"
#include "ringctl/volume/volume_do.h"
#include "sys/host/probe_drbd.h"
#include "sys/os/await.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"
#include "sys/virt/guest_process.h"

/* Seconds. */
#define TIMEOUT 900 /* DRBD reads or writes the bitmap of 16 TB */
#define UNLOCK_TIMEOUT 30

static int command(const struct local *l, const char *const *argv, struct report *report)
{
	struct run r = {.argv = argv, .seconds = TIMEOUT};
	const int result = run(&r);
	if (result < 0) {
		drbdadm_hide_secret(r.reason);
		report_error(report, l->volume, "%s", r.reason);
	}
	run_free(&r);
	return result;
}

/* Pacemaker does not stop a replica that it has never started. */
static int do_stop(const struct local *l, struct report *report)
{
	const struct drbd_state d = probe_drbd_minor(l->self->root, l->minor);
	if (d.role == ROLE_PRIMARY)
		return report_error(report, l->volume, "is still in use");
	return d.connection == DRBD_UNCONFIGURED && d.disk == DISK_DISKLESS
		       ? 0
		       : command(l, RUN_ARGV("drbdadm", "down", l->volume), report);
}

static int do_trust(const struct local *l, struct report *report)
{
	if (replica_set_flags(l->self, l->minor, FLAGS_UP_TO_DATE, report) < 0)
		return -1;
	return publish_remove(path_format("%s" OLDER_MARK, l->self->root, l->volume).s, report);
}

static int do_discard(const struct local *l, struct report *report)
{
	return replica_set_flags(l->self, l->minor, FLAGS_INCOMPLETE, report);
}

/* It is incomplete first, so that a half erased one never passes for data. No old file system may come back. */
static int do_erase(const struct local *l, struct report *report)
{
	struct drbd_metadata metadata;
	if (replica_metadata(l->self, l->minor, &metadata, NULL) && metadata.consistent && do_discard(l, report) < 0)
		return -1;
	if (command(l, RUN_ARGV("wipefs", "--all", "--force", l->device), report) < 0)
		return -1;
	return command(l, RUN_ARGV("drbdadm", "create-md", "--force", l->volume), report);
}

/* mdadm may miscount the members that it has forced, and then starts the array only at the second try. */
static int force_array(const struct local *l, const struct superblock_facts *member, unsigned members,
		       const struct argv *assemble, struct report *report)
{
	int result = -1;
	for (int tries = 0; tries < 2 && result < 0; tries++) {
		if (refill_stop_array(l->self->root, l->array, member, members, report) < 0)
			return -1;
		result = command(l, (const char *const *)assemble->word, tries ? report : NULL);
	}
	run_checked(RUN_ARGV("udevadm", "settle"), 130, NULL, NULL); /* it makes the link in /dev/md */
	return result;
}

/* ringlet-volumes.service has been waiting for the array, and may be faster. */
static int unlock(const struct local *l, const char *array, struct report *report)
{
	const char *const *argv =
		RUN_ARGV("cryptsetup", "open", "--key-file", FILES_DISK_KEY, array, basename(l->device));
	if (!l->self->profile.encrypt || command(l, argv, NULL) == 0)
		return 0;
	const struct await wait = await_begin(UNLOCK_TIMEOUT, 1);
	while (!path_exists("%s", l->device) && await_more(&wait))
		;
	return path_exists("%s", l->device) ? 0 : command(l, argv, report);
}

static int do_assemble(const struct local *l, struct report *report)
{
	struct superblock_facts member[SUPERBLOCKS_MAX] = {0};
	const struct superblock_facts *chosen[DISKS_MAX];
	const struct path array = path_format("%s" ARRAY_DEVICE, l->self->root, l->array);
	struct argv argv = ARGV_NULL;
	unsigned members = 0;
	const unsigned count = local_members(l, chosen, member);
	if (!count)
		return report_error(report, l->array, "too few of its disks are left");
	if (forced_mark(l->self, l->minor, report) < 0)
		return -1;
	while (members < SUPERBLOCKS_MAX && *member[members].name)
		members++;
	argv_extend(&argv, RUN_ARGV("mdadm", "--assemble", "--force", "--run", array.s));
	for (unsigned i = 0; i < count; i++)
		argv_add(&argv, "%s/dev/%s", l->self->root, chosen[i]->name);
	const int result = force_array(l, member, members, &argv, report) < 0 ? -1 : unlock(l, array.s, report);
	argv_free(&argv);
	return result;
}

static int do_ready(const struct local *l, struct report *report)
{
	return forced_settle(l->self, l->minor, report);
}

static int do_refill(const struct local *l, struct report *report)
{
	return refill_now(l->self, l->minor, report);
}

/* Returns the exit status. */
static int mend(const char *const *argv)
{
	struct run r = {
		.argv = argv, .seconds = RUN_ENDLESS, .heard = run_print, .heard_errors = run_print, .unkept = true};
	run_checked_with(&r, NULL, NULL);
	return r.status;
}

/* xfs_repair ends with 2 if the log has changes. Only a mount replays them; if that fails too, they are dropped. */
static int mend_xfs(const struct local *l, const char *device)
{
	const struct path folder = path_format(VIEW_FOLDER, l->self->root, l->volume);
	int status = mend(RUN_ARGV("xfs_repair", device));
	if (status == 2 && make_folders(folder.s) == 0 &&
	    run_checked(RUN_ARGV("unshare", "--mount", "mount", "-t", "xfs", device, folder.s), TIMEOUT, NULL, NULL) ==
		    0)
		status = mend(RUN_ARGV("xfs_repair", device));
	return status == 2 ? mend(RUN_ARGV("xfs_repair", "-L", device)) : status;
}

static int do_fsck(const struct local *l, struct report *report)
{
	const struct drbd_state d = probe_drbd_minor(l->self->root, l->minor);
	const struct path device = path_format("%s" VOLUME_DEVICE, l->self->root, l->minor);
	if (d.role != ROLE_PRIMARY || d.connection >= DRBD_CONNECTED ||
	    probe_mounted(l->self->root, l->volume, l->minor))
		return report_error(report, l->volume, "has to be writable here, not mounted, and not mirrored");
	const bool ext4 = device_has_ext4(device.s);
	const int status = ext4 ? mend(RUN_ARGV("e2fsck", "-f", "-y", device.s)) : mend_xfs(l, device.s);
	if (status < 0 || status >= (ext4 ? 4 : 1))
		return report_error(report, l->volume, "%s could not repair it", ext4 ? "e2fsck" : "xfs_repair");
	return 0;
}

static int do_connect(const struct local *l, struct report *report)
{
	return probe_drbd_minor(l->self->root, l->minor).connection == DRBD_STANDALONE
		       ? command(l, RUN_ARGV("drbdadm", "connect", l->volume), report)
		       : 0;
}

static int do_initialise(const struct local *l, struct report *report)
{
	(void)report;
	volumes_bring_up(l->self, l->minor);
	return 0;
}

/* --- a copy of a guest -------------------------------------------------------------------- */

static int by_number(const void *a, const void *b)
{
	return strverscmp(*(char *const *)a, *(char *const *)b);
}

static int import(const char *folder, const char *name, const char *volume, struct report *report)
{
	struct argv argv = ARGV_NULL;
	glob_t disks = {0};
	if (path_glob(&disks, GLOB_BRACE, "%s/disk*.{raw,qcow2}", folder) != 0)
		return report_error(report, basename(folder), "has no disks in this replica");
	qsort(disks.gl_pathv, disks.gl_pathc, sizeof *disks.gl_pathv, by_number);
	argv_extend(&argv, RUN_ARGV("ringctl", "guest", "import", name, "--no-autostart", "--volume", volume));
	argv_extend(&argv, (const char *const *)disks.gl_pathv);
	argv_pair(&argv, "--definition", "%s/" GUEST_DOMAIN, folder);
	argv_pair(&argv, "--network", "none"); /* it has the addresses of its original */
	if (path_exists("%s/nvram.fd", folder))
		argv_pair(&argv, "--nvram", "%s/nvram.fd", folder);
	bool raw = true; /* an adopted guest may have both kinds, and --format counts for all disks */
	for (size_t i = 0; i < disks.gl_pathc; i++)
		raw &= ends_with(disks.gl_pathv[i], ".raw");
	if (raw)
		argv_pair(&argv, "--format", "raw");
	const int status = mend((const char *const *)argv.word);
	globfree(&disks);
	argv_free(&argv);
	return status == 0 ? 0 : report_error(report, basename(folder), "was not copied");
}

/* word: the guest, its new name, and the volume that gets it. */
static int copy_guest(const struct local *l, char *const *word, struct report *report)
{
	const char *root = l->self->root;
	if (probe_mounted(root, l->volume, l->minor))
		return guest_process(root, word[0], l->volume)
			       ? report_error(report, word[0], "runs on this replica; shut it down first")
			       : import(path_format("%s" GUESTS_FOLDER "/%s", root, l->volume, word[0]).s, word[1],
					word[2], report);
	int result = view_open(l, report);
	if (result > 0)
		result = report_error(report, l->volume, "its file system on this node cannot be mounted");
	if (result == 0)
		result = import(path_format(VIEW_FOLDER "/guests/%s", root, l->volume, word[0]).s, word[1], word[2],
				report);
	view_close(l);
	return result;
}

static int do_own_blocks(const struct local *l, struct report *report)
{
	return comparison_choose(l->self, l->minor, l->minor, report);
}

static int do_peer_blocks(const struct local *l, struct report *report)
{
	return comparison_choose(l->self, l->minor, !l->minor, report);
}

/* --- the command -------------------------------------------------------------------------- */

static const struct {
	const char *name;
	int (*run)(const struct local *local, struct report *report);
} steps[] = {{"stop", do_stop},
	     {"trust", do_trust},
	     {"discard", do_discard},
	     {"erase", do_erase},
	     {"assemble", do_assemble},
	     {"ready", do_ready},
	     {"refill", do_refill},
	     {"fsck", do_fsck},
	     {"connect", do_connect},
	     {"initialise", do_initialise},
	     {"own-blocks", do_own_blocks},
	     {"peer-blocks", do_peer_blocks}};

/* The lock also makes a step wait for one that has outlived its killed repair. */
int cmd_replica(struct call *call)
{
	struct local l = {.self = call_self(call), .minor = self_minor(call_self(call), call->word[0])};
	if (l.minor < 0)
		return EXIT_TROUBLE;
	l.volume = self_volume(l.self, l.minor)->name;
	l.array = l.minor == MINOR_OWN ? "own" : "copy";
	char *device = content_device(l.self->profile.encrypt, l.array);
	text_fit(l.device, sizeof l.device, "%s%s", call->root, device);
	free(device);
	if (call_is(call, "probe")) {
		local_probe(&l, call_option(call, "deep"));
		return EXIT_FINE;
	}
	drbdadm_guard(call->root);
	const int lock =
		lock_take(path_format(VIEW_LOCK, call->root, l.volume).s, LOCK_EXCLUSIVE, INFINITY, &call->report);
	int result = lock < 0 ? -1 : 0;
	if (result == 0)
		view_close(&l);
	if (result == 0 && call_is(call, "copy"))
		result = copy_guest(&l, call->word + 1, &call->report);
	for (size_t i = 0; result == 0 && i < sizeof steps / sizeof *steps; i++)
		if (call_is(call, steps[i].name))
			result = steps[i].run(&l, &call->report);
	lock_release(lock);
	return result;
}
