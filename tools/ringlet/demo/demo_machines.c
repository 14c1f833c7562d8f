/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Starts, changes and ends the processes of the demo: the LAN, and one QEMU per node. */
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "demo.h"
#include "base/fd.h"
#include "base/read_file.h"
#include "ringlet/vm/vm_firmware.h"
#include "ringlet/vm/vm_hotplug.h"
#include "ringlet/vm/vm_lan.h"
#include "ringlet/vm/vm_qmp.h"
#include "sys/os/clock.h"

#define LAN_SECONDS 30
#define POWER_OFF_SECONDS 90
#define QUIT_SECONDS 5
#define MONITOR_SECONDS 10

/*
 * The LAN is a process of its own ('ringlet vm --lan'), because it must work while the demo waits for something else.
 */
static int start_lan(struct demo *demo, struct report *report)
{
	char *argv[] = {"/proc/self/exe", "vm", "--lan", "--dir", ".", demo->site.loaded.profile.path, NULL};
	unlink(VM_LOGIN_CONFIG);
	if (vm_process_start(&demo->lan, "lan", argv, "lan.log", report) < 0)
		return -1;
	double end = clock_now() + LAN_SECONDS;
	while (access(VM_LOGIN_CONFIG, F_OK) < 0) {
		if (vm_process_ended(&demo->lan))
			return report_error(report, "lan", "%s", demo->lan.end);
		if (demo->interrupted || clock_now() > end)
			return report_error(report, "lan", "not ready after %d s", LAN_SECONDS);
		demo_wait(demo, 20);
	}
	return 0;
}

/* Empties the file of a machine's events, and opens it for reading. */
static int open_tail(struct demo_tail *tail, const char *name, struct report *report)
{
	const struct path path = path_format("%s.events", name);
	tail->fd = open(path.s, O_RDONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0644);
	return tail->fd < 0 ? report_error(report, path.s, "%s", strerror(errno)) : 0;
}

static int start_process(struct demo *demo, int i, bool resume, struct report *report)
{
	const struct hardware_machine *machine = &demo->site.hardware.machine[i];
	/* With KVM, the BIOS leaves the machine many times for each 2 KiB of an IDE CD. */
	struct qemu_options options = {.kvm = demo->kvm,
				       .cd_bus = demo->kvm ? CD_SCSI : CD_IDE,
				       .emulator = demo->emulator,
				       .without = demo->done[i].without,
				       .clock = demo->clock,
				       .shared_clock = demo->clock == VM_CLOCK_STEERED,
				       .resume = resume};
	struct argv argv = ARGV_NULL;

	int result = hardware_qemu(&argv, machine, &options, report);
	if (result == 0) {
		vm_process_free(&demo->machine[i]);
		result = vm_process_start(&demo->machine[i], machine->name, argv.word,
					  path_format("%s.log", machine->name).s, report);
	}
	argv_free(&argv);
	return result;
}

/* The first start of a machine: removes its old console log. */
static int start_machine(struct demo *demo, int i, struct report *report)
{
	const char *name = demo->site.hardware.machine[i].name;
	unlink(path_format("%s.console", name).s);
	return open_tail(&demo->tail[i], name, report) < 0 ? -1 : start_process(demo, i, demo->options->resume, report);
}

int demo_start(struct demo *demo, struct report *report)
{
	int result = start_lan(demo, report);
	demo->power_on = clock_now();
	for (int i = 0; i < demo->state.nodes && result == 0; i++)
		result = start_machine(demo, i, report);
	return result;
}

/* --- while it runs ------------------------------------------------------------------------ */

bool demo_is_on(struct demo *demo, int i)
{
	return !vm_process_ended(&demo->machine[i]);
}

int demo_running(struct demo *demo)
{
	int running = 0;
	for (int i = 0; i < demo->state.nodes; i++)
		running += demo_is_on(demo, i);
	return running;
}

void demo_listen(struct demo *demo, int i)
{
	vm_events_close(&demo->events[i]);
	vm_events_open(&demo->events[i], path_format("%s.told", demo->state.node[i].name).s);
}

int demo_await_monitor(struct demo *demo, int i, struct report *report)
{
	double end = clock_now() + MONITOR_SECONDS;
	int result = -1;
	while (result < 0 && demo_is_on(demo, i) && clock_now() < end) {
		result = vm_qmp(demo->state.node[i].name, "query-status", NULL, NULL);
		if (result < 0)
			clock_pause(0.05);
	}
	return result == 0 ? 0
			   : report_error(report, demo->state.node[i].name, "QEMU does not start: %s",
					  demo_is_on(demo, i) ? "it takes no commands" : demo->machine[i].end);
}

static int set_plug(struct demo *demo, int i, const char *port, bool in, struct report *report)
{
	const struct hardware_machine *machine = &demo->site.hardware.machine[i];
	return demo_is_on(demo, i) ? vm_hotplug_cable(machine, port, in, report) : 0;
}

int demo_cable(struct demo *demo, int node, int number, bool in, struct report *report)
{
	if (number == 0) {
		demo->done[node - 1].lan_cut = !in;
		return set_plug(demo, node - 1, "lan0", in, report);
	}
	const struct cluster_cable *cable = &demo->site.loaded.cluster.cable[number - 1];
	int result = 0;
	demo->cut[number - 1] = !in;
	for (int end = 0; end < 2; end++)
		if (set_plug(demo, cable->node[end] - 1, cable->ifname[end], in, report) != 0)
			result = -1;
	return result;
}

/* A new QEMU has all its cables plugged in, so this pulls those that were out before. */
static int pull_plugs(struct demo *demo, int i, struct report *report)
{
	const struct cluster *cluster = &demo->site.loaded.cluster;
	int result = demo->done[i].lan_cut ? set_plug(demo, i, "lan0", false, report) : 0;
	for (int k = 0; k < cluster->cables; k++) {
		int end = cable_end(&cluster->cable[k], i + 1);
		if (end >= 0 && demo->cut[k] && set_plug(demo, i, cluster->cable[k].ifname[end], false, report) != 0)
			result = -1;
	}
	return result;
}

int demo_power_on(struct demo *demo, int i, struct report *report)
{
	if (start_process(demo, i, false, report) < 0)
		return -1;
	if (demo_await_monitor(demo, i, report) < 0)
		return -1;
	demo_listen(demo, i);
	return pull_plugs(demo, i, report);
}

int demo_replace(struct demo *demo, int i, struct report *report)
{
	struct hardware_machine *machine = &demo->site.hardware.machine[i];
	demo->done[i].without = 0;
	hardware_change_chassis(machine, demo->done[i].rebuilt++ % 255 + 1);
	for (unsigned k = 1; k <= machine->disks; k++)
		if (demo_site_blank(&demo->site, i, k, report) < 0)
			return -1;
	return vm_firmware_ready(machine, ".", NULL, report) == 0 ? 0 : -1;
}

/* --- the end ------------------------------------------------------------------------------- */

/* Returns how many machines took the command. Errors do not matter: the machines are ended anyway. */
static int tell_all(struct demo *demo, const char *command)
{
	int taken = 0;
	for (int i = 0; i < demo->state.nodes; i++)
		taken += demo_is_on(demo, i) && vm_qmp(demo->state.node[i].name, command, NULL, NULL) == 0;
	return taken;
}

static void await_all(struct demo *demo, double seconds)
{
	double end = clock_now() + seconds;
	for (int i = 0; i < demo->state.nodes; i++)
		vm_process_await(&demo->machine[i], end - clock_now());
}

/* Shuts all machines down, unless somebody interrupts. */
static void power_off_all(struct demo *demo)
{
	double end = clock_now() + POWER_OFF_SECONDS;
	int running = tell_all(demo, "system_powerdown");
	while (running && !demo->interrupted && clock_now() < end) {
		demo_wait(demo, 200);
		running = demo_running(demo);
	}
}

void demo_end(struct demo *demo, bool power_off)
{
	if (power_off)
		power_off_all(demo);
	if (tell_all(demo, "quit"))
		await_all(demo, QUIT_SECONDS);
	for (int i = 0; i < demo->state.nodes; i++) {
		vm_process_stop(&demo->machine[i], 2);
		vm_process_free(&demo->machine[i]);
		vm_events_close(&demo->events[i]);
		fd_close(demo->tail[i].fd);
		text_free(&demo->tail[i].part);
	}
	vm_process_stop(&demo->lan, 5);
	vm_process_free(&demo->lan);
	demo_site_remove_sockets(&demo->site);
}
