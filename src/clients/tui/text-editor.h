/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* An editor for one or several lines, with scrolling and a byte limit. The cursor moves by grapheme
 * clusters.
 *
 * Ctrl-A and Ctrl-E move to the ends of the line, Ctrl-U and Ctrl-K delete to them, and Ctrl-W deletes a
 * word. In a single line, pasted tabs and inner line breaks become spaces. Other control characters are
 * dropped. */

#include "tui/canvas.h"
#include "tui/key.h"

typedef enum EditorBits {
        EDITOR_LINES = 1 << 0, /* several lines: Enter begins a new one */
        EDITOR_HIDDEN = 1 << 1 /* draws dots, and wipes memory before freeing it */
} EditorBits;

typedef enum EditorResult {
        EDITOR_UNUSED, /* not an editing key, or the cursor cannot move */
        EDITOR_MOVED,
        EDITOR_CHANGED,
        EDITOR_FULL /* it would be longer than max; nothing was changed */
} EditorResult;

typedef struct Editor Editor;

/* text: copied; NULL is "". max_bytes limits only typing. The cursor starts at the end of a single line, or
 * at the start of several lines. */
Editor *editor_new(const char *text, size_t max_bytes, unsigned bits);
Editor *editor_free(Editor *editor);
DEFINE_CLEANUP(Editor, editor_free);

/* steps */
EditorResult editor_key(Editor *editor, const Key *key);
void editor_set(Editor *editor, const char *text); /* as editor_new() */
/* Fills the canvas. With focus its cursor is put where the editor's is. */
void editor_draw(Editor *editor, Canvas *canvas, Style style, bool focus);

/* questions */
const char *editor_text(const Editor *editor); /* borrowed until the next step */
