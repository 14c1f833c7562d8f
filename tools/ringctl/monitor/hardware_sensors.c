/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The management controller's sensors, as `ipmitool sdr elist` shows them: name, number, status, entity and reading.
 *
 *   FAN2             | 42h | lcr | 29.2 | 300 RPM
 *   PS2 Status       | C9h | ok  | 10.2 | Presence detected, Power Supply AC lost
 *
 * A sensor with states in place of a value is "ok" whatever they are. "ns" is an empty socket, or a part that is gone.
 */
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "hardware.h"
#include "ringctl/probe/gather.h"
#include "sys/os/run.h"
#include "base/read_file.h"
#include "base/json.h"

#define MISSES 2 /* runs in a row without a part; a controller that restarts has no readings for a moment */

enum { ENTITY_SUPPLY = 10, ENTITY_FAN = 29, ENTITY_COOLING = 30 };

/* The names are those of ipmitool's ipmi_sel.h. */
static bool is_fault(const char *state)
{
	/* clang-format off */
	static const char *const faults[] = {
		"*Failure*", "*Failed*", "*Fault*", "*AC lost*", "AC out-of-range*", "Config* Error*", "Install Error",
		"Redundancy Lost", "Redundancy Degraded*", "Non-Redundant*", "*to Degraded", "Bus Degraded",
		"*to Non-critical*", "*to Critical*", "*Non-recoverable*", "Limit Exceeded", "Low",
		"*Uncorrectable*", "*logging limit reached", "Parity", "Memory Device Disabled",
		"IERR", "Thermal Trip", "Critical Overtemperature", "*Fatal*", "PCI [PS]ERR",
		"In Critical Array", "Rebuild Aborted", "*memory error logging disabled"};
	/* clang-format on */
	for (size_t i = 0; i < sizeof faults / sizeof *faults; i++)
		if (fnmatch(faults[i], state, FNM_CASEFOLD) == 0)
			return !ends_with(state, "Deasserted") && !starts_with(state, "Installation");
	return false;
}

static bool has_fault(const char *reading)
{
	char *copy = xstrndup(reading, trimmed_length(reading, strlen(reading))), *rest = copy;
	bool fault = false;
	for (const char *state; !fault && (state = strsep(&rest, ","));)
		fault = is_fault(state + strspn(state, " "));
	free(copy);
	return fault;
}

/* Dell counts its fans as parts of the board, and HPE gives their speed in per cent. */
static bool shows_part(int entity, const char *reading)
{
	return strstr(reading, " RPM") || (entity == ENTITY_SUPPLY && strstr(reading, "Presen")) ||
	       ((entity == ENTITY_FAN || entity == ENTITY_COOLING) &&
		(strstr(reading, "Presen") || strstr(reading, "percent")));
}

/* Drops a part with this number that this run has not seen. False: there is none. */
static bool forget_part(struct hardware_scan *hardware, const char *number)
{
	json_object_object_foreach(hardware->sensors, key, part)
	{
		if (json_int(part, "misses") >= 0 && strcasecmp(json_string(part, "number"), number) == 0) {
			json_object_object_del(hardware->sensors, key);
			return true;
		}
	}
	return false;
}

/* New firmware may rename or renumber the sensors. So a part is known by name and entity, or else by number. */
static void parse_sensor(struct hardware_scan *hardware, const char *line)
{
	char name[64], number[8], status[8], entity[16], reading[160] = "";
	if (sscanf(line, "%63[^|]| %7s | %7s | %15s | %159[^\n]", name, number, status, entity, reading) < 4)
		return;
	name[trimmed_length(name, strlen(name))] = '\0';
	const bool fault = ends_with(status, "cr") || ends_with(status, "nr") || has_fault(reading);
	char *key = xasprintf("%s|%s", name, entity);
	if (fault && !hardware_ignores(hardware, number))
		finding_line(&hardware->found, CHECK_SENSOR_FAULT, number, "",
			     "sensor %s, %s, reports a fault (%s); see ipmitool sel elist, or to ignore it, add "
			     "%s to " HARDWARE_IGNORED,
			     number, name, reading, number);
	const bool known = json_member(hardware->sensors, key, json_type_object);
	if (shows_part((int)strtol(entity, NULL, 10), reading) || (fault && known)) {
		if (!known)
			forget_part(hardware, number);
		struct json_object *part = json_put_object(hardware->sensors, key);
		json_put_string(part, "number", number);
		json_put_number(part, "misses", -1); /* report_missing() counts this run too */
	}
	free(key);
}

/* complete: the list has come to its end, so a part that it lacks was missed once more. */
static void report_missing(struct hardware_scan *hardware, bool complete)
{
	json_object_object_foreach(hardware->sensors, key, part)
	{
		const char *number = json_string(part, "number");
		int misses = (int)json_int(part, "misses");
		if (!*number)
			continue;
		misses += misses < (complete ? MISSES : 0);
		json_put_number(part, "misses", misses);
		if (misses >= MISSES && !hardware_ignores(hardware, number))
			finding_line(&hardware->found, CHECK_SENSOR_MISSING, number, "",
				     "the fan or power supply of sensor %s, %.*s, is gone; put it back, or if "
				     "that is intended, run on that node: ringctl sensor forget %s",
				     number, (int)strcspn(key, "|"), key, number);
	}
}

void hardware_probe_sensors(struct hardware_scan *hardware)
{
	struct run r = {.argv = RUN_ARGV("ipmitool", "sdr", "elist"), .seconds = 300};
	const bool present = path_exists("%s/dev/ipmi0", hardware->root);
	const bool failed = present ? run(&r) < 0 && (!*r.output || r.status < 0)
				    : json_object_object_length(hardware->sensors) > 0;
	if (failed && hardware_failed_again(hardware, "sensors"))
		finding_line(&hardware->found, CHECK_SENSORS_UNREADABLE, "", "",
			     "the management controller does not show its sensors; %s",
			     present ? r.reason : "/dev/ipmi0 is gone; if that is intended, remove " GATHER_HISTORY);
	for (char *rest = r.output, *line; (line = strsep(&rest, "\n"));)
		parse_sensor(hardware, line);
	if (hardware->forget && !failed && forget_part(hardware, hardware->forget))
		hardware->forget = NULL;
	report_missing(hardware, !failed);
	run_free(&r);
}
