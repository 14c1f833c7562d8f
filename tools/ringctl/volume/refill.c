/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "refill.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/read_file.h"
#include "base/text.h"
#include "fence_peer_handler.h"
#include "plan/cib/ha_names.h"
#include "plan/cluster/fencing.h"
#include "plan/disk/node_ids.h"
#include "plan/health/refill.h"
#include "plan/node/files.h"
#include "ringctl/commands.h"
#include "ringctl/node_run.h"
#include "sys/host/probe_md.h"
#include "sys/log/event_log.h"
#include "sys/log/fault.h"
#include "sys/os/clock.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"
#include "sys/pacemaker/pacemaker.h"
#include "sys/virt/node_state.h"

/* Of a volume's name; see struct refill_facts. The agent of DRBD starts no replica that has the second. */
#define MARK_AHEAD "/var/lib/ringlet/refill/%s.ahead"
#define MARK_BEGUN "/var/lib/ringlet/refill/%s.begun"
#define LOCK "/run/ringlet/refill-%s.lock"

/* Seconds. */
#define INTERVAL 5
#define RETRY 60
#define TIMEOUT 900 /* drbdmeta writes the bitmap of 16 TB */

struct refill {
	const struct self *self;
	int minor, peer;
	enum partition part;
	char id[ID_TEXT];
	bool runs; /* and is not in the middle of a refill */
	struct refill_facts facts;
	struct refill_plan plan;
};

/* --- looking ------------------------------------------------------------------------------ */

/* After a change of the ring that this node has missed, that minor has another volume. */
static bool peer_has_mounted(const struct refill *r, int minor)
{
	const struct path line = path_format("^" VOLUME_DEVICE " " VOLUME_FOLDER " ", minor, r->facts.volume);
	return node_ask(r->self, r->peer, RUN_ARGV("grep", "-q", line.s, "/proc/mounts"), 30, NULL, NULL, NULL) == 0;
}

/* Every release answers this. */
static void ask_peer(struct refill *r)
{
	struct node_state state = {0};
	struct run look = {.argv = RUN_ARGV("/usr/sbin/ringctl", "drain", "--look"), .seconds = 30};
	const int minor = r->minor == MINOR_OWN ? MINOR_COPY : MINOR_OWN;
	if (node_run(r->self, r->peer, &look) == 0 && node_state_parse(&state, look.output) == 0) {
		r->facts.other = state.drbd[minor];
		r->facts.other_mounted = state.mounted[minor] && peer_has_mounted(r, minor);
	}
	node_state_free(&state);
	run_free(&look);
}

/* Writes nothing. The other node is asked last, and only if its answer matters. */
static void look(struct refill *r, const struct self *self, int minor, bool patient, bool asked)
{
	const struct cluster_volume *volume = self_volume(self, minor);
	struct refill_facts *f = &r->facts;
	struct array_facts array;
	*r = (struct refill){.self = self,
			     .minor = minor,
			     .peer = cluster_peer(volume, self->node),
			     .part = minor == MINOR_OWN ? PART_OWN : PART_COPY};
	*f = (struct refill_facts){.volume = volume->name,
				   .array = partition_name(r->part),
				   .peer = self->cluster.node[r->peer - 1].name,
				   .fenced = cluster_fails_over(&self->cluster),
				   .begun = path_exists(MARK_BEGUN, volume->name),
				   .asked = asked,
				   .patient = patient,
				   .other = DRBD_STATE_NULL};
	probe_array("", f->array, &array);
	r->runs = array.there && !f->begun;
	if (r->runs || !level_has_parity(self->profile.level))
		return;
	f->ahead = path_exists(MARK_AHEAD, f->volume) || fence_peer_is_claimed("", f->volume, self_name(self));
	array_id(r->id, &self->cluster, self->node, (int)r->part - PART_BOOT);
	f->members = probe_superblocks("", r->part, r->id, f->member);
	refill_decide(&r->plan, f);
	if (r->plan.step == REFILL_WAIT) {
		ask_peer(r);
		refill_decide(&r->plan, f);
	}
}

/* --- steps -------------------------------------------------------------------------------- */

static int mark(const struct path *path, struct report *report)
{
	return path_exists("%s", path->s) ? 0 : publish_with_folders(path->s, "", 0, 0644, report);
}

static int unmark(const struct path *path, struct report *report)
{
	if (unlink(path->s) == 0 ? sync_folder_of(path->s) < 0 : errno != ENOENT)
		return report_error(report, path->s, "cannot be removed: %s", strerror(errno));
	return 0;
}

static int run_words(struct argv *argv, const char *where, struct report *report)
{
	const int result = run_checked((const char *const *)argv->word, TIMEOUT, where, report);
	argv_free(argv);
	return result;
}

/* udev has gathered the members in an array that is inactive. One that DRBD uses refuses, before anything is lost. */
static int stop_array(const struct refill *r, struct report *report)
{
	const struct refill_facts *f = &r->facts;
	const struct path mapping = path_format(CRYPT_DEVICE, f->array);
	int result = 0;
	if (path_exists("%s", mapping.s))
		result = run_checked(RUN_ARGV("cryptsetup", "close", basename(mapping.s)), TIMEOUT, f->array, report);
	for (unsigned i = 0; result == 0 && i < f->members; i++) {
		glob_t holder = {0};
		if (path_glob(&holder, 0, "/sys/class/block/%s/holders/md*", f->member[i].name) == 0)
			result = run_checked(
				RUN_ARGV("mdadm", "--stop", path_format("/dev/%s", basename(holder.gl_pathv[0])).s),
				TIMEOUT, f->array, report);
		globfree(&holder);
	}
	return result;
}

static int start_array(const struct refill *r, struct report *report)
{
	struct argv argv = ARGV_NULL;
	refill_command(&argv, &r->plan, &r->facts, r->id);
	const int result = run_words(&argv, r->facts.array, report);
	run_checked(RUN_ARGV("udevadm", "settle"), 130, NULL, NULL); /* it makes the link in /dev/md */
	return result;
}

/* The last stripe has DRBD's metadata, which would let the new array pass for the old replica. */
static int clear_last_chunk(const struct superblock_facts *m, struct report *report)
{
	const struct path path = path_format("/dev/%s", m->name);
	const int fd = open(path.s, O_WRONLY | O_EXCL | O_DSYNC | O_CLOEXEC);
	void *zeros = xcalloc(1, m->chunk);
	int result = 0;
	if (fd < 0 || fd_write_all(fd, zeros, m->chunk, (off_t)(m->offset + m->size - m->chunk)) < 0)
		result = report_error(report, path.s, "cannot be written: %s", strerror(errno));
	free(zeros);
	fd_close(fd);
	return result;
}

/* A stale member's disk may well take no write. */
static int erase(const struct refill *r, const struct path *begun, struct report *report)
{
	const struct refill_facts *f = &r->facts;
	for (unsigned i = 0; i < f->members; i++)
		if (r->plan.part[i] == REFILL_STALE)
			run_checked(RUN_ARGV("mdadm", "--zero-superblock", path_format("/dev/%s", f->member[i].name).s),
				    TIMEOUT, NULL, NULL);
	int result = mark(begun, report);
	for (unsigned i = 0; result == 0 && i < f->members; i++)
		if (r->plan.part[i] != REFILL_STALE)
			result = clear_last_chunk(&f->member[i], report);
	return result;
}

static int encrypt(const struct refill *r, const char *content, struct report *report)
{
	const struct path device = path_format(ARRAY_DEVICE, r->facts.array);
	struct argv argv = ARGV_NULL;
	char id[ID_TEXT];
	luks_id(id, &r->self->cluster, r->self->node, r->part);
	luks_format_command(&argv, &r->self->profile, id, FILES_DISK_KEY, device.s);
	if (run_words(&argv, device.s, report) < 0)
		return -1;
	return run_checked(RUN_ARGV("cryptsetup", "open", "--key-file", FILES_DISK_KEY, device.s, basename(content)),
			   TIMEOUT, device.s, report);
}

/* What remains of the old data may look like a file system, for which drbdmeta would refuse. */
static int make_replica(const struct refill *r, struct report *report)
{
	const bool encrypted = r->self->profile.encrypt;
	char *content = content_device(encrypted, r->facts.array);
	int result = encrypted ? encrypt(r, content, report) : 0;
	if (result == 0)
		result = run_checked(RUN_ARGV("wipefs", "--all", "--force", content), TIMEOUT, content, report);
	if (result == 0)
		result = run_checked(RUN_ARGV("drbdadm", "create-md", "--force", r->facts.volume), TIMEOUT, content,
				     report);
	free(content);
	return result;
}

/* After a power cut it begins again from the top. */
static int create(const struct refill *r, struct report *report)
{
	const struct path begun = path_format(MARK_BEGUN, r->facts.volume);
	if (stop_array(r, report) < 0)
		return -1;
	event_log_action("", "refill", r->facts.volume, "%s", r->plan.text);
	if (erase(r, &begun, report) < 0 || start_array(r, report) < 0 || make_replica(r, report) < 0)
		return -1;
	return unmark(&begun, report);
}

/* --- by itself ---------------------------------------------------------------------------- */

static void tell(const struct refill *r, const char *text)
{
	const struct path name = path_format("refill-%s", r->facts.array),
			  remedy = path_format("ringctl volumes refill %s", r->facts.volume);
	fault_set_one("", name.s, CHECK_ARRAY_DIRTY, r->facts.array, r->plan.step == REFILL_OFFER ? remedy.s : "",
		      text);
}

/* Pacemaker has given the replica up for five minutes, and a disk's replacement has stopped at the missing array. */
static void resume_others(const struct refill *r)
{
	struct report ignored = REPORT_NULL;
	ha_cleanup(ha_name(HA_CLONE, r->facts.volume).s, &ignored);
	report_free(&ignored);
	run_checked(RUN_ARGV("systemctl", "start", "--no-block", "ringlet-disks.service"), 10, NULL, NULL);
}

/* 0; -1 with a report. */
static int take_step(const struct refill *r, struct report *report)
{
	const struct path ahead = path_format(MARK_AHEAD, r->facts.volume);
	if (r->runs)
		return unmark(&ahead, report);
	/* Whatever the step: Pacemaker may replace the claim before a late disk shows that the array is dirty. */
	if (r->facts.ahead && mark(&ahead, report) < 0)
		return -1;
	if (r->plan.step == REFILL_ASSEMBLE)
		return stop_array(r, report) < 0 ? -1 : start_array(r, report);
	return r->plan.step == REFILL_CREATE ? create(r, report) : 0;
}

static void watch_once(struct refill_watch *watch, const struct self *self, int minor)
{
	struct refill r;
	struct report report = REPORT_NULL;
	look(&r, self, minor, clock_now() < watch->since + REFILL_DELAY, false);
	tell(&r, *r.plan.text ? r.plan.text : NULL);
	const bool failed = take_step(&r, &report) < 0;
	if (failed && r.plan.step == REFILL_CREATE) {
		char *why = report_first_error(&report),
		     *text = xasprintf("array %s does not start, and cannot be created anew: %s", r.facts.array, why);
		tell(&r, text);
		free(text);
		free(why);
	}
	report_flush(&report);
	if (r.runs && watch->holds)
		resume_others(&r);
	watch->holds = !r.runs;
	watch->due = clock_now() + (failed ? RETRY : INTERVAL);
}

bool refill_holds(struct refill_watch *watch, const struct self *self, int minor)
{
	if (!level_has_parity(self->profile.level) || clock_now() < watch->due)
		return watch->holds;
	if (watch->due <= 0)
		watch->since = clock_now();
	const int lock = lock_take(path_format(LOCK, self_volume(self, minor)->name).s, LOCK_EXCLUSIVE, INFINITY,
				   &report_stderr);
	if (lock >= 0)
		watch_once(watch, self, minor);
	lock_release(lock);
	return watch->holds;
}

/* --- for a person ------------------------------------------------------------------------- */

void refill_explain(const struct self *self, int minor)
{
	struct refill r;
	look(&r, self, minor, false, false);
	if (*r.plan.text)
		printf("  %s\n", r.plan.text);
}

static int check_request(struct refill *r, struct call *call, int minor)
{
	look(r, call_self(call), minor, false, true);
	if (r->plan.step == REFILL_CREATE)
		return 0;
	if (r->plan.step == REFILL_WAIT)
		return report_error(&call->report, NULL, "%s", r->plan.text);
	return report_error(&call->report, r->facts.volume,
			    "needs no refill: that is only for a RAID5 or RAID6 that lacks a disk and was not stopped "
			    "in order; array %s %s",
			    r->facts.array, r->runs ? "is running" : "has another fault, see ringctl disk");
}

static int confirm(const struct refill_facts *f, struct report *report)
{
	char line[64] = "";
	printf("This erases the replica of %s on this node, with any writes that %s lacks.\n"
	       "To confirm, type the volume's name: ",
	       f->volume, f->peer);
	fflush(stdout);
	if (fgets(line, sizeof line, stdin))
		line[strcspn(line, "\r\n")] = '\0';
	return strcmp(line, f->volume) == 0 ? 0 : report_error(report, NULL, "not confirmed; nothing was written");
}

/* ringlet-volumes.service still waits for the array, and brings the replica up. */
int cmd_volumes_refill(struct call *call)
{
	struct refill r;
	const int minor = self_minor(call_self(call), call->word[0]);
	if (minor < 0 || check_request(&r, call, minor) < 0 ||
	    (!call_option(call, "yes") && confirm(&r.facts, &call->report) < 0))
		return EXIT_UNWELL;
	const int lock = lock_take(path_format(LOCK, r.facts.volume).s, LOCK_EXCLUSIVE, INFINITY, &call->report);
	int status = EXIT_TROUBLE;
	if (lock >= 0 && check_request(&r, call, minor) < 0) /* the question may have stood for hours */
		status = EXIT_UNWELL;
	else if (lock >= 0 && create(&r, &call->report) == 0)
		status = EXIT_FINE;
	lock_release(lock);
	if (status == EXIT_FINE)
		printf("array %s is new; to follow the resync of %s, run: ringctl status\n", r.facts.array,
		       r.facts.volume);
	return status;
}
