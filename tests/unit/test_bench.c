/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the figures of ringctl bench say about a node. Each case spoils a sound one: SSDs, and a cable of 10 Gbit/s. */
#include <string.h>

#include "unit.h"
#include "base/text.h"
#include "plan/load/bench.h"

static struct bench_facts facts;

static void rates(int load, double array, double mirror, double guest)
{
	facts.figure[load][BENCH_ARRAY].rate = array;
	facts.figure[load][BENCH_MIRROR].rate = mirror;
	facts.figure[load][BENCH_GUEST].rate = guest;
}

static int sound(void **state)
{
	(void)state;
	facts = (struct bench_facts){.cable = 1170, .governor = "performance"};
	for (int load = 0; load < BENCH_WIDE; load++)
		rates(load, 20000, 8000, 7000);
	rates(BENCH_WRITE, 900, 850, 850);
	rates(BENCH_WIDE, 0, 7000, 0);
	return 0;
}

static void finds(const char *wanted)
{
	struct report limits = REPORT_NULL;
	struct text text = TEXT_NULL;
	bench_evaluate(&facts, &limits);
	for (size_t i = 0; i < limits.count; i++)
		text_add(&text, "%s%s: %s", i ? "\n" : "", limits.messages[i].where, limits.messages[i].text);
	assert_string_equal(text.s ? text.s : "", wanted);
	text_free(&text);
	report_free(&limits);
}

static void flushes(void **state)
{
	(void)state;
	finds("");
	rates(BENCH_COMMIT, 200, 100, 100);
	finds("slow-flush: a flushed write takes 5.0 ms on the array; these SSDs are busy, or lack power-loss "
	      "protection");
	facts.rotational = true;
	finds("hard-disks: a flushed write takes 5.0 ms on the array; databases need SSDs");
	rates(BENCH_COMMIT, 10000, 200, 200);
	finds("mirror-latency: the mirror needs 5.0 ms for a flush; measure its other node");
	facts.parity = true;
	finds("mirror-latency: the mirror needs 5.0 ms for a flush; that includes the parity");
}

static void large_writes(void **state)
{
	(void)state;
	rates(BENCH_WRITE, 900, 108, 108);
	finds("mirror-throughput: the other node or the processors limit large writes, not the cable");
	facts.parity = true;
	finds("mirror-throughput: the parity, the other node or the processors limit large writes, not the cable");
	facts.cable = 117;
	finds("cable: large writes fill the mirror's cable, which carries 117 MB/s");
	facts.cable = 0; /* without that figure, either may be true */
	finds("");
}

static void activity_log(void **state)
{
	(void)state;
	rates(BENCH_WIDE, 0, 4000, 0); /* as hard disks do, by their seeks alone */
	finds("");
	facts.figure[BENCH_WIDE][BENCH_MIRROR].al_updates = 9;
	finds("activity-log: the activity log slows writes that are far apart to 50 %");
	rates(BENCH_WIDE, 0, 7000, 0);
	finds("");
}

static void processors(void **state)
{
	(void)state;
	strcpy(facts.governor, "schedutil");
	finds("governor: the governor is schedutil, which lets processors slow down");
	*facts.governor = '\0';
	rates(BENCH_READ_32, 400000, 390000, 150000);
	finds("qemu: QEMU or busy guests limit: read 4 KiB, 32 at a time");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(flushes, sound),
		cmocka_unit_test_setup(large_writes, sound),
		cmocka_unit_test_setup(activity_log, sound),
		cmocka_unit_test_setup(processors, sound),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
