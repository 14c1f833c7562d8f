/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Live migration: the decision for every input, a definition in its forms, and how a guest has ended. */
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "base/text.h"
#include "plan/guest/guest_end.h"
#include "plan/guest/migration.h"
#include "ringctl/agent/domain.h"
#include "ringctl/guest/guest_iothread.h"

/* --- the decision ----------------------------------------------------------------------------- */

#define NO_MARK MIGRATION_MARKS

struct world {
	enum migration_mark mark;
	enum qemu_state here, there;
	bool lent, unlent; /* the export is known to write; known not to */
};

static bool is_none(enum qemu_state copy)
{
	return copy == QEMU_ABSENT || copy == QEMU_NODE_OFF;
}

/* What has to be true before each step, so that the plan may be cut off behind any. */
static void do_step(struct world *w, enum migration_step step)
{
	switch (step) {
	case MIGRATION_MARK_ARRIVED:
		assert_true(w->mark == MIGRATION_GOING && w->here == QEMU_ABSENT);
		assert_true(w->there == QEMU_RUNS || w->there == QEMU_PAUSED);
		w->mark = MIGRATION_ARRIVED;
		break;
	case MIGRATION_MARK_STAYED:
		assert_true(w->mark == MIGRATION_GOING);
		w->mark = MIGRATION_STAYED;
		break;
	case MIGRATION_UNMARK:
		assert_true(is_none(w->there) && (w->here == QEMU_RUNS || w->here == QEMU_ABSENT));
		w->mark = NO_MARK;
		break;
	case MIGRATION_EXPORT_ON:
		assert_true(w->mark == MIGRATION_ARRIVED && w->here == QEMU_ABSENT);
		w->lent = true;
		break;
	case MIGRATION_EXPORT_OFF:
		assert_true(is_none(w->there));
		w->unlent = true;
		break;
	case MIGRATION_RESUME_LOCAL: /* it has never run there, or has come from there whole */
		assert_true(w->here == QEMU_PAUSED);
		assert_true(w->mark == MIGRATION_STAYED ||
			    (w->mark == MIGRATION_ARRIVED && w->there == QEMU_ABSENT && w->unlent));
		w->here = QEMU_RUNS;
		break;
	case MIGRATION_RESUME_REMOTE:
		assert_true(w->there == QEMU_PAUSED && w->lent);
		w->there = QEMU_RUNS;
		break;
	case MIGRATION_END_LOCAL:
		assert_true(w->mark == MIGRATION_ARRIVED && w->here != QEMU_RUNS && w->there != QEMU_ABSENT);
		w->here = QEMU_ABSENT;
		break;
	case MIGRATION_END_REMOTE:
		assert_true(w->mark == MIGRATION_STAYED);
		w->there = QEMU_ABSENT;
		break;
	case MIGRATION_FETCH_TPM:
		assert_true(w->mark == MIGRATION_ARRIVED && w->here == QEMU_ABSENT && w->there == QEMU_ABSENT);
		break;
	case MIGRATION_ADOPT_TPM: /* libvirt would empty the folder of a guest that fails to come in */
		assert_true(w->mark == MIGRATION_ARRIVED && is_none(w->there) && w->here != QEMU_MIGRATING);
		break;
	case MIGRATION_USE_FILES:
		fail();
	}
}

static void settle(struct world w)
{
	const struct world before = w;
	const struct migration_plan plan = migration_on_source(w.mark, w.here, w.there);
	for (size_t i = 0; i < plan.count; i++)
		do_step(&w, plan.step[i]);
	assert_int_equal(plan.lost, w.here == QEMU_ABSENT && is_none(w.there));
	if (plan.lost)
		assert_true(w.mark == NO_MARK && w.unlent);
	/* Where nothing is in doubt, it runs afterwards or may boot. */
	if (before.here != QEMU_MIGRATING && before.there != QEMU_MIGRATING && before.there != QEMU_UNKNOWN)
		assert_true(plan.lost || w.here == QEMU_RUNS || (w.there == QEMU_RUNS && w.lent));
	/* A guest that never left does not wait for the other node. */
	if (before.mark != MIGRATION_ARRIVED && before.here == QEMU_PAUSED)
		assert_int_equal(w.here, QEMU_RUNS);
}

static void every_state_is_settled_safely(void **state)
{
	(void)state;
	for (enum migration_mark mark = 0; mark < MIGRATION_MARKS; mark++)
		for (enum qemu_state here = 0; here <= QEMU_PAUSED; here++)
			for (enum qemu_state there = 0; there < QEMU_STATES; there++)
				settle((struct world){.mark = mark, .here = here, .there = there});
}

static bool has(const struct migration_plan *plan, enum migration_step step)
{
	for (size_t i = 0; i < plan->count; i++)
		if (plan->step[i] == step)
			return true;
	return false;
}

static void only_a_guest_that_has_arrived_is_taken(void **state)
{
	(void)state;
	for (enum migration_mark mark = 0; mark < MIGRATION_MARKS; mark++)
		for (enum qemu_state here = 0; here <= QEMU_PAUSED; here++) {
			const struct migration_plan plan = migration_on_target(mark, here);
			const bool arrived = mark == MIGRATION_ARRIVED, waits = arrived && here == QEMU_MIGRATING;
			const bool goes_on = arrived && (here == QEMU_RUNS || here == QEMU_PAUSED);
			assert_int_equal(plan.lost, !goes_on && !waits);
			assert_int_equal(has(&plan, MIGRATION_RESUME_LOCAL), goes_on);
			assert_int_equal(has(&plan, MIGRATION_USE_FILES), goes_on);
			assert_int_equal(has(&plan, MIGRATION_END_LOCAL), !arrived && here != QEMU_ABSENT);
			assert_int_equal(has(&plan, MIGRATION_ADOPT_TPM), arrived && !waits);
			assert_true(waits ? plan.count == 0 : plan.step[plan.count - 1] == MIGRATION_UNMARK);
		}
}

/* --- the definition --------------------------------------------------------------------------- */

#define DOMAIN(luggage, nvram, disk, cd, tpm)                                                                          \
	"<domain><os><kernel>" luggage "/srv/r1/k&amp;l</kernel><initrd>/boot/initrd</initrd>" nvram                   \
	"</os><devices>" disk cd "<disk type=\"file\" device=\"cdrom\"><target dev=\"sdb\"/></disk>"                   \
	"<disk type=\"network\"><source protocol=\"nbd\" name=\"foreign\"><host name=\"nas\"/></source></disk>"        \
	"<tpm><backend><source type=\"dir\" path=\"" tpm "/srv/r1/tpm\"/></backend></tpm></devices></domain>\n"
#define EXPORT(name)                                                                                                   \
	"<source protocol=\"nbd\" name=\"" name "\"><host transport=\"unix\" socket=\"/run/ringlet/disks-r1\"/>"       \
	"<reconnect delay=\"3600\"/></source>"
#define WITH_FILES(tpm)                                                                                                \
	DOMAIN("", "<nvram format=\"raw\">/srv/r1/nvram.fd</nvram>",                                                   \
	       "<disk type=\"file\"><driver cache=\"none\"/><source file=\"/srv/r1/disk\"/><target "                   \
	       "dev=\"vda\"/></disk>",                                                                                 \
	       "<disk type=\"file\"><source file=\"/srv/r1/a &amp; b's.iso\"/><readonly/></disk>", tpm)
#define LUGGAGE "/run/ringlet/visitors"

static const char away[] =
	DOMAIN(LUGGAGE, "<nvram format=\"raw\" type=\"network\">" EXPORT("/srv/r1/nvram.fd") "</nvram>",
	       "<disk type=\"network\"><driver cache=\"none\" error_policy=\"stop\"/>" EXPORT(
		       "/srv/r1/disk") "<target dev=\"vda\"/></disk>",
	       "<disk type=\"network\">" EXPORT("/srv/r1/a &amp; b's.iso") "<readonly/></disk>", LUGGAGE);

static void each_form_becomes_each_other(void **state)
{
	const char *const forms[] = {
		[DOMAIN_ON_VOLUME] = WITH_FILES(""), [DOMAIN_RETURNING] = WITH_FILES(LUGGAGE), [DOMAIN_REMOTE] = away};
	(void)state;
	for (enum domain_form from = 0; from <= DOMAIN_REMOTE; from++) {
		struct domain_storage storage;
		for (enum domain_form to = 0; to <= DOMAIN_REMOTE; to++) {
			char *xml = domain_convert(forms[from], to, "/run/ringlet/disks-r1");
			assert_string_equal(xml, forms[to]);
			free(xml);
		}
		assert_int_equal(domain_storage_read(&storage, forms[from]), 0);
		assert_int_equal(storage.drives, 3);
		assert_true(storage.tpm && storage.drive[0].flash && storage.drive[1].direct &&
			    storage.drive[2].read_only);
		assert_string_equal(storage.drive[2].file, "/srv/r1/a & b's.iso");
		assert_string_equal(storage.boot[0], "/srv/r1/k&l");
		assert_null(storage.boot[1]);
		domain_storage_free(&storage);
	}
	assert_null(domain_convert("<domain", DOMAIN_REMOTE, ""));
}

#define DISK(bus, driver) "<disk><driver cache=\"none\"" driver "/><target bus=\"" bus "\"/></disk>"
#define SCSI(driver) "<controller type=\"scsi\" index=\"0\" model=\"virtio-scsi\"" driver
#define NATIVE " io=\"native\""
#define THREAD " iothread=\"1\""
#define THIN " discard=\"unmap\""

static void assert_becomes(char *(*rewrite)(const char *), const char *devices, const char *more, const char *expected)
{
	char *xml = xasprintf("<domain><devices>%s</devices>%s</domain>", devices, more), *got = rewrite(xml);
	char *whole = xasprintf("<domain><devices>%s</devices>%s</domain>\n", expected,
				*more ? more : "<iothreads>1</iothreads>");
	assert_string_equal(got, whole);
	free(whole);
	free(got);
	free(xml);
}

static void only_an_iothread_submits_natively(void **state)
{
	(void)state;
	assert_becomes(guest_iothread_add, DISK("virtio", "") DISK("virtio", THIN) DISK("sata", NATIVE), "",
		       DISK("virtio", THREAD NATIVE) DISK("virtio", THIN THREAD " io=\"io_uring\"") DISK("sata", ""));
	assert_becomes(guest_iothread_add, DISK("scsi", "") SCSI("/>"), "",
		       DISK("scsi", NATIVE) SCSI("><driver" THREAD "/></controller>"));
	/* An emulated SCSI controller; threads that were numbered by hand. */
	assert_becomes(guest_iothread_add, DISK("scsi", NATIVE), "", DISK("scsi", ""));
	assert_becomes(guest_iothread_add, DISK("virtio", NATIVE) DISK("virtio", " iothread=\"7\" io=\"threads\""),
		       "<iothreads>1</iothreads><iothreadids/>",
		       DISK("virtio", "") DISK("virtio", " iothread=\"7\"" NATIVE));
	/* These would not start with it. */
	assert_becomes(guest_iothread_add, DISK("virtio", ""), "<iothreads>0</iothreads>", DISK("virtio", ""));
	const char *unfit =
		DISK("virtio", " ioeventfd=\"off\"") "<disk type=\"vhostuser\"><target bus=\"virtio\"/></disk>";
	assert_becomes(guest_iothread_add, unfit, "", unfit);
}

/* --- the end ---------------------------------------------------------------------------------- */

#define SIGNAL(who) "2026-12-26T13:36:15.272423Z qemu-system-x86_64: terminating on signal 15 from pid 47 (" who ")\n"
#define END(reason) "2026-12-26 13:36:15.476+0000: shutting down, reason=" reason "\n"
#define START "2026-12-26 13:37:00.000+0000: starting up libvirt version: 11.3.0\n"

static void only_its_own_system_shuts_a_guest_down(void **state)
{
	(void)state;
	assert_true(guest_end_is_shutdown(SIGNAL("/usr/sbin/libvirtd") END("shutdown")));
	assert_true(guest_end_is_shutdown(SIGNAL("-bash") END("shutdown") START END("shutdown")));
	assert_false(guest_end_is_shutdown(SIGNAL("-bash") END("shutdown")));
	assert_false(guest_end_is_shutdown(SIGNAL("/usr/sbin/libvirtd") END("destroyed")));
	assert_false(guest_end_is_shutdown(END("crashed")));
	assert_false(guest_end_is_shutdown(END("shutdown") START));
	assert_false(guest_end_is_shutdown(""));
}

static void a_backup_stays_behind(void **state)
{
	(void)state;
	char *xml =
		domain_convert("<domain><devices><disk><alias name='ua-backup-1'/></disk><disk/></devices></domain>",
			       DOMAIN_ON_VOLUME, NULL);
	assert_string_equal(xml, "<domain><devices><disk/></devices></domain>\n");
	free(xml);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_backup_stays_behind),
		cmocka_unit_test(every_state_is_settled_safely),
		cmocka_unit_test(only_a_guest_that_has_arrived_is_taken),
		cmocka_unit_test(each_form_becomes_each_other),
		cmocka_unit_test(only_an_iothread_submits_natively),
		cmocka_unit_test(only_its_own_system_shuts_a_guest_down),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
