/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * The script by which a node changes its files. It may be cut off anywhere: APPLY_UNFINISHED then still names all its
 * paths, and the next `ringlet apply` does them all again. Each file is the old one or the new one at any moment.
 */
#include "plan/apply/apply.h"

#include <string.h>

#include "base/text.h"

/*
 * What Pacemaker was told. The node that tells it gets this file last, so that a change that was cut off before is
 * still a difference.
 */
#define CIB "/etc/ringlet/cib.xml"

static const char head[] = "#!/bin/sh\n"
			   "# From 'ringlet apply'. It runs in the root folder.\n"
			   "set -eu\n"
			   "put() {\n"
			   "	mkdir -p \"${1%/*}\"\n"
			   "	rm -f \"$1.ringlet-new\"\n"
			   "	cp -dp \"" APPLY_NEW "/$1\" \"$1.ringlet-new\"\n"
			   "	[ -L \"$1.ringlet-new\" ] || sync \"$1.ringlet-new\"\n"
			   "	mv -T \"$1.ringlet-new\" \"$1\"\n"
			   "}\n"
			   "cp " APPLY_PATHS " " APPLY_UNFINISHED ".new\n"
			   "sync " APPLY_UNFINISHED ".new\n"
			   "mv " APPLY_UNFINISHED ".new " APPLY_UNFINISHED "\n";

/* Pacemaker 3 accepts changes without quorum, and they might win over the majority's. */
static const char pacemaker[] =
	"corosync-quorumtool -s | grep -q '^Quorate: *Yes' || { echo 'the cluster has lost its majority'; exit 1; }\n"
	"[ ! -s " APPLY_CIB " ] || cibadmin --modify --allow-create --scope configuration "
	"--xml-file " APPLY_CIB "\n"
	"while read -r id; do\n"
	"	cibadmin --query --xpath \"//*[@id='$id']\" >/dev/null 2>&1 || continue\n"
	"	cibadmin --delete --xpath \"//*[@id='$id']\"\n"
	"done <" APPLY_CIB_REMOVE "\n";

static void add_file(struct text *text, const struct apply_change *change)
{
	if (strcmp(change->file.path, APPLY_PASSWORD) != 0)
		text_add(text, "%s %s\n", change->deed == APPLY_REMOVE ? "rm -f" : "put", change->file.path + 1);
}

static const struct apply_change *find(const struct apply_changes *changes, const char *path)
{
	for (size_t i = 0; i < changes->count; i++)
		if (changes->change[i].deed != APPLY_KEEP && strcmp(changes->change[i].file.path, path) == 0)
			return &changes->change[i];
	return NULL;
}

/* Each command once, in the order of the files. */
static void add_commands(struct text *text, const struct apply_changes *changes)
{
	size_t from = text->length;
	for (size_t i = 0; i < changes->count; i++) {
		const struct apply_change *change = &changes->change[i];
		if (change->deed != APPLY_KEEP && change->follow != APPLY_NOTHING && change->rule->command &&
		    !strstr(text->s + from, change->rule->command))
			text_add(text, "%s\n", change->rule->command);
	}
}

static void add_cib(struct text *text, const struct apply_change *cib)
{
	if (!cib)
		return;
	text_add(text, "%s", pacemaker);
	add_file(text, cib);
}

char *apply_script(const struct apply_changes *changes, const struct apply_turn *turn)
{
	struct text text = TEXT_NULL;
	const struct apply_change *cib = turn->last ? find(changes, CIB) : NULL,
				  *corosync = turn->last ? find(changes, APPLY_COROSYNC) : NULL;
	text_add(&text, "%s", head);
	for (size_t i = 0; i < changes->count; i++)
		if (changes->change[i].deed != APPLY_KEEP && &changes->change[i] != cib)
			add_file(&text, &changes->change[i]);
	add_commands(&text, changes);
	if (turn->together)
		return text_take(&text);
	if (corosync && corosync->follow == APPLY_CLUSTER && !turn->renumbers)
		text_add(&text, "corosync-cfgtool -R\n");
	add_cib(&text, cib);
	/* Otherwise the node still has to restart, or to give up its old address. */
	if (apply_most(changes) < APPLY_RESTART && !turn->renumbers)
		text_add(&text, "rm " APPLY_UNFINISHED "\n");
	return text_take(&text);
}

char *apply_tell_script(const struct apply_changes *changes)
{
	struct text text = TEXT_NULL;
	text_add(&text, "%s", head);
	add_cib(&text, find(changes, CIB));
	return text_take(&text);
}
