/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The secondary windows. Each is modal, and frees itself. */

#include <adwaita.h>

/* hosts: the current ones, or NULL */
void dialog_show_preferences(GtkWindow *parent, const char *hosts);
/* Activates the action "host" of the application with the text of the entry, or shows why it is invalid. */
bool dialog_apply_hosts(GtkEditable *entry);
void dialog_show_about(GtkWindow *parent);
void dialog_show_error(GtkWindow *parent, const char *title, const char *text);
