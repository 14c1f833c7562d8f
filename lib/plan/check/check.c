/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/check/check.h"

#include <string.h>

#include "base/text.h"

#define NOTE URGENCY_NOTE
#define WARNING URGENCY_WARNING
#define CRITICAL URGENCY_CRITICAL
#define SHARED CHECK_IS_SHARED
#define BY_PROOF CHECK_BY_PROOF
#define UNKNOWN CHECK_IS_UNKNOWN
#define HEALS CHECK_HEALS
#define ALLOWS_WORK CHECK_ALLOWS_WORK
#define INDIRECT CHECK_IS_INDIRECT
#define RING CHECK_OF_RING

/* Most rows are no cause, or follow from none. */
#pragma GCC diagnostic ignored "-Wmissing-field-initializers"

/* clang-format off */
const struct check checks[CHECKS] = {
[CHECK_NODE_NOT_ADDED] = {"node-not-added", PART_CLUSTER, "", WARNING, 0,
	"this node is not in the profile of the others", "run ringlet apply"},
[CHECK_QUORUM_LOST] = {"quorum-lost", PART_CLUSTER, "", CRITICAL, 0,
	"too few nodes are left, so guests stop", "bring the missing nodes back", .is = CAUSE_QUORUM},
[CHECK_NODE_DOWN] = {"node-down", PART_CLUSTER, "node", WARNING, SHARED,
	"a node has left the cluster", "switch it on, or replace it", .is = CAUSE_NODE},
[CHECK_NODE_HELD] = {"node-held", PART_CLUSTER, "", WARNING, 0,
	"the node stays out after three resets in a row", "mend the cause, then reboot", .is = CAUSE_QUORUM},
[CHECK_COROSYNC_DOWN] = {"corosync-down", PART_CLUSTER, "", CRITICAL, 0,
	"Corosync is not running", "see systemctl status corosync", .is = CAUSE_QUORUM, .follows = CAUSE_QUORUM},
[CHECK_PACEMAKER_DOWN] = {"pacemaker-down", PART_CLUSTER, "", CRITICAL, 0,
	"Pacemaker is not running", "see systemctl status pacemaker", .follows = CAUSE_QUORUM},

[CHECK_UPS_ON_BATTERY] = {"ups-on-battery", PART_POWER, "", CRITICAL, SHARED,
	"the mains have failed", "see whether only a fuse has blown"},
[CHECK_UPS_HALTED] = {"ups-halted", PART_POWER, "", CRITICAL, SHARED,
	"guests wait for the mains or the battery", "wait, or run ringctl ups start", .is = CAUSE_POWER},
[CHECK_UPS_SILENT] = {"ups-silent", PART_POWER, "", WARNING, UNKNOWN, "the UPS does not answer", "check its cable"},
[CHECK_UPS_FAULT] = {"ups-fault", PART_POWER, "kind", WARNING, SHARED,
	"the UPS is overloaded, or its battery is old", "unload it, or replace that"},

[CHECK_ROOT_HANGS] = {"root-hangs", PART_PROOF, "", CRITICAL, BY_PROOF,
	"a flushed write to the root file system hangs or fails", "see dmesg, and reset that node",
	.is = CAUSE_STORAGE},
[CHECK_ARRAY_HANGS] = {"array-hangs", PART_PROOF, "array", WARNING, BY_PROOF,
	"the disks below a replica complete no request", "see dmesg on that node", .is = CAUSE_STORAGE},
[CHECK_LIBVIRT_HANGS] = {"libvirt-hangs", PART_PROOF, "", WARNING, BY_PROOF,
	"libvirt does not answer, so no guest can start there", "restart libvirtd", .follows = CAUSE_STORAGE},
[CHECK_PROOF_MISSING] = {"proof-missing", PART_PROOF, "", WARNING, BY_PROOF | UNKNOWN,
	"a node has sent no proof for a minute", "see whether it hangs", .follows = CAUSE_STORAGE},
[CHECK_PROOF_PENDING] = {"proof-pending", PART_PROOF, "", WARNING, BY_PROOF | UNKNOWN | HEALS,
	"a node's first proof is not complete", "", .follows = CAUSE_STORAGE},
[CHECK_DISK_SLOW] = {"disk-slow", PART_PROOF, "disk", WARNING, BY_PROOF | ALLOWS_WORK,
	"a disk is many times slower than the others", "replace it", .is = CAUSE_SLOW},
[CHECK_CABLE_LOSSY] = {"cable-lossy", PART_PROOF, "cable", WARNING, SHARED | RING,
	"a cable loses frames or its carrier again and again", "replace it, or use other ports",
	.is = CAUSE_CABLE, .follows = CAUSE_NODE},
[CHECK_PROFILE_OLDER] = {"profile-older", PART_PROOF, "", WARNING, BY_PROOF | ALLOWS_WORK,
	"a node runs an older profile than the others", "run ringlet apply"},
[CHECK_PROFILE_CHANGING] = {"profile-changing", PART_PROOF, "", NOTE, BY_PROOF,
	"a change has not reached a node yet", ""},
[CHECK_RELEASE_OLDER] = {"release-older", PART_PROOF, "", NOTE, BY_PROOF,
	"a node runs an older release than the others", "upgrade it"},

[CHECK_DISK_MISSING] = {"disk-missing", PART_DISK, "disk", WARNING, 0,
	"a disk is gone", "replace it", .is = CAUSE_DISK},
[CHECK_DISK_FAILED] = {"disk-failed", PART_DISK, "disk", WARNING, 0,
	"a disk has dropped out of its arrays", "replace it", .is = CAUSE_DISK},
[CHECK_DISK_FAILING] = {"disk-failing", PART_DISK, "disk", WARNING, 0,
	"a disk expects to fail, or has bad blocks", "replace it"},
[CHECK_DISK_REPLACING] = {"disk-replacing", PART_DISK, "disk", WARNING, HEALS,
	"a disk hands over to its successor", "", .is = CAUSE_DISK},
[CHECK_DISK_UNBOOTABLE] = {"disk-unbootable", PART_DISK, "disk", WARNING, 0,
	"a disk cannot boot the node", "run ringctl boot sync"},
[CHECK_ARRAY_MISSING] = {"array-missing", PART_DISK, "array", WARNING, 0,
	"an array is not running", "see ringctl disk and dmesg",
	.is = CAUSE_STORAGE, .follows = CAUSE_STORAGE},
[CHECK_ARRAY_DEGRADED] = {"array-degraded", PART_DISK, "array", WARNING, 0,
	"an array lacks a member", "see ringctl disk", .follows = CAUSE_DISK},
[CHECK_ARRAY_REBUILDING] = {"array-rebuilding", PART_DISK, "array", WARNING, HEALS,
	"an array is being rebuilt", "", .follows = CAUSE_DISK},
[CHECK_ARRAY_UNREADABLE] = {"array-unreadable", PART_DISK, "array", WARNING, 0,
	"a scrub has left unreadable blocks", "see dmesg, then scrub again"},
[CHECK_SECTORS_DIFFER] = {"sectors-differ", PART_DISK, "node", NOTE, SHARED,
	"a node has larger sectors than its neighbour", "replace its disks"},

[CHECK_LAN_DOWN] = {"lan-down", PART_NETWORK, "", WARNING, RING,
	"the LAN port has no carrier or address", "check its cable and the switch", .is = CAUSE_LAN},
[CHECK_LAN_DEAF] = {"lan-deaf", PART_NETWORK, "", WARNING, 0,
	"the LAN port has a link, but nobody answers", "check the switch", .is = CAUSE_LAN},
[CHECK_CABLE_DOWN] = {"cable-down", PART_NETWORK, "port", WARNING, RING,
	"a ring cable is dead", "plug it in, or replace it", .is = CAUSE_CABLE, .follows = CAUSE_NODE},
[CHECK_CABLE_SLOW] = {"cable-slow", PART_NETWORK, "port", WARNING, RING,
	"a cable is slower than the profile asks", "replace it"},
[CHECK_CABLING_WRONG] = {"cabling-wrong", PART_NETWORK, "port", WARNING, RING,
	"a cable is plugged wrongly", "see ringctl cables", .follows = CAUSE_NODE},
[CHECK_CABLING_LACP] = {"cabling-lacp", PART_NETWORK, "port", NOTE, RING,
	"the switch expects a bond", "switch LACP off for that port"},
[CHECK_CABLES_UNWATCHED] = {"cables-unwatched", PART_NETWORK, "", WARNING, RING | UNKNOWN,
	"nothing watches the cables", "start ringlet-nics.service"},
[CHECK_ROUTE_DETOUR] = {"route-detour", PART_NETWORK, "node", WARNING, RING,
	"traffic avoids its cable", "see ringctl cables", .follows = CAUSE_NODE | CAUSE_CABLE},
[CHECK_ROUTE_MISSING] = {"route-missing", PART_NETWORK, "node", WARNING, RING,
	"no route leads to a node", "see systemctl status bird", .follows = CAUSE_NODE | CAUSE_CABLE},
[CHECK_NODE_SILENT] = {"node-silent", PART_NETWORK, "node", WARNING, SHARED,
	"a member answers no ping", "check its cables", .follows = CAUSE_LAN | CAUSE_CABLE},

[CHECK_DRBD_MISSING] = {"drbd-missing", PART_VOLUME, "", WARNING, 0,
	"the DRBD module is not loaded", "run modprobe drbd", .is = CAUSE_STORAGE},
[CHECK_DATA_LOST] = {"data-lost", PART_VOLUME, "guest", CRITICAL, 0,
	"a block was lost on both nodes, and reads as zeros", "restore that guest"},
[CHECK_VOLUME_DUAL_PRIMARY] = {"volume-dual-primary", PART_VOLUME, "volume", CRITICAL, SHARED,
	"a volume is in use on two nodes", "power one of them off"},
[CHECK_VOLUME_NO_DATA] = {"volume-no-data", PART_VOLUME, "volume", CRITICAL, SHARED,
	"neither replica is usable", "keep all disks; see ringctl volumes status",
	.follows = CAUSE_STORAGE},
[CHECK_REPLICAS_CONFLICT] = {"replicas-conflict", PART_VOLUME, "volume", CRITICAL, SHARED,
	"split brain, or no replica is complete", "see ringctl volumes status"},
[CHECK_VOLUME_FULL] = {"volume-full", PART_VOLUME, "volume", CRITICAL, 0,
	"less than 32 MiB are free", "delete a snapshot, or move a guest", .is = CAUSE_FULL},
[CHECK_VOLUME_FILLING] = {"volume-filling", PART_VOLUME, "volume", WARNING, 0,
	"snapshots can fill what is free", "delete one"},
[CHECK_VOLUME_HANGS] = {"volume-hangs", PART_VOLUME, "volume", CRITICAL, SHARED,
	"a volume completes no request", "see dmesg on its node", .follows = CAUSE_STORAGE | CAUSE_SLOW},
[CHECK_VOLUME_FROZEN] = {"volume-frozen", PART_VOLUME, "volume", CRITICAL, SHARED,
	"DRBD holds all reads and writes", "see ringctl volumes status",
	.follows = CAUSE_QUORUM | CAUSE_NODE | CAUSE_STORAGE},
[CHECK_VOLUME_FAILED] = {"volume-failed", PART_VOLUME, "volume", CRITICAL, SHARED,
	"Pacemaker could not start or stop a volume", "see crm_mon -1",
	.follows = CAUSE_QUORUM | CAUSE_NODE | CAUSE_STORAGE},
[CHECK_VOLUME_UNUSED] = {"volume-unused", PART_VOLUME, "volume", CRITICAL, SHARED,
	"a volume is in use nowhere", "see ringctl volumes status",
	.follows = CAUSE_QUORUM | CAUSE_NODE | CAUSE_STORAGE | CAUSE_LAN | CAUSE_POWER},
[CHECK_VOLUME_UNMOUNTED] = {"volume-unmounted", PART_VOLUME, "volume", CRITICAL, SHARED,
	"a volume is primary, but not mounted", "see crm_mon -1", .follows = CAUSE_QUORUM | CAUSE_NODE | CAUSE_POWER},
[CHECK_VOLUME_UNMANAGED] = {"volume-unmanaged", PART_VOLUME, "volume", WARNING, SHARED,
	"Pacemaker is wrong about a volume", "see crm_mon -1", .follows = CAUSE_QUORUM},
[CHECK_VOLUME_STARTING] = {"volume-starting", PART_VOLUME, "volume", WARNING, SHARED | HEALS,
	"a volume is starting", "", .follows = CAUSE_NODE | CAUSE_LAN},
[CHECK_REPLICA_DOWN] = {"replica-down", PART_VOLUME, "volume", WARNING, SHARED,
	"a replica is not up, or has no disk", "see ringctl disk", .follows = CAUSE_STORAGE},
[CHECK_REPLICA_MISSING] = {"replica-missing", PART_VOLUME, "volume", WARNING, SHARED,
	"the replicas are not connected", "see ringctl volumes status",
	.follows = CAUSE_NODE | CAUSE_STORAGE},
[CHECK_REPLICA_OUTDATED] = {"replica-outdated", PART_VOLUME, "volume", WARNING, SHARED,
	"one replica is not up to date", "see ringctl volumes status",
	.follows = CAUSE_NODE | CAUSE_STORAGE},
[CHECK_REPLICA_UNCONFIRMED] = {"replica-unconfirmed", PART_VOLUME, "volume", WARNING, SHARED | INDIRECT,
	"Pacemaker trusts only one replica", "see the status of its nodes",
	.follows = CAUSE_NODE | CAUSE_STORAGE},
[CHECK_REPLICA_SYNCING] = {"replica-syncing", PART_VOLUME, "volume", WARNING, SHARED | HEALS,
	"a replica is catching up", ""},
[CHECK_REPLICA_FENCED] = {"replica-fenced", PART_VOLUME, "volume", WARNING, SHARED | HEALS,
	"a replica has caught up, but may not be used yet", "", .follows = CAUSE_NODE},
[CHECK_REPLICAS_DIFFER] = {"replicas-differ", PART_VOLUME, "volume", NOTE, SHARED,
	"drbdadm verify has found differences", "reconnect them"},
[CHECK_VOLUME_AWAY] = {"volume-away", PART_VOLUME, "volume", NOTE, SHARED,
	"a volume is on its standby", "bring it home", .follows = CAUSE_NODE},
[CHECK_VOLUME_ROLLED_BACK] = {"volume-rolled-back", PART_VOLUME, "volume", NOTE, 0,
	"the newest replica was lost with its disks", "check its guests"},

[CHECK_GUEST_FAILED] = {"guest-failed", PART_GUEST, "guest", CRITICAL, SHARED,
	"a guest has failed", "see journalctl on its node", .follows = CAUSE_QUORUM | CAUSE_NODE | CAUSE_STORAGE},
[CHECK_GUEST_STOPPED] = {"guest-stopped", PART_GUEST, "guest", CRITICAL, SHARED,
	"a guest should run, but does not", "start it", .follows = CAUSE_QUORUM | CAUSE_NODE},
[CHECK_GUEST_PAUSED] = {"guest-paused", PART_GUEST, "guest", CRITICAL, SHARED,
	"a guest stands still", "mend the named cause", .follows = CAUSE_FULL | CAUSE_STORAGE},
[CHECK_GUEST_STUCK] = {"guest-stuck", PART_GUEST, "guest", CRITICAL, 0,
	"a guest's process does not end", "see dmesg", .follows = CAUSE_STORAGE},
[CHECK_GUEST_STARTING] = {"guest-starting", PART_GUEST, "guest", WARNING, SHARED | HEALS,
	"a guest is starting", "", .follows = CAUSE_NODE | CAUSE_LAN},
[CHECK_GUEST_STRANDED] = {"guest-stranded", PART_GUEST, "guest", WARNING, SHARED,
	"a guest would not start on its other node", "mend the named cause"},
[CHECK_GUEST_AT_RISK] = {"guest-at-risk", PART_GUEST, "guest", NOTE, SHARED,
	"a guest might not start there", "free memory there"},
[CHECK_GUEST_WAITS] = {"guest-waits", PART_GUEST, "guest", NOTE, 0, "a guest waits for another", ""},
[CHECK_GUEST_UNMANAGED] = {"guest-unmanaged", PART_GUEST, "guest", NOTE, SHARED, "Pacemaker leaves a guest alone", ""},

[CHECK_NODE_UNFENCED] = {"node-unfenced", PART_FAILOVER, "node", CRITICAL, SHARED,
	"a lost node is not known to be off", "wait, or confirm that it is off", .follows = CAUSE_NODE},
[CHECK_NODE_OFFLINE] = {"node-offline", PART_FAILOVER, "node", WARNING, SHARED,
	"a member is offline in Pacemaker", "see its status", .follows = CAUSE_STORAGE},
[CHECK_NODE_STANDBY] = {"node-standby", PART_FAILOVER, "node", WARNING, SHARED,
	"a node is in Pacemaker's standby mode", "end that mode"},
[CHECK_NODE_DRAINED] = {"node-drained", PART_FAILOVER, "node", NOTE, SHARED, "a node is drained", "undrain it"},
[CHECK_RING_CHANGING] = {"ring-changing", PART_FAILOVER, "", WARNING, SHARED,
	"a node is being added or removed", "finish ringlet apply"},
[CHECK_PACEMAKER_BUSY] = {"pacemaker-busy", PART_FAILOVER, "", WARNING, UNKNOWN,
	"Pacemaker does not answer", "see crm_mon -1", .follows = CAUSE_STORAGE},
[CHECK_PACEMAKER_UNREADABLE] = {"pacemaker-unreadable", PART_FAILOVER, "", WARNING, UNKNOWN,
	"Pacemaker's configuration is unreadable", "see systemctl status pacemaker", .follows = CAUSE_STORAGE},
[CHECK_PACEMAKER_MAINTENANCE] = {"pacemaker-maintenance", PART_FAILOVER, "", WARNING, SHARED,
	"Pacemaker is in maintenance mode", "end that mode"},
[CHECK_PACEMAKER_FAILURES] = {"pacemaker-failures", PART_FAILOVER, "", NOTE, SHARED,
	"Pacemaker remembers failed actions", "clear them", .follows = CAUSE_NODE},
[CHECK_FENCING_OFF] = {"fencing-off", PART_FAILOVER, "kind", WARNING, SHARED,
	"fencing is switched off", "switch it on"},
[CHECK_FAILOVER_MANUAL] = {"failover-manual", PART_FAILOVER, "", NOTE, SHARED,
	"two nodes have no fencing", "add IPMI or a quorum device"},
[CHECK_WATCHDOG_UNUSED] = {"watchdog-unused", PART_FAILOVER, "", WARNING, 0,
	"SBD is not running", "see systemctl status sbd"},
[CHECK_WATCHDOG_WEAK] = {"watchdog-weak", PART_FAILOVER, "kind", NOTE, 0,
	"the watchdog is missing, software or too slow", "add IPMI or a hardware watchdog"},
[CHECK_IPMI_DOWN] = {"ipmi-down", PART_FAILOVER, "node", NOTE, SHARED,
	"a management controller does not answer", "test its login", .follows = CAUSE_NODE},
[CHECK_QUORUM_DEVICE_DOWN] = {"quorum-device-down", PART_FAILOVER, "", NOTE, SHARED,
	"the quorum device does not vote", "start it"},

[CHECK_BACKUP_OVERDUE] = {"backup-overdue", PART_BACKUP, "guest", WARNING, SHARED | ALLOWS_WORK,
	"a backup is too old", "run ringctl backup now"},
[CHECK_BACKUP_DAMAGED] = {"backup-damaged", PART_BACKUP, "destination", WARNING, SHARED | ALLOWS_WORK,
	"the last check found errors", "run ringctl backup verify"},
[CHECK_BACKUP_UNVERIFIED] = {"backup-unverified", PART_BACKUP, "destination", WARNING, SHARED | ALLOWS_WORK | UNKNOWN,
	"no check for three weeks", "run ringctl backup verify"},
[CHECK_BACKUP_COPY_OVERDUE] = {"backup-copy-overdue", PART_BACKUP, "", WARNING, SHARED | ALLOWS_WORK,
	"the second destination is behind", "run ringctl backup copy"},
[CHECK_BACKUP_NONE] = {"backup-none", PART_BACKUP, "", NOTE, SHARED, "the profile has no backups", "set them up"},
[CHECK_BACKUP_PENDING] = {"backup-pending", PART_BACKUP, "destination", NOTE, SHARED,
	"a first backup is still to come", ""},
[CHECK_BACKUP_FOREIGN] = {"backup-foreign", PART_BACKUP, "", NOTE, SHARED,
	"another installation owns the repository", "take it over"},
[CHECK_BACKUP_FUTURE] = {"backup-future", PART_BACKUP, "", NOTE, SHARED,
	"a backup is dated in the future", "check the clocks"},
[CHECK_BACKUP_NO_GUEST] = {"backup-no-guest", PART_BACKUP, "guest", NOTE, SHARED,
	"the profile names a guest that does not exist", "correct it"},
[CHECK_RESTORE_STUCK] = {"restore-stuck", PART_BACKUP, "volume", CRITICAL, SHARED,
	"guests cannot be brought back", "mend the named cause"},
[CHECK_RESTORE_RUNNING] = {"restore-running", PART_BACKUP, "volume", WARNING, SHARED | HEALS,
	"guests are being brought back", ""},
[CHECK_RESTORE_WAITS] = {"restore-waits", PART_BACKUP, "volume", NOTE, SHARED, "there is no repository yet", ""},
[CHECK_RESTORE_DIFFERS] = {"restore-differs", PART_BACKUP, "volume", NOTE, SHARED,
	"guests did not come back as they were", "check them"},

[CHECK_TOO_HOT] = {"too-hot", PART_HARDWARE, "part", WARNING, 0,
	"an Intel processor or DDR5 memory is at its limit", "check the fans"},
[CHECK_DISK_WORN] = {"disk-worn", PART_HARDWARE, "serial", WARNING, ALLOWS_WORK,
	"an SSD has used 90 % of its writes, or a disk behind a controller expects to fail", "replace it"},
[CHECK_MEMORY_ERRORS] = {"memory-errors", PART_HARDWARE, "part", WARNING, ALLOWS_WORK,
	"an uncorrectable error, or 100 corrected ones", "replace the module"},
[CHECK_SENSOR_FAULT] = {"sensor-fault", PART_HARDWARE, "sensor", WARNING, ALLOWS_WORK,
	"a fan, supply or other sensor reports a fault", "replace the part"},
[CHECK_SENSORS_UNREADABLE] = {"sensors-unreadable", PART_HARDWARE, "", WARNING, ALLOWS_WORK | UNKNOWN,
	"the management controller shows no sensors", "reset it"},
[CHECK_TPM_KEY] = {"tpm-key", PART_HARDWARE, "", WARNING, 0,
	"the node could not unlock its disks unattended", "mend the named cause"},

[CHECK_ROOT_READ_ONLY] = {"root-read-only", PART_SYSTEM, "", CRITICAL, 0,
	"the root file system had an error", "see dmesg", .follows = CAUSE_STORAGE},
[CHECK_ROOT_FULL] = {"root-full", PART_SYSTEM, "folder", WARNING, 0,
	"less than 5 % of / or /boot is free", "make room"},
[CHECK_KERNEL_FAILED] = {"kernel-failed", PART_SYSTEM, "", WARNING, 0,
	"a new kernel did not come up", "see ringctl kernel --help"},
[CHECK_KERNEL_WAITING] = {"kernel-waiting", PART_SYSTEM, "", NOTE, 0,
	"a new kernel is not in use yet", "restart the node"},
[CHECK_UPDATES_DUE] = {"updates-due", PART_SYSTEM, "kind", NOTE, 0,
	"updates are due, or something would stop them", "install them"},
[CHECK_CLOCK_ADRIFT] = {"clock-adrift", PART_SYSTEM, "", NOTE, 0, "no time server answers", "see chronyc sources"},
[CHECK_CERTIFICATE_EXPIRES] = {"certificate-expires", PART_SYSTEM, "", WARNING, SHARED | ALLOWS_WORK,
	"the web interface's certificate ends within 14 days", "renew it"},
[CHECK_JOB_STOPPED] = {"job-stopped", PART_SYSTEM, "", WARNING, SHARED | ALLOWS_WORK,
	"an update or change has stopped before its end", "continue or dismiss it"},
[CHECK_PROFILE_NOT_SAVED] = {"profile-not-saved", PART_SYSTEM, "", NOTE, 0,
	"profile and secrets have changed", "download them"},
[CHECK_ALARMS_FAIL] = {"alarms-fail", PART_SYSTEM, "channel", WARNING, SHARED | ALLOWS_WORK | INDIRECT,
	"a channel does not deliver", "run ringctl alarm test"},
[CHECK_ALARMS_NONE] = {"alarms-none", PART_SYSTEM, "", NOTE, SHARED, "no alarm reaches anybody", "set alarms up"},
[CHECK_ALARMS_SILENT] = {"alarms-silent", PART_SYSTEM, "node", WARNING, SHARED | UNKNOWN,
	"in alarms only: a node has stopped reporting", "see its ringlet-alarm.service",
	.follows = CAUSE_STORAGE},
[CHECK_NOTICE] = {"notice", PART_SYSTEM, "digest", WARNING, 0, "in alarms only: something has happened", ""},
[CHECK_OTHER] = {"other", PART_SYSTEM, "digest", WARNING, 0, "a complaint of another release", ""},
[CHECK_OTHER_NOTE] = {"other-note", PART_SYSTEM, "digest", NOTE, 0, "a note of another release", ""},
};
/* clang-format on */

enum check_id check_by_code(const char *code)
{
	for (enum check_id id = 0; id < CHECKS; id++)
		if (strcmp(checks[id].code, code) == 0)
			return id;
	return CHECK_OTHER;
}

const char *urgency_name(enum urgency urgency)
{
	return urgency == URGENCY_NOTE ? "note" : urgency == URGENCY_WARNING ? "warning" : "critical";
}

char *checks_markdown(void)
{
	static const char *const titles[PARTS] = {"Cluster", "Power",	 "Proofs",  "Disks",	"Network", "Volumes",
						  "Guests",  "Failover", "Backups", "Hardware", "System"};
	struct text text = TEXT_NULL;
	for (const struct check *c = checks; c < checks + CHECKS; c++) {
		if (c == checks || c->part != c[-1].part)
			text_add(&text,
				 "\n## %s\n\n| check/subject | urgency | meaning | what to do |\n| --- | --- | --- | "
				 "--- |\n",
				 titles[c->part]);
		text_add(&text, "| `%s%s%s` | %s%s%s | %s | %s |\n", c->code, *c->subject ? "/" : "", c->subject,
			 urgency_name(c->urgency), c->flags & UNKNOWN ? "?" : "", c->flags & ALLOWS_WORK ? "\\*" : "",
			 c->meaning, c->flags & HEALS ? "wait" : c->advice);
	}
	return text_take(&text);
}
