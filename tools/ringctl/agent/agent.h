/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_AGENT_H
#define RINGCTL_AGENT_H

/*
 * The context of Pacemaker's resource agent for guests (`ringctl agent`) and of live migrations (`ringctl visit`): one
 * volume on this node. Neither needs the profile, because a typing error in it must not make a stop fail and the node
 * be fenced.
 */

#include <limits.h>
#include <stdbool.h>
#include <sys/types.h>

#include "base/argv.h"
#include "base/read_file.h"
#include "base/report.h"
#include "plan/cib/ha_names.h"
#include "plan/guest/guest.h"
#include "plan/guest/migration.h"
#include "ringctl/guest/guest_marks.h"
#include "sys/os/run.h"
#include "sys/virt/guest_process.h"

/* Their files below /run/ringlet. Units, agents and other nodes know these names, too. */
#define EXPORT_SOCKET "/run/ringlet/disks-%s"		    /* rK: migrated guests reach their disks here */
#define EXPORT_ADDRESS "/run/ringlet/disks-%s.from"	    /* rK: "HOST:PORT" of their export */
#define EXPORT_QMP "/run/ringlet/lend-%s"		    /* rK: the monitor of that export */
#define AGENT_UNMOUNTING "/run/ringlet/parting-%s"	    /* rK: the volume is about to be unmounted */
#define MIGRATION_PROGRESS "/run/ringlet/visit-%s.progress" /* rK: written while a migration gets on */
#define AGENT_TPM_LOCK "/run/ringlet/tpm-%s.lock"	    /* rK: held while a TPM's state is written to the volume */
#define AGENT_SAVING "/run/ringlet/saving-%s"		    /* guest: locked and not empty while the agent pauses it */
#define MIGRATION_STAGING_DIR "/run/ringlet/visitors"	    /* prefix of a migrated guest's kernel, initrd and TPM */

#define MIGRATION_TOOL "/usr/lib/ringlet/visit" /* `ringctl visit`, by the name that every release has */
#define AGENT_NODE_TEXT 65

struct agent {
	const char *root; /* "": this machine */
	const char *volume;
	char node[AGENT_NODE_TEXT]; /* this one */
	struct report *report;
};

/* Sets up the context for a volume ("r1"), and reads this node's name. Keeps the pointers. 0; -1: see the report. */
int agent_init(struct agent *agent, const char *root, const char *volume, struct report *report);

/* Formats a path like printf(), with the root before it. */
struct path agent_path(const struct agent *agent, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Returns the path of a file in a guest's folder on the volume; file NULL: of the folder. */
struct path agent_file(const struct agent *agent, const char *guest, const char *file);
/* True if the guest's folder has this file. */
bool agent_has(const struct agent *agent, const char *guest, const char *file);

/* Returns the process id of the guest's QEMU on this node, whatever its volume; 0: there is none. */
pid_t agent_qemu(const struct agent *agent, const char *guest);

/* Returns the guest's settings, or the defaults if they cannot be read: `ringctl care` complains about that. */
struct guest_settings agent_settings(const struct agent *agent, const char *guest);

/* True if the file exists, and has changed within so many seconds. */
bool agent_is_younger(const char *path, time_t seconds);

/* A guest's file "away": the target and stage of its migration. It lies on the volume, so it follows a failover. */
struct away {
	char node[AGENT_NODE_TEXT];
	enum migration_mark mark;
};
/* Reads a guest's file "away". False: it has none. */
bool agent_away(const struct agent *agent, const char *guest, struct away *away);
/* Writes a guest's file "away" durably. 0; -1: see the report. */
int agent_set_away(const struct agent *agent, const char *guest, const char *node, enum migration_mark mark);
/* Returns the names of the volume's guests that have the file "away". Free them with argv_free(). */
struct argv agent_list_away(const struct agent *agent);

/* Like run(), but by ssh on the named node (NULL: here). -1 also if ssh fails, or the node is silent for 30 s. */
int agent_run(const char *node, struct run *run);
/* Runs a command like agent_run(), and frees its results. 0; -1: see the report. */
int agent_run_checked(const struct agent *agent, const char *node, struct run *run);
/* Copies a file of up to 1 GiB to `as` on a node, mode 644, with its folders. Adds no root. 0; -1: see the report. */
int agent_upload(const struct agent *agent, const char *node, const char *file, const char *as);

#endif
