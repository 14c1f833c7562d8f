/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "demo_board.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { NAME = 13, ADDRESS = 17, CONDITION = 30, VOLUMES = 10 }; /* columns */

#define SAID_LINES 12 /* of an answer are always shown, and more if the screen has room */

const struct demo_screen demo_board_plain = {.columns = 1000, .rows = INT_MAX};

/* A line that is filled from the left until the screen is full. */
struct row {
	struct text *out;
	const struct demo_screen *screen;
	int used;
};

static void add_cell(struct row *row, const char *paint, int width, const char *s)
{
	int left = row->screen->columns - row->used;
	width = width < left ? width : left;
	if (width > 0)
		demo_cell(row->out, row->screen, paint, width, s);
	row->used += width;
}

static void add_guest(struct text *out, const struct live_guest *guest, double now)
{
	text_add(out, "%s%s", out->length ? ", " : "", guest->name);
	if (guest->heard < 0)
		text_add(out, " (no answer yet)");
	else if (!guest->answers)
		text_add(out, " (silent for %.0f s)", now - guest->heard);
}

/* A narrow screen needs the room for the guests. */
static int address_width(const struct demo_screen *screen)
{
	return screen->columns < 100 ? 0 : ADDRESS;
}

/* Adds the volumes and guests of a node; 0: those that are on no node. */
static void add_load(struct row *row, const struct live_state *live, int node, double now)
{
	struct text volumes = TEXT_NULL, guests = TEXT_NULL;
	for (int i = 0; i < live->cluster->n; i++)
		if (live->place[i] == node)
			text_add(&volumes, "%s%s", volumes.length ? " " : "", live->cluster->volume[i].name);
	for (int i = 0; i < live->guests; i++)
		if (live->place[live->guest[i].volume - 1] == node)
			add_guest(&guests, &live->guest[i], now);
	add_cell(row, PLAIN, VOLUMES, volumes.s ? volumes.s : "");
	add_cell(row, PLAIN, INT_MAX, guests.s ? guests.s : "");
	text_free(&volumes);
	text_free(&guests);
}

static const char *paint_of(const struct live_node *node)
{
	if (!node->on || node->frozen || node->unclean == DEMO_YES)
		return RED;
	return node->healthy == DEMO_YES ? GREEN : CYAN;
}

static void add_node(struct text *out, const struct live_state *live, int i, double now,
		     const struct demo_screen *screen)
{
	const struct live_node *node = &live->node[i];
	struct row row = {.out = out, .screen = screen};
	char words[80], since[24] = "";
	live_state_condition(node, words, sizeof words);
	if (!node->on || *node->stage)
		snprintf(since, sizeof since, ", %.0f s", now - node->since);
	strncat(words, since, sizeof words - strlen(words) - 1);
	add_cell(&row, BOLD, NAME, node->name);
	add_cell(&row, PLAIN, address_width(screen), ipv4_text(node->address).s);
	add_cell(&row, paint_of(node), CONDITION, words);
	add_load(&row, live, i + 1, now);
	demo_cell_end(out);
}

static bool any_nowhere(const struct live_state *live)
{
	for (int i = 0; i < live->cluster->n; i++)
		if (!live->place[i])
			return true;
	return false;
}

void demo_board_nodes(struct text *out, const struct live_state *live, double now, const struct demo_screen *screen)
{
	for (int i = 0; i < live->cluster->n; i++)
		add_node(out, live, i, now, screen);
	if (any_nowhere(live)) {
		struct row row = {.out = out, .screen = screen};
		add_cell(&row, PLAIN, NAME + address_width(screen) + CONDITION, "(on no node)");
		add_load(&row, live, 0, now);
		demo_cell_end(out);
	}
	if (*live->afford)
		text_add(out, "The cluster can lose %s\n", live->afford);
	if (live->complains)
		text_add(out, "%s says: %s\n", live->node[live->complains - 1].name, live->complaint);
}

void demo_board_deed(struct text *out, const struct live_deed *deed, double now, size_t notes)
{
	size_t first = deed->notes > notes ? deed->notes - notes : 0;
	if (*deed->line)
		text_add(out, "%s, %.0f s ago%s\n", deed->line, now - deed->at,
			 deed->status < 0   ? " (still running)"
			 : deed->status > 0 ? " (failed)"
					    : "");
	for (size_t i = first; i < deed->notes; i++)
		text_add(out, "%8.1f s  %s\n", deed->note[i].at - deed->at, deed->note[i].text);
}

static int lines_of(const char *s)
{
	int lines = 0;
	for (; s && *s; s++)
		lines += *s == '\n';
	return lines;
}

/* Breaks long lines at blanks, so that an answer can be read to its end. The caller frees the text. */
static char *wrap(const char *said, int columns)
{
	char *text = xstrdup(said), *begin = text, *blank = NULL;
	for (char *c = text; *c; c++) {
		if (*c == '\n') {
			begin = c + 1;
			blank = NULL;
		} else if (*c == ' ') {
			blank = c;
		}
		if (blank && c - begin >= columns) {
			*blank = '\n';
			begin = blank + 1;
			blank = NULL;
		}
	}
	return text;
}

/* The last lines of a text whose lines all end in a newline. */
static const char *last_lines(const char *s, int most)
{
	int skip = lines_of(s) - most;
	for (; skip > 0 && *s; s++)
		skip -= *s == '\n';
	return s;
}

/* Adds the last commands, as many as fit, the newest at the bottom, each below an empty line. */
static void add_deeds(struct text *out, const struct live_state *live, double now, int room)
{
	size_t first = live->deeds;
	int used = 0;
	while (first > 0) {
		const struct live_deed *deed = &live->deed[first - 1];
		int lines = (int)deed->notes + (*deed->line != '\0') + 1;
		if (used + lines > room && first < live->deeds)
			break;
		used += lines;
		first--;
	}
	for (; first < live->deeds; first++) {
		const struct live_deed *deed = &live->deed[first];
		if (!*deed->line && !deed->notes)
			continue;
		text_add(out, "\n");
		demo_board_deed(out, deed, now, room > 2 ? (size_t)room - 2 : 0);
	}
}

static void add_heading(struct text *out, const struct live_state *live, const struct demo_screen *screen)
{
	struct row row = {.out = out, .screen = screen};
	add_cell(&row, DIM, NAME, "node");
	add_cell(&row, DIM, address_width(screen), "address");
	add_cell(&row, DIM, CONDITION, "condition");
	add_cell(&row, DIM, VOLUMES, "volumes");
	add_cell(&row, DIM, INT_MAX, live->guests ? "guests" : "");
	demo_cell_end(out);
}

/* Cuts lines that are wider than the screen. Lines with colours have been cut before. */
static void add_cut(struct text *out, const char *s, const struct demo_screen *screen)
{
	for (const char *end; (end = strchr(s, '\n')); s = end + 1) {
		char *line = xstrndup(s, (size_t)(end - s));
		if (strchr(line, '\033'))
			text_add(out, "%s", line);
		else
			demo_cell(out, screen, PLAIN, screen->columns, line);
		demo_cell_end(out);
		free(line);
	}
}

int demo_board(struct text *out, const struct live_state *live, const char *title, const char *said, const char *typed,
	       double now, const struct demo_screen *screen)
{
	struct text head = TEXT_NULL, tail = TEXT_NULL;
	text_add(&head, "%s\n%s\n", title, screen->notice ? screen->notice : "");
	add_heading(&head, live, screen);
	demo_board_nodes(&head, live, now, screen);
	int free_lines = screen->rows - lines_of(head.s) - 5;
	if (said && *said) {
		char *wrapped = wrap(said, screen->columns);
		text_add(&tail, "\n%s", last_lines(wrapped, free_lines > SAID_LINES ? free_lines : SAID_LINES));
		free(wrapped);
	}
	int most = screen->rows - 2; /* one for the typed line, and one stays free */
	int room = most - lines_of(head.s) - lines_of(tail.s);
	add_deeds(&head, live, now, room);
	text_add(&head, "%s", tail.s ? tail.s : "");
	add_cut(out, head.s, screen);
	int lines = demo_cell_cut(out, most < 1 ? 1 : most);
	size_t fits = screen->columns > 3 ? (size_t)screen->columns - 3 : 0, length = strlen(typed);
	text_add(out, "> %s", typed + (length > fits ? length - fits : 0));
	text_free(&head);
	text_free(&tail);
	return lines;
}
