/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/guest/start_order.h"

#include <string.h>

bool start_order_is_due(struct start_order *order, enum predecessor other, double uptime, double waited)
{
	if (other == PREDECESSOR_UNWANTED || waited >= START_ORDER_MAX)
		return true;
	if (other == PREDECESSOR_WAITS)
		order->last_waiting = waited;
	/* Only its first start counts, so one that keeps crashing holds up nobody. */
	if (other == PREDECESSOR_RUNS && order->due == 0) {
		order->due = waited + order->delay - (uptime > 0 ? uptime : 0);
		return order->due <= waited;
	}
	return waited >= (order->due > 0 ? order->due : order->last_waiting + START_ORDER_ABSENT);
}

void start_order_inherit(struct start_link *guest, size_t count)
{
	for (bool raised = true; raised;) {
		raised = false;
		for (const struct start_link *next = guest; next < guest + count; next++)
			for (struct start_link *first = guest; *next->after && first < guest + count; first++)
				if (first->priority < next->priority && strcmp(first->name, next->after) == 0) {
					first->priority = next->priority;
					raised = true;
				}
	}
}
