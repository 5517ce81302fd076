/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Terminal output: escaping, width, color and messages. */

#include <stdbool.h>

#include <glib.h>

#include "base/usec.h"

typedef enum Color { COLOR_NONE, COLOR_GOOD, COLOR_BAD, COLOR_DIM, COLOR_HEADER, COLOR_NOTICE } Color;

/* Escapes everything that could move the cursor, hide text or reorder text: control characters, format
 * characters except emoji joiners, line separators and invalid UTF-8. NULL becomes "". Caller frees. */
char *text_escape(const char *text);
/* Like text_escape(), but keeps a newline before four spaces. An indented line cannot be mistaken for a
 * message of quctl. Caller frees. */
char *text_escape_lines(const char *text);
/* Escapes C1 and format characters in JSON as \uXXXX. Caller frees. */
char *text_escape_json(const char *json);
/* True for printable ASCII, which needs no escaping. */
bool text_is_plain(const char *text);
/* columns of a terminal that escaped text takes */
unsigned text_width(const char *escaped);
/* a copy cut to at most width columns, the last of them "…" when something was cut; caller frees */
char *text_cut(const char *escaped, unsigned width);

/* "4m", "35s", "2h", "3d": the largest unit alone; caller frees */
char *text_age(usec_t age_usec);
/* local time, as in "2026-05-12 17:01:32 CEST", or "-" for never (0); caller frees */
char *text_time(usec_t realtime_usec);
/* "89 days left", "5h left", "expired"; caller frees */
char *text_days_left(usec_t end_realtime, usec_t now_realtime);
/* "3h ago, took 12m5s: MESSAGE"; caller frees */
char *text_beat(usec_t age, usec_t duration, const char *message, bool for_people);

/* Both results are cached, so they remain valid behind a pager. Width 0: unknown, or no terminal. */
bool output_is_terminal(void);
unsigned output_width(void);
/* Whether the user's locale has the character set UTF-8. */
bool output_is_utf8(void);
/* In order of precedence: $SYSTEMD_COLORS, $NO_COLOR, the type of terminal. */
bool color_wanted(void);
const char *color_start(Color color, bool wanted);
const char *color_end(Color color, bool wanted);

/* Prints text with a final newline. Escapes only on a terminal, so that a pipe receives the exact bytes. */
void text_print_lines(const char *text);
