/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * VMware has no virtio, so all disks go on SATA, and most cards become Intel's: systems have these drivers. The schema
 * wants the elements of an item in the order of the alphabet.
 */
#include "ovf.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/hardware_id.h"
#include "ringctl/guest/guest_devices.h"
#include "ringctl/guest/guest_read.h"
#include "sys/os/xml.h"

#define CIM "http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2/CIM_"
#define HARDWARE "vmx-14" /* of ESXi 6.7 */
#define RASD(name, value) "        <rasd:" name ">" value "</rasd:" name ">\n"
#define CONFIG(key, value) "      <vmw:Config ovf:required=\"false\" vmw:key=\"" key "\" vmw:value=\"" value "\"/>\n"

/* clang-format off */
enum { ID_CPU = 1, ID_MEMORY, ID_SATA, ID_CD, ID_DISKS = 100, ID_CARDS = 200 };

static void add_escaped(struct text *xml, const char *before, const char *words, const char *after)
{
	xmlChar *escaped = xmlEncodeSpecialChars(NULL, BAD_CAST words);
	text_add(xml, "%s%s%s", before, (const char *)escaped, after);
	xmlFree(escaped);
}

static void add_files(struct text *xml, const struct ovf_disk *disks, size_t count)
{
	text_add(xml, "  <References>\n");
	for (size_t i = 0; i < count; i++)
		text_add(xml, "    <File ovf:href=\"%s\" ovf:id=\"file%zu\" ovf:size=\"%" PRIu64 "\"/>\n",
			 disks[i].file, i + 1, disks[i].size);
	text_add(xml, "  </References>\n");
	if (!count)
		return;
	text_add(xml, "  <DiskSection>\n    <Info>Disks</Info>\n");
	for (size_t i = 0; i < count; i++)
		text_add(xml, "    <Disk ovf:capacity=\"%" PRIu64 "\" ovf:capacityAllocationUnits=\"byte\""
			 " ovf:diskId=\"disk%zu\" ovf:fileRef=\"file%zu\" ovf:format="
			 "\"http://www.vmware.com/interfaces/specifications/vmdk.html#streamOptimized\"/>\n",
			 disks[i].capacity, i + 1, i + 1);
	text_add(xml, "  </DiskSection>\n");
}

/* As the profile calls it; else the name of the bridge. */
static const char *network_of(struct json_object *card, const struct cluster *cluster)
{
	const char *bridge = json_string(card, "bridge");
	for (const struct cluster_network *n = cluster->network; n < cluster->network + cluster->networks; n++)
		if (strcmp(n->bridge, bridge) == 0)
			return n->name;
	return *bridge ? bridge : "unknown";
}

static void add_networks(struct text *xml, struct json_object *devices, const struct cluster *cluster)
{
	struct argv names = ARGV_NULL;
	struct json_object *card;
	for (size_t i = 0; (card = json_item(devices, "cards", i)); i++)
		if (!argv_has(&names, network_of(card, cluster)))
			argv_add(&names, "%s", network_of(card, cluster));
	if (!names.count)
		return;
	text_add(xml, "  <NetworkSection>\n    <Info>Networks</Info>\n");
	for (size_t i = 0; i < names.count; i++)
		add_escaped(xml, "    <Network ovf:name=\"", names.word[i],
			    "\">\n      <Description>A network of Ringlet</Description>\n    </Network>\n");
	text_add(xml, "  </NetworkSection>\n");
	argv_free(&names);
}

/* The CPUs stay cores of one socket, as Windows uses few sockets. VMware gives memory in steps of 4 MiB. */
static void add_board(struct text *xml, const struct guest_facts *facts)
{
	text_add(xml, "      <Item>\n" RASD("AllocationUnits", "hertz * 10^6") RASD("ElementName", "CPUs")
		 RASD("InstanceID", "%d") RASD("ResourceType", "3") RASD("VirtualQuantity", "%u")
		 "        <vmw:CoresPerSocket ovf:required=\"false\">%u</vmw:CoresPerSocket>\n      </Item>\n",
		 ID_CPU, facts->cpus, facts->cpus);
	text_add(xml, "      <Item>\n" RASD("AllocationUnits", "byte * 2^20") RASD("ElementName", "Memory")
		 RASD("InstanceID", "%d") RASD("ResourceType", "4") RASD("VirtualQuantity", "%" PRIu64)
		 "      </Item>\n", ID_MEMORY, (facts->memory + (4 << 20) - 1) >> 22 << 2);
	text_add(xml, "      <Item>\n" RASD("Address", "0") RASD("ElementName", "SATA controller")
		 RASD("InstanceID", "%d") RASD("ResourceSubType", "vmware.sata.ahci") RASD("ResourceType", "20")
		 "      </Item>\n", ID_SATA);
}

static void add_drives(struct text *xml, size_t disks)
{
	for (size_t i = 0; i < disks; i++)
		text_add(xml, "      <Item>\n" RASD("AddressOnParent", "%zu") RASD("ElementName", "Disk %zu")
			 RASD("HostResource", "ovf:/disk/disk%zu") RASD("InstanceID", "%zu") RASD("Parent", "%d")
			 RASD("ResourceType", "17") "      </Item>\n", i, i + 1, i + 1, ID_DISKS + i, ID_SATA);
	text_add(xml, "      <Item ovf:required=\"false\">\n" RASD("AddressOnParent", "%zu")
		 RASD("AutomaticAllocation", "false") RASD("ElementName", "CD drive") RASD("InstanceID", "%d")
		 RASD("Parent", "%d") RASD("ResourceSubType", "vmware.cdrom.remotepassthrough")
		 RASD("ResourceType", "15") "      </Item>\n", disks, ID_CD, ID_SATA);
}

static void add_card(struct text *xml, struct json_object *card, size_t i, const struct cluster *cluster)
{
	const char *model = json_string(card, "model");
	text_add(xml, "      <Item>\n");
	if (*json_string(card, "mac"))
		add_escaped(xml, "        <rasd:Address>", json_string(card, "mac"), "</rasd:Address>\n");
	text_add(xml, RASD("AutomaticAllocation", "%s"), json_true(card, "plugged") ? "true" : "false");
	add_escaped(xml, "        <rasd:Connection>", network_of(card, cluster), "</rasd:Connection>\n");
	text_add(xml, RASD("ElementName", "Network card %zu") RASD("InstanceID", "%zu") RASD("ResourceSubType", "%s")
		 RASD("ResourceType", "10") "      </Item>\n", i + 1, ID_CARDS + i,
		 strcmp(model, "vmxnet3") == 0 ? "VmxNet3" : strcmp(model, "e1000") == 0 ? "E1000" : "E1000E");
}

/* VMware keeps a UUID as the bytes of SMBIOS. */
static void add_config(struct text *xml, const struct guest_facts *facts)
{
	char uuid[ID_TEXT];
	text_add(xml, CONFIG("firmware", "%s"), facts->firmware == GUEST_BIOS ? "bios" : "efi");
	if (facts->firmware == GUEST_SECURE)
		text_add(xml, CONFIG("bootOptions.efiSecureBootEnabled", "true"));
	if (id_valid(facts->uuid)) {
		uuid_swapped(uuid, facts->uuid);
		text_add(xml, CONFIG("uuid", "%s"), uuid);
	}
}

static void begin_system(struct text *xml, const struct guest_facts *facts)
{
	add_escaped(xml, "  <VirtualSystem ovf:id=\"", facts->name, "\">\n    <Info>A guest of Ringlet</Info>\n");
	add_escaped(xml, "    <Name>", facts->name, "</Name>\n");
	if (facts->note)
		add_escaped(xml, "    <AnnotationSection ovf:required=\"false\">\n      <Info>Note</Info>\n"
			    "      <Annotation>", facts->note, "</Annotation>\n    </AnnotationSection>\n");
	text_add(xml, "    <OperatingSystemSection ovf:id=\"%d\" vmw:osType=\"%s\">\n      <Info>System</Info>\n"
		 "    </OperatingSystemSection>\n", facts->windows ? 1 : 102, /* CIM's "Other", and "Other 64-Bit" */
		 facts->windows ? "windows9Server64Guest" : "otherGuest64");
	text_add(xml, "    <VirtualHardwareSection>\n      <Info>Hardware</Info>\n      <System>\n"
		 "        <vssd:ElementName>Virtual Hardware Family</vssd:ElementName>\n"
		 "        <vssd:InstanceID>0</vssd:InstanceID>\n"
		 "        <vssd:VirtualSystemType>" HARDWARE "</vssd:VirtualSystemType>\n      </System>\n");
}

char *ovf_describe(const char *definition, const struct ovf_disk *disks, size_t count, const struct cluster *cluster)
{
	struct text xml = TEXT_NULL;
	struct json_object *devices = json_object_new_object(), *card;
	struct guest_facts facts;
	guest_read(&facts, definition);
	guest_devices_json(devices, definition, "");
	text_add(&xml, "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
		 "<Envelope xmlns=\"http://schemas.dmtf.org/ovf/envelope/1\""
		 " xmlns:ovf=\"http://schemas.dmtf.org/ovf/envelope/1\" xmlns:vmw=\"http://www.vmware.com/schema/ovf\""
		 " xmlns:rasd=\"" CIM "ResourceAllocationSettingData\""
		 " xmlns:vssd=\"" CIM "VirtualSystemSettingData\">\n");
	add_files(&xml, disks, count);
	add_networks(&xml, devices, cluster);
	begin_system(&xml, &facts);
	add_board(&xml, &facts);
	add_drives(&xml, count);
	for (size_t i = 0; (card = json_item(devices, "cards", i)); i++)
		add_card(&xml, card, i, cluster);
	add_config(&xml, &facts);
	text_add(&xml, "    </VirtualHardwareSection>\n  </VirtualSystem>\n</Envelope>\n");
	guest_facts_free(&facts);
	json_object_put(devices);
	return text_take(&xml);
}
/* clang-format on */
