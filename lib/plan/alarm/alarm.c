/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/alarm/alarm.h"

#include <stdlib.h>
#include <string.h>

#include "base/json.h"
#include "base/text.h"
#include "plan/alarm/alarm_parts.h"

/* Of two reports of one finding. A node that sees trouble outweighs one that still sees progress. */
static bool is_better(const struct finding *finding, const struct finding *known)
{
	if (finding->check == CHECK_NOTICE)
		return finding->since > known->since;
	if (finding->in_progress != known->in_progress)
		return known->in_progress;
	return known->adapted && !finding->adapted;
}

void alarm_add(struct alarm_facts *facts, struct finding finding)
{
	struct finding *known = findings_find(&facts->wrong, &finding);
	if (finding.urgency == URGENCY_NOTE || finding.flags & CHECK_IS_INDIRECT) {
		finding_free(&finding);
	} else if (!known) {
		findings_add(&facts->wrong, finding);
	} else if (is_better(&finding, known)) {
		finding_free(known);
		*known = finding;
	} else {
		finding_free(&finding);
	}
}

void alarm_facts_free(struct alarm_facts *facts)
{
	findings_free(&facts->wrong);
	free(facts->can_lose);
	*facts = (struct alarm_facts){0};
}

/* --- what is there, and since when -------------------------------------------------------- */

static bool is_silent(const struct alarm_trouble *t, const struct alarm_facts *facts)
{
	return !facts->reports[t->node - 1] || (t->finding.flags & CHECK_BY_PROOF && facts->unproven[t->node - 1]);
}

static void look_again(struct alarm_trouble *t, const struct alarm_facts *facts)
{
	const struct finding *now = findings_find(&facts->wrong, &t->finding);
	if (!now && t->node && is_silent(t, facts))
		return; /* a node that is silent has not become well */
	if (!now) {
		t->gone = t->gone ? t->gone : facts->now;
		return;
	}
	if (!t->told && (t->gone || (*t->finding.cause && !*now->cause))) /* a symptom may outlast its cause a little */
		t->since = facts->now;
	if (alarm_is_notice(t) && t->told && now->since >= t->told + ALARM_AGAIN && now->since <= facts->now) {
		t->told = 0;
		t->since = facts->now;
	}
	t->gone = 0;
	finding_free(&t->finding);
	t->finding = finding_copy(now);
	t->node = cluster_number(facts->cluster, now->node);
}

/* It is over, and nobody has to hear of that. A relapse counts for a day. */
static bool is_done(const struct alarm_trouble *t, int64_t now)
{
	return t->gone && (alarm_is_notice(t) || (!t->told && now - t->well > ALARM_DAY));
}

/* The trouble that is the same as this finding. It is added if there is none. */
static struct alarm_trouble *trouble_of(struct alarm_memory *memory, const struct finding *finding, int node,
					int64_t since)
{
	for (size_t i = 0; i < memory->count; i++)
		if (finding_same(&memory->trouble[i].finding, finding))
			return &memory->trouble[i];
	memory->trouble = xrealloc(memory->trouble, (memory->count + 1) * sizeof *memory->trouble);
	struct alarm_trouble *new = &memory->trouble[memory->count++];
	*new = (struct alarm_trouble){.finding = finding_copy(finding), .node = node, .since = since};
	return new;
}

/* An older release may have had two sentences for one trouble. The first one takes over what people know. */
static bool merge_twin(struct alarm_memory *memory, size_t count, const struct alarm_trouble *t)
{
	for (struct alarm_trouble *first = memory->trouble; first < memory->trouble + count; first++)
		if (finding_same(&first->finding, &t->finding)) {
			first->told = first->told > t->told ? first->told : t->told;
			return true;
		}
	return false;
}

static void compare(struct alarm_memory *memory, const struct alarm_facts *facts)
{
	size_t kept = 0;
	for (size_t i = 0; i < memory->count; i++)
		look_again(&memory->trouble[i], facts);
	FOR_EACH_FINDING (f, &facts->wrong)
		trouble_of(memory, f, cluster_number(facts->cluster, f->node), facts->now);
	for (size_t i = 0; i < memory->count; i++)
		if (is_done(&memory->trouble[i], facts->now) || merge_twin(memory, kept, &memory->trouble[i]))
			finding_free(&memory->trouble[i].finding);
		else
			memory->trouble[kept++] = memory->trouble[i];
	memory->count = kept;
	for (int i = 0; i < facts->cluster->n; i++)
		if (facts->drained[i] != FACT_UNKNOWN) /* it is not known of a node that is off */
			memory->drained[i] = facts->drained[i] == FACT_YES;
}

/* --- what is news ------------------------------------------------------------------------- */

const struct alarm_trouble *alarm_cause(const struct alarm_memory *memory, const struct alarm_trouble *t)
{
	for (size_t i = 0; *t->finding.cause && i < memory->count; i++) {
		char *id = finding_id(&memory->trouble[i].finding);
		const bool found = strcmp(id, t->finding.cause) == 0;
		free(id);
		if (found && &memory->trouble[i] != t)
			return &memory->trouble[i];
	}
	return NULL;
}

/* Somebody works on that node and has emptied it for that. What is wrong within it is still news. */
static bool is_planned(const struct alarm_memory *memory, const struct alarm_facts *facts, const struct finding *f)
{
	for (int i = 0; i < facts->cluster->n; i++)
		if (memory->drained[i] && finding_involves(f, facts->cluster->node[i].name))
			return true;
	return false;
}

/*
 * People know that this node was gone, and not yet that it is back. What it has to tell, such as that it was reset,
 * comes with that message.
 */
static bool belongs_to_return(const struct alarm_memory *memory, const struct alarm_trouble *t)
{
	for (size_t i = 0; alarm_is_notice(t) && !t->told && i < memory->count; i++) {
		const struct alarm_trouble *other = &memory->trouble[i];
		if (other->told && other->finding.check == CHECK_NODE_DOWN &&
		    strcmp(other->finding.subject, t->finding.node) == 0)
			return true;
	}
	return false;
}

/* Only what is critical is news in spite of a drain, or of a cause that people know. */
static bool is_new(const struct alarm_memory *memory, const struct alarm_facts *facts, const struct alarm_trouble *t)
{
	const struct alarm_trouble *cause = alarm_cause(memory, t);
	if (t->gone || t->told || t->finding.muted_until || t->finding.flags & CHECK_HEALS ||
	    belongs_to_return(memory, t))
		return false;
	return t->finding.urgency == URGENCY_CRITICAL ||
	       (!is_planned(memory, facts, &t->finding) && !(cause && cause->told));
}

/* What begins at about the same time comes in one message. */
static bool choose_new(struct alarm_memory *memory, const struct alarm_facts *facts)
{
	bool due = false;
	for (size_t i = 0; i < memory->count; i++) {
		struct alarm_trouble *t = &memory->trouble[i];
		t->chosen = is_new(memory, facts, t);
		due |= t->chosen && (alarm_is_notice(t) || facts->now - t->since >= ALARM_LASTS);
	}
	return due;
}

static bool choose_old(struct alarm_memory *memory, const struct alarm_facts *facts)
{
	bool due = false;
	for (size_t i = 0; i < memory->count; i++) {
		struct alarm_trouble *t = &memory->trouble[i];
		t->chosen = t->told && !t->gone && !alarm_is_notice(t) && !t->finding.muted_until;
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
		t->chosen = over || belongs_to_return(memory, t);
		due |= over && facts->now - t->gone >= quiet(t) + ALARM_LASTS;
		copies |= !t->gone && t->finding.flags & CHECK_HEALS;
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
		if (t->chosen && alarm_is_notice(t))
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
		if (!memory->trouble[i].gone && !alarm_is_notice(&memory->trouble[i]))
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
		alarm_memory_read(own, json, facts->cluster);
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
			trouble_of(common, &t->finding, t->node, t->since)->told = t->told;
	for (const struct alarm_message *m = own->message; m && m < own->message + own->messages; m++)
		if (m->date > known) {
			alarm_post(common, m->kind, m->date, xstrdup(m->subject), xstrdup(m->text));
			common->message[common->messages - 1].waits = m->waits;
		}
	common->merged[node - 1] = own->until;
}
