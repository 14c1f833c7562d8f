/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * libFuzzer: a guest's definition may come from any other host, and people edit guest.conf. Both are read or refused
 * without harm, and a definition can still be read after Ringlet has changed it. Run by tests/fuzz/run.sh.
 */
#include <string.h>

#include "fuzz.h"
#include "ringctl/guest/guest_read.h"
#include "ringctl/guest/guest_rewrite.h"

static void settings(const char *text)
{
	struct guest_settings settings, again;
	struct report report = REPORT_NULL;
	if (guest_settings_read(&settings, "fuzz", text, &report) == 0) {
		char *written = guest_settings_text(&settings);
		must(guest_settings_read(&again, "again", written, &report) == 0);
		must(again.autostart == settings.autostart && again.protect == settings.protect);
		free(written);
	}
	report_free(&report);
}

/* The changed definition can still be read, and contains this. Frees it. */
static void check(char *changed, const char *what)
{
	struct guest_facts facts;
	if (!changed)
		return;
	must(guest_read(&facts, changed) == 0 && (!what || strstr(changed, what)));
	guest_facts_free(&facts);
	free(changed);
}

static void rewrite(const char *xml)
{
	static const struct guest_platform platform = {.machine = "pc-q35-9.2", .cpu = "<cpu mode='host-model'/>"};
	char **targets = NULL, **media = NULL;
	size_t count = 0;
	check(guest_rewrite_platform(xml, &platform), NULL);
	check(guest_rewrite_nvram(xml, "/srv/r1/nvram.fd"), NULL);
	check(guest_rewrite_tpm(xml, "/srv/r1/tpm"), NULL);
	check(guest_rewrite_windows(xml, true), "localtime");
	check(guest_rewrite_awake(xml), NULL);
	check(guest_rewrite_firmware(xml, GUEST_SECURE, "/srv/r1"), "OVMF_CODE");
	check(guest_rewrite_bus(xml, 0, BUS_SCSI), "virtio-scsi");
	check(guest_rewrite_card(xml, 0, "model", "type", "e1000"), "e1000");
	check(guest_rewrite_bridge(xml, 2, "br1", "52:54:00:00:00:01"), "br1");
	check(guest_rewrite_mend(xml), NULL);
	check(guest_rewrite_eject(xml, &targets, &media, &count), NULL);
	for (size_t i = 0; i < count; i++) {
		free(targets[i]);
		free(media[i]);
	}
	free(targets);
	free(media);
}

/* The answers of virsh and cibadmin. */
static void answers(const char *xml)
{
	struct guest_resource *list = NULL;
	char machine[32];
	guest_read_machine(machine, xml);
	guest_read_uefi(xml);
	int count = guest_read_resources(&list, xml);
	for (int i = 0; i < count; i++)
		must(memchr(list[i].name, '\0', sizeof list[i].name) && memchr(list[i].volume, '\0', 4));
	free(list);
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t length)
{
	struct guest_facts facts;
	char *text = xstrndup((const char *)bytes, length);
	if (guest_read(&facts, text) == 0)
		rewrite(text);
	guest_facts_free(&facts);
	answers(text);
	settings(text);
	free(text);
	return 0;
}
