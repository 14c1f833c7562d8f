/* SPDX-License-Identifier: GPL-3.0-or-later */
/* ringlet init: looks around on this PC, asks the questions of plan/setup/setup.h, and writes the profile. */
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/read_file.h"
#include "plan/profile/profile_values.h"
#include "plan/profile/ssh_keys.h"
#include "plan/setup/setup.h"
#include "plan_facts.h"
#include "ringlet/load.h"
#include "rows.h"
#include "sys/os/publish.h"

static const char *const option_of[SETUP_DONE] = {"--name",	"--nodes", "--spare",	"--address", "--gateway",
						  "--timezone", NULL,	   "--ssh-key", "--disks",   "--yes"};

struct options {
	const char *path, *facts;
	const char *answer[SETUP_DONE];
	bool yes, encrypt, plain;
};

/* --- this PC ------------------------------------------------------------------------------ */

/* Only those that ssh tries by itself: 'ringlet apply' has to log in with it, and others may be a colleague's. */
static char *own_key(void)
{
	glob_t found = {0};
	struct argv keys = ARGV_NULL;
	glob("~/.ssh/id_{ed25519,ecdsa,rsa,ed25519_sk,ecdsa_sk}.pub", GLOB_TILDE | GLOB_BRACE | GLOB_NOSORT, NULL,
	     &found);
	for (size_t i = 0; i < found.gl_pathc && !keys.count; i++)
		ssh_keys_read(&keys, found.gl_pathv[i], NULL);
	char *key = keys.count ? xstrdup(keys.word[0]) : NULL;
	argv_free(&keys);
	globfree(&found);
	return key;
}

static char *own_zone(void)
{
	char *path = realpath("/etc/localtime", NULL);
	const char *set = getenv("TZ"), *in = path ? strstr(path, "/zoneinfo/") : NULL;
	char *zone = xstrdup(set && *set ? set + (*set == ':') : in ? in + strlen("/zoneinfo/") : "UTC");
	free(path);
	return zone;
}

/* The default route is the first line. The columns: port, network, gateway, four numbers, mask. */
static struct ipv4_net own_gateway(void)
{
	struct ipv4_net gateway = {0};
	char *table = read_file("/proc/net/route", NULL, 1U << 20), *rest = table;
	unsigned network, via, mask;
	for (const char *line; (line = strsep(&rest, "\n"));) {
		if (sscanf(line, "%*s %x %x %*s %*s %*s %*s %x", &network, &via, &mask) != 3)
			continue;
		if (!mask && !gateway.address)
			gateway.address = ntohl(via);
		else if (mask && ~mask && !via && (htonl(gateway.address) & mask) == network)
			gateway.prefix = (unsigned)__builtin_popcount(mask);
	}
	free(table);
	return gateway;
}

/* --- asking ------------------------------------------------------------------------------- */

/* Of a private key's file, the public one beside it is meant. */
static char *answer_by_file(struct setup *setup, const char *name)
{
	const char *home = starts_with(name, "~/") ? getenv("HOME") : NULL;
	char *path = xasprintf("%s%s", home ? home : "", home ? name + strlen("~") : name),
	     *beside = xasprintf("%s.pub", path);
	struct argv keys = ARGV_NULL;
	struct report report = REPORT_NULL;
	const int result = ssh_keys_read(&keys, access(beside, F_OK) == 0 ? beside : path, &report);
	char *wrong;
	if (result < 0)
		wrong = xasprintf("this is no public key, and as a file it %s", report.messages[0].text);
	else if (result > 0)
		wrong = xasprintf("%s: %s", name, report.messages[0].text);
	else if (keys.count != 1)
		wrong = xasprintf("this file has %zu keys; give one, and add others to the profile", keys.count);
	else
		wrong = setup_answer(setup, keys.word[0]);
	report_free(&report);
	argv_free(&keys);
	free(beside);
	free(path);
	return wrong;
}

static char *path_of(const struct options *options, const struct setup *setup)
{
	return options->path ? xstrdup(options->path) : xasprintf("%s.conf", setup->answer[SETUP_NAME]);
}

/* As setup_answer(), with what depends on this PC's files. */
static char *answer(struct setup *setup, const struct options *options, const char *typed)
{
	const enum setup_step step = setup->step;
	if (step == SETUP_SSH_KEY && *typed && strcmp(typed, SETUP_BACK) != 0 && !ssh_key_start(typed))
		return answer_by_file(setup, typed);
	if (step == SETUP_SSH_KEY && !*typed && !setup->known.ssh_key && !setup->answer[step])
		return xstrdup("give a key or its .pub file; to make one, run: ssh-keygen -t ed25519");
	char *wrong = setup_answer(setup, typed);
	if (step != SETUP_NAME || setup->step == SETUP_NAME)
		return wrong;
	char *path = path_of(options, setup);
	if (access(path, F_OK) == 0) {
		setup->step = SETUP_NAME;
		wrong = xasprintf("%s exists already; choose another name, or move that file away", path);
	}
	free(path);
	return wrong;
}

/* NULL: the input has ended. */
static char *ask(const struct setup *setup, bool again)
{
	char *prompt = setup_prompt(setup, again), *line = NULL, *typed = NULL;
	size_t room = 0;
	fputs(prompt, stdout);
	fflush(stdout);
	if (getline(&line, &room, stdin) >= 0) {
		const char *begin = line + strspn(line, " \t");
		typed = xstrndup(begin, trimmed_length(begin, strcspn(begin, "\n")));
	}
	if (!typed || !isatty(STDIN_FILENO))
		putchar('\n');
	free(line);
	free(prompt);
	return typed;
}

/* An option answers its question once, so that a person can still go back to it. 0; 1 with a report. */
static int converse(struct setup *setup, struct options *options, struct report *report)
{
	if (!options->yes)
		puts("Enter takes the answer in brackets, " SETUP_BACK " goes back, and Ctrl-C ends.\n");
	for (bool again = false; setup->step != SETUP_DONE && !report->errors;) {
		const enum setup_step step = setup->step;
		const char *given = options->answer[step];
		char *typed = given ? xstrdup(given) : options->yes ? xstrdup("") : ask(setup, again);
		if (!typed)
			return report_error(report, NULL,
					    "the input has ended, and nothing was written; --yes takes the defaults"),
			       1;
		char *wrong = given && (!*given || starts_with(given, SETUP_BACK)) ? xstrdup("this is no answer")
										   : answer(setup, options, typed);
		if (wrong && options->yes)
			report_error(report, option_of[step], "%s", wrong);
		else if (wrong)
			printf("  %s: %s\n", given ? option_of[step] : "error", wrong);
		options->answer[step] = NULL;
		if (setup->step > SETUP_SPARE && options->answer[SETUP_SPARE])
			report_error(report, "--spare", "needs at least %d servers", SPARE_NODES_MIN);
		again = wrong && !given;
		free(wrong);
		free(typed);
	}
	return report->errors > 0;
}

/* --- writing ------------------------------------------------------------------------------ */

/* The empty file claims the name, and gets its mode by the umask. */
static int write_new(const char *path, const char *text, struct report *report)
{
	struct stat st = {.st_mode = 0600};
	const int fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644);
	if (fd < 0)
		return report_error(report, path, "cannot be created: %s", strerror(errno));
	fstat(fd, &st);
	close(fd);
	const int result = publish(path, text, strlen(text), st.st_mode & 0777, report);
	if (result < 0)
		unlink(path);
	return result;
}

static int finish(const struct setup *setup, const struct options *options, struct report *report)
{
	char *path = path_of(options, setup), *text = setup_profile(setup), *summary = setup_summary(setup);
	const struct path secrets = secrets_store_path(&(struct profile){.path = path});
	const int result = write_new(path, text, report);
	if (result == 0)
		printf("%s\n%s is written. Read it, then make the media:\n  %s iso %s -o media\n",
		       options->yes ? summary : "", path, program_invocation_name, path);
	if (result == 0 && access(secrets.s, F_OK) == 0)
		report_warning(report, secrets.s,
			       "is from an earlier profile; if a cluster runs on that, get it back by 'ringlet pull'");
	free(summary);
	free(text);
	free(path);
	return result;
}

/* Before the first question, so that no answers are lost. */
static int check_path(const char *path, struct report *report)
{
	char *folder = folder_of(path ? path : "");
	int result = 0;
	if (path && lstat(path, &(struct stat){0}) == 0)
		result = -report_error(report, path, "exists already; name another file, or move this one away");
	else if (access(folder, W_OK) < 0)
		result = report_error(report, folder, "cannot be written to: %s", strerror(errno));
	free(folder);
	return result;
}

static int init(struct options *options, const struct servers *servers, struct report *report)
{
	const struct facts *facts = servers->count ? servers->all : NULL;
	const char *file = options->path ? basename(options->path) : facts ? facts->cluster : "";
	char *name = xstrndup(file, strcspn(file, ".")), *zone = own_zone(), *key = own_key(), *zi;
	const char **zones = load_zones(&zi);
	/* A script that pipes its answers in may be older than the question about a spare. */
	struct setup setup = {.known = {.name = name,
					.no_spare = !options->answer[SETUP_SPARE] && !isatty(STDIN_FILENO),
					.timezone = zone,
					.ssh_key = key,
					.gateway = own_gateway(),
					.zones = zones,
					.encrypt = options->encrypt,
					.plain = options->plain,
					.facts = facts,
					.others = facts ? servers->count - 1 : 0}};
	int result = converse(&setup, options, report);
	if (result == 0)
		result = finish(&setup, options, report);
	setup_free(&setup);
	free(zones);
	free(zi);
	free(key);
	free(zone);
	free(name);
	return result;
}

int cmd_init(struct call *call)
{
	struct options options = {call->word[0], .facts = call_option(call, "facts"), .yes = call_option(call, "yes"),
				  .encrypt = call_option(call, "encrypt"), .plain = call_option(call, "no-encrypt")};
	struct report report = REPORT_NULL;
	struct servers servers = {0};
	if (options.encrypt && options.plain)
		return option_wrong("--encrypt and --no-encrypt exclude each other");
	for (int step = 0; step < SETUP_CONSENT; step++)
		if (option_of[step])
			options.answer[step] = call_option(call, option_of[step] + strlen("--"));
	if (options.answer[SETUP_SPARE])
		options.answer[SETUP_SPARE] = "yes";
	int result = check_path(options.path, &report);
	if (result == 0 && options.facts)
		result = plan_facts_read(&servers, options.facts, &report);
	if (result == 0)
		result = init(&options, &servers, &report);
	servers_free(&servers);
	return say_and_end(&report, result);
}
