/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The look of each minute. Every node says what is wrong with it. The first one that is in the cluster speaks for all:
 * it collects that, decides what people have to know, and sends it. Its memory goes to the others, so that the next one
 * can go on if it dies.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "alarm_do.h"
#include "base/json.h"
#include "base/num.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/alarm/metrics.h"
#include "ringctl/commands.h"
#include "ringctl/look/gather.h"
#include "sys/alarm_send.h"
#include "sys/probe_ha.h"
#include "sys/publish.h"

#define MEMORY "/var/lib/ringlet/alarm"	       /* JSON (alarm_memory_json) */
#define EVENTS "/var/lib/ringlet/alarm-events" /* a line each: seconds since 1970, a blank, and the text */
#define EVENTS_LIMIT (64 << 10)		       /* bytes */
#define ECHO_PATIENCE 700		       /* ms, as ringctl status */

/* --- events ------------------------------------------------------------------------------- */

/* Calls take for each event of the last day. */
static void events_read(const char *root, int64_t now, void (*take)(void *user, int64_t date, const char *text),
			void *user)
{
	char *path = xasprintf("%s" EVENTS, root), *text = read_file(path, NULL, EVENTS_LIMIT), *rest = text, *line;
	while ((line = strsep(&rest, "\n"))) {
		char *end;
		long long date = strtoll(line, &end, 10);
		if (*end == ' ' && end[1] && date <= now && now - date < ALARM_DAY)
			take(user, date, end + 1);
	}
	free(text);
	free(path);
}

static void keep_event(void *user, int64_t date, const char *text)
{
	text_add(user, "%lld %s\n", (long long)date, text);
}

int alarm_note(const char *root, const char *text, struct report *report)
{
	struct text all = TEXT_NULL;
	int64_t now = time(NULL);
	char *path = xasprintf("%s" EVENTS, root), *line = xstrndup(text, utf8_cut(text, 500));
	for (char *s = line; *s; s++)
		if ((unsigned char)*s < ' ')
			*s = ' ';
	events_read(root, now, keep_event, &all);
	text_add(&all, "%lld %s\n", (long long)now, line);
	int result = publish_with_folders(path, all.s, all.length, 0644, report);
	text_free(&all);
	free(line);
	free(path);
	return result;
}

/* --- memory ------------------------------------------------------------------------------- */

static char *memory_text(const struct alarm_memory *memory)
{
	return json_text(alarm_memory_json(memory));
}

void alarm_memory_load(struct alarm_memory *memory, const char *root)
{
	char *path = xasprintf("%s" MEMORY, root), *text = read_file(path, NULL, 1 << 20);
	struct json_object *json = text ? json_tokener_parse(text) : NULL;
	alarm_memory_read(memory, json);
	json_object_put(json);
	free(text);
	free(path);
}

static void memory_save(const struct alarm_memory *memory, const char *root)
{
	char *path = xasprintf("%s" MEMORY, root), *text = memory_text(memory);
	struct report report = REPORT_NULL;
	publish_with_folders(path, text, strlen(text), 0600, &report);
	report_print(&report, stderr, false);
	report_free(&report);
	free(text);
	free(path);
}

/* Takes the newest that any node has. Returns true if others have an older one, or none. */
static bool memory_agree(struct alarm_memory *memory, const struct alarm_words *words, const char *root)
{
	uint64_t own = memory->version, seen = 0;
	for (int i = 0; i < NODES_MAX; i++) {
		struct alarm_memory other;
		alarm_memory_read(&other, json_member(words->node[i], "memory", json_type_object));
		seen = other.version > seen ? other.version : seen;
		if (other.version > memory->version) {
			struct alarm_memory old = *memory;
			*memory = other;
			other = old;
		}
		alarm_memory_free(&other);
	}
	if (memory->version > own)
		memory_save(memory, root);
	return memory->version > seen;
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
	events_read(root, now, add_event, list);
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

static void collect(struct alarm_facts *all, const struct health_facts *facts, const struct alarm_words *words,
		    struct json_object *here)
{
	struct afford_facts afford;
	health_afford(&afford, facts);
	all->can_lose = afford_text(&afford);
	all->spare = strcmp(all->can_lose, "any one node") == 0;
	take_wrong(all, facts->node, here); /* first, because its own words are the newest */
	for (int i = 0; i < facts->cluster->n; i++) {
		struct json_object *wrong = json_member(words->node[i], "wrong", json_type_array);
		bool there = health_joined(facts, i + 1);
		all->drained[i] = !there ? FACT_UNKNOWN : facts->ha.drained[i] ? FACT_YES : FACT_NO;
		all->reports[i] = i + 1 == facts->node || (there && wrong);
		if (all->reports[i] && i + 1 != facts->node)
			take_wrong(all, i + 1, wrong);
	}
}

/* --- delivery ----------------------------------------------------------------------------- */

static bool deliver(const struct alarm_sender *sender, struct alarm_message *m)
{
	char *said = NULL;
	if (m->mail && alarm_mail(sender, m, false, &said) == 0)
		m->mail = false;
	if (m->mail)
		fprintf(stderr, "the mail '%s' was not delivered: %s\n", m->subject, said);
	free(said);
	said = NULL;
	if (m->hook && alarm_hook(sender, m, &said) == 0)
		m->hook = false;
	if (m->hook)
		fprintf(stderr, "the web hook did not take '%s': %s\n", m->subject, said);
	free(said);
	return !m->mail && !m->hook;
}

/* In order. After a failure the rest waits, as it would fail, too. */
static void deliver_all(const struct self *self, const char *root, struct alarm_memory *memory)
{
	bool failed = false;
	int64_t now = time(NULL);
	if (!memory->messages || (memory->again > now && memory->again - now <= 3600))
		return;
	char *login = xasprintf("%s" ALARM_LOGIN_FILE, root);
	struct alarm_sender sender = {&self->cluster, self->cluster.node[self->node - 1].name, login};
	for (size_t i = 0; i < memory->messages; i++) {
		struct alarm_message *m = &memory->message[i];
		m->mail = m->mail && self->profile.alarm_mail.count;
		m->hook = m->hook && self->profile.alarm_hook;
		if (!failed && deliver(&sender, m))
			printf("told people: %s\n", m->subject);
		else
			failed = true;
	}
	free(login);
	alarm_tried(memory, now, failed);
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

/* Saves the memory if it has changed. last: its text when it was saved. */
static void keep(struct alarm_memory *memory, const char *root, char **last)
{
	char *text = memory_text(memory);
	if (strcmp(text, *last) != 0) {
		memory->version++;
		memory_save(memory, root);
		free(text);
		text = memory_text(memory);
	}
	free(*last);
	*last = text;
}

/* Keeps a message before it is sent: one that is cut off is sent again, not forgotten. */
static void speak(const struct self *self, const char *root, struct alarm_memory *memory, struct alarm_facts *all)
{
	char *last = memory_text(memory);
	alarm_decide(memory, all);
	keep(memory, root, &last);
	deliver_all(self, root, memory);
	keep(memory, root, &last);
	free(last);
}

static void look(const struct self *self, const char *root, const struct health_facts *facts)
{
	struct health health;
	struct alarm_words words;
	struct alarm_memory memory;
	struct alarm_facts all = {
		.cluster = &self->cluster, .now = time(NULL), .monthly = self->profile.sign_of_life == SIGN_MONTHLY};
	health_judge(&health, facts);
	write_metrics(&health, facts, root);
	alarm_words_read(&words, self, root);
	alarm_memory_load(&memory, root);
	struct json_object *mine = json_object_new_object(), *here = wrong_here(&health, root, all.now);
	bool newest = memory_agree(&memory, &words, root), speaks = health_first_node(facts) == self->node;
	json_object_object_add(mine, "wrong", here);
	if (speaks) {
		collect(&all, facts, &words, here);
		speak(self, root, &memory, &all);
	}
	if (speaks || newest)
		json_object_object_add(mine, "memory", alarm_memory_json(&memory));
	alarm_say(&words, self, root, mine);
	alarm_facts_free(&all);
	alarm_memory_free(&memory);
	alarm_words_free(&words);
	health_free(&health);
}

int alarm_look(const struct self *self, const char *root)
{
	struct health_facts facts;
	health_facts_init(&facts, &self->cluster, self->node);
	gather_local(&facts, root);
	gather_echo(&facts, root, ECHO_PATIENCE);
	gather_cluster(&facts, root);
	look(self, root, &facts);
	ha_facts_free(&facts.ha);
	return fflush(stdout) == 0 ? EXIT_FINE : EXIT_TROUBLE;
}
