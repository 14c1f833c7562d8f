/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Mends the unreadable blocks that the kernel has met. md lists them for each member. But it lists nothing in an array
 * without redundancy, so DRBD's errors are taken from the kernel's log. Both only say where to look.
 */
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "monitor.h"
#include "plan/disk/node_ids.h"
#include "replica.h"
#include "ringctl/commands.h"
#include "sys/await.h"
#include "sys/clock.h"
#include "sys/fault.h"
#include "sys/probe_md.h"
#include "sys/run.h"

#define LOOK 20		  /* seconds between two looks at md's lists */
#define RESTING 10	  /* times as long as a look took, if that is more: a dying disk fills its list */
#define TRIES 10	  /* with the same request */
#define DETACH_SECONDS 60 /* DRBD first writes its bitmap */

/* range: of the array. */
static struct byte_range in_replica(const struct replica *r, struct byte_range range)
{
	const uint64_t header = r->self->profile.encrypt ? CRYPT_HEADER : 0;
	return (struct byte_range){range.begin > header ? range.begin - header : 0,
				   range.end > header ? range.end - header : 0};
}

static void check_member(struct replica *r, const struct array_facts *array, const char *member)
{
	char *md = xasprintf("%s/sys/block/%s/md", r->root, array->device);
	char *path = xasprintf("%s/dev-%s/bad_blocks", md, member), *list = read_file(path, NULL, 1 << 20);
	const uint64_t data = read_number("%s/dev-%s/offset", md, member), chunk = read_number("%s/chunk_size", md),
		       size = read_number("%s/component_size", md) << 10;
	uint64_t sector, sectors;
	for (char *rest = list, *line; (line = strsep(&rest, "\n"));)
		if (sscanf(line, "%" SCNu64 " %" SCNu64, &sector, &sectors) == 2 && sector >= data) {
			const struct byte_range listed = {512 * (sector - data), 512 * (sector - data + sectors)};
			replica_check(
				r, in_replica(r, bad_block_range(array, r->self->profile.layout, size, chunk, listed)),
				false);
		}
	free(list);
	free(path);
	free(md);
}

static void check_listed(const char *root, int minor)
{
	struct array_facts array;
	struct replica r;
	struct self self;
	glob_t found = {0};
	char *lost = xasprintf("%s" FAULTS_LOST "/*" UNNAMED, root);
	probe_array(root, minor == MINOR_OWN ? "own" : "copy", &array);
	const bool due = array.there && (array_has_bad_blocks(&array) || glob(lost, 0, NULL, &found) == 0);
	globfree(&found);
	free(lost);
	if (!due || self_load_or_say(&self, root) < 0)
		return;
	if (replica_open(&r, &self, root, minor) == 0) {
		const struct drbd_state drbd = replica_state(&r);
		for (unsigned i = 0; i < array.members && drbd_peer_is_good(&drbd); i++)
			if (array.member[i].bad_blocks)
				check_member(&r, &array, array.member[i].name);
		lost_name(&r);
		replica_close(&r);
	}
	self_free(&self);
}

/* Without a good replica, the volume is frozen until this one is attached again. A weak sector may read by now. */
static void mend_and_attach(struct replica *r, struct byte_range request, bool hopeless)
{
	const struct await wait = await_begin(DETACH_SECONDS, 0.1);
	struct run attach = {.argv = RUN_ARGV("drbdadm", "attach", r->volume->name), .seconds = 600};
	clock_pause(0.2); /* DRBD logs before it acts */
	while (replica_state(r).disk == DISK_FAILED && await_more(&wait))
		;
	replica_check(r, request, true);
	if (r->left || hopeless || replica_state(r).disk != DISK_DISKLESS)
		return;
	printf("%s: %s\n", r->volume->name, run(&attach) == 0 ? "its replica is attached again" : attach.reason);
	run_free(&attach);
}

/* The profile is read anew each time, because `ringlet apply` may have changed the ring. */
static void check_logged(const char *root, const char *line)
{
	static uint64_t last;
	static unsigned repeated;
	struct byte_range request;
	struct replica r;
	struct self self;
	const int minor = bad_block_logged(line, &request);
	if (minor < 0 || self_load_or_say(&self, root) < 0)
		return;
	if (replica_open(&r, &self, root, minor) == 0) {
		repeated = request.begin == last ? repeated + 1 : 0;
		last = request.begin;
		mend_and_attach(&r, request, repeated >= TRIES);
		replica_close(&r);
	}
	self_free(&self);
}

/* The lists have a process of their own, so that a frozen volume never waits for that work. */
int monitor_blocks(const struct self *self, const char *root)
{
	char line[8192], *path = xasprintf("%s/dev/kmsg", root);
	const int log = open(path, O_RDONLY | O_CLOEXEC);
	const pid_t child = log < 0 ? -1 : run_fork_bound(SIGTERM);
	(void)self;
	while (child == 0) {
		const double begun = clock_now();
		if (run_fork_bound(SIGTERM) == 0) { /* an unmount kills whatever has a file open */
			check_listed(root, MINOR_OWN);
			check_listed(root, MINOR_COPY);
			_exit(0);
		}
		wait(NULL);
		clock_pause(clock_later(LOOK, RESTING * (clock_now() - begun)));
	}
	if (child > 0)
		lseek(log, 0, SEEK_END);
	for (ssize_t n; child > 0 && ((n = read(log, line, sizeof line - 1)) > 0 || (n < 0 && errno == EPIPE));) {
		line[n > 0 ? n : 0] = '\0'; /* EPIPE: lines were missed */
		check_logged(root, line);
	}
	perror(path);
	free(path);
	return EXIT_TROUBLE;
}
