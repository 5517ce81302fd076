/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* The help dialog and the key hints in the footer. */

#include "tui/canvas.h"
#include "tui/columns.h"
#include "tui/dialogs.h"

Dialog *help_new(void);
/* Draws as many keys as fit. Help and quit have priority. */
void help_draw_footer(Canvas *canvas, int y, Tab tab);
