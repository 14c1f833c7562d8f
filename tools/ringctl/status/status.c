/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "status.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/text.h"
#include "plan/check/relay.h"
#include "plan/cluster/ring_drawing.h"
#include "ringctl/commands.h"
#include "ringctl/probe/gather.h"
#include "ringctl/probe/record.h"
#include "sys/pacemaker/probe_ha.h"

enum form { FORM_TEXT, FORM_RING, FORM_JSON, FORM_BRIEF };

static void show_brief(const struct self *self, const struct findings *all)
{
	char *line = findings_line(all);
	printf("%s %s: %s\n", self->profile.name, self_name(self), line);
	free(line);
}

static void show_ring(const struct cluster *cluster)
{
	struct text text = TEXT_NULL;
	ring_drawing(&text, cluster);
	puts(text.s);
	text_free(&text);
}

/* The last of these options counts. */
static enum form form_of(const struct call *call)
{
	static const char *const names[] = {"", "ring", "json", "brief"};
	enum form form = FORM_TEXT;
	for (const struct call_option *option = call->option; option->name; option++)
		for (enum form f = FORM_RING; f <= FORM_BRIEF; f++)
			form = strcmp(option->name, names[f]) == 0 ? f : form;
	return form;
}

int cmd_status(struct call *call)
{
	const struct self *self = call_self(call);
	struct findings all;

	struct health_facts facts = self_facts(self);
	gather_all(&facts, call->root);
	record_evaluate(&all, &facts, call->root);
	relay_add(&all, &facts);
	const enum form form = form_of(call);
	if (form == FORM_RING)
		show_ring(&self->cluster);
	if (form == FORM_JSON)
		json_print(status_json(self, &facts, &all));
	else if (form == FORM_BRIEF)
		show_brief(self, &all);
	else
		status_text(self, &facts, &all, stdout, isatty(STDOUT_FILENO));
	int result = findings_problems(&all) ? EXIT_UNWELL : EXIT_FINE;
	findings_free(&all);
	ha_facts_free(&facts.ha);
	return fflush(stdout) == 0 ? result : EXIT_TROUBLE;
}
