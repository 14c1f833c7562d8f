/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Watches a node from the start of its system until it is healthy, and reports the stages as events (sys/log/event.h).
 *
 * Only one program at a time can use the event port. After ringlet-nics that is this one. So it also reports about the
 * volumes, from the same facts and by the same verdict as the program that works on them.
 *
 * It looks often at what costs nothing, and seldom runs commands: all nodes of a cluster boot at once, perhaps on one
 * machine.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/text.h"
#include "plan/check/evaluate.h"
#include "plan/health/volume.h"
#include "plan/ring/cabling.h"
#include "ringctl/commands.h"
#include "ringctl/probe/gather.h"
#include "ringctl/probe/record.h"
#include "ringctl/self.h"
#include "sys/log/event_report.h"
#include "sys/net/probe_net.h"
#include "sys/os/clock.h"
#include "sys/os/run.h"
#include "sys/pacemaker/probe_cluster.h"
#include "sys/pacemaker/probe_ha.h"

/* Seconds. */
#define SETTLING 10 /* in which new volumes usually lose their claims, and learn whether they have a backup */
#define PAUSE_MAX 3 /* after slow commands */

enum { NETWORK, VOLUMES, CLUSTER, HEALTHY, STAGES };

struct stage {
	const char *name;
	bool begun, done;
	char *said;
};

struct watch {
	const struct self *self;
	const char *root;
	struct health_facts facts;
	struct stage stage[STAGES];
	unsigned refused[2]; /* how many times in a row a volume was refused, by minor */
	double begun;
	double cluster_next; /* when to ask Corosync and Pacemaker again */
	bool unsettled;	     /* at the last look, a volume was claimed or waited for its guests */
};

/* Seconds between two looks: few while a cluster usually starts, more when this one waits for a person. */
static double patience(const struct watch *watch)
{
	double since = clock_now() - watch->begun;
	return since < 60 ? 0.3 : since < 600 ? 2 : 10;
}

/*
 * The pause after a look that ran commands: twice as long as they took. So a fast machine is seen to be healthy at
 * once, and an emulated one, on which they take seconds, has time for its work. Commands that took still longer have
 * waited for the processor, and not used it.
 */
static double pause_after(const struct watch *watch, double asked)
{
	return clock_later(clock_sooner(2 * (clock_now() - asked), PAUSE_MAX), patience(watch));
}

static void begin(struct stage *stage)
{
	if (!stage->begun)
		event_send(stage->name, EVENT_START, 0, NULL);
	stage->begun = true;
}

/* Reports the progress, unless the text is the same as last time. Takes over the text. */
static void progress(struct stage *stage, int percent, char *text)
{
	if (!stage->said || strcmp(stage->said, text) != 0) {
		event_send(stage->name, EVENT_PROGRESS, percent, "%s", text);
		printf("%s: %s\n", stage->name, text);
		fflush(stdout);
	}
	free(stage->said);
	stage->said = text;
}

static void done(struct stage *stage, const char *text)
{
	event_send(stage->name, EVENT_DONE, 0, "%s", text);
	printf("%s: %s\n", stage->name, text);
	fflush(stdout);
	stage->done = true;
}

/* --- network ------------------------------------------------------------------------------ */

static int link_ready(struct text *missing, const char *ifname, const struct link_facts *link)
{
	bool ready = link->there && link->carrier == FACT_YES && link->address;
	if (!ready)
		text_add(missing, "%s%s %s", missing->length ? ", " : "", ifname,
			 !link->there	  ? "is missing"
			 : !link->address ? "has no address yet"
					  : "has no carrier");
	return ready;
}

static void watch_network(struct watch *watch)
{
	struct stage *stage = &watch->stage[NETWORK];
	const struct cluster *cluster = watch->facts.cluster;
	struct text missing = TEXT_NULL;
	int ready = link_ready(&missing, "lan0", &watch->facts.lan), all = 1;

	begin(stage);
	for (int i = 0; i < cluster->cables; i++) {
		int end = cable_end(&cluster->cable[i], watch->facts.node);
		if (end < 0)
			continue;
		ready += link_ready(&missing, cluster->cable[i].ifname[end], &watch->facts.cable[i]);
		all++;
	}
	if (ready == all)
		done(stage, "LAN and cables are up");
	else
		progress(stage, ready * 100 / all, text_take(&missing));
	text_free(&missing);
}

/* --- volumes ------------------------------------------------------------------------------ */

/* How far a volume is, in percent. 100: nothing is left to do. */
static int volume_percent(const struct volume_facts *v, const struct volume_verdict *verdict)
{
	const struct drbd_state *d = &v->drbd;
	if (d->permille >= 0)
		return d->permille / 10 < 99 ? d->permille / 10 : 99;
	if (d->connection == DRBD_CONNECTED && d->disk == DISK_UP_TO_DATE && d->peer_disk == DISK_UP_TO_DATE)
		return verdict->step == VOLUME_REST && (v->mounted || d->peer_role == ROLE_PRIMARY) ? 100 : 90;
	return d->connection >= DRBD_CONNECTED ? 60 : d->connection > DRBD_UNCONFIGURED ? 30 : 0;
}

static void watch_volumes(struct watch *watch)
{
	struct stage *stage = &watch->stage[VOLUMES];
	struct text text = TEXT_NULL;
	int percent = 0;

	begin(stage);
	for (int minor = MINOR_OWN; minor <= MINOR_COPY; minor++) {
		struct volume_facts v;
		struct volume_verdict verdict;
		health_volume(&v, &watch->facts, minor);
		volume_judge(&verdict, &v);
		percent += volume_percent(&v, &verdict);
		/* Between attach and connect a volume is StandAlone, so a refusal counts only if it lasts. */
		watch->refused[minor] = verdict.step == VOLUME_REFUSE ? watch->refused[minor] + 1 : 0;
		bool coming = watch->refused[minor] > 0 && watch->refused[minor] < 10;
		text_add(&text, "%s%s%s", minor ? "; " : "", coming ? v.name : verdict.text,
			 coming ? " is coming up" : "");
	}
	if (percent == 200) {
		done(stage, text.s);
		watch->cluster_next = 0; /* only Pacemaker's answer is missing now */
	} else {
		progress(stage, percent / 2, text_take(&text));
	}
	text_free(&text);
}

/* --- cluster ------------------------------------------------------------------------------ */

static int count_yes(const int *fact, int n)
{
	int yes = 0;
	for (int i = 0; i < n; i++)
		yes += fact[i] == FACT_YES;
	return yes;
}

/*
 * Under emulation Pacemaker needs seconds of processor time to answer. It is not asked before it has started this
 * node's volumes, which the kernel shows for free: until then the answer cannot be the one we wait for. Only a halted
 * cluster starts no volumes.
 */
static void ask_cluster(struct watch *watch)
{
	struct health_facts *facts = &watch->facts;
	double asked = clock_now();
	probe_corosync(watch->root, facts);
	if (facts->quorate != FACT_YES)
		gather_ports(facts, watch->root);
	bool complete = count_yes(facts->member, facts->cluster->n) == facts->cluster->n && facts->quorate == FACT_YES;
	bool halted = complete && ha_is_halted(watch->root);
	if (complete && (watch->stage[VOLUMES].done || halted))
		gather_pacemaker(facts, watch->root);
	/* Until the volumes are there, the answer is only shown: nothing waits for it. */
	const double least = watch->stage[VOLUMES].done ? 0 : complete && !halted ? 15 : 2;
	watch->cluster_next = clock_now() + clock_later(pause_after(watch, asked), least);
}

static void watch_cluster(struct watch *watch)
{
	struct stage *stage = &watch->stage[CLUSTER];
	struct health_facts *facts = &watch->facts;
	int n = facts->cluster->n;

	int members = count_yes(facts->member, n), online = facts->pacemaker ? count_yes(facts->online, n) : 0;
	const char *quorum = facts->quorate == FACT_YES ? ", quorum" : "";
	/*
	 * The whole cluster was switched off, and all nodes are back. ringctl care decides whether everything may run
	 * again. If this fails, or a node stays away, its timer starts it.
	 */
	if (online == n && facts->ha.halted)
		run_checked(RUN_ARGV("systemctl", "start", "--no-block", "ringlet-care.service"), 10, NULL, NULL);
	if (online == n)
		done(stage, "all nodes are members, with quorum, and online in Pacemaker");
	else if (health_is_newcomer(facts))
		progress(stage, 0, xasprintf(CABLING_NEWCOMER, self_name(watch->self)));
	else if (!facts->corosync)
		progress(stage, 0, xstrdup("Corosync does not answer yet"));
	else if (!watch->stage[VOLUMES].done)
		progress(stage, members * 50 / n, xasprintf("%d of %d nodes are members%s", members, n, quorum));
	else
		progress(stage, (members + online) * 50 / n,
			 xasprintf("%d of %d nodes are members%s, %d online in Pacemaker", members, n, quorum, online));
}

/* --- all of it ---------------------------------------------------------------------------- */

/* Looks at everything once more, as `ringctl status` does. True: healthy. */
static bool watch_health(struct watch *watch)
{
	struct stage *stage = &watch->stage[HEALTHY];
	struct findings all;

	begin(stage);
	gather_local(&watch->facts, watch->root);
	gather_echo(&watch->facts, watch->root, 1000);
	evaluate(&all, &watch->facts, NULL);
	char *line = findings_line(&all);
	/* Whoever waits for a recovery takes the backups over only afterwards. The line tells them to. */
	const bool foreign = findings_by_check(&all, CHECK_BACKUP_FOREIGN, "") ||
			     findings_by_check(&all, CHECK_BACKUP_FOREIGN, "second");
	bool healthy = findings_problems(&all) == (foreign ? 1 : 0);
	if (healthy) {
		record_end_start(watch->root);
		done(stage, line);
	} else {
		progress(stage, 0, xstrdup(line));
	}
	free(line);
	findings_free(&all);
	return healthy;
}

/*
 * No node is healthy while a volume is claimed, as each one is at its birth, or waits for its guests. Pacemaker's file
 * shows that for free. So the first question waits for the end of that, and none waits longer.
 */
static void watch_config(struct watch *watch)
{
	char *cib = ha_config_read(watch->root);
	bool unsettled = ha_config_claimed(cib) || ha_config_restoring(cib);
	if (unsettled && watch->cluster_next == 0)
		watch->cluster_next = clock_now() + SETTLING;
	else if (!unsettled && watch->unsettled)
		watch->cluster_next = 0;
	watch->unsettled = unsettled;
	free(cib);
}

/* True: healthy. */
static bool look(struct watch *watch)
{
	struct stage *stage = watch->stage;
	gather_links(&watch->facts, watch->root);
	gather_volumes(&watch->facts, watch->root);
	event_open(self_name(watch->self)); /* in case the port's driver came late */
	if (!stage[NETWORK].done)
		watch_network(watch);
	if (!stage[VOLUMES].done)
		watch_volumes(watch);
	if (stage[VOLUMES].done)
		watch_config(watch);
	begin(&stage[CLUSTER]);
	const bool local = stage[NETWORK].done && stage[VOLUMES].done;
	if (clock_now() < watch->cluster_next || (stage[CLUSTER].done && !local))
		return false;
	ask_cluster(watch);
	if (!stage[CLUSTER].done)
		watch_cluster(watch);
	return local && stage[CLUSTER].done && watch_health(watch);
}

/* --- by UDP ------------------------------------------------------------------------------- */

/* Milliseconds to go on sending the last events, as the LAN's switch may not forward them yet. */
#define LAST_EVENTS 5000 /* ms */

/* Runs in the sender's process. True: the LAN is ready, so events can be sent. */
static bool lan_ready(void *context)
{
	const struct watch *watch = context;
	struct link_facts lan;
	probe_link("", "lan0", &lan);
	return lan.carrier == FACT_YES &&
	       probe_address(LAN_BRIDGE, watch->self->cluster.node[watch->self->node - 1].address);
}

static void report_by_udp(struct watch *watch)
{
	const struct profile *profile = &watch->self->profile;
	const struct event_report to = {
		.address = profile->report_to,
		.port = profile->report_port,
		.cluster = profile->name,
		.node = self_name(watch->self),
		.ready = lan_ready,
		.context = watch,
		.linger = LAST_EVENTS / 1000,
	};
	if (profile->report_to && !event_report_to(&to))
		fprintf(stderr, "ringctl report: cannot send events by UDP: %s\n", strerror(errno));
}

int cmd_report(struct call *call)
{
	const struct self *self = call_self(call);
	const char *root = call->root;
	struct watch watch = {
		.self = self,
		.root = root,
		.facts = self_facts(self),
		.stage = {{.name = "network"}, {.name = "volumes"}, {.name = "cluster"}, {.name = "healthy"}},
		.begun = clock_now(),
	};
	record_begin_start(root);
	event_open(self_name(self));
	report_by_udp(&watch);
	event_send("system", EVENT_DONE, 0, NULL);
	gather_local(&watch.facts, root);
	while (!look(&watch))
		clock_pause(patience(&watch));
	event_report_end(LAST_EVENTS);
	ha_facts_free(&watch.facts.ha);
	for (int i = 0; i < STAGES; i++)
		free(watch.stage[i].said);
	return EXIT_FINE;
}
