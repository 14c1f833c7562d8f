/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "volume_do.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <syslog.h>
#include <unistd.h>

#include "base/text.h"
#include "forced.h"
#include "older.h"
#include "plan/backup/backup_names.h"
#include "plan/cib/cib.h"
#include "plan/cib/ha_names.h"
#include "plan/cluster/fencing.h"
#include "plan/disk/node_ids.h"
#include "plan/failover/fence_peer.h"
#include "plan/node/files.h"
#include "ringctl/drbdadm.h"
#include "ringctl/probe/gather.h"
#include "sys/host/probe_drbd.h"
#include "sys/net/probe_net.h"
#include "sys/os/clock.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"
#include "sys/pacemaker/pacemaker.h"
#include "sys/pacemaker/probe_ha.h"
#include "base/read_file.h"
#include "base/fd.h"

/* A file for each volume whose birth was begun on this node. Only for these a file system may be made later. */
#define BIRTHS "/var/lib/ringlet/births"
/* mkfs.xfs writes its super block first. So it gets this label, and the volume's name only when all is written. */
#define UNFINISHED "unfinished"

#define PEER_SECONDS 5

/*
 * A failed step is tried again after the next look, each time a little later. The journal gets the first failure and
 * then every tenth.
 */
static int failed(struct volume_work *work, const char *reason)
{
	if (work->failures % 10 == 0)
		fprintf(stderr, "%s: %s\n", work->name, reason);
	work->failures++;
	usleep((work->failures < 10 ? work->failures : 10) * 200000);
	return -1;
}

static int command(struct volume_work *work, const char *const *argv)
{
	struct run r = {.argv = argv, .seconds = 120};
	int result = run(&r);
	if (result < 0) {
		/* drbdadm's last line repeats its command; the reason is in the lines before it. */
		char *text = xasprintf("%s%s%s", r.reason, *r.errors ? "\n" : "", r.errors);
		drbdadm_hide_secret(text);
		failed(work, text);
		free(text);
	} else {
		work->failures = 0;
	}
	run_free(&r);
	return result;
}

void volume_work_init(struct volume_work *work, const struct health_facts *facts, int minor)
{
	const struct cluster *cluster = facts->cluster;
	const struct cluster_volume *plan = health_volume_plan(facts, minor);
	const int peer = cluster_peer(plan, facts->node);

	*work = (struct volume_work){
		.minor = minor,
		.name = plan->name,
		.array = minor == MINOR_OWN ? "own" : "copy",
		.address = cluster->node[facts->node - 1].ring,
		.peer = peer && peer != facts->node ? cluster->node[peer - 1].ring : 0,
		.node = cluster->node[facts->node - 1].name,
		.heir = plan->prefers == facts->node ? NULL : cluster->node[plan->prefers - 1].name,
		.encrypted = cluster->profile->encrypt,
		.claims = cluster_fails_over(cluster),
		.restores = cluster->profile->backup_to &&
			    (cluster->profile->restore != RESTORE_NEVER || access(RESTORE_REQUEST, F_OK) == 0),
	};
	snprintf(work->device, sizeof work->device, VOLUME_DEVICE, minor);
	snprintf(work->point, sizeof work->point, VOLUME_FOLDER, plan->name);
	volume_fs_id(work->fs_uuid, cluster, plan->name);
}

int volume_load_module(const char *name)
{
	struct run r = {.argv = RUN_ARGV("modprobe", name)};
	int result = run(&r);
	if (result < 0)
		fprintf(stderr, "cannot load the %s module: %s\n", name, r.reason);
	run_free(&r);
	return result;
}

/* --- looking ------------------------------------------------------------------------------ */

bool volume_is_being_born(const char *root, const char *name)
{
	return path_exists("%s" BIRTHS "/%s", root, name);
}

static int ask_newborn(const struct volume_work *work)
{
	char minor[12];
	snprintf(minor, sizeof minor, "%d", work->minor);
	struct run r = {.argv = RUN_ARGV("drbdsetup", "get-gi", minor)};
	int newborn = run(&r) == 0 ? drbd_parse_newborn(r.output) : FACT_UNKNOWN;
	if (newborn < 0)
		fprintf(stderr, "%s: cannot read its metadata: %s\n", work->name, r.reason ? r.reason : r.output);
	run_free(&r);
	return newborn;
}

static bool is_our_uuid(const struct volume_work *work, const unsigned char *bytes)
{
	struct text uuid = TEXT_NULL;
	for (int i = 0; i < 16; i++)
		text_add(&uuid, "%s%02x", i == 4 || i == 6 || i == 8 || i == 10 ? "-" : "", bytes[i]);
	bool ours = strcmp(uuid.s, work->fs_uuid) == 0;
	text_free(&uuid);
	return ours;
}

/*
 * The super block of XFS is at byte 0: magic at 0, UUID at 32, label at 108. That of ext4 is at byte 1024: magic at 56
 * (little endian), UUID at 104. blkid ends with 2 when it found nothing, and with 8 when it found several things.
 */
static enum volume_content ask_content(struct volume_work *work)
{
	unsigned char xfs[2048] = {0}, *ext4 = xfs + 1024;
	int fd = open(work->device, O_RDONLY | O_CLOEXEC);
	ssize_t n = fd < 0 ? -1 : pread(fd, xfs, sizeof xfs, 0);
	fd_close(fd);
	work->xfs = n == sizeof xfs && memcmp(xfs, "XFSB", 4) == 0 && is_our_uuid(work, xfs + 32);
	if (work->xfs)
		return memcmp(xfs + 108, UNFINISHED, sizeof UNFINISHED) == 0 ? CONTENT_NONE : CONTENT_OURS;
	if (n == sizeof xfs && ext4[56] == 0x53 && ext4[57] == 0xef && is_our_uuid(work, ext4 + 104))
		return CONTENT_OURS;
	struct run r = {.argv = RUN_ARGV("blkid", "--probe", work->device)};
	run(&r);
	enum volume_content content = r.status == 2		       ? CONTENT_NONE
				      : r.status == 0 || r.status == 8 ? CONTENT_FOREIGN
								       : CONTENT_UNKNOWN;
	if (content == CONTENT_UNKNOWN)
		fprintf(stderr, "%s: cannot look at its content: %s\n", work->name, r.reason ? r.reason : "");
	run_free(&r);
	return content;
}

void volume_know(struct volume_work *work, struct volume_facts *facts)
{
	facts->newborn = work->look ? ask_newborn(work) : FACT_UNKNOWN;
}

void volume_know_content(struct volume_work *work, struct volume_facts *facts)
{
	facts->birth = volume_is_being_born("", work->name);
	facts->content = facts->drbd.role == ROLE_PRIMARY ? ask_content(work) : CONTENT_UNKNOWN;
}

/* --- doing -------------------------------------------------------------------------------- */

static bool is_block(const char *path)
{
	return S_ISBLK(path_stat("%s", path).st_mode);
}

static void wait_for(struct volume_work *work, const char *what, const char *name)
{
	char text[sizeof work->said];
	text_fit(text, sizeof text, "%s waits for %s %s", work->name, what, name);
	if (strcmp(text, work->said) != 0)
		printf("%s\n", text);
	fflush(stdout);
	memcpy(work->said, text, sizeof work->said);
}

/*
 * Halves that call each other before the ring has its routes get through in the same moment. Their calls cross, and
 * DRBD waits for connect-int, often several times. A node that is away delays the start only once.
 */
static void await_peer(struct volume_work *work)
{
	struct echo echo = {.address = work->peer, .answer = FACT_NO};
	for (double end = clock_now() + PEER_SECONDS; work->peer && echo.answer == FACT_NO && clock_now() < end;) {
		clock_pause(0.1);
		probe_echo(&echo, 1, 300);
	}
	work->peer = 0;
}

/* The lock only tells the status that the states on the way are no faults, so the volume comes up without it, too. */
static int first_up(struct volume_work *work)
{
	const struct path path = path_format(GATHER_STARTING, work->minor);
	const int lock = lock_take(path.s, LOCK_EXCLUSIVE, INFINITY, NULL);
	if (lock < 0)
		fprintf(stderr, "%s: cannot lock %s: %s\n", work->name, path.s, strerror(errno));
	await_peer(work);
	if (work->self)
		older_note(work->self, work->minor);
	int result = command(work, RUN_ARGV("drbdadm", "up", work->name));
	lock_release(lock);
	return result;
}

static bool unlock(struct volume_work *work, const char *array)
{
	char *device = content_device(true, work->array);
	const bool open = is_block(device) || command(work, RUN_ARGV("cryptsetup", "open", "--key-file", FILES_DISK_KEY,
								     array, basename(device))) == 0;
	free(device);
	return open;
}

static bool is_held(const struct volume_work *work)
{
	char *cib = ha_config_read("");
	const bool held = ha_config_repairs(cib, work->name, work->node);
	free(cib);
	return held;
}

void volume_bring_up(struct volume_work *work, bool nothing_is_up)
{
	char *array = xasprintf(ARRAY_DEVICE, work->array);
	/* Also on the standby, where a person may mount the volume by hand. */
	if (make_folders(work->point) < 0)
		fprintf(stderr, "%s: %s\n", work->point, strerror(errno));
	/* If the address is not there yet, DRBD tries to connect again only after 10 s (connect-int). */
	if (!is_block(array))
		wait_for(work, "array", array);
	else if (work->encrypted && !unlock(work, array))
		wait_for(work, "the unlocking of", array);
	else if (is_held(work))
		wait_for(work, "the end of its repair:", "ringctl repair");
	else if (work->self && forced_settle(work->self, work->minor, NULL) < 0)
		wait_for(work, "a write to the forced array", array);
	else if (!probe_address("lo", work->address))
		wait_for(work, "the node's address on the ring,", ipv4_text(work->address).s);
	else if (nothing_is_up && work->failures % 2 == 0)
		work->up = first_up(work) == 0;
	else
		work->up = command(work, RUN_ARGV("drbdadm", "adjust", work->name)) == 0;
	free(array);
}

/*
 * The mark comes first. Without it, a power cut before mkfs would leave a volume on which nothing may make a file
 * system.
 */
int volume_mark_birth(const char *root, const char *name, struct report *report)
{
	return publish_with_folders(path_format("%s" BIRTHS "/%s", root, name).s, "", 0, 0644, report);
}

static int mark_birth(struct volume_work *work)
{
	struct report report = REPORT_NULL;
	const int result = volume_mark_birth("", work->name, &report);
	if (result < 0)
		failed(work, report.messages[0].text);
	report_free(&report);
	return result;
}

/*
 * Only the home has the mark and may make the file system. So Pacemaker must not promote the other half before that.
 * The claim of a half that goes on alone prevents this, too. It is removed the same way, once the birth is over.
 *
 * A volume that prefers its standby is sent there beforehand. So it moves as the claim ends, before it has any guests.
 */
static int claim_birth(struct volume_work *work)
{
	struct report report = REPORT_NULL;
	/* Before this node has joined, the change might go into a configuration that is thrown away. */
	if (!ha_has_joined(work->node))
		return failed(work, "this node has not joined Pacemaker's cluster yet");
	char *xml = fence_peer_constraint(work->name, work->node);
	struct text sent = TEXT_NULL;
	int result = ha_cib_put("constraints", xml, &report);
	if (result == 0 && work->heir) {
		cib_home(&sent, work->name, work->heir);
		result = ha_cib_put("constraints", sent.s, &report);
	}
	if (result < 0)
		failed(work, report.messages[0].text);
	report_free(&report);
	text_free(&sent);
	free(xml);
	return result;
}

static int declare(struct volume_work *work)
{
	if (mark_birth(work) < 0 || (work->claims && claim_birth(work) < 0))
		return -1;
	return command(work, RUN_ARGV("drbdadm", "new-current-uuid", "--clear-bitmap", work->name));
}

#define CONTENT "/run/ringlet/newborn" /* what is in a newborn volume */

/* Part of the file system from its first moment, so that no power cut can separate the two. text NULL: no such file. */
static int put_content(const char *path, const char *text)
{
	unlink(path);
	int result = text ? publish_with_folders(path, text, strlen(text), 0644, &report_stderr) : 0;
	chmod(CONTENT, 0755); /* mkfs may give the volume the same mode */
	return result;
}

/*
 * Sectors of 4096 bytes suit every disk that a half may get later, and so does a layout without stripes. The whole log
 * is written to both nodes now, so it is small. The map of owners would only slow clones down.
 */
static int make_xfs(struct volume_work *work)
{
	static const char list[] = "-\n0 0\nd--755 0 0\n" RESTORE_MARK " ---644 0 0 " CONTENT "/" RESTORE_MARK "\n$\n";
	char *features = xasprintf("reflink=1,rmapbt=0,uuid=%s", work->fs_uuid),
	     *label = xasprintf("label %s", work->name);
	int result = work->restores ? publish(CONTENT ".list", list, strlen(list), 0644, &report_stderr) : 0;
	if (result == 0)
		result = command(work, RUN_ARGV("mkfs.xfs", "-q", "-f", "-K", "-L", UNFINISHED, "-m", features, "-s",
						"size=4096", "-d", "noalign", "-l", "size=64m", work->device,
						work->restores ? "-p" : NULL, CONTENT ".list"));
	if (result == 0)
		result = command(work, RUN_ARGV("xfs_db", "-x", "-c", label, work->device));
	free(label);
	free(features);
	return result;
}

static bool fits_xfs(const struct volume_work *work)
{
	int fd = open(work->device, O_RDONLY | O_CLOEXEC);
	off_t size = fd < 0 ? -1 : lseek(fd, 0, SEEK_END);
	fd_close(fd);
	return size >= 400 << 20; /* mkfs.xfs refuses less than 300 MiB */
}

/*
 * The kernel initialises the rest of an ext4 while the volume is in use. No discards: DRBD would send them round the
 * ring, for a disk that is blank anyway.
 */
int volume_make_file_system(struct volume_work *work)
{
	const char *why_ext4 = fits_xfs(work) ? NULL : "it is too small for XFS";
	if (put_content(CONTENT "/" RESTORE_MARK, work->restores ? "" : NULL) < 0 ||
	    put_content(CONTENT "/" WHY_EXT4, why_ext4) < 0)
		return -1;
	if (!why_ext4)
		return make_xfs(work);
	syslog(LOG_WARNING, "%s has ext4, because %s", work->name, why_ext4);
	return command(work, RUN_ARGV("mkfs.ext4", "-q", "-m", "1", "-L", work->name, "-U", work->fs_uuid, "-E",
				      "lazy_itable_init=1,lazy_journal_init=1,nodiscard", "-d", CONTENT, work->device));
}

void volume_forget_birth(const struct volume_work *work)
{
	const struct path mark = path_format(BIRTHS "/%s", work->name);
	publish_remove(mark.s, NULL);
}

/*
 * The agent will say at its next look, some ten seconds later, that this half may be promoted. Saying it now puts the
 * volume into use that much earlier. If Pacemaker is not running yet, the agent's first look says the same.
 */
static void commend(const struct volume_work *work)
{
	ha_transient_attribute(work->node, ha_name(HA_ATTR_SCORE, work->name).s, "10000", NULL);
}

bool volume_do(struct volume_work *work, enum volume_step step)
{
	work->look = false;
	switch (step) {
	case VOLUME_REST:
		return true;
	case VOLUME_WAIT:
	case VOLUME_REFUSE:
		break; /* keep looking: a person may repair it */
	case VOLUME_LOOK:
		work->look = true;
		break;
	case VOLUME_DECLARE:
		if (declare(work) == 0)
			commend(work);
		break;
	case VOLUME_MKFS:
		break; /* only done by `ringctl volumes prepare` */
	}
	return false;
}

int volume_take_down(struct volume_work *work, bool mounted)
{
	if (mounted && umount(work->point) < 0) {
		fprintf(stderr, "%s: cannot unmount %s: %s\n", work->name, work->point, strerror(errno));
		return -1;
	}
	return command(work, RUN_ARGV("drbdadm", "down", work->name));
}
