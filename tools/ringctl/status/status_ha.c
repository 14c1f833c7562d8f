/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The part of the status that comes from Pacemaker: guests, quorum, fencing, and what the cluster can lose. */
#include <stdlib.h>
#include <string.h>

#include "base/date.h"
#include "base/left_out.h"
#include "base/text.h"
#include "plan/capacity/capacity_report.h"
#include "plan/cluster/fencing.h"
#include "plan/guest/guest_end.h"
#include "plan/health/capacity_facts.h"
#include "ringctl/table.h"
#include "status.h"
#include "base/json.h"

#define LOSE_WIDTH 88 /* beside the titles, within 100 columns */

static const char *guest_state(const struct ha_guest *guest)
{
	return guest->failed || guest->blocked ? "failed"
	       : *guest->pending	       ? guest->pending
	       : *guest->paused		       ? "paused"
	       : guest->waits		       ? GUEST_LACKS_STATE
	       : guest->node		       ? "runs"
	       : guest->wanted		       ? "does not run"
					       : "off";
}

/* "5 h ago" */
static void stored(struct table *table, const struct health_facts *facts, const struct ha_guest *guest)
{
	long hours = health_backup_hours(facts, guest);
	if (!guest->stored || !facts->date)
		table_cell(table, MOOD_DIM, "-");
	else if (hours < 0)
		table_cell(table, MOOD_BUSY, "in the future");
	else
		table_cell(table, MOOD_PLAIN, "%ld h ago%s", hours, left_out_text(LEFT_OUT_WITHOUT, guest->left_out).s);
}

static void guests(const struct health_facts *facts, const struct findings *all, FILE *to, bool colour)
{
	struct table table = TABLE_NULL;
	bool backups = facts->cluster->profile->backup_to;
	TABLE_TITLES(&table, "GUEST", "VOLUME", "ON", "STATE", backups ? "BACKUP" : NULL);
	for (size_t i = 0; i < facts->ha.guests; i++) {
		const struct ha_guest *guest = &facts->ha.guest[i];
		const bool starting = findings_by_check(all, CHECK_GUEST_STARTING, guest->name);
		const char *state = starting ? "Starting" : guest_state(guest);
		TABLE_ROW(&table, guest->name, guest->volume ? facts->cluster->volume[guest->volume - 1].name : "-",
			  guest->node ? facts->cluster->node[guest->node - 1].name : "-");
		table_cell(&table,
			   guest->failed || guest->blocked  ? MOOD_BAD
			   : *guest->pending || starting    ? MOOD_BUSY
			   : *guest->paused || guest->waits ? MOOD_BAD
			   : guest->node		    ? MOOD_GOOD
			   : guest->wanted		    ? MOOD_BAD
							    : MOOD_DIM,
			   "%s", state);
		if (backups)
			stored(&table, facts, guest);
	}
	table_end(&table, to, colour);
}

/* "watchdog, i6300ESB timer, 10 s", "IPMI, then the watchdog, ..." */
static char *fencing_text(const struct health_facts *facts)
{
	enum fencing by = cluster_fencing(facts->cluster, facts->node);
	struct text text = TEXT_NULL;
	if (by == FENCING_NONE)
		return xstrdup("none, and no automatic failover");
	if (by == FENCING_IPMI || by == FENCING_BOTH)
		text_add(&text, "IPMI%s", by == FENCING_BOTH ? ", then " : "");
	if (by == FENCING_WATCHDOG || by == FENCING_BOTH)
		text_add(&text, "watchdog %s, %u s", *facts->ha.watchdog ? facts->ha.watchdog : "(none found)",
			 facts->cluster->profile->watchdog);
	if (facts->pacemaker && !facts->ha.fencing)
		text_add(&text, "; switched off in Pacemaker");
	return text_take(&text);
}

struct json_object *rehearsal_json(const struct health_facts *facts)
{
	long long time;
	char outcome[16];
	int at = 0;
	if (!facts->rehearsal_said || sscanf(facts->rehearsal_said, "%lld %15s %n", &time, outcome, &at) < 2)
		return NULL;
	struct json_object *o = json_object_new_object();
	json_put_number(o, "time", time);
	json_put_string(o, "outcome", outcome);
	char *text = xstrndup(facts->rehearsal_said + at, strcspn(facts->rehearsal_said + at, "\n"));
	json_put_string(o, "text", text);
	free(text);
	return o;
}

/* Its outcome is no complaint: it says how the cluster was then. */
static void rehearsal_row(struct table *table, const struct health_facts *facts)
{
	struct json_object *last = rehearsal_json(facts);
	const char *outcome = json_string(last, "outcome"), *words = json_string(last, "text");
	if (!last)
		return;
	TABLE_TITLES(table, "REHEARSAL");
	table_cell(table, strcmp(outcome, "passed") == 0 ? MOOD_PLAIN : MOOD_BUSY, "%s, %s%s%s",
		   date_format(DATE_MINUTE, json_int(last, "time")).s, outcome, *words ? ": " : "", words);
	json_object_put(last);
}

static enum mood lose_mood(const struct health_facts *facts)
{
	struct tolerance_facts tolerance;
	if (!facts->corosync || !facts->pacemaker)
		return MOOD_DIM;
	tolerance_of(&tolerance, facts);
	return !tolerance_nodes(&tolerance)				   ? MOOD_BAD
	       : tolerates_cable_loss(facts) && tolerates_disk_loss(facts) ? MOOD_GOOD
									   : MOOD_BUSY;
}

/* Clauses that would make the line too long go on in further rows. */
static void lose_rows(struct table *table, const struct health_facts *facts)
{
	const enum mood mood = lose_mood(facts);
	char *all = tolerance_line(facts);
	for (const char *at = all, *end; *at; at = end + strspn(end, " ")) {
		end = at + strlen(at);
		for (const char *cut = at; strlen(at) > LOSE_WIDTH && (cut = strstr(cut, "; ")); cut++)
			if (!*end || cut - at < LOSE_WIDTH)
				end = cut + 1;
		TABLE_TITLES(table, at == all ? "CAN LOSE" : "");
		table_cell(table, mood, "%.*s", (int)(end - at), at);
	}
	free(all);
}

static void memory_row(struct table *table, const struct health_facts *facts)
{
	struct capacity_facts capacity;
	capacity_of(&capacity, facts);
	if (!capacity.partial) {
		char *summary = capacity_summary(&capacity);
		TABLE_TITLES(table, "MEMORY");
		table_cell(table, MOOD_PLAIN, "%s", summary);
		free(summary);
	}
	capacity_free(&capacity);
}

void status_ha(const struct health_facts *facts, const struct findings *all, FILE *to, bool colour)
{
	struct table table = TABLE_NULL;
	char *fencing = fencing_text(facts);
	bool fenced = cluster_fencing(facts->cluster, facts->node) != FENCING_NONE;
	if (facts->ha.guests)
		guests(facts, all, to, colour);
	TABLE_TITLES(&table, "QUORUM");
	if (facts->corosync)
		table_cell(&table, facts->quorate == FACT_YES ? MOOD_GOOD : MOOD_BAD, "%s, %u of %u votes",
			   facts->quorate == FACT_YES ? "yes" : "no", facts->votes, facts->expected);
	else
		table_cell(&table, MOOD_BAD, "Corosync is not running");
	TABLE_TITLES(&table, "PACEMAKER");
	table_cell(&table, facts->pacemaker ? MOOD_GOOD : MOOD_BAD, facts->pacemaker ? "runs" : "does not run");
	TABLE_TITLES(&table, "FENCING");
	table_cell(&table,
		   !fenced				    ? MOOD_BUSY
		   : facts->pacemaker && !facts->ha.fencing ? MOOD_BAD
							    : MOOD_PLAIN,
		   "%s", fencing);
	if (profile_has_ups(facts->cluster->profile)) {
		char *ups = ups_text(&facts->ups);
		TABLE_TITLES(&table, "UPS");
		table_cell(&table, !facts->ups.known || facts->ups.battery ? MOOD_BAD : MOOD_PLAIN, "%s", ups);
		free(ups);
	}
	rehearsal_row(&table, facts);
	memory_row(&table, facts);
	lose_rows(&table, facts);
	table_end(&table, to, colour);
	free(fencing);
}
