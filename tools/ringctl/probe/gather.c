/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The probes of sys/, called in turn to fill the facts about this node. */
#include "gather.h"

#include <errno.h>
#include <mntent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <time.h>

#include "base/read_file.h"
#include "base/text.h"
#include "boot_look.h"
#include "disk/probe_disk.h"
#include "disk_look.h"
#include "plan/apply/apply.h"
#include "plan/disk/node_ids.h"
#include "plan/failover/alone.h"
#include "plan/node/exposed.h"
#include "plan/node/files.h"
#include "plan/cluster/outside.h"
#include "plan/node/recovery_record.h"
#include "plan/node/stored.h"
#include "plan/ring/port_text.h"
#include "ringctl/self.h"
#include "scrub_files.h"
#include "sys/host/probe_machine.h"
#include "sys/host/kernel_files.h"
#include "sys/host/probe_drbd.h"
#include "sys/host/probe_heat.h"
#include "sys/host/probe_md.h"
#include "sys/host/probe_ups.h"
#include "sys/log/fault.h"
#include "sys/log/proof_file.h"
#include "sys/net/probe_net.h"
#include "sys/net/route.h"
#include "sys/os/blocks.h"
#include "sys/os/clock.h"
#include "sys/os/lock.h"
#include "sys/pacemaker/probe_cluster.h"
#include "sys/pacemaker/probe_ha.h"

#define ECHO_TIMEOUT 700 /* ms; emulated neighbours under load need a few hundred */
#define STATE_LIMIT (1U << 20)
#define FULL (32U << 20) /* bytes that are free on a volume */
#define STALE 30	 /* seconds; the service writes the file every few seconds, even without news */

#define FAILING "/var/lib/ringlet/failing" /* written by /etc/smartmontools/run.d/ringlet */
#define FAILING_STALE (2 * 24 * 60 * 60)   /* seconds; smartd repeats a warning every day */

/* True if nobody has written the file for this many seconds. A captured file is never stale. */
static bool stale(const char *root, struct stat st, int seconds)
{
	return !st.st_mode || (!*root && llabs(time(NULL) - st.st_mtime) > seconds);
}

int port_state(struct port_facts *ports, size_t room, const char *root, struct report *report)
{
	const struct path path = path_format("%s" PORTS_STATE, root);
	char *text = stale(root, path_stat("%s", path.s), STALE) ? NULL : read_file(path.s, NULL, STATE_LIMIT);
	int count = text ? port_file_parse(ports, room, path.s, text, report) : -1;
	free(text);
	return count;
}

double port_state_now(const char *root)
{
	if (!*root)
		return clock_now();
	char *text = read_file_at(4096, "%s/proc/uptime", root), *end;
	double now = text ? strtod(text, &end) : -1;
	if (text && end == text)
		now = -1;
	free(text);
	return now;
}

/* A captured tree has no addresses, so its links are taken to have the right ones. */
static bool has_address(const char *root, const char *ifname, uint32_t address)
{
	return *root || probe_address(ifname, address);
}

void gather_links(struct health_facts *facts, const char *root)
{
	const struct cluster *cluster = facts->cluster;
	probe_link(root, "lan0", &facts->lan);
	facts->bridged = probe_bridged(root, LAN_BRIDGE, "lan0");
	facts->lan.address = has_address(root, LAN_BRIDGE, cluster->node[facts->node - 1].address);
	for (int i = 0; i < cluster->cables; i++) {
		const struct cluster_cable *cable = &cluster->cable[i];
		int end = cable_end(cable, facts->node);
		if (end < 0)
			continue;
		probe_link(root, cable->ifname[end], &facts->cable[i]);
		facts->cable[i].address = has_address(root, cable->ifname[end], cable->address[end]);
	}
}

/* captured: lines of "ip route get ADDRESS"; NULL: ask the kernel. */
static void gather_way(struct health_facts *facts, const char *captured, int to)
{
	struct route route;
	uint32_t address = facts->cluster->node[to - 1].ring;
	int result = captured ? route_parse(&route, address, captured) : route_get(&route, address);
	facts->way[to - 1] = result < 0	   ? (struct way){WAY_UNKNOWN, 0}
			     : result == 1 ? (struct way){WAY_NONE, 0}
					   : way_judge(facts->cluster, facts->node, to, route.ifname);
}

void gather_ports(struct health_facts *facts, const char *root)
{
	static struct port_facts ports[PORTS_MAX];
	struct report ignored = REPORT_NULL; /* `ringctl cables` says it */
	int count = port_state(ports, PORTS_MAX, root, &ignored);
	report_free(&ignored);
	facts->listening = count >= 0 ? FACT_YES : FACT_NO;
	facts->ports = count >= 0 ? ports : NULL;
	facts->port_count = count >= 0 ? (size_t)count : 0;
}

/* The ports, and which way the traffic to each node takes. */
static void gather_ring(struct health_facts *facts, const char *root)
{
	char *captured = *root ? read_file_at(64 << 10, "%s/captured/ip", root) : NULL;
	for (int to = 1; to <= facts->cluster->n; to++)
		if (to != facts->node && (!*root || captured))
			gather_way(facts, captured, to);
	free(captured);
	gather_ports(facts, root);
}

/* By an error: it is mounted to be written to. */
static bool root_read_only(const char *root)
{
	char buffer[4096];
	struct mntent entry;
	bool read_only = false;
	FILE *mounts = setmntent(path_format("%s/proc/self/mounts", root).s, "re");
	while (mounts && getmntent_r(mounts, &entry, buffer, sizeof buffer))
		if (strcmp(entry.mnt_dir, "/") == 0)
			read_only = hasmntopt(&entry, MNTOPT_RO) || hasmntopt(&entry, "emergency_ro");
	if (mounts)
		endmntent(mounts);
	return read_only;
}

/* A kernel without AppArmor refuses to tell a process's profile. */
static unsigned count_unconfined(const char *root)
{
	glob_t files = {0};
	unsigned count = 0;
	path_glob(&files, 0, "%s/run/libvirt/qemu/*.xml", root);
	for (size_t i = 0; i < files.gl_pathc; i++) {
		const char *xml = files.gl_pathv[i];
		const unsigned pid = (unsigned)read_number("%.*s.pid", (int)(strlen(xml) - strlen(".xml")), xml);
		char *profile = read_file_at(256, "%s/proc/%u/attr/current", root, pid);
		count += profile ? !strstr(profile, "(enforce)") : errno == EINVAL;
		free(profile);
	}
	globfree(&files);
	return count;
}

static bool is_full(const char *folder)
{
	struct statvfs fs;
	return statvfs(folder, &fs) == 0 && fs.f_bavail < fs.f_blocks / 20;
}

/*
 * To read from a frozen volume may hang. So this is no part of gather_volumes(), which DRBD's handler needs to thaw it.
 * Disks that have all their room may fill nearly all of a volume, which does no harm.
 */
static void gather_room(struct health_facts *facts)
{
	for (int minor = 0; minor < 2; minor++) {
		const struct path folder = path_format(VOLUME_FOLDER, health_volume_plan(facts, minor)->name);
		const bool mounted = facts->mounted[minor];
		struct statvfs fs;
		facts->volume_full[minor] = mounted && statvfs(folder.s, &fs) == 0 && fs.f_bavail * fs.f_frsize < FULL;
		facts->volume_short[minor] = mounted && !facts->volume[minor].suspended && blocks_run_short(folder.s);
	}
	facts->root_full = is_full("/");
	facts->boot_full = is_full("/boot");
}

void gather_arrays(struct health_facts *facts, const char *root)
{
	for (int i = 0; i < ARRAYS; i++) {
		char name[sizeof facts->array[i].name];
		memcpy(name, facts->array[i].name, sizeof name);
		probe_array(root, name, &facts->array[i]);
	}
}

/* smartd asks the disks whether they expect to fail. */
static void gather_failing(struct disk_set *set, const char *root)
{
	for (unsigned i = 0; i < set->count; i++) {
		struct set_disk *d = &set->disk[i];
		d->failing = *d->disk.serial &&
			     !stale(root, path_stat("%s" FAILING "/%s", root, d->disk.serial), FAILING_STALE);
	}
}

/* It opens no disk, because a dying one would hold it up. */
void gather_disks(struct health_facts *facts, const char *root)
{
	struct disk_record record;
	char **names;
	size_t count = probe_disk_names(&names, root);
	struct disk_facts *disks = xcalloc(count ? count : 1, sizeof *disks);
	const char *ours[ARRAYS + 1];
	disk_look_record(&record, root);
	disk_look_ours(ours, facts->array);
	for (size_t i = 0; i < count; i++) {
		probe_disk(&disks[i], root, names[i]);
		disk_busy(&disks[i], root, ours);
	}
	if (count)
		disk_set_make(&facts->disks, facts->cluster, facts->node, disks, count, facts->array, &record);
	gather_failing(&facts->disks, root);
	free(disks);
	strings_free(names, count);
}

/* Reads a file into kept, which lives until the program ends. */
static const char *said(char **kept, const char *root, const char *name)
{
	free(*kept);
	*kept = read_file_at(64 << 10, "%s%s", root, name);
	return *kept;
}

static void gather_job(struct health_facts *facts, const char *root)
{
	static char *job, *unfetched;
	const struct stat st = path_stat("%s" JOB_HEARTBEAT_FILE, root);
	const bool silent = st.st_mode && time(NULL) - st.st_mtime > JOB_HEARTBEAT_TIMEOUT;
	facts->job_said = silent ? said(&job, root, JOB_HEARTBEAT_FILE) : NULL;
	facts->unfetched = said(&unfetched, root, STORED_UNFETCHED);
}

static void gather_exposed(struct health_facts *facts, const char *root)
{
	static char *exposed, *sums;
	facts->exposed =
		said(&exposed, root, EXPOSED_FILE) && (!said(&sums, root, FILES_SUMS) || exposed_in_use(exposed, sums));
}

static void gather_recovery_medium(struct health_facts *facts, const char *root)
{
	static const char *const lacks[] = {
		[RECOVERY_OTHER_SETTINGS] = "the latest settings",
		[RECOVERY_OTHER_ADDRESS] = "the present address of the backup server",
		[RECOVERY_OTHER_RELEASE] = "this release, and may not understand newer backups",
		[RECOVERY_OTHER_ACCESS] = "the present keys, logins or backup destinations, so a recovery may fail",
	};
	static char *record, *sums, *addresses;
	if (!said(&sums, root, FILES_SUMS))
		return;
	facts->medium_unknown = !said(&record, root, RECOVERY_RECORD);
	if (facts->medium_unknown)
		return;
	const enum recovery_match match = recovery_record_compare(record, facts->cluster->profile, sums,
								  said(&addresses, root, ADDRESSES_FILE) ?: "");
	facts->medium_lacks = lacks[match];
	facts->medium_works = match < RECOVERY_OTHER_RELEASE;
}

/* What others have noted: `ringctl boot` about the disks, `ringctl care`, and the daily look for updates. */
static void gather_said(struct health_facts *facts, const char *root)
{
	static char *alarms, *boot, *older, *updates, *rehearsal, *ring, *unfinished, *clock, *faults, *probed, *unmet,
		*first, *history;
	free(faults);
	facts->faults = faults = faults_read(root);
	facts->clock_said = said(&clock, root, GATHER_CLOCK);
	facts->uptime = (int64_t)read_number("%s/proc/uptime", root);
	facts->first_start = said(&first, root, GATHER_FIRST_START);
	if (said(&probed, root, GATHER_HARDWARE))
		facts->hardware_age = facts->uptime - strtol(probed, NULL, 10);
	facts->history = said(&history, root, GATHER_HISTORY);
	facts->unfinished = said(&unfinished, root, APPLY_UNFINISHED);
	facts->ring_changes = said(&ring, root, FILES_RING);
	facts->alone = self_is_alone(root);
	facts->unmet = said(&unmet, root, ALONE_UNMET);
	facts->alarms_said = said(&alarms, root, GATHER_ALARMS);
	facts->boot_said = said(&boot, root, BOOT_SAID);
	facts->older_said = said(&older, root, GATHER_OLDER);
	facts->updates_said = said(&updates, root, GATHER_UPDATES);
	gather_job(facts, root);
	gather_exposed(facts, root);
	gather_recovery_medium(facts, root);
	facts->rehearsal_said = said(&rehearsal, root, GATHER_REHEARSAL);
}

static void gather_scrub(struct health_facts *facts, const char *root)
{
	static struct scrub_record record[2];
	for (int minor = 0; minor < 2; minor++) {
		scrub_record_free(&record[minor]);
		scrub_record_load(&record[minor], root, health_volume_plan(facts, minor)->name);
		facts->scrub[minor] = &record[minor];
	}
}

static bool is_starting(const char *root, int minor)
{
	return lock_is_held(path_format("%s" GATHER_STARTING, root, minor).s, LOCK_SHARED);
}

void gather_volumes(struct health_facts *facts, const char *root)
{
	const bool before[] = {is_starting(root, 0), is_starting(root, 1)}; /* a start may end while DRBD is read */
	facts->drbd_loaded = probe_drbd(root, facts->volume, 2) != 1;
	for (int minor = 0; minor < 2; minor++) {
		facts->starting[minor] = before[minor] || is_starting(root, minor);
		facts->mounted[minor] = probe_mounted(root, health_volume_plan(facts, minor)->name, minor);
	}
}

void gather_local(struct health_facts *facts, const char *root)
{
	gather_links(facts, root);
	gather_ring(facts, root);
	gather_arrays(facts, root);
	gather_disks(facts, root);
	gather_said(facts, root);
	gather_scrub(facts, root);
	facts->certificate_until = (int64_t)read_number("%s" FILES_CERTIFICATE_UNTIL, root);
	kernel_probe(&facts->kernel, root);
	probe_dmi(root, "sys_vendor", facts->vendor, sizeof facts->vendor);
	probe_dmi(root, "product_name", facts->model, sizeof facts->model);
	gather_volumes(facts, root);
	facts->root_read_only = root_read_only(root);
	if (!*root)
		gather_room(facts);
	probe_watchdog(root, &facts->ha);
	probe_heat(root, facts);
	facts->no_virtualization = probe_processor(root, (char[16]){0}) == VIRTUALIZATION_OFF;
	facts->unconfined = count_unconfined(root);
	proofs_read(facts->proof, root);
}

/* Places of the answers in the array of echoes. */
enum {
	ECHO_LAN,
	ECHO_RING = NODES_MAX,
	ECHO_CABLE = 2 * NODES_MAX,
	ECHO_TUNNEL = 3 * NODES_MAX,
	ECHOES = 4 * NODES_MAX
};

void gather_echo(struct health_facts *facts, const char *root, unsigned milliseconds)
{
	const struct cluster *cluster = facts->cluster;
	struct echo echo[ECHOES] = {0};
	if (*root)
		return;
	for (int i = 0; i < cluster->n; i++)
		if (i + 1 != facts->node) {
			echo[ECHO_LAN + i].address = cluster->node[i].address;
			echo[ECHO_RING + i].address = cluster->node[i].ring;
			echo[ECHO_TUNNEL + i] = (struct echo){
				.address = cluster->node[i].ring, .ifname = RING_TUNNEL, .back_any_way = true};
		}
	for (int i = 0; i < cluster->cables; i++) {
		const struct cluster_cable *cable = &cluster->cable[i];
		int end = cable_end(cable, facts->node);
		if (end >= 0)
			echo[ECHO_CABLE + i] =
				(struct echo){.address = cable->address[!end], .ifname = cable->ifname[end]};
	}
	probe_echo(echo, ECHOES, milliseconds);
	for (int i = 0; i < NODES_MAX; i++) {
		facts->reachable[i] = echo[ECHO_LAN + i].answer;
		facts->ring_reachable[i] = echo[ECHO_RING + i].answer;
		facts->tunnel_reachable[i] = echo[ECHO_TUNNEL + i].answer;
		facts->cable_answers[i] = echo[ECHO_CABLE + i].answer;
	}
	facts->reachable[facts->node - 1] = facts->ring_reachable[facts->node - 1] = FACT_YES;
}

void gather_pacemaker(struct health_facts *facts, const char *root)
{
	probe_pacemaker(root, facts);
	facts->date = *root ? 0 : time(NULL);
	if (profile_has_ups(facts->cluster->profile) && facts->ha.halted) /* all wait for each of them */
		probe_ups_all(&facts->ups, root, facts->cluster, facts->node);
	else if (profile_has_ups(facts->cluster->profile))
		probe_ups(&facts->ups, root, facts->cluster, facts->node, facts->node);
}

void gather_cluster(struct health_facts *facts, const char *root)
{
	probe_corosync(root, facts);
	gather_pacemaker(facts, root);
}

void gather_remote(struct health_facts *facts, const char *root)
{
	gather_echo(facts, root, ECHO_TIMEOUT);
	gather_cluster(facts, root);
}

void gather_all(struct health_facts *facts, const char *root)
{
	gather_local(facts, root);
	gather_remote(facts, root);
}
