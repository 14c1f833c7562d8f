/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_LOAD_H
#define RINGLET_LOAD_H

/* Reads a profile and plans its cluster: most commands begin so. */

#include "base/read_file.h"
#include "plan/cluster/cluster.h"

struct loaded {
	struct profile profile;
	struct cluster cluster;
	struct report report;
};

/* Prints nothing. 0; -1: the report has errors. */
int load_profile(struct loaded *loaded, const char *path, const char *cluster_id);

/* Does the same with another text in place of the file's. */
int load_profile_text(struct loaded *loaded, const char *path, const char *text, const char *cluster_id);

/* Does as load_profile(), and prints the report to standard error. 0; otherwise the exit status. */
int load_or_say(struct loaded *loaded, const char *path, const char *cluster_id);

/*
 * Reads a file that a person named, or made. NULL, and the report says why: *result is 1 if the file has more than
 * limit bytes, and -1 if it cannot be read.
 */
char *load_file(const char *path, size_t *length, size_t limit, int *result, struct report *report);
/*
 * Likewise for text that Ringlet wrote, and that a person may have saved again (base/decode.h). 1 also: it is no text.
 */
char *load_stored_text(const char *path, size_t limit, int *result, struct report *report);

/* The path of a file that belongs to the profile: its own, with this suffix instead of .conf. */
struct path beside_profile(const struct profile *profile, const char *suffix);
/* The path of the secrets: the profile's, with .secrets instead of .conf. */
struct path secrets_store_path(const struct profile *profile);

/* This machine's time zones, up to NULL; NULL: it has no list. They point into *zi. Both are to be freed. */
const char **load_zones(char **zi);

/* Finds a node by name or number, like cluster_find(). If there is none, the report lists the nodes. */
const struct cluster_node *node_named(const struct cluster *cluster, const char *name, struct report *report);

/* Checks that the installer would accept virtual disks of this size in bytes; 0: the default. 0; 1 with a report. */
int check_disk_size(const struct profile *profile, uint64_t size, struct report *report);

/*
 * Ends a command: prints the report to standard error and frees it. result: 0: done; above 0: refused; below 0:
 * failed. Returns the exit status.
 */
int say_and_end(struct report *report, int result);

void load_free(struct loaded *loaded);

/* True if this program lies in /usr/bin or /usr/local/bin. */
bool is_installed(void);

/* The folder of this program, for the caller to free. */
char *own_folder(void);

/*
 * A file that comes with ringlet: that of the source tree, if it is in the current folder, else the package's. Only an
 * installed ringlet takes the package's: one that was built in a source tree may be of another release.
 */
const char *own_file(const char *in_source, const char *in_package);

/* The number of the line that a message is about; 0: none. */
int message_line(const struct message *message);

/* True if the stream is a terminal and NO_COLOR is not set. */
bool wants_colour(FILE *stream);

#endif
