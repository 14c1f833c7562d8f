/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_VM_LAN_H
#define RINGLET_VM_LAN_H

/*
 * The network of the virtual machines: the ring cables and the switch of the LAN (vm_wires.h), and a gateway, which is
 * a QEMU without a machine in it.
 *
 * The gateway leads nowhere (restrict=on), so no packet of a machine reaches a real network. The only ways in are ssh
 * and the page: each node has two TCP ports of 127.0.0.1. The only ways out are for events to the profile's report-to,
 * and for backups to a folder of the run folder (vm_store.h).
 *
 * An open gateway leads to everything that this machine reaches, and packets to the gateway's own address come to
 * 127.0.0.1.
 */

#include <stdbool.h>
#include <stdint.h>

#include "base/argv.h"
#include "plan/cluster/cluster.h"
#include "plan/cluster/secrets.h"

/* Addresses that no node has. */
struct vm_lan_plan {
	uint32_t gateway, dns, dhcp;	     /* QEMU needs these three */
	uint16_t port[NODES_MAX];	     /* of 127.0.0.1, for ssh to node [i] */
	uint16_t page[NODES_MAX];	     /* for its page */
	uint32_t debian;		     /* for the demo's Debian guest; 0: none is left */
	uint32_t observer, guest[NODES_MAX]; /* for a guest of each node, and for pinging them; 0: none is left */
	uint32_t store;			     /* for backups; 0: none is left */
};

/* Pure. 0; -1 with a report: the network is too small for QEMU's three addresses. */
int vm_lan_addresses(struct vm_lan_plan *plan, const struct cluster *cluster, struct report *report);

/* Finds two free ports for every node. */
int vm_lan_ports(struct vm_lan_plan *plan, const struct cluster *cluster, struct report *report);

/*
 * The command line of the gateway, to be run in the run folder. lan: number of the process that runs the LAN, by which
 * the gateway finds this program. Pure.
 */
void vm_lan_argv(struct argv *argv, const struct vm_lan_plan *plan, const struct cluster *cluster, bool open, int lan);

/*
 * Runs the network in the current folder until SIGINT or SIGTERM, and returns 0. Machines may start as soon as it has
 * written VM_LOGIN_CONFIG; it removes that file at the end. -1 with a report: it did not start, or the gateway ended.
 */
int vm_lan_run(const struct cluster *cluster, bool open, struct report *report);

/* --- logging in ------------------------------------------------------------------------------ */

/*
 * The run folder has a key of its own, the nodes' host keys, and a configuration that knows both and the ports:
 * ssh -F build/demo/ssh_config node1. These functions write into the current folder.
 */
#define VM_LOGIN_KEY "id_ed25519"
#define VM_LOGIN_HOSTS "known_hosts"
#define VM_LOGIN_CONFIG "ssh_config"

/* Makes the key if there is none. Returns the line of the public key, to be freed by the caller; NULL with a report. */
char *vm_login_key(struct report *report);

int vm_login_hosts(const struct cluster *cluster, const struct secrets *secrets, struct report *report);

int vm_login_config(const struct cluster *cluster, const struct vm_lan_plan *plan, struct report *report);

/* The address of a node's page, as VM_LOGIN_CONFIG has it in a comment; NULL: none. For the caller to free. */
char *vm_login_page(int node);

#endif
