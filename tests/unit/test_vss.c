/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which guests may be frozen, over a guest agent that is played in place of libvirt. */
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "ringctl/capture/vss.h"
#include "sys/virt/hypervisor.h"

/* The members "return" of its answers; NULL: it refuses that command. */
static struct played {
	const char *osinfo, *info, *exec, *status;
} agent;
static bool set;

#define WINDOWS "{\"id\":\"mswindows\"}"
#define VERSION(text) "{\"version\":\"" text "\"}"
#define PID "{\"pid\":7}"
#define EXIT(code) "{\"exited\":true,\"exitcode\":" #code "}"

static char *play(virDomainPtr domain, const char *command, int seconds, unsigned flags)
{
	(void)domain, (void)seconds, (void)flags;
	struct json_object *request = json_tokener_parse(command);
	const char *name = json_string(request, "execute");
	struct json_object *arguments = json_member(request, "arguments", json_type_object);
	const char *said = strcmp(name, "guest-get-osinfo") == 0 ? agent.osinfo
			   : strcmp(name, "guest-info") == 0	 ? agent.info
			   : strcmp(name, "guest-exec") == 0	 ? agent.exec
			   : json_int(arguments, "pid") == 7	 ? agent.status
								 : NULL;
	if (strcmp(name, "guest-exec") == 0) {
		assert_string_equal(json_object_get_string(json_item(arguments, "arg", 1)),
				    "HKLM\\SYSTEM\\CurrentControlSet\\Services\\QEMU Guest Agent VSS Provider");
		set = true;
	}
	json_object_put(request);
	return said ? xasprintf("{\"return\":%s}", said) : NULL;
}

void (*hypervisor_function(const char *name))(void)
{
	assert_string_equal(name, "virDomainQemuAgentCommand");
	return (void (*)(void))play;
}

int hypervisor_do(const char *guest, unsigned seconds, hypervisor_work *work, const void *argument, char **answer,
		  struct report *report)
{
	(void)seconds, (void)answer;
	struct hypervisor h = {.argument = argument};
	const int result = work(&h) < 0 ? report_error(report, guest, "%s", h.answer.s) : 0;
	text_free(&h.answer);
	return result;
}

/* reason NULL: it may be frozen. */
static void expect(struct played played, bool windows, const char *reason)
{
	struct report report = REPORT_NULL;
	agent = played;
	set = false;
	assert_int_equal(vss_set_copy_only("db", windows, &report), reason ? -1 : 0);
	assert_true(!reason || strstr(report.messages[0].text, reason));
	report_free(&report);
}

static void other_systems_are_left_alone(void **unused)
{
	(void)unused;
	expect((struct played){.osinfo = "{\"id\":\"debian\"}"}, true, NULL);
	assert_false(set);
	expect((struct played){0}, false, NULL);
	assert_false(set);
}

static void windows_gets_the_option(void **unused)
{
	(void)unused;
	expect((struct played){WINDOWS, VERSION("108.0.2"), PID, EXIT(0)}, false, NULL);
	assert_true(set);
	expect((struct played){WINDOWS, VERSION("8.0.0"), PID, EXIT(0)}, false, NULL);
}

static void without_proof_it_is_not_frozen(void **unused)
{
	(void)unused;
	expect((struct played){WINDOWS, VERSION("105.0.2"), PID, EXIT(0)}, true, "too old");
	expect((struct played){NULL, VERSION("0.12.1"), PID, EXIT(0)}, true, "too old");
	expect((struct played){.osinfo = WINDOWS}, true, "does not tell its version");
	expect((struct played){WINDOWS, VERSION("108.0.2"), NULL, NULL}, true, "could not set");
	expect((struct played){WINDOWS, VERSION("108.0.2"), PID, EXIT(1)}, true, "could not set");
	expect((struct played){WINDOWS, VERSION("108.0.2"), PID, "{\"exited\":false}"}, true, "could not set");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(other_systems_are_left_alone),
		cmocka_unit_test(windows_gets_the_option),
		cmocka_unit_test(without_proof_it_is_not_frozen),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
