/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What the redactor replaces, and what it leaves readable. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "base/redact.h"
#include "base/text.h"
#include "seed.h"

/* value: NULL, or one that the redactor is given first. expected: NULL if the text stays as it is. */
static void check(enum redact_kind kind, const char *value, const char *text, const char *expected)
{
	struct redactor r = {0};
	if (value)
		redact_add(&r, kind, value, strlen(value));
	char *result = redact(&r, text);
	assert_string_equal(result, expected ?: text);
	free(result);
	redact_free(&r);
}

static void becomes(const char *text, const char *expected)
{
	check(REDACT_NAME, NULL, text, expected);
}

static void addresses(void **state)
{
	(void)state;
	becomes("10.0.0.1, 10.0.0.12:22 and 10.0.0.1/24.", "<address1>, <address2>:22 and <address1>/24.");
	becomes("[2001:db8::1]:22 fe80::5054:ff:fe00:1%br0", "[<address1>]:22 <address2>%br0");
	becomes("2001:db8:5::/48 1:2:3:4:5:6:7:8 ::ffff:10.1.1.1", "<address1>/48 <address2> ::ffff:<address3>");
	becomes("52:54:00:AB:cd:01 52:54:00:ab:CD:01 52-54-00-ab-cd-02", "<mac1> <mac1> <mac2>");
	becomes("to Anna.B@firm.de by mx.firm.de", "to <mail1> by <host2>");
	becomes("get 'https://u:pw@nas/a?sig=1': no nas", "get 'https://<url1>': no <host1>");
	becomes("version 10.1.2.3 is also the gateway 10.1.2.3", "version <address1> is also the gateway <address1>");
}

static void hardware(void **state)
{
	(void)state;
	becomes("disk sda serial=\"WD 77\" wwn=0x5000c500a1b2c3d4\nWD 77 failed",
		"disk sda serial=\"<serial1>\" wwn=<serial2>\n<serial1> failed");
	becomes("[disk-worn/S4X1] the SSD with serial S4X1 is",
		"[disk-worn/<serial1>] the SSD with serial <serial1> is");
	becomes("sda1 ntfs label=Wages: Wages", "sda1 ntfs label=<label1>: <label1>");
	becomes("whole disk gpt; nvme0n1p1 ntfs \"Old wages\", 1 GiB",
		"whole disk gpt; nvme0n1p1 ntfs \"<label1>\", 1 GiB");
	becomes("will be erased: sda (sata, 8 GiB): sda1 ntfs Old wages\nwill be erased: sdb (8 GiB): whole disk gpt",
		"will be erased: sda (sata, 8 GiB): sda1 ntfs <label1>\nwill be erased: sdb (8 GiB): whole disk gpt");
	becomes("UUID 3F2504E0-4F89-11D3-9A0C-0305E82C3301", "UUID <id1>");
	becomes("eui.0025388b91b2c3d4 md 3f2504e0:4f8911d3:9a0c0305:e82c3301", "eui.<id2> md <id1>");
}

static void other_spellings(void **state)
{
	(void)state;
	becomes("lan = mac 5254.0012.3456\nll header: 00000000: 52 54 00 ab cd ef",
		"lan = mac <mac1>\nll header: <mac2>");
	becomes("ED25519 SHA256:uNiVztksCsDhcc0u9e8/ujQXVUpKZIDTMczCvj3tD2s", "ED25519 SHA256:<id1>");
	becomes("dc.firm.intern nas.fritz.box rhost=desk7", "<host1> <host2> rhost=<name1>");
	becomes("ringlet apply miller.conf: /home/jo/x: no iso/Miller_2024.iso",
		"ringlet apply <name2>: /home/<name1>: no iso/<name3>");
	becomes("seen: serial=\"\"\nseen: serial=\"B5R4VB1\"\nservers B5R4VB1 (memory)",
		"seen: serial=\"\"\nseen: serial=\"<serial1>\"\nservers <serial1> (memory)");
	becomes("Verdict on server VMware-56 4d 1a 2b 3c 4d 5e 6f, PC:", "Verdict on server <serial1>, PC:");
	check(REDACT_GUEST, "my_erp", "machine-qemu\\x2d3\\x2dmyerp.scope", "machine-qemu-3-<guest2>.scope");
}

static void other_machines(void **state)
{
	(void)state;
	becomes("CIFS: VFS: \\\\hv1\\Payroll has not responded", "CIFS: VFS: \\\\<host1>\\<name1> has not responded");
	becomes("CIFS: Attempting to mount //hv1/Payroll", "CIFS: Attempting to mount //<host1>/<name1>");
	becomes("nfs: server vault not responding", "nfs: server <host1> not responding");
	becomes("mount.nfs: access denied while mounting vault:/export/wages",
		"mount.nfs: access denied while mounting <host1>:<name1>");
	becomes("dc1.bakery.shop, bakery.berlin and nas.bakery.technology.", "<host1>, <host2> and <host3>.");
	becomes("Could not resolve host: vault", "Could not resolve host: <host1>");
	becomes("Failed to connect to vault port 443", "Failed to connect to <host1> port 443");
	becomes("matches target hostname 'vault'", "matches target hostname '<host1>'");
	becomes("dial tcp: lookup vault: no such host", "dial tcp: lookup <host1>: no such host");
	becomes("sshd[8]: failure for root from desk7", "sshd[8]: failure for root from <host1>");
	becomes("by dhcp-192-168-7-66 and ip-10-0-0-1", "by <host1> and <host2>");
	becomes("target iqn.2005-10.shop.bakery:wages", "target <host1>");
}

static void readable(void **state)
{
	static const char *const lines[] = {
		"2027-01-04T20:23:14+01:00 kernel: [   12.345678] ata1.00: failed",
		"0000:00:1f.2 pci-0000:3b:00.0-sas-phy4 [8086:a182]",
		"Linux 6.12.43+deb13-amd64, Ringlet 0.5.0+20270104.202314.ffab7301",
		"firmware-version: 2.5.4.0, FWVersion(20.00.07.00), v1.2.3.4 REV=\"4.27.0.1\" bios_version:1.0.0.2",
		"qemu-system-x86 version 1:10.0.2+ds-2",
		"127.0.0.1 0.0.0.0 255.255.255.0 ::1 qemu:///system ocf::heartbeat:IPaddr2",
		"getty@tty1.service libc.so.6 /etc/drbd.d/r1.res drbd.ko.xz",
		"Failed password for root; the serial console; token = 1000",
		"RIP: 0010:drbd_send+0x5c/0x2a0 RAX: ffffffff81234567 [mem 0x00000000fed00000]",
		"firmware-version: 218.0.153.0/pkg 218.0.169.0\nbnx2x fw 7.13.20.0 bnx2x-e2-7.13.21.0.fw",
		"ACPI Error: \\_SB.PCI0.LPC0.EC drbd@r1.target",
		"serial = ttyS0,115200",
		"corosync.conf net.ipv4.ip_forward ringlet.stage=3 md_write.isra.0+0x5c org.freedesktop.systemd1",
		"2027-10-11-12 /usr/lib/firmware/iwl.ucode mpt3sas_cm0: log_info(0x31120303)",
		"product=\"To be filled by O.E.M.\" serial=\"To be filled by O.E.M.\" serial=0000 0000:00:1f.2",
		"Gr\xc3\xbc\xc3\x9f\tdich\n",
		"",
	};
	(void)state;
	for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
		becomes(lines[i], NULL);
	becomes("a\033[2J\xff\xc2\x9b", "a?[2J??");
}

static void names(void **state)
{
	(void)state;
	check(REDACT_GUEST, "erp", "ERP: guest-erp_start_0 in erp2, interpreted",
	      "<guest1>: guest-<guest1>_start_0 in <guest1>2, interpreted");
	check(REDACT_GUEST, "hr-2", "machine-qemu\\x2d1\\x2dhr\\x2d2.scope hr-20",
	      "machine-qemu-1-<guest1>.scope hr-20");
	check(REDACT_GUEST, "web", "a fault of the web interface", NULL);
	check(REDACT_GUEST, "a", "a fault of the web interface", NULL);
	check(REDACT_GUEST, "2027", "2027-01-04", NULL);
	check(REDACT_NAME, "e1000", "driver=e1000e", NULL);
	check(REDACT_SERIAL, "uuid", "a UUID", NULL);
	check(REDACT_NAME, "20G", "20G are free", NULL);

	struct redactor r = {0};
	redact_add(&r, REDACT_NODE, "node1", 5);
	redact_add(&r, REDACT_NODE, "oak", 3);
	char *result = redact(&r, "node1 to-oak");
	assert_string_equal(result, "node1 to-<node2>");
	free(result);
	redact_free(&r);
}

static void secrets(void **state)
{
	(void)state;
	check(REDACT_SECRET, "calvin", "-P calvin, calvinist", "-P <secret>, calvinist");
	check(REDACT_SECRET, "s3cr3t w0rd", "xs3cr3t w0rdy", "x<secret>y");
	becomes("anna:$y$j9T$salt$hash:x", "anna:<secret>:x");
	becomes("--shared-secret=abc\npassword: two words\ntwo words",
		"--shared-secret=<secret>\npassword: <secret>\ntwo words");
	becomes("Authorization: Basic dTpw\n?token=abc x", "Authorization: <secret>\n?token=<secret> x");
	becomes("111111-222222-333333-444444-555555-666666-777777-888888", "<secret>");
	becomes("key b3BlbnNzaC1rZXktdjEAAAAABG5vbmUAAAAEbm9u/QAAAAAAAAABAAAAMwAAAAtzc2gtZW", "key <secret>");
}

static char *random_text(unsigned *seed, const char *letters, int length)
{
	struct text text = TEXT_NULL;
	while (length--)
		text_add(&text, "%c", letters[(size_t)rand_r(seed) % strlen(letters)]);
	return text_take(&text);
}

#define VALUES 12

/* Secrets overlap, and stand inside words, URLs and noise. None of them remains. */
static void no_secret_remains(void **state)
{
	static const char *const glue[] = {"",	       " ",	    "\n", "x", "7",	 "://",
					   "version ", "password=", "\"", "@", "10.0.0."};
	(void)state;
	unsigned seed = test_seed(1);
	for (int round = 0; round < 100; round++) {
		struct redactor r = {0};
		struct text text = TEXT_NULL;
		char *value[VALUES];
		for (int i = 0; i < VALUES; i++) {
			value[i] = random_text(&seed, round % 2 ? "qZ" : "qZ19.:/@$%\\*[(#=", 8 + rand_r(&seed) % 20);
			redact_add(&r, REDACT_SECRET, value[i], strlen(value[i]));
		}
		for (int i = 0; i < 60; i++)
			text_add(&text, "%s%s", glue[(size_t)rand_r(&seed) % (sizeof glue / sizeof *glue)],
				 value[rand_r(&seed) % VALUES]);
		char *result = redact(&r, text.s);
		assert_null(strpbrk(result, "qZ"));
		for (int i = 0; i < VALUES; i++)
			free(value[i]);
		free(result);
		text_free(&text);
		redact_free(&r);
	}
}

/* Equal values get equal placeholders and others get others, also if one begins with another. The rest stays. */
static void placeholders_are_consistent(void **state)
{
	(void)state;
	unsigned seed = test_seed(2);
	for (int round = 0; round < 100; round++) {
		struct redactor r = {0};
		struct text text = TEXT_NULL, expected = TEXT_NULL;
		unsigned number[3][VALUES] = {{0}}, count[3] = {0};
		for (int i = 0; i < 60; i++) {
			const int kind = rand_r(&seed) % 3, k = rand_r(&seed) % VALUES;
			char *value = xasprintf(kind == 0   ? "10.0.0.%d"
						: kind == 1 ? "52:54:00:00:00:%02x"
							    : "shop%d",
						k + 1);
			if (kind == 2)
				redact_add(&r, REDACT_GUEST, value, strlen(value));
			number[kind][k] = number[kind][k] ?: ++count[kind];
			text_add(&text, "20:%02d:14 0000:00:1f.%d %s\n", i, k, value);
			text_add(&expected, "20:%02d:14 0000:00:1f.%d <%s%u>\n", i, k,
				 (const char *[]){"address", "mac", "guest"}[kind], number[kind][k]);
			free(value);
		}
		char *result = redact(&r, text.s);
		assert_string_equal(result, expected.s);
		free(result);
		text_free(&text);
		text_free(&expected);
		redact_free(&r);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(addresses),
		cmocka_unit_test(hardware),
		cmocka_unit_test(other_spellings),
		cmocka_unit_test(other_machines),
		cmocka_unit_test(readable),
		cmocka_unit_test(names),
		cmocka_unit_test(secrets),
		cmocka_unit_test(no_secret_remains),
		cmocka_unit_test(placeholders_are_consistent),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
