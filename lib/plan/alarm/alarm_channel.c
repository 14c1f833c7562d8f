/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Each channel has its own queue and its own delay, so that one that fails holds up no other. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "plan/alarm/alarm_parts.h"
#include "plan/check/evaluate.h"

#define LONGEST 3600 /* seconds between two tries */

bool alarm_has_channel(const struct profile *profile, int channel)
{
	if (channel == ALARM_HEARTBEAT)
		return profile->alarm_heartbeat;
	return channel == ALARM_MAIL ? profile->alarm_mail.count > 0 : (size_t)channel <= profile_hooks(profile);
}

char *alarm_channel_name(int channel)
{
	return channel == ALARM_MAIL	    ? xstrdup("mail")
	       : channel == ALARM_HEARTBEAT ? xstrdup("heartbeat")
	       : channel == 1		    ? xstrdup("web hook")
					    : xasprintf("web hook %d", channel);
}

/* --- queues ------------------------------------------------------------------------------- */

static void forget_delivered(struct alarm_memory *memory)
{
	size_t kept = 0;
	for (size_t i = 0; i < memory->messages; i++)
		if (memory->message[i].waits)
			memory->message[kept++] = memory->message[i];
		else
			alarm_message_free(&memory->message[i]);
	memory->messages = kept;
}

static struct alarm_message *oldest(const struct alarm_memory *memory, int channel)
{
	for (size_t i = 0; i < memory->messages; i++)
		if (memory->message[i].waits & 1U << channel)
			return &memory->message[i];
	return NULL;
}

void alarm_channels_follow(struct alarm_memory *memory, const struct profile *profile, int64_t changed)
{
	for (int c = 0; c < ALARM_CHANNELS; c++) {
		bool has = alarm_has_channel(profile, c);
		for (size_t i = 0; i < memory->messages; i++)
			if (!has || c == ALARM_HEARTBEAT)
				memory->message[i].waits &= ~(1U << c);
		if (!has || (c != ALARM_HEARTBEAT && !oldest(memory, c)))
			memory->channel[c] = (struct alarm_channel){0};
		else if (changed > memory->channel[c].tried)
			memory->channel[c].again = 0;
	}
	forget_delivered(memory);
}

const struct alarm_message *alarm_due(const struct alarm_memory *memory, int channel, int64_t now)
{
	int64_t wait = memory->channel[channel].again - now;
	return wait > 0 && wait <= LONGEST ? NULL : oldest(memory, channel); /* more: the clock was set back */
}

static bool is_failing(const struct alarm_channel *channel)
{
	return channel->tries && channel->tried - channel->since >= ALARM_FAILING;
}

/* It will stand in parentheses, in one line. */
static void note_why(struct alarm_channel *channel, const char *why)
{
	size_t length = 0;
	for (; *why && length + 1 < sizeof channel->why; why++)
		if (!strchr("()", *why))
			channel->why[length++] = *why == ';' ? ',' : *why < ' ' || *why > '~' ? '?' : *why;
	channel->why[length] = '\0';
}

void alarm_tried(struct alarm_memory *memory, int number, int64_t now, const char *why)
{
	struct alarm_channel *channel = &memory->channel[number];
	struct alarm_message *message = oldest(memory, number);
	if (!why) {
		*channel = (struct alarm_channel){0};
		if (message)
			message->waits &= ~(1U << number);
		forget_delivered(memory);
		return;
	}
	if (number == ALARM_HEARTBEAT && is_failing(channel))
		return; /* or the memory would change each minute */
	if (!channel->tries++ || channel->since > now)
		channel->since = now;
	channel->tried = now;
	channel->again = now + (channel->tries < 6 ? 30 << channel->tries : LONGEST);
	note_why(channel, why);
}

struct alarm_message alarm_substitute(const struct alarm_message *message, const char *cluster)
{
	return (struct alarm_message){
		.date = message->date,
		.kind = xstrdup(message->kind),
		.subject = xasprintf("%s: %s", cluster,
				     ends_with(message->kind, "wrong") ? "something is wrong" : "there is news"),
		.text = xstrdup(
			"The server has refused the full message. For details, run on a node: ringctl status\n"),
	};
}

/* --- which of them work ------------------------------------------------------------------- */

char *alarm_complaints(const struct alarm_memory *memory)
{
	struct text text = TEXT_NULL;
	for (int c = 0; c < ALARM_CHANNELS; c++) {
		char *name = alarm_channel_name(c);
		char *subject = c == ALARM_MAIL || c == ALARM_HEARTBEAT ? xstrdup(name) : xasprintf("hook%d", c);
		if (is_failing(&memory->channel[c]))
			finding_line(&text, CHECK_ALARMS_FAIL, subject, "ringctl alarm test",
				     "alarms do not arrive by %s (%s); to try it, run: ringctl alarm test", name,
				     memory->channel[c].why);
		free(subject);
		free(name);
	}
	return text_take(&text);
}

bool alarm_works(const struct alarm_memory *memory, const struct profile *profile)
{
	for (int c = 0; memory->begun && c < ALARM_HEARTBEAT; c++)
		if (alarm_has_channel(profile, c) && !is_failing(&memory->channel[c]))
			return true;
	return false;
}
