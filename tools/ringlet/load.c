/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "load.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/auxv.h>
#include <unistd.h>

#include "base/decode.h"
#include "base/read_file.h"
#include "base/suggest.h"
#include "base/text.h"
#include "commands.h"
#include "plan/cluster/cluster_check.h"

bool wants_colour(FILE *stream)
{
	const char *no = getenv("NO_COLOR");
	return isatty(fileno(stream)) && !(no && *no);
}

int message_line(const struct message *message)
{
	const char *colon = message->where ? strrchr(message->where, ':') : NULL;
	uint64_t line;
	return colon && num_parse(colon + 1, 1, INT_MAX, &line) ? (int)line : 0;
}

/* The profile is checked in two passes, but a person reads the messages along with the file, from top to bottom. */
static void sort_by_line(struct report *report)
{
	for (size_t i = 1; i < report->count; i++) {
		struct message m = report->messages[i];
		unsigned line = (unsigned)message_line(&m) - 1; /* a message about no line goes to the end */
		size_t k = i;
		for (; k > 0 && (unsigned)message_line(&report->messages[k - 1]) - 1 > line; k--)
			report->messages[k] = report->messages[k - 1];
		report->messages[k] = m;
	}
}

char *load_file(const char *path, size_t *length, size_t limit, int *result, struct report *report)
{
	char *text = read_file(path, length, limit);
	*result = text ? 0 : errno == EFBIG ? 1 : -1;
	if (*result > 0)
		report_error(report, path, "is too large; the limit is %s", size_text(limit).s);
	else if (*result < 0)
		report_error(report, path, "cannot be read: %s", strerror(errno));
	return text;
}

char *load_stored_text(const char *path, size_t limit, int *result, struct report *report)
{
	struct text_error wrong;
	char *text = text_read(path, limit, AS_STORED, &wrong);
	*result = 0;
	if (!text) {
		*result = errno == EFBIG || errno == EILSEQ ? 1 : -1;
		text_error_report(&wrong, path, report);
	}
	return text;
}

#define ZONES "/usr/share/zoneinfo"

/* Finds the names in tzdata.zi: "Z Europe/Berlin 0:53:28 ..." and "L Europe/Rome Europe/Vatican". Ends in NULL. */
const char **load_zones(char **zi)
{
	const char **names = NULL;
	size_t count = 0;
	char *rest = *zi = read_file(ZONES "/tzdata.zi", NULL, 1 << 22);
	for (char *line; (line = strsep(&rest, "\n"));) {
		char *kind = strsep(&line, " "), *first = strsep(&line, " "), *second = strsep(&line, " ");
		const char *name = strcmp(kind, "Z") == 0 ? first : strcmp(kind, "L") == 0 ? second : NULL;
		if (!name)
			continue;
		names = xrealloc(names, (count + 2) * sizeof *names);
		names[count++] = name;
		names[count] = NULL;
	}
	return names;
}

/* Warns of a time zone that this machine does not know. Without a list of time zones it says nothing. */
static void check_zone(const struct profile *profile, struct report *report)
{
	if (!profile->timezone_line || access(ZONES "/Europe", F_OK) != 0)
		return;
	if (path_exists(ZONES "/%s", profile->timezone))
		return;
	char *zi;
	const char **names = load_zones(&zi);
	const char *near = names ? suggest(profile->timezone, names) : NULL;
	profile_say(profile, report, SEVERITY_WARNING, profile->timezone_line,
		    "this machine does not know the timezone '%s'%s%s%s", profile->timezone,
		    near ? "; did you mean '" : "", near ? near : "", near ? "'?" : "");
	free(names);
	free(zi);
}

struct path beside_profile(const struct profile *profile, const char *suffix)
{
	size_t length = strlen(profile->path);
	if (ends_with(profile->path, ".conf"))
		length -= strlen(".conf");
	return path_format("%.*s%s", (int)length, profile->path, suffix);
}

struct path secrets_store_path(const struct profile *profile)
{
	return beside_profile(profile, ".secrets");
}

static int plan(struct loaded *loaded, int read, const char *cluster_id)
{
	if (read != 0 && !*loaded->profile.text)
		return -1;
	check_zone(&loaded->profile, &loaded->report);
	int planned = cluster_plan(&loaded->cluster, &loaded->profile, cluster_id, &loaded->report);
	if (cluster_check_servers(&loaded->profile, &loaded->report) < 0)
		planned = -1;
	cluster_check_vlan_lines(&loaded->profile, access(secrets_store_path(&loaded->profile).s, F_OK) == 0,
				 &loaded->report);
	sort_by_line(&loaded->report);
	return read == 0 && planned == 0 && !loaded->report.errors ? 0 : -1;
}

int load_profile(struct loaded *loaded, const char *path, const char *cluster_id)
{
	*loaded = (struct loaded){.report = REPORT_NULL};
	return plan(loaded, profile_read(&loaded->profile, path, &loaded->report), cluster_id);
}

int load_profile_text(struct loaded *loaded, const char *path, const char *text, const char *cluster_id)
{
	*loaded = (struct loaded){.report = REPORT_NULL};
	return plan(loaded, profile_read_text(&loaded->profile, path, text, &loaded->report), cluster_id);
}

int load_or_say(struct loaded *loaded, const char *path, const char *cluster_id)
{
	int status = load_profile(loaded, path, cluster_id);
	report_print(&loaded->report, stderr, wants_colour(stderr));
	return status == 0 ? EXIT_FINE : EXIT_REFUSED;
}

const struct cluster_node *node_named(const struct cluster *cluster, const char *name, struct report *report)
{
	const struct cluster_node *node = cluster_find(cluster, name);
	struct text all = TEXT_NULL;
	if (node)
		return node;
	for (int i = 0; i < cluster->n; i++)
		text_add(&all, "%s%s", i == 0 ? "" : i == cluster->n - 1 ? " and " : ", ", cluster->node[i].name);
	report_error(report, cluster->profile->path, "cluster %s has no node '%s'; there are %s",
		     cluster->profile->name, name, all.s);
	text_free(&all);
	return NULL;
}

int check_disk_size(const struct profile *profile, uint64_t size, struct report *report)
{
	bool small = size < profile->disk_min_size, large = profile->disk_max_size && size > profile->disk_max_size;
	if (size == 0 || (!small && !large))
		return 0;
	report_error(report, "--disk-size",
		     "%s is %s than the profile's %s-size of %s; the installer would refuse such a disk",
		     size_text(size).s, small ? "less" : "more", small ? "min" : "max",
		     size_text(small ? profile->disk_min_size : profile->disk_max_size).s);
	return 1;
}

int say_and_end(struct report *report, int result)
{
	fflush(stdout);
	report_print(report, stderr, wants_colour(stderr));
	report_free(report);
	return result == 0 ? EXIT_FINE : result > 0 ? EXIT_REFUSED : EXIT_TROUBLE;
}

char *own_folder(void)
{
	/* Not /proc/self/exe: a chroot may have no /proc. NOLINTNEXTLINE(performance-no-int-to-ptr) */
	char *self = realpath((const char *)getauxval(AT_EXECFN), NULL), *folder = folder_of(self ? self : "");
	free(self);
	return folder;
}

bool is_installed(void)
{
	char *folder = own_folder();
	bool installed = strcmp(folder, "/usr/bin") == 0 || strcmp(folder, "/usr/local/bin") == 0;
	free(folder);
	return installed;
}

const char *own_file(const char *in_source, const char *in_package)
{
	return is_installed() && access(in_source, R_OK) < 0 && access(in_package, R_OK) == 0 ? in_package : in_source;
}

void load_free(struct loaded *loaded)
{
	report_free(&loaded->report);
	profile_free(&loaded->profile);
}
