/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The load for Prometheus, which wants counters and makes rates of them itself. What is unknown is left out. */
#include "base/text.h"
#include "plan/load/load.h"

struct family {
	struct text *text;
	const char *name;
};

static struct family head(struct text *text, const char *name, const char *help)
{
	text_add(text, "# HELP ringlet_%s %s\n# TYPE ringlet_%s %s\n", name, help, name,
		 ends_with(name, "_total") ? "counter" : "gauge");
	return (struct family){text, name};
}

/* label NULL: it has none. */
static void add(struct family family, const char *label, const char *subject, double value)
{
	if (value >= 0 && label)
		text_add(family.text, "ringlet_%s{%s=\"%s\"} %.15g\n", family.name, label, subject, value);
	else if (value >= 0)
		text_add(family.text, "ringlet_%s %.15g\n", family.name, value);
}

static void add_node(struct text *text, const struct load *load)
{
	add(head(text, "node_cpus", "Processors of the node."), NULL, NULL, load->now.cpus);
	add(head(text, "node_cpu_seconds_total", "Time for which they were busy."), NULL, NULL,
	    load->now.count[LOAD_CPU]);
	add(head(text, "node_memory_bytes", "Memory of the node."), NULL, NULL, load->memory);
	add(head(text, "node_memory_used_bytes", "Memory that is not available."), NULL, NULL,
	    load->now.count[LOAD_MEMORY]);
}

static void add_volumes(struct text *text, const struct load *load)
{
	static const char *const about[][2] = {
		{"volume_size_bytes", "Size of a volume that is in use here."},
		{"volume_free_bytes", "Its free room."},
		{"volume_guest_memory_bytes", "Memory of its running guests."},
		{"volume_spare_memory_bytes", "Memory that its other node has left for them."},
	};
	for (size_t k = 0; k < sizeof about / sizeof *about; k++) {
		struct family family = head(text, about[k][0], about[k][1]);
		for (const struct load_volume *v = load->volume; v < load->volume + load->volumes; v++) {
			const double figures[] = {v->size, v->free, v->needs, v->spare}; /* in the order of about[] */
			add(family, "volume", v->name, figures[k]);
		}
	}
}

static void add_guests(struct text *text, const struct load *load)
{
	static const char *const about[LOAD_GUEST_FIGURES][2] = {
		{"guest_cpu_seconds_total", "Processor time of a guest that runs here."},
		{"guest_memory_used_bytes", "Memory of the node that it holds."},
		{"guest_read_bytes_total", "Read from its disks."},
		{"guest_written_bytes_total", "Written to its disks."},
		{"guest_received_bytes_total", "Received by its network cards."},
		{"guest_sent_bytes_total", "Sent by its network cards."},
	};
	for (int f = 0; f < LOAD_GUEST_FIGURES; f++) {
		struct family family = head(text, about[f][0], about[f][1]);
		for (size_t i = 0; i < load->guests; i++)
			add(family, "guest", load->guest[i].name, load->guest[i].now.count[f]);
	}
	struct family cpus = head(text, "guest_cpus", "Its CPUs.");
	for (size_t i = 0; i < load->guests; i++)
		add(cpus, "guest", load->guest[i].name, load->guest[i].now.cpus);
	head(text, "guest_address_info", "Its IP addresses.");
	for (size_t i = 0; i < load->guests; i++) {
		const struct load_addresses *addresses = load_guest_addresses(&load->guest[i]);
		for (int k = 0; k < LOAD_ADDRESSES && *addresses->text[k]; k++)
			text_add(text, "ringlet_guest_address_info{guest=\"%s\",address=\"%s\"} 1\n",
				 load->guest[i].name, addresses->text[k]);
	}
}

char *load_metrics(const struct load *load)
{
	struct text text = TEXT_NULL;
	add_node(&text, load);
	add_volumes(&text, load);
	add_guests(&text, load);
	return text_take(&text);
}
