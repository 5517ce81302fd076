/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The icon in the panel: a StatusNotifierItem. It appears whenever the session has a panel for it. */

#include "applet/board.h"

typedef struct Panel Panel;

/* All is borrowed. For the actions, see panel_menu_new(). changed: panel_is_missing() may have. */
Panel *panel_new(GDBusConnection *bus, GActionGroup *actions, const Board *board,
                void (*changed)(void *userdata), void *userdata);
Panel *panel_free(Panel *panel);

void panel_update(Panel *panel);           /* after the board */
bool panel_is_missing(const Panel *panel); /* the session shows no such icons; false until that is known */
