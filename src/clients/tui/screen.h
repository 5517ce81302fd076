/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The terminal, through ncurses(3NCURSES). A screen shows a canvas and reads keys without blocking; the
 * caller polls standard input. Only one screen can exist at a time.
 *
 * The terminal is restored by screen_free() and on fatal signals. Standard error is buffered until then,
 * because it would corrupt the display. */

#include "tui/canvas.h"
#include "tui/key.h"

typedef struct Screen Screen;

/* -ENOTTY, -EINVAL: no suitable terminal. Caller frees *reterr_text. */
int screen_new(Screen **ret, char **reterr_text);
Screen *screen_free(Screen *screen);
DEFINE_CLEANUP(Screen, screen_free);

/* The canvas for screen_show(). Borrowed until screen_resize(). */
Canvas *screen_canvas(Screen *screen);
void screen_show(Screen *screen);
/* Returns false if no key is pending. The terminal's interrupt key is reported as Ctrl-C. */
bool screen_read_key(Screen *screen, Key *ret);
/* Whether input or output was hung up. */
bool screen_is_gone(void);

void screen_resize(Screen *screen);
/* Restores the terminal until screen_resume(). Both functions are idempotent. take_modes: save the current
 * terminal modes as the ones to restore. */
void screen_suspend(Screen *screen);
void screen_resume(Screen *screen, bool take_modes);
