/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Asks what only slow tools know about the machine, and leaves the findings for `ringctl status`. */
#include "hardware.h"

#include <ctype.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/read_file.h"
#include "base/text.h"
#include "monitor.h"
#include "ringctl/alarm/alarm_do.h"
#include "ringctl/commands.h"
#include "ringctl/probe/gather.h"
#include "sys/log/fault.h"
#include "sys/os/lock.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"

#define FAILED "/run/ringlet/hardware-failed" /* the probes that failed in the last run, as <NAME> */
#define LOCK "/run/ringlet/hardware.lock"
#define CORRECTED_MOST 100 /* errors of one memory controller since the boot; single ones are normal */
#define ORPHAN 10	   /* chrony's stratum when the nodes follow only each other */

/* --- memory ------------------------------------------------------------------------------------- */

/*
 * A module with ECC has more bits than data bits. SMBIOS type 17 has the two widths at 8 and 10, and the size at 12;
 * 0xffff is unknown. The claim of type 16 is of no use, since QEMU makes it too.
 */
static bool has_ecc(const char *root)
{
	glob_t all = {0};
	bool ecc = false;
	path_glob(&all, 0, "%s/sys/firmware/dmi/entries/17-*/raw", root);
	for (size_t i = 0; i < all.gl_pathc && !ecc; i++) {
		size_t length = 0;
		unsigned char *raw = (unsigned char *)read_file(all.gl_pathv[i], &length, 4096);
		ecc = raw && length >= 14 && !raw[9] && !raw[11] && raw[10] && raw[8] > raw[10] && (raw[12] || raw[13]);
		free(raw);
	}
	globfree(&all);
	return ecc;
}

static void probe_memory(struct text *found, const char *root)
{
	glob_t all = {0};
	path_glob(&all, 0, "%s/sys/devices/system/edac/mc/mc[0-9]*", root);
	for (size_t i = 0; i < all.gl_pathc; i++) {
		const char *folder = all.gl_pathv[i];
		const unsigned long long corrected = read_number("%s/ce_count", folder),
					 wrong = read_number("%s/ue_count", folder);
		if (wrong || corrected >= CORRECTED_MOST)
			finding_line(found, CHECK_MEMORY_ERRORS, strrchr(folder, '/') + 1, "",
				     "the memory at %s has %s errors (%llu since the boot); to see which "
				     "module to replace, run: journalctl -k -g EDAC",
				     strrchr(folder, '/') + 1, wrong ? "uncorrectable" : "many corrected",
				     wrong ? wrong : corrected);
	}
	if (!all.gl_pathc && has_ecc(root))
		finding_line(found, CHECK_HARDWARE_UNWATCHED, "memory", "",
			     "Linux cannot count the errors of this machine's ECC memory (no EDAC driver); set up "
			     "the management controller's own alerts");
	globfree(&all);
}

/* --- the clock ------------------------------------------------------------------------------------ */

/*
 * A cluster may well run without the internet, so this is a remark and one alarm. chrony keeps its stratum for long
 * after its last answer. Its line begins: REFERENCE,NAME,STRATUM,TIME-OF-THE-LAST-ANSWER. Right after its start,
 * the stratum is 0.
 */
static void ask_clock(struct hardware_scan *hardware, const struct self *self, struct report *report)
{
	const char *root = hardware->root;
	static const char remark[] = "the clock follows no time server, so it drifts; to see why, run: chronyc sources";
	char *line = run_output(RUN_ARGV("chronyc", "-c", "tracking"), 0, NULL, NULL);
	const struct path path = path_format("%s" GATHER_CLOCK, root);
	int stratum = 0;
	long long answered = 0;
	const char *name = line ? strchr(line, ',') : NULL, *rest = name ? strchr(name + 1, ',') : NULL;
	if (rest && sscanf(rest, ",%d,%lld", &stratum, &answered) == 2 && stratum > 0 && stratum < ORPHAN &&
	    time(NULL) - answered < 24 * 3600)
		unlink(path.s);
	else if ((stratum || hardware_failed_again(hardware, "clock")) && access(path.s, F_OK) < 0 &&
		 publish_with_folders(path.s, remark, strlen(remark), 0644, report) == 0 &&
		 profile_has_alarm(&self->profile))
		alarm_event_add(root, remark, report);
	free(line);
}

/* --- all of it ------------------------------------------------------------------------------------ */

/* Whole words only, since a sensor's number may well occur in a serial number. */
bool hardware_ignores(const struct hardware_scan *hardware, const char *word)
{
	for (const char *s = hardware->ignored; s && *word && (s = strcasestr(s, word)); s++)
		if ((s == hardware->ignored || !isalnum((unsigned char)s[-1])) &&
		    !isalnum((unsigned char)s[strlen(word)]))
			return true;
	return false;
}

bool hardware_failed_again(struct hardware_scan *hardware, const char *probe)
{
	const size_t at = hardware->failed.length;
	text_add(&hardware->failed, "<%s>", probe);
	const bool again = hardware->failed_before && strstr(hardware->failed_before, hardware->failed.s + at);
	hardware->in_doubt |= !again;
	return again;
}

/* A probe that has failed cannot show that a fault is over. Code and subject are the first two fields of a line. */
static void keep_findings(struct hardware_scan *hardware)
{
	char *old = read_file_at(1 << 20, "%s" HARDWARE_FINDINGS, hardware->root), *rest = old;
	for (const char *line, *tab; (line = strsep(&rest, "\n"));)
		if ((tab = strchr(line, '\t')) && !memmem(hardware->found.s ?: "", hardware->found.length, line,
							  (size_t)(strchrnul(tab + 1, '\t') - line) + 1))
			text_add(&hardware->found, "%s\n", line);
	free(old);
}

/* A member of the old history, or else an empty one, becomes a member of the new. */
static struct json_object *carry_over(struct json_object *history, struct json_object *old, const char *key)
{
	struct json_object *member =
		json_object_get(json_member(old, key, json_type_object)) ?: json_object_new_object();
	json_object_object_add(history, key, member);
	return member;
}

static void store_if_changed(const char *root, const char *name, const char *text, struct report *report)
{
	const struct path path = path_format("%s%s", root, name);
	char *before = read_file(path.s, NULL, 1 << 20);
	if (strcmp(before ?: "", text) != 0)
		publish_with_folders(path.s, text, strlen(text), 0644, report);
	free(before);
}

/* The findings go out first, because a dying disk may hold up the history. */
static void probe_all(struct hardware_scan *hardware, struct report *report)
{
	const char *root = hardware->root;
	struct json_object *old = json_read_file("%s" GATHER_HISTORY, root), *history = json_object_new_object();
	hardware->disks = carry_over(history, old, "disks");
	hardware->sensors = carry_over(history, old, "sensors");
	hardware->smart = json_put_array(history, "smart");
	probe_memory(&hardware->found, root);
	hardware_probe_sensors(hardware);
	hardware_probe_disks(hardware);
	if (hardware->in_doubt)
		keep_findings(hardware);
	fault_set(root, "hardware", hardware->found.s);
	char *after = json_text(history);
	store_if_changed(root, GATHER_HISTORY, after, report);
	store_if_changed(root, HARDWARE_FINDINGS, hardware->found.s ?: "", report);
	free(after);
	json_object_put(old);
}

static void scan(const struct self *self, const char *root, const char *forget, struct report *report)
{
	const int lock = lock_take(path_format("%s" LOCK, root).s, LOCK_EXCLUSIVE, INFINITY, report);
	if (lock < 0)
		return;
	struct hardware_scan hardware = {.root = root,
					 .forget = forget,
					 .ignored = read_file_at(64 << 10, "%s" HARDWARE_IGNORED, root),
					 .failed_before = read_file_at(64 << 10, "%s" FAILED, root)};
	probe_all(&hardware, report);
	char *now = xasprintf("%llu\n", read_number("%s/proc/uptime", root));
	store_if_changed(root, GATHER_HARDWARE, now, report);
	ask_clock(&hardware, self, report);
	store_if_changed(root, FAILED, hardware.failed.s ?: "", report);
	if (hardware.forget)
		report_error(report, NULL,
			     "'%s' is not the sensor of a missing fan or power supply, or the sensors cannot be read; "
			     "see ringctl status",
			     forget);
	lock_release(lock);
	free(now);
	text_free(&hardware.found);
	text_free(&hardware.failed);
	free(hardware.failed_before);
	free(hardware.ignored);
}

int monitor_hardware(const struct self *self, const char *root)
{
	scan(self, root, NULL, &report_stderr);
	return EXIT_FINE;
}

int cmd_sensor_forget(struct call *call)
{
	scan(call_self(call), call->root, call->word[0], &call->report);
	if (call->report.errors)
		return EXIT_TROUBLE;
	printf("the part of sensor %s is forgotten; if it comes back, it is watched again\n", call->word[0]);
	return EXIT_FINE;
}
