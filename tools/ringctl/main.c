/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "base/program.h"
#include "base/read_file.h"
#include "caller.h"
#include "commands.h"
#include "plan/node/files_proxy.h"
#include "sys/place_reach.h"

static const struct command commands[] = {
	{"status", cmd_status, "show whether this node and its cluster are healthy, and what to do if not"},
	{"cables", cmd_cables, "show how this node is cabled and what is wrong; blink a port"},
	{"volumes", cmd_volumes, "show what the two volumes of this node wait for; start or stop them"},
	{"guest", cmd_guest, "show, create, import, start, stop and move guests"},
	{"load", cmd_load, "show how busy this node and its guests are, and how full its volumes"},
	{"backup", cmd_backup, "show the backups of the guests; make one now"},
	{"restore", cmd_restore, "bring a guest back from a backup"},
	{"drain", cmd_drain, "move all volumes off a node; switch it off or restart it"},
	{"undrain", cmd_undrain, "let a drained node have volumes again"},
	{"home", cmd_home, "move a volume from its standby back to its home"},
	{"care", cmd_care, "tidy up after failures (runs every half minute)"},
	{"alarm", cmd_alarm, "send a test alarm; show what people were told and what waits"},
	{"ups", cmd_ups, "show the UPS; start everything before its battery is charged"},
	{"disk", cmd_disk, "show the disks of this node; replace one or take one out"},
	{"scrub", cmd_scrub, "read both replicas of this node, and rewrite unreadable blocks (runs every month)"},
	{"boot", cmd_boot, "show which disks this node can start from; update their boot files (runs after updates)"},
	{"kernel", cmd_kernel, "show which kernel this node starts; go on after a new one has failed"},
	{"facts", cmd_facts, "print the hardware of this machine, for 'ringlet plan --facts'"},
	{"nics", cmd_nics, "name the Ethernet ports by their roles (a service)"},
	{"monitor", cmd_monitor, "find volumes that hang, a deaf LAN port and failing hardware (for services)"},
	{"report", cmd_report, "report the way to a healthy cluster as events (runs at boot)"},
	{"agent", cmd_agent, "start, stop or monitor a guest (for Pacemaker)"},
	{"apply", cmd_apply, "carry out a part of a change (for 'ringlet apply')"},
	{"rehearsal", cmd_rehearsal, "carry out a part of a rehearsal (for 'ringlet rehearse')"},
	{"visit", cmd_visit, "carry out a part of a live migration (for drain and home)"},
};

/* Units, the web interface and ssh start with no such variables, and curl and restic look for nothing else. */
static void export_proxy(void)
{
	char *text = read_file(PROXY_ENVIRONMENT, NULL, 64 << 10);
	if (text)
		place_export(text);
	secret_forget(text);
}

int main(int argc, char **argv)
{
	const struct program ringctl = {"ringctl", "ringctl(8)", commands, sizeof commands / sizeof *commands};
	caller_log(argv);
	export_proxy();
	int status = program_run(&ringctl, argc, argv);
	caller_tell("end %d", status);
	return status;
}
