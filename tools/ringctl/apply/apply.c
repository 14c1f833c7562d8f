/* SPDX-License-Identifier: GPL-3.0-or-later */
/* ringctl apply: carries out what `ringlet apply` sends. It decides nothing, and does not read the node's profile. */
#include <errno.h>
#include <glob.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <syslog.h>
#include <unistd.h>

#include "acts.h"
#include "base/argv.h"
#include "base/program.h"
#include "base/read_file.h"
#include "base/text.h"
#include "ringctl/commands.h"
#include "ringctl/drbdadm.h"
#include "sys/os/await.h"
#include "sys/os/publish.h"
#include "base/json.h"

#define FILE_SIZE_MAX (16 << 20)
#define UNTIL_SECONDS 20

/* --- files ------------------------------------------------------------------------------------------- */

static int read_one(struct json_object *files, const char *path, struct report *report)
{
	char target[PATH_MAX] = "";
	struct stat st;
	if (lstat(path + 1, &st) < 0)
		return errno == ENOENT || errno == ENOTDIR ? 0 : report_error(report, path, "%s", strerror(errno));
	struct file file = {.path = (char *)path, .mode = st.st_mode & 07777};
	if (S_ISLNK(st.st_mode))
		file.target = readlink(path + 1, target, sizeof target - 1) > 0 ? target : NULL;
	else if (S_ISREG(st.st_mode))
		file.content = read_file(path + 1, &file.length, FILE_SIZE_MAX);
	else
		return 0;
	if (!file.target && !file.content)
		return report_error(report, path, "cannot be read: %s", strerror(errno));
	struct json_object *object = json_add_object(files);
	manifest_file_write(object, &file);
	free(file.content);
	return 0;
}

static int act_read(struct json_object *act, struct json_object *files, struct report *report)
{
	struct json_object *paths = json_member(act, "paths", json_type_array);
	int result = 0;
	for (size_t i = 0; i < json_object_array_length(paths) && result == 0; i++)
		result = read_one(files, json_object_get_string(json_object_array_get_idx(paths, i)), report);
	return result;
}

static int put_link(const struct file *file, struct report *report)
{
	char *folder = folder_of(file->path + 1);
	const struct path beside = path_format("%s.ringlet-new", file->path + 1);
	unlink(beside.s);
	bool done = make_folders(folder) == 0 && symlink(file->target, beside.s) == 0 &&
		    publish_rename(beside.s, file->path + 1, 0) == 0;
	int result = done ? 0 : report_error(report, file->path, "cannot be made: %s", strerror(errno));
	free(folder);
	return result;
}

static int act_put(struct json_object *act, struct report *report)
{
	struct file_list list = FILE_LIST_NULL;
	manifest_file_read(&list, act);
	const struct file *file = list.files;
	int result = file->target
			     ? put_link(file, report)
			     : publish_with_folders(file->path + 1, file->content, file->length, file->mode, report);
	file_list_free(&list);
	return result;
}

static int act_remove(struct json_object *act, struct report *report)
{
	const char *path = json_string(act, "path");
	if (unlink(path + 1) < 0 ? errno == ENOENT : sync_folder_of(path + 1) == 0)
		return 0;
	return report_error(report, path, "cannot be removed: %s", strerror(errno));
}

/* --- the profile ------------------------------------------------------------------------------------- */

/* This program may be of another release than the node's. All have this command and its exit statuses. */
static int ask_installed(const char *root, struct report *report)
{
	struct run r = {.argv = RUN_ARGV("ringctl", "status", "--brief", "--root", root), .seconds = 300};
	run(&r);
	int result = r.status == EXIT_FINE || r.status == EXIT_UNWELL ? 0 : -1;
	const char *line = strstr(r.errors, ": error: ");
	while (line && line > r.errors && line[-1] != '/' && line[-1] != '\n')
		line--;
	if (result < 0 && line)
		report_error(report, NULL,
			     "its release cannot read the new profile (%.*s). Bring the new release with it, or take "
			     "that line out",
			     (int)strcspn(line, "\n"), line);
	else if (result < 0)
		report_error(report, NULL, "its ringctl has not read the new profile: %s", r.reason);
	run_free(&r);
	return result;
}

static int act_profile(struct json_object *act, struct report *report)
{
	char root[] = "var/lib/ringlet/profile.XXXXXX";
	if (make_folders("var/lib/ringlet") < 0 || !mkdtemp(root))
		return report_error(report, "/var/lib/ringlet", "%s", strerror(errno));
	const char *text = json_string(act, "text");
	const struct path ini = path_format("%s/etc/ringlet/", root);
	int result = publish_with_folders(path_format("%s/etc/ringlet/profile.conf", root).s, text, strlen(text), 0600,
					  report);
	if (result == 0)
		result = run_checked(RUN_ARGV("cp", "etc/ringlet/node.ini", ini.s), ACT_SECONDS, NULL, report);
	if (result == 0)
		result = ask_installed(root, report);
	if (remove_tree(root) < 0)
		result = report_error(report, root, "cannot be removed: %s", strerror(errno));
	return result;
}

/* --- VLANs ------------------------------------------------------------------------------------------- */

static bool has_card(const char *path, int vlan)
{
	char *xml = read_file(path, NULL, FILE_SIZE_MAX);
	char *ours = xasprintf("bridge='br%d'", vlan), *rewritten = xasprintf("bridge=\"br%d\"", vlan);
	bool has = xml && (strstr(xml, ours) || strstr(xml, rewritten));
	free(rewritten);
	free(ours);
	free(xml);
	return has;
}

/* Guests that are off count, too. */
static int act_unused(struct json_object *act, struct report *report)
{
	int vlan = (int)json_int(act, "vlan");
	struct text users = TEXT_NULL;
	glob_t found = {0};
	glob("srv/r?/guests/*/domain.xml", 0, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		const char *name = found.gl_pathv[i] + strlen("srv/r?/guests/");
		if (has_card(found.gl_pathv[i], vlan))
			text_add(&users, "%s%.*s", users.length ? ", " : "", (int)strcspn(name, "/"), name);
	}
	globfree(&found);
	int result = users.length
			     ? report_error(report, NULL,
					    "VLAN %d cannot be removed, because it is used by %s. Move these cards "
					    "to another network first",
					    vlan, users.s)
			     : 0;
	text_free(&users);
	return result;
}

/* --- a volume that ends ------------------------------------------------------------------------------ */

/* Hidden files are Ringlet's own. */
static int act_vacant(struct json_object *act, struct report *report)
{
	const struct path folder = path_format("srv/%s", json_string(act, "volume"));
	const char *const *find =
		RUN_ARGV("find", folder.s, "-name", ".*", "-prune", "-o", "-type", "f", "-print", "-quit");
	char *file = access(folder.s, F_OK) == 0 ? run_output(find, 300, NULL, report) : xstrdup("");
	int result = file ? 0 : -1;
	if (file && *file)
		result = report_error(report, NULL, "/%s is not empty: it has /%.*s. Move or delete its files first",
				      folder.s, (int)strcspn(file, "\n"), file);
	free(file);
	return result;
}

/* --- commands ---------------------------------------------------------------------------------------- */

static int run_until(const char *const *argv, struct json_object *act, struct report *report)
{
	const char *has = json_string(act, "has"), *lacks = json_string(act, "lacks"), *why = json_string(act, "else");
	struct await wait = await_begin(UNTIL_SECONDS, 0.1);
	bool there, gone;
	do {
		struct run r = {.argv = argv};
		run(&r);
		there = strstr(r.output, has);
		gone = !*lacks || !strstr(r.output, lacks);
		run_free(&r);
	} while (!(there && gone) && await_more(&wait));
	if (there && gone)
		return 0;
	if (*why)
		return report_error(report, NULL, "%s", why);
	return report_error(report, NULL, "after %d s, %s %s '%s'", UNTIL_SECONDS, argv[0],
			    there ? "still shows" : "does not show", there ? lacks : has);
}

static int run_once(const char *const *argv, struct json_object *act, struct report *report)
{
	const char *input = json_string(act, "input"), *why = json_string(act, "else");
	struct run r = {
		.argv = argv, .input = *input ? input : NULL, .input_length = strlen(input), .seconds = ACT_SECONDS};
	run(&r);
	bool good = r.status == json_int(act, "status") || json_true(act, "may_fail");
	char *line = run_last_line(&r);
	if (!good && r.status == 0)
		report_error(report, NULL, "%s", *why ? why : "a command has succeeded that should not");
	else if (!good && r.status > 0 && (*why || *line))
		report_error(report, NULL, "%s", *why ? why : line);
	else if (!good)
		report_error(report, NULL, "%s", r.reason);
	free(line);
	run_free(&r);
	return good ? 0 : -1;
}

static int act_run(struct json_object *act, struct report *report)
{
	struct json_object *words = json_member(act, "argv", json_type_array);
	const char *needs = json_string(act, "if"), *unless = json_string(act, "unless"),
		   *has = json_string(act, "has");
	struct argv argv = ARGV_NULL;
	struct stat st;
	if ((*needs && lstat(needs + 1, &st) < 0) || (*unless && lstat(unless + 1, &st) == 0))
		return 0;
	for (size_t i = 0; i < json_object_array_length(words); i++)
		argv_add(&argv, "%s", json_object_get_string(json_object_array_get_idx(words, i)));
	const char *const *line = (const char *const *)argv.word;
	if (!line)
		return report_error(report, NULL, "a command in the manifest is empty");
	int result = *has ? run_until(line, act, report) : run_once(line, act, report);
	argv_free(&argv);
	return result;
}

/* --- the manifest ------------------------------------------------------------------------------------ */

static int carry_out(struct json_object *act, struct json_object *files, struct report *report)
{
	static const struct {
		const char *name;
		int (*call)(struct json_object *act, struct report *report);
	} acts[] = {
		{"profile", act_profile}, {"put", act_put},	      {"remove", act_remove}, {"run", act_run},
		{"unused", act_unused},	  {"cib", act_cib},	      {"on", act_on},	      {"join", act_join},
		{"rest", act_rest},	  {"remember", act_remember}, {"recall", act_recall}, {"vacant", act_vacant}};
	for (size_t i = 0; i < sizeof acts / sizeof *acts; i++)
		if (strcmp(acts[i].name, json_string(act, "act")) == 0)
			return acts[i].call(act, report);
	return act_read(act, files, report);
}

static int execute(const char *root, const char *path, struct json_object *files, struct report *report)
{
	if (chdir(*root ? root : "/") < 0)
		return report_error(report, root, "%s", strerror(errno));
	struct json_object *manifest = path ? json_read_file("%s", path) : json_object_from_fd(STDIN_FILENO);
	struct json_object *acts = json_member(manifest, "acts", json_type_array);
	int result = manifest_check(manifest, report);
	for (size_t i = 0; result == 0 && i < json_object_array_length(acts); i++)
		result = carry_out(json_object_array_get_idx(acts, i), files, report);
	json_object_put(manifest);
	return result;
}

int cmd_apply(struct call *call)
{
	struct report report = REPORT_NULL;
	const char *root = call->root;
	program_outlive_reader();
	umask(022);
	drbdadm_guard(root);
	struct json_object *answer = json_object_new_object(), *files = json_object_new_array();
	int result = execute(root, call->word[0], files, &report);
	json_put_bool(answer, "done", result == 0);
	json_object_object_add(answer, "files", files);
	if (result < 0) {
		char *error = report_first_error(&report);
		json_put_string(answer, "error", error);
		if (!*root) /* whoever asked may be gone */
			syslog(LOG_ERR, "apply: %s", error);
		free(error);
	}
	json_print(answer);
	report_free(&report);
	return result == 0 ? EXIT_FINE : EXIT_UNWELL;
}
