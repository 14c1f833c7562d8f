/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The first server of a recovery asks what has changed, reaches the backups, and shows what will come back. */
#include "recover_parts.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/date.h"
#include "console.h"
#include "plan/node/stored.h"
#include "plan/profile/destination.h"
#include "plan/setup/disk_choice.h"
#include "recovery_backups.h"
#include "recovery_fit.h"

/* --- what has changed --------------------------------------------------------------------- */

/* The medium may have seen a server in a rehearsal, or years ago. That one must not decide on disks and what fits. */
static void ask_servers(struct recovery *r)
{
	struct servers *servers = &r->servers;
	for (size_t i = servers->count - 1; i > 0;) {
		struct facts *seen = &servers->all[i];
		const char *typed = console_ask("This medium has looked at %s, with %s of memory.\n"
						"Is that one of the new servers? [yes]: ",
						server_name(seen), size_text(seen->machine.memory).s);
		if (strncasecmp(typed, "yes", strlen(typed)) == 0) {
			i--;
		} else if (strncasecmp(typed, "no", strlen(typed)) == 0) {
			facts_free(seen);
			memmove(seen, seen + 1, (--servers->count - i--) * sizeof *seen);
		} else {
			puts("  error: answer yes or no");
		}
	}
	r->setup.known.others = servers->count - 1;
}

/* One server is a cluster of two that starts alone. False: the person goes back. */
static bool ask_count(struct recovery *r)
{
	const char *typed = console_ask("Number of servers, 1 to %d [%d]: ", NODES_MAX, r->count);
	uint64_t count = (uint64_t)r->count;
	if (strcmp(typed, SETUP_BACK) == 0)
		return false;
	if (*typed && !num_parse(typed, 1, NODES_MAX, &count)) {
		printf("  error: give a number from 1 to %d\n", NODES_MAX);
		return true;
	}
	r->count = (int)count;
	free(setup_answer(&r->setup, (const char[]){(char)('0' + MAX(r->count, NODES_MIN)), '\0'}));
	return true;
}

/* Name servers of the former LAN cannot be reached from another. */
static bool ask_name_server(struct recovery *r)
{
	const struct profile_list *dns = &r->former.dns;
	const struct ipv4_net lan = setup_address(&r->setup);
	struct text former = TEXT_NULL;
	bool reachable = dns->count && dns->lines[0];
	for (size_t i = 0; i < dns->count; i++) {
		uint32_t address = 0;
		ipv4_parse(dns->items[i], &address);
		reachable &= ipv4_net_contains(lan, address) || !ipv4_net_contains(r->former.network, address);
		text_add(&former, "%s%s", i ? ", " : "", dns->items[i]);
	}
	free(r->setting[SETTING_DNS]);
	r->setting[SETTING_DNS] = reachable ? NULL : xstrdup(RECOVERY_NONE);
	const bool answered = recover_ask_setting(r, SETTING_DNS, "Name server, or none for the gateway", former.s);
	text_free(&former);
	return answered;
}

/* False: the person goes back. */
static bool ask_settings(struct recovery *r)
{
	const bool answered =
		ask_name_server(r) && recover_ask_vlan(r) &&
		(!r->former.proxy || recover_ask_setting(r, SETTING_PROXY, "Proxy, or none", r->former.proxy));
	puts("");
	return answered;
}

/* False: the person goes back beyond the first question. */
static bool ask_changes(struct recovery *r)
{
	struct setup *setup = &r->setup;
	setup->step = SETUP_NAME;
	for (enum setup_step before = SETUP_NAME, step; (step = setup->step) != SETUP_CONSENT; before = step) {
		if (step == SETUP_DISKS && before < step && !ask_settings(r))
			free(setup_answer(setup, SETUP_BACK));
		else if (step != SETUP_NODES)
			recover_ask_setup(r, before);
		else if (!ask_count(r))
			return false;
	}
	return true;
}

static bool load_profile_of_answers(struct recovery *r)
{
	struct profile fresh;
	struct report unread = REPORT_NULL; /* the setup has checked it */
	char *text = setup_profile(&r->setup);
	profile_read_text(&fresh, "profile", text, &unread);
	char *profile = recovery_profile(&r->former, &fresh, r->setting, r->lan.port);
	const bool loaded = recover_load(r, r->content, profile);
	free(profile);
	profile_free(&fresh);
	report_free(&unread);
	free(text);
	return loaded;
}

/* The firm's certificate may be only for the former addresses, and must not stand in the way. */
static bool load(struct recovery *r)
{
	free(r->setting[SETTING_CERTIFICATE]);
	r->setting[SETTING_CERTIFICATE] = NULL;
	if (load_profile_of_answers(r))
		return true;
	if (!r->former.certificate)
		return false;
	puts("Trying without your own certificate");
	r->setting[SETTING_CERTIFICATE] = xstrdup(RECOVERY_NONE);
	return load_profile_of_answers(r);
}

/* --- the backups -------------------------------------------------------------------------- */

static void add_known(struct lan *lan, const char *host)
{
	uint32_t address;
	size_t count = 0;
	while (lan->known[count] && strcmp(ipv4_text(lan->known[count]).s, host ?: "") != 0)
		count++;
	if (host && ipv4_parse(host, &address) && ipv4_net_contains(lan->own, address) && count + 1 < LAN_HOSTS_MAX)
		lan->known[count] = address;
}

/* The gateway may have been a guest, so other servers show the LAN's port, too. addresses: as in /etc/hosts. */
static void add_servers(struct lan *lan, const struct profile *profile, const char *addresses)
{
	const char *to[] = {profile->backup_to, profile->backup_copy_to};
	char *lines = xstrdup(addresses), *rest = lines;
	for (int i = 0; i < 2 && to[i]; i++) {
		struct destination dest;
		destination_parse(&dest, to[i]);
		add_known(lan, dest.host);
		destination_free(&dest);
	}
	for (char *line; (line = strsep(&rest, "\n"));)
		add_known(lan, strsep(&line, " \t"));
	for (size_t i = 0; i < profile->dns.count; i++)
		add_known(lan, profile->dns.items[i]);
	free(lines);
}

/* Returns like lan_join(). */
static int join_lan(struct recovery *r, struct report *report)
{
	const struct profile *profile = &r->loaded.profile;
	lan_leave(&r->lan);
	r->lan = (struct lan){{profile->nodes[0].address, profile->network.prefix},
			      profile->gateway,
			      profile->vlan,
			      .known = {profile->gateway}};
	for (int i = 0; i < profile->node_count; i++)
		r->lan.unused[i] = profile->nodes[i].address;
	add_servers(&r->lan, profile, json_string(r->content, "addresses"));
	puts("\nLooking for the LAN, for up to a minute");
	fflush(stdout);
	return lan_join(&r->lan, report);
}

static enum destination_kind kind_of(const char *to)
{
	struct destination dest;
	destination_parse(&dest, to ?: "");
	const enum destination_kind kind = dest.kind;
	destination_free(&dest);
	return kind;
}

/* It replaces the second destination if it is of that kind alone, because then that one's login fits. */
static void move_destination(struct recovery *r, const char *to)
{
	const enum destination_kind kind = kind_of(to);
	const bool copy = kind && kind == kind_of(r->former.backup_copy_to) && kind != kind_of(r->former.backup_to);
	free(r->setting[SETTING_TO]);
	free(r->setting[SETTING_COPY_TO]);
	r->setting[SETTING_TO] = r->setting[SETTING_COPY_TO] = NULL;
	r->setting[copy ? SETTING_COPY_TO : SETTING_TO] = xstrdup(to);
	json_put_string(r->content, "secrets", r->former_secrets);
}

static void set_variable(struct recovery *r, bool copy, const char *name, const char *value)
{
	const struct path key = path_format("%s%s", copy ? DEST_COPY_PREFIX : "", name);
	char *secrets = stored_with_value(json_string(r->content, "secrets"), "backup", key.s, value);
	if (secrets)
		json_put_string(r->content, "secrets", secrets);
	else
		printf("  error: %s cannot be stored with these characters\n", name);
	secret_forget(secrets);
}

/* A second destination without a login of its own uses the first one's, which is about to change. */
static void keep_login_of_copy(struct recovery *r, const char *const *names)
{
	bool own = false;
	for (int i = 0; i < 2; i++) {
		char *value = stored_value(r->former_secrets, "backup", path_format(DEST_COPY_PREFIX "%s", names[i]).s);
		own |= value != NULL;
		secret_forget(value);
	}
	for (; !own && *names; names++) {
		char *value = stored_value(r->former_secrets, "backup", *names);
		set_variable(r, true, *names, value);
		secret_forget(value);
	}
}

/* For the destination that has just been moved. The nodes get this login, too. */
static void ask_login(struct recovery *r)
{
	const bool copy = r->setting[SETTING_COPY_TO];
	const enum destination_kind kind = kind_of(r->setting[copy ? SETTING_COPY_TO : SETTING_TO]);
	const char *const *names = destination_login_vars(kind);
	const char *user = *names ? console_ask("%s [as before]: ", names[0]) : "";
	if (!*user || strcmp(user, SETUP_BACK) == 0)
		return;
	if (!copy && kind == kind_of(r->former.backup_copy_to))
		keep_login_of_copy(r, names);
	set_variable(r, copy, names[0], user);
	const char *key = console_ask_hidden(path_format("%s: ", names[1]).s);
	set_variable(r, copy, names[1], *key ? key : NULL);
	if (names[2])
		set_variable(r, copy, names[2], NULL);
}

static enum turn ask_destination(struct recovery *r)
{
	for (;;) {
		const char *typed = console_ask(
			"\nWithout the backups, nothing is erased. Press Enter to try again, " SETUP_BACK " to change\n"
			"the network, or type '" RECOVER_STOP "'. If they are elsewhere now, or need another login,\n"
			"type where they are, as in usb:backup.\n> ");
		if (strcmp(typed, SETUP_BACK) == 0 || strcasecmp(typed, RECOVER_STOP) == 0)
			return *typed == *SETUP_BACK ? TURN_BACK : TURN_STOP;
		if (*typed) {
			move_destination(r, typed);
			ask_login(r);
		}
		if (load(r))
			return TURN_NEXT;
		move_destination(r, r->former.backup_to);
	}
}

static enum turn reach_backups(struct recovery *r, struct catalog *catalog)
{
	for (enum turn turn = TURN_NEXT;; turn = ask_destination(r)) {
		struct report report = REPORT_NULL;
		if (turn != TURN_NEXT)
			return turn;
		const int joined = join_lan(r, &report);
		console_report(&report);
		/* A silent LAN is no reason to stop, as a disk needs none. The profile gets the port that was found. */
		if (joined == LAN_TAKEN || !load_profile_of_answers(r))
			return TURN_BACK;
		catalog_free(catalog);
		const int result = recovery_backups_list(catalog, &r->loaded.cluster, &r->secrets, &report);
		console_report(&report);
		if (result == 0)
			return TURN_NEXT;
	}
}

/* Returns the time as recovery_plan() takes it; -1: the person goes back. */
static int64_t ask_date(struct recovery *r, const struct catalog *catalog)
{
	int64_t oldest = INT64_MAX, newest = 0;
	for (size_t i = 0; i < catalog->count; i++) {
		oldest = MIN(oldest, catalog->list[i].time);
		newest = catalog->list[i].misdated ? newest : MAX(newest, catalog->list[i].time);
	}
	printf("\nThere are backups from %s to %s.\n", date_format(SETUP_TIME, oldest).s,
	       date_format(SETUP_TIME, newest).s);
	for (;;) {
		const char *typed = console_ask("Date to go back to, perhaps with a time [latest]: ");
		const bool latest = !*typed || strcasecmp(typed, "latest") == 0;
		const int64_t at = latest ? 0 : date_parse(typed);
		if (strcmp(typed, SETUP_BACK) == 0)
			return -1;
		if (latest || at >= oldest) {
			free(r->date);
			r->date = xstrdup(latest ? "latest" : date_format(SETUP_TIME, at).s);
			return at;
		}
		printf("  error: give latest, or a date from %s on\n", date_format(SETUP_TIME, oldest).s);
	}
}

/* --- what will happen --------------------------------------------------------------------- */

/* The least of the servers that the medium has seen. */
static struct server_size size_of_servers(const struct recovery *r)
{
	const struct servers *servers = &r->servers;
	struct server_size size = {UINT64_MAX,
				   disk_choice_of(&r->loaded.cluster, servers->all, servers->count).smallest};
	for (size_t i = 0; i < servers->count; i++)
		size.memory = MIN(size.memory, servers->all[i].machine.memory);
	return size;
}

static void add_summary(struct text *text, const struct recovery *r, struct server_size size)
{
	const struct profile *p = &r->loaded.profile;
	struct text seen = TEXT_NULL;
	char *left_out = recovery_left_out(&r->former, p);
	char *former_key = stored_value(json_string(r->content, "secrets"), "cluster", "disk-key");
	text_add(text, "\n  servers   %d, from %s on%s\n", r->count, ipv4_text(p->nodes[0].address).s,
		 (size_t)r->count > r->servers.count ? ", if the others are like this one" : "");
	text_add(text, "  each has  %s of memory, and %s for guests\n", size_text(size.memory).s,
		 size_text(size.array).s);
	for (size_t i = 0; r->servers.count > 1 && i < r->servers.count; i++)
		text_add(&seen, "%s%s", i ? ", " : "the least of those seen: ", server_name(&r->servers.all[i]));
	setup_add_labelled(text, "         ", seen.s ?: "");
	text_free(&seen);
	if ((size_t)r->count > r->servers.count)
		text_add(text,
			 "  disks     each server needs %s like these, or it will be refused. If one\n"
			 "            differs, stop, and first choose Look on each, with this stick\n",
			 disk_count_format(p, (char[DISK_COUNT_TEXT]){0}));
	if (*left_out)
		setup_add_labelled(text, "left out ", left_out);
	if (p->encrypt && !former_key)
		text_add(text, "  disk key  %s; write it down\n", r->secrets.disk_key);
	if (r->secrets.page_password && !p->root_password_hash)
		text_add(text, "  password  %s, for root; write it down\n", r->secrets.page_password);
	if (r->count == 1)
		text_add(text, "  then      click 'Start without %s' in the web interface\n", p->nodes[1].name);
	else if (r->count == 2)
		text_add(text, "  warning   two servers fail over only when you have set up their fencing\n");
	secret_forget(former_key);
	free(left_out);
}

static void show_plan(struct recovery *r, const struct catalog *catalog, int64_t at)
{
	const struct server_size size = size_of_servers(r);
	struct text text = TEXT_NULL;
	char *moves, *guests = recovery_fit(&moves, catalog, at, &r->loaded.cluster, size, r->count == 1);
	free(r->moves);
	r->moves = moves;
	text_add(&text, "\n%s", guests);
	add_summary(&text, r, size);
	console_page(text.s);
	text_free(&text);
	free(guests);
}

static enum turn choose_backups(struct recovery *r)
{
	struct catalog catalog = {0};
	enum turn turn = reach_backups(r, &catalog);
	while (turn == TURN_NEXT) {
		const int64_t at = ask_date(r, &catalog);
		if (at >= 0)
			show_plan(r, &catalog, at);
		turn = at < 0 ? TURN_BACK : recover_consent(r);
		if (at < 0 || turn != TURN_BACK)
			break;
		turn = TURN_NEXT;
	}
	catalog_free(&catalog);
	return turn;
}

enum turn recover_first(struct recovery *r)
{
	enum turn turn = TURN_BACK;
	r->count = r->count ?: r->former.node_count;
	ask_servers(r);
	while (turn == TURN_BACK && ask_changes(r))
		turn = load(r) ? choose_backups(r) : TURN_BACK;
	if (turn == TURN_NEXT)
		r->key = recover_other_key(r);
	return turn;
}
