/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "release.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/program.h"
#include "ringlet/load.h"

#define DEB "/var/lib/ringlet/ringlet-node.deb" /* on a node, until it is installed */
#define DEB_SIZE_MAX (64 << 20)
/*
 * Nodes install no recommended packages by themselves. A node that is older than this one gets those that it
 * recommends, as a new node has them: the page in the browser needs some. It also gets the processors'
 * microcode, unless its sources have nothing that is not free.
 */
#define RECOMMENDED                                                                                                    \
	"$(dpkg-query -W ringlet-node >/dev/null 2>&1 || { dpkg-deb -f " DEB " Recommends | tr -d ,; "                 \
	"apt-cache pkgnames amd64-microcode; apt-cache pkgnames intel-microcode; })"
#define INSTALL "--allow-downgrades --no-remove install " DEB " " RECOMMENDED
/* apt takes a package of the installed version for the installed one, unless it gets this option. */
#define REINSTALL "--reinstall "

/* --- the package ------------------------------------------------------------------------------------------ */

int release_find(struct release *release, struct report *report)
{
	const char *version = program_build();
	char *built = xasprintf("build/deb/ringlet-node_%s_amd64.deb", version);
	char *packaged = xasprintf("/usr/share/ringlet/ringlet-node_%s_amd64.deb", version);
	const char *path = own_file(built, packaged);
	int result = 0;
	*release = (struct release){.version = version};
	if (access(path, F_OK) == 0)
		release->deb.s = load_file(path, &release->deb.length, DEB_SIZE_MAX, &result, report);
	else
		report_add(report, SEVERITY_NOTE, NULL, "the nodes keep their release, because there is no %s. %s",
			   is_installed() ? packaged : built,
			   is_installed() ? "The package ringlet-media of this version has it" : "'make iso' makes it");
	free(packaged);
	free(built);
	return result == 0 ? 0 : -1;
}

void release_free(struct release *release)
{
	free(release->deb.s);
	*release = (struct release){0};
}

/* --- asking a node ------------------------------------------------------------------------------------------ */

/*
 * Standard input is the package. Answers with lines: "begun" if a change was cut off; the version that is there;
 * "same", "newer", "older", "rebuilt" (this version with another checksum) or "partial" (dpkg has not finished); then
 * what apt would install with it. apt may have no list of packages yet, or an old one.
 */
static const char question[] =
	"f=" DEB "; mkdir -p ${f%/*}; cat >$f; trap 'rm $f' EXIT\n"
	"if [ -e " NODE_CHANGING " ]; then echo begun; else echo; fi\n"
	"set -- $(dpkg-query -W -f='${db:Status-Status} ${Version} ${Ringlet-Checksum}' ringlet-node 2>/dev/null)\n"
	"case ${1-} in not-installed | config-files) set -- ;; esac\n"
	"state=${1-installed} has=${2-} sum=${3-} again=\n"
	"if [ -s $f ] && dpkg --compare-versions \"$has\" gt \"$new\"; then order=newer\n"
	"elif [ $state != installed ]; then order=partial\n"
	"elif [ ! -s $f ]; then order=same\n"
	"elif [ \"$has\" != \"$new\" ]; then order=older\n"
	"elif [ \"$sum\" = \"$(dpkg-deb -f $f Ringlet-Checksum)\" ]; then order=same\n"
	"else order=rebuilt again=" REINSTALL "; fi\n"
	"echo \"$has\"; echo $order\n"
	"if [ ! -s $f ] || [ $order = same ] || [ $order$downgrade = newer0 ]; then exit 0; fi\n"
	"try() { said=$(apt-get -s $again " INSTALL " 2>&1); }\n"
	"try || { apt-get -q update >/dev/null 2>&1; try; } ||\n"
	"	{ echo \"$(echo \"$said\" | " NODE_APT_ERROR
	"). To bring only the profile, add --keep-release\" >&2; exit 1; }\n"
	"echo \"$said\" | sed -n '/^Inst ringlet-node /d; s/^Inst \\([^ ]*\\) \\[.*/-\\1/p; t; "
	"s/^Inst \\([^ ]*\\) .*/+\\1/p'";

/*
 * The release that a version of the package belongs to, for the caller to free. Release 0.1.0 had no package, and that
 * of 0.2.0 still has the version 0.1.0.
 */
static char *release_name(const char *version)
{
	if (!*version)
		return xstrdup("0.1.0");
	if (strcmp(version, "0.1.0") == 0 || starts_with(version, "0.1.0+"))
		return xasprintf("0.2.0 (package %s)", version);
	return xstrdup(version);
}

/* The reasons for which a node that keeps its package cannot take the new files. 0; 1 with a report. */
static int check_kept(const struct release_node *node, const char *name, struct report *report)
{
	static const char remedy[] = "leave out --keep-release, or run 'make iso', which makes its package";
	if (node->partial)
		report_error(report, name, "has only a part of ringlet-node %s. Bring this release to it: %s",
			     node->has, remedy);
	else if (!*node->has)
		report_error(report, name,
			     "has release 0.1.0, which lacks what the new files name. They can only come together "
			     "with the new release: %s",
			     remedy);
	return node->partial || !*node->has;
}

int release_look(struct release_node *node, const struct release *release, const struct node_ssh *ssh, int number,
		 bool downgrade, struct report *report)
{
	const struct node_walk walk = {.ssh = ssh};
	const char *name = ssh->cluster->node[number - 1].name;
	char *answer, *line = xasprintf("new='%s' downgrade=%d\n%s", release->version ? release->version : "",
					downgrade, question);
	int result = node_ask(&walk, number, line, &release->deb, &answer, report);
	char *rest = answer, *begun = strsep(&rest, "\n"), *has = strsep(&rest, "\n"), *order = strsep(&rest, "\n");
	free(line);
	if (result == 0 && !rest)
		result = report_error(report, name, "does not say which release it has");
	else if (result == 0) {
		*node = (struct release_node){.has = xstrdup(has),
					      .comes = release->deb.length > 0 && strcmp(order, "same") != 0,
					      .rebuilt = strcmp(order, "rebuilt") == 0,
					      .partial = strcmp(order, "partial") == 0,
					      .begun = *begun,
					      .restarts = *begun || strchr(rest, '-') == rest || strstr(rest, "\n-"),
					      .with = xstrdup(rest)};
		if (strcmp(order, "newer") == 0 && !downgrade) {
			report_error(report, name,
				     "has the newer release %s. Use the ringlet of that release, or add --downgrade to "
				     "go back to %s, or --keep-release",
				     has, release->version);
			result = 1;
		} else if (!node->comes) {
			result = check_kept(node, name, report);
		}
	}
	free(answer);
	return result;
}

void release_node_free(struct release_node *node)
{
	free(node->has);
	free(node->with);
	*node = (struct release_node){0};
}

char *release_words(const struct release_node *node, const struct release *release)
{
	struct text text = TEXT_NULL;
	if (node->comes) {
		char *old = node->rebuilt ? xstrdup("another build of that version") : release_name(node->has);
		text_add(&text, "%s instead of %s%s", release->version, node->partial ? "a partly installed " : "",
			 old);
		free(old);
		for (const char *at = node->with, *end; (end = strchr(at, '\n')); at = end + 1)
			text_add(&text, "%s%.*s", at == node->with ? ", with " : " ", (int)(end - at - 1), at + 1);
	} else if (node->begun) {
		text_add(&text, "a change was cut off, and goes on");
	}
	return text_take(&text);
}

/* --- installing ---------------------------------------------------------------------------------------------- */

int release_download(const struct node_walk *walk, int number, const struct release_node *node,
		     const struct release *release, struct report *report)
{
	const char *words = node->rebuilt ? "--download-only " REINSTALL INSTALL : "--download-only " INSTALL;
	int result = node_do(walk, number, "cat >" DEB, &release->deb, report);
	return result == 0 ? node_apt(walk, number, words, report) : result;
}

int release_install(const struct node_walk *walk, int number, const struct release_node *node, struct report *report)
{
	node_say(walk, number, "gets its release");
	int result = node_apt(walk, number, node->rebuilt ? REINSTALL INSTALL : INSTALL, report);
	return result == 0 ? node_do(walk, number, "rm " DEB " && apt-get clean", NULL, report) : result;
}
