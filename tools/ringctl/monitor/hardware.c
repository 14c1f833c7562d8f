/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Asks what only slow tools know about the machine, and leaves the findings for `ringctl status`. */
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/json.h"
#include "base/read_file.h"
#include "base/text.h"
#include "monitor.h"
#include "ringctl/alarm/alarm_do.h"
#include "ringctl/commands.h"
#include "ringctl/look/gather.h"
#include "sys/fault.h"
#include "sys/publish.h"
#include "sys/run.h"

#define HARDWARE "hardware: "		       /* by this, `ringlet apply` of 0.4.0 knows that it may go on */
#define IGNORED "/etc/ringlet/ignored-sensors" /* a person lists their numbers there */
#define WORN 90				       /* per cent of the writes that an SSD is made for */
#define CORRECTED_MOST 100 /* errors of one memory controller since the boot; single ones are normal */
#define ORPHAN 10	   /* chrony's stratum when the nodes follow only each other */

/* --- disks -------------------------------------------------------------------------------------- */

/* Its exit status is a set of findings, so only its JSON counts. NULL: there is none. */
static struct json_object *smartctl(const char *const *argv)
{
	struct run r = {.argv = argv};
	run(&r);
	struct json_object *answer = json_tokener_parse(r.output);
	run_free(&r);
	return answer;
}

/* NULL: it is not there, which json-c takes for 0. */
static struct json_object *at(struct json_object *object, const char *pointer)
{
	struct json_object *found = NULL;
	return object && json_pointer_get(object, pointer, &found) == 0 ? found : NULL;
}

/* Per cent, from where NVMe, SAS and SATA have it. A vendor's own attributes are left to smartd. */
static int wear_of(struct json_object *disk)
{
	return json_object_get_int(at(disk, "/nvme_smart_health_information_log/percentage_used")) +
	       json_object_get_int(at(disk, "/scsi_percentage_used_endurance_indicator")) +
	       json_object_get_int(at(disk, "/ata_device_statistics/pages/0/table/0/value"));
}

/*
 * smartd watches the health of the disks that the kernel sees. Those behind a controller have a type like megaraid,3.
 */
static void ask_disk(struct text *found, const char *name, const char *type)
{
	struct json_object *disk = smartctl(
		RUN_ARGV("smartctl", "--json", "-n", "standby", "-i", "-H", "-A", "-l", "ssd", "-d", type, name));
	struct json_object *passed = at(disk, "/smart_status/passed");
	const char *serial = json_string(disk, "serial_number");
	if (strchr(type, ',') && passed && !json_object_get_boolean(passed))
		finding_line(found, CHECK_DISK_WORN, serial, "",
			     HARDWARE "the disk with serial %s expects to fail soon (SMART, %s); replace it", serial,
			     type);
	if (wear_of(disk) >= WORN)
		finding_line(found, CHECK_DISK_WORN, serial, "",
			     HARDWARE "the SSD with serial %s is nearly worn out (%s, %d %% used); replace it", serial,
			     name, wear_of(disk));
	json_object_put(disk);
}

static void ask_disks(struct text *found)
{
	struct json_object *all = smartctl(RUN_ARGV("smartctl", "--json", "--scan-open")), *one;
	for (size_t i = 0; (one = json_item(all, "devices", i)); i++)
		ask_disk(found, json_string(one, "name"), json_string(one, "type"));
	json_object_put(all);
}

/* --- memory ------------------------------------------------------------------------------------- */

static void ask_memory(struct text *found, const char *root)
{
	char *pattern = xasprintf("%s/sys/devices/system/edac/mc/mc[0-9]*", root);
	glob_t all = {0};
	glob(pattern, 0, NULL, &all);
	for (size_t i = 0; i < all.gl_pathc; i++) {
		const char *folder = all.gl_pathv[i];
		const unsigned long long corrected = read_number("%s/ce_count", folder),
					 wrong = read_number("%s/ue_count", folder);
		if (wrong || corrected >= CORRECTED_MOST)
			finding_line(found, CHECK_MEMORY_ERRORS, strrchr(folder, '/') + 1, "",
				     HARDWARE "the memory at %s has %s errors (%llu since the boot); to see which "
					      "module to replace, run: journalctl -k -g EDAC",
				     strrchr(folder, '/') + 1, wrong ? "uncorrectable" : "many corrected",
				     wrong ? wrong : corrected);
	}
	globfree(&all);
	free(pattern);
}

/* --- the management controller ------------------------------------------------------------------- */

/*
 *   FAN2             | 42h | lcr | 29.2 | 300 RPM
 *   PS2 Status       | C9h | ok  | 10.2 | Presence detected, Power Supply AC lost
 *
 * A sensor with states in place of a value is "ok" whatever they are. "ns" is an empty socket.
 */
static void judge_sensor(struct text *found, const char *line, const char *ignored)
{
	static const char *const bad[] = {
		"Failure detected", "Predictive failure", "AC lost",	       "Redundancy Lost",	"Non-Redundant",
		"to Critical",	    "Non-recoverable",	  "Uncorrectable ECC", "Logging limit reached", "Drive Fault",
		"Critical Array",   "Failed Array",	  "to Degraded"};
	char name[64], number[8], status[8], reading[160] = "";
	if (sscanf(line, "%63[^|]| %7s | %7s |%*[^|]| %159[^\n]", name, number, status, reading) < 3)
		return;
	bool failed = ends_with(status, "cr") || ends_with(status, "nr");
	for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
		failed |= strcasestr(reading, bad[i]) && !strcasestr(reading, "Deasserted");
	if (failed && !(ignored && strcasestr(ignored, number)))
		finding_line(found, CHECK_SENSOR_FAULT, number, "",
			     HARDWARE "sensor %s, %.*s, reports a fault (%s); see ipmitool sel elist", number,
			     (int)trimmed_length(name, strlen(name)), name, reading);
}

static void ask_controller(struct text *found, const char *root)
{
	struct run r = {.argv = RUN_ARGV("ipmitool", "sdr", "elist"), .seconds = 300};
	char *device = xasprintf("%s/dev/ipmi0", root);
	char *path = xasprintf("%s" IGNORED, root), *ignored = read_file(path, NULL, 64 << 10);
	if (access(device, F_OK) == 0 && run(&r) < 0 && !*r.output)
		finding_line(found, CHECK_SENSORS_UNREADABLE, "", "",
			     HARDWARE "the management controller does not show its sensors; %s", r.reason);
	for (char *rest = r.output, *line; (line = strsep(&rest, "\n"));)
		judge_sensor(found, line, ignored);
	free(ignored);
	free(path);
	run_free(&r);
	free(device);
}

/* --- the clock ------------------------------------------------------------------------------------ */

/*
 * A cluster may well run without the internet, so this is a remark and one alarm. chrony keeps its stratum for long
 * after its last answer. Its line begins: REFERENCE,NAME,STRATUM,TIME-OF-THE-LAST-ANSWER.
 */
static void ask_clock(const struct self *self, const char *root, struct report *report)
{
	static const char remark[] = "the clock follows no time server, so it drifts; to see why, run: chronyc sources";
	struct run r = {.argv = RUN_ARGV("chronyc", "-c", "tracking")};
	char *path = xasprintf("%s" GATHER_CLOCK, root);
	int stratum = 0;
	long long answered = 0;
	const char *name = run(&r) == 0 ? strchr(r.output, ',') : NULL, *rest = name ? strchr(name + 1, ',') : NULL;
	if (rest && sscanf(rest, ",%d,%lld", &stratum, &answered) == 2 && stratum > 0 && stratum < ORPHAN &&
	    time(NULL) - answered < 24 * 3600)
		unlink(path);
	else if (access(path, F_OK) < 0 && publish_with_folders(path, remark, strlen(remark), 0644, report) == 0 &&
		 profile_has_alarm(&self->profile))
		alarm_note(root, remark, report);
	run_free(&r);
	free(path);
}

int monitor_hardware(const struct self *self, const char *root)
{
	struct text found = TEXT_NULL;
	struct report report = REPORT_NULL;
	ask_memory(&found, root);
	ask_controller(&found, root);
	ask_disks(&found);
	fault_set(root, "hardware", found.s);
	ask_clock(self, root, &report);
	report_print(&report, stderr, false);
	report_free(&report);
	text_free(&found);
	return EXIT_FINE;
}
