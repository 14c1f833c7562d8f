/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "capture.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/read_file.h"
#include "plan/backup/backup_names.h"
#include "plan/cib/ha_names.h"
#include "ringctl/guest/guest_read.h"
#include "sys/os/await.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"
#include "sys/pacemaker/backup_attrs.h"
#include "sys/virt/backup_job.h"
#include "sys/virt/guest_filling.h"
#include "sys/virt/hypervisor.h"
#include "vss.h"

/* Seconds. */
#define FREEZE_TIMEOUT 60 /* Windows asks all its services first, and Linux may have gigabytes to write */
#define THAW_TIMEOUT 300

#define SCRATCH_FILE "%s/%s.qcow2" /* the folder, the disk's target */

/* --- freezing ------------------------------------------------------------------------------- */

/* An agent that does not tell the time is not there, or somebody else has frozen the guest. */
static int greet(struct hypervisor *h)
{
	long long seconds;
	unsigned nanoseconds;
	return VIR(virDomainGetTime)(h->domain, &seconds, &nanoseconds, 0);
}

static int freeze_all(struct hypervisor *h)
{
	return VIR(virDomainFSFreeze)(h->domain, NULL, 0, 0);
}

/* A freeze cannot be called off, and a thaw has to wait for its end. */
int capture_thaw(const struct backup_source *source, const char *what, struct report *report)
{
	const char *guest = source->facts.guest;
	struct await wait = await_begin(THAW_TIMEOUT, 1);
	int result;
	while ((result = backup_job_thaw("", source->volume, guest, NULL)) < 0 && await_more(&wait))
		;
	if (result >= 0 || await_cancelled)
		return result;
	char *note = xasprintf("%s may be frozen since its %s: its guest agent does not answer. If the guest "
			       "hangs, restart it",
			       guest, what);
	backup_alarm(note);
	free(note);
	return report_error(report, guest, "gets no %s: its guest agent does not confirm the thaw", what);
}

static bool is_windows(const struct backup_source *source)
{
	struct guest_facts facts = {0};
	const bool windows = guest_read(&facts, source->definition) == 0 && facts.windows;
	guest_facts_free(&facts);
	return windows;
}

/* The mark comes first, so that whoever finds it thaws the guest. */
int capture_freeze(const struct backup_source *source, const char *what, struct report *report)
{
	const char *guest = source->facts.guest;
	struct report why = REPORT_NULL;
	const struct path mark = path_format(BACKUP_SCRATCH "/%s/" BACKUP_FROZEN, source->volume, guest);
	int result = 1;
	if (hypervisor_do(guest, HYPERVISOR_SECONDS, greet, NULL, NULL, &why) == 0 &&
	    vss_set_copy_only(guest, is_windows(source), &why) == 0 && publish(mark.s, "", 0, 0600, &why) == 0) {
		if (hypervisor_do(guest, FREEZE_TIMEOUT, freeze_all, NULL, NULL, &why) == 0)
			result = 0;
		else if (capture_thaw(source, what, report) < 0)
			result = -1;
	}
	if (why.count)
		report_warning(report, guest, "could not be frozen, so its %s is crash-consistent: %s", what,
			       why.messages[0].text);
	report_free(&why);
	return result;
}

/* --- the job -------------------------------------------------------------------------------- */

static int begin(struct hypervisor *h)
{
	return VIR(virDomainBackupBegin)(h->domain, h->argument, NULL, 0);
}

static int begin_job(const struct capture *capture, struct report *report)
{
	const struct backup_facts *facts = &capture->source->facts;
	struct text xml = TEXT_NULL;
	text_add(&xml, "<domainbackup mode='pull'><server transport='unix' socket='%s'/><disks>", capture->socket);
	for (size_t i = 0; i < facts->files; i++)
		if (backup_method(&facts->file[i]) == BACKUP_JOB)
			text_add(&xml, "<disk name='%s' type='file'><scratch file='" SCRATCH_FILE "'/></disk>",
				 facts->file[i].target, capture->scratch, facts->file[i].target);
	text_add(&xml, "</disks></domainbackup>");
	int result = hypervisor_do(facts->guest, 2 * HYPERVISOR_SECONDS, begin, xml.s, NULL, report);
	text_free(&xml);
	return result == 0 ? 0 : -1;
}

static int describe_job(struct hypervisor *h)
{
	const char *xml = VIR(virDomainBackupGetXMLDesc)(h->domain, 0);
	return xml && strstr(xml, h->argument) ? 0 : -1;
}

bool capture_is_valid(const struct capture *capture)
{
	const struct backup_facts *facts = &capture->source->facts;
	return !backup_count(facts, BACKUP_JOB) ||
	       hypervisor_do(facts->guest, HYPERVISOR_SECONDS, describe_job, capture->socket, NULL, NULL) == 0;
}

/* A file that is gone belongs to a job that has ended, which restic notices. */
static bool reserve(const struct capture *capture, const char *target)
{
	struct stat st;
	int fd = open(path_format(SCRATCH_FILE, capture->scratch, target).s, O_WRONLY | O_NOFOLLOW | O_CLOEXEC);
	if (fd < 0)
		return true;
	bool fine = fstat(fd, &st) == 0;
	uint64_t ahead = backup_reserve(&capture->source->facts), wants = fine ? (uint64_t)st.st_size + ahead : 0,
		 has = fine ? 512 * (uint64_t)st.st_blocks : 0;
	fine = fine &&
	       backup_may_take(wants > has ? wants - has : 0,
			       volume_room(capture->source->root, capture->source->volume)) &&
	       (wants <= has || fallocate(fd, FALLOC_FL_KEEP_SIZE, st.st_size, (off_t)ahead) == 0);
	close(fd);
	return fine;
}

bool capture_keep_room(void *user)
{
	struct capture *capture = user;
	const struct backup_facts *facts = &capture->source->facts;
	for (size_t i = 0; i < facts->files && !capture->full; i++)
		if (backup_method(&facts->file[i]) == BACKUP_JOB && !reserve(capture, facts->file[i].target)) {
			capture->full = true;
			hypervisor_abort_job(facts->guest, NULL);
		}
	return !capture->full;
}

/* --- all of it ------------------------------------------------------------------------------ */

/* The guest goes on changing the state of its firmware and its TPM. */
static int copy_state(const struct capture *capture, struct report *report)
{
	const struct backup_source *source = capture->source;
	int result = publish(path_format("%s/" GUEST_DOMAIN, capture->copies).s, source->definition,
			     strlen(source->definition), 0600, report);
	for (size_t i = 0; i < source->facts.files && result == 0; i++) {
		const struct backup_file *file = &source->facts.file[i];
		if (!file->state || !file->name)
			continue;
		const struct path copy = path_format(CAPTURE_COPY, capture->copies, i);
		result = run_checked(RUN_ARGV("cp", "-aH", file->path, copy.s), 0, source->facts.guest, report);
	}
	return result;
}

/* QEMU has to get through to its scratch files, whatever the umask. */
static int make_places(const struct capture *capture, bool job, struct report *report)
{
	mode_t mask = umask(022);
	const char *failed = mkdir(capture->copies, 0700) < 0		 ? capture->copies
			     : job && make_folders(capture->scratch) < 0 ? capture->scratch
									 : NULL;
	umask(mask);
	return failed ? report_error(report, failed, "%s", strerror(errno)) : 0;
}

/* The socket is in libvirt's folder for this QEMU, the only place where AppArmor lets it make one for itself. */
int capture_begin(struct capture *capture, const struct backup_source *source, struct report *report)
{
	const char *guest = source->facts.guest;
	bool job = backup_count(&source->facts, BACKUP_JOB);
	*capture = (struct capture){.source = source,
				    .scratch = xasprintf(BACKUP_SCRATCH "/%s", source->volume, guest),
				    .copies = xasprintf(BACKUP_WORK "/%s", source->volume, guest),
				    .socket = xasprintf(BACKUP_SOCKET, source->id, guest)};
	if (make_places(capture, job, report) < 0)
		return -1;
	capture->tracker = xcalloc(source->facts.files + 1, sizeof *capture->tracker);
	for (size_t i = 0; i < source->facts.files; i++)
		if (source->facts.file[i].disk)
			tracker_begin(&capture->tracker[i], source, i);
	int frozen = job && source->facts.agent ? capture_freeze(source, "backup", report) : 1;
	int result = frozen < 0 || await_cancelled ? -1 : job ? begin_job(capture, report) : 0;
	capture->time = time(NULL);
	if (result == 0 && capture_keep_room(capture))
		result = copy_state(capture, report);
	if (frozen != 0)
		return capture->full ? -1 : result;
	int thawed = capture_thaw(source, "backup", report);
	capture->frozen = thawed == 0;
	if (thawed > 0 && result == 0)
		report_warning(report, guest, "did not stay frozen, so its backup is crash-consistent");
	return thawed < 0 || capture->full ? -1 : result;
}

void capture_free(struct capture *capture)
{
	free(capture->scratch);
	free(capture->copies);
	free(capture->socket);
	for (size_t i = 0; capture->tracker && i < capture->source->facts.files; i++)
		free(capture->tracker[i].changes);
	free(capture->tracker);
}
