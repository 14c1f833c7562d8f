/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_PACEMAKER_H
#define RINGLET_PACEMAKER_H

/*
 * All that Ringlet asks of Pacemaker and changes in it, by its own command-line tools, each with a time limit. Names of
 * resources and attributes are in plan/cib/ha_names.h.
 */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/report.h"
#include "plan/cib/ha_names.h"

enum ha_role { HA_STOPPED, HA_STARTED, HA_UNPROMOTED, HA_PROMOTED };

/* One instance of a resource on one node, or a resource that runs nowhere (node ""). */
struct ha_resource {
	char id[HA_NAME_TEXT]; /* "r1-fs"; of a clone: the id inside it, "r1-drbd" */
	char node[16];	       /* its name */
	enum ha_role role;
	bool active, failed, blocked, managed;
	char pending[24]; /* "", "Starting", "Promoting" ... */
};

struct ha_node {
	char name[16];
	bool online, pending, unclean, standby, maintenance;
};

struct ha_state {
	bool known;  /* Pacemaker runs and has answered */
	bool quorum; /* this partition has it */
	bool dc;     /* there is a designated controller */
	bool fencing, maintenance;
	struct ha_node *node;
	size_t nodes;
	struct ha_resource *resource;
	size_t resources;
	struct ha_attribute {
		char node[16], name[HA_NAME_TEXT], value[240];
	} * attribute; /* permanent and transient, of the nodes that are online */
	size_t attributes;
	struct ha_failure {
		char id[HA_NAME_TEXT], node[16]; /* the resource's, and where */
		char when[32];
	} * failure; /* failures that it remembers, even if they are over */
	size_t failed_actions;
};

/* Parses crm_mon's XML. known is false if the text is something else. */
void ha_state_parse(struct ha_state *state, const char *xml);
/* Asks crm_mon (about two seconds of processor time under emulation: do not ask in a tight loop). */
void ha_state_read(struct ha_state *state);
void ha_state_free(struct ha_state *state);
/* Asks Pacemaker: is that node a member of its cluster, and does the cluster have quorum and a controller? */
bool ha_has_joined(const char *node);

/* Is it a member of Pacemaker's cluster? NULL is not. */
static inline bool ha_node_joined(const struct ha_node *node)
{
	return node && node->online && !node->pending;
}
/* NULL: there is no such node. */
const struct ha_node *ha_node(const struct ha_state *state, const char *name);
/* The instance of that id on that node (NULL: anywhere that it is active); NULL: none. */
const struct ha_resource *ha_find(const struct ha_state *state, const char *id, const char *node);
/* The node where the volume rK is promoted; NULL: nowhere. */
const char *ha_promoted(const struct ha_state *state, const char *volume);
/* A node is lost with guests, and Pacemaker is able to fence it. */
bool ha_failover_waits(const struct ha_state *state);
/* The attribute's value; NULL: it is not set. */
const char *ha_attribute(const struct ha_state *state, const char *node, const char *name);
/* May home and standby use the volume rK? For clusters where only a person decides that (HA_ATTR_ALLOW). */
void ha_allowed(bool allowed[2], const struct ha_state *state, const char *volume, const char *home,
		const char *standby);

/* The node that has claimed the volume. 0; 1: none has (node ""); -1: no answer. */
int ha_fence_holder(const char *volume, char node[16]);
/*
 * The same in the configuration of another node (NULL: this one), if it is not older than this membership of Corosync
 * (ha_cib_outrank).
 */
int ha_fence_holder_of(const char *asked, uint64_t ring, const char *volume, char node[16]);
/* The same from the constraint's XML. */
int ha_fence_holder_parse(const char *xml, char node[16]);

/* Does Corosync say that this part of the cluster has quorum? */
bool ha_quorate(void);

/*
 * These change something. 0, or -1 with a report. All but the last refuse without quorum, because Pacemaker 3.0 would
 * accept the change, and it might win over the majority's when the parts of the cluster meet again.
 */

/*
 * Puts an element into a section. 1: there is one with that id already. Does not check for quorum; it is for a caller
 * that has done so and cannot wait.
 */
int ha_cib_create(const char *section, const char *xml, struct report *report);
/*
 * The configuration as it is now wins over all that were changed in an earlier membership of Corosync, whose number is
 * given. Fine if it outranks them already.
 */
int ha_cib_outrank(uint64_t ring, struct report *report);
/* Puts an element into a section ("constraints", "resources"), in place of one with the same id. */
int ha_cib_put(const char *section, const char *xml, struct report *report);
/*
 * Several elements of several sections at once: "<configuration><resources>...</resources><constraints>..." Elements
 * that exist are updated and keep what is not mentioned; others are created.
 */
int ha_cib_merge(const char *xml, struct report *report);
/* Removes the element with that tag and id. It is no error if there is none. */
int ha_cib_remove(const char *section, const char *tag, const char *id, struct report *report);
/* Mutes the finding with this key until then; 0 ends that. */
int ha_mute(const char *key, int64_t until, struct report *report);
/* Stops everything, or lets it run again. */
int ha_halt(bool halt, struct report *report);
/* Sets a node's permanent attribute; value NULL removes it. */
int ha_node_attribute(const char *node, const char *name, const char *value, struct report *report);
/* Sets a transient attribute, which is lost when the node leaves; value NULL removes it. */
int ha_transient_attribute(const char *node, const char *name, const char *value, struct report *report);
/* Sets a meta attribute of a resource ("target-role", "is-managed"); value NULL removes it. */
int ha_meta(const char *resource, const char *name, const char *value, struct report *report);
/* Forgets the failures of a resource, so that it is tried again. */
int ha_cleanup(const char *resource, struct report *report);

/*
 * All below work without quorum, so a caller that changes the configuration (CIB) asks ha_quorate() first. seconds: the
 * time limit; 0: 60. Texts are to be freed. After NULL or -1 the report, which may be NULL, has one error.
 */

/* Returns a section of the CIB as XML ("resources", "configuration"; NULL: all of it). */
char *ha_cib_read(const char *section, unsigned seconds, struct report *report);
/* Returns the element <cib> with its version numbers, and without its children. */
char *ha_cib_version(unsigned seconds);
/* Searches the CIB. 0: *xml has the matches; 1: there are none; -1: no answer. xml may be NULL. */
int ha_cib_find(const char *xpath, char **xml, unsigned seconds);
/* Updates or creates elements, given as for ha_cib_merge(). */
int ha_cib_modify(const char *xml, unsigned seconds, struct report *report);
/* Removes the element that matches. */
int ha_cib_delete(const char *xpath, unsigned seconds, struct report *report);

/* Returns the values that all nodes have for a transient attribute, as XML; NULL also if none has one. */
char *ha_attrd_read_all(const char *name, unsigned seconds);
/* True if this node has the transient attribute. */
bool ha_attrd_has(const char *name, unsigned seconds);
/* Sets a node's transient attribute; value NULL removes it. */
int ha_attrd_set(const char *node, const char *name, const char *value, unsigned seconds, struct report *report);
/* Sets a transient attribute of this node that is never written to the CIB. */
int ha_attrd_set_private(const char *name, const char *value, unsigned seconds, struct report *report);
/* Sets for how many seconds changes of a transient attribute are held back from the CIB. */
int ha_attrd_set_delay(const char *name, unsigned delay, unsigned seconds);
/* Has all transient attributes written to the CIB again. */
int ha_attrd_refresh(unsigned seconds, struct report *report);

/* Returns crm_mon's XML for the nodes alone. */
char *ha_nodes_xml(unsigned seconds);
/* True if the designated controller has nothing to do. Unlike `crm_resource --wait`, this counts probes. */
bool ha_is_idle(unsigned seconds);
/* Returns the list of devices that this node's fencer knows, as text; NULL: it does not answer. */
char *ha_fence_devices(unsigned seconds);
/* Makes Pacemaker find out anew whether a resource runs on a node. */
int ha_reprobe(const char *resource, const char *node, struct report *report);

#endif
