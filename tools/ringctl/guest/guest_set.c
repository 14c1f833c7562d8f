/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `ringctl guest set`: other memory, CPUs and disks for a guest that is there. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/num.h"
#include "guest.h"
#include "guest_args.h"
#include "guest_devices.h"
#include "guest_fit.h"
#include "guest_hardware.h"
#include "guest_image.h"
#include "guest_read.h"
#include "guest_rewrite.h"

/* "2=40G": disk number 2 shall have 40 GiB. */
static bool take_disk(struct guest_disk *disk, unsigned *number, const char *word)
{
	uint64_t k;
	char *digits = xstrndup(word, strcspn(word, "="));
	bool fine = word[strlen(digits)] && num_parse(digits, 1, GUEST_DISKS_MAX, &k) &&
		    !guest_size_wrong(&disk->size, word + strlen(digits) + 1);
	*number = fine ? (unsigned)k : 0;
	free(digits);
	return fine;
}

static bool changes_definition(const struct guest_args *args)
{
	return call_option(args->call, "memory") || call_option(args->call, "cpus") ||
	       call_option(args->call, "disk") || call_option(args->call, "iso") || call_option(args->call, "boot") ||
	       guest_hardware_asked(args);
}

/* What was asked for; its only disk is number K. 0; -1: see the report. */
static int parse_wish(struct guest *wish, unsigned *number, const struct guest_args *args, struct report *report)
{
	const char *disk = call_option(args->call, "disk"), *memory = call_option(args->call, "memory");
	const char *cpus_given = call_option(args->call, "cpus");
	uint64_t cpus = 1;
	*wish = (struct guest){.memory = 1 << 30, .disks = disk ? 1 : 0};
	if (!changes_definition(args))
		report_error(report, NULL, "say what to change, such as --memory SIZE, --cpus N or --disk K=SIZE");
	if (memory && guest_size_wrong(&wish->memory, memory))
		report_error(report, "--memory", "'%s' %s", memory, guest_size_wrong(&wish->memory, memory));
	if (cpus_given && !num_parse(cpus_given, 0, 1000000, &cpus))
		report_error(report, "--cpus", "'%s' is not a number, such as 2", cpus_given);
	if (disk && !take_disk(&wish->disk[0], number, disk))
		report_error(report, "--disk", "'%s' is not a disk from 1 to %d with its size, such as 1=40G", disk,
			     GUEST_DISKS_MAX);
	wish->cpus = (unsigned)cpus;
	return report->errors ? -1 : guest_check_sizes(wish, report);
}

/* Does the definition have this disk, and is it thin? */
static bool has_disk(const char *xml, const char *path, bool *thin)
{
	struct guest_facts facts;
	bool found = false;
	if (guest_read(&facts, xml) == 0)
		for (size_t i = 0; i < facts.sources; i++)
			if (strcmp(facts.source[i], path) == 0)
				found = true, *thin = facts.thin[i];
	guest_facts_free(&facts);
	return found;
}

static int enlarge(const char *file, const struct guest_disk *disk, unsigned number, struct report *report)
{
	struct stat st;
	char now[SIZE_TEXT];
	if (stat(file, &st) < 0)
		return report_error(report, file, "is missing");
	if ((uint64_t)st.st_size > disk->size)
		return report_error(report, "--disk", "disk %u has %s already, and a disk can only grow", number,
				    size_format((uint64_t)st.st_size, now));
	return guest_image_enlarge(file, disk, report);
}

/* A new disk is like the first one. */
static int add_disk(char **xml, const char *path, const char *file, const struct guest_disk *disk,
		    struct report *report)
{
	char *new = guest_rewrite_disk(*xml, path);
	int result = new ? 0 : report_error(report, "--disk", "the guest has no disk that a new one could be like");
	if (result == 0 && access(file, F_OK) == 0)
		result = report_error(report, file, "is there already, but is no disk of the guest");
	mode_t mask = umask(077);
	if (result == 0)
		result = guest_image_new(file, disk, report);
	umask(mask);
	if (result == 0) {
		free(*xml);
		*xml = new;
	} else {
		free(new);
	}
	return result;
}

static int set_disk(char **xml, const struct guest_args *args, const struct guest_site *site, int volume,
		    struct guest_disk *disk, unsigned number, struct report *report)
{
	char *place = guest_place(guest_site_volume_name(site, volume), args->name);
	char *path = xasprintf("%s/" GUEST_DISK, place, number), *file = xasprintf("%s%s", site->root, path);
	char *before = xasprintf("%s/" GUEST_DISK, place, number - 1);
	int result;
	if (guest_site_runs(site, args->name) || guest_site_saved(site, volume, args->name))
		result = report_error(report, args->name, "has to be off while its disks change; shut it down first");
	else if (has_disk(*xml, path, &disk->thin))
		result = enlarge(file, disk, number, report);
	else if (has_disk(*xml, before, &disk->thin))
		result = add_disk(xml, path, file, disk, report);
	else
		result = report_error(report, "--disk", "there is no disk %u; see: ringctl guest show %s", number,
				      args->name);
	free(before);
	free(file);
	free(path);
	free(place);
	return result;
}

static void say(const struct guest_args *args, const struct guest *wish, unsigned number, bool runs)
{
	char size[SIZE_TEXT];
	const char *from = runs ? ", from its next start on" : "";
	if (call_option(args->call, "memory"))
		printf("%s has %s of memory%s\n", args->name, size_format(wish->memory, size), from);
	if (call_option(args->call, "cpus"))
		printf("%s has %u CPU%s%s\n", args->name, wish->cpus, wish->cpus == 1 ? "" : "s", from);
	if (call_option(args->call, "disk"))
		printf("disk %u of %s has %s\n", number, args->name, size_format(wish->disk[0].size, size));
}

static int set_hardware(const struct guest_args *args, const struct guest_site *site, int volume, struct report *report)
{
	const char *memory = call_option(args->call, "memory");
	struct guest wish;
	unsigned number = 0;
	if (parse_wish(&wish, &number, args, report) < 0 || (memory && guest_fit_size(site, wish.memory, report) < 0))
		return -1;
	char *xml = guest_site_domain(site, volume, args->name);
	char *new = xml ? guest_rewrite_sizes(xml, memory ? wish.memory : 0,
					      call_option(args->call, "cpus") ? wish.cpus : 0)
			: NULL;
	int result = new ? 0 : report_error(report, args->name, "has no libvirt domain definition");
	struct text said = TEXT_NULL;
	char *drive = NULL;
	if (result == 0 && guest_hardware_asked(args))
		result = guest_hardware_set(&new, &said, args, site, volume, report);
	if (result == 0 && (call_option(args->call, "iso") || call_option(args->call, "boot")))
		result = guest_devices_set(&new, &said, &drive, args, site, volume, report);
	if (result == 0 && call_option(args->call, "disk"))
		result = set_disk(&new, args, site, volume, &wish.disk[0], number, report);
	if (result == 0 && call_option(args->call, "firmware"))
		result = guest_hardware_reset(new, &said, args, site, volume, report);
	if (result == 0 && drive && guest_site_runs(site, args->name))
		result = guest_devices_insert(drive, args, site, report);
	if (result == 0)
		result = guest_site_domain_store(site, volume, args->name, new, report);
	if (result == 0)
		say(args, &wish, number, guest_site_runs(site, args->name));
	if (result == 0 && said.s)
		fputs(said.s, stdout);
	text_free(&said);
	if (result == 0 && (memory || call_option(args->call, "bridge") || call_option(args->call, "network")))
		guest_fit_warn(site, volume, args->name, report);
	free(drive);
	free(new);
	free(xml);
	return result;
}

static int parse_shutdown(struct guest_settings *settings, const struct guest_args *args, struct report *report)
{
	const char *on_shutdown = call_option(args->call, "on-shutdown"),
		   *shutdown_timeout = call_option(args->call, "shutdown-timeout");
	if (on_shutdown && !guest_on_shutdown_parse(settings, on_shutdown))
		report_error(report, "--on-shutdown", "'%s' is neither stay-off nor restart", on_shutdown);
	if (shutdown_timeout && !guest_shutdown_timeout_parse(settings, shutdown_timeout))
		report_error(report, "--shutdown-timeout", "'%s' is not a number of seconds from %d to %d",
			     shutdown_timeout, GUEST_SHUTDOWN_SECONDS_MIN, GUEST_SHUTDOWN_SECONDS_MAX);
	return report->errors ? -1 : 0;
}

int guest_cmd_set(const struct guest_args *args, const struct guest_site *site, int volume, struct report *report)
{
	const char *on_shutdown = call_option(args->call, "on-shutdown"),
		   *shutdown_timeout = call_option(args->call, "shutdown-timeout");
	const bool hardware = changes_definition(args);
	struct guest_settings settings;
	if (!on_shutdown && !shutdown_timeout)
		return set_hardware(args, site, volume, report);
	if (guest_site_settings(&settings, site, volume, args->name, report) < 0 ||
	    parse_shutdown(&settings, args, report) < 0 || (hardware && set_hardware(args, site, volume, report) < 0) ||
	    guest_site_settings_store(&settings, site, volume, args->name, report) < 0)
		return -1;
	if (on_shutdown)
		printf("%s %s when it shuts itself down\n", args->name,
		       settings.stays_off ? "stays off" : "is started again");
	if (shutdown_timeout)
		printf("%s has %u s to shut down\n", args->name, settings.shutdown_seconds);
	return 0;
}
