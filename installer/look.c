/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "look.h"

#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>

#include "cabling_gate.h"
#include "disk_health.h"
#include "gate.h"
#include "installer/runtime/stage.h"
#include "notes.h"
#include "plan/disk/steps.h"
#include "plan/machine/facts_text.h"
#include "plan/setup/fitness.h"
#include "stick.h"
#include "sys/net/probe_net.h"

/* cabling: -1 if an installation would refuse the cables; said has the messages. A finished machine starts with any
 * cables. */
static void look_plan(struct installation *it, int cabling, const struct report *said)
{
	struct step_list list;
	bool refused = gate(it) != 0 || cabling_room(it, &it->report) < 0;
	refused |= cabling < 0 && !it->plan.sealed;
	say(refused ? "An installation would be refused:" : "An installation would do this:");
	say_report(&it->report);
	say_report(said);
	if (refused)
		return;
	install_steps(&list, &it->area.cluster, it->area.node, &it->plan);
	for (size_t i = 0; i < list.count; i++)
		say("  %s", list.steps[i].text);
	step_list_free(&list);
}

/* Waits for the check, because a plan that was refused early has not done so. */
static void look_medium(const struct installation *it)
{
	struct report report = REPORT_NULL;
	say("The medium:");
	medium_whole(it, &report);
	say_report(&report);
	report_free(&report);
}

/* They are also the list of disks and ports, and can be copied from the log of a serial line. */
static void look_facts(const struct installation *it)
{
	char *facts = notes_facts(it);
	say(" ");
	say_text(FACTS_BEGIN "\n");
	say_text(facts);
	say_text(FACTS_END "\n");
	notes_save_facts(it);
	free(facts);
}

/* Once the node is known, the ring's cables and the plan for the disks can be shown. */
static void look_node(struct installation *it)
{
	struct report cabling = REPORT_NULL;
	int result = cabling_look(it, &cabling);
	look_plan(it, result, &cabling);
	report_free(&cabling);
}

size_t look_verdict(const struct installation *it)
{
	struct report idle = REPORT_NULL;
	struct text text = TEXT_NULL;
	struct servers servers;
	probe_idle_cards("", &idle);
	say_report(&idle);
	size_t rows = 2 * idle.count;
	report_free(&idle);
	notes_servers(it, &servers);
	for (size_t i = 0; i < servers.count; i++) /* by this form, a support report knows them in the verdict */
		stage_note("seen: serial=\"%s\"", servers.all[i].machine.serial);
	fitness_evaluate(&text, &servers, 1, it->area.sums ? &it->area.cluster : NULL);
	if (servers.count == 1 && !it->area.sums && !medium_writable(&it->medium))
		text_add(&text, "This medium cannot keep facts, so take a FAT stick labelled " STICK_LABEL " along.\n");
	say_text(text.s);
	for (const char *c = text.s; *c; c++)
		rows += *c == '\n';
	text_free(&text);
	notes_servers_free(&servers);
	return rows;
}

void look(struct installation *it)
{
	say(" ");
	if (it->recognised) {
		look_node(it);
	} else if (it->area.sums) {
		say("An installation would be refused:");
		say_report(&it->report);
	}
	look_medium(it);
	look_facts(it);
	if (it->smart.count)
		say("The disks' health:");
	disk_health_show(it);
	look_verdict(it); /* last, so that it stays on the screen */
}
