/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Where the journal is sent as well. Without this file systemd-netlogd does not run. */
#include "plan/node/files_parts.h"

void files_log(const struct files_job *job)
{
	const struct profile *profile = job->cluster->profile;
	if (!profile->log_to)
		return;
	file_add_text(job, "/etc/systemd/netlogd.conf.d/ringlet.conf", 0644, SHOWN,
		      "# systemd-netlogd(8)\n[Network]\nAddress=%s:%u\n", ipv4_text(profile->log_to).s,
		      (unsigned)profile->log_port);
}
