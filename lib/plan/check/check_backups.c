/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The backups: every guest that is not excepted has a recent one that can be read, or the cluster is not
 * healthy. A guest that has just appeared gets as much time as one that was just stored. Also the volumes that
 * wait for their guests after a total loss.
 */
#include <stdio.h>
#include <string.h>

#include "plan/check/evaluation.h"
#include "plan/cib/ha_names.h"
#include "plan/profile/profile_values.h"

#define HOURS 30    /* backups are made every night, one guest after the other, and may take hours */
#define DISK_DAYS 8 /* a USB disk may be there for only one night in a week */
#define COPY_DAYS 2
#define SLACK_HOURS 6	/* beyond two intervals; the weekly check keeps backups away */
#define VERIFY_DAYS 22	/* three checks have not taken place */
#define DAY (24 * 3600) /* seconds */

static int hours_allowed(const struct profile *profile, const struct ha_guest *guest)
{
	for (size_t i = 0; guest->stored && i < profile->backup_often.count; i++)
		if (strcmp(profile->backup_often.items[i], guest->name) == 0)
			return 2 * (int)profile->backup_every + SLACK_HOURS;
	return HOURS;
}

static bool is_overdue(const struct health_facts *facts, const struct ha_guest *guest)
{
	int64_t since = guest->stored > guest->since ? guest->stored : guest->since;
	bool disk = backup_label(facts->cluster->profile->backup_to);
	return since &&
	       facts->date - since >= (disk ? DISK_DAYS * DAY : hours_allowed(facts->cluster->profile, guest) * 3600);
}

static void found_overdue(struct evaluation *e, const struct ha_guest *guest)
{
	const struct profile *profile = e->facts->cluster->profile;
	const char *label = backup_label(profile->backup_to);
	struct finding *f =
		found(e, CHECK_BACKUP_OVERDUE, guest->name, "the first backup of guest %s is overdue", guest->name);
	if (guest->stored)
		finding_set(&f->text, "the last backup of guest %s is more than %d %s old", guest->name,
			    label ? DISK_DAYS : hours_allowed(profile, guest), label ? "days" : "hours");
	if (label)
		finding_set(&f->text, "%s; plug in the disk %s, then run: ringctl backup now", f->text, label);
	else
		finding_set(&f->text, "%s; to see what is wrong, run: ringctl backup now", f->text);
	finding_remedy(f, "ringctl backup now");
}

static void check_boot(struct evaluation *e, const struct ha_guest *guest)
{
	const struct sandbox_record *test = &guest->test;
	const struct sandbox_meaning *saw = &sandbox_meanings[test->saw];
	if (saw->verdict == SANDBOX_FAILED)
		finding_offer(found(e, CHECK_BACKUP_BOOT_FAILED, guest->name,
				    "the backup of guest %s does not boot (%s)", guest->name, saw->text),
			      "to test it again", "ringctl backup try %s", guest->name);
	else if (test->judged && e->facts->date - test->judged >= SANDBOX_OVERDUE)
		finding_offer(found(e, CHECK_BACKUP_BOOT_OVERDUE, guest->name,
				    "the backup of guest %s has had no boot test for a month", guest->name),
			      "to see why", "ringctl backup try %s", guest->name);
	else if (saw->verdict == SANDBOX_UNCLEAR)
		found(e, CHECK_BACKUP_BOOT_UNCLEAR, guest->name,
		      "it is unclear whether the backup of guest %s boots; %s", guest->name,
		      test->saw == SAW_WINDOWS_BUTTON ? "install the guest agent in it" : "see its picture");
}

static void check_guests(struct evaluation *e)
{
	const struct health_facts *facts = e->facts;
	size_t missing = 0, early = 0, stored = 0;
	for (size_t i = 0; i < facts->ha.guests; i++) {
		const struct ha_guest *guest = &facts->ha.guest[i];
		if (!health_needs_backups(facts->cluster->profile, guest->name))
			continue;
		if (facts->cluster->profile->boot_test == TOGGLE_ON)
			check_boot(e, guest);
		if (is_overdue(facts, guest))
			found_overdue(e, guest);
		else if (!guest->stored)
			missing++;
		else if (health_backup_hours(facts, guest) < 0)
			early++;
		else
			stored++;
	}
	if (stored && facts->ha.verified && !facts->ha.spoiled && facts->date - facts->ha.verified >= VERIFY_DAYS * DAY)
		finding_offer(
			found(e, CHECK_BACKUP_UNVERIFIED, "", "the backups have not been verified for three weeks"),
			"to see what is wrong", "ringctl backup verify");
	if (missing)
		finding_offer(found(e, CHECK_BACKUP_PENDING, "", "%zu guest%s no backup yet", missing,
				    missing == 1 ? " has" : "s have"),
			      "to make one", "ringctl backup now");
	if (early)
		finding_offer(
			found(e, CHECK_BACKUP_FUTURE, "",
			      "the last backup of %zu guest%s lies in the future, so the clock of a node is or was "
			      "wrong",
			      early, early == 1 ? "" : "s"),
			"to check it", "timedatectl");
}

/* After a rename, or by a typing error. */
static void check_often(struct evaluation *e)
{
	const struct ha_facts *ha = &e->facts->ha;
	const struct profile_list *often = &e->facts->cluster->profile->backup_often;
	for (size_t i = 0; i < often->count && ha->guests; i++) {
		size_t k = 0;
		while (k < ha->guests && strcmp(ha->guest[k].name, often->items[i]) != 0)
			k++;
		if (k == ha->guests)
			escalate_after(e, ONE_DAY,
				       found(e, CHECK_BACKUP_NO_GUEST, often->items[i],
					     "the profile has 'often = %s', but there is no such guest",
					     often->items[i]));
	}
}

static void check_copy(struct evaluation *e)
{
	const struct health_facts *facts = e->facts;
	const struct ha_copy *copy = &facts->ha.copy;
	const int days = backup_label(facts->cluster->profile->backup_copy_to) ? DISK_DAYS : COPY_DAYS;
	const int64_t since = copy->done > copy->since ? copy->done : copy->since;
	if (copy->foreign && !facts->ha.foreign)
		finding_remedy(found(e, CHECK_BACKUP_FOREIGN, "second",
				     "no backups are copied to the second destination: " HA_FOREIGN_BACKUPS),
			       "ringctl backup take-over");
	else if (since && facts->date - since >= (int64_t)days * DAY)
		finding_offer(found(e, CHECK_BACKUP_COPY_OVERDUE, "",
				    "the backups have not reached the second destination for %d days", days),
			      "to see what is wrong", "ringctl backup copy");
	else if (!copy->done)
		finding_offer(found(e, CHECK_BACKUP_PENDING, "second", "the second destination has got no backups yet"),
			      "to fill it", "ringctl backup %s", copy->foreign ? "take-over" : "copy");
	if (copy->spoiled || (copy->verified && facts->date - copy->verified >= VERIFY_DAYS * DAY))
		finding_offer(found(e, copy->spoiled ? CHECK_BACKUP_DAMAGED : CHECK_BACKUP_UNVERIFIED, "second",
				    "the backups at the second destination %s",
				    copy->spoiled ? "have errors" : "have not been verified for three weeks"),
			      "", "%s",
			      copy->spoiled ? "ringctl backup repair --copy" : "ringctl backup verify --copy");
}

static void check_suspects(struct evaluation *e)
{
	const struct ha_facts *ha = &e->facts->ha;
	for (size_t i = 0; i < ha->guests; i++)
		if (*ha->guest[i].unusual)
			finding_offer(found(e, CHECK_BACKUP_UNUSUAL, ha->guest[i].name, "%s", ha->guest[i].unusual),
				      "if its files are sound", "ringctl backup accept");
	for (int copy = 0; copy < 2; copy++)
		if (ha->misdated[copy])
			finding_offer(found(e, CHECK_BACKUP_MISDATED, copy ? "second" : "",
					    "no backups expire%s, because some are dated in the future: a clock is or "
					    "was wrong",
					    copy ? " at the second destination" : ""),
				      "to see them", "ringctl backup list%s", copy ? " --copy" : "");
}

/* The first character of a note may be a mark. plain: its check without one. */
static void check_restore_note(struct evaluation *e, const char *volume, const char *note, enum check_id plain)
{
	if (*note == HA_RESTORE_STUCK)
		found(e, CHECK_RESTORE_STUCK, volume, "%s", note + 1);
	else if (*note)
		found(e, plain, volume, "%s", note);
}

/*
 * The media of a new cluster are those of its recovery, so its volumes look for guests in a repository that does not
 * exist yet. That is news only if guests may be missing: from a cluster without any, or from an empty volume of one
 * that has had backups.
 */
static void check_no_repository(struct evaluation *e, int volume)
{
	const struct ha_facts *ha = &e->facts->ha;
	const char *name = e->facts->cluster->volume[volume - 1].name;
	bool stored = false, used = false, first = true;
	for (size_t i = 0; i < ha->guests; i++) {
		stored |= ha->guest[i].stored != 0;
		used |= ha->guest[i].volume == volume;
	}
	for (int i = 0; i + 1 < volume; i++)
		first &= *ha->volume[i].newborn != HA_RESTORE_NOTHING;
	if (stored && !used)
		escalate_after(e, ONE_HOUR,
			       found(e, CHECK_RESTORE_WAITS, name, "%s", ha->volume[volume - 1].newborn + 1));
	else if (!ha->guests && first)
		found(e, CHECK_RESTORE_WAITS, name,
		      "no guests were restored, because the backup destination has no repository yet; that is normal "
		      "for a new cluster");
}

static void found_stuck(struct evaluation *e, const struct ha_guest *guest, bool silent)
{
	const struct fill_attr *fill = &guest->filling;
	struct finding *f =
		found(e, CHECK_GUEST_RESTORE_STUCK, guest->name, "guest %s %s, and its restore is stuck (%d %%): %s",
		      guest->name, *guest->paused ? "is paused" : "lacks data", fill->percent,
		      silent ? "ringlet-fill does not report" : fill->trouble);
	f->percent = fill->percent;
	if (silent)
		finding_set(&f->text, "%s; see journalctl -u 'ringlet-fill@*' on its node", f->text);
	else if (fill->unreadable)
		finding_set(
			&f->text,
			"%s; mend the repository; or, to accept zeros there, run: ringctl restore %s --live --partial",
			f->text, guest->name);
	else
		finding_set(&f->text, "%s; it goes on by itself once that is mended", f->text);
	if (!silent && fill->unreadable)
		finding_remedy(f, "ringctl restore %s --live --partial", guest->name);
}

static void check_filling(struct evaluation *e, const struct ha_guest *guest)
{
	const struct fill_attr *fill = &guest->filling;
	const int64_t age = e->facts->date > fill->time ? e->facts->date - fill->time : 0;
	const int64_t minutes = fill->seconds > age ? (fill->seconds - age + 59) / 60 : 1;
	char left[48] = "";
	if (*fill->trouble || age > 3 * FILL_ATTR_SECONDS) {
		found_stuck(e, guest, age > 3 * FILL_ATTR_SECONDS);
		return;
	}
	if (fill->seconds >= 0)
		snprintf(left, sizeof left, minutes < 120 ? ", about %lld min left" : ", about %lld h left",
			 (long long)(minutes < 120 ? minutes : (minutes + 30) / 60));
	found(e, CHECK_GUEST_RESTORING, guest->name,
	      "guest %s is being restored (%d %%%s), and its new writes have no backup yet", guest->name, fill->percent,
	      left)
		->percent = fill->percent;
}

static void found_none(struct evaluation *e)
{
	struct finding *f =
		found(e, CHECK_BACKUP_NONE, "",
		      "no backups are made, so a fire or a mistake loses the guests; set them up in the web interface, "
		      "or add [backup] to the profile");
	escalate_with_guests(e, f);
}

/* USB disks are taken home. */
static bool can_delete_all(const struct profile *p)
{
	return p->backup_append_only != TOGGLE_ON && !backup_label(p->backup_to) &&
	       (!p->backup_copy_to || (p->backup_copy_append_only != TOGGLE_ON && !backup_label(p->backup_copy_to)));
}

void check_backups(struct evaluation *e)
{
	const struct health_facts *facts = e->facts;
	const struct profile *profile = facts->cluster->profile;
	if (!profile->backup_to)
		found_none(e);
	else if (can_delete_all(profile))
		found(e, CHECK_BACKUP_DELETABLE, "",
		      "this cluster can delete all its backups, and so can an intruder; add an append-only server or "
		      "USB disks as a destination");
	if (!facts->pacemaker)
		return;
	for (int i = 0; i < facts->cluster->n; i++) {
		const char *volume = facts->cluster->volume[i].name;
		if (*facts->ha.volume[i].newborn == HA_RESTORE_NOTHING)
			check_no_repository(e, i + 1);
		else
			check_restore_note(e, volume, facts->ha.volume[i].newborn, CHECK_RESTORE_RUNNING);
		check_restore_note(e, volume, facts->ha.volume[i].restored, CHECK_RESTORE_DONE);
	}
	for (size_t i = 0; i < facts->ha.guests; i++)
		if (facts->ha.guest[i].filling.time)
			check_filling(e, &facts->ha.guest[i]);
	if (!profile->backup_to)
		return;
	if (facts->date)
		check_guests(e);
	check_often(e);
	check_suspects(e);
	if (profile->backup_copy_to)
		check_copy(e);
	if (facts->ha.spoiled)
		finding_offer(found(e, CHECK_BACKUP_DAMAGED, "", "the backups have errors"), "to mend them",
			      "ringctl backup repair");
	if (facts->ha.foreign)
		finding_remedy(found(e, CHECK_BACKUP_FOREIGN, "", "no backups are made: " HA_FOREIGN_BACKUPS),
			       "ringctl backup take-over");
}
