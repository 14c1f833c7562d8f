/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Checks whether alarms can arrive, as far as a profile tells. `ringctl alarm test` tells the rest. */
#include <stdlib.h>

#include "plan/cluster/cluster_check.h"
#include "plan/profile/profile_values.h"

void check_host(struct check *c, int line, const char *what, const char *server)
{
	const struct profile *p = c->profile;
	char *host = host_of(server);
	uint32_t address;
	if (!ipv4_parse(host, &address)) {
		if (!p->gateway_line && !p->dns.count)
			flaw(c, line,
			     "nothing can look up the %s's name %s; write its address, or add 'dns = ...' to "
			     "[cluster]",
			     what, host);
	} else if (!address_of_machine(address)) {
		flaw(c, line, "%s %s is not the address of a single machine", what, host);
	} else {
		check_other_machine(c, line, what, address, "choose a machine that is not a node");
	}
	free(host);
}

static void alone(struct check *c, int line, const char *key)
{
	if (line)
		flaw(c, line, "'%s' is of no use without a recipient; add 'mail = ADDRESS' to [alarm]", key);
}

static void check_mail(struct check *c)
{
	const struct profile *p = c->profile;
	if (!p->alarm_mail.count && !p->alarm_mail.refused) {
		alone(c, p->alarm_server_line, "server");
		alone(c, p->alarm_from_line, "from");
		alone(c, p->alarm_user_line, "user");
	} else if (!p->alarm_server_line && p->alarm_mail.count) {
		flaw(c, p->alarm_mail.lines[0],
		     "no server is named that takes the mail; add 'server = ...' to [alarm]");
	}
}

void cluster_check_alarm(struct check *c)
{
	const struct profile *p = c->profile;
	check_mail(c);
	if (p->alarm_server)
		check_host(c, p->alarm_server_line, "server", p->alarm_server);
	if (p->alarm_hook)
		check_host(c, p->alarm_hook_line, "hook", p->alarm_hook);
	if (p->sign_of_life_line && !p->alarm_mail.count && !p->alarm_mail.refused && !p->alarm_hook_line)
		flaw(c, p->sign_of_life_line,
		     "nobody would get this sign of life; add 'mail = ADDRESS' or 'hook = URL' to [alarm]");
}
