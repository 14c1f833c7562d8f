/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "vm_host.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "base/num.h"
#include "base/read_file.h"
#include "base/text.h"
#include "hardware_qemu.h"
#include "ringlet/load.h"
#include "ringlet/media/iso_area.h"
#include "sys/os/clock.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"

/* --- KVM --------------------------------------------------------------------------------------- */

/* With working KVM the kernel needs one to two seconds to find that it has no root; the rest is for a slow disk. */
#define KERNEL_SECONDS 8

/* A kernel prints this when it has started completely and finds no root. */
#define ARRIVED "Kernel panic - not syncing: VFS"

/* Copies the kernel out of the ISO, because QEMU needs it as a file. */
static int take_kernel(const char *base_iso, const char *kernel, struct report *report)
{
	size_t length = 0;
	char *bytes = iso_file_read(base_iso, "/boot/vmlinuz", &length);
	int result =
		bytes ? publish(kernel, bytes, length, 0644, report)
		      : report_error(report, base_iso, length ? "its kernel cannot be read" : "contains no kernel");
	free(bytes);
	return result;
}

/*
 * 1: KVM works; 0: the kernel hung or stopped early; -1: none was started, because QEMU is missing or refused:
 * another program may be using the processor's virtualization.
 */
static int try_kvm(const char *kernel, struct report *report)
{
	struct run run_kernel = {
		.argv = RUN_ARGV("qemu-system-x86_64", "-accel", "kvm", "-cpu", "max", "-m", "256", "-no-user-config",
				 "-nodefaults", "-display", "none", "-no-reboot", "-serial", "stdio", "-kernel", kernel,
				 "-append", "console=ttyS0 panic=-1"),
		.seconds = KERNEL_SECONDS,
	};
	double start = clock_now();
	int failed = run(&run_kernel);
	int verdict = strstr(run_kernel.output, ARRIVED) != NULL;
	if (!verdict && failed && clock_now() - start < KERNEL_SECONDS)
		verdict = -1;
	if (verdict < 0)
		report_add(report, SEVERITY_NOTE, "/dev/kvm",
			   "cannot be used now, so the machines are emulated, which is slow: %s", run_kernel.reason);
	else if (!verdict)
		report_add(report, SEVERITY_NOTE, "/dev/kvm",
			   "a test kernel did not start up with KVM, so the machines are emulated, which is slow: %s",
			   failed ? run_kernel.reason : "it ended early");
	run_free(&run_kernel);
	return verdict;
}

/* The usual reasons: no such hardware, or a user who is not in the group. */
static const char *why_not(int error)
{
	if (error == ENOENT)
		return "does not exist, so the machines are emulated, which is slow; virtualization may be switched "
		       "off in the firmware";
	if (error == EACCES)
		return "is not allowed for this user, so the machines are emulated, which is slow; to change that, run "
		       "'sudo adduser $USER kvm' and log in again";
	return strerror(error);
}

bool vm_host_kvm(const char *folder, const char *base_iso, struct report *report)
{
	if (access("/dev/kvm", R_OK | W_OK) < 0) {
		report_add(report, SEVERITY_NOTE, "/dev/kvm", "%s", why_not(errno));
		return false;
	}
	char intel[4], amd[4];
	read_line_into(intel, sizeof intel, "/sys/module/kvm_intel/parameters/nested");
	read_line_into(amd, sizeof amd, "/sys/module/kvm_amd/parameters/nested");
	if (*intel == 'N' || *amd == '0') { /* nodes without KVM of their own are not healthy */
		report_add(report, SEVERITY_NOTE, "/dev/kvm",
			   "nesting is off, so the machines are emulated, which is slow");
		return false;
	}
	char *kept = xasprintf("%s/accel", folder);
	char *kernel = xasprintf("%s/probe.vmlinuz", folder);
	char id[ID_TEXT];
	read_line_into(id, sizeof id, "/proc/sys/kernel/random/boot_id");
	char *yes = xasprintf("%s kvm\n", id), *no = xasprintf("%s tcg\n", id);
	char *before = read_file(kept, NULL, 256);
	int verdict = 0;

	if (before && strcmp(before, no) == 0)
		report_add(report, SEVERITY_NOTE, "/dev/kvm",
			   "a test kernel hung with KVM since this machine was started, so the machines are emulated, "
			   "which is slow; to test again, remove %s",
			   kept);
	else if (before && strcmp(before, yes) == 0)
		verdict = 1;
	else if (take_kernel(base_iso, kernel, report) == 0) {
		verdict = try_kvm(kernel, report);
		const char *answer = verdict ? yes : no;
		if (verdict >= 0)
			publish(kept, answer, strlen(answer), 0644, report);
		unlink(kernel);
	}
	free(kept), free(kernel), free(yes), free(no), free(before);
	return verdict > 0;
}

/* --- slower clocks ----------------------------------------------------------------------------- */

char *vm_host_slow_clock(void)
{
	static const char *const places[] = {".", "../lib/ringlet"};
	char *own = own_folder(), *library = NULL;
	for (size_t i = 0; i < sizeof places / sizeof *places && !library; i++)
		library = realpath(path_format("%s/%s/" QEMU_SLOW_CLOCK, own, places[i]).s, NULL);
	free(own);
	return library;
}

int vm_host_link_slow_clock(const char *library, const char *folder, struct report *report)
{
	if (!library)
		return report_error(report, "--clock",
				    "needs " QEMU_SLOW_CLOCK " in the folder of ringlet; 'make tool' builds both"),
		       1;
	char *link = xasprintf("%s/" QEMU_SLOW_CLOCK, folder), *target = realpath(link, NULL);
	int result = 0;
	if (!target || strcmp(target, library) != 0) { /* a machine may be starting with a link that is right */
		unlink(link);
		if (make_folders(folder) < 0 || (symlink(library, link) < 0 && errno != EEXIST))
			result = report_error(report, link, "%s", strerror(errno));
	}
	free(target);
	free(link);
	return result;
}

/* --- room -------------------------------------------------------------------------------------- */

/* Measured and rounded up: an installed node has written this much to all its disks, which are sparse. */
#define WRITTEN_BY_NODE (3ULL << 30)

static void check_programs(struct report *report)
{
	static const struct {
		const char *program, *package;
	} wanted[] = {
		{"qemu-system-x86_64", "qemu-system-x86"}, {"ssh", "openssh-client"}, {"ssh-keygen", "openssh-client"}};
	for (size_t i = 0; i < sizeof wanted / sizeof *wanted; i++)
		if (!run_finds(wanted[i].program))
			report_error(report, wanted[i].program, "is not installed: apt install %s", wanted[i].package);
}

/* The memory that programs can still get, as the kernel estimates it, in bytes; 0: not known. */
static uint64_t memory_available(void)
{
	char *text = read_file("/proc/meminfo", NULL, 1U << 16);
	char *line = text ? strstr(text, "MemAvailable:") : NULL;
	unsigned long long kib = 0;
	if (line)
		sscanf(line, "MemAvailable: %llu kB", &kib);
	free(text);
	return (uint64_t)kib << 10;
}

static void check_memory(const struct hardware *hardware, struct report *report)
{
	uint64_t need = 0, have = memory_available();
	for (int i = 0; i < hardware->machines; i++)
		need += (uint64_t)hardware->machine[i].memory_mib << 20;
	if (have && have < need)
		report_error(report, "memory",
			     "%d machines of %u MiB need %s, but only %s is available; give them less with --memory "
			     "(1024 is enough for each)",
			     hardware->machines, hardware->machine[0].memory_mib, size_text(need).s, size_text(have).s);
}

static int check_disk(const struct hardware *hardware, const char *base, struct report *report)
{
	struct statvfs fs;
	struct stat st;
	if (statvfs(".", &fs) < 0)
		return report_error(report, "the run folder", "%s", strerror(errno));
	if (stat(base, &st) < 0)
		return report_error(report, base, "%s", strerror(errno));
	uint64_t have = (uint64_t)fs.f_bavail * fs.f_frsize;
	uint64_t need = (uint64_t)hardware->machines * (WRITTEN_BY_NODE + (uint64_t)st.st_size);
	if (have < need)
		report_error(report, "disk",
			     "%d machines need %s of disk space, but only %s is free; choose another place with --dir",
			     hardware->machines, size_text(need).s, size_text(have).s);
	return 0;
}

int vm_host_check(const struct hardware *hardware, const char *base, struct report *report)
{
	size_t errors = report->errors;
	check_programs(report);
	check_memory(hardware, report);
	if (base && check_disk(hardware, base, report) < 0)
		return -1;
	return report->errors > errors;
}
