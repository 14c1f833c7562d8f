/* SPDX-License-Identifier: GPL-3.0-or-later */
/* What other hypervisors say of a machine, what a disk's first sectors tell, and how far a copy is. */
#include <stdlib.h>
#include <string.h>

#include "unit.h"
#include "base/read_file.h"
#include "ringctl/import/origin.h"
#include "sys/os/progress.h"

/* The machine in a line, and then what was said about it. */
static void assert_reads(const char *bytes, size_t length, const char *expected)
{
	static struct file_sample sample;
	struct report report = REPORT_NULL;
	struct text said = TEXT_NULL;
	struct origin o;
	const char *problem;
	sample = (struct file_sample){.size = length};
	memcpy(sample.head, bytes, length);
	enum kind kind = kind_of(&sample, &problem);
	assert_true(kind_is_description(kind));
	char *text = kind_text(bytes, length, "x", &report);
	if (origin_read(&o, kind, text, "x", &report) == 0) {
		text_add(&said, "%uM %u %s%s%s %.18s", (unsigned)(o.memory >> 20), o.cpus,
			 guest_firmware_name(o.firmware), o.tpm ? " tpm" : "", o.windows ? " windows" : "", o.uuid);
		for (const struct origin_disk *d = o.disk; d < o.disk + o.disks; d++)
			text_add(&said, " [%s %s]", d->file, guest_bus_name(d->bus));
		for (const struct origin_card *c = o.card; c < o.card + o.cards; c++)
			text_add(&said, " (%s %s %s%s)", guest_model_name(c->model), c->mac, c->network,
				 c->unplugged ? " down" : "");
	}
	for (size_t i = 0; i < report.count; i++)
		text_add(&said, "; %s", report.messages[i].text);
	assert_string_equal(said.s, expected);
	text_free(&said);
	report_free(&report);
	free(text);
}

/* Also as PowerShell saves it: UTF-16, with carriage returns. */
static void descriptions(void **state)
{
	(void)state;
	static const char *const cases[][2] = {
		{"shop.ovf",
		 "256M 2 uefi 42120000-1111-4222 [shop disk.vmdk sata] [ sata] (vmxnet3 00:50:56:00:00:01 Office) "
		 "(e1000  Outside)"},
		{"box.ovf", "512M 0 uefi tpm windows 5b0c0000-1111-4222 [box.vmdk sata] "
			    "(e1000 08:00:27:00:00:ab InternalNetwork lab)"},
		{"erp.vmx", "4096M 4 secure windows 02014d56-0403-0605 [erp.vmdk sata] [data#1.vmdk sata] "
			    "(e1000e 00:0c:29:00:00:02 VM Network); "
			    "a PCI device of the host stays behind"},
		{"104.conf",
		 "1024M 4 secure 10400000-1111-4222 [vm-104-disk-1.qcow2 virtio] [vm-104-disk-0 scsi] "
		 "(virtio bc:24:11:00:00:01 vmbr0, VLAN 20); a snapshot or pending change (before) stays behind"},
		{"wall.xml",
		 "0M 0 bios 7d1e0000-1111-4222 [wall sata] [data.raw sata] (rtl8139  br1, VLAN 7 down); "
		 "a USB device of the host stays behind; put a dongle on a USB device server (docs/import.md)"},
	};
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		char *path = xasprintf("tests/fuzz/import/%s", cases[i][0]), *text = read_file(path, NULL, 1 << 16);
		struct text wide = TEXT_NULL;
		assert_non_null(text);
		assert_reads(text, strlen(text), cases[i][1]);
		text_add(&wide, "\xff\xfe");
		for (const char *c = text; *c; c++)
			text_add_bytes(&wide, *c == '\n' ? "\r\0\n" : (char[]){*c, 0}, *c == '\n' ? 4 : 2);
		assert_reads(wide.s, wide.length, cases[i][1]);
		text_free(&wide);
		free(text);
		free(path);
	}
}

static void too_many_attributes(void **state)
{
	(void)state;
	struct text ovf = TEXT_NULL;
	text_add(&ovf, "<Envelope");
	for (int i = 0; i <= 1000; i++)
		text_add(&ovf, " a%d = '>'", i);
	text_add(&ovf, "/>");
	assert_reads(ovf.s, ovf.length, "; has an element with more than 1000 attributes; no hypervisor writes one");
	text_free(&ovf);
}

/* A licence may be in HTML, with any number of attributes in its text. */
static void attributes_in_text(void **state)
{
	(void)state;
	char *shop = read_file("tests/fuzz/import/shop.ovf", NULL, 1 << 16), *end = strstr(shop, "</Envelope>");
	struct text ovf = TEXT_NULL;
	struct report report = REPORT_NULL;
	struct origin o;
	text_add(&ovf, "%.*s<EulaSection><License>", (int)(end - shop), shop);
	for (int i = 0; i <= 1000; i++)
		text_add(&ovf, "&lt;p class=\"clause\"&gt;");
	text_add(&ovf, "</License></EulaSection>%s", end);
	assert_int_equal(origin_read(&o, KIND_OVF, ovf.s, "x", &report), 0);
	report_free(&report);
	text_free(&ovf);
	free(shop);
}

static void edited_by_hand(void **state)
{
	(void)state;
	static const char *const cases[][2] = {
		{"<!DOCTYPE a [<!ENTITY e SYSTEM 'secret'>]><Envelope>&e;</Envelope>",
		 "; has a DOCTYPE, which could read other files; no hypervisor writes one"},
		{"<Envelope><VirtualSystem>", "; is not an OVF description: its XML is cut off or damaged"},
		{"<Envelope><VirtualSystemCollection/></Envelope>",
		 "; describes several machines; export them one by one"},
		{"<Envelope><VirtualSystem><VirtualHardwareSection>"
		 "<System><VirtualSystemType>vmx-13</VirtualSystemType></System>"
		 "<Config key='uuid' value='42120102-0304-0506-8333-444455556666'/>"
		 "</VirtualHardwareSection></VirtualSystem></Envelope>",
		 "0M 0 bios 02011242-0403-0605"},
		{"virtualHW.version = 11\nuuid.bios = 42120102-0304-0506-8333-444455556666",
		 "0M 0 bios 42120102-0304-0506"},
		{"guestOS = windows9-64\nuuid.bios = 42120102-0304-0506-8333-444455556666",
		 "0M 0 bios windows 02011242-0403-0605"},
		{"memSize = 1\nscsi0:1.present = 1\nscsi0:1.fileName = dms.iso9001.vmdk\n"
		 "ide0:0.present = 1\nide0:0.fileName = A.ISO",
		 "1M 0 bios  [dms.iso9001.vmdk sata]; the CD A.ISO stays behind; if the guest needs it, add --iso "
		 "FILE"},
		{"sata0: cloudinit:vm-1-disk-0\nide2: a:1/vm-1-cloudinit.qcow2,media=cdrom",
		 "512M 1 bios  [vm-1-disk-0 sata]; the drive for cloud-init (ide2) stays behind"},
		{"memSize = 1\nscsi0:1.present = 1\nscsi0:1.fileName = a\nscsi0:10.present = 1\nscsi0:10.fileName = b\n"
		 "bios.hddOrder = scsi0:10\nscsi0:1.sharing = multi-writer\ndisk.EnableUUID = TRUE\nsched.cpu.min = 0",
		 "1M 0 bios  [b sata] [a sata]; scsi0:1 was shared with other machines; the guest gets its own copy; "
		 "each disk's serial number (disk.enableuuid) stays behind"},
		{"memSize = 1\nnew.thing = secret\ntools.syncTime = TRUE\nsvga.vramSize = 1\nsound.present = FALSE\n"
		 "sound.fileName = -1\nnumvcpus 2",
		 "1M 0 bios ; line 7 is no setting, and is left out; these settings stay behind: new.thing, "
		 "tools.synctime"},
		{"sata0: a:b,snapshot=1,mbps=9,size=1G\nnet0: e1000,rate=1\ncipassword: secret\nname: a",
		 "512M 1 bios  [b sata] (e1000  ); sata0 forgot its changes at each power-off, and now keeps them; "
		 "these settings stay behind: cipassword, net0.rate, sata0.mbps"},
		{"<domain><cputune><shares>1</shares></cputune><devices><graphics type='vnc' passwd='secret'/><disk>"
		 "<source file='a'/><shareable/><iotune><a>1</a></iotune></disk></devices></domain>",
		 "0M 0 bios  [a virtio]; a was shared with other machines; the guest gets its own copy; "
		 "these settings stay behind: cputune, devices/graphics@passwd, disk/iotune"},
		{"<Envelope><VirtualSystem><StartupSection/><VirtualHardwareSection><Item><ResourceType>3</"
		 "ResourceType>"
		 "<Limit>9</Limit></Item><Config key='nestedHVEnabled' value='true'/><Config key='a' value='false'/>"
		 "</VirtualHardwareSection></VirtualSystem></Envelope>",
		 "0M 0 bios ; these settings stay behind: Item/Limit, VirtualSystem/StartupSection, nestedHVEnabled"},
		{"ostype: l26\nagent: 1,freeze-fs-on-backup=0\nboot: order=net0;sata0",
		 "512M 1 bios ; these settings stay behind: agent.freeze-fs-on-backup, boot"},
		{"ostype: l26\nagent: enabled=1,freeze-fs=1\nboot: order=sata0;net0", "512M 1 bios "},
		{"memSize = 1\nbios.bootRetry.delay = 10\nRemoteDisplay.maxConnections = -1\ncpuid.coresPerSocket = 1",
		 "1M 0 bios "},
		{"<Envelope><VirtualSystem><VirtualHardwareSection><Item><ResourceType>3</ResourceType>"
		 "<CoresPerSocket>1</CoresPerSocket></Item><Config key='sgxInfo.epcSize' value='0'/>"
		 "</VirtualHardwareSection></VirtualSystem></Envelope>",
		 "0M 0 bios "},
		{"<domain><features><pvspinlock/></features><clock offset='localtime'/></domain>", "0M 0 bios "},
		{"guestOS = arm-ubuntu-64", "; is made for ARM, but guests need a system for 64-bit or 32-bit x86"},
		{"ostype: l26\narch: aarch64",
		 "; is made for aarch64, but guests need a system for 64-bit or 32-bit x86"},
		{"<domain><os><type arch='s390x'/></os></domain>",
		 "; is made for s390x, but guests need a system for 64-bit or 32-bit x86"},
		{"<Envelope><VirtualSystem><VirtualHardwareSection/><Machine "
		 "OSType='Debian_arm64'/></VirtualSystem></Envelope>",
		 "; is made for ARM, but guests need a system for 64-bit or 32-bit x86"},
		{"ostype: l26\nbios: OVMF # for the GPU", "512M 1 uefi "},
		{"ostype: l26\nbios: ovfm", "; has the unknown firmware 'ovfm'; write bios or uefi in its place"},
		{"memSize = \"2,048\"", "; memSize is '2,048', which is not a whole number, or too large"},
		{"ostype: l26\ncores: 4294967297",
		 "; cores is '4294967297', which is not a whole number, or too large"},
	};
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		assert_reads(cases[i][0], strlen(cases[i][0]), cases[i][1]);
}

static void ages_of_windows(void **state)
{
	(void)state;
	static const char *const systems[][8] = {
		[WINDOWS_8] = {"windows9-64", "windows2019srv-64", "win11", "darwin17-64", "rhel7-64",
			       "windows8srv-64"},
		[WINDOWS_7] = {"windows7srv-64", "winLonghorn64Guest", "Windows2008_64", "w2k8", "win7",
			       "microsoft.com/win/7"},
		[WINDOWS_XP] = {"winnetstandard", "winXPProGuest", "Windows2003", "w2k3", "wxp",
				"Microsoft Windows 2000"},
	};
	for (unsigned age = 0; age <= WINDOWS_XP; age++)
		for (const char *const *system = systems[age]; *system; system++) {
			struct origin o = {0};
			origin_set_windows_age(&o, *system);
			if (o.age != age)
				fail_msg("%s", *system);
		}
}

/* A GPT with an EFI system partition, and a second one of this type. */
static struct partitions gpt(const char *code, const char *type)
{
	static uint8_t head[KIND_HEAD];
	memset(head, 0, sizeof head);
	strcpy((char *)head, code);
	strcpy((char *)head + 512, "EFI PART");
	head[512 + 72] = 2, head[512 + 80] = 128, head[512 + 84] = 128;
	memcpy(head + 1024, "\x28\x73\x2a\xc1", 4);
	memcpy(head + 1024 + 128, type, 4);
	head[1024 + 128 + 40] = 99;
	return kind_partitions(head);
}

static void firmware_of_a_disk(void **state)
{
	(void)state;
	struct partitions windows = gpt("\x33\xc0", "\x16\xe3\xc9\xe3");
	assert_true(windows.uefi && windows.windows && windows.end == 100 * 512);
	assert_true(gpt("", "Hah!").uefi); /* GRUB's partition, without its code */
	assert_false(gpt("\xeb\x63", "Hah!").uefi);
}

static void progress(void **state)
{
	(void)state;
	static const struct {
		const char *text;
		int permille;
	} cases[] = {
		{"    (0.00/100%)\r", 0}, {"    (1.00/100%)\r    (100.00/100%)\r", 1000},
		{"\r####   12.3%", 123},  {"", -1},
		{"(x/100%)", -1},	  {"(200.00/100%)", -1},
		{"    (12.", -1},
	};
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++)
		assert_int_equal(progress_parse(cases[i].text, strlen(cases[i].text)), cases[i].permille);
}

static void code_pages(void **state)
{
	(void)state;
	static const char *const cases[][3] = {
		{"windows-1250", "Ksi\xeagowo\x9c\xe6", "Księgowość"},
		{"Shift_JIS", "D:\\\x8c\x6f\x97\x9d", "D:\\経理"},
		{"windows-949-2000", "\xc7\xd1", "한"},
		{"ISO-8859-2", "\xb6", "ś"},
		{"UTF-8", "Księgowość", "Księgowość"},
	};
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		char *bytes = xasprintf("#!/usr/bin/vmware\r\n.encoding = \"%s\"\r\nannotation = \"%s\"\n", cases[i][0],
					cases[i][1]);
		char *text = kind_text(bytes, strlen(bytes), "x", NULL), *wanted = xasprintf("\"%s\"\n", cases[i][2]);
		assert_string_equal(strstr(text, "annotation = ") + strlen("annotation = "), wanted);
		free(wanted);
		free(text);
		free(bytes);
	}
}

static void declarations(void **state)
{
	(void)state;
	static const char *const cases[][2] = {
		{"<?xml version='1.0' encoding='ISO-8859-1'?><domain>\xe9", "<domain>é"},
		{"<?xml version='1.0' encoding='utf-16'?><domain>é", "<domain>é"},
		{"<?xml version='1.0'?><domain encoding='ISO-8859-1'>\xe9", "line 1: byte 0xe9 is not text in UTF-8"},
		{"\xef\xbb\xbf.encoding = \"windows-1250\"\nmemSize = ść", "memSize = ść"},
		{"memSize = 1\nannotation = Caf\xe9\n", "line 2: byte 0xe9 is not text in UTF-8"},
		{".encoding = \"windows-1250\"\nmemSize = \x81", "line 2: byte 0x81 is not text in CP1250"},
		{".encoding = \"windows-7\"\nmemSize = 1", "the encoding CP7 is not known here"},
	};
	for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
		struct report report = REPORT_NULL;
		const char *problem;
		struct file_sample sample = {.size = strlen(cases[i][0])};
		memcpy(sample.head, cases[i][0], sample.size);
		assert_true(kind_is_description(kind_of(&sample, &problem)));
		char *text = kind_text(sample.head, sample.size, "x", &report);
		assert_non_null(strstr(text ? text : report.messages[0].text, cases[i][1]));
		free(text);
		report_free(&report);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(descriptions),	cmocka_unit_test(too_many_attributes),
					   cmocka_unit_test(edited_by_hand),	cmocka_unit_test(firmware_of_a_disk),
					   cmocka_unit_test(ages_of_windows),	cmocka_unit_test(code_pages),
					   cmocka_unit_test(progress),		cmocka_unit_test(declarations),
					   cmocka_unit_test(attributes_in_text)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
