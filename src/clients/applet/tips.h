/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The two bars of the window that tell a new user how the applet keeps watch. Each appears until the user
 * has seen it once. */

#include <adwaita.h>

typedef struct Tips Tips;

Tips *tips_new(GtkBuilder *builder); /* that of the window, borrowed */
Tips *tips_free(Tips *tips);

/* could_start: the applet is connected, and would reach the same daemon after a login. */
void tips_update(Tips *tips, bool lacks_tray, bool could_start);
void tips_describe(const Tips *tips, GString *text); /* for tests */
