/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The window: the headline, what hinders monitoring, and the list of checks or the details of one. Its
 * buttons activate the actions of the application. */

#include <adwaita.h>

#include "applet/feed.h"

typedef struct Window Window;

typedef struct WindowObserver {
        void (*shown)(void *userdata);  /* window_describe() may have changed */
        void (*closed)(void *userdata); /* by the user; the observer frees the window */
} WindowObserver;

/* All is borrowed for the life of the window. */
Window *window_new(GtkApplication *application, const Board *board, const WindowObserver *observer,
                void *userdata);
Window *window_free(Window *window);

GtkWindow *window_widget(const Window *window);
/* After the board. is_remembered: a start without options would reach the same daemon. */
void window_update(Window *window, bool lacks_tray, bool is_remembered);
void window_show_details(Window *window, Row *row, Feed *feed);
void window_show_list(Window *window); /* the feed is no longer used */
void window_show_toast(Window *window, const char *text);

/* The texts in the window, for tests. Caller frees. */
char *window_describe(const Window *window);
