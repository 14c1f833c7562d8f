/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/alarm/alarm.h"

#include <stdlib.h>
#include <string.h>

#include "base/json.h"
#include "base/text.h"
#include "plan/alarm/alarm_parts.h"

/* --- what is the same --------------------------------------------------------------------- */

/* Steps over what is in parentheses, which changes: "r1 is syncing from node2 (43 %)". */
static const char *next(const char *s)
{
	while (*s == ' ' || *s == '(') {
		if (*s == '(')
			s += strcspn(s, ")");
		s += *s != '\0';
	}
	return *s == ';' ? "" : s; /* what to do comes after that */
}

static bool same_words(const char *a, const char *b)
{
	for (a = next(a), b = next(b); *a && *a == *b; a = next(a + 1), b = next(b + 1))
		;
	return *a == *b;
}

/* Of a node that is gone, each of the others may say something else: that its LAN is silent, or its ring. */
static bool same(const struct alarm_clause *a, const struct alarm_clause *b)
{
	size_t first = strcspn(a->text, " ");
	if (a->node != b->node)
		return false;
	if (a->marks & b->marks & COMPLAINT_ABSENT)
		return strcspn(b->text, " ") == first && strncmp(a->text, b->text, first) == 0;
	return same_words(a->text, b->text);
}

static void add(struct alarm_facts *facts, struct alarm_clause clause)
{
	for (struct alarm_clause *c = facts->wrong; c && c < facts->wrong + facts->count; c++)
		if (same(c, &clause)) {
			c->date = clause.date > c->date ? clause.date : c->date;
			return;
		}
	clause.text = xstrdup(clause.text);
	facts->wrong = xrealloc(facts->wrong, (facts->count + 1) * sizeof *facts->wrong);
	facts->wrong[facts->count++] = clause;
}

void alarm_add(struct alarm_facts *facts, int node, const char *text, unsigned marks)
{
	if (!(marks & COMPLAINT_HEARSAY))
		add(facts, (struct alarm_clause){marks & COMPLAINT_SHARED ? 0 : node, (char *)text, marks, 0});
}

void alarm_add_event(struct alarm_facts *facts, int node, const char *text, int64_t date)
{
	add(facts, (struct alarm_clause){node, (char *)text, ALARM_EVENT, date});
}

void alarm_facts_free(struct alarm_facts *facts)
{
	for (size_t i = 0; i < facts->count; i++)
		free(facts->wrong[i].text);
	free(facts->wrong);
	free(facts->can_lose);
	*facts = (struct alarm_facts){0};
}

/* --- what is there, and since when -------------------------------------------------------- */

static const struct alarm_clause *find(const struct alarm_facts *facts, const struct alarm_clause *clause)
{
	for (size_t i = 0; i < facts->count; i++)
		if (same(&facts->wrong[i], clause))
			return &facts->wrong[i];
	return NULL;
}

static void look_again(struct alarm_trouble *t, const struct alarm_facts *facts)
{
	const struct alarm_clause *now = find(facts, &t->clause);
	int node = t->clause.node;
	if (!now && node && !facts->reports[node - 1])
		return; /* a node that is silent has not become well */
	if (!now) {
		t->gone = t->gone ? t->gone : facts->now;
		return;
	}
	if (t->gone && !t->told)
		t->since = facts->now;
	if (t->told && now->date >= t->told + ALARM_AGAIN && now->date <= facts->now) {
		t->told = 0;
		t->since = facts->now;
	}
	t->gone = 0;
	t->clause.marks = now->marks;
	if (strcmp(t->clause.text, now->text) != 0 && !(now->marks & COMPLAINT_PASSING)) {
		free(t->clause.text);
		t->clause.text = xstrdup(now->text);
	}
}

/* It is over, and nobody has to hear of that. A relapse counts for a day. */
static bool is_done(const struct alarm_trouble *t, int64_t now)
{
	return t->gone && (t->clause.marks & ALARM_EVENT || (!t->told && now - t->well > ALARM_DAY));
}

/* The trouble that is the same as this clause. It is added if there is none. */
static struct alarm_trouble *trouble_of(struct alarm_memory *memory, const struct alarm_clause *clause, int64_t since)
{
	for (size_t i = 0; i < memory->count; i++)
		if (same(&memory->trouble[i].clause, clause))
			return &memory->trouble[i];
	memory->trouble = xrealloc(memory->trouble, (memory->count + 1) * sizeof *memory->trouble);
	struct alarm_trouble *new = &memory->trouble[memory->count++];
	*new = (struct alarm_trouble){.clause = *clause, .since = since};
	new->clause.text = xstrdup(clause->text);
	return new;
}

static void compare(struct alarm_memory *memory, const struct alarm_facts *facts)
{
	size_t kept = 0;
	for (size_t i = 0; i < memory->count; i++)
		look_again(&memory->trouble[i], facts);
	for (size_t k = 0; k < facts->count; k++)
		trouble_of(memory, &facts->wrong[k], facts->now);
	for (size_t i = 0; i < memory->count; i++)
		if (is_done(&memory->trouble[i], facts->now))
			free(memory->trouble[i].clause.text);
		else
			memory->trouble[kept++] = memory->trouble[i];
	memory->count = kept;
	for (int i = 0; i < facts->cluster->n; i++)
		if (facts->drained[i] != FACT_UNKNOWN) /* it is not known of a node that is off */
			memory->drained[i] = facts->drained[i] == FACT_YES;
}

/* --- what is news ------------------------------------------------------------------------- */

static bool names(const char *text, const char *node)
{
	static const char letters[] = "abcdefghijklmnopqrstuvwxyz0123456789";
	size_t length = strlen(node);
	for (const char *s = text; (s = strstr(s, node)); s++)
		if ((s == text || !strchr(letters, s[-1])) && (!s[length] || !strchr(letters, s[length])))
			return true;
	return false;
}

/* Somebody works on that node and has emptied it for that. What it says of itself is still news. */
static bool is_planned(const struct alarm_memory *memory, const struct alarm_facts *facts, const struct alarm_clause *c)
{
	for (int i = 0; i < facts->cluster->n && !(c->marks & COMPLAINT_STOPPED); i++)
		if (memory->drained[i] && c->node != i + 1 && names(c->text, facts->cluster->node[i].name))
			return true;
	return false;
}

/*
 * People know that this node was gone, and not yet that it is back. What it has to tell, such as that it was reset,
 * comes with that message.
 */
static bool belongs_to_return(const struct alarm_memory *memory, const struct alarm_facts *facts,
			      const struct alarm_trouble *t)
{
	const struct alarm_clause *c = &t->clause;
	if (!(c->marks & ALARM_EVENT) || t->told || !c->node)
		return false;
	const char *name = facts->cluster->node[c->node - 1].name;
	for (size_t i = 0; i < memory->count; i++) {
		const struct alarm_trouble *other = &memory->trouble[i];
		if (other->told && other->clause.marks & COMPLAINT_ABSENT && starts_with(other->clause.text, name) &&
		    other->clause.text[strlen(name)] == ' ')
			return true;
	}
	return false;
}

static bool is_new(const struct alarm_memory *memory, const struct alarm_facts *facts, const struct alarm_trouble *t)
{
	return !t->gone && !t->told && !(t->clause.marks & COMPLAINT_PASSING) && !belongs_to_return(memory, facts, t) &&
	       !is_planned(memory, facts, &t->clause);
}

/* What begins at about the same time comes in one message. */
static bool choose_new(struct alarm_memory *memory, const struct alarm_facts *facts)
{
	bool due = false;
	for (size_t i = 0; i < memory->count; i++) {
		struct alarm_trouble *t = &memory->trouble[i];
		t->chosen = is_new(memory, facts, t);
		due |= t->chosen && (t->clause.marks & ALARM_EVENT || facts->now - t->since >= ALARM_LASTS);
	}
	return due;
}

static bool choose_old(struct alarm_memory *memory, const struct alarm_facts *facts)
{
	bool due = false;
	for (size_t i = 0; i < memory->count; i++) {
		struct alarm_trouble *t = &memory->trouble[i];
		t->chosen = t->told && !t->gone && !(t->clause.marks & ALARM_EVENT);
		due |= t->chosen && facts->now - t->told >= ALARM_DAY;
	}
	return due;
}

/* What comes and goes has to stay well for longer each time, so that it does not fill a mailbox. */
static int64_t quiet(const struct alarm_trouble *t)
{
	int64_t seconds = ALARM_WELL;
	for (unsigned i = 0; i < t->times && seconds < ALARM_DAY; i++)
		seconds *= 6;
	return seconds < ALARM_DAY ? seconds : ALARM_DAY;
}

/* A cluster that still copies data is not well again. */
static bool choose_well(struct alarm_memory *memory, const struct alarm_facts *facts)
{
	bool due = false, copies = false;
	for (size_t i = 0; i < memory->count; i++) {
		struct alarm_trouble *t = &memory->trouble[i];
		bool over = t->told && t->gone && facts->now - t->gone >= quiet(t);
		t->chosen = over || belongs_to_return(memory, facts, t);
		due |= over && facts->now - t->gone >= quiet(t) + ALARM_LASTS;
		copies |= !t->gone && t->clause.marks & COMPLAINT_PASSING;
	}
	return due && !copies;
}

static void note_told(struct alarm_memory *memory, int64_t now)
{
	for (size_t i = 0; i < memory->count; i++) {
		struct alarm_trouble *t = &memory->trouble[i];
		if (t->chosen && !t->told && t->well)
			t->times++;
		if (t->chosen)
			t->told = now;
	}
}

static void note_well(struct alarm_memory *memory, int64_t now)
{
	for (size_t i = 0; i < memory->count; i++) {
		struct alarm_trouble *t = &memory->trouble[i];
		if (t->chosen && t->clause.marks & ALARM_EVENT)
			t->told = now;
		else if (t->chosen) {
			t->told = 0;
			t->well = now;
		}
	}
}

static bool is_healthy(const struct alarm_memory *memory)
{
	for (size_t i = 0; i < memory->count; i++)
		if (!memory->trouble[i].gone && !(memory->trouble[i].clause.marks & ALARM_EVENT))
			return false;
	return true;
}

/* A new cluster is not healthy before all of its nodes are installed. Its first message says that it is. */
static void begin(struct alarm_memory *memory, const struct alarm_facts *facts)
{
	bool healthy = is_healthy(memory);
	if (!memory->first)
		memory->first = facts->now;
	if (!healthy && facts->now - memory->first < ALARM_PATIENCE)
		return;
	memory->begun = memory->alive = facts->now;
	if (healthy)
		alarm_write(memory, facts, "alive");
}

static void tell_wrong(struct alarm_memory *memory, const struct alarm_facts *facts)
{
	if (choose_new(memory, facts)) {
		alarm_write(memory, facts, "wrong");
		note_told(memory, facts->now);
	}
	if (choose_old(memory, facts)) {
		alarm_write(memory, facts, "still wrong");
		note_told(memory, facts->now);
	}
}

void alarm_decide(struct alarm_memory *memory, const struct alarm_facts *facts)
{
	compare(memory, facts);
	if (!memory->begun)
		begin(memory, facts);
	if (!memory->begun)
		return;
	tell_wrong(memory, facts);
	if (choose_well(memory, facts)) {
		alarm_write(memory, facts, "well");
		note_well(memory, facts->now);
	}
	if (facts->monthly && facts->now - memory->alive >= ALARM_MONTH) {
		alarm_write(memory, facts, "alive");
		memory->alive = facts->now;
	}
}

/* --- outside the cluster ------------------------------------------------------------------ */

void alarm_decide_alone(struct alarm_memory *own, const struct alarm_memory *common, const struct alarm_facts *facts,
			int node)
{
	if (!own->alone || own->alone > facts->now) {
		struct json_object *json = alarm_memory_json(common);
		uint64_t version = own->version;
		alarm_memory_free(own);
		alarm_memory_read(own, json);
		json_object_put(json);
		own->version = version;
		own->alone = facts->now;
	}
	own->until = facts->now;
	compare(own, facts);
	if (alarm_may_speak(own, node))
		tell_wrong(own, facts);
}

/* It is no news for a while if the cluster is still being installed, or somebody works on the node. */
bool alarm_may_speak(const struct alarm_memory *own, int node)
{
	return own->until - own->alone >= (!own->begun || own->drained[node - 1] ? ALARM_PATIENCE : ALARM_ALONE);
}

bool alarm_has_spoken(const struct alarm_memory *own)
{
	for (size_t i = 0; i < own->count; i++)
		if (own->trouble[i].told > own->alone)
			return true;
	return false;
}

void alarm_merge(struct alarm_memory *common, const struct alarm_memory *own, int node)
{
	int64_t known = common->merged[node - 1] > own->alone ? common->merged[node - 1] : own->alone;
	if (!own->until || own->until == common->merged[node - 1])
		return;
	for (const struct alarm_trouble *t = own->trouble; t && t < own->trouble + own->count; t++)
		if (t->told > known)
			trouble_of(common, &t->clause, t->since)->told = t->told;
	for (const struct alarm_message *m = own->message; m && m < own->message + own->messages; m++)
		if (m->date > known) {
			alarm_post(common, m->kind, m->date, xstrdup(m->subject), xstrdup(m->text));
			common->message[common->messages - 1].waits = m->waits;
		}
	common->merged[node - 1] = own->until;
}
