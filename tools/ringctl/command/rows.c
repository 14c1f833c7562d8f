/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The commands of ringctl, but for those about guests. */

#include <stdlib.h>

#include "base/num.h"
#include "base/text.h"
#include "plan/check/check.h"
#include "ringctl/guest/guest.h"
#include "ringctl/guest/guest_pacemaker.h"
#include "rows.h"

int rows_check_size(const struct row_value *value)
{
	uint64_t bytes;
	char joined[32];
	text_fit(joined, sizeof joined, "%s %s", value->text, value->next);
	if (!guest_size_wrong(&bytes, value->text) || !size_parse(joined, &bytes))
		return 0;
	return option_wrong("--%s: '%s' is a word of its own here; write %s%s", value->option->name, value->next,
			    value->text, value->next);
}

static int cmd_manual(struct call *call)
{
	char *tables = call_option(call, "checks") ? checks_markdown() : NULL;
	if (tables)
		fputs(tables, stdout);
	else
		help_manual(&ringctl_program);
	free(tables);
	return EXIT_FINE;
}

static int cmd_complete(struct call *call)
{
	const char *form = help_complete(&ringctl_program, call->word);
	struct guest_resource *guests = NULL;
	const int count = starts_with(form + (*form == '['), "GUEST") ? guest_resources(&guests, NULL) : 0;
	for (int i = 0; i < count; i++)
		puts(guests[i].name);
	free(guests);
	return EXIT_FINE;
}

/* clang-format off */
#define NOT_APPEND_ONLY {"force", .help = "the append-only server allows deleting for now"}
#define COPY {"copy", .help = "use the second destination"}
#define DISK_PLAN \
	{"plan", .read_only = true, .help = "only check it, and say whether the copies that remain have been compared"}
#define STEPS \
	{"plan", .read_only = true, .help = "only show the steps"}, \
	{"json", .help = "print events, one JSON object a line"}, ROOT
#define MOVING \
	{"live", .help = "undo everything rather than pause a guest that changes its memory faster " \
	 "than it can be sent"}, \
	{"keep-running", .help = "save the guests' memory on the volume, and restore it on the other node. A guest " \
	 "that is not saved within 55 minutes is shut down"}, \
	{"shut-down", .help = "shut the guests down, and boot them on the other node"}, \
	{"limit", "SECONDS", .min = 10, .max = 86400, .help = "undo everything if it takes longer; default: 600, " \
	 "plus 40 for each GiB of saved memory. Live migration does not count, nor by default a slow " \
	 "shutdown"}, STEPS

static const struct row rows[] = {
{"status", NULL, "", GROUP_STATE, cmd_status, .read_only = true, .example = "--ring",
	.purpose = "show whether this node and its cluster are healthy",
	.more = "It begins with what is wrong: each cause with its id, then its symptoms. Notes are no faults. The "
	"last line is 'healthy' or, with exit status 1, 'not healthy'. That covers the disks and cables of all nodes.\n"
	"CAN LOSE names the nodes of which any one may fail now: the rest would keep quorum, could fence it, have an "
	"up-to-date replica of each volume, and have just proven that they could run its guests. It says the same of "
	"cables and disks.",
	OPTIONS({"ring", .help = "also draw the ring"}, JSON, {"brief", .help = "print one line, as at each login"},
	ROOT)},
{"capacity", NULL, "", GROUP_STATE, cmd_capacity, .read_only = true, .example = "--memory 16G",
	.purpose = "show which guests would run if a node fails, and the room that is left",
	.more = "Exit status 1: after some failure a guest above low priority would not run, or that is not known.",
	OPTIONS({"memory", "SIZE", .check = rows_check_size, .help = "propose a volume for a new guest of this size"},
	{"disk", "SIZE", .check = rows_check_size, .help = "and with this much free disk space"},
	JSON, ROOT)},
{"events", NULL, "[SUBJECT]", GROUP_STATE, cmd_events, .read_only = true, .example = "--person anna --since 30d",
	.purpose = "show what has happened in the cluster, and who did what",
	.more = "It shows one day; with a kind, person or subject, all that is kept. A TIME is an age (90m, 12h, 30d), "
	"22:00, 2026-12-23 or '2026-12-23 22:00'.",
	OPTIONS({"since", "TIME", .help = "begin then"}, {"until", "TIME", .help = "end then"},
	{"kind", "KIND", .help = "check, failover, move, node, action, alarm, command, job, login, backup or "
	 "restore; or several, with commas"},
	{"person", "NAME", .help = "only what this person did"},
	{"subject", "SUBJECT", .help = "only about this guest, volume or node, or with this code or word"},
	{"limit", "N", .help = "only the newest N events"},
	JSON, ROOT)},
{"tasks", "list", "", GROUP_STATE, cmd_tasks, .read_only = true, .is_default = true,
	.purpose = "show what people have begun, and how far it is", OPTIONS(JSON, {.name = "here"}, ROOT),
	.more = "Each node keeps its last 100 tasks until it restarts. Exit status 1: a node's tasks are unknown."},
{"tasks", "cancel", "ID", GROUP_STATE, cmd_tasks_cancel, .no_task = true, OPTIONS({.name = "here"}, ROOT),
	.purpose = "stop a task, if that is safe", .example = "6b2bd1c0-4711"},
{"mute", NULL, "ID", GROUP_STATE, cmd_mute, .example = "node-down/node3 --for 3d",
	.purpose = "send no alarms about a known finding for a time",
	.more = "The status shows each ID in brackets. The finding stays there, and the cluster is not healthy.",
	OPTIONS({"for", "TIME", .help = "such as 30m, 12h or 3d, at most 90d; default: 1d"},
	{"off", .help = "end the mute"}, ROOT)},
{"load", "show", "", GROUP_STATE, cmd_load, .read_only = true, .is_default = true, OPTIONS(JSON, ROOT),
	.purpose = "show the load of this node, its volumes and its guests"},
{"load", "history", "[GUEST]", GROUP_STATE, cmd_load, .read_only = true, .example = "web",
	.purpose = "print the last hour and day of that, as JSON",
	OPTIONS({"month", .help = "also the last 31 days"}, {.name = "json"}, ROOT)},
{"cables", NULL, "", GROUP_STATE, cmd_cables, .read_only = true, .example = "--blink to-node2",
	.purpose = "show how this node is cabled, and what is wrong",
	.more = "Exit status 1: it is wrongly cabled, or that is not known.",
	OPTIONS(JSON, {"blink", "PORT", .help = "make the LED of this port blink, if its driver can"},
	{"seconds", "N", .min = 1, .max = 3600, .help = "how long it blinks; default: 30"}, ROOT)},
{"disk", "list", "", GROUP_STATE, cmd_disk_list, .read_only = true, .is_default = true, OPTIONS(JSON, ROOT),
	.purpose = "show this node's disks, with their bays and states"},
{"volumes", "status", "", GROUP_STATE, cmd_volumes, .read_only = true,
	.purpose = "show what this node's two volumes wait for", .more = "Exit status 1: one of them waits."},
{"boot", "status", "", GROUP_STATE, cmd_boot, .read_only = true, .is_default = true,
	.purpose = "show which disks can boot this node", .more = "Exit status 1: not every disk can."},
{"kernel", "status", "", GROUP_STATE, cmd_kernel, .read_only = true, .is_default = true, OPTIONS(JSON, ROOT),
	.purpose = "show which kernel this node starts",
	.more = "A new kernel or initramfs gets a trial at the next restart. Unless the node joins its cluster within "
	"ten minutes, it goes back to the previous one. The exit status is then 1; see journalctl -b -1."},
{"ups", "status", "", GROUP_STATE, cmd_ups, .read_only = true, .is_default = true, OPTIONS(ROOT),
	.purpose = "show the UPS", .more = "Exit status 1: the profile has no [ups], or the UPS does not answer."},
{"facts", NULL, "", GROUP_STATE, cmd_facts, .read_only = true, OPTIONS(ROOT), .example = ">node1.facts",
	.purpose = "print ports and disks, for 'ringlet plan --facts'"},
{"support", NULL, "", GROUP_STATE, cmd_support, .read_only = true,
	.purpose = "write a report on all nodes, without names and secrets",
	.more = "It has hardware, versions, findings, events and the logs' warnings. Nothing is sent. Exit status 1: "
	"it is written, and its end says what is missing; 3: it is not written.",
	OPTIONS({"output", "FILE", .help = "default: ringlet-support.txt; - prints it"},
	{"limit", "SECONDS", .min = 1, .max = 3600, .help = "skip a command that is silent for so long; default: 90"},
	JSON, ROOT)},

{"backup", "now", "[GUEST]", GROUP_BACKUPS, cmd_backup, .example = "web", .cancellable = true,
	.purpose = "back up all guests, or one", .more = "This needs [backup] in the profile. ^C ends it.",
	OPTIONS({"plan", .read_only = true, .help = "only say how each guest would be stored, or why not"})},
{"backup", "list", "[GUEST]", GROUP_BACKUPS, cmd_backup, .read_only = true, OPTIONS(COPY, JSON, ROOT), .example = "web",
	.purpose = "list the backups"},
{"backup", "status", "", GROUP_BACKUPS, cmd_backup, .read_only = true, OPTIONS(JSON, ROOT),
	.purpose = "show the destination, last backups and last check"},
{"backup", "verify", "", GROUP_BACKUPS, cmd_backup, .purpose = "check the repository, as happens once a week",
	.cancellable = true,
	.more = "It reads back a thirteenth of the data and one whole guest; after errors, the same data again.",
	OPTIONS(COPY)},
{"backup", "repair", "", GROUP_BACKUPS, cmd_backup_repair, .purpose = "mend a damaged repository",
	.cancellable = true,
	.more = "It reads all data once, and gets lost blocks from the other destination and from the guests. Then it "
	"names the backups that still lack some. If it is cut off, it goes on where it was.",
	.after = "Exit status 0: repaired, or no damage is known; 1: refused, stopped, or damaged backups are left.",
	OPTIONS({"plan", .read_only = true, .help = "only show what is known, and the steps"},
	{"delete", .help = "delete the backups that cannot be mended"}, COPY, NOT_APPEND_ONLY, JSON)},
{"backup", "forget", "SNAPSHOT", GROUP_BACKUPS, cmd_backup_forget, .example = "4bba301e",
	.purpose = "delete one backup", .more = "It asks for the name of its guest.",
	OPTIONS({"yes", .help = "do not ask"}, COPY, NOT_APPEND_ONLY)},
{"backup", "copy", "", GROUP_BACKUPS, cmd_backup, .purpose = "copy the newest backups to the second destination",
	.cancellable = true},
{"backup", "attach", "GUEST", GROUP_BACKUPS, ON_GUEST(guest_cmd_attach, OPERATION_EDIT),
	.example = "web --at 2026-12-23",
	.purpose = "give a running guest a backup's disks, read-only",
	OPTIONS({"at", "TIME", .help = "take the last backup up to then"},
	{"of", "GUEST", .help = "take a backup of that guest"},
	{"disk", "N", .min = 1, .max = 26, .help = "only this disk"},
	{"bus", "usb|scsi", .help = "default: usb, unless the guest lacks that or has SCSI"}, COPY, {.name = "here"})},
{"backup", "attached", "GUEST", GROUP_BACKUPS, ON_GUEST(guest_cmd_detach, OPERATION_NONE), .read_only = true,
	.example = "web",
	.purpose = "show which backup it has", OPTIONS(JSON, {.name = "here"})},
{"backup", "detach", "GUEST", GROUP_BACKUPS, ON_GUEST(guest_cmd_detach, OPERATION_EDIT), .example = "web",
	.purpose = "take those disks away", OPTIONS({.name = "here"})},
{"backup", "try", "GUEST", GROUP_BACKUPS, cmd_backup_try, .example = "web", .cancellable = true,
	.purpose = "boot a backup in a sandbox without a network, and judge it",
	.more = "Exit status 0: it has booted; 1: failed; 3: not tested; 4: unclear.",
	OPTIONS({"at", "TIME", .help = "take the last backup up to then; the verdict is not recorded"}, COPY,
	{"stay", .help = "do not judge it; it runs until ^C or 'virsh destroy _sandbox', for four hours at most"},
	{"limit", "SECONDS", .min = 10, .max = 7200, .help = "to boot; default: 900"}, JSON, {.name = "here"}, ROOT)},
{"backup", "accept", "", GROUP_BACKUPS, cmd_backup, .purpose = "declare the guests' unusual changes harmless",
	.more = "This ends the warning of ransomware, and old backups expire again."},
{"backup", "take-over", "", GROUP_BACKUPS, cmd_backup, .purpose = "make this installation the repository's owner",
	.more = "Do this after a total loss. The former owner can then only read."},
{"backup", "restic", "[WORD...]", GROUP_BACKUPS, cmd_backup_restic, .verbatim = true, .example = "snapshots",
	.no_task = true,
	.purpose = "run restic on the repository", .more = "With --copy as the first word, on the second destination."},
{"restore", NULL, "[GUEST]", GROUP_BACKUPS, cmd_restore, .example = "web --at 2026-12-23 --as web-old",
	.purpose = "bring a guest back from its last backup", .cancellable = true,
	.more = "It comes back whole or not at all. Without --replace, a guest that exists is never touched.",
	OPTIONS({"at", "TIME", .help = "take the last backup up to then: 2026-12-23 or '2026-12-23 01:00'"},
	{"as", "NAME", .help = "under this name: unplugged, with new MAC addresses and without autostart"},
	{"plugged", .help = "with --as: its cards are plugged in like the original's"},
	{.name = "unplugged"},
	{"volume", "rK", .help = "on this volume instead of its old one"},
	{"replace", .help = "in place of the guest that exists. That runs until all is read; then it is "
	 "shut down, replaced, and started if it ran. The volume needs room for both"},
	{"plan", .read_only = true, .help = "with --replace: only list all that would be lost"},
	{"json", .help = "with --plan: print JSON"},
	{"live", .help = "let it boot at once, and fetch its disks in the background. Later, with "
	 "--partial: let it go on with zeros where its backup has turned out damaged"},
	{"all", .help = "every guest that has a backup, does not exist, and was not removed by a person"},
	{"partial", .help = "keep what can be read of a damaged backup, switched off; the exit status is then 1"},
	COPY, {.name = "here"}, {.name = "newborn"}, {.name = "off"}, ROOT)},
{"alarm", "status", "", GROUP_BACKUPS, cmd_alarm, .read_only = true, .is_default = true, OPTIONS(ROOT),
	.purpose = "show which alarms were sent, and which wait", .more = "This needs [alarm] in the profile."},
{"alarm", "test", "", GROUP_BACKUPS, cmd_alarm, OPTIONS(ROOT), .purpose = "send a message, and print the answer"},
{"alarm", "note", "TEXT", GROUP_BACKUPS, cmd_alarm, OPTIONS(ROOT), .example = "'the export has failed'",
	.purpose = "send an event of your own",
	.more = "It leaves within two minutes; the same text once an hour at most."},

{"drain", NULL, "[NODE]", GROUP_NODES, cmd_drain, .example = "node2 --reboot", .cancellable = true,
	.purpose = "move all volumes off a node, by default this one",
	.more = "The node keeps its replicas up to date, and takes no volume until 'ringctl undrain'. Guests migrate "
	"live, and their disk I/O blocks while the volume follows. --plan names those that pause. If a migration "
	"fails or is impossible, the guests run on where they are; only --shut-down and --force reboot them.\n"
	"If the guests do not fit into the neighbour's memory, other volumes are shifted first, and stay so.\n"
	"^C or a failure undoes the drain; a second ^C leaves things as they are. Closing the terminal does not stop "
	"it. Exit status 3: it could be neither finished nor undone.",
	OPTIONS({"poweroff", .help = "then power the node off"}, {"reboot", .help = "or restart it"},
	{"all", .help = "with --poweroff: shut down all guests, then power off all nodes at once"},
	{"force", "REASON", .help = "go on where that is safe for the data; a volume that cannot move stays down, and "
	 "guests reboot. With two nodes without fencing, this takes over from a dead node: FIRST MAKE SURE THAT IT IS "
	 "OFF. With --all, the reason UPS has the UPS cut the power, and nothing is refused"},
	{"look", .read_only = true}, {.name = "leave"}, MOVING)},
{"undrain", NULL, "[NODE]", GROUP_NODES, cmd_drain, OPTIONS({"limit", "SECONDS", .min = 10, .max = 86400}, STEPS),
	.purpose = "let a drained node take volumes again", .example = "node2",
	.more = "It moves nothing, but a volume that was down may start. To bring one back, use 'ringctl home'."},
{"home", NULL, "VOLUME", GROUP_NODES, cmd_home, .example = "r2", .cancellable = true,
	.purpose = "move a volume and its guests back to its preferred node",
	.more = "That is its home, unless the profile has a spare. It works, and refuses, like a drain. Volumes that "
	"are in its way go home first, and those that were shifted for it follow.",
	OPTIONS({"force", "REASON", .help = "even if a resource has failed, or its home has no LAN; guests reboot"},
	MOVING)},
{"shift", NULL, "", GROUP_NODES, cmd_shift, .example = "--plan", .cancellable = true, OPTIONS(STEPS),
	.purpose = "move volumes live, to make room for guests that wait for memory",
	.more = "The cluster does this by itself; the command does it now, or says why no move helps. Volumes move one "
	"at a time, and only if both replicas are up to date. ^C or a failure undoes the move that is under way. Exit "
	"status 1: guests still lack memory."},
{"start-alone", NULL, "", GROUP_NODES, cmd_start_alone, .example = "--size 800G",
	.purpose = "run guests on the first of two nodes before the second exists",
	.more = "It makes an empty r1, so never use it on a replacement server.",
	OPTIONS({"size", A_SIZE, .help = "of r1, if the second server is smaller; it grows when that joins"},
	{"confirm", "CLUSTER", .help = "the cluster's name, in place of typing it"}, ROOT)},
{"disk", "replace", "NEW", GROUP_NODES, cmd_disk_replace, .example = "sde",
	.purpose = "put a disk in the place of a missing or failed one",
	.more = "It refuses a disk that is in use, too small or not blank. One that is removable or on USB needs its "
	"transport in the profile. Once begun, a replacement finishes even after a restart.",
	OPTIONS({"number", "K", .min = 1, .max = DISKS_MAX, .help = "the disk to replace, if several are missing, or "
	 "none. One that still works stays in service until its data are known to be readable without it"},
	{"erase", .help = "take a disk that is not blank; you confirm by its serial number"},
	{"yes", .help = "ask nothing"}, {"no-wait", .help = "do not wait for the rebuild"}, DISK_PLAN, ROOT)},
{"disk", "fail", "K|NAME", GROUP_NODES, cmd_disk_fail, OPTIONS(DISK_PLAN, ROOT), .example = "3",
	.purpose = "take a disk out of its arrays, to pull it", .more = "It refuses if an array would not survive."},
{"shell", NULL, "[NODE]", GROUP_NODES, cmd_shell, OPTIONS(ROOT), .example = "node2", .no_task = true,
	.purpose = "open a root shell, which the events note"},
{"sensor", "forget", "NUMBER", GROUP_NODES, cmd_sensor_forget, .example = "30h", OPTIONS(ROOT),
	.purpose = "stop missing a fan or power supply that was removed on purpose"},
{"scrub", NULL, "[VOLUME]", GROUP_NODES, cmd_scrub, .cancellable = true, .example = "r1",
	.purpose = "compare all copies of this node's volumes, as happens once a month",
	.more = "It first reads this node's replica, and rewrites each unreadable block from the other node. If "
	"neither can read a block, it gets zeros and its guest is named; --due only reports it. Then it compares what "
	"each disk of both nodes has, and names disk, guest and file where they differ. Both replicas must be up to "
	"date. Guests keep running. Exit status 1: it did not finish, blocks are lost, or they differ in a way that "
	"no guest can have caused.",
	OPTIONS({"compare", .help = "only compare the copies"},
	{"listed", .help = "only compare the blocks that are known to differ, as happens once a day"},
	{"status", .read_only = true, .help = "only show the last result, and each block that differs"},
	{"json", .read_only = true, .help = "the same, as JSON"},
	{"due", .help = "only begin or continue the monthly pass, at a quarter of the speed"}, ROOT)},
{"bench", NULL, "", GROUP_NODES, cmd_bench, .purpose = "measure this node's array, mirror and cables",
	.cancellable = true,
	.more = "Guests keep running, but their disks are slower meanwhile, and they lower the figures. Percentages "
	"are of the array's speed. Exit status 1: it was refused or interrupted, or a cable was not measured.",
	OPTIONS({"seconds", "N", .min = 1, .max = 600, .help = "take about this long; default: 120"}, JSON, ROOT)},
{"repair", NULL, "VOLUME", GROUP_NODES, cmd_repair, .example = "r1",
	.purpose = "find out why a volume is down or not mirrored, and repair it",
	.more = "It shows both replicas and their guests, and the ways out, the safest first. A way that discards data "
	"asks for the name of the node whose data go. Without a terminal or --way, it only takes the way resume, which "
	"discards nothing. If it was cut off, run it again.\n"
	"Exit status 1: the volume needs no repair, there is no way now, or none was taken; 3: a step has failed.",
	OPTIONS({"plan", .read_only = true, .help = "only show it; change nothing"},
	{"json", .help = "with --plan: print JSON"},
	{"way", "NAME", .help = "take this way"},
	{"confirm", "NODE", .help = "the answer to its question"},
	{"revision", "TEXT", .help = "refuse unless the facts are those of the plan with this revision"},
	{"damaged", .help = "repair the file system although it is mounted"},
	{"copy", "GUEST", .help = "only copy this guest to another volume, as a new one without network cards"},
	{"from", "NODE", .help = "out of this node's replica, which stays as it is"},
	{"as", "NAME", .help = "the copy's name; default: GUEST-NODE"},
	{"volume", "rK", .help = "the copy's volume; default: one that is in use"}, ROOT)},
{"volumes", "restart", "VOLUME", GROUP_NODES, cmd_volumes_restart, .example = "r1 --here",
	.purpose = "stop a volume on both of its nodes, and start it again",
	.more = "Its guests restart; if the volume is stuck, they are powered off. Ringlet does this by itself to a "
		"stuck volume. The command only begins it, and 'ringctl status' shows the rest.",
	OPTIONS({"here", .help = "only this node's replica. On a secondary, guests keep running"},
		{"reason", "CLAUSE", .help = NULL}, ROOT)},
{"boot", "sync", "", GROUP_NODES, cmd_boot, .purpose = "update each disk's boot files, and UEFI's entries",
	.more = "This runs at boot and after upgrades. Run it after editing /etc/ringlet/grub.cfg. An EFI system "
	"partition that is mounted is left out."},
{"kernel", "retry", "", GROUP_NODES, cmd_kernel, OPTIONS(JSON, ROOT), .purpose = "repeat a kernel's failed trial"},
{"kernel", "skip", "", GROUP_NODES, cmd_kernel, OPTIONS(JSON, ROOT), .purpose = "wait for the next kernel instead"},
{"kernel", "accept", "", GROUP_NODES, cmd_kernel, OPTIONS(JSON, ROOT), .purpose = "start the new one without a trial",
	.more = "This is for machines on which kexec does not work. If the kernel fails, someone must choose the "
	"previous one at the console."},
{"ups", "start", "", GROUP_NODES, cmd_ups, OPTIONS(ROOT), .purpose = "start the guests before the battery is charged",
	.more = "It refuses while the UPS is on battery."},

{"agent", "start|stop|monitor", "VOLUME GUEST", .run = cmd_agent, OPTIONS({.name = "probe"}, ROOT),
	.purpose = "act as the resource agent ocf:ringlet:guest, with its exit statuses"},
{"agent", "yield", "VOLUME GUEST", .run = cmd_agent, OPTIONS(ROOT), .purpose = "shut it down until there is memory"},
{"agent", "finish", "VOLUME SECONDS", .run = cmd_agent, OPTIONS(ROOT), .purpose = "wait for shutdowns and saves"},
{"alarm", "look", "", .run = cmd_alarm, OPTIONS(ROOT), .purpose = "send what is due, each minute"},
{"alarm", "send", "CHANNEL", .run = cmd_alarm, OPTIONS(ROOT), .purpose = "deliver a message for another node"},
{"apply", NULL, "[FILE]", .run = cmd_apply, OPTIONS(ROOT), .purpose = "carry out what 'ringlet apply' sends"},
{"backup", "nightly|often|tend|password", "", .run = cmd_backup,
	.purpose = "do a night's or an interval's work; only expire and check; change the password"},
{"backup", "store", "VOLUME [GUEST...]", .run = cmd_backup_volume, OPTIONS({"plan", .read_only = true}),
	.purpose = "back up the guests of a volume that is in use here"},
{"backup", "end", "VOLUME", .run = cmd_backup_volume, OPTIONS(ROOT), .purpose = "end its backups before an unmount"},
{"barrier", NULL, "", .run = cmd_barrier, OPTIONS(ROOT), .purpose = "wait for all nodes, before Pacemaker starts"},
{"care", NULL, "", .run = cmd_care, OPTIONS(ROOT), .purpose = "repair what failures have left, each half minute",
	.more = "It also matches Pacemaker to the guests' folders, enlarges a volume whose replicas have both grown, "
	"and brings a volume home if the profile has return = auto."},
{"complete", NULL, "WORD...", .run = cmd_complete, .read_only = true, .verbatim = true,
	.purpose = "list what may come next, for the shell"},
{"disk", "finish", "", .run = cmd_disk_finish, .purpose = "record the disks and continue a replacement, at boot"},
{"copies", "state|read|fetch|store", "VOLUME", .run = cmd_copies, .read_only = true, OPTIONS(ROOT),
	.purpose = "answer the node that leads a scrub"},
{"event-log", "sync", "", .run = cmd_event_log, .read_only = true, OPTIONS({.name = "once"}, ROOT),
	.purpose = "store new events, and exchange them with all nodes"},
{"event-log", "exchange|take|hand-over", "", .run = cmd_event_log, .read_only = true, OPTIONS(ROOT),
	.purpose = "answer such a node; store events for one that cannot; be that one"},
{"event-log", "job|login|shutdown", "", .run = cmd_event_log, .read_only = true, OPTIONS(ROOT),
	.purpose = "record that, for ringlet, PAM and systemd"},
{"fill", NULL, "VOLUME", .run = cmd_fill, .purpose = "serve and fill the disks of a live restore"},
{"kernel", "sync|load|jump|watch", "", .run = cmd_kernel, OPTIONS(JSON, ROOT), .purpose = "do a step of a trial"},
{"load", "collect", "", .run = cmd_load, OPTIONS(ROOT), .purpose = "record the load, each minute"},
{"manual", NULL, "", .run = cmd_manual, .read_only = true, OPTIONS({.name = "checks"}),
	.purpose = "print the commands for ringctl(8)"},
{"monitor", "health|screen|stalls|blocks|rescue|proof|lan|hosts", "", .run = cmd_monitor, OPTIONS(ROOT),
	.purpose = "find what is sick but not dead, for 'ringctl status'"},
{"monitor", "hardware|tpm|boot|pacemaker", "", .run = cmd_monitor, OPTIONS(ROOT),
	.purpose = "likewise, for the machine and its start"},
{"nics", NULL, "[run]", .run = cmd_nics, .purpose = "name the Ethernet ports by their roles, and set their MTU",
	OPTIONS({"wait", .read_only = true, .help = "only wait up to 20 s until br0 and lo have their addresses"},
	{"only", "PATTERN", .help = "use only ports whose names match, virtual ones too"}, ROOT)},
{"rehearsal", NULL, "STEP [WORD...]", .run = cmd_rehearsal, OPTIONS(ROOT), .purpose = "do a step of a rehearsal"},
{"report", NULL, "", .run = cmd_report, OPTIONS(ROOT), .purpose = "send boot progress events until it is healthy"},
{"restored", NULL, "GUEST TIME", .run = cmd_restored, OPTIONS(ROOT),
	.purpose = "forget the blocks that a guest has lost since the backup that replaces it"},
{"tasks", "run", "WORD...", .run = cmd_tasks_run, .read_only = true, OPTIONS({"what", .value = "TEXT"}, ROOT),
	.purpose = "run a command of the web interface or of care, and keep its record"},
{"tunnel", NULL, "[ADDRESS]", .run = cmd_tunnel, OPTIONS(ROOT),
	.purpose = "set up the ring's tunnel over the LAN; with ADDRESS, extend it to a server that is to join"},
{"ups", "look", "", .run = cmd_ups, OPTIONS(ROOT), .purpose = "begin or cancel the shutdown, every ten seconds"},
{"visit", "go|try|back", "VOLUME NODE [GUEST...]", .run = cmd_visit, OPTIONS(ROOT),
	.purpose = "migrate guests ahead of their volume; only those that can; or back"},
{"visit", "leave", "VOLUME NODE GUEST", .run = cmd_visit, OPTIONS(ROOT), .purpose = "send such a guest back"},
{"visit", "halt", "VOLUME GUEST [SECONDS]", .run = cmd_visit, OPTIONS(ROOT), .purpose = "shut such a guest down"},
{"visit", "resume", "VOLUME GUEST BITMAP", .run = cmd_visit, OPTIONS(ROOT),
	.purpose = "let such a guest go on, with a dirty bitmap for its next backup"},
{"visit", "lend|serve|turn", "VOLUME", .run = cmd_visit, OPTIONS(ROOT),
	.purpose = "export their disks; relay their requests; switch these to the volume"},
{"visit", "there|tpm-out", "VOLUME GUEST", .run = cmd_visit, .read_only = true, OPTIONS(ROOT),
	.purpose = "tell whether it runs (0), is absent (1), migrates (2) or is paused (3); print its TPM"},
{"visit", "iothreads", "VOLUME", .run = cmd_visit, .read_only = true, OPTIONS(ROOT),
	.purpose = "print 'yes': guests may come with I/O threads"},
{"visit", "permit|tpm-in", "VOLUME GUEST", .run = cmd_visit, OPTIONS(ROOT),
	.purpose = "put its files back into its AppArmor profile; receive its TPM"},
{"volumes", "start|stop", "", .run = cmd_volumes, .purpose = "bring both replicas up, or down after Pacemaker"},
{"volumes", "prepare", "VOLUME", .run = cmd_volumes, .purpose = "make the file system of an uninitialised volume",
	.more = "Exit status 1: the volume holds something else; 3: not on this node, or not now."},
{"volumes", "source|promotable", "[VOLUME]", .run = cmd_volumes, OPTIONS(ROOT),
	.purpose = "tell DRBD and Pacemaker whether a replica may fill the other, or be used",
	.more = "Exit status 1: no, because it may be older than one that is gone."},
{"replica", "probe", "VOLUME", .run = cmd_replica, .read_only = true, OPTIONS({.name = "deep"}, ROOT),
	.purpose = "describe this node's replica, for ringctl repair"},
{"replica", "stop|trust|ready|connect|initialise", "VOLUME", .run = cmd_replica, OPTIONS(ROOT),
	.purpose = "take a step of ringctl repair that keeps the data"},
{"replica", "discard|erase|assemble|refill|fsck", "VOLUME", .run = cmd_replica, OPTIONS(ROOT),
	.purpose = "take one that can lose data, without any question"},
{"replica", "own-blocks|peer-blocks", "VOLUME", .run = cmd_replica, OPTIONS(ROOT),
	.purpose = "write that node's version of the blocks that differ"},
{"replica", "copy", "VOLUME GUEST NAME VOLUME", .run = cmd_replica, OPTIONS(ROOT),
	.purpose = "import a guest from this node's replica"},
{"volumes", "fence|unfence", "[VOLUME]", .run = cmd_volumes, OPTIONS(ROOT), .purpose = "act as DRBD's handlers",
	.more = "They set and remove the constraint ringlet-fence-rK. Exit status 4 or 7: this replica may go on."},
{0},
};
/* clang-format on */

const struct cli ringctl_program = {
	"ringctl", "ringctl(8)", .tables = {rows, rows_guest},
	.groups = {"Called by services and other nodes", "State", "Guests", "Backups and alarms", "Maintenance"}};
