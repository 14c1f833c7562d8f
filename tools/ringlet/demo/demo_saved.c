/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Saves a running cluster, and goes on with it later: a person or a test need not wait for another installation. */
#include <errno.h>
#include <stdlib.h>

#include "base/json.h"
#include "demo.h"
#include "ringlet/vm/vm_firmware.h"
#include "ringlet/vm/vm_saved.h"
#include "sys/os/clock.h"
#include "sys/os/publish.h"

#define STOP_TRIES 15 /* for each node: all of them have to be outside of their guests at once */

/* --- saving --------------------------------------------------------------------------------- */

/* Only the machines that were installed can be made again: NULL if all of them run, otherwise what is in the way. */
static const char *in_the_way(struct demo *demo)
{
	if (demo->options->resume)
		return "this cluster goes on from a saved one, which stays as it is";
	if (demo->makes_guests)
		return "the guests are still being made; wait until all of them answer";
	for (int k = 0; k < DEMO_JOBS; k++)
		if (demo->job[k].busy)
			return "another command is still running";
	for (int i = 0; i < demo->state.nodes; i++) {
		const struct demo_machine *done = &demo->done[i];
		if (!demo_is_on(demo, i) || demo->live.node[i].frozen)
			return "a node is off or frozen; first 'start' or 'thaw' it";
		if (done->lan_cut || demo->cut[i])
			return "a cable is pulled; first 'plug' it in";
		if (done->without || done->rebuilt)
			return "a disk is pulled, or a machine was replaced, and only a cluster with all of its first "
			       "parts can be saved";
	}
	return NULL;
}

static int tell_all(struct demo *demo, const char *command, struct report *report)
{
	int result = 0;
	for (int i = 0; i < demo->state.nodes && result == 0; i++)
		result = vm_qmp(demo->state.node[i].name, command, NULL, report);
	return result;
}

/* Stops them at a moment from which they can go on. */
static int stop_all(struct demo *demo, struct report *report)
{
	for (int tries = 0; tries < STOP_TRIES * demo->state.nodes; tries++) {
		int result = tell_all(demo, "stop", report);
		for (int i = 0; i < demo->state.nodes && result == 0 && !demo->kvm; i++)
			result = vm_saved_in_a_guest(&demo->site.hardware.machine[i], report);
		if (result <= 0)
			return result;
		if (tell_all(demo, "cont", report) < 0)
			return -1;
		clock_pause(1);
	}
	report_error(report, "save",
		     "the guests keep an emulated node too busy to be saved; try again when they are idle");
	return -1;
}

static int write_record(const struct demo *demo, struct report *report)
{
	const struct hardware_machine *machine = &demo->site.hardware.machine[0];
	struct json_object *record = json_object_new_object();
	json_put_number(record, "format", 1);
	json_put_string(record, "profile", demo->site.loaded.profile.path);
	json_put_number(record, "memory_mib", machine->memory_mib);
	json_put_number(record, "disk_size", (int64_t)machine->disk_size);
	json_put_string(record, "firmware", vm_firmware_name(machine->firmware));
	json_put_bool(record, "kvm", demo->kvm);
	json_put_number(record, "clock", demo->clock);
	json_put_bool(record, "guests", demo->live.guests > 0);
	json_put_bool(record, "debian", demo->has_debian);
	if (demo->emulator)
		json_put_string(record, "emulator", demo->emulator);
	return publish_json(DEMO_SAVED, record, 0644, report);
}

int demo_save(struct demo *demo, struct report *report)
{
	const char *why = in_the_way(demo);
	if (why) {
		report_error(report, "save", "%s", why);
		return 1;
	}
	int result = stop_all(demo, report);
	for (int i = 0; i < demo->state.nodes && result == 0; i++)
		result = vm_saved_write(&demo->site.hardware.machine[i], report);
	if (result == 0)
		result = write_record(demo, report);
	demo->saved = demo->interrupted = result == 0;
	if (result < 0)
		tell_all(demo, "cont", NULL);
	return result;
}

/* --- going on ------------------------------------------------------------------------------- */

static struct json_object *read_record(const char *folder, struct report *report)
{
	char *path = xasprintf("%s/" DEMO_SAVED, folder);
	struct json_object *record = json_read_file("%s", path);
	if (!record && errno == ENOENT)
		report_error(
			report, folder,
			"has no saved cluster; run 'ringlet demo', and give it the command 'save' when its cluster "
			"is finished");
	else if (json_int(record, "format") != 1)
		report_error(report, path, "cannot be read, or comes from another version of ringlet");
	if (report->errors) {
		json_object_put(record);
		record = NULL;
	}
	free(path);
	return record;
}

int demo_saved_open(struct demo *demo, struct report *report)
{
	struct json_object *record = read_record(demo->options->folder, report);
	struct demo_wish wish = {.memory_mib = (unsigned)json_int(record, "memory_mib"),
				 .disk_size = (uint64_t)json_int(record, "disk_size")};
	if (!record)
		return 1;
	vm_firmware_named(json_string(record, "firmware"), &wish.firmware);
	demo->kvm = json_true(record, "kvm");
	demo->has_guests = json_true(record, "guests");
	demo->has_debian = json_true(record, "debian");
	if (json_member(record, "emulator", json_type_string)) /* saved memory suits only the QEMU that wrote it */
		demo->emulator = xstrdup(json_string(record, "emulator"));
	demo->clock = (unsigned)json_int(record, "clock");
	int result =
		demo_site_reopen(&demo->site, demo->options->folder, json_string(record, "profile"), &wish, report);
	for (int i = 0; i < demo->site.hardware.machines && result == 0; i++)
		result = vm_saved_overlay(&demo->site.hardware.machine[i], report);
	demo->saved = result == 0;
	json_object_put(record);
	return result;
}

int demo_resume(struct demo *demo, struct report *report)
{
	live_state_know_nothing(&demo->live, 0);
	int result = demo->has_guests ? demo_guests_expect(demo, report) : 0;
	for (int i = 0; i < demo->state.nodes && result == 0; i++) {
		result = demo_await_monitor(demo, i, report);
		if (result == 0)
			result = vm_saved_await(&demo->site.hardware.machine[i], report);
	}
	return result == 0 ? tell_all(demo, "cont", report) : result;
}

void demo_saved_close(const struct demo *demo)
{
	for (int i = 0; i < demo->site.hardware.machines; i++)
		vm_saved_remove_overlays(&demo->site.hardware.machine[i]);
}
