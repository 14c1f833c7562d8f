/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "recovery_medium.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "plan/cluster/outside.h"
#include "plan/node/files.h"
#include "plan/node/medium_areas.h"
#include "plan/node/recovery_record.h"
#include "plan/profile/profile_edit.h"
#include "ringlet/apply/revision.h"
#include "ringlet/media/node_cpio.h"
#include "ringlet/media/secrets_make.h"
#include "ringlet/media/stamp.h"
#include "seal.h"
#include "sys/os/password.h"
#include "sys/os/publish.h"

#define ASK_SECONDS 20
#define FILE_LIMIT 4096

/* --- making ------------------------------------------------------------------------------- */

struct making {
	struct connection *conn;
	const char *base;
	struct iso_areas areas;
	char *passphrase, *path, *addresses;
	int64_t made;
	bool answers[NODES_MAX];
	int told; /* nodes that know of the medium */
};

/* Standard input may be a socket, which cannot be opened by a path. */
static char *read_input(void)
{
	char *text = xcalloc(FILE_LIMIT + 1, 1);
	text[fread(text, 1, FILE_LIMIT, stdin)] = '\0';
	return text;
}

/* Returns the first line, for secret_forget(); NULL with a report. */
static char *read_passphrase(const char *path, struct report *report)
{
	int result;
	char *text = strcmp(path, "-") == 0 ? read_input() : load_stored_text(path, FILE_LIMIT, &result, report);
	const char *line = text ? text + strspn(text, " \t\r\n") : NULL;
	char *passphrase = line ? xstrndup(line, trimmed_length(line, strcspn(line, "\n"))) : NULL;
	secret_forget(text);
	return passphrase;
}

static int choose_passphrase(struct making *m, const char *file, struct report *report)
{
	struct password made;
	if (!file && password_make(&made, "", report) < 0)
		return -1;
	m->passphrase = file ? read_passphrase(file, report) : xstrdup(made.clear);
	const char *wrong = m->passphrase ? seal_passphrase_error(m->passphrase) : NULL;
	if (wrong)
		report_error(report, NULL, "%s", wrong);
	return wrong || !m->passphrase;
}

/* The medium's own ringlet has to read this profile and these secrets. */
static int check_base(struct making *m, struct report *report)
{
	int result = m->base ? iso_areas_find(&m->areas, m->base, report) : 1;
	if (result != 0)
		return result;
	if (strcmp(m->areas.version, RINGLET_VERSION) != 0 || !strstr(m->areas.sums, RECOVERY_TOOLS))
		return -report_error(report, m->base,
				     "is of release %s, but a recovery medium needs the base ISO that came with this "
				     "ringlet " RINGLET_VERSION,
				     m->areas.version);
	return iso_files_check(&m->areas, m->base, &(size_t){0}, &(uint64_t){0}, report);
}

/* Returns the addresses that a node has kept, to be freed, and notes who answers. */
static char *ask_nodes(struct making *m)
{
	char *addresses = xstrdup("");
	for (int node = 1; node <= m->conn->loaded.cluster.n; node++) {
		struct run r = {.seconds = ASK_SECONDS};
		if (node_ssh_run(&m->conn->ssh, node, RUN_ARGV("cat", ADDRESSES_FILE), &r) == 0 &&
		    r.output_length > strlen(addresses)) {
			free(addresses);
			addresses = xstrdup(r.output);
		}
		m->answers[node - 1] = node_ssh_answered(&r);
		run_free(&r);
	}
	return addresses;
}

/* Unlike the nodes' copy it has root's password, if the secrets do: whoever recovers may have nothing else. */
static struct json_object *gather_content(struct making *m, struct report *report)
{
	const struct profile *profile = &m->conn->loaded.profile;
	char *private_key, *public_key;
	if (secrets_make_ssh_key(&private_key, &public_key, report) < 0)
		return NULL;
	struct json_object *content = json_object_new_object();
	char *text = profile_after_installation(profile);
	m->addresses = ask_nodes(m);
	json_put_string(content, "profile", text);
	json_put_string(content, "secrets", m->conn->secrets.text);
	json_object_object_add(content, "files", stored_files(profile, &m->conn->secrets));
	json_put_string(content, "addresses", m->addresses);
	json_put_string(content, "key", private_key);
	json_put_string(content, "public", public_key);
	secret_forget(private_key);
	free(public_key);
	free(text);
	return content;
}

static int write_iso(struct making *m, const char *folder, struct report *report)
{
	const struct cluster *cluster = &m->conn->loaded.cluster;
	if (make_folders(folder) < 0)
		return report_error(report, folder, "cannot be created: %s", strerror(errno));
	struct json_object *content = gather_content(m, report);
	if (!content)
		return -1;
	struct json_object *envelope = json_object_new_object();
	json_put_string(envelope, "cluster", cluster->profile->name);
	json_put_number(envelope, "made", m->made);
	json_put_string(envelope, "version", RINGLET_VERSION);
	json_put_string(envelope, "medium", m->areas.sums_digest);
	int result = seal_close(envelope, content, m->passphrase, report);
	json_object_put(content);
	char *text = json_text(envelope);
	m->path = xasprintf("%s/%s-recovery.iso", folder, cluster->profile->name);
	if (result == 0)
		result = stamp_recovery(cluster, text, m->base, m->path, report);
	free(text);
	return result;
}

static void tell_nodes(struct making *m, struct report *report)
{
	const struct connection *conn = m->conn;
	struct file_list files;
	node_files(&files, &conn->loaded.cluster, &conn->secrets, 1, NULL);
	char *record = recovery_record(&conn->loaded.profile, file_find(&files, FILES_SUMS)->content, m->addresses);
	for (int node = 1; node <= conn->loaded.cluster.n; node++) {
		const bool told = m->answers[node - 1] &&
				  node_ssh_put(&conn->ssh, node, RECOVERY_RECORD, record, strlen(record), NULL) == 0;
		m->told += told;
		if (!told)
			report_warning(report, node_ssh_name(&conn->ssh, node),
				       "was not reached, so its status cannot say when this medium is outdated");
	}
	free(record);
	file_list_free(&files);
}

static void say_made(const struct making *m, const struct recovery_options *options)
{
	const uint64_t size = (uint64_t)path_stat("%s", m->path).st_size;
	if (options->json) {
		struct json_object *o = json_object_new_object();
		json_put_string(o, "cluster", m->conn->loaded.profile.name);
		json_put_string(o, "path", m->path);
		json_put_number(o, "size", (int64_t)size);
		json_put_string(o, "passphrase", options->passphrase_file ? NULL : m->passphrase);
		json_put_number(o, "nodes_told", m->told);
		json_print(o);
		return;
	}
	printf("%s  %s\n\n", m->path, size_text(size).s);
	if (!options->passphrase_file)
		printf("Write its passphrase down now, with the dots. It is stored nowhere:\n\n  %s\n\n",
		       m->passphrase);
	puts("Write the ISO to a USB stick (cp FILE /dev/sdX; sync). Keep stick and passphrase off site, and\n"
	     "apart from each other. With them and the backups, any servers become this cluster again.");
}

static int check_cluster(const struct connection *conn, struct report *report)
{
	const struct profile *profile = &conn->loaded.profile;
	if (!profile->backup_to)
		return -report_error(report, NULL, "cluster %s has no backups to recover from; set them up first",
				     profile->name);
	if (conn->rotation != ROTATION_NONE)
		return -report_error(report, NULL, "the secrets are being rotated; end that first: ringlet apply %s",
				     profile->path);
	return 0;
}

int recovery_medium_make(struct connection *conn, const struct recovery_options *options)
{
	struct report *report = &conn->report;
	struct making m = {conn, .made = time(NULL)};
	int result = check_cluster(conn, report);
	if (result == 0)
		result = choose_passphrase(&m, options->passphrase_file, report);
	if (result == 0) {
		m.base = iso_base(options->base, report);
		result = check_base(&m, report);
	}
	if (result == 0)
		result = write_iso(&m, options->folder, report);
	if (result == 0) {
		tell_nodes(&m, report);
		say_made(&m, options);
	}
	iso_areas_free(&m.areas);
	secret_forget(m.passphrase);
	free(m.addresses);
	free(m.path);
	return result;
}

/* --- reading ------------------------------------------------------------------------------ */

struct json_object *recovery_envelope(const char *area, size_t length)
{
	char *text = node_cpio_read_single(area, length, RECOVERY_ENVELOPE);
	struct json_object *envelope = text ? json_tokener_parse(text) : NULL;
	free(text);
	return envelope;
}

struct json_object *recovery_medium_read(const char *iso, struct report *report)
{
	struct iso_areas areas;
	size_t length;
	const bool known = iso_areas_find(&areas, iso, report) == 0;
	char *area = known ? iso_file_read(iso, iso_area_kind[AREA_PLAN].name, &length) : NULL;
	struct json_object *envelope = area ? recovery_envelope(area, length) : NULL;
	iso_areas_free(&areas);
	free(area);
	if (json_int(envelope, "format") == SEAL_FORMAT)
		return envelope;
	if (json_int(envelope, "format") > SEAL_FORMAT)
		report_error(report, iso, "was made by the later release %s; open it with that one",
			     json_string(envelope, "version"));
	else if (known)
		report_error(report, iso, "is no recovery medium, or a damaged one; 'ringlet inspect' says which");
	json_object_put(envelope);
	return NULL;
}

static int put(const char *folder, const char *name, const char *suffix, const char *text, struct report *report)
{
	char *flat = stored_file_name(name);
	const int result =
		publish_with_folders(path_format("%s/%s%s", folder, flat, suffix).s, text, strlen(text), 0600, report);
	free(flat);
	return result;
}

int recovery_unpack(struct json_object *content, const char *profile, const char *name, const char *folder,
		    struct report *report)
{
	struct json_object *files = json_member(content, "files", json_type_object);
	json_object_iter it;
	if (files)
		json_object_object_foreachC (files, it)
			if (put(folder, it.key, "", json_string(files, it.key), report) < 0)
				return -1;
	return put(folder, name, ".conf", profile, report) |
	       put(folder, name, ".secrets", json_string(content, "secrets"), report);
}
