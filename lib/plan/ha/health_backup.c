/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Judges the backups: every guest that is not excepted has a recent one that can be read, or the cluster is not
 * healthy. A guest that has just appeared gets as much time as one that was just stored. Also judges the volumes that
 * wait for their guests after a total loss.
 */
#include <string.h>

#include "base/text.h"
#include "plan/ha/ha_names.h"
#include "plan/ha/health_parts.h"
#include "plan/profile/profile_values.h"

#define HOURS 30    /* backups are made every night, one guest after the other, and may take hours */
#define DISK_DAYS 8 /* a USB disk may be there for only one night in a week */
#define COPY_DAYS 2
#define SLACK_HOURS 6	/* beyond two intervals; the weekly check keeps backups away */
#define VERIFY_DAYS 22	/* three checks have not taken place */
#define DAY (24 * 3600) /* seconds */

bool health_needs_backups(const struct profile *profile, const char *guest)
{
	for (size_t i = 0; i < profile->backup_except.count; i++)
		if (strcmp(profile->backup_except.items[i], guest) == 0)
			return false;
	return profile->backup_to && !starts_with(guest, GUEST_REHEARSAL);
}

bool health_allows_work(const char *complaint)
{
	return starts_with(complaint, "the last backup of ") || starts_with(complaint, "the first backup of ") ||
	       starts_with(complaint, "the backups ") || starts_with(complaint, HEALTH_ALARMS_FAIL) ||
	       starts_with(complaint, HEALTH_HARDWARE) || starts_with(complaint, HEALTH_JOB);
}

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

static void complain_overdue(struct health *health, const struct health_facts *facts, const struct ha_guest *guest)
{
	const char *label = backup_label(facts->cluster->profile->backup_to);
	struct text text = TEXT_NULL;
	if (guest->stored)
		text_add(&text, "the last backup of guest %s is more than %d %s old; ", guest->name,
			 label ? DISK_DAYS : hours_allowed(facts->cluster->profile, guest), label ? "days" : "hours");
	else
		text_add(&text, "the first backup of guest %s is overdue; ", guest->name);
	if (label)
		health_complain(health, "%splug in the disk %s, then run: ringctl backup now", text.s, label);
	else
		health_complain(health, "%sto see what is wrong, run: ringctl backup now", text.s);
	text_free(&text);
}

static void judge_guests(struct health *health, const struct health_facts *facts)
{
	size_t missing = 0, early = 0, stored = 0;
	for (size_t i = 0; i < facts->ha.guests; i++) {
		const struct ha_guest *guest = &facts->ha.guest[i];
		if (!health_needs_backups(facts->cluster->profile, guest->name))
			continue;
		if (is_overdue(facts, guest))
			complain_overdue(health, facts, guest);
		else if (!guest->stored)
			missing++;
		else if (health_backup_hours(facts, guest) < 0)
			early++;
		else
			stored++;
	}
	if (stored && facts->ha.verified && !facts->ha.spoiled && facts->date - facts->ha.verified >= VERIFY_DAYS * DAY)
		health_complain(health, "the backups have not been verified for three weeks; to see what is wrong, "
					"run: ringctl backup verify");
	if (missing)
		health_remark(health, "%zu guest%s no backup yet; to make one, run: ringctl backup now", missing,
			      missing == 1 ? " has" : "s have");
	if (early)
		health_remark(health,
			      "the last backup of %zu guest%s lies in the future, so the clock of a node is or was "
			      "wrong; to check it, run: timedatectl",
			      early, early == 1 ? "" : "s");
}

/* After a rename, or by a typing error. */
static void judge_often(struct health *health, const struct health_facts *facts)
{
	const struct profile_list *often = &facts->cluster->profile->backup_often;
	for (size_t i = 0; i < often->count && facts->ha.guests; i++) {
		size_t k = 0;
		while (k < facts->ha.guests && strcmp(facts->ha.guest[k].name, often->items[i]) != 0)
			k++;
		if (k == facts->ha.guests)
			health_remark(health, "the profile has 'often = %s', but there is no such guest",
				      often->items[i]);
	}
}

static void judge_copy(struct health *health, const struct health_facts *facts)
{
	const struct ha_copy *copy = &facts->ha.copy;
	const int days = backup_label(facts->cluster->profile->backup_copy_to) ? DISK_DAYS : COPY_DAYS;
	const int64_t since = copy->done > copy->since ? copy->done : copy->since;
	if (since && facts->date - since >= (int64_t)days * DAY)
		health_complain(health,
				"the backups have not reached the second destination for %d days; to see what is "
				"wrong, run: ringctl backup copy",
				days);
	else if (!copy->done)
		health_remark(health,
			      "the second destination has got no backups yet; to fill it, run: ringctl backup %s",
			      copy->foreign ? "take-over" : "copy");
	if (copy->spoiled || (copy->verified && facts->date - copy->verified >= VERIFY_DAYS * DAY))
		health_complain(health, "the backups at the second destination %s; run: ringctl backup verify --copy",
				copy->spoiled ? "have errors" : "have not been verified for three weeks");
}

static void judge_newborn(struct health *health, const char *clause)
{
	if (*clause == HA_RESTORE_STUCK) {
		health_complain(health, "%s", clause + 1);
	} else if (*clause == HA_RESTORE_NOTHING) {
		health_remark(health, "%s", clause + 1);
	} else if (*clause) {
		health_complain(health, "%s", clause);
		health_mark(health, health->count - 1, COMPLAINT_PASSING);
	}
}

static void judge_restore(struct health *health, const struct health_facts *facts)
{
	for (int i = 0; i < facts->cluster->n; i++) {
		const char *old = facts->ha.restore[i];
		judge_newborn(health, facts->ha.volume[i].newborn);
		if (*facts->ha.volume[i].restored)
			health_remark(health, "%s", facts->ha.volume[i].restored);
		if (*old == HA_RESTORE_STUCK)
			health_complain(health, "%s", old + 1);
		else if (*old)
			health_remark(health, "%s", old);
	}
}

void health_judge_backups(struct health *health, const struct health_facts *facts)
{
	judge_restore(health, facts);
	if (!facts->cluster->profile->backup_to)
		return;
	if (facts->date)
		judge_guests(health, facts);
	judge_often(health, facts);
	if (facts->cluster->profile->backup_copy_to)
		judge_copy(health, facts);
	if (facts->ha.spoiled)
		health_complain(health, "the backups have errors; to see them, run: ringctl backup verify");
	if (facts->ha.foreign)
		health_remark(health, "no backups are made: " HA_FOREIGN_BACKUPS);
}
