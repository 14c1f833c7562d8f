/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Reads a profile line by line and finds the row of each key in profile_keys.c, which takes the value. */
#include "plan/profile/profile_keys.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/conf.h"
#include "base/decode.h"
#include "base/excerpt.h"
#include "base/suggest.h"
#include "base/text.h"
#include "plan/profile/profile_values.h"
#include "plan/profile/rate_limit.h"

#define PROFILE_SIZE_MAX (256 * 1024) /* bytes; the medium has 1 MiB for the profile and more */
#define LINE_MAX_BYTES 8190	      /* twice the longest RSA key with options */
#define ERRORS_MAX 100		      /* with more than these, it is hardly a profile */

struct reader {
	struct profile_input in;
	int seen[PROFILE_KEYS_MAX];  /* for each key, the line where it was given; 0: not yet */
	bool too_many;		     /* there are too many nodes, which has been reported */
	struct profile_node surplus; /* takes the keys of nodes that are too many, so that these are checked, too */
};

/* --- sections --------------------------------------------------------------------------- */

static const char *const sections[] = {"cluster", "cables", "disks", "ha",   "alarm",
				       "backup",  "ups",    "web",   "node", NULL};

static void begin_node(struct reader *reader, const char *name)
{
	struct profile *profile = reader->in.profile;
	const char *wrong = node_name_flaw(name);
	if (wrong)
		flaw(&reader->in, "node name '%s' %s", excerpt(name).s, wrong);
	for (int i = 0; profile_keys[i].section; i++)
		if (strcmp(profile_keys[i].section, "node") == 0)
			reader->seen[i] = 0;
	reader->in.node = &reader->surplus;
	if (profile->node_count == NODES_MAX) {
		if (!reader->too_many)
			flaw(&reader->in, "this is node %d, but a ring has only %d to %d nodes", NODES_MAX + 1,
			     NODES_MIN, NODES_MAX);
		reader->too_many = true;
		return;
	}
	reader->in.node = &profile->nodes[profile->node_count++];
	reader->in.node->name = xstrdup(name);
	reader->in.node->line = reader->in.line;
}

/* name: the text between the brackets. */
static void begin_section(struct reader *reader, char *name)
{
	char *rest = name + strcspn(name, " \t");
	if (*rest)
		*rest++ = '\0';
	rest += strspn(rest, " \t");

	const int index = word_index_nocase(sections, name);
	reader->in.section = index < 0 ? NULL : sections[index];
	reader->in.unknown = !reader->in.section;
	if (reader->in.unknown) {
		const char *near = suggest(name, sections);
		if (near)
			flaw(&reader->in, "unknown section [%s]; did you mean [%s%s]?", excerpt(name).s, near,
			     strcmp(near, "node") == 0 ? " NAME" : "");
		else
			flaw(&reader->in,
			     "unknown section [%s]; use [cluster], [cables], [disks], [ha], [alarm], "
			     "[backup], [ups], [web] or [node NAME]",
			     excerpt(name).s);
	} else if (strcmp(reader->in.section, "node") == 0) {
		begin_node(reader, rest);
	} else if (*rest) {
		flaw(&reader->in, "section [%s] takes no name; write only [%s]", reader->in.section,
		     reader->in.section);
	} else if (strcmp(reader->in.section, "backup") == 0) {
		reader->in.profile->backup_line = reader->in.line;
	}
}

/* --- keys ------------------------------------------------------------------------------- */

static void unknown_key(struct reader *reader, const char *name)
{
	static const char *const bonds[] = {"bond", "bonding", "bond-mode", "lacp", "team", "teaming", NULL};

	if (word_index_nocase(bonds, name) >= 0) { /* a wish that needs no key */
		flaw(&reader->in,
		     "unknown key '%s': ports are not bonded; connect a second port to the LAN, without LACP, and it "
		     "takes over when the first one loses its carrier",
		     name);
		return;
	}
	if (strcasecmp(name, "thunderbolt") == 0 || strcasecmp(name, "usb4") == 0) {
		flaw(&reader->in, "unknown key '%s': the ring's cables must be Ethernet; USB adapters will do", name);
		return;
	}
	if (strcmp(reader->in.section, "backup") == 0 && strchr(name, '_') &&
	    !strpbrk(name, "abcdefghijklmnopqrstuvwxyz")) {
		flaw(&reader->in, "'%s' is a variable for restic; write it below [backup] in NAME.secrets",
		     excerpt(name).s);
		return;
	}
	const char *names[PROFILE_KEYS_MAX];
	size_t n = 0;
	for (int i = 0; profile_keys[i].section; i++) {
		if (strcasecmp(profile_keys[i].name, name) == 0) {
			flaw(&reader->in, "'%s' belongs in [%s], not in [%s]", name, profile_keys[i].section,
			     reader->in.section);
			return;
		}
		if (strcmp(profile_keys[i].section, reader->in.section) == 0)
			names[n++] = profile_keys[i].name;
	}
	names[n] = NULL;
	const char *near = suggest(name, names);
	if (near) {
		flaw(&reader->in, "unknown key '%s' in [%s]; did you mean '%s'?", excerpt(name).s, reader->in.section,
		     near);
		return;
	}
	struct text all = TEXT_NULL;
	for (size_t i = 0; i < n; i++)
		text_add(&all, "%s%s", list_joint(i, n, " or "), names[i]);
	flaw(&reader->in, "unknown key '%s' in [%s]; use %s", excerpt(name).s, reader->in.section, all.s);
	text_free(&all);
}

/* Mail programs put "; " between addresses. It stays a comment, because nodes have stored such profiles. */
static void doubt_comment(struct reader *reader, const struct profile_key *key, const char *comment)
{
	if (!key->repeatable || !key->check || !comment || *comment != ';')
		return;
	comment += 1 + strspn(comment + 1, " \t");
	const bool rate = key->check == rate_limit_error; /* the page puts ';' between those */
	char *word = xstrndup(comment, strcspn(comment, rate ? ";#" : " \t;,"));
	if ((rate || strchr(word, '.') || key->check == guest_vlan_flaw) && !ends_with(word, ".") && !key->check(word))
		profile_say(reader->in.profile, reader->in.report, SEVERITY_WARNING, reader->in.line,
			    "what follows ';' is a comment and is left out; if it is a second value, give it a line "
			    "of its own: %s = ...",
			    key->name);
	free(word);
}

static void take_pair(struct reader *reader, const char *name, const char *value, const char *comment)
{
	if (reader->in.unknown)
		return;
	if (!reader->in.section) {
		flaw(&reader->in, "'%s' comes before the first section; begin the file with [cluster]",
		     excerpt(name).s);
		return;
	}
	const struct profile_key *key = profile_keys;
	while (key->section && (strcmp(key->section, reader->in.section) != 0 || strcasecmp(key->name, name) != 0))
		key++;
	int *seen = &reader->seen[key - profile_keys];
	if (!key->section) {
		unknown_key(reader, name);
	} else if (!value || !*value) {
		flaw(&reader->in, "'%s' has no value; write one, such as '%s = %s', or remove the line", name, name,
		     profile_key_example(key));
	} else if (*seen && !key->repeatable) {
		flaw(&reader->in, "'%s' was already given on line %d; keep only one of them", name, *seen);
	} else {
		*seen = reader->in.line;
		reader->in.key = key;
		key->take(&reader->in, value);
		doubt_comment(reader, key, comment);
	}
}

/* --- lines ------------------------------------------------------------------------------ */

/*
 * If the line begins a key file of ssh or PuTTY, whose lines are no keys of the profile: the end of that file in rest,
 * the lines that follow. Otherwise, or if the end is missing, rest.
 */
static const char *after_key_file(const char *line, const char *rest)
{
	static const struct {
		const char *begins, *ends;
	} files[] = {
		{"-----BEGIN ", "-----END "},
		{"---- BEGIN ", "---- END "},
		{"PuTTY-User-Key-File-", "Private-MAC: "},
	};
	for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
		const char *end = strstr(line, files[i].begins) ? strstr(rest, files[i].ends) : NULL;
		const char *section = strstr(rest, "\n[");
		if (end && (!section || end < section))
			return end + strcspn(end, "\n");
	}
	return rest;
}

static void take_line(struct reader *reader, struct conf *conf)
{
	if (conf->raw_length > LINE_MAX_BYTES) {
		flaw(&reader->in, "this line has %zu characters; the limit is %d", conf->raw_length, LINE_MAX_BYTES);
	} else if (conf->key) {
		take_pair(reader, conf->key, conf->value, conf->comment);
	} else {
		if (conf->error)
			flaw(&reader->in, "%s", conf->error);
		if (memchr(conf->raw, ']', conf->raw_length))
			begin_section(reader, conf->section);
		else
			reader->in.unknown = true;
	}
}

static void read_lines(struct reader *reader, const char *text)
{
	struct conf conf = conf_begin(text);
	while (reader->in.report->errors < ERRORS_MAX && conf_next(&conf)) {
		reader->in.line = conf.line;
		take_line(reader, &conf);
		const char *next = conf.key ? after_key_file(conf.value ? conf.value : conf.key, conf.rest) : conf.rest;
		for (; conf.rest < next; conf.rest++)
			conf.line += *conf.rest == '\n';
	}
	if (*conf.rest)
		flaw(&reader->in, "stopped after %d errors; the lines from here on were not read", ERRORS_MAX);
	conf_free(&conf);
}

/* True, with a report, if the bytes are not plain text. */
static bool not_text(struct reader *reader, const char *bytes, size_t length)
{
	const char *wrong = conf_line_end_error(bytes);
	long at = plain_text_flaw(bytes, length);
	reader->in.line = 1;
	for (long i = 0; i < at; i++)
		reader->in.line += bytes[i] == '\n';
	if (wrong)
		flaw(&reader->in, "%s", wrong);
	else if (at >= 0)
		flaw(&reader->in, "byte 0x%02x cannot be part of a profile; save the file as plain text in UTF-8",
		     (unsigned char)bytes[at]);
	return wrong || at >= 0;
}

/* Fills in the defaults, which the lines of the file then replace. */
static void take_presets(struct profile *profile, struct report *report)
{
	struct profile_input in = {.profile = profile, .report = report};
	for (const struct profile_key *key = profile_keys; key->section; key++) {
		in.key = key;
		if (key->preset)
			key->take(&in, key->preset);
	}
}

/* Most gateways answer DNS queries, too. Without a gateway, Debian's time servers cannot be reached. */
static void fill_servers(struct profile *profile)
{
	if (profile->gateway && profile->dns.count == 0)
		profile_list_add(&profile->dns, ipv4_text(profile->gateway).s, 0);
	if (profile->gateway && profile->ntp.count == 0)
		profile_list_add(&profile->ntp, "2.debian.pool.ntp.org", 0);
	if (profile->proxy && profile->domain && profile->no_proxy.count == 0)
		profile_list_add(&profile->no_proxy, profile->domain, 0);
}

static int read_bytes(struct profile *profile, const char *path, char *bytes, size_t length, struct report *report)
{
	size_t errors = report->errors;
	*profile = (struct profile){.path = xstrdup(path), .text = bytes};
	struct reader reader = {.in = {.profile = profile, .report = report}};
	take_presets(profile, report);
	if (not_text(&reader, bytes, length))
		bytes[0] = '\0';
	read_lines(&reader, bytes);
	fill_servers(profile);
	/* A volume that stays on the spare takes the room that the next failover needs. */
	if (profile->spare && !profile->return_rule_line)
		profile->return_rule = RETURN_AUTO;
	profile_node_free(&reader.surplus);
	return report->errors > errors ? -1 : 0;
}

int profile_read_text(struct profile *profile, const char *path, const char *text, struct report *report)
{
	return read_bytes(profile, path, xstrdup(text), strlen(text), report);
}

int profile_read(struct profile *profile, const char *path, struct report *report)
{
	struct text_error wrong;
	char *text = text_read(path, PROFILE_SIZE_MAX, "UTF-8", &wrong);
	if (text)
		return read_bytes(profile, path, text, strlen(text), report);
	int error = errno;
	*profile = (struct profile){.path = xstrdup(path), .text = xstrdup("")};
	take_presets(profile, report);
	if (error == EFBIG)
		return report_error(report, path, "the file is too large for a profile; the limit is %d KiB",
				    PROFILE_SIZE_MAX / 1024);
	profile_say(profile, report, SEVERITY_ERROR, wrong.line, "%s", wrong.why);
	return -1;
}
