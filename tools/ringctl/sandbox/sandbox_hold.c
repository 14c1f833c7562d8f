/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The process that holds a sandbox. Twice a second it looks whether the sandbox has to give way. It then reads only
 * files of this node, so nothing can delay it, and a failover need not know of sandboxes.
 */
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "plan/cib/ha_names.h"
#include "ringctl/guest/guest_ask.h"
#include "ringctl/node_run.h"
#include "ringctl/restore/restore.h"
#include "sandbox.h"
#include "sys/os/await.h"
#include "sys/os/child.h"
#include "sys/os/clock.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"
#include "sys/os/tunable.h"
#include "sys/virt/guest_process.h"
#include "sys/virt/node_state.h"

#define SLOW_READ 25 /* seconds; guests give up on a request after 30 */

struct holder {
	struct sandbox s; /* first, because the mount's callback gets its address */
	const struct guest_site *site;
	const char *volume[2]; /* by minor */
	struct node_state before;
	uint64_t capacity, reserve; /* bytes for all guests, and for those that would come in a failover */
	double began, looked, waited;
	bool crawled; /* the destination was so slow that a sound system may have given up on its disks */
	pid_t boot;
	const char *hindrance, *unread;
};

static void kill_qemu(void)
{
	const pid_t qemu = guest_process("", SANDBOX, NULL);
	if (qemu)
		kill(qemu, SIGKILL);
}

/* With the lock. libvirt has to end swtpm before its files go. */
static void clear(void)
{
	kill_qemu();
	if (path_exists("/run/libvirt/qemu/" SANDBOX ".xml"))
		run_checked(VIRSH("destroy", SANDBOX), 20, NULL, NULL);
	remove_tree(SANDBOX_FOLDER);
}

void sandbox_sweep(void)
{
	const int lock = path_exists(SANDBOX_FOLDER) ? lock_take(SANDBOX_LOCK, LOCK_RECORD, 0, NULL) : -1;
	if (lock >= 0)
		clear();
	lock_release(lock);
}

static uint64_t room_for_guests(const struct holder *h, const struct node_state *now)
{
	uint64_t used = h->reserve;
	for (size_t i = 0; i < now->guests; i++)
		used += now->guest[i].running ? guest_host_cost(now->guest[i].memory) : 0;
	return h->capacity - MIN(h->capacity, used);
}

/* A secondary whose peer is no longer primary is about to take over, long before Pacemaker has fenced that. */
static const char *node_hindrance(const struct holder *h, const struct node_state *now)
{
	for (int i = 0; i < (self_is_alone(h->site->root) ? 1 : 2); i++) /* r2 is never used then */
		if (now->reserved[i] || now->drbd[i].role != h->before.drbd[i].role ||
		    (now->drbd[i].role == ROLE_SECONDARY && now->drbd[i].peer_role != ROLE_PRIMARY))
			return "it gave way to a volume that is moving or down";
	return now->available < h->reserve || room_for_guests(h, now) < h->s.taken ? "guests need its memory" : NULL;
}

static int measure(struct holder *h, struct report *report)
{
	const struct self *self = &h->site->self;
	struct guest_host host;
	guest_ask_host(&host, h->site, self->node, self->node, false, ASK_NOW);
	h->capacity = guest_host_capacity(&host);
	guest_host_free(&host);
	h->volume[0] = self_volume(self, 0)->name;
	h->volume[1] = self_volume(self, 1)->name;
	node_state_look(&h->before, h->site->root, h->volume);
	for (int minor = 0; minor < 2 && !self_is_alone(h->site->root); minor++) {
		const int volume = self_volume(self, minor)->number;
		if (h->before.mounted[minor])
			continue;
		if (!guest_ask_host(&host, h->site, guest_site_other(h->site, volume), volume, false, ASK_NOW))
			h->hindrance = "a neighbour does not say how much memory its guests would need";
		h->reserve += host.running;
		guest_host_free(&host);
	}
	h->s.spare = MIN(room_for_guests(h, &h->before), h->before.available - MIN(h->before.available, h->reserve));
	const char *why = h->hindrance ? h->hindrance : node_hindrance(h, &h->before);
	why = why || sandbox_memory(h->s.spare, 1) ? why : "has too little spare memory";
	return why ? report_error(report, h->s.result.node, "%s", why) : 0;
}

/* Also advances the boot's clock, unless the guest waits for the repository. */
static const char *disk_hindrance(struct holder *h)
{
	struct statvfs fs;
	const double now = clock_now();
	double waits = now;
	for (const struct mounted_disk *d = h->s.mount.disk; d < h->s.mount.disk + MOUNTED_DISKS; d++) {
		const double since = d->reading;
		waits = since ? clock_sooner(waits, since) : waits;
		h->unread = *d->unread ? d->unread : h->unread;
	}
	h->s.seconds += h->s.taken && waits == now ? now - h->looked : 0;
	h->waited += h->s.taken && waits != now ? now - h->looked : 0;
	h->crawled |= h->s.taken && (now - waits > SLOW_READ || h->waited > h->s.order->limit);
	h->looked = now;
	if (h->unread || now - waits > MOUNT_ONE_READ)
		return "the destination did not deliver its data";
	if (statvfs(MOUNTS, &fs) == 0 && fs.f_bavail * fs.f_bsize < 1 << 20)
		return "it has written more than the spare memory holds";
	return now - h->began > SANDBOX_HOURS * 3600 ? "its four hours are over" : NULL;
}

static void set_hindrance(struct sandbox_record *result, const struct report *report)
{
	char *why = report_first_error(report);
	if (why && strlen(why) >= sizeof result->hindrance) /* libvirt and restic name the cause last */
		memmove(mempcpy(why + 45, " ... ", 5), why + strlen(why) - 99, 100);
	if (why && !result->saw && !*result->hindrance)
		text_fit(result->hindrance, sizeof result->hindrance, "%s", why);
	free(why);
}

/* The forced unmount frees all who wait for a restic that hangs, and with them the overlays' memory. */
static void stop(struct holder *h)
{
	kill_qemu();
	if (h->boot > 0)
		kill(h->boot, SIGKILL);
	umount2(MOUNTS "/restic", MNT_FORCE | MNT_DETACH);
}

/* A verdict counts only if nothing was in the way up to its end. */
static bool go_on(void *user)
{
	struct holder *h = user;
	struct node_state now;
	if (h->s.mount.mounted && !h->boot) {
		const pid_t boot = child_start(SIGKILL);
		if (boot == 0) {
			struct report report = REPORT_NULL;
			sandbox_boot(&h->s, &report);
			set_hindrance(&h->s.result, &report);
			_exit(0);
		}
		h->boot = boot;
	}
	if (h->boot > 0 && child_poll(h->boot) != CHILD_RUNNING)
		h->boot = -1;
	node_state_look(&now, h->site->root, h->volume);
	h->hindrance = node_hindrance(h, &now);
	h->hindrance = h->hindrance ? h->hindrance : disk_hindrance(h);
	node_state_free(&now);
	if (!h->hindrance && h->boot >= 0)
		return true;
	stop(h);
	return false;
}

/* A missing chunk would read as zeros, hence the count. Nothing is locked, so nothing is written to the repository. */
static void run_sandbox(struct holder *h, const struct backup *b, struct report *report)
{
	struct sandbox *s = &h->s;
	const struct restic_options options = {.go_on = go_on, .resting = &s->mount.mounted};
	const int lacks = restore_is_complete(b, report);
	char path[128];
	s->mount.backup = b;
	s->result.backup = b->time;
	h->began = clock_now();
	if (lacks == 0)
		backup_mount_run(&s->mount, sandbox_overlay(s->spare), options, report);
	stop(h);
	const char *chunk = h->unread ? strstr(h->unread + 1, BACKUP_GUESTS) : NULL;
	const char *why = await_cancelled ? "interrupted" : h->hindrance;
	if (!why && h->crawled && sandbox_meanings[s->result.saw].verdict == SANDBOX_FAILED)
		why = "it did not boot, but the destination was too slow to tell";
	text_fit(path, sizeof path, BACKUP_GUESTS "%s/" GUEST_DOMAIN, b->guest);
	const bool damaged = (chunk || lacks < 0) && restic_diagnose(b->id, chunk ? chunk : path, NULL) > 0;
	if (damaged)
		repository_set_damaged(s->result.node, NULL);
	s->result.saw = damaged || lacks > 0 ? SAW_DAMAGE : why ? SAW_NOTHING : s->result.saw;
	if (why || s->result.saw)
		text_fit(s->result.hindrance, sizeof s->result.hindrance, "%s", s->result.saw ? "" : why);
	snprintf(path, sizeof path, SANDBOX_PICTURE, b->guest);
	if (s->result.saw && s->order->recorded && publish_rename(SANDBOX_SCREEN, path, 0) < 0)
		unlink(path);
}

static void hold(struct holder *h, const struct sandbox_order *order, struct report *report)
{
	struct catalog catalog = {0};
	const struct backup *backup;
	clear();
	make_folders(SANDBOX_FOLDER);
	mkdir(SANDBOX_PICTURES, 0700);
	unlink(SANDBOX_SCREEN);
	if (measure(h, report) == 0 && restic_begin_at(&h->site->self, h->site->root, order->copy, report) == 0 &&
	    restic_catalog(&catalog, h->site->self.profile.name, 0, report) == 0 &&
	    (backup = restore_pick(&catalog, order->guest, order->at, report)))
		run_sandbox(h, backup, report);
	clear();
	node_state_free(&h->before);
	catalog_free(&catalog);
}

void sandbox_hold(const struct guest_site *site, const struct sandbox_order *order)
{
	struct report report = REPORT_NULL;
	char line[240];
	struct holder *h = mmap(NULL, sizeof *h, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	if (h == MAP_FAILED)
		return;
	*h = (struct holder){.s.order = order, .site = site};
	text_fit(h->s.result.node, sizeof h->s.result.node, "%s", guest_site_node(site));
	umask(022); /* QEMU has to get through to its sockets */
	tunable_write("", "/proc/self/oom_score_adj", "1000");
	restic_catch_signals();
	const int lock = lock_take(SANDBOX_LOCK, LOCK_RECORD, 2, &report);
	if (lock == LOCK_BUSY)
		report_error(&report, guest_site_node(site), "runs another sandbox");
	if (lock >= 0)
		hold(h, order, &report);
	set_hindrance(&h->s.result, &report);
	printf(SANDBOX_RESULT "%s\n", sandbox_format(&h->s.result, line));
	lock_release(lock);
	report_free(&report);
}
