/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * libvirt's migration with the guest's disks. QEMU may connect to no node, so the disks go through an ssh tunnel. So
 * does libvirt's own connection: the tunnel ends with this process, or when the other node is silent, and then libvirt
 * ends the copy and the guest goes on here.
 */
#include <errno.h>
#include <pwd.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/text.h"
#include "move.h"
#include "plan/cluster/ring_ssh.h"
#include "plan/guest/guest.h"
#include "plan/guest/guest_end.h"
#include "ringctl/agent/converge.h"
#include "ringctl/agent/migrate.h"
#include "ringctl/guest/guest_read.h"
#include "ringctl/node_run.h"
#include "sys/os/await.h"
#include "sys/os/child.h"
#include "sys/os/progress.h"
#include "sys/os/publish.h"
#include "sys/virt/hypervisor.h"

#define LIBVIRT_THERE "/run/ringlet/libvirt-for-%s"
#define DETECT_ZEROES "migrate_disks_detect_zeroes" /* headers before libvirt 10.9 lack its name */
#define SILENT_SECONDS (24 * 3600) /* QEMU may first zero a whole new disk, and counts nothing meanwhile */
#define STEP 20			   /* per mille between two lines of progress */

struct transfer {
	const struct move *move;
	const char *node;
	char *xml;    /* as that node can take it */
	pid_t tunnel; /* 0: it has ended */
	uint64_t memory;
	struct converge converge;
	bool paused;
	struct progress progress;
	int permille;
};

int move_sockets_make(struct report *report)
{
	const struct passwd *qemu = getpwnam("libvirt-qemu");
	if (!qemu || make_folders(MOVE_SOCKETS) < 0 || chown(MOVE_SOCKETS, qemu->pw_uid, qemu->pw_gid) < 0)
		return report_error(report, MOVE_SOCKETS, "cannot be given to QEMU: %s", strerror(errno));
	return 0;
}

/* ---- the tunnel ---- */

static void __attribute__((noreturn)) become_tunnel(const struct transfer *t, const char *disks, const char *libvirt)
{
	const unsigned timeout = node_run_patience(&t->move->site->self);
	struct argv ssh = ARGV_NULL;
	ring_ssh(&ssh, timeout, NULL);
	argv_pair(&ssh, "-o", "ServerAliveInterval=2");
	argv_pair(&ssh, "-o", "ServerAliveCountMax=%u", timeout);
	argv_pair(&ssh, "-o", "ExitOnForwardFailure=yes");
	argv_pair(&ssh, "-L", "%s:%s", disks, disks);
	argv_pair(&ssh, "-L", "%s:/run/libvirt/libvirt-sock", libvirt);
	argv_pair(&ssh, "-nN", RING_SSH_HOST, t->node);
	execvp(ssh.word[0], ssh.word);
	_exit(127);
}

static bool tunnel_lives(struct transfer *t)
{
	if (child_poll(t->tunnel) != CHILD_RUNNING)
		t->tunnel = 0;
	return t->tunnel;
}

static void tunnel_close(struct transfer *t)
{
	child_stop(t->tunnel, SIGKILL);
	t->tunnel = 0;
}

static int tunnel_open(struct transfer *t, const char *disks, const char *libvirt, struct report *report)
{
	const struct await wait = await_begin(60, 0.1);
	t->tunnel = child_start(SIGKILL);
	if (t->tunnel == 0)
		become_tunnel(t, disks, libvirt);
	while (access(libvirt, F_OK) < 0)
		if (!tunnel_lives(t) || !await_more(&wait))
			return report_error(report, t->node, "ssh opens no tunnel to it");
	return 0;
}

/* ---- the migration ---- */

static void add(virTypedParameter *values, int *count, const char *name, char *text)
{
	virTypedParameter *value = &values[(*count)++];
	*value = (virTypedParameter){.type = VIR_TYPED_PARAM_STRING, .value.s = text};
	text_fit(value->field, sizeof value->field, "%s", name);
}

/*
 * Each write of the guest waits for the copy, so that this ends however busy the guest is. Zeros are sent as holes; a
 * full disk keeps its room all the same, because it ignores discards.
 */
static int migrate(struct hypervisor *h)
{
	const struct transfer *t = h->argument;
	const struct move *move = t->move;
	virTypedParameter *values = xcalloc(4 + 2 * move->storage.drives, sizeof *values);
	unsigned flags =
		VIR_MIGRATE_LIVE | VIR_MIGRATE_PEER2PEER | VIR_MIGRATE_PAUSED | VIR_MIGRATE_UNSAFE | CONVERGE_FLAGS;
	int count = 0;
	add(values, &count, VIR_MIGRATE_PARAM_URI, xasprintf("tcp://%s-ring", t->node));
	add(values, &count, VIR_MIGRATE_PARAM_LISTEN_ADDRESS, xasprintf("%s-ring", t->node));
	add(values, &count, VIR_MIGRATE_PARAM_DISKS_URI, xasprintf("unix://" MOVE_SOCKET, move->name));
	add(values, &count, VIR_MIGRATE_PARAM_DEST_XML,
	    guest_domain_moved(t->xml, guest_place(guest_site_volume_name(move->site, move->from), move->name).s,
			       guest_place(guest_site_volume_name(move->site, move->to), move->name).s));
	for (size_t i = 0; i < move->storage.drives; i++) {
		if (!move_mirrors(&move->storage.drive[i]))
			continue;
		add(values, &count, VIR_MIGRATE_PARAM_MIGRATE_DISKS, move->storage.drive[i].target);
		add(values, &count, DETECT_ZEROES, move->storage.drive[i].target);
		flags |= VIR_MIGRATE_NON_SHARED_DISK | VIR_MIGRATE_NON_SHARED_SYNCHRONOUS_WRITES;
	}
	return VIR(virDomainMigrateToURI3)(h->domain,
					   xasprintf("qemu+unix:///system?socket=" LIBVIRT_THERE, move->name), values,
					   (unsigned)count, flags);
}

static void show(struct transfer *t, int permille)
{
	if (permille > t->permille) /* what the guest writes meanwhile is new work */
		t->permille = permille;
	progress_show(&t->progress, t->permille);
}

static bool on_tick(void *user)
{
	struct transfer *t = user;
	struct converge *c = &t->converge;
	if (await_cancelled || !tunnel_lives(t)) {
		tunnel_close(t);
		hypervisor_abort_job(t->move->name, NULL); /* the memory has a connection of its own */
		return false;
	}
	if (!converge_poll(c, t->move->name))
		return false;
	show(t, (int)(999 * c->done / (c->all + (c->memory ? 0 : t->memory + 1))));
	if (!t->paused && converge_is_stuck(c))
		t->paused = hypervisor_suspend(t->move->name, NULL) == 0;
	return true;
}

/* libvirt would tell only of the connection that it has lost. */
static int transfer(struct transfer *t, struct report *report)
{
	const struct hypervisor_call call = {t->move->name, SILENT_SECONDS, migrate, t, on_tick, t};
	struct report said = REPORT_NULL;
	int result = hypervisor_call(&call, NULL, &said) == 0 ? 0 : -1;
	progress_end(&t->progress);
	if (t->paused)
		report_warning(report, call.guest, "%s", guest_mishap_text(GUEST_PAUSED));
	if (result < 0 && await_cancelled)
		report_error(report, call.guest, "its move was interrupted, or gave way to a stop or a drain");
	else if (result < 0 && !tunnel_lives(t))
		report_error(report, t->node, "the connection to it was lost");
	else if (result < 0)
		report_error(report, call.guest, "%s; to move it while it is off, stop it first",
			     said.messages[0].text);
	report_free(&said);
	return result;
}

int move_transfer(const struct move *move, struct report *report)
{
	struct guest_facts facts;
	const struct path disks = path_format(MOVE_SOCKET, move->name);
	const struct path libvirt = path_format(LIBVIRT_THERE, move->name);
	char *what = xasprintf("copying %s to %s", move->name, guest_site_volume_name(move->site, move->to));
	guest_read(&facts, move->xml);
	struct transfer t = {.move = move,
			     .node = move->site->self.cluster.node[move->node - 1].name,
			     .memory = facts.memory,
			     .progress = {.what = what, .every = STEP}};
	t.xml = move_change_cds(move, xstrdup(move->xml));
	unlink(disks.s);
	unlink(libvirt.s);
	int result = move_sockets_make(report) < 0 || tunnel_open(&t, disks.s, libvirt.s, report) < 0
			     ? -1
			     : transfer(&t, report);
	tunnel_close(&t);
	unlink(disks.s);
	unlink(libvirt.s);
	guest_facts_free(&facts);
	free(t.xml);
	free(what);
	return result;
}
