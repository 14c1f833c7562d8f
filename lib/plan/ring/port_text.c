/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Ports as lines of text: the port itself, who was heard on it, its switch, and what is remembered. */
#include "plan/ring/port_text.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "plan/ring/hello.h"

#define SPEED_MAX 800000 /* Mbit/s */

static const char *const kinds[] = {"member", "self", "duplicate", "foreign", "forged"};

const char *heard_kind_name(enum heard_kind kind)
{
	return kinds[kind];
}

/* ---- the words ---- */

enum form { STRING, NUMBER, BITS, SECONDS, FLAG, STATE };

/* A word of a line, and the field of a struct that it is about. Lines have their words in the order of the table. */
struct word {
	const char *key;
	enum form form;
	size_t at;     /* offset of the field */
	unsigned most; /* STRING: size of the field; NUMBER: its maximum; STATE: the value that the word stands for */
	const char *what; /* NUMBER: what the value must be, for the message */
};

#define STRING_OF(type, field) STRING, offsetof(struct type, field), sizeof((struct type *)0)->field, NULL
#define NUMBER_OF(type, field, most, what) NUMBER, offsetof(struct type, field), most, what
#define BITS_OF(type, field) BITS, offsetof(struct type, field), 0, NULL
#define SECONDS_OF(type, field) SECONDS, offsetof(struct type, field), 0, NULL
#define FLAG_OF(type, field) FLAG, offsetof(struct type, field), 0, NULL
#define STATE_OF(type, field, value) STATE, offsetof(struct type, field), value, NULL

static const struct word port_words[] = {
	{"mac", STRING_OF(port_facts, nic.mac)},
	{"path", STRING_OF(port_facts, nic.path)},
	{"driver", STRING_OF(port_facts, nic.driver)},
	{"speed", NUMBER_OF(port_facts, nic.speed, SPEED_MAX, "a speed in Mbit/s")},
	{"carrier", STATE_OF(port_facts, nic.carrier, 1)},
	{"no-carrier", STATE_OF(port_facts, nic.carrier, 0)},
	{"role", STRING_OF(port_facts, role)},
	{"mtu", NUMBER_OF(port_facts, mtu, PORT_MTU_MAX, "an MTU")},
	{"mtu-max", NUMBER_OF(port_facts, mtu_max, PORT_MTU_MAX, "an MTU")},
	{"gateway", FLAG_OF(port_facts, gateway)},
	{"answered", FLAG_OF(port_facts, answered)},
	{"lacp", FLAG_OF(port_facts, lacp)},
	{"carrier-since", SECONDS_OF(port_facts, carrier_since)},
	{"listened", SECONDS_OF(port_facts, listened)},
	{0},
};

static const struct word heard_words[] = {
	{"node", NUMBER_OF(port_heard, node, 255, "the number of a node")},
	{"cluster", STRING_OF(port_heard, cluster)},
	{"mac", STRING_OF(port_heard, mac)},
	{"port", STRING_OF(port_heard, port)},
	{"cable", NUMBER_OF(port_heard, cable, NODES_MAX, "the number of a cable")},
	{"direct", FLAG_OF(port_heard, direct)},
	{"group", FLAG_OF(port_heard, group)},
	{"two-way", FLAG_OF(port_heard, two_way)},
	{"speed", NUMBER_OF(port_heard, speed, SPEED_MAX, "a speed in Mbit/s")},
	{"port-mtu", NUMBER_OF(port_heard, port_mtu, PORT_MTU_MAX, "an MTU")},
	{"mtu", NUMBER_OF(port_heard, mtu, PORT_MTU_MAX, "an MTU")},
	{"vlans", NUMBER_OF(port_heard, vlans, HELLO_VLANS_MAX, "a number")},
	{"needs", NUMBER_OF(port_heard, needs, HELLO_NEEDS_MAX, "a size in MiB")},
	{"lacks", BITS_OF(port_heard, lacks)},
	{"since", SECONDS_OF(port_heard, since)},
	{"last", SECONDS_OF(port_heard, last)},
	{0},
};

static const struct word lldp_words[] = {
	{"chassis", STRING_OF(port_facts, lldp.chassis)},
	{"port", STRING_OF(port_facts, lldp.port)},
	{"description", STRING_OF(port_facts, lldp.description)},
	{"system", STRING_OF(port_facts, lldp.system)},
	{"ttl", NUMBER_OF(port_facts, lldp.seconds, 65535, "a time to live in seconds")},
	{"last", SECONDS_OF(port_facts, lldp_last)},
	{0},
};

/* Adds the words of all fields that are known, and ends the line. */
static void put_words(struct text *text, const struct word *word, const void *from)
{
	for (; word->key; word++) {
		const void *field = (const char *)from + word->at;
		switch (word->form) {
		case STRING:
			fact_add_string(text, word->key, field);
			break;
		case NUMBER: /* -1 is unknown, like 0 */
			fact_add_number(text, word->key, *(const int *)field > 0 ? *(const unsigned *)field : 0);
			break;
		case BITS:
			fact_add_number(text, word->key, *(const uint64_t *)field);
			break;
		case SECONDS:
			fact_add_seconds(text, word->key, *(const double *)field);
			break;
		case FLAG:
			fact_add_flag(text, word->key, *(const bool *)field);
			break;
		case STATE:
			fact_add_flag(text, word->key, *(const int *)field == (int)word->most);
			break;
		}
	}
	text_add(text, "\n");
}

static int set_word(void *into, const struct word *word, const struct fact_line *line, const char *value)
{
	void *field = (char *)into + word->at;
	switch (word->form) {
	case STRING:
		return fact_set_string(line, field, word->most, value);
	case NUMBER:
		return fact_set_number(line, field, 1, word->most, word->what, value);
	case BITS:
		return value && num_parse(value, 1, UINT64_MAX, field)
			       ? 0
			       : fact_fail(line, "expected a number for", word->key);
	case SECONDS:
		return fact_set_seconds(line, field, value);
	case FLAG:
		*(bool *)field = true;
		break;
	case STATE:
		*(int *)field = (int)word->most;
		break;
	}
	return 0;
}

/* Reads the rest of the line. 0; -1: the report says what is wrong. */
static int take_words(void *into, const struct word *words, struct fact_line *line)
{
	char *key, *value;
	int result = 0;
	while (result == 0 && (key = fact_word(line, &value))) {
		const struct word *word = words;
		while (word->key && strcmp(word->key, key) != 0)
			word++;
		result = word->key ? set_word(into, word, line, value) : fact_fail(line, "unknown word", key);
	}
	return result;
}

/* ---- writing ---- */

void lldp_format(struct text *text, const struct port_facts *port)
{
	if (!port->lldp.seconds)
		return;
	text_add(text, "lldp ");
	fact_add_word(text, port->nic.ifname);
	put_words(text, lldp_words, port);
}

void port_facts_format(struct text *text, const struct port_facts *ports, size_t count)
{
	for (const struct port_facts *port = ports; port < ports + count; port++) {
		text_add(text, "port ");
		fact_add_word(text, port->nic.ifname);
		put_words(text, port_words, port);
		for (size_t h = 0; h < port->heard_count; h++) {
			text_add(text, "heard ");
			fact_add_word(text, port->nic.ifname);
			text_add(text, " %s", kinds[port->heard[h].kind]);
			put_words(text, heard_words, &port->heard[h]);
		}
		lldp_format(text, port);
	}
}

/* ---- reading a line ---- */

static int port_parse(struct port_facts *port, struct fact_line *line)
{
	char *value;
	char *word = fact_word(line, &value);
	*port = (struct port_facts){.nic = {.carrier = -1, .speed = -1}};
	if (!word || value)
		return fact_fail(line, "expected the name of a port, not", word ? word : "");
	if (fact_set_string(line, port->nic.ifname, sizeof port->nic.ifname, word) < 0)
		return -1;
	return take_words(port, port_words, line);
}

/* The port that the line names. NULL: the report says that there is none. */
static struct port_facts *port_named(struct port_facts *ports, size_t count, struct fact_line *line)
{
	char *value;
	char *word = fact_word(line, &value);
	for (size_t i = 0; word && !value && i < count; i++)
		if (strcmp(ports[i].nic.ifname, word) == 0)
			return &ports[i];
	fact_fail(line, "no line above describes the port", word ? word : "");
	return NULL;
}

static int set_kind(struct port_heard *heard, const struct fact_line *line, const char *word)
{
	for (size_t i = 0; word && i < sizeof kinds / sizeof *kinds; i++)
		if (strcmp(word, kinds[i]) == 0) {
			heard->kind = (enum heard_kind)i;
			return 0;
		}
	return fact_fail(line, "expected member, self, duplicate, foreign or forged, not", word ? word : "");
}

static int heard_parse(struct port_facts *ports, size_t count, struct fact_line *line)
{
	char *value;
	struct port_facts *port = port_named(ports, count, line);
	if (!port)
		return -1;
	if (port->heard_count == HEARD_MAX)
		return fact_fail(line, "too many 'heard' lines for port", port->nic.ifname);
	struct port_heard *heard = &port->heard[port->heard_count++];
	*heard = (struct port_heard){0};
	return set_kind(heard, line, fact_word(line, &value)) < 0 ? -1 : take_words(heard, heard_words, line);
}

int lldp_parse(struct port_facts *ports, size_t count, struct fact_line *line)
{
	struct port_facts *port = port_named(ports, count, line);
	return port ? take_words(port, lldp_words, line) : -1;
}

/* ---- a file of them ---- */

int port_line_parse(struct port_facts *ports, size_t *count, size_t room, struct fact_line *line)
{
	char *value;
	char *word = fact_word(line, &value);
	if (!word)
		return 0;
	if (strcmp(word, "heard") == 0)
		return heard_parse(ports, *count, line);
	if (strcmp(word, "lldp") == 0)
		return lldp_parse(ports, *count, line);
	if (strcmp(word, "port") != 0)
		return 1;
	if (*count == room)
		return fact_fail(line, "too many ports; no room for", line->at);
	return port_parse(&ports[(*count)++], line);
}

int port_file_parse(struct port_facts *ports, size_t room, const char *path, const char *text, struct report *report)
{
	struct fact_line line = {.path = path, .report = report};
	size_t count = 0;
	int result = 0;
	for (line.number = 1; *text; line.number++) {
		size_t length = strcspn(text, "\n");
		char *copy = xstrndup(text, length);
		line.at = copy;
		int this = port_line_parse(ports, &count, room, &line);
		if (this > 0)
			this = fact_fail(&line, "a line must begin with 'port', 'heard' or 'lldp', not", copy);
		result |= this;
		free(copy);
		text += length + (text[length] == '\n');
	}
	return result < 0 ? -1 : (int)count;
}

/* ---- what is remembered ---- */

void port_memory_format(struct text *text, const struct port_memory *memory, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		text_add(text, "port -");
		fact_add_string(text, "mac", memory[i].mac);
		fact_add_string(text, "path", memory[i].path);
		fact_add_string(text, "role", memory[i].role);
		text_add(text, "\n");
	}
}

int port_memory_parse(struct port_memory *memory, size_t room, const char *path, const char *text,
		      struct report *report)
{
	struct port_facts *ports = xcalloc(room, sizeof *ports);
	int count = port_file_parse(ports, room, path, text, report);
	size_t kept = 0;
	for (int i = 0; i < count; i++) {
		const struct port_facts *port = &ports[i];
		if (!*port->role || (!*port->nic.mac && !*port->nic.path))
			continue; /* of no use to anybody */
		struct port_memory *m = &memory[kept++];
		memcpy(m->mac, port->nic.mac, sizeof m->mac);
		memcpy(m->path, port->nic.path, sizeof m->path);
		memcpy(m->role, port->role, sizeof m->role);
	}
	free(ports);
	return count < 0 ? -1 : (int)kept;
}
