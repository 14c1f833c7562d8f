/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The UPS: what runs only on nodes whose profile has [ups]. NUT's driver and server run on the node with the USB cable;
 * the others ask that server over the ring. If the UPS has a network card, they run on all nodes. upsmon runs nowhere:
 * it would switch off nodes one by one.
 */
#include "plan/node/files_parts.h"

#include <stdlib.h>
#include <string.h>

#include "plan/health/ups.h"
#include "plan/profile/profile_values.h"

/*
 * sys/host/ups_power.h has the power cut. Without offdelay and ondelay, which the driver would write to the card when
 * it starts: some cards keep no delays, and take that for the order.
 */
static void card(const struct files_job *job)
{
	const struct profile *profile = job->cluster->profile;
	/* nut-server.service gives it to NUT's group. */
	file_add_text(job, "/etc/nut/ups.conf", 0640, SECRET,
		      "# ups.conf(5)\n"
		      "[" UPS_NAME "]\n"
		      "\tdriver = snmp-ups\n"
		      "\tport = %s\n"
		      "\tcommunity = \"%s\"\n",
		      ipv4_text(profile->ups_card).s, profile->ups_community);
}

static int name_length(const char *option)
{
	return (int)strcspn(option, " \t=");
}

/* A line that the profile may replace. */
static void preset(struct text *text, const struct profile_list *options, const char *line)
{
	for (size_t i = 0; i < options->count; i++)
		if (name_length(options->items[i]) == name_length(line) &&
		    strncmp(options->items[i], line, (size_t)name_length(line)) == 0)
			return;
	text_add(text, "\t%s\n", line);
}

/*
 * Drivers do not start with a setting that they do not know, and blazer's ondelay is in minutes, three by default. Some
 * UPSes of nutdrv_qx stay off if theirs is below three minutes.
 */
static void cable(const struct files_job *job)
{
	const struct profile_list *options = &job->cluster->profile->ups_option;
	const enum ups_driver driver = job->cluster->profile->ups_driver;
	struct text text = TEXT_NULL;
	text_add(&text, "# ups.conf(5)\n[" UPS_NAME "]\n\tdriver = %s\n", ups_driver_name(driver));
	preset(&text, options, "port = auto");
	if (driver <= UPS_BLAZER_SERIAL) {
		text_add(&text,
			 "\t# At the end of a shutdown: cut the power after so many seconds, when all nodes are off, "
			 "and give it\n"
			 "\t# back with the mains, but no sooner than this. In whole minutes, as some round down.\n");
		preset(&text, options, "offdelay = 60");
	}
	if (driver <= UPS_QX)
		preset(&text, options, driver == UPS_QX ? "ondelay = 180" : "ondelay = 120");
	for (size_t i = 0; i < options->count; i++) {
		char *value = ups_option_value(options->items[i]);
		text_add(&text, "\t%.*s", name_length(options->items[i]), options->items[i]);
		if (value)
			text_add(&text, " = \"%s\"", value);
		text_add(&text, "\n");
		free(value);
	}
	file_add(job, "/etc/nut/ups.conf", 0644, SHOWN, &text);
}

/* For a rehearsal: NUT plays a UPS that says what is in a file. */
static void dummy(const struct files_job *job)
{
	file_add_text(job, "/etc/nut/ups.conf", 0644, SHOWN,
		      "# ups.conf(5)\n[" UPS_NAME "]\n\tdriver = dummy-ups\n\tport = /etc/nut/ups.dev\n");
	file_add_text(job, "/etc/nut/ups.dev", 0644, SHOWN, "ups.status: OL\nbattery.charge: 100\n");
}

/* It has no users: anybody who reaches it may read, and nobody may change anything. */
static void server(const struct files_job *job)
{
	file_add_text(job, "/etc/nut/nut.conf", 0644, SHOWN,
		      "# nut.conf(5); without this, Debian's upsd does not start\nMODE=netserver\n");
	file_add_text(job, "/etc/nut/upsd.conf", 0644, SHOWN,
		      "# upsd.conf(5)\n"
		      "LISTEN 127.0.0.1 %d\n"
		      "LISTEN %s %d\n",
		      UPS_PORT, ipv4_text(job->node->ring).s, UPS_PORT);
}

void files_ups(const struct files_job *job)
{
	const struct profile *profile = job->cluster->profile;
	if (!profile_has_ups(profile) || !ups_watches(job->cluster, job->node->number))
		return;
	file_add_link(job, UPS_TIMER_LINK, "/usr/lib/systemd/system/ringlet-ups.timer");
	if (profile->ups_server)
		return;
	if (profile->ups_card)
		card(job);
	else if (profile->ups_driver == UPS_DUMMY)
		dummy(job);
	else
		cable(job);
	server(job);
	file_add_link(job, "/etc/systemd/system/multi-user.target.wants/nut-server.service",
		      "/usr/lib/systemd/system/nut-server.service");
	file_add_link(job, "/etc/systemd/system/nut-driver.target.wants/nut-driver@" UPS_NAME ".service",
		      "/usr/lib/systemd/system/nut-driver@.service");
}
