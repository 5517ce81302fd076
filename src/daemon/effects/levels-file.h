/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* levels.json, the text of CORE_LEVELS. Without it, a member's level is unknown until it connects. So a
 * failure is not reported. */

#include "node/local.h"

char *levels_file_read(const LocalNode *local); /* NULL: there is none */
void levels_file_write(LocalNode *local, char *text_consumed);
