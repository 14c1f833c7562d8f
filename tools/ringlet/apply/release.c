/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "release.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/argv.h"
#include "base/program.h"
#include "plan/cluster/oldest_release.h"
#include "plan/node/files.h"
#include "ringlet/load.h"

#define DEB "ringlet-node_%s_amd64.deb"
#define DEB_SIZE_MAX (64 << 20)

/* --- the package ------------------------------------------------------------------------------------------ */

/* Below the current folder, beside this program, or from ringlet-media. */
static struct path find_package(const char *version)
{
	char *folder = own_folder();
	struct path path = path_format("build/deb/" DEB, version);
	if (access(path.s, F_OK) < 0)
		path = is_installed() ? path_format("/usr/share/ringlet/" DEB, version)
				      : path_format("%s/deb/" DEB, folder, version);
	free(folder);
	return path;
}

int release_find(struct release *release, struct report *report)
{
	const struct path path = find_package(release->version = program_build());
	int result = 0;
	if (access(path.s, F_OK) == 0)
		release->deb.s = load_file(path.s, &release->deb.length, DEB_SIZE_MAX, &result, report);
	else if (node_ssh_self())
		release->missing = xstrdup("only a base ISO has that. Upload the newest one, and install its release");
	else
		release->missing = xasprintf("there is no %s. %s", path.s,
					     is_installed() ? "The package ringlet-media of this version has it"
							    : "'make iso' makes it");
	return result == 0 ? 0 : -1;
}

void release_free(struct release *release)
{
	free(release->deb.s);
	free(release->missing);
	*release = (struct release){0};
}

/* --- asking a node ------------------------------------------------------------------------------------------ */

/* The values of all lines with this key, each behind a blank. For the caller to free. */
static char *values_of(const char *answer, const char *key)
{
	struct text values = TEXT_NULL;
	size_t length = strlen(key);
	for (const char *at = answer, *end; (end = strchr(at, '\n')); at = end + 1)
		if (starts_with(at, key) && at[length] == ' ' && at + length + 1 < end)
			text_add(&values, "%.*s", (int)(end - at - (ptrdiff_t)length), at + length);
	return text_take(&values);
}

/* value NULL: any. */
static bool says(const char *answer, const char *key, const char *value)
{
	char *values = values_of(answer, key);
	bool so = *values && (!value || strcmp(values + 1, value) == 0);
	free(values);
	return so;
}

static void take_release(struct apply_release *node, const struct release *release, const char *answer)
{
	char *version = values_of(answer, "version");
	*node = (struct apply_release){.has = xstrdup(*version ? version + 1 : ""),
				       .carried = says(answer, "carried", NULL),
				       .partial = !says(answer, "state", "installed"),
				       .begun = says(answer, "begun", NULL),
				       .also = xstrdup(""),
				       .with = xstrdup("")};
	node->comes = node->carried && !release->keep;
	node->rebuilt = node->comes && !node->partial && strcmp(node->has, release->version) == 0;
	node->initramfs = node->comes && says(answer, "initramfs", NULL);
	free(version);
}

/* 0; 1 with a report. */
static int validate(const struct apply_release *node, const struct release *release, bool newer, const char *name,
		    struct report *report)
{
	const char *remedy = release->missing ? release->missing : "leave out --keep-release";
	if (release_refuse_old(node->has, name, report))
		return 1;
	if (node->comes && newer && !release->downgrade)
		report_error(report, name,
			     "has the newer release %s. Use the ringlet of that release, or add --downgrade to go back "
			     "to %s, or --keep-release",
			     node->has, release->version);
	else if (!node->comes && node->partial)
		report_error(report, name, "has only a part of ringlet-node %s, so it needs this release: %s",
			     node->has, remedy);
	else if (release->missing && strcmp(node->has, release->version) != 0 && !release->keep)
		report_error(report, name, "has ringlet-node %s, so this ringlet needs its own package, but %s",
			     node->has, release->missing);
	else
		return 0;
	return 1;
}

int release_probe(struct apply_node *node, const struct release *release, const struct node_ssh *ssh,
		  struct report *report)
{
	char *answer;
	int result = node_ssh_output(ssh, node->node->number, NODE_SCRIPT(probe, "release", release->version),
				     &release->deb, &answer, report);
	take_release(&node->release, release, answer);
	if (result == 0)
		result = validate(&node->release, release, says(answer, "newer", NULL), node->node->name, report);
	free(answer);
	return result;
}

int release_check_nodes(const struct node_ssh *ssh, struct report *report)
{
	int result = 0;
	for (int node = 1; node <= ssh->cluster->n; node++) {
		char *answer = NULL;
		if (!node_ssh_is_absent(ssh, node) &&
		    node_ssh_output(ssh, node, NODE_SCRIPT(probe, "installed"), NULL, &answer, NULL) == 0) {
			char *version = values_of(answer, "version");
			result |= release_refuse_old(*version ? version + 1 : "", node_ssh_name(ssh, node), report);
			free(version);
		}
		free(answer);
	}
	return result;
}

/*
 * apt takes a package of the installed version for the installed one, unless it is told to reinstall. With a new
 * package it would renew all installed ones of the same source, which nothing demands, and for which the node would
 * restart.
 */
static const char *const *add_apt_words(struct argv *argv, const struct apply_release *node)
{
	argv_extend(argv, RUN_ARGV("-c", APPLY_APT, "-o", "APT::Get::Upgrade-By-Source-Package=false"));
	if (node->rebuilt)
		argv_add(argv, "--reinstall");
	argv_extend(argv, RUN_ARGV("--allow-downgrades", "--no-remove", "install", APPLY_DEB));
	for (const char *blank = node->also; (blank = strchr(blank, ' ')); blank++)
		argv_add(argv, "%.*s", (int)strcspn(blank + 1, " "), blank + 1);
	return (const char *const *)argv->word;
}

int release_probe_packages(struct apply_node *node, const struct node_ssh *ssh, struct report *report)
{
	const struct file *proxy = file_find(&node->next, PROXY_APT);
	struct apply_release *release = &node->release;
	if (!release->comes)
		return 0;
	const struct text *conf = proxy ? &(struct text){.s = proxy->content, .length = proxy->length} : NULL;
	struct argv argv = ARGV_NULL;
	char *answer;
	argv_extend(&argv, NODE_SCRIPT(probe, "along"));
	int result = node_ssh_output(ssh, node->node->number, add_apt_words(&argv, release), conf, &answer, report);
	if (result < 0)
		report_add(report, SEVERITY_NOTE, NULL, "to bring only the profile, add --keep-release");
	free(release->also);
	free(release->with);
	release->also = values_of(answer, "also");
	release->with = values_of(answer, "with");
	release->renews = says(answer, "renews", NULL);
	free(answer);
	argv_free(&argv);
	return result;
}

int release_install(const struct rollout *rollout, const struct apply_node *node, bool only_download,
		    struct report *report)
{
	struct argv argv = ARGV_NULL;
	if (only_download)
		argv_add(&argv, "--download-only");
	int result = node_apt(rollout, node->node->number, add_apt_words(&argv, &node->release), report);
	argv_free(&argv);
	return result;
}
