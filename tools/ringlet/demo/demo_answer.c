/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "demo_answer.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/json.h"

static int number(struct json_object *object, const char *key)
{
	struct json_object *value = json_member(object, key, json_type_int);
	return value ? json_object_get_int(value) : -1;
}

static enum demo_known known(struct json_object *object, const char *key)
{
	struct json_object *value = json_member(object, key, json_type_boolean);
	return !value ? DEMO_UNKNOWN : json_object_get_boolean(value) ? DEMO_YES : DEMO_NO;
}

/* --- the node itself ---------------------------------------------------------------------- */

/* "4 complete", or which ones are not. */
static char *arrays_of(struct json_object *top)
{
	struct json_object *array;
	struct text lame = TEXT_NULL;
	size_t whole = 0;
	for (size_t i = 0; (array = json_item(top, "arrays", i)); i++)
		if (number(array, "degraded") == 0)
			whole++;
		else
			text_add(&lame, ", %s not", json_string(array, "name"));
	char *words = xasprintf("%zu complete%s", whole, lame.s ? lame.s : "");
	text_free(&lame);
	return words;
}

/* "r1 Primary UpToDate, r2 Secondary UpToDate" */
static char *volumes_of(struct json_object *top)
{
	struct json_object *volume;
	struct text words = TEXT_NULL;
	for (size_t i = 0; (volume = json_item(top, "volumes", i)); i++)
		text_add(&words, "%s%s %s %s", i ? ", " : "", json_string(volume, "name"), json_string(volume, "role"),
			 json_string(volume, "disk"));
	return text_take(&words);
}

static char *quorum_of(struct json_object *top)
{
	struct json_object *quorum = json_member(top, "quorum", json_type_object);
	if (number(quorum, "votes") < 0 || number(quorum, "expected") < 0)
		return xstrdup("not known");
	return xasprintf("%s, %d of %d", known(quorum, "quorate") == DEMO_YES ? "yes" : "no", number(quorum, "votes"),
			 number(quorum, "expected"));
}

static char *complaint_of(struct json_object *top)
{
	struct json_object *list = json_member(top, "complaints", json_type_array);
	struct text words = TEXT_NULL;
	for (size_t i = 0; list && i < json_object_array_length(list); i++)
		text_add(&words, "%s%s", i ? "; " : "", json_object_get_string(json_object_array_get_idx(list, i)));
	if (!words.length)
		text_add(&words, "it does not report that it is healthy");
	return text_take(&words);
}

void demo_answer_parse(struct demo_answer *answer, const char *text)
{
	const char *brace = strchr(text, '{');
	struct json_object *top = brace ? json_tokener_parse(brace) : NULL;

	*answer = (struct demo_answer){.uptime = -1};
	if (!top) {
		answer->complaint = *text ? xstrndup(text, strcspn(text, "\n")) : xstrdup("no answer");
		return;
	}
	sscanf(text, "%lf", &answer->uptime);
	answer->arrays = arrays_of(top);
	answer->volumes = volumes_of(top);
	answer->quorum = quorum_of(top);
	answer->healthy = known(top, "healthy") == DEMO_YES;
	if (!answer->healthy)
		answer->complaint = complaint_of(top);
	json_object_put(top);
}

void demo_answer_free(struct demo_answer *answer)
{
	free(answer->arrays);
	free(answer->volumes);
	free(answer->quorum);
	free(answer->complaint);
	*answer = (struct demo_answer){0};
}

void demo_answer_table(struct text *out, const struct demo_state *state, const struct demo_answer *answers)
{
	text_add(out, "%-11s  %8s  %-11s  %-12s  %s\n", "node", "up", "quorum", "arrays", "volumes");
	for (int i = 0; i < state->nodes; i++) {
		const struct demo_answer *answer = &answers[i];
		text_add(out, "%-11s  ", state->node[i].name);
		if (answer->quorum)
			text_add(out, "%6.0f s  %-11s  %-12s  %s\n", answer->uptime, answer->quorum, answer->arrays,
				 answer->volumes);
		if (answer->complaint)
			text_add(out, "%s%s\n", answer->quorum ? "             not healthy: " : "", answer->complaint);
	}
}

/* --- the whole cluster -------------------------------------------------------------------- */

static void take_node(struct demo_seen *seen, const struct cluster *cluster, struct json_object *node)
{
	int i = cluster_number(cluster, json_string(node, "name")) - 1;
	if (i < 0)
		return;
	seen->member[i] = known(node, "member");
	seen->online[i] = known(node, "online");
	seen->unclean[i] = known(node, "unclean");
}

/* A node knows where its two volumes are in use, as long as it is connected to the other half. */
static void take_volume(struct demo_seen *seen, const struct cluster *cluster, struct json_object *volume)
{
	const char *role = json_string(volume, "role"), *peer = json_string(volume, "peer_role");
	for (int i = 0; i < cluster->n; i++) {
		if (strcmp(cluster->volume[i].name, json_string(volume, "name")) != 0)
			continue;
		if (strcmp(role, "Primary") == 0)
			seen->place[i] = seen->from;
		else if (strcmp(peer, "Primary") == 0 && cluster_number(cluster, json_string(volume, "peer")))
			seen->place[i] = cluster_number(cluster, json_string(volume, "peer"));
		else if (strcmp(role, "Secondary") == 0 && strcmp(peer, "Secondary") == 0)
			seen->place[i] = 0;
	}
}

/* A guest runs where its volume is in use, and Pacemaker tells every node about all guests. DRBD knows better. */
static void take_guest(struct demo_seen *seen, const struct cluster *cluster, struct json_object *guest)
{
	int on = cluster_number(cluster, json_string(guest, "on"));
	for (int i = 0; i < cluster->n; i++)
		if (on && seen->place[i] < 0 && strcmp(cluster->volume[i].name, json_string(guest, "volume")) == 0)
			seen->place[i] = on;
}

static void take_all(struct demo_seen *seen, const struct cluster *cluster, struct json_object *top)
{
	struct json_object *can_lose = json_member(top, "can_lose", json_type_object), *item;
	for (size_t i = 0; (item = json_item(top, "nodes", i)); i++)
		take_node(seen, cluster, item);
	for (size_t i = 0; (item = json_item(top, "volumes", i)); i++)
		take_volume(seen, cluster, item);
	for (size_t i = 0; (item = json_item(top, "guests", i)); i++)
		take_guest(seen, cluster, item);
	seen->healthy = known(top, "healthy");
	seen->quorate = known(json_member(top, "quorum", json_type_object), "quorate");
	if (json_member(can_lose, "nodes", json_type_array))
		demo_text_copy(seen->afford, sizeof seen->afford, json_string(can_lose, "nodes_text"));
	if (json_object_is_type(item = json_item(top, "complaints", 0), json_type_string))
		demo_text_copy(seen->complaint, sizeof seen->complaint, json_object_get_string(item));
}

bool demo_seen_parse(struct demo_seen *seen, const struct cluster *cluster, const char *text)
{
	const char *brace = strchr(text, '{');
	struct json_object *top = brace ? json_tokener_parse(brace) : NULL;
	*seen = (struct demo_seen){.from = top ? cluster_number(cluster, json_string(top, "node")) : 0};
	for (int i = 0; i < NODES_MAX; i++)
		seen->place[i] = -1;
	if (seen->from)
		take_all(seen, cluster, top);
	json_object_put(top);
	return seen->from > 0;
}
