/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/alarm/metrics.h"

#include "base/text.h"

static void head(struct text *text, const char *name, const char *help)
{
	text_add(text, "# HELP ringlet_%s %s\n# TYPE ringlet_%s gauge\n", name, help, name);
}

static void number(struct text *text, const char *name, const char *help, int value)
{
	head(text, name, help);
	text_add(text, "ringlet_%s %d\n", name, value);
}

static void add_volumes(struct text *text, const struct health_facts *facts)
{
	head(text, "volume_copies", "Replicas of the volume that are up to date.");
	for (int i = 0; i < facts->cluster->n; i++)
		text_add(text, "ringlet_volume_copies{volume=\"%s\"} %d\n", facts->cluster->volume[i].name,
			 facts->ha.volume[i].good[0] + facts->ha.volume[i].good[1]);
}

/* Only those that should run, and only those that have a backup. */
static void add_guests(struct text *text, const struct health_facts *facts)
{
	head(text, "guest_runs", "Whether the guest is running; only for guests that should run.");
	for (size_t i = 0; i < facts->ha.guests; i++)
		if (facts->ha.guest[i].wanted)
			text_add(text, "ringlet_guest_runs{guest=\"%s\"} %d\n", facts->ha.guest[i].name,
				 facts->ha.guest[i].node && !facts->ha.guest[i].failed);
	head(text, "guest_backup_time_seconds", "When its last backup was made.");
	for (size_t i = 0; i < facts->ha.guests; i++)
		if (facts->ha.guest[i].stored)
			text_add(text, "ringlet_guest_backup_time_seconds{guest=\"%s\"} %lld\n",
				 facts->ha.guest[i].name, (long long)facts->ha.guest[i].stored);
}

char *metrics_text(const struct health *health, const struct health_facts *facts)
{
	struct text text = TEXT_NULL;
	struct afford_facts afford;
	health_afford(&afford, facts);
	number(&text, "complaints", "Lines about what is wrong in ringctl status, as this node sees it.",
	       (int)health->count);
	number(&text, "nodes_to_spare", "Nodes that may fail now without harm, one at a time.",
	       __builtin_popcount(afford_nodes(&afford)));
	if (facts->pacemaker) {
		add_volumes(&text, facts);
		add_guests(&text, facts);
	}
	if (facts->ups.known) {
		number(&text, "ups_on_battery", "The UPS is on battery.", facts->ups.battery);
		if (facts->ups.charge >= 0)
			number(&text, "ups_charge_percent", "Charge of its battery.", facts->ups.charge);
	}
	return text_take(&text);
}
