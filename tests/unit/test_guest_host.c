/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The CPU for a pair of nodes, and whether a guest would start on a node. */
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "base/text.h"
#include "plan/guest/guest_host.h"

#define HOST(maker, ...)                                                                                               \
	{                                                                                                              \
		.name = "node3", .machine = "pc-q35-10.0", .vendor = maker,                                            \
		.model = (struct guest_host_model[]){__VA_ARGS__},                                                     \
		.models = sizeof((struct guest_host_model[]){__VA_ARGS__}) / sizeof(struct guest_host_model)           \
	}

static const struct guest_host genoa = HOST("AMD", {"EPYC-Genoa", ""}, {"EPYC-Rome-v4", ""},
					    {"Haswell-noTSX-IBRS", ""}),
			       rome = HOST("AMD", {"EPYC-Genoa", "avx512f pcid"}, {"EPYC-Rome-v4", ""}),
			       odd = HOST("AMD", {"EPYC-Rome-v4", "clzero"}),
			       skylake = HOST("Intel", {"Skylake-Client", "hle rtm"}, {"Skylake-Client-noTSX-IBRS", ""},
					      {"Haswell-noTSX-IBRS", ""}, {"IvyBridge-IBRS", ""},
					      {"EPYC-Genoa", "sse4a a b c d e"}),
			       ivy = HOST("Intel", {"Haswell-noTSX-IBRS", "avx2 bmi1"}, {"IvyBridge-IBRS", ""}),
			       nehalem = HOST("Intel", {"Haswell-noTSX-IBRS", "aes avx avx2 pclmuldq"});

static void cpus(void **state)
{
	(void)state;
	static const struct {
		const struct guest_host *a, *b;
		const char *has, *has_not;
	} cases[] = {
		{&genoa, &genoa, ">EPYC-Genoa<", "feature"},
		{&genoa, &rome, ">EPYC-Rome-v4<", "feature"},
		{&skylake, &skylake, ">Skylake-Client-noTSX-IBRS<", "feature"},
		{&skylake, &ivy, ">IvyBridge-IBRS<", "feature"},
		{&skylake, &genoa, "'avx2'", "Haswell"},
		{&rome, &odd, "'avx2'", "EPYC"},
		{&ivy, &rome, "'aes'", "'avx"},
		{&nehalem, &ivy, "'sse4.2'", "'aes'"},
	};
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		char *cpu = guest_host_cpu(cases[i].a, cases[i].b), *turned = guest_host_cpu(cases[i].b, cases[i].a);
		assert_string_equal(cpu, turned);
		assert_non_null(strstr(cpu, "check='none'"));
		assert_non_null(strstr(cpu, cases[i].has));
		assert_null(strstr(cpu, cases[i].has_not));
		free(turned);
		free(cpu);
	}
}

/* beginning: of the clause. */
static void judged(struct guest_host host, struct guest_needs needs, enum guest_lack lack, const char *beginning)
{
	char *clause;
	assert_int_equal(guest_host_check(&host, "web", &needs, &clause), lack);
	char *begun = xstrndup(clause ? clause : "", clause && !*beginning ? 1 : strlen(beginning));
	assert_string_equal(begun, beginning);
	free(begun);
	free(clause);
}

#define KVM(...) ((struct guest_needs){.kvm = true, __VA_ARGS__})

static void features(void **state)
{
	(void)state;
	judged(skylake, KVM(.model = "Haswell-noTSX-IBRS", .strict = true), LACK_NOTHING, "");
	judged(skylake, KVM(.model = "Skylake-Client", .strict = true), LACK_PLATFORM,
	       "would not start on node3, which lacks features of its CPU (hle, rtm); to suit it to both nodes, run: "
	       "ringctl guest pin web");
	judged(skylake, KVM(.model = "Skylake-Client"), LACK_FEATURES, "may not migrate live to node3, which lacks");
	judged(skylake, KVM(.model = "Skylake-Client", .disabled = "rtm hle", .strict = true), LACK_NOTHING, "");
	judged(skylake, KVM(.model = "EPYC-Genoa"), LACK_FEATURES,
	       "may not migrate live to node3, which lacks features of its CPU (sse4a, a, b, c, ...);");
	judged(ivy, KVM(.model = "Haswell-noTSX-IBRS"), LACK_PLATFORM, "would not start");
	judged(ivy, KVM(.model = "IvyBridge-IBRS", .required = "avx avx2"), LACK_PLATFORM,
	       "would not start on node3, which lacks features of its CPU (avx2);");
	judged(ivy, KVM(.model = "Future"), LACK_PLATFORM,
	       "would not start on node3, which does not know the CPU model");
	judged(ivy, (struct guest_needs){.model = "Haswell-noTSX-IBRS"}, LACK_NOTHING, "");
}

static void the_rest(void **state)
{
	(void)state;
	struct guest_host host = {.name = "node3"};
	struct guest_needs all =
		KVM(.model = "X", .machine = "pc-q35-10.0", .bridges = "br0 br7", .memory = 8ULL << 30);
	judged(host, all, LACK_NOTHING, ""); /* nothing is known */
	strcpy(host.machine, "pc-q35-9.2");
	judged(host, all, LACK_PLATFORM, "would not start on node3, which does not know the machine type pc-q35-10.0;");
	host.no_kvm = true;
	judged(host, all, LACK_PLATFORM, "would not start on node3, which has no KVM;");
	host.ports = "br0 br70 lan0";
	judged(host, all, LACK_BRIDGE, "would not start on node3, which has no bridge br7;");
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(cpus), cmocka_unit_test(features),
					   cmocka_unit_test(the_rest)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
