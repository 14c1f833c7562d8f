/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Guests, as far as they are thought: names, addresses, what is refused, the domain word for word. */
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "plan/guest/guest.h"
#include "plan/guest/start_order.h"
#include "plan/profile/profile.h"

#define ID "6f1d7a3e-5c52-4c0a-9d3b-0e8f8d1c2b4a"

static struct guest small(void)
{
	struct guest guest = {
		.name = "web",
		.volume = "r1",
		.memory = 2ULL << 30,
		.cpus = 2,
		.disk = {{.size = 20ULL << 30}},
		.disks = 1,
		.nic = {{.bridge = "br0"}},
		.nics = 1,
		.autostart = true,
		.platform = {.machine = "pc-q35-10.0"},
	};
	guest_identify(&guest, ID);
	return guest;
}

static void names(void **state)
{
	(void)state;
	assert_null(guest_name_wrong("web"));
	assert_null(guest_name_wrong("Win2019_DC.example-1"));
	assert_null(guest_name_wrong("12345678901234567890123456789012"));
	assert_string_equal(guest_name_wrong("123456789012345678901234567890123"),
			    "a guest's name has 1 to 32 characters");
	assert_null(guest_name_wrong("101")); /* one that is there already */
	assert_null(guest_new_name_wrong("vm101"));
	assert_string_equal(guest_new_name_wrong("101"),
			    "a guest's name cannot be a number, because libvirt would take it for the id of a running "
			    "guest; use a name such as vm101");
	assert_string_equal(guest_new_name_wrong(""), "a guest's name has 1 to 32 characters");
	assert_string_equal(guest_name_wrong(""), "a guest's name has 1 to 32 characters");
	assert_string_equal(guest_name_wrong("../etc"), "a guest's name begins with a letter or digit");
	assert_string_equal(guest_name_wrong(".web.new"), "a guest's name begins with a letter or digit");
	assert_string_equal(guest_name_wrong("a/b"), "a guest's name consists of letters, digits, '.', '-' and '_'");
	assert_string_equal(guest_name_wrong("a b"), "a guest's name consists of letters, digits, '.', '-' and '_'");
	assert_string_equal(guest_name_wrong("a'b"), "a guest's name consists of letters, digits, '.', '-' and '_'");
	assert_string_equal(guest_name_wrong("b\xc3\xa4r"),
			    "a guest's name consists of letters, digits, '.', '-' and '_'");
}

static void addresses(void **state)
{
	(void)state;
	char mac[MAC_TEXT];
	assert_true(guest_mac_parse(mac, "52:54:00:AB:cd:0f"));
	assert_string_equal(mac, "52:54:00:ab:cd:0f");
	assert_false(guest_mac_parse(mac, "53:54:00:ab:cd:0f")); /* a group's */
	assert_false(guest_mac_parse(mac, "52:54:00:ab:cd"));
	assert_true(guest_mac_parse(mac, "52-54-00-AB-CD-0F") && strcmp(mac, "52:54:00:ab:cd:0f") == 0);
	assert_false(guest_mac_parse(mac, "52:54:00:ab:cd:0g"));
	assert_false(guest_mac_parse(mac, "52:54:00:ab:cd:0f0"));
	/* The same cluster and name give the same; another name, port or try another one. */
	struct guest a = small(), b = small(), c = small();
	strcpy(b.name, "db");
	b.nic[0].mac[0] = '\0';
	*b.uuid = '\0';
	guest_identify(&b, ID);
	assert_string_equal(a.nic[0].mac, c.nic[0].mac);
	assert_string_not_equal(a.nic[0].mac, b.nic[0].mac);
	assert_string_not_equal(a.uuid, b.uuid);
	guest_mac_next(&c, ID, 0, 1);
	assert_string_not_equal(a.nic[0].mac, c.nic[0].mac);
	assert_true(guest_mac_parse(mac, c.nic[0].mac));
}

static void refused(void **state)
{
	(void)state;
	struct report report = REPORT_NULL;
	struct guest guest = small();
	assert_int_equal(guest_check(&guest, &report), 0);
	guest.cache = CACHE_UNSAFE;
	assert_int_equal(guest_check(&guest, &report), -1);
	assert_non_null(strstr(report.messages[0].text, "it needs --unprotected"));
	guest.unprotected = true;
	assert_int_equal(guest_check(&guest, &report), 0);
	guest.memory = 1 << 20;
	guest.cpus = 0;
	guest.disk[0].size = 1000;
	guest.initrd = true;
	assert_int_equal(guest_check(&guest, &report), -1);
	assert_int_equal(report.errors, 5);
	assert_string_equal(report.messages[1].text,
			    "1 MiB is out of range; a guest can have 32M to 4T, for example 2G");
	assert_string_equal(report.messages[2].text, "0 is out of range; a guest can have 1 to 255 CPUs");
	assert_string_equal(
		report.messages[3].text,
		"1000 bytes is not possible; a disk has at least 1M, in whole sectors of 512 bytes, for example 20G");
	assert_string_equal(report.messages[4].text, "needs --kernel");
	report_free(&report);
}

static const char plain[] = "<domain type='qemu'>\n"
			    "  <name>web</name>\n"
			    "  <uuid>@UUID@</uuid>\n"
			    "  <memory unit='KiB'>2097152</memory>\n"
			    "  <vcpu>2</vcpu>\n"
			    "  <os>\n"
			    "    <type arch='x86_64' machine='pc-q35-10.0'>hvm</type>\n"
			    "  </os>\n"
			    "  <features>\n"
			    "    <acpi/>\n"
			    "    <apic/>\n"
			    "  </features>\n"
			    "  <cpu mode='custom' match='exact' check='none'>\n"
			    "    <model fallback='forbid'>Nehalem</model>\n"
			    "    <topology sockets='1' cores='2' threads='1'/>\n"
			    "  </cpu>\n"
			    "  <clock offset='utc'>\n"
			    "    <timer name='rtc' tickpolicy='catchup'/>\n"
			    "    <timer name='pit' tickpolicy='delay'/>\n"
			    "    <timer name='hpet' present='no'/>\n"
			    "  </clock>\n"
			    "  <on_poweroff>destroy</on_poweroff>\n"
			    "  <on_reboot>restart</on_reboot>\n"
			    "  <on_crash>destroy</on_crash>\n"
			    "  <pm>\n"
			    "    <suspend-to-mem enabled='no'/>\n"
			    "    <suspend-to-disk enabled='no'/>\n"
			    "  </pm>\n"
			    "  <devices>\n"
			    "    <emulator>/usr/bin/qemu-system-x86_64</emulator>\n"
			    "    <disk type='file' device='disk'>\n"
			    "      <driver name='qemu' type='raw' cache='none' discard='ignore'/>\n"
			    "      <source file='/srv/r1/guests/web/disk1.raw'/>\n"
			    "      <target dev='vda' bus='virtio'/>\n"
			    "      <boot order='1'/>\n"
			    "    </disk>\n"
			    "    <disk type='file' device='cdrom'>\n"
			    "      <driver name='qemu' type='raw'/>\n"
			    "      <target dev='sda' bus='sata'/>\n"
			    "      <readonly/>\n"
			    "    </disk>\n"
			    "    <controller type='pci' index='10' model='pcie-root-port'/>\n"
			    "    <interface type='bridge'>\n"
			    "      <mac address='@MAC@'/>\n"
			    "      <source bridge='br0'/>\n"
			    "      <model type='virtio'/>\n"
			    "      <driver rx_queue_size='1024'/>\n"
			    "    </interface>\n"
			    "    <serial type='pty'>\n"
			    "      <target port='0'/>\n"
			    "    </serial>\n"
			    "    <console type='pty'>\n"
			    "      <target type='serial' port='0'/>\n"
			    "    </console>\n"
			    "    <channel type='unix'>\n"
			    "      <target type='virtio' name='org.qemu.guest_agent.0'/>\n"
			    "    </channel>\n"
			    "    <input type='tablet' bus='usb'/>\n"
			    "    <graphics type='vnc' port='-1' autoport='yes' listen='127.0.0.1'/>\n"
			    "    <video>\n"
			    "      <model type='vga'/>\n"
			    "    </video>\n"
			    "    <rng model='virtio'>\n"
			    "      <backend model='random'>/dev/urandom</backend>\n"
			    "    </rng>\n"
			    "    <panic model='isa'/>\n"
			    "  </devices>\n"
			    "</domain>\n";

static char *filled_in(const char *text, const struct guest *guest)
{
	struct text out = TEXT_NULL;
	for (; *text; text++) {
		if (strncmp(text, "@UUID@", 6) == 0)
			text_add(&out, "%s", guest->uuid), text += 5;
		else if (strncmp(text, "@MAC@", 5) == 0)
			text_add(&out, "%s", guest->nic[0].mac), text += 4;
		else
			text_add_bytes(&out, text, 1);
	}
	return text_take(&out);
}

static void domain(void **state)
{
	(void)state;
	struct guest guest = small();
	struct text xml = TEXT_NULL;
	char *wanted = filled_in(plain, &guest);
	guest_domain(&xml, &guest, "/srv/r1/guests/web");
	assert_string_equal(xml.s, wanted);
	free(wanted);
	text_free(&xml);
}

static void assert_has(const struct guest *guest, const char *part, bool has)
{
	struct text xml = TEXT_NULL;
	guest_domain(&xml, guest, "/srv/r1/guests/web");
	if (!!strstr(xml.s, part) != has)
		fail_msg("%s in: %s", has ? "is not" : "is", xml.s);
	text_free(&xml);
}

static void domain_of_what_was_wished(void **state)
{
	(void)state;
	struct guest guest = small();
	/* The CPU that both hosts have, as libvirt gave it. */
	guest.platform.kvm = true;
	guest.platform.cpu = xstrdup("<cpu mode='custom' match='exact'>\n    <model>X</model>\n  </cpu>");
	assert_has(&guest, "<domain type='kvm'>", true);
	assert_has(&guest,
		   "  </features>\n  <cpu mode='custom' match='exact'>\n    <model>X</model>\n"
		   "    <topology sockets='1' cores='2' threads='1'/>\n  </cpu>\n  <clock",
		   true);
	/* Windows reads its clock as local time, and knows KVM if it looks like Hyper-V. */
	assert_has(&guest, "hyperv", false);
	assert_has(&guest, "<pvspinlock state='on'/>", true);
	guest.windows = true;
	assert_has(&guest, "<clock offset='localtime'>", true);
	assert_has(&guest, "    <apic/>\n    <hyperv>\n      <relaxed state='on'/>\n", true);
	assert_has(&guest, "    <timer name='hypervclock' present='yes'/>\n  </clock>\n", true);
	guest.platform.kvm = false;
	assert_has(&guest, "<clock offset='localtime'>", true);
	assert_has(&guest, "hyperv", false);
	guest.platform.kvm = true;
	guest.windows = false;
	/* Thin disks give back what is discarded. */
	guest.disks = 2;
	guest.disk[1].thin = true;
	assert_has(&guest,
		   "cache='none' discard='unmap'/>\n      <source file='/srv/r1/guests/web/disk2.raw'/>\n"
		   "      <target dev='vdb' bus='virtio'/>\n    </disk>",
		   true);
	assert_has(&guest, "<blockio", false);
	guest.disk[1].blank = true;
	assert_has(&guest,
		   "dev='vdb' bus='virtio'/>\n      <blockio logical_block_size='512' physical_block_size='4096'/>",
		   true);
	guest.disk[1].blank = false;
	guest.cache = CACHE_WRITEBACK;
	assert_has(&guest, "cache='writeback' discard='ignore'", true);
	/* An installation medium comes behind the disk; a seed is no medium to start from. */
	guest.cdrom = xstrdup("/srv/r1/iso/a&b.iso");
	guest.seed = true;
	assert_has(&guest,
		   "      <source file='/srv/r1/iso/a&amp;b.iso'/>\n      <target dev='sda' bus='sata'/>\n"
		   "      <readonly/>\n      <boot order='2'/>\n",
		   true);
	assert_has(&guest,
		   "      <source file='/srv/r1/guests/web/seed.iso'/>\n      <target dev='sdb' bus='sata'/>\n"
		   "      <readonly/>\n    </disk>",
		   true);
	/* Where there are no drivers for virtio. */
	guest.disk[0].bus = guest.disk[1].bus = BUS_SATA;
	guest.nic[0].model = MODEL_E1000E;
	assert_has(&guest, "      <target dev='sdb' bus='sata'/>\n    </disk>", true);
	assert_has(&guest, "      <target dev='sdc' bus='sata'/>\n      <readonly/>\n      <boot", true);
	assert_has(&guest, "<model type='e1000e'/>", true);
	/* With a kernel of its own no boot order is said. */
	guest.kernel = guest.initrd = true;
	guest.append = xstrdup("console=ttyS0 a='b' <x>");
	assert_has(&guest,
		   "    <kernel>/srv/r1/guests/web/kernel</kernel>\n    <initrd>/srv/r1/guests/web/initrd</initrd>\n"
		   "    <cmdline>console=ttyS0 a=&apos;b&apos; &lt;x&gt;</cmdline>\n  </os>",
		   true);
	assert_has(&guest, "boot order", false);
	assert_has(&guest, "nvram", false);
	guest.headless = true;
	assert_has(&guest, "graphics", false);
	assert_has(&guest, "tablet", false);
	guest_free(&guest);
	/* Nothing to boot from but the network. */
	guest = small();
	guest.disks = 0;
	assert_has(&guest, "      <driver rx_queue_size='1024'/>\n      <boot order='1'/>\n    </interface>", true);
}

static void firmware(void **state)
{
	(void)state;
	struct guest guest = small();
	assert_false(guest_firmware_parse(&guest.firmware, "coreboot"));
	assert_true(guest_firmware_parse(&guest.firmware, "uefi"));
	assert_has(&guest,
		   "'>hvm</type>\n"
		   "    <loader readonly='yes' secure='no' type='pflash'>/usr/share/OVMF/OVMF_CODE_4M.fd</loader>\n"
		   "    <nvram template='/usr/share/OVMF/OVMF_VARS_4M.fd'>/srv/r1/guests/web/nvram.fd</nvram>\n"
		   "  </os>\n  <features>\n    <acpi/>\n    <apic/>\n  </features>\n",
		   true);
	assert_true(guest_firmware_parse(&guest.firmware, "secure"));
	assert_has(&guest,
		   "'>hvm</type>\n"
		   "    <loader readonly='yes' secure='yes' type='pflash'>/usr/share/OVMF/OVMF_CODE_4M.ms.fd</loader>\n"
		   "    <nvram template='/usr/share/OVMF/OVMF_VARS_4M.ms.fd'>/srv/r1/guests/web/nvram.fd</nvram>\n"
		   "  </os>\n  <features>\n    <acpi/>\n    <apic/>\n    <smm state='on'/>\n  </features>\n",
		   true);
	assert_has(&guest, "tpm", false);
	guest.tpm = true;
	assert_has(&guest,
		   "    <tpm model='tpm-crb'>\n"
		   "      <backend type='emulator' version='2.0' persistent_state='yes'>\n"
		   "        <source type='dir' path='/srv/r1/guests/web/tpm'/>\n"
		   "      </backend>\n    </tpm>\n",
		   true);
	struct report report = REPORT_NULL;
	guest.kernel = true;
	assert_int_equal(guest_check(&guest, &report), -1);
	assert_string_equal(report.messages[0].text, "cannot start with --firmware secure, because it is not signed "
						     "with Microsoft's keys; use --firmware uefi");
	report_free(&report);
}

static void moved(void **state)
{
	(void)state;
	char *xml = guest_domain_moved(
		"<a f='/srv/r1/guests/web/disk1.raw'/><b f='/srv/r1/guests/web2/x'/>/srv/r1/guests/web/",
		"/srv/r1/guests/web", "/srv/r12/guests/web");
	assert_string_equal(xml,
			    "<a f='/srv/r12/guests/web/disk1.raw'/><b f='/srv/r1/guests/web2/x'/>/srv/r12/guests/web/");
	free(xml);
}

static void older_machines(void **state)
{
	(void)state;
	assert_string_equal(guest_machine_older("pc-q35-10.0", "pc-q35-9.2"), "pc-q35-9.2");
	assert_string_equal(guest_machine_older("pc-q35-9.2", "pc-q35-10.0"), "pc-q35-9.2");
	assert_string_equal(guest_machine_older("pc-q35-10.0", "pc-q35-10.1"), "pc-q35-10.0");
	assert_string_equal(guest_machine_older("pc-q35-10.0", "pc-q35-10.0"), "pc-q35-10.0");
}

static void settings(void **state)
{
	(void)state;
	struct report report = REPORT_NULL;
	struct guest_settings s = GUEST_SETTINGS_NULL;
	char *text = guest_settings_text(&s);
	assert_string_equal(text, "autostart = yes\nprotected = yes\n");
	free(text);
	strcpy(s.pinned, "node1 node2");
	s.autostart = s.protect = false;
	text = guest_settings_text(&s);
	assert_string_equal(text, "autostart = no\nprotected = no\npinned = node1 node2\n");
	assert_int_equal(guest_settings_read(&s, "guest.conf", text, &report), 0);
	assert_false(s.autostart);
	assert_false(s.protect);
	assert_string_equal(s.pinned, "node1 node2");
	free(text);
	assert_int_equal(guest_settings_read(&s, "guest.conf", "; nothing said\n", &report), 0);
	assert_true(s.autostart && s.protect && !*s.pinned);
	assert_int_equal(guest_settings_read(&s, "guest.conf", "  Autostart = \"No\" # for now\r\n", &report), 0);
	assert_false(s.autostart);
	assert_int_equal(guest_settings_read(&s, "guest.conf", "autostart = no\nlater = 1\n", &report), 0);
	assert_int_equal(report.errors, 0);
	assert_int_equal(guest_settings_read(&s, "guest.conf", "protected = yes\nautostart = maybe\n", &report), -1);
	assert_string_equal(report.messages[0].text, "line 2 is not understood; its value is neither yes nor no");
	assert_int_equal(guest_settings_read(&s, "guest.conf", "protected = no\n", &report), -1);
	assert_string_equal(report.messages[1].text, "a guest that is not protected cannot have autostart = yes");
	report_free(&report);
}

/* Where a profile was read before, in which a key without a value is complained of with its name. */
static void key_alone(void **state)
{
	(void)state;
	struct report report = REPORT_NULL;
	struct profile profile;
	struct guest_settings s;
	profile_read_text(&profile, "a.conf", "[cluster]\nname\n", &report);
	profile_free(&profile);
	report_free(&report);
	report = (struct report)REPORT_NULL;
	assert_int_equal(guest_settings_read(&s, "guest.conf", "autostart\n", &report), -1);
	assert_string_equal(report.messages[0].text, "line 1 is not understood; its value is missing");
	report_free(&report);
}

/* The second at which it boots, if the other guest waits until one second and runs from another. */
static int boots_at(int waits_until, int runs_from, int clock_error)
{
	struct start_order order = {.delay = 30};
	for (int t = 0;; t++)
		if (start_order_is_due(&order,
				       t >= runs_from	 ? PREDECESSOR_RUNS
				       : t < waits_until ? PREDECESSOR_WAITS
							 : PREDECESSOR_ABSENT,
				       t - runs_from + clock_error, t))
			return t;
}

static void start_order(void **unused)
{
	(void)unused;
	assert_int_equal(boots_at(0, -9999, 0), 0);
	assert_int_equal(boots_at(0, -10, 0), 20);
	assert_int_equal(boots_at(0, 290, 0), 320);
	assert_int_equal(boots_at(0, 10, -3600), 40);
	assert_int_equal(boots_at(0, 9999, 0), 300);
	assert_int_equal(boots_at(600, 610, 0), 640);
	assert_int_equal(boots_at(9999, 9999, 0), 1800);
}

static void priorities(void **unused)
{
	(void)unused;
	struct guest_settings s;
	assert_int_equal(guest_settings_read(&s, "guest.conf", "priority = low\n", NULL), 0);
	char *text = guest_settings_text(&s);
	assert_string_equal(text, "autostart = yes\nprotected = yes\npriority = low\n");
	free(text);
	assert_string_equal(guest_settings_set(&s, "priority", "urgent"), "is not high, normal or low");

	struct start_link guest[] = {{"dc", "", PRIORITY_LOW},	   {"db", "dc", PRIORITY_LOW},
				     {"erp", "db", PRIORITY_HIGH}, {"test", "erp", PRIORITY_LOW},
				     {"a", "b", PRIORITY_LOW},	   {"b", "a", PRIORITY_NORMAL}};
	start_order_inherit(guest, 6);
	assert_int_equal(guest[0].priority, PRIORITY_HIGH);
	assert_int_equal(guest[1].priority, PRIORITY_HIGH);
	assert_int_equal(guest[3].priority, PRIORITY_LOW);
	assert_int_equal(guest[4].priority, PRIORITY_NORMAL);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(start_order), cmocka_unit_test(names),	    cmocka_unit_test(addresses),
		cmocka_unit_test(refused),     cmocka_unit_test(domain),    cmocka_unit_test(domain_of_what_was_wished),
		cmocka_unit_test(firmware),    cmocka_unit_test(moved),	    cmocka_unit_test(older_machines),
		cmocka_unit_test(settings),    cmocka_unit_test(key_alone), cmocka_unit_test(priorities),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
