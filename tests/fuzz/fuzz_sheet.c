/* SPDX-License-Identifier: GPL-3.0-or-later */
/* libFuzzer: a list of guests for `ringlet plan`. It is refused with a reason, or sound. Run by tests/fuzz/run.sh. */
#include "fuzz.h"
#include "ringlet/sizing/guest_list.h"

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t length)
{
	struct guest_list list;
	struct report report = REPORT_NULL;
	char *exact = fuzz_exact(bytes, length);
	const bool read = guest_list_read(&list, exact, length, fuzz_three(), length % 8 == 0, "fuzz", &report) == 0;
	must(read ? list.guests > 0 : report.errors > 0);
	for (size_t i = 0; read && i < list.guests; i++)
		must(*list.guest[i].name && list.guest[i].memory && list.guest[i].volume <= 3);
	guest_list_free(&list);
	report_free(&report);
	free(exact);
	return 0;
}
