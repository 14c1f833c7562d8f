/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The installer, the first process of the initramfs. It writes to no disk before gate() and cabling_gate() allow it,
 * and no disk can boot before the last step of walk().
 */
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/num.h"
#include "base/text.h"
#include "boot_array.h"
#include "cabling_gate.h"
#include "dialog.h"
#include "disk/probe_disk.h"
#include "disk_health.h"
#include "gate.h"
#include "hung_disks.h"
#include "installation.h"
#include "installer/medium/medium.h"
#include "installer/runtime/cmdline.h"
#include "installer/runtime/console.h"
#include "installer/runtime/modules.h"
#include "installer/runtime/pid1.h"
#include "installer/runtime/stage.h"
#include "keys.h"
#include "lan.h"
#include "look.h"
#include "notes.h"
#include "plan/backup/backup_names.h"
#include "plan/disk/steps.h"
#include "plan/setup/setup.h"
#include "ports.h"
#include "recovery.h"
#include "recovery_date.h"
#include "sniff.h"
#include "sys/host/efi.h"
#include "sys/log/event_report.h"
#include "walk.h"
#include "sys/os/clock.h"

#define MEDIUM_SECONDS 60
#define DISKS_LIMIT 30000 /* ms: how long disks may take to appear */
#define DISKS_QUIET 200	  /* ms without a new device, if there are as many disks as the profile wants */
#define LAST_EVENT 200	  /* ms: how long the restart may wait until it has been sent by UDP */
#define DISKS_LATE 3000	  /* ms without a new device, if disks are missing: a controller may be slow */

/* Names the cluster and, if known, the node. */
static void greet(const struct installation *it)
{
	const struct cluster *cluster = &it->area.cluster;
	if (!it->recognised) {
		say("Ringlet " RINGLET_VERSION ": cluster %s; not yet known which node this machine is",
		    cluster->profile->name);
		return;
	}
	const struct cluster_node *node = installation_node(it);
	say("Ringlet " RINGLET_VERSION ": cluster %s, node %d of %d: %s, %s", cluster->profile->name, node->number,
	    cluster->n, node->name, ipv4_text(node->address).s);
}

/* Loads the drivers that are needed to reach the medium. */
static int start(struct installation *it, enum drivers drivers)
{
	/* The SCSI drivers are loaded at once, because their devices may appear long after the controller's driver (a
	 * USB stick: 1 s). */
	static const char *const always[] = {"isofs", "ext4", "sd_mod", "sr_mod", "usb-storage", NULL};
	devices_listen();
	size_t loaded = modules_for_hardware("", drivers);
	int failed = modules_load("", always, &it->report);
	event_open(NULL); /* its port has a driver only now */
	stage_begin("start", "drivers");
	if (failed)
		return stage_failed(&it->report);
	stage_done("%zu drivers loaded", loaded);
	return 0;
}

static int node_plan(struct installation *it)
{
	if (plan_area_read(&it->area, PLAN_FOLDER, &it->report) < 0) {
		stage_begin("plan", "the plan on the medium");
		return stage_failed(&it->report);
	}
	/* This is one node's medium, and the profile has no match to check the machine with. */
	it->recognised = it->area.node && !it->area.profile.nodes[it->area.node - 1].match_count;
	if (it->area.node)
		event_open(installation_node(it)->name);
	greet(it);
	return 0;
}

/* Looking around is allowed on any machine; then the report is shown at the end. */
static int who(struct installation *it, bool look)
{
	bool known = it->recognised;
	int result = recognise(it);
	if (result != 0)
		return result < 0 ? stage_failed(&it->report) : look ? 0 : stage_refused(&it->report);
	event_open(installation_node(it)->name);
	if (!known)
		greet(it);
	return 0;
}

static int find_medium(struct installation *it)
{
	stage_begin("medium", "looking for the medium");
	if (medium_find(&it->medium, it->area.sums ?: it->envelope, MEDIUM_SECONDS, &it->report) < 0)
		return stage_failed(&it->report);
	modules_firmware(MEDIUM_FOLDER "/firmware");
	return 0;
}

static int read_medium(struct installation *it, enum drivers drivers)
{
	it->verify = medium_verify_begin(MEDIUM_FOLDER, it->area.medium); /* gate() waits for its end */
	if (image_facts_read(&it->image, MEDIUM_FOLDER "/ringlet/node.ini", &it->report) < 0)
		return stage_failed(&it->report);
	/* The kernel feeds a timer that the firmware has started. Without the option, hpwdt's runs on after a kexec. */
	modules_load(MEDIUM_MODULES, (const char *[]){"watchdog stop_on_reboot=1", NULL}, NULL);
	size_t loaded = modules_for_hardware(MEDIUM_MODULES, drivers | DRIVERS_WATCHDOG);
	/* Their devices are on no bus that is searched. */
	modules_load(MEDIUM_MODULES, (const char *[]){"wdat_wdt", "iTCO_wdt", NULL}, NULL);
	stage_note("%zu more drivers", loaded);
	stage_done("%s: node image of %s, kernel %s", it->medium.device, size_text(it->image.used).s, it->image.kernel);
	return 0;
}

static int medium(struct installation *it, enum drivers drivers)
{
	bool look = drivers & DRIVERS_NETWORK;
	if (find_medium(it) < 0 || who(it, look) < 0)
		return -1;
	/* An unknown machine must not use a node's name and address. This comes before lan_report(): a process that
	 * began later would hold that one's socket open beyond our end. */
	if (it->recognised)
		ports_listen(it);
	if (!look) /* looking around sends no events */
		lan_report(it);
	return read_medium(it, drivers);
}

static void wait_for_disks(unsigned wanted, const char *medium)
{
	long end = clock_milliseconds() + DISKS_LIMIT;
	/* New devices may need drivers themselves. */
	while (clock_milliseconds() < end &&
	       devices_wait(probe_disk_count(medium) >= wanted ? DISKS_QUIET : DISKS_LATE))
		modules_for_hardware(MEDIUM_MODULES, DRIVERS_STORAGE);
}

/* health: ask for it now. An installation does so later, since a finished machine need not wait for that. */
static int probe(struct installation *it, bool health)
{
	stage_begin("probe", "waiting for the disks");
	/* The most that it may have: a slow disk must not be left out. */
	wait_for_disks(it->area.sums ? it->area.profile.disk_most : DISKS_MAX, it->medium.disk);
	it->fact_count = probe_disks(&it->facts, it->medium.disk);
	if (it->recognised)
		boot_array_read_medium(it);
	if (health)
		disk_health_probe(it);
	stage_done("%zu disks", it->fact_count);
	return 0;
}

/* A warning about a disk goes into the event too, because nobody may be at the screen. */
static void announce_plan(struct installation *it)
{
	struct report health = REPORT_NULL;
	char *gist = xasprintf("%u disks, %u arrays%s", it->plan.targets, it->plan.arrays,
			       it->plan.finish ? ", only the last step is missing" : "");
	disk_health_probe(it);
	smart_report(&it->smart, &it->plan, &health);
	if (health.warnings) {
		stage_warned(&health, gist);
	} else {
		stage_done("%s", gist);
		say_report(&health);
	}
	report_free(&health);
	free(gist);
}

static void choose_recovery(struct installation *it)
{
	char *given = it->plan.sealed ? NULL : cmdline_value(RESTORE_KEY);
	it->recovery_date = recovery_date(given || it->plan.sealed ? given : it->area.profile.restore_date, keys_line);
	if (it->recovery_date)
		say("  new volumes get their guests from the backups: %s", it->recovery_date);
	free(given);
}

static int decide(struct installation *it)
{
	stage_begin("plan", "deciding what to do");
	if (gate(it) != 0) {
		char *erasable = setup_erasable(&it->area.cluster, it->area.node, it->facts, it->fact_count);
		if (erasable) /* for the question that follows */
			disk_health_probe(it);
		free(erasable);
		cabling_remark(it, &it->report);
		return stage_refused(&it->report);
	}
	say_report(&it->report);
	if (it->plan.sealed)
		stage_done("already installed, nothing to write");
	else
		announce_plan(it);
	choose_recovery(it);
	return 0;
}

/* A finished machine is started with any cables; ringctl reports their faults there. */
static int cables(struct installation *it)
{
	return it->plan.sealed ? 0 : cabling_gate(it);
}

/* A BIOS can only start from disks with sectors of 512 bytes. Without one, the machine always starts by its medium. */
static bool firmware_can_start(const struct installation *it)
{
	if (efi_started())
		return true;
	for (unsigned i = 0; i < it->plan.targets; i++)
		if (it->plan.target[i].disk->sector == SECTOR)
			return true;
	return false;
}

/* Uses kexec if it was asked for or the firmware cannot start the disks. Also if the disks are sealed and the machine
 * started from the medium all the same: a restart would only come back here.
 */
static int finish(struct installation *it)
{
	bool kexec = it->plan.sealed || cmdline_has("ringlet.kexec=1") || !firmware_can_start(it);
	stage_begin("reboot", kexec ? "starting the installed system" : "starting from disk");
	if (!kexec || boot_array_kexec(it) == 0) {
		stage_done(kexec ? "into the installed system by kexec" : "from disk");
		return kexec ? OUTCOME_KEXEC : OUTCOME_REBOOT;
	}
	if (!it->plan.sealed) {
		say_report(&it->report);
		stage_done("from disk, because kexec did not work");
		return OUTCOME_REBOOT;
	}
	report_add(
		&it->report, SEVERITY_NOTE, NULL,
		"this machine is already installed: take out the medium, or put the disks before it in the boot order");
	stage_failed(&it->report);
	return OUTCOME_SHELL;
}

static bool is_stamped(void)
{
	return access(PLAN_FOLDER, F_OK) == 0;
}

/* Medium, ports and disks of a machine that is no node yet. */
static int survey(struct installation *it, bool health)
{
	recovery_notice(it);
	if (start(it, DRIVERS_ALL) < 0 || (is_stamped() && node_plan(it) < 0) || find_medium(it) < 0 ||
	    read_medium(it, DRIVERS_ALL) < 0)
		return -1;
	sniff_cluster_name();
	return probe(it, health);
}

static int look_around(struct installation *it)
{
	if (!is_stamped() ? survey(it, true) == 0
			  : start(it, DRIVERS_ALL) == 0 && node_plan(it) == 0 && medium(it, DRIVERS_ALL) == 0 &&
				    probe(it, true) == 0)
		look(it);
	return OUTCOME_SHELL;
}

/* Refused or failed; the reason has been shown. */
static int give_up(const struct installation *it)
{
	if (*it->medium.device)
		notes_save_report(it);
	return OUTCOME_SHELL;
}

/* Only for this run and the disks that were shown: the profile's text, which nodes and media keep, stays as it is. */
static void allow_erasing(struct installation *it)
{
	stage_note("the person at the console has agreed to what becomes of the disks");
	it->area.profile.existing = EXISTING_ERASE;
	it->area.profile.erase_countdown = 0;
}

/* The refusal comes before the question, as nobody may be there to answer. */
static int install(struct installation *it)
{
	if (start(it, DRIVERS_STORAGE) < 0 || node_plan(it) < 0 || medium(it, DRIVERS_STORAGE) < 0 ||
	    probe(it, false) < 0)
		return give_up(it);
	if (decide(it) < 0) {
		notes_save_report(it);
		if (!dialog_erase(it))
			return OUTCOME_SHELL;
		allow_erasing(it);
		report_free(&it->report);
		if (decide(it) < 0)
			return give_up(it);
	}
	if (cables(it) < 0 || walk(it) < 0)
		return give_up(it);
	const int outcome = finish(it);
	return outcome == OUTCOME_SHELL ? give_up(it) : outcome;
}

/* ---- with a person at the console ---- */

/* Before any question, and before the medium's tools run. It also ends the thread, so that ports_listen() may fork. */
static int verify(struct installation *it, struct password *password)
{
	stage_begin("setup", "reading the medium");
	if (medium_verify_end(it->verify, &it->report) != 0)
		return stage_refused(&it->report);
	if (!is_stamped() && (new_cluster_tools(&it->report) < 0 || password_make(password, "", &it->report) < 0))
		return stage_failed(&it->report);
	disk_health_probe(it);
	stage_done("the medium is whole");
	return 0;
}

static int become(struct installation *it, int node)
{
	stage_begin("setup", "taking this node's plan");
	if (plan_area_take(&it->area, PLAN_FOLDER, node, &it->report) < 0)
		return stage_failed(&it->report);
	if (who(it, false) < 0)
		return -1;
	ports_listen(it);
	lan_report(it);
	stage_done("this server is to be %s", installation_node(it)->name);
	return 0;
}

static int make_cluster(struct installation *it, const struct password *password)
{
	char *profile = dialog_cluster(it, password);
	stage_begin("setup", "making the cluster's secrets");
	const int result = new_cluster_plan(&it->medium, profile, &it->report);
	free(profile);
	if (result < 0 || plan_area_read(&it->area, PLAN_FOLDER, &it->report) < 0)
		return stage_failed(&it->report);
	allow_erasing(it);
	stage_done("profile and secrets are made");
	return 0;
}

/* The stick is stamped last, so that it can set up again after any failure. */
static int first_server(struct installation *it, const struct password *password)
{
	struct report report = REPORT_NULL;
	if (make_cluster(it, password) < 0 || become(it, 1) < 0 || decide(it) < 0 || walk(it) < 0)
		return give_up(it);
	notes_add_server(it);
	const int result = new_cluster_stamp(&it->medium, &report);
	if (result < 0)
		say_report(&report);
	report_free(&report);
	dialog_first_done(it, password, result == 0);
	return finish(it);
}

static int other_server(struct installation *it, int node)
{
	if (become(it, it->area.node ? it->area.node : node) < 0)
		return give_up(it);
	it->chosen = true;
	boot_array_read_medium(it);
	if (dialog_erase(it))
		allow_erasing(it);
	if (decide(it) < 0 || cables(it) < 0 || walk(it) < 0)
		return give_up(it);
	if (!it->plan.sealed) {
		if (!it->envelope) /* it may be used again years later, for other servers */
			notes_add_server(it);
		dialog_other_done(it);
	}
	return finish(it);
}

static int recovered_server(struct installation *it)
{
	const int node = dialog_recovery(it);
	stage_begin("setup", "reading the plans");
	if (node < 0 || plan_area_read(&it->area, PLAN_FOLDER, &it->report) < 0) {
		stage_refused(&it->report);
		return give_up(it);
	}
	stage_done("the recovery is planned");
	return other_server(it, node);
}

static int set_up(struct installation *it)
{
	struct password password;
	if (survey(it, false) < 0)
		return give_up(it);
	const int node = is_stamped() ? setup_node_installed(&it->area.cluster, it->facts, it->fact_count) : 0;
	if (node) { /* a finished machine starts even from a worn stick */
		medium_verify_end(it->verify, &(struct report){0});
		return other_server(it, node);
	}
	if (dialog_starts_node(it))
		return OUTCOME_KEXEC;
	if (verify(it, &password) < 0)
		return give_up(it);
	if (it->envelope)
		return recovered_server(it);
	return is_stamped() ? other_server(it, dialog_node(it)) : first_server(it, &password);
}

static int work(void)
{
	static struct installation it;
	printf("\n");
	if (cmdline_has("ringlet.mode=rescue")) {
		start(&it, DRIVERS_ALL);
		return OUTCOME_SHELL;
	}
	if (cmdline_has("ringlet.mode=look"))
		return look_around(&it);
	return cmdline_has("ringlet.mode=setup") ? set_up(&it) : install(&it);
}

static int work_and_report(void)
{
	int outcome = work();
	event_report_end(LAST_EVENT);
	return outcome;
}

static void watch_disks(void)
{
	static struct hung_disks disks;
	struct text lines = TEXT_NULL;
	hung_disks_probe(&disks, "", clock_since_start(), &lines);
	if (lines.s) {
		console_say("\n%s\nIf that goes on, switch off, replace it or take it out, and start again.\n",
			    lines.s);
		stage_note("%s", lines.s);
	}
	text_free(&lines);
}

int main(void)
{
	if (getpid() != 1) {
		fputs("ringlet-installer runs only as the first process of an installation medium.\n", stderr);
		return 1;
	}
	pid1_prepare();
	pid1_supervise(work_and_report, watch_disks);
}
