/* SPDX-License-Identifier: GPL-3.0-or-later */
/* ringlet pull: replaces a profile by the one that its cluster runs on. */
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/option.h"
#include "commands.h"
#include "ringlet/apply/nodes_reach.h"
#include "ringlet/apply/revision.h"
#include "sys/publish.h"

static const char help[] =
	"usage: ringlet pull PROFILE [OPTION...]\n"
	"\n"
	"Replaces the profile by the one that the cluster runs on, and shows what differs. Your copy is kept as\n"
	"PROFILE.1, or with the next free number. The secrets are not fetched.\n"
	"\n"
	"  --at ADDRESS       the nodes have other addresses by now, and one of them has this one\n"
	"  --ssh-config FILE  reach the nodes by their names as this file says (ssh -F); default: their addresses\n"
	"\n"
	"exit status: 0 done; 1 refused, or your secrets are outdated; 2 wrong usage; 3 no node answered.\n";

static int replace(const struct profile *profile, const char *fetched, struct report *report)
{
	struct stat st = {.st_mode = 0600};
	struct text keys = TEXT_NULL;
	char *kept = NULL, *real = realpath(profile->path, NULL);
	stat(profile->path, &st);
	for (unsigned number = 1; !kept || access(kept, F_OK) == 0; number++) {
		free(kept);
		kept = xasprintf("%s.%u", profile->path, number);
	}
	const bool done =
		publish(kept, profile->text, strlen(profile->text), st.st_mode & 0777, report) == 0 &&
		publish(real ? real : profile->path, fetched, strlen(fetched), st.st_mode & 0777, report) == 0;
	revision_show_keys(&keys, profile->text, fetched);
	if (done)
		printf("%s%s is now the cluster's profile; your copy is kept as %s\n", keys.s ? keys.s : "",
		       profile->path, kept);
	text_free(&keys);
	free(real);
	free(kept);
	return done ? 0 : -1;
}

static int pull(const struct revision *revision, const struct profile *profile, struct report *report)
{
	if (strcmp(profile->text, revision->profile) == 0)
		printf("%s is the cluster's profile already\n", profile->path);
	else if (replace(profile, revision->profile, report) < 0)
		return -1;
	char *lacks = revision_lacks(revision, HISTORY_SECRETS);
	const bool outdated = *lacks;
	if (outdated)
		report_error(report, profile->path,
			     "its secrets lack these changes:\n%sCopy the file from whoever made them", lacks);
	else
		revision_note_base(revision, report);
	free(lacks);
	return outdated;
}

int cmd_pull(int argc, char **argv)
{
	const char *config = NULL, *at = NULL;
	const struct option_row rows[] = {{"at", .text = &at}, {"ssh-config", .text = &config}, {0}};
	struct option_words words = {.most = 1, .needs = {"PROFILE"}};
	struct nodes_reach reach;
	struct revision revision = {0};
	int status = option_read_words(help, rows, &words, argc, argv);
	if (status >= 0)
		return status;
	if (at && (config || !ipv4_parse(at, &(uint32_t){0})))
		return option_wrong("--at needs an IPv4 address, and excludes --ssh-config");
	status = nodes_reach_open(&reach, words.word[0], config, true);
	if (status == EXIT_FINE && at)
		nodes_reach_at(&reach, at);
	if (status == EXIT_FINE) {
		const int result = revision_look(&revision, &reach.ssh, false, &reach.report);
		status = say_and_end(&reach.report,
				     result ? result : pull(&revision, &reach.loaded.profile, &reach.report));
	}
	revision_free(&revision);
	nodes_reach_close(&reach);
	return status;
}
