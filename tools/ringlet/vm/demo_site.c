/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "demo_site.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/read_file.h"
#include "base/text.h"
#include "hardware_qemu.h"
#include "plan/profile/profile_values.h"
#include "ringlet/media/iso_area.h"
#include "ringlet/media/secrets_store.h"
#include "ringlet/media/stamp.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"
#include "vm_firmware.h"
#include "vm_host.h"
#include "vm_lan.h"
#include "vm_saved.h"
#include "vm_store.h"
#include "vm_wires.h"

#define LOCK "lock"

static int find_base(struct demo_site *site, const char *base, struct report *report)
{
	char path[PATH_MAX];
	base = iso_base(base, report);
	if (!base)
		return 1;
	if (!realpath(base, path) || access(path, R_OK) < 0)
		return report_error(report, base, "cannot be read: %s", strerror(errno)), 1;
	site->base = xstrdup(path);
	return 0;
}

/* The kernel removes this lock when its process ends in any way, and knows which process has it. */
static int lock_folder(struct demo_site *site, struct report *report)
{
	site->lock = lock_take(LOCK, LOCK_RECORD, 0, NULL);
	if (site->lock >= 0)
		return 0;
	if (site->lock != LOCK_BUSY)
		return report_error(report, site->folder, "%s: %s", LOCK, strerror(errno));
	return report_error(report, site->folder,
			    "another demo runs in this folder (process %d); end it with 'ringlet demo --stop --dir "
			    "%s', or choose another folder with --dir",
			    (int)lock_owner(LOCK), site->folder),
	       1;
}

pid_t demo_site_owner(const char *folder)
{
	return lock_owner(path_format("%s/" LOCK, folder).s);
}

/*
 * A demo replaces the profile in its folder and removes the secrets beside it, which may be the only ones of a real
 * cluster. So it refuses such a folder. Its own folders have a lock file.
 */
static int check_folder(const struct demo_site *site, struct report *report)
{
	glob_t found = {0};
	int result = access(LOCK, F_OK) < 0 &&
		     path_glob(&found, GLOB_BRACE, "{%s.conf,*.secrets}", site->loaded.profile.name) == 0;
	if (result)
		report_error(report, site->folder, "contains %s, which no demo made; choose another folder with --dir",
			     found.gl_pathv[0]);
	globfree(&found);
	return result;
}

static int enter_folder(struct demo_site *site, const char *folder, struct report *report)
{
	char path[PATH_MAX];
	if (make_folders(folder) < 0 || !realpath(folder, path) || chdir(path) < 0)
		return report_error(report, folder, "%s", strerror(errno));
	site->folder = xstrdup(path);
	int result = check_folder(site, report);
	return result == 0 ? lock_folder(site, report) : result;
}

/* Writes the copy of the profile into the run folder, and loads it. */
static int put_profile(struct demo_site *site, const char *content, struct report *report)
{
	struct loaded *loaded = &site->loaded;
	const struct path path = path_format("%s.conf", loaded->profile.name);
	int result = publish(path.s, content, strlen(content), 0600, report);
	if (result == 0) {
		load_free(loaded);
		result = load_profile(loaded, path.s, CLUSTER_ID_NONE);
	}
	return result;
}

int demo_site_open(struct demo_site *site, const char *folder, const char *profile, const char *base,
		   struct report *report)
{
	*site = (struct demo_site)DEMO_SITE_NULL;
	int result = load_profile(&site->loaded, profile, CLUSTER_ID_NONE) < 0;
	/* Reports messages about the profile only once, with the path that the person gave. */
	report_append(report, &site->loaded.report);
	if (result == 0)
		result = find_base(site, base, report);
	if (result == 0)
		result = enter_folder(site, folder, report);
	return result == 0 ? put_profile(site, site->loaded.profile.text, report) : result;
}

/* Adds the text of the profile, with these three lines as comments. */
static void add_without(struct text *text, const struct profile *p, const int lines[4])
{
	const char *content = p->text;
	for (int line = 1; *content; line++) {
		bool changes = false;
		for (int i = 0; i < 4; i++)
			changes = changes || line == lines[i];
		size_t length = strcspn(content, "\n");
		text_add(text, "%s%.*s\n", changes ? "; " : "", (int)length, content);
		content += length + (content[length] == '\n');
	}
}

int demo_site_patient(struct demo_site *site, struct report *report)
{
	const struct profile *p = &site->loaded.profile;
	unsigned token = p->token > DEMO_PATIENT_TOKEN ? p->token : DEMO_PATIENT_TOKEN;
	unsigned watchdog = p->watchdog > DEMO_PATIENT_WATCHDOG ? p->watchdog : DEMO_PATIENT_WATCHDOG;
	uint64_t rate = p->resync_rate < DEMO_PATIENT_RESYNC ? p->resync_rate : DEMO_PATIENT_RESYNC;
	if (token == p->token && watchdog == p->watchdog && rate == p->resync_rate)
		return 0;
	report_add(report, SEVERITY_NOTE, "[ha]",
		   "emulated machines sometimes stop for seconds, so this demo uses token = %u, watchdog = %u and "
		   "resync-rate = %uM instead of %u, %u and %uM",
		   token, watchdog, (unsigned)(rate >> 20), p->token, p->watchdog, (unsigned)(p->resync_rate >> 20));
	struct text text = TEXT_NULL;
	add_without(&text, p, (int[4]){p->token_line, p->watchdog_line, p->resync_rate_line});
	text_add(&text, "\n[ha]\ntoken = %u\nwatchdog = %u\nresync-rate = %uM\n", token, watchdog,
		 (unsigned)(rate >> 20));
	int result = put_profile(site, text.s, report);
	text_free(&text);
	return result;
}

int demo_site_emulated(struct demo_site *site, struct report *report)
{
	/* Not audit=0: then each login has the kernel look for a module, several times. */
	static const char *const faster[] = {"mitigations=off",
					     "init_on_alloc=0",
					     "cgroup_disable=memory",
					     "transparent_hugepage=never",
					     "randomize_kstack_offset=off",
					     "lsm=landlock,lockdown,apparmor",
					     "psi=0",
					     "nowatchdog",
					     "preempt=none"};
	const char *own = site->loaded.profile.kernel_options;
	struct text options = TEXT_NULL, text = TEXT_NULL;
	text_add(&options, "norandmaps no_timer_check");
	for (size_t i = 0; i < sizeof faster / sizeof *faster; i++)
		if (options.length + 1 + strlen(faster[i]) + (own ? 1 + strlen(own) : 0) <= KERNEL_OPTIONS_MAX)
			text_add(&options, " %s", faster[i]);
	add_without(&text, &site->loaded.profile, (int[4]){site->loaded.profile.kernel_options_line});
	text_add(&text, "\n[cluster]\nkernel-options = %s%s%s\n", options.s, own ? " " : "", own ? own : "");
	text_free(&options);
	int result = put_profile(site, text.s, report);
	text_free(&text);
	return result;
}

int demo_site_store(struct demo_site *site, bool recovers, struct report *report)
{
	const struct profile *p = &site->loaded.profile;
	struct vm_lan_plan plan;
	struct text text = TEXT_NULL;
	if (!p->backup_to && !recovers)
		return 0;
	if (vm_lan_addresses(&plan, &site->loaded.cluster, report) < 0)
		return 1;
	if (!plan.store && !p->backup_to)
		return report_warning(report, p->path, "the network has no free address for backups"), 0;
	if (!plan.store)
		return report_error(report, p->path, "the network has no free address for backups; remove [backup]"), 1;
	report_add(report, SEVERITY_NOTE, "[backup]", "this demo stores backups in %s/" VM_STORE, site->folder);
	add_without(&text, p,
		    (int[4]){p->backup_to_line, p->backup_cacert_line, p->backup_region_line, p->backup_copy_to_line});
	text_add(&text, "\n[backup]\nto = rest:http://%s:%d/\n", ipv4_text(plan.store).s, VM_STORE_PORT);
	if (recovers && !p->restore_line)
		text_add(&text, "restore = latest\n");
	int result = put_profile(site, text.s, report);
	text_free(&text);
	return result;
}

static int plan(struct demo_site *site, const struct demo_wish *wish, struct report *report)
{
	struct loaded *loaded = &site->loaded;
	int result = check_disk_size(&loaded->profile, wish->disk_size, report);
	if (result == 0)
		result = secrets_store_invent(&site->secrets, &loaded->profile, DEMO_IPMI_PASSWORD, report);
	if (result == 0) /* again, because all ids derive from the cluster's id, which is known only now */
		result = cluster_plan(&loaded->cluster, &loaded->profile, site->secrets.cluster_id, report) < 0;
	if (result == 0)
		hardware_plan(&site->hardware, &loaded->cluster, wish->disk_size, wish->memory_mib);
	for (int i = 0; result == 0 && i < site->hardware.machines; i++)
		hardware_set_firmware(&site->hardware.machine[i], wish->firmware);
	return result;
}

static int make_disk(const char *path, uint64_t size, struct report *report)
{
	unlink(path);
	int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
	int result = fd < 0 ? -1 : ftruncate(fd, (off_t)size);
	if (result < 0)
		report_error(report, path, "%s", strerror(errno));
	fd_close(fd);
	return result;
}

int demo_site_blank(const struct demo_site *site, int machine, unsigned disk, struct report *report)
{
	const struct hardware_machine *of = &site->hardware.machine[machine];
	if (of->layered)
		return vm_saved_blank(of, disk, report);
	char *path = hardware_disk_file(of, disk);
	int result = make_disk(path, of->disk_size, report);
	free(path);
	return result;
}

static int make_disks(const struct demo_site *site, struct report *report)
{
	for (int i = 0; i < site->hardware.machines; i++)
		for (unsigned k = 1; k <= site->hardware.machine[i].disks; k++)
			if (demo_site_blank(site, i, k, report) < 0)
				return -1;
	return 0;
}

static int stamp_all(struct demo_site *site, const char *key, struct report *report)
{
	int result = 0;
	for (int i = 0; i < site->hardware.machines && result == 0; i++) {
		const struct hardware_machine *machine = &site->hardware.machine[i];
		result = stamp_iso(&site->loaded.cluster, &site->secrets, machine->node, key, site->base,
				   path_format("%s.iso", machine->name).s, report);
	}
	return result;
}

/* New machines are a new cluster, so they get new secrets. */
static void forget_secrets(const struct demo_site *site)
{
	unlink(secrets_store_path(&site->loaded.profile).s);
}

/* Reports missing firmware before anything large is made. */
static int ready_firmware(const struct demo_site *site, struct report *report)
{
	int result = 0;
	for (int i = 0; i < site->hardware.machines && result == 0; i++)
		result = vm_firmware_ready(&site->hardware.machine[i], ".", NULL, report);
	return result;
}

int demo_site_fill(struct demo_site *site, const struct demo_wish *wish, struct report *report)
{
	forget_secrets(site);
	int result = plan(site, wish, report);
	if (result == 0) /* before anything is removed; whether there is room shows only afterwards */
		result = vm_host_check(&site->hardware, NULL, report);
	if (result == 0) {
		demo_site_remove_images(site);
		demo_site_remove_sockets(site);
		result = vm_host_check(&site->hardware, site->base, report);
	}
	if (result == 0)
		result = ready_firmware(site, report);
	char *key = result == 0 ? vm_login_key(report) : NULL;
	if (result == 0)
		result = key ? vm_login_hosts(&site->loaded.cluster, &site->secrets, report) : -1;
	if (result == 0)
		result = stamp_all(site, key, report);
	if (result == 0)
		result = make_disks(site, report);
	free(key);
	return result;
}

int demo_site_reopen(struct demo_site *site, const char *folder, const char *profile, const struct demo_wish *wish,
		     struct report *report)
{
	const struct path path = path_format("%s/%s", folder, profile);
	*site = (struct demo_site)DEMO_SITE_NULL;
	int result = load_profile(&site->loaded, path.s, CLUSTER_ID_NONE) < 0;
	if (result)
		report_error(report, path.s, "cannot be used any more");
	if (result == 0)
		result = enter_folder(site, folder, report);
	if (result == 0)
		result = put_profile(site, site->loaded.profile.text, report);
	if (result == 0)
		result = plan(site, wish, report);
	if (result == 0)
		result = vm_host_check(&site->hardware, NULL, report);
	return result;
}

void demo_site_remove_images(const struct demo_site *site)
{
	unlink(DEMO_SAVED);
	vm_store_clear();
	for (int i = 0; i < site->hardware.machines; i++) {
		const struct hardware_machine *machine = &site->hardware.machine[i];
		vm_remove_disks(machine);
		vm_saved_remove_overlays(machine);
		unlink(path_format(VM_MEMORY, machine->name).s);
		unlink(path_format("%s.iso", machine->name).s);
		vm_firmware_forget(machine, ".");
	}
}

void demo_site_remove_sockets(const struct demo_site *site)
{
	for (int i = 0; i < site->hardware.machines; i++) {
		const struct hardware_machine *machine = &site->hardware.machine[i];
		unlink(path_format("%s.qmp", machine->name).s);
		unlink(path_format("%s.told", machine->name).s);
		unlink(path_format("%s.serial", machine->name).s);
		unlink(path_format("lan%d.plug", machine->node).s);
		for (int k = 0; k < machine->nics; k++)
			if (machine->nic[k].cable)
				unlink(path_format(VM_CABLE_PLUG, machine->nic[k].cable, machine->nic[k].end).s);
	}
	unlink("lan0.plug");
	for (int i = 0; i < VM_SWITCH_OBSERVERS; i++)
		unlink(path_format("lan%d.plug", vm_switch_observer(site->hardware.machines, i)).s);
}

void demo_site_close(struct demo_site *site)
{
	fd_close(site->lock);
	load_free(&site->loaded);
	secrets_free(&site->secrets);
	free(site->folder);
	free(site->base);
	*site = (struct demo_site)DEMO_SITE_NULL;
}
