/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_PROFILE_KEYS_H
#define RINGLET_PROFILE_KEYS_H

/*
 * Inside profile_read(): the keys of a profile. A key is one row of the table in profile_keys.c, which names the
 * function that takes its value. Most keys share one of those in profile_take.c; the few that have a form of their own
 * are in profile_take_own.c.
 */

#include "plan/profile/profile.h"

/* How far reading has come. */
struct profile_input {
	struct profile *profile;
	struct report *report;
	int line;		       /* 0: the value is the key's preset */
	const char *section;	       /* NULL: before the first section, or in an unknown one */
	bool unknown;		       /* in an unknown section, which has been reported */
	struct profile_node *node;     /* in its section */
	const struct profile_key *key; /* whose value is being taken */
};

struct profile_key {
	const char *section, *name;
	/* Puts the value where it belongs, or reports what is wrong with it. */
	void (*take)(struct profile_input *in, const char *value);
	size_t field, line; /* their places in struct profile or, for a key of [node], in struct profile_node */
	uint64_t min, max;
	const char *const *words;	    /* the values that are allowed, up to NULL */
	const char *(*check)(const char *); /* as the functions of profile_values.h */
	const char *preset;		    /* holds if the profile does not have the key; NULL: the null value does */
	const char *example;		    /* for a message; NULL: the preset or the first word serves as well */
	bool repeatable;
	bool lower;  /* capital letters count as small ones */
	bool secret; /* a message must not repeat the value */
};

/* By section; the last row is null. */
extern const struct profile_key profile_keys[];
#define PROFILE_KEYS_MAX 128

const char *profile_key_example(const struct profile_key *key);

/* profile.c */
void profile_list_add(struct profile_list *list, const char *item, int line);
void profile_node_free(struct profile_node *node);

#define flaw(in, ...) profile_say((in)->profile, (in)->report, SEVERITY_ERROR, (in)->line, __VA_ARGS__)

/* ---- profile_take.c: what the field has to be, and which columns of the row count ---- */

void take_text(struct profile_input *in, const char *value);	/* char *: check, secret */
void take_item(struct profile_input *in, const char *value);	/* struct profile_list: check or words, secret */
void take_setting(struct profile_input *in, const char *value); /* "KEY = VALUE" for a list of another key: check */
void take_word(struct profile_input *in, const char *value);	/* an enum, in the order of words */
void take_number(struct profile_input *in, const char *value);	/* unsigned: min, max */
void take_percent(struct profile_input *in, const char *value); /* the same, with or without "%" */
void take_auto(struct profile_input *in, const char *value);	/* the same, or "auto" for 0 */
void take_size(struct profile_input *in, const char *value);	/* uint64_t, bytes: min, max */
void take_network(struct profile_input *in, const char *value); /* struct ipv4_net: max, of its prefix */
void take_address(struct profile_input *in, const char *value); /* uint32_t */
void take_machine(struct profile_input *in, const char *value); /* the same, but only what one machine can have */

/* For the others: the place of the value among the key's words, and an address; -1 and 0: refused, and reported. */
int profile_word(const struct profile_input *in, const char *value);
uint32_t profile_machine(const struct profile_input *in, const char *value);
/* The key's field. */
void *profile_field(const struct profile_input *in);

/* ---- profile_take_own.c ---- */

void take_disk_count(struct profile_input *in, const char *value);
void take_lan(struct profile_input *in, const char *value);
void take_report_to(struct profile_input *in, const char *value);
void take_log_to(struct profile_input *in, const char *value);
void take_ipmi(struct profile_input *in, const char *value);
void take_ipmi_cipher(struct profile_input *in, const char *value);
void take_place(struct profile_input *in, const char *value);
void take_restore(struct profile_input *in, const char *value);
void take_match(struct profile_input *in, const char *value);

#endif
