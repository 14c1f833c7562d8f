/* SPDX-License-Identifier: GPL-3.0-or-later */
/* ringctl alarm: its arguments, the test, and what it shows. */
#include <stdio.h>
#include <stdlib.h>

#include "alarm_do.h"
#include "base/date.h"
#include "base/option.h"
#include "base/read_file.h"
#include "base/text.h"
#include "ringctl/commands.h"
#include "sys/log/alarm_send.h"

/* --- test --------------------------------------------------------------------------------- */

static int test(const struct self *self, const char *root)
{
	const struct path login = path_format("%s" ALARM_LOGIN_FILE, root);
	char *text =
		xasprintf("%s can reach you this way. Nothing has happened.\n\nEach node can be the one that sends "
			  "alarms, so try this on all of them.\n",
			  self_name(self));
	struct alarm_sender sender = {&self->cluster, self->node, login.s};
	struct alarm_answers answers;
	alarm_test(&answers, &sender, text);
	alarm_answers_print(&answers, stdout);
	int status = answers.arrived ? EXIT_FINE : EXIT_UNWELL;
	alarm_answers_free(&answers);
	free(text);
	return status;
}

/* --- what people know --------------------------------------------------------------------- */

static void show_waiting(const struct alarm_state *state)
{
	bool failed = false;
	for (int c = 0; c < ALARM_HEARTBEAT; c++)
		failed |= state->channel[c].tries > 0;
	if (state->messages)
		printf("Not delivered yet%s:\n", failed ? "; journalctl -u ringlet-alarm says why" : "");
	for (size_t i = 0; i < state->messages; i++)
		printf("%s  %s\n", date_format(DATE_MINUTE, state->message[i].date).s, state->message[i].subject);
	for (int c = 0; c < ALARM_CHANNELS; c++) {
		char *name = alarm_channel_name(c);
		if (state->channel[c].tries)
			printf("The last try by %s failed: %s\n", name, state->channel[c].why);
		free(name);
	}
}

static int show(const struct self *self, const char *root)
{
	struct alarm_store store;
	size_t known = 0;
	alarm_store_load(&store, root, ALARM_OWN, &self->cluster);
	if (!store.state.alone) {
		alarm_store_free(&store);
		alarm_store_load(&store, root, ALARM_COMMON, &self->cluster);
	}
	const struct alarm_state *state = &store.state;
	for (size_t i = 0; i < state->count; i++) {
		const struct alarm_incident *t = &state->incident[i];
		if (!t->notified)
			continue;
		if (!known++)
			puts("Alarms that were sent:");
		printf("%s  %s%s%s\n", date_format(DATE_MINUTE, t->notified).s, t->finding.node, t->node ? ": " : "",
		       t->finding.text);
	}
	show_waiting(state);
	if (!known && !state->messages)
		puts(state->begun
			     ? "No alarm is open, and nothing waits for delivery."
			     : "No message was sent yet: the first one comes when the cluster is healthy, or after "
			       "an hour.");
	alarm_store_free(&store);
	return EXIT_FINE;
}

int cmd_alarm(struct call *call)
{
	if (call_is(call, "note") && !*call->word[0])
		return option_wrong("the text of the note is missing");
	const struct self *self = call_self(call);
	if (!profile_has_alarm(&self->profile)) {
		fputs("ringctl alarm: the profile has no [alarm], so nobody is told anything\n", stderr);
		return EXIT_UNWELL;
	}
	if (call_is(call, "send"))
		return alarm_send_for_other(self, call->root, call->word[0]);
	if (call_is(call, "note"))
		return alarm_event_add(call->root, call->word[0], &call->report) == 0 ? EXIT_FINE : EXIT_TROUBLE;
	if (call_is(call, "test"))
		return test(self, call->root);
	if (call_is(call, "look"))
		return alarm_poll(self, call->root);
	return show(self, call->root);
}
