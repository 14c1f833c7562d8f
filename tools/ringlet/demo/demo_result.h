/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_DEMO_RESULT_H
#define RINGLET_DEMO_RESULT_H

#include "base/text.h"
#include "live_state.h"
#include "ringlet/progress/demo_state.h"

/*
 * The text of result.json: {"finished":true,"seconds":93.1,"accel":"tcg","nodes":[{"name":"node1","finished":true,
 * "seconds":92.8,"stages":[{"stage":"start","start":3.2,"seconds":0.4,"state":"done"},...]},...],
 * "guests":[{"name":"guest1","address":"192.168.2.144","seconds":121.4},...]}
 * Seconds count from power-on. Pure. The caller frees the text.
 */
char *demo_result(const struct demo_state *state, const struct live_state *live, bool finished, double seconds,
		  bool kvm, unsigned clock);

/* Adds the last lines of a console without colours and other control characters. Pure. */
void demo_console_end(struct text *out, const char *console, int lines);

#endif
