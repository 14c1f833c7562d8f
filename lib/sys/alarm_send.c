/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "sys/alarm_send.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/json.h"
#include "base/text.h"
#include "plan/profile/profile_values.h"
#include "sys/run.h"

#define PATIENCE "60" /* seconds for all of it */
#define ARGUMENTS 40

/* --- what was said ------------------------------------------------------------------------ */

/* The last line that begins so, without that beginning; NULL: there is none. For the caller to free. */
static char *last_line(const char *text, const char *begin)
{
	const char *found = NULL;
	for (const char *line = text; line; line = strchr(line, '\n') ? strchr(line, '\n') + 1 : NULL)
		if (starts_with(line, begin))
			found = line + strlen(begin);
	return found ? xstrndup(found, trimmed_length(found, strcspn(found, "\n"))) : NULL;
}

/*
 * The server's answers are the lines "< 250 ..." of curl's log. After a success the last one to begin with 250 is about
 * the mail itself; a refusal begins with 4 or 5.
 */
static char *words_of(const struct run *curl, int result)
{
	char *said = result == 0 ? last_line(curl->errors, "< 250 ") : last_line(curl->errors, "< 5");
	const char *digit = "5";
	if (!said && result < 0) {
		said = last_line(curl->errors, "< 4");
		digit = "4";
	}
	if (said && result < 0) {
		char *whole = xasprintf("%s%s", digit, said);
		free(said);
		return whole;
	}
	if (!said)
		said = last_line(curl->errors, "curl: ");
	return said ? said : xstrdup(curl->reason ? curl->reason : "");
}

/* --- mail --------------------------------------------------------------------------------- */

static const char *from(const struct profile *profile)
{
	if (profile->alarm_from)
		return profile->alarm_from;
	return profile->alarm_user && !mail_address_flaw(profile->alarm_user) ? profile->alarm_user
									      : profile->alarm_mail.items[0];
}

/* Lines of a mail end with CR LF. */
static void add_lines(struct text *mail, const char *text)
{
	for (; *text; text++)
		text_add(mail, *text == '\n' ? "\r\n" : "%c", *text);
}

static char *mail_text(const struct cluster *cluster, const struct alarm_message *message)
{
	const struct profile *profile = cluster->profile;
	struct text mail = TEXT_NULL;
	char date[64];
	time_t seconds = (time_t)message->date;
	struct tm tm;
	strftime(date, sizeof date, "%a, %d %b %Y %H:%M:%S %z", localtime_r(&seconds, &tm));
	text_add(&mail, "From: Ringlet %s <%s>\r\n", profile->name, from(profile));
	for (size_t i = 0; i < profile->alarm_mail.count; i++)
		text_add(&mail, "%s%s", i ? ",\r\n\t" : "To: ", profile->alarm_mail.items[i]);
	text_add(&mail, "\r\nSubject: ");
	for (const char *s = message->subject; *s; s++) /* a header has only these characters */
		text_add(&mail, "%c", *s < ' ' || *s > '~' ? '?' : *s);
	text_add(&mail,
		 "\r\nDate: %s\r\n"
		 "Message-ID: <%lld.%zu.%s%s>\r\n"
		 "Auto-Submitted: auto-generated\r\n"
		 "MIME-Version: 1.0\r\n"
		 "Content-Type: text/plain; charset=utf-8\r\n"
		 "Content-Transfer-Encoding: 8bit\r\n\r\n",
		 date, (long long)message->date, strlen(message->text), cluster->id, strchr(from(profile), '@'));
	add_lines(&mail, message->text);
	return text_take(&mail);
}

/*
 * With a password only an encrypted connection to the real server will do. Without one, encryption is taken as it
 * comes: mail servers within a firm often have a certificate that they signed themselves.
 */
static size_t add_security(const char **argv, size_t n, const char *login, unsigned port)
{
	if (login) {
		argv[n++] = "--config";
		argv[n++] = login;
		if (port != 465)
			argv[n++] = "--ssl-reqd";
	} else {
		argv[n++] = "--insecure";
		if (port != 465)
			argv[n++] = "--ssl";
	}
	return n;
}

int alarm_mail(const struct alarm_sender *sender, const struct alarm_message *message, bool every, char **said)
{
	const struct profile *profile = sender->cluster->profile;
	const struct profile_list *to = &profile->alarm_mail;
	unsigned port = port_of(profile->alarm_server);
	if (!port)
		port = profile->alarm_user ? 587 : 25;
	char *host = host_of(profile->alarm_server);
	char *url = xasprintf("%s://%s:%u/%s", port == 465 ? "smtps" : "smtp", host, port, sender->name);
	char *mail = mail_text(sender->cluster, message);
	const char **argv = xcalloc(ARGUMENTS + 2 * to->count, sizeof *argv);
	static const char *const always[] = {"curl",	  "--disable",	"--silent", "--show-error",
					     "--verbose", "--max-time", PATIENCE,   "--upload-file",
					     "-",	  "--url"};
	size_t n = sizeof always / sizeof *always;
	memcpy(argv, always, sizeof always);
	argv[n++] = url;
	argv[n++] = "--mail-from";
	argv[n++] = from(profile);
	for (size_t i = 0; i < to->count; i++) {
		argv[n++] = "--mail-rcpt";
		argv[n++] = to->items[i];
	}
	if (!every)
		argv[n++] = "--mail-rcpt-allowfails";
	add_security(argv, n, profile->alarm_user ? sender->login : NULL, port);

	struct run curl = {.argv = argv, .input = mail, .input_length = strlen(mail), .seconds = 70};
	int result = run(&curl);
	*said = words_of(&curl, result);
	run_free(&curl);
	free(argv);
	free(mail);
	free(url);
	free(host);
	return result;
}

/* --- web hook ----------------------------------------------------------------------------- */

static char *hook_json(const struct cluster *cluster, const struct alarm_message *message)
{
	struct json_object *o = json_object_new_object();
	char *whole = xasprintf("%s\n\n%s", message->subject, message->text);
	json_put_string(o, "cluster", cluster->profile->name);
	json_put_string(o, "kind", message->kind);
	json_put_number(o, "time", message->date);
	json_put_string(o, "subject", message->subject);
	json_put_string(o, "text", whole);
	char *json = xstrdup(json_object_to_json_string_ext(o, JSON_C_TO_STRING_PLAIN));
	json_object_put(o);
	free(whole);
	return json;
}

/* All settings come on standard input, because others can read arguments. */
int alarm_hook(const struct alarm_sender *sender, const struct alarm_message *message, char **said)
{
	struct text settings = TEXT_NULL;
	char *json = hook_json(sender->cluster, message);
	alarm_setting(&settings, "url", sender->cluster->profile->alarm_hook);
	alarm_setting(&settings, "header", "Content-Type: application/json");
	alarm_setting(&settings, "data-raw", json);
	struct run curl = {
		.argv = RUN_ARGV("curl", "--disable", "--silent", "--show-error", "--fail-with-body", "--max-time",
				 PATIENCE, "--config", "-"),
		.input = settings.s,
		.input_length = settings.length,
		.seconds = 70,
	};
	int result = run(&curl);
	char *why = last_line(curl.errors, "curl: ");
	size_t length = trimmed_length(curl.output, strcspn(curl.output, "\n"));
	if (!why && !length && result < 0) /* it did not run, or not to its end */
		why = xstrdup(curl.reason);
	*said = xasprintf("%s%s%.*s", why ? why : "", why && length ? ": " : "", (int)(length < 200 ? length : 200),
			  curl.output);
	free(why);
	run_free(&curl);
	text_free(&settings);
	free(json);
	return result;
}

/* --- test --------------------------------------------------------------------------------- */

static void note_answer(struct alarm_answers *answers, const char *server, int result, char *said)
{
	answers->answer[answers->count++] = (struct alarm_answer){server, result == 0, said};
	answers->arrived = answers->arrived && result == 0;
}

void alarm_test(struct alarm_answers *answers, const struct alarm_sender *sender, const char *text)
{
	const struct profile *profile = sender->cluster->profile;
	char *subject = xasprintf("%s: test of alarms", profile->name), *said;
	struct alarm_message message = {
		.date = time(NULL), .kind = (char *)"test", .subject = subject, .text = (char *)text};
	*answers = (struct alarm_answers){.arrived = true};
	if (profile->alarm_mail.count) {
		int result = alarm_mail(sender, &message, true, &said);
		note_answer(answers, profile->alarm_server, result, said);
	}
	if (profile->alarm_hook) {
		int result = alarm_hook(sender, &message, &said);
		note_answer(answers, "web hook", result, said);
	}
	free(subject);
}

void alarm_answers_print(const struct alarm_answers *answers, FILE *to)
{
	for (const struct alarm_answer *a = answers->answer; a < answers->answer + answers->count; a++)
		fprintf(to, "%s: %s%s%s\n", a->server, a->arrived ? "arrived" : "did not arrive", *a->said ? ": " : "",
			a->said);
}

void alarm_answers_free(struct alarm_answers *answers)
{
	for (int i = 0; i < answers->count; i++)
		free(answers->answer[i].said);
	*answers = (struct alarm_answers){0};
}
