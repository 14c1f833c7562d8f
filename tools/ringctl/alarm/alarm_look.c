/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The look of each minute. Every node says what is wrong with it. The first one that is in the cluster speaks for all:
 * it collects that, decides what people have to know, and sends it. Its memory goes to the others, so that the next one
 * can go on if it dies. A node outside the cluster hears nobody, and speaks for itself.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "alarm_do.h"
#include "base/json.h"
#include "base/text.h"
#include "plan/alarm/metrics.h"
#include "ringctl/commands.h"
#include "ringctl/look/gather.h"
#include "sys/probe_ha.h"
#include "sys/publish.h"

#define ECHO_PATIENCE 700 /* ms, as ringctl status */

struct look {
	struct alarm_job job;
	struct alarm_words words;
	int64_t looked[NODES_MAX]; /* as alarm_speaker() wants it */
	struct alarm_kept common, own;
	struct alarm_facts all;
};

/* --- what the others say ------------------------------------------------------------------ */

/* Takes the newest memory that any node has. Returns true if all others have an older one, or none. */
static bool hear(struct look *look)
{
	int64_t seen = 0;
	alarm_words_read(&look->words, look->job.self, look->job.root);
	for (int i = 0; i < NODES_MAX; i++) {
		struct json_object *said = look->words.node[i], *memory = json_member(said, "memory", json_type_object),
				   *looked = json_member(said, "looked", json_type_int);
		int64_t version = json_object_get_int64(json_member(memory, "version", json_type_int));
		seen = version > seen ? version : seen;
		look->looked[i] = looked ? json_object_get_int64(looked) : said ? -1 : 0;
		alarm_take(&look->common, memory);
	}
	return look->common.memory.version > (uint64_t)seen;
}

/* --- what is wrong ------------------------------------------------------------------------ */

static struct json_object *add_wrong(struct json_object *list, const char *text, unsigned marks)
{
	struct json_object *o = json_object_new_object();
	json_put_string(o, "text", text);
	json_put_number(o, "marks", marks);
	json_object_array_add(list, o);
	return o;
}

static void add_event(void *list, int64_t date, const char *text)
{
	json_put_number(add_wrong(list, text, ALARM_EVENT), "date", date);
}

/*
 * What this node complains about. How far a copy is ("43 %") is left out: it changes each minute, and Pacemaker logs
 * each change.
 */
static struct json_object *wrong_here(const struct health *health, const char *root, int64_t now)
{
	struct json_object *list = json_object_new_array();
	for (size_t i = 0; i < health->count; i++) {
		const char *text = health->complaints[i];
		bool passing = health->marks[i] & COMPLAINT_PASSING;
		char *steady = xstrndup(text, passing ? strcspn(text, "(") : strlen(text));
		if (!(health->marks[i] & COMPLAINT_HEARSAY))
			add_wrong(list, steady, health->marks[i]);
		free(steady);
	}
	alarm_events_read(root, now, add_event, list);
	return list;
}

static void take_wrong(struct alarm_facts *facts, int node, struct json_object *list)
{
	for (size_t i = 0; list && i < json_object_array_length(list); i++) {
		struct json_object *o = json_object_array_get_idx(list, i);
		struct json_object *text = json_member(o, "text", json_type_string),
				   *marks = json_member(o, "marks", json_type_int),
				   *date = json_member(o, "date", json_type_int);
		if (text && date)
			alarm_add_event(facts, node, json_object_get_string(text), json_object_get_int64(date));
		else if (text && marks)
			alarm_add(facts, node, json_object_get_string(text), (unsigned)json_object_get_int(marks));
	}
}

/* Channels that fail are complained of through the others. */
static void take_channels(struct alarm_facts *all, const struct alarm_memory *memory)
{
	char *lines = alarm_complaints(memory), *rest = lines, *line;
	while ((line = strsep(&rest, "\n")) && *line)
		alarm_add(all, 0, line, COMPLAINT_SHARED);
	free(lines);
}

static void take_node(struct look *look, int node)
{
	struct alarm_facts *all = &look->all;
	struct json_object *wrong = json_member(look->words.node[node - 1], "wrong", json_type_array);
	bool stale = alarm_is_stale(look->looked[node - 1], all->now);
	char *silent = xasprintf("%s no longer reports what is wrong with it; to see why, run there: systemctl status "
				 "ringlet-alarm.timer ringlet-alarm.service",
				 all->cluster->node[node - 1].name);
	all->reports[node - 1] = wrong && !stale;
	if (stale)
		alarm_add(all, node, silent, COMPLAINT_SHARED);
	else
		take_wrong(all, node, wrong);
	free(silent);
}

static void collect(struct look *look, struct json_object *here)
{
	const struct health_facts *facts = look->job.facts;
	struct alarm_facts *all = &look->all;
	struct afford_facts afford;
	health_afford(&afford, facts);
	all->can_lose = afford_text(&afford);
	all->spare = strcmp(all->can_lose, "any one node") == 0;
	all->reports[facts->node - 1] = true;
	take_wrong(all, facts->node, here); /* first, because its own words are the newest */
	for (int i = 0; i < facts->cluster->n; i++) {
		bool there = health_joined(facts, i + 1);
		all->drained[i] = !there ? FACT_UNKNOWN : facts->ha.drained[i] ? FACT_YES : FACT_NO;
		if (there && i + 1 != facts->node)
			take_node(look, i + 1);
	}
}

/* --- the look ----------------------------------------------------------------------------- */

/* For those who have a Prometheus. */
static void write_metrics(const struct health *health, const struct health_facts *facts, const char *root)
{
	struct report report = REPORT_NULL;
	char *folder = xasprintf("%s" METRICS_FOLDER, root), *path = xasprintf("%s/ringlet.prom", folder);
	char *text = metrics_text(health, facts);
	if (access(folder, F_OK) == 0)
		publish(path, text, strlen(text), 0644, &report);
	report_print(&report, stderr, false);
	report_free(&report);
	free(text);
	free(path);
	free(folder);
}

/* For ringctl status. */
static void write_failing(const struct alarm_memory *memory, const char *root)
{
	struct report report = REPORT_NULL;
	char *path = xasprintf("%s" GATHER_ALARMS, root), *text = alarm_complaints(memory);
	if (*text)
		publish_with_folders(path, text, strlen(text), 0644, &report);
	else
		unlink(path);
	report_print(&report, stderr, false);
	report_free(&report);
	free(text);
	free(path);
}

static void speak_for_all(struct look *look)
{
	struct alarm_memory *memory = &look->common.memory;
	alarm_merge(memory, &look->own.memory, look->job.self->node);
	for (int i = 0; i < look->all.cluster->n; i++) {
		struct alarm_memory own;
		alarm_memory_read(&own, json_member(look->words.node[i], "own", json_type_object));
		if (i + 1 != look->job.self->node)
			alarm_merge(memory, &own, i + 1);
		alarm_memory_free(&own);
	}
	take_channels(&look->all, memory);
	alarm_decide(memory, &look->all);
	alarm_deliver(&look->job, &look->common);
	alarm_beat(&look->job, &look->common);
}

/* It sends no heartbeat, which would hide that the others have stopped. */
static void speak_alone(struct look *look)
{
	int node = look->job.self->node;
	take_channels(&look->all, &look->own.memory);
	alarm_decide_alone(&look->own.memory, &look->common.memory, &look->all, node);
	alarm_keep(&look->own);
	if (alarm_may_speak(&look->own.memory, node))
		alarm_deliver(&look->job, &look->own);
}

/* Back in the cluster, a node shows its own memory until the common one has taken it in. */
static void hand_in(struct look *look, struct json_object *mine)
{
	const struct alarm_memory *own = &look->own.memory;
	if (alarm_has_spoken(own) && own->until != look->common.memory.merged[look->job.self->node - 1])
		json_object_object_add(mine, "own", alarm_memory_json(own));
	else if (own->alone)
		alarm_drop(&look->own);
}

static void act(struct look *look, struct json_object *here)
{
	const struct alarm_job *job = &look->job;
	struct json_object *mine = json_object_new_object();
	bool newest = hear(look);
	int speaker = alarm_speaker(job->facts, look->looked, look->all.now);
	collect(look, here);
	if (speaker == job->self->node)
		speak_for_all(look);
	if (speaker)
		hand_in(look, mine);
	else
		speak_alone(look);
	write_failing(speaker ? &look->common.memory : &look->own.memory, job->root);
	json_object_object_add(mine, "wrong", here);
	json_put_number(mine, "looked", time(NULL) / ALARM_PULSE * ALARM_PULSE); /* Pacemaker logs each change */
	if (speaker == job->self->node || newest)
		json_object_object_add(mine, "memory", alarm_memory_json(&look->common.memory));
	alarm_say(&look->words, job->self, job->root, mine);
}

static void look_at(const struct self *self, const char *root, const struct health_facts *facts)
{
	struct health health;
	struct look look = {
		.job = {self, root, facts},
		.all = {.cluster = &self->cluster,
			.now = time(NULL),
			.monthly = self->profile.sign_of_life == SIGN_MONTHLY},
	};
	health_judge(&health, facts);
	write_metrics(&health, facts, root);
	alarm_load(&look.common, root, ALARM_COMMON);
	alarm_load(&look.own, root, ALARM_OWN);
	act(&look, wrong_here(&health, root, look.all.now));
	alarm_facts_free(&look.all);
	alarm_kept_free(&look.common);
	alarm_kept_free(&look.own);
	alarm_words_free(&look.words);
	health_free(&health);
}

int alarm_look(const struct self *self, const char *root)
{
	struct health_facts facts;
	health_facts_init(&facts, &self->cluster, self->node);
	gather_local(&facts, root);
	gather_echo(&facts, root, ECHO_PATIENCE);
	gather_cluster(&facts, root);
	look_at(self, root, &facts);
	ha_facts_free(&facts.ha);
	return fflush(stdout) == 0 ? EXIT_FINE : EXIT_TROUBLE;
}
