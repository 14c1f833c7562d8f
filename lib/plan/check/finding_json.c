/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Findings as JSON: for scripts and the page, between nodes, and in files. */
#include <stdlib.h>
#include <string.h>

#include "base/report.h"
#include "base/text.h"
#include "plan/check/causes.h"
#include "plan/check/finding.h"

/* An empty string or a 0 is null, or is left out of the compact form. */
static void put_text(struct json_object *o, const char *key, const char *value, bool compact)
{
	if (*value || !compact)
		json_put_text(o, key, value);
}

static void put_time(struct json_object *o, const char *key, int64_t value, bool compact)
{
	if (value || !compact)
		json_put_nonzero(o, key, value);
}

static void put_fields(struct json_object *o, const struct finding *f, bool compact)
{
	json_put_string(o, "code", f->code);
	put_text(o, "node", f->node, compact);
	put_text(o, "subject", f->subject, compact);
	json_put_string(o, "urgency", urgency_name(f->urgency));
	put_time(o, "since", f->since, compact);
	put_time(o, "muted_until", f->muted_until, compact);
	put_text(o, "cause", f->cause, compact);
	put_text(o, "relayed_from", f->relayed_from, compact);
	if (f->involves.count || !compact)
		json_put_strings(o, "involves", f->involves.word, f->involves.count);
	if (f->guests.count || !compact)
		json_put_strings(o, "guests", f->guests.word, f->guests.count);
	if (f->percent >= 0 || !compact)
		json_object_object_add(o, "percent", f->percent < 0 ? NULL : json_object_new_int(f->percent));
	if (f->remedy.count)
		json_put_strings(o, "remedy", f->remedy.word, f->remedy.count);
	else if (!compact)
		json_put_string(o, "remedy", NULL);
	put_text(o, "run_on", f->remedy.count ? f->run_on : "", compact);
	json_put_string(o, "text", f->text);
	put_text(o, "effect", f->effect, compact);
	if (f->in_progress || !compact)
		json_put_bool(o, "in_progress", f->in_progress);
}

struct json_object *finding_json_compact(const struct finding *f)
{
	struct json_object *o = json_object_new_object();
	put_fields(o, f, true);
	put_text(o, "summary", f->summary, true);
	json_put_number(o, "flags", f->flags);
	if (f->step) {
		json_put_number(o, "step", f->step);
		json_put_number(o, "advanced", f->advanced);
	}
	return o;
}

/* The advice without the command at its end, to be freed; NULL: it does not end with the remedy. */
static char *lead_of(const struct finding *f, const char *advice)
{
	struct text end = TEXT_NULL;
	for (size_t i = 0; i < f->remedy.count; i++)
		text_add(&end, "%s %s", i ? "" : ":", f->remedy.word[i]);
	if (end.s && ends_with(advice, " REASON"))
		text_add(&end, " REASON");
	char *lead = end.s && ends_with(advice, end.s) ? remedy_lead(advice, strlen(advice) - end.length) : NULL;
	text_free(&end);
	return lead;
}

struct json_object *finding_json(const struct finding *f)
{
	struct json_object *o = json_object_new_object();
	char *id = finding_id(f), *summary = finding_summary(f, ""), *advice = finding_advice(f);
	json_put_string(o, "id", id);
	json_put_string(o, "state", f->flags & CHECK_IS_UNKNOWN ? "unknown" : "bad");
	put_fields(o, f, false);
	json_put_string(o, "summary", summary);
	put_text(o, "advice", advice, false);
	char *lead = lead_of(f, advice);
	json_put_string(o, "remedy_lead", lead);
	free(lead);
	json_put_bool(o, "self_healing", f->flags & CHECK_HEALS);
	json_put_bool(o, "blocks_maintenance", finding_blocks_work(f));
	free(advice);
	free(summary);
	free(id);
	return o;
}

struct json_object *findings_json(const struct findings *all)
{
	struct json_object *list = json_object_new_array();
	FOR_EACH_FINDING (f, all) {
		struct finding shown = finding_copy(f);
		char *id = finding_id(f);
		shown.urgency = findings_urgency(all, f);
		FOR_EACH_FINDING (symptom, all)
			for (size_t i = 0; i < symptom->guests.count && strcmp(symptom->cause, id) == 0; i++)
				if (!argv_has(&shown.guests, symptom->guests.word[i]))
					argv_add(&shown.guests, "%s", symptom->guests.word[i]);
		json_object_array_add(list, finding_json(&shown));
		finding_free(&shown);
		free(id);
	}
	return list;
}

/* --- reading ------------------------------------------------------------------------------ */

static int64_t number(struct json_object *o, const char *key, int64_t otherwise)
{
	struct json_object *value = json_member(o, key, json_type_int);
	return value && json_object_get_int64(value) >= 0 ? json_object_get_int64(value) : otherwise;
}

static void read_words(struct argv *words, struct json_object *o, const char *key)
{
	struct json_object *word;
	for (size_t i = 0; (word = json_item(o, key, i)); i++)
		argv_add(words, "%s", json_object_get_string(word));
}

/* What a later release says of a check counts, not this release's table. */
static unsigned read_flags(struct json_object *o, unsigned of_table)
{
	if (!json_member(o, "blocks_maintenance", json_type_boolean))
		return (unsigned)number(o, "flags", of_table);
	return (of_table & ~(unsigned)(CHECK_HEALS | CHECK_ALLOWS_WORK | CHECK_IS_UNKNOWN)) |
	       (json_true(o, "self_healing") ? CHECK_HEALS : 0) |
	       (json_true(o, "blocks_maintenance") ? 0 : CHECK_ALLOWS_WORK) |
	       (strcmp(json_string(o, "state"), "unknown") == 0 ? CHECK_IS_UNKNOWN : 0);
}

struct finding finding_read(struct json_object *o)
{
	const char *urgency = json_string(o, "urgency");
	struct finding f = finding_make(check_by_code(json_string(o, "code")), "", json_string(o, "subject"),
					json_string(o, "text"));
	finding_set(&f.code, "%s", json_string(o, "code"));
	finding_set(&f.node, "%s", json_string(o, "node"));
	finding_set(&f.run_on, "%s", json_string(o, "run_on"));
	finding_set(&f.cause, "%s", json_string(o, "cause"));
	finding_set(&f.relayed_from, "%s", json_string(o, "relayed_from"));
	finding_set(&f.effect, "%s", json_string(o, "effect"));
	if (!json_member(o, "id", json_type_string)) /* the full form has it ready for people */
		finding_set(&f.summary, "%s", json_string(o, "summary"));
	f.urgency = strcmp(urgency, "note") == 0      ? URGENCY_NOTE
		    : strcmp(urgency, "warning") == 0 ? URGENCY_WARNING
						      : URGENCY_CRITICAL;
	f.flags = read_flags(o, f.flags);
	f.since = number(o, "since", 0);
	f.muted_until = number(o, "muted_until", 0);
	f.percent = (int)number(o, "percent", -1);
	f.in_progress = json_true(o, "in_progress");
	f.step = (unsigned)number(o, "step", 0);
	f.advanced = number(o, "advanced", 0);
	read_words(&f.involves, o, "involves");
	read_words(&f.guests, o, "guests");
	read_words(&f.remedy, o, "remedy");
	return f;
}

bool findings_of_status(struct findings *all, struct json_object *status)
{
	struct json_object *one;
	bool relayed = false;
	*all = (struct findings)FINDINGS_NULL;
	if (!json_member(status, "healthy", json_type_boolean))
		return false;
	for (size_t i = 0; (one = json_item(status, "findings", i)); i++)
		if (*json_string(one, "relayed_from"))
			relayed = true;
		else
			findings_add(all, finding_read(one));
	if (!json_true(status, "healthy") && !relayed && !findings_problems(all))
		findings_add(all, finding_make(CHECK_OTHER, json_string(status, "node"), "",
					       "'ringctl status' does not say why"));
	return true;
}
