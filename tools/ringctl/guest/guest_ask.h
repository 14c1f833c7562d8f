/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_GUEST_ASK_H
#define RINGCTL_GUEST_ASK_H

/*
 * Asks a node what it offers to guests (plan/guest/guest_host.h).
 * Nodes and volumes count from 1. Call guest_host_free() in any case.
 */

#include "guest_site.h"
#include "plan/guest/guest_host.h"

/* Fills *host with a node's machine type and CPUs, uncached. 0, also if no_kvm is set; -1: see *reason, to free. */
int guest_ask_platform(struct guest_host *host, const struct guest_site *site, int node, bool kvm, char **reason);

/* When to ask anew. Answers are cached below /run, because ringctl care needs them every half minute. */
enum guest_ask_policy {
	ASK_NOW,
	ASK_IF_OLD, /* after 15 minutes; for the CPUs, after the node's restart */
	ASK_LATER,  /* the node is away: its last answers count, and are old when it is back */
	ASK_NEVER,  /* its last answers count, and stay as they are */
};

/*
 * Fills *host with the memory, guests and bridges of a node that is to take the guests of this volume. Those of them
 * that run there already count in host->running, the rest in other_guests. kvm: one of them has KVM, so libvirt is
 * asked for the CPUs, too. If the node does not answer in 30 s, its cached answers of any age count, even with ASK_NOW.
 * Without any, the fields stay unknown (0, NULL). True: it has answered just now; its CPUs may be cached or unknown.
 */
bool guest_ask_host(struct guest_host *host, const struct guest_site *site, int node, int volume, bool kvm,
		    enum guest_ask_policy policy);

/* Adds machine type, UEFI and CPUs from `virsh domcapabilities` to a host without models. False: not understood. */
bool guest_ask_read_platform(struct guest_host *host, const char *xml);
/* Parses what a guest needs from its libvirt definition. False: not understood. Free needs in either case. */
bool guest_ask_read_needs(struct guest_needs *needs, const char *xml);

#endif
