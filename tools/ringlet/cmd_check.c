/* SPDX-License-Identifier: GPL-3.0-or-later */
/* ringlet check: reports everything that is wrong with a profile. */
#include <stdio.h>
#include <stdlib.h>

#include "base/json.h"
#include "base/option.h"
#include "check_alarm.h"
#include "commands.h"
#include "load.h"
#include "plan/cluster/secrets.h"

static const char help[] =
	"usage: ringlet check PROFILE [--test-alarm] [--json]\n"
	"\n"
	"Checks a profile and reports everything that is wrong with it, line by line. Writes nothing.\n"
	"\n"
	"  --test-alarm  send a test message by the mail server and web hook of [alarm], and\n"
	"                print what they answered\n"
	"  --json        print the result as JSON\n"
	"\n"
	"exit status: 0 no errors (there may be warnings); 1 errors, or the test message did\n"
	"not arrive; 2 wrong usage.\n";

static const char *plural(size_t count)
{
	return count == 1 ? "" : "s";
}

static void print_summary(const struct loaded *loaded, const char *path, bool fine)
{
	const struct report *report = &loaded->report;
	char disks[DISK_COUNT_TEXT];
	printf("%s: ", path);
	if (fine)
		printf("fine: cluster %s, %d nodes, %s disk%s each", loaded->profile.name, loaded->cluster.n,
		       disk_count_format(&loaded->profile, disks), plural(loaded->profile.disk_most));
	else
		printf("%zu error%s", report->errors, plural(report->errors));
	if (report->warnings)
		printf("%s %zu warning%s", fine ? ";" : ",", report->warnings, plural(report->warnings));
	putchar('\n');
}

static json_object *message_json(const struct message *message)
{
	static const char *const words[] = {"note", "warning", "error"};
	json_object *o = json_object_new_object();
	json_put_string(o, "severity", words[message->severity]);
	json_object_object_add(o, "line", message_line(message) ? json_object_new_int(message_line(message)) : NULL);
	json_put_string(o, "text", message->text);
	return o;
}

static json_object *answers_json(const struct alarm_answers *answers)
{
	json_object *list = json_object_new_array();
	for (int i = 0; i < answers->count; i++) {
		json_object *o = json_object_new_object();
		json_put_string(o, "server", answers->answer[i].server);
		json_put_bool(o, "arrived", answers->answer[i].arrived);
		json_put_string(o, "said", answers->answer[i].said);
		json_object_array_add(list, o);
	}
	return list;
}

static void print_json(const struct loaded *loaded, const char *path, bool fine, const struct alarm_answers *answers)
{
	json_object *top = json_object_new_object(), *messages = json_object_new_array();
	json_put_string(top, "profile", path);
	json_put_bool(top, "fine", fine);
	json_put_number(top, "errors", (int64_t)loaded->report.errors);
	json_put_number(top, "warnings", (int64_t)loaded->report.warnings);
	if (fine) {
		json_put_string(top, "cluster", loaded->profile.name);
		json_put_number(top, "nodes", loaded->cluster.n);
		json_put_number(top, "disks", (int)loaded->profile.disk_least);
		if (!disk_count_exact(&loaded->profile))
			json_put_number(top, "disks_most", (int)loaded->profile.disk_most);
	}
	for (size_t i = 0; i < loaded->report.count; i++)
		json_object_array_add(messages, message_json(&loaded->report.messages[i]));
	json_object_object_add(top, "messages", messages);
	if (answers->count)
		json_object_object_add(top, "alarm_test", answers_json(answers));
	json_print(top);
}

static int check(const char *path, bool test, bool json)
{
	struct loaded loaded;
	struct alarm_answers answers = {.arrived = true};
	bool fine = load_profile(&loaded, path, CLUSTER_ID_NONE) == 0;
	char *password = fine ? check_alarm(&loaded, test) : NULL;
	fine = fine && !loaded.report.errors;
	if (!json) {
		report_print(&loaded.report, stdout, wants_colour(stdout));
		print_summary(&loaded, path, fine);
		fflush(stdout); /* a server may take a minute to answer */
	}
	if (fine && test)
		check_alarm_send(&answers, &loaded.cluster, password);
	if (json)
		print_json(&loaded, path, fine, &answers);
	else
		alarm_answers_print(&answers, stdout);
	int status = fine && answers.arrived ? EXIT_FINE : EXIT_REFUSED;
	alarm_answers_free(&answers);
	secret_forget(password);
	load_free(&loaded);
	return status;
}

int cmd_check(int argc, char **argv)
{
	struct option_path options = {0};
	bool test = false;
	const struct option_row rows[] = {{"test-alarm", .flag = &test}, {"json", .flag = &options.json}, {0}};
	const struct option_line line = {help, rows, NULL, option_take_path};
	int status = option_read(&line, &options, argc, argv);
	return status < 0 ? check(options.path, test, options.json) : status;
}
