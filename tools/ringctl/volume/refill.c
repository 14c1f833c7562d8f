/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "refill.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/json.h"
#include "base/read_file.h"
#include "base/text.h"
#include "fence_peer_handler.h"
#include "plan/cib/ha_names.h"
#include "plan/cluster/fencing.h"
#include "plan/disk/node_ids.h"
#include "plan/health/refill.h"
#include "plan/node/files.h"
#include "ringctl/node_run.h"
#include "sys/host/probe_drbd.h"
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
#define MARK_UUID "/var/lib/ringlet/refill/%s.uuid" /* of its data, which cannot be read while the array does not run */
#define PARTITIONS "/dev/disk/by-partuuid/"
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

/* DRBD prints four UUIDs of 16 digits. The last digit also tells whether the replica was primary. */
#define UUID_DIGITS 15

void refill_note(const struct self *self, int minor)
{
	const char *volume = self_volume(self, minor)->name;
	const struct path mark = path_format("%s" MARK_UUID, self->root, volume);
	char before[UUID_DIGITS + 1];
	char *text = level_has_parity(self->profile.level)
			     ? run_output(RUN_ARGV("drbdsetup", "get-gi", minor ? "1" : "0"), 10, NULL, NULL)
			     : NULL;
	read_line_into(before, sizeof before, "%s", mark.s);
	if (text && drbd_parse_newborn(text) >= 0 && strncmp(text, before, UUID_DIGITS) != 0)
		publish_with_folders(mark.s, text, UUID_DIGITS, 0644, &report_stderr);
	free(text);
}

/* The mark of a replica that was blank has only zeros, and such a one had nothing to lose. */
static bool peer_stems_from_here(const struct refill *r)
{
	char here[UUID_DIGITS + 1], *there = NULL;
	const bool known = read_line_into(here, sizeof here, MARK_UUID, r->facts.volume) && strlen(here) == UUID_DIGITS;
	node_ask(r->self, r->peer, RUN_ARGV("drbdadm", "get-gi", r->facts.volume), 30, &there, NULL, NULL);
	const bool stems = known && there && (strstr(there, here) || !here[strspn(here, "0")]);
	free(there);
	return stems;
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
		r->facts.foreign = !r->facts.other_mounted || !peer_stems_from_here(r);
	}
	node_state_free(&state);
	run_free(&look);
}

/* mdadm --create first erases the superblocks. So the mark of a refill has its members, by their partitions' ids. */
static void add_noted_members(struct refill_facts *f)
{
	struct json_object *mark = json_read_file(MARK_BEGUN, f->volume);
	for (size_t i = 0; i < json_length(mark, "members") && f->members < SUPERBLOCKS_MAX; i++) {
		struct json_object *noted = json_item(mark, "members", i);
		char *device = realpath(path_format(PARTITIONS "%s", json_string(noted, "partition")).s, NULL);
		bool skip = !device;
		for (unsigned k = 0; k < f->members; k++)
			skip = skip || strcmp(f->member[k].name, basename(device)) == 0;
		if (!skip) {
			struct superblock_facts *m = &f->member[f->members++];
			*m = (struct superblock_facts){.level = (unsigned)json_int(mark, "level"),
						       .raid_disks = (unsigned)json_int(mark, "disks"),
						       .offset = (uint64_t)json_int(mark, "offset"),
						       .size = (uint64_t)json_int(mark, "size"),
						       .chunk = (uint64_t)json_int(mark, "chunk"),
						       .slot = -1};
			text_fit(m->name, sizeof m->name, "%s", basename(device));
		}
		free(device);
	}
	json_object_put(mark);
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
	probe_array(self->root, f->array, &array);
	r->runs = array.there && !f->begun;
	if (r->runs || !level_has_parity(self->profile.level))
		return;
	f->ahead = path_exists(MARK_AHEAD, f->volume) || fence_peer_is_claimed("", f->volume, self_name(self));
	array_id(r->id, &self->cluster, self->node, (int)r->part - PART_BOOT);
	f->members = probe_superblocks(self->root, r->part, r->id, f->member);
	add_noted_members(f);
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

static int run_words(struct argv *argv, const char *where, struct report *report)
{
	const int result = run_checked((const char *const *)argv->word, TIMEOUT, where, report);
	argv_free(argv);
	return result;
}

int refill_stop_array(const char *root, const char *array, const struct superblock_facts *member, unsigned members,
		      struct report *report)
{
	const struct path mapping = path_format("%s" CRYPT_DEVICE, root, array);
	int result = 0;
	if (path_exists("%s", mapping.s))
		result = run_checked(RUN_ARGV("cryptsetup", "close", basename(mapping.s)), TIMEOUT, array, report);
	for (unsigned i = 0; result == 0 && i < members; i++) {
		glob_t holder = {0};
		if (path_glob(&holder, 0, "%s/sys/class/block/%s/holders/md*", root, member[i].name) == 0)
			result = run_checked(
				RUN_ARGV("mdadm", "--stop", path_format("/dev/%s", basename(holder.gl_pathv[0])).s),
				TIMEOUT, array, report);
		globfree(&holder);
	}
	return result;
}

static int stop_array(const struct refill *r, struct report *report)
{
	return refill_stop_array("", r->facts.array, r->facts.member, r->facts.members, report);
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

static int mark_begun(const struct refill *r, const struct path *path, struct report *report)
{
	const struct superblock_facts *old = r->plan.newest;
	struct json_object *mark = json_object_new_object(), *members = json_put_array(mark, "members");
	glob_t links = {0};
	json_put_number(mark, "level", old->level);
	json_put_number(mark, "disks", old->raid_disks);
	json_put_number(mark, "offset", (int64_t)old->offset);
	json_put_number(mark, "size", (int64_t)old->size);
	json_put_number(mark, "chunk", (int64_t)old->chunk);
	path_glob(&links, 0, PARTITIONS "*");
	for (size_t k = 0; k < links.gl_pathc; k++) {
		char *device = realpath(links.gl_pathv[k], NULL);
		for (unsigned i = 0; device && i < r->facts.members; i++)
			if (r->plan.part[i] != REFILL_STALE && strcmp(r->facts.member[i].name, basename(device)) == 0)
				json_put_string(json_add_object(members), "partition", basename(links.gl_pathv[k]));
		free(device);
	}
	globfree(&links);
	return publish_json(path->s, mark, 0644, report);
}

/* A stale member's disk may well take no write. */
static int erase(const struct refill *r, const struct path *begun, struct report *report)
{
	const struct refill_facts *f = &r->facts;
	for (unsigned i = 0; i < f->members; i++)
		if (r->plan.part[i] == REFILL_STALE)
			run_checked(RUN_ARGV("mdadm", "--zero-superblock", path_format("/dev/%s", f->member[i].name).s),
				    TIMEOUT, NULL, NULL);
	int result = f->begun ? 0 : mark_begun(r, begun, report);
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
	return publish_remove(begun.s, report);
}

/* --- by itself ---------------------------------------------------------------------------- */

static void tell(const struct refill *r, const char *text)
{
	const struct path name = path_format("refill-%s", r->facts.array),
			  remedy = path_format("ringctl repair %s", r->facts.volume);
	fault_set_one("", name.s, CHECK_ARRAY_DIRTY, r->facts.array, r->plan.needs_person ? remedy.s : "", text);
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
		return publish_remove(ahead.s, report);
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

bool refill_has_begun(const struct self *self, int minor)
{
	return path_exists("%s" MARK_BEGUN, self->root, self_volume(self, minor)->name);
}

bool refill_is_possible(const struct self *self, int minor)
{
	struct refill r;
	look(&r, self, minor, false, true);
	return r.plan.step == REFILL_CREATE;
}

/* ringlet-volumes.service still waits for the array, and brings the replica up. It may also have been faster. */
int refill_now(const struct self *self, int minor, struct report *report)
{
	struct refill r;
	const int lock =
		lock_take(path_format(LOCK, self_volume(self, minor)->name).s, LOCK_EXCLUSIVE, INFINITY, report);
	if (lock < 0)
		return -1;
	look(&r, self, minor, false, true);
	int result = 0;
	if (r.plan.step == REFILL_CREATE)
		result = create(&r, report);
	else if (!r.runs)
		result = report_error(report, r.facts.volume, "%s",
				      *r.plan.text ? r.plan.text : "its array cannot be refilled");
	lock_release(lock);
	return result;
}
