/* SPDX-License-Identifier: GPL-3.0-or-later */
/* This machine's restic may be much older than the nodes', so only what version 0.14 knows is used. */
#include "check_backup.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/argv.h"
#include "base/json.h"
#include "base/text.h"
#include "plan/backup/failure.h"
#include "plan/node/files.h"
#include "sys/host/destination_access.h"
#include "sys/os/await.h"
#include "sys/os/run.h"

#define SECONDS 30 /* restic itself would try again for a quarter of an hour */

void check_backup(struct loaded *loaded, const struct secrets *secrets, const char *path)
{
	const struct profile *profile = &loaded->profile;
	struct report *report = &loaded->report;
	struct destination dest;
	destination_parse(&dest, profile->backup_to ? profile->backup_to : "");
	bool smb = dest.kind == DEST_SMB;
	if (!profile->backup_to)
		report_error(report, profile->path, "there is no place to test; add 'to = ...' to [backup]");
	else if (dest.kind == DEST_USB || dest.kind == DEST_FOLDER)
		report_error(report, profile->path, "only the nodes reach %s; run on one of them: ringctl backup now",
			     dest.name);
	else if (!secrets || !secrets->backup_password)
		report_error(report, path,
			     "has no password for the repository yet; 'ringlet iso' or 'ringlet apply' makes it");
	else if (!run_finds("restic"))
		report_error(report, "restic", "is not installed: apt install restic");
	else if (destination_is_share(&dest) && geteuid() != 0)
		report_error(report, dest.name, "only root can mount a share; run this test with sudo");
	else if (destination_is_share(&dest) && !run_finds(smb ? "mount.cifs" : "mount.nfs"))
		report_error(report, dest.name, "cannot be mounted here: apt install %s",
			     smb ? "cifs-utils" : "nfs-common");
	destination_free(&dest);
}

/* --- the test ------------------------------------------------------------------------------- */

struct trial {
	const struct profile *profile;
	struct destination dest;
	char *key, *cacert; /* paths of files in memory; NULL: none */
	char *ssh;	    /* restic's option */
};

/* A file in memory that lasts as long as this process, so no disk gets the key. Returns its path, to be freed. */
static char *keep(const char *text)
{
	int fd = memfd_create("backup", MFD_CLOEXEC);
	fchmod(fd, 0600);
	dprintf(fd, "%s", text);
	return xasprintf("/proc/%d/fd/%d", (int)getpid(), fd);
}

/* With the cluster's key alone: this person's own keys and settings would let more in than the nodes can do. */
static char *ssh_option(const struct destination *dest, const char *key)
{
	bool brackets = *dest->host == '[';
	return xasprintf("sftp.command=ssh -F /dev/null -o IdentitiesOnly=yes -o IdentityAgent=none -i %s "
			 "-o UserKnownHostsFile=/dev/null -o LogLevel=ERROR " DEST_SSH_OPTIONS
			 " -p %u -l %s -s -- %.*s sftp",
			 key, dest->port ? dest->port : 22, dest->user ? dest->user : "root",
			 (int)strlen(dest->host) - 2 * brackets, dest->host + brackets);
}

/* The same goes for this person's variables. */
static void set_environment(const struct profile *profile, const struct secrets *secrets)
{
	static const char *const foreign[] = {"RESTIC_", "AWS_", "MINIO_", "B2_", "AZURE_", "SMB_"};
	for (char **e = environ; *e;) {
		char *name = xstrndup(*e, strcspn(*e, "="));
		bool goes = false;
		for (size_t i = 0; i < sizeof foreign / sizeof *foreign; i++)
			goes = goes || (starts_with(name, foreign[i]) && getenv(name));
		e = goes && unsetenv(name) == 0 ? environ : e + 1;
		free(name);
	}
	char *text = files_backup_environment(profile, secrets);
	destination_setenv(text);
	secret_forget(text);
	unsetenv("RESTIC_CACERT");
}

static int restic(const struct trial *trial, struct run *r, const char *const *words)
{
	struct argv argv = ARGV_NULL;
	argv_extend(&argv, RUN_ARGV("restic", "--no-cache"));
	if (trial->ssh)
		argv_pair(&argv, "-o", "%s", trial->ssh);
	if (trial->cacert)
		argv_pair(&argv, "--cacert", "%s", trial->cacert);
	argv_extend(&argv, words);
	run_free(r);
	*r = (struct run){
		.argv = (const char *const *)argv.word, .seconds = SECONDS, .stop = &await_cancelled, .grace = 5};
	int result = run(r);
	r->argv = NULL;
	argv_free(&argv);
	return result;
}

/* Its first line has the cause; the later ones only follow from it. */
static char *explain(const struct run *r)
{
	static const struct {
		const char *sign, *hint;
	} hints[] = {
		{"wrong password", "the repository was made with other secrets"},
		{"unknown authority", "name the server's certificate by 'cacert = FILE' in [backup]"},
		{"x509:", "the certificate must be valid, and list this name or address as a subjectAltName"},
		{"Permission denied (", "add ssh-public from the secrets to that user's authorized_keys"},
		{"(401)", "check RESTIC_REST_USERNAME and RESTIC_REST_PASSWORD in the secrets"},
	};
	json_object *error = json_tokener_parse(r->errors);
	const char *said = json_string(error, "message"), *hint = NULL;
	said = *said ? said : *r->errors ? r->errors : r->reason;
	const char *retry = strstr(said, "retrying after "), *cause = retry ? strstr(retry, ": ") : NULL;
	said = cause ? cause + 2 : said;
	char *line = xstrndup(said, strcspn(said, "\r\n"));
	for (size_t i = 0; i < sizeof hints / sizeof *hints && !hint; i++)
		hint = strstr(line, hints[i].sign) ? hints[i].hint : NULL;
	char *text = xasprintf("%s%s%s", line, hint ? "; " : "", hint ? hint : "");
	free(line);
	json_object_put(error);
	return text;
}

/* Before version 0.17 it has no status of its own for that. */
static bool is_missing(const struct run *r)
{
	return r->status == 10 ||
	       (r->status == 1 && strstr(r->errors, "Is there a repository") && !strstr(r->errors, "Access Key") &&
		(strstr(r->errors, "not exist") || strstr(r->errors, "no such file")));
}

/* Listing takes a lock, which is a file that is written and removed. */
static void try_repository(struct backup_answer *answer, const struct trial *trial)
{
	struct run r = {0};
	int result = restic(trial, &r, RUN_ARGV("snapshots", "--json", "--host", trial->profile->name));
	char file[65];
	if (failure_of_listing(r.errors, file))
		result = -1;
	bool none = is_missing(&r);
	json_object *list = result == 0 ? json_tokener_parse(r.output) : NULL;
	size_t count = json_object_is_type(list, json_type_array) ? json_object_array_length(list) : 0;
	json_object_put(list);
	if (result == 0)
		answer->said =
			xasprintf("the repository can be read and written, and has %zu snapshot%s of this cluster",
				  count, count == 1 ? "" : "s");
	else if (none && trial->profile->restore != RESTORE_NEVER)
		answer->said = xasprintf("there is no repository to restore from; none is made while the profile has "
					 "'restore = %s'",
					 trial->profile->restore_date ? trial->profile->restore_date : "latest");
	else if (none && (result = restic(trial, &r, RUN_ARGV("init", "--repository-version", "2"))) == 0)
		answer->said = xstrdup("there was no repository, so an empty one was made");
	else
		answer->said = explain(&r);
	answer->works = result == 0;
	run_free(&r);
}

void check_backup_try(struct backup_answer *answer, const struct profile *profile, const struct secrets *secrets)
{
	struct trial trial = {.profile = profile};
	struct report why = REPORT_NULL;
	await_catch_signals();
	set_environment(profile, secrets);
	destination_parse(&trial.dest, profile->backup_to);
	if (trial.dest.kind == DEST_REST && getenv("RESTIC_REST_USERNAME")) /* restic reads that since 0.17 */
		destination_set_rest_url(trial.dest.name);
	if (secrets->backup_cacert)
		trial.cacert = keep(secrets->backup_cacert);
	if (trial.dest.kind == DEST_SFTP) {
		trial.key = keep(secrets->cluster_ssh_private);
		trial.ssh = ssh_option(&trial.dest, trial.key);
	}
	if (destination_is_share(&trial.dest) && destination_mount(&trial.dest, false, &why) < 0)
		*answer = (struct backup_answer){.said = xstrdup(why.messages[0].text)};
	else
		try_repository(answer, &trial);
	report_free(&why);
	destination_free(&trial.dest);
	free(trial.key);
	free(trial.cacert);
	free(trial.ssh);
}
