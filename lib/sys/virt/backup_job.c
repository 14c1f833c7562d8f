/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The locks are record locks, because they name their holder and no child inherits them. A backup locks for
 * writing. Those who keep backups away lock for reading, so they never wait for each other. If they cannot open a lock,
 * they report that and undo the backup all the same: a guest or volume that does not stop gets its node fenced.
 */
#include "sys/virt/backup_job.h"

#include <errno.h>
#include <glob.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <time.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "plan/backup/backup_names.h"
#include "plan/cib/ha_names.h"
#include "sys/log/event_log.h"
#include "sys/os/clock.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"
#include "sys/virt/guest_process.h"
#include "sys/virt/hypervisor.h"

#define LOCK "@lock"	       /* behind a guest's name; with a dot it could be the folder of another guest */
#define ATTACHED "%s@attached" /* a lock beside the guest's own */
#define GRACE 3		       /* seconds for a backup to end by itself; other guests may be waiting for the volume */
#define TABLE_SECONDS (31L * 24 * 3600)

/* --- locks ---------------------------------------------------------------------------------- */

/* -1: see errno, and the report unless it is NULL. */
static int open_lock(const char *root, const char *volume, const char *guest, struct report *report)
{
	const struct path path =
		path_format("%s" BACKUP_WORK "/%s%s", root, volume, guest ?: "", guest ? LOCK : ".lock");
	const int fd = lock_open(path.s, LOCK_RECORD);
	if (fd < 0 && report)
		report_error(report, path.s, "cannot be locked: %s", strerror(errno));
	return fd;
}

/* Ends the process that has locked this file for writing, and takes its place. */
static bool evict(int fd, int first_signal)
{
	pid_t asked = 0;
	for (double began = clock_now(); lock_range(fd, LOCK_SHARED, 0, 0) < 0; clock_pause(0.02)) {
		const pid_t holder = lock_range_holder(fd, LOCK_SHARED, 0, 0).pid;
		double waited = clock_now() - began;
		if (waited > 5 * GRACE)
			return false;
		if (holder && (holder != asked || waited > GRACE))
			kill(asked = holder, waited > GRACE ? SIGKILL : first_signal);
	}
	return true;
}

/* Several guests of a volume may be stored at once, so each process locks a byte of its own there. */
int backup_job_lock(const char *volume, const char *guest)
{
	int fd = open_lock("", volume, guest, NULL);
	if (fd < 0 || lock_range(fd, LOCK_EXCLUSIVE, guest ? 0 : getpid(), !guest) == 0)
		return fd;
	close(fd);
	return -1;
}

/* --- in libvirt ----------------------------------------------------------------------------- */

/*
 * Windows thaws itself after ten seconds, and then refuses the request. An agent does not tell the time while it has
 * anything frozen.
 */
static int thaw(struct hypervisor *h)
{
	long long seconds;
	unsigned nanoseconds;
	int count = VIR(virDomainFSThaw)(h->domain, NULL, 0, 0);
	if (count < 0)
		return VIR(virDomainGetTime)(h->domain, &seconds, &nanoseconds, 0);
	text_add(&h->answer, "%s", count ? BACKUP_FROZEN : "");
	return 0;
}

/* A guest that is saved, or on its way to another node, keeps its mark until it can be asked. */
int backup_job_thaw(const char *root, const char *volume, const char *guest, struct report *report)
{
	const struct path mark = path_format("%s" BACKUP_SCRATCH "/%s/" BACKUP_FROZEN, root, volume, guest);
	char *was = NULL;
	int result = HYPERVISOR_ABSENT;
	if (access(mark.s, F_OK) == 0 && guest_process(root, guest, NULL))
		result = hypervisor_do(guest, HYPERVISOR_SECONDS, thaw, NULL, &was, NULL);
	bool later = result == HYPERVISOR_ABSENT &&
		     (path_exists("%s" GUESTS_FOLDER "/%s/" GUEST_AWAY, root, volume, guest) ||
		      path_exists("%s" GUESTS_FOLDER "/%s/%s.state", root, volume, guest, guest));
	if (result == 0 || result == HYPERVISOR_ABSENT) {
		if (!later)
			unlink(mark.s);
		result = was && *was ? 0 : 1;
	} else {
		result = report_error(report, guest, "may still be frozen: its guest agent does not confirm the thaw");
	}
	free(was);
	return result;
}

void backup_job_before_boot(const char *root, const char *volume, const char *guest)
{
	unlink(path_format("%s" BACKUP_SCRATCH "/%s/" BACKUP_FROZEN, root, volume, guest).s);
}

/* With no agent to ask, the mark stays for the day on which one connects. It must not end all backups until then. */
static int undo_freeze(const char *root, const char *volume, const char *guest, struct report *report)
{
	struct report why = REPORT_NULL;
	char *xml = NULL;
	int result = backup_job_thaw(root, volume, guest, &why);
	if (result < 0 && hypervisor_xml(guest, 0, &xml, NULL) == 0 && !strstr(xml, "guest_agent.0' state='connected'"))
		result = 1;
	if (why.count)
		report_add(report, result < 0 ? SEVERITY_ERROR : SEVERITY_WARNING, guest, "%s", why.messages[0].text);
	report_free(&why);
	free(xml);
	return result;
}

/* 1: libvirt's job for this guest is a backup, or one that is just beginning and cannot say so yet. */
static int has_job(virDomainPtr domain)
{
	virTypedParameterPtr facts = NULL;
	int type, count = 0, operation = 0;
	if (VIR(virDomainGetJobStats)(domain, &type, &facts, &count, 0) < 0)
		return -1;
	VIR(virTypedParamsGetInt)(facts, count, VIR_DOMAIN_JOB_OPERATION, &operation);
	return type != VIR_DOMAIN_JOB_NONE && operation == VIR_DOMAIN_JOB_OPERATION_BACKUP;
}

/* If the scratch file ran out of room after all, QEMU has paused the guest. */
static int end_job(struct hypervisor *h)
{
	int job, state, reason;
	while ((job = has_job(h->domain)) != 0) {
		if (job > 0)
			VIR(virDomainAbortJob)(h->domain);
		else if (VIR(virDomainIsActive)(h->domain) <= 0)
			return -1;
		clock_pause(0.05);
	}
	if (VIR(virDomainGetState)(h->domain, &state, &reason, 0) < 0)
		return -1;
	return state == VIR_DOMAIN_PAUSED && reason == VIR_DOMAIN_PAUSED_IOERROR ? VIR(virDomainResume)(h->domain) : 0;
}

static int resume(struct hypervisor *h)
{
	int state, reason;
	if (VIR(virDomainGetState)(h->domain, &state, &reason, 0) < 0)
		return -1;
	return state == VIR_DOMAIN_PAUSED && reason == VIR_DOMAIN_PAUSED_USER ? VIR(virDomainResume)(h->domain) : 0;
}

/* --- undoing -------------------------------------------------------------------------------- */

/* Removing the mount point also detaches the guest's folder in the namespace of a backup whose children linger. */
static void undo_view(const char *root, const char *volume, const char *guest)
{
	const struct path copies = path_format("%s" BACKUP_WORK "/%s", root, volume, guest);
	const struct path view = path_format("%s" BACKUP_GUESTS "%s", root, guest);
	int daemon = lock_open(path_format("%s/" BACKUP_DAEMON, copies.s).s, LOCK_EXISTING);
	if (daemon >= 0) {
		evict(daemon, SIGKILL);
		close(daemon);
	}
	if (access(copies.s, F_OK) == 0) {
		umount2(view.s, MNT_DETACH);
		rmdir(view.s);
		remove_tree(copies.s);
	}
}

static void remove_folder(const char *folder, const char *names)
{
	glob_t files = {0};
	path_glob(&files, 0, "%s/%s", folder, names);
	for (size_t i = 0; i < files.gl_pathc; i++)
		unlink(files.gl_pathv[i]);
	rmdir(folder);
	globfree(&files);
}

void backup_job_permit_disks(const char *root, const char *volume, const char *guest, struct report *report)
{
	struct run r = {.argv = RUN_ARGV("ringctl", "visit", "permit", volume, guest)};
	if ((path_exists("%s" EXPORT_LIST, root, volume) || path_exists("%s" FILL_SOCKET, root, volume)) && run(&r) < 0)
		report_warning(report, guest, "%s", r.reason);
	run_free(&r);
}

static int undo_pause(const char *root, const char *scratch, const char *guest, struct report *report)
{
	const struct path mark = path_format("%s/" BACKUP_PAUSED, scratch);
	int result = 0;
	if (access(mark.s, F_OK) == 0 && guest_process(root, guest, NULL))
		result = hypervisor_do(guest, HYPERVISOR_SECONDS, resume, NULL, NULL, report);
	if (result == 0)
		unlink(mark.s);
	return result == 0 ? 0 : -1;
}

static int undo_job(const char *root, const char *volume, const char *guest, struct report *report)
{
	const struct path scratch = path_format("%s" BACKUP_SCRATCH "/%s", root, volume, guest);
	int result = undo_pause(root, scratch.s, guest, report);
	if (result == 0 && access(scratch.s, F_OK) == 0) {
		int thawed = undo_freeze(root, volume, guest, report);
		if (guest_process(root, guest, NULL))
			result = hypervisor_do(guest, HYPERVISOR_SECONDS, end_job, NULL, NULL, NULL);
		if (result == 0 && guest_process(root, guest, NULL))
			backup_job_permit_disks(root, volume, guest, report);
		if (result == 0 || result == HYPERVISOR_ABSENT || !guest_process(root, guest, NULL)) {
			remove_folder(scratch.s, "*.qcow2"); /* stays if it has the mark */
			result = thawed < 0 ? -1 : 0;
		} else {
			result = report_error(report, guest, "libvirt does not end its backup job");
		}
	}
	return result;
}

/* The job goes first, because the guest may be about to fill the volume. */
int backup_job_undo(const char *root, const char *volume, const char *guest, struct report *report)
{
	int result = undo_job(root, volume, guest, report);
	undo_view(root, volume, guest);
	return result;
}

/* The element of an attached disk in the guest's definition; NULL: it has none. */
static char *attached_disk(const char *xml)
{
	for (const char *end; (xml = strstr(xml, "<disk ")) && (end = strstr(xml, "</disk>")); xml = end) {
		const char *alias = strstr(xml, "<alias name='" BACKUP_ALIAS);
		if (alias && alias < end)
			return xasprintf("%.*s</disk>", (int)(end - xml), xml);
	}
	return NULL;
}

/*
 * QEMU takes a USB or SCSI disk away at once. libvirt 11.3 crashes if it is asked again before it has noticed that. So
 * each disk is asked for once, by the call that makes others wait.
 */
static int unplug(struct hypervisor *h)
{
	const char *asked = "";
	for (const char *xml; (xml = VIR(virDomainGetXMLDesc)(h->domain, 0)); clock_pause(0.1)) {
		const char *disk = attached_disk(xml);
		if (!disk)
			return 0;
		if (strcmp(disk, asked) != 0 && VIR(virDomainDetachDevice)(h->domain, disk) == 0)
			asked = disk;
	}
	return -1;
}

int backup_job_lock_attached(const char *volume, const char *guest)
{
	return backup_job_lock(volume, path_format(ATTACHED, guest).s);
}

/* Their server ends first, or QEMU would wait for a read from a repository that hangs. */
int backup_job_detach(const char *root, const char *volume, const char *guest, struct report *report)
{
	const struct path mark = path_format("%s" BACKUP_ATTACHED, root, volume, guest);
	int lock = open_lock(root, volume, path_format(ATTACHED, guest).s, report), result = 0;
	if (lock >= 0 && !evict(lock, SIGTERM))
		report_warning(report, guest, "the server of its attached disks does not end");
	if (access(mark.s, F_OK) == 0 && guest_process(root, guest, NULL))
		result = hypervisor_do(guest, HYPERVISOR_SECONDS, unplug, NULL, NULL, report) == 0 ? 0 : -1;
	if (result == 0)
		unlink(mark.s);
	return lock < 0 ? -1 : result;
}

/* The lock stays until this process ends. */
int backup_job_end(const char *root, const char *volume, const char *guest, struct report *report)
{
	const int detached = backup_job_detach(root, volume, guest, report),
		  lock = open_lock(root, volume, guest, report);
	if (lock >= 0 && !evict(lock, SIGTERM))
		return report_error(report, guest, "its backup does not end");
	return backup_job_undo(root, volume, guest, report) < 0 || lock < 0 ? -1 : detached;
}

static int sweep_one(const char *root, const char *volume, const char *guest, struct report *report)
{
	int lock = open_lock(root, volume, guest, report), result = 0;
	if (lock < 0)
		return -1;
	if (lock_range(lock, LOCK_SHARED, 0, 0) == 0) {
		if (path_exists("%s" BACKUP_SCRATCH "/%s", root, volume, guest))
			event_log_action_quiet(root, "end-backup", guest, "cleaning up after its interrupted backup");
		result = backup_job_undo(root, volume, guest, report);
	}
	close(lock);
	return result;
}

/* For each guest of which a backup has anything, on the node or on the volume. */
static int each(const char *root, const char *volume, __typeof__(backup_job_end) *act, struct report *report)
{
	glob_t folders = {0};
	int result = 0;
	path_glob(&folders, GLOB_BRACE, "%s{" BACKUP_WORK "," BACKUP_SCRATCH "}/*/", root, volume, volume);
	for (size_t i = 0; i < folders.gl_pathc; i++) {
		char *folder = folders.gl_pathv[i];
		folder[strlen(folder) - 1] = '\0';
		if (act(root, volume, strrchr(folder, '/') + 1, report) < 0)
			result = -1;
	}
	globfree(&folders);
	return result;
}

/* Their disks are gone, or the spot check would read all of them anyway. */
static void remove_old_tables(const char *root, const char *volume)
{
	glob_t files = {0};
	path_glob(&files, GLOB_NOSORT, "%s" BACKUP_TABLES "/*", root, volume);
	for (size_t i = 0; i < files.gl_pathc; i++)
		if (time(NULL) - path_stat("%s", files.gl_pathv[i]).st_mtime > TABLE_SECONDS)
			unlink(files.gl_pathv[i]);
	globfree(&files);
}

int backup_job_end_volume(const char *root, const char *volume, struct report *report)
{
	int lock = open_lock(root, volume, NULL, report);
	if (lock >= 0 && !evict(lock, SIGTERM))
		report_warning(report, volume, "its backup does not end");
	remove_old_tables(root, volume);
	return each(root, volume, backup_job_end, report) < 0 || lock < 0 ? -1 : 0;
}

int backup_job_sweep(const char *root, const char *volume, struct report *report)
{
	return each(root, volume, sweep_one, report);
}
