/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_PLAN_FACTS_H
#define RINGLET_PLAN_FACTS_H

/*
 * The machine that 'ringlet plan' plans for: a real one from its recorded facts, or one as the profile describes it.
 */

#include "plan/machine/servers.h"
#include "plan_print.h"

/*
 * given: a file with facts, or a folder (such as a mounted stick) that contains NODE.facts, facts.txt or
 * ringlet/facts.txt. NULL: disks as the profile asks for them, and no ports. *node: if NULL, it is set to the node
 * whose match fits the facts; otherwise its match must not contradict them. 0; 1: refused; -1: cannot be read; both
 * with a report, which also warns of facts from another node. The first of the servers is the
 * one to plan for: that node, or else the newest. Free them in any case.
 */
int plan_facts_get(struct servers *servers, const char *given, const struct cluster *cluster,
		   const struct cluster_node **node, struct report *report);

/* The same before there is a profile. */
int plan_facts_read(struct servers *servers, const char *given, struct report *report);

/*
 * Fills in the roles of the view's ports, and the recorded ports that get them. 0; 1 with a report: the cabling is
 * refused. The caller frees view->cabling; facts must outlive the view.
 */
int plan_ports(struct node_view *view, const struct facts *facts, struct report *report);

#endif
