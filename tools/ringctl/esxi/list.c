/* SPDX-License-Identifier: GPL-3.0-or-later */
/* `ringctl esxi list` */
#include <unistd.h>

#include "base/json.h"
#include "base/num.h"
#include "inventory.h"
#include "login.h"
#include "ringctl/table.h"

static void print_json(const struct esxi_inventory *inventory)
{
	struct json_object *all = json_object_new_object(), *guests = json_put_array(all, "guests");
	for (const struct esxi_guest *g = inventory->guest; g < inventory->guest + inventory->guests; g++) {
		struct json_object *guest = json_add_object(guests);
		json_put_string(guest, "id", g->id);
		json_put_string(guest, "name", g->name);
		json_put_string(guest, "new_name", g->new_name);
		json_put_string(guest, "system", g->system);
		json_put_string(guest, "state", g->state);
		json_put_number(guest, "memory", (int64_t)g->memory);
		json_put_number(guest, "size", (int64_t)g->size);
		json_put_number(guest, "used", (int64_t)g->used);
		json_put_number(guest, "seconds", (int64_t)((double)g->size / ESXI_SPEED));
		json_put_string(guest, "refusal", g->refusal);
		json_put_bool(guest, "plannable", g->plannable);
	}
	json_print(all);
}

static void print_table(const struct esxi_inventory *inventory)
{
	struct table table = TABLE_NULL;
	char time[AGE_TEXT];
	TABLE_TITLES(&table, "ID", "GUEST", "MEMORY", "DISKS", "USED", "AT 1 GBIT/S", "");
	for (const struct esxi_guest *g = inventory->guest; g < inventory->guest + inventory->guests; g++) {
		table_row(&table);
		table_cell(&table, MOOD_DIM, "id:%s", g->id);
		table_cell(&table, MOOD_PLAIN, "%s", g->name);
		table_cell(&table, MOOD_PLAIN, "%s", size_text(g->memory).s);
		table_cell(&table, MOOD_PLAIN, "%s", size_text(g->size).s);
		table_cell(&table, MOOD_PLAIN, "%s", size_text(g->used).s);
		table_cell(&table, MOOD_PLAIN, "%s", age_format((double)g->size / ESXI_SPEED, time));
		table_cell(&table, g->refusal ? MOOD_BUSY : MOOD_GOOD, "%s", g->refusal ? g->refusal : "is off");
	}
	table_flush(&table, stdout, isatty(STDOUT_FILENO));
}

int cmd_esxi_list(struct call *call)
{
	struct esxi_client client;
	struct esxi_inventory inventory = {0};
	const int result = esxi_open(&client, call) < 0 ? -1 : esxi_inventory_read(&inventory, &client);
	if (result == 0)
		(call_option(call, "json") ? print_json : print_table)(&inventory);
	esxi_inventory_free(&inventory);
	esxi_close(&client);
	return result;
}
