/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/check/relay.h"

#include <stdlib.h>
#include <string.h>

#include "plan/check/causes.h"
#include "plan/check/evaluate.h"

#define SETTLED 100	  /* seconds, after which a finding is no longer taken for a part of a restart */
#define ROOM_FOR_MORE 300 /* bytes for the finding that counts the rest */

/* The others learn of an end up to a minute late. So leave out what they see themselves, and what soon passes. */
static bool is_news(const struct finding *f, const struct health_facts *facts)
{
	const bool local = f->flags & CHECK_IS_LOCAL || !(f->flags & (CHECK_IS_SHARED | CHECK_BY_PROOF));
	return local && f->urgency > URGENCY_NOTE && !*f->relayed_from && !*f->cause && !f->in_progress &&
	       (!(f->flags & CHECK_OF_START) || facts->date - f->since >= SETTLED);
}

static const char *plain(struct json_object *list)
{
	return json_object_to_json_string_ext(list, JSON_C_TO_STRING_PLAIN);
}

static void append(struct json_object *list, struct finding f)
{
	json_object_array_add(list, finding_json_compact(&f));
	finding_free(&f);
}

static char *take_text(struct json_object *list)
{
	char *text = xstrdup(plain(list));
	json_object_put(list);
	return text;
}

char *relay_choose(const struct findings *all, const struct health_facts *facts)
{
	struct json_object *list = json_object_new_array();
	struct finding more = finding_make(CHECK_MORE_FINDINGS, facts->cluster->node[facts->node - 1].name, "", "");
	size_t left_out = 0;
	FOR_EACH_FINDING (f, all) {
		if (!is_news(f, facts))
			continue;
		const enum urgency urgency = findings_urgency(all, f);
		struct finding copy = finding_copy(f);
		copy.urgency = urgency;
		append(list, copy);
		if (strlen(plain(list)) < PROOF_FINDINGS - ROOM_FOR_MORE)
			continue;
		json_object_array_del_idx(list, json_object_array_length(list) - 1, 1);
		more.urgency = urgency > more.urgency ? urgency : more.urgency;
		left_out++;
	}
	finding_set(&more.text, "it has %zu more finding%s; see ringctl status", left_out, left_out == 1 ? "" : "s");
	if (left_out)
		append(list, more);
	else
		finding_free(&more);
	return take_text(list);
}

char *relay_stale(const char *node)
{
	struct json_object *list = json_object_new_array();
	append(list,
	       finding_make(CHECK_CHECKS_STOPPED, node, "",
			    "it has not checked itself for ten minutes; see systemctl status ringlet-health.timer"));
	return take_text(list);
}

/* `ringlet apply` of 0.6.0 takes all findings for the node's own, so a relayed one must not hold it up. */
static void add_from(struct findings *all, const char *text, const char *node)
{
	struct json_object *list = json_tokener_parse(text);
	const size_t known = all->count; /* one node may have several with one id, as for two damaged files */
	for (size_t i = 0; json_object_is_type(list, json_type_array) && i < json_object_array_length(list); i++) {
		struct finding f = finding_read(json_object_array_get_idx(list, i));
		const struct finding *same = findings_find(all, &f);
		finding_set(&f.relayed_from, "%s", node);
		f.flags = (f.flags | CHECK_ALLOWS_WORK) & ~(unsigned)CHECK_OF_RING;
		if (same && (size_t)(same - all->list) < known)
			finding_free(&f);
		else
			findings_add(all, f);
	}
	json_object_put(list);
}

void relay_add(struct findings *all, const struct health_facts *facts)
{
	for (int i = 0; i < facts->cluster->n; i++)
		if (i + 1 != facts->node && facts->member[i] == FACT_YES && proof_is_fresh(&facts->proof[i]))
			add_from(all, facts->proof[i].findings, facts->cluster->node[i].name);
	findings_fold_relayed(all, facts->cluster->node[facts->node - 1].name);
	findings_mute(all, facts);
}
