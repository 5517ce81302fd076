/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The menu of the panel icon, as a com.canonical.dbusmenu object. It lists the checks that are down. */

#include "applet/board.h"

#define PANEL_MENU_PATH "/MenuBar"

typedef struct PanelMenu PanelMenu;

/* All is borrowed. A click activates "show", "details" or "quit" of the actions. */
PanelMenu *panel_menu_new(GDBusConnection *bus, GDBusInterfaceInfo *interface, GActionGroup *actions);
PanelMenu *panel_menu_free(PanelMenu *menu);

void panel_menu_update(PanelMenu *menu, const Board *board);
