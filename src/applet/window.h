/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The window. It shows a board and connection errors, and never calls the daemon. */

#include <gtk/gtk.h>

#include "applet/board.h"

typedef struct Window Window;

typedef struct WindowObserver {
        void (*visible)(void *userdata, bool visible);
        void (*shown)(void *userdata);  /* window_describe() may have changed */
        void (*closed)(void *userdata); /* by the user; the window is only hidden */
} WindowObserver;

/* application, board: borrowed for the life of the window */
Window *window_new(
                GtkApplication *application, Board *board, const WindowObserver *observer, void *userdata);
Window *window_free(Window *window);

void window_present(Window *window);
void window_set_problem(Window *window, const char *problem); /* copied; NULL: none */
void window_reordered(Window *window);                        /* see BoardObserver */
void window_summarized(Window *window);

/* The content of the window as text, for tests: problem, summary and the first rows. Caller frees. */
char *window_describe(Window *window);
