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

/* A text that is too long ends in dots, or half a number would be read as a whole one. */
static void add_cell(struct row *row, const char *paint, int width, const char *s)
{
	int left = row->screen->columns - row->used;
	width = width < left ? width : left;
	const int dots = demo_columns(s) > width && width > 3 ? 3 : 0;
	if (width > 0)
		demo_cell(row->out, row->screen, paint, width - dots, s);
	text_add(row->out, "%.*s", dots, "...");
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

enum { NOWHERE = 0, NOT_KNOWN = -1 };

static int place_of(const struct live_state *live, int volume)
{
	return live->unplaced[volume] ? NOT_KNOWN : live->place[volume];
}

/* "r2 r3", to be freed. place: the number of a node, NOWHERE or NOT_KNOWN. */
static char *volumes_at(const struct live_state *live, int place)
{
	struct text volumes = TEXT_NULL;
	for (int i = 0; i < live->cluster->n; i++)
		if (place_of(live, i) == place)
			text_add(&volumes, "%s%s", volumes.length ? " " : "", live->cluster->volume[i].name);
	return text_take(&volumes);
}

static void add_guests(struct row *row, const struct live_state *live, int place, double now)
{
	struct text guests = TEXT_NULL;
	for (int i = 0; i < live->guests; i++)
		if (place_of(live, live->guest[i].volume - 1) == place)
			add_guest(&guests, &live->guest[i], now);
	add_cell(row, PLAIN, INT_MAX, guests.s ? guests.s : "");
	text_free(&guests);
	demo_cell_end(row->out);
}

static const char *paint_of(const struct live_node *node)
{
	if (!node->on || node->frozen || node->failed || node->standing == LIVE_UNCLEAN || node->standing == LIVE_ALONE)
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
	if (strlen(words) + strlen(since) <= CONDITION)
		strncat(words, since, sizeof words - strlen(words) - 1);
	char *volumes = volumes_at(live, i + 1);
	add_cell(&row, BOLD, NAME, node->name);
	add_cell(&row, PLAIN, address_width(screen), ipv4_text(node->address).s);
	add_cell(&row, paint_of(node), CONDITION, words);
	add_cell(&row, PLAIN, VOLUMES, volumes);
	add_guests(&row, live, i + 1, now);
	free(volumes);
}

/* These may be all volumes, which then begin further to the left. */
static void add_homeless(struct text *out, const struct live_state *live, int place, double now,
			 const struct demo_screen *screen)
{
	struct row row = {.out = out, .screen = screen};
	char *volumes = volumes_at(live, place);
	const int width = demo_columns(volumes) < VOLUMES ? VOLUMES : demo_columns(volumes) + 2;
	if (*volumes) {
		add_cell(&row, PLAIN, NAME + address_width(screen) + CONDITION + VOLUMES - width,
			 place == NOWHERE ? "(on no node)" : "(not known where)");
		add_cell(&row, PLAIN, width, volumes);
		add_guests(&row, live, place, now);
	}
	free(volumes);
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

/* Says whose word it is, and how old. It is not cut, because its end may take back its beginning. */
static void add_claim(struct text *out, const struct live_state *live, const struct live_claim *claim, const char *lead,
		      double now, const struct demo_screen *screen)
{
	if (!claim->from)
		return;
	char *line = xasprintf("%s said %.0f s ago: %s%s\n", live->node[claim->from - 1].name, now - claim->at, lead,
			       claim->text);
	char *wrapped = wrap(line, screen->columns);
	text_add(out, "%s", wrapped);
	free(wrapped);
	free(line);
}

void demo_board_nodes(struct text *out, const struct live_state *live, double now, const struct demo_screen *screen)
{
	for (int i = 0; i < live->cluster->n; i++)
		add_node(out, live, i, now, screen);
	add_homeless(out, live, NOWHERE, now, screen);
	add_homeless(out, live, NOT_KNOWN, now, screen);
	add_claim(out, live, &live->afford, "the cluster can lose ", now, screen);
	add_claim(out, live, &live->complaint, "", now, screen);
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
			add_cell(&(struct row){.out = out, .screen = screen}, PLAIN, INT_MAX, line);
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
