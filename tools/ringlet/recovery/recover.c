/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "recover.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/date.h"
#include "console.h"
#include "recover_parts.h"
#include "recovery_medium.h"
#include "ringlet/media/secrets_store.h"
#include "ringlet/media/stamp.h"
#include "seal.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"

#define FACTS_LIMIT (16 << 20)
#define DAY 86400

/* --- questions ---------------------------------------------------------------------------- */

void recover_ask_setup(struct recovery *r, enum setup_step before)
{
	struct setup *setup = &r->setup;
	const enum setup_step step = setup->step;
	const char *given = step == SETUP_NAME	     ? r->former.name
			    : step != SETUP_TIMEZONE ? NULL
			    : before > step	     ? SETUP_BACK
						     : "UTC"; /* the new profile does not take it from the setup */
	char *prompt = given ? NULL : setup_prompt(setup, before == step);
	char *wrong = setup_answer(setup, given ?: console_ask("%s", prompt));
	if (wrong)
		printf("  error: %s\n", wrong);
	free(wrong);
	free(prompt);
}

bool recover_ask_setting(struct recovery *r, enum recovery_setting setting, const char *words, const char *former)
{
	const char *typed = console_ask("%s [%s]: ", words, r->setting[setting] ?: former);
	if (!*typed || strcmp(typed, SETUP_BACK) == 0)
		return !*typed;
	free(r->setting[setting]);
	r->setting[setting] = xstrdup(strcasecmp(typed, RECOVERY_NONE) == 0 ? RECOVERY_NONE : typed);
	return true;
}

bool recover_ask_vlan(struct recovery *r)
{
	return !r->former.vlan ||
	       recover_ask_setting(r, SETTING_VLAN, "VLAN of the LAN, or none", path_format("%u", r->former.vlan).s);
}

/* The former answers are the defaults. The setup wants a password's hash, which the new profile ignores. */
static void begin_setup(struct recovery *r, const char *boot_words)
{
	static char hash[128];
	const struct profile *former = &r->former;
	snprintf(hash, sizeof hash, "$6$any$%086d", 0);
	r->setup.known =
		(struct setup_known){.gateway = {former->gateway ?: former->nodes[0].address, former->network.prefix},
				     .password_hash = hash,
				     .facts = r->servers.all,
				     .plain = !former->encrypt,
				     .console = true,
				     .boot_words = boot_words};
	r->setup.answer[SETUP_SPARE] = xstrdup(former->spare ? "yes" : "no");
	r->setup.answer[SETUP_ADDRESS] =
		xasprintf("%s/%u", ipv4_text(former->nodes[0].address).s, former->network.prefix);
	r->setup.answer[SETUP_GATEWAY] = xstrdup(former->gateway ? ipv4_text(former->gateway).s : SETUP_NO_GATEWAY);
}

static struct json_object *unlock(struct json_object *envelope)
{
	struct report report = REPORT_NULL;
	struct json_object *content;
	printf("\nThis medium brings cluster %s back from its backups. It was made on %s.\n"
	       "Nothing is written before you agree. The keyboard is American.\n\n",
	       json_string(envelope, "cluster"), date_format("%Y-%m-%d", json_int(envelope, "made")).s);
	while (!(content = seal_open(envelope, console_ask_hidden("Passphrase: "), &report)))
		console_report(&report);
	return content;
}

/* Certificates and the backups' dates are judged by it. A new server's clock is seldom wrong by less. */
static void ask_clock(const struct recovery *r)
{
	int64_t now = time(NULL);
	if (now > r->made - DAY)
		return;
	printf("This server's clock is wrong: it says %s.\n", date_format(SETUP_TIME, now).s);
	while ((now = date_parse(console_ask("Date and time in %s: ", r->former.timezone))) < r->made - DAY)
		printf("  error: give today's, in this form: %s\n", date_format(SETUP_TIME, r->made).s);
	if (clock_settime(CLOCK_REALTIME, &(struct timespec){.tv_sec = now}) < 0 ||
	    run_checked(RUN_ARGV("hwclock", "-w", "-u"), 0, NULL, NULL) < 0)
		puts("  warning: this server's clock cannot be set; set it in the firmware");
}

static int ask_number(void)
{
	uint64_t number;
	puts("\nNumber the servers round their ring. The first asks what has changed, and the\n"
	     "others fetch the answers from it. Enter takes the answer in brackets, and " SETUP_BACK "\n"
	     "goes back.");
	while (!num_parse(console_ask("Number of this server: "), 1, NODES_MAX, &number))
		printf("  error: give a number from 1 to %d\n", NODES_MAX);
	return (int)number;
}

/* --- the new cluster ---------------------------------------------------------------------- */

bool recover_load(struct recovery *r, struct json_object *config, const char *profile)
{
	struct report *report = &r->loaded.report, said = REPORT_NULL;
	const struct path path = path_format("%s/%s.conf", r->folder, r->former.name);
	load_free(&r->loaded);
	secrets_free(&r->secrets);
	r->loaded = (struct loaded){0};
	const bool loaded = recovery_unpack(config, profile, r->former.name, r->folder, report) == 0 &&
			    load_profile(&r->loaded, path.s, CLUSTER_ID_NONE) == 0 &&
			    secrets_store_get(&r->secrets, &r->loaded.profile, report) == 0 &&
			    cluster_plan(&r->loaded.cluster, &r->loaded.profile, r->secrets.cluster_id, report) == 0;
	for (size_t i = 0; i < report->count; i++)
		if (report->messages[i].severity == SEVERITY_ERROR)
			report_error(&said, NULL, "%s", report->messages[i].text);
	console_report(&said);
	if (*json_string(r->content, "addresses"))
		r->secrets.addresses = json_string(r->content, "addresses");
	return loaded;
}

static bool holds_backups(const struct profile *profile, const struct disk_facts *disk)
{
	for (size_t i = 0; i < disk->content_count; i++) {
		const struct path name = path_format("usb:%s", disk->contents[i].label);
		if (strcmp(name.s, profile->backup_to ?: "") == 0 || strcmp(name.s, profile->backup_copy_to ?: "") == 0)
			return true;
	}
	return false;
}

/*
 * The installer would ask before it erases. But these disks may be all that is left. A node's disks can be told only by
 * its name, and the medium does not know those of later nodes; so all installed ones count.
 */
static int refuse_disks(const struct recovery *r, struct report *report)
{
	const struct cluster *cluster = &r->loaded.cluster;
	const struct facts *own = r->servers.all;
	struct disk_plan plan;
	for (const struct disk_facts *disk = own->disks; disk < own->disks + own->disk_count; disk++)
		if (disk->mark == MARK_SEALED)
			return report_error(report, disk->name,
					    "belongs to a Ringlet node, so it may be newer than any backup. Start the "
					    "server from its disks. To lose them instead, stop, and run wipefs -a on "
					    "each of them");
	if (setup_plan_erasing(&plan, cluster, r->node, own->disks, own->disk_count, report) != 0) {
		if (r->node > 1)
			report_warning(
				report, NULL,
				"the disks were chosen at the first server. To go on, switch this one off, give it "
				"such disks, and start it again; the other servers wait. If you cannot, choose "
				"Look on every server, run wipefs -a on the disks of those that are installed, "
				"and begin again. That loses only what guests have written since the recovery");
		return -1;
	}
	for (unsigned i = 0; i < plan.targets; i++)
		if (holds_backups(cluster->profile, plan.target[i].disk) ||
		    holds_backups(&r->former, plan.target[i].disk))
			return report_error(report, plan.target[i].disk->name, "has the backups; choose other disks");
	return 0;
}

enum turn recover_consent(const struct recovery *r)
{
	struct report report = REPORT_NULL;
	const bool allowed = refuse_disks(r, &report) == 0;
	if (!allowed)
		console_report(&report);
	report_free(&report);
	for (;;) {
		const char *typed =
			allowed ? console_ask("Type 'recover' to make this server %s, or " SETUP_BACK " to go back: ",
					      r->loaded.cluster.node[r->node - 1].name)
				: console_ask("Type '" RECOVER_STOP "', or " SETUP_BACK " to go back: ");
		if (allowed && strcasecmp(typed, "recover") == 0)
			return TURN_NEXT;
		if (strcmp(typed, SETUP_BACK) == 0)
			return TURN_BACK;
		if (strcasecmp(typed, RECOVER_STOP) == 0)
			return TURN_STOP;
	}
}

static int write_plans(struct recovery *r, const struct recover_options *options, struct report *report)
{
	const char number[] = {(char)('0' + r->node), '\n'};
	char *request = xasprintf("%s\n%s\n", r->date, r->moves);
	r->secrets.restore = request;
	const int result =
		stamp_areas(&r->loaded.cluster, &r->secrets, r->key, options->medium, options->folder, report);
	free(request);
	return result ?: publish(path_format("%s/node", options->folder).s, number, sizeof number, 0600, report);
}

/* --- all of it ---------------------------------------------------------------------------- */

static int read_facts(struct servers *servers, const char *path, struct report *report)
{
	int result;
	char *text = load_stored_text(path, FACTS_LIMIT, &result, report);
	if (text)
		result = servers_parse(servers, path, text, report) != 0;
	free(text);
	return result;
}

static int open_medium(struct recovery *r, const char *medium, struct report *report)
{
	struct report warnings = REPORT_NULL;
	struct json_object *envelope = recovery_medium_read(medium, report);
	if (!envelope)
		return 1;
	r->content = unlock(envelope);
	r->former_secrets = xstrdup(json_string(r->content, "secrets"));
	r->made = json_int(envelope, "made");
	json_object_put(envelope);
	const int result = profile_read_text(&r->former, "profile", json_string(r->content, "profile"), &warnings);
	if (result != 0)
		report_append(report, &warnings);
	report_free(&warnings);
	return result != 0;
}

static int converse(struct recovery *r, const char *boot_words, struct report *report)
{
	enum turn turn;
	setenv("TZ", r->former.timezone, 1);
	tzset();
	ask_clock(r);
	begin_setup(r, boot_words);
	do {
		r->node = ask_number();
		turn = r->node == 1 ? recover_first(r) : recover_other(r);
		lan_leave(&r->lan);
	} while (turn == TURN_BACK);
	return turn == TURN_STOP ? -report_error(report, NULL, "the recovery was stopped, and no disk was changed") : 0;
}

static void recovery_free(struct recovery *r)
{
	if (r->folder)
		remove_tree(r->folder);
	free(r->folder);
	free(r->key);
	free(r->moves);
	free(r->date);
	secrets_free(&r->secrets);
	load_free(&r->loaded);
	for (int i = 0; i < SETTINGS; i++)
		free(r->setting[i]);
	setup_free(&r->setup);
	servers_free(&r->servers);
	secret_forget(r->former_secrets);
	profile_free(&r->former);
	json_object_put(r->content);
}

int recover(const struct recover_options *options, struct report *report)
{
	struct recovery r = {0};
	int result = read_facts(&r.servers, options->facts, report);
	if (result == 0)
		result = open_medium(&r, options->medium, report);
	if (result == 0)
		result = (r.folder = make_private_folder(report)) ? converse(&r, options->boot_words, report) : -1;
	if (result == 0)
		result = write_plans(&r, options, report);
	recovery_free(&r);
	return result;
}
