/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_PROBE_MACHINE_H
#define RINGLET_PROBE_MACHINE_H

/*
 * What identifies a machine: its firmware's data (ROOT/sys/class/dmi/id, only for root) and its Ethernet ports. Also
 * what its board offers to a node; a watchdog counts once it has its driver.
 */

#include "plan/machine/match.h"

/*
 * A port counts once it has its driver, unless its address is not its own (random, or copied from another port). A
 * machine without DMI is known only by its ports.
 */
void probe_machine(const char *root, struct machine_facts *machine);
/* Only whether KVM can work, and who made the processor. It needs no driver, and those of KVM are loaded late. */
enum virtualization probe_processor(const char *root, char maker[16]);
/* Copies one text of the firmware, such as "product_name", as printable ASCII; "": unknown. */
void probe_dmi(const char *root, const char *name, char *to, size_t room);

#endif
