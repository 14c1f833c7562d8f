/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What each node has proven of itself (plan/health/proof.h). All nodes get all proofs, so their findings agree. */
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/text.h"
#include "plan/check/evaluation.h"

/* seconds: for how long it has been so. */
static struct finding *of_node(struct evaluation *e, struct finding *f, int node, unsigned seconds)
{
	finding_set(&f->node, "%s", node_name(e, node));
	finding_set(&f->run_on, "%s", node_name(e, node));
	f->since = e->facts->date && seconds ? e->facts->date - seconds : 0;
	return f;
}

static bool has_failed(const struct probe_result *probe)
{
	return probe->last == PROBE_FAILED && probe->waiting < PROOF_HUNG;
}

static void found_root(struct evaluation *e, int node, const struct probe_result *probe)
{
	const char *name = node_name(e, node);
	struct finding *f = found(e, CHECK_ROOT_HANGS, "", "the root file system of %s %s", name,
				  has_failed(probe) ? "fails" : "hangs");
	finding_set(&f->effect, "its guests may still run, but the next failure can stop all guests");
	finding_set(&f->text, "%s; shut its guests down from within; then, to reset it, run: stonith_admin --reboot %s",
		    f->text, name);
	finding_remedy(f, "stonith_admin --reboot %s", name);
	finding_set(&of_node(e, f, node, probe->waiting)->run_on, "%s", "");
}

static void found_array(struct evaluation *e, int node, enum probe which, const struct probe_result *probe)
{
	const struct cluster *cluster = e->facts->cluster;
	const int volume = which == PROBE_OWN ? cluster->node[node - 1].own : cluster->node[node - 1].copy;
	const char *array = which == PROBE_OWN ? "own" : "copy", *name = cluster->volume[volume - 1].name;
	const int user = e->facts->ha.volume[volume - 1].promoted;
	struct finding *f = found(e, CHECK_ARRAY_HANGS, array, "the disks of %s %s below %s (array %s)",
				  node_name(e, node), has_failed(probe) ? "fail" : "hang", name, array);
	if (user && user != node)
		finding_set(&f->effect, "the guests of %s go on without a mirror, on %s", name, node_name(e, user));
	finding_offer(of_node(e, f, node, probe->waiting), "to see which disk it is", "journalctl -k -e");
}

static void check_probes(struct evaluation *e, int node)
{
	const struct probe_result *probe = e->facts->proof[node - 1].probe;
	const char *name = node_name(e, node);
	bool pending = false;
	for (enum probe which = 0; which < PROBES; which++) {
		const enum proof_state state = health_probe_state(e->facts, node, which);
		pending |= state == PROOF_UNKNOWN;
		if (state == PROOF_BAD && which == PROBE_ROOT)
			found_root(e, node, &probe[which]);
		else if (state == PROOF_BAD && which == PROBE_LIBVIRT)
			finding_offer(
				of_node(e,
					found(e, CHECK_LIBVIRT_HANGS, "",
					      "libvirt on %s does not answer, so no guest can start or stop there",
					      name),
					node, probe[which].waiting),
				"to restart it while the guests go on", "systemctl restart libvirtd");
		else if (state == PROOF_BAD)
			found_array(e, node, which, &probe[which]);
	}
	if (pending)
		of_node(e, found(e, CHECK_PROOF_PENDING, "", "%s has not yet proven that it could take over", name),
			node, 0);
}

static void check_memory(struct evaluation *e, int node)
{
	const unsigned *sample = e->facts->proof[node - 1].sample;
	if (!sample[SAMPLE_LOW])
		return;
	struct finding *f = found(e, CHECK_MEMORY_LOW, "", "%s is short of memory (%u MiB are left)",
				  node_name(e, node), sample[SAMPLE_MEMORY]);
	finding_set(&f->effect, "it cannot take guests over, and may have to kill one of its own");
	of_node(e, f, node, 0);
}

/* Each write waits for both replicas, so the node's two volumes suffer, wherever they are in use. */
static void check_disk(struct evaluation *e, int node)
{
	const struct cluster *cluster = e->facts->cluster;
	const struct slow_disk *disk = &e->facts->proof[node - 1].slow;
	if (!*disk->name)
		return;
	struct finding *f = found(e, CHECK_DISK_SLOW, disk->name,
				  "disk %s%s%s%s of %s is slow (%u ms for a request, the others %u)", disk->name,
				  *disk->serial ? " (serial " : "", disk->serial, *disk->serial ? ")" : "",
				  node_name(e, node), disk->milliseconds, disk->others);
	finding_set(&f->effect, "the guests of %s and %s wait for it",
		    cluster->volume[cluster->node[node - 1].own - 1].name,
		    cluster->volume[cluster->node[node - 1].copy - 1].name);
	finding_set(&f->text, "%s; replace it; to take it out now, run on %s: ringctl disk fail %s", f->text,
		    node_name(e, node), disk->name);
	finding_remedy(of_node(e, f, node, 0), "ringctl disk fail %s", disk->name);
}

static void check_cable(struct evaluation *e, const struct cluster_cable *cable)
{
	const struct cable_quality *worst = NULL;
	bool avoided = false;
	char number[12], fault[48];
	for (int end = 0; end < 2; end++) {
		const struct node_proof *proof = &e->facts->proof[cable->node[end] - 1];
		const struct cable_quality *seen = &proof->cable[cable->number - 1];
		if (proof_is_fresh(proof) && seen->state == CABLE_LOSSY && (!worst || seen->permille > worst->permille))
			worst = seen;
		avoided |= proof_is_fresh(proof) && seen->avoided;
	}
	if (!worst)
		return;
	snprintf(number, sizeof number, "%d", cable->number);
	text_fit(fault, sizeof fault, "%s",
		 worst->symptom == CABLE_FLAPS	      ? "keeps losing its carrier"
		 : worst->symptom == CABLE_CRC_ERRORS ? "damages frames"
						      : "loses frames");
	struct finding *f = found(e, CHECK_CABLE_LOSSY, number, "cable %s between %s and %s %s", number,
				  node_name(e, cable->node[0]), node_name(e, cable->node[1]), fault);
	if (worst->symptom == CABLE_LOSES_FRAMES && worst->permille)
		finding_set(&f->text, "%s (%u.%u %% of round trips)", f->text, worst->permille / 10,
			    worst->permille % 10);
	finding_set(&f->effect, avoided ? "the traffic takes another way, so guests do not notice"
					: "there is no other good way, so guests write more slowly");
	involve(e, involve(e, f, cable->node[0]), cable->node[1]);
}

/* True if that node is in the cluster, and its sample has the bit for this number. */
static bool reports(const struct health_facts *facts, int node, enum sample set, int number)
{
	const struct node_proof *proof = &facts->proof[node - 1];
	return proof_is_fresh(proof) && facts->member[node - 1] != FACT_NO && proof->sample[set] >> (number - 1) & 1;
}

static void check_mirror(struct evaluation *e, const struct cluster_volume *v)
{
	if (!reports(e->facts, v->home, SAMPLE_FLAPPING, v->number) &&
	    !reports(e->facts, v->standby, SAMPLE_FLAPPING, v->number))
		return;
	struct finding *f =
		found(e, CHECK_REPLICA_FLAPPING, v->name, "the mirror of %s between %s and %s keeps reconnecting",
		      v->name, node_name(e, v->home), node_name(e, v->standby));
	finding_set(&f->effect, "each time its guests pause, and cannot fail over for a while");
	involve(e, involve(e, f, v->home), v->standby);
}

static bool loses_pings(const struct health_facts *facts, int from, int to)
{
	return reports(facts, from, SAMPLE_LAN, to) && facts->member[to - 1] != FACT_NO;
}

/* Per mille of the round trips; 0: unknown, because nodes of 0.6.0 send no figure. */
static unsigned worst_lan_loss(const struct health_facts *facts)
{
	unsigned worst = 0;
	for (int from = 1; from <= facts->cluster->n; from++)
		for (int to = 1; to <= facts->cluster->n; to++)
			if (loses_pings(facts, from, to))
				worst = MAX(worst, facts->proof[from - 1].sample[SAMPLE_LAN_LOSS]);
	return worst;
}

/* A node is to blame if two or more ways are lossy, and all of them end at it. */
static void check_lan(struct evaluation *e)
{
	const struct health_facts *facts = e->facts;
	struct text between = TEXT_NULL;
	unsigned ways = 0, ends[NODES_MAX] = {0};
	int blamed = 0;
	for (int a = 1; a <= facts->cluster->n; a++)
		for (int b = a + 1; b <= facts->cluster->n; b++)
			if (loses_pings(facts, a, b) || loses_pings(facts, b, a)) {
				text_add(&between, "%s%s and %s", ways ? ", " : "", node_name(e, a), node_name(e, b));
				ways++;
				ends[a - 1]++;
				ends[b - 1]++;
			}
	for (int node = 1; node <= facts->cluster->n; node++)
		if (ways > 1 && ends[node - 1] == ways)
			blamed = node;
	if (!ways)
		return;
	struct finding *f = blamed ? found_with(e, blamed, CHECK_LAN_LOSSY, node_name(e, blamed),
						"the LAN port of %s loses frames", node_name(e, blamed))
				   : found(e, CHECK_LAN_LOSSY, "", "the LAN loses frames between %s", between.s);
	const unsigned loss = worst_lan_loss(facts);
	if (loss)
		finding_set(&f->text, "%s (%u.%u %% of round trips)", f->text, loss / 10, loss % 10);
	text_free(&between);
}

/* --- the same on all nodes ---------------------------------------------------------------- */

static int nodes_with_profile(const struct health_facts *facts, const char *id)
{
	int count = 0;
	for (int i = 0; i < facts->cluster->n; i++)
		count += proof_is_fresh(&facts->proof[i]) && strcmp(facts->proof[i].profile_id, id) == 0;
	return count;
}

/* The node with the latest revision. Nodes that only media have set up have no history; then the majority counts. */
static int newest_profile(const struct health_facts *facts)
{
	const struct node_proof *best = NULL;
	for (const struct node_proof *p = facts->proof; p < facts->proof + facts->cluster->n; p++)
		if (proof_is_fresh(p) &&
		    (!best || p->profile_time > best->profile_time ||
		     (p->profile_time == best->profile_time &&
		      nodes_with_profile(facts, p->profile_id) > nodes_with_profile(facts, best->profile_id))))
			best = p;
	return best ? (int)(best - facts->proof) + 1 : facts->node;
}

/* Any node can do that. */
static void offer_apply(struct evaluation *e, struct finding *f, int node)
{
	finding_set(&of_node(e, f, node, 0)->run_on, "%s", "");
	if (f->check == CHECK_RELEASE_OLDER)
		escalate_after(e, ONE_WEEK, f);
	if (f->check != CHECK_PROFILE_CHANGING)
		finding_remedy(f, "ringlet here apply%s", f->check == CHECK_RELEASE_OLDER ? " --release" : "");
}

/* No apply mends it, and guests cannot migrate to it, so it is a warning at once. */
static void found_too_old(struct evaluation *e, int node)
{
	struct finding *f =
		found(e, CHECK_RELEASE_OLDER, "",
		      "%s runs release %s, which is too old for this cluster; reinstall its system from a new medium",
		      node_name(e, node), e->facts->proof[node - 1].release);
	of_node(e, f, node, 0)->urgency = URGENCY_WARNING;
	f->flags |= CHECK_ALLOWS_WORK;
}

static void check_versions(struct evaluation *e, int node)
{
	const struct node_proof *all = e->facts->proof, *own = &all[node - 1];
	const char *name = node_name(e, node);
	const int profile = newest_profile(e->facts);
	int release = node;
	bool applying = false;
	for (int i = 0; i < e->facts->cluster->n; i++) {
		if (!proof_is_fresh(&all[i]))
			continue;
		release = strverscmp(all[i].release, all[release - 1].release) > 0 ? i + 1 : release;
		applying |= all[i].applying;
	}
	if (release != node && proof_names_old_release(own))
		found_too_old(e, node);
	else if (release != node)
		offer_apply(e,
			    found(e, CHECK_RELEASE_OLDER, "",
				  "%s runs an older release (%s) than %s (%s); to upgrade it, run: ringlet apply", name,
				  own->release, node_name(e, release), all[release - 1].release),
			    node);
	if (strcmp(own->profile_id, all[profile - 1].profile_id) != 0)
		offer_apply(e,
			    found(e, applying ? CHECK_PROFILE_CHANGING : CHECK_PROFILE_OLDER, "",
				  "%s runs %s profile than %s, so its logins, backups and alarms may differ%s", name,
				  own->profile_time < all[profile - 1].profile_time ? "an older" : "another",
				  node_name(e, profile),
				  applying ? "" : "; if it does not catch up in minutes, run: ringlet apply"),
			    node);
}

static void found_silent(struct evaluation *e, int node)
{
	const struct node_proof *proof = &e->facts->proof[node - 1];
	struct finding *f =
		found(e, CHECK_PROOF_MISSING, "", "%s does not prove that it could take over", node_name(e, node));
	finding_offer(of_node(e, f, node, proof->received ? proof->age : 0), "to see why",
		      "systemctl status " PROOF_SERVICE);
}

/* This node's own service is the one that hears the others. Nodes outside the cluster have their finding. */
void check_proofs(struct evaluation *e)
{
	const struct health_facts *facts = e->facts;
	if (!proof_is_fresh(&facts->proof[facts->node - 1])) {
		found_silent(e, facts->node);
		return;
	}
	for (int node = 1; node <= facts->cluster->n; node++) {
		const bool fresh = proof_is_fresh(&facts->proof[node - 1]);
		if (fresh && (node == facts->node || facts->member[node - 1] == FACT_YES)) {
			check_probes(e, node);
			check_memory(e, node);
			check_disk(e, node);
			check_versions(e, node);
		} else if (facts->pacemaker && health_joined(facts, node)) {
			found_silent(e, node);
		}
	}
	for (int i = 0; i < facts->cluster->cables; i++)
		check_cable(e, &facts->cluster->cable[i]);
	for (int i = 0; i < facts->cluster->n; i++)
		check_mirror(e, &facts->cluster->volume[i]);
	check_lan(e);
}
