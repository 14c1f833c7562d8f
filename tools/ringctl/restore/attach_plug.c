/* SPDX-License-Identifier: GPL-3.0-or-later */
/* Only USB and SCSI disks can be taken away without the guest's consent, so only those never hold up a move. */
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "attach.h"
#include "base/read_file.h"
#include "plan/backup/backup_names.h"
#include "ringctl/capture/export.h"
#include "sys/os/xml.h"
#include "sys/virt/hypervisor.h"

#define SCSI_TARGET 100 /* beyond those of the guest's own disks */

struct buses {
	char id[12]; /* libvirt's number for the guest */
	bool usb;
	int scsi; /* the index of its virtio controller; -1: none */
	int next; /* for another one */
};

static int probe(struct buses *buses, const char *guest, struct report *report)
{
	char *xml, index[12];
	*buses = (struct buses){.scsi = -1};
	if (hypervisor_xml(guest, 0, &xml, report) != 0)
		return -1;
	xmlDoc *doc = xml_parse(xml);
	xml_attribute(buses->id, sizeof buses->id, xmlDocGetRootElement(doc), "id");
	for (const xmlNode *c = xml_child(xml_child(xmlDocGetRootElement(doc), "devices"), "controller"); c;
	     c = xml_next(c)) {
		xml_attribute(index, sizeof index, c, "index");
		buses->usb |= xml_says(c, "type", "usb") && !xml_says(c, "model", "none");
		if (xml_says(c, "type", "scsi"))
			buses->next = (int)strtol(index, NULL, 10) + 1;
		if (xml_says(c, "model", "virtio-scsi"))
			buses->scsi = buses->next - 1;
	}
	xmlFreeDoc(doc);
	free(xml);
	return 0;
}

struct plug {
	struct buses buses;
	bool scsi;
	unsigned number;
	struct path socket;
};

/* A new controller stays until the guest is switched off, and migrates with it. */
static int plug_in(struct hypervisor *h)
{
	const struct plug *p = h->argument;
	const int controller = p->buses.scsi < 0 ? p->buses.next : p->buses.scsi;
	struct text xml = TEXT_NULL;
	if (p->scsi && p->buses.scsi < 0 &&
	    VIR(virDomainAttachDevice)(
		    h->domain, xasprintf("<controller type='scsi' index='%d' model='virtio-scsi'/>", controller)) < 0)
		return -1;
	text_add(&xml,
		 "<disk type='network' device='disk'><driver name='qemu' type='raw' error_policy='report'/><readonly/>"
		 "<source protocol='nbd'><host transport='unix' socket='%s'/></source><serial>backup%u</serial>"
		 "<alias name='" BACKUP_ALIAS "%u'/><target dev='sdx%c' ",
		 p->socket.s, p->number, p->number, 'a' + (p->number - 1) % 26);
	if (p->scsi)
		text_add(&xml, "bus='scsi'/><address type='drive' controller='%d' target='%u'/></disk>", controller,
			 SCSI_TARGET + p->number);
	else
		text_add(&xml, "bus='usb' removable='on'/></disk>");
	return VIR(virDomainAttachDevice)(h->domain, xml.s);
}

/* AppArmor lets QEMU reach a socket in libvirt's folder for it, and that folder lets nobody else in. */
pid_t attach_plug(const struct attachment *a, unsigned number, const char *file, struct report *report)
{
	struct plug plug = {.number = number};
	if (probe(&plug.buses, a->guest, report) < 0)
		return -1;
	plug.scsi = a->bus ? strcmp(a->bus, "scsi") == 0 : plug.buses.scsi >= 0 || !plug.buses.usb;
	plug.socket = path_format(BACKUP_SOCKET "%u", plug.buses.id, a->guest, number);
	const mode_t mask = umask(0111);
	pid_t server = export_image(file, "raw", EXPORT_CACHED, plug.socket.s, report);
	umask(mask);
	if (server > 0 && hypervisor_do(a->guest, 2 * HYPERVISOR_SECONDS, plug_in, &plug, NULL, report) != 0)
		server = -1;
	return server;
}
