/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_platform.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/read_file.h"
#include "guest_away.h"
#include "guest_read.h"
#include "sys/run.h"

/* s; the first question starts libvirtd, which then tries out QEMU. That takes long on an emulated node. */
#define PATIENCE 90

/* What one node can run. text NULL: it cannot do this, or does not answer. */
struct host {
	char *text;
	char machine[32];
};

/* 0; -1: *reason says why, to free. */
static int ask(struct host *host, const struct guest_site *site, int node, bool kvm, char **reason)
{
	const char *const *words = VIRSH("domcapabilities", "--machine", "q35", "--virttype", kvm ? "kvm" : "qemu");
	*reason = NULL;
	int result = guest_away_ask(site, node, words, PATIENCE, &host->text, reason);
	if (result == 0 && !guest_read_machine(host->machine, host->text)) {
		*reason = xstrdup("the answer of virsh domcapabilities is not understood");
		result = -1;
	}
	return result;
}

/*
 * libvirt finds the best CPU that both nodes have, from a file with the answers of both. Without --migratable it would
 * keep invtsc, which nearly all real processors have, and QEMU could neither migrate nor save the guest.
 */
static char *baseline(const struct host *hosts, int count, const char *machine, struct report *report)
{
	char path[] = "/tmp/ringctl-cpu.XXXXXX", *cpu = NULL;
	int fd = mkstemp(path);
	FILE *file = fd < 0 ? NULL : fdopen(fd, "w");
	for (int i = 0; file && i < count; i++)
		fputs(hosts[i].text, file);
	if (!file || fclose(file) != 0) {
		report_error(report, path, "cannot be written");
		return NULL;
	}
	struct run r = {.argv = VIRSH("hypervisor-cpu-baseline", "--virttype", "kvm", "--machine", machine,
				      "--migratable", path),
			.seconds = PATIENCE};
	if (run(&r) < 0)
		report_error(report, "libvirt", "%s", r.reason);
	else if (!(cpu = guest_read_cpu(r.output)))
		report_error(report, "libvirt", "the answer of virsh hypervisor-cpu-baseline is not understood");
	run_free(&r);
	unlink(path);
	return cpu;
}

static void say_alone(const struct guest_site *site, int other, const char *reason, struct report *report)
{
	report_warning(
		report, NULL,
		"%s does not answer (%s), so the guest is made for %s alone; when both answer, run: ringctl guest pin",
		site->self.cluster.node[other - 1].name, reason, guest_site_node(site));
}

/* A node that is emulated itself has KVM, too, but can panic when a guest uses it. */
static bool is_emulated(const struct guest_site *site)
{
	char *path = xasprintf("%s/proc/cpuinfo", site->root), *text = read_file(path, NULL, 4 << 20);
	bool emulated = text && strstr(text, "QEMU TCG CPU");
	free(text);
	free(path);
	return emulated;
}

static bool has_kvm(const struct guest_site *site)
{
	char *path = xasprintf("%s/dev/kvm", site->root);
	bool has = access(path, R_OK | W_OK) == 0;
	free(path);
	return has && !is_emulated(site);
}

/* KVM is used only if both nodes have it, because the definition must suit both. */
static bool both_have_kvm(struct host host[2], const struct guest_site *site, int other, bool *absent,
			  struct report *report)
{
	char *reason = NULL;
	bool both = has_kvm(site) && ask(&host[0], site, site->self.node, true, &reason) == 0;
	if (both && ask(&host[1], site, other, true, &reason) < 0) {
		*absent = !strstr(reason, "KVM is not supported");
		if (*absent)
			say_alone(site, other, reason, report);
		else
			report_warning(report, NULL, "%s has no KVM, so the guest is emulated and slow",
				       site->self.cluster.node[other - 1].name);
		both = *absent;
	} else if (!both) {
		report_warning(report, NULL, "%s has no KVM, so the guest is emulated and slow", guest_site_node(site));
	}
	free(reason);
	return both;
}

static void host_free(struct host *host)
{
	free(host->text);
	host->text = NULL;
	host->machine[0] = '\0';
}

static int emulated(struct host host[2], const struct guest_site *site, int other, bool *absent, struct report *report)
{
	char *reason = NULL;
	host_free(&host[0]);
	host_free(&host[1]);
	if (ask(&host[0], site, site->self.node, false, &reason) < 0) {
		report_error(report, "libvirt", "%s", reason);
		free(reason);
		return -1;
	}
	*absent = ask(&host[1], site, other, false, &reason) < 0;
	if (*absent)
		say_alone(site, other, reason, report);
	free(reason);
	return 0;
}

int guest_platform_ask(struct guest_platform *platform, char pinned[32], const struct guest_site *site, int volume,
		       bool emulate, struct report *report)
{
	int other = guest_site_other(site, volume), result = 0;
	bool absent = false;
	struct host host[2] = {0};
	*platform = (struct guest_platform){.kvm = !emulate && both_have_kvm(host, site, other, &absent, report)};
	if (!platform->kvm)
		result = emulated(host, site, other, &absent, report);
	if (result == 0)
		snprintf(platform->machine, sizeof platform->machine, "%s",
			 absent ? host[0].machine : guest_machine_older(host[0].machine, host[1].machine));
	platform->uefi = result == 0 && guest_read_uefi(host[0].text) && (absent || guest_read_uefi(host[1].text));
	if (result == 0 && platform->kvm) {
		platform->cpu = baseline(host, absent ? 1 : 2, platform->machine, report);
		result = platform->cpu ? 0 : -1;
	}
	snprintf(pinned, 32, "%s%s%s", guest_site_node(site), absent ? "" : " ",
		 absent ? "" : site->self.cluster.node[other - 1].name);
	host_free(&host[0]);
	host_free(&host[1]);
	return result;
}
