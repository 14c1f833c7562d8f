/* SPDX-License-Identifier: GPL-3.0-or-later */
/* This node's machine and operating system, and what other programs have found. */
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "plan/check/evaluation.h"

#define HARDWARE_STALE 3600 /* seconds; ringlet-hardware.timer has missed three turns */

static void check_heat(struct evaluation *e, const char *part, int degrees)
{
	if (degrees)
		found(e, CHECK_TOO_HOT, part,
		      "the %s is too hot (%d degrees Celsius); see that the fans turn, that no dust blocks the air, "
		      "and "
		      "that the room is cool",
		      part, degrees);
}

static void check_kernel(struct evaluation *e)
{
	const enum kernel_state state = kernel_state(&e->facts->kernel);
	char *news = kernel_status_text(&e->facts->kernel);
	struct finding *f =
		news ? found(e, state == KERNEL_FAILED ? CHECK_KERNEL_FAILED : CHECK_KERNEL_WAITING, "", "%s", news)
		     : NULL;
	if (f && (state == KERNEL_WAITING || state == KERNEL_CURRENT))
		finding_remedy(escalate_after(e, ONE_WEEK, f), "ringctl drain %s --reboot", f->node);
	free(news);
}

static void check_room(struct evaluation *e)
{
	const struct health_facts *facts = e->facts;
	if (facts->root_read_only)
		finding_offer(found(e, CHECK_ROOT_READ_ONLY, "", "the root file system is read-only after an error"),
			      "to see it", "dmesg");
	for (int minor = 0; minor < 2; minor++) {
		const char *name = health_volume_plan(facts, minor)->name;
		if (facts->volume_full[minor])
			found(e, CHECK_VOLUME_FULL, name,
			      "%s is full, so guests with thin disks or snapshots stop; delete a snapshot or an ISO, "
			      "or move "
			      "a guest",
			      name);
		else if (facts->volume_short[minor])
			found(e, CHECK_VOLUME_FILLING, name,
			      "%s has less than a tenth free, and its snapshots and clones can fill that; delete one, "
			      "or "
			      "move a guest",
			      name);
	}
	if (facts->root_full)
		found(e, CHECK_ROOT_FULL, "root", "the root file system is full");
	if (facts->boot_full)
		finding_offer(found(e, CHECK_ROOT_FULL, "boot", "/boot is full"), "to remove old kernels",
			      "apt autoremove");
}

static void check_certificate(struct evaluation *e)
{
	char day[16];
	struct tm tm;
	const time_t until = e->facts->certificate_until;
	if (!until || !e->facts->date || until - e->facts->date >= CERTIFICATE_NOTICE)
		return;
	strftime(day, sizeof day, "%F", gmtime_r(&until, &tm));
	found(e, CHECK_CERTIFICATE_EXPIRES, "",
	      "the web interface's certificate is valid only until %s; renew its file beside the profile, and run: "
	      "ringlet apply",
	      day);
}

/* A heartbeat alone carries no message. */
static void check_alarms(struct evaluation *e)
{
	const struct health_facts *facts = e->facts;
	const struct profile *profile = facts->cluster->profile;
	if (profile_has_alarm(profile))
		findings_from_lines(e->all, facts->alarms_said, CHECK_OTHER, facts->cluster, facts->node);
	if (profile->alarm_mail.count || profile_hooks(profile))
		return;
	struct finding *f =
		found(e, CHECK_ALARMS_NONE, "",
		      "alarms reach nobody, so a failure can stay unnoticed; set them up in the web interface, or add "
		      "[alarm] to the profile");
	escalate_with_guests(e, f);
}

static void check_secrets(struct evaluation *e)
{
	const struct profile *profile = e->facts->cluster->profile;
	if (e->facts->unfetched)
		found(e, CHECK_PROFILE_NOT_SAVED, "",
		      "profile and secrets have changed, and backups cannot be read without them; download them in the "
		      "web interface, or run: ringlet here export >%s.tar",
		      profile->name)
			->urgency = profile->backup_to ? URGENCY_WARNING : URGENCY_NOTE;
	if (e->facts->medium_unknown && profile->backup_to)
		found(e, CHECK_RECOVERY_MEDIUM_NONE, "",
		      "no recovery medium is known, and you would need one after a fire; "
		      "make it in the web interface, or with 'ringlet recovery-medium'");
	if (e->facts->medium_lacks && profile->backup_to)
		found(e, CHECK_RECOVERY_MEDIUM_OUTDATED, "", "the recovery medium lacks %s; make a new one",
		      e->facts->medium_lacks)
			->urgency = e->facts->medium_works ? URGENCY_NOTE : URGENCY_WARNING;
	if (profile->root_login == TOGGLE_ON)
		found(e, CHECK_ROOT_LOGIN, "",
		      "root logs in to the web interface without a second factor; name administrators there, and close "
		      "root's login");
}

/* The file has one sentence. */
static void check_file(struct evaluation *e, enum check_id check, const char *sentence)
{
	if (sentence && *sentence)
		found(e, check, "", "%.*s", (int)strcspn(sentence, "\n"), sentence);
}

void check_system(struct evaluation *e)
{
	const struct health_facts *facts = e->facts;
	if (facts->ring_changes)
		found(e, CHECK_RING_CHANGING, "",
		      "a node is being added or removed; if 'ringlet apply' has ended, run it again");
	if (facts->exposed)
		found(e, CHECK_SECRETS_EXPOSED, "",
		      "a network boot has offered the cluster's keys to everybody; on the admin PC, run 'ringlet apply "
		      "PROFILE', and then again with --new-secrets");
	if (!facts->drbd_loaded)
		finding_offer(found(e, CHECK_DRBD_MISSING, "", "the drbd module is not loaded"), "to see why",
			      "modprobe drbd");
	if (facts->no_virtualization)
		found(e, CHECK_KVM_MISSING, "",
		      "this node has no KVM, so guests are emulated and slow, or cannot start here; switch on "
		      "virtualization (VT-x or SVM) in its firmware");
	if (facts->unconfined)
		finding_offer(found(e, CHECK_GUESTS_UNCONFINED, "",
				    "%u guest%s here without AppArmor, so a break-out would reach the others' disks",
				    facts->unconfined, facts->unconfined == 1 ? " runs" : "s run"),
			      "to see why", "aa-status");
	check_heat(e, "processor", facts->processor_hot);
	check_heat(e, "memory", facts->memory_hot);
	if (facts->hardware_age > HARDWARE_STALE)
		finding_offer(found(e, CHECK_HARDWARE_STALE, "",
				    "disks, memory and sensors have not been checked for over an hour"),
			      "to see why", "systemctl status ringlet-hardware.service ringlet-hardware.timer");
	check_kernel(e);
	check_room(e);
	check_certificate(e);
	findings_from_lines(e->all, facts->faults, CHECK_OTHER, facts->cluster, facts->node);
	findings_from_lines(e->all, facts->boot_said, CHECK_OTHER, facts->cluster, facts->node);
	/* Up to 0.4.0, a rollback was stored as a plain sentence. */
	findings_from_lines(e->all, facts->older_said, CHECK_VOLUME_ROLLED_BACK, facts->cluster, facts->node);
	findings_from_lines(e->all, facts->updates_said, CHECK_OTHER, facts->cluster, facts->node);
	struct finding *security = findings_by_check(e->all, CHECK_UPDATES_DUE, "security");
	if (security)
		escalate_after(e, ONE_WEEK, security);
	check_file(e, CHECK_JOB_STOPPED, facts->job_said);
	check_secrets(e);
	check_file(e, CHECK_CLOCK_ADRIFT, facts->clock_said);
	check_alarms(e);
}
