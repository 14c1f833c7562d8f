/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What is remembered between two looks, and its form as JSON. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/json.h"
#include "base/text.h"
#include "plan/alarm/alarm_parts.h"
#include "plan/check/legacy.h"

void alarm_message_free(struct alarm_message *message)
{
	free(message->kind);
	free(message->subject);
	free(message->text);
}

void alarm_memory_free(struct alarm_memory *memory)
{
	for (size_t i = 0; i < memory->count; i++)
		finding_free(&memory->trouble[i].finding);
	for (size_t i = 0; i < memory->messages; i++)
		alarm_message_free(&memory->message[i]);
	free(memory->trouble);
	free(memory->message);
	*memory = (struct alarm_memory){0};
}

static struct alarm_message *add_message(struct alarm_memory *memory)
{
	memory->message = xrealloc(memory->message, (memory->messages + 1) * sizeof *memory->message);
	return &memory->message[memory->messages++];
}

void alarm_post(struct alarm_memory *memory, const char *kind, int64_t date, char *subject, char *text)
{
	if (memory->messages >= ALARM_MESSAGES_MAX) {
		alarm_message_free(&memory->message[0]);
		memmove(&memory->message[0], &memory->message[1], --memory->messages * sizeof *memory->message);
	}
	*add_message(memory) = (struct alarm_message){date, xstrdup(kind), subject, text, (1U << ALARM_HEARTBEAT) - 1};
}

/* --- writing ------------------------------------------------------------------------------ */

struct json_object *alarm_finding_json(const struct finding *f)
{
	struct json_object *o = finding_json_compact(f), *wrapped = json_object_new_object();
	json_put_string(wrapped, "text", f->text);
	json_put_number(wrapped, "marks", legacy_marks(f));
	if (f->check == CHECK_NOTICE)
		json_put_number(wrapped, "date", f->since);
	json_object_object_del(o, "text");
	json_object_object_add(wrapped, "finding", o);
	return wrapped;
}

static struct json_object *trouble_json(const struct alarm_trouble *t)
{
	struct json_object *o = alarm_finding_json(&t->finding);
	json_put_number(o, "node", legacy_marks(&t->finding) & LEGACY_SHARED ? 0 : t->node);
	json_put_number(o, "since", t->since);
	json_put_number(o, "gone", t->gone);
	json_put_number(o, "told", t->told);
	json_put_number(o, "well", t->well);
	json_put_number(o, "times", t->times);
	return o;
}

/* "mail" and "hook" are all that 0.2.0 knows. */
struct json_object *alarm_message_json(const struct alarm_message *m)
{
	struct json_object *o = json_object_new_object();
	json_put_number(o, "date", m->date);
	json_put_string(o, "kind", m->kind);
	json_put_string(o, "subject", m->subject);
	json_put_string(o, "text", m->text);
	json_put_bool(o, "mail", m->waits & 1U << ALARM_MAIL);
	json_put_bool(o, "hook", m->waits & 1U << 1);
	json_put_number(o, "more-hooks", m->waits >> 2);
	return o;
}

static struct json_object *channels_json(const struct alarm_memory *memory)
{
	struct json_object *list = json_object_new_array();
	for (const struct alarm_channel *c = memory->channel; c < memory->channel + ALARM_CHANNELS; c++) {
		if (!c->tries)
			continue;
		struct json_object *o = json_object_new_object();
		json_put_number(o, "channel", c - memory->channel);
		json_put_number(o, "tries", c->tries);
		json_put_number(o, "since", c->since);
		json_put_number(o, "tried", c->tried);
		json_put_number(o, "again", c->again);
		json_put_string(o, "why", c->why);
		json_object_array_add(list, o);
	}
	return list;
}

struct json_object *alarm_memory_json(const struct alarm_memory *memory)
{
	struct json_object *o = json_object_new_object(), *drained = json_object_new_array(),
			   *troubles = json_object_new_array(), *messages = json_object_new_array(),
			   *merged = json_object_new_array();
	json_put_number(o, "version", (int64_t)memory->version);
	json_put_number(o, "first", memory->first);
	json_put_number(o, "begun", memory->begun);
	json_put_number(o, "alive", memory->alive);
	json_put_number(o, "alone", memory->alone);
	json_put_number(o, "until", memory->until);
	for (int i = 0; i < NODES_MAX; i++)
		json_object_array_add(merged, json_object_new_int64(memory->merged[i]));
	for (int i = 0; i < NODES_MAX; i++)
		if (memory->drained[i])
			json_object_array_add(drained, json_object_new_int(i + 1));
	for (size_t i = 0; i < memory->count; i++)
		json_object_array_add(troubles, trouble_json(&memory->trouble[i]));
	for (size_t i = 0; i < memory->messages; i++)
		json_object_array_add(messages, alarm_message_json(&memory->message[i]));
	json_object_object_add(o, "drained", drained);
	json_object_object_add(o, "troubles", troubles);
	json_object_object_add(o, "messages", messages);
	json_object_object_add(o, "channels", channels_json(memory));
	json_object_object_add(o, "merged", merged);
	return o;
}

/* --- reading ------------------------------------------------------------------------------ */

static int64_t number(struct json_object *o, const char *key)
{
	struct json_object *value = json_member(o, key, json_type_int);
	int64_t n = value ? json_object_get_int64(value) : 0;
	return n > 0 ? n : 0;
}

static char *string(struct json_object *o, const char *key)
{
	struct json_object *value = json_member(o, key, json_type_string);
	return xstrdup(value ? json_object_get_string(value) : "");
}

static bool flag(struct json_object *o, const char *key)
{
	struct json_object *value = json_member(o, key, json_type_boolean);
	return value && json_object_get_boolean(value);
}

static size_t length(struct json_object *array)
{
	return array ? json_object_array_length(array) : 0;
}

struct finding alarm_finding_read(struct json_object *o, const struct cluster *cluster, int node)
{
	struct json_object *fields = json_member(o, "finding", json_type_object);
	const char *text = json_string(o, "text"), *name = node ? cluster->node[node - 1].name : "";
	struct finding f =
		fields ? finding_read(fields) : legacy_alarm(text, name, (unsigned)number(o, "marks"), cluster);
	finding_set(&f.text, "%s", text);
	if (f.check == CHECK_NOTICE)
		f.since = number(o, "date");
	return f;
}

/* The trouble of a node that has been removed from the ring is forgotten. */
static void take_trouble(struct alarm_memory *memory, struct json_object *o, const struct cluster *cluster)
{
	if (number(o, "node") > cluster->n)
		return;
	struct finding finding = alarm_finding_read(o, cluster, (int)number(o, "node"));
	memory->trouble = xrealloc(memory->trouble, (memory->count + 1) * sizeof *memory->trouble);
	memory->trouble[memory->count++] = (struct alarm_trouble){
		.finding = finding,
		.node = cluster_number(cluster, finding.node),
		.since = number(o, "since"),
		.gone = number(o, "gone"),
		.told = number(o, "told"),
		.well = number(o, "well"),
		.times = (unsigned)number(o, "times"),
	};
}

static void take_channel(struct alarm_memory *memory, struct json_object *o)
{
	if (number(o, "channel") >= ALARM_CHANNELS)
		return;
	struct alarm_channel *c = &memory->channel[number(o, "channel")];
	c->tries = (unsigned)number(o, "tries");
	c->since = number(o, "since");
	c->tried = number(o, "tried");
	c->again = number(o, "again");
	snprintf(c->why, sizeof c->why, "%s", json_string(o, "why"));
}

struct alarm_message alarm_message_read(struct json_object *o)
{
	unsigned waits =
		(unsigned)flag(o, "mail") | (unsigned)flag(o, "hook") << 1 | (unsigned)number(o, "more-hooks") << 2;
	return (struct alarm_message){number(o, "date"), string(o, "kind"), string(o, "subject"), string(o, "text"),
				      waits & ((1U << ALARM_HEARTBEAT) - 1)};
}

void alarm_memory_read(struct alarm_memory *memory, struct json_object *json, const struct cluster *cluster)
{
	struct json_object *drained = json_member(json, "drained", json_type_array),
			   *troubles = json_member(json, "troubles", json_type_array),
			   *messages = json_member(json, "messages", json_type_array),
			   *channels = json_member(json, "channels", json_type_array),
			   *merged = json_member(json, "merged", json_type_array);
	*memory = (struct alarm_memory){
		.version = (uint64_t)number(json, "version"),
		.first = number(json, "first"),
		.begun = number(json, "begun"),
		.alive = number(json, "alive"),
		.alone = number(json, "alone"),
		.until = number(json, "until"),
	};
	for (size_t i = 0; i < length(drained); i++) {
		int node = json_object_get_int(json_object_array_get_idx(drained, i));
		if (node >= 1 && node <= NODES_MAX)
			memory->drained[node - 1] = true;
	}
	for (size_t i = 0; i < length(troubles); i++)
		take_trouble(memory, json_object_array_get_idx(troubles, i), cluster);
	for (size_t i = 0; i < length(messages) && i < ALARM_MESSAGES_MAX; i++)
		*add_message(memory) = alarm_message_read(json_object_array_get_idx(messages, i));
	for (size_t i = 0; i < length(channels); i++)
		take_channel(memory, json_object_array_get_idx(channels, i));
	for (size_t i = 0; i < length(merged) && i < NODES_MAX; i++)
		memory->merged[i] = json_object_get_int64(json_object_array_get_idx(merged, i));
}
