/* SPDX-License-Identifier: GPL-3.0-or-later */
/* A node's proof: its format, and simulated disks and cables that must or must not be named. */
#include <string.h>
#include <unistd.h>

#include "unit.h"
#include "plan/apply/history.h"
#include "plan/health/cable_loss.h"
#include "plan/health/disk_latency.h"
#include "plan/health/proof_json.h"
#include "seed.h"
#include "sys/log/proof_file.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"
#include "base/read_file.h"

#define NEVER 0
#define DAY 86400

static unsigned seed;

static double chance(void)
{
	return rand_r(&seed) / (RAND_MAX + 1.0);
}

/* --- the format ---------------------------------------------------------------------------- */

static int parse(struct node_proof *proof, const char *text)
{
	struct json_object *object = json_tokener_parse(text);
	const int node = proof_from_json(proof, object);
	json_object_put(object);
	return node;
}

static void unknown_words_are_not_good(void **state)
{
	(void)state;
	struct node_proof p;
	assert_int_equal(parse(&p, "{'node': 2, 'new': [1], 'release': 'a\\u001bb', 'probes': {'root': 'fine', 'own': "
				   "'passed'}, 'cables': [{'cable': 1, 'state': 'warm'}, {'cable': 99}]}"),
			 2);
	assert_string_equal(p.release, "a?b");
	assert_true(p.probe[PROBE_ROOT].last == PROBE_UNTRIED && p.probe[PROBE_OWN].last == PROBE_PASSED);
	assert_true(p.probe[PROBE_COPY].last == PROBE_UNTRIED && p.cable[0].state == CABLE_UNMEASURED);
	assert_int_equal(parse(&p, "{'node': 8}") + parse(&p, "[1]") + parse(&p, "{'node': 1"), 0);
}

static void put(const char *root, const char *name, const char *text)
{
	assert_int_equal(publish_with_folders(path_format("%s%s", root, name).s, text, strlen(text), 0644, NULL), 0);
}

static void the_file_ages_with_its_proofs(void **state)
{
	(void)state;
	static const struct node_proof written[NODES_MAX] = {[2] = {true,
								    7,
								    "0.5.0",
								    1766496000,
								    "1f",
								    true,
								    {{PROBE_PASSED, 50}, {PROBE_FAILED, 0}},
								    {"sdb", "S2", 330, 4},
								    {[1] = {CABLE_LOSSY, CABLE_FLAPS, 50, true}},
								    {51, 1, 2, 5}}};
	struct node_proof p[NODES_MAX];
	struct report report = REPORT_NULL;
	char root[] = "/tmp/ringlet-proof-XXXXXX";
	assert_non_null(mkdtemp(root));
	put(root, PROOF_FILE, "{'uptime': 100, 'proofs': [{'node': 1, 'age': 5}]}");
	proofs_read(p, root);
	assert_true(p[0].age == 5 && !p[1].received);
	assert_int_equal(proofs_write(written, root, &report), 0);
	proofs_read(p, root);
	assert_memory_equal(p, written, sizeof p);
	put(root, PROOF_FILE, "{'uptime': 100, 'proofs': [{'node': 1, 'age': 5}]}");
	put(root, "/proc/uptime", "160.52 99.00\n");
	proofs_read(p, root);
	assert_true(p[0].age == 65 && !proof_is_fresh(&p[0]));
	struct run remove = {.argv = RUN_ARGV("rm", "-r", root)};
	run(&remove);
	run_free(&remove);
}

static void only_settings_make_a_profiles_id(void **state)
{
	(void)state;
#define DIGEST(text) history_digest(text, CLUSTER_ID_NONE)
#define NODES "[node a]\naddress = 1\n[node b]\naddress = 2\n"
	const uint64_t id = DIGEST("[cluster]\nname = c\nvlan = 2\n" NODES);
	assert_true(id == DIGEST("# new\n[cluster]\r\n vlan=2 ; why\nName = c\n\n"
				 "[node  a]\naddress = 1\n[node b]\naddress=2"));
	assert_true(id ==
		    DIGEST("[cluster]\nname = c\nvlan = 2\n" NODES "match = serial:X\n[disks]\nexisting = own\n"));
	assert_true(id != DIGEST("[cluster]\nname = c\nvlan = 3\n" NODES));
	assert_true(id != DIGEST("[cluster]\nname = c\nvlan = 2\n" NODES "[backup]\nto = x\n"));
	assert_true(id != DIGEST("[cluster]\nname = c\nvlan = 2\n[node b]\naddress = 2\n[node a]\naddress = 1\n"));
}

/* --- disks --------------------------------------------------------------------------------- */

struct disk {
	double milliseconds, per_second; /* what a request takes, and how many come */
	bool flash, rebuilding;
};

/* Returns the seconds until the verdict differs from `verdict`. Each interval varies by a factor of three. */
static unsigned simulate_disks(struct disk_latency *l, const struct disk disk[4], unsigned seconds, int verdict)
{
	for (unsigned t = 15; t <= seconds; t += 15) {
		for (int i = 0; i < 4; i++) {
			const double each = disk[i].milliseconds * (0.5 + chance());
			const double wanted = 15 * disk[i].per_second * each, busy = wanted < 15000 ? wanted : 15000;
			l[i].rotational = !disk[i].flash;
			l[i].rebuilding = disk[i].rebuilding;
			l[i].now.completed += (uint64_t)(busy / each);
			l[i].now.busy += (uint32_t)busy;
			l[i].now.writes += (uint64_t)(busy / each);
			l[i].now.writing += 32 * (uint32_t)busy; /* a deep queue */
		}
		if (disk_latency_update(l, 4, 15) != verdict)
			return t;
	}
	return NEVER;
}

#define DISKS(...) ((const struct disk[4]){__VA_ARGS__})
#define HDD(ms, rate)                                                                                                  \
	{                                                                                                              \
		ms, rate, false, false                                                                                 \
	}
#define SSD(ms, rate)                                                                                                  \
	{                                                                                                              \
		ms, rate, true, false                                                                                  \
	}
#define SOUND DISKS(HDD(8, 5), HDD(8, 5), HDD(8, 5), HDD(8, 5))

/* At three requests a second; flushes pass the throttle and make the average a third of that. */
static void a_slow_disk_is_named_and_forgiven(void **state)
{
	(void)state;
	for (unsigned i = 0; i < 200; i++) {
		struct disk_latency l[4] = {[1].now.busy = UINT32_MAX - 30000};
		seed = test_seed(i);
		assert_int_equal(simulate_disks(l, SOUND, 60, -1), NEVER);
		const struct disk *sick =
			DISKS(HDD(8, 9), HDD(i % 2 ? 333 : 111, i % 3 ? 9 : 0.5), HDD(8, 9), HDD(8, 9));
		assert_in_range(simulate_disks(l, sick, 600, -1), 90, 120);
		assert_true(l[1].slow && l[1].milliseconds >= 50 && l[1].others <= 14);
		assert_int_equal(simulate_disks(l, DISKS(HDD(8, 9), HDD(60, 9), HDD(4, 9), HDD(4, 9)), 600, 1), NEVER);
		assert_in_range(simulate_disks(l, SOUND, 600, 1), 90, 120);
	}
}

static void two_slow_disks_do_not_hide_each_other(void **state)
{
	(void)state;
	struct disk_latency l[4] = {0};
	seed = test_seed(0);
	assert_int_equal(simulate_disks(l, SOUND, 60, -1), NEVER);
	assert_int_equal(simulate_disks(l, DISKS(HDD(300, 9), HDD(8, 9), HDD(300, 9), HDD(8, 9)), 600, -1), 90);
	assert_true(l[0].slow && l[2].slow && !l[1].slow && !l[3].slow);
}

static void sound_disks_are_never_named(void **state)
{
	(void)state;
	const struct disk *const worlds[] = {
		DISKS(HDD(12, 9999), HDD(12, 9999), HDD(12, 9999), HDD(12, 9999)),    /* load, or a scrub */
		DISKS(HDD(25, 9999), HDD(25, 9999), HDD(0.2, 1), HDD(0.2, 1)),	      /* a hot pair */
		DISKS(HDD(90, 9999), HDD(90, 9999), HDD(0.2, 1), HDD(0.2, 1)),	      /* on a busy host */
		DISKS(HDD(25, 9999), HDD(0.2, 1), HDD(0.2, 1), HDD(0.2, 1)),	      /* reads from one of them */
		DISKS(HDD(15, 9999), {200, 9999, false, true}, HDD(1, 1), HDD(1, 1)), /* a rebuild */
		DISKS(SSD(0.02, 500), SSD(8, 500), SSD(0.02, 500), SSD(0.02, 500)),   /* unequal flash */
		DISKS(SSD(0.1, 500), HDD(60, 500), SSD(0.1, 500), SSD(0.1, 500)),     /* unequal kinds */
		DISKS(HDD(200, 9), HDD(200, 9), HDD(200, 9), HDD(200, 9)),	      /* a busy host of the demo */
		DISKS(HDD(60000, 9), HDD(60000, 9), HDD(60000, 9), HDD(60000, 9)),    /* all stall */
		DISKS(HDD(60000, 9), HDD(1, 0), HDD(1, 0), HDD(1, 0)),		      /* and only one has work */
	};
	for (unsigned w = 0; w < sizeof worlds / sizeof *worlds; w++) {
		struct disk_latency l[4] = {0};
		seed = test_seed(w);
		assert_int_equal(simulate_disks(l, SOUND, 60, -1), NEVER);
		assert_int_equal(simulate_disks(l, worlds[w], DAY, -1), NEVER);
		assert_int_equal(simulate_disks(l, DISKS(HDD(60000, 9), HDD(8, 5), HDD(8, 5), HDD(8, 5)), 45, -1),
				 NEVER);
		assert_int_equal(simulate_disks(l, SOUND, 600, -1), NEVER);
	}
}

/* Both disks get 60 writes in each interval. The second also serves the monthly read. True: the first is named. */
static bool is_named_beside_a_reader(unsigned first_ms, unsigned second_ms)
{
	struct disk_latency l[2] = {{.rotational = true}, {.rotational = true, .now.writing = UINT32_MAX - 9000}};
	for (int round = 0; round < 100; round++) {
		for (int i = 0; i < 2; i++) {
			l[i].now.completed += i ? 3060 : 60;
			l[i].now.busy += i ? 15000 : 60 * first_ms;
			l[i].now.writes += 60;
			l[i].now.writing += 60 * (i ? second_ms : first_ms);
		}
		if (disk_latency_update(l, 2, 15) >= 0)
			return l[0].slow;
	}
	return false;
}

static void writes_are_compared_with_writes(void **state)
{
	(void)state;
	assert_false(is_named_beside_a_reader(60, 60));
	assert_true(is_named_beside_a_reader(200, 20));
}

/* --- cables -------------------------------------------------------------------------------- */

/* Returns the seconds until the verdict changes. counters: which of them rise in each round. */
static unsigned simulate_cable(struct cable_loss *l, double loss, struct cable_round counters, unsigned seconds)
{
	const bool before = l->lossy;
	for (unsigned t = CABLE_ROUND; t <= seconds; t += CABLE_ROUND) {
		struct cable_round round = counters;
		round.sent = cable_loss_echoes(l);
		for (unsigned i = 0; i < round.sent; i++)
			round.answered += chance() >= loss;
		cable_loss_update(l, &round);
		if (l->lossy != before)
			return t;
	}
	return NEVER;
}

#define STILL ((struct cable_round){0})
#define CRC ((struct cable_round){.crc_errors = true})
#define FLAP ((struct cable_round){.carrier_changes = true})

/* Both ends measure, and the first one counts. */
static void five_per_cent_are_named_in_time(void **state)
{
	(void)state;
	for (unsigned i = 0; i < 1000; i++) {
		struct cable_loss a = {0}, b = {0};
		seed = test_seed(i);
		assert_true(simulate_cable(&a, 0.05, STILL, 150) || simulate_cable(&b, 0.05, STILL, 150));
		struct cable_loss *l = a.lossy ? &a : &b;
		assert_int_equal(simulate_cable(l, 0.05, STILL, 3600), NEVER);
		assert_true(l->quality.state == CABLE_LOSSY && l->quality.symptom == CABLE_LOSES_FRAMES);
		assert_in_range(l->quality.permille, 10, 110);
	}
}

static void each_relapse_needs_a_longer_calm(void **state)
{
	(void)state;
	static const unsigned calm[] = {300, 600, 1200, 2400, 2400};
	struct cable_loss l = {0};
	seed = test_seed(0);
	for (int i = 0; i < 5; i++) {
		assert_int_equal(simulate_cable(&l, 0.5, STILL, 600), 60);
		assert_in_range(simulate_cable(&l, 0, STILL, DAY), calm[i], calm[i] + 80);
	}
	simulate_cable(&l, 0, STILL, DAY);
	assert_int_equal(l.relapses, 0);
}

static void counters_have_to_keep_rising(void **state)
{
	(void)state;
	struct cable_loss crc = {0}, flaps = {0};
	assert_int_equal(simulate_cable(&crc, 0, CRC, 600), 70);
	assert_int_equal(simulate_cable(&flaps, 0, FLAP, 600), 70);
	assert_true(crc.quality.symptom == CABLE_CRC_ERRORS && flaps.quality.symptom == CABLE_FLAPS);
	assert_int_equal(simulate_cable(&flaps, 1, STILL, DAY), NEVER); /* a dead cable is not calm */
}

/* A gigabit carries 800000 frames in a round. An error in each round must neither name a cable, nor keep it named. */
static void errors_count_per_frame(void **state)
{
	(void)state;
	const struct cable_round few = {.frames = 800000, .crc_errors = 1},
				 many = {.frames = 800000, .crc_errors = 100};
	struct cable_loss l = {0};
	assert_int_equal(simulate_cable(&l, 0, few, DAY), NEVER);
	assert_int_equal(simulate_cable(&l, 0, many, 600), 70);
	assert_int_equal(simulate_cable(&l, 0, few, 600), CABLE_CALM);
}

static void passing_trouble_raises_nothing(void **state)
{
	(void)state;
	for (unsigned i = 0; i < 200; i++) {
		struct cable_loss l = {0};
		seed = test_seed(i);
		assert_int_equal(simulate_cable(&l, 0.001, STILL, 7200), NEVER); /* a resync fills the queues */
		assert_int_equal(simulate_cable(&l, 0, STILL, 80), NEVER);
		assert_int_equal(simulate_cable(&l, chance(), STILL, 50), NEVER); /* a busy moment */
		assert_int_equal(simulate_cable(&l, 0, STILL, 80), NEVER);
		assert_int_equal(simulate_cable(&l, 0.5, FLAP, 30), NEVER); /* a reboot, or a pulled cable */
		assert_int_equal(simulate_cable(&l, 1, STILL, 600), NEVER);
		assert_true(l.quality.state == CABLE_DEAD);
		assert_int_equal(simulate_cable(&l, 0.5, FLAP, 10), NEVER);
		assert_int_equal(simulate_cable(&l, 0, FLAP, 40), NEVER);
		assert_true(l.quality.state == CABLE_GOOD);
	}
}

static void a_detour_needs_every_other_cable(void **state)
{
	(void)state;
	struct cluster ring = {.n = 4, .cables = 4};
	struct node_proof good[NODES_MAX] = {0}, p[NODES_MAX];
	for (int c = 0; c < 4; c++) {
		ring.cable[c] = (struct cluster_cable){.node = {c + 1, (c + 1) % 4 + 1}};
		good[c].received = true;
		good[c].cable[c].state = good[(c + 1) % 4].cable[c].state = c ? CABLE_GOOD : CABLE_LOSSY;
	}
	assert_true(cable_has_detour(&ring, good, 1));
	assert_false(cable_has_detour(&ring, good, 2));
	for (int fault = 0; fault < 4; fault++) {
		memcpy(p, good, sizeof p);
		p[2].age = fault == 0 ? PROOF_STALE : 0;
		p[2].cable[2].state = fault == 1 ? CABLE_DEAD : fault == 2 ? CABLE_UNMEASURED : CABLE_GOOD;
		p[3].cable[2].avoided = fault == 3;
		assert_false(cable_has_detour(&ring, p, 1));
	}
	ring.cables = 1;
	assert_false(cable_has_detour(&ring, good, 1));
}

/* --- mirrors and memory -------------------------------------------------------------------- */

/* r1 loses its peer by way of that state, and meets it again after so many seconds. Returns the drops that count. */
static unsigned drop(struct flapping *f, const char *state, double at, double seconds)
{
	char line[200];
	snprintf(line, sizeof line,
		 "drbd r1: peer( Primary -> Unknown ) conn( Connected -> %s ) pdsk( UpToDate -> DUnknown )", state);
	flapping_update(f, line, at);
	flapping_update(f, "drbd r1: conn( Unconnected -> WFConnection )", at);
	flapping_update(f, "drbd r1: conn( WFConnection -> WFReportParams )", at + seconds);
	return f->drops;
}

static void a_flapping_mirror_is_named_and_forgiven(void **state)
{
	struct flapping f = {0};
	(void)state;
	assert_int_equal(drop(&f, "Timeout", 10, 3), 1);
	assert_int_equal(drop(&f, "BrokenPipe", 40, 3), 2);
	assert_int_equal(drop(&f, "NetworkFailure", 300, 3), FLAP_DROPS);
	assert_int_equal(drop(&f, "Timeout", 300 + FLAP_CALM, 3), 1);
}

static void explained_drops_are_no_flapping(void **state)
{
	struct flapping f = {0};
	(void)state;
	assert_int_equal(drop(&f, "Disconnecting", 10, 3), 0);
	assert_int_equal(drop(&f, "TearDown", 20, 3), 0);
	assert_int_equal(drop(&f, "NetworkFailure", 30, 90), 0); /* the other node was reset */
}

static bool is_low_after(int samples, unsigned total, unsigned available)
{
	static unsigned rounds;
	while (--samples)
		memory_is_low(&rounds, total, available);
	return memory_is_low(&rounds, total, available);
}

static void low_memory_has_to_last(void **state)
{
	(void)state;
	assert_false(is_low_after(2, 1469, 51));
	assert_false(is_low_after(100, 1469, 100));
	assert_true(is_low_after(3, 1469, 51));
	assert_true(is_low_after(100, 1469, 100));
	assert_false(is_low_after(1, 1469, 150));
	assert_false(is_low_after(100, 512 << 10, 300)); /* a large node, full of guests, during a backup */
	assert_true(is_low_after(3, 512 << 10, 200));
	assert_false(is_low_after(3, 0, 0));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(unknown_words_are_not_good),
		cmocka_unit_test(the_file_ages_with_its_proofs),
		cmocka_unit_test(only_settings_make_a_profiles_id),
		cmocka_unit_test(a_slow_disk_is_named_and_forgiven),
		cmocka_unit_test(two_slow_disks_do_not_hide_each_other),
		cmocka_unit_test(sound_disks_are_never_named),
		cmocka_unit_test(five_per_cent_are_named_in_time),
		cmocka_unit_test(each_relapse_needs_a_longer_calm),
		cmocka_unit_test(counters_have_to_keep_rising),
		cmocka_unit_test(passing_trouble_raises_nothing),
		cmocka_unit_test(a_detour_needs_every_other_cable),
		cmocka_unit_test(a_flapping_mirror_is_named_and_forgiven),
		cmocka_unit_test(explained_drops_are_no_flapping),
		cmocka_unit_test(low_memory_has_to_last),
		cmocka_unit_test(errors_count_per_frame),
		cmocka_unit_test(writes_are_compared_with_writes),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
