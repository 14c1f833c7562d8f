/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "agent.h"

#include <dirent.h>
#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/argv.h"
#include "base/decode.h"
#include "base/read_file.h"
#include "base/text.h"
#include "plan/cib/ha_names.h"
#include "ringctl/node_run.h"
#include "sys/os/publish.h"

#define SSH_SECONDS 30
#define UPLOAD_LIMIT (1U << 30) /* an initrd is the largest */

static const char *const mark_words[] = {
	[MIGRATION_ARRIVED] = "", [MIGRATION_GOING] = " going", [MIGRATION_STAYED] = " stayed"};

struct path agent_path(const struct agent *agent, const char *format, ...)
{
	struct path path;
	va_list args;
	size_t length = (size_t)snprintf(path.s, sizeof path.s / 2, "%.1024s", agent->root);
	va_start(args, format);
	text_vfit(path.s + length, sizeof path.s - length, format, args);
	va_end(args);
	return path;
}

struct path agent_file(const struct agent *agent, const char *guest, const char *file)
{
	return agent_path(agent, GUESTS_FOLDER "/%s%s%s", agent->volume, guest, file ? "/" : "", file ? file : "");
}

bool agent_has(const struct agent *agent, const char *guest, const char *file)
{
	return access(agent_file(agent, guest, file).s, F_OK) == 0;
}

int agent_init(struct agent *agent, const char *root, const char *volume, struct report *report)
{
	*agent = (struct agent){.root = root, .volume = volume, .report = report};
	if (volume[0] != 'r' || volume[1] < '1' || volume[1] > '9' || volume[2])
		return report_error(report, NULL, "'%s' is not a volume, such as r1", volume);
	const struct path path = agent_path(agent, "/proc/sys/kernel/hostname");
	char *name = read_file(path.s, NULL, 256);
	if (!name)
		return report_error(report, path.s, "%s", strerror(errno));
	text_fit(agent->node, sizeof agent->node, "%.*s", (int)strcspn(name, "\n"), name);
	free(name);
	return 0;
}

pid_t agent_qemu(const struct agent *agent, const char *guest)
{
	return guest_process(agent->root, guest, NULL);
}

struct guest_settings agent_settings(const struct agent *agent, const char *guest)
{
	struct guest_settings settings = GUEST_SETTINGS_NULL;
	struct text_error wrong;
	char *text = text_read(agent_file(agent, guest, GUEST_SETTINGS).s, 64U << 10, AS_STORED, &wrong);
	if (text && guest_settings_read(&settings, GUEST_SETTINGS, text, NULL) < 0)
		settings = (struct guest_settings)GUEST_SETTINGS_NULL;
	free(text);
	return settings;
}

/* The clock may have been set back. */
bool agent_is_younger(const char *path, time_t seconds)
{
	struct stat st;
	return stat(path, &st) == 0 && llabs((long long)(time(NULL) - st.st_mtime)) <= seconds;
}

/* --- the mark ----------------------------------------------------------------------------- */

bool agent_away(const struct agent *agent, const char *guest, struct away *away)
{
	char *text = read_file(agent_file(agent, guest, GUEST_AWAY).s, NULL, 256), word[16] = "";
	*away = (struct away){0};
	bool marked = text && sscanf(text, "%64s %15s", away->node, word) >= 1;
	away->mark = !*word ? MIGRATION_ARRIVED : strcmp(word, "going") == 0 ? MIGRATION_GOING : MIGRATION_STAYED;
	free(text);
	return marked;
}

int agent_set_away(const struct agent *agent, const char *guest, const char *node, enum migration_mark mark)
{
	char *text = xasprintf("%s%s\n", node, mark_words[mark]);
	int result = publish(agent_file(agent, guest, GUEST_AWAY).s, text, strlen(text), 0644, agent->report);
	free(text);
	return result;
}

struct argv agent_list_away(const struct agent *agent)
{
	struct argv gone = ARGV_NULL;
	DIR *dir = opendir(agent_path(agent, GUESTS_FOLDER, agent->volume).s);
	for (const struct dirent *entry; dir && (entry = readdir(dir));)
		if (entry->d_name[0] != '.' && agent_has(agent, entry->d_name, GUEST_AWAY))
			argv_add(&gone, "%s", entry->d_name);
	if (dir)
		closedir(dir);
	return gone;
}

/* --- commands ----------------------------------------------------------------------------- */

int agent_run(const char *node, struct run *r)
{
	return node_run_by(node, SSH_SECONDS, node_run_shared(), r);
}

int agent_run_checked(const struct agent *agent, const char *node, struct run *r)
{
	int result = agent_run(node, r) < 0 ? report_error(agent->report, node, "%s", r->reason) : 0;
	run_free(r);
	return result;
}

int agent_upload(const struct agent *agent, const char *node, const char *file, const char *as)
{
	struct run r = {.argv = RUN_ARGV("install", "-m", "644", "-D", "/dev/stdin", as), .seconds = 300};
	char *bytes = read_file(file, &r.input_length, UPLOAD_LIMIT);
	r.input = bytes;
	int result =
		bytes ? agent_run_checked(agent, node, &r) : report_error(agent->report, file, "%s", strerror(errno));
	free(bytes);
	return result;
}
