/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

/* Copies to the board which problems are due. The daemon decides that. If its list is cut short or not read
 * yet, the same rules in problems/ decide it from the rows. */

#include "applet/board.h"

/* Sets Board.due, and Row.due and Row.episode of each check in the reading. overview: that of the reading;
 * of_daemon: the answer of GetSummary(), or NULL. */
void due_update(Board *board, const ClusterReading *reading, const Overview *overview,
                const Overview *of_daemon);
