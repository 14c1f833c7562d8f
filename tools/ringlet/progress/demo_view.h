/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_DEMO_VIEW_H
#define RINGLET_DEMO_VIEW_H

/* The live board as text: machines side by side, each with a bar, its stage and its last message. Prints nothing. */

#include "base/text.h"
#include "demo_state.h"

struct demo_screen {
	int columns, rows; /* of the terminal */
	bool colour;
	bool utf8;	    /* draw bars with block characters; else with ASCII */
	const char *notice; /* for the line below the title; NULL: it stays empty */
};

/*
 * Draws the whole board. No line is wider than the screen, and there are fewer lines than the screen has rows.
 * Returns their number.
 */
int demo_view(struct text *out, const struct demo_state *state, double now, const struct demo_screen *screen);

/* One event as a line of a log: "  12.3 s  node1  restore    45 %  text". */
void demo_view_line(struct text *out, const struct demo_node *node, const struct demo_event *event, double now);

/* A table of how many seconds each node spent in each stage. */
void demo_view_stages(struct text *out, const struct demo_state *state);

/* ---- cells: text of a fixed width ---- */

#define PLAIN ""
#define BOLD "\033[1m"
#define DIM "\033[2m"
#define GREEN "\033[32m"
#define RED "\033[1;31m"
#define CYAN "\033[36m"

/* The columns that a text takes on a screen: characters, not bytes. */
int demo_columns(const char *s);

/* Adds the text in exactly this many columns: cut, or filled with blanks. */
void demo_cell(struct text *out, const struct demo_screen *screen, const char *paint, int width, const char *s);

/* Ends a line and drops the blanks at its end. */
void demo_cell_end(struct text *out);

/* Keeps at most this many lines, from the top. Returns how many are left. */
int demo_cell_cut(struct text *out, int most);

#endif
