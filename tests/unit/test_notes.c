/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which servers the installer leaves on a stick. Machine, medium and the stick for notes are played. */
#include <stdlib.h>
#include <string.h>
#include <sys/klog.h>

#include "unit.h"
#include "installer/notes.h"
#include "installer/stick.h"
#include "installer/ports.h"
#include "sys/host/probe_machine.h"

static const char *serial = "A";
static bool writable;
static unsigned facts_on_medium;
static char *on_stick;

void probe_machine(const char *root, struct machine_facts *machine)
{
	(void)root;
	*machine = (struct machine_facts){0};
	text_fit(machine->serial, sizeof machine->serial, "%s", serial);
}

size_t ports_seen(struct port_facts ports[PORTS_MAX])
{
	(void)ports;
	return 0;
}

int klogctl(int type, char *bytes, int length)
{
	(void)type, (void)bytes, (void)length;
	return 0;
}

bool medium_writable(const struct medium *medium)
{
	(void)medium;
	return writable;
}

int medium_note(const struct medium *medium, const char *area, const char *text, struct report *report)
{
	(void)medium, (void)text, (void)report;
	facts_on_medium += writable && strcmp(area, FACTS_AREA) == 0;
	return !writable;
}

char *stick_read(const char *name, size_t limit)
{
	(void)name, (void)limit;
	return on_stick ? xstrdup(on_stick) : NULL;
}

int stick_write(const char *name, const char *text, char *device, size_t room, struct report *report)
{
	(void)report;
	assert_string_equal(name, "facts.txt");
	free(on_stick);
	on_stick = xstrdup(text);
	text_fit(device, room, "sdc1");
	return 0;
}

static void looks_from_a_cd_add_up(void **state)
{
	static struct installation it;
	struct servers servers;
	(void)state;
	for (const char *const *look = (const char *[]){"A", "B", "A", NULL}; *look; look++) {
		serial = *look;
		notes_save_facts(&it);
	}
	serial = "C";
	notes_servers(&it, &servers);
	assert_int_equal(servers.count, 3);
	assert_string_equal(servers.all[1].machine.serial, "A");
	assert_string_equal(servers.all[2].machine.serial, "B");
	notes_servers_free(&servers);
}

static void a_rehearsed_recovery_leaves_no_facts(void **state)
{
	static struct installation refused, rehearsed = {.envelope = (char *)"{}"};
	(void)state;
	writable = true;
	notes_save_report(&rehearsed);
	assert_int_equal(facts_on_medium, 0);
	notes_save_report(&refused);
	assert_int_equal(facts_on_medium, 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(looks_from_a_cd_add_up),
		cmocka_unit_test(a_rehearsed_recovery_leaves_no_facts),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
