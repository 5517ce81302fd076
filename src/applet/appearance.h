/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Follows the dark mode setting of the desktop (org.freedesktop.appearance color-scheme of the settings
 * portal). GTK does this itself only from version 4.20. Without a portal, GTK's settings apply. */

#include <gio/gio.h>

/* Runs until cancelled, and holds a reference to the session bus until then. */
void appearance_follow(GDBusConnection *bus, GCancellable *cancellable);
