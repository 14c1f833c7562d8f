/* SPDX-License-Identifier: GPL-3.0-or-later */
/* ringctl alarm: its arguments, the test, and what it shows. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "alarm_do.h"
#include "base/option.h"
#include "base/text.h"
#include "ringctl/commands.h"
#include "sys/alarm_send.h"

static const char help[] = "usage: ringctl alarm [--root FOLDER]\n"
			   "       ringctl alarm test [--root FOLDER]\n"
			   "       ringctl alarm note TEXT [--root FOLDER]\n\n"
			   "Shows what people were told by mail or web hook, and what waits for delivery.\n"
			   "[alarm] in the profile says whom to tell. ringlet-alarm.timer looks each minute\n"
			   "(ringctl alarm look).\n\n"
			   "  test           send a message now, and print what the server said\n"
			   "  note TEXT      tell people of an event, such as a backup that failed\n"
			   "  --root FOLDER  look at a captured tree instead of this machine\n\n"
			   "Exit status: 0 done, 1 the test did not arrive or there is no [alarm], 2 wrong\n"
			   "usage, 3 something failed.\n";

/* --- test --------------------------------------------------------------------------------- */

static int test(const struct self *self, const char *root)
{
	const char *node = self->cluster.node[self->node - 1].name;
	char *login = xasprintf("%s" ALARM_LOGIN_FILE, root);
	char *text =
		xasprintf("%s can reach you this way. Nothing has happened.\n\nEach node can be the one that sends "
			  "alarms, so try this on all of them.\n",
			  node);
	struct alarm_sender sender = {&self->cluster, node, login};
	struct alarm_answers answers;
	alarm_test(&answers, &sender, text);
	alarm_answers_print(&answers, stdout);
	int status = answers.arrived ? EXIT_FINE : EXIT_UNWELL;
	alarm_answers_free(&answers);
	free(text);
	free(login);
	return status;
}

/* --- what people know --------------------------------------------------------------------- */

static void put_time(int64_t date)
{
	char text[32];
	time_t seconds = (time_t)date;
	struct tm tm;
	strftime(text, sizeof text, "%Y-%m-%d %H:%M", localtime_r(&seconds, &tm));
	printf("%s  ", text);
}

static void show_waiting(const struct alarm_memory *memory)
{
	bool failed = false;
	for (int c = 0; c < ALARM_HEARTBEAT; c++)
		failed |= memory->channel[c].tries > 0;
	if (memory->messages)
		printf("Not delivered yet%s:\n", failed ? "; journalctl -u ringlet-alarm says why" : "");
	for (size_t i = 0; i < memory->messages; i++) {
		put_time(memory->message[i].date);
		puts(memory->message[i].subject);
	}
	for (int c = 0; c < ALARM_CHANNELS; c++) {
		char *name = alarm_channel_name(c);
		if (memory->channel[c].tries)
			printf("The last try by %s failed: %s\n", name, memory->channel[c].why);
		free(name);
	}
}

static int show(const struct self *self, const char *root)
{
	struct alarm_kept kept;
	size_t known = 0;
	alarm_load(&kept, root, ALARM_OWN);
	if (!kept.memory.alone) {
		alarm_kept_free(&kept);
		alarm_load(&kept, root, ALARM_COMMON);
	}
	const struct alarm_memory *memory = &kept.memory;
	for (size_t i = 0; i < memory->count; i++) {
		const struct alarm_trouble *t = &memory->trouble[i];
		if (!t->told)
			continue;
		if (!known++)
			puts("People were told:");
		put_time(t->told);
		printf("%s%s%s\n", t->clause.node ? self->cluster.node[t->clause.node - 1].name : "",
		       t->clause.node ? ": " : "", t->clause.text);
	}
	show_waiting(memory);
	if (!known && !memory->messages)
		puts(memory->begun
			     ? "People know of nothing that is wrong, and nothing waits for delivery."
			     : "No message was sent yet: the first one comes when the cluster is healthy, or after "
			       "an hour.");
	alarm_kept_free(&kept);
	return EXIT_FINE;
}

/* --- arguments ---------------------------------------------------------------------------- */

static int note(const char *root, const char *text)
{
	struct report report = REPORT_NULL;
	int result = alarm_note(root, text, &report);
	report_print(&report, stderr, isatty(STDERR_FILENO));
	report_free(&report);
	return result == 0 ? EXIT_FINE : EXIT_TROUBLE;
}

static int alarm_do(const struct self *self, const char *root, const char *word, const char *text)
{
	if (!profile_has_alarm(&self->profile)) {
		fputs("ringctl alarm: the profile has no [alarm], so nobody is told anything\n", stderr);
		return EXIT_UNWELL;
	}
	if (!word)
		return show(self, root);
	if (strcmp(word, "test") == 0)
		return test(self, root);
	if (strcmp(word, "send") == 0)
		return alarm_send_for_other(self, root, text);
	return text ? note(root, text) : alarm_look(self, root);
}

int cmd_alarm(int argc, char **argv)
{
	const char *root = "";
	struct self self;
	struct option_words words = {.most = 2};
	int status = self_root_option(&root, &words, help, argc, argv);
	if (status >= 0)
		return status;
	const char *word = words.word[0], *text = words.word[1];
	bool notes = word && strcmp(word, "note") == 0, sends = word && strcmp(word, "send") == 0;
	if (word && !notes && !sends && strcmp(word, "test") != 0 && strcmp(word, "look") != 0)
		return option_wrong(OPTION_NO_SUBCOMMAND, word);
	if (notes && (!text || !*text))
		return option_wrong("the text of the note is missing");
	if (sends && !text)
		return option_wrong("the number of the channel is missing");
	if (!notes && !sends && text)
		return option_wrong(OPTION_UNEXPECTED, text);
	if (self_load_or_say(&self, root) < 0)
		return EXIT_TROUBLE;
	int result = alarm_do(&self, root, word, text);
	self_free(&self);
	return result;
}
