/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_FACTS_TEXT_H
#define RINGLET_FACTS_TEXT_H

/*
 * All that was seen of a machine, as one text: where it was recorded, the machine's ids, its Ethernet ports with what
 * was heard on them (port_text.h), and its disks (disk_text.h). docs/reference/formats.md describes it.
 *
 *   ringlet-facts 1 node=node1 cluster=office
 *   machine serial=B5R4VB1 ...
 *   port enp3s0 mac=...
 *   disk sda size=...
 *
 * On a console it is printed between two marker lines, so that the log of a serial line can be read as facts, too.
 */

#include "base/text.h"
#include "plan/disk/disk.h"
#include "plan/machine/match.h"
#include "plan/ring/port.h"

#define FACTS_HEAD "ringlet-facts" /* the first word, before the format */
#define FACTS_FORMAT 1
#define FACTS_BEGIN "# ---- facts of this machine begin here ----"
#define FACTS_END "# ---- facts of this machine end here ----"

struct facts {
	char node[32], cluster[32];   /* whose medium started it, or which node it is; "": unknown */
	struct machine_facts machine; /* facts_parse() adds the MACs of the ports */
	struct port_facts *ports;
	size_t port_count; /* 0: none were recorded */
	struct disk_facts *disks;
	size_t disk_count;
};

#define FACTS_NULL                                                                                                     \
	{                                                                                                              \
		0                                                                                                      \
	}

void facts_format(struct text *text, const struct facts *facts);

/*
 * path is only used in messages. 0: read; -1: the report names the wrong line, another format, or says that nothing was
 * recorded yet. Call facts_free() in either case.
 */
int facts_parse(struct facts *facts, const char *path, const char *text, struct report *report);
void facts_free(struct facts *facts);

#endif
