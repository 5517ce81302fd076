/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* What the applet remembers for its user, in files below $XDG_CONFIG_HOME. */

#include <stdbool.h>

#include <glib.h>

/* See applet/hosts.h. Empty: this computer; NULL: the user has not chosen yet. Caller frees. */
char *settings_hosts(void);
bool settings_set_hosts(const char *hosts, GError **reterr);

/* What the window says only once. */
typedef enum Tip { TIP_NO_TRAY, TIP_START_AT_LOGIN } Tip;
bool settings_has_seen(Tip tip);
void settings_set_seen(Tip tip); /* after a failure, the next window has the tip again */

bool settings_starts_at_login(void);
bool settings_set_starts_at_login(bool starts, GError **reterr);
