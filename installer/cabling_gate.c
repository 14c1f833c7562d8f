/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "cabling_gate.h"

#include <stdlib.h>
#include <string.h>

#include "base/num.h"
#include "base/text.h"
#include "installer/runtime/stage.h"
#include "plan/failover/alone.h"
#include "plan/ring/nic.h"
#include "plan/ring/port_text.h"
#include "ports.h"
#include "sys/net/probe_net.h"
#include "sys/os/clock.h"
#include "sys/os/publish.h"

/* ---- how long to wait ---- */

#define SILENT 4.0	/* seconds: a port that has heard nobody for so long will not hear anybody */
#define NEGOTIATION 5.0 /* 1000BASE-T takes three to get its carrier */

/* How long something may be wrong. */
static double patience(enum cabling_flaw flaw)
{
	switch (flaw) {
	case FLAW_MISSING:
	case FLAW_LAN:
		return CABLING_WAIT_MISSING;
	case FLAW_PORTS:   /* a USB adapter takes its time */
	case FLAW_ONE_WAY: /* a machine that has just been switched on speaks before it listens */
	case FLAW_MTU:	   /* it is tried out, from small to large */
		return 3 * CABLING_WAIT_WRONG;
	default:
		return CABLING_WAIT_WRONG;
	}
}

struct cabling_wait cabling_wait_begin(enum cabling_rule rule, double limit, double now)
{
	struct cabling_wait wait = {.rule = rule, .began = now, .limit = limit};
	for (size_t i = 0; i < CABLING_FLAWS; i++)
		wait.since[i] = -1;
	return wait;
}

static void see(struct cabling_wait *wait, const struct cabling *cabling, double now)
{
	bool wrong[CABLING_FLAWS] = {false};
	for (size_t i = 0; i < cabling->complaint_count; i++)
		wrong[cabling->complaints[i].flaw] |= cabling->complaints[i].wrong;
	for (size_t i = 0; i < CABLING_FLAWS; i++) {
		if (!wrong[i])
			wait->since[i] = -1;
		else if (wait->since[i] < 0)
			wait->since[i] = now;
	}
}

static bool out_of_patience(const struct cabling_wait *wait, double now)
{
	for (size_t i = 0; i < CABLING_FLAWS; i++)
		if (wait->since[i] >= 0 && now - wait->since[i] >= patience((enum cabling_flaw)i))
			return true;
	return now - wait->began >= CABLING_WAIT_MISSING; /* also if different faults come and go */
}

enum cabling_wait_end cabling_wait(struct cabling_wait *wait, const struct cabling *cabling, bool settled, double now)
{
	see(wait, cabling, now);
	if (wait->rule == CABLING_REQUIRE && cabling->wrong)
		return out_of_patience(wait, now) ? CABLING_REFUSED : CABLING_WAIT;
	return settled || now - wait->began >= wait->limit ? CABLING_ENOUGH : CABLING_WAIT;
}

static bool port_settled(const struct port_facts *port, double now)
{
	bool untried = false;
	if (port->nic.carrier != 1)
		return now - port->carrier_since >= NEGOTIATION;
	for (size_t i = 0; i < port->heard_count; i++)
		untried |= port->heard[i].kind == HEARD_MEMBER && port->heard[i].direct &&
			   (!port->heard[i].two_way || port->heard[i].mtu == 0 || port->heard[i].mtu < port->mtu);
	return port->listened >= SILENT || (port->heard_count && !untried);
}

bool cabling_settled(const struct port_facts *ports, size_t count, size_t needed, double now)
{
	for (size_t i = 0; i < count; i++)
		if (port_counts(&ports[i]) && !port_settled(&ports[i], now))
			return false;
	return ports_counted(ports, count) >= needed;
}

static bool is_heard(const struct cabling *cabling, int cable)
{
	for (size_t i = 0; i < cabling->role_count; i++)
		if (cabling->role[i].cable == cable && cabling->role[i].evidence == EVIDENCE_HEARD)
			return true;
	return false;
}

/* It is short, because it must fit on a line of the console. */
void cabling_wait_text(struct text *text, const struct cabling *cabling, const struct cluster *cluster, int node)
{
	const char *before = "not heard yet: ";
	for (int i = 0; i < cluster->cables; i++) {
		const struct cluster_cable *cable = &cluster->cable[i];
		int end = cable_end(cable, node);
		if (end < 0 || is_heard(cabling, cable->number))
			continue;
		text_add(text, "%s%s%s", before, cluster->node[cable->node[1 - end] - 1].name,
			 starts_with(cable->ifname[end], "to2-") ? " (second cable)" : "");
		before = ", ";
	}
	if (!text->s)
		text_add(text, "%s", cabling->complaint_count ? cabling->complaints[0].text : "listening");
}

/* ---- judging ---- */

/* seconds */
#define LIMIT 3.0  /* a neighbour that is switched off delays the installation by no more than this */
#define NEEDED 6.0 /* since the beginning: drivers, negotiation and three hellos, if the medium was read faster */
#define LOOKING 10.0
#define PAUSE 0.25

/* What is known at one moment, and the conclusions. */
struct judgement {
	struct port_facts ports[PORTS_MAX];
	size_t count;
	struct cabling cabling;
};

static void judge(struct judgement *now, const struct installation *it)
{
	cabling_free(&now->cabling);
	now->count = ports_known(now->ports);
	cabling_decide(&now->cabling, &it->area.cluster, it->area.node, now->ports, now->count, NULL, 0, false);
}

static struct judgement *judgement_new(const struct installation *it)
{
	struct judgement *now = xcalloc(1, sizeof *now);
	judge(now, it);
	return now;
}

static void judgement_free(struct judgement *now)
{
	if (now)
		cabling_free(&now->cabling);
	free(now);
}

/* ---- waiting ---- */

static bool settled(const struct judgement *now, const struct installation *it)
{
	return cabling_settled(now->ports, now->count, nic_ports_needed(&it->area.cluster, it->area.node), clock_now());
}

/* Shown each second, because a person is at the rack and plugs in cables. */
static void show_waiting(const struct cabling_wait *wait, const struct judgement *now, const struct installation *it)
{
	static int told = -1;
	int waited = (int)(clock_now() - wait->began);
	struct text text = TEXT_NULL;
	if (waited == told || wait->rule != CABLING_REQUIRE)
		return;
	told = waited;
	cabling_wait_text(&text, &now->cabling, &it->area.cluster, it->area.node);
	stage_moment((int)(waited * 100 / CABLING_WAIT_MISSING), "%d s: %s", waited, text.s);
	text_free(&text);
}

static double limit(void)
{
	double needed = NEEDED - ports_listened();
	return needed > LIMIT ? needed : LIMIT;
}

/* It ends early if the process that listens is gone, because nothing new can come then. */
static void wait_for_ring(struct judgement *now, const struct installation *it, enum cabling_rule rule, double seconds)
{
	struct cabling_wait wait = cabling_wait_begin(rule, seconds, clock_now());
	while (cabling_wait(&wait, &now->cabling, settled(now, it), clock_now()) == CABLING_WAIT && ports_listening()) {
		show_waiting(&wait, now, it);
		clock_pause(PAUSE);
		judge(now, it);
	}
}

/* ---- saying ---- */

static void draw(const struct judgement *now, const struct installation *it)
{
	struct text text = TEXT_NULL;
	cabling_drawing(&text, &now->cabling, &it->area.cluster, it->area.node, now->ports, now->count);
	char *rest = text_take(&text), *drawing = rest, *line;
	while ((line = strsep(&rest, "\n")))
		if (rest || *line)
			say("%s", line);
	free(drawing);
}

static int report_on(const struct judgement *now, const struct installation *it, struct report *report)
{
	if (!ports_listening())
		report_warning(report, NULL, "the process that listens on the ports has ended; see the log");
	return cabling_report(&now->cabling, &it->area.profile, report);
}

/* A silent neighbour is no proof of that: with one stick, servers are installed one after the other. */
static bool is_miswired(const struct cabling *cabling)
{
	for (size_t i = 0; i < cabling->complaint_count; i++)
		if (cabling->complaints[i].wrong && cabling->complaints[i].flaw != FLAW_MISSING)
			return true;
	return false;
}

static int end_stage(const struct judgement *now, int refused, const struct report *said)
{
	if (refused)
		return stage_refused(said);
	if (is_miswired(&now->cabling))
		stage_warned(said, "cabled wrongly; going on, because of cabling = warn");
	else if (now->cabling.wrong)
		stage_warned(said, "not all neighbours answer yet; going on");
	else if (now->cabling.newcomer)
		stage_warned(said, "the other nodes do not know this one yet; going on");
	else if (said->count)
		stage_warned(said, "cabled correctly, with warnings:");
	else
		stage_done("cabled correctly");
	return 0;
}

static bool hears_twin(const struct cabling *cabling)
{
	for (size_t i = 0; i < cabling->complaint_count; i++)
		if (cabling->complaints[i].flaw == FLAW_DUPLICATE)
			return true;
	return false;
}

/* ---- outside ---- */

int cabling_room(const struct installation *it, struct report *report)
{
	struct judgement *now = judgement_new(it);
	const struct array_plan *copy = &it->plan.array[PART_COPY - PART_BOOT];
	const uint64_t room = alone_room(copy->usable, copy->members);
	const char *first = it->area.cluster.node[0].name;
	uint64_t needed = 0;
	for (const struct port_facts *port = now->ports; port < now->ports + now->count; port++)
		for (size_t i = 0; i < port->heard_count; i++)
			if (port->heard[i].kind == HEARD_MEMBER && port->heard[i].needs)
				needed = (uint64_t)port->heard[i].needs << 20;
	judgement_free(now);
	if (it->plan.arrays == 0 || it->plan.sealed || it->plan.finish || room >= needed)
		return 0;
	return report_error(
		report, NULL,
		"this server is too small to mirror %s: r1 has %s, and these disks have room for %s. Give it "
		"larger disks. Or back up the guests, install %s from scratch, and start it alone with a "
		"smaller size",
		first, size_text(needed).s, size_text(room).s, first);
}

int cabling_gate(struct installation *it)
{
	struct report said = REPORT_NULL;
	stage_begin("cabling", "listening for the machine at the other end of each cable");
	struct judgement *now = judgement_new(it);
	wait_for_ring(now, it, it->area.profile.cabling, limit());
	draw(now, it);
	int refused = report_on(now, it, &said);
	if (it->chosen && hears_twin(&now->cabling))
		refused = report_error(&said, NULL, "another server is %s already; restart, and give another number",
				       installation_node(it)->name);
	if (cabling_room(it, &said) < 0)
		refused = -1;
	if (cabling_lacks_ports(&now->cabling))
		probe_idle_cards("", &said);
	int result = end_stage(now, refused, &said);
	report_free(&said);
	judgement_free(now);
	return result;
}

int cabling_look(const struct installation *it, struct report *report)
{
	struct judgement *now = judgement_new(it);
	wait_for_ring(now, it, CABLING_WARN, LOOKING);
	say("The cables found here:");
	draw(now, it);
	int refused = report_on(now, it, report);
	judgement_free(now);
	return refused ? -1 : 0;
}

void cabling_remark(const struct installation *it, struct report *report)
{
	struct judgement *now = judgement_new(it);
	wait_for_ring(now, it, CABLING_WARN, limit());
	report_on(now, it, report);
	judgement_free(now);
}

static char *memory_of(const struct judgement *now)
{
	struct port_memory memory[PORTS_MAX];
	struct text text = TEXT_NULL;
	size_t count = port_memory_learn(memory, 0, PORTS_MAX, &now->cabling, now->ports, now->count);
	port_memory_format(&text, memory, count);
	return text_take(&text);
}

int cabling_remember(const struct installation *it, const char *root, struct report *report)
{
	struct judgement *now = judgement_new(it);
	char *text = memory_of(now), *path = xasprintf("%s" PORTS_MEMORY, root);
	int result = *text ? publish_with_folders(path, text, strlen(text), 0644, report) : 0;
	free(path);
	free(text);
	judgement_free(now);
	return result;
}
