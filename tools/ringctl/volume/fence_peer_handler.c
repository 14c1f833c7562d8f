/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Called by the kernel, with next to no environment and no output: what is to be
 * said goes to the journal. Meanwhile the volume is frozen. A primary that has
 * lost its peer has time: nothing else waits for it, and drbdadm gives it ten
 * minutes. A half that is to be promoted has not: DRBD holds locks meanwhile,
 * calls up to four times, and Pacemaker waits.
 */
#include "fence_peer_handler.h"

#include <stdlib.h>
#include <string.h>
#include <syslog.h>

#include "base/text.h"
#include "plan/cib/ha_names.h"
#include "plan/cluster/fencing.h"
#include "plan/failover/fence_peer.h"
#include "ringctl/commands.h"
#include "ringctl/drbdadm.h"
#include "ringctl/probe/gather.h"
#include "sys/log/event_log.h"
#include "sys/log/fault.h"
#include "sys/os/clock.h"
#include "sys/os/run.h"
#include "sys/pacemaker/pacemaker.h"
#include "sys/pacemaker/probe_cluster.h"
#include "sys/pacemaker/probe_ha.h"
#include "volume_do.h"

/* Seconds. */
#define PRIMARY_PATIENCE 540
#define PROMOTION_PATIENCE 20
#define TIDY_PATIENCE 10
/* The CIB manager writes its file some tenths of a second after a change; one that never does must not freeze all. */
#define STORE_PATIENCE 5

struct fence_work {
	const char *root;
	struct health_facts health;
	struct fence_peer_facts facts;
	const struct cluster_volume *volume;
	const char *node;
	int minor, peer;	/* number of the peer */
	double claimed;		/* when the claim was seen to be ours */
	uint64_t ring;		/* Corosync's membership in which all answers were given */
	bool joined[NODES_MAX]; /* nodes that share Pacemaker's configuration with this one */
};

/* --- looking -------------------------------------------------------------------------------- */

bool fence_peer_is_claimed(const char *root, const char *volume, const char *node)
{
	char *id = xasprintf("\"" HA_FENCE "%s\"", volume, node ? "-node" : "");
	char *value = xasprintf("value=\"%s\"", node ? node : ""), *cib = ha_config_read(root);
	const char *s = cib ? strstr(cib, id) : NULL, *end = s ? strchr(s, '>') : NULL,
		   *found = s ? strstr(s, value) : NULL;
	bool claimed = s && (!node || (found && end && found < end));
	free(cib);
	free(value);
	free(id);
	return claimed;
}

/* The claim is in the file that this node would start from. */
static bool is_stored(const struct fence_work *work)
{
	return fence_peer_is_claimed(work->root, work->volume->name, work->node) ||
	       clock_now() - work->claimed > STORE_PATIENCE;
}

/* What Pacemaker has answered is to be asked again. */
static void forget(struct fence_peer_facts *f)
{
	f->joined = f->known = FACT_UNKNOWN;
	f->peer = PEER_UNKNOWN;
}

static void look(struct fence_work *work)
{
	struct fence_peer_facts *f = &work->facts;

	gather_volumes(&work->health, work->root);
	probe_corosync(work->root, &work->health);
	const struct drbd_state *drbd = &work->health.volume[work->minor];
	f->connected = drbd->connection >= DRBD_CONNECTED;
	f->primary = drbd->role == ROLE_PRIMARY;
	f->quorate = work->health.quorate;
	f->member = work->health.member[work->peer - 1];
	if (work->health.ring != work->ring) {
		forget(f);
		f->holder = HOLDER_NOBODY; /* other nodes, maybe another configuration: it is claimed anew */
	}
	work->ring = work->health.ring;
	f->stored = f->holder == HOLDER_US && is_stored(work);
}

/*
 * Quorum says that one of the members has the newest configuration. This node has it, too, once all members have joined
 * Pacemaker, which starts later than Corosync. Most of all nodes are always enough, so one whose Pacemaker does not
 * start does not hold up the others. Half of the nodes may have quorum too, by a quorum device or by Corosync's tie
 * breaker, but neither keeps a configuration: the other half may have gone on before. So there a replica that was off,
 * and with it this node's configuration, needs most of all nodes.
 */
static bool enough_have_joined(const struct fence_work *work)
{
	const struct cluster *cluster = work->health.cluster;
	bool was_off = !work->facts.primary && work->health.volume[work->minor].disk != DISK_UP_TO_DATE, all = true;
	int joined = 0;
	for (int i = 0; i < cluster->n; i++) {
		joined += work->joined[i];
		all = all && (work->joined[i] || work->health.member[i] != FACT_YES);
	}
	return 2 * joined > cluster->n || (all && (work->facts.two_node || !was_off));
}

static void ask_pacemaker(struct fence_work *work)
{
	const struct cluster *cluster = work->health.cluster;
	struct fence_peer_facts *f = &work->facts;
	struct ha_state state;

	ha_state_read(&state);
	const struct ha_node *peer = ha_node(&state, f->peer_name);
	const struct ha_resource *replica = ha_find(&state, ha_name(HA_DRBD, work->volume->name).s, f->peer_name);
	for (int i = 0; i < cluster->n; i++)
		work->joined[i] = ha_node_joined(ha_node(&state, cluster->node[i].name));
	bool here = state.known && state.dc && work->joined[work->health.node - 1];
	f->joined = here && enough_have_joined(work);
	if (!here || !peer)
		f->peer = PEER_UNKNOWN;
	else if (peer->online || peer->pending)
		f->peer = replica && replica->role == HA_PROMOTED ? PEER_PROMOTED : PEER_ALIVE;
	else
		f->peer = peer->unclean ? PEER_UNCLEAN : PEER_DEAD;
	ha_state_free(&state);
}

/* Each node that has joined is asked itself: this one would not yet know that another one was cut off. */
static void ask_who_knows(struct fence_work *work)
{
	const struct cluster *cluster = work->health.cluster;
	work->facts.known = FACT_YES;
	for (int i = 0; i < cluster->n && work->facts.known; i++) {
		char holder[16];
		const char *asked = i == work->health.node - 1 ? NULL : cluster->node[i].name;
		if (work->joined[i])
			work->facts.known = ha_fence_holder_of(asked, work->ring, work->volume->name, holder) == 0 &&
					    strcmp(holder, work->node) == 0;
	}
}

static void ask(struct fence_work *work)
{
	ask_pacemaker(work); /* each time: a node may have joined since */
	if (work->facts.joined == FACT_YES && work->facts.holder == HOLDER_US)
		ask_who_knows(work);
}

/* --- doing ---------------------------------------------------------------------------------- */

/* Whoever has claimed the volume already keeps it: 1. The claim outranks whatever was changed in earlier memberships.
 */
static int make_claim(const char *volume, const char *node, uint64_t ring, struct report *report)
{
	char *xml = fence_peer_constraint(volume, node);
	int result = ha_cib_create("constraints", xml, report);
	if (result >= 0 && ha_cib_outrank(ring, report) < 0)
		result = -1;
	free(xml);
	return result;
}

static void claim(struct fence_work *work)
{
	struct report report = REPORT_NULL;
	char holder[16];
	int result = make_claim(work->volume->name, work->node, work->ring, &report);

	if (result == 0 || (result > 0 && ha_fence_holder(work->volume->name, holder) == 0)) {
		bool ours = result == 0 || strcmp(holder, work->node) == 0;
		work->facts.holder = ours ? HOLDER_US : HOLDER_PEER;
		work->facts.known = FACT_UNKNOWN;
		work->claimed = clock_now();
	} else if (result < 0) {
		syslog(LOG_WARNING, "the fencing constraint of %s cannot be set: %s", work->volume->name,
		       report.messages[0].text);
		clock_pause(2);
	}
	report_free(&report);
}

/* False: there is no such half on this node. */
static bool begin(struct fence_work *work, const struct self *self, const char *root, const char *volume)
{
	*work = (struct fence_work){.root = root, .minor = -1, .node = self->cluster.node[self->node - 1].name};
	work->health = self_facts(self);
	for (int minor = 0; minor < 2; minor++)
		if (strcmp(health_volume_plan(&work->health, minor)->name, volume) == 0)
			work->minor = minor;
	if (work->minor < 0)
		return false;
	work->volume = health_volume_plan(&work->health, work->minor);
	work->peer = cluster_peer(work->volume, self->node);
	work->facts = (struct fence_peer_facts){
		.volume = work->volume->name,
		.peer_name = self->cluster.node[work->peer - 1].name,
		.two_node = cluster_two_node(&self->cluster),
		.holder = HOLDER_NOBODY, /* that is found out by claiming it */
	};
	forget(&work->facts);
	return true;
}

/* Looks, judges and does, until there is an answer or the time is over. After each answer it looks again. */
static struct fence_peer_verdict find_answer(struct fence_work *work, double primary_patience)
{
	double began = clock_now();
	struct fence_peer_verdict verdict;
	char said[sizeof verdict.text] = "";

	for (;;) {
		look(work);
		fence_peer_judge(&verdict, &work->facts);
		bool again = strcmp(said, verdict.text) == 0;
		if (!again)
			syslog(LOG_NOTICE, "%s", verdict.text);
		memcpy(said, verdict.text, sizeof said);
		if (verdict.reset) {
			char *reason = xasprintf("%s was taken over by %s", work->facts.volume, work->facts.peer_name);
			fault_reset_node(work->root, reason);
			free(reason);
		}
		if (verdict.step == FENCE_PEER_END)
			return verdict;
		if (clock_now() - began > (work->facts.primary ? primary_patience : PROMOTION_PATIENCE)) {
			verdict.step = FENCE_PEER_END;
			verdict.status = FENCE_PEER_FAILED;
			return verdict;
		}
		if (verdict.step == FENCE_PEER_CLAIM)
			claim(work);
		else if (verdict.step == FENCE_PEER_ASK)
			ask(work);
		else
			forget(&work->facts);
		if (verdict.step == FENCE_PEER_WAIT || again)
			clock_pause(0.2);
	}
}

/* --- the handlers --------------------------------------------------------------------------- */

int fence_peer_handler(const char *root, const char *volume)
{
	struct fence_work work;
	struct self self;
	int status = FENCE_PEER_FAILED;

	volume = volume ? volume : getenv("DRBD_RESOURCE");
	openlog("ringctl", LOG_PID, LOG_DAEMON);
	if (self_load_or_say(&self, root) < 0) {
		syslog(LOG_ERR, "fence: this machine does not know which node it is");
		return FENCE_PEER_FAILED;
	}
	if (volume && begin(&work, &self, root, volume)) {
		const struct fence_peer_verdict verdict = find_answer(&work, PRIMARY_PATIENCE);
		event_log_action_quiet(root, "fence-peer", volume, verdict.text);
		status = verdict.status;
	} else {
		syslog(LOG_ERR, "fence: %s has no replica on this node", volume ? volume : "a volume without a name");
	}
	self_free(&self);
	return status;
}

/* DRBD's worker waits for this handler, and with it all writes to the volume: so others do what is to be done. */
int unfence_peer_handler(void)
{
	int result = run_checked(RUN_ARGV("systemctl", "start", "--no-block", "ringlet-care.service"), 5, NULL, NULL);
	return result < 0 ? EXIT_UNWELL : EXIT_FINE;
}

/* --- what is left behind -------------------------------------------------------------------- */

void fence_peer_lift(const char *root, const char *volume, const char *secondary)
{
	if (!fence_peer_is_claimed(root, volume, NULL) || (secondary && fence_peer_is_claimed(root, volume, secondary)))
		return;
	struct report report = REPORT_NULL;
	if (ha_cib_remove("constraints", "rsc_location", ha_name(HA_FENCE, volume).s, &report) == 0)
		event_log_action(root, "lift", volume, "%s: both replicas are up to date again; either node may use it",
				 volume);
	report_flush(&report);
}

/* Whoever has claimed it already keeps it: the home does so for a birth. */
static void claim_alone(struct health_facts *health, const char *root, const char *volume)
{
	if (fence_peer_is_claimed(root, volume, NULL))
		return;
	probe_corosync(root, health);
	if (health->quorate != FACT_YES)
		return;
	struct report report = REPORT_NULL;
	if (make_claim(volume, health->cluster->node[health->node - 1].name, health->ring, &report) == 0)
		event_log_action(root, "claim", volume,
				 "%s: its other replica is lost; only this node may use the volume until both replicas "
				 "are up to date",
				 volume);
	report_flush(&report);
}

/* Before Pacemaker has this score, the claim would demote the volume here, and its guests would reboot. */
static bool is_spared(const char *node, const char *volume)
{
	struct ha_state state;
	ha_state_read(&state);
	const char *score = ha_attribute(&state, node, ha_name(HA_ATTR_SCORE, volume).s);
	const bool spared = score && strtol(score, NULL, 10) == HA_SCORE_DISKLESS;
	ha_state_free(&state);
	return spared;
}

/*
 * A failed array may be read again one day, and cannot be marked as outdated now. A claim of this node, from a resync
 * that had just ended, is replaced: it would keep the volume from moving.
 */
static void claim_for_peer(struct health_facts *health, const char *root, const struct cluster_volume *plan)
{
	const struct cluster_node *node = health->cluster->node;
	const char *volume = plan->name, *peer = node[cluster_peer(plan, health->node) - 1].name;
	if (fence_peer_is_claimed(root, volume, peer))
		return;
	probe_corosync(root, health);
	if (health->quorate != FACT_YES || !is_spared(node[health->node - 1].name, volume))
		return;
	struct report report = REPORT_NULL;
	char *xml = fence_peer_constraint_sparing(volume, peer);
	if (ha_cib_put("constraints", xml, &report) == 0 && ha_cib_outrank(health->ring, &report) == 0)
		event_log_action(root, "claim", volume,
				 "%s: its replica here is lost; only %s may take the volume over until both replicas "
				 "are up to date",
				 volume, peer);
	report_flush(&report);
	free(xml);
}

int fence_peer_yield(const struct self *self, const char *root, int minor)
{
	const struct cluster_volume *volume = self_volume(self, minor);
	const char *peer = self->cluster.node[cluster_peer(volume, self->node) - 1].name;
	struct report report = REPORT_NULL;
	struct health_facts health = self_facts(self);
	probe_corosync(root, &health);
	const int result = health.quorate == FACT_YES ? make_claim(volume->name, peer, health.ring, &report) : -1;
	report_flush(&report);
	return result < 0 ? -1 : 0;
}

static void thaw(const struct self *self, const char *root, const char *volume)
{
	struct fence_work work;
	if (!begin(&work, self, root, volume))
		return;
	struct fence_peer_verdict verdict = find_answer(&work, TIDY_PATIENCE);
	if ((verdict.status == FENCE_PEER_OUTDATED || verdict.status == FENCE_PEER_FENCED) &&
	    drbdadm("resume-io", volume))
		event_log_action(root, "thaw", volume, "%s is thawed: %s", volume, verdict.text);
}

void fence_peer_tidy(const struct self *self, const char *root)
{

	struct health_facts health = self_facts(self);
	for (int minor = 0; minor < 2; minor++) {
		/* Each time: what was done for the first one may have taken long, and the other half be lost since. */
		gather_volumes(&health, root);
		const struct cluster_volume *plan = health_volume_plan(&health, minor);
		const char *volume = plan->name;
		const struct drbd_state *d = &health.volume[minor];
		if (!cluster_fails_over(&self->cluster)) {
			/* Nobody is asked there, and nobody claims. But a third node may have been removed. */
			if (fence_peer_is_over(d, minor == MINOR_OWN))
				fence_peer_lift(root, volume, NULL);
			continue;
		}
		if (fence_peer_is_over(d, minor == MINOR_OWN) && !volume_is_being_born(root, volume)) {
			int peer = cluster_peer(plan, self->node);
			fence_peer_lift(root, volume,
					d->role == ROLE_PRIMARY ? self->cluster.node[peer - 1].name : NULL);
			/* Was the other half lost meanwhile, and a claim lifted that was made since? */
			gather_volumes(&health, root);
			if (d->role == ROLE_PRIMARY && d->connection < DRBD_CONNECTED)
				claim_alone(&health, root, volume);
		} else if (fence_peer_is_alone(d))
			claim_alone(&health, root, volume);
		else if (drbd_is_diskless_primary(d))
			claim_for_peer(&health, root, plan);
		else if (fence_peer_is_frozen(d))
			thaw(self, root, volume);
	}
}
