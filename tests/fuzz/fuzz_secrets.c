/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * libFuzzer: a person may have repaired the file of secrets by hand. It is read or refused without harm, and does not
 * change when it is written and read again. Run by tests/fuzz/run.sh.
 */
#include <string.h>

#include "fuzz.h"
#include "ringlet/media/secrets_text.h"

/* As secrets_store.c writes it. */
static char *write_out(const struct secrets *secrets, const struct profile *profile)
{
	struct text text = TEXT_NULL;
	secrets_text_add_cluster(&text, secrets, profile->name);
	for (int i = 0; i < NODES_MAX; i++)
		if (secrets->drbd_secret[i])
			secrets_text_add_volume(&text, i + 1, secrets->drbd_secret[i]);
	for (int i = 0; i < secrets->node_count; i++)
		if (secrets->node[i].ssh_host_private)
			secrets_text_add_node(&text, &secrets->node[i]);
	return text_take(&text);
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t length)
{
	const struct profile *profile = fuzz_three()->profile;
	struct secrets secrets;
	struct report report = REPORT_NULL;
	char *text = xstrndup((const char *)bytes, length);
	if (secrets_text_read(&secrets, text, profile, "fuzz", false, &report) == 0) {
		char *first = write_out(&secrets, profile);
		secrets_free(&secrets);
		must(secrets_text_read(&secrets, first, profile, "again", false, &report) == 0);
		char *second = write_out(&secrets, profile);
		must(strcmp(first, second) == 0);
		free(first);
		free(second);
	}
	secrets_free(&secrets);
	report_free(&report);
	free(text);
	return 0;
}
