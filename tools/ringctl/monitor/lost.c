/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The record of blocks that were given up: a file for each in FAULTS_LOST. It is called rK-OFFSET.unnamed until the
 * file system has been asked whose block that was.
 */
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/num.h"
#include "base/read_file.h"
#include "base/text.h"
#include "monitor.h"
#include "plan/disk/node_ids.h"
#include "replica.h"
#include "ringctl/commands.h"
#include "ringctl/node_run.h"
#include "sys/host/probe_drbd.h"
#include "sys/os/extents.h"
#include "sys/os/publish.h"

#define FORGET "; then run on this node: rm " FAULTS_LOST "/*"
#define UNVERIFIED ".unverified"

int lost_store(const struct replica *r, const char *folder, uint64_t offset, const char *suffix, const void *bytes,
	       size_t length)
{
	const struct path path = path_format("%s%s/%s-%" PRIu64 "%s", r->root, folder, r->volume->name, offset, suffix);
	return publish_with_folders(path.s, bytes, length, strcmp(folder, RESCUED) == 0 ? 0600 : 0644, &report_stderr);
}

static uint64_t lost_offset(const char *path)
{
	return strtoull(strrchr(path, '-') + 1, NULL, 10);
}

struct loss {
	enum check_id check;
	const char *suffix, *verb, *outcome;
};

static const struct loss zeroed = {CHECK_DATA_LOST, "", "has lost", ""};
static const struct loss unverified = {CHECK_DATA_UNVERIFIED, UNVERIFIED, "may have lost",
				       ", and the neighbour's copy in its place may be out of date"};

int lost_record(const struct replica *r, uint64_t offset, bool zeros)
{
	const struct loss *loss = zeros ? &zeroed : &unverified;
	struct text line = TEXT_NULL;
	finding_line(&line, loss->check, r->volume->name, "",
		     "%s %s a block that no disk could read; its guest is named when %s is in use", r->volume->name,
		     loss->verb, r->volume->name);
	const int result =
		lost_store(r, FAULTS_LOST, offset, zeros ? UNNAMED : UNVERIFIED UNNAMED, line.s, line.length);
	text_free(&line);
	return result;
}

struct owners {
	const struct loss *loss;
	const char *volume;
	uint64_t offset;
	bool accounted;	      /* a file has the block, or it is free */
	struct text findings; /* none: the block held nothing */
	struct text places;   /* a line for each file: the number of the block in it, and its path */
};

/* path: below the volume's folder. */
static void add_owner(struct owners *o, const char *volume, const char *path, uint64_t in_file)
{
	const char *guest = starts_with(path, "/guests/") ? path + strlen("/guests/") : "", *file = strchr(guest, '/');
	char *name = xstrndup(guest, file ? (size_t)(file - guest) : 0);
	if (file)
		finding_line(&o->findings, o->loss->check, name, "",
			     "guest %s %s data in %s that no disk could read%s; restore it, or check its file "
			     "systems" FORGET,
			     name, o->loss->verb, file + 1, o->loss->outcome);
	else
		finding_line(&o->findings, o->loss->check, volume, "",
			     VOLUME_FOLDER "%s %s data that no disk could read%s; delete or replace it" FORGET, volume,
			     path, o->loss->verb, o->loss->outcome);
	text_add(&o->places, "%" PRIu64 " " VOLUME_FOLDER "%s\n", in_file / BAD_BLOCK, volume, path);
	free(name);
}

static void check_extent(void *user, const struct volume_extent *e)
{
	struct owners *o = user;
	if (o->offset - e->physical >= e->length)
		return;
	o->accounted = true;
	if (e->written)
		add_owner(o, o->volume, e->path, e->logical + o->offset - e->physical);
}

/* Snapshots and clones may share the block. */
static void find_owners(struct owners *o, const char *folder)
{
	extents_of_files(folder, check_extent, o);
	extents_unallocated(folder, o->offset, o->offset + BAD_BLOCK, check_extent, o);
	if (o->accounted)
		return;
	const struct path remedy = path_format("ringctl repair %s --damaged", o->volume);
	finding_line(&o->findings, o->loss->check, o->volume, remedy.s,
		     "the file system of %s %s a block of its own; to mend it, run: %s" FORGET, o->volume,
		     o->loss->verb, remedy.s);
}

static int find_owner(const struct replica *r, const char *record)
{
	const uint64_t offset = lost_offset(record);
	struct owners o = {.loss = ends_with(record, UNVERIFIED UNNAMED) ? &unverified : &zeroed,
			   .volume = r->volume->name,
			   .offset = offset};
	find_owners(&o, path_format("%s" VOLUME_FOLDER, r->root, r->volume->name).s);
	printf("%s, byte %" PRIu64 ": %s", r->volume->name, offset,
	       o.findings.length ? o.findings.s : "that block held no data\n");
	if (o.places.length)
		lost_store(r, RESCUED, offset, ".files", o.places.s, o.places.length);
	const int result = o.findings.length
				   ? lost_store(r, FAULTS_LOST, offset, o.loss->suffix, o.findings.s, o.findings.length)
				   : 0;
	text_free(&o.findings);
	text_free(&o.places);
	return result;
}

static int hand_over(const struct replica *r, const char *record)
{
	struct run copy = {.argv = RUN_ARGV("sh", "-c", "mkdir -p \"$0\" && dd of=\"$0/$1\" conv=fsync", FAULTS_LOST,
					    strrchr(record, '/') + 1)};
	char *text = read_file(record, &copy.input_length, 4096);
	copy.input = text;
	const int result = text ? node_run(r->self, cluster_peer(r->volume, r->self->node), &copy) : -1;
	run_free(&copy);
	free(text);
	return result;
}

void lost_find_owners(const struct replica *r)
{
	glob_t all = {0};
	path_glob(&all, 0, "%s" FAULTS_LOST "/%s-*" UNNAMED, r->root, r->volume->name);
	for (size_t i = 0; i < all.gl_pathc; i++) {
		const struct drbd_state drbd = replica_state(r);
		const bool here = probe_mounted(r->root, r->volume->name, r->minor) && !drbd.suspended;
		if (here ? find_owner(r, all.gl_pathv[i]) == 0
			 : drbd.peer_role == ROLE_PRIMARY && hand_over(r, all.gl_pathv[i]) == 0)
			unlink(all.gl_pathv[i]);
	}
	globfree(&all);
}

/* A clone that shares the block keeps its line, and the record keeps its time, which is that of the loss. */
static void forget_guest(const char *record, const struct stat *st, const char *guest, struct report *report)
{
	char *lines = read_file(record, NULL, 1 << 20), *subject = xasprintf("\t%s\t", guest), *rest;
	struct text kept = TEXT_NULL;
	bool named = false;
	for (char *line = lines ? strtok_r(lines, "\n", &rest) : NULL; line; line = strtok_r(NULL, "\n", &rest))
		if (starts_with(line + strcspn(line, "\t"), subject))
			named = true;
		else
			text_add(&kept, "%s\n", line);
	if (named && !kept.length && unlink(record) < 0)
		report_error(report, record, "cannot be removed: %s", strerror(errno));
	if (named && kept.length && publish(record, kept.s, kept.length, 0644, report) == 0)
		utimensat(AT_FDCWD, record, (struct timespec[]){st->st_atim, st->st_mtim}, 0);
	text_free(&kept);
	free(subject);
	free(lines);
}

/* A backup from after the loss has the same zeros, so it mends nothing. */
int cmd_restored(struct call *call)
{
	uint64_t backup;
	struct stat st;
	glob_t all = {0};
	if (!num_parse(call->word[1], 0, INT64_MAX, &backup))
		return report_error(&call->report, call->word[1], "is not a time in seconds since 1970");
	path_glob(&all, 0, "%s" FAULTS_LOST "/*", call->root);
	for (size_t i = 0; i < all.gl_pathc; i++)
		if (stat(all.gl_pathv[i], &st) == 0 && st.st_mtime > (int64_t)backup)
			forget_guest(all.gl_pathv[i], &st, call->word[0], &call->report);
	globfree(&all);
	return call->report.errors ? EXIT_UNWELL : EXIT_FINE;
}

/*
 * The rescue saves the other node's copy of each block that got zeros while that node was away, before the resync
 * overwrites it. The copy is not put back, because the guest has run on with the zeros, and may have used the block
 * anew.
 */

static int save(const struct replica *r, uint64_t offset, const unsigned char *content)
{
	struct text line = TEXT_NULL;
	finding_line(&line, CHECK_DATA_RESCUED, r->volume->name, "",
		     "%s still had blocks that %s has lost; they are saved in " RESCUED
		     "; to put them back, see ringctl(8), UNREADABLE BLOCKS",
		     r->self->cluster.node[cluster_peer(r->volume, r->self->node) - 1].name, r->volume->name);
	const bool saved = lost_store(r, RESCUED, offset, "", content, BAD_BLOCK) == 0 &&
			   lost_store(r, FAULTS_LOST, offset, ".rescued", line.s, line.length) == 0;
	text_free(&line);
	return saved ? 0 : -1;
}

/* True if this block needs no further try. A copy that is the same as ours has been overwritten already. */
static bool rescue(struct replica *r, uint64_t offset)
{
	unsigned char content[BAD_BLOCK];
	const enum peer_block peer = replica_fetch(r, offset, content);
	if (peer == PEER_BLOCK_UNVERIFIED && !bytes_are_zero(content, BAD_BLOCK) && !replica_has(r, offset, content))
		return save(r, offset, content) == 0;
	return peer != PEER_BLOCK_UNKNOWN;
}

/* The resync begins when this returns, whatever was saved: a second replica matters more than one block. */
int monitor_rescue(const struct self *self, const char *root)
{
	const char *volume = getenv("DRBD_RESOURCE");
	struct replica r;
	glob_t wanted = {0};
	size_t settled = 0;
	if (volume && path_glob(&wanted, 0, "%s" RESCUED "/%s-*" WANTED, root, volume) == 0 &&
	    replica_open(&r, self, root,
			 strcmp(volume, self_volume(self, MINOR_OWN)->name) == 0 ? MINOR_OWN : MINOR_COPY) == 0) {
		for (size_t i = 0; i < wanted.gl_pathc; i++)
			settled += rescue(&r, lost_offset(wanted.gl_pathv[i])) && unlink(wanted.gl_pathv[i]) == 0;
		replica_close(&r);
	}
	const size_t left = wanted.gl_pathc - settled;
	if (left)
		fprintf(stderr, "%s: the other node's copy of %zu lost blocks could not be saved\n", volume, left);
	globfree(&wanted);
	return left ? EXIT_UNWELL : EXIT_FINE;
}
