/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What a message says, as fields for programs (docs/reference/formats.md). */
#include <stdlib.h>
#include <string.h>

#include "base/json.h"
#include "plan/alarm/alarm_parts.h"

static void put_finding(struct json_object *o, const struct alarm_incident *t, const char *state)
{
	const struct finding *f = &t->finding;
	char *id = finding_id(f), *summary = finding_summary(f, "");
	json_put_string(o, "id", id);
	json_put_string(o, "code", f->code);
	json_put_text(o, "node", f->node);
	json_put_text(o, "subject", f->subject);
	json_put_string(o, "urgency", urgency_name(f->urgency));
	json_put_string(o, "state", state);
	json_put_nonzero(o, "since", f->since ?: t->since);
	json_put_text(o, "cause", f->cause);
	json_put_nonzero(o, "muted_until", f->muted_until);
	json_put_string(o, "summary", summary);
	free(summary);
	free(id);
}

static void put_backups(struct json_object *o, const struct alarm_facts *facts)
{
	const struct profile *profile = facts->cluster->profile;
	int64_t oldest = 0, guests = 0, without = 0;
	if (!profile->backup_to || !facts->ha) {
		json_put_string(o, "backups", NULL);
		return;
	}
	for (size_t i = 0; i < facts->ha->guests; i++) {
		const struct ha_guest *guest = &facts->ha->guest[i];
		if (!health_needs_backups(profile, guest->name))
			continue;
		guests++;
		without += !guest->stored;
		oldest = guest->stored && (!oldest || guest->stored < oldest) ? guest->stored : oldest;
	}
	struct json_object *backups = json_put_object(o, "backups");
	json_put_number(backups, "guests", guests);
	json_put_number(backups, "without", without);
	json_object_object_add(backups, "age", oldest ? json_object_new_int64(facts->now - oldest) : NULL);
}

/* NULL: it is not listed. A notice is over at once, so only the message that brings it has it. */
static const char *state_of(const struct alarm_incident *t, const char *kind)
{
	if (t->chosen && strcmp(kind, "well") == 0) /* a node's reset comes with the news of its return */
		return alarm_is_notice(t) ? "new" : "over";
	if (t->chosen && strcmp(kind, "wrong") == 0)
		return "new";
	return t->gone || alarm_is_notice(t) ? NULL : "open";
}

struct json_object *alarm_fields(const struct alarm_state *state, const struct alarm_facts *facts, const char *kind)
{
	struct json_object *o = json_object_new_object(), *findings = json_put_array(o, "findings");
	const struct finding *worst = NULL;
	for (size_t i = 0; i < state->count; i++) {
		const struct alarm_incident *t = &state->incident[i];
		const char *is = state_of(t, kind);
		if (is)
			put_finding(json_add_object(findings), t, is);
		const bool is_past = t->chosen && strcmp(kind, "well") == 0;
		if (is && !is_past && (!worst || t->finding.urgency > worst->urgency))
			worst = &t->finding;
	}
	json_put_string(o, "urgency", worst ? urgency_name(worst->urgency) : NULL);
	put_backups(o, facts);
	return o;
}
