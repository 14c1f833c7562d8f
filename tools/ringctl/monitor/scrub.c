/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * `ringctl scrub` reads all of this node's two replicas. md's own monthly check repairs what one disk cannot read. But
 * it passes in silence over a block that no disk can read, and it reads nothing of an array without redundancy. Then it
 * has the copies of both volumes compared (scrub/comparison.h).
 */
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>

#include "base/num.h"
#include "base/read_file.h"
#include "base/text.h"
#include "replica.h"
#include "ringctl/commands.h"
#include "ringctl/node_run.h"
#include "ringctl/probe/scrub_files.h"
#include "ringctl/scrub/comparison.h"
#include "sys/host/probe_drbd.h"
#include "sys/os/await.h"
#include "sys/os/clock.h"
#include "sys/os/progress.h"
#include "sys/os/publish.h"

#define RECORD "/var/lib/ringlet/scrub-%s" /* an array: when its last pass began, and how many bytes are left */
#define STEP (64U << 20)
#define SAVE_SECONDS 300
#define RESTING 3      /* times as long as a step took, with --due */
#define HOPELESS 10000 /* blocks; the array is dead */

struct pass {
	long long begun; /* seconds since 1970 */
	unsigned long long left;
};

static void save(const char *path, const struct pass *pass)
{
	char *text = xasprintf("%lld %llu\n", pass->begun, pass->left);
	publish_with_folders(path, text, strlen(text), 0644, &report_stderr);
	free(text);
}

/* A node without a record has its first pass in a month. */
static struct pass due_pass(const char *path, uint64_t size)
{
	struct pass pass = {time(NULL), 0}, last;
	char *text = read_file(path, NULL, 256);
	if (text && sscanf(text, "%lld %llu", &last.begun, &last.left) == 2) {
		if (last.left > size || (!last.left && llabs(pass.begun - last.begun) >= SCRUB_PERIOD))
			pass.left = size;
		else
			pass = last;
	}
	free(text);
	return pass;
}

/* Not await_cancelled, which would cut short the wait for the other node's copy of an unreadable block. */
static volatile sig_atomic_t interrupted;

static void interrupt(int number)
{
	interrupted = number;
}

/* The record never passes a block that is still unreadable, so the next day's run begins with that. */
static bool read_on(struct replica *r, struct pass *pass, const char *path, bool gently)
{
	struct progress progress = {.verb = "reading ", .what = r->volume->name};
	uint64_t at = r->size - pass->left;
	for (double saved = clock_now();
	     at < r->size && !interrupted && r->left < HOPELESS && replica_is_mirrored(r);) {
		const double begun = clock_now();
		replica_check(r, (struct byte_range){at, at + STEP});
		at = r->size - at > STEP ? at + STEP : r->size;
		pass->left = r->left ? pass->left : r->size - at;
		progress_show(&progress, (int)(1000 * at / r->size));
		if (begun - saved > SAVE_SECONDS) {
			save(path, pass);
			saved = begun;
		}
		if (gently)
			clock_pause(RESTING * (clock_now() - begun));
	}
	progress_end(&progress);
	return at == r->size;
}

static void conclude(const struct replica *r, bool whole)
{
	if (whole || r->left)
		replica_report(r, r->array);
	if (whole)
		printf("%s: all %s were read; blocks rewritten: %u, lost: %u, still unreadable: %u\n", r->volume->name,
		       size_text(r->size).s, r->rewritten, r->lost, r->left);
	else
		printf("%s was not read to its end: %s\n", r->volume->name,
		       interrupted	    ? "interrupted"
		       : r->left < HOPELESS ? "that needs both replicas up to date"
					    : "too many blocks are unreadable; see ringctl disk and dmesg");
}

static int read_replica(const struct self *self, const char *root, int minor, bool due)
{
	struct replica r;
	if (replica_open(&r, self, root, minor) < 0)
		return EXIT_TROUBLE;
	r.requested = !due;
	const struct path path = path_format("%s" RECORD, root, r.array);
	struct pass pass = due ? due_pass(path.s, r.size) : (struct pass){time(NULL), r.size};
	if (pass.left)
		conclude(&r, read_on(&r, &pass, path.s, due));
	save(path.s, &pass);
	lost_find_owners(&r);
	replica_close(&r);
	return pass.left || r.lost ? EXIT_UNWELL : EXIT_FINE;
}

/* Without a record, nobody could tell that the first comparison is overdue. */
static void begin_record(const struct self *self, const char *volume)
{
	struct scrub_record record;
	scrub_record_load(&record, self->root, volume);
	if (!record.since)
		scrub_record_store(&(struct scrub_record){.since = time(NULL)}, self->root, volume, &report_stderr);
	scrub_record_free(&record);
}

static int forward(const struct self *self, const struct cluster_volume *volume, const char *option)
{
	const int peer = cluster_peer(volume, self->node);
	struct run probe = {.argv = RUN_ARGV("ringctl", "scrub", volume->name, "--status")};
	node_run(self, peer, &probe);
	run_free(&probe);
	if (probe.status != EXIT_USAGE)
		return node_run_attached(self, peer, RUN_ARGV("ringctl", "scrub", volume->name, option));
	printf("%s was not compared: %s has to be upgraded first\n", volume->name, self->cluster.node[peer - 1].name);
	return EXIT_FINE;
}

/* Only the node that uses a volume knows its files, so that one leads. Its own timer does so each month. */
static int compare(const struct self *self, int minor, enum comparison_mode mode)
{
	const bool due = mode == COMPARE_IF_DUE;
	const struct cluster_volume *volume = self_volume(self, minor);
	struct drbd_state drbd[2];
	probe_drbd(self->root, drbd, 2);
	if (due && !self_is_alone(self->root))
		begin_record(self, volume->name);
	if (probe_mounted(self->root, volume->name, minor))
		return comparison_run(self, minor, mode, &interrupted);
	if (due)
		return EXIT_FINE;
	if (drbd[minor].peer_role == ROLE_PRIMARY)
		return forward(self, volume, mode == COMPARE_ALL ? "--compare" : "--listed");
	printf("%s was not compared: it has to be in use\n", volume->name);
	return EXIT_UNWELL;
}

int cmd_scrub(struct call *call)
{
	const struct self *self = call_self(call);
	const int only = call->word[0] ? self_minor(self, call->word[0]) : -1;
	const bool due = call_option(call, "due"), listed = call_option(call, "listed");
	const bool reads = !listed && !call_option(call, "compare");
	const enum comparison_mode mode = listed ? COMPARE_LISTED : due ? COMPARE_IF_DUE : COMPARE_ALL;
	int status = EXIT_FINE;
	if (call->word[0] && only < 0)
		return EXIT_UNWELL;
	if (call->read_only)
		return scrub_status(self, only, call_option(call, "json"));
	setvbuf(stdout, NULL, _IOLBF, 0);
	signal(SIGINT, interrupt);
	scrub_expire_blocks(call->root);
	for (int minor = 0; minor < 2 && !interrupted && !await_cancelled; minor++) {
		if (only >= 0 && minor != only)
			continue;
		const int read = reads ? read_replica(self, call->root, minor, due) : EXIT_FINE;
		const int compared = interrupted ? EXIT_UNWELL : compare(self, minor, mode);
		status = MAX(status, MAX(read, compared));
	}
	return interrupted ? MAX(status, EXIT_UNWELL) : status;
}
