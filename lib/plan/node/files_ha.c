/* SPDX-License-Identifier: GPL-3.0-or-later */
/* High availability: Pacemaker's configuration, the watchdog, and the passwords of management controllers. */
#include "plan/node/files_parts.h"

#include <stdlib.h>

#include "base/read_file.h"
#include "plan/cib/cib.h"
#include "plan/cluster/fencing.h"

/*
 * tmpfiles.d copies it to Pacemaker's folder if there is no configuration yet, and gives it to Pacemaker's user and
 * group.
 */
static void configuration(const struct files_job *job)
{
	char *cib = cib_text(job->cluster);
	file_add_text(job, "/etc/ringlet/cib.xml", 0644, SHOWN, "%s", cib);
	free(cib);
}

/*
 * The image, which is the same for all clusters, enables the other units. These two are enabled only on nodes that need
 * them.
 */
static void wants(const struct files_job *job, const char *folder, const char *unit)
{
	file_add_link(job, path_format("/etc/systemd/system/%s/%s", folder, unit).s,
		      path_format("/usr/lib/systemd/system/%s", unit).s);
}

static void watchdog(const struct files_job *job)
{
	file_add_text(
		job, "/etc/default/sbd", 0644, SHOWN,
		"# sbd(8) without disks: it resets the node when that hangs, or has lost Pacemaker or the majority.\n"
		"SBD_PACEMAKER=yes\n"
		"SBD_STARTMODE=always\n"
		"# A node that restarts while the others are still fencing it waits in\n"
		"# pacemaker.service.d/ringlet-wait.conf: no longer than it must, and with everything else running.\n"
		"SBD_DELAY_START=no\n"
		"SBD_WATCHDOG_DEV=/dev/watchdog\n"
		"SBD_WATCHDOG_TIMEOUT=%u\n"
		"# noflush: a volume that waits for fencing would block the flush, and the reset with it.\n"
		"SBD_TIMEOUT_ACTION=noflush,reboot\n"
		"SBD_MOVE_TO_ROOT_CGROUP=auto\n"
		"SBD_SYNC_RESOURCE_STARTUP=yes\n"
		"# -I: there are no disks to wait for, and the default of 3 s would be added to the watchdog's time.\n"
		"SBD_OPTS=\"-I 1\"\n"
		"# Pacemaker reads this file, too. If it wrote a log file, it would hang with a disk that stalls,\n"
		"# and SBD would reset the node. Its messages are in the journal.\n"
		"PCMK_logfile=none\n",
		job->cluster->profile->watchdog);
	wants(job, "corosync.service.requires", "sbd.service");
	wants(job, "pacemaker.service.requires", "sbd.service");
}

/*
 * When a watchdog fences a node, the others only wait. A node that is reset and back before the end of that wait would
 * be declared dead, and reset again. While it waits here, any node that it might have lost is reset, too. So a cluster
 * that starts need not fence nodes that nobody has seen yet (cib.c, startup-fencing). A machine that was just installed
 * has been away for as long as its installer ran, and that counts, once.
 *
 * The first wait of a boot ends early if all nodes are in it (plan/failover/barrier.h). The sleep runs beside ringctl,
 * so the wait keeps its length if that fails, hangs, or is of a release without this command.
 */
static void wait_for_own_fencing(const struct files_job *job)
{
	const struct profile *profile = job->cluster->profile;
	unsigned seconds = (22 * profile->token + 9999) / 10000 + fencing_watchdog_seconds(job->cluster) + 2;
	file_add_text(
		job, "/etc/systemd/system/pacemaker.service.d/ringlet-wait.conf", 0644, SHOWN,
		"# Pacemaker starts only when the others have surely finished fencing this machine: they need 2.2\n"
		"# tokens to miss it, then stonith-watchdog-timeout. After an installation its time counts, too.\n"
		"# If all nodes boot together, nobody is fencing, and ringctl ends the wait.\n"
		"[Service]\n"
		"ExecStartPre=/bin/sh -c 'read -r up idle </proc/uptime; up=$${up%%%%.*}; \\\n"
		"	file=" INSTALLER_SECONDS "; if [ -e $$file ]; then \\\n"
		"	read -r more <$$file; rm $$file && sync $${file%%%%/*} && up=$$((up + more)); fi; \\\n"
		"	left=$$((up < %u ? %u - up : 0)); sleep $$left & \\\n"
		"	mkdir /run/ringlet-waited 2>/dev/null && [ $$left -gt 0 ] && \\\n"
		"	timeout $$left /usr/sbin/ringctl barrier && kill $$! || wait $$!'\n"
		"TimeoutStartSec=%us\n",
		seconds, seconds, seconds + 60);
}

/*
 * Guests and logins may keep all processors busy. So services go first, and among them Pacemaker with its agents.
 * Without processor time it would be late with its looks, and SBD would think that it hangs. (Corosync and SBD run in
 * real time. Kernel threads, such as DRBD's, are in no slice and get more than their share anyway.)
 */
static void cluster_first(const struct files_job *job)
{
	file_add_text(job, "/etc/systemd/system/system.slice.d/ringlet.conf", 0644, SHOWN,
		      "# Services go before guests and logins, which have 100 each.\n[Slice]\nCPUWeight=300\n");
	file_add_text(job, "/etc/systemd/system/pacemaker.service.d/ringlet-first.conf", 0644, SHOWN,
		      "# Pacemaker goes before the other services, which have 100.\n[Service]\nCPUWeight=500\n");
}

/* Only those of the other nodes: a node does not fence itself, and does not need its own password. */
static void ipmi_passwords(const struct files_job *job)
{
	for (int i = 0; i < job->cluster->n; i++) {
		const struct cluster_node *node = &job->cluster->node[i];
		if (node == job->node || !(cluster_fencing(job->cluster, node->number) & FENCING_IPMI))
			continue;
		file_add_secret(job, path_format(IPMI_PASSWORD_FILE, node->name).s, 0600, SECRET,
				job->secrets ? job->secrets->node[i].ipmi_password : NULL);
	}
}

void files_ha(const struct files_job *job)
{
	configuration(job);
	cluster_first(job);
	ipmi_passwords(job);
	if (cluster_has_watchdog(job->cluster)) {
		watchdog(job);
		wait_for_own_fencing(job);
	}
	if (job->cluster->profile->quorum_device)
		wants(job, "corosync.service.upholds",
		      "corosync-qdevice.service"); /* an upgrade stops it, and starts only Corosync again */
}
