/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "resyncs.h"

#include <fcntl.h>
#include <inttypes.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/param.h>
#include <syslog.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/read_file.h"
#include "base/text.h"
#include "disk/direct.h"
#include "pair.h"
#include "plan/disk/node_ids.h"
#include "plan/scrub/copied.h"
#include "ringctl/node_run.h"
#include "ringctl/probe/scrub_files.h"
#include "sys/host/probe_drbd.h"
#include "sys/os/await.h"
#include "sys/os/child.h"
#include "sys/os/clock.h"
#include "sys/os/publish.h"

#define RECORD "%s" SCRUB_FOLDER "/%s.resync-%" PRIu64
#define RECORDS_KEPT 32
#define SETTINGS "%s" SCRUB_FOLDER "/%s.settings"
#define HOLD_SECONDS 60 /* the other node can neither stop nor promote meanwhile, for which Pacemaker gives it 100 */
#define LOG_TRIES 100
#define PIECE (UINT64_C(4) << 20) /* of the bitmap, in one read */

/* --- what each node tells ------------------------------------------------------------------- */

/* Nodes do not mount debugfs. This mount is in no folder, and ends with its descriptor. */
static int open_debugfs(const char *root)
{
	if (*root)
		return open(path_format("%s/sys/kernel/debug", root).s, O_PATH | O_CLOEXEC);
	const int context = fsopen("debugfs", FSOPEN_CLOEXEC);
	const int fd =
		fsconfig(context, FSCONFIG_CMD_CREATE, NULL, NULL, 0) == 0 ? fsmount(context, FSMOUNT_CLOEXEC, 0) : -1;
	fd_close(context);
	return fd;
}

/* The kernel prints it without a lock, and the count of changes first. So it holds if the next count is the same. */
static int read_log(struct activity_log *log, const struct self *self, int minor, struct report *report)
{
	const int debugfs = open_debugfs(self->root);
	bool steady = false, there = true;
	struct activity_log next;
	for (int tries = 0; tries < LOG_TRIES && there && !steady; tries++) {
		char *text[2];
		clock_pause(tries ? 0.02 : 0);
		for (int i = 0; i < 2; i++)
			text[i] = read_file_at(1 << 20, "/proc/self/fd/%d/drbd/minors/%d/act_log_extents", debugfs,
					       minor);
		there = text[0] && text[1];
		steady = there && activity_log_parse(log, text[0]) && activity_log_parse(&next, text[1]) &&
			 log->changes == next.changes;
		free(text[0]);
		free(text[1]);
	}
	fd_close(debugfs);
	return steady ? 0 : report_error(report, self_name(self), "DRBD's activity log cannot be read, or never rests");
}

/*
 * A change of al-extents empties the log without storing the bitmap. So the settings must be those under which the
 * replicas were last seen to be equal. The file's time also tells of a change that has been taken back. To be freed.
 */
static char *settings_of(const struct self *self, const struct activity_log *log)
{
	const struct stat file = path_stat("%s/etc/drbd.d/global_common.conf", self->root);
	return xasprintf("%u %lld\n", log->slots, (long long)file.st_mtime);
}

static struct path settings_path(const struct self *self, int minor)
{
	return path_format(SETTINGS, self->root, self_volume(self, minor)->name);
}

static bool has_settings(const struct self *self, int minor, const struct activity_log *log)
{
	char *now = settings_of(self, log), *noted = read_file(settings_path(self, minor).s, NULL, 256);
	const bool same = noted && strcmp(noted, now) == 0;
	free(noted);
	free(now);
	return same;
}

void resyncs_note_settings(const struct self *self, int minor)
{
	struct report ignored = REPORT_NULL;
	struct activity_log log;
	if (read_log(&log, self, minor, &ignored) == 0 && !has_settings(self, minor, &log)) {
		char *now = settings_of(self, &log);
		if (members_check(self, minor, &ignored) == 0)
			publish_with_folders(settings_path(self, minor).s, now, strlen(now), 0644, &ignored);
		free(now);
	}
	report_free(&ignored);
}

/* It covers whole blocks of the bitmap. */
static size_t set_bytes(uint64_t size)
{
	return roundup(howmany(size, EXTENT_BYTES) * BITMAP_PER_EXTENT, BAD_BLOCK) / BITMAP_PER_EXTENT / 8;
}

/* A disk that has lost a guest's write may have lost that of the bitmap too. So the marks on all disks count. */
static bool add_bitmap(struct extent_set *set, const struct members *m, uint64_t begin)
{
	const uint64_t length = set->bytes * 8 * BITMAP_PER_EXTENT;
	unsigned char *piece = direct_room(PIECE);
	bool read = true;
	for (unsigned copy = 0; copy < m->copies; copy++)
		for (uint64_t at = 0; at < length && read; at += PIECE) {
			const uint64_t bytes = MIN(PIECE, length - at);
			read = members_read(m, copy, (struct byte_range){begin + at, begin + at + bytes}, piece);
			extents_add_bitmap(set, at, piece, bytes);
		}
	free(piece);
	return read;
}

static int add_marks(struct extent_set *set, const struct members *m, const struct drbd_metadata *metadata,
		     struct report *report)
{
	struct activity_log log;
	if (read_log(&log, m->self, m->minor, report) < 0)
		return -1;
	if (metadata->unlogged || !has_settings(m->self, m->minor, &log))
		return report_error(report, self_name(m->self), "DRBD's settings have changed since the last scrub");
	extents_add_log(set, &log);
	if (!add_bitmap(set, m, metadata->bitmap_at))
		return report_error(report, self_name(m->self), "a disk cannot read DRBD's bitmap");
	return 0;
}

void resyncs_answer_marks(struct json_object *answer, const struct members *m, uint64_t size, struct report *report)
{
	struct drbd_metadata metadata;
	char *device = content_device(m->self->profile.encrypt, m->array.name);
	probe_drbd_metadata(path_format("%s%s", m->self->root, device).s, &metadata);
	struct extent_set set = {xcalloc(set_bytes(metadata.size) + 1, 1), set_bytes(metadata.size)};
	if (!size || metadata.size != size)
		report_error(report, self_name(m->self), "DRBD's metadata are missing, or are for another size");
	else if (add_marks(&set, m, &metadata, report) == 0)
		copies_put_bytes(answer, "extents", set.bit, set.bytes);
	free(set.bit);
	free(device);
}

/* A record that is missing, damaged, or of another resync gives a set without bits. */
static struct extent_set load(const char *root, const char *volume, uint64_t id, uint64_t number)
{
	struct json_object *o = json_read_file(RECORD, root, volume, number % RECORDS_KEPT);
	const struct replica_history its = replica_history_read(o);
	const size_t bytes = strlen(json_string(o, "extents")) / 2;
	uint8_t *bit = its.id == id && its.resyncs == number ? copies_bytes(o, "extents", bytes) : NULL;
	json_object_put(o);
	return (struct extent_set){bit, bit ? bytes : 0};
}

void resyncs_find(uint64_t *last, const uint64_t *offset, size_t count, const char *root, const char *volume,
		  const struct replica_history *history)
{
	size_t left = count;
	memset(last, 0, count * sizeof *last);
	for (uint64_t number = history->resyncs; number && left; number--) {
		const struct extent_set set = load(root, volume, history->id, number);
		for (size_t i = 0; i < count; i++)
			if (!last[i] && extents_have(&set, offset[i])) {
				last[i] = number;
				left--;
			}
		free(set.bit);
	}
}

/* --- on the source of a resync -------------------------------------------------------------- */

/* Nothing is copied in this state, and guests write to this replica alone. A target that is primary would wait. */
static bool is_held(const struct self *self, int minor)
{
	const struct drbd_state drbd = probe_drbd_minor(self->root, minor);
	return drbd.connection == DRBD_WF_BITMAP_S && drbd.peer_role != ROLE_PRIMARY;
}

/* A node that starts may connect its replica before it takes logins. */
static void await_login(const struct node_pair *p)
{
	const struct await wait = await_begin(HOLD_SECONDS, 1);
	while (node_ask(p->self, cluster_peer(p->volume, p->self->node), RUN_ARGV("true"), 0, NULL, NULL, NULL) < 0 &&
	       await_more(&wait))
		;
}

/* handler: a pipe, which takes a byte only as long as the handler has not returned. */
static int gather(struct copied_facts *f, struct node_pair *p, int handler)
{
	const uint64_t size = 512 * read_number("%s/sys/block/drbd%d/size", p->self->root, p->minor);
	f->marked[0].bytes = f->marked[1].bytes = set_bytes(size);
	await_login(p);
	if (read_log(&f->before, p->self, p->minor, &p->report) < 0 || pair_marks(p, size, f->marked) < 0)
		return -1;
	f->announced = probe_drbd_minor(p->self->root, p->minor).differ;
	if (!is_held(p->self, p->minor) || write(handler, "", 1) != 1)
		return report_error(&p->report, NULL, "DRBD has not waited");
	while (probe_drbd_minor(p->self->root, p->minor).connection == DRBD_WF_BITMAP_S)
		clock_pause(0.05);
	return read_log(&f->after, p->self, p->minor, &p->report);
}

static int record(struct node_pair *p, const struct replica_history *history, int handler)
{
	static struct copied_facts facts;
	if (gather(&facts, p, handler) < 0)
		return -1;
	const char *doubt = copied_decide(&facts);
	if (doubt)
		return report_error(&p->report, NULL, "%s", doubt);
	struct json_object *o = json_object_new_object();
	replica_history_put(o, history);
	copies_put_bytes(o, "extents", facts.marked[0].bit, facts.marked[0].bytes);
	return publish_json(path_format(RECORD, p->self->root, p->volume->name, history->resyncs % RECORDS_KEPT).s, o,
			    0644, &p->report);
}

static void tell_failure(const struct self *self, int minor, const char *why)
{
	syslog(LOG_NOTICE, "%s: for the scrub, this resync counts as one of the whole volume: %s",
	       self_volume(self, minor)->name, why);
}

/* The handler would wait for a process that has its output. */
__attribute__((noreturn)) static void record_apart(const struct self *self, int minor,
						   const struct replica_history *history, int handler)
{
	struct node_pair pair;
	const int null = open("/dev/null", O_RDWR);
	for (int fd = 0; fd <= STDERR_FILENO; fd++)
		dup2(null, fd);
	alarm(10 * HOLD_SECONDS);
	if (pair_open(&pair, self, minor) < 0 || record(&pair, history, handler) < 0)
		tell_failure(self, minor, report_first_error(&pair.report));
	_exit(0);
}

/* If the connection breaks, guests may be frozen until DRBD has fenced its peer, which it does only after the handler. */
void resyncs_record(const struct self *self, int minor, const struct replica_history *history)
{
	int ends[2];
	if (!history->id || !is_held(self, minor) || !path_exists("%s", settings_path(self, minor).s) ||
	    pipe2(ends, O_CLOEXEC) < 0)
		return;
	const pid_t child = child_start(CHILD_OUTLIVES);
	close(ends[child == 0 ? 0 : 1]);
	if (child == 0)
		record_apart(self, minor, history, ends[1]);
	struct pollfd done = {.fd = ends[0], .events = POLLIN};
	for (const double end = clock_now() + HOLD_SECONDS; !done.revents && is_held(self, minor) && clock_now() < end;)
		poll(&done, 1, 100);
	if (!done.revents) {
		kill(child, SIGKILL);
		tell_failure(self, minor, "the bitmaps were not read in time");
	}
	close(ends[0]);
}
