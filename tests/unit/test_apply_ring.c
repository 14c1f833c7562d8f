/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * A node is added to, or removed from, rings of every size. The steps are carried out on a model of the nodes, which
 * is judged after each act. They are cut off after each act, too, with or without a power cut; the steps that follow
 * from what is left must lead on, and back. With THOROUGH=1 each way is tried after each file of each node, which
 * takes minutes.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "plan/apply/apply_steps.h"
#include "planned.h"

#define KEY "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHJg0hlEc5bDLfE0aLGlXeJAcl8RyqsnOReg7ea+vr8X a@b"
#define ID "11111111-2222-4333-8444-555555555555"
#define GIB (1ULL << 30)
#define NEWBORN 0
#define ERASED (-1)

/* --- two rings --------------------------------------------------------------------------------------- */

struct ring {
	struct profile profile;
	struct cluster cluster;
	struct file_list files[NODES_MAX];
};

static struct ring rings[2], *const small = &rings[0], *const large = &rings[1];
static int moved, home, keeper, last;
static bool thorough;

static void ring_make(struct ring *ring, int n, const char *more)
{
	struct text text = TEXT_NULL;
	text_add(&text, "[cluster]\nname = c\nnetwork = 192.0.2.0/24\nssh-key = " KEY "\n%s", more);
	struct secrets secrets = {.cluster_ssh_public = "ssh-ed25519 AAAAcluster", .node_count = n};
	char names[NODES_MAX][16], keys[NODES_MAX][32];
	for (int i = 0; i < n; i++) {
		snprintf(secrets.node[i].name = names[i], sizeof names[i], "n%d", i + 1);
		snprintf(secrets.node[i].ssh_host_public = keys[i], sizeof keys[i], "ssh-ed25519 AAAA%d", i);
		text_add(&text, "[node %s]\naddress = 192.0.2.%d\n", names[i], i + 1);
	}
	*ring = (struct ring){0};
	plan_text(&ring->cluster, &ring->profile, ID, text.s);
	for (int k = 1; k <= n; k++)
		node_files(&ring->files[k - 1], &ring->cluster, &secrets, k, NULL);
	text_free(&text);
}

static void rings_make(int n, const char *of_small, const char *of_large)
{
	ring_make(small, n, of_small);
	ring_make(large, n + 1, of_large);
	last = n + 1;
	moved = home = large->cluster.node[n].copy;
	keeper = small->cluster.volume[moved - 1].standby;
}

static void rings_free(void)
{
	for (int r = 0; r < 2; r++) {
		profile_free(&rings[r].profile);
		for (int i = 0; i < NODES_MAX; i++)
			file_list_free(&rings[r].files[i]);
	}
}

/* --- the model --------------------------------------------------------------------------------------- */

static struct world {
	struct machine {
		struct file_list files;
		int list;	 /* the number of nodes that its running Corosync knows; 0: it is stopped */
		int holds[2];	 /* by minor: the volume whose data are in the array, NEWBORN or ERASED */
		int attached[2]; /* as which volume; 0: not */
		bool complete;	 /* its copy has all of the moved volume, as of some time */
	} node[NODES_MAX + 1];	 /* by number */
	bool maintenance, primary, pacemaker_has_last, last_is_dead;
	int acts, cut; /* how many were done; after how many it is cut off */
} w;

static void file_remove(struct file_list *list, const char *path)
{
	struct file *file = (struct file *)file_find(list, path);
	if (!file)
		return;
	free(file->path);
	free(file->content);
	free(file->target);
	*file = list->files[--list->count];
}

static void files_copy(struct file_list *to, const struct file_list *from)
{
	to->count = from->count;
	to->files = xcalloc(from->count + 1, sizeof *to->files);
	for (size_t i = 0; i < from->count; i++) {
		struct file *f = memcpy(&to->files[i], &from->files[i], sizeof *f);
		f->path = xstrdup(f->path);
		f->target = f->target ? xstrdup(f->target) : NULL;
		f->content = f->content ? memcpy(xmalloc(f->length + 1), f->content, f->length + 1) : NULL;
	}
}

static const char *resource(int node, int volume)
{
	char path[32];
	snprintf(path, sizeof path, "/etc/drbd.d/r%d.res", volume);
	const struct file *file = file_find(&w.node[node].files, path);
	return file ? file->content : NULL;
}

static int listed(int node)
{
	const struct file *file = file_find(&w.node[node].files, APPLY_COROSYNC);
	int count = 0;
	for (const char *at = file ? file->content : ""; (at = strstr(at, "nodeid:")); at++)
		count++;
	return count;
}

static void attach(int node)
{
	for (int v = 1; v <= last; v++)
		if (resource(node, v)) {
			assert_true(!w.node[node].attached[v != node] || w.node[node].attached[v != node] == v);
			w.node[node].attached[v != node] = v;
		}
}

static int peer_of_home(void)
{
	char name[16];
	snprintf(name, sizeof name, "on n%d {", last);
	int peer = strstr(resource(home, moved), name) ? last : keeper;
	return w.node[peer].attached[MINOR_COPY] == moved && !(peer == last && w.last_is_dead) ? peer : 0;
}

static bool has_quorum(int list)
{
	int votes = 0;
	bool first = false;
	for (int k = 1; k <= last; k++)
		if (w.node[k].list == list || listed(k) == list) {
			votes++;
			first = first || k == 1;
		}
	return 2 * votes > list || (2 * votes == list && (first || list == 2));
}

static void judge(void)
{
	assert_false(has_quorum(last - 1) && has_quorum(last));
	for (int k = 1; k <= last; k++) {
		const struct machine *m = &w.node[k];
		assert_true(k == last || m->holds[MINOR_OWN] == k);
		assert_true(k == last || w.maintenance || (m->list && listed(k) == m->list));
		for (int v = 1; v <= last; v++)
			assert_true(!resource(k, v) || m->holds[v != k] == v || m->holds[v != k] == NEWBORN);
	}
}

static void power_cut(void)
{
	for (int k = 1; k <= last; k++) {
		w.node[k].list = listed(k);
		w.node[k].attached[0] = w.node[k].attached[1] = 0;
		attach(k);
	}
	w.primary = !w.maintenance;
}

static void world_make(const struct ring *from)
{
	w = (struct world){.pacemaker_has_last = from == large};
	for (int k = 1; k <= last; k++) {
		bool is_new = k > from->cluster.n;
		files_copy(&w.node[k].files, is_new ? &large->files[k - 1] : &from->files[k - 1]);
		w.node[k].holds[MINOR_OWN] = is_new ? NEWBORN : k;
		w.node[k].holds[MINOR_COPY] = is_new ? NEWBORN : from->cluster.node[k - 1].copy;
		w.node[k].complete = w.node[k].holds[MINOR_COPY] == moved;
	}
	power_cut();
}

static void world_free(void)
{
	for (int k = 1; k <= last; k++)
		file_list_free(&w.node[k].files);
}

/* --- acts -------------------------------------------------------------------------------------------- */

static void erase(int node, int minor, bool with_metadata)
{
	struct machine *m = &w.node[node];
	assert_int_equal(m->attached[minor], 0);
	m->holds[minor] = with_metadata ? NEWBORN : ERASED;
	m->complete = m->complete && minor == MINOR_OWN;
}

static void run(int node, struct json_object *act, const struct ring *to)
{
	struct machine *m = &w.node[node];
	struct json_object *argv = json_member(act, "argv", json_type_array);
	struct text line = TEXT_NULL;
	int volume;
	if (file_find(&m->files, json_string(act, "unless")))
		return;
	for (size_t i = 0; i < json_object_array_length(argv); i++)
		text_add(&line, "%s ", json_object_get_string(json_object_array_get_idx(argv, i)));
	if (strstr(line.s, "maintenance-mode")) {
		assert_true(m->list);
		w.maintenance = strstr(line.s, "--update");
		w.primary = w.primary || !w.maintenance;
		for (int k = 1; k <= to->cluster.n && !w.maintenance; k++)
			assert_int_equal(w.node[k].list, to->cluster.n);
	} else if (strstr(line.s, "stop ") && (strstr(line.s, "pacemaker") || strstr(line.s, "corosync"))) {
		assert_true(w.maintenance);
		m->list = 0;
	} else if (strstr(line.s, "start corosync")) {
		m->list = m->list ? m->list : listed(node);
	} else if (sscanf(line.s, "drbdsetup down r%d", &volume) == 1) {
		assert_true(volume == last || node != volume);
		if (m->attached[volume != node] == volume)
			m->attached[volume != node] = 0;
	} else if (starts_with(line.s, "drbdadm adjust") || strstr(line.s, " ringlet-volumes")) {
		assert_true(node == last || !strstr(line.s, "ringlet-volumes"));
		attach(node);
	} else if (starts_with(line.s, "wipefs") || starts_with(line.s, "drbdmeta")) {
		/* The old replica is kept until the new one is complete. */
		assert_true(node != keeper || to == small || w.node[last].complete);
		erase(node, strstr(line.s, "/own") ? MINOR_OWN : MINOR_COPY, strstr(line.s, "create-md"));
	} else if (strcmp(json_string(act, "has"), "UpToDate/UpToDate") == 0) {
		assert_true(peer_of_home() && w.node[peer_of_home()].complete);
	}
	text_free(&line);
}

static void tell_pacemaker(struct json_object *act)
{
	char clone[32], id[32];
	snprintf(clone, sizeof clone, "<clone id=\"r%d-clone\"", last);
	snprintf(id, sizeof id, "\nr%d-clone\n", last);
	if (strstr(json_string(act, "remove"), id)) {
		assert_true(w.maintenance);
		w.pacemaker_has_last = false;
	}
	if (strstr(json_string(act, "merge"), clone)) {
		assert_non_null(resource(keeper, last));
		w.pacemaker_has_last = true;
	}
}

/* Most files are all the same to the steps. */
static bool has_changed(const struct world *before, int node, const char *path)
{
	const struct machine *was = &before->node[node], *is = &w.node[node];
	if (*path)
		return thorough || ends_with(path, ".res") || ends_with(path, "/corosync.conf") ||
		       ends_with(path, "/hosts") || strcmp(path, APPLY_PROFILE) == 0 || starts_with(path, "/var/");
	return was->list != is->list || memcmp(was->holds, is->holds, sizeof is->holds) != 0 ||
	       memcmp(was->attached, is->attached, sizeof is->attached) != 0 || before->maintenance != w.maintenance ||
	       before->pacemaker_has_last != w.pacemaker_has_last;
}

static void carry_out(int node, struct json_object *manifest, const struct ring *to);

/* What is done at once may be done in any order. */
static void on_others(struct json_object *act, const struct ring *to) /* NOLINT(misc-no-recursion) */
{
	struct json_object *nodes = json_member(act, "nodes", json_type_array);
	size_t count = json_object_array_length(nodes);
	for (size_t i = 0; i < count; i++) {
		struct json_object *other = json_object_array_get_idx(nodes, w.cut % 2 ? count - 1 - i : i);
		const char *name = json_string(other, "name");
		assert_true(w.acts == w.cut || strstr(file_find(&w.node[1].files, "/etc/hosts")->content, name));
		assert_false(name[1] - '0' == last && w.last_is_dead);
		carry_out(name[1] - '0', json_member(other, "manifest", json_type_object), to);
	}
}

static void carry_out(int node, struct json_object *manifest, const struct ring *to) /* NOLINT(misc-no-recursion) */
{
	struct json_object *acts = json_member(manifest, "acts", json_type_array);
	for (size_t i = 0; i < json_object_array_length(acts) && w.acts != w.cut; i++) {
		struct json_object *act = json_object_array_get_idx(acts, i);
		struct json_object *names = json_member(act, "names", json_type_array);
		const char *name = json_string(act, "act");
		const struct world before = w;
		if (*json_string(act, "path"))
			file_remove(&w.node[node].files, json_string(act, "path"));
		if (strcmp(name, "on") == 0) {
			on_others(act, to);
			continue;
		}
		if (strcmp(name, "put") == 0)
			assert_int_equal(manifest_file_read(&w.node[node].files, act), 0);
		if (strcmp(name, "run") == 0)
			run(node, act, to);
		if (strcmp(name, "cib") == 0)
			tell_pacemaker(act);
		for (size_t k = 1; names && k <= json_object_array_length(names); k++)
			assert_true(w.node[k].list && w.node[k].list == w.node[1].list);
		if (!has_changed(&before, node, json_string(act, "path")))
			continue;
		judge();
		w.acts += thorough || node == 1 || node == home || node == keeper || node == last;
	}
}

/* --- runs of ringlet apply ---------------------------------------------------------------------------- */

static const struct ring *ring_of(const struct cluster *cluster)
{
	return cluster->n == last ? large : small;
}

static void look(struct apply_nodes *nodes, const struct ring *to, struct report *report)
{
	*nodes = (struct apply_nodes){.cluster = &to->cluster};
	for (int i = 0; i < to->cluster.n; i++) {
		struct apply_node *node = &nodes->node[i];
		node->node = &to->cluster.node[i];
		node->release.has = xstrdup("1");
		files_copy(&node->now, &w.node[i + 1].files);
		files_copy(&node->next, &to->files[i]);
		profile_read_text(&node->profile, "there", apply_node_file(node, APPLY_PROFILE), report);
		cluster_plan(&node->cluster, &node->profile, ID, report);
		apply_allowed(&node->cluster, &to->cluster, report);
		nodes->ring.node[i] =
			(struct apply_ring_node){.own_size = GIB, .copy_size = GIB, .volume_size = GIB / 2};
	}
	apply_ring_find(nodes, report);
	for (int i = 0; i < to->cluster.n; i++) {
		files_copy(&nodes->node[i].old, &ring_of(apply_ring_old(nodes, i + 1))->files[i]);
		apply_node_compare(nodes, &nodes->node[i], NULL, false, report);
	}
	nodes->ring.last_answers = nodes->node[0].cluster.n == last && !w.last_is_dead;
	nodes->ring.node[home - 1].own =
		(struct drbd_state){.role = w.primary ? ROLE_PRIMARY : ROLE_SECONDARY,
				    .peer_role = peer_of_home() ? ROLE_SECONDARY : ROLE_UNKNOWN,
				    .disk = w.primary || peer_of_home() ? DISK_UP_TO_DATE : DISK_CONSISTENT};
}

static void plan(struct apply_steps *steps, const struct ring *to)
{
	struct apply_nodes nodes;
	struct report report = REPORT_NULL;
	look(&nodes, to, &report);
	apply_steps(steps, &nodes, &report);
	if (report.errors) {
		report_print(&report, stderr, false);
		fail_msg("refused on the way to %d nodes, after %d acts", to->cluster.n, w.acts);
	}
	apply_nodes_free(&nodes);
	report_free(&report);
}

/* False: it was cut off. */
static bool walk(const struct apply_steps *steps, const struct ring *to, int cut)
{
	w.acts = 0;
	w.cut = cut;
	for (size_t i = 0; i < steps->count && w.acts != cut; i++) {
		const struct apply_step *step = &steps->step[i];
		if (step->manifest)
			carry_out(step->node, step->manifest, to);
		if (step->kind != APPLY_STEP_MIRROR)
			continue;
		assert_int_equal(peer_of_home(), to->cluster.volume[moved - 1].standby);
		w.node[peer_of_home()].holds[MINOR_COPY] = moved;
		w.node[peer_of_home()].complete = true;
	}
	return w.acts != cut;
}

static void is_as_installed(const struct ring *to)
{
	assert_false(w.maintenance);
	assert_int_equal(w.pacemaker_has_last, to == large);
	for (int k = 1; k <= to->cluster.n; k++) {
		const struct file_list *wanted = &to->files[k - 1];
		assert_int_equal(w.node[k].list, to->cluster.n);
		assert_int_equal(w.node[k].attached[MINOR_COPY], to->cluster.node[k - 1].copy);
		assert_int_equal(w.node[k].files.count, wanted->count);
		for (size_t i = 0; i < wanted->count; i++) {
			const struct file *has = file_find(&w.node[k].files, wanted->files[i].path);
			assert_non_null(has);
			if (has->content)
				assert_string_equal(has->content, wanted->files[i].content);
		}
	}
}

static void apply(const struct ring *to)
{
	struct apply_steps steps;
	plan(&steps, to);
	assert_true(walk(&steps, to, -1));
	apply_steps_free(&steps);
	is_as_installed(to);
}

/* Of the four ways to go on after a cut, each cut tries one, and which one differs from ring to ring. */
static void cut_after_each_act(const struct ring *from, const struct ring *to, int turn)
{
	struct apply_steps steps;
	world_make(from);
	plan(&steps, to);
	for (int cut = 1; !walk(&steps, to, cut); cut++) {
		int way = (cut + turn) % 4;
		if (way & 1)
			power_cut();
		apply(way & 2 ? from : to);
		world_free();
		world_make(from);
	}
	is_as_installed(to);
	world_free();
	apply_steps_free(&steps);
}

static void every_cut_of_every_ring(void **state)
{
	const char *seed = getenv("RINGLET_SEED");
	(void)state;
	thorough = getenv("THOROUGH");
	for (int n = NODES_MIN; n < NODES_MAX; n++)
		for (int next = 0; next < 2; next++)
			for (int turn = 0; turn < (thorough ? 4 : 1) && (thorough || n % 2 == next); turn++) {
				const char *standby = next ? "standby = next\n" : "";
				int first = turn + n + 2 * next + (seed ? (int)strtol(seed, NULL, 10) : 0);
				rings_make(n, standby, standby);
				cut_after_each_act(small, large, first);
				cut_after_each_act(large, small, first);
				rings_free();
			}
}

static void a_removed_node_comes_back_and_a_dead_one_goes(void **state)
{
	(void)state;
	rings_make(2, "[ha]\nquorum-device = 192.0.2.9\nquorum-tls = off\n[cables]\ncount = 1\n", "");
	world_make(large);
	apply(small);
	power_cut();
	apply(large);
	w.last_is_dead = true;
	apply(small);
	world_free();
	rings_free();
}

/* --- refusals and words -------------------------------------------------------------------------------- */

static void is_refused(struct apply_nodes *nodes, struct report *report, const char *words)
{
	struct apply_steps steps;
	assert_int_equal(apply_steps(&steps, nodes, report), 1);
	assert_int_equal(report->errors, 1);
	if (!strstr(report->messages[report->count - 1].text, words))
		fail_msg("%s", report->messages[report->count - 1].text);
	apply_steps_free(&steps);
	apply_nodes_free(nodes);
	report_free(report);
}

static void what_would_risk_data_is_refused(void **state)
{
	struct apply_nodes nodes;
	struct report report = REPORT_NULL;
	(void)state;
	rings_make(2, "", "");
	world_make(small);
	look(&nodes, large, &report);
	nodes.ring.node[2].copy_size = GIB / 2;
	is_refused(&nodes, &report, "has room for a replica of 511");
	look(&nodes, large, &report);
	nodes.ring.node[1].own.peer_role = ROLE_PRIMARY;
	is_refused(&nodes, &report, "ringctl home r2");
	look(&nodes, large, &report);
	nodes.ring.node[0].own.disk = DISK_DISKLESS;
	is_refused(&nodes, &report, "not known to be up to date");
	look(&nodes, large, &report);
	nodes.ring.node[1].complaint = xstrdup("a disk is missing");
	is_refused(&nodes, &report, "is not healthy: a disk is missing");
	look(&nodes, large, &report);
	nodes.node[0].release.comes = true;
	is_refused(&nodes, &report, "Apply the profile with its 2 nodes first");
	struct apply_steps steps;
	plan(&steps, large);
	struct apply_steps before_the_copy = {.step = steps.step};
	while (steps.step[before_the_copy.count].kind != APPLY_STEP_MIRROR)
		before_the_copy.count++;
	walk(&before_the_copy, large, -1);
	apply_steps_free(&steps);
	file_remove(&w.node[home].files, FILES_RING);
	look(&nodes, large, &report);
	is_refused(&nodes, &report, "n2 may have the only data of r1");
	world_free();
	world_make(large);
	look(&nodes, small, &report);
	nodes.ring.guests = xstrdup("web, db");
	is_refused(&nodes, &report, "still has web, db");
	world_free();
	rings_free();
}

/* With five nodes, r3 faces the spare as well. The volume that gets a new replica has to run beside its old one. */
static void a_spare_turns_volumes(void **state)
{
	struct apply_nodes nodes;
	struct apply_steps steps;
	struct report report = REPORT_NULL;
	struct text text = TEXT_NULL;
	(void)state;
	rings_make(4, "[ha]\nspare = n4\n", "[ha]\nspare = n4\n");
	world_make(small);
	look(&nodes, large, &report);
	apply_spare_show(&text, &nodes);
	assert_string_equal(text.s,
			    "\nn4 stays the spare. No volume moves for that until you bring it home on a node\n"
			    "  r3 will prefer n2: ringctl home r3\n"
			    "  r2 shares n2 with another volume, so give it few guests; see: ringctl capacity\n");
	assert_int_equal(apply_steps(&steps, &nodes, &report), 0);
	const struct apply_step *first = steps.step;
	while (first->kind == APPLY_STEP_CHECK)
		first++;
	assert_non_null(strstr(json_object_to_json_string(first->manifest), "ringlet-stay-r3"));
	text_free(&text);
	apply_steps_free(&steps);
	apply_nodes_free(&nodes);
	apply(large);
	apply(small);
	world_free();
	rings_free();

	rings_make(3, "[ha]\nspare = n1\n", "[ha]\nspare = n1\n");
	world_make(small);
	look(&nodes, large, &report);
	nodes.ring.node[0].own.peer_role = ROLE_PRIMARY;
	is_refused(&nodes, &report, "has to be on n1 for this change. Apply the old profile without 'spare' first");
	world_free();
	rings_free();
}

/* Where drbdmeta begins the bitmap on an array of this size. */
static void metadata_take_their_room(void **state)
{
	(void)state;
	assert_int_equal(apply_ring_usable(GIB), 1073672192);
	assert_int_equal(apply_ring_usable(0), 0);
}

static void says(const struct ring *from, const struct ring *to, const char *wanted)
{
	struct apply_nodes nodes;
	struct report report = REPORT_NULL;
	struct text text = TEXT_NULL;
	world_make(from);
	look(&nodes, to, &report);
	nodes.ring.node[0].own_size = nodes.ring.node[to->cluster.n - 1].copy_size = 1000 * GIB;
	apply_ring_cabling(&text, &nodes.ring);
	apply_ring_volumes(&text, &nodes);
	assert_string_equal(text.s, wanted);
	text_free(&text);
	apply_nodes_free(&nodes);
	report_free(&report);
	world_free();
}

static void the_plan_names_the_plug_and_the_time(void **state)
{
	(void)state;
	rings_make(2, "", "");
	says(small, large,
	     "  unplug port to2-n2 of n1, whose cable leads to n2, and put that plug into n3\n"
	     "  add a cable between n3 and n1\n"
	     "  nothing fails over for some minutes, while the cluster's services restart\n"
	     "  r1 has one replica until it is copied to n3: 999.9 GiB, at least 2 h 42 min at 1000 Mbit/s\n"
	     "  n2 keeps its old replica until then; afterwards the new volume r3 takes its place\n");
	rings_free();
	rings_make(2, "[cables]\ncount = 1\n", "");
	says(large, small,
	     "  remove the cable between n3 and n1\n"
	     "  remove the cable between n2 and n3\n"
	     "  nothing fails over for some minutes, while the cluster's services restart\n"
	     "  r1 has one replica until it is copied to n2: 999.9 GiB, at least 2 h 42 min at 1000 Mbit/s\n"
	     "  r3 is erased. n3 is switched off, and keeps its old replica of r1\n"
	     "  two nodes without IPMI or a quorum device have no automatic failover\n");
	rings_free();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_removed_node_comes_back_and_a_dead_one_goes),
		cmocka_unit_test(what_would_risk_data_is_refused),
		cmocka_unit_test(a_spare_turns_volumes),
		cmocka_unit_test(metadata_take_their_room),
		cmocka_unit_test(the_plan_names_the_plug_and_the_time),
		cmocka_unit_test(every_cut_of_every_ring),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
