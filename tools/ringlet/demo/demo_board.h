/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_DEMO_BOARD_H
#define RINGLET_DEMO_BOARD_H

/* Shows the live state (live_state.h) as text. Pure. */

#include "live_state.h"
#include "ringlet/progress/demo_view.h"

/* For a file or a pipe: any width, no colours. */
extern const struct demo_screen demo_board_plain;

/* Adds a line per node with its volumes and guests, and what the cluster can still lose. */
void demo_board_nodes(struct text *out, const struct live_state *live, double now, const struct demo_screen *screen);

/* Adds a command and what happened since, with the seconds. notes: shows at most this many, the last ones. */
void demo_board_deed(struct text *out, const struct live_deed *deed, double now, size_t notes);

/*
 * Draws the whole screen: heading, nodes, the last commands, the last answer, and the line that is being typed. It
 * has fewer lines than the screen, and none is wider. The typed line is the last one and has no newline. Returns the
 * number of lines before it.
 */
int demo_board(struct text *out, const struct live_state *live, const char *title, const char *said, const char *typed,
	       double now, const struct demo_screen *screen);

#endif
