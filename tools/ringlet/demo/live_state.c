/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "live_state.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/json.h"
#include "base/text.h"

#define BOOT_LOADER "boot loader"
#define LAST_STAGE "healthy"
#define RESET_ONCE 2.0 /* seconds */

void live_state_init(struct live_state *live, const struct cluster *cluster, double now)
{
	*live = (struct live_state){.cluster = cluster, .well = true, .answered = now};
	for (int i = 0; i < cluster->n; i++) {
		live->node[i] = (struct live_node){.name = cluster->node[i].name,
						   .address = cluster->node[i].address,
						   .on = true,
						   .standing = LIVE_MEMBER,
						   .member = DEMO_YES,
						   .healthy = DEMO_YES};
		live->place[i] = cluster->volume[i].prefers;
	}
	live_state_command(live, "", now);
	live_state_end(live, 0, 0, NULL);
}

void live_state_know_nothing(struct live_state *live, double now)
{
	for (int i = 0; i < live->cluster->n; i++) {
		live->node[i].member = DEMO_UNKNOWN;
		live->place[i] = 0;
		live->unplaced[i] = true;
	}
	live_state_doubt(live, now);
}

void live_state_free(struct live_state *live)
{
	for (size_t d = 0; d < live->deeds; d++) {
		for (size_t i = 0; i < live->deed[d].notes; i++)
			free(live->deed[d].note[i].text);
		free(live->deed[d].note);
		free(live->deed[d].line);
		free(live->deed[d].said);
	}
	free(live->deed);
	text_free(&live->news);
	*live = (struct live_state){0};
}

void live_state_add_guest(struct live_state *live, const char *name, uint32_t address, int volume)
{
	if (live->guests == LIVE_GUESTS)
		return;
	struct live_guest *guest = &live->guest[live->guests++];
	*guest = (struct live_guest){.address = address, .volume = volume, .first = -1, .heard = -1};
	text_fit(guest->name, sizeof guest->name, "%s", name);
}

/* The last command before this one that was not refused. */
static size_t before(const struct live_state *live, size_t deed)
{
	while (deed > 0 && live->deed[--deed].status == 1 && !live->deed[deed].notes)
		;
	return deed;
}

size_t live_state_command(struct live_state *live, const char *line, double now)
{
	live->deed = xrealloc(live->deed, (live->deeds + 1) * sizeof *live->deed);
	live->deed[live->deeds] = (struct live_deed){.line = xstrdup(line), .at = now, .status = -1};
	live->current = live->deeds;
	return live->deeds++;
}

void live_state_end(struct live_state *live, size_t deed, int status, const char *said)
{
	free(live->deed[deed].said);
	live->deed[deed].status = status;
	live->deed[deed].said = said && *said ? xstrdup(said) : NULL;
	if (status == 1 && deed == live->current && !live->deed[deed].notes)
		live->current = before(live, deed);
}

const struct live_deed *live_state_last(const struct live_state *live)
{
	return &live->deed[live->current];
}

/* Sorts notes by the time of their events, because some are noticed late. */
void live_state_note(struct live_state *live, double at, const char *format, ...)
{
	struct live_deed *deed = &live->deed[live->current];
	struct text text = TEXT_NULL;
	va_list args;
	va_start(args, format);
	text_vadd(&text, format, args);
	va_end(args);
	at = at < deed->at ? deed->at : at;
	text_add(&live->news, "%8.1f s  %s\n", at - deed->at, text.s);
	deed->note = xrealloc(deed->note, (deed->notes + 1) * sizeof *deed->note);
	size_t place = deed->notes++;
	for (; place > 0 && deed->note[place - 1].at > at; place--)
		deed->note[place] = deed->note[place - 1];
	deed->note[place] = (struct live_note){.at = at, .text = text_take(&text)};
}

/* --- whole or not ------------------------------------------------------------------------- */

/* It may be a member. The others need some seconds to notice that it cannot. */
static bool is_up(const struct live_node *node)
{
	return node->on && !node->frozen && !node->installs && strcmp(node->stage, BOOT_LOADER) != 0;
}

static bool are_all_up(const struct live_state *live)
{
	for (int i = 0; i < live->cluster->n; i++)
		if (!is_up(&live->node[i]))
			return false;
	return true;
}

/* Whether all volumes are in use, and all guests answer that ever have. */
static enum demo_known is_served(const struct live_state *live)
{
	enum demo_known served = DEMO_YES;
	for (int i = 0; i < live->cluster->n; i++) {
		const struct live_node *node = live->place[i] ? &live->node[live->place[i] - 1] : NULL;
		if (live->unplaced[i])
			served = DEMO_UNKNOWN;
		else if (!node || node->frozen || node->alone)
			return DEMO_NO;
	}
	for (int i = 0; i < live->guests; i++)
		if (live->guest[i].heard >= 0 && !live->guest[i].answers)
			return DEMO_NO;
	return served;
}

static enum demo_known is_well(const struct live_state *live)
{
	enum demo_known well = is_served(live);
	for (int i = 0; i < live->cluster->n && well != DEMO_NO; i++)
		if (live->node[i].healthy != DEMO_YES)
			well = live->node[i].healthy;
	return well;
}

static void note_served(struct live_state *live, double now)
{
	struct text missing = TEXT_NULL;
	bool guests = live->guests > 0;
	for (int i = 0; i < live->guests; i++)
		guests = guests && live->guest[i].answers;
	for (int i = 0; i < live->cluster->n; i++)
		if (!is_up(&live->node[i]) || live->node[i].member == DEMO_NO)
			text_add(&missing, "%s%s", missing.length ? " and " : ", without ", live->node[i].name);
	live_state_note(live, now, "all volumes%s are available again%s", guests ? " and guests" : "",
			missing.s ? missing.s : "");
	text_free(&missing);
}

/* Notes the two moments that a person waits for: everything is available again, and everything is healthy again. */
static void evaluate(struct live_state *live, double now)
{
	const enum demo_known served = is_served(live), well = is_well(live);
	if (well == DEMO_YES && live->upset)
		live_state_note(live, now, "all nodes are healthy");
	else if (served == DEMO_YES && live->outage)
		note_served(live, now);
	live->outage = served == DEMO_UNKNOWN ? live->outage : served == DEMO_NO;
	live->upset = well == DEMO_UNKNOWN ? live->upset : well == DEMO_NO;
	live->well = well == DEMO_YES;
}

/* A node is healthy only if the whole cluster is. */
static void doubt_health(struct live_state *live)
{
	for (int i = 0; i < live->cluster->n; i++)
		if (live->node[i].healthy == DEMO_YES)
			live->node[i].healthy = DEMO_UNKNOWN;
}

static void drop_claims(struct live_state *live)
{
	doubt_health(live);
	for (int i = 0; i < live->cluster->n; i++)
		live->node[i].standing = LIVE_UNPROVEN;
	live->complaint.from = live->afford.from = 0;
}

void live_state_doubt(struct live_state *live, double now)
{
	drop_claims(live);
	live->changed = now;
	evaluate(live, now);
}

/* --- nodes -------------------------------------------------------------------------------- */

static void forget_what_was_there(struct live_state *live, int node)
{
	for (int i = 0; i < live->cluster->n; i++)
		if (live->place[i] == node)
			live->place[i] = 0;
	for (int i = 0; i < live->cluster->n; i++)
		if (live->node[i].on)
			return;
	memset(live->unplaced, 0, sizeof live->unplaced);
}

void live_state_power(struct live_state *live, int node, bool on, const char *why, double now)
{
	struct live_node *n = &live->node[node - 1];
	if (n->on == on)
		return;
	*n = (struct live_node){.name = n->name,
				.address = n->address,
				.on = on,
				.since = now,
				.member = n->member,
				.unclean = n->unclean,
				.healthy = DEMO_NO};
	text_fit(n->stage, sizeof n->stage, "%s", on ? BOOT_LOADER : "");
	if (!on)
		forget_what_was_there(live, node);
	live_state_note(live, now, "%s is %s%s%s", n->name, on ? "switched on" : "off", *why ? ": " : "", why);
	live_state_doubt(live, now);
}

void live_state_freeze(struct live_state *live, int node, bool frozen, double now)
{
	struct live_node *n = &live->node[node - 1];
	if (n->frozen == frozen)
		return;
	n->frozen = frozen;
	n->healthy = DEMO_NO;
	live_state_note(live, now, "%s %s", n->name, frozen ? "is frozen" : "runs again");
	live_state_doubt(live, now);
}

static void begin_anew(struct live_state *live, struct live_node *n, const char *how, double now)
{
	n->since = now;
	n->installs = n->failed = n->frozen = n->alone = false;
	n->healthy = DEMO_NO;
	snprintf(n->stage, sizeof n->stage, BOOT_LOADER);
	forget_what_was_there(live, (int)(n - live->node) + 1);
	live_state_note(live, now, "%s %s", n->name, how);
	live_state_doubt(live, now);
}

void live_state_reset(struct live_state *live, int node, const char *how, double now)
{
	struct live_node *n = &live->node[node - 1];
	if (!n->on || (strcmp(n->stage, BOOT_LOADER) == 0 && now - n->since < RESET_ONCE))
		return;
	begin_anew(live, n, how, now);
}

/* All other stages belong to the installed system. */
static bool is_installer(const char *stage)
{
	static const char *const stages[] = {"start", "medium",	    "probe",	 "plan",   "cabling",
					     "erase", "tpm",	    "partition", "arrays", "restore",
					     "files", "bootloader", "verify",	 "seal",   "reboot"};
	for (size_t i = 0; i < sizeof stages / sizeof *stages; i++)
		if (strcmp(stages[i], stage) == 0)
			return true;
	return false;
}

static void note_event(struct live_state *live, struct live_node *n, const struct demo_event *event, bool installs,
		       double now)
{
	if (event->state == EVENT_FAILED || event->state == EVENT_REFUSED)
		live_state_note(live, now, "%s: %s %s: %s", n->name, event->stage, event_state_name(event->state),
				event->text);
	else if (installs && !n->installs)
		live_state_note(live, now, "%s is being installed", n->name);
	else if (!*n->stage && strcmp(event->stage, LAST_STAGE) != 0)
		begin_anew(live, n, "restarts", now);
	else if (!installs && n->installs)
		live_state_note(live, now, "%s is installed and now starts from its disks", n->name);
}

void live_state_event(struct live_state *live, int node, const struct demo_event *event, double now)
{
	struct live_node *n = &live->node[node - 1];
	bool installs = is_installer(event->stage);
	bool last = strcmp(event->stage, LAST_STAGE) == 0, up = last && event->state == EVENT_DONE;
	if (!n->on || (up && n->healthy == DEMO_YES)) /* its last words, or it has reported that before */
		return;
	note_event(live, n, event, installs, now);
	n->installs = installs;
	n->failed = event->state == EVENT_FAILED || event->state == EVENT_REFUSED;
	n->healthy = DEMO_NO;
	/* In the last stage the node is up, and waits for the others or for a copy. */
	text_fit(n->stage, sizeof n->stage, "%s", last ? "" : event->stage);
	if (!last && event->state == EVENT_PROGRESS && event->percent >= 0)
		text_fit(n->stage, sizeof n->stage, "%s %d %%", event->stage, event->percent);
	if (up) {
		n->healthy = are_all_up(live) ? DEMO_YES : DEMO_UNKNOWN;
		live->answered = now;
		live_state_note(live, now, "%s says that it is healthy", n->name);
	}
	evaluate(live, now);
}

void live_state_condition(const struct live_node *node, char *words, size_t room)
{
	static const char *const standings[] = {[LIVE_UNPROVEN] = "on",
						[LIVE_MEMBER] = "in the cluster",
						[LIVE_OUTSIDE] = "not in the cluster",
						[LIVE_UNCLEAN] = "being fenced",
						[LIVE_ALONE] = "has no quorum"};
	const char *phase = node->failed ? "failed" : node->installs ? "installing" : "starting";
	if (!node->on || node->frozen)
		text_fit(words, room, "%s", node->on ? "frozen" : "off");
	else if (*node->stage)
		text_fit(words, room, "%s: %s", phase, node->stage);
	else
		text_fit(words, room, "%s", node->healthy == DEMO_YES ? "healthy" : standings[node->standing]);
}

/* --- what nodes say ----------------------------------------------------------------------- */

/* A node joins Corosync first and Pacemaker next. In between it is neither in the cluster, nor has it left. */
static enum live_standing standing_of(const struct live_node *node, const struct demo_seen *seen, int i)
{
	if (seen->member[i] == DEMO_NO)
		return seen->unclean[i] == DEMO_YES ? LIVE_UNCLEAN : LIVE_OUTSIDE;
	return seen->member[i] == DEMO_YES && seen->online[i] == DEMO_YES && is_up(node) ? LIVE_MEMBER : LIVE_UNPROVEN;
}

/* A node that shuts down in order is never unclean, and nobody fences it. */
static void see_node(struct live_state *live, int i, const struct demo_seen *seen, double now)
{
	struct live_node *n = &live->node[i];
	const enum live_standing standing = standing_of(n, seen, i);
	if (seen->member[i] == DEMO_UNKNOWN)
		return;
	n->standing = standing;
	if (standing == LIVE_UNPROVEN) {
		n->unclean = DEMO_UNKNOWN;
		return;
	}
	const bool inside = standing == LIVE_MEMBER;
	if (n->member == (inside ? DEMO_NO : DEMO_YES))
		live_state_note(live, now, "%s %s the cluster", n->name, inside ? "joined" : "left");
	if (!inside && n->unclean == DEMO_YES && seen->unclean[i] == DEMO_NO)
		live_state_note(live, now, "%s counts as fenced", n->name);
	n->member = inside ? DEMO_YES : DEMO_NO;
	n->unclean = seen->unclean[i] == DEMO_UNKNOWN ? n->unclean : seen->unclean[i];
	n->alone = n->alone && !inside;
	if (!inside) {
		n->healthy = DEMO_NO;
		doubt_health(live);
	}
}

/* Pacemaker shows the guests of a lost node there, until that is fenced. */
static void see_volume(struct live_state *live, int i, const struct demo_seen *seen, double now)
{
	const int place = seen->place[i];
	if (place < 0 ||
	    (place && place != seen->from && (!is_up(&live->node[place - 1]) || seen->member[place - 1] == DEMO_NO)))
		return;
	/* Of a resumed cluster, the first answer is no news. */
	if (place != live->place[i] && (!live->unplaced[i] || live->outage))
		live_state_note(live, now, "%s is now on %s", live->cluster->volume[i].name,
				place ? live->node[place - 1].name : "no node");
	live->place[i] = place;
	live->unplaced[i] = false;
}

/* A node without quorum knows nothing about the others, so the rest of its status does not count. */
static void see_alone(struct live_state *live, struct live_node *from, double now)
{
	if (!from->alone && from->member == DEMO_YES && !*from->stage)
		live_state_note(live, now, "%s has no quorum", from->name);
	if (!from->alone)
		drop_claims(live);
	from->alone = true;
	from->standing = LIVE_ALONE;
	from->healthy = DEMO_NO;
}

/* The node still counts on one that is off, frozen or starting anew. */
static bool is_behind(const struct live_state *live, const struct demo_seen *seen)
{
	for (int i = 0; i < live->cluster->n; i++)
		if (!is_up(&live->node[i]) && (seen->member[i] == DEMO_YES || seen->healthy == DEMO_YES))
			return true;
	return false;
}

static void take_claim(struct live_claim *claim, int from, const char *text, double now)
{
	*claim = (struct live_claim){.from = *text ? from : 0, .at = now};
	text_fit(claim->text, sizeof claim->text, "%s", text);
}

static void see_verdict(struct live_state *live, const struct demo_seen *seen, double now)
{
	struct live_node *from = &live->node[seen->from - 1];
	const bool behind = is_behind(live, seen);
	if (seen->healthy == DEMO_NO && from->healthy != DEMO_NO)
		doubt_health(live);
	if (seen->healthy == DEMO_NO || (seen->healthy == DEMO_YES && !behind))
		from->healthy = seen->healthy;
	if (seen->healthy == DEMO_YES)
		*from->stage = '\0';
	if (*seen->complaint || live->complaint.from == seen->from)
		take_claim(&live->complaint, seen->from, seen->complaint, now);
	take_claim(&live->afford, seen->from, behind ? "" : seen->afford, now);
}

void live_state_see(struct live_state *live, const struct demo_seen *seen, double asked, double now)
{
	struct live_node *from = &live->node[seen->from - 1];
	if (!from->on || asked < live->changed)
		return;
	if (seen->quorate == DEMO_NO) {
		see_alone(live, from, now);
	} else if (seen->online[seen->from - 1] == DEMO_NO) {
		/* Until it has joined, its Pacemaker calls all nodes offline. */
		from->standing = LIVE_UNPROVEN;
		from->healthy = DEMO_NO;
		doubt_health(live);
		evaluate(live, now);
		return;
	} else {
		from->alone = false;
		for (int i = 0; i < live->cluster->n; i++)
			see_node(live, i, seen, now);
		for (int i = 0; i < live->cluster->n; i++)
			see_volume(live, i, seen, now);
		see_verdict(live, seen, now);
	}
	live->answered = now;
	evaluate(live, now);
}

/* --- guests ------------------------------------------------------------------------------- */

void live_state_heard(struct live_state *live, int guest, double now)
{
	struct live_guest *g = &live->guest[guest];
	if (!g->answers) {
		live->unplaced[g->volume - 1] = !live->place[g->volume - 1]; /* it runs somewhere */
		if (g->heard < 0) {
			g->first = now;
			live_state_note(live, now, "%s answers", g->name);
		} else {
			live_state_note(live, now, "%s answers again, after %.1f s", g->name, now - g->heard);
		}
	}
	g->answers = true;
	g->heard = now;
	evaluate(live, now);
}

void live_state_tick(struct live_state *live, double now)
{
	for (int i = 0; i < live->guests; i++) {
		struct live_guest *g = &live->guest[i];
		if (!g->answers || now - g->heard < LIVE_SILENCE)
			continue;
		g->answers = false;
		live_state_note(live, g->heard, "%s stops answering", g->name);
		drop_claims(live);
	}
	if (now - live->answered > LIVE_STALE)
		drop_claims(live);
	evaluate(live, now);
}

/* --- as a file ---------------------------------------------------------------------------- */

static void put_deed(struct json_object *o, const struct live_deed *deed)
{
	json_put_text(o, "command", deed->line);
	json_put_tenths(o, "at", deed->at);
	json_object_object_add(o, "status", deed->status < 0 ? NULL : json_object_new_int(deed->status));
	json_put_string(o, "said", deed->said);
	struct json_object *notes = json_put_array(o, "happened");
	for (size_t i = 0; i < deed->notes; i++) {
		struct json_object *note = json_add_object(notes);
		json_put_tenths(note, "after", deed->note[i].at - deed->at);
		json_put_string(note, "text", deed->note[i].text);
	}
}

char *live_state_json(const struct live_state *live)
{
	struct json_object *top = json_object_new_object(), *deeds = json_put_array(top, "commands");
	for (size_t i = 0; i < live->deeds; i++)
		put_deed(json_add_object(deeds), &live->deed[i]);
	return json_text(top);
}
