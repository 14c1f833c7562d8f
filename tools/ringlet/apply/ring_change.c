/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "apply_nodes.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node_send.h"
#include "plan/check/finding.h"
#include "plan/disk/node_ids.h"
#include "sys/host/probe_drbd.h"
#include "sys/os/await.h"

#define DRBD "/proc/drbd"
#define SIZES "/proc/partitions"
#define OWN "/dev/md/own"
#define COPY "/dev/md/copy"
#define STANDS_SECONDS 900 /* a standby may restart meanwhile */
#define POLL_SECONDS 5

/* --- the kernel's files ------------------------------------------------------------------------------ */

static const char *text_of(const struct file_list *files, const char *path)
{
	const struct file *file = file_find(files, path);
	return !file ? "" : file->target ? file->target : file->content;
}

/* device: its name, or a path that ends with it. */
static uint64_t size_of(const struct file_list *files, const char *device)
{
	const char *slash = strrchr(device, '/');
	char name[32];
	uint64_t kib;
	for (const char *line = text_of(files, SIZES); (line = strchr(line, '\n'));)
		if (sscanf(++line, "%*u %*u %" SCNu64 " %31s", &kib, name) == 2 &&
		    strcmp(name, slash ? slash + 1 : device) == 0)
			return kib << 10;
	return 0;
}

/* What DRBD gets of an array. */
static uint64_t room_of(const struct file_list *files, const char *array, const struct profile *profile)
{
	const uint64_t size = size_of(files, text_of(files, array));
	return size && profile->encrypt ? size - CRYPT_HEADER : size;
}

static int ask_kernel(struct apply_ring_node *facts, const struct node_ssh *ssh, const struct apply_node *node,
		      struct report *report)
{
	struct file_list files = FILE_LIST_NULL;
	int result = node_read(ssh, node, RUN_ARGV(DRBD, SIZES, OWN, COPY), &files, report);
	struct drbd_state minors[2];
	drbd_parse(text_of(&files, DRBD), minors, 2);
	facts->own = minors[MINOR_OWN];
	facts->volume_size = size_of(&files, "drbd0");
	facts->own_size = room_of(&files, OWN, &node->profile);
	facts->copy_size = room_of(&files, COPY, &node->profile);
	file_list_free(&files);
	return result;
}

/* --- ringctl status ---------------------------------------------------------------------------------- */

static void take_status(struct apply_ring *ring, struct apply_ring_node *node, struct json_object *status)
{
	struct json_object *o;
	struct findings all;
	if (!findings_of_status(&all, status))
		node->complaint = xstrdup("'ringctl status' does not say how it is");
	FOR_EACH_FINDING (f, &all)
		if (!node->complaint && finding_blocks_work(f) && !(f->flags & CHECK_OF_RING))
			node->complaint = xstrdup(f->text);
	findings_free(&all);
	for (size_t i = 0; (o = json_item(status, "cables", i)); i++) {
		int mbit = (int)json_int(o, "mbit");
		if (mbit > 0 && (!ring->mbit || (unsigned)mbit < ring->mbit))
			ring->mbit = (unsigned)mbit;
	}
}

/* What only a node of the large ring knows. */
static void take_last(struct apply_ring *ring, struct json_object *status)
{
	struct json_object *o = json_item(status, "nodes", (size_t)ring->small->n);
	struct text guests = TEXT_NULL;
	ring->last_answers = json_true(o, "ring_reachable");
	for (size_t i = 0; (o = json_item(status, "guests", i)); i++)
		if (strcmp(json_string(o, "volume"), ring->newest->name) == 0)
			text_add(&guests, "%s%s", guests.s ? ", " : "", json_string(o, "name"));
	ring->guests = guests.s;
}

static int ask_status(struct apply_ring *ring, const struct node_ssh *ssh, int node, struct report *report)
{
	struct run r = {.seconds = 300};
	node_ssh_run(ssh, node, RUN_ARGV("ringctl", "status", "--json"), &r);
	struct json_object *status = json_tokener_parse(r.output);
	char *why = node_ssh_answered(&r) ? NULL : node_ssh_error(&r);
	int result = why ? report_error(report, node_ssh_name(ssh, node), "%s", why) : 0;
	take_status(ring, &ring->node[node - 1], status);
	if (node == 1)
		take_last(ring, status);
	free(why);
	json_object_put(status);
	run_free(&r);
	return result;
}

int ring_change_probe(struct apply_nodes *nodes, const struct node_ssh *ssh, struct report *report)
{
	for (int i = 0; i < nodes->cluster->n; i++)
		if (ask_kernel(&nodes->ring.node[i], ssh, &nodes->node[i], report) < 0 ||
		    (i < nodes->ring.small->n && ask_status(&nodes->ring, ssh, i + 1, report) < 0))
			return -1;
	return 0;
}

/* --- on the way -------------------------------------------------------------------------------------- */

static void say_progress(const struct apply_nodes *nodes, const struct drbd_state *drbd)
{
	const struct cluster_volume *volume = nodes->ring.moved;
	char left[AGE_TEXT];
	printf("%s: %d %% of %s are on %s", nodes->cluster->node[volume->home - 1].name, drbd->permille / 10,
	       volume->name, nodes->cluster->node[volume->standby - 1].name);
	if (drbd->left > 0)
		printf(", %s to go", age_format(drbd->left, left));
	putchar('\n');
	fflush(stdout);
}

int ring_change_await_sync(const struct apply_nodes *nodes, const struct node_ssh *ssh, struct report *report)
{
	const struct cluster_volume *volume = nodes->ring.moved;
	const struct apply_node *home = &nodes->node[volume->home - 1];
	struct apply_ring_node now;
	struct await wait = await_begin(STANDS_SECONDS, POLL_SECONDS);
	uint64_t differed = 0; /* in bytes, because a thousandth of 16 TB can take hours */
	int said = -1;
	do {
		if (ask_kernel(&now, ssh, home, report) < 0)
			return -1;
		if (now.own.disk == DISK_UP_TO_DATE && now.own.peer_disk == DISK_UP_TO_DATE)
			return 0;
		if (now.own.differ < differed)
			wait = await_begin(STANDS_SECONDS, POLL_SECONDS);
		differed = now.own.differ;
		if (now.own.permille >= 0 && now.own.permille / 50 != said) {
			said = now.own.permille / 50;
			say_progress(nodes, &now.own);
		}
	} while (await_more(&wait));
	if (await_cancelled)
		return report_error(report, home->node->name, "interrupted");
	return report_error(report, home->node->name, "%s is not being copied to %s (%s); see 'ringctl status' on both",
			    volume->name, nodes->cluster->node[volume->standby - 1].name,
			    drbd_connection_name(now.own.connection));
}

void ring_change_print_advice(const struct apply_ring *ring)
{
	const char *path = (ring->grows ? ring->large : ring->small)->profile->path;
	printf("\nMedia that you made before no longer fit the cluster: make new ones with 'ringlet iso %s'.\n", path);
	if (!ring->grows)
		printf("The disks of %s still have data and the cluster's secrets: erase them, or run 'ringlet apply "
		       "%s "
		       "--new-secrets'.\n",
		       ring->last->name, path);
}
