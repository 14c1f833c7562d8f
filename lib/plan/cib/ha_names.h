/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_HA_NAMES_H
#define RINGLET_HA_NAMES_H

/*
 * Names in Pacemaker's configuration. The plan writes them (cib.h); the node's tools, its resource agents and DRBD's
 * handlers use them. They are printf formats. rK is the name of a volume, NAME that of a guest, NODE that of a node.
 */

/* Room for a resource's id or an attribute's name, with the longest name of a guest in it; pacemaker.c asserts that. */
#define HA_NAME_TEXT 64

/* One of these names as a value that needs no free(): ha_name(HA_GUEST, "web").s is "vm-web". */
struct ha_name {
	char s[320];
} ha_name(const char *format, const char *subject);

/* --- resources ---------------------------------------------------------------------------- */
#define HA_DRBD "%s-drbd"	     /* rK: ocf:linbit:drbd, within ... */
#define HA_CLONE "%s-clone"	     /* rK: ... its promotable clone, on home and standby only */
#define HA_FS "%s-fs"		     /* rK: ocf:ringlet:filesystem, with and after the promoted instance */
#define HA_GUEST "vm-%s"	     /* a guest: ocf:ringlet:guest, with and after the file system of its volume */
#define HA_LAN "lan"		     /* a clone on all nodes that watches the carrier of lan0: ocf:ringlet:lan */
#define HA_ADDRESS "cluster-address" /* ocf:heartbeat:IPaddr2, if the profile has one */
#define HA_IPMI "ipmi-%s"	     /* NODE: stonith:fence_ipmilan that fences that node */
/* A meta attribute of each guest: its MiB of memory, its priority, and whom it starts after: "2048 low db". */
#define HA_META_NEEDS "ringlet-needs"
/* Of a guest that a command has stopped only for a while: the volume on which it is to run again. */
#define HA_META_RESUME "ringlet-resume"

/* --- constraints that are put in and taken out while the cluster runs ---------------------- */
#define HA_FENCE "ringlet-fence-%s" /* rK: only the node with the good copy may promote it */
/* rK, NODE: ringctl repair keeps that replica down while it works, or until a person has judged its work. */
#define HA_HOLD "ringlet-hold-%s-%s"
#define HA_ASIDE "ringlet-aside-%s-%s"

/* --- the cluster's properties --------------------------------------------------------------- */
/*
 * A set of properties: nothing may run, because the whole cluster is about to go off. Each node that was told has
 * HA_HALT_MARK.
 */
#define HA_HALT "ringlet-halt"
#define HA_HALT_MARK "/run/ringlet/halt" /* gone at the next start: then ringctl care lets everything run again */
/* A set of properties for each muted finding, with its key appended. Its one property has the time of the end. */
#define HA_MUTE "ringlet-mute-"
/*
 * rK prefers another node than before, which is the value. Only a person sends it there for the first time; then
 * ringctl care on that node removes this property.
 */
#define HA_STAY "ringlet-stay-%s"

/* --- the cluster's options ------------------------------------------------------------------- */
#define HA_OPTIONS "cib-bootstrap-options" /* the set that Pacemaker's own tools change */
#define HA_DEADTIME "dc-deadtime"	   /* only until the cluster is born (cib.c) */

/* --- attributes of nodes ------------------------------------------------------------------- */
/* Permanent (it outlives a restart). "1": no volume may be promoted there. ringctl drain sets it. */
#define HA_ATTR_DRAIN "ringlet-drain"
#define HA_DRAIN_SOON "soon" /* instead of "1": about to be drained, unless a neighbour is being drained, too */
/*
 * Permanent, for clusters without automatic failover (two nodes, no fencing): which node may use rK. Without it, home
 * may. Once a person has moved the volume, it is "1" on its standby and "0" at home.
 */
#define HA_ATTR_ALLOW "ringlet-allow-%s"
/*
 * Permanent: the size of the sectors of this node's arrays own and copy, in bytes. ringctl care sets it, because DRBD
 * does not tell one half of a volume about the other.
 */
#define HA_ATTR_SECTOR "ringlet-sector"
/* Permanent: the MiB that its guests can have, and the Mbit/s (or 0) of its own volume's cable: "129024 1000". */
#define HA_ATTR_MEMORY "ringlet-memory"
/* A change that makes Pacemaker write its configuration to the disks. It is set and removed at once. */
#define HA_ATTR_STORE "ringlet-store"
/* Transient (gone when the node leaves the cluster). "1": a guest without autostart was started on this node. */
#define HA_ATTR_RUN "ringlet-run-%s"
/* Transient, and only in the attribute managers' memory: what the node complains about (tools/ringctl/alarm). */
#define HA_ATTR_ALARM "ringlet-alarm"
/* Transient. "1": the node sends proofs (proof.h). Only nodes of 0.6.0 ask for it. */
#define HA_ATTR_PROVES "ringlet-proves"
/* The permanent ones about backups are in plan/backup/backup_attrs.h. */
/* Marks before a clause about how far a volume is with getting its guests back from the backup. */
#define HA_RESTORE_STUCK '!'   /* it cannot go on */
#define HA_RESTORE_NOTHING '?' /* there is no repository, as at a cluster's first installation */
#define HA_FOREIGN_BACKUPS                                                                                             \
	"the repository belongs to another installation of this cluster; if that one is gone for good, run: ringctl "  \
	"backup take-over"
/* Transient: clauses for people about a guest on this node, by ringctl care. */
#define HA_ATTR_PAUSED "ringlet-paused-%s" /* why it stands still */
#define HA_ATTR_UNFIT "ringlet-unfit-%s"   /* why it would not start on the other node of its volume */
#define HA_UNFIT_SURELY "!"		   /* before that clause: it would not survive the loss of this node */
#define HA_UNFIT_PERHAPS "?"		   /* it might not, says a node of 0.6.0 */
/* Transient, by the agent: the guest waits for memory on this node. The value is that of node_state_lacks(). */
#define HA_ATTR_LACKS "ringlet-lacks-%s"
/* Transient: rK hangs or is frozen on this node. The value says what will follow. */
#define HA_ATTR_STALLED "ringlet-stalled-%s"
/* Transient. "1": this node's replica of rK is stopped, to be mended (plan/failover/restart.h). */
#define HA_ATTR_RESTART "ringlet-restart-%s"
/* Transient, set by ocf:ringlet:lan. 1: lan0 works. Older releases had ethmonitor set it, hence the name. */
#define HA_ATTR_LAN "ethmonitor-lan0"

/*
 * Transient, set by ocf:linbit:drbd: how good this node's half of rK is to promote. The scores, from the lowest:
 * consistent, but perhaps not the newest; only reachable over the network; up to date, but the other half is unknown;
 * in use without a disk, beside a good replica; up to date.
 */
#define HA_ATTR_SCORE "master-" HA_DRBD
#define HA_SCORE_CONSISTENT 2000
#define HA_SCORE_REMOTE 2010
#define HA_SCORE_ALONE 3000
#define HA_SCORE_DISKLESS 9999
#define HA_SCORE_WHOLE 10000

/* Guests whose names begin so belong to a rehearsal. They get no backups, and its end deletes them. */
#define GUEST_REHEARSAL "ringlet-rehearsal-"

/* --- files on a volume ---------------------------------------------------------------------- */
#define WHY_EXT4 ".why-ext4" /* why the volume has no XFS, a clause; the oldest ones lack it */
/* rK, guest: its load of a month. It is outside the guest's folder, which snapshots and backups copy. */
#define GUEST_LOAD_FILE "/srv/%s/load/%s.1"
#define GUESTS_FOLDER "/srv/%s/guests" /* rK; in it a folder per guest, of the guest's name, with: */
#define GUEST_DOMAIN "domain.xml"      /* libvirt's definition */
#define GUEST_SETTINGS "guest.conf"    /* Ringlet's settings: autostart, protected (docs/reference/formats.md) */
#define GUEST_FILLING ".filling"       /* a folder: its disks are still being restored */
#define GUEST_AWAY "away"	       /* file: the name of the node where it runs, while that is not its volume's */
#define GUEST_KEEP "keep"	       /* file: a stop saves the guest's memory instead of shutting it down */

/* By volume: the files that a live migration exports, "GUEST disk|cdrom|flash TARGET FILE". */
#define EXPORT_LIST "/run/ringlet/disks-%s.list"
/* By volume. The socket's name begins like a live migration's, so the same code gives a guest its files in the end. */
#define FILL_SOCKET "/run/ringlet/disks-%s.fill"

#endif
