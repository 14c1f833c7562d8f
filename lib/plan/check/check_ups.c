/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The UPS. That it does not answer is the business of the nodes that watch it: the others ask them. */
#include "plan/check/evaluation.h"

/* Where each node has a UPS, it is about this node alone. */
static void own_if_each(struct evaluation *e, struct finding *f)
{
	if (profile_has_ups_each(e->facts->cluster->profile))
		finding_set(&f->node, "%s", node_name(e, e->facts->node));
}

static void found_battery(struct evaluation *e, const struct ups_facts *ups, const struct profile *profile)
{
	struct finding *f = found(e, CHECK_UPS_ON_BATTERY, "", "the mains have failed and the UPS is on battery");
	if (profile_has_ups_each(profile))
		finding_set(&f->text,
			    "the UPS is on battery (%d %%); after %u min, or when that is low, this node goes off, and "
			    "all of "
			    "them if most are on battery",
			    ups->charge < 0 ? 0 : ups->charge, profile->ups_minutes);
	else if (ups->charge >= 0)
		finding_set(&f->text, "%s (%d %%); after %u min, or when that is low, the whole cluster goes off",
			    f->text, ups->charge, profile->ups_minutes);
	own_if_each(e, f);
}

/* The cluster was off, and waits. */
static void check_wait(struct evaluation *e, const struct ups_facts *ups, const struct profile *profile)
{
	if (ups->battery)
		found(e, CHECK_UPS_HALTED, "", "no guest starts before the mains are back");
	else if (!ups->known)
		finding_offer(found(e, CHECK_UPS_HALTED, "",
				    "no guest starts before the UPS answers, or until %d min after the start",
				    UPS_TIMEOUT / 60),
			      "to start them now", "ringctl ups start");
	else if (ups->charge >= 0 && ups->charge < (int)profile->ups_charge)
		finding_offer(
			found(e, CHECK_UPS_HALTED, "",
			      "no guest starts before the UPS could bridge another outage (it has %d %% of %u %%)",
			      ups->charge, profile->ups_charge),
			"to start them now", "ringctl ups start");
}

static void check_answer(struct evaluation *e, const struct profile *profile)
{
	if (profile->ups_server)
		finding_offer(found(e, CHECK_UPS_SILENT, "", "the UPS %s does not answer", profile->ups_server),
			      "to see why", "upsc %s", profile->ups_server);
	else if (profile->ups_card)
		finding_offer(found(e, CHECK_UPS_SILENT, "", "the UPS's network card %s does not answer",
				    ipv4_text(profile->ups_card).s),
			      "to see why", "journalctl -u nut-driver@" UPS_NAME);
	else if (ups_watches(e->facts->cluster, e->facts->node))
		found(e, CHECK_UPS_SILENT, "",
		      "the UPS does not answer; check its USB cable, then run: journalctl -u nut-driver@" UPS_NAME);
}

void check_ups(struct evaluation *e)
{
	const struct profile *profile = e->facts->cluster->profile;
	const struct ups_facts *ups = &e->facts->ups;
	if (!profile_has_ups(profile))
		return;
	if (e->facts->ha.halted)
		check_wait(e, ups, profile);
	if (ups->battery)
		found_battery(e, ups, profile);
	if (!ups->known)
		check_answer(e, profile);
	if (ups->replace)
		own_if_each(e, found(e, CHECK_UPS_FAULT, "battery", "the UPS asks for a new battery"));
	if (ups->overload)
		own_if_each(e, found(e, CHECK_UPS_FAULT, "overload", "the UPS is overloaded: take something off it"));
}
