/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "guest_iothread.h"

#include <stdlib.h>

#include "base/text.h"

static xmlNode *first_device(const xmlNode *domain, const char *name)
{
	return xml_child(xml_child(domain, "devices"), name);
}

static bool is_virtio_scsi(const xmlNode *controller)
{
	return xml_says(controller, "type", "scsi") && xml_says(controller, "model", "virtio-scsi");
}

/* The device whose <driver> names the disk's I/O thread; NULL: its bus has none. */
static const xmlNode *submitter_of(const xmlNode *disk, const xmlNode *domain)
{
	char index[8];
	if (!xml_says(xml_child(disk, "target"), "bus", "scsi"))
		return xml_says(xml_child(disk, "target"), "bus", "virtio") ? disk : NULL;
	xml_attribute(index, sizeof index, xml_child(disk, "address"), "controller");
	for (const xmlNode *c = first_device(domain, "controller"); c; c = xml_next(c))
		if (is_virtio_scsi(c) && xml_says(c, "index", *index ? index : "0"))
			return c;
	return NULL;
}

static bool has_thread(const xmlNode *device)
{
	const xmlNode *driver = xml_child(device, "driver");
	return !xml_says(driver, "iothread", "") || xml_child(driver, "iothreads");
}

/* Whoever has numbered the threads by hand has also assigned them. */
static bool offers_thread(const xmlNode *domain)
{
	xmlChar *count = xmlNodeGetContent(xml_child(domain, "iothreads"));
	const bool has = count && strtol((const char *)count, NULL, 10) > 0;
	xmlFree(count);
	return has && !xml_child(domain, "iothreadids");
}

/* With a thread, a device of vhost-user or without ioeventfd would keep the guest from starting. */
static void assign(xmlNode *device, const xmlNode *domain)
{
	if (has_thread(device) || !offers_thread(domain) || xml_says(device, "type", "vhostuser") ||
	    xml_says(xml_child(device, "driver"), "ioeventfd", "off"))
		return;
	xml_set(xml_child(device, "driver") ? xml_child(device, "driver") : xml_add(device, "<driver/>"), "iothread",
		"1");
}

/* Native AIO needs O_DIRECT, and it blocks where room must be taken first, as on thin disks. */
const char *guest_iothread_aio(const xmlNode *disk, const xmlNode *domain)
{
	const xmlNode *driver = xml_child(disk, "driver");
	const bool direct = xml_says(driver, "cache", "none") || xml_says(driver, "cache", "directsync");
	if (!has_thread(submitter_of(disk, domain)))
		return NULL;
	return direct && !xml_says(driver, "discard", "unmap") ? "native" : "io_uring";
}

void guest_iothread_suit(xmlNode *disk, const xmlNode *domain)
{
	if (submitter_of(disk, domain) == disk)
		assign(disk, domain);
	xml_set(xml_child(disk, "driver"), "io",
		xml_says(disk, "type", "network") ? NULL : guest_iothread_aio(disk, domain));
}

/* A guest on SATA gets the thread too, for a disk that is plugged in later. */
static void add_thread(xmlNode *domain)
{
	if (!xml_child(domain, "iothreads"))
		xml_add(domain, "<iothreads>1</iothreads>");
	for (xmlNode *c = first_device(domain, "controller"); c; c = xml_next(c))
		if (is_virtio_scsi(c))
			assign(c, domain);
	for (xmlNode *disk = first_device(domain, "disk"); disk; disk = xml_next(disk))
		guest_iothread_suit(disk, domain);
}

char *guest_iothread_add(const char *xml)
{
	xmlDoc *doc = xml_parse(xml);
	xmlNode *domain = xmlDocGetRootElement(doc);
	if (!doc)
		return xstrdup(xml);
	add_thread(domain);
	char *text = xml_text(doc, domain);
	xmlFreeDoc(doc);
	return text ? text : xstrdup(xml);
}
