/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Words of Pacemaker 3.0.0: of a fencer that had its configuration and one that had not, of a node whose controller was
 * killed. */
#include "unit.h"
#include "plan/cib/cib.h"
#include "ringctl/reconcile/reconcile.h"

static void test_blind(void **unused)
{
	(void)unused;
	assert_true(reconcile_fencer_is_blind("0 fence devices found\n"));
	assert_false(reconcile_fencer_is_blind("watchdog\n1 fence device found\n"));
	assert_false(reconcile_fencer_is_blind("ipmi-node1\nipmi-node2\n10 fence devices found\n"));
	assert_false(reconcile_fencer_is_blind(""));
}

#define STATE(join, attributes)                                                                                        \
	"<node_state id=\"1\" uname=\"node1\" in_ccm=\"1795451\" crmd=\"1795451971\" join=\"" join                     \
	"\" expected=\"member\"><lrm id=\"1\"/><transient_attributes id=\"1\"><instance_attributes "                   \
	"id=\"status-1\">" attributes "</instance_attributes></transient_attributes></node_state>\n"
#define LAN "<nvpair id=\"status-1-ethmonitor-lan0\" name=\"ethmonitor-lan0\" value=\"1\"/>"
#define FEATURES "<nvpair id=\"status-1-.feature-set\" name=\"#feature-set\" value=\"3.20.0\"/>"

/* A monitor may have written one of them since. */
static void test_attributes(void **unused)
{
	(void)unused;
	assert_int_equal(reconcile_attributes_seen(STATE("member", LAN FEATURES)), ATTRIBUTES_THERE);
	assert_int_equal(reconcile_attributes_seen(STATE("member", LAN)), ATTRIBUTES_GONE);
	assert_int_equal(reconcile_attributes_seen("<node_state uname=\"node1\" join=\"member\"/>"), ATTRIBUTES_GONE);
	assert_int_equal(reconcile_attributes_seen(STATE("down", LAN FEATURES)), ATTRIBUTES_NOT_YET);
	assert_int_equal(reconcile_attributes_seen(STATE("pending", "")), ATTRIBUTES_NOT_YET);
	assert_int_equal(reconcile_attributes_seen(""), ATTRIBUTES_NOT_YET);
	assert_int_equal(reconcile_attributes_seen("<node_state"), ATTRIBUTES_NOT_YET);
}

/* Its disk was full when a claim was made; what happens to resources is counted elsewhere, and never written. */
static void test_store(void **unused)
{
	(void)unused;
	static const char file[] = "<cib admin_epoch=\"0\" epoch=\"9\" num_updates=\"0\"><configuration/></cib>\n";
	assert_false(reconcile_store_is_behind("<cib epoch=\"9\" num_updates=\"44\" admin_epoch=\"0\"/>", file));
	assert_true(reconcile_store_is_behind("<cib epoch=\"10\" num_updates=\"0\" admin_epoch=\"0\"/>", file));
	assert_true(reconcile_store_is_behind("<cib epoch=\"1\" num_updates=\"0\" admin_epoch=\"1\"/>", file));
	assert_false(reconcile_store_is_behind("<cib epoch=\"8\" num_updates=\"0\" admin_epoch=\"0\"/>", file));
	assert_true(reconcile_store_is_behind("<cib epoch=\"9\" num_updates=\"0\" admin_epoch=\"0\"/>", ""));
	assert_false(reconcile_store_is_behind("", file));
}

/* Whoever looks last at a LAN that is gone has said so before any of it counts. */
static void test_lan_delay(void **unused)
{
	(void)unused;
	struct profile profile = {.token = 1000};
	struct cluster cluster = {.n = 3, .profile = &profile};
	assert_int_equal(cib_lan_delay(&cluster), 20); /* looks each 10 s */
	profile.token = 2000;
	assert_int_equal(cib_lan_delay(&cluster), 30);
	profile.token = 10000;
	assert_int_equal(cib_lan_delay(&cluster), 40); /* never less often than each 30 s */
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(test_blind), cmocka_unit_test(test_attributes),
					   cmocka_unit_test(test_store), cmocka_unit_test(test_lan_delay)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
