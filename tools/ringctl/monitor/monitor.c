/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "monitor.h"

#include <string.h>

#include "plan/node/files.h"
#include "ringctl/commands.h"
#include "ringctl/look/gather.h"
#include "sys/fault.h"
#include "sys/run.h"

static const char help[] = "usage: ringctl monitor stalls | blocks | lan | hardware | boot | pacemaker\n\n"
			   "Services call this to find what is sick but not dead. People use 'ringctl status'.\n\n"
			   "  stalls         name a volume that hangs, and reset the node if that helps\n"
			   "  blocks         rewrite unreadable blocks that md or DRBD have met\n"
			   "  lan            exit status 1: the LAN has a link, but nobody answers\n"
			   "  hardware       ask disks, memory, management controller and clock\n"
			   "  boot           report a reset, and keep a node out that goes on resetting\n"
			   "  pacemaker      reset the node if Pacemaker has left a volume in use\n"
			   "  --root FOLDER  look at a captured tree instead of this machine\n";

#define LAN_TRIES 4 /* of a second each. With the gateway's three, all fits into the slack of cib_lan_delay() */

/* By ARP, because many routers ignore a ping. */
static int gateway_answers(uint32_t gateway)
{
	char address[IPV4_TEXT];
	struct run r = {
		.argv = RUN_ARGV("arping", "-q", "-f", "-w", "3", "-I", LAN_BRIDGE, ipv4_format(gateway, address))};
	if (!gateway)
		return FACT_UNKNOWN;
	run(&r);
	run_free(&r);
	return r.status == 0 ? FACT_YES : r.status == 1 ? FACT_NO : FACT_UNKNOWN;
}

static int monitor_lan(const struct self *self, const char *root)
{
	struct health_facts facts;
	bool deaf = true;
	health_facts_init(&facts, &self->cluster, self->node);
	gather_links(&facts, root);
	for (int i = 0; i < LAN_TRIES && deaf; i++) {
		gather_echo(&facts, root, 1000);
		deaf = health_lan_is_deaf(&facts, FACT_NO);
	}
	deaf = deaf && health_lan_is_deaf(&facts, gateway_answers(self->profile.gateway));
	fault_set(root, "lan",
		  deaf ? "lan0 has a link, but nobody answers on it; check the switch's port, and dmesg" : NULL);
	return deaf ? EXIT_UNWELL : EXIT_FINE;
}

int cmd_monitor(int argc, char **argv)
{
	static const struct {
		const char *name;
		int (*call)(const struct self *self, const char *root);
	} parts[] = {{"stalls", monitor_stalls},
		     {"blocks", monitor_blocks},
		     {"lan", monitor_lan},
		     {"hardware", monitor_hardware},
		     {"boot", monitor_boot}};
	struct option_words words = {.most = 1, .needs = {"the subcommand"}};
	const char *root = "";
	struct self self;
	int status = self_root_option(&root, &words, help, argc, argv);
	if (status >= 0)
		return status;
	setvbuf(stdout, NULL, _IOLBF, 0);
	if (strcmp(words.word[0], "pacemaker") == 0) /* a typing error in the profile must not keep it from that */
		return monitor_pacemaker(root);
	for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
		if (strcmp(words.word[0], parts[i].name) != 0)
			continue;
		if (self_load_or_say(&self, root) < 0)
			return EXIT_TROUBLE;
		status = parts[i].call(&self, root);
		self_free(&self);
		return status;
	}
	return option_wrong(OPTION_NO_SUBCOMMAND, words.word[0]);
}
