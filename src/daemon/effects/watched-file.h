/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* watched.json, the text of core_history_watched(). Losing it costs at most a minute of coverage, so nothing
 * waits for the disk and errors are ignored. */

#include "node/local.h"

/* Returns the text or NULL, and removes the file. The caller frees the text. */
char *watched_file_take(const LocalNode *local);
void watched_file_write(const LocalNode *local); /* does nothing without a core */
