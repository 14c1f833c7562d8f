/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Judges the UPS. That it does not answer is the business of the nodes that watch it: the others ask them. */
#include "plan/ha/health_parts.h"

static void judge_battery(struct health *health, const struct ups_facts *ups, const struct profile *profile)
{
	if (profile_has_ups_each(profile))
		health_complain(health,
				"the UPS is on battery (%d %%); after %u min, or when that is low, this node goes off, "
				"and all of them if most are on battery",
				ups->charge < 0 ? 0 : ups->charge, profile->ups_minutes);
	else if (ups->charge >= 0)
		health_complain(
			health,
			"the mains have failed and the UPS is on battery (%d %%); after %u min, or when that is "
			"low, the whole cluster goes off",
			ups->charge, profile->ups_minutes);
	else
		health_complain(health, "the mains have failed and the UPS is on battery");
	health_mark(health, health->count - 1,
		    COMPLAINT_MAINS | (profile_has_ups_each(profile) ? 0 : COMPLAINT_SHARED));
}

/* The cluster was off, and waits. */
static void judge_wait(struct health *health, const struct ups_facts *ups, const struct profile *profile)
{
	if (ups->battery)
		health_complain(health, "no guest starts before the mains are back");
	else if (!ups->known)
		health_complain(health,
				"no guest starts before the UPS answers, or until %d min after the start; to "
				"start them now, run: ringctl ups start",
				UPS_PATIENCE / 60);
	else if (ups->charge >= 0 && ups->charge < (int)profile->ups_charge)
		health_complain(
			health,
			"no guest starts before the UPS could bridge another outage (it has %d %% of %u %%); to "
			"start them now, run: ringctl ups start",
			ups->charge, profile->ups_charge);
	else
		return;
	health_mark(health, health->count - 1, COMPLAINT_SHARED | COMPLAINT_STOPPED);
}

void health_judge_ups(struct health *health, const struct health_facts *facts)
{
	const struct profile *profile = facts->cluster->profile;
	const struct ups_facts *ups = &facts->ups;
	char address[IPV4_TEXT];
	if (!profile_has_ups(profile))
		return;
	if (facts->ha.halted)
		judge_wait(health, ups, profile);
	if (ups->battery)
		judge_battery(health, ups, profile);
	if (!ups->known && profile->ups_server)
		health_complain(health, "the UPS %s does not answer; to see why, run: upsc %s", profile->ups_server,
				profile->ups_server);
	else if (!ups->known && profile->ups_card)
		health_complain(health,
				"the UPS's network card %s does not answer; to see why, run: journalctl -u "
				"nut-driver@" UPS_NAME,
				ipv4_format(profile->ups_card, address));
	else if (!ups->known && ups_watches(facts->cluster, facts->node))
		health_complain(health, "the UPS does not answer; check its USB cable, then run: journalctl -u "
					"nut-driver@" UPS_NAME);
	size_t first = health->count;
	if (ups->replace)
		health_complain(health, "the UPS asks for a new battery");
	if (ups->overload)
		health_complain(health, "the UPS is overloaded: take something off it");
	health_mark(health, first, profile_has_ups_each(profile) ? 0 : COMPLAINT_SHARED);
}
