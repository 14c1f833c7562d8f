/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Which way traffic takes, according to the routes of the kernel; and the tunnel that is its last one. */
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "base/text.h"
#include "plan/cluster/way.h"
#include "plan/ring/tunnel.h"
#include "sys/net/route.h"
#include "planned.h"

static struct profile profile;
static struct cluster cluster;

/* A ring with this many nodes. */
static void plan(int n)
{
	struct text text = TEXT_NULL;
	profile_free(&profile);
	text_add(&text, "[cluster]\nname=t\nnetwork=192.0.2.0/"
			"24\nroot-password-hash=$5$abcdefgh$yCRyZsKWBzTVQmVpZoVyNYb1sU8OUNJgIMjhkVbOdT9\n");
	for (int k = 1; k <= n; k++)
		text_add(&text, "[node node%d]\naddress=192.0.2.%d\n", k, k);
	if (n == 2)
		text_add(&text, "[cables]\ncount=2\n");
	plan_text(&cluster, &profile, CLUSTER_ID_NONE, text.s);
	text_free(&text);
}

/* From node 1. */
static void is(int to, const char *ifname, const char *expected)
{
	char *text = way_text(way_judge(&cluster, 1, to, ifname), &cluster);
	assert_string_equal(text, expected);
	free(text);
}

static void of_four(void **state)
{
	(void)state;
	plan(4);
	is(2, "to-node2", "direct");
	is(2, "to-node4", "through node4");
	is(3, "to-node4", "through node4");
	is(4, "wg-ring", "over the LAN");
	is(4, "br0", "none"); /* the gateway gets what nobody else wants */
	is(4, "virbr0", "none");
	assert_true(way_neighbours(&cluster, 1, 4));
	assert_false(way_neighbours(&cluster, 1, 3));
}

static void of_two_with_two_cables(void **state)
{
	(void)state;
	plan(2);
	is(2, "to-node2", "direct");
	is(2, "to2-node2", "direct");
}

static void as_ip_says_it(void **state)
{
	(void)state;
	struct route route;
	const char *said = "10.254.254.18 via 10.254.254.1 dev to-node2 src 10.254.254.17 uid 0 \n    cache \n"
			   "10.254.254.19 dev to-node3 src 10.254.254.17 uid 0\n    cache\n"
			   "10.254.254.20 via 192.0.2.1\n";
	assert_int_equal(route_parse(&route, 0x0afefe12, said), 0);
	assert_string_equal(route.ifname, "to-node2");
	assert_int_equal(route_parse(&route, 0x0afefe13, said), 0);
	assert_string_equal(route.ifname, "to-node3");
	assert_int_equal(route_parse(&route, 0x0afefe14, said), 1);
	assert_int_equal(route_parse(&route, 0x0afefe01, said), 1); /* the beginning of a longer one */
	assert_int_equal(route_parse(&route, 0x0afefe15, ""), 1);
}

/* Nodes of different releases have to agree on the keys. These are by Python's hmac and by wg pubkey. */
static void tunnel_with_a_newcomer(void **state)
{
	(void)state;
	struct tunnel tunnel;
	plan(2);
	tunnel_plan(&tunnel, &cluster, 1, 0, (const uint8_t *)"key", 3);
	assert_int_equal(tunnel.peers, 1);
	tunnel_plan(&tunnel, &cluster, 1, 0xc0000209, (const uint8_t *)"key", 3);
	assert_int_equal(tunnel.peers, 2);
	assert_memory_equal(tunnel.private_key, "\xc1\xb6\xe9\xbb\xd3\x15\x63\xf4", 8);
	assert_memory_equal(tunnel.peer[0].public_key, "\xf7\x57\xd3\x8f\x3c\x98\xc5\x91", 8);
	assert_memory_equal(tunnel.peer[1].public_key, "\x4a\x42\x02\x91\x99\xdd\xce\x2b", 8);
	assert_int_equal(tunnel.peer[0].endpoint, 0xc0000202);
	assert_int_equal(tunnel.peer[0].ring, 0x0afefe12);
	assert_int_equal(tunnel.peer[1].endpoint, 0xc0000209);
	assert_int_equal(tunnel.peer[1].ring, 0x0afefe13);
}

/* The machine that runs this test has no ring, so only one way can be known. */
static void of_this_kernel(void **state)
{
	(void)state;
	struct route route;
	assert_int_equal(route_get(&route, 0x7f000001), 0);
	assert_string_equal(route.ifname, "lo");
}

static int end(void **state)
{
	(void)state;
	profile_free(&profile);
	return 0;
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(of_four),	  cmocka_unit_test(of_two_with_two_cables),
		cmocka_unit_test(as_ip_says_it),  cmocka_unit_test(tunnel_with_a_newcomer),
		cmocka_unit_test(of_this_kernel),
	};
	return cmocka_run_group_tests(tests, NULL, end);
}
